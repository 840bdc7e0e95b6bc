"""Compares a returned file with the draft that its import leads to.

The planner has to guess, and this check does not rely on its guesses: every block of
the file is in some part, so if all parts and their order agree, the two read the same.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cached_property, partial

from bot.domain.common.comparing.diff import pair_paragraphs, similarity
from bot.domain.common.comparing.merging import merge_order, merge_texts, moved_items
from bot.domain.common.folding import letters_only
from bot.domain.common.sentences import split
from bot.domain.whitepaper import DRAFTING, Edition, Snapshot
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.editions import Stamp, editions_before
from bot.domain.whitepaper.former_layout import (
    without_layout_changes,
    without_new_facts,
)
from bot.domain.whitepaper.models import ANALYSIS, SUMMARY
from bot.domain.whitepaper.numbering import references_in
from bot.domain.whitepaper.paper_import.record_fields import FACTS, FieldKey, RecordKey
from bot.domain.whitepaper.paper_import.reimport import (
    UNPLACED,
    BodyEdit,
    Finding,
    GeneratedEdit,
    PaperImportPlan,
    RecordEdit,
)
from bot.domain.whitepaper.states import MergeOutcome
from bot.paper_import.arrangement import PICTURE_MARKUP
from bot.paper_import.footnotes import footnotes_where_cited, without_orphaned_notes
from bot.paper_import.outline import (
    CHAPTER_PREFIX,
    COVER,
    Outline,
    Part,
    PartKind,
    outline_of,
)
from bot.paper_import.overviews import without_new_overviews
from bot.paper_import.paragraphs import MIN_SIMILARITY
from bot.paper_import.records.facts import ORGANISATION
from bot.paper_import.sections import without_prompt
from bot.paper_import.structure import Versions
from templates.whitepaper.documents.analysis import TABLE_HEAD
from templates.whitepaper.documents.customising.template_sources import (
    NO_CUSTOM_TEMPLATES,
    CustomTemplates,
)
from templates.whitepaper.documents.pages import read_front_matter
from templates.whitepaper.documents.plain_text import (
    PICTURE,
    is_citation_line,
    plain_lines,
)
from templates.whitepaper.documents.words import ends_with_place
lazy from templates.whitepaper.documents import paper_markdown

__all__ = ["NO_CUSTOM_TEMPLATES", "CustomTemplates", "differences", "render"]
_MAX_LABEL = 40  # letters
_Lines = Sequence[str]
_UNPLACED = f"{CHAPTER_PREFIX}{UNPLACED}"


def render(
    snapshot: Snapshot, base: Edition, *, today: date, custom: CustomTemplates
) -> Outline:
    """Return the draft of a snapshot, with the number and date that ``base`` has."""
    if snapshot.paper.is_published:
        snapshot = replace(snapshot, paper=replace(snapshot.paper, status=DRAFTING))
    front_matter, _ = read_front_matter(base.markdown)
    stamp = Stamp(
        version=base.version,
        as_of=front_matter.as_of or today,
        history=editions_before(snapshot.editions, base.version),
    )
    write = paper_markdown.markdown_writer(assemble(snapshot, as_of=today), custom)
    return outline_of(write(stamp))


def differences(
    versions: Versions,
    plan: PaperImportPlan,
    *,
    current: Outline,
    following: Outline,
    has_former_layout: bool = False,
) -> list[GeneratedEdit]:
    """Return where the ``following`` draft will differ from the file, and why.

    ``current`` is the draft without the import. What the plan itself lists, such as a
    conflict, is not repeated.
    """
    if not any(part.heading for part in versions.base.parts):
        return []  # single sections, which are no draft
    check = _Check(
        versions=versions,
        current=current,
        following=following,
        has_former_layout=has_former_layout,
        awaiting_approval={r.anchor for r in plan.records if r.needs_approval},
    )
    found = [*check.text_differences(), *check.order_differences()]
    return [*_without_listed(found, plan)]


@dataclass(frozen=True, kw_only=True)
class _Check:
    versions: Versions
    current: Outline
    following: Outline
    has_former_layout: bool
    awaiting_approval: set[str]

    @property
    def _outlines(self) -> tuple[Outline, ...]:
        return self.versions.base, self.versions.file, self.current, self.following

    def text_differences(self) -> Iterator[GeneratedEdit]:
        texts = [_markdown_by_anchor(outline) for outline in self._outlines]
        base, file, current, following = texts
        file = self._without_prompts(file)
        for anchor in file.keys() & base.keys():
            file[anchor] = without_orphaned_notes(file[anchor], before=base[anchor])
        if self.versions.is_excerpt:
            file = base | file
        for anchor in dict.fromkeys([*file, *following, *base]):
            markdown = [
                each.get(anchor, "") for each in (base, file, current, following)
            ]
            if markdown[1] != markdown[-1]:
                if self.has_former_layout:
                    markdown = without_new_facts(markdown)
                markdown = without_layout_changes(without_new_overviews(markdown))
                yield from self._compare(anchor, *_lines_of(markdown))
        for part in self.versions.file.parts:
            is_copy = (
                part.is_record and self.versions.file.by_anchor[part.anchor] is not part
            )
            if not part.anchor or is_copy:
                yield replace(
                    _location(part), after="\n".join(plain_lines(part.markdown))
                )

    def _without_prompts(self, texts: Mapping[str, str]) -> dict[str, str]:
        """Remove the prompts that the editor has typed beside."""
        result = dict(texts)
        for part in self.versions.base.parts:
            text = texts.get(part.anchor, "")
            for block in part.blocks:
                if block.is_prompt and block.text.strip("*") in text:
                    result[part.anchor] = without_prompt(text, block.text)
        return result

    def _located(self, anchor: str) -> GeneratedEdit:
        outlines = (
            self.versions.base,
            self.following,
            self.versions.file,
            self.current,
        )
        parts = [
            each.by_anchor[anchor] for each in outlines if anchor in each.by_anchor
        ]
        in_file = self.versions.file.by_anchor.get(anchor)
        line = in_file.all_blocks[0].position if in_file else 0
        return replace(_location(parts[0]), line=line)

    def _compare(
        self,
        anchor: str,
        base: _Lines,
        file: _Lines,
        current: _Lines,
        following: _Lines,
    ) -> Iterator[GeneratedEdit]:
        if file == following:
            return
        location = self._located(anchor)
        if base and not current and not following and file != base:
            name = anchor.upper() if RecordKey.parse(anchor) else "This part"
            reason = f"{name} is no longer in the paper"
            for before, after in _pairs(base, file):
                yield replace(location, before=before, after=after, reason=reason)
            return
        if self._lists_obstacles(anchor):
            if current != base:
                yield replace(location, finding=Finding.KEPT)
            yield from _ignored_edits(location, base, file, following)
            return
        expected = file
        if current != base:
            # Renumbering shows in the list of references, which is named once.
            if _without_citations(current) != _without_citations(base):
                yield replace(location, finding=Finding.KEPT)
                # An edit that awaits approval is not something that others reversed.
                sent = base if anchor in self.awaiting_approval else file
                kept = self._kept_wording(location, base, sent, following)
                # A line that still reads as in the file is changed by this import.
                yield from (each for each in kept if each.after not in current)
            if _word_changes(base, file) == _word_changes(current, following):
                return
            merged = merge_texts(*("\n".join(text) for text in (base, current, file)))
            expected = [*filter(None, merged.theirs.split("\n"))]
        for finding in _findings(location, current, expected, following):
            yield self._explained(finding, base, file, is_changed=current != base)

    def _lists_obstacles(self, anchor: str) -> bool:
        """Whether a part is the generated analysis, which has its own order."""
        parts = (outline.by_anchor.get(anchor) for outline in self._outlines)
        has_table = (part and TABLE_HEAD in part.markdown for part in parts)
        return anchor == f"{CHAPTER_PREFIX}{ANALYSIS}" and any(has_table)

    def _kept_wording(
        self, location: GeneratedEdit, base: _Lines, file: _Lines, following: _Lines
    ) -> Iterator[GeneratedEdit]:
        """Yield how people's text in a part that has changed will differ."""
        part = self.current.by_anchor.get(location.anchor)
        if part is None or not base or not file:
            return
        if part.is_record or (part.region and not part.region.has_default_text):
            for before, after in _pairs(following, file):
                yield replace(
                    location, finding=Finding.KEPT_WORDING, before=before, after=after
                )

    def _explained(
        self, finding: GeneratedEdit, base: _Lines, file: _Lines, *, is_changed: bool
    ) -> GeneratedEdit:
        """Put a difference down to a change since the draft, if that is its cause."""
        if finding.finding is not Finding.NOT_TAKEN:
            return finding
        own = _own_edit(finding, base=base, file=file) if is_changed else finding
        if own is None or self._outdated.issuperset(own.after.split("\n")):
            return replace(finding, finding=Finding.KEPT)
        printed = set(own.before.splitlines())
        if RecordKey.parse(own.anchor) and not base:
            reason = "This wasn't in your draft, so it's printed as it was last saved"
            return replace(own, reason=reason)
        part = self.current.by_anchor.get(own.anchor)
        is_heading = part and not part.is_record and part.title in printed
        is_retitled = (is_heading or own.anchor == COVER) and not printed.issubset(base)
        is_written = printed <= self._written and not RecordKey.parse(own.anchor)
        if is_changed and (is_retitled or is_written):
            return replace(own, reason="This has been changed since the draft")
        return own

    @cached_property
    def _written(self) -> set[str]:
        return _written_lines(self.current)

    @cached_property
    def _outdated(self) -> set[str]:
        """The draft's written lines that have been reworded or deleted since."""
        return _written_lines(self.versions.base) - self._written

    def order_differences(self) -> Iterator[GeneratedEdit]:
        """Yield the parts that will stand elsewhere than in the file."""
        common = self.versions.file.by_anchor.keys() & self.following.by_anchor.keys()
        base, file, current, following = (
            [*dict.fromkeys(p.anchor for p in outline.parts if p.anchor in common)]
            for outline in self._outlines
        )
        if file == following:
            return
        expected = file
        if moved := moved_items(base, current):
            expected = merge_order(base, current, file)
            for anchor in moved:
                yield replace(self._located(anchor), finding=Finding.KEPT)
        is_rearranged = bool(moved_items(base, file))
        for anchor in moved_items(expected, following):
            if moved and self._has_same_position(anchor):
                continue  # only what stood next to it has been moved
            is_refused = is_rearranged and not (moved and self._is_in_place(anchor))
            yield replace(
                self._located(anchor),
                finding=Finding.NOT_TAKEN if is_refused else Finding.KNOCK_ON,
                place=self._place_of(anchor),
            )

    def _has_same_position(self, anchor: str) -> bool:
        """Whether a part keeps its heading, and its place among those that do too."""
        outlines = (self.versions.file, self.following)
        level = _level_of(self.versions.file.by_anchor[anchor])
        sent, printed = (
            [part.anchor for part in outline.parts if _level_of(part) == level]
            for outline in outlines
        )
        return anchor in printed and anchor not in moved_items(sent, printed)

    def _is_in_place(self, anchor: str) -> bool:
        """Whether the file leaves a record under its heading, or its move is taken."""
        part = self.versions.file.by_anchor[anchor]
        others = (
            self.versions.base.by_anchor.get(anchor),
            self.following.by_anchor[anchor],
        )
        places = {(other.chapter, other.group) for other in others if other}
        return part.is_record and (part.chapter, part.group) in places

    def _place_of(self, anchor: str) -> str:
        """Return the title of the part that another will follow."""
        anchors = [part.anchor for part in self.following.parts]
        at = anchors.index(anchor)
        return _location(self.following.parts[max(at - 1, 0)]).title


