"""Assign an action item to a person or cluster, or to oneself."""

from bot.domain.actions import Shown, states
from bot.domain.actions.states import Verb, Worked
from bot.domain.clusters import Cluster
from bot.domain.errors import InvalidInputError, InvalidTransitionError
from bot.domain.members import account_in
from bot.domain.permissions import Permission
from bot.domain.registers.clusters import ordered
from bot.domain.text import decode_slack
from bot.services import owners
from bot.services.actions import common
from bot.services.owners import SlackNames
from bot.services.work import Asked, Work, reads, saves
from storage import actions as rows

_NOT_HERE = (
    "This person isn't in the group yet. Ask them to type /sig members in the group's "
    "channel, or select someone else."
)
_GONE = "This account has been deactivated. Please select someone else."
_WHO = (
    "Who should own it? Mention a person or name a cluster, for example: /action "
    "assign {ref} @name"
)


@reads(Permission.WORK_ACTION)
def assign_form(work: Asked, *, number: int) -> tuple[Shown, tuple[Cluster, ...]]:
    """Return an action item, and the clusters that can own it."""
    view = common.workable(work, number)
    return view, ordered(work.active_clusters())


@saves(Permission.WORK_ACTION)
def assign(
    work: Asked,
    *,
    number: int,
    typed: str = "",
    user_id: str | None = None,
    cluster: str | None = None,
    version: int | None = None,
    names: SlackNames | None = None,
) -> Worked:
    """Assign an action item and notify the new and previous owners.

    ``typed`` is the command's argument in Slack markup. If the new owner is a guest,
    their sponsor is notified too. ``version`` is the one that the modal was opened
    with.
    """
    rows.lock(work.session, work.sig.id, number)
    view = common.workable(work, number, version=version)
    if typed:
        user_id = account_in(typed)
        cluster = None if user_id else _named(work, typed, names or {})
    owner = _key_of(work, user_id) if user_id else cluster
    if owner is None:
        raise InvalidInputError({"owner": _WHO.format(ref=view.action.ref)})
    return _give(work, view, owner)


@saves(Permission.RECORD_ACTION)
def take(work: Asked, *, number: int) -> Worked:
    """Assign an unowned action item to the caller."""
    rows.lock(work.session, work.sig.id, number)
    view = common.asked(work, number)
    mine = work.directory().people[work.caller.person.id]
    if view.owner and view.action.owner != mine:
        raise InvalidTransitionError(
            f"{view.action.ref} has already been assigned to "
            f"{common.owner_in_words(view)}."
        )
    return _give(work, view, mine)


def _give(work: Asked, old: Shown, owner: str) -> Worked:
    """Save the new owner and notify them, the previous owner and any sponsor."""
    reassigned = states.assigned(old.action, owner)
    if reassigned == old.action:
        return Worked(shown=old, today=work.today, is_new=False)
    new = common.store(work, reassigned, Verb.ASSIGNED)
    members = work.roster()
    receivers = common.readers(new, members)
    previous = common.readers(old, members) - receivers
    common.tell(work, new, Verb.ASSIGNED, receivers)
    common.tell(work, new, Verb.TAKEN_AWAY, previous)
    sponsors = common.sponsors_of(new, members) - receivers - previous
    common.tell(work, new, Verb.SPONSORED, sponsors)
    return Worked(shown=new, today=work.today)


def _named(work: Work, typed: str, names: SlackNames) -> str:
    """Return the key of the one person or cluster that a name means."""
    match = owners.index_of(work, names).resolve(decode_slack(typed))
    if match.owner:
        return owners.key_of(match.owner, work.directory())
    if match.is_ambiguous:
        choices = " or ".join(map(owners.label_of, match.candidates))
        raise InvalidInputError(
            {"owner": f"Do you mean {choices}? Please use the full name."}
        )
    return common.cluster_named(work, typed)


def _key_of(work: Work, user_id: str) -> str:
    for each in work.roster():
        if each.person.user_id == user_id:
            if not each.is_active:
                raise InvalidInputError({"owner": _GONE})
            return work.directory().people[each.person.id]
    raise InvalidInputError({"owner": _NOT_HERE})
