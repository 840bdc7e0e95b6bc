"""Agendas in Slack: the personal view, the channel post and the item modals."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from slack_sdk.models.blocks import Block, ButtonElement
from slack_sdk.models.views import View

from bot.domain.actions import ActionItem
from bot.domain.actions.lists import is_escalated
from bot.domain.actions.numbers import format_numbers
from bot.domain.meetings import AgendaItem, AgendaState
from bot.domain.meetings import agendas as meeting_agendas
from bot.domain.meetings.agendas import AgendaKind
from bot.domain.scheduling import agendas as agenda_rules
from bot.domain.scheduling.agenda_views import Agenda, AgendaItemOptions, StandingItem
from bot.domain.scheduling.agendas import (
    STATE_LABELS,
    TITLE_LIMIT,
    MoveDirection,
    StandingItemKind,
)
from templates.actions.formatting import buttons_for_all, by_task, carried
from templates.common import forms, menus, pagination
from templates.common.button_values import ButtonValue
from templates.common.buttons import command_button
from templates.common.expandable import ExpandableModal
from templates.common.forms import RecordModalState
from templates.common.messages import (
    SECTION_LIMIT,
    Content,
    Post,
    blocks_of,
    button,
    fallback_text,
    pack_lines,
    paragraph,
    row,
    truncate_list,
)
from templates.common.text import mrkdwn, split_for_sections, truncate
from templates.common.words import count
from templates.meetings.cards import AGENDA
from templates.meetings.formatting import when

FEATURE = "agendas"
PROPOSE = "agenda_propose"
SUGGESTED = "agenda_suggested"
UP = "agenda_up"
DOWN = "agenda_down"
EDIT = "agenda_edit"
ACCEPT = "agenda_accept"
FINISH = "agenda_finish"
MOVES = {UP: MoveDirection.UP, DOWN: MoveDirection.DOWN}
NEW_FORM = "agenda_item_new"
EDIT_FORM = "agenda_item_edit"
_LINE = 600
_TITLES = 5
_TITLE = 100
_STALE = (
    ":warning: The agenda had just been updated, so your change wasn't applied. "
    "Here's the latest version."
)
_TITLE_TOO_LONG = (
    "That's {} characters and the limit for a title is {}. Please shorten it below. "
    "Here's what you wrote:"
)
_CONFLICT = (
    ":warning: Someone else edited this item while you were typing. It now reads: "
    "*{}*, {} minutes, {}. Your version is below; select *Save* again to keep it."
)
_STATE_PREFIXES = {
    AgendaState.PROPOSED: ":bulb: Proposed: ",
    AgendaState.DEFERRED: ":arrow_right: Deferred to the next meeting: ",
}


class AgendaButton(ButtonValue, template="{number}[:{unused}][:{offset}][:...]"):
    """A meeting's agenda. Only paging buttons have more than the meeting's number."""

    number: int
    unused: int = 1
    offset: int = 0


class AgendaItemButton(ButtonValue, template="{item_id}[:{version}][:{offset}][:...]"):
    """An agenda item, the version that the user saw, and the page that lists it."""

    item_id: int
    version: int = 1
    offset: int = 0


def listing(agenda: Agenda, *, offset: int = 0, notice: str = "") -> Post:
    """Show one page of an agenda. ``notice`` is escaped mrkdwn shown on top."""
    page = pagination.ListPage(_all_items(agenda), offset)
    number = agenda.meeting.number
    head = f"{_STALE if agenda.is_stale else notice}\n{_head(agenda)}".lstrip()
    lines = [head, "\n".join(_standing_items(agenda))] if agenda.standing else [head]
    content: list[Content] = [*lines, *_shared_actions(agenda), _all_actions(agenda)]
    for item in page.entries:
        lines.append(_STATE_PREFIXES.get(item.state, "") + _item_line(agenda, item))
        value = AgendaItemButton(
            item_id=item.id, version=item.version, offset=page.first
        )
        buttons = _buttons(agenda, item, value)
        if item.state is AgendaState.PROPOSED and agenda.may_order:
            content += [lines[-1], *menus.controls(buttons)]
        else:
            content += menus.menu_row(lines[-1], buttons)
    if not (page.total or agenda.standing):
        invitation = "No agenda items yet. Be the first to propose one."
        content.append(invitation if agenda.is_open else "No agenda items.")
    content += row(
        *page.buttons(FEATURE, lambda at: AgendaButton(number=number, offset=at))
    )
    if agenda.is_open and (practice := agenda.suggestion):
        name = f"*{practice.ref}* {_short(practice.content.title)}"
        present = button(f"Add {practice.ref} to agenda", SUGGESTED, number)
        content.append(forms.note(f":bulb: Practice of the month: {name}"))
        content += [_propose(agenda), present]
    elif agenda.is_open:
        content.append(_propose(agenda))
    post = Post(text=fallback_text(*lines), blocks=blocks_of(content))
    return post.following("meeting", agenda.meeting.id)


def _shared_actions(agenda: Agenda) -> Iterator[Content]:
    """Yield the chair's buttons for each listed action that has several copies."""
    actions = [
        action for item in agenda.standing + agenda.covered for action in item.actions
    ]
    for copies in by_task(actions)[:_TITLES]:
        owners = {copy.owner for copy in copies}
        if agenda.may_order and len(owners) == len(copies) > 1:
            buttons = buttons_for_all(agenda.sig_id, [copy.number for copy in copies])
            yield menus.menu_row(_action(copies), buttons)