def _ignored_edits(
    location: GeneratedEdit, base: _Lines, file: _Lines, following: _Lines
) -> Iterator[GeneratedEdit]:
    """Yield the edits that will not be printed, wherever their sentences end up."""
    old, new, printed = map(_sentences, (base, file, following))
    for before, after in _pairs(base, file):
        lost = [t for t in after.split("\n") if _sentences([t]) - old - printed]
        if lost or (_sentences([before]) - new) & printed:
            kept = [line for line in before.split("\n") if line in following]
            yield replace(location, before="\n".join(kept), after="\n".join(lost))
    moved = moved_items(base, file)
    if moved and moved_items(file, following):
        yield replace(location, before="\n".join(moved), after="\n".join(moved))


def _sentences(lines: _Lines) -> set[str]:
    return {each.removeprefix("• ") for each in split("\n".join(lines))}


def _level_of(part: Part) -> tuple[PartKind, list[str]]:
    """Return a part's kind and the headings above it, which its siblings share."""
    return part.kind, [a for a in (part.chapter, part.group) if a != part.anchor]


def _markdown_by_anchor(outline: Outline) -> dict[str, str]:
    texts = defaultdict[str, list[str]](list)
    for part in outline.parts:
        if part.anchor and not (part.is_record and part.anchor in texts):
            blocks = [block.text for block in part.all_blocks if not block.is_prompt]
            if part.kind is PartKind.PRACTICE:
                blocks = _with_pictures_last(blocks)
            texts[part.anchor] += blocks
    joined = ["\n\n".join(blocks) for blocks in texts.values()]
    return dict(zip(texts, footnotes_where_cited(joined), strict=True))


