"""Exchange records for the paper: sections, editions, comments and edited drafts."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Annotated

from bot.domain.common.files.json_fields import ObjectReader
from bot.domain.common.files.schema import (
    Json,
    customise_export,
    field_order,
    require_date_order,
    validate_record,
    warn_unknown,
)
from bot.domain.common.records import (
    CLUSTER,
    KEY,
    PERSON,
    REVISION,
    DbColumn,
    EnumField,
    Flag,
    JsonKey,
    LongText,
    NestedRecords,
    PatternText,
    ReferenceField,
    ReferenceList,
    ShortText,
    Timestamp,
    Verbatim,
)
from bot.domain.common.references import RecordKind, is_reference, label, parse
from bot.domain.exchange.rules import (
    SuccessorLookup,
    conflict_warning,
    index_by,
    merge_parts,
    merge_record,
    merge_warnings,
    redirect_record,
    rejected_keys,
    sorted_by,
)
from bot.domain.whitepaper import (
    Edition,
    Paper,
    Section,
    contains_marker,
    is_section_key,
)
from bot.domain.whitepaper.comments import ANSWER_LIMIT, COMMENT_LIMIT, NOTE_LIMIT
from bot.domain.whitepaper.sections import (
    CONTAINS_MARKER,
    REASON_LIMIT,
    TITLE_LIMIT,
    initial_state,
)
from bot.domain.whitepaper.states import (
    CommentKind,
    CommentState,
    ConflictState,
    MergeOutcome,
)

# Comments generated from an edited draft have the prefix "edit:". No other colon is
# allowed: the keys of cluster positions contain database ids, which are not portable.
_COMMENT_KEY = PatternText(rf"(edit:)?{KEY.pattern}", KEY.error)
_PRINTED = (RecordKind.PRACTICE, RecordKind.RECOMMENDATION)


@dataclass(frozen=True, slots=True, kw_only=True)
class SectionRevisionRecord:
    """A revision of a section; the section itself holds the newest ``body``."""

    revision: Annotated[int, REVISION]
    body: Annotated[str | None, Verbatim(), JsonKey("body_md")] = None
    author: Annotated[str | None, PERSON] = None
    reason: Annotated[str, LongText(REASON_LIMIT)] = ""
    at: Annotated[datetime, Timestamp(), DbColumn("created_at")]


@dataclass(frozen=True, slots=True, kw_only=True)
class WindowRecord:
    """A comment period for some sections, or for all if none are listed."""

    key: Annotated[str, KEY, JsonKey("id"), DbColumn("nonce")]
    sections: Annotated[tuple[str, ...], ReferenceList("section")] = ()
    note: Annotated[str, LongText(NOTE_LIMIT)] = ""
    opened_at: Annotated[datetime, Timestamp()]
    closes_at: Annotated[datetime, Timestamp()]
    opened_by: Annotated[str | None, PERSON] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CommentRecord:
    """A comment, or a cluster's position, which has no ``key`` (one per period)."""

    key: Annotated[str, _COMMENT_KEY, JsonKey("id"), DbColumn("nonce")] = ""
    section: Annotated[str, ReferenceField("section")]
    window: Annotated[str | None, ReferenceField("window")] = None
    kind: Annotated[CommentKind, EnumField(CommentKind)] = CommentKind.COMMENT
    person: Annotated[str | None, PERSON] = None
    cluster: Annotated[str | None, CLUSTER] = None
    text: Annotated[str, LongText(COMMENT_LIMIT, blank=True)]
    proposal: Annotated[str, LongText(COMMENT_LIMIT)] = ""
    consolidates: Annotated[tuple[str, ...], ReferenceList("comment")] = ()
    is_late: Annotated[bool, Flag(), JsonKey("late")] = False
    state: Annotated[CommentState, EnumField(CommentState)] = CommentState.OPEN
    answer: Annotated[str, LongText(ANSWER_LIMIT)] = ""
    answered_by: Annotated[str | None, PERSON] = None
    said_at: Annotated[datetime, Timestamp(), DbColumn("created_at")]

    @property
    def name(self) -> str:
        """The comment's key or, for a position, its section, cluster and period."""
        return self.key or f"position {self.section} {self.cluster} {self.window}"


