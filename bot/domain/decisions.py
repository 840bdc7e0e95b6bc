"""Decisions: how they are taken, how votes are counted and how they are superseded."""

import re
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from typing import Annotated
from zoneinfo import ZoneInfo

from bot.domain.common import dates, records
from bot.domain.common.errors import InvalidInputError, InvalidTransitionError
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.records import (
    Day,
    FieldLabel,
    LongText,
    ReferenceField,
)
from bot.domain.common.references import RecordKind, is_reference, parse
from bot.domain.meetings.decisions import (
    BALLOTED,
    ClusterVote,
    DecisionKind,
    RecordedDecision,
    VoteChoice,
)
from bot.domain.meetings.models import Decision, DecisionStatus, Meeting, Votes
from bot.domain.meetings.quorum import QuorumCount

MAX_TEXT = 2000
MAX_VOTING_PERIOD = timedelta(days=92)
_DEADLINE_HINT = "A written procedure closes at the end of that day."
_SUPERSEDES_HINT = "The number of an earlier decision, such as D-5."
_DISSENT_HINT = "Anything that those who disagree want on record, in their own words."
_NO_TEXT = "Enter the decision as a full sentence."
_ONE_OPTION = (
    "Clusters can only vote for or against. Write one proposal, ending in a full stop. "
    "To let them choose, send a survey with choices: /sig ask."
)