def _with_pictures_last(blocks: Sequence[str]) -> list[str]:
    """Set a practice's picture apart, since it has a fixed place."""
    text = "\n\n".join(blocks)
    pictures = [match[0] for match in PICTURE_MARKUP.finditer(text)]
    return [PICTURE_MARKUP.sub("", text), *pictures]


def _written_lines(outline: Outline) -> set[str]:
    regions = (part.region for part in outline.parts if part.region)
    return {line for region in regions for line in plain_lines(region.body)}


def _lines_of(texts: Sequence[str]) -> list[list[str]]:
    lines = {text: plain_lines(text) for text in set(texts)}
    return [lines[text] for text in texts]


def _location(part: Part) -> GeneratedEdit:
    return GeneratedEdit(
        anchor=part.anchor,
        section=part.section_key,
        title="Cover" if part.anchor == COVER else part.title,
        finding=Finding.NOT_TAKEN,
    )


def _without_citations(lines: _Lines) -> list[str]:
    return [line for line in lines if not is_citation_line(line)]


def _word_changes(before: _Lines, after: _Lines) -> Mapping[str, int]:
    changes = Counter(word for line in after for word in line.split())
    changes.subtract(word for line in before for word in line.split())
    return {word: count for word, count in changes.items() if count}


def _own_edit(
    finding: GeneratedEdit, *, base: _Lines, file: _Lines
) -> GeneratedEdit | None:
    """Return as much of a difference as is due to the file, and not to someone else."""
    if finding.before == finding.after:
        return finding if moved_items(base, file) else None
    added = Counter(file) - Counter(base)
    deleted = Counter(base) - Counter(file)
    lines = finding.after.splitlines()
    typed = [line for line in lines if line in added or line not in base]
    for line in typed if added else ():
        # An edit to a record that has left the list is merged into its successor.
        own = max(added, key=partial(similarity, line))
        if set(references_in(own)).difference(references_in(finding.after)):
            return replace(finding, before="", after=own)
    if typed or any(line in deleted for line in finding.before.splitlines()):
        return replace(finding, after="\n".join(typed))
    return None


