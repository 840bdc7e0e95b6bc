"""Plans the import of an edited draft, without changing anything.

Pure: the same file, edition and sections give the same plan. The edition's text is the
common ancestor of the file's text and the stored text.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from itertools import groupby
from typing import NamedTuple, Self

from bot.domain.common.diff import changed_ranges, equal_ranges, merge
from bot.domain.recommendations.amendments import ChangeKind
from bot.domain.whitepaper.corrections.passages import DraftBlock, edited_passages
from bot.domain.whitepaper.markers import (
    EditedDraft,
    OutsideText,
    Region,
    import_error,
    short_sha,
    split_regions,
)
from bot.domain.whitepaper.models import TITLE_PAGE, Edition, Section
from bot.domain.whitepaper.numbering import restore_omitted

UNPLACED = "unplaced"
# Keeps unplaced text at the end of a draft apart from the record printed above it.
UNPLACED_MARK = "<!-- unplaced -->"
_HEADING = re.compile(r"#{1,6}(?= )")
_ANCHOR = re.compile(r"\{#(?P<id>[A-Za-z0-9_-]+)\}")
_SECTION = "sec-"
_BLANK = re.compile(r"\n(?:[ \t]*\n)+")
_ITALIC = re.compile(r"\*[^\s*].*\*", re.DOTALL)
_EMPHASIS = re.compile(r"(?<![\\*])\*(?!\*)")
_SPACE_AT_END = re.compile(r"[ \t]$", re.MULTILINE)


class MergeOutcome(StrEnum):
    """The outcome of importing an edited section.

    ``changed``: it replaces the text. ``merged``: it is merged with concurrent edits.
    ``conflict``: others changed the same lines. ``locked`` and ``gone``: the section
    accepts no text. In the last three cases both versions are kept.
    """

    CHANGED = "changed"
    MERGED = "merged"
    CONFLICT = "conflict"
    LOCKED = "locked"
    GONE = "gone"

    @property
    def is_clean(self) -> bool:
        """Whether the text can be imported without a user's decision."""
        return self in {MergeOutcome.CHANGED, MergeOutcome.MERGED}


@dataclass(frozen=True, slots=True, kw_only=True)
class BodyEdit:
    """An edited section: ``base`` as exported, ``current`` as stored, ``edited``.

    ``fate`` is the merge outcome, ``result`` the text after the import, and
    ``revision`` that of ``current``. ``chapter`` is its heading in a paper written
    outside Convenor. ``is_new`` means the outline has no such section yet.
    """

    key: str
    title: str
    fate: MergeOutcome
    base: str
    current: str
    edited: str
    result: str
    revision: int
    chapter: str = ""
    is_new: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordEdit:
    """The edited ``fields`` of a practice, a recommendation or the group's purpose.

    If the editor must say whether a recommendation's substance has changed,
    ``suggested_kind`` is the likely answer. With ``needs_approval``, a practice's new
    text is printed only once someone has accepted it.
    """

    anchor: str
    title: str
    fields: tuple[BodyEdit, ...]
    suggested_kind: ChangeKind | None = None
    needs_approval: bool = False

    @property
    def has_clean_edits(self) -> bool:
        """Whether any field can be saved without a user's decision."""
        return any(field.fate.is_clean for field in self.fields)


@dataclass(frozen=True, slots=True, kw_only=True)
class GeneratedEdit:
    """An edit to generated text, or a suggestion: reported but not imported.

    ``anchor`` is the id of the heading above it, such as ``p-7`` or
    ``sec-methodology``, and determines what to edit instead. ``section`` is its
    section's key. Word files have authors instead of line numbers: ``by`` made the
    tracked change or wrote the comment ``said``, in any part of the paper.

    With ``is_passage``, the texts are all that is printed of the record ``anchor``.
    Planning turns such an edit into a ``RecordEdit``. ``reason`` says why an edit
    to a person's own words is not imported.
    """

    line: int = 0
    before: str = ""
    after: str = ""
    anchor: str = ""
    section: str = TITLE_PAGE
    by: str = ""
    said: str = ""
    is_passage: bool = False
    reason: str = ""

    def past_headings(self, anchors: Iterable[str]) -> Self:
        """Return this location advanced past the headings with these ids."""
        anchor = self.anchor
        section = self.section
        for anchor in anchors:
            if anchor.startswith(_SECTION):
                section = anchor.removeprefix(_SECTION)
        return replace(self, anchor=anchor, section=section)