def _all_actions(agenda: Agenda) -> ButtonElement | None:
    """Return a button to the list of open actions if the agenda leaves some out."""
    items = agenda.standing + agenda.covered
    if agenda.is_full and any(len(by_task(item.actions)) > _TITLES for item in items):
        return command_button("All open actions", "/action list", agenda.sig_id)
    return None


def saved(agenda: Agenda) -> Post:
    """Confirm a new agenda item to the person who proposed it."""
    confirmation = "Added to the agenda."
    if not agenda.may_order:
        confirmation = (
            "Thank you. Your proposal has gone to the chair, and you can edit it "
            "until it's accepted."
        )
    last_page = len(_all_items(agenda))
    return listing(agenda, offset=last_page, notice=confirmation)


def _all_items(agenda: Agenda) -> list[AgendaItem]:
    deferred = meeting_agendas.in_state(agenda.meeting, AgendaState.DEFERRED)
    return [*agenda.accepted, *agenda.proposed, *deferred]


def _buttons(
    agenda: Agenda, item: AgendaItem, value: AgendaItemButton
) -> Iterator[ButtonElement]:
    """Yield the buttons that the reader may use on an item."""
    is_deferred = item.state is AgendaState.DEFERRED
    if agenda.may_order and is_deferred and agenda.is_correctable:
        yield button("Mark as covered", FINISH, value)
    is_proposed = item.state is AgendaState.PROPOSED
    may_edit = agenda.may_order or (is_proposed and item.id in agenda.own_item_ids)
    if is_deferred or not (agenda.is_open and may_edit):
        return
    if not is_proposed:
        if agenda.is_running and item.state is AgendaState.ACCEPTED:
            yield button("Done", FINISH, value)
        if item != agenda.accepted[0]:
            yield button("Move up", UP, value)
        if item != agenda.accepted[-1]:
            yield button("Move down", DOWN, value)
    elif agenda.may_order:
        yield button("Accept", ACCEPT, value, style="primary")
    yield button("Edit", EDIT, value)


def _propose(agenda: Agenda) -> ButtonElement:
    return button("Propose an item", PROPOSE, agenda.meeting.number)


def posted(agenda: Agenda) -> Post:
    """Render the agenda of an upcoming meeting for the channel."""
    lines = [
        *_standing_items(agenda),
        *(_item_line(agenda, item) for item in agenda.accepted),
    ]
    lines = lines or ["No agenda items yet. You can propose one below."]
    if agenda.proposed:
        noun = "more item" if agenda.accepted else "item"
        total = count(len(agenda.proposed), f"{noun} has", f"{noun}s have")
        lines.append(f"{total} been proposed but not yet accepted.")
    head = _head(agenda)
    note = None
    if practice := agenda.suggestion:
        name = f"*{practice.ref}* {_short(practice.title_for_guests)}".rstrip()
        note = forms.note(f":bulb: {name} hasn't been presented yet. Any volunteers?")
    propose = _propose(agenda) if agenda.is_open else None
    text = fallback_text(head, *lines)
    actions = _all_actions(agenda)
    return Post.of(head, pack_lines(lines), note, actions, propose, text=text)


