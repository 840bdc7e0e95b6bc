"""Exchange records for action items, recommendations, meeting series and surveys."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Annotated

from bot.domain.actions import FINISHED, ActionItem, ActionStatus
from bot.domain.actions.statements import is_behind
from bot.domain.common.files.json_fields import ObjectReader
from bot.domain.common.files.schema import (
    field_order,
    reject_unknown,
    require_date_order,
    validate_record,
)
from bot.domain.common.records import (
    CLUSTER,
    KEY,
    PERSON,
    DbColumn,
    EnumField,
    Flag,
    JsonKey,
    LongText,
    NestedRecords,
    ReferenceField,
    ReferenceList,
    Timestamp,
)
from bot.domain.common.references import RecordKind
from bot.domain.exchange.meetings import (
    AGENDA_POSITION,
    Statements,
    check_agenda_position,
)
from bot.domain.exchange.rules import (
    SuccessorLookup,
    conflict_warning,
    copy_fields,
    fill_empty,
    merge_parts,
    merge_record,
    merge_warnings,
    redirect_record,
    sorted_by,
    status_kept_warning,
)
from bot.domain.meetings import holidays as holiday_rules
from bot.domain.meetings.recurrence import Cadence, Series
from bot.domain.recommendations import Recommendation
from bot.domain.recommendations.rounds import REASON_LIMIT, Round, Stance
from bot.domain.surveys import MAX_CHOICES, Survey, SurveyAnswer

_REQUIRED_BY_CADENCE = {
    Cadence.WEEKDAY_OF_MONTH: ("weekday", "nth"),
    Cadence.DAY_OF_MONTH: ("month_day",),
    Cadence.WEEKS: ("weekday",),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class CarryRecord:
    """A meeting at which an action was carried over or reported as done."""

    meeting: Annotated[int, ReferenceField(RecordKind.MEETING)]
    is_read_out: Annotated[bool, Flag(), JsonKey("read_out"), DbColumn("read_out")] = (
        False
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionRecord(ActionItem):
    """An action item with its origin, recorder and the meetings that reviewed it."""

    point: Annotated[int | None, AGENDA_POSITION] = None
    recorder: Annotated[
        str | None, PERSON, JsonKey("recorded_by"), DbColumn("recorded_by_id")
    ] = None
    doer: Annotated[str | None, PERSON, JsonKey("done_by"), DbColumn("done_by_id")] = (
        None
    )
    carries: Annotated[
        tuple[CarryRecord, ...], NestedRecords(CarryRecord), JsonKey("carried")
    ] = ()
    statements: Statements = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class SurveyAnswerRecord(SurveyAnswer):
    """A cluster's answer and who gave it."""

    person: Annotated[str | None, PERSON] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class SurveyRecord(Survey):
    """A survey with its author, its answers and the practices shared in response."""

    author: Annotated[str | None, PERSON] = None
    answers: Annotated[
        tuple[SurveyAnswerRecord, ...], NestedRecords(SurveyAnswerRecord, by="cluster")
    ] = ()
    shared: Annotated[
        tuple[int, ...], ReferenceList(RecordKind.PRACTICE), JsonKey("practices")
    ] = ()


field_order(
    ActionItem,
    "id! number? title owner meeting due status! done_on priority co_owners note "
    "evidence decision? practice? section? detail? reason? permalink? snoozed_until? "
    "point?",
)


@validate_record.register
def _validate_action(action: ActionRecord, reader: ObjectReader) -> ActionRecord:
    if action.point and not reader.has("meeting"):
        reader.add_error("point", "An agenda item also requires a meeting.")
    elif action.point:
        check_agenda_position(
            reader,
            action.point,
            reader.context.agenda_sizes.get(action.meeting or 0, 0),
        )
    if len({carry.meeting for carry in action.carries}) < len(action.carries):
        reader.add_error("carried", "A meeting appears twice.")
    return action


def _is_done_here(new: ActionItem, old: ActionItem) -> bool:
    """Return whether the action was marked as done here but is open in the file."""
    return old.done_by is not None and new.is_open