def _pairs(old: _Lines, new: _Lines) -> Iterator[tuple[str, str]]:
    for start, end, new_start, new_end in pair_paragraphs(old, new):
        yield "\n".join(old[start:end]), "\n".join(new[new_start:new_end])


def _findings(
    location: GeneratedEdit, current: _Lines, expected: _Lines, following: _Lines
) -> Iterator[GeneratedEdit]:
    """Yield each difference: an edit that did not arrive, or the effect of one."""
    added = set(Counter(expected) - Counter(current))
    deleted = set(Counter(current) - Counter(expected))
    missing = Counter(expected) - Counter(following)
    extra = Counter(following) - Counter(expected)
    # Lists such as the key messages follow the order of the records.
    moving = Finding.NOT_TAKEN if moved_items(current, expected) else Finding.KNOCK_ON
    for printed, typed in _pairs(following, expected):
        printed_lines = printed.split("\n") if printed else []
        typed_lines = typed.split("\n") if typed else []
        if moved := [line for line in typed_lines if line not in missing]:
            text = "\n".join(moved)
            yield replace(location, before=text, after=text, finding=moving)
        before = [line for line in printed_lines if line in extra]
        after = [line for line in typed_lines if line in missing]
        is_edit = not (added.isdisjoint(after) and deleted.isdisjoint(before))
        if before or after:
            yield replace(
                location,
                before="\n".join(before),
                after="\n".join(after),
                finding=Finding.NOT_TAKEN if is_edit else Finding.KNOCK_ON,
            )


