"""App Home: the summary and, under *More*, the user's full lists.

Slack allows 100 blocks and 250 kB, so each list has a page size
(``bot.domain.overview.home.PAGE_SIZES``) and every text is truncated.
"""

from collections.abc import Iterator, Sequence
from typing import Any

from slack_sdk.models.blocks import (
    Block,
    DividerBlock,
    HeaderBlock,
    StaticSelectElement,
)
from slack_sdk.models.views import View

from bot.domain.group.members import NOT_IN_A_GROUP
from bot.domain.group.models import Sig
from bot.domain.overview.home import Home, HomeList, HomePage, HomeScreen, OwnSection
from bot.domain.whitepaper import SectionState
from templates.actions.formatting import DONE, SHOW, SNOOZE, ActionButton
from templates.common import buttons, forms, options
from templates.common.button_values import ButtonValue
from templates.common.buttons import start_hint
from templates.common.forms import note
from templates.common.messages import Content, blocks_of, button, row, section
from templates.common.text import mrkdwn, plain, truncate
from templates.common.words import long_date
from templates.meetings import cards as meeting_cards
from templates.meetings import rsvps as rsvp_views
from templates.overview import privacy as privacy_views
from templates.overview import search as search_views
from templates.overview import status as status_views
from templates.overview.home import summary

CALLBACK = "home"
NOTICE = "home_notice"
_NAME = 150
_NOTICE_LENGTH = 600
_TITLE = 200
_SUMMARY = 1500
_NEWCOMER = "*Welcome!*\n{} Your meetings, actions and practices will then appear here."
_STATES = {
    SectionState.EMPTY: "not started",
    SectionState.DRAFT: "in draft",
    SectionState.IN_REVIEW: "in review",
    SectionState.AGREED: "agreed",
}


class HomePageButton(ButtonValue, template="{part}:{offset}"):
    """A page of one of the lists on the Home tab."""

    part: HomeList
    offset: int


def view(screen: HomeScreen, *, notice: str = "") -> View:
    """Return the Home view; ``notice`` is the last click's result, already escaped."""
    sig = screen.sig
    blocks = blocks_of(_blocks(screen, sig) if sig else f"*Welcome!*\n{NOT_IN_A_GROUP}")
    if notice:
        blocks[:0] = (
            section(truncate(notice, _NOTICE_LENGTH), block_id=NOTICE),
            DividerBlock(),
        )
    # The metadata tells the handlers of Home's buttons which group is shown.
    meta = forms.pack_metadata({"g": sig.id, "c": sig.channel_id} if sig else {})
    return View(type="home", callback_id=CALLBACK, private_metadata=meta, blocks=blocks)


def _blocks(screen: HomeScreen, sig: Sig) -> Iterator[Content]:
    yield HeaderBlock(text=plain(sig.name, _NAME))
    if len(screen.groups) > 1:
        yield _group_menu(screen.groups[: options.MAX_OPTIONS], sig)
    if screen.denial:
        yield mrkdwn(screen.denial)
    elif screen.home is None:
        yield _NEWCOMER.format(start_hint(asks_cluster=screen.asks_cluster))
        yield from row(buttons.start(sig.id))
    elif screen.home.is_expanded:
        value = HomePageButton(part=HomeList.REST, offset=0)
        less = button("Less", buttons.BEFORE, value)
        yield from (*summary.lines(screen.home, less), search_views.field(sig.id))
        yield from _expanded(screen.home)
    else:
        value = HomePageButton(part=HomeList.REST, offset=1)
        more = button("More", buttons.AFTER, value)
        yield from (*summary.lines(screen.home, more), search_views.field(sig.id))


def _group_menu(groups: Sequence[Sig], selected: Sig) -> Block:
    by_id = {sig.id: options.option(str(sig.id), sig.name) for sig in groups}
    menu = StaticSelectElement(
        action_id=buttons.GROUP,
        options=list(by_id.values()),
        initial_option=by_id.get(selected.id),
    )
    text = "You're in several groups. Choose one:"
    return section(text, menu, block_id="home_groups")


