"""Credit a practice that an editor enters for another cluster to that cluster."""

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.permissions import Permission
from bot.domain.practices import Practice
from bot.domain.practices.drafts import CreditChoice, names_as_source, sender_of
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from bot.services.practices.queries import (
    lock_editable,
    own_by_nonce,
    require_own,
    require_visible,
)
from storage.group import clusters as cluster_rows


@query(Permission.SUBMIT_PRACTICE)
def credit_choice(work: UserUnitOfWork, *, practice: Practice) -> CreditChoice | None:
    """Return the choice for an editor's own practice, if there are other clusters."""
    require_visible(work.caller, practice)
    is_own = practice.author_id == work.caller.person.id
    if not (is_own and work.may(Permission.ACCEPT_PRACTICE)):
        return None
    clusters = tuple(work.active_clusters())
    if all(cluster.id == practice.cluster_id for cluster in clusters):
        return None
    return CreditChoice(clusters=clusters, selected=practice.cluster_id)


@command(Permission.ACCEPT_PRACTICE)
def credit_to(
    work: UserUnitOfWork, *, cluster_id: int, practice_id: int | None, nonce: str = ""
) -> str | None:
    """Credit the caller's practice, or else their draft, to a cluster. Idempotent.

    Return the country of the cluster that it had before, if that is another one.
    """
    draft = None if practice_id else own_by_nonce(work, nonce)
    practice = lock_editable(work, draft.id if draft else practice_id or 0)
    require_own(work.caller, practice)
    if practice.cluster_id == cluster_id:
        return None
    countries = {each.id: each.country for each in work.active_clusters()}
    if cluster_id not in countries:
        raise InvalidInputError({"credit": "This cluster is no longer in the group."})
    cluster_rows.assign_cluster(work.session, cluster_id, id=practice.id)
    work.audit("credited", "practice", practice.id)
    before = countries.get(practice.cluster_id or 0)
    return None if before == countries[cluster_id] else before


def source_cluster(work: UserUnitOfWork, text: str) -> int | None:
    """Return the cluster that an editor's text comes from, or else the caller's.

    That is its sender's if it is an email, or else the only one named at its top or
    in its signature.
    """
    own = work.caller.actor.cluster_id
    if not work.may(Permission.ACCEPT_PRACTICE):
        return own
    sender = sender_of(text)
    members = work.roster() if sender else ()
    senders = {
        each.membership.cluster_id
        for each in members
        if each.person.display_name == sender
    }
    found = senders or {
        each.id for each in work.active_clusters() if names_as_source(text, each)
    }
    if len(found) != 1:
        return own
    return found.pop() or own
