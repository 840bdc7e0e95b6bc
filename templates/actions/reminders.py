"""Reminders of action items; none says "tomorrow", for it may come late."""

from collections.abc import Iterator

from slack_sdk.models.blocks import ButtonElement

from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.actions.listing import OpenWork, Raised
from bot.domain.actions.reminders import SHOWN_OTHERS, Assigned, Digest, Nudge, Setting
from bot.domain.meetings import Meeting
from bot.domain.sigs import Sig
from templates import calls as call_cards
from templates import polls as poll_words
from templates import recommendations
from templates.actions import words
from templates.documents.words import count, long_date
from templates.messages import (
    SECTION_LIMIT,
    Content,
    Post,
    blocks_of,
    button,
    paragraph,
    row,
    section,
    some,
    spoken,
)
from templates.practices import buttons as practice_buttons
from templates.practices.buttons import button as practice_button
from templates.recommendations import forms as recommendation_words
from templates.status import tally
from templates.text import cut, mrkdwn
from templates.times import reader_time

PAUSE = "digest_pause"
STOP = "digest_stop"
RESUME = "digest_resume"
_CHOICES = {
    PAUSE: "Pause these for 4 weeks",
    STOP: "Stop these",
    RESUME: "Send them again",
}
_SHORT = 150
_ESCAPED = 220
_NAME = 80
_TITLES = 10
_OVER = {
    ActionStatus.DONE: "Done. Thank you!",
    ActionStatus.CANCELLED: "This is not needed any more.",
    ActionStatus.BLOCKED: "This is blocked: I remind you again when it can go on.",
}


def reminder(found: Nudge) -> Post:
    """Remind somebody of what they do; once it is over, say what became of it."""
    action, group = found.shown.action, mrkdwn(cut(found.sig.name, _NAME))
    line = _title(action)
    if action.due_on is not None:
        line += f"\nDue {long_date(action.due_on)}."
    who = "You do" if found.shown.owner_user_id else "Your cluster does"
    head = f":bell: *{who} this for {group}:*"
    if not found.is_waiting:
        said = _OVER.get(action.status, "This has changed since I reminded you.")
        head = f"{said} ({group})"
        line = words.line(found.shown, found.today, with_owner=False)
    return Post.of(f"{head}\n{line}", words.buttons(found.shown))


def assigned(found: Assigned) -> Post:
    """Tell somebody about their new actions, each with its buttons."""
    group, total = mrkdwn(cut(found.sig.name, _NAME)), len(found.actions)
    meetings = {each.action.meeting for each in found.actions}
    source = f" from M-{meetings.pop()}" if len(meetings) == 1 and all(meetings) else ""
    new = "a new action" if total == 1 else f"{total} new actions"
    head = f":pushpin: *You have {new}{source} in {group}*"
    rows = [
        (words.line(e, found.today), words.buttons(e)) for e in found.actions[:_MOST]
    ]
    more = f"… and {total - _MOST} more on my Home tab." if total > _MOST else ""
    titles = (_title(each.action) for each in found.actions)
    return Post.of(head, rows, more, text=spoken(head, *titles))


def digest(found: Digest) -> Post:
    """Tell somebody everything that waits for them in a group, once a week."""
    name = mrkdwn(cut(found.sig.name, _NAME))
    if found.is_empty:
        return paragraph(f"*{name}:* nothing waits for you any more. Thank you!")
    head = f":calendar: *This week in {name}: what waits for you*"
    channel = found.sig.channel_id
    where = f"<#{channel}>" if channel else "the group's channel"
    lists = _polls(found, where), _meeting(found.meeting, where), _sections(found)
    return Post.of(
        head,
        (
            (words.line(each, found.today, with_owner=False), words.buttons(each))
            for each in found.actions
        ),
        f"… and {found.more} more: `/action mine` in {where}" if found.more else "",
        _reviews(found),
        _rounds(found),
        map(call_cards.waiting, found.calls[:SHOWN_OTHERS]),
        ("\n".join(f"• {line}" for line in lines) for lines in lists),
        _settings(found.sig, PAUSE, STOP),
        text=f"{head}\n{_counted(found)}",
    )


def with_open_work(post: Post, work: OpenWork) -> Post:
    """Add to a reminder of a meeting what the group has to do: titles, no names."""
    if not work.actions:
        return post
    titles = [f"• {_title(each)}" for each in work.actions]
    lines = some(titles, _TITLES, "… and {} more: `/action list`")
    text = spoken(f"*Open actions:* {_numbers(work)}.", *lines, limit=SECTION_LIMIT)
    return Post(text=f"{post.text}\n{text}", blocks=blocks_of(post.blocks, text))


