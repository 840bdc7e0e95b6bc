"""Minutes: notes, versions, corrections, and the way from a draft to approval."""

import operator
import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import astuple, dataclass
from datetime import date, datetime

from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.decisions import Recorded
from bot.domain.errors import InvalidInputError, InvalidTransitionError
from bot.domain.meetings import Meeting, MeetingStatus, MinutesStatus
from bot.domain.registers.typed import Typed
from bot.domain.text import normalise

MAX_NOTE = 3000
MAX_PART = 3000
MAX_BODY = 1_000_000
MAX_CORRECTION = 2000
MAX_REASON = 150
# Slack shows at most a hundred blocks in a modal.
MOST_PARTS = 40
BEGUN = {MeetingStatus.IN_PROGRESS, MeetingStatus.HELD}
_HEADING = re.compile(r"(?<=\n\n)(?=## )")
_BLANKS = re.compile(r"\n[^\S\n]*(?:\n[^\S\n]*)+\n?")
_PARAGRAPH = "\n\n"


@dataclass(frozen=True, slots=True, kw_only=True)
class Note:
    """Something said in the meeting of that number; minutes never name its author."""

    id: int = 0
    meeting_id: int = 0
    meeting: int = 0
    position: int = 0
    text: str
    agenda_item_id: int | None = None
    author_id: int | None = None
    version: int = 1


@dataclass(frozen=True, slots=True, kw_only=True)
class Noted:
    """A note that is stored, and the meeting it is of."""

    note: Note
    meeting: Meeting

    @property
    def is_late(self) -> bool:
        """Whether the meeting is over."""
        return self.meeting.status is MeetingStatus.HELD


@dataclass(frozen=True, slots=True, kw_only=True)
class TakesIn:
    """Up to which note, decision and action a text of minutes goes, by their ids."""

    note: int = 0
    decision: int = 0
    action: int = 0

    def goes_beyond(self, other: "TakesIn") -> bool:
        """Whether there is something that the other does not have."""
        return any(map(operator.gt, astuple(self), astuple(other)))


@dataclass(frozen=True, slots=True, kw_only=True)
class Version:
    """One text of the minutes; a version is never changed."""

    revision: int
    body: str
    sha256: str
    takes_in: TakesIn = TakesIn()
    author_id: int | None = None
    reason: str = ""
    made_at: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Answer:
    """What somebody says about circulated minutes; no text says they look right."""

    id: int = 0
    meeting_id: int
    meeting: int = 0
    revision: int
    person_id: int | None
    text: str = ""
    is_settled: bool = False
    sig_id: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Approval:
    """Which version was approved, and in which meeting; None outside of meetings."""

    revision: int
    approved_on: date
    meeting: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Done:
    """An action as the minutes name it; ``last`` is its last copy, if it is for all."""

    action: ActionItem
    owner: str = ""
    last: ActionItem | None = None

    @property
    def ref(self) -> str:
        """Its number, or the range of numbers of its copies."""
        return f"{self.action.ref} to {self.last.ref}" if self.last else self.action.ref


@dataclass(frozen=True, slots=True, kw_only=True)
class Present:
    """Who was there, as names of clusters; guests in the chair's words.

    ``needed`` of ``seats`` clusters make a quorum; ``is_met`` is None where nobody
    noted who was there.
    """

    clusters: tuple[str, ...] = ()
    apologies: tuple[str, ...] = ()
    guests: tuple[str, ...] = ()
    externals: int = 0
    seats: int = 0
    needed: int = 0
    is_met: bool | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Record:
    """All that is known of a meeting: what its minutes are written from.

    ``read_out`` is what was done since the meeting before.
    """

    group: str
    meeting: Meeting
    present: Present = Present()
    notes: tuple[Note, ...] = ()
    decisions: tuple[Recorded, ...] = ()
    actions: tuple[Done, ...] = ()
    read_out: tuple[Done, ...] = ()
    versions: tuple[Version, ...] = ()
    answers: tuple[Answer, ...] = ()
    approval: Approval | None = None

    @property
    def newest(self) -> Version | None:
        """The text that holds, once somebody wrote one."""
        return self.versions[-1] if self.versions else None

    @property
    def is_blank(self) -> bool:
        """Whether there are no minutes, and nothing to make them of."""
        is_written = self.meeting.minutes_status is not MinutesStatus.NONE
        return not (is_written or self.notes or self.decisions or self.actions)

    @property
    def revision(self) -> int:
        """Which version that is; 0 while there is none."""
        return self.newest.revision if self.newest else 0

    @property
    def takes_in(self) -> TakesIn:
        """Up to what a text written from this goes."""
        return TakesIn(
            note=max((each.id for each in self.notes), default=0),
            decision=max((each.decision.id for each in self.decisions), default=0),
            action=max(((e.last or e.action).id for e in self.actions), default=0),
        )

    @property
    def corrections(self) -> tuple[Answer, ...]:
        """What was proposed and not settled yet."""
        return tuple(each for each in self.answers if each.text and not each.is_settled)

    @property
    def agreed(self) -> int:
        """How many people say that the newest text looks right."""
        return sum(not e.text and e.revision == self.revision for e in self.answers)


@dataclass(frozen=True, slots=True, kw_only=True)
class Answered:
    """What became of an answer; ``is_new`` is False where the same was said before."""

    answer: Answer
    is_new: bool


