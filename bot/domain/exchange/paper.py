"""Exchange records for the paper: sections, editions, comments and edited drafts."""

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

# Comments generated from an edited draft have the prefix "edit:". No other colon is
# allowed: the keys of cluster positions contain database ids, which are not portable.
_COMMENT = Code(rf"(edit:)?{KEY.form}", KEY.says)


@dataclass(frozen=True, slots=True, kw_only=True)
class Text:
    """A revision of a section; the section itself holds the newest ``body``."""

    revision: Annotated[int, REVISION]
    body: Annotated[str | None, Verbatim(), Named("body_md")] = None
    author: Annotated[str | None, PERSON] = None
    reason: Annotated[str, Words(REASON_LIMIT)] = ""
    at: Annotated[datetime, Moment(), Column("created_at")]


@dataclass(frozen=True, slots=True, kw_only=True)
class WindowRecord:
    """A comment period for some sections, or for all if none are listed."""

    key: Annotated[str, KEY, Named("id"), Column("nonce")]
    sections: Annotated[tuple[str, ...], RefersAll("section")] = ()
    note: Annotated[str, Words(NOTE_LIMIT)] = ""
    opened_at: Annotated[datetime, Moment()]
    closes_at: Annotated[datetime, Moment()]
    opened_by: Annotated[str | None, PERSON] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CommentRecord:
    """A comment, or a cluster's position, which has no ``key`` (one per period)."""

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
        """The comment's key or, for a position, its section, cluster and period."""
        return self.key or f"position {self.section} {self.cluster} {self.window}"


@dataclass(frozen=True, slots=True, kw_only=True)
class ConflictRecord:
    """A conflict between a section and an edited draft, and its resolution."""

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
    """An imported edited draft and its conflicts."""

    sha256: Annotated[str, Line(64, blank=True)]
    file: Annotated[str, Line(1000, blank=True), Column("name")]
    brought_by: Annotated[str | None, PERSON, Column("person_id")] = None
    conflicts: Annotated[
        tuple[ConflictRecord, ...], Records(ConflictRecord, by="section")
    ] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class SectionRecord(Section):
    """A section with its revisions, oldest first."""

    texts: Annotated[
        tuple[Text, ...],
        Records(Text, by="revision", says="Revision {} appears twice."),
        Named("revisions"),
    ] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class PaperRecord(Paper):
    """The white paper with its editions and comments."""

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
def _text(text: Text, reader: Fields) -> Text:
    if text.body and holds_marker(text.body):
        reader.complain_of({"body_md": MARKED})
    return text


@checked.register
def _comment(comment: CommentRecord, reader: Fields) -> CommentRecord:
    is_position = comment.kind is CommentKind.POSITION
    if is_position == bool(comment.key):
        reason = (
            "A position must not have an id." if is_position else "This is missing."
        )
        reader.complain_of({"id": reason})
    return comment


@checked.register
def _section(section: SectionRecord, reader: Fields) -> SectionRecord:
    if section.key and not is_section_key(section.key):
        reader.complain_of(
            {"key": "Use letters, digits, dots, dashes and underscores."}
        )
    if section.body and holds_marker(section.body):
        reader.complain_of({"body_md": MARKED})
    newest = section.revision
    for index, text in enumerate(section.texts):
        is_newest, path = text.revision == newest, f"revisions[{index}]"
        if text.revision > newest:
            reader.complain(f"{path}.revision", f"The latest revision is {newest}.")
        elif (text.body is None) != is_newest:
            reason = (
                "Leave this out: the section holds the latest text."
                if is_newest
                else "This is missing."
            )
            reader.complain(f"{path}.body_md", reason)
        elif is_newest and section.body is None:
            reader.complain("body_md", "This is missing.")
    doubt_unknown(reader, SectionRecord, section.title)
    state = section.state if reader.says("state") else first_state(section.body)
    return replace(section, state=state, texts=in_order(section.texts, "revision"))


@shown.register
def _shown_section(section: Section, data: Json) -> Json:
    if section.state is first_state(section.body):
        data.pop("state", None)
    return data


@checked.register
def _paper(paper: PaperRecord, _reader: Fields) -> PaperRecord:
    listed = enumerate(paper.sections, start=1)
    sections = tuple(replace(each, position=position) for position, each in listed)
    return replace(paper, sections=sections)


