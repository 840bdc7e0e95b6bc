"""Rules for sections: states, text validation, permissions and lookup by name.

::

    stateDiagram-v2
        [*] --> empty
        empty --> draft: someone writes
        draft --> in_review: ready for review
        in_review --> draft: more to do
        in_review --> agreed: the group agrees
        draft --> agreed
        agreed --> in_review: it is edited or reopened
        draft --> empty: the text is deleted
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Annotated

from bot.domain.common import names
from bot.domain.common.comparing.diff import DiffSegment
from bot.domain.common.errors import (
    ErrorMessage,
    InvalidInputError,
    InvalidTransitionError,
    NotFoundError,
    StaleVersionError,
)
from bot.domain.common.permissions import EDITORS, Actor
from bot.domain.common.records import DbColumn
from bot.domain.whitepaper.document import Gap
from bot.domain.whitepaper.markup.markers import contains_marker
from bot.domain.whitepaper.models import Section, SectionMode, SectionState

# Slack's limit for an input field; longer texts are edited as a file.
FORM_LIMIT = 3000
REASON_LIMIT = 200
TITLE_LIMIT = 150
CONTAINS_MARKER = "One line looks like a section marker (<!-- sig:…). Please change it."
_UNSTORABLE = "The text contains a character that can't be saved. Please remove it."
_SECTION_WORD = r"(?:section|chapter) #?"
# A pattern for the names of the paper as a whole.
WHOLE_PAPER = (
    r"(?:(?:whole|new|latest|current) )?"
    r"(?:(?:draft )?(?:white ?)?paper(?: draft)?|draft)"
)
_NAME_SUFFIX = rf"(?: (?:section|chapter|please|of the {WHOLE_PAPER})\b)*"
_AFTER_NAME = re.compile(rf"(?i){_NAME_SUFFIX}(?:[\s,:;.]|[\u2013-](?!\S))*")
# "section 3 is too long", but "10 lessons: too long" starts with a title.
_LEADING_NUMBER = re.compile(
    rf"(?i)(?:on )?(?:the )?(?:{_SECTION_WORD}|(?![^:]*:))"
    r"(?P<name>\d\d?)(?=[.,:]?(?:\s|$))"
)
# "summary: too long" or "on the financing section - too long".
_LEADING_TITLE = re.compile(
    rf"(?i)(?:on )?(?:the )?(?:{_SECTION_WORD})?"
    rf"(?P<name>[^:]{{1,80}}?)(?={_NAME_SUFFIX}(?: ?:| [\u2013-]\s))"
)
# "on the summary" or "the summary is too long".
_LEADING_WORD = re.compile(r"(?i)(?:on )?(?:the )?(?P<name>\w{4,})(?=[, ]|$)")
_OUTLINE = "/whitepaper outline"
_REMOVED = "has been removed from the paper. {} with /whitepaper outline."
_LOCKED = "is locked, so nothing was changed. {} with /whitepaper outline."
_GENERATED = (
    "is filled in automatically from the group's records. Edit the records, or {} the "
    "section's settings in /whitepaper outline to add your own text."
)
_TRANSITIONS = {
    SectionState.EMPTY: (),
    SectionState.DRAFT: (SectionState.IN_REVIEW, SectionState.AGREED),
    SectionState.IN_REVIEW: (SectionState.AGREED, SectionState.DRAFT),
    SectionState.AGREED: (SectionState.IN_REVIEW,),
}


class StaleTextError(StaleVersionError):
    """Someone else has saved the section since it was loaded."""

    def __init__(self, title: str) -> None:
        super().__init__(
            f"Someone else saved {title} while you were editing. Both versions have "
            "been kept. Please combine them and save again."
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredSection:
    """A stored section, with the data that only its editors need.

    ``has_lost_owner`` means its owner has left the group. ``version`` counts changes to
    its settings, and ``section.revision`` changes to its text.
    """

    section: Section
    version: int = 1
    owner_person_id: int | None = None
    owner_cluster_id: int | None = None
    has_lost_owner: bool = False

    @property
    def id(self) -> int:
        """The section's id."""
        return self.section.id

    @property
    def body(self) -> str:
        """The hand-written text."""
        return self.section.body or ""

    @property
    def needs_owner(self) -> bool:
        """Whether the section has no owner although it needs writing or had one."""
        part = self.section
        is_expected = part.needs_author or (part.is_protected and self.has_lost_owner)
        return is_expected and part.owner is None and not part.is_opening

    def is_owned_by(self, actor: Actor) -> bool:
        """Whether this person, or their cluster, owns the section."""
        if self.owner_person_id is not None:
            return self.owner_person_id == actor.person_id
        cluster = self.owner_cluster_id
        return cluster is not None and cluster == actor.speaks_for


