"""Outline templates, and how to switch between them without losing text."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum

from bot.domain.common import names
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import Sig
from bot.domain.whitepaper.models import Paper, Section, SectionMode
from bot.domain.whitepaper.paper_import.reimport import UNPLACED
from bot.domain.whitepaper.sections import StoredSection

_CHAIR = "chair"
_SECRETARIAT = "secretariat"
_HANDWRITTEN = SectionMode.HANDWRITTEN
_MIXED = SectionMode.MIXED
_GENERATED = SectionMode.GENERATED


class OutlineTemplate(StrEnum):
    """An outline template."""

    STANDARD = "standard"
    LONG = "long"
    SHORT = "short"


_Entry = tuple[str, str, SectionMode, str | None]
# The sections that outside readers need, most important first.
_FRONT: tuple[_Entry, ...] = (
    ("title_page", "Title page", _GENERATED, _SECRETARIAT),
    ("foreword", "Foreword", _HANDWRITTEN, _CHAIR),
    ("executive_summary", "Summary", _MIXED, _SECRETARIAT),
    ("introduction", "Introduction", _HANDWRITTEN, _CHAIR),
    ("recommendations", "Recommendations", _GENERATED, _CHAIR),
    ("practices", "Practices", _GENERATED, _SECRETARIAT),
    ("analysis", "Cross-cutting analysis", _HANDWRITTEN, None),
)
_OUTLOOK = ("outlook", "Outlook", _HANDWRITTEN, _CHAIR)
_ABOUT = ("about", "About the group", _MIXED, _SECRETARIAT)
_BACK: tuple[_Entry, ...] = (
    ("annex_references", "References", _MIXED, _SECRETARIAT),
    ("colophon", "About this paper", _MIXED, _SECRETARIAT),
)
_STANDARD = (*_FRONT, _OUTLOOK, _ABOUT, *_BACK)
# A full report: the standard outline plus an account of the group's work.
_LONG = (
    *_FRONT,
    _OUTLOOK,
    _ABOUT,
    ("methodology", "Methodology", _GENERATED, _SECRETARIAT),
    ("coverage", "Themes and countries", _GENERATED, _SECRETARIAT),
    ("contributions", "Contributions by cluster", _GENERATED, _SECRETARIAT),
    ("networks", "Links with other networks", _MIXED, _SECRETARIAT),
    ("annex_contributors", "Annex A: contributors", _GENERATED, _SECRETARIAT),
    ("annex_register", "Annex B: register of practices", _GENERATED, _SECRETARIAT),
    ("annex_meetings", "Annex C: meeting log and decisions", _GENERATED, _SECRETARIAT),
    (
        "annex_instruments",
        "Annex D: funding and market-entry instruments",
        _HANDWRITTEN,
        _SECRETARIAT,
    ),
    ("annex_glossary", "Annex E: glossary", _HANDWRITTEN, None),
    *_BACK,
)
# Issues, practices and propositions, as in a short position paper.
_SHORT = (
    ("title_page", "Title page", _GENERATED, _SECRETARIAT),
    ("colophon", "About this paper", _MIXED, _SECRETARIAT),
    ("key_issues", "Key issues", _HANDWRITTEN, _CHAIR),
    ("practices", "Best practices", _GENERATED, _SECRETARIAT),
    ("recommendations", "Propositions", _GENERATED, _CHAIR),
    ("annex_contributors", "Annex A: contributors", _GENERATED, _SECRETARIAT),
    ("annex_references", "Annex B: references", _MIXED, _SECRETARIAT),
)
# The default of earlier releases. No template equals it, so a paper with exactly these
# sections has never had its outline chosen.
_FORMER = (
    ("title_page", "Title page", _GENERATED, _SECRETARIAT),
    ("colophon", "About this paper", _MIXED, _SECRETARIAT),
    ("foreword", "Foreword", _HANDWRITTEN, _CHAIR),
    ("executive_summary", "Executive summary", _MIXED, _SECRETARIAT),
    ("introduction", "Introduction and mandate", _HANDWRITTEN, _CHAIR),
    ("methodology", "How this paper was made", _GENERATED, _SECRETARIAT),
    ("state_of_play", "State of play by country and cluster", _MIXED, _SECRETARIAT),
    ("practices", "Practices", _GENERATED, _SECRETARIAT),
    ("analysis", "Cross-cutting analysis", _HANDWRITTEN, None),
    ("recommendations", "Recommendations", _GENERATED, _CHAIR),
    ("networks", "Relation with other networks", _MIXED, _SECRETARIAT),
    _OUTLOOK,
    *(entry for entry in _LONG if entry[1].startswith("Annex ")),
    ("annex_references", "Annex F: references", _MIXED, _SECRETARIAT),
)
# Sections on how the group works, which outside readers rarely need.
INTERNAL = frozenset({"methodology", "state_of_play", "annex_meetings"})
_KEY_LIMIT = 40
PAPER_TITLE_LIMIT = 200
_ORGANISATION_NOUN = re.compile(
    r"\b(?:group|SIG|network|alliance|forum|partnership|committee|task force)\b",
    re.IGNORECASE,
)
_NUMBERED_TITLE = re.compile(r"White paper of group \d+")


def _outline(entries: Sequence[_Entry]) -> tuple[Section, ...]:
    return tuple(
        Section(key=key, title=title, position=position, mode=mode, owner=owner)
        for position, (key, title, mode, owner) in enumerate(entries, start=1)
    )


DEFAULT_SECTIONS = _outline(_STANDARD)
FORMER_SECTIONS = _outline(_FORMER)
TEMPLATES: Mapping[OutlineTemplate, tuple[Section, ...]] = {
    OutlineTemplate.STANDARD: DEFAULT_SECTIONS,
    OutlineTemplate.LONG: _outline(_LONG),
    OutlineTemplate.SHORT: _outline(_SHORT),
}
_OUTLINES = (*TEMPLATES.values(), FORMER_SECTIONS)
# The standard sections that a chair can add: those of all templates.
STANDARD_SECTIONS: Mapping[str, Section] = {
    section.key: section for outline in reversed(_OUTLINES) for section in outline
}
_STANDARD_TITLES = {
    (section.key, section.title) for outline in _OUTLINES for section in outline
}


def is_former_default(sections: Sequence[Section]) -> bool:
    """Whether this is the unmodified default outline of earlier releases.

    Writing text does not count as a modification; a due date or a lock does.
    """
    if any(section.locked or section.due_on for section in sections):
        return False
    entries = [
        (section.key, section.title, section.mode)
        for section in sections
        if section.key != UNPLACED
    ]
    return entries == [entry[:3] for entry in _FORMER]


def current(sections: Sequence[Section]) -> Sequence[Section]:
    """Return the sorted outline: the group's own if it chose one, else the standard."""
    ordered = sorted(sections, key=lambda section: (section.position, section.id))
    if not ordered or is_former_default(ordered):
        return apply_template(OutlineTemplate.STANDARD, ordered)[0]
    return ordered


