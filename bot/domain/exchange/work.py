"""Action items, recommendations with their rounds, series of meetings, and calls."""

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
    """A meeting that left an action open, or heard of it as done."""

    meeting: Annotated[int, Refers(Kind.MEETING)]
    is_read_out: Annotated[bool, Flag(), Named("read_out"), Column("read_out")] = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionRecord(ActionItem):
    """An action, where it comes from, who wrote it down, and which meetings had it."""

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
    """What a cluster said, and who said it."""

    person: Annotated[str | None, PERSON] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CallRecord(Call):
    """A call with its answers, who asked, and the numbers of what was shared."""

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
def _action(action: ActionRecord, given: Fields) -> ActionRecord:
    if action.point and not given.says("meeting"):
        given.complain("point", "Say of which meeting this is a point.")
    elif action.point:
        note_point(given, action.point, given.scene.points.get(action.meeting or 0, 0))
    if len({each.meeting for each in action.carries}) < len(action.carries):
        given.complain("carried", "A meeting is there twice.")
    return action


def _is_done_here(new: ActionItem, old: ActionItem) -> bool:
    """Whether somebody said here that it is done, and the file does not know yet."""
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
    """What a cluster said in a round, and who said it for them."""

    cluster: Annotated[str, CLUSTER]
    person: Annotated[str | None, PERSON] = None
    stance: Annotated[Stance, Choice(Stance)]
    reason: Annotated[str, Words(REASON_LIMIT)] = ""
    is_printed: Annotated[bool, Flag(), Named("may_print")] = False
    said_at: Annotated[datetime, Moment()]


@dataclass(frozen=True, slots=True, kw_only=True)
class RoundRecord(Round):
    """A round in which the clusters were asked, with what was said in it."""

    positions: Annotated[
        tuple[PositionRecord, ...], Records(PositionRecord, by="cluster")
    ] = ()


runs(RoundRecord, "opened_at", "closes_at", "ended_at")


@dataclass(frozen=True, slots=True, kw_only=True)
class RecommendationRecord(Recommendation):
    """A recommendation with its rounds.

    ``other`` is the number of the one that took its place, ``reason`` why it did or why
    it was rejected.
    """

    author: Annotated[str | None, PERSON] = None
    author_cluster: Annotated[str | None, CLUSTER] = None
    other: Annotated[int | None, Refers(Kind.RECOMMENDATION)] = None
    reason: Annotated[str, Words(REASON_LIMIT)] = ""
    rounds: Annotated[
        tuple[RoundRecord, ...],
        Records(RoundRecord, by="number", says="Round {} is there twice."),
    ] = ()

    @property
    def progress(self) -> tuple[int, bool]:
        """How far the clusters have been asked: in how many rounds, and if it ended."""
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
        held = rounds[each.number]
        said = in_order(_later(each.positions, held.positions), "said_at", "cluster")
        rounds[each.number] = replace(filled(held, each, "ended_at"), positions=said)
    after = replace(new, rounds=in_order(rounds.values(), "number"))
    after = filled(after, old, "author", "author_cluster")
    if new.progress >= old.progress:
        return after
    # The clusters were asked here about more than the file knows of.
    return taken(after, old, "status", "decision", "dissent", "other", "reason")


def _later(new: Iterable[Said], old: Iterable[Said]) -> tuple[Said, ...]:
    """Return the later word of each cluster."""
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
    """The rule of a series; ``replaces`` is the one that it goes on from."""

    key: Annotated[str, KEY, Named("id")]
    replaces: Annotated[str | None, KEY] = None


lay_out(SeriesRecord, "id")


@checked.register
def _series(series: SeriesRecord, given: Fields) -> SeriesRecord:
    refuse_unknown(given, SeriesRecord)
    if series.replaces and ("series", series.replaces) not in given.scene.seen:
        given.complain_of({"replaces": "No series before this one has this id."})
    given.scene.seen.add(("series", series.key))
    needed = () if "cadence" in given.wrong else _NEEDED[series.cadence]
    given.complain_of(
        {each: "This is missing." for each in needed if not given.says(each)}
    )
    # One that was ended or changed from its first meeting on ends the day before.
    first, last = series.starts_on, series.ends_on
    if "starts_on" in given.wrong or not last or (first - last).days != 1:
        given.note_order(series, "starts_on", "ends_on")
    if not set(series.holiday_countries) <= set(public_holidays.countries()):
        reason = "I do not know the public holidays of one of these."
        given.complain_of({"holiday_countries": reason})
    reminders = series.reminder_minutes
    if reminders is not None:
        reminders = tuple(sorted(reminders, reverse=True))
    return replace(series, reminder_minutes=reminders)


runs(CallRecord, "opened_at", "closes_at")


@completed.register
def _completed_call(new: CallRecord, old: CallRecord) -> CallRecord:
    # What became of it is decided where it was asked.
    shared = tuple(dict.fromkeys((*old.shared, *new.shared)))
    return replace(old, answers=_later(new.answers, old.answers), shared=shared)


@kept.register
def _kept_call(new: CallRecord, old: CallRecord, _name: str) -> Iterator[str]:
    if (new.text, new.closes_at) != (old.text, old.closes_at):
        yield another(f"The question {old.nonce}")
