"""Outline templates, and how to switch between them without losing text."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum

from bot.domain import names
from bot.domain.clusters import Cluster
from bot.domain.sigs import Sig
from bot.domain.whitepaper.roundtrip import UNPLACED
from bot.domain.whitepaper.sections import Kept
from bot.domain.whitepaper.values import Paper, Section, SectionMode

_CHAIR, _SECRETARIAT = "chair", "secretariat"
_BY_HAND, _BOTH, _MADE = (
    SectionMode.HANDWRITTEN,
    SectionMode.MIXED,
    SectionMode.GENERATED,
)


class Template(StrEnum):
    """An outline template."""

    STANDARD = "standard"
    LONG = "long"
    SHORT = "short"


_Entry = tuple[str, str, SectionMode, str | None]
# The sections that outside readers need, most important first.
_FRONT: tuple[_Entry, ...] = (
    ("title_page", "Title page", _MADE, _SECRETARIAT),
    ("foreword", "Foreword", _BY_HAND, _CHAIR),
    ("executive_summary", "Summary", _BOTH, _SECRETARIAT),
    ("introduction", "Introduction", _BY_HAND, _CHAIR),
    ("recommendations", "Recommendations", _MADE, _CHAIR),
    ("practices", "Practices", _MADE, _SECRETARIAT),
    ("analysis", "Cross-cutting analysis", _BY_HAND, None),
)
_OUTLOOK = ("outlook", "Outlook", _BY_HAND, _CHAIR)
_ABOUT = ("about", "About the group", _BOTH, _SECRETARIAT)
_BACK: tuple[_Entry, ...] = (
    ("annex_references", "References", _BOTH, _SECRETARIAT),
    ("colophon", "About this paper", _BOTH, _SECRETARIAT),
)
_STANDARD = (*_FRONT, _OUTLOOK, _ABOUT, *_BACK)
# A full report: the standard outline plus an account of the group's work.
_LONG = (
    *_FRONT,
    _OUTLOOK,
    _ABOUT,
    ("methodology", "Methodology", _MADE, _SECRETARIAT),
    ("coverage", "Themes and countries", _MADE, _SECRETARIAT),
    ("contributions", "Contributions by cluster", _MADE, _SECRETARIAT),
    ("networks", "Links with other networks", _BOTH, _SECRETARIAT),
    ("annex_contributors", "Annex A: contributors", _MADE, _SECRETARIAT),
    ("annex_register", "Annex B: register of practices", _MADE, _SECRETARIAT),
    ("annex_meetings", "Annex C: meeting log and decisions", _MADE, _SECRETARIAT),
    (
        "annex_instruments",
        "Annex D: funding and market-entry instruments",
        _BY_HAND,
        _SECRETARIAT,
    ),
    ("annex_glossary", "Annex E: glossary", _BY_HAND, None),
    *_BACK,
)
# Issues, practices and propositions, as in a short position paper.
_SHORT = (
    ("title_page", "Title page", _MADE, _SECRETARIAT),
    ("colophon", "About this paper", _BOTH, _SECRETARIAT),
    ("key_issues", "Key issues", _BY_HAND, _CHAIR),
    ("practices", "Best practices", _MADE, _SECRETARIAT),
    ("recommendations", "Propositions", _MADE, _CHAIR),
    ("annex_contributors", "Annex A: contributors", _MADE, _SECRETARIAT),
    ("annex_references", "Annex B: references", _BOTH, _SECRETARIAT),
)
# The default of earlier releases. No template equals it, so a paper with exactly these
# sections has never had its outline chosen.
_FORMER = (
    ("title_page", "Title page", _MADE, _SECRETARIAT),
    ("colophon", "About this paper", _BOTH, _SECRETARIAT),
    ("foreword", "Foreword", _BY_HAND, _CHAIR),
    ("executive_summary", "Executive summary", _BOTH, _SECRETARIAT),
    ("introduction", "Introduction and mandate", _BY_HAND, _CHAIR),
    ("methodology", "How this paper was made", _MADE, _SECRETARIAT),
    ("state_of_play", "State of play by country and cluster", _BOTH, _SECRETARIAT),
    ("practices", "Practices", _MADE, _SECRETARIAT),
    ("analysis", "Cross-cutting analysis", _BY_HAND, None),
    ("recommendations", "Recommendations", _MADE, _CHAIR),
    ("networks", "Relation with other networks", _BOTH, _SECRETARIAT),
    _OUTLOOK,
    *(each for each in _LONG if each[1].startswith("Annex ")),
    ("annex_references", "Annex F: references", _BOTH, _SECRETARIAT),
)
# Sections on how the group works, which outside readers rarely need.
INTERNAL = frozenset({"methodology", "state_of_play", "annex_meetings"})
_KEY_LIMIT = 40
PAPER_TITLE_LIMIT = 200
_A_BODY = re.compile(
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
TEMPLATES: Mapping[Template, tuple[Section, ...]] = {
    Template.STANDARD: DEFAULT_SECTIONS,
    Template.LONG: _outline(_LONG),
    Template.SHORT: _outline(_SHORT),
}
_OUTLINES = (*TEMPLATES.values(), FORMER_SECTIONS)
# The standard sections that a chair can add: those of all templates.
KNOWN: Mapping[str, Section] = {
    section.key: section for outline in reversed(_OUTLINES) for section in outline
}
_GIVEN_TITLES = {(e.key, e.title) for outline in _OUTLINES for e in outline}


def is_former_default(sections: Sequence[Section]) -> bool:
    """Whether this is the unmodified default outline of earlier releases.

    Writing text does not count as a modification; a due date or a lock does.
    """
    if any(each.locked or each.due_on for each in sections):
        return False
    entries = [(e.key, e.title, e.mode) for e in sections if e.key != UNPLACED]
    return entries == [entry[:3] for entry in _FORMER]


def current(sections: Sequence[Section]) -> Sequence[Section]:
    """Return the sorted outline: the group's own if it chose one, else the standard."""
    ordered = sorted(sections, key=lambda each: (each.position, each.id))
    if not ordered or is_former_default(ordered):
        return arranged(Template.STANDARD, ordered)[0]
    return ordered


