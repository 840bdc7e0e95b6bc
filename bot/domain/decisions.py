"""Decisions of a group: how one comes about, who has a voice, what replaces what."""

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from typing import Annotated
from zoneinfo import ZoneInfo

from bot.domain import records
from bot.domain.errors import InvalidInputError, InvalidTransitionError
from bot.domain.meetings import Decision, DecisionStatus, Meeting, Votes
from bot.domain.quorum import Count
from bot.domain.records import Day, Label, Refers, Worded, Words
from bot.domain.references import Kind, is_reference, parse
from bot.domain.registers.typed import Typed, Values

MAX_TEXT = 2000
LONGEST = timedelta(days=92)
_HOW = "A consensus and a ruling hold at once; a vote is open until it is closed."
_LAST = "For a written procedure only. It closes by itself after that day."
_OLDER = "The name of an older decision, for example D-5."
_DISSENT = "What those who disagree want on record, in their own words."
_NO_TEXT = "Write what is decided, as a whole sentence."


class DecisionKind(Worded):
    """How the group decides."""

    CONSENSUS = "consensus", "By consensus"
    VOTE = "vote", "By vote"
    RULING = "chair_ruling", "Ruling of the chair"
    WRITTEN = "written_procedure", "By written procedure"


class Choice(Worded):
    """What a cluster says in a vote."""

    FOR = "for", "In favour"
    AGAINST = "against", "Against"
    ABSTAIN = "abstain", "Abstain"


BALLOTED = {DecisionKind.VOTE, DecisionKind.WRITTEN}
IN_FORCE = {DecisionStatus.ADOPTED, DecisionStatus.SUPERSEDED}


@dataclass(frozen=True, slots=True, kw_only=True)
class Ballot:
    """What a cluster, by its key, said last."""

    cluster: str
    choice: Choice
    cast_at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Tally:
    """The voices that count, keys of clusters, each in one of the three."""

    in_favour: tuple[str, ...] = ()
    against: tuple[str, ...] = ()
    abstain: tuple[str, ...] = ()

    @property
    def votes(self) -> Votes:
        """How many there are of each."""
        in_favour, against, abstain = map(len, self.by_choice.values())
        return Votes(in_favour=in_favour, against=against, abstain=abstain)

    @property
    def by_choice(self) -> dict[Choice, tuple[str, ...]]:
        """Who said what."""
        said = self.in_favour, self.against, self.abstain
        return dict(zip(Choice, said, strict=True))

    @property
    def voices(self) -> tuple[str, ...]:
        """All that have spoken."""
        return (*self.in_favour, *self.against, *self.abstain)


@dataclass(frozen=True, slots=True, kw_only=True)
class Recorded:
    """A decision with where it belongs; ``meeting`` is None outside of meetings.

    ``superseded_by`` is the number of the adopted decision that took its place.
    """

    sig_id: int
    decision: Decision
    meeting: int | None = None
    meeting_id: int | None = None
    superseded_by: int | None = None
    ballots: tuple[Ballot, ...] = ()

    @property
    def ref(self) -> str:
        """The name people say, for example ``D-5``."""
        return self.decision.ref

    @property
    def is_open(self) -> bool:
        """Whether clusters can vote on it, as far as its state says."""
        is_proposed = self.decision.status is DecisionStatus.PROPOSED
        return is_proposed and self.decision.kind in BALLOTED

    def is_over(self, now: datetime) -> bool:
        """Whether a written procedure has run out."""
        return self.decision.due_at is not None and self.decision.due_at <= now


@dataclass(frozen=True, slots=True, kw_only=True)
class Proposal:
    """What somebody wrote into the form; ``supersedes`` is a number.

    ``ends_on`` is the last day of a written procedure, in the group's home zone.
    """

    text: Annotated[str, Words(MAX_TEXT), Label("What is decided")]
    kind: Annotated[DecisionKind, records.Choice(DecisionKind), Label("How", _HOW)]
    ends_on: Annotated[date | None, Day(), Label("Last day to answer", _LAST)] = None
    agenda_item_id: int | None = None
    supersedes: Annotated[
        int | None, Refers(Kind.DECISION), Label("Takes the place of", _OLDER)
    ] = None
    dissent: Annotated[str, Words(MAX_TEXT), Label("Dissent", _DISSENT)] = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Standing:
    """A decision with its tally; ``names`` are those of clusters by key.

    ``count`` are the clusters that count for the quorum.
    """

    recorded: Recorded
    counted: Tally
    names: Mapping[str, str]
    count: Count

    @property
    def decision(self) -> Decision:
        """The decision itself."""
        return self.recorded.decision


@dataclass(frozen=True, slots=True, kw_only=True)
class Voted:
    """What became of a vote; ``before`` is what the cluster had said until then."""

    recorded: Recorded
    choice: Choice
    cluster: str
    before: Choice | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Choices:
    """What the form offers; ``meeting`` is where it goes, ``old`` what it replaces."""

    kinds: tuple[DecisionKind, ...]
    meeting: Meeting | None = None
    old: Recorded | None = None


def tally(ballots: Iterable[Ballot], voice: Callable[[str], str | None]) -> Tally:
    """Return what each voice said last; clusters that became one have one voice.

    The order of the ballots does not matter.
    """
    ordered = sorted(ballots, key=lambda each: (each.cast_at, each.cluster))
    said = {voice(each.cluster) or each.cluster: each.choice for each in ordered}
    in_favour, against, abstain = (
        tuple(key for key in sorted(said) if said[key] is choice) for choice in Choice
    )
    return Tally(in_favour=in_favour, against=against, abstain=abstain)