def outline(agenda: Agenda) -> str:
    """Return the first topics of an agenda, for a reminder."""
    standing = [_standing_title(item) for item in agenda.standing]
    topics = [_short(item.title) for item in agenda.accepted]
    if not (standing or topics):
        return "No agenda items yet."
    # Standing items never push the meeting's own topics off the list.
    lines = [*standing, *truncate_list(topics, _TITLES)]
    return "\n• ".join(("*Agenda*", *lines))


def proposals(agenda: Agenda) -> Post:
    """Notify the chair or secretariat of proposed agenda items."""
    meeting = agenda.meeting
    waiting = agenda.proposed
    subject = (
        "An agenda item has been"
        if len(waiting) == 1
        else f"{len(waiting)} agenda items have been"
    )
    head = f"{subject} proposed for {meeting.ref} {mrkdwn(meeting.title)}:"
    lines = [f"• {_item_line(agenda, item)}" for item in waiting]
    text = truncate("\n".join((head, *lines)), SECTION_LIMIT)
    return paragraph(text, button("Review agenda", AGENDA, meeting.number))


def _head(agenda: Agenda) -> str:
    """Return the heading: the meeting, its time and whether the items fit."""
    meeting = agenda.meeting
    timing = agenda.timing
    time_line = f"*{timing.planned} of {timing.available} minutes allocated.*"
    if timing.overrun:
        more = count(timing.overrun, "minute")
        time_line += f" :warning: That's {more} over time."
    title = f"*Agenda for {meeting.ref}: {mrkdwn(meeting.title)}*"
    return f"{title}\n{when(meeting)}\n{time_line}"


def _item_line(agenda: Agenda, item: AgendaItem) -> str:
    """Return an agenda item with any actions to review, numbered if accepted."""
    position = agenda_rules.position_of(agenda.accepted, item.id)
    is_done = item.state is AgendaState.DONE
    name = f"~{mrkdwn(item.title)}~" if is_done else f"*{mrkdwn(item.title)}*"
    presenter = ""
    if speaker := agenda.presenters.get(item.presenter or ""):
        presenter = f"<@{speaker.user_id}>" if speaker.user_id else mrkdwn(speaker.name)
    practice = f"P-{item.practice}" if item.practice else ""
    facts = [
        mrkdwn(AgendaKind.said(item.kind)),
        "" if practice == item.title else practice,
        presenter,
        f"{item.minutes} min",
        "carried over from the last meeting" if item.carried_from_id else "",
        "done" if is_done else "",
    ]
    line = f"{name} — {', '.join(filter(None, facts))}"
    lines = [truncate(f"{position}. {line}" if position else line, _LINE)]
    for standing in agenda.covered if agenda.is_full else ():
        if item == next(i for i in agenda.accepted if i.kind == standing.kind):
            lines += _standing_item(standing)[1]
    return truncate("\n".join(lines), SECTION_LIMIT)


def _standing_items(agenda: Agenda) -> Iterator[str]:
    """Yield the standing items, with titles only for readers who may see them."""
    for item in agenda.standing:
        heading, titles = _standing_item(item)
        yield "\n".join(
            [f"{heading}, {item.minutes} min", *(titles if agenda.is_full else ())]
        )


def _standing_title(item: StandingItem) -> str:
    if item.kind is StandingItemKind.MINUTES:
        ref = item.meeting.ref if item.meeting else ""
        return f"Approval of the minutes of {ref}"
    return "Review of actions"


def _standing_item(item: StandingItem) -> tuple[str, list[str]]:
    title = _standing_title(item)
    if item.kind is StandingItemKind.MINUTES:
        return f"*{title}* — as circulated", []
    tasks = by_task(item.actions)
    text = count(len(tasks), "action is", "actions are") if tasks else "nothing is"
    overdue = len(by_task(item.actions[: item.overdue]))  # they are sorted by due date
    late = f" ({overdue} overdue)" if overdue else ""
    titles = _first([_action(copies) for copies in tasks])
    if item.done:
        titles.append(":white_check_mark: Completed since the last meeting:")
        titles += _first([_action(copies) for copies in by_task(item.done)])
    return f"*{title}* — {text} open{late}", titles


