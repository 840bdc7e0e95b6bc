"""Exchange records for action items, recommendations, meeting series and surveys."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Annotated, TypeVar

from bot.domain import public_holidays
from bot.domain.actions import FINISHED, ActionItem, ActionStatus
from bot.domain.calls import Answer, Call
from bot.domain.exchange.agendas import POINT, note_point
from bot.domain.exchange.fields import Fields
from bot.domain.exchange.rules import (
    Voice,
    another,
    completed,
    filled,
    followed,
    in_order,
    kept,
    merged,
    stays,
    taken,
)
from bot.domain.exchange.shapes import checked, lay_out, refuse_unknown, runs
from bot.domain.meetings.recurrence import Cadence, Series
from bot.domain.recommendations import Recommendation
from bot.domain.recommendations.rounds import REASON_LIMIT, Round, Stance
from bot.domain.records import (
    CLUSTER,
    KEY,
    PERSON,
    Choice,
    Column,
    Flag,
    Moment,
    Named,
    Records,
    Refers,
    RefersAll,
    Words,
)
from bot.domain.references import Kind

Said = TypeVar("Said", "PositionRecord", "AnswerRecord")
_NEEDED = {
    Cadence.WEEKDAY_OF_MONTH: ("weekday", "nth"),
    Cadence.DAY_OF_MONTH: ("month_day",),
    Cadence.WEEKS: ("weekday",),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class CarryRecord:
    """A meeting at which an action was carried over or reported as done."""

    meeting: Annotated[int, Refers(Kind.MEETING)]
    is_read_out: Annotated[bool, Flag(), Named("read_out"), Column("read_out")] = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionRecord(ActionItem):
    """An action item with its origin, recorder and the meetings that reviewed it."""

    point: Annotated[int | None, POINT] = None
    recorder: Annotated[
        str | None, PERSON, Named("recorded_by"), Column("recorded_by_id")
    ] = None
    doer: Annotated[str | None, PERSON, Named("done_by"), Column("done_by_id")] = None
    carries: Annotated[
        tuple[CarryRecord, ...], Records(CarryRecord), Named("carried")
    ] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerRecord(Answer):
    """A cluster's answer and who gave it."""

    person: Annotated[str | None, PERSON] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CallRecord(Call):
    """A survey with its author, its answers and the practices shared in response."""

    author: Annotated[str | None, PERSON] = None
    answers: Annotated[
        tuple[AnswerRecord, ...], Records(AnswerRecord, by="cluster")
    ] = ()
    shared: Annotated[
        tuple[int, ...], RefersAll(Kind.PRACTICE), Named("practices")
    ] = ()


lay_out(
    ActionItem,
    "id! number? title owner meeting due status! done_on priority co_owners note "
    "evidence decision? practice? section? detail? reason? permalink? snoozed_until? "
    "point?",
)


@checked.register
def _action(action: ActionRecord, reader: Fields) -> ActionRecord:
    if action.point and not reader.says("meeting"):
        reader.complain("point", "An agenda item also requires a meeting.")
    elif action.point:
        note_point(
            reader, action.point, reader.scene.points.get(action.meeting or 0, 0)
        )
    if len({each.meeting for each in action.carries}) < len(action.carries):
        reader.complain("carried", "A meeting appears twice.")
    return action


def _is_done_here(new: ActionItem, old: ActionItem) -> bool:
    """Return whether the action was marked as done here but is open in the file."""
    return old.done_by is not None and new.is_open


@completed.register
def _completed_action(new: ActionRecord, old: ActionRecord) -> ActionRecord:
    after = replace(new, carries=merged(new.carries, old.carries, "meeting"))
    origin = ("point", "agenda_item", "said_by", "recorder", "recorded_by")
    after = taken(after, old, *origin, "done_by", "doer")
    if _is_done_here(new, old):
        return taken(filled(after, old, "evidence"), old, "status", "done_on", "reason")
    is_done = new.status is ActionStatus.DONE
    return after if is_done else replace(after, done_by=None, doer=None)


@followed.register
def _followed_action(action: ActionRecord, voice: Voice) -> ActionRecord:
    if action.status in FINISHED:
        return action
    owner, helpers = voice(action.owner), dict.fromkeys(map(voice, action.co_owners))
    if owner != action.owner:
        helpers.pop(owner, None)
    return replace(action, owner=owner, co_owners=tuple(helpers))


@kept.register
def _kept_action(new: ActionRecord, old: ActionRecord, name: str) -> Iterator[str]:
    if _is_done_here(new, old):
        yield stays(name, old.status, new.status)


@dataclass(frozen=True, slots=True, kw_only=True)
class PositionRecord:
    """A cluster's position in a round, and who gave it."""

    cluster: Annotated[str, CLUSTER]
    person: Annotated[str | None, PERSON] = None
    stance: Annotated[Stance, Choice(Stance)]
    reason: Annotated[str, Words(REASON_LIMIT)] = ""
    is_printed: Annotated[bool, Flag(), Named("may_print")] = False
    said_at: Annotated[datetime, Moment()]


