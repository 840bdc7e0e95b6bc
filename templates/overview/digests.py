"""The weekly digest: everything that needs one person's attention, with buttons."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from slack_sdk.models.blocks import Block, ButtonElement

from bot.domain.actions.reminders import SHOWN_OTHERS, DigestSetting
from bot.domain.group.models import Sig
from bot.domain.meetings import DecisionStatus
from bot.domain.overview.digests import Digest
from templates import inbox, recommendations
from templates import polls as poll_words
from templates.actions import formatting
from templates.common.messages import (
    Content,
    Post,
    button,
    paragraph,
    section,
    truncate_list,
)
from templates.common.text import mrkdwn, truncate
from templates.common.times import reader_time
from templates.common.words import count, long_date
from templates.meetings import rsvps
from templates.minutes.live import MINUTES
from templates.practices import buttons as practice_buttons
from templates.practices.buttons import button as practice_button
from templates.recommendations import modals as recommendation_words
from templates.surveys import messages as call_cards
from templates.whitepaper.outline import WRITE

PAUSE = "digest_pause"
STOP = "digest_stop"
RESUME = "digest_resume"
_CHOICES = {
    PAUSE: "Pause for 4 weeks",
    STOP: "Turn off digest",
    RESUME: "Turn on digest",
}
_SHORT = 150
_DECISION = 250
_DECISIONS = 10
_NAME = 80
# Slack's limits, minus room for the buttons and closing notes.
_BLOCKS = 48
_CHARACTERS = 11_500


def digest(found: Digest) -> Post:
    """Render one person's weekly digest for a group."""
    name = mrkdwn(truncate(found.sig.name, _NAME))
    if found.is_empty:
        return paragraph(f"*{name}:* nothing is due at the moment.")
    head = f":calendar: *This week in {name}*"
    channel = found.sig.channel_id
    where = f"<#{channel}>" if channel else "the group's channel"
    post = Post.of(
        head,
        _missed(found),
        _invitation(found),
        inbox.blocks(found.inbox),
        (
            (
                formatting.line(each, found.today, with_owner=False),
                formatting.buttons(each),
            )
            for each in found.actions
        ),
        f"… and {found.more} more. Type `/action mine` in {where} to see them all."
        if found.more
        else "",
        _polls(found),
        _reviews(found),
        _rounds(found),
        map(call_cards.pending_row, found.calls[:SHOWN_OTHERS]),
        _sections(found),
        _settings(found.sig, PAUSE, STOP),
        text=f"{head}\n{_summary_line(found)}",
    )
    return _fit_blocks(post, ())


def with_deferred(summary: Post, deferred: Iterable[Post | None]) -> Post:
    """Add the messages that were deferred to this digest, without duplicates."""
    distinct = {each.text: each for each in deferred if each}
    return _fit_blocks(summary, [e for post in distinct.values() for e in post.blocks])


def _fit_blocks(summary: Post, added: Sequence[Block]) -> Post:
    """Insert blocks above the last row, leaving any overflow to the Home tab."""
    *blocks, last = summary.blocks
    kept = list(blocks)
    while kept and not _fits((*kept, *added, last)):
        kept.pop()
    if len(kept) < len(blocks):
        blocks = [*kept, section("There's more on my Home tab.")]
    order = (*blocks, *added, last) if blocks else (last, *added)
    return replace(summary, blocks=order[: _BLOCKS + 1])


def _fits(blocks: Sequence[Block]) -> bool:
    texts = (getattr(getattr(each, "text", None), "text", "") for each in blocks)
    return len(blocks) <= _BLOCKS and sum(map(len, texts)) <= _CHARACTERS


def setting(digest_setting: DigestSetting) -> Post:
    """Show the reader's digest setting, with buttons to change it."""
    name = mrkdwn(truncate(digest_setting.sig.name, _NAME))
    if not digest_setting.is_paused:
        text = (
            f"I'll send you a digest for {name} on Monday mornings if anything needs "
            "your attention. I'll also remind you three days before an action is due "
            "and again on the day. You can snooze those reminders."
        )
        choices = [PAUSE, STOP]
    else:
        until = digest_setting.until
        when = f"paused until {long_date(until)}" if until else "turned off"
        text = (
            f"Your weekly digest for {name} is {when}. You'll still get reminders for "
            "individual actions, and my Home tab lists them all."
        )
        choices = [RESUME] if until is None else [RESUME, STOP]
    return paragraph(text, *_settings(digest_setting.sig, *choices))


