"""Meetings in the exchange format, with agendas, notes, minutes and decisions."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime
from itertools import combinations
from typing import Annotated, Any
from zoneinfo import ZoneInfo

from bot.domain.actions.statements import Statement, is_behind
from bot.domain.common.files.json_fields import ObjectReader
from bot.domain.common.files.schema import (
    MISSING_TIME,
    Json,
    field_order,
    validate_record,
)
from bot.domain.common.records import (
    CLUSTER,
    PERSON,
    REVISION,
    Day,
    DbColumn,
    EnumField,
    Flag,
    IntegerField,
    JsonKey,
    LongText,
    NestedRecord,
    NestedRecords,
    ReferenceField,
    ShortText,
    Timestamp,
    Verbatim,
)
from bot.domain.common.references import RecordKind
from bot.domain.common.text import normalise_line
from bot.domain.exchange.rules import (
    SuccessorLookup,
    conflict_warning,
    copy_fields,
    merge_parts,
    merge_record,
    merge_warnings,
    redirect_record,
    rejected_keys,
    sorted_by,
    status_kept_warning,
)
from bot.domain.group.models import DEFAULT_ZONE
from bot.domain.meetings import (
    AgendaItem,
    Attendance,
    Decision,
    DecisionStatus,
    Meeting,
    MeetingStatus,
    MinutesStatus,
    Votes,
)
from bot.domain.meetings.attendance import MAX_GUESTS
from bot.domain.meetings.decisions import VoteChoice
from bot.domain.minutes import MAX_CORRECTION, MAX_REASON
from bot.domain.minutes.text import MAX_BODY, MAX_NOTE

_RECORD_COUNT = IntegerField(0, 100_000)
# How far a meeting has progressed; held and cancelled rank the same.
_FINAL_RANK = len(MeetingStatus) - 2
_STATUS_RANK = {
    status: min(rank, _FINAL_RANK) for rank, status in enumerate(MeetingStatus)
}
_MINUTES_RANK = {status: rank for rank, status in enumerate(MinutesStatus)}

# An item's 1-based position on its meeting's agenda.
AGENDA_POSITION = IntegerField(1, 100_000)
# Fields that older files do not have.
_NEWER_FIELDS = ("state", "network")
# Fields of a stored item that an import never changes.
_PRESERVED_FIELDS = (
    "id",
    "version",
    "proposed_by",
    "carried_from_id",
    "proposer",
    "carried_from",
)
ItemSignature = tuple[str, int]


@dataclass(frozen=True, slots=True, kw_only=True)
class StatementRecord(Statement):
    """A statement and who saved it."""

    person: Annotated[str | None, PERSON] = None


Statements = Annotated[tuple[StatementRecord, ...], NestedRecords(StatementRecord)]


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteRecord:
    """A meeting note and its agenda item."""

    position: Annotated[int, AGENDA_POSITION]
    point: Annotated[int | None, AGENDA_POSITION] = None
    text: Annotated[str, LongText(MAX_NOTE, blank=True)]
    author: Annotated[str | None, PERSON] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesVersionRecord:
    """A version of the minutes, with counts of the records that it includes."""

    revision: Annotated[int, REVISION]
    body: Annotated[str, Verbatim(MAX_BODY), JsonKey("body_md")]
    author: Annotated[str | None, PERSON] = None
    reason: Annotated[str, ShortText(MAX_REASON)] = ""
    at: Annotated[datetime, Timestamp(), DbColumn("created_at")]
    notes: Annotated[int, _RECORD_COUNT] = 0
    decisions: Annotated[int, _RECORD_COUNT] = 0
    actions: Annotated[int, _RECORD_COUNT] = 0
    withdrawn_at: Annotated[datetime | None, Timestamp()] = None
    withdrawn_reason: Annotated[str | None, ShortText(MAX_REASON)] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesFeedbackRecord:
    """Feedback on circulated minutes. Empty text means that they look right."""

    revision: Annotated[int, REVISION]
    person: Annotated[str | None, PERSON] = None
    text: Annotated[str, LongText(MAX_CORRECTION)] = ""
    is_settled: Annotated[bool, Flag(), JsonKey("settled")] = False

    @property
    def name(self) -> str:
        """The natural key used when merging."""
        return f"{self.revision} {self.text}"


@dataclass(frozen=True, slots=True, kw_only=True)
class ApprovalRecord:
    """Which revision was approved, when, by whom and at which meeting."""

    # 0 for minutes that were imported without a text.
    revision: Annotated[int, replace(REVISION, low=0)]
    approved_on: Annotated[date, Day()]
    approved_in: Annotated[int | None, ReferenceField(RecordKind.MEETING)] = None
    person: Annotated[str | None, PERSON] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class BallotRecord:
    """How one cluster voted."""

    cluster: Annotated[str, CLUSTER]
    choice: Annotated[str, EnumField(VoteChoice)]
    person: Annotated[str | None, PERSON] = None
    cast_at: Annotated[datetime, Timestamp(), DbColumn("updated_at")]


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionRecord(Decision):
    """A decision with its agenda item and votes."""

    point: Annotated[int | None, AGENDA_POSITION] = None
    author: Annotated[str | None, PERSON] = None
    ballots: Annotated[
        tuple[BallotRecord, ...], NestedRecords(BallotRecord, by="cluster")
    ] = ()
    statements: Statements = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaItemRef:
    """A reference to an agenda item of another meeting."""

    meeting: Annotated[int, ReferenceField(RecordKind.MEETING)]
    point: Annotated[int, AGENDA_POSITION]


@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaItemRecord(AgendaItem):
    """An agenda item with its proposer and the item it was carried over from."""

    proposer: Annotated[
        str | None, PERSON, JsonKey("proposed_by"), DbColumn("proposed_by")
    ] = None
    carried_from: Annotated[AgendaItemRef | None, NestedRecord(AgendaItemRef)] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingRecord(Meeting):
    """A meeting with its notes, minutes, decisions and series."""

    agenda: Annotated[
        tuple[AgendaItemRecord, ...], NestedRecords(AgendaItemRecord)
    ] = ()
    decisions: Annotated[tuple[DecisionRecord, ...], NestedRecords(DecisionRecord)] = ()
    notes: Annotated[
        tuple[NoteRecord, ...], NestedRecords(NoteRecord, by="position")
    ] = ()
    minutes: Annotated[
        tuple[MinutesVersionRecord, ...],
        NestedRecords(MinutesVersionRecord, by="revision"),
    ] = ()
    answers: Annotated[
        tuple[MinutesFeedbackRecord, ...], NestedRecords(MinutesFeedbackRecord)
    ] = ()
    approval: Annotated[ApprovalRecord | None, NestedRecord(ApprovalRecord)] = None
    series: Annotated[str | None, ReferenceField("series")] = None
    statements: Statements = ()


field_order(
    AgendaItem,
    "position kind title minutes presenter practice",
    position=0,
    kind="discussion",
    minutes=0,
)
field_order(Votes, in_favour=0, against=0, abstain=0)
field_order(Attendance, "present apologies absent external_present")
field_order(Decision, "id! number? text kind status votes supersedes", kind="consensus")
field_order(
    Meeting,
    "id! number title starts_local tz starts_utc duration_min mode status "
    "minutes_status agenda decisions attendance note moved_from",
    zone=DEFAULT_ZONE,
    starts_at=MISSING_TIME,
    duration_minutes=90,
    mode="online",
    minutes_status=MinutesStatus.NONE,
)


@validate_record.register
def _validate_decision(
    decision: DecisionRecord, reader: ObjectReader
) -> DecisionRecord:
    if not reader.path:  # taken outside a meeting, so there is no agenda
        check_agenda_position(reader, decision.point, 0)
    return decision


@validate_record.register
def _validate_attendance(attendance: Attendance, reader: ObjectReader) -> Attendance:
    for first, second in combinations(("present", "apologies", "absent"), 2):
        for key in sorted(
            {*getattr(attendance, first)} & {*getattr(attendance, second)}
        ):
            reader.add_error(second, f"{key} is also listed under {first}.")
    return attendance


@validate_record.register
def _validate_meeting(meeting: MeetingRecord, reader: ObjectReader) -> MeetingRecord:
    starts_at = _utc_start(meeting, reader)
    reader.check_order(meeting, "began_at", "ended_at")
    item_count = len(meeting.agenda)
    for index, decision in enumerate(meeting.decisions):
        check_agenda_position(
            reader, decision.point, item_count, f"decisions[{index}].point"
        )
    for index, note in enumerate(meeting.notes):
        check_agenda_position(reader, note.point, item_count, f"notes[{index}].point")
    revisions = {version.revision for version in meeting.minutes}
    if meeting.approval and meeting.approval.revision not in {0, *revisions}:
        reader.add_error(
            "approval.revision", "The minutes have no revision with this number."
        )
    occurrence = meeting.series, meeting.occurs_on
    if meeting.series and occurrence in reader.context.seen:
        reason = f"{meeting.series} already has a meeting on that day."
        reader.add_error("occurs_on", reason)
    reader.context.seen.add(occurrence)
    if len(meeting.guests) > MAX_GUESTS:
        reader.add_error("guests", f"List no more than {MAX_GUESTS} guests.")
    return replace(
        meeting,
        starts_at=starts_at,
        guests=tuple(dict.fromkeys(filter(None, meeting.guests))),
        agenda=tuple(
            replace(item, position=item.position or position)
            for position, item in enumerate(meeting.agenda, start=1)
        ),
    )


def _utc_start(meeting: Meeting, reader: ObjectReader) -> datetime:
    """Derive the UTC start from the local time, taking the first of a repeated hour."""
    local = meeting.starts_local
    zone = meeting.zone
    derived = local.replace(tzinfo=ZoneInfo(zone), fold=0).astimezone(UTC)
    is_valid = reader.invalid.isdisjoint({"starts_local", "tz", "starts_utc"})
    if reader.has("starts_utc") and is_valid and meeting.starts_at != derived:
        reason = f"{local:%Y-%m-%dT%H:%M} in {zone} is {derived:%Y-%m-%dT%H:%MZ}."
        reader.add_error("starts_utc", reason)
    return derived


def _is_decided_here(new: Decision, old: Decision) -> bool:
    """Whether a decision has been taken or superseded here, but not in the file."""
    if old.status is DecisionStatus.SUPERSEDED and new.status is DecisionStatus.ADOPTED:
        return True
    is_open = new.status is DecisionStatus.PROPOSED
    return is_open and old.status is not new.status and old.decided_on is not None


@merge_record.register
def _merge_decision(new: DecisionRecord, old: DecisionRecord) -> DecisionRecord:
    if is_behind(new.statements, old.statements):
        return old
    ballots = merge_parts(new.ballots, old.ballots, "cluster")
    merged = replace(new, point=old.point, author=old.author, ballots=ballots)
    merged = replace(merged, statements=old.statements or new.statements)
    names = ("status", "votes", "quorum_met", "decided_on")
    return copy_fields(merged, old, *names) if _is_decided_here(new, old) else merged


@merge_warnings.register
def _decision_warnings(
    new: DecisionRecord, old: DecisionRecord, name: str
) -> Iterator[str]:
    if _is_decided_here(new, old):
        yield status_kept_warning(name, old.status, new.status)
        return
    if is_behind(new.statements, old.statements):
        yield conflict_warning(name)
    choices = {ballot.cluster: ballot.choice for ballot in old.ballots}
    for ballot in new.ballots:
        if choices.get(ballot.cluster, ballot.choice) != ballot.choice:
            yield conflict_warning(f"The vote of {ballot.cluster} on {name}")


def _is_reopened_here(new: Meeting, old: Meeting) -> bool:
    """Whether the file has a cancellation that has been undone since."""
    # Reopening raises the sequence, so a fresh export can still cancel the meeting.
    return new.is_cancelled and not old.is_cancelled and new.sequence < old.sequence


def _is_behind(new: Meeting, old: Meeting) -> tuple[bool, bool]:
    """Whether the meeting, and its minutes, have advanced in Slack beyond the file."""
    is_from_slack = old.uid is not None or old.began_at is not None
    is_earlier = is_from_slack and _STATUS_RANK[new.status] < _STATUS_RANK[old.status]
    return (
        is_earlier or _is_reopened_here(new, old),
        is_from_slack
        and _MINUTES_RANK[new.minutes_status] < _MINUTES_RANK[old.minutes_status],
    )


def _minutes_agree(new: MeetingRecord, old: MeetingRecord) -> bool:
    """Whether all minutes revisions in the file agree with the stored ones."""
    bodies = {version.revision: version.body for version in old.minutes}
    return all(
        bodies.get(version.revision, version.body) == version.body
        for version in new.minutes
    )


@merge_record.register
def _merge_meeting(new: MeetingRecord, old: MeetingRecord) -> MeetingRecord:
    keeps_status, keeps_minutes = _is_behind(new, old)
    agree = _minutes_agree(new, old)
    minutes = (
        merge_parts(new.minutes, old.minutes, "revision") if agree else old.minutes
    )
    return replace(
        new,
        status=(old if keeps_status else new).status,
        cancelled_reason=(old if keeps_status else new).cancelled_reason,
        minutes_status=(old if keeps_minutes else new).minutes_status,
        # RFC 5545, 3.8.4.7 and 3.8.7.4: calendars identify a meeting by these.
        uid=old.uid or new.uid,
        sequence=max(new.sequence, old.sequence),
        occurs_on=old.occurs_on if old.series_id else new.occurs_on,
        agenda=merge_agenda(new.agenda, old.agenda, old.decisions),
        notes=merge_parts(new.notes, old.notes, "position"),
        minutes=sorted_by(minutes, "revision"),
        answers=merge_parts(new.answers, old.answers, "name"),
        approval=old.approval or (new.approval if agree else None),
        series=old.series or new.series,
        statements=(old if old.minutes else new).statements,
    )


@redirect_record.register
def _redirect_meeting(
    meeting: MeetingRecord, successor_of: SuccessorLookup
) -> MeetingRecord:
    if meeting.status in {MeetingStatus.HELD, MeetingStatus.CANCELLED}:
        return meeting
    items = (replace(p, presenter=successor_of(p.presenter)) for p in meeting.agenda)
    return replace(meeting, agenda=tuple(items))


@merge_warnings.register
def _meeting_warnings(
    new: MeetingRecord, old: MeetingRecord, name: str
) -> Iterator[str]:
    keeps_status, keeps_minutes = _is_behind(new, old)
    if keeps_status:
        yield status_kept_warning(name, old.status, new.status)
    if keeps_minutes:
        here = old.minutes_status.value
        there = new.minutes_status.value
        yield (
            f"The minutes of {name} will stay {here}, although the file says {there}."
        )
    if not _minutes_agree(new, old):
        yield conflict_warning(f"A version of the minutes of {name}")
    for key in rejected_keys(new.notes, old.notes, "position"):
        yield conflict_warning(f"Note {key} of {name}")


def check_agenda_position(
    reader: ObjectReader, position: int | None, item_count: int, name: str = "point"
) -> None:
    """Record a problem if the position is beyond the end of the agenda."""
    if position is not None and position > item_count:
        reader.add_error(name, f"There is no item {position} on this agenda.")


@validate_record.register
def _validate_item_ref(value: AgendaItemRef, reader: ObjectReader) -> AgendaItemRef:
    if value.meeting:
        check_agenda_position(
            reader, value.point, reader.context.agenda_sizes.get(value.meeting, 0)
        )
    return value


def fill_agenda(raw: Any, stored: Sequence[Json]) -> Any:
    """Fill in fields missing from a file's agenda with those of the stored items."""
    if not isinstance(raw, list):
        return raw
    matches = _match(
        [_signature(item, position) for position, item in enumerate(raw, start=1)],
        [_signature(item, position) for position, item in enumerate(stored, start=1)],
    )
    return [
        item if index is None else item | _newer_fields(stored[index], item)
        for item, index in zip(raw, matches, strict=True)
    ]