def apply_template(
    template: OutlineTemplate, sections: Sequence[Section]
) -> tuple[tuple[Section, ...], tuple[Section, ...]]:
    """Return the outline after switching to a template, and the sections it drops.

    ``sections`` includes removed ones. A section with the same key keeps its text,
    owner, due date and any custom title. Other sections stay if they have text, and
    dropped ones can be restored.
    """
    by_key = {section.key: section for section in sections}
    target = TEMPLATES[template]
    keys = {section.key for section in target}
    result = [_merge_section(section, by_key.get(section.key)) for section in target]
    rest = [
        section
        for section in sections
        if section.key not in keys and not section.is_removed
    ]
    extra = [
        section
        for section in rest
        if section.has_words or section.locked or section.is_opening
    ]
    for section in extra:
        before = (
            at for at, other in enumerate(result) if other.key == _successor(section)
        )
        result.insert(next(before, len(result)), _text_only(section, template))
    numbered = tuple(
        replace(section, position=at) for at, section in enumerate(result, start=1)
    )
    return numbered, tuple(section for section in rest if section not in extra)


def _successor(extra: Section) -> str | None:
    """Return the key of the section that this one goes before, or None for the end."""
    if extra.key.startswith("annex_") or extra.key == UNPLACED:
        return None
    return "outlook" if extra.key != "key_issues" else "introduction"