@merge_record.register
def _merge_action(new: ActionRecord, old: ActionRecord) -> ActionRecord:
    if is_behind(new.statements, old.statements):
        return old
    merged = replace(new, carries=merge_parts(new.carries, old.carries, "meeting"))
    merged = replace(merged, statements=old.statements or new.statements)
    origin = ("point", "agenda_item", "said_by", "recorder", "recorded_by")
    merged = copy_fields(merged, old, *origin, "done_by", "doer")
    if _is_done_here(new, old):
        return copy_fields(
            fill_empty(merged, old, "evidence"), old, "status", "done_on", "reason"
        )
    is_done = new.status is ActionStatus.DONE
    return merged if is_done else replace(merged, done_by=None, doer=None)


@redirect_record.register
def _redirect_action(
    action: ActionRecord, successor_of: SuccessorLookup
) -> ActionRecord:
    if action.status in FINISHED:
        return action
    owner = successor_of(action.owner)
    co_owners = dict.fromkeys(map(successor_of, action.co_owners))
    if owner != action.owner:
        co_owners.pop(owner, None)
    return replace(action, owner=owner, co_owners=tuple(co_owners))


@merge_warnings.register
def _action_warnings(new: ActionRecord, old: ActionRecord, name: str) -> Iterator[str]:
    if _is_done_here(new, old):
        yield status_kept_warning(name, old.status, new.status)
    elif is_behind(new.statements, old.statements):
        yield conflict_warning(name)


@dataclass(frozen=True, slots=True, kw_only=True)
class PositionRecord:
    """A cluster's position in a round, and who gave it."""

    cluster: Annotated[str, CLUSTER]
    person: Annotated[str | None, PERSON] = None
    stance: Annotated[Stance, EnumField(Stance)]
    reason: Annotated[str, LongText(REASON_LIMIT)] = ""
    is_printed: Annotated[bool, Flag(), JsonKey("may_print")] = False
    said_at: Annotated[datetime, Timestamp()]


@dataclass(frozen=True, slots=True, kw_only=True)
class RoundRecord(Round):
    """A consultation round with the clusters' positions."""

    positions: Annotated[
        tuple[PositionRecord, ...], NestedRecords(PositionRecord, by="cluster")
    ] = ()


require_date_order(RoundRecord, "opened_at", "closes_at", "ended_at")


@dataclass(frozen=True, slots=True, kw_only=True)
class RecommendationRecord(Recommendation):
    """A recommendation with its consultation rounds.

    ``other`` is the number of the recommendation that replaced it. ``reason`` explains
    a replacement or rejection. ``positions`` were taken before any round.
    """

    author: Annotated[str | None, PERSON] = None
    author_cluster: Annotated[str | None, CLUSTER] = None
    other: Annotated[int | None, ReferenceField(RecordKind.RECOMMENDATION)] = None
    reason: Annotated[str, LongText(REASON_LIMIT)] = ""
    has_outdated_replies: Annotated[bool, Flag(), JsonKey("outdated_replies")] = False
    rounds: Annotated[
        tuple[RoundRecord, ...],
        NestedRecords(RoundRecord, by="number", says="Round {} appears twice."),
    ] = ()
    positions: Annotated[
        tuple[PositionRecord, ...], NestedRecords(PositionRecord, by="cluster")
    ] = ()

    @property
    def progress(self) -> tuple[int, bool]:
        """The number of the latest round, and whether it has ended."""
        last = max(self.rounds, key=lambda round_: round_.number, default=None)
        return (last.number, last.ended_at is not None) if last else (0, False)


field_order(
    Recommendation,
    "id! number? title statement rationale addressees evidence_practices themes "
    "horizon status! decision dissent provenance",
    rationale="",
)


@validate_record.register
def _validate_recommendation(
    value: RecommendationRecord, _: ObjectReader
) -> RecommendationRecord:
    return replace(value, rounds=sorted_by(value.rounds, "number"))


