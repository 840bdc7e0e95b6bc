"""Use cases for agendas: view, propose, edit and reorder items."""

from dataclasses import replace
from datetime import timedelta

from bot.domain import agendas as rules
from bot.domain.agendas import Move, listed, require_open
from bot.domain.agendas.openings import (
    Agenda,
    Choices,
    Presenter,
    Situation,
    openings,
    suggestion,
    timing,
)
from bot.domain.errors import NotAllowedError, NotFoundError
from bot.domain.meetings import AgendaItem, AgendaState, Meeting, MeetingStatus
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import Permission
from bot.domain.practices import PracticeStatus
from bot.domain.practices.listing import waiting
from bot.domain.registers import Edited
from bot.domain.registers.clusters import ordered
from bot.domain.registers.typed import Typed, Values
from bot.services.agendas.carrying import carry_over, pick_up, reading_out, take_back
from bot.services.meetings import asked, numbered, told
from bot.services.practices.reading import may_read
from bot.services.work import Asked, Work, reads, saves
from storage import actions as action_rows
from storage import agendas as rows
from storage import meetings as meeting_rows
from storage import members as member_rows
from storage import networks as network_rows
from storage import practices as practice_rows
from storage.database import Database, alone
from storage.directory import Directory
from storage.practices import outlines


@reads(Permission.READ_MEETINGS)
def shown(work: Asked, *, text: str) -> Agenda:
    """Return the agenda of the named meeting, or of the next one."""
    return seen(work, asked(work, text))


def seen(work: Asked, meeting: Meeting) -> Agenda:
    """Return a meeting's agenda with the caller's permissions applied."""
    agenda, is_full = _agenda(work, meeting), work.may(Permission.READ_GROUP)
    own = (each.id for each in meeting.agenda if each.proposed_by == work.actor_id)
    return replace(
        agenda,
        suggestion=agenda.suggestion if is_full else None,
        own=frozenset(own),
        is_full=is_full,
        may_order=work.may(Permission.ORDER_AGENDA),
    )


@told
def for_message(work: Work, meeting: Meeting, _: Message) -> Agenda | None:
    """Load a meeting's public agenda, or return None if it is cancelled or over."""
    return _agenda(work, meeting) if rules.is_open(meeting, now=work.now) else None


def proposal_of(db: Database, message: Message) -> Agenda | None:
    """Load the agenda for a notification of proposed items.

    Returns None if no proposals are pending or the meeting is over.
    """
    agenda = for_message(db, message)
    return agenda if agenda and agenda.proposed else None


def presenters(work: Work, who: Directory) -> dict[str, Presenter]:
    """Return all possible presenters by key."""
    members = work.roster()
    accounts = {who.people.get(each.person.id): each.person.user_id for each in members}
    return {
        key: Presenter(name=name, user_id=accounts.get(key))
        for key, name in who.names.items()
    }


def _agenda(work: Work, meeting: Meeting) -> Agenda:
    session, sig_id = work.session, work.sig.id
    who = work.directory()
    practices = practice_rows.numbered(session, sig_id)
    actions = action_rows.all_actions(session, sig_id, who=who)
    situation = Situation(
        meetings=meeting_rows.all_meetings(session, sig_id, who=who),
        actions=actions,
        done=reading_out(work, actions, meeting),
        networks=network_rows.networks(session, sig_id),
        practice=next(
            iter(waiting(practices, outlines.presented(session, sig_id))), None
        ),
        today=work.today,
    )
    standing = openings(meeting, situation)
    return Agenda(
        meeting=meeting,
        timing=timing(meeting, standing),
        openings=standing,
        suggestion=suggestion(meeting, situation),
        presenters=presenters(work, who),
        is_open=rules.is_open(meeting, now=work.now),
        is_running=meeting.status is MeetingStatus.IN_PROGRESS,
    )


_NOT_YOURS = (
    "Only the chair and secretariat can change the agenda. You can edit your own "
    "proposals until they're accepted."
)
_NO_SUGGESTION = (
    "Either a presentation is already on the agenda or there's no practice left to "
    "present. Use /meeting agenda to see the latest version."
)
_USEFUL = timedelta(days=7)
_NOT_HERE = (
    "This person isn't in the group yet. Select their cluster instead, or ask them to "
    "type /meeting in the group's channel first."
)
_NOT_OFFERED = {
    PracticeStatus.DRAFT,
    PracticeStatus.WITHDRAWN,
    PracticeStatus.REJECTED,
}


