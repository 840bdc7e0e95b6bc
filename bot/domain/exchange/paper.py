"""The white paper with its sections, editions, comments and edited drafts."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Annotated

from bot.domain.exchange.fields import Fields
from bot.domain.exchange.rules import (
    Voice,
    another,
    completed,
    followed,
    in_order,
    kept,
    merged,
    named,
    not_taken,
)
from bot.domain.exchange.shapes import (
    Json,
    checked,
    doubt_unknown,
    lay_out,
    runs,
    shown,
)
from bot.domain.records import (
    CLUSTER,
    KEY,
    PERSON,
    REVISION,
    Choice,
    Code,
    Column,
    Flag,
    Line,
    Moment,
    Named,
    Records,
    Refers,
    RefersAll,
    Verbatim,
    Words,
)
from bot.domain.whitepaper import Edition, Paper, Section, holds_marker, is_section_key
from bot.domain.whitepaper.comments import (
    ANSWER_LIMIT,
    COMMENT_LIMIT,
    NOTE_LIMIT,
    CommentKind,
    CommentState,
)
from bot.domain.whitepaper.conflicts import ConflictState
from bot.domain.whitepaper.roundtrip import Fate
from bot.domain.whitepaper.sections import (
    MARKED,
    REASON_LIMIT,
    TITLE_LIMIT,
    first_state,
)

# What the program proposes of an edited draft has this before its name. No other
# colon: positions of clusters are called by ids that mean something else elsewhere.
_COMMENT = Code(rf"(edit:)?{KEY.form}", KEY.says)


@dataclass(frozen=True, slots=True, kw_only=True)
class Text:
    """One text of a section; the newest has no ``body``: it is the section's own."""

    revision: Annotated[int, REVISION]
    body: Annotated[str | None, Verbatim(), Named("body_md")] = None
    author: Annotated[str | None, PERSON] = None
    reason: Annotated[str, Words(REASON_LIMIT)] = ""
    at: Annotated[datetime, Moment(), Column("created_at")]


@dataclass(frozen=True, slots=True, kw_only=True)
class WindowRecord:
    """A time for comments on some sections, on all where none is named."""

    key: Annotated[str, KEY, Named("id"), Column("nonce")]
    sections: Annotated[tuple[str, ...], RefersAll("section")] = ()
    note: Annotated[str, Words(NOTE_LIMIT)] = ""
    opened_at: Annotated[datetime, Moment()]
    closes_at: Annotated[datetime, Moment()]
    opened_by: Annotated[str | None, PERSON] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CommentRecord:
    """A comment; the position of a cluster has no ``key``, there is one in a window."""

    key: Annotated[str, _COMMENT, Named("id"), Column("nonce")] = ""
    section: Annotated[str, Refers("section")]
    window: Annotated[str | None, Refers("window")] = None
    kind: Annotated[CommentKind, Choice(CommentKind)] = CommentKind.COMMENT
    person: Annotated[str | None, PERSON] = None
    cluster: Annotated[str | None, CLUSTER] = None
    text: Annotated[str, Words(COMMENT_LIMIT, blank=True)]
    proposal: Annotated[str, Words(COMMENT_LIMIT)] = ""
    consolidates: Annotated[tuple[str, ...], RefersAll("comment")] = ()
    is_late: Annotated[bool, Flag(), Named("late")] = False
    state: Annotated[CommentState, Choice(CommentState)] = CommentState.OPEN
    answer: Annotated[str, Words(ANSWER_LIMIT)] = ""
    answered_by: Annotated[str | None, PERSON] = None
    said_at: Annotated[datetime, Moment(), Column("created_at")]

    @property
    def name(self) -> str:
        """What it is known by; of a position, whose and where it is."""
        return self.key or f"position {self.section} {self.cluster} {self.window}"