def _newer_fields(stored: Json, item: Json) -> Json:
    return {
        name: stored[name]
        for name in _NEWER_FIELDS
        if name in stored and name not in item
    }


def merge_agenda(
    new: Sequence[AgendaItemRecord],
    stored: Sequence[AgendaItemRecord],
    decisions: Sequence[Decision],
) -> tuple[AgendaItemRecord, ...]:
    """Merge a file's agenda with the stored one.

    Stored items missing from the file are kept at the end if they were proposed or
    carried over in Slack, or have a decision.
    """
    matches = _match(
        [(item.title, item.position) for item in new],
        [(item.title, item.position) for item in stored],
    )
    items = [
        item if index is None else copy_fields(item, stored[index], *_PRESERVED_FIELDS)
        for item, index in zip(new, matches, strict=True)
    ]
    decided_ids = {decision.agenda_item_id for decision in decisions}
    last = max((item.position for item in items), default=0)
    for index, item in enumerate(stored):
        is_kept = item.proposed_by or item.carried_from_id or item.id in decided_ids
        if is_kept and index not in matches:
            last = max(last + 1, item.position)
            items.append(replace(item, position=last))
    return tuple(items)


def _signature(item: Any, default_position: int) -> ItemSignature | None:
    if not isinstance(item, dict):
        return None
    title = item.get("title")
    position = item.get("position")
    return (
        normalise_line(title) if isinstance(title, str) else "",
        position if isinstance(position, int) else default_position,
    )


def _match(
    new: Sequence[ItemSignature | None], stored: Sequence[ItemSignature | None]
) -> list[int | None]:
    """Match each new item to the index of a stored one, by title or else position."""
    matches: list[int | None] = [None] * len(new)
    unmatched = dict(enumerate(stored))
    for parts in (slice(0, 2), slice(0, 1), slice(1, 2)):
        by_signature: dict[Any, list[int]] = {}
        for index in sorted(unmatched, reverse=True):
            by_signature.setdefault((unmatched[index] or ())[parts], []).append(index)
        for index, signature in enumerate(new):
            if (
                signature
                and matches[index] is None
                and by_signature.get(signature[parts])
            ):
                matches[index] = other = by_signature[signature[parts]].pop()
                del unmatched[other]
    return matches