def _without_listed(
    findings: Iterable[GeneratedEdit], plan: PaperImportPlan
) -> Iterator[GeneratedEdit]:
    """Omit what the plan lists itself, and mark what was saved in another form."""
    fields = [field for record in plan.records for field in record.fields]
    waiting = [f for r in plan.records if r.needs_approval for f in r.fields]
    held = [_changed_lines(edit) for edit in (*plan.conflicts, *waiting)]
    held_added = {line for added, _ in held for line in added}
    held_deleted = {line for _, deleted in held for line in deleted}
    saved = {r.anchor: _saved_lines(r) for r in plan.records if r.has_clean_edits}
    unplaced = set(plain_lines(plan.unplaced))
    merged = _merged_lines(plan)
    recounted = _edited_automatic_lines(plan)
    for finding in dict.fromkeys(findings):
        lines = finding.after.split("\n")
        is_held = finding.reason and finding.after in held_added
        is_listed = finding.anchor == _UNPLACED or is_held
        if is_listed and finding.finding is Finding.KNOCK_ON:
            continue
        if finding.finding is Finding.KNOCK_ON and finding.reason:
            yield finding
        elif finding.finding is not Finding.KEPT_WORDING and _is_merged(
            finding, merged
        ):
            yield replace(finding, finding=Finding.KEPT, reason="")
        elif finding.finding is not Finding.NOT_TAKEN or finding.place:
            yield finding
        elif finding.after and unplaced.issuperset(lines):
            continue
        elif finding.reason and finding.anchor in saved:
            yield replace(finding, finding=Finding.KEPT)
        elif (
            finding.before in recounted
            or (finding.before and finding.after in recounted)
            or _is_restyled(finding, fields)
            or _is_place_implied(finding, fields)
            or _is_relabelled(finding, saved)
        ):
            yield replace(finding, finding=Finding.KNOCK_ON)
        elif not (
            _is_among(finding.after, held_added)
            if finding.after
            else _is_among(finding.before, held_deleted)
        ):
            yield finding


def _edited_automatic_lines(plan: PaperImportPlan) -> set[str]:
    """Return the lines that are saved with the editor's words and today's figures."""
    lines = set[str]()
    for edit in plan.clean_edits:
        if edit.was_automatic or edit.key in {SUMMARY, ANALYSIS}:
            lines |= set(plain_lines(edit.result)) - set(plain_lines(edit.current))
    return lines


