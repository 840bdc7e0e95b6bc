"""The status of a group: what is planned, what waits, what to do, and what was sent."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime
from zoneinfo import ZoneInfo

from slack_sdk.models.blocks import Block

from bot.domain.meetings import Meeting
from bot.domain.outbox import LogLine, MessageKind, MessageState
from bot.domain.status import Delivery, ForLeaders, LastEdition, Someone, Status
from bot.domain.whitepaper import GapKind
from templates import labels, meetings
from templates.documents import missing_lines
from templates.documents.words import count, long_date
from templates.messages import SECTION_LIMIT, Post, button, section, some
from templates.text import cut, mrkdwn
from templates.times import WEEKDAYS, reader_time

_SHOWN = 8
_LINE = 250
_TEXT = 4000
# How a line begins that says what to do about the one above it.
_DO = "→"
_REMEDIES = (
    (
        {
            GapKind.THEME_EMPTY,
            GapKind.NO_EVIDENCE,
            GapKind.FEW_PRACTICES,
            GapKind.FEW_COUNTRIES,
        },
        "A practice on it, or from another country, fills it: `/practice`",
    ),
    (
        {GapKind.WITHHELD, GapKind.EVIDENCE_WITHHELD},
        "See what is not printed: `/practice list`",
    ),
    (
        {GapKind.OLD_FACTS, GapKind.NEVER_CITED},
        "Authors bring theirs up to date, recommendations rest on more: `/practice`",
    ),
    (
        {
            GapKind.NO_OWNER,
            GapKind.UNWRITTEN,
            GapKind.NO_PLACE,
            GapKind.CONTRADICTION,
            GapKind.HEADING_TOO_HIGH,
            GapKind.OPEN_FENCE,
            GapKind.PICTURE_LINKED,
            GapKind.NO_ADDRESSEE,
        },
        "The editors put the words right; what it looks like now: `/whitepaper draft`",
    ),
)

BUTTON = "status_delivery_log"
_LOG_LINE = 280
_WHAT: Mapping[MessageKind, str] = {
    MessageKind.MEETING_ANNOUNCED: "announcement",
    MessageKind.MEETING_REMINDER: "reminder",
    MessageKind.MINUTES_MISSING: "question for the minutes",
    MessageKind.ACTION_REMINDER: "reminder of an action item",
    MessageKind.ACTION_DIGEST: "weekly summary",
    MessageKind.DELIVERY_FAILED: "notice that a message failed",
}
_WHY: Mapping[str, str] = {
    "too late to be useful": "it would have come too late to be of use",
    "the group had no channel": "the group had no channel I could use",
}


def screen(status: Status) -> Post:
    """Show how the group is doing, on one screen."""
    parts = [
        _head(status),
        _meeting(status.meeting),
        _practices(status),
        _actions(status),
        _paper(status),
        _clusters(status),
        _networks(status),
    ]
    if status.leaders is not None:
        parts.append(_leaders(status.leaders))
    texts = [cut("\n".join(lines), SECTION_LIMIT) for lines in parts]
    blocks: list[Block] = [section(text) for text in texts]
    if status.leaders is not None:
        blocks[-1] = section(texts[-1], button("Delivery log", BUTTON))
    return Post(text=cut("\n\n".join(texts), _TEXT), blocks=blocks)


def clock_words(moment: datetime, zone: str) -> str:
    """Return day and time in a zone, in words: Tuesday 14 December, 14:00 Brussels."""
    there = moment.astimezone(ZoneInfo(zone))
    city = zone.rpartition("/")[2].replace("_", " ")
    year = long_date(there.date())
    return f"{WEEKDAYS[there.weekday()]} {year}, {there:%H:%M} {city} time"


def log(delivery: Delivery, lines: Sequence[LogLine]) -> Post:
    """List the last messages, with the figures of thirty days on top."""
    late = f", {delivery.late} of them late" if delivery.late else ""
    head = (
        f"*Delivery log.* In the last 30 days: {delivery.sent} sent{late}, "
        f"{delivery.missed} missed, {delivery.failed} failed, "
        f"{delivery.waiting} waiting."
    )
    shown = [f"*The last {len(lines)}, newest first*", *map(_line, lines)]
    rest = "\n".join(shown) if lines else "Nothing was due in the last 30 days."
    rest = cut(rest, SECTION_LIMIT)
    return Post.of(head, rest, text=f"{head}\n{rest}")


def tally(numbers: Mapping[str, int]) -> str:
    """Return each number before its words; what there is none of is left out."""
    return ", ".join(f"{number} {words}" for words, number in numbers.items() if number)


def drafted(edition: LastEdition | None) -> str:
    """Say how far the paper is."""
    if edition is None:
        return "not drafted yet"
    return f"edition {mrkdwn(edition.version)} of {long_date(edition.as_of)}"


def _head(status: Status) -> Iterator[str]:
    yield f"*{mrkdwn(status.sig.name)}* on {long_date(status.today)}"
    if status.is_archived:
        yield (
            ":warning: I cannot post in the group's channel: it is archived or gone, "
            "or I am no longer in it."
        )
        yield (
            f"{_DO} Bring it back and invite me, or type `/sig setup` in the channel "
            "where the group goes on."
        )


def _meeting(meeting: Meeting | None) -> Iterator[str]:
    if meeting is None:
        yield "*Next meeting:* none is planned."
        yield f"{_DO} Agree on the next date in the channel."
        return
    yield f"*Next meeting:* {meeting.ref} {cut(mrkdwn(meeting.title), _LINE)}"
    there = clock_words(meeting.starts_at, meeting.zone)
    yield f"For you {reader_time(meeting.starts_at)} ({there})"


def _practices(status: Status) -> Iterator[str]:
    if not status.practices:
        yield "*Practices:* none yet."
        yield f"{_DO} Share the first one: `/practice`"
        return
    states = ", ".join(f"{n} {labels.STATUSES[each]}" for each, n in status.by_status)
    yield f"*Practices:* {len(status.practices)}; {states}."
    if status.waiting:
        waits = "waits" if len(status.waiting) == 1 else "wait"
        yield (
            f"{_DO} {len(status.waiting)} {waits} for a decision, first: "
            f"`/practice show {status.waiting[0]}`"
        )


def _actions(status: Status) -> Iterator[str]:
    actions = status.actions
    if not actions.open:
        yield "*Actions:* none is open."
        return
    stuck = {"overdue": actions.overdue, "blocked": actions.blocked}
    lacks = tally(stuck | {"without an owner": actions.without_owner})
    yield f"*Actions:* {actions.open} open; {lacks or 'all on their way'}."
    if any(stuck.values()):
        yield f"{_DO} Go through them at the next meeting: done, later, or dropped?"
    if actions.without_owner:
        yield f"{_DO} Ask in the channel who takes what nobody owns yet."


def _paper(status: Status) -> Iterator[str]:
    edition, missing = drafted(status.edition), missing_lines(status.missing)
    if not missing:
        yield f"*White paper:* {edition}; nothing is missing."
        return
    yield f"*White paper:* {edition}; {count(len(missing), 'hole')} now:"
    yield from some([f"• {cut(mrkdwn(line), _LINE)}" for line in missing], _SHOWN)
    kinds = {gap.kind for gap in status.missing}
    for answered, advice in _REMEDIES:
        if kinds & answered:
            yield f"{_DO} {advice}"


def _clusters(status: Status) -> Iterator[str]:
    number, sig = len(status.clusters), status.sig
    expected = f"{sig.min_clusters} to {sig.max_clusters} expected"
    yield f"*Clusters:* {number} ({expected})."
    if number < sig.min_clusters:
        yield f"{_DO} Invite more to the channel; who comes is asked for their cluster."
    elif number > sig.max_clusters:
        yield f"{_DO} More than planned. Is that right? `/sig setup` changes it."
    if status.silent:
        names = _names(each.name for each in status.silent)
        yield f"No practice yet from {names}."
        yield f"{_DO} Ask them for one, three answers do: `/practice`"
    elif number:
        yield "Each of them has shared a practice."


def _networks(status: Status) -> Iterator[str]:
    if not status.networks:
        yield "*Networks:* none is listed."
        yield f"{_DO} Add those you relate to: `/sig networks`"
        return
    if not status.quiet:
        yield f"*Networks:* {status.networks}, all with a contact in the last 90 days."
        return
    names = _names(each.name for each in status.quiet)
    yield (
        f"*Networks:* {status.networks}, of which {len(status.quiet)} without a "
        f"contact in the last 90 days: {names}."
    )
    yield f"{_DO} Write to one of them and note it: `/sig networks`"


def _leaders(leaders: ForLeaders) -> Iterator[str]:
    yield "*Only you who lead the group see this:*"
    yield from _delivery(leaders.delivery)
    if leaders.without_cluster:
        yield f"Without a cluster: {_people(leaders.without_cluster)}."
        yield f"{_DO} Say whom they speak for: `/sig members`"
    if leaders.leaving:
        yield f"Access ends within a month: {_people(leaders.leaving)}."
        yield f"{_DO} Let it end, or give them longer: `/sig members`"
    if leaders.proposals:
        number = count(len(leaders.proposals), "proposed cluster")
        yield f"Waiting for your word: {number}, {_names(leaders.proposals)}."
        yield f"{_DO} Add it or decline it: the buttons are in my message to you."


def _delivery(delivery: Delivery) -> Iterator[str]:
    if delivery.is_well:
        yield "All messages of the last 30 days arrived in time."
        return
    why = "; ".join(
        f"{mrkdwn(reason.replace('_', ' ')) or 'no reason given'}: {number}"
        for reason, number in delivery.reasons[:3]
    )
    troubles = {
        "sent late": delivery.late,
        "missed, because it was too late for them": delivery.missed,
        f"failed ({why})" if why else "failed": delivery.failed,
    }
    if said := tally(troubles):
        yield f"Messages of the last 30 days: {said}."
    if delivery.waiting and delivery.waiting_since:
        since = reader_time(delivery.waiting_since)
        yield f"{count(delivery.waiting, 'message')} waiting since {since}."
    yield from map(_line, delivery.troubles)
    yield f"{_DO} Whoever runs Convenor finds the reason with `convenor doctor`"


def _people(people: Sequence[Someone]) -> str:
    return ", ".join(some([_person(each) for each in people], _SHOWN))


def _person(someone: Someone) -> str:
    named = f"<@{someone.user_id}>" if someone.user_id else mrkdwn(someone.words)
    if someone.expires_on is None:
        return named
    return f"{named} (last day {long_date(someone.expires_on)})"


def _names(names: Iterable[str]) -> str:
    return ", ".join(some([cut(mrkdwn(name), 80) for name in names], _SHOWN))


def _line(found: LogLine) -> str:
    """Say of one message what it is, when it was due, and what became of it."""
    what = _WHAT.get(found.kind, found.kind.replace("_", " ")).capitalize()
    if found.about:
        what += f" of {found.about}"
    if found.minutes is not None:
        what += f" ({meetings.before(found.minutes)} before)"
    where = "to one person" if found.is_private else "to the channel"
    said = f"{what} {where}, due {reader_time(found.due_at)}: {_became(found)}"
    return f"• {cut(said, _LOG_LINE)}"


def _became(found: LogLine) -> str:
    why = mrkdwn(_WHY.get(found.reason, found.reason.replace("_", " ")))
    reason = f": {why}" if why else ""
    match found.state:
        case MessageState.SENT if found.sent_at is not None:
            how = "*sent late*" if found.is_late else "sent"
            return f"{how} {reader_time(found.sent_at)}"
        case MessageState.MISSED:
            return f"*missed*{reason}"
        case MessageState.FAILED:
            return f"*failed*{reason}"
        case _:
            return "*waits*"