def quorum_words(count: Count) -> str:
    """Say how many clusters there are, and how many a decision needs."""
    there = len(count.present)
    are = "cluster is" if there == 1 else "clusters are"
    return f"{there} of {count.seats} {are} counted; a decision needs {count.needed}."


def read_choices(typed: Mapping[Choice, Collection[str]]) -> dict[str, Choice]:
    """Return what each cluster said, as somebody entered it for all.

    Raises:
        InvalidInputError: a cluster is in two places, or nobody voted.
    """
    found: dict[str, Choice] = {}
    for choice, clusters in typed.items():
        for cluster in clusters:
            if cluster in found:
                said = "A cluster is in two of these fields. It has one voice."
                raise InvalidInputError({choice.value: said})
            found[cluster] = choice
    if not found:
        said = "Choose the clusters that voted."
        raise InvalidInputError({Choice.FOR.value: said})
    return found


def read_older(text: str) -> int | None:
    """Read which decision a new one takes the place of; nothing for none.

    Raises:
        InvalidInputError: that is no name of a decision.
    """
    if not text.strip():
        return None
    if is_reference(text, Kind.DECISION) or text.strip().isdecimal():
        return parse(text, Kind.DECISION)
    said = "Write the name of a decision, for example D-5."
    raise InvalidInputError({"supersedes": said})


def checked(proposal: Proposal, *, now: datetime, zone: str) -> Proposal:
    """Return a proposal that makes sense by itself, its texts normalised.

    Raises:
        InvalidInputError: with a sentence per field.
    """
    form = Typed({"text": proposal.text, "dissent": proposal.dissent})
    text, dissent = _wording(form)
    last, today = proposal.ends_on, now.astimezone(ZoneInfo(zone)).date()
    if proposal.kind is not DecisionKind.WRITTEN:
        last = None  # nothing else ends by itself
    elif last is None:
        form.complain("ends_on", "Choose the last day on which clusters can answer.")
    elif last < today:
        form.complain("ends_on", "This day is over. Choose a later one.")
    elif last > today + LONGEST:
        form.complain("ends_on", "Choose a day within three months.")
    form.require()
    return replace(proposal, text=text, dissent=dissent, ends_on=last)


def _wording(form: Typed) -> tuple[str, str]:
    text = form.text("text", MAX_TEXT, missing=_NO_TEXT)
    return text or "", form.text("dissent", MAX_TEXT) or ""


def adopt(decision: Decision, *, on: date, quorum: bool | None) -> Decision:
    """Return a proposed decision as adopted.

    Raises:
        InvalidTransitionError: it was decided already.
    """
    _require_proposed(decision)
    return replace(
        decision, status=DecisionStatus.ADOPTED, decided_on=on, quorum_met=quorum
    )


def settle(decision: Decision, counted: Tally, *, on: date, quorum: bool) -> Decision:
    """Return a decision after its vote: adopted, or rejected.

    It takes more in favour than against; abstentions count for neither. Without a
    quorum nothing is adopted, whatever the votes say.

    Raises:
        InvalidTransitionError: it was decided already.
    """
    _require_proposed(decision)
    is_adopted = quorum and len(counted.in_favour) > len(counted.against)
    return replace(
        decision,
        status=DecisionStatus.ADOPTED if is_adopted else DecisionStatus.REJECTED,
        votes=counted.votes,
        decided_on=on,
        quorum_met=quorum,
    )


def withdraw(decision: Decision, *, on: date) -> Decision:
    """Return a proposal that nobody decides on any more; it keeps its number.

    Raises:
        InvalidTransitionError: it was decided already.
    """
    _require_proposed(decision)
    return replace(decision, status=DecisionStatus.REJECTED, decided_on=on)


def reword(decision: Decision, typed: Values) -> Decision:
    """Return a decision with its wording corrected; what was decided stays.

    Raises:
        InvalidInputError: the text is empty or too long.
    """
    form = Typed(typed)
    text, dissent = _wording(form)
    form.require()
    return replace(decision, text=text, dissent=dissent)


def supersede(decision: Decision) -> Decision:
    """Return an adopted decision whose place another one took.

    Raises:
        InvalidTransitionError: it is not in force.
    """
    require_in_force(decision)
    return replace(decision, status=DecisionStatus.SUPERSEDED)


def require_in_force(decision: Decision) -> None:
    """Let pass what holds and was not replaced.

    Raises:
        InvalidTransitionError: it does not hold.
    """
    if decision.status is not DecisionStatus.ADOPTED:
        raise InvalidTransitionError(
            f"{decision.ref} is {decision.status}. Only a decision in force can be "
            "superseded."
        )


def require_no_circle(old: int, new: int, supersedes: Mapping[int, int]) -> None:
    """Let ``new`` take the place of ``old``; ``supersedes`` says what replaced what.

    Raises:
        InvalidInputError: it would replace itself, at once or by way of others.
    """
    if old == new:
        raise InvalidInputError({"supersedes": f"D-{old} cannot supersede itself."})
    seen, current = {new}, supersedes.get(old)
    while current is not None and current not in seen:
        seen.add(current)
        current = supersedes.get(current)
    if current is not None:
        names = f"D-{new} and D-{old}"
        said = f"{names} would supersede each other. Record a new decision instead."
        raise InvalidInputError({"supersedes": said})


def _require_proposed(decision: Decision) -> None:
    if decision.status is not DecisionStatus.PROPOSED:
        raise InvalidTransitionError(
            f"{decision.ref} is {decision.status} already. A decision is changed by a "
            f"new one: /decision supersede {decision.ref}."
        )