def _expanded(home: Home) -> Iterator[Content]:
    yield from (DividerBlock(), *_meeting(home), *_shortcuts(home))
    yield from _list("Your actions", home.actions, _actions(home))
    if not home.actions.total:
        yield note("No open actions." + (" Well done!" if home.has_finished else ""))
    practices = map(summary.practice, home.practices.items)
    yield from _list("Your practices", home.practices, practices)
    if not home.practices.total and home.may_submit:
        yield note("None yet. Send me a description, or select *Share a practice*.")
    if home.reviews.total:
        reviews = map(summary.review, home.reviews.items)
        yield from _list("Waiting for your review", home.reviews, reviews)
    if home.polls.total:
        polls = (summary.poll(poll, home.sig.id) for poll in home.polls.items)
        yield from _list("Polls waiting for your reply", home.polls, polls)
    if home.unanswered:
        yield from (DividerBlock(), *summary.open_surveys(home))
    if home.rounds.total:
        rounds = map(summary.recommendation, home.rounds.items)
        yield from _list("Waiting for your cluster's response", home.rounds, rounds)
    yield from (DividerBlock(), *_paper(home))
    if home.alerts and (alerts := [*summary.chair_alerts(home, home.alerts)]):
        yield from (DividerBlock(), "*For the chair and secretariat*", alerts)


def _meeting(home: Home) -> Iterator[Content]:
    """Show the next meeting's location and attendance."""
    if home.next is not None:
        summary = meeting_cards.summary(home.next.meeting)
        yield truncate(f"*Next meeting*\n{summary}", _SUMMARY)
        if home.next.forecast.seats:
            yield note(
                truncate(rsvp_views.attendance_line(home.next.forecast), _SUMMARY)
            )


def _shortcuts(home: Home) -> list[Block]:
    labels = {buttons.NEW_ACTION: "New action"} if home.may_record else {}
    labels |= {buttons.MEETING: "Next meeting", buttons.HELP: "Help"}
    elements = (buttons.button(text, key, home.sig.id) for key, text in labels.items())
    data = button("My data", privacy_views.MINE, home.sig.id)
    return row(*elements, data, block_id="home_quick")


def _actions(home: Home) -> Iterator[Content]:
    """Show the user's open actions, each with its buttons."""
    labels = {DONE: "Done", SNOOZE: "Snooze", SHOW: "View"}
    for action in home.actions.items:
        value = ActionButton(sig_id=home.sig.id, number=action.number)
        elements = (button(text, key, value) for key, text in labels.items())
        yield summary.action(home, action)
        yield from row(*elements, block_id=f"home_action_{action.number}")


def _paper(home: Home) -> Iterator[Content]:
    """Show the paper's progress and the user's own sections."""
    yield f"*White paper:* {status_views.edition_summary(home.edition)}."
    if home.sections.total:
        lines = (_section(home, part) for part in home.sections.items)
        yield "\n".join(("Your sections:", *lines))
        yield from _pager(home.sections)


def _section(home: Home, part: OwnSection) -> str:
    facts = [_STATES[part.state]]
    if part.due_on is not None:
        is_late = any(
            unwritten.title == part.title and unwritten.is_overdue(home.today)
            for unwritten in home.waiting.sections
        )
        was = ":warning: was due" if is_late else "due"
        facts.append(f"{was} on {long_date(part.due_on)}")
    return f"• {mrkdwn(truncate(part.title, _TITLE))}: {', '.join(facts)}"


def _list(title: str, page: HomePage[Any], rows: Content) -> list[Content]:
    where = f" ({page.total})" if page.total else ""
    if page.total > page.size:
        last = page.offset + len(page.items)
        where = f", {page.offset + 1} to {last} of {page.total}"
    return [DividerBlock(), f"*{title}*{where}", rows, _pager(page)]


def _pager(page: HomePage[Any]) -> list[Block]:
    """Return the paging buttons of a list."""
    more = f"More ({page.total - page.offset - len(page.items)})"
    directions = (
        (buttons.BEFORE, "Back", page.previous_offset),
        (buttons.AFTER, more, page.next_offset),
    )
    page_buttons = (
        button(text, action_id, HomePageButton(part=page.part, offset=offset))
        for action_id, text, offset in directions
        if offset is not None
    )
    return row(*page_buttons, block_id=f"home_pages_{page.part}")
