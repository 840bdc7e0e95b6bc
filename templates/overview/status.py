"""The group status screen and the delivery log."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime
from zoneinfo import ZoneInfo

from slack_sdk.models.blocks import ButtonElement, SectionBlock

from bot.domain.common.outbox import (
    DeliveryLogEntry,
    MessageKind,
    MessageState,
    SkipReason,
)
from bot.domain.common.places.zones import zone_label
from bot.domain.overview.status import (
    DeliveryStats,
    GroupStatus,
    LastEdition,
    LeaderStatus,
    PersonRef,
)
from bot.domain.whitepaper.document import GapKind
from templates.common import buttons
from templates.common.messages import (
    SECTION_LIMIT,
    Post,
    button,
    section,
    truncate_list,
)
from templates.common.text import mrkdwn, truncate
from templates.common.words import WEEKDAYS, count, long_date, reader_time, tally
from templates.meetings import formatting as meeting_formatting
from templates.practices import labels
from templates.whitepaper.documents.drafts import describe_gaps

_MAX_ITEMS = 8
_LINE = 250
_TEXT = 4000
# Prefix of a line that suggests what to do about the line above.
_ADVICE_PREFIX = "→"
# Kinds of gap, the advice for them, and the label and command of its button.
_REMEDIES = (
    (
        {
            GapKind.THEME_EMPTY,
            GapKind.NO_EVIDENCE,
            GapKind.FEW_PRACTICES,
            GapKind.FEW_COUNTRIES,
        },
        "Add a practice on this theme, or from another country.",
        ("Share a practice", "/practice new"),
    ),
    (
        {GapKind.WITHHELD, GapKind.EVIDENCE_WITHHELD},
        "See which practices are left out.",
        ("Show practices", "/practice list"),
    ),
    (
        {GapKind.LEFT_OUT},
        "Editors can put them back in the outline.",
        ("View outline", "/whitepaper outline"),
    ),
    (
        {GapKind.OLD_FACTS, GapKind.NEVER_CITED},
        (
            "Ask authors to update their practices, and cite more of them in "
            "recommendations."
        ),
        ("Show recommendations", "/whitepaper recommendations"),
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
        "The editors need to revise the text.",
        ("Open outline", "/whitepaper outline"),
    ),
)

DELIVERY_LOG = "status_delivery_log"
_LOG_LINE = 280
_KIND_LABELS: Mapping[MessageKind, str] = {
    MessageKind.MEETING_ANNOUNCED: "announcement",
    MessageKind.MEETING_REMINDER: "reminder",
    MessageKind.MINUTES_MISSING: "request for minutes",
    MessageKind.ACTION_REMINDER: "action item reminder",
    MessageKind.ACTION_DIGEST: "weekly digest",
    MessageKind.DELIVERY_FAILED: "delivery failure notice",
}
_REASON_LABELS: Mapping[str, str] = {
    SkipReason.TOO_LATE: "it would have arrived too late to be useful",
    SkipReason.NO_CHANNEL: "the group had no channel I could use",
}


# Lines of text; a button stands beside the lines since the previous button.
_Part = Iterator[str | ButtonElement]


def screen(status: GroupStatus) -> Post:
    """Return the group's status on one screen."""
    topics = (_head, _meeting, _practices, _actions, _paper, _clusters, _networks)
    parts = [list(topic(status)) for topic in topics]
    if status.leaders is not None:
        parts.append(list(_leaders(status, status.leaders)))
    texts = ("\n".join(x for x in part if isinstance(x, str)) for part in parts)
    return Post(
        text=truncate("\n\n".join(truncate(t, SECTION_LIMIT) for t in texts), _TEXT),
        blocks=[block for part in parts for block in _sections(part)],
    )


def _sections(part: Iterable[str | ButtonElement]) -> Iterator[SectionBlock]:
    lines: list[str] = []
    for item in (*part, None):
        if isinstance(item, str):
            lines.append(item)
        elif lines:
            yield section(truncate("\n".join(lines), SECTION_LIMIT), item)
            lines = []


def _button(status: GroupStatus, label: str, command: str) -> ButtonElement:
    return buttons.command_button(label, command, status.sig.id)


def zoned_time(moment: datetime, zone: str) -> str:
    """Format a moment in a zone: Tuesday 14 December 2027, 14:00 Brussels time."""
    local = moment.astimezone(ZoneInfo(zone))
    day = long_date(local.date())
    return f"{WEEKDAYS[local.weekday()]} {day}, {local:%H:%M} {zone_label(zone)}"