@merge_record.register
def _merge_recommendation(
    new: RecommendationRecord, old: RecommendationRecord
) -> RecommendationRecord:
    rounds = {round_.number: round_ for round_ in (*new.rounds, *old.rounds)}
    for imported in new.rounds:
        stored = rounds[imported.number]
        positions = sorted_by(
            _latest_per_cluster(imported.positions, stored.positions),
            "said_at",
            "cluster",
        )
        rounds[imported.number] = replace(
            fill_empty(stored, imported, "ended_at"), positions=positions
        )
    merged = replace(new, rounds=sorted_by(rounds.values(), "number"))
    merged = fill_empty(merged, old, "author", "author_cluster")
    # An older file must not bring back an endorsement that has been withdrawn.
    merged = copy_fields(merged, old, "positions")
    is_same_state = (new.statement, new.progress) == (old.statement, old.progress)
    if is_same_state and old.has_outdated_replies:
        # Files from earlier releases lack the flag.
        merged = replace(merged, has_outdated_replies=True)
    if new.progress >= old.progress:
        return merged
    # The stored consultation is further along than the file's.
    merged = copy_fields(merged, old, "has_outdated_replies")
    return keep_outcome(merged, old)


def keep_outcome(
    new: RecommendationRecord, old: RecommendationRecord
) -> RecommendationRecord:
    """Return an imported recommendation with the stored status and its grounds."""
    return copy_fields(new, old, "status", "decision", "dissent", "other", "reason")


def _latest_per_cluster[ResponseT: (PositionRecord, SurveyAnswerRecord)](
    new: Iterable[ResponseT], old: Iterable[ResponseT]
) -> tuple[ResponseT, ...]:
    """Return each cluster's most recent response."""
    latest = {response.cluster: response for response in old}
    for response in new:
        if (
            response.cluster not in latest
            or latest[response.cluster].said_at < response.said_at
        ):
            latest[response.cluster] = response
    return tuple(latest.values())


@merge_warnings.register
def _recommendation_warnings(
    new: RecommendationRecord, old: RecommendationRecord, name: str
) -> Iterator[str]:
    if new.progress < old.progress and old.status is not new.status:
        yield status_kept_warning(name, old.status, new.status)


@dataclass(frozen=True, slots=True, kw_only=True)
class SeriesRecord(Series):
    """A series' recurrence rule; ``replaces`` is the series that it continues."""

    key: Annotated[str, KEY, JsonKey("id")]
    replaces: Annotated[str | None, KEY] = None


field_order(SeriesRecord, "id")


@validate_record.register
def _validate_series(series: SeriesRecord, reader: ObjectReader) -> SeriesRecord:
    reject_unknown(reader, SeriesRecord)
    if series.replaces and ("series", series.replaces) not in reader.context.seen:
        reader.add_errors({"replaces": "No earlier series in the file has this id."})
    reader.context.seen.add(("series", series.key))
    required = (
        () if "cadence" in reader.invalid else _REQUIRED_BY_CADENCE[series.cadence]
    )
    reader.add_errors(
        {name: "This is missing." for name in required if not reader.has(name)}
    )
    # A series that was ended or changed from its first meeting ends the day before it
    # starts.
    first = series.starts_on
    last = series.ends_on
    if "starts_on" in reader.invalid or not last or (first - last).days != 1:
        reader.check_order(series, "starts_on", "ends_on")
    if not set(series.holiday_countries) <= set(holiday_rules.countries()):
        reason = "Public holidays aren't available for one of these countries."
        reader.add_errors({"holiday_countries": reason})
    reminders = series.reminder_minutes
    if reminders is not None:
        reminders = tuple(sorted(reminders, reverse=True))
    return replace(series, reminder_minutes=reminders)


@validate_record.register
def _validate_survey(survey: SurveyRecord, reader: ObjectReader) -> SurveyRecord:
    reader.check_order(survey, "opened_at", "closes_at")
    choices = survey.choices or ()
    if len(choices) > MAX_CHOICES or "" in choices:
        reader.add_error(
            "choices", f"Give up to {MAX_CHOICES} choices, none of them empty."
        )
    return survey


@merge_record.register
def _merge_survey(new: SurveyRecord, old: SurveyRecord) -> SurveyRecord:
    # An import adds answers and practices but never changes the survey itself.
    shared = tuple(dict.fromkeys((*old.shared, *new.shared)))
    return replace(
        old, answers=_latest_per_cluster(new.answers, old.answers), shared=shared
    )


@merge_warnings.register
def _survey_warnings(new: SurveyRecord, old: SurveyRecord, _name: str) -> Iterator[str]:
    if (new.text, new.closes_at) != (old.text, old.closes_at):
        yield conflict_warning(f"Survey {old.nonce}")