class LossKind(StrEnum):
    """The kinds of loss, most serious first.

    The value is the preview's text, and is stored with pending imports.
    """

    UNREAD = "Left out, because I couldn't read it"
    HIDDEN = "Hidden text is left out"
    CHART = "Charts are left out (paste them as pictures to keep them)"
    PICTURE = "Pictures are left out unless they are embedded JPEG, PNG, WebP or GIF"
    MANY_PICTURES = "Only 30 new pictures are imported from one file. Left out"
    PICTURE_LINKED = "Pictures that are not in the file become links"
    SHAPE = "Drawn shapes are left out"
    OBJECT = "The content of embedded files is left out"
    CROPPED = "Cropped pictures are shown whole"
    STRUCK = "Struck-out text loses its line"
    DIAGRAM = "SmartArt becomes plain text"
    EQUATION = "Equations become plain text"
    MERGED = "Merged cells are split, with the text in the first cell"
    NESTED = "A table inside a cell or a note becomes lines of text"
    NUMBERING = "These list labels become numbers"
    HEADING_NUMBER = "Headings lose their numbers"
    LONG_TITLE = "Long titles are shortened"
    COMPOSED = "The automatic text will stay until someone writes their own for"
    NO_BASE = (
        "I no longer have the draft that this file was made from, so I may have missed "
        "edits outside the marked sections"
    )
    TITLE = "The paper keeps its own title and subtitle instead of"
    ENDNOTE = "Endnotes become footnotes"
    MARGIN = "Page headers and footers are left out"
    CONTENTS = "The table of contents is replaced by the paper's own"
    HTML = "HTML tags are printed as text"
    METADATA = "The front matter is left out"


class Loss(NamedTuple):
    """An item that is omitted or altered; ``text`` helps to find it in the file."""

    kind: str
    text: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class PaperImportPlan:
    """The changes that an import makes; ``unplaced`` is text outside all regions.

    A paper written outside Convenor may also set ``title`` and ``subtitle``, add
    ``sections`` or make them writable, and change their ``order``.
    """

    version: str
    bodies: tuple[BodyEdit, ...] = ()
    generated: tuple[GeneratedEdit, ...] = ()
    unplaced: str = ""
    losses: tuple[Loss, ...] = ()
    title: str = ""
    subtitle: str = ""
    sections: tuple[Section, ...] = ()
    order: tuple[str, ...] = ()
    records: tuple[RecordEdit, ...] = ()

    @property
    def clean_edits(self) -> tuple[BodyEdit, ...]:
        """The edits to sections that apply cleanly."""
        return tuple(edit for edit in self.bodies if edit.fate.is_clean)

    @property
    def conflicts(self) -> tuple[BodyEdit, ...]:
        """The edits to sections and records that need a user's decision."""
        fields = (field for record in self.records for field in record.fields)
        return tuple(edit for edit in (*self.bodies, *fields) if not edit.fate.is_clean)

    @property
    def unmapped(self) -> tuple[GeneratedEdit, ...]:
        """The edits that belong to no section or field, and are kept as comments."""
        return tuple(edit for edit in self.generated if not edit.by)

    @property
    def changes_nothing(self) -> bool:
        """Whether the import would leave everything as it is."""
        texts = self.bodies or self.records or self.unplaced
        return not (texts or self.title or self.subtitle)