def log(delivery: DeliveryStats, lines: Sequence[DeliveryLogEntry]) -> Post:
    """Return the most recent deliveries, headed by the totals for 30 days."""
    late = f", {delivery.late} of them late" if delivery.late else ""
    head = (
        f"*Delivery log.* In the last 30 days: {delivery.sent} sent{late}, "
        f"{delivery.missed} missed, {delivery.failed} failed, {delivery.waiting} "
        "pending."
    )
    rows = [f"*Latest {len(lines)}, newest first*", *map(_line, lines)]
    rest = "\n".join(rows) if lines else "No messages were due in the last 30 days."
    parts = [head, truncate(rest, SECTION_LIMIT)]
    if delivery.earlier_lost:
        rows = ["*Missed or failed earlier*", *map(_line, delivery.earlier_lost)]
        parts.append(truncate("\n".join(rows), SECTION_LIMIT))
    return Post.of(*parts, text=truncate("\n".join(parts), _TEXT))


def edition_summary(edition: LastEdition | None) -> str:
    """Describe the latest edition of the white paper."""
    if edition is None:
        return "no draft yet"
    return f"edition {mrkdwn(edition.version)} ({long_date(edition.as_of)})"


def _head(status: GroupStatus) -> _Part:
    yield f"*{mrkdwn(status.sig.name)}*: status on {long_date(status.today)}"
    if status.is_archived:
        yield (
            ":warning: I can't post in the group's channel: it has been archived or "
            "deleted, or I'm no longer in it."
        )
        yield (
            f"{_ADVICE_PREFIX} Unarchive it and invite me, or type `/sig setup` in "
            "another channel to move the group there."
        )


def _meeting(status: GroupStatus) -> _Part:
    meeting = status.meeting
    if meeting is None:
        yield "No meeting is scheduled."
        if status.leaders is not None:
            yield _button(status, "Schedule a meeting", "/meeting schedule")
        return
    yield f"*Next meeting:* {meeting.ref} {truncate(mrkdwn(meeting.title), _LINE)}"
    local_time = zoned_time(meeting.starts_at, meeting.zone)
    yield f"{reader_time(meeting.starts_at)} your time ({local_time})"


def _practices(status: GroupStatus) -> _Part:
    if not status.practices:
        yield "*Practices:* none yet."
        yield _button(status, "Share a practice", "/practice new")
        return
    counts = [f"{n} {labels.STATUSES[s]}" for s, n in status.by_status]
    total = "" if len(counts) == 1 else f"{len(status.practices)}; "
    yield f"*Practices:* {total}{', '.join(counts)}."
    if waiting := status.waiting:
        verb = "is" if len(waiting) == 1 else "are"
        yield f"{_ADVICE_PREFIX} {len(waiting)} {verb} waiting for a decision."
        if status.leaders is not None:
            yield _button(status, "Review practices", "/practice review")
        else:
            yield _button(status, f"Open {waiting[0]}", f"/practice show {waiting[0]}")


def _actions(status: GroupStatus) -> _Part:
    actions = status.actions
    if not actions.open:
        yield "There are no open action items."
        return
    stuck = {"overdue": actions.overdue, "blocked": actions.blocked}
    problems = tally(stuck | {"without an owner": actions.without_owner})
    yield f"*Action items:* {actions.open} open; {problems or 'all on track'}."
    if any(stuck.values()):
        yield (
            f"{_ADVICE_PREFIX} Review them at the next meeting: done, postponed or "
            "dropped?"
        )
    if actions.without_owner:
        yield (
            f"{_ADVICE_PREFIX} Ask in the channel for volunteers to take the "
            "unassigned ones."
        )


def _paper(status: GroupStatus) -> _Part:
    edition = edition_summary(status.edition)
    missing = describe_gaps(status.missing)
    if not missing:
        yield f"*White paper:* {edition}; nothing is missing."
        return
    yield f"*White paper:* {edition}; {count(len(missing), 'gap')} to fill:"
    yield from truncate_list(
        [f"• {truncate(mrkdwn(line), _LINE)}" for line in missing], _MAX_ITEMS
    )
    kinds = {gap.kind for gap in status.missing}
    for gap_kinds, advice, (label, command) in _REMEDIES:
        if kinds & gap_kinds:
            yield f"{_ADVICE_PREFIX} {advice}"
            yield _button(status, label, command)


def _clusters(status: GroupStatus) -> _Part:
    number = len(status.clusters)
    sig = status.sig
    expected = f"{sig.min_clusters} to {sig.max_clusters} expected"
    yield f"*Clusters:* {number} ({expected})."
    if number < sig.min_clusters:
        yield (
            f"{_ADVICE_PREFIX} Invite more people to the channel. I'll ask them for "
            "their cluster when they join."
        )
    elif number > sig.max_clusters:
        yield (
            f"{_ADVICE_PREFIX} That's more than expected. You can change the range "
            "with `/sig setup`."
        )
    if status.without_contributions:
        names = _names(cluster.name for cluster in status.without_contributions)
        yield f"No practices yet from {names}."
        yield f"{_ADVICE_PREFIX} Ask them to share one. There are only four questions."
        if status.leaders is not None:
            action_id = buttons.ASK_FOR_PRACTICES
            yield buttons.button("Ask for practices", action_id, sig.id)
    elif number:
        yield "Every cluster has shared a practice."