def _text_only(extra: Section, template: OutlineTemplate) -> Section:
    """Keep the text of an internal section without the tables that came with it."""
    if (
        template is OutlineTemplate.STANDARD
        and extra.key in INTERNAL
        and extra.has_words
    ):
        return replace(extra, mode=_HANDWRITTEN)
    return extra


def _merge_section(standard: Section, existing: Section | None) -> Section:
    if existing is None:
        return standard
    has_standard_title = (existing.key, existing.title) in _STANDARD_TITLES
    mode = standard.mode
    if mode is SectionMode.GENERATED and existing.has_words:
        mode = SectionMode.MIXED
    title = standard.title if has_standard_title else existing.title
    return replace(existing, title=title, mode=mode, is_removed=False)


def new_key(title: str, taken: Sequence[str]) -> str:
    """Return a unique, permanent key for a new section."""
    return names.unique_slug(
        names.slug(title, _KEY_LIMIT, "_") or "section", taken, "_"
    )


def move_section(order: Sequence[int], section_id: int, step: int) -> tuple[int, ...]:
    """Return the order with one section moved up (-1) or down (1), if possible."""
    index = order.index(section_id)
    new_index = min(max(0, index + step), len(order) - 1)
    result = list(order)
    result.insert(new_index, result.pop(index))
    return tuple(result)


@dataclass(frozen=True, slots=True, kw_only=True)
class SectionCard:
    """A section in the outline, with its owner's label and the reader's permission.

    ``is_overdue`` means it is past its due date and has no text.
    """

    stored: StoredSection
    owner: str
    may_write: bool
    is_overdue: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class OutlineView:
    """The ordered and the removed sections, and whether the reader may change them."""

    cards: tuple[SectionCard, ...]
    removed: tuple[StoredSection, ...]
    may_change: bool
    sig_id: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class SectionSettings:
    """The data for a section's settings modal; ``user_id`` is its owner's."""

    stored: StoredSection
    clusters: tuple[Cluster, ...]
    user_id: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class NewSectionOptions:
    """The options for a new section: standard sections, and positions."""

    standard: tuple[Section, ...]
    sections: tuple[StoredSection, ...]


def with_article(group_name: str) -> str | None:
    """Return "the Digital Health SIG"; None for a name like "eHealth"."""
    if group_name.lower().startswith("the "):
        return f"the{group_name[3:]}"
    return f"the {group_name}" if _ORGANISATION_NOUN.search(group_name) else None


def default_title(group_name: str, kind: str = "White paper") -> str:
    """Return the title of a paper until the chair sets one."""
    name = with_article(group_name)
    title = f"{kind} of {name}" if name else f"{group_name} {kind.lower()}"
    return title[:PAPER_TITLE_LIMIT]


def has_default_title(paper: Paper, group_name: str) -> bool:
    """Whether the title is a default, including those of earlier releases."""
    defaults = {default_title(group_name), f"White paper of the {group_name}"}
    return paper.title in defaults or bool(_NUMBERED_TITLE.fullmatch(paper.title))


def initial_paper(sig: Sig) -> Paper:
    """Return the initial paper for a group."""
    title = default_title(sig.name)
    return Paper(title=title, licence=sig.licence, language=sig.language)