@reads(Permission.PROPOSE_AGENDA)
def choices(work: Asked, *, text: str, suggested: bool = False) -> Choices:
    """Return the modal options for a new item on the named meeting's agenda.

    ``suggested`` pre-fills a presentation of the suggested practice.
    """
    meeting = asked(work, text)
    require_open(meeting, now=work.now)
    options = _choices(work, meeting)
    if not suggested:
        return replace(options, person=work.caller.person.user_id)
    practice = seen(work, meeting).suggestion
    if practice is None:
        raise NotFoundError(_NO_SUGGESTION)
    key = work.directory().key_of(None, practice.cluster_id)
    return replace(options, item=rules.presentation(practice, key))


@saves(Permission.PROPOSE_AGENDA)
def propose(work: Asked, *, number: int, nonce: str, typed: Values) -> Agenda:
    """Add an item to a meeting's agenda. Idempotent on ``nonce``.

    Items from the chair or secretariat are accepted immediately.
    """
    alone(work.session)
    meeting = numbered(work, number)
    require_open(meeting, now=work.now)
    item = _read(work, Typed(typed), to=_blank(work, meeting))
    if not work.is_first("agenda", nonce):
        return seen(work, meeting)
    rules.require_space(meeting)
    added = rows.add(work.session, work.sig.id, meeting, item=item)
    work.log("proposed", "agenda_item", added.id)
    if added.state is AgendaState.PROPOSED:
        _tell_leaders(work, meeting)
    return seen(work, numbered(work, number))


@reads(Permission.PROPOSE_AGENDA)
def editable(work: Asked, *, item_id: int) -> Choices:
    """Return an agenda item with its modal options."""
    meeting, item = _theirs(work, item_id)
    by_key = presenters(work, work.directory())
    person = by_key[item.presenter].user_id if item.presenter else None
    return replace(_choices(work, meeting), item=item, person=person)


@saves(Permission.PROPOSE_AGENDA)
def edit(
    work: Asked, *, item_id: int, version: int, typed: Values
) -> Edited[AgendaItem]:
    """Save an agenda item's details, state and position."""
    alone(work.session)
    form = Typed(typed)
    meeting, stored = _theirs(work, item_id)
    changed = _decided(work, form, _read(work, form, to=stored))
    place = _place(form, meeting, stored)
    if changed == stored and place is None:
        return Edited(stored=stored)  # unchanged, or a repeated submission
    if stored.version != version:
        return Edited(stored=stored, typed=changed)
    rows.change(work.session, work.sig.id, changed)
    work.log("edited", "agenda_item", item_id)
    if place is not None:
        before = listed(numbered(work, meeting.number))
        rows.reorder(work.session, before, rules.placed(before, item_id, place))
    if changed.state is AgendaState.DEFERRED:
        pick_up(work)
    return Edited(stored=_found(work, item_id)[1])


@saves(Permission.ORDER_AGENDA)
def accept(work: Asked, *, item_id: int, version: int) -> Agenda:
    """Accept a proposed item. Idempotent."""
    return _become(work, item_id, version, AgendaState.ACCEPTED)


@saves(Permission.ORDER_AGENDA)
def finish(work: Asked, *, item_id: int, version: int) -> Agenda:
    """Mark an item as done, so that it is not carried over.

    This also works after the meeting, until its minutes are approved; the copy in the
    next meeting is then withdrawn.
    """
    return _become(work, item_id, version, AgendaState.DONE)


@saves(Permission.ORDER_AGENDA)
def move(work: Asked, *, item_id: int, version: int, to: Move) -> Agenda:
    """Move an item up or down by one place.

    ``version`` is the one that the caller saw, so a double click or a concurrent move
    has no effect.
    """
    alone(work.session)
    meeting, item = _found(work, item_id)
    require_open(meeting, now=work.now)
    is_stale = item.version != version
    if not is_stale:
        before = listed(meeting)
        rows.reorder(work.session, before, rules.moved(before, item_id, to))
        work.log("moved", "agenda_item", item.id)
    return replace(seen(work, numbered(work, meeting.number)), is_stale=is_stale)


def _become(work: Asked, item_id: int, version: int, state: AgendaState) -> Agenda:
    alone(work.session)
    meeting, item = _found(work, item_id)
    if not (state is AgendaState.DONE and rules.is_correctable(meeting)):
        require_open(meeting, now=work.now)
    is_stale = item.state is not state and item.version != version
    if item.state is not state and not is_stale:
        rows.change(work.session, work.sig.id, rules.after(item, state))
        if item.state is AgendaState.DEFERRED:
            take_back(work, item)
        work.log(state.value, "agenda_item", item.id)
    return replace(seen(work, numbered(work, meeting.number)), is_stale=is_stale)


def _decided(work: Asked, form: Typed, item: AgendaItem) -> AgendaItem:
    """Apply the selected state. A proposer may only withdraw their own item."""
    chosen = form.raw("state")
    if chosen not in set(AgendaState):
        return item
    state = AgendaState(chosen)
    is_theirs = state in {item.state, AgendaState.WITHDRAWN}
    if not is_theirs and not work.may(Permission.ORDER_AGENDA):
        raise NotAllowedError(_NOT_YOURS)
    return rules.after(item, state)