@dataclass(frozen=True, slots=True, kw_only=True)
class _EditorQuirks:
    """Side effects that the user's text editor had on every line."""

    strips: bool
    wraps: bool

    def are_equal(self, before: str, after: str) -> bool:
        """Whether two texts differ only by these side effects."""
        if before == after:
            return True
        if self.wraps:
            return _words(before) == _words(after)
        return self.strips and _stripped(before) == _stripped(after)

    def restore_spaces(self, before: str, after: str) -> str:
        """Restore the trailing spaces of unedited lines.

        Two trailing spaces are a line break in Markdown, so they matter.
        """
        if not self.strips:
            return after
        old = before.split("\n")
        new = after.split("\n")
        stripped = [line.rstrip() for line in old]
        for same in equal_ranges(stripped, new):
            new[same.new_start : same.new_end] = old[same.start : same.end]
        return "\n".join(new)


def plan_import(
    incoming: EditedDraft,
    edition: Edition,
    sections: Sequence[Section],
    *,
    is_exact: bool = True,
    purposes: Collection[str] = (),
) -> PaperImportPlan:
    """Plan the import of a file against the current ``sections``.

    Unless ``is_exact``, the edition only approximates the exported one. An extra
    paragraph may then be an old record, so it is reported rather than imported.
    ``purposes`` are the texts that the group's purpose has had.

    Raises:
        ImportRejectedError: The file's regions do not match the edition's.
    """
    parts = split_regions(edition.markdown)
    regions = [part for part in parts if isinstance(part, Region)]
    texts = [part for part in parts if isinstance(part, str)]
    _require_same_regions(incoming, regions)
    incoming = _with_prompts_answered(incoming, regions, texts)
    quirks = _detect_quirks(incoming, edition.markdown, texts)
    by_key = {section.key: section for section in sections}
    pairs = zip(incoming.bodies, regions, strict=True)
    edits = [
        _body_edit(
            region, quirks.restore_spaces(region.body, body.body), by_key.get(body.key)
        )
        for body, region in pairs
        if not quirks.are_equal(region.body, body.body)
    ]
    generated = []
    added = []
    unplaced_text = (by_key[UNPLACED].body or "") if UNPLACED in by_key else ""
    known_purposes = purposes if is_exact else None
    for change in _edits_outside_regions(incoming.texts, texts, quirks, known_purposes):
        if isinstance(change, GeneratedEdit):
            generated.append(change)
        elif not is_exact:
            generated.append(GeneratedEdit(line=change.line, after=change.text))
        elif change.text not in unplaced_text:
            added.append(change.text)
    # An empty section always shows its default text.
    with_default = {region.key for region in regions if region.has_default_text}
    emptied = [
        edit for edit in edits if edit.key in with_default and not edit.edited.strip()
    ]
    losses = [Loss(LossKind.COMPOSED, edit.title) for edit in emptied]
    return PaperImportPlan(
        version=edition.version,
        bodies=tuple(
            edit
            for edit in edits
            if edit.edited != edit.current and edit not in emptied
        ),
        losses=(*losses, *([] if is_exact else [Loss(LossKind.NO_BASE)])),
        generated=tuple(generated),
        unplaced="\n\n".join(added),
    )


def is_prompt(block: str) -> bool:
    """Whether a paragraph is the prompt that precedes an empty region."""
    return block.startswith("*To be written") and block.endswith("*")


def without_prompt(text: str, prompt: str) -> str:
    """Return what was typed over or beside a prompt, without the prompt's italics."""
    blocks = []
    for block in text.replace(prompt, "").split("\n\n"):
        is_italic = _ITALIC.fullmatch(block)
        plain = _EMPHASIS.sub("", block) if is_italic else block
        blocks.append(
            plain.replace(prompt.strip("*"), "").strip() if is_italic else plain
        )
    return "\n\n".join(filter(str.strip, blocks)).strip()


