"""Changes an agenda: proposes, accepts, edits, orders, puts off, finishes points."""

from dataclasses import replace
from datetime import timedelta

from sqlmodel import Session

from bot.domain.agendas import (
    Draft,
    Move,
    after,
    is_correctable,
    listed,
    moved,
    placed,
    presentation,
    read,
    require_open,
    require_space,
)
from bot.domain.agendas.openings import Agenda, Choices
from bot.domain.errors import NotAllowedError, NotFoundError
from bot.domain.meetings import AgendaItem, AgendaState, Meeting
from bot.domain.outbox import MessageKind
from bot.domain.permissions import TABLE, Permission
from bot.domain.practices import PracticeStatus
from bot.domain.registers.clusters import ordered
from bot.domain.registers.edited import Edited
from bot.domain.registers.typed import Typed, Values
from bot.services.agendas.carrying import pick_up, take_back
from bot.services.agendas.reading import seen
from bot.services.meetings.common import asked, numbered
from bot.services.practices.reading import may_read
from bot.services.work import Asked, reads, saves
from storage import agendas as rows
from storage import clusters as cluster_rows
from storage import inbound
from storage import members as member_rows
from storage import networks as network_rows
from storage import practices as practice_rows
from storage.database import alone
from storage.directory import directory

_NOT_YOURS = (
    "Only the chair and the secretariat change what is on the agenda. What you propose "
    "you can change yourself until they accept it."
)
_GONE = "This point is not there any more. Look at the agenda again: /meeting agenda."
_NO_SUGGESTION = (
    "There is a presentation on the agenda already, or no practice waits for its turn. "
    "Look at it again: /meeting agenda."
)
_USEFUL = timedelta(days=7)
_NOT_HERE = (
    "This person is not in the group yet. Choose their cluster, or ask them to type "
    "/meeting in the group's channel first."
)
_UNKNOWN = "Choose one of the list."
_NOT_OFFERED = {
    PracticeStatus.DRAFT,
    PracticeStatus.WITHDRAWN,
    PracticeStatus.REJECTED,
}


@reads(Permission.PROPOSE_AGENDA)
def choices(work: Asked, *, text: str, suggested: bool = False) -> Choices:
    """Return what the form of a new point offers, for the meeting the text names.

    ``suggested``: filled in with the practice that somebody could present.
    """
    meeting = asked(work, text)
    require_open(meeting, now=work.now)
    found = choices_for(work, meeting)
    if not suggested:
        return found
    practice = seen(work, meeting).suggestion
    if practice is None:
        raise NotFoundError(_NO_SUGGESTION)
    key = directory(work.session, work.sig.id).key_of(None, practice.cluster_id)
    return replace(found, item=presentation(practice, key), person=None)


@saves(Permission.PROPOSE_AGENDA)
def propose(work: Asked, *, number: int, nonce: str, typed: Values) -> Agenda:
    """Add a point to a meeting's agenda; the same nonce adds it once.

    What those who lead propose is accepted at once.
    """
    alone(work.session)
    form, meeting = Typed(typed), numbered(work, number)
    require_open(meeting, now=work.now)
    item = applied(work, form, to=_blank(work, meeting))
    form.require()
    if not inbound.first_time(work.session, f"agenda:{work.sig.id}:{nonce}", work.now):
        return seen(work, meeting)
    require_space(meeting)
    added = rows.add(work.session, work.sig.id, meeting, item=item)
    work.log("proposed", "agenda_item", added.id)
    if added.state is AgendaState.PROPOSED:
        _tell_leaders(work, meeting)
    return seen(work, numbered(work, number))


@reads(Permission.PROPOSE_AGENDA)
def editable(work: Asked, *, item_id: int) -> Choices:
    """Return a point with what its form offers."""
    meeting, item = _theirs(work, item_id)
    return choices_for(work, meeting, item)


@saves(Permission.PROPOSE_AGENDA)
def edit(
    work: Asked, *, item_id: int, version: int, typed: Values
) -> Edited[AgendaItem]:
    """Save what the form of a point says: its text, what becomes of it, its place."""
    alone(work.session)
    form = Typed(typed)
    meeting, stored = _theirs(work, item_id)
    changed = applied(work, form, to=stored)
    form.require()
    changed = _decided(work, form, changed)
    place = _place(form, meeting, stored)
    if changed == stored and place is None:
        return Edited(stored=stored)  # nothing new, or the same save twice
    if stored.version != version:
        return Edited(stored=stored, typed=changed)
    return Edited(stored=_save(work, changed, place=place))


