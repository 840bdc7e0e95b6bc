"""Maps the chapters of a paper written outside Convenor onto the outline."""

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from itertools import islice, pairwise
from typing import Self

from bot.domain.common import names
from bot.domain.whitepaper.models import TITLE_PAGE, Paper, Section, SectionMode
from bot.domain.whitepaper.outline import STANDARD_SECTIONS, new_key
from bot.domain.whitepaper.paper_import.reimport import (
    UNPLACED,
    BodyEdit,
    GeneratedEdit,
    Loss,
    LossKind,
    PaperImportPlan,
)
from bot.domain.whitepaper.sections import TITLE_LIMIT
from bot.domain.whitepaper.states import MergeOutcome

_JSON_PREFIX = '{"chapters": '
_ANNEX = re.compile(
    r"(?:annex|appendix)\s+\w{1,4}\b[\s:.\u2013-]*(?=\w)", re.IGNORECASE
)
_DEFINITION = re.compile(r"^ {0,3}\[([^\[\]\n]+)\]:", re.MULTILINE)
_MAX_OVERLAP = 0.3  # share of the shorter text's word pairs
# Common alternative titles of the standard sections, by key.
_SYNONYMS = {
    "foreword": "Preface, Vorwort, Avant-propos, Préface, Prefazione, Prólogo",
    "executive_summary": "Executive summary, Summary, Abstract, Management summary, "
    "Zusammenfassung, Résumé, Resumen, Sintesi, Samenvatting",
    "introduction": "Introduction, Einleitung, Introducción, Introduzione, Inleiding",
    "practices": "Practices, Best practices, Good practices",
    "recommendations": "Recommendations, Policy recommendations, Our recommendations, "
    "Empfehlungen, Recommandations, Recomendaciones, Raccomandazioni, Aanbevelingen",
    "about": "About us, Who we are, About the group",
    "outlook": "Outlook, Ausblick",
    "annex_glossary": "Glossary, Glossar, Glossaire, Glosario",
    "annex_references": "References, Bibliography, Sources, Literatur, Références",
}
_HEADING = re.compile(r"^#{1,3} [\d. ]{0,8}(?P<title>.{1,60})$", re.MULTILINE)
# A project description also has a summary and an introduction, but not these.
_DISTINCTIVE_KEYS = {"foreword", "recommendations", "outlook", "annex_glossary"}
# New sections go after these, unless the file orders them differently.
_OPENING = {TITLE_PAGE, "colophon", "foreword", "executive_summary", "introduction"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Chapter:
    """A chapter as Markdown with its footnotes, starting at ``line`` of the file."""

    title: str
    body: str
    line: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Manuscript:
    """A paper written outside Convenor; ``preamble`` precedes its chapters."""

    chapters: tuple[Chapter, ...]
    title: str = ""
    subtitle: str = ""
    preamble: str = ""

    def to_json(self) -> bytes:
        """Serialise the manuscript for storage until the import is confirmed."""
        return json.dumps(asdict(self), ensure_ascii=False).encode()

    @classmethod
    def from_json(cls, data: bytes) -> Self | None:
        """Deserialise a manuscript, or return None if the data is an edited draft."""
        if not data.startswith(_JSON_PREFIX.encode()):
            return None
        fields = json.loads(data)
        chapters = tuple(Chapter(**values) for values in fields.pop("chapters"))
        return cls(chapters=chapters, **fields)


def looks_like_a_paper(text: str) -> bool:
    """Whether a text's Markdown headings look like the chapters of a paper."""
    titles = (match["title"] for match in islice(_HEADING.finditer(text), 200))
    keys = {_standard_key(title) for title in titles} - {None}
    needed = 2 if "recommendations" in keys else 3
    return len(keys) >= needed and not keys.isdisjoint(_DISTINCTIVE_KEYS)


def plan_chapters(
    manuscript: Manuscript,
    paper: Paper,
    notes: Sequence[GeneratedEdit] = (),
    *,
    has_title: bool,
) -> PaperImportPlan:
    """Plan the import of a manuscript, without overwriting any text.

    ``paper`` includes its removed sections. ``has_title`` means its title is not the
    default.
    """
    by_key = {section.key: section for section in paper.sections}
    present = [section for section in paper.sections if not section.is_removed]
    chapters = [_rename_if_locked(chapter, present) for chapter in manuscript.chapters]
    targets = _match_sections(chapters, present)
    for at, chapter in enumerate(chapters):
        if at not in targets:
            targets[at] = _new_section(
                chapter, by_key, [section.key for section in targets.values()]
            )
    edits = [
        _chapter_edit(chapter, targets[at], present)
        for at, chapter in enumerate(chapters)
    ]
    bodies = tuple(
        edit
        for edit in edits
        if edit.is_new or not _ends_with_chapter(edit.current, edit.edited)
    )
    filled = {edit.key for edit in bodies if edit.fate.is_clean}
    unplaced_text = ""
    if UNPLACED in by_key:
        unplaced_text = by_key[UNPLACED].body or ""
    title = "" if has_title or manuscript.title == paper.title else manuscript.title
    subtitle = "" if paper.subtitle else manuscript.subtitle
    used = {paper.title, paper.subtitle, title, subtitle}
    unused = [
        text for text in (manuscript.title, manuscript.subtitle) if text not in used
    ]
    present_keys = [section.key for section in present]
    edited_keys = [edit.key for edit in edits]
    return PaperImportPlan(
        version="",
        bodies=bodies,
        generated=tuple(_locate_note(note, chapters, targets) for note in notes),
        unplaced="" if manuscript.preamble in unplaced_text else manuscript.preamble,
        losses=tuple(Loss(LossKind.TITLE, text) for text in unused if text),
        title=title,
        subtitle=subtitle,
        sections=_receiving_sections(targets.values(), {edit.key for edit in bodies}),
        order=_section_order(present_keys, edited_keys, filled),
    )


def _receiving_sections(
    targets: Iterable[Section], keys: set[str]
) -> tuple[Section, ...]:
    """Return the unlocked sections that receive text, in a mode that keeps it."""
    sections = []
    for section in targets:
        if section.key in keys and not section.locked:
            mode = section.mode if section.is_protected else SectionMode.MIXED
            sections.append(replace(section, mode=mode))
    return tuple(sections)


def _ends_with_chapter(text: str, chapter: str) -> bool:
    """Whether a section's text already ends with the chapter."""
    return not chapter or f"\n\n{text.strip()}".endswith(f"\n\n{chapter.strip()}")


def _rename_if_locked(chapter: Chapter, sections: Sequence[Section]) -> Chapter:
    """Rename a chapter whose section is locked, so that it gets a new section."""
    section = _match_sections([chapter], sections).get(0)
    if (
        section is None
        or not section.locked
        or _ends_with_chapter(section.body or "", chapter.body)
    ):
        return chapter
    return replace(chapter, title=f"{chapter.title} (imported)"[:TITLE_LIMIT])


def _match_sections(
    chapters: Sequence[Chapter], sections: Sequence[Section]
) -> dict[int, Section]:
    """Match chapters to existing sections, preferring identical titles."""
    free = {
        section.key: section
        for section in sections
        if section.key not in {TITLE_PAGE, UNPLACED}
    }

    def same_title(title: str) -> str | None:
        keys = (key for key, section in free.items() if section.title == title)
        return next(keys, None)

    def similar_title(title: str) -> str | None:
        titles = (
            (_without_annex_prefix(section.title), section.key)
            for section in free.values()
        )
        return names.same_as(_without_annex_prefix(title), titles)

    matched = dict[int, Section]()
    for key_of in (same_title, similar_title, _standard_key):
        for at, chapter in enumerate(chapters):
            if at not in matched and (key := key_of(chapter.title)) in free:
                matched[at] = free.pop(key)
    return matched


def _without_annex_prefix(title: str) -> str:
    return title[match.end() :] if (match := _ANNEX.match(title)) else title


def _standard_key(title: str) -> str | None:
    titles = [
        (synonym, key)
        for key, synonyms in _SYNONYMS.items()
        for synonym in synonyms.split(", ")
    ]
    titles += [(section.title, key) for key, section in STANDARD_SECTIONS.items()]
    return names.same_as(_without_annex_prefix(title), titles)


def _new_section(
    chapter: Chapter, by_key: Mapping[str, Section], taken: Sequence[str]
) -> Section:
    """Return a hand-written section, under its standard key if that is free."""
    key = _standard_key(chapter.title) or ""
    old = by_key.get(key)
    is_used = key in taken or (old and (old.has_words or old.locked))
    if (
        key not in STANDARD_SECTIONS
        or not STANDARD_SECTIONS[key].is_protected
        or is_used
    ):
        key = new_key(chapter.title, [*by_key, *STANDARD_SECTIONS, *taken, UNPLACED])
        old = None
    new = Section(
        key=key, title=chapter.title, position=0, mode=SectionMode.HANDWRITTEN
    )
    return replace(new, revision=old.revision) if old else new


def _chapter_edit(
    chapter: Chapter, section: Section, present: Sequence[Section]
) -> BodyEdit:
    """Append a chapter to its section, or flag a conflict if it is another version."""
    current = section.body or ""
    outcome = (
        MergeOutcome.CHANGED
        if _can_append(current, chapter.body)
        else MergeOutcome.CONFLICT
    )
    outcome = MergeOutcome.LOCKED if section.locked else outcome
    combined = (
        f"{current.rstrip()}\n\n{chapter.body}" if section.has_words else chapter.body
    )
    return BodyEdit(
        key=section.key,
        title=section.title,
        fate=outcome,
        base="",
        current=current,
        edited=chapter.body,
        result=combined if outcome.is_clean else current,
        revision=section.revision,
        chapter=chapter.title,
        is_new=section not in present,
    )


def _can_append(text: str, chapter: str) -> bool:
    """Whether two texts are distinct and share no footnote or link label."""
    old, new = ({*pairwise(body.casefold().split())} for body in (text, chapter))
    is_version = len(old & new) > _MAX_OVERLAP * min(len(old), len(new))
    return not is_version and not {*_DEFINITION.findall(text)} & {
        *_DEFINITION.findall(chapter)
    }


def _section_order(
    outline: Sequence[str], chapters: Sequence[str], filled: set[str]
) -> tuple[str, ...]:
    """Return the outline with the filled and new sections in the file's order."""
    moving = iter([key for key in chapters if key in filled and key in outline])
    order = [next(moving) if key in filled else key for key in outline]
    at = 0
    for key in chapters:
        if key not in order:
            while order[at:] and order[at] in _OPENING and order[at] not in chapters:
                at += 1
            order.insert(at, key)
        at = order.index(key) + 1
    return () if order == [*outline] else tuple(order)


def _locate_note(
    note: GeneratedEdit, chapters: Sequence[Chapter], targets: Mapping[int, Section]
) -> GeneratedEdit:
    above = [at for at, chapter in enumerate(chapters) if chapter.line <= note.line]
    return replace(
        note, line=0, section=targets[above[-1]].key if above else TITLE_PAGE
    )