def setting(found: Setting) -> Post:
    """Tell somebody whether they get the summary, with the other choices."""
    name = mrkdwn(cut(found.sig.name, _NAME))
    if not found.is_paused:
        text = (
            f"On Monday mornings I send you what waits for you in {name}, when there "
            "is something. Reminders of single actions come three days before they "
            "are due, and on that day; press Snooze in one to put it off."
        )
        choices = [PAUSE, STOP]
    else:
        until = found.until
        when = f"until {long_date(until)}" if until else "until you want it again"
        text = (
            f"You get no weekly summary of {name} {when}. Reminders of single actions "
            "still come on their days. `/action mine` shows everything at any time."
        )
        choices = [RESUME] if until is None else [RESUME, STOP]
    return paragraph(text, *_settings(found.sig, *choices))


def _reviews(found: Digest) -> Iterator[Content]:
    for practice in found.reviews[:SHOWN_OTHERS]:
        title = mrkdwn(cut(practice.content.title, _SHORT))
        yield f"Your review is awaited: *{practice.ref}* {title}"
        yield from row(practice_button("Review", practice_buttons.REVIEW, practice))
    if more := len(found.reviews[SHOWN_OTHERS:]):
        yield f"… and {count(more, 'more review')}."


def _rounds(found: Digest) -> Iterator[Content]:
    for asked in found.rounds[:SHOWN_OTHERS]:
        until = f" until {reader_time(asked.round.closes_at)}" if asked.round else ""
        text = (
            f"Your cluster is asked about {recommendation_words.named(asked)}{until}. "
            "Silence is consent."
        )
        yield section(text, recommendations.open_button(asked))
    if more := len(found.rounds[SHOWN_OTHERS:]):
        yield f"… and {count(more, 'more recommendation')}."


def _polls(found: Digest, where: str) -> Iterator[str]:
    for poll in found.polls[:SHOWN_OTHERS]:
        yield (
            f"Your cluster has not answered {poll_words.named(poll)}, open until "
            f"{poll_words.deadline(poll)}: `/meeting poll {poll.number}` in {where}"
        )


def _meeting(meeting: Meeting | None, where: str) -> Iterator[str]:
    if meeting is not None:
        title = mrkdwn(cut(meeting.title, _SHORT))
        yield (
            f"Will you come to *{meeting.ref}* {title}, on "
            f"{long_date(meeting.starts_local.date())}? "
            f"`/meeting rsvp {meeting.ref}` in {where} says so."
        )


def _sections(found: Digest) -> Iterator[str]:
    for each in found.sections[:SHOWN_OTHERS]:
        due = ""
        if each.due_on is not None:
            is_over = each.due_on < found.today
            due = f", {'was due' if is_over else 'due'} {long_date(each.due_on)}"
        title = mrkdwn(cut(each.title, _SHORT))
        yield f"Your section of the white paper is not written yet: *{title}*{due}"
    if len(found.sections) > SHOWN_OTHERS:
        yield f"… and {len(found.sections) - SHOWN_OTHERS} more sections."


def _counted(found: Digest) -> str:
    actions = len(found.actions) + found.more
    named = (
        (actions, "action"),
        (len(found.reviews), "review"),
        (len(found.rounds), "recommendation"),
        (len(found.calls), "question"),
        (len(found.polls), "poll"),
        (int(found.meeting is not None), "invitation"),
        (len(found.sections), "section"),
    )
    return ", ".join(count(number, what) for number, what in named if number) + "."


def _numbers(work: OpenWork) -> str:
    """Count, so that the chair sees what is missing and nobody is pointed at."""
    lacks = {
        "past the due date": work.overdue,
        "without an owner": work.without_owner,
        "without a date": work.without_date,
    }
    found = tally(lacks)
    return f"{len(work.actions)} ({found})" if found else str(len(work.actions))


def _title(action: ActionItem) -> str:
    return f"*{action.ref}* {cut(mrkdwn(action.title), _ESCAPED)}"


def _settings(sig: Sig, *choices: str) -> list[ButtonElement]:
    return [button(_CHOICES[each], each, str(sig.id)) for each in choices]


_MOST = 15


def carried(found: Raised) -> Post:
    """Tell the chair what was carried over for the second time."""
    total = count(len(found.actions), "action")
    verb = "was" if len(found.actions) == 1 else "were"
    text = (
        f"{total} {verb} still open at the end of {found.meeting}, for the second "
        "time. Perhaps a smaller step, another date or another owner helps; only you "
        "read this."
    )
    return _raised(text, found, words.DUE, words.ASSIGN, words.CANCEL, words.SHOW)


def to_assign(found: Raised) -> Post:
    """Ask those who lead the group who does what nobody has now."""
    total = count(len(found.actions), "open action")
    verb = "needs" if len(found.actions) == 1 else "need"
    text = (
        f":bust_in_silhouette: {total} {verb} an owner: somebody has left, or clusters "
        "have changed. Who does it? I do not guess."
    )
    return _raised(text, found, words.ASSIGN, words.CANCEL, words.SHOW)


def _raised(text: str, found: Raised, *action_ids: str) -> Post:
    rows = (
        (words.line(each, found.today), words.row(each, *action_ids))
        for each in found.actions[:_MOST]
    )
    left = len(found.actions) - _MOST
    return Post.of(text, rows, f"And {left} more: `/action list`." if left > 0 else "")
