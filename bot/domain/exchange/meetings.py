"""Meetings in the exchange format, with agendas, notes, minutes and decisions."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime
from itertools import combinations
from typing import Annotated
from zoneinfo import ZoneInfo

from bot.domain.attendance import MOST_GUESTS
from bot.domain.decisions import Choice as Vote
from bot.domain.exchange.agendas import POINT, PointRecord, completed_agenda, note_point
from bot.domain.exchange.fields import Fields
from bot.domain.exchange.rules import (
    Voice,
    another,
    completed,
    followed,
    in_order,
    kept,
    merged,
    not_taken,
    stays,
    taken,
)
from bot.domain.exchange.shapes import UNSAID, checked, lay_out
from bot.domain.meetings import (
    Attendance,
    Decision,
    DecisionStatus,
    Meeting,
    MeetingStatus,
    MinutesStatus,
    Votes,
)
from bot.domain.minutes import MAX_BODY, MAX_CORRECTION, MAX_NOTE, MAX_REASON
from bot.domain.records import (
    CLUSTER,
    PERSON,
    REVISION,
    Choice,
    Column,
    Count,
    Day,
    Flag,
    Line,
    Moment,
    Named,
    Record,
    Records,
    Refers,
    Verbatim,
    Words,
)
from bot.domain.references import Kind
from bot.domain.sigs import DEFAULT_ZONE

_SO_MANY = Count(0, 100_000)
_PAST = len(MeetingStatus) - 2
_STATUS = {status: min(at, _PAST) for at, status in enumerate(MeetingStatus)}
_MINUTES = {status: at for at, status in enumerate(MinutesStatus)}


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteRecord:
    """A meeting note and its agenda item."""

    position: Annotated[int, POINT]
    point: Annotated[int | None, POINT] = None
    text: Annotated[str, Words(MAX_NOTE, blank=True)]
    author: Annotated[str | None, PERSON] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class VersionRecord:
    """A version of the minutes, with counts of the records that it includes."""

    revision: Annotated[int, REVISION]
    body: Annotated[str, Verbatim(MAX_BODY), Named("body_md")]
    author: Annotated[str | None, PERSON] = None
    reason: Annotated[str, Line(MAX_REASON)] = ""
    at: Annotated[datetime, Moment(), Column("created_at")]
    notes: Annotated[int, _SO_MANY] = 0
    decisions: Annotated[int, _SO_MANY] = 0
    actions: Annotated[int, _SO_MANY] = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerRecord:
    """Feedback on circulated minutes. Empty text means that they look right."""

    revision: Annotated[int, REVISION]
    person: Annotated[str | None, PERSON] = None
    text: Annotated[str, Words(MAX_CORRECTION)] = ""
    is_settled: Annotated[bool, Flag(), Named("settled")] = False

    @property
    def name(self) -> str:
        """The natural key used when merging."""
        return f"{self.revision} {self.text}"


@dataclass(frozen=True, slots=True, kw_only=True)
class ApprovalRecord:
    """Which revision was approved, when, by whom and at which meeting."""

    revision: Annotated[int, REVISION]
    approved_on: Annotated[date, Day()]
    approved_in: Annotated[int | None, Refers(Kind.MEETING)] = None
    person: Annotated[str | None, PERSON] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class BallotRecord:
    """How one cluster voted."""

    cluster: Annotated[str, CLUSTER]
    choice: Annotated[str, Choice(Vote)]
    person: Annotated[str | None, PERSON] = None
    cast_at: Annotated[datetime, Moment(), Column("updated_at")]


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionRecord(Decision):
    """A decision with its agenda item and votes."""

    point: Annotated[int | None, POINT] = None
    author: Annotated[str | None, PERSON] = None
    ballots: Annotated[
        tuple[BallotRecord, ...], Records(BallotRecord, by="cluster")
    ] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingRecord(Meeting):
    """A meeting with its notes, minutes, decisions and series."""

    agenda: Annotated[tuple[PointRecord, ...], Records(PointRecord)] = ()
    decisions: Annotated[tuple[DecisionRecord, ...], Records(DecisionRecord)] = ()
    notes: Annotated[tuple[NoteRecord, ...], Records(NoteRecord, by="position")] = ()
    minutes: Annotated[
        tuple[VersionRecord, ...], Records(VersionRecord, by="revision")
    ] = ()
    answers: Annotated[tuple[AnswerRecord, ...], Records(AnswerRecord)] = ()
    approval: Annotated[ApprovalRecord | None, Record(ApprovalRecord)] = None
    series: Annotated[str | None, Refers("series")] = None


lay_out(Votes, in_favour=0, against=0, abstain=0)
lay_out(Attendance, "present apologies absent external_present")
lay_out(Decision, "id! number? text kind status votes supersedes", kind="consensus")
lay_out(
    Meeting,
    "id! number title starts_local tz starts_utc duration_min mode status "
    "minutes_status agenda decisions attendance note moved_from",
    zone=DEFAULT_ZONE,
    starts_at=UNSAID,
    duration_minutes=90,
    mode="online",
    minutes_status=MinutesStatus.NONE,
)


@checked.register
def _decision(decision: DecisionRecord, given: Fields) -> DecisionRecord:
    if not given.path:  # taken outside a meeting, so there is no agenda
        note_point(given, decision.point, 0)
    return decision


@checked.register
def _attendance(value: Attendance, given: Fields) -> Attendance:
    for one, other in combinations(("present", "apologies", "absent"), 2):
        for key in sorted({*getattr(value, one)} & {*getattr(value, other)}):
            given.complain(other, f"{key} is also listed under {one}.")
    return value


@checked.register
def _meeting(meeting: MeetingRecord, given: Fields) -> MeetingRecord:
    starts_at = _start(meeting, given)
    given.note_order(meeting, "began_at", "ended_at")
    points = len(meeting.agenda)
    for place, decision in enumerate(meeting.decisions):
        note_point(given, decision.point, points, f"decisions[{place}].point")
    for place, note in enumerate(meeting.notes):
        note_point(given, note.point, points, f"notes[{place}].point")
    texts = {each.revision for each in meeting.minutes}
    if meeting.approval and meeting.approval.revision not in texts:
        given.complain(
            "approval.revision", "The minutes have no revision with this number."
        )
    turn = meeting.series, meeting.occurs_on
    if meeting.series and turn in given.scene.seen:
        reason = f"{meeting.series} already has a meeting on that day."
        given.complain("occurs_on", reason)
    given.scene.seen.add(turn)
    if len(meeting.guests) > MOST_GUESTS:
        given.complain("guests", f"List no more than {MOST_GUESTS} guests.")
    return replace(
        meeting,
        starts_at=starts_at,
        guests=tuple(dict.fromkeys(filter(None, meeting.guests))),
        agenda=tuple(
            replace(item, position=item.position or place)
            for place, item in enumerate(meeting.agenda, start=1)
        ),
    )


def _start(meeting: Meeting, given: Fields) -> datetime:
    """Derive the UTC start from the local time, taking the first of a repeated hour."""
    local, zone = meeting.starts_local, meeting.zone
    derived = local.replace(tzinfo=ZoneInfo(zone), fold=0).astimezone(UTC)
    is_sure = given.wrong.isdisjoint({"starts_local", "tz", "starts_utc"})
    if given.says("starts_utc") and is_sure and meeting.starts_at != derived:
        reason = f"{local:%Y-%m-%dT%H:%M} in {zone} is {derived:%Y-%m-%dT%H:%MZ}."
        given.complain("starts_utc", reason)
    return derived


def _keeps(new: Decision, old: Decision) -> bool:
    """Whether a decision has been taken here but is still proposed in the file."""
    is_open = new.status is DecisionStatus.PROPOSED
    return is_open and old.status is not new.status and old.decided_on is not None


@completed.register
def _completed_decision(new: DecisionRecord, old: DecisionRecord) -> DecisionRecord:
    ballots = merged(new.ballots, old.ballots, "cluster")
    after = replace(new, point=old.point, author=old.author, ballots=ballots)
    names = ("status", "votes", "quorum_met", "decided_on")
    return taken(after, old, *names) if _keeps(new, old) else after


@kept.register
def _kept_decision(
    new: DecisionRecord, old: DecisionRecord, name: str
) -> Iterator[str]:
    if _keeps(new, old):
        yield stays(name, old.status, new.status)
        return
    cast = {each.cluster: each.choice for each in old.ballots}
    for each in new.ballots:
        if cast.get(each.cluster, each.choice) != each.choice:
            yield another(f"The vote of {each.cluster} on {name}")


def _is_behind(new: Meeting, old: Meeting) -> tuple[bool, bool]:
    """Whether the meeting, and its minutes, have advanced in Slack beyond the file."""
    is_from_slack = old.uid is not None or old.began_at is not None
    return (
        is_from_slack and _STATUS[new.status] < _STATUS[old.status],
        is_from_slack and _MINUTES[new.minutes_status] < _MINUTES[old.minutes_status],
    )


def _goes_on(new: MeetingRecord, old: MeetingRecord) -> bool:
    """Whether all minutes revisions in the file agree with the stored ones."""
    bodies = {each.revision: each.body for each in old.minutes}
    return all(
        bodies.get(each.revision, each.body) == each.body for each in new.minutes
    )


@completed.register
def _completed_meeting(new: MeetingRecord, old: MeetingRecord) -> MeetingRecord:
    keeps_status, keeps_minutes = _is_behind(new, old)
    is_one = _goes_on(new, old)
    minutes = merged(new.minutes, old.minutes, "revision") if is_one else old.minutes
    return replace(
        new,
        status=(old if keeps_status else new).status,
        minutes_status=(old if keeps_minutes else new).minutes_status,
        # RFC 5545, 3.8.4.7 and 3.8.7.4: calendars identify a meeting by these.
        uid=old.uid or new.uid,
        sequence=max(new.sequence, old.sequence),
        occurs_on=old.occurs_on if old.series_id else new.occurs_on,
        agenda=completed_agenda(new.agenda, old.agenda, old.decisions),
        notes=merged(new.notes, old.notes, "position"),
        minutes=in_order(minutes, "revision"),
        answers=merged(new.answers, old.answers, "name"),
        approval=old.approval or (new.approval if is_one else None),
        series=old.series or new.series,
    )


@followed.register
def _followed_meeting(meeting: MeetingRecord, voice: Voice) -> MeetingRecord:
    if meeting.status in {MeetingStatus.HELD, MeetingStatus.CANCELLED}:
        return meeting
    points = (replace(p, presenter=voice(p.presenter)) for p in meeting.agenda)
    return replace(meeting, agenda=tuple(points))


@kept.register
def _kept_meeting(new: MeetingRecord, old: MeetingRecord, name: str) -> Iterator[str]:
    keeps_status, keeps_minutes = _is_behind(new, old)
    if keeps_status:
        yield stays(name, old.status, new.status)
    if keeps_minutes:
        here, there = old.minutes_status.value, new.minutes_status.value
        yield (
            f"The minutes of {name} will stay {here}, although the file says {there}."
        )
    if not _goes_on(new, old):
        yield another(f"A version of the minutes of {name}")
    for key in not_taken(new.notes, old.notes, "position"):
        yield another(f"Note {key} of {name}")