def _missed(found: Digest) -> Iterator[Content]:
    if meeting := found.missed:
        decided = [
            f"• *{each.ref}* {truncate(mrkdwn(each.text), _DECISION)}"
            for each in meeting.decisions
            if each.status is DecisionStatus.ADOPTED
        ]
        day = long_date(meeting.starts_local.date())
        lead = "The group decided:" if decided else "No decisions were recorded."
        lines = (
            f"Your cluster missed *{meeting.ref}* on {day}. {lead}",
            *truncate_list(decided, _DECISIONS, "… and {} more."),
        )
        read = button("Read minutes", MINUTES, meeting.number, found.sig.id)
        yield section("\n".join(lines), read)


def _invitation(found: Digest) -> Iterator[Content]:
    if meeting := found.meeting:
        title = mrkdwn(truncate(meeting.title, _SHORT))
        day = long_date(meeting.starts_local.date())
        yield f"Are you attending *{meeting.ref}* {title} on {day}?"
        yield rsvps.buttons(meeting)


def _polls(found: Digest) -> Iterator[Content]:
    for poll in found.polls[:SHOWN_OTHERS]:
        text = (
            f"Your cluster hasn't voted in {poll_words.named(poll)} yet. It closes "
            f"{poll_words.deadline(poll)}."
        )
        value = poll_words.value(poll, found.sig.id)
        yield section(text, button("Vote", poll_words.ANSWER, value))


def _reviews(found: Digest) -> Iterator[Content]:
    for practice in found.reviews[:SHOWN_OTHERS]:
        title = mrkdwn(truncate(practice.content.title, _SHORT))
        review = practice_button("Review", practice_buttons.REVIEW, practice)
        yield section(f"Please review *{practice.ref}* {title}", review)
    if more := len(found.reviews[SHOWN_OTHERS:]):
        yield f"… and {count(more, 'more review')}."


def _rounds(found: Digest) -> Iterator[Content]:
    for asked in found.rounds[:SHOWN_OTHERS]:
        until = f" by {reader_time(asked.round.closes_at)}" if asked.round else ""
        text = (
            "Please give your cluster's position on "
            f"{recommendation_words.ref_and_title(asked)}{until}. Silence counts as "
            "agreement."
        )
        yield section(text, recommendations.open_button(asked))
    if more := len(found.rounds[SHOWN_OTHERS:]):
        yield f"… and {count(more, 'more recommendation')}."


def _sections(found: Digest) -> Iterator[Content]:
    for each in found.sections[:SHOWN_OTHERS]:
        due = ""
        if each.due_on is not None:
            is_over = each.due_on < found.today
            due = f", {'was due' if is_over else 'due'} {long_date(each.due_on)}"
        title = mrkdwn(truncate(each.title, _SHORT))
        text = f"Your white paper section still needs writing: *{title}*{due}"
        yield section(text, button("Write section", WRITE, each.id))
    if len(found.sections) > SHOWN_OTHERS:
        yield f"… and {len(found.sections) - SHOWN_OTHERS} more sections."


def _summary_line(found: Digest) -> str:
    actions = len(found.actions) + found.more
    named = (
        (int(found.missed is not None), "missed meeting"),
        (len(found.inbox), "pending decision"),
        (actions, "action"),
        (len(found.reviews), "review"),
        (len(found.rounds), "recommendation"),
        (len(found.calls), "question"),
        (len(found.polls), "poll"),
        (int(found.meeting is not None), "invitation"),
        (len(found.sections), "section"),
    )
    return ", ".join(count(number, what) for number, what in named if number) + "."


def _settings(sig: Sig, *choices: str) -> list[ButtonElement]:
    return [button(_CHOICES[each], each, str(sig.id)) for each in choices]
