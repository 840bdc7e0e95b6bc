"""A group's actions and decisions with their statements, as one meeting sees them."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from functools import cached_property

from bot.domain.actions import ActionItem
from bot.domain.actions.statements import (
    BEGINNING,
    Statement,
    StatementKind,
    compute_action,
    in_force,
    origin_of,
    unrecorded,
)
from bot.domain.meetings import DecisionStatus, Meeting
from bot.domain.meetings.decisions import RecordedDecision


@dataclass(frozen=True, kw_only=True)
class History:
    """The records that a meeting's notes may be about, and what is known of them.

    ``blank`` is an empty statement of these notes, with their meeting and time.
    ``parties`` are the keys of all people and clusters, ``clusters`` those of the
    active clusters, and ``cluster_of`` maps each key to its cluster's.
    """

    blank: Statement
    now: datetime
    statements: Sequence[Statement]
    actions: Mapping[int, ActionItem]
    decisions: Mapping[int, RecordedDecision]
    parties: Collection[str]
    clusters: Sequence[str]
    cluster_of: Mapping[str, str]
    default_due: date | None

    @cached_property
    def by_action(self) -> Mapping[int | None, list[Statement]]:
        """The stored statements by action; under None, those that match nothing."""
        grouped = defaultdict(list)
        for statement in self.statements:
            if statement.decision is None:
                grouped[statement.action].append(statement)
        return grouped

    @cached_property
    def own(self) -> list[Statement]:
        """What this meeting's minutes in force say."""
        return [s for s in self.statements if s.is_in_force and self.is_own(s)]

    @cached_property
    def minuted_meetings(self) -> set[int | None]:
        """The meetings whose minutes in force say anything."""
        return {s.meeting for s in self.statements if s.is_in_force and s.is_minuted}

    def is_own(self, statement: Statement) -> bool:
        """Whether a version of this meeting's minutes says it."""
        # What was overwritten in a template is a change at the time of the meeting.
        is_stated = statement.is_minuted or statement.at == self.blank.at
        return is_stated and statement.meeting == self.blank.meeting

    def earlier_version(self, number: int | None) -> Statement | None:
        """Return what this meeting's minutes in force say about an action."""
        said = (s for s in self.own if number and s.action == number)
        return next((each for each in said if not each.successor), None)

    def has_lapsed(self, action: ActionItem) -> bool:
        """Whether an action is cancelled only because no minutes mention it now."""
        stored = self.by_action[action.number]
        is_unlisted = any(s.is_minuted for s in stored) and origin_of(stored) is None
        return is_unlisted and not (action.is_open or action.meeting)

    def depends_on(self, recorded: RecordedDecision) -> bool:
        """Whether a decision would be withdrawn without this meeting's minutes."""
        said = [s for s in self.statements if s.decision == recorded.decision.number]
        others = [each for each in said if not self.is_own(each)]
        return said != others and compute_decision(recorded, others).meeting is None

    def others(self, number: int) -> list[Statement]:
        """Return an action's statements as they are once these minutes are replaced."""
        stored = self.by_action[number]
        missing = unrecorded(self.actions[number], stored, self.parties)
        return [
            replace(each, replaced_by=self.blank.revision)
            if self.is_own(each)
            else each
            for each in (*stored, *missing)
        ]

    def result(self, number: int | None, added: Sequence[Statement]) -> ActionItem:
        """Return an action, or a new one, if this meeting's minutes said this."""
        if number is None:
            return compute_action(ActionItem(number=0, title=""), added, self.parties)
        statements = [*self.others(number), *added]
        return compute_action(self.actions[number], statements, self.parties)


def minuted_at(meeting: Meeting, now: datetime) -> datetime:
    """Return the moment that a meeting's minutes describe, which is its end."""
    return min(meeting.ends_at, meeting.ended_at or now)


def withdrawn_with(
    statements: Sequence[Statement], revisions: Collection[int]
) -> Iterator[Statement]:
    """Yield a meeting's statements that change when these versions are withdrawn."""
    for each in statements:
        if each.revision not in revisions and each.replaced_by in revisions:
            yield replace(each, replaced_by=None)
        elif each.revision in revisions and not each.is_withdrawn:
            yield replace(each, is_withdrawn=True)


def compute_decision(
    recorded: RecordedDecision, statements: Sequence[Statement]
) -> RecordedDecision:
    """Return a decision as its statements have it.

    It belongs to the first minutes that state it; later ones only repeat it.
    """
    decision = recorded.decision
    ordered = in_force(statements)
    origin = origin_of(ordered)
    first = next((each for each in ordered if each.is_minuted), origin)
    changes = [each for each in ordered if each.kind is StatementKind.CHANGED]
    if source := [first, *changes][-1]:
        decision = replace(decision, text=source.text)
    meeting = recorded.meeting
    # One that supersedes another, or is superseded, has been acted on and stays.
    is_free = decision.status is DecisionStatus.ADOPTED and not decision.supersedes
    if origin is None and is_free:
        decision = replace(decision, status=DecisionStatus.REJECTED)
        meeting = None
    elif origin and origin.is_minuted and origin.meeting != meeting:
        status = decision.status if meeting else DecisionStatus.ADOPTED
        decision = replace(decision, status=status, decided_on=origin.day)
        meeting = origin.meeting
    return replace(recorded, decision=decision, meeting=meeting)


def unrecorded_wording(
    recorded: RecordedDecision, statements: Sequence[Statement]
) -> Iterator[Statement]:
    """Yield statements for a stored decision that its own do not explain."""
    decision = recorded.decision
    wording = Statement(
        kind=StatementKind.CREATED,
        at=BEGINNING,
        decision=decision.number,
        fields=("text",),
        text=decision.text,
    )
    if all(each.kind is StatementKind.CHANGED for each in statements):
        yield wording
    elif compute_decision(recorded, statements).decision.text != decision.text:
        at = max(each.at for each in statements)
        yield replace(wording, kind=StatementKind.CHANGED, at=at)