def listed(
    actions: Iterable[ActionItem],
    *,
    names: Mapping[str, str],
    clusters: Collection[str],
) -> tuple[Done, ...]:
    """Return actions as the minutes list them: one line for one that all clusters have.

    ``names`` are those of owners and ``clusters`` the active ones, both by key.
    """
    groups: dict[object, list[ActionItem]] = defaultdict(list)
    for each in actions:
        if each.status is not ActionStatus.CANCELLED:
            is_shared = each.owner in clusters and not each.co_owners
            groups[(each.title, each.meeting) if is_shared else each.number].append(
                each
            )
    lines = []
    for first, *rest in groups.values():
        keys = [first.owner, *first.co_owners, *(each.owner for each in rest)]
        owner = " and ".join(dict.fromkeys(names.get(key, "") for key in keys if key))
        if rest and set(keys) == set(clusters):
            owner = f"all {len(clusters)} clusters"
        lines.append(Done(action=first, owner=owner, last=rest[-1] if rest else None))
    return tuple(lines)


def tidy_note(text: str) -> str:
    """Return a note as it is stored.

    Raises:
        InvalidInputError: it is empty or too long.
    """
    return tidy("text", text, MAX_NOTE, empty="Write what was said.")


def tidy(name: str, text: str, limit: int, *, empty: str = "") -> str:
    """Return the text of one field as it is stored; ``empty``: what to say of none.

    Raises:
        InvalidInputError: it is too long, or missing.
    """
    form = Typed({name: text})
    tidied = form.text(name, limit, missing=empty)
    form.require()
    return tidied or ""


def tidy_body(body: str) -> str:
    """Return a text of minutes as it is stored: paragraphs with one line between them.

    Idempotent.

    Raises:
        InvalidInputError: it is empty or too long.
    """
    return tidy("file", spaced(body), MAX_BODY, empty="There is no text in it.")


def spaced(body: str) -> str:
    """Return a text with one empty line between its paragraphs, however long."""
    return _BLANKS.sub(_PARAGRAPH, normalise(body))


def split(body: str) -> tuple[str, ...]:
    """Cut a tidy text into parts for the fields of a form: at headings, then lines.

    ``join`` makes the same text of them. A paragraph longer than a field stays whole.
    """
    parts: list[str] = []
    for section in filter(str.strip, _HEADING.split(body)):
        first, *paragraphs = section.strip("\n").split(_PARAGRAPH)
        parts.append(first)
        for paragraph in paragraphs:
            if len(longer := f"{parts[-1]}{_PARAGRAPH}{paragraph}") <= MAX_PART:
                parts[-1] = longer
            else:
                parts.append(paragraph)
    return tuple(parts)


def join(parts: Sequence[str]) -> str:
    """Return the parts of a form as one text."""
    return _PARAGRAPH.join(part.strip("\n") for part in parts if part.strip())


def fits_form(body: str) -> bool:
    """Whether all of a text can be edited in a form."""
    parts = split(body)
    return len(parts) <= MOST_PARTS and all(len(part) <= MAX_PART for part in parts)


def require_point(meeting: Meeting | None, item_id: int | None) -> None:
    """Let a point pass that a note or a decision is about, or that it is about none.

    Raises:
        InvalidInputError: the meeting has no such point.
    """
    points = {each.id for each in meeting.agenda} if meeting else set()
    if item_id is not None and item_id not in points:
        said = "This point is not on the agenda any more. Choose another one."
        raise InvalidInputError({"item": said})


def require_started(meeting: Meeting) -> None:
    """Let pass a meeting of which there can be minutes.

    Raises:
        InvalidTransitionError: it did not take place yet, or not at all.
    """
    if meeting.status is MeetingStatus.CANCELLED:
        raise InvalidTransitionError(f"{meeting.ref} was cancelled: no minutes.")
    if meeting.status not in BEGUN:
        raise InvalidTransitionError(
            f"{meeting.ref} hasn't taken place yet: it's on "
            f"{meeting.starts_local:%-d %B %Y}. If it was held earlier, send me the "
            "notes and set the date in the preview."
        )


def require_open(meeting: Meeting) -> None:
    """Let pass minutes that can still change.

    Raises:
        InvalidTransitionError: they were approved, or there can be none.
    """
    require_started(meeting)
    if meeting.minutes_status is MinutesStatus.APPROVED:
        raise InvalidTransitionError(
            f"The minutes of {meeting.ref} are approved, so nothing in them changes "
            "any more. Take it up in the next meeting: /meeting agenda."
        )


def require_held(meeting: Meeting) -> None:
    """Let pass a meeting that is over.

    Raises:
        InvalidTransitionError: it runs still, or did not take place.
    """
    require_started(meeting)
    if meeting.status is not MeetingStatus.HELD:
        raise InvalidTransitionError(
            f"{meeting.ref} is not over yet. End it with /meeting end."
        )


def drafted(meeting: Meeting) -> MinutesStatus:
    """Return where the minutes stand after somebody wrote a text.

    Raises:
        InvalidTransitionError: they were approved, or there can be none.
    """
    require_open(meeting)
    is_first = meeting.minutes_status is MinutesStatus.NONE
    return MinutesStatus.DRAFT if is_first else meeting.minutes_status


def circulated(meeting: Meeting) -> MinutesStatus:
    """Return where the minutes stand after everybody was sent them.

    Raises:
        InvalidTransitionError: they were approved, or the meeting is not over.
    """
    require_open(meeting)
    require_held(meeting)
    return MinutesStatus.CIRCULATED


def approved(meeting: Meeting) -> MinutesStatus:
    """Return where the minutes stand after the chair approved them.

    Raises:
        InvalidTransitionError: nobody has been sent them yet.
    """
    require_held(meeting)
    if meeting.minutes_status in {MinutesStatus.CIRCULATED, MinutesStatus.APPROVED}:
        return MinutesStatus.APPROVED
    raise InvalidTransitionError(
        f"The minutes of {meeting.ref} were not circulated yet, so nobody could read "
        f"them. Type /meeting minutes {meeting.ref} and press Circulate first."
    )