@dataclass(frozen=True, slots=True, kw_only=True)
class ConflictRecord:
    """A conflict between a section and an edited draft, and its resolution."""

    section: Annotated[str, ShortText(TITLE_LIMIT, blank=True), DbColumn("section_key")]
    title: Annotated[str, ShortText(TITLE_LIMIT, blank=True)]
    fate: Annotated[MergeOutcome, EnumField(MergeOutcome)]
    base: Annotated[str, Verbatim()] = ""
    current: Annotated[str, Verbatim()] = ""
    edited: Annotated[str, Verbatim()] = ""
    revision: Annotated[int, REVISION]
    state: Annotated[ConflictState, EnumField(ConflictState)] = ConflictState.OPEN
    settled_by: Annotated[str | None, PERSON] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportRecord:
    """An imported edited draft and its conflicts."""

    sha256: Annotated[str, ShortText(64, blank=True)]
    file: Annotated[str, ShortText(1000, blank=True), DbColumn("name")]
    brought_by: Annotated[str | None, PERSON, DbColumn("person_id")] = None
    conflicts: Annotated[
        tuple[ConflictRecord, ...], NestedRecords(ConflictRecord, by="section")
    ] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class SectionRecord(Section):
    """A section with its revisions, oldest first."""

    texts: Annotated[
        tuple[SectionRevisionRecord, ...],
        NestedRecords(
            SectionRevisionRecord, by="revision", says="Revision {} appears twice."
        ),
        JsonKey("revisions"),
    ] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class PaperRecord(Paper):
    """The white paper with its editions and comments."""

    sections: Annotated[
        tuple[SectionRecord, ...], NestedRecords(SectionRecord, by="key")
    ] = ()
    editions: Annotated[tuple[Edition, ...], NestedRecords(Edition, by="version")] = ()
    windows: Annotated[
        tuple[WindowRecord, ...],
        NestedRecords(WindowRecord, by="key"),
        JsonKey("comment_windows"),
    ] = ()
    comments: Annotated[
        tuple[CommentRecord, ...], NestedRecords(CommentRecord, by="key")
    ] = ()
    imports: Annotated[
        tuple[ImportRecord, ...], NestedRecords(ImportRecord), JsonKey("edited_drafts")
    ] = ()


field_order(
    Paper,
    "id? title subtitle contact? accent? language licence status version "
    "automatic_text? order? left_out? sections",
)
field_order(
    Section,
    "key title mode owner locked? revision? state removed? due? template? body_md?",
    position=0,
)
field_order(Edition, "version as_of sha256 fingerprint summary markdown")
require_date_order(WindowRecord, "opened_at", "closes_at")


@validate_record.register
def _validate_revision(
    revision: SectionRevisionRecord, reader: ObjectReader
) -> SectionRevisionRecord:
    if revision.body and contains_marker(revision.body):
        reader.add_errors({"body_md": CONTAINS_MARKER})
    return revision


@validate_record.register
def _validate_comment(comment: CommentRecord, reader: ObjectReader) -> CommentRecord:
    is_position = comment.kind is CommentKind.POSITION
    if is_position == bool(comment.key):
        reason = (
            "A position must not have an id." if is_position else "This is missing."
        )
        reader.add_errors({"id": reason})
    return comment