def _with_prompts_answered(
    incoming: EditedDraft, regions: Sequence[Region], exported: Sequence[str]
) -> EditedDraft:
    """Move text typed in place of a prompt into the prompt's region."""
    texts = [*incoming.texts]
    bodies = [*incoming.bodies]
    for at, region in enumerate(regions):
        prompt = exported[at].rstrip().rpartition("\n")[2]
        anchor = f"{{#{_SECTION}{region.key}}}"
        above, separator, below = texts[at].text.partition(anchor)
        if separator and is_prompt(prompt) and below.split() != prompt.split():
            answers = [without_prompt(below.strip(), prompt), bodies[at].body]
            bodies[at] = replace(bodies[at], body="\n\n".join(filter(None, answers)))
            texts[at] = OutsideText(
                texts[at].line, f"{above}{separator}\n\n{prompt}\n\n"
            )
    return replace(incoming, texts=tuple(texts), bodies=tuple(bodies))


def _require_same_regions(incoming: EditedDraft, regions: Sequence[Region]) -> None:
    expected = {region.key: region for region in regions}
    problems = list(_marker_problems(incoming, expected))
    present = {body.key for body in incoming.bodies}
    before = "at the start"
    for region in regions:
        if region.key not in present:
            problems.append(
                f"The section {region.key} is missing. It should be {before}."
            )
        before = f"after the section {region.key}"
    if not problems and [body.key for body in incoming.bodies] != list(expected):
        problems.append(
            "The sections have been reordered. Please keep the original order in the "
            "file, and use /whitepaper outline to move them."
        )
    if problems:
        raise import_error(*problems)


def _marker_problems(
    incoming: EditedDraft, expected: Mapping[str, Region]
) -> Iterator[str]:
    for body in incoming.bodies:
        region = expected.get(body.key)
        if region is None:
            yield (
                f"Line {body.line}: edition {incoming.version} has no section "
                f"{body.key}."
            )
        elif (body.revision, body.sha) != (region.revision, region.sha):
            yield (
                f"Line {body.line}: the rev or sha value in the marker for {body.key} "
                "has been changed."
            )


def _detect_quirks(
    incoming: EditedDraft, markdown: str, texts: Sequence[str]
) -> _EditorQuirks:
    """Infer the text editor's side effects from the generated parts."""
    edited = [text.text for text in incoming.texts]
    everything = [*edited, *(body.body for body in incoming.bodies)]
    had_spaces = _SPACE_AT_END.search(markdown) is not None
    has_spaces = any(_SPACE_AT_END.search(text) for text in everything)
    return _EditorQuirks(
        strips=had_spaces and not has_spaces,
        wraps=any(
            _stripped(before) != _stripped(after) and _words(before) == _words(after)
            for before, after in zip(texts, edited, strict=True)
        ),
    )


def _stripped(text: str) -> str:
    return "\n".join(line.rstrip() for line in text.strip("\n").split("\n"))


def _words(text: str) -> list[list[str]]:
    """Return the words of each paragraph, to compare regardless of line wrapping."""
    return [block.split() for block in _BLANK.split(text.strip())]


def _body_edit(region: Region, edited: str, section: Section | None) -> BodyEdit:
    current = (section.body or "") if section else region.body
    edited = restore_omitted(edited, printed=region.body, stored=current)
    # The draft may show more than is stored: a default text, or live key messages.
    is_default = region.has_default_text and not current.strip()
    if is_default or short_sha(current) == region.sha:
        current = region.body
    merged = merge(region.body, current, edited)
    outcome = _merge_outcome(region.body, current, merged, section)
    return BodyEdit(
        key=region.key,
        title=section.title if section else region.key,
        fate=outcome,
        base=region.body,
        current=current,
        edited=edited,
        result=merged if outcome.is_clean and merged is not None else current,
        revision=section.revision if section else 0,
    )


def _merge_outcome(
    base: str, current: str, merged: str | None, section: Section | None
) -> MergeOutcome:
    if section is None or not section.is_protected:
        return MergeOutcome.GONE
    if section.locked:
        return MergeOutcome.LOCKED
    if merged is None:
        return MergeOutcome.CONFLICT
    return MergeOutcome.CHANGED if current == base else MergeOutcome.MERGED