@dataclass(frozen=True, slots=True, kw_only=True)
class RoundRecord(Round):
    """A consultation round with the clusters' positions."""

    positions: Annotated[
        tuple[PositionRecord, ...], Records(PositionRecord, by="cluster")
    ] = ()


runs(RoundRecord, "opened_at", "closes_at", "ended_at")


@dataclass(frozen=True, slots=True, kw_only=True)
class RecommendationRecord(Recommendation):
    """A recommendation with its consultation rounds.

    ``other`` is the number of the recommendation that replaced it. ``reason`` explains
    a replacement or rejection.
    """

    author: Annotated[str | None, PERSON] = None
    author_cluster: Annotated[str | None, CLUSTER] = None
    other: Annotated[int | None, Refers(Kind.RECOMMENDATION)] = None
    reason: Annotated[str, Words(REASON_LIMIT)] = ""
    rounds: Annotated[
        tuple[RoundRecord, ...],
        Records(RoundRecord, by="number", says="Round {} appears twice."),
    ] = ()

    @property
    def progress(self) -> tuple[int, bool]:
        """The number of the latest round, and whether it has ended."""
        last = max(self.rounds, key=lambda each: each.number, default=None)
        return (last.number, last.ended_at is not None) if last else (0, False)


lay_out(
    Recommendation,
    "id! number? title statement rationale addressees evidence_practices themes "
    "horizon status! decision dissent provenance",
    rationale="",
)


@checked.register
def _recommendation(value: RecommendationRecord, _: Fields) -> RecommendationRecord:
    return replace(value, rounds=in_order(value.rounds, "number"))


@completed.register
def _completed_recommendation(
    new: RecommendationRecord, old: RecommendationRecord
) -> RecommendationRecord:
    rounds = {each.number: each for each in (*new.rounds, *old.rounds)}
    for each in new.rounds:
        stored = rounds[each.number]
        positions = in_order(
            _later(each.positions, stored.positions), "said_at", "cluster"
        )
        rounds[each.number] = replace(
            filled(stored, each, "ended_at"), positions=positions
        )
    after = replace(new, rounds=in_order(rounds.values(), "number"))
    after = filled(after, old, "author", "author_cluster")
    if new.progress >= old.progress:
        return after
    # The stored consultation is further along than the file's.
    return taken(after, old, "status", "decision", "dissent", "other", "reason")


def _later(new: Iterable[Said], old: Iterable[Said]) -> tuple[Said, ...]:
    """Return each cluster's most recent response."""
    last = {each.cluster: each for each in old}
    for each in new:
        if each.cluster not in last or last[each.cluster].said_at < each.said_at:
            last[each.cluster] = each
    return tuple(last.values())


@kept.register
def _kept_recommendation(
    new: RecommendationRecord, old: RecommendationRecord, name: str
) -> Iterator[str]:
    if new.progress < old.progress and old.status is not new.status:
        yield stays(name, old.status, new.status)


@dataclass(frozen=True, slots=True, kw_only=True)
class SeriesRecord(Series):
    """A series' recurrence rule; ``replaces`` is the series that it continues."""

    key: Annotated[str, KEY, Named("id")]
    replaces: Annotated[str | None, KEY] = None


lay_out(SeriesRecord, "id")


@checked.register
def _series(series: SeriesRecord, reader: Fields) -> SeriesRecord:
    refuse_unknown(reader, SeriesRecord)
    if series.replaces and ("series", series.replaces) not in reader.scene.seen:
        reader.complain_of({"replaces": "No earlier series in the file has this id."})
    reader.scene.seen.add(("series", series.key))
    needed = () if "cadence" in reader.wrong else _NEEDED[series.cadence]
    reader.complain_of(
        {each: "This is missing." for each in needed if not reader.says(each)}
    )
    # A series that was ended or changed from its first meeting ends the day before it
    # starts.
    first, last = series.starts_on, series.ends_on
    if "starts_on" in reader.wrong or not last or (first - last).days != 1:
        reader.note_order(series, "starts_on", "ends_on")
    if not set(series.holiday_countries) <= set(public_holidays.countries()):
        reason = "Public holidays aren't available for one of these countries."
        reader.complain_of({"holiday_countries": reason})
    reminders = series.reminder_minutes
    if reminders is not None:
        reminders = tuple(sorted(reminders, reverse=True))
    return replace(series, reminder_minutes=reminders)


runs(CallRecord, "opened_at", "closes_at")


@completed.register
def _completed_call(new: CallRecord, old: CallRecord) -> CallRecord:
    # An import adds answers and practices but never changes the survey itself.
    shared = tuple(dict.fromkeys((*old.shared, *new.shared)))
    return replace(old, answers=_later(new.answers, old.answers), shared=shared)


@kept.register
def _kept_call(new: CallRecord, old: CallRecord, _name: str) -> Iterator[str]:
    if (new.text, new.closes_at) != (old.text, old.closes_at):
        yield another(f"Survey {old.nonce}")
