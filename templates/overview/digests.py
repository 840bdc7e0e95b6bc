"""The weekly digest: everything that needs one person's attention, with buttons."""

from collections.abc import Iterable, Iterator

from slack_sdk.models.blocks import ButtonElement

from bot.domain.actions.reminders import DIGEST_OTHERS_LIMIT
from bot.domain.group.models import Sig
from bot.domain.meetings import DecisionStatus
from bot.domain.overview.digests import Digest
from templates import decisions as decision_views
from templates import inbox as inbox_views
from templates.actions import formatting as action_formatting
from templates.actions import reminders as action_reminders
from templates.common.messages import (
    Content,
    Post,
    button,
    paragraph,
    section,
    truncate_list,
)
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, deadline, long_date
from templates.meetings import rsvps as rsvp_views
from templates.minutes.buttons import OpenMinutesButton
from templates.minutes.live import MINUTES
from templates.overview.home import rows
from templates.overview.home.summary import fit_blocks
from templates.polls import messages as poll_messages
from templates.practices import buttons as practice_buttons
from templates.practices.buttons import button as practice_button
from templates.recommendations import messages as recommendation_messages
from templates.recommendations import modals as recommendation_modals
from templates.surveys import messages as survey_messages

PAUSE = "digest_pause"
STOP = "digest_stop"
RESUME = "digest_resume"
_CHOICES = {
    PAUSE: "Pause for 4 weeks",
    STOP: "Turn off digest",
    RESUME: "Turn on digest",
}
_TITLE_LENGTH = 150
_DECISION_LENGTH = 250
_MAX_DECISIONS = 10
_NAME_LENGTH = 80


def digest(data: Digest) -> Post:
    """Render one person's weekly digest for a group."""
    name = mrkdwn(truncate(data.sig.name, _NAME_LENGTH))
    if data.is_empty:
        return paragraph(f"*{name}:* nothing is due at the moment.")
    head = f":calendar: *This week in {name}*"
    channel = data.sig.channel_id
    where = f"<#{channel}>" if channel else "the group's channel"
    post = Post.of(
        head,
        _missed(data),
        _invitation(data),
        inbox_views.blocks(data.inbox),
        _actions(data),
        f"… and {data.more} more. Type `/action mine` in {where} to see them all."
        if data.more
        else "",
        _votes(data),
        _polls(data),
        _reviews(data),
        _rounds(data),
        map(survey_messages.pending_row, data.surveys[:DIGEST_OTHERS_LIMIT]),
        _sections(data),
        _practices(data),
        setting_buttons(data.sig, PAUSE, STOP),
        text=f"{head}\n{_summary_line(data)}",
    )
    return fit_blocks(post)


def with_deferred(summary: Post, deferred: Iterable[Post | None]) -> Post:
    """Add the messages that were deferred to this digest, without duplicates."""
    distinct = {post.text: post for post in deferred if post}
    return fit_blocks(summary, [b for post in distinct.values() for b in post.blocks])


def _missed(data: Digest) -> Iterator[Content]:
    if meeting := data.missed:
        decisions = [
            f"• *{decision.ref}* {truncate(mrkdwn(decision.text), _DECISION_LENGTH)}"
            for decision in meeting.decisions
            if decision.status is DecisionStatus.ADOPTED
        ]
        day = long_date(meeting.starts_local.date())
        lead = "The group decided:" if decisions else "No decisions were recorded."
        lines = (
            f"Your cluster missed *{meeting.ref}* on {day}. {lead}",
            *truncate_list(decisions, _MAX_DECISIONS, "… and {} more."),
        )
        value = OpenMinutesButton(number=meeting.number, sig_id=data.sig.id)
        read = button("Read minutes", MINUTES, value)
        yield section("\n".join(lines), read)