@dataclass(frozen=True, slots=True, kw_only=True)
class ConflictRecord:
    """Two texts of a section that an edited draft left, and what was chosen."""

    section: Annotated[str, Line(TITLE_LIMIT, blank=True), Column("section_key")]
    title: Annotated[str, Line(TITLE_LIMIT, blank=True)]
    fate: Annotated[Fate, Choice(Fate)]
    base: Annotated[str, Verbatim()] = ""
    current: Annotated[str, Verbatim()] = ""
    edited: Annotated[str, Verbatim()] = ""
    revision: Annotated[int, REVISION]
    state: Annotated[ConflictState, Choice(ConflictState)] = ConflictState.OPEN
    settled_by: Annotated[str | None, PERSON] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportRecord:
    """An edited draft that was taken, with the conflicts it left."""

    sha256: Annotated[str, Line(64, blank=True)]
    file: Annotated[str, Line(1000, blank=True), Column("name")]
    brought_by: Annotated[str | None, PERSON, Column("person_id")] = None
    conflicts: Annotated[
        tuple[ConflictRecord, ...], Records(ConflictRecord, by="section")
    ] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class SectionRecord(Section):
    """A section with the texts it has had, the oldest first."""

    texts: Annotated[
        tuple[Text, ...],
        Records(Text, by="revision", says="Revision {} is there twice."),
        Named("revisions"),
    ] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class PaperRecord(Paper):
    """The white paper with the editions drafted so far, and what was said about it."""

    sections: Annotated[
        tuple[SectionRecord, ...], Records(SectionRecord, by="key")
    ] = ()
    editions: Annotated[tuple[Edition, ...], Records(Edition, by="version")] = ()
    windows: Annotated[
        tuple[WindowRecord, ...],
        Records(WindowRecord, by="key"),
        Named("comment_windows"),
    ] = ()
    comments: Annotated[
        tuple[CommentRecord, ...], Records(CommentRecord, by="key")
    ] = ()
    imports: Annotated[
        tuple[ImportRecord, ...], Records(ImportRecord), Named("edited_drafts")
    ] = ()


lay_out(Paper, "id? title subtitle contact? language licence status version sections")
lay_out(
    Section,
    "key title mode owner locked? revision? state removed? due? template? body_md?",
    position=0,
)
lay_out(Edition, "version as_of sha256 fingerprint summary markdown")
runs(WindowRecord, "opened_at", "closes_at")


@checked.register
def _text(text: Text, given: Fields) -> Text:
    if text.body and holds_marker(text.body):
        given.complain_of({"body_md": MARKED})
    return text


@checked.register
def _comment(comment: CommentRecord, given: Fields) -> CommentRecord:
    is_position = comment.kind is CommentKind.POSITION
    if is_position == bool(comment.key):
        reason = "A position has none." if is_position else "This is missing."
        given.complain_of({"id": reason})
    return comment


@checked.register
def _section(section: SectionRecord, given: Fields) -> SectionRecord:
    if section.key and not is_section_key(section.key):
        given.complain_of({"key": "Use letters, digits, dots, dashes and underscores."})
    if section.body and holds_marker(section.body):
        given.complain_of({"body_md": MARKED})
    newest = section.revision
    for place, text in enumerate(section.texts):
        is_newest, at = text.revision == newest, f"revisions[{place}]"
        if text.revision > newest:
            given.complain(f"{at}.revision", f"The newest text is revision {newest}.")
        elif (text.body is None) != is_newest:
            reason = "The section says this." if is_newest else "This is missing."
            given.complain(f"{at}.body_md", reason)
        elif is_newest and section.body is None:
            given.complain("body_md", "This is missing.")
    doubt_unknown(given, SectionRecord, section.title)
    state = section.state if given.says("state") else first_state(section.body)
    return replace(section, state=state, texts=in_order(section.texts, "revision"))


@shown.register
def _shown_section(section: Section, said: Json) -> Json:
    if section.state is first_state(section.body):
        said.pop("state", None)
    return said


@checked.register
def _paper(paper: PaperRecord, _given: Fields) -> PaperRecord:
    listed = enumerate(paper.sections, start=1)
    sections = tuple(replace(each, position=place) for place, each in listed)
    return replace(paper, sections=sections)


@completed.register
def _completed_paper(new: PaperRecord, old: PaperRecord) -> PaperRecord:
    """Return the paper after an import.

    What is known here stays as it is, but an open comment can be answered.
    """
    held = named(old.sections, "key")
    written = {
        each.key: _completed_section(each, held[each.key]) if each.key in held else each
        for each in new.sections
    }
    left = (each for each in old.sections if each.key not in written)
    said = named(new.comments, "name")
    comments = [
        _answered(said[key], each) if key in said else each
        for key, each in named(old.comments, "name").items()
    ]
    return replace(
        new,
        id=old.id,
        contact=new.contact or old.contact,
        sections=(*written.values(), *left),
        editions=merged(new.editions, old.editions, "version"),
        windows=merged(new.windows, old.windows, "key"),
        comments=merged(new.comments, comments, "name"),
        imports=merged(new.imports, old.imports, "sha256"),
    )