def _place(form: Typed, meeting: Meeting, item: AgendaItem) -> int | None:
    """Return the selected position if the item is accepted and it has changed."""
    chosen, now = form.raw("place"), rules.place_of(listed(meeting), item.id)
    is_place = now and chosen.isascii() and chosen.isdecimal()
    return int(chosen) if is_place and int(chosen) != now else None


def _found(work: Asked, item_id: int) -> tuple[Meeting, AgendaItem]:
    meeting = numbered(work, rows.number_of(work.session, work.sig.id, item_id))
    for item in meeting.agenda:
        if item.id == item_id:
            return meeting, item
    raise NotFoundError(rows.GONE)


def _theirs(work: Asked, item_id: int) -> tuple[Meeting, AgendaItem]:
    """Return an agenda item that the caller may edit now."""
    meeting, item = _found(work, item_id)
    is_own = item.proposed_by == work.actor_id and item.state is AgendaState.PROPOSED
    if not is_own and not work.may(Permission.ORDER_AGENDA):
        raise NotAllowedError(_NOT_YOURS)
    require_open(meeting, now=work.now)
    return meeting, item


def _blank(work: Asked, meeting: Meeting) -> AgendaItem:
    """Return an empty item at the end of the agenda, presented by the caller."""
    person_id, leads = work.caller.person.id, work.may(Permission.ORDER_AGENDA)
    return AgendaItem(
        position=rules.last_position(meeting) + 1,
        kind="",
        title="",
        minutes=0,
        presenter=work.directory().people.get(person_id),
        state=AgendaState.ACCEPTED if leads else AgendaState.PROPOSED,
        proposed_by=person_id,
    )


def _tell_leaders(work: Asked, meeting: Meeting) -> None:
    """Notify the chair and secretariat of proposals, at most once an hour."""
    places = [work.sig.chairs_channel_id]
    if work.sig.chairs_channel_id is None:
        places = [e.user_id for e in work.people_with(Permission.ORDER_AGENDA.roles)]
    for to in places:
        key = f"agenda:{meeting.id}:proposed:{work.now:%Y%m%d%H}:{to}"
        work.send(
            MessageKind.AGENDA_PROPOSED, meeting.id, to=to, key=key, until=_USEFUL
        )


def _choices(work: Asked, meeting: Meeting) -> Choices:
    """Return the caller's options for the agenda item modal."""
    is_full = work.may(Permission.READ_GROUP)
    clusters = work.active_clusters() if is_full else ()
    networks = network_rows.networks(work.session, work.sig.id) if is_full else ()
    return Choices(
        meeting=meeting,
        clusters={each.key: each.name for each in ordered(clusters)},
        networks={each.slug: each.name for each in networks},
        is_full=is_full,
        may_order=work.may(Permission.ORDER_AGENDA),
    )


def _read(work: Asked, form: Typed, *, to: AgendaItem) -> AgendaItem:
    """Apply the form to an agenda item, or raise ``InvalidInputError``.

    A caller who may not see clusters and networks cannot set or clear them.
    """
    item = rules.read(form, to)
    if item.practice is not None and item.practice != to.practice:
        _check_practice(work, form, item.practice)
    if work.may(Permission.READ_GROUP):
        networks = network_rows.networks(work.session, work.sig.id)
        network = form.choice(
            "network", {to.network or "", *(e.slug for e in networks)}
        )
        item = replace(item, network=network, presenter=_presenter(work, form, to))
    form.require()
    return item


def _check_practice(work: Asked, form: Typed, number: int) -> None:
    """Check that the practice exists, is current and is visible to the caller."""
    try:
        practice = practice_rows.get(work.session, work.sig.id, number)
    except NotFoundError:
        practice = None
    if practice is None or not may_read(work.clock, work.caller, practice):
        message = f"I can't find a practice P-{number} that you have access to."
        form.complain("practice", f"{message} Use /practice list to see them all.")
    elif practice.status in _NOT_OFFERED:
        form.complain("practice", f"{practice.ref} is no longer available.")


def _presenter(work: Asked, form: Typed, item: AgendaItem) -> str | None:
    """Return the key of the selected presenter."""
    who = work.directory()
    if account := form.raw("person"):
        people = member_rows.in_group(work.session, work.sig.id, user_id=account)
        key = next((who.people.get(each.id) for each in people), None)
        if key is None:
            form.complain("person", _NOT_HERE)
        return key
    if cluster := form.choice("cluster", who.clusters.values()):
        return cluster
    # Someone known only by role has no Slack account for the form to show.
    if item.presenter and item.presenter in who.people.values():
        return None if presenters(work, who)[item.presenter].user_id else item.presenter
    return None