def _invitation(data: Digest) -> Iterator[Content]:
    if meeting := data.meeting:
        title = mrkdwn(truncate(meeting.title, _TITLE_LENGTH))
        day = long_date(meeting.starts_local.date())
        yield f"Are you attending *{meeting.ref}* {title} on {day}?"
        yield rsvp_views.buttons(meeting)


def _actions(data: Digest) -> Iterator[Content]:
    in_question = data.in_question(data.today)
    for view in data.actions:
        if view in in_question:
            yield action_reminders.overdue_question(view, data.today)
        else:
            yield action_formatting.line(view, data.today, with_owner=False)
            yield action_formatting.buttons(view)


def _votes(data: Digest) -> Iterator[Content]:
    for decision in data.votes[:DIGEST_OTHERS_LIMIT]:
        yield decision_views.pending_row(data.sig, decision)
    if more := len(data.votes[DIGEST_OTHERS_LIMIT:]):
        yield f"… and {count(more, 'more written vote')}."


def _polls(data: Digest) -> Iterator[Content]:
    for poll in data.polls[:DIGEST_OTHERS_LIMIT]:
        text = (
            f"Your cluster hasn't voted in {poll_messages.bold_title(poll)} yet. It "
            f"closes {poll_messages.deadline(poll)}."
        )
        value = poll_messages.value(poll, data.sig.id)
        yield section(text, button("Vote", poll_messages.ANSWER, value))


def _reviews(data: Digest) -> Iterator[Content]:
    for practice in data.reviews[:DIGEST_OTHERS_LIMIT]:
        title = mrkdwn(truncate(practice.content.title, _TITLE_LENGTH))
        review = practice_button("Review", practice_buttons.REVIEW, practice)
        yield section(f"Please review *{practice.ref}* {title}", review)
    if more := len(data.reviews[DIGEST_OTHERS_LIMIT:]):
        yield f"… and {count(more, 'more review')}."


def _rounds(data: Digest) -> Iterator[Content]:
    for record in data.rounds[:DIGEST_OTHERS_LIMIT]:
        until = ""
        if record.round:
            until = f" by {deadline(record.round.closes_at, data.sig.zone)}"
        text = (
            "Please give your cluster's position on "
            f"{recommendation_modals.ref_and_title(record)}{until}."
        )
        yield section(text, recommendation_messages.open_button(record))
    if more := len(data.rounds[DIGEST_OTHERS_LIMIT:]):
        yield f"… and {count(more, 'more recommendation')}."


def _sections(data: Digest) -> Iterator[Content]:
    for part in data.sections[:DIGEST_OTHERS_LIMIT]:
        yield rows.unwritten_section(part, data.today)
    if len(data.sections) > DIGEST_OTHERS_LIMIT:
        yield f"… and {len(data.sections) - DIGEST_OTHERS_LIMIT} more sections."


def _practices(data: Digest) -> Iterator[Content]:
    practices = (*data.revisions, *data.ideas)
    yield from map(rows.practice, practices[:DIGEST_OTHERS_LIMIT])
    if more := len(practices[DIGEST_OTHERS_LIMIT:]):
        yield f"… and {count(more, 'more practice')}."


def _summary_line(data: Digest) -> str:
    actions = len(data.actions) + data.more
    totals = (
        (0 if data.missed is None else 1, "missed meeting"),
        (len(data.inbox), "pending decision"),
        (actions, "action"),
        (len(data.reviews), "review"),
        (len(data.rounds), "recommendation"),
        (len(data.surveys), "question"),
        (len(data.votes), "written vote"),
        (len(data.polls), "poll"),
        (0 if data.meeting is None else 1, "invitation"),
        (len(data.sections), "section"),
        (len(data.revisions) + len(data.ideas), "practice"),
    )
    return ", ".join(count(number, noun) for number, noun in totals if number) + "."


def setting_buttons(sig: Sig, *choices: str) -> list[ButtonElement]:
    """Return the buttons for these changes to the reader's settings."""
    return [button(_CHOICES[key], key, str(sig.id)) for key in choices]
