"""Agendas in Slack: as one person sees them, as the channel does, and their form."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from slack_sdk.models.blocks import Block, ButtonElement
from slack_sdk.models.views import View

from bot.domain import agendas as rules
from bot.domain.actions import ActionItem
from bot.domain.actions.listing import is_raised
from bot.domain.agendas import STATE_WORDS, TITLE_LIMIT, AgendaKind, Move, OpeningKind
from bot.domain.agendas.openings import Agenda, Choices, Opening
from bot.domain.meetings import AgendaItem, AgendaState
from templates import forms, pages
from templates.actions.words import carried, distinct
from templates.documents.words import count
from templates.forms import About
from templates.growing import Growing
from templates.holding import AGENDA
from templates.meetings import when
from templates.messages import (
    SECTION_LIMIT,
    Content,
    Post,
    blocks_of,
    button,
    packed,
    paragraph,
    row,
    some,
    spoken,
)
from templates.text import cut, mrkdwn, pieces_of

FEATURE = "agendas"
PROPOSE = "agenda_propose"
SUGGESTED = "agenda_suggested"
UP = "agenda_up"
DOWN = "agenda_down"
EDIT = "agenda_edit"
ACCEPT = "agenda_accept"
FINISH = "agenda_finish"
MOVES = {UP: Move.UP, DOWN: Move.DOWN}
NEW_FORM = "agenda_item_new"
EDIT_FORM = "agenda_item_edit"
_LINE = 600
_TITLES = 5
_TITLE = 100
_STALE = (
    ":warning: Somebody changed this meanwhile, or it was pressed twice. Nothing was "
    "done; this is how the agenda is now."
)
_LONG = (
    "That is {} characters, and a title has room for {}. Shorten it below; what you "
    "wrote is here:"
)
_MEANWHILE = (
    ":warning: Somebody else saved this point while you were typing. Yours is below, "
    "not saved yet; press *Save* again to keep it. It now says: *{}*, {} minutes, {}."
)
_ASIDE = {
    AgendaState.PROPOSED: ":bulb: Proposed: ",
    AgendaState.DEFERRED: ":arrow_right: Put off to the next meeting: ",
}


def listing(agenda: Agenda, *, offset: int = 0, said: str = "") -> Post:
    """Show an agenda, a page at a time; ``said`` is what just happened, escaped."""
    page, number = pages.Page(_all(agenda), offset), agenda.meeting.number
    head = f"{_STALE if agenda.is_stale else said}\n{_head(agenda)}".lstrip()
    lines = [head, "\n".join(_openings(agenda))] if agenda.openings else [head]
    shown: list[Content] = [*lines]
    for item in page.entries:
        lines.append(_ASIDE.get(item.state, "") + _point(agenda, item))
        buttons = _buttons(agenda, item, f"{item.id}:{item.version}:{page.first}")
        shown += [lines[-1], row(*buttons, block_id=f"agenda_{item.id}")]
    if not page.total:
        shown.append("No points yet. Be the first to propose one.")
    shown += row(*page.buttons(FEATURE, lambda at: f"{number}:1:{at}"))
    if agenda.is_open and (practice := agenda.suggestion):
        name = f"*{practice.ref}* {_short(practice.content.title)}"
        present = button(f"Let {practice.ref} be presented", SUGGESTED, number)
        shown.append(forms.note(f":bulb: Practice of the month: {name}"))
        shown += [_propose(agenda), present]
    elif agenda.is_open:
        shown.append(_propose(agenda))
    return Post(text=spoken(*lines), blocks=blocks_of(shown))


def saved(agenda: Agenda) -> Post:
    """Confirm a new point to whoever proposed it."""
    said = "Thank you, it is on the agenda."
    if not agenda.may_order:
        said = (
            "Thank you, your point is proposed. The chair decides what goes on the "
            "agenda; until then you can change it."
        )
    return listing(agenda, offset=len(_all(agenda)), said=said)  # the last page


def _all(agenda: Agenda) -> list[AgendaItem]:
    put_off = rules.in_state(agenda.meeting, AgendaState.DEFERRED)
    return [*agenda.points, *agenda.proposed, *put_off]


def _buttons(agenda: Agenda, item: AgendaItem, value: str) -> Iterator[ButtonElement]:
    """Yield what the reader can do; ``value`` is the point as seen, and its page."""
    is_put_off = item.state is AgendaState.DEFERRED
    if agenda.may_order and is_put_off and agenda.is_correctable:
        yield button("It was done", FINISH, value)
    is_proposed = item.state is AgendaState.PROPOSED
    may_edit = agenda.may_order or (is_proposed and item.id in agenda.own)
    if is_put_off or not (agenda.is_open and may_edit):
        return
    if not is_proposed:
        if agenda.is_running and item.state is AgendaState.ACCEPTED:
            yield button("Done", FINISH, value)
        if item != agenda.points[0]:
            yield button("Up", UP, value)
        if item != agenda.points[-1]:
            yield button("Down", DOWN, value)
    elif agenda.may_order:
        yield button("Accept", ACCEPT, value, style="primary")
    yield button("Edit", EDIT, value)


def _propose(agenda: Agenda) -> ButtonElement:
    return button("Propose a point", PROPOSE, agenda.meeting.number)


def posted(agenda: Agenda) -> Post:
    """Show the channel the agenda of a meeting to come."""
    lines = [*_openings(agenda), *(_point(agenda, each) for each in agenda.points)]
    lines = lines or ["No points yet. Propose one: press the button."]
    if agenda.proposed:
        many = count(len(agenda.proposed), "more point is", "more points are")
        lines.append(f"{many} proposed and not on the agenda yet.")
    head, note = _head(agenda), None
    if practice := agenda.suggestion:
        name = f"*{practice.ref}* {_short(practice.content.title)}"
        note = forms.note(f":bulb: Not presented yet: {name}. Who would like to?")
    propose = _propose(agenda) if agenda.is_open else None
    return Post.of(head, packed(lines), note, propose, text=spoken(head, *lines))


def proposals(agenda: Agenda) -> Post:
    """Tell those who lead that points wait for their word."""
    meeting, waiting = agenda.meeting, agenda.proposed
    many = "A point is" if len(waiting) == 1 else f"{len(waiting)} points are"
    head = f"{many} proposed for {meeting.ref} {mrkdwn(meeting.title)}:"
    lines = [f"• {_point(agenda, each)}" for each in waiting]
    text = cut("\n".join((head, *lines)), SECTION_LIMIT)
    return paragraph(text, button("Look at the agenda", AGENDA, meeting.number))


def _head(agenda: Agenda) -> str:
    """Say what it is called, when it is, and whether its points fit into its time."""
    meeting, timing = agenda.meeting, agenda.timing
    took = f"*{timing.planned} of {timing.available} minutes are planned.*"
    if timing.overrun:
        more = count(timing.overrun, "minute")
        took += f" :warning: That is {more} more than the meeting has."
    title = f"*Agenda of {meeting.ref}: {mrkdwn(meeting.title)}*"
    return f"{title}\n{when(meeting)}\n{took}"


def _point(agenda: Agenda, item: AgendaItem) -> str:
    """Return a point on one line, with its number where it is in order."""
    place, is_done = (
        rules.place_of(agenda.points, item.id),
        item.state is AgendaState.DONE,
    )
    name = f"~{mrkdwn(item.title)}~" if is_done else f"*{mrkdwn(item.title)}*"
    who = agenda.presenters.get(item.presenter or "")
    facts = [
        mrkdwn(AgendaKind.said(item.kind)),
        f"P-{item.practice}" if item.practice else "",
        (f"<@{who.user_id}>" if who.user_id else mrkdwn(who.name)) if who else "",
        f"{item.minutes} min",
        "goes on from the last meeting" if item.carried_from_id else "",
        "done" if is_done else "",
    ]
    line = f"{name} — {', '.join(filter(None, facts))}"
    return cut(f"{place}. {line}" if place else line, _LINE)


def _openings(agenda: Agenda) -> Iterator[str]:
    """Yield what a meeting opens with; titles only for whoever may see them."""
    for each in agenda.openings:
        said, titles = _opening(each)
        yield "\n".join(
            [f"{said}, {each.minutes} min", *(titles if agenda.is_full else ())]
        )


def _opening(found: Opening) -> tuple[str, list[str]]:
    if found.kind is OpeningKind.MINUTES:
        ref = found.meeting.ref if found.meeting else ""
        return f"*Approval of the minutes of {ref}* — they were sent round", []
    if found.kind is OpeningKind.NETWORKS:
        many = count(len(found.networks), "network")
        said = f"*News of other networks* — no contact with {many} for 90 days"
        return said, _first([_short(each.name) for each in found.networks])
    said = (
        count(len(found.actions), "action is", "actions are")
        if found.actions
        else "nothing is"
    )
    late = f" ({found.overdue} past their day)" if found.overdue else ""
    titles = _first([_action(each) + more for each, more in distinct(found.actions)])
    if found.done:
        titles.append(":white_check_mark: Done since the last meeting:")
        titles += _first(
            [
                f"{each.ref} {_short(each.title)}{more}"
                for each, more in distinct(found.done)
            ]
        )
    return f"*Review of actions* — {said} open{late}", titles


def _action(action: ActionItem) -> str:
    # Who does it stays out: nobody is to be blamed before everybody.
    again = (
        f" :arrows_counterclockwise: _{carried(action)}_" if is_raised(action) else ""
    )
    return f"{action.ref} {_short(action.title)}{again}"


def _first(lines: Sequence[str]) -> list[str]:
    return [f"• {each}" for each in some(lines, _TITLES)]


def _short(text: str) -> str:
    return mrkdwn(cut(text, _TITLE))


def new(about: About, choices: Choices, *, text: str = "") -> View:
    """Ask for a new point; ``text`` is what was typed behind the command."""
    head = f"For *{choices.meeting.ref}* {mrkdwn(choices.meeting.title)}."
    if not choices.may_order:
        head += " The chair decides what goes on the agenda."
    said = [head]
    if len(text) > TITLE_LIMIT:
        said += [_LONG.format(len(text), TITLE_LIMIT), *map(mrkdwn, pieces_of(text))]
    item = replace(choices.item, title=text[:TITLE_LIMIT] or choices.item.title)
    asks, title = _inputs(choices, item), "Propose a point"
    view = forms.modal(NEW_FORM, about, said, asks, title=title, submit="Propose")
    return Growing(view, AgendaItem)


def edit(about: About, choices: Choices, typed: AgendaItem | None = None) -> View:
    """Ask for changes of a point; ``typed`` was not saved: somebody else was first."""
    stored, item = choices.item, typed or choices.item
    now = cut(mrkdwn(stored.title), _LINE), stored.minutes, STATE_WORDS[stored.state]
    warning = _MEANWHILE.format(*now) if typed else ""
    asks = _inputs(choices, item), _standing(choices, item.state)
    view = forms.modal(EDIT_FORM, about, warning, asks, title="A point")
    return Growing(view, AgendaItem)


def _inputs(choices: Choices, item: AgendaItem) -> Iterator[Block]:
    kinds = {each.value: each.word for each in AgendaKind}
    yield forms.text(
        "title", "What is it?", item.title, limit=TITLE_LIMIT, required=True
    )
    yield forms.menu("kind", "Kind", kinds, item.kind or None, required=True)
    yield forms.text("minutes", "Minutes", str(item.minutes), limit=20, required=True)
    if choices.is_full:
        yield forms.person("person", "Who presents it?", choices.person)
    if choices.clusters:
        cluster = item.presenter if item.presenter in choices.clusters else None
        yield forms.menu("cluster", "Or which cluster?", choices.clusters, cluster)
    practice = f"P-{item.practice}" if item.practice else ""
    hint = "Its number, for example P-7, when one is presented."
    yield forms.text("practice", "Practice", practice, limit=20, hint=hint)
    if choices.networks:
        yield forms.menu("network", "Other network", choices.networks, item.network)


def _standing(choices: Choices, chosen: AgendaState) -> Iterator[Block]:
    """Ask what becomes of a point, and where it stands in the order."""
    stored, points = choices.item, rules.listed(choices.meeting)
    states = {
        each.value: STATE_WORDS[each].capitalize()
        for each in rules.possible(stored)
        if choices.may_order or each in {stored.state, AgendaState.WITHDRAWN}
    }
    state = chosen if chosen in states else stored.state
    yield forms.menu("state", "What becomes of it?", states, state, required=True)
    place = rules.place_of(points, stored.id)
    if choices.may_order and place and len(points) > 1:
        numbers = {str(n): str(n) for n in range(1, len(points) + 1)}
        yield forms.menu("place", "Place in the order", numbers, str(place))