# "Vote counting is secret" is a decision's text, so a capital needs "on" or a colon.
_CLOSES = (
    r"(?:(?:(?:the )?vot(?:e|ing) |it )?closes|(?:the )?vot(?:e|ing) ends"
    r"|(?:the )?(?:closing(?: date| day)?|deadline)(?: is)?|(?:open )?until"
    r"|(?:answers|replies|votes) (?:by|until)|close (?:it|the vote|voting)"
    r"|(?<=\? )by|(?<=[?,] )end(?:s|ing))"
)
_CLOSING_DAY = re.compile(rf"(?i)(?:[?,] | \(|^vote ){_CLOSES}\b")
_LAST_CLOSING_DAY = re.compile(
    rf"(?is)(?:(?P<proposal>.*[^\s,;\u2013-])(?P<gap>(?:[,;]| [\u2013-])? \(?))?"
    r"(?<!\bopen )(?<!\bthe )(?<!\bvote )(?<!\bvoting )(?<!\bit )"
    r"(?<!\banswers )(?<!\breplies )(?<!\bvotes )"
    rf"(?P<closes>{_CLOSES}):? (?P<day>[^()]{{1,40}}?)"
    r"(?:,? (?:at )?(?:noon|midnight|\d\d?(?::\d\d| ?[ap]m))\.?)?(?:,? please\.?)?\)?"
)
# In "keep the survey open until Friday", the day is what the vote is about.
_LASTING = re.compile(r"(?i)\b(?:keep|stay|remain|extend|postpon|delay|wait)")
_WRITTEN = r"written (?:vote|ballot|procedure)"
_VOTERS = r"(?:(?:all )?(?:the |our )?(?:members|clusters|group)|every(?:one|body))"
# A pattern for the words that ask for a written vote, in a command or a sentence.
NEW_VOTE = (
    r"(?i:(?:start|open|launch|hold|call(?: for)?|create|have|run|set up|organi[sz]e"
    r"|arrange|schedule|plan|conduct|(?:we|I) need|put (?:it |this |that )?to) "
    r"an? (?:(?:new|formal|quick|online|electronic|e-?mail) |e-)?"
    rf"(?:{_WRITTEN}|vote|ballot)|{_WRITTEN}"
    rf"|(?:let|have|ask|get|(?:we|I)(?: want| need| would like|['\u2019]d like)) "
    rf"{_VOTERS} (?:to )?vote|{_VOTERS} should vote|ballot {_VOTERS})"
)
_METHOD = re.compile(
    rf"(?:(?P<written>(?i:{_WRITTEN})"
    rf"|(?i:please )?{NEW_VOTE}(?=:| on | about | whether | {_CLOSES} |$))"
    r"|vote|Vote(?=:| on |$))"
    r"(?::| on | about | |$)"
)
_OR = r"\sor (?!(?:more|less|fewer|later|earlier|above|below)\b)"
_EITHER_OR = re.compile(
    rf"(?i){_OR}[^.!?\n]*\?"
    rf"|^(?:whether|which|(?:should|shall|do) we)\b[^.!?]*{_OR}[^,.]*\.?$"
)
# Without these, "Ghent or Porto" is a list of options.
_STATEMENT = re.compile(r"\.$|\?|\b(?:may|must|shall|will|can|is|are|that)\b")
_YES_OR_NO = re.compile(
    r"(?i)\bor (?:not?|against|reject) ?(?:[?.)]|$)|\bwhether or not\b"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class VoteTally:
    """The keys of the clusters that voted, by choice."""

    in_favour: tuple[str, ...] = ()
    against: tuple[str, ...] = ()
    abstain: tuple[str, ...] = ()

    @property
    def votes(self) -> Votes:
        """The totals."""
        in_favour, against, abstain = map(len, self.by_choice.values())
        return Votes(in_favour=in_favour, against=against, abstain=abstain)

    @property
    def by_choice(self) -> dict[VoteChoice, tuple[str, ...]]:
        """The cluster keys for each choice."""
        keys = self.in_favour, self.against, self.abstain
        return dict(zip(VoteChoice, keys, strict=True))

    @property
    def voters(self) -> tuple[str, ...]:
        """The keys of all clusters that voted."""
        return (*self.in_favour, *self.against, *self.abstain)


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionProposal:
    """The input of the decision modal. ``supersedes`` is a decision number.

    ``ends_on`` is the last day of a written procedure, in the group's time zone.
    """

    text: Annotated[str, LongText(MAX_TEXT), FieldLabel("Decision")]
    kind: Annotated[
        DecisionKind,
        records.EnumField(DecisionKind),
        FieldLabel("Method"),
    ]
    ends_on: Annotated[
        date | None, Day(), FieldLabel("Voting deadline", _DEADLINE_HINT)
    ] = None
    agenda_item_id: int | None = None
    supersedes: Annotated[
        int | None,
        ReferenceField(RecordKind.DECISION),
        FieldLabel("Supersedes", _SUPERSEDES_HINT),
    ] = None
    dissent: Annotated[
        str, LongText(MAX_TEXT), FieldLabel("Dissent", _DISSENT_HINT)
    ] = ""
    is_outside_meeting: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionView:
    """A decision with its tally. ``names`` maps cluster keys to names.

    ``count`` holds the clusters that count towards the quorum.
    """

    recorded: RecordedDecision
    tally: VoteTally
    names: Mapping[str, str]
    count: QuorumCount
    own_choice: VoteChoice | None = None
    zone: str = "UTC"
    has_editable_minutes: bool = True

    @property
    def decision(self) -> Decision:
        return self.recorded.decision


@dataclass(frozen=True, slots=True, kw_only=True)
class VoteResult:
    """The result of casting a vote. ``before`` is the cluster's previous vote."""

    recorded: RecordedDecision
    choice: VoteChoice
    cluster: str
    before: VoteChoice | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionOptions:
    """The options for the decision modal. ``old`` is the decision being superseded.

    ``is_later`` means that the meeting's day has passed, so no method can be assumed.
    Without ``has_voters``, the group ``sig_id`` needs a cluster before it can vote.
    """

    kinds: tuple[DecisionKind, ...]
    meeting: Meeting | None = None
    old: RecordedDecision | None = None
    is_later: bool = False
    has_voters: bool = True
    may_add_cluster: bool = False
    sig_id: int = 0


def tally(
    ballots: Iterable[ClusterVote], voice: Callable[[str], str | None]
) -> VoteTally:
    """Count each cluster's latest vote. Merged clusters share one vote.

    The order of the ballots does not matter.
    """
    ordered = sorted(ballots, key=lambda ballot: (ballot.cast_at, ballot.cluster))
    latest = {
        voice(ballot.cluster) or ballot.cluster: ballot.choice for ballot in ordered
    }
    in_favour, against, abstain = (
        tuple(key for key in sorted(latest) if latest[key] is choice)
        for choice in VoteChoice
    )
    return VoteTally(in_favour=in_favour, against=against, abstain=abstain)


def describe_quorum(count: QuorumCount) -> str:
    """Describe how many clusters count towards the quorum and how many are needed."""
    present = len(count.present)
    verb = "counts" if present == 1 else "count"
    return (
        f"{present} of {count.seats} clusters {verb} towards the quorum, and a "
        f"decision needs {count.needed}."
    )


def parse_votes(
    clusters_by_choice: Mapping[VoteChoice, Collection[str]],
) -> dict[str, VoteChoice]:
    """Return each cluster's vote from the modal for entering all votes.

    Raises:
        InvalidInputError: A cluster appears twice, or there are no votes.
    """
    votes: dict[str, VoteChoice] = {}
    for choice, clusters in clusters_by_choice.items():
        for cluster in clusters:
            if cluster in votes:
                message = (
                    "A cluster appears in two of these fields. Each cluster has one "
                    "vote."
                )
                raise InvalidInputError({choice.value: message})
            votes[cluster] = choice
    if not votes:
        message = "Select the clusters that voted."
        raise InvalidInputError({VoteChoice.FOR.value: message})
    return votes


def split_method(text: str) -> tuple[DecisionKind | None, str]:
    """Return the kind of vote that a command's text starts with, and the rest."""
    match = _METHOD.match(text)
    if match is None:
        return None, text
    is_written = match["written"] or _CLOSING_DAY.search(text)
    kind = DecisionKind.WRITTEN if is_written else DecisionKind.VOTE
    return kind, text[match.end() :].strip()


def split_closing_day(text: str, *, today: date) -> tuple[str, date | None]:
    """Return a vote's text, and the closing day that it ends with.

    The day leaves the text only if punctuation or "closing" shows that it's no part of
    the proposal. An ambiguous day is returned as None, for the user to choose.
    """
    match = _LAST_CLOSING_DAY.fullmatch(text)
    if match is None:
        return text, None
    reading = dates.read(match["day"], dates.DateContext(day=today))
    if not isinstance(reading, dates.ExactDate | dates.AmbiguousDate):
        return text, None
    day = reading.day if isinstance(reading, dates.ExactDate) else None
    proposal = match["proposal"] or ""
    if not proposal or match["gap"].strip() or proposal.endswith(("?", ".")):
        return proposal, day
    if _LASTING.search(text) or (day and day > today + MAX_VOTING_PERIOD):
        return text, None
    return (proposal if match["closes"] == "closing" else text), day


def parse_superseded(text: str) -> int | None:
    """Parse the reference of the superseded decision, returning None if empty.

    Raises:
        InvalidInputError: It is not a decision reference.
    """
    if not text.strip():
        return None
    if is_reference(text, RecordKind.DECISION) or text.strip().isdecimal():
        return parse(text, RecordKind.DECISION)
    message = "Enter a decision number, such as D-5."
    raise InvalidInputError({"supersedes": message})


def offers_alternatives(text: str) -> bool:
    """Whether a text offers alternatives, so that nobody can be for or against it."""
    is_list = re.search(_OR, text) and not _STATEMENT.search(text)
    return bool(is_list or _EITHER_OR.search(text)) and not _YES_OR_NO.search(text)


def validate_proposal(
    proposal: DecisionProposal, *, now: datetime, zone: str
) -> DecisionProposal:
    """Validate a proposal and normalise its texts.

    Raises:
        InvalidInputError: With one message per invalid field.
    """
    form = FormReader({"text": proposal.text, "dissent": proposal.dissent})
    text, dissent = _parse_texts(form)
    if proposal.kind in BALLOTED and offers_alternatives(text):
        form.add_error("text", _ONE_OPTION)
    last = proposal.ends_on
    today = now.astimezone(ZoneInfo(zone)).date()
    if proposal.kind is not DecisionKind.WRITTEN:
        last = None  # only written procedures have a deadline
    elif last is None:
        form.add_error("ends_on", "Select the last day on which clusters can vote.")
    elif last < today:
        form.add_error("ends_on", "That date has passed. Select a later one.")
    elif last > today + MAX_VOTING_PERIOD:
        form.add_error("ends_on", "Select a date within the next three months.")
    form.raise_errors()
    return replace(proposal, text=text, dissent=dissent, ends_on=last)


def _parse_texts(form: FormReader) -> tuple[str, str]:
    text = form.text("text", MAX_TEXT, missing=_NO_TEXT)
    return text or "", form.text("dissent", MAX_TEXT) or ""


def require_not_earlier(new: Decision, old: Decision) -> None:
    """Raise ``InvalidInputError`` if a decision would supersede a later one."""
    if new.decided_on and old.decided_on and new.decided_on < old.decided_on:
        message = f"{old.ref} was decided after that meeting. Select another method."
        raise InvalidInputError({"kind": message})


def adopt(decision: Decision, *, on: date, quorum: bool | None) -> Decision:
    """Adopt a proposed decision.

    Raises:
        InvalidTransitionError: It has already been decided.
    """
    _require_proposed(decision)
    return replace(
        decision, status=DecisionStatus.ADOPTED, decided_on=on, quorum_met=quorum
    )


def apply_vote(
    decision: Decision, result: VoteTally, *, on: date, quorum: bool
) -> Decision:
    """Adopt or reject a decision according to its vote.

    Adoption needs a quorum and more votes in favour than against. Abstentions count for
    neither side.

    Raises:
        InvalidTransitionError: It has already been decided.
    """
    _require_proposed(decision)
    is_adopted = quorum and len(result.in_favour) > len(result.against)
    return replace(
        decision,
        status=DecisionStatus.ADOPTED if is_adopted else DecisionStatus.REJECTED,
        votes=result.votes,
        decided_on=on,
        quorum_met=quorum,
    )


def withdraw(decision: Decision, *, on: date) -> Decision:
    """Withdraw a proposal. It keeps its number.

    Raises:
        InvalidTransitionError: It has already been decided.
    """
    _require_proposed(decision)
    return replace(decision, status=DecisionStatus.REJECTED, decided_on=on)


def reword(decision: Decision, values: FormValues) -> Decision:
    """Correct a decision's wording without changing its outcome.

    Raises:
        InvalidInputError: The text is empty or too long.
    """
    form = FormReader(values)
    text, dissent = _parse_texts(form)
    form.raise_errors()
    return replace(decision, text=text, dissent=dissent)


def supersede(decision: Decision) -> Decision:
    """Mark an adopted decision as superseded.

    Raises:
        InvalidTransitionError: It is not in force.
    """
    require_in_force(decision)
    return replace(decision, status=DecisionStatus.SUPERSEDED)


def require_in_force(decision: Decision) -> None:
    """Check that a decision is adopted and not superseded.

    Raises:
        InvalidTransitionError: It is not in force.
    """
    if decision.status is not DecisionStatus.ADOPTED:
        raise InvalidTransitionError(
            f"{decision.ref} isn't in force, so it can't be superseded."
        )


def require_no_cycle(old: int, new: int, supersedes: Mapping[int, int]) -> None:
    """Check that ``new`` can supersede ``old`` without creating a cycle.

    ``supersedes`` maps each decision number to the one that it replaced.

    Raises:
        InvalidInputError: A decision would supersede itself, directly or indirectly.
    """
    if old == new:
        raise InvalidInputError({"supersedes": f"D-{old} can't supersede itself."})
    seen = {new}
    current = supersedes.get(old)
    while current is not None and current not in seen:
        seen.add(current)
        current = supersedes.get(current)
    if current is not None:
        names = f"D-{new} and D-{old}"
        message = f"{names} would supersede each other. Record a new decision instead."
        raise InvalidInputError({"supersedes": message})


def _require_proposed(decision: Decision) -> None:
    if decision.status is not DecisionStatus.PROPOSED:
        raise InvalidTransitionError(
            f"{decision.ref} has already been {decision.status}. To change it, record "
            f"a new decision with /decision supersede {decision.ref}."
        )