@saves(Permission.ORDER_AGENDA)
def accept(work: Asked, *, item_id: int, version: int) -> Agenda:
    """Take a proposal onto the agenda; accepting it twice is accepting it once."""
    return _become(work, item_id, version, AgendaState.ACCEPTED)


@saves(Permission.ORDER_AGENDA)
def finish(work: Asked, *, item_id: int, version: int) -> Agenda:
    """Note that a point is done; what is not done goes on in the next meeting.

    After the meeting too, until its minutes are approved: what went on in the next
    meeting is withdrawn there.
    """
    return _become(work, item_id, version, AgendaState.DONE)


@saves(Permission.ORDER_AGENDA)
def move(work: Asked, *, item_id: int, version: int, to: Move) -> Agenda:
    """Move a point a place up or down.

    The version is the one that the caller saw the point at: a second click on the
    same button moves nothing, nor does one on what somebody else moved meanwhile.
    """
    alone(work.session)
    meeting, item = _found(work, item_id)
    require_open(meeting, now=work.now)
    is_stale = item.version != version
    if not is_stale:
        before = listed(meeting)
        rows.reorder(work.session, work.sig.id, before, moved(before, item_id, to))
        work.log("moved", "agenda_item", item.id)
    return replace(seen(work, numbered(work, meeting.number)), is_stale=is_stale)


def _become(work: Asked, item_id: int, version: int, state: AgendaState) -> Agenda:
    alone(work.session)
    meeting, item = _found(work, item_id)
    if not (state is AgendaState.DONE and is_correctable(meeting)):
        require_open(meeting, now=work.now)
    is_stale = item.state is not state and item.version != version
    if item.state is not state and not is_stale:
        rows.change(work.session, work.sig.id, after(item, state))
        if item.state is AgendaState.DEFERRED:
            take_back(work, item)
        work.log(state.value, "agenda_item", item.id)
    return replace(seen(work, numbered(work, meeting.number)), is_stale=is_stale)


def _save(work: Asked, changed: AgendaItem, *, place: int | None) -> AgendaItem:
    """Store a point, and what its new state or place means for others."""
    session, sig_id = work.session, work.sig.id
    saved = rows.change(session, sig_id, changed)
    work.log("edited", "agenda_item", saved.id)
    if place is not None:
        meeting, saved = _found(work, saved.id)
        before = listed(meeting)
        rows.reorder(session, sig_id, before, placed(before, saved.id, place))
    if saved.state is AgendaState.DEFERRED:
        pick_up(work)
    return _found(work, saved.id)[1]


def _decided(work: Asked, form: Typed, item: AgendaItem) -> AgendaItem:
    """Read what becomes of a point: theirs can be withdrawn by whoever proposed it."""
    chosen = form.raw("state")
    if chosen not in set(AgendaState):
        return item
    state = AgendaState(chosen)
    is_theirs = state in {item.state, AgendaState.WITHDRAWN}
    if not is_theirs and not work.may(Permission.ORDER_AGENDA):
        raise NotAllowedError(_NOT_YOURS)
    return after(item, state)


def _place(form: Typed, meeting: Meeting, item: AgendaItem) -> int | None:
    """Read the place that a point goes to, where it is in order and is to move."""
    chosen, ids = form.raw("place"), [each.id for each in listed(meeting)]
    if not chosen.isascii() or not chosen.isdecimal() or item.id not in ids:
        return None
    return int(chosen) if int(chosen) != ids.index(item.id) + 1 else None


def _found(work: Asked, item_id: int) -> tuple[Meeting, AgendaItem]:
    meeting = numbered(work, rows.number_of(work.session, work.sig.id, item_id))
    for item in meeting.agenda:
        if item.id == item_id:
            return meeting, item
    raise NotFoundError(_GONE)


def _theirs(work: Asked, item_id: int) -> tuple[Meeting, AgendaItem]:
    """Return a point that the caller may change now."""
    meeting, item = _found(work, item_id)
    is_own = item.proposed_by == work.caller.person.id
    is_waiting = item.state is AgendaState.PROPOSED
    if not (is_own and is_waiting) and not work.may(Permission.ORDER_AGENDA):
        raise NotAllowedError(_NOT_YOURS)
    require_open(meeting, now=work.now)
    return meeting, item