def _blocks(text: str, line: int) -> list[OutsideText]:
    """Split a text into blocks at blank lines."""
    blocks = []
    for is_text, group in groupby(text.split("\n"), lambda row: bool(row.strip())):
        lines = [*group]
        blocks += [OutsideText(line, "\n".join(lines))] if is_text else []
        line += len(lines)
    return blocks


def _edits_outside_regions(
    edited: Sequence[OutsideText],
    before: Sequence[str],
    quirks: _EditorQuirks,
    purposes: Collection[str] | None,
) -> Iterator[GeneratedEdit | OutsideText]:
    """Yield the edits and added blocks outside the editable regions.

    Without ``purposes``, the passages of records are treated like any other text.
    """
    location = GeneratedEdit()
    for text, exported in zip(edited, before, strict=True):
        main, _, unplaced = text.text.partition(UNPLACED_MARK)
        if not quirks.are_equal(exported, main):
            old = _blocks(exported, 1)
            new = _blocks(quirks.restore_spaces(exported, main), text.line)
            if purposes is not None:
                passages, new = _split_off_passages(old, new, location, purposes)
                yield from passages
            yield from _changes(old, new, location)
        yield from _blocks(unplaced, text.line)
        location = location.past_headings(_ANCHOR.findall(exported))


def _split_off_passages(
    old: Sequence[OutsideText],
    new: Sequence[OutsideText],
    location: GeneratedEdit,
    purposes: Collection[str],
) -> tuple[list[GeneratedEdit], list[OutsideText]]:
    """Return the edited passages of records, and the text with those edits undone."""
    # A block that was only wrapped differently is not an edit.
    by_words = {tuple(block.text.split()): block.text for block in old}
    new = [
        block._replace(text=by_words.get(tuple(block.text.split()), block.text))
        for block in new
    ]
    edits = []
    rest = list[OutsideText]()
    seen = 0
    new_seen = 0
    blocks = [*map(_draft_block, old)], [*map(_draft_block, new)]
    for anchor, span in edited_passages(*blocks, purposes):
        above = "\n".join(_lines(old[seen : span.start]))
        location = location.past_headings(_ANCHOR.findall(above))
        before = old[span.start : span.end]
        after = new[span.new_start : span.new_end]
        edits.append(
            replace(
                location,
                anchor=anchor,
                line=after[0].line if after else 0,
                before="\n\n".join(block.text for block in before),
                after="\n\n".join(block.text for block in after),
                is_passage=True,
            )
        )
        rest += [*new[new_seen : span.new_start], *before]
        seen = span.start
        new_seen = span.new_end
    return edits, [*rest, *new[new_seen:]]


def _draft_block(block: OutsideText) -> DraftBlock:
    heading = _HEADING.match(block.text)
    if heading is None:
        return DraftBlock(text=block.text)
    anchor = _ANCHOR.search(block.text)
    return DraftBlock(
        text=block.text, level=len(heading[0]), anchor=anchor["id"] if anchor else ""
    )


def _changes(
    old: Sequence[OutsideText], new: Sequence[OutsideText], location: GeneratedEdit
) -> Iterator[GeneratedEdit | OutsideText]:
    words = ([tuple(block.text.split()) for block in blocks] for blocks in (old, new))
    seen = 0
    for start, end, new_start, new_end in changed_ranges(*words):
        if start == end:
            yield from new[new_start:new_end]
            continue
        location = location.past_headings(
            _ANCHOR.findall("\n".join(_lines(old[seen : start + 1])))
        )
        seen = start + 1
        # Trim the unchanged lines at both ends.
        before = _lines(old[start:end])
        after = _lines(new[new_start:new_end])
        for edge in (0, -1):
            while before and after and before[edge] == after[edge]:
                del before[edge], after[edge]
        line = new[min(new_start, len(new) - 1)].line if new else 0
        yield replace(
            location, line=line, before="\n".join(before), after="\n".join(after)
        )


def _lines(blocks: Sequence[OutsideText]) -> list[str]:
    return [line for block in blocks for line in block.text.split("\n")]