def _merged_lines(plan: PaperImportPlan) -> set[str]:
    """Return the lines that the preview shows as merged with other people's changes."""
    lines = set[str]()
    for edit in plan.bodies:
        if edit.fate in {MergeOutcome.MERGED, MergeOutcome.CONFLICT}:
            lines |= set(plain_lines(edit.result)) ^ set(plain_lines(edit.current))
    return lines


def _is_merged(finding: GeneratedEdit, merged: set[str]) -> bool:
    """Whether a difference is in paragraphs that were merged, perhaps elsewhere."""
    text = finding.after or finding.before
    if not text or RecordKey.parse(finding.anchor):
        return False
    return all(
        any(similarity(line, other) >= MIN_SIMILARITY for other in merged)
        for line in set(text.split("\n")) - merged
    )


def _changed_lines(edit: BodyEdit) -> tuple[set[str], set[str]]:
    """Return the lines that only the file's version has, and only the stored one."""
    key = FieldKey.parse(edit.key)
    current, edited = (
        {" ".join(line.split()) for line in key.field.readable(text).split("\n")}
        if key
        else set(plain_lines(text))
        for text in (edit.current, edit.edited)
    )
    return edited - current - {""}, current - edited - {""}


def _saved_lines(record: RecordEdit) -> set[str]:
    """Return the letters of each line that a record's texts gain."""
    lines = set[str]()
    for edit in record.fields if not record.needs_approval else ():
        key = FieldKey.parse(edit.key)
        if edit.is_saved and key and key.name not in FACTS:
            new = set(plain_lines(edit.result)) - set(plain_lines(edit.current))
            lines.update(map(letters_only, new))
    return lines - {""}


def _is_relabelled(finding: GeneratedEdit, saved: Mapping[str, set[str]]) -> bool:
    """Whether typed lines were saved, and only their label, number or place differs."""

    def is_saved(typed: str) -> bool:
        return any(
            line in typed and len(typed) - len(line) <= _MAX_LABEL
            for line in saved.get(finding.anchor, ())
        )

    if " · " in finding.before:  # the key facts, whose place may be unreadable
        return False
    is_bare_label = finding.after and finding.before.startswith(f"{finding.after} ")
    text = finding.before if is_bare_label else finding.after
    return all(is_saved(letters_only(line)) for line in text.split("\n"))


def _is_place_implied(finding: GeneratedEdit, fields: Sequence[BodyEdit]) -> bool:
    """Whether the key facts differ only in a place that the organisation names."""
    differing = set(finding.before.split(" · ")) ^ set(finding.after.split(" · "))
    record = RecordKey.parse(finding.anchor)
    if record is None or len(differing) != 1:
        return False
    (place,) = differing
    key = str(FieldKey(record, ORGANISATION))
    return any(
        ends_with_place(edit.base, place) != ends_with_place(edit.result, place)
        for edit in fields
        if edit.key == key
    )


def _is_among(text: str, lines: set[str]) -> bool:
    """Whether a text has only these lines, each perhaps with its label."""
    return all(any(line in own for line in lines) for own in text.split("\n"))


def _is_restyled(finding: GeneratedEdit, fields: Sequence[BodyEdit]) -> bool:
    """Whether a fact or picture was saved, and is only printed in the paper's style."""
    if finding.before.startswith(PICTURE) and finding.after == f"{PICTURE}]":
        return True
    typed = finding.after
    for edit in fields:
        key = FieldKey.parse(edit.key)
        is_fact = key and key.record.anchor == finding.anchor and key.name in FACTS
        if is_fact and edit.fate.is_clean and edit.edited:
            typed = typed.replace(edit.edited, edit.result)
    return typed != finding.after and typed.rstrip(".") == finding.before.rstrip(".")
