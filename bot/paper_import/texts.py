"""Assigns the text of a file's parts to sections, records or the unplaced text."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date

from bot.domain.group.clusters import Theme
from bot.domain.practices.content import LABELS
from bot.domain.whitepaper import Section, SectionMode
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.automatic_text.quotations import Quotation
from bot.domain.whitepaper.markup.markers import Region
from bot.domain.whitepaper.models import ANALYSIS, TITLE_PAGE, opening_key
from bot.domain.whitepaper.paper_import.record_fields import PURPOSE
from bot.domain.whitepaper.paper_import.reimport import (
    UNPLACED,
    GeneratedEdit,
    Loss,
    LossKind,
    PaperImportPlan,
)
from bot.paper_import import sections as section_texts
from bot.paper_import import structure
from bot.paper_import.analysis import PrintedAnalysis
from bot.paper_import.automatic_text import (
    with_current_facts,
    with_current_summary,
)
from bot.paper_import.markdown_files import (
    MarkdownFile,
)
from bot.paper_import.outline import (
    COVER,
    Block,
    Outline,
    Part,
    PartKind,
    joined,
)
from bot.paper_import.sections import SectionText
from bot.paper_import.structure import Versions
from templates.whitepaper.documents.analysis import default_text

_DIFFICULTIES = f"**{LABELS['difficulties']}.**"


@dataclass(kw_only=True)
class TextPlanner:
    """Plans the edits to texts; ``written`` then has each section's, by anchor."""

    versions: Versions
    file: MarkdownFile
    chapters: Sequence[Section]
    themes: Sequence[Theme]
    purpose: Sequence[Block]
    is_exact: bool
    version: str = ""
    printed_analysis: str = ""
    written: dict[str, SectionText] = field(default_factory=dict)
    _passages: list[GeneratedEdit] = field(default_factory=list)
    _unplaced: list[str] = field(default_factory=list)
    _opened: list[Section] = field(default_factory=list)

    def plan(self) -> PaperImportPlan:
        """Return the plan for the texts alone."""
        sections = self._sections()
        moved = self._moved_automatic_text()
        found = {}
        for part in self._joined_parts():
            original = self.versions.base.by_anchor.get(part.anchor)
            if part.is_record:
                self._read_record(part, original)
            elif text := self._read_text(part, original, sections, moved):
                found[part.anchor] = text
        found.update(self._missing_texts(sections))
        texts = section_texts.with_own_footnotes([*found.values()])
        self.written = dict(zip(found, texts, strict=True))
        seen = {text.region.key for text in texts}
        unseen = (s for s in sections.values() if s.has_words and s.key not in seen)
        texts += map(section_texts.unseen_text, unseen)
        texts = [self._analysis(t) if t.region.key == ANALYSIS else t for t in texts]
        texts = with_current_facts(texts, self._passages, self.versions.shortened)
        snapshot = self.versions.snapshot
        texts = [with_current_summary(t, snapshot, self.version) for t in texts]
        # An empty section always shows its default text, and the check says so.
        texts = [t for t in texts if t.edited.strip() or not t.region.has_default_text]
        stored = sections[UNPLACED].body if UNPLACED in sections else ""
        unplaced = [*self._unplaced, self.file.unplaced]
        return PaperImportPlan(
            version="",
            bodies=tuple(section_texts.body_edits(texts)),
            generated=tuple(self._passages),
            unplaced="\n\n".join(t for t in unplaced if t not in (stored or "")),
            losses=() if self.is_exact else (Loss(LossKind.NO_BASE),),
            sections=(*self.chapters, *self._opened),
        )

    def _analysis(self, text: SectionText) -> SectionText:
        """Keep the editors' own words, and pass corrections on to the practices."""
        is_unedited = text.edited == text.region.body
        has_no_words = text.is_automatic or not text.edited.strip()
        if text.section is None or (is_unedited and has_no_words):
            return text
        paper = assemble(self.versions.snapshot, as_of=date.max)
        stored = paper.analysis_text(text.section.body or "")
        printed = self.printed_analysis if self.is_exact else default_text(paper)
        analysis = PrintedAnalysis(printed, stored)
        for quotation, words in analysis.corrections(text) if self.is_exact else ():
            self._correct_card(quotation, words)
        return analysis.as_commentary(text)

    def _correct_card(self, quotation: Quotation, words: str) -> None:
        """Apply a quotation's correction to its practice, unless that has its own."""
        card = self.versions.base.by_anchor.get(quotation.ref.lower())
        if card is None:
            return
        typed = next((p for p in self._passages if p.anchor == card.anchor), None)
        passage = typed or _passage(card.anchor, card, card.all_blocks, card.all_blocks)
        start, label, rest = passage.after.partition(_DIFFICULTIES)
        old = quotation.words.rstrip(".")
        new = words.rstrip(".")
        if old in rest and new not in rest:
            after = start + label + rest.replace(old, new, 1)
            self._passages = [each for each in self._passages if each is not typed]
            self._passages.append(replace(passage, after=after))

    def _sections(self) -> dict[str, Section]:
        """Return the sections that can take text, with all themes' introductions."""
        snapshot = self.versions.snapshot
        by_hand = SectionMode.HANDWRITTEN
        sections = [
            Section(key=opening_key(theme), title=theme.label, position=0, mode=by_hand)
            for theme in (*snapshot.themes, *self.themes)
        ]
        by_key = {section.key: section for section in sections}
        for section in snapshot.paper.sections:
            # A dropped section that never had text is restored when it gets some.
            if section.is_removed and section.body is not None:
                by_key.pop(section.key, None)
            else:
                by_key[section.key] = replace(section, is_removed=False)
        return by_key | {section.key: section for section in self.chapters}

    def _joined_parts(self) -> Iterator[Part]:
        """Yield each part once, with all the text that stands under its name."""
        file = self.versions.file
        counts = Counter(part.anchor for part in file.parts)
        for part in file.parts:
            if not part.anchor or counts[part.anchor] == 1:
                yield part
            elif file.by_anchor[part.anchor] is part:
                same = [other for other in file.parts if other.anchor == part.anchor]
                blocks = tuple(block for other in same for block in other.blocks)
                yield part if part.is_record else replace(part, blocks=blocks)

    def _moved_automatic_text(self) -> set[str]:
        """Return the automatic blocks that may be moved, but cannot become text."""
        base = self.versions.base
        old = Counter(b.letters for part in base.parts for b in part.blocks)
        new = Counter(block.letters for block in self.file.blocks)
        fixed = {
            block.letters
            for part in base.parts
            for block in part.blocks
            if not (part.is_record or block.region or block.is_prompt)
        }
        written = set[str]()
        for part in base.parts:
            is_default = part.region and part.region.has_default_text
            is_orphan = is_default and self.versions.is_deleted(part.anchor)
            own = fixed if is_orphan and part.kind is PartKind.THEME else written
            own.update(block.letters for block in part.blocks if block.region)
        return {key for key in fixed - written - {""} if new[key] <= old[key]}

    def _read_record(self, part: Part, original: Part | None) -> None:
        if original is None:
            if part.anchor.upper() not in self.versions.refs:
                self._unplaced.append(part.markdown)
            return
        edited = replace(part, heading=part.heading or original.heading)
        if self.is_exact and edited.markdown != original.markdown:
            self._add_passage(
                part.anchor, original, original.all_blocks, edited.all_blocks
            )

    def _add_passage(
        self, anchor: str, part: Part, old: Sequence[Block], new: Sequence[Block]
    ) -> None:
        passage = _passage(anchor, part, old, new)
        if passage.before != passage.after:
            self._passages.append(passage)

    def _read_text(
        self,
        part: Part,
        original: Part | None,
        sections: dict[str, Section],
        moved: set[str],
    ) -> SectionText | None:
        old = original.blocks if original else ()
        written, purpose = section_texts.divide(old, part.blocks, self.purpose)
        if original and purpose and self.is_exact:
            self._add_passage(PURPOSE, original, self.purpose, purpose)
        written = [
            block
            for block in written
            if block.letters not in moved and (block.region or self.is_exact)
        ]
        if original and original.region:
            region = original.region
            return SectionText(
                region=region,
                edited=self._body(region, written),
                section=sections.get(region.key),
                printed_title=original.title,
                is_new=sections.get(region.key) in self.chapters,
            )
        section = self._section_of(part, sections)
        is_new = section in self.chapters
        if section is None or not (written or is_new):
            if written:
                heading = [part.heading] if part.heading and not part.anchor else []
                self._unplaced.append(joined([*heading, *written]))
            return None
        if not section.is_protected:
            if section.has_words or section.locked:  # its text is hidden on purpose
                self._unplaced.append(joined(written))
                return None
            section = replace(section, mode=SectionMode.MIXED)
            self._opened.append(section)
        text = section_texts.unseen_text(section)
        return replace(text, edited=joined(written), is_new=is_new)

    def _body(self, region: Region, blocks: Sequence[Block]) -> str:
        """Return a section's new text; byte for byte if it is between its markers."""
        text = joined(blocks)
        marked = self.file.regions.get(region.key)
        if marked and marked.body.strip() == text.strip():
            return marked.body
        if text.strip() == region.body.strip():
            return region.body
        return text + region.body[len(region.body.rstrip()) :] if text else ""

    def _section_of(self, part: Part, sections: dict[str, Section]) -> Section | None:
        """Return the section for a part that had no text of its own in the draft."""
        if part.anchor == COVER:
            return sections.get(TITLE_PAGE)
        if part.kind is PartKind.CHAPTER:
            return structure.sections_by_anchor([*sections.values()]).get(part.anchor)
        for theme in (*self.versions.snapshot.themes, *self.themes):
            if part.anchor == structure.anchor_of("theme", theme.slug):
                return sections.get(opening_key(theme))
        return None

    def _missing_texts(
        self, sections: dict[str, Section]
    ) -> Iterator[tuple[str, SectionText]]:
        """Yield the anchors and texts of the parts that the file lacks."""
        file: Outline = self.versions.file
        for part in self.versions.base.parts:
            region = part.region
            if region is None or part.anchor in file.by_anchor:
                continue
            section = sections.get(region.key)
            edited = region.body
            if region.key in self.file.regions and part.heading is None:
                edited = self.file.regions[region.key].body
            elif self.versions.is_deleted(part.anchor):
                edited = ""
            yield (
                part.anchor,
                SectionText(region=region, edited=edited, section=section),
            )


def _passage(
    anchor: str, part: Part, old: Sequence[Block], new: Sequence[Block]
) -> GeneratedEdit:
    return GeneratedEdit(
        line=new[0].position,
        before="\n\n".join(block.text for block in old),
        after="\n\n".join(block.text for block in new),
        anchor=anchor,
        section=part.section_key,
        is_passage=True,
    )