@dataclass(frozen=True, slots=True, kw_only=True)
class Revision:
    """A version of a section's text, byte for byte, with the reason for the change."""

    section_id: int
    number: Annotated[int, DbColumn("revision")]
    body: str
    author_id: int | None = None
    reason: str = ""
    written_at: Annotated[datetime, DbColumn("created_at")]


@dataclass(frozen=True, slots=True, kw_only=True)
class UnsavedText:
    """A text that could not be saved, kept until its author saves or discards it."""

    body: str
    reason: str = ""
    base_revision: int


def may_write(actor: Actor, section: StoredSection) -> bool:
    """Whether the person may write this section: an editor, or its owner."""
    return actor.role in EDITORS or section.is_owned_by(actor)


def state_after(state: SectionState, body: str) -> SectionState:
    """Return a section's state after saving this text."""
    if not body.strip():
        return SectionState.EMPTY
    if state is SectionState.EMPTY:
        return SectionState.DRAFT
    return SectionState.IN_REVIEW if state is SectionState.AGREED else state


def initial_state(body: str | None) -> SectionState:
    """Return a section's initial state, given only its text."""
    return state_after(SectionState.EMPTY, body or "")


def next_states(section: StoredSection) -> tuple[SectionState, ...]:
    """Return the states that a section can be moved to.

    An empty section cannot be agreed, unless it is generated.
    """
    state = section.section.state
    if state is SectionState.EMPTY and not section.section.is_protected:
        return (SectionState.AGREED,)
    return _TRANSITIONS[state]


def require_transition(section: StoredSection, state: SectionState) -> None:
    """Check that a state transition is allowed.

    Raises:
        InvalidTransitionError: It is not.
    """
    part = section.section
    if state in next_states(section):
        return
    problem = f"can't be changed from “{part.state}” to “{state}”.".replace("_", " ")
    if part.state is SectionState.EMPTY:
        problem = f"has no text yet. Write it with /whitepaper edit {part.key}"
    raise InvalidTransitionError(f"{part.title} {problem}")


def is_storable(body: str) -> bool:
    """Whether a text can be encoded as UTF-8 and stored in a database."""
    return not any(
        character == "\x00" or "\ud800" <= character <= "\udfff" for character in body
    )


def require_writable(section: Section, *, is_leader: bool = False) -> None:
    """Check that a section accepts new text.

    ``is_leader`` means the user can change the outline, which affects the message.

    Raises:
        InvalidTransitionError: It is locked, removed or generated.
    """
    problem = None
    if section.is_removed:
        problem = _REMOVED.format(
            "You can restore it" if is_leader else "The chair can restore it"
        )
    elif section.locked:
        hint = (
            "You can unlock it"
            if is_leader
            else "The chair or secretariat can unlock it"
        )
        problem = _LOCKED.format(hint)
    elif section.mode is SectionMode.GENERATED:
        problem = _GENERATED.format(
            "change" if is_leader else "ask the chair to change"
        )
    if problem is not None:
        raise InvalidTransitionError(f"{section.title} {problem}", next_step=_OUTLINE)