def _action(copies: Sequence[ActionItem]) -> str:
    action = copies[0]
    refs = format_numbers(copy.number for copy in copies)
    owners = f" ({len(copies)} owners)" if len(copies) > 1 else ""
    # Leave out the owner, so that no one is blamed in public.
    suffix = (
        f" :arrows_counterclockwise: _{carried(action)}_"
        if is_escalated(action)
        else ""
    )
    return f"{refs} {_short(action.title)}{suffix}{owners}"


def _first(lines: Sequence[str]) -> list[str]:
    return [f"• {line}" for line in truncate_list(lines, _TITLES)]


def _short(text: str) -> str:
    return mrkdwn(truncate(text, _TITLE))


def new_item_modal(
    state: RecordModalState, options: AgendaItemOptions, *, text: str = ""
) -> View:
    """Return the modal for a new item. ``text`` is what followed the command."""
    head = f"For *{options.meeting.ref}* {mrkdwn(options.meeting.title)}."
    if not options.may_order:
        head += " The chair decides what goes on the agenda."
    else:
        head += (
            " To add a whole agenda, send it to me as a direct message, with the "
            "heading “Agenda” and one item on each line."
        )
    intro = [head]
    if len(text) > TITLE_LIMIT:
        intro += [
            _TITLE_TOO_LONG.format(len(text), TITLE_LIMIT),
            *map(mrkdwn, split_for_sections(text)),
        ]
    item = replace(options.item, title=text[:TITLE_LIMIT] or options.item.title)
    inputs = _inputs(options, item)
    title = "Propose an item"
    view = forms.modal(NEW_FORM, state, intro, inputs, title=title, submit="Propose")
    return ExpandableModal(view, AgendaItem)


def edit_item_modal(
    state: RecordModalState,
    options: AgendaItemOptions,
    unsaved: AgendaItem | None = None,
) -> View:
    """Return the edit modal. ``unsaved`` is the user's input after a conflict."""
    stored = options.item
    item = unsaved or options.item
    current = (
        truncate(mrkdwn(stored.title), _LINE),
        stored.minutes,
        STATE_LABELS[stored.state],
    )
    warning = _CONFLICT.format(*current) if unsaved else ""
    inputs = _inputs(options, item), _status_inputs(options, item.state)
    view = forms.modal(EDIT_FORM, state, warning, inputs, title="Edit agenda item")
    return ExpandableModal(view, AgendaItem)


def _inputs(options: AgendaItemOptions, item: AgendaItem) -> Iterator[Block]:
    kinds = {kind.value: kind.word for kind in AgendaKind}
    yield forms.text("title", "Topic", item.title, limit=TITLE_LIMIT, required=True)
    yield forms.menu("kind", "Type", kinds, item.kind or None, required=True)
    yield forms.text(
        "minutes", "Duration (minutes)", str(item.minutes), limit=20, required=True
    )
    if options.is_full:
        yield forms.user_select("person", "Presenter", options.person)
    if options.clusters:
        cluster = item.presenter if item.presenter in options.clusters else None
        yield forms.menu("cluster", "Or a cluster", options.clusters, cluster)
    practice = f"P-{item.practice}" if item.practice else ""
    hint = "If a practice is being presented, enter its number, such as P-7."
    yield forms.text("practice", "Practice", practice, limit=20, hint=hint)
    if options.networks:
        yield forms.menu("network", "Other network", options.networks, item.network)


def _status_inputs(
    options: AgendaItemOptions, selected: AgendaState
) -> Iterator[Block]:
    """Yield the inputs for an item's status and position."""
    stored = options.item
    items = meeting_agendas.accepted_items(options.meeting)
    states = {
        option.value: STATE_LABELS[option].capitalize()
        for option in agenda_rules.allowed_states(stored)
        if options.may_order or option in {stored.state, AgendaState.WITHDRAWN}
    }
    state = selected if selected in states else stored.state
    yield forms.menu("state", "Status", states, state, required=True)
    position = agenda_rules.position_of(items, stored.id)
    if options.may_order and position and len(items) > 1:
        numbers = {str(n): str(n) for n in range(1, len(items) + 1)}
        yield forms.menu("place", "Position on the agenda", numbers, str(position))
