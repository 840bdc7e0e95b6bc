"""Creates, edits, closes, reopens and lists offers and requests."""

from dataclasses import dataclass, replace
from datetime import date

from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.common.permissions import Permission
from bot.domain.common.personal_data.contact_details import contact_details, fingerprint
from bot.domain.common.text import normalise_line
from bot.domain.group.clusters import Theme
from bot.domain.group.members import require_cluster
from bot.domain.matching import (
    ClusterSuccessors,
    Offer,
    OfferFilter,
    OfferInput,
    OfferKind,
    OfferListEntry,
    OfferState,
    check_offer_input,
    default_until,
    find_counterparts,
    successors_of,
)
from bot.domain.practices import Practice, Visibility
from bot.domain.practices.models import DECIDED
from bot.domain.practices.search import RETIRED
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from bot.services.matching.introductions import belongs_to, contact_of, refresh_requests
from storage import matching as matching_rows
from storage.group import themes as theme_rows
from storage.practices import records as practice_rows

# Slack accepts no more options for a select menu.
_MAX_OPTIONS = 100
_NO_CLUSTER = (
    "Offers and requests belong to a cluster, and I don't know which one you represent."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class OfferFormOptions:
    """The form's theme options and default expiry date."""

    themes: tuple[Theme, ...]
    until: date


@dataclass(frozen=True, slots=True, kw_only=True)
class OfferSaveResult:
    """The result of submitting the form: the stored offer, or a reason to ask again.

    ``contacts`` are possible contact details; ``newer`` is what someone else has saved
    since the form was opened. ``matches`` are the stored offer's counterparts.
    """

    offer: Offer | None = None
    contacts: tuple[str, ...] = ()
    newer: Offer | None = None
    matches: tuple[Offer, ...] = ()


@query(Permission.STATE_OFFER)
def form_options(work: UserUnitOfWork) -> OfferFormOptions:
    """Return the form's options."""
    require_cluster(work.caller.actor, _NO_CLUSTER)
    themes = theme_rows.themes(work.session, work.sig.id)
    return OfferFormOptions(themes=themes, until=default_until(work.today))


@query(Permission.STATE_OFFER)
def search_practices(work: UserUnitOfWork, *, text: str) -> tuple[Practice, ...]:
    """Return the practices that can be linked to an offer and match the search."""
    search = normalise_line(text).casefold()
    matches = (
        practice
        for practice in _linkable_practices(work)
        if search in f"{practice.ref} {practice.content.title}".casefold()
    )
    return tuple(matches)[:_MAX_OPTIONS]


@command(Permission.STATE_OFFER)
def create_offer(
    work: UserUnitOfWork, *, nonce: str, values: OfferInput, confirmed: str = ""
) -> OfferSaveResult:
    """Create an offer or request; ``nonce`` makes this idempotent.

    ``confirmed`` is the fingerprint of a text for which the contact details warning has
    already been shown.
    """
    cluster_id = require_cluster(work.caller.actor, _NO_CLUSTER)
    person_id = work.caller.person.id
    offer = matching_rows.first(work.session, work.sig.id, nonce=nonce)
    if offer is None:
        _require_valid(work, values)
        if contacts := _unconfirmed_contacts(values, confirmed):
            return OfferSaveResult(contacts=contacts)
        blank = Offer(
            sig_id=work.sig.id,
            nonce=nonce,
            kind=values.kind or OfferKind.NEED,
            cluster_id=cluster_id,
            person_id=person_id,
            text="",
            until=work.today,
            stated_on=work.today,
        )
        offer = matching_rows.add_offer(work.session, values.apply_to(blank))
        work.audit("stated", "offer", offer.id)
    if offer.person_id != person_id:
        raise NotAllowedError("This form belongs to someone else.")
    return _saved(work, offer)


@query(Permission.STATE_OFFER)
def get_editable(work: UserUnitOfWork, *, offer_id: int) -> Offer:
    """Return an offer or request that the caller may edit."""
    offer = matching_rows.offer(work.session, work.sig.id, offer_id)
    _require_ours(work, offer)
    return offer


@command(Permission.STATE_OFFER)
def update_offer(
    work: UserUnitOfWork,
    *,
    offer_id: int,
    version: int,
    values: OfferInput,
    confirmed: str = "",
) -> OfferSaveResult:
    """Save changes to an offer or request; its kind cannot change.

    If its contact has left, the caller becomes the contact.
    """
    before = matching_rows.lock_offer(work.session, work.sig.id, offer_id)
    successors = _require_ours(work, before)
    values = replace(values, kind=before.kind)
    _require_valid(work, values, before=before)
    after = values.apply_to(before)
    if before.version != version:
        is_same = after == before  # the same form, delivered twice
        return _saved(work, before) if is_same else OfferSaveResult(newer=before)
    if contacts := _unconfirmed_contacts(values, confirmed):
        return OfferSaveResult(contacts=contacts)
    if contact_of(work, before, successors) is None:
        after = replace(after, person_id=work.caller.person.id)
    return _saved(work, _store(work, before, after, "changed"))


@command(None)
def close(work: UserUnitOfWork, *, offer_id: int) -> Offer:
    """Close the caller's offer or request, or anyone's as a leader; idempotent."""
    is_leader = work.may(Permission.MANAGE_CLUSTERS)
    if not is_leader:
        work.require(Permission.STATE_OFFER)
    before = matching_rows.lock_offer(work.session, work.sig.id, offer_id)
    if not is_leader:
        _require_ours(work, before)
    if before.state is OfferState.CLOSED:
        return before
    return _store(work, before, replace(before, state=OfferState.CLOSED), "closed")


@command(Permission.STATE_OFFER)
def reopen(work: UserUnitOfWork, *, offer_id: int) -> Offer:
    """Reopen an offer or request, extending it if it has expired."""
    before = matching_rows.lock_offer(work.session, work.sig.id, offer_id)
    _require_ours(work, before)
    if before.is_open(work.today):
        return before
    return _store(work, before, before.reopen(work.today), "reopened")


@query(Permission.READ_GROUP)
def list_offers(
    work: UserUnitOfWork, *, offer_filter: OfferFilter
) -> tuple[OfferListEntry, ...]:
    """Return the offers and requests that match the filter, newest first.

    The list for the caller's own cluster ends with the closed ones.
    """
    may_state = work.may(Permission.STATE_OFFER)
    may_lead = work.may(Permission.MANAGE_CLUSTERS)
    successors = matching_rows.cluster_successors(work.session, work.sig.id)
    entries = []
    for offer in matching_rows.offers(work.session, work.sig.id):
        is_ours = _is_ours(work, offer, successors)
        is_open = offer.is_open(work.today)
        if not _matches_filter(offer, offer_filter, is_ours=is_ours, is_open=is_open):
            continue
        may_change = is_ours and may_state
        entry = OfferListEntry(
            offer=offer,
            is_open=is_open,
            may_change=may_change,
            may_close=is_open and (may_change or may_lead),
        )
        entries.append(entry)
    return tuple(sorted(entries, key=lambda entry: not entry.is_open))


@query(None)
def offers_for_practice(work: UserUnitOfWork, *, practice_id: int) -> tuple[Offer, ...]:
    """Return the open offers and requests linked to a practice.

    Guests get none: these are for members only, even on a public practice.
    """
    if not work.may(Permission.READ_GROUP):
        return ()
    return tuple(
        offer
        for offer in matching_rows.offers(work.session, work.sig.id)
        if offer.practice_id == practice_id and offer.is_open(work.today)
    )


def _matches_filter(
    offer: Offer, offer_filter: OfferFilter, *, is_ours: bool, is_open: bool
) -> bool:
    if offer_filter is OfferFilter.OURS:
        return is_ours
    kinds = {OfferFilter.NEEDS: OfferKind.NEED, OfferFilter.OFFERS: OfferKind.OFFER}
    return is_open and offer.kind is kinds.get(offer_filter, offer.kind)


def _is_ours(work: UserUnitOfWork, offer: Offer, successors: ClusterSuccessors) -> bool:
    is_mine = offer.person_id == work.caller.person.id
    return is_mine or belongs_to(offer, work.caller.actor.cluster_id, successors)


def _require_ours(work: UserUnitOfWork, offer: Offer) -> ClusterSuccessors:
    successors = matching_rows.cluster_successors(work.session, work.sig.id)
    if not _is_ours(work, offer, successors):
        raise NotAllowedError(f"Only members of {offer.cluster_name} can change this.")
    return successors


def _require_valid(
    work: UserUnitOfWork, values: OfferInput, *, before: Offer | None = None
) -> None:
    slugs = [theme.slug for theme in theme_rows.themes(work.session, work.sig.id)]
    problems = check_offer_input(values, day=work.today, themes=slugs)
    current = before.practice_id if before else None
    selected = values.practice_id
    if selected not in {None, current} and selected not in {
        practice.id for practice in _linkable_practices(work)
    }:
        problems["practice"] = (
            "Please select one of your cluster's practices, or an accepted public "
            "practice."
        )
    if problems:
        raise InvalidInputError(problems)


def _linkable_practices(work: UserUnitOfWork) -> tuple[Practice, ...]:
    """Return practices of the caller's cluster, and what is accepted and public."""
    successors = matching_rows.cluster_successors(work.session, work.sig.id)
    cluster_id = work.caller.actor.cluster_id

    def is_public(practice: Practice) -> bool:
        return (
            practice.status in DECIDED
            and practice.content.visibility is Visibility.PUBLIC
        )

    def is_ours(practice: Practice) -> bool:
        if practice.status in RETIRED or practice.cluster_id is None:
            return False
        return cluster_id in successors_of(practice.cluster_id, successors)

    practices = practice_rows.list_numbered(work.session, work.sig.id)
    return tuple(
        practice for practice in practices if is_public(practice) or is_ours(practice)
    )


def _unconfirmed_contacts(values: OfferInput, confirmed: str) -> tuple[str, ...]:
    if fingerprint(values.text) == confirmed:
        return ()
    return contact_details(values.text)


def _saved(work: UserUnitOfWork, offer: Offer) -> OfferSaveResult:
    offers = matching_rows.offers(work.session, work.sig.id)
    successors = matching_rows.cluster_successors(work.session, work.sig.id)
    matches = find_counterparts(offer, offers, day=work.today, successors=successors)
    return OfferSaveResult(offer=offer, matches=matches)


def _store(work: UserUnitOfWork, before: Offer, after: Offer, verb: str) -> Offer:
    stored = matching_rows.save_offer(work.session, before, after)
    refresh_requests(work, stored)
    work.audit(verb, "offer", stored.id)
    return stored