def arranged(
    template: Template, sections: Sequence[Section]
) -> tuple[tuple[Section, ...], tuple[Section, ...]]:
    """Return the outline after switching to a template, and the sections it drops.

    ``sections`` includes removed ones. A section with the same key keeps its text,
    owner, due date and any custom title. Other sections stay if they have text, and
    dropped ones can be restored.
    """
    by_key = {section.key: section for section in sections}
    wanted = TEMPLATES[template]
    keys = {section.key for section in wanted}
    result = [_taken(section, by_key.get(section.key)) for section in wanted]
    rest = [each for each in sections if each.key not in keys and not each.is_removed]
    extra = [each for each in rest if each.has_words or each.locked or each.is_opening]
    for each in extra:
        before = (at for at, e in enumerate(result) if e.key == _successor(each))
        result.insert(next(before, len(result)), _text_only(each, template))
    numbered = tuple(replace(e, position=at) for at, e in enumerate(result, start=1))
    return numbered, tuple(each for each in rest if each not in extra)


def _successor(extra: Section) -> str | None:
    """Return the key of the section that this one goes before, or None for the end."""
    if extra.key.startswith("annex_") or extra.key == UNPLACED:
        return None
    return "outlook" if extra.key != "key_issues" else "introduction"


def _text_only(extra: Section, template: Template) -> Section:
    """Keep the text of an internal section without the tables that came with it."""
    if template is Template.STANDARD and extra.key in INTERNAL and extra.has_words:
        return replace(extra, mode=_BY_HAND)
    return extra


def _taken(wanted: Section, existing: Section | None) -> Section:
    if existing is None:
        return wanted
    has_standard_title = (existing.key, existing.title) in _GIVEN_TITLES
    mode = wanted.mode
    if mode is SectionMode.GENERATED and existing.has_words:
        mode = SectionMode.MIXED
    title = wanted.title if has_standard_title else existing.title
    return replace(existing, title=title, mode=mode, is_removed=False)


def new_key(title: str, taken: Sequence[str]) -> str:
    """Return a unique, permanent key for a new section."""
    return names.unused(names.slug(title, _KEY_LIMIT, "_") or "section", taken, "_")


def moved(order: Sequence[int], section_id: int, step: int) -> tuple[int, ...]:
    """Return the order with one section moved up (-1) or down (1), if possible."""
    place = order.index(section_id)
    other = min(max(0, place + step), len(order) - 1)
    changed = list(order)
    changed.insert(other, changed.pop(place))
    return tuple(changed)


@dataclass(frozen=True, slots=True, kw_only=True)
class Card:
    """A section in the outline, with its owner's label and the reader's permission.

    ``is_overdue`` means it is past its due date and not agreed.
    """

    kept: Kept
    owner: str
    may_write: bool
    is_overdue: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Outline:
    """The ordered and the removed sections, and whether the reader may change them."""

    cards: tuple[Card, ...]
    removed: tuple[Kept, ...]
    may_change: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """The data for a section's settings modal; ``user_id`` is its owner's."""

    kept: Kept
    clusters: tuple[Cluster, ...]
    user_id: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Additions:
    """The options for a new section: standard sections, and positions."""

    known: tuple[Section, ...]
    sections: tuple[Kept, ...]


def with_article(group_name: str) -> str | None:
    """Return "the Digital Health SIG"; None for a name like "eHealth"."""
    if group_name.lower().startswith("the "):
        return f"the{group_name[3:]}"
    return f"the {group_name}" if _A_BODY.search(group_name) else None


def default_title(group_name: str, kind: str = "White paper") -> str:
    """Return the title of a paper until the chair sets one."""
    named = with_article(group_name)
    title = f"{kind} of {named}" if named else f"{group_name} {kind.lower()}"
    return title[:PAPER_TITLE_LIMIT]


def has_default_title(paper: Paper, group_name: str) -> bool:
    """Whether the title is a default, including those of earlier releases."""
    defaults = {default_title(group_name), f"White paper of the {group_name}"}
    return paper.title in defaults or bool(_NUMBERED_TITLE.fullmatch(paper.title))


def first_paper(sig: Sig) -> Paper:
    """Return the initial paper for a group."""
    title = default_title(sig.name)
    return Paper(title=title, licence=sig.licence, language=sig.language)