def _answered(new: CommentRecord, old: CommentRecord) -> CommentRecord:
    if old.state is not CommentState.OPEN:
        return old
    return replace(old, state=new.state, answer=new.answer, answered_by=new.answered_by)


def _keeps_text(new: Section, old: Section) -> bool:
    """Whether editors changed a section after the file was written."""
    is_other = new.body is not None and new.body != old.body
    return is_other and old.revision > new.revision


def _completed_section(new: SectionRecord, old: SectionRecord) -> SectionRecord:
    is_kept = _keeps_text(new, old)
    body = old.body if new.body is None or is_kept else new.body
    state = new.state
    if body == old.body and (is_kept or state is first_state(new.body)):
        state = old.state  # a file that does not say changes nothing of that
    revision, texts = _completed_texts(new, old, body)
    return replace(new, body=body, revision=revision, state=state, texts=texts)


def _completed_texts(
    new: SectionRecord, old: SectionRecord, body: str | None
) -> tuple[int, tuple[Text, ...]]:
    """Return the number of a section's newest text, and the texts it has had.

    ``body`` is what it says after the import. A history that goes on from the group's
    is taken as it is; of another one only the newest text is, and nobody is said to
    have written what may have been changed in the file.
    """
    file, group = _by_number(new), _by_number(old)
    is_same = _is_one_history(new, old)
    listed = {**file, **group} if is_same else {**group}
    revision = old.revision
    if body is not None and body != old.body:
        is_told = _bodies(new).get(old.revision) == old.body
        goes_on = is_same and is_told and new.revision > old.revision
        revision = old.revision + 1
        if new.revision not in group:
            listed.pop(new.revision, None)
        if goes_on or old.body is None:
            revision = max(revision, new.revision)
            if newest := file.get(new.revision):
                listed[revision] = replace(newest, revision=revision)
    return revision, tuple(
        replace(listed[number], body=None) if number == revision else listed[number]
        for number in sorted(listed)
        if number <= revision
    )


def _is_one_history(new: SectionRecord, old: SectionRecord) -> bool:
    """Whether no older text of a section is another one in the file than here."""
    said, here = _bodies(new), _bodies(old)
    newest = min(new.revision, old.revision)
    both = said.keys() & here.keys()
    return all(said[number] == here[number] for number in both if number < newest)


def _bodies(section: SectionRecord) -> Mapping[int, str | None]:
    bodies = {number: each.body for number, each in _by_number(section).items()}
    return bodies if section.body is None else bodies | {section.revision: section.body}


def _by_number(section: SectionRecord) -> Mapping[int, Text]:
    """Return texts by their number, the newest with the words of the section."""
    newest = section.revision
    return {
        each.revision: replace(each, body=section.body)
        if each.revision == newest
        else each
        for each in section.texts
    }


@followed.register
def _followed_paper(paper: PaperRecord, voice: Voice) -> PaperRecord:
    sections = (replace(each, owner=voice(each.owner)) for each in paper.sections)
    return replace(paper, sections=tuple(sections))


@kept.register
def _kept_paper(new: PaperRecord, old: PaperRecord, _name: str) -> Iterator[str]:
    held = named(old.sections, "key")
    both = [(each, held[each.key]) for each in new.sections if each.key in held]
    for section, known in both:
        if _keeps_text(section, known):
            title = known.title
            yield f"{title} was changed here since; the file's text was not taken."
    editions = {each.version: replace(each, id=0) for each in old.editions}
    for edition in new.editions:
        if editions.get(edition.version, edition) != edition:
            yield (
                f"Edition {edition.version} has another content here; the file's was "
                "not taken."
            )
    for section, known in both:
        if not _is_one_history(section, known):
            yield another(f"The history of {known.title}")
    after = _completed_paper(new, old)
    for name in not_taken(new.windows, after.windows, "key"):
        yield another(f"The time for comments {name}")
    for name in not_taken(new.comments, after.comments, "name"):
        is_position = " " in str(name)
        yield another(f"The {name}" if is_position else f"Comment {name}")