@validate_record.register
def _validate_section(section: SectionRecord, reader: ObjectReader) -> SectionRecord:
    if section.key and not is_section_key(section.key):
        reader.add_errors({"key": "Use letters, digits, dots, dashes and underscores."})
    if section.body and contains_marker(section.body):
        reader.add_errors({"body_md": CONTAINS_MARKER})
    newest = section.revision
    for index, text in enumerate(section.texts):
        is_newest = text.revision == newest
        path = f"revisions[{index}]"
        if text.revision > newest:
            reader.add_error(f"{path}.revision", f"The latest revision is {newest}.")
        elif (text.body is None) != is_newest:
            reason = (
                "Leave this out: the section holds the latest text."
                if is_newest
                else "This is missing."
            )
            reader.add_error(f"{path}.body_md", reason)
        elif is_newest and section.body is None:
            reader.add_error("body_md", "This is missing.")
    warn_unknown(reader, SectionRecord, section.title)
    state = section.state if reader.has("state") else initial_state(section.body)
    return replace(section, state=state, texts=sorted_by(section.texts, "revision"))


@customise_export.register
def _serialise_section(section: Section, data: Json) -> Json:
    if section.state is initial_state(section.body):
        data.pop("state", None)
    return data


@validate_record.register
def _validate_paper(paper: PaperRecord, reader: ObjectReader) -> PaperRecord:
    numbered = enumerate(paper.sections, start=1)
    sections = tuple(
        replace(section, position=position) for position, section in numbered
    )
    return replace(
        paper,
        sections=sections,
        order=_known_records(reader, "order", paper.order),
        left_out=_known_records(reader, "left_out", paper.left_out),
    )


def _known_records(
    reader: ObjectReader, name: str, texts: Iterable[str]
) -> tuple[str, ...]:
    """Return the references to records in the file or the group, once each.

    Any other would apply to the record that gets its number later.
    """
    refs = []
    for text in texts:
        kind = next((kind for kind in _PRINTED if is_reference(text, kind)), None)
        if kind is None:
            reader.add_errors({name: "Use references such as P-3 and R-2."})
            continue
        number = parse(text, kind)
        ref = label(kind, number)
        if number in reader.context.known[kind].values():
            refs.append(ref)
        else:
            warning = f"White paper: there's no {ref}, so it was ignored in {name}."
            reader.context.warnings.append(warning)
    return tuple(dict.fromkeys(refs))


@merge_record.register
def _merge_paper(new: PaperRecord, old: PaperRecord) -> PaperRecord:
    """Merge an imported paper into the stored one.

    Existing editions and comments are unchanged, except that an open comment can be
    answered.
    """
    stored = index_by(old.sections, "key")
    imported = {
        s.key: _merge_section(s, stored[s.key]) if s.key in stored else s
        for s in new.sections
    }
    remaining = (section for section in old.sections if section.key not in imported)
    imported_comments = index_by(new.comments, "name")
    comments = [
        _merge_comment(imported_comments[key], comment)
        if key in imported_comments
        else comment
        for key, comment in index_by(old.comments, "name").items()
    ]
    return replace(
        new,
        id=old.id,
        contact=new.contact or old.contact,
        accent=new.accent or old.accent,
        order=new.order or old.order,
        left_out=new.left_out or old.left_out,
        automatic_text=old.automatic_text or new.automatic_text,
        sections=(*imported.values(), *remaining),
        editions=merge_parts(new.editions, old.editions, "version"),
        windows=merge_parts(new.windows, old.windows, "key"),
        comments=merge_parts(new.comments, comments, "name"),
        imports=merge_parts(new.imports, old.imports, "sha256"),
    )


def _merge_comment(new: CommentRecord, old: CommentRecord) -> CommentRecord:
    if old.state is not CommentState.OPEN:
        return old
    return replace(old, state=new.state, answer=new.answer, answered_by=new.answered_by)


def _is_edited_since(new: Section, old: Section) -> bool:
    """Return whether the section was edited after the file was exported."""
    differs = new.body is not None and new.body != old.body
    return differs and old.revision > new.revision