def _networks(status: GroupStatus) -> _Part:
    if not status.networks:
        yield "No networks have been added yet."
        yield f"{_ADVICE_PREFIX} Add the ones you work with."
        yield _button(status, "Show networks", "/sig networks")
        return
    if not status.due_for_contact:
        yield f"*Networks:* {status.networks}, all contacted in the last 90 days."
        return
    names = _names(network.name for network in status.due_for_contact)
    overdue = (
        f"{len(status.due_for_contact)} with no contact logged in the last 90 days"
    )
    yield f"*Networks:* {status.networks}; {overdue}: {names}."
    yield f"{_ADVICE_PREFIX} Get in touch with one of them and log the contact."
    yield _button(status, "Show networks", "/sig networks")


def _leaders(status: GroupStatus, leaders: LeaderStatus) -> _Part:
    yield "*Visible only to the chair and secretariat:*"
    yield from _delivery(leaders.delivery)
    yield button("Delivery log", DELIVERY_LOG)
    if leaders.without_cluster:
        yield f"Without a cluster: {_people(leaders.without_cluster)}."
        yield f"{_ADVICE_PREFIX} Assign them to a cluster."
        yield _button(status, "Show members", "/sig members")
    if leaders.leaving:
        yield f"Guest access ending within a month: {_people(leaders.leaving)}."
        yield f"{_ADVICE_PREFIX} Extend it or let it expire."
        yield _button(status, "Show members", "/sig members")
    if leaders.proposals:
        number = count(len(leaders.proposals), "proposed cluster")
        yield f"Waiting for your decision: {number} ({_names(leaders.proposals)})."
        yield (
            f"{_ADVICE_PREFIX} Confirm or decline using the buttons in my message to "
            "you."
        )


def _delivery(delivery: DeliveryStats) -> Iterator[str]:
    if delivery.is_healthy:
        yield "All messages in the last 30 days were delivered on time."
        return
    reasons = "; ".join(
        f"{mrkdwn(reason.replace('_', ' ')) or 'no reason given'}: {number}"
        for reason, number in delivery.reasons[:3]
    )
    problems = {
        "sent late": delivery.late,
        "skipped as out of date": delivery.missed,
        f"failed ({reasons})" if reasons else "failed": delivery.failed,
    }
    if summary := tally(problems):
        yield f"Messages in the last 30 days: {summary}."
    if delivery.waiting and delivery.waiting_since:
        since = reader_time(delivery.waiting_since)
        yield f"{count(delivery.waiting, 'message')} pending since {since}."
    yield from map(_line, delivery.problems)
    yield (
        f"{_ADVICE_PREFIX} Your Convenor administrator can find the cause with "
        "`convenor doctor`"
    )


def _people(people: Sequence[PersonRef]) -> str:
    return ", ".join(truncate_list([_person(p) for p in people], _MAX_ITEMS))


def _person(person: PersonRef) -> str:
    name = f"<@{person.user_id}>" if person.user_id else mrkdwn(person.description)
    if person.expires_on is None:
        return name
    return f"{name} (last day {long_date(person.expires_on)})"


def _names(names: Iterable[str]) -> str:
    return ", ".join(
        truncate_list([truncate(mrkdwn(name), 80) for name in names], _MAX_ITEMS)
    )


def _line(entry: DeliveryLogEntry) -> str:
    """Describe one delivery: its kind, due time and outcome."""
    subject = _KIND_LABELS.get(entry.kind, entry.kind.replace("_", " ")).capitalize()
    if entry.reference:
        subject += f" for {entry.reference}"
    if entry.minutes is not None:
        subject += f" ({meeting_formatting.lead_time(entry.minutes)} before)"
    where = "to one person" if entry.is_private else "to the channel"
    text = f"{subject} {where}, due {reader_time(entry.due_at)}: {_outcome(entry)}"
    return f"• {truncate(text, _LOG_LINE)}"


def _outcome(entry: DeliveryLogEntry) -> str:
    cause = mrkdwn(_REASON_LABELS.get(entry.reason, entry.reason.replace("_", " ")))
    reason = f": {cause}" if cause else ""
    match entry.state:
        case MessageState.SENT if entry.sent_at is not None:
            verb = "*sent late*" if entry.is_late else "sent"
            return f"{verb} {reader_time(entry.sent_at)}"
        case MessageState.MISSED:
            return f"*missed*{reason}"
        case MessageState.FAILED:
            return f"*failed*{reason}"
        case _:
            return "*pending*"
