"""The titled parts of Home, which the replies to bare commands share."""

from collections.abc import Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from slack_sdk.models.blocks import Block

from bot.domain.meetings.rsvps import is_open
from bot.domain.overview.home import (
    Home,
    ReviewTask,
)
from templates import decisions as decision_views
from templates import inbox as inbox_views
from templates.common import buttons
from templates.common.forms import note
from templates.common.messages import (
    Content,
    blocks_of,
    section,
    truncate_list,
)
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, long_date
from templates.group.checklist import step_rows
from templates.meetings import cards as meeting_cards
from templates.meetings import rsvps as rsvp_views
from templates.overview.home import rows

ATTENTION = "Needs your attention"
PREVIEW_ROWS = 5
_MAX_TITLES = 4
_TITLE = 80


class Panel(NamedTuple):
    """A title and the blocks below it; without blocks it is not shown."""

    title: str
    blocks: Sequence[Block]


def needs(home: Home, *, limit: int, more: Content) -> list[Panel]:
    """Return what needs the user; ``more`` follows if tasks exceed the ``limit``."""
    tasks = [*islice(_tasks(home), limit + 1)]
    decisions = inbox_views.rows(home.inbox)
    shown = blocks_of(decisions, tasks[:limit], more if len(tasks) > limit else None)
    steps = step_rows(home.first_steps, home.sig.id)
    # Invitations and actions have their own panels, but they do need attention.
    if not (shown or steps or home.waiting.meeting or home.actions.total):
        shown = [section("You're all caught up.")]
    return [Panel("Get started", steps), Panel(ATTENTION, shown)]


def _tasks(home: Home) -> Iterator[Block]:
    """Yield the user's tasks, first those with a deadline."""
    waiting = home.waiting
    yield from (decision_views.pending_row(home.sig, vote) for vote in waiting.votes)
    yield from rows.open_surveys(home)
    yield from (rows.poll(poll, home.sig.id) for poll in waiting.polls)
    yield from (rows.recommendation(item, home.sig.zone) for item in waiting.rounds)
    if home.alerts:
        yield from rows.chair_alerts(home, home.alerts)
    yield from (rows.unwritten_section(part, home.today) for part in waiting.sections)
    for item in waiting.reviews:
        yield rows.review(ReviewTask(practice=item, asked_at=waiting.asked_at[item.id]))
    yield from map(rows.practice, (*waiting.revisions, *waiting.ideas))


def meeting(home: Home) -> Panel:
    """Show the next meeting, with the user's reply or the buttons to give one."""
    title = "Next meeting"
    if home.next is None:
        schedule = buttons.button("Schedule", buttons.SCHEDULE, home.sig.id)
        text = "You have no upcoming meetings."
        return Panel(title, [section(text, schedule if home.may_schedule else None)])
    upcoming = home.next.meeting
    command = f"/meeting agenda {upcoming.ref}"
    agenda = buttons.open_button("Agenda", command, home.sig.id)
    details = section(meeting_cards.summary(upcoming), agenda)
    if not is_open(upcoming, now=home.as_of):
        return Panel("Current meeting", [details])
    status = f"*{rsvp_views.own_reply(home.next.reply, home.next.represented_by)}*"
    if home.next.reply is None:
        blocks = blocks_of(details, status, rsvp_views.buttons(upcoming))
    else:
        blocks = blocks_of(details, section(status, rsvp_views.reply_menu(upcoming)))
    forecast = home.next.forecast
    if forecast.coming:
        clusters = count(forecast.seats, "cluster")
        blocks.append(note(f"Attending: {len(forecast.coming)} of {clusters}"))
    return Panel(title, blocks)


def actions(home: Home, *footer: Content, limit: int | None = None) -> Panel:
    """Show the user's open actions, or the first of them."""
    page = home.actions
    lines: list[Block] = [rows.action_row(home, item) for item in page.items[:limit]]
    if len(lines) < page.total:
        last = page.offset + len(lines)
        lines.append(note(f"{page.offset + 1} to {last} of {page.total}"))
    return Panel("Your actions", blocks_of(lines, footer))


def paper(home: Home) -> Panel:
    """Show the latest edition and what the paper still lacks."""
    title = "White paper"
    if home.unwritten is None:
        return Panel(title, ())
    sig_id = home.sig.id
    first, second = buttons.INTENT_ACTIONS
    lines = ["No draft yet. It will be built from the practices that members share."]
    steps = []
    if edition := home.edition:
        lines = [f"*Edition {mrkdwn(edition.version)}* · {long_date(edition.as_of)}"]
        export = "/whitepaper export pdf"
        steps.append(buttons.button("Open", first, sig_id, argument=export))
    if home.may_draft:
        steps.append(buttons.button("Create draft", buttons.DRAFT, sig_id))
    if edition:
        status = "/whitepaper status"
        steps.append(buttons.button("View status", second, sig_id, argument=status))
        if home.unwritten:
            lines.append("*For the next edition*")
        lines += _missing(home)
    return Panel(title, blocks_of("\n".join(lines), steps))


def _missing(home: Home) -> Iterator[str]:
    if home.unwritten:
        titles = [mrkdwn(truncate(title, _TITLE)) for title in home.unwritten]
        yield f"Not written yet: {', '.join(truncate_list(titles, _MAX_TITLES))}"
    else:
        yield "All required sections are written."
    if submitted := home.inbox.submitted:
        yield f"Not included yet: {count(len(submitted), 'practice')} awaiting approval"