@completed.register
def _completed_paper(new: PaperRecord, old: PaperRecord) -> PaperRecord:
    """Merge an imported paper into the stored one.

    Existing editions and comments are unchanged, except that an open comment can be
    answered.
    """
    stored = named(old.sections, "key")
    imported = {
        each.key: _completed_section(each, stored[each.key])
        if each.key in stored
        else each
        for each in new.sections
    }
    remaining = (each for each in old.sections if each.key not in imported)
    imported_comments = named(new.comments, "name")
    comments = [
        _answered(imported_comments[key], each) if key in imported_comments else each
        for key, each in named(old.comments, "name").items()
    ]
    return replace(
        new,
        id=old.id,
        contact=new.contact or old.contact,
        sections=(*imported.values(), *remaining),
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
    """Return whether the section was edited after the file was exported."""
    is_other = new.body is not None and new.body != old.body
    return is_other and old.revision > new.revision


def _completed_section(new: SectionRecord, old: SectionRecord) -> SectionRecord:
    is_kept = _keeps_text(new, old)
    body = old.body if new.body is None or is_kept else new.body
    state = new.state
    if body == old.body and (is_kept or state is first_state(new.body)):
        state = old.state  # a file without a state leaves the stored one unchanged
    revision, texts = _completed_texts(new, old, body)
    return replace(new, body=body, revision=revision, state=state, texts=texts)


def _completed_texts(
    new: SectionRecord, old: SectionRecord, body: str | None
) -> tuple[int, tuple[Text, ...]]:
    """Return a section's latest revision number and its merged history.

    ``body`` is the text after the import. A history that continues the stored one is
    imported in full. From a divergent history only the latest text is imported, with no
    author, because it may have been edited in the file.
    """
    file, group = _by_number(new), _by_number(old)
    is_same = _is_one_history(new, old)
    revisions = {**file, **group} if is_same else {**group}
    revision = old.revision
    if body is not None and body != old.body:
        has_stored_body = _bodies(new).get(old.revision) == old.body
        continues = is_same and has_stored_body and new.revision > old.revision
        revision = old.revision + 1
        if new.revision not in group:
            revisions.pop(new.revision, None)
        if continues or old.body is None:
            revision = max(revision, new.revision)
            if newest := file.get(new.revision):
                revisions[revision] = replace(newest, revision=revision)
    return revision, tuple(
        replace(revisions[number], body=None)
        if number == revision
        else revisions[number]
        for number in sorted(revisions)
        if number <= revision
    )


def _is_one_history(new: SectionRecord, old: SectionRecord) -> bool:
    """Return whether the older revisions in the file match the stored ones."""
    imported, stored = _bodies(new), _bodies(old)
    newest = min(new.revision, old.revision)
    both = imported.keys() & stored.keys()
    return all(imported[number] == stored[number] for number in both if number < newest)


def _bodies(section: SectionRecord) -> Mapping[int, str | None]:
    bodies = {number: each.body for number, each in _by_number(section).items()}
    return bodies if section.body is None else bodies | {section.revision: section.body}


def _by_number(section: SectionRecord) -> Mapping[int, Text]:
    """Return revisions by number, with the section's body filled into the newest."""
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
    stored = named(old.sections, "key")
    pairs = [(each, stored[each.key]) for each in new.sections if each.key in stored]
    for section, existing in pairs:
        if _keeps_text(section, existing):
            title = existing.title
            yield (
                f"{title} has been edited since the export, so the text in the file "
                "wasn't imported."
            )
    editions = {each.version: replace(each, id=0) for each in old.editions}
    for edition in new.editions:
        if editions.get(edition.version, edition) != edition:
            yield (
                f"Edition {edition.version} differs from the one in the file, which "
                "wasn't imported."
            )
    for section, existing in pairs:
        if not _is_one_history(section, existing):
            yield another(f"The history of {existing.title}")
    after = _completed_paper(new, old)
    for name in not_taken(new.windows, after.windows, "key"):
        yield another(f"Comment period {name}")
    for name in not_taken(new.comments, after.comments, "name"):
        is_position = " " in str(name)
        yield another(f"The {name}" if is_position else f"Comment {name}")