def _blank(work: Asked, meeting: Meeting) -> AgendaItem:
    """Return a point with nothing but its place, and the caller to present it."""
    person_id, leads = work.caller.person.id, work.may(Permission.ORDER_AGENDA)
    last = max((each.position for each in meeting.agenda), default=0)
    return AgendaItem(
        position=last + 1,
        kind="",
        title="",
        minutes=0,
        presenter=directory(work.session, work.sig.id).people.get(person_id),
        state=AgendaState.ACCEPTED if leads else AgendaState.PROPOSED,
        proposed_by=person_id,
    )


def _tell_leaders(work: Asked, meeting: Meeting) -> None:
    """Tell those who lead, in one place and once an hour, that something waits."""
    places = [work.sig.chairs_channel_id]
    if work.sig.chairs_channel_id is None:
        leaders = TABLE[Permission.ORDER_AGENDA]
        known = member_rows.members_with(work.session, work.sig.id, leaders)
        places = [each.user_id for each in known]
    for place in places:
        work.send(
            MessageKind.AGENDA_PROPOSED,
            meeting.id,
            to=place,
            key=f"agenda:{meeting.id}:proposed:{work.now:%Y%m%d%H}:{place}",
            until=work.now + _USEFUL,
        )


def choices_for(
    work: Asked, meeting: Meeting, item: AgendaItem | None = None
) -> Choices:
    """Return what the form of a point offers to the caller."""
    session, sig_id = work.session, work.sig.id
    is_full = work.may(Permission.READ_GROUP)
    clusters = ordered(cluster_rows.active(session, sig_id)) if is_full else ()
    networks = network_rows.networks(session, sig_id) if is_full else ()
    ids = [each.id for each in listed(meeting)]
    own = work.caller.person.user_id
    return Choices(
        meeting=meeting,
        item=item,
        person=_account(session, sig_id, item) if item else own,
        clusters={each.key: each.name for each in clusters},
        networks={each.slug: each.name for each in networks},
        is_full=is_full,
        may_order=work.may(Permission.ORDER_AGENDA),
        places=len(ids),
        place=ids.index(item.id) + 1 if item and item.id in ids else 0,
    )


def applied(work: Asked, form: Typed, *, to: AgendaItem) -> AgendaItem:
    """Return a point with what the form says; what is not known is noted in it.

    Whoever may not see the clusters and networks cannot name them, and leaves alone
    what others have named.
    """
    draft = read(form)
    if draft.practice is not None and draft.practice != to.practice:
        _check_practice(work, form, draft.practice)
    changed = replace(
        to,
        title=draft.title,
        kind=draft.kind,
        minutes=draft.minutes,
        practice=draft.practice,
    )
    if not work.may(Permission.READ_GROUP):
        return changed
    networks = network_rows.networks(work.session, work.sig.id)
    if draft.network and draft.network not in {to.network, *(n.slug for n in networks)}:
        form.complain("network", _UNKNOWN)
    presenter = _presenter(work.session, work.sig.id, form=form, draft=draft, to=to)
    return replace(changed, network=draft.network, presenter=presenter)


def _check_practice(work: Asked, form: Typed, number: int) -> None:
    """Let a practice pass that the caller may read, and that is still there."""
    try:
        found = practice_rows.get(work.session, work.sig.id, number)
    except NotFoundError:
        found = None
    if found is None or not may_read(work.clock, work.caller, found):
        said = f"There is no practice P-{number} that you can read."
        form.complain("practice", f"{said} /practice list shows them.")
    elif found.status in _NOT_OFFERED:
        form.complain("practice", f"{found.ref} is not there any more.")


def _presenter(
    session: Session, sig_id: int, *, form: Typed, draft: Draft, to: AgendaItem
) -> str | None:
    """Return the key of whoever presents a point."""
    who = directory(session, sig_id)
    if draft.person:
        people = member_rows.in_group(session, sig_id, user_id=draft.person)
        found = next((who.people.get(each.id) for each in people), None)
        if found is None:
            form.complain("person", _NOT_HERE)
        return found
    if draft.cluster:
        if draft.cluster not in who.clusters.values():
            form.complain("cluster", _UNKNOWN)
        return draft.cluster
    # Somebody known by role only has no account that the form could show.
    person_id, _ = who.find(to.presenter)
    is_shown = person_id is None or _account(session, sig_id, to) is not None
    return None if is_shown else to.presenter


def _account(session: Session, sig_id: int, item: AgendaItem | None) -> str | None:
    person_id, _ = directory(session, sig_id).find(item.presenter if item else None)
    accounts = {
        each.person.id: each.person.user_id
        for each in member_rows.roster(session, sig_id)
    }
    return accounts.get(person_id) if person_id is not None else None