def require_storable(body: str) -> None:
    """Check that a text can be stored and exported unchanged.

    Raises:
        InvalidInputError: It has an unstorable character, or a line that looks like a
            marker.
    """
    if not is_storable(body):
        raise InvalidInputError({"body": _UNSTORABLE})
    if contains_marker(body):
        raise InvalidInputError({"body": CONTAINS_MARKER})


def find_section(name: str, sections: Sequence[StoredSection]) -> StoredSection:
    """Find a section by key, position or title.

    Raises:
        InvalidInputError: The input is empty or ambiguous.
        NotFoundError: Nothing matches; the message suggests similar names.
    """
    query = " ".join(name[:TITLE_LIMIT].split())
    if not query:
        message = ErrorMessage(
            "Which section? Add its title or number from /whitepaper outline.",
            next_step=_OUTLINE,
        )
        raise InvalidInputError({"section": message})
    keys = {stored.section.key: stored for stored in sections}
    positions = {
        str(position): stored for position, stored in enumerate(sections, start=1)
    }
    number = re.sub(f"(?i)^{_SECTION_WORD}", "", query).rstrip(".").lstrip("0")
    if exact := keys.get(query) or positions.get(number):
        return exact
    candidates = [
        *keys.items(),
        *((stored.section.title, stored) for stored in sections),
    ]
    matches = names.matches(query, candidates)
    if len(matches) > 1:
        several = f"That matches several sections: {_join_titles(matches)}."
        raise InvalidInputError({"section": several})
    if matches:
        return matches[0]
    by_name = dict(candidates)
    close = [*dict.fromkeys(by_name[name] for name in names.similar(query, by_name))]
    hint = "See /whitepaper outline for the full list."
    if close:
        hint = f"Did you mean {_join_titles(close)}?"
    missing = f"There's no section called “{query}”. {hint}"
    raise NotFoundError(missing, next_step=_OUTLINE)


def split_comment(text: str) -> tuple[str, str] | None:
    """Return the section's name or number that starts a text, and the comment."""
    if match := _LEADING_NUMBER.match(text) or _LEADING_TITLE.match(text):
        return match["name"], comment_after_name(text[match.end() :])
    if match := _LEADING_WORD.match(text):
        rest = text[match.end() :]
        is_sentence = rest.startswith(" ")
        return match["name"], text if is_sentence else comment_after_name(rest)
    return None


def comment_after_name(rest: str) -> str:
    """Return the comment in the text that follows a section's name."""
    return _AFTER_NAME.sub("", rest, count=1)


def is_whole_paper(name: str) -> bool:
    """Whether a name, such as "draft", means the paper rather than a section."""
    return bool(re.fullmatch(f"(?i)(?:the )?{WHOLE_PAPER}", name))


def _join_titles(sections: Sequence[StoredSection]) -> str:
    return ", ".join(stored.section.title for stored in sections[:5])


@dataclass(frozen=True, slots=True, kw_only=True)
class SectionEditView:
    """A section to edit, with any unsaved text of the user's."""

    stored: StoredSection
    unsaved: UnsavedText | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class SectionSaveResult:
    """The result of saving a text; ``unsaved`` is set if a newer one existed.

    ``was_agreed`` means the previous text had been agreed.
    """

    stored: StoredSection
    unsaved: UnsavedText | None = None
    was_agreed: bool = False
    warnings: tuple[Gap, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class SectionHistory:
    """A section with its revisions, newest first, and their authors by role.

    ``unsaved`` is the reader's own unsaved text.
    """

    stored: StoredSection
    owner: str
    revisions: tuple[Revision, ...]
    authors: Mapping[int, str]
    may_write: bool
    unsaved: UnsavedText | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class RevisionDiff:
    """The diff between a revision and the previous one."""

    stored: StoredSection
    revision: Revision
    segments: tuple[DiffSegment, ...]
