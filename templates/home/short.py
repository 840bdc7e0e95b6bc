"""The one short screen: what waits for somebody, the next meeting, and the way on.

It opens wherever somebody begins: a command alone, a mention, a direct message, and
as the first lines of App Home.
"""

from collections.abc import Iterator
from itertools import islice

from slack_sdk.models.blocks import ActionsBlock, Block, ButtonElement, SectionBlock

from bot.domain.home import Home
from bot.domain.practices import PracticeStatus
from bot.domain.rsvps import is_open
from templates import rsvps
from templates.documents.words import count
from templates.home import buttons, holes, parts
from templates.meetings import words as meeting_words
from templates.messages import Post, section
from templates.text import cut, mrkdwn
from templates.times import reader_time

_SAID = 600


def screen(home: Home) -> Post:
    """Return the short screen as a message."""
    more = buttons.button("More", buttons.MORE, home.sig.id)
    blocks = [section(f"*{mrkdwn(home.sig.name)}*"), *lines(home, more)]
    return Post(text="\n".join(_texts(blocks)), blocks=blocks)


def lines(home: Home, more: ButtonElement) -> list[Block]:
    """Return the same few lines for everybody, and one more for those who lead."""
    blocks = [*_waiting(home), *_meeting(home)]
    if home.holes is not None:
        blocks += islice(holes.lines(home, home.holes), 1)
    ways = [more]
    if home.may_submit:
        share = buttons.button(
            "Share a practice", buttons.PROPOSE, home.sig.id, style="primary"
        )
        ways.insert(0, share)
    return [*blocks, ActionsBlock(elements=ways)]


def _texts(blocks: list[Block]) -> Iterator[str]:
    for each in blocks:
        if isinstance(each, SectionBlock) and each.text and each.text.text:
            yield each.text.text


def _waiting(home: Home) -> list[Block]:
    """Show what waits longest or ends first, and count the others."""
    found = list(_tasks(home))
    if not found:
        return [section("Nothing waits for you.")]
    lists = (home.polls, home.rounds, home.reviews, home.actions)
    unseen = sum(each.total - len(each.items) for each in lists)
    others = len(found) + unseen - 1
    where = " below" if home.is_unfolded else ": press *More*"
    more = f" (and {count(others, 'more thing')}{where})" if others else ""
    return [section(f"*This waits for you*{more}:"), found[0]]


def _tasks(home: Home) -> Iterator[Block]:
    yield from parts.calls(home)
    yield from parts.polls(home)
    yield from parts.rounds(home)
    yield from parts.reviews(home)
    yield from parts.to_do(home)
    for each in home.practices.items:
        if each.status is PracticeStatus.CHANGES_REQUESTED:
            yield parts.practice(each)


def _meeting(home: Home) -> list[Block]:
    if home.next is None:
        return [section("No meeting is planned yet.")]
    coming = home.next.meeting
    when = reader_time(coming.starts_at)
    said = f"*Next meeting:* {meeting_words.named(coming)}, {when}"
    if not is_open(coming, now=home.as_of):
        return [section(cut(said, _SAID))]
    own = rsvps.own(home.next.own, home.next.own_represented_by)
    return [section(cut(f"{said}\n{own}", _SAID)), rsvps.buttons(coming)]