def _merge_section(new: SectionRecord, old: SectionRecord) -> SectionRecord:
    is_kept = _is_edited_since(new, old)
    body = old.body if new.body is None or is_kept else new.body
    state = new.state
    if body == old.body and (is_kept or state is initial_state(new.body)):
        state = old.state  # a file without a state leaves the stored one unchanged
    revision, texts = _merge_revisions(new, old, body)
    return replace(new, body=body, revision=revision, state=state, texts=texts)


def _merge_revisions(
    new: SectionRecord, old: SectionRecord, body: str | None
) -> tuple[int, tuple[SectionRevisionRecord, ...]]:
    """Return a section's latest revision number and its merged history.

    ``body`` is the text after the import. A history that continues the stored one is
    imported in full. From a divergent history only the latest text is imported, with no
    author, because it may have been edited in the file.
    """
    imported = _by_number(new)
    stored = _by_number(old)
    is_same = _histories_match(new, old)
    revisions = {**imported, **stored} if is_same else {**stored}
    revision = old.revision
    if body is not None and body != old.body:
        has_stored_body = _bodies(new).get(old.revision) == old.body
        continues = is_same and has_stored_body and new.revision > old.revision
        revision = old.revision + 1
        if new.revision not in stored:
            revisions.pop(new.revision, None)
        if continues or old.body is None:
            revision = max(revision, new.revision)
            if newest := imported.get(new.revision):
                revisions[revision] = replace(newest, revision=revision)
    return revision, tuple(
        replace(revisions[number], body=None)
        if number == revision
        else revisions[number]
        for number in sorted(revisions)
        if number <= revision
    )


def _histories_match(new: SectionRecord, old: SectionRecord) -> bool:
    """Return whether the older revisions in the file match the stored ones."""
    imported = _bodies(new)
    stored = _bodies(old)
    newest = min(new.revision, old.revision)
    both = imported.keys() & stored.keys()
    return all(imported[number] == stored[number] for number in both if number < newest)


def _bodies(section: SectionRecord) -> Mapping[int, str | None]:
    bodies = {number: text.body for number, text in _by_number(section).items()}
    return bodies if section.body is None else bodies | {section.revision: section.body}


def _by_number(section: SectionRecord) -> Mapping[int, SectionRevisionRecord]:
    """Return revisions by number, with the section's body filled into the newest."""
    newest = section.revision
    return {
        text.revision: replace(text, body=section.body)
        if text.revision == newest
        else text
        for text in section.texts
    }


@redirect_record.register
def _redirect_paper(paper: PaperRecord, successor_of: SuccessorLookup) -> PaperRecord:
    sections = (replace(s, owner=successor_of(s.owner)) for s in paper.sections)
    return replace(paper, sections=tuple(sections))


@merge_warnings.register
def _paper_warnings(new: PaperRecord, old: PaperRecord, _name: str) -> Iterator[str]:
    stored = index_by(old.sections, "key")
    pairs = [(s, stored[s.key]) for s in new.sections if s.key in stored]
    for section, existing in pairs:
        if _is_edited_since(section, existing):
            title = existing.title
            yield (
                f"{title} has been edited since the export, so the text in the file "
                "wasn't imported."
            )
    editions = {edition.version: replace(edition, id=0) for edition in old.editions}
    for edition in new.editions:
        if editions.get(edition.version, edition) != edition:
            yield (
                f"Edition {edition.version} differs from the one in the file, which "
                "wasn't imported."
            )
    for section, existing in pairs:
        if not _histories_match(section, existing):
            yield conflict_warning(f"The history of {existing.title}")
    merged = _merge_paper(new, old)
    for name in rejected_keys(new.windows, merged.windows, "key"):
        yield conflict_warning(f"Comment period {name}")
    for name in rejected_keys(new.comments, merged.comments, "name"):
        is_position = " " in str(name)
        yield conflict_warning(f"The {name}" if is_position else f"Comment {name}")
