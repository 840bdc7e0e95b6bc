"""Compares two editions by their Markdown.

Nothing else needs to be stored: every generated heading has an id that identifies its
content, and all hand-written text has markers.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from html import unescape

from bot.domain.common.text import shorten
from bot.domain.whitepaper.former_layout import (
    has_former_layout,
    without_layout_changes,
    without_new_facts,
)
from bot.domain.whitepaper.markup import syntax
from bot.domain.whitepaper.markup.markers import (
    Region,
    short_sha,
    split_regions,
)
from bot.domain.whitepaper.models import THEME_PREFIX, Snapshot
from bot.domain.whitepaper.numbering import with_group_numbers

_HEADING = re.compile(rf"^#{{1,6}} (?P<title>.*?) ?{syntax.ID}$", re.ASCII)
# These contain the edition number and date, so they always differ.
_STAMPED = {"title-page", "sec-colophon"}
# Adding or removing a reference renumbers all later ones.
_CITATION = re.compile(r"\[\d+\]\(#ref-\d+\)")
# Report a new recommendation once, not again for each practice that it cites.
_RELATED_RECOMMENDATIONS = re.compile(
    r"^\*\*(?:Related recommendations?|Recommendations that rest on it):\*\* .*\n*",
    re.MULTILINE,
)
# A published edition lists a recommendation's evidence in another order.
_EVIDENCE = re.compile(r"(?<=^\*\*Evidence:\*\* )(.*)\.$", re.MULTILINE)
# Labels of earlier releases: rewording them does not change a record.
_FORMER_LABELS = {
    "**Who takes part.**": "**Stakeholders.**",
    "**For whom.**": "**Target groups.**",
    "**Why.**": "**Rationale.**",
    "**Offers its experience.**": "**Offers expertise.**",
    "**Looks for experience.**": "**Seeks expertise.**",
    "**Offers and looks for experience.**": "**Offers and seeks expertise.**",
    "**Looking for or offering.**": "**Offers and requests.**",
    "Facts as of": "Information as of",
    ", in meeting M-": ", at meeting M-",
}
_MAX_NAMES = 6
_LISTED_REFERENCE = re.compile(r"(?<=[:,] )[PR]-\d+(?=[,.])")
_TITLE_LIMIT = 80


class PartKind(StrEnum):
    """The kind of content in a part."""

    PRACTICE = "practice"
    RECOMMENDATION = "recommendation"
    WRITTEN = "written"
    OTHER = "other"


@dataclass(frozen=True, slots=True, kw_only=True)
class EditionPart:
    """The text under one heading, or one hand-written region."""

    id: str
    title: str
    text: str

    @property
    def kind(self) -> PartKind:
        """The kind of content, derived from the id."""
        if self.id.startswith("body-"):
            return PartKind.WRITTEN
        if re.fullmatch(r"[pr]-\d+", self.id):
            is_practice = self.id[0] == "p"
            return PartKind.PRACTICE if is_practice else PartKind.RECOMMENDATION
        return PartKind.OTHER

    @property
    def name(self) -> str:
        """The part's name in a sentence: P-7, or its title."""
        is_numbered = self.kind in {PartKind.PRACTICE, PartKind.RECOMMENDATION}
        return self.id.upper() if is_numbered else self.title


@dataclass(frozen=True, slots=True, kw_only=True)
class PartChange:
    """A changed part; without ``before`` it is new."""

    part: EditionPart
    before: str = ""
    after: str = ""

    @property
    def is_new(self) -> bool:
        """Whether the part is missing from the older edition."""
        return not self.before

    @property
    def is_removed(self) -> bool:
        """Whether the part is missing from the newer edition."""
        return not self.after


@dataclass(frozen=True, slots=True, kw_only=True)
class EditionDiff:
    """The changes from edition ``old`` to ``new``, in document order."""

    old: str
    new: str
    changes: tuple[PartChange, ...] = ()
    is_reordered: bool = False
    has_new_outline: bool = False

    def of_kind(self, *kinds: PartKind) -> tuple[PartChange, ...]:
        """Return the changes of parts of these kinds."""
        return tuple(change for change in self.changes if change.part.kind in kinds)

    @property
    def summary(self) -> str:
        """A short summary for the list of editions."""
        numbered = self.of_kind(PartKind.PRACTICE, PartKind.RECOMMENDATION)
        handwritten = self.of_kind(PartKind.WRITTEN)
        lists = {
            "New": [change for change in numbered if change.is_new],
            "Removed": [change for change in numbered if change.is_removed],
            "Updated": [
                change
                for change in numbered
                if not change.is_new and not change.is_removed
            ],
            "Edited": [change for change in handwritten if not change.is_removed],
            "Text removed": [change for change in handwritten if change.is_removed],
        }
        sentences = [
            f"{word}: {_join_names(changes)}."
            for word, changes in lists.items()
            if changes
        ]
        if sentences:
            return " ".join(sentences)
        if self.is_reordered:
            return "The order of practices or recommendations changed."
        if self.has_new_outline:
            return "The title or outline changed."
        if self.changes:
            return "Only lists and figures changed."
        return "No changes."


def with_titles(summary: str, snapshot: Snapshot) -> str:
    """Add titles to the references in a summary.

    They are not stored with it, because consent to publish one can be withdrawn.
    """
    titles = {p.ref: p.content.title for p in snapshot.practices if p.is_printable}
    titles |= {item.ref: item.title for item in snapshot.recommendations}

    def titled(match: re.Match[str]) -> str:
        title = titles.get(match[0])
        return f"{match[0]} “{shorten(title, _TITLE_LIMIT)}”" if title else match[0]

    return _LISTED_REFERENCE.sub(titled, summary)


def compare_editions(
    old: str, new: str, *, names: tuple[str, str] = ("", "")
) -> EditionDiff:
    """Compare the Markdown of two editions."""
    before = parts(with_group_numbers(old))
    after = parts(with_group_numbers(new))
    is_upgraded = has_former_layout(old) and not has_former_layout(new)
    changes = []
    for part in _in_order(before, after):
        old_text, new_text = (
            by_id[part.id].text if part.id in by_id else "" for by_id in (before, after)
        )
        texts = [old_text, new_text]
        if is_upgraded:
            texts = without_new_facts(texts)
        if part.id not in _STAMPED and _differ(*texts):
            changes.append(PartChange(part=part, before=old_text, after=new_text))
    return EditionDiff(
        old=names[0],
        new=names[1],
        changes=tuple(changes),
        is_reordered=_is_reordered(before, after),
        has_new_outline=_headings(before, after) != _headings(after, before),
    )


def _headings(
    own: Mapping[str, EditionPart], other: Mapping[str, EditionPart]
) -> list[str]:
    """Return the headings of the parts that both editions have, except records."""
    shared = (part for part in own.values() if part.id in other)
    return [part.title for part in shared if part.kind is PartKind.OTHER]


def _is_reordered(
    before: Mapping[str, EditionPart], after: Mapping[str, EditionPart]
) -> bool:
    """Whether the records that both editions print are in another order."""
    for kind in (PartKind.PRACTICE, PartKind.RECOMMENDATION):
        old = [key for key in before if key in after and before[key].kind is kind]
        new = [key for key in after if key in before and after[key].kind is kind]
        if old != new:
            return True
    return False


def _differ(old: str, new: str) -> bool:
    old, new = without_layout_changes([old, new])
    return _comparable(old) != _comparable(new)


def _comparable(text: str) -> str:
    for former, label in _FORMER_LABELS.items():
        text = text.replace(former, label)
    text = _EVIDENCE.sub(lambda line: "; ".join(sorted(line[1].split("; "))), text)
    return _RELATED_RECOMMENDATIONS.sub("", _CITATION.sub("[cited]", text)).strip()


def parts(markdown: str) -> dict[str, EditionPart]:
    """Return an edition's parts by id, in document order."""
    by_id: dict[str, EditionPart] = {}
    section = above = EditionPart(id="top", title="", text="")
    for piece in split_regions(syntax.FRONT_MATTER.sub("", markdown, count=1)):
        if isinstance(piece, Region):
            key = f"body-{piece.key}"
            # Default text derives from the records, whose changes are listed anyway.
            text = "" if piece.sha == short_sha("") else piece.body.strip()
            title = above.title if piece.key.startswith(THEME_PREFIX) else section.title
            by_id[key] = EditionPart(id=key, title=title, text=text)
            continue
        for part in _split_at_headings(piece, above):
            existing = by_id.get(part.id)
            text = (
                f"{existing.text}\n\n{part.text}"
                if existing and existing.text
                else part.text
            )
            by_id[part.id] = above = replace(part, text=text)
            if part.id.startswith("sec-"):
                section = above
    by_id.pop("top", None)
    return by_id


def _split_at_headings(text: str, above: EditionPart) -> Iterator[EditionPart]:
    """Yield the text under each heading, starting with the rest of ``above``."""
    heading = above
    lines = list[str]()
    for line in text.split("\n"):
        if match := _HEADING.match(line):
            yield replace(heading, text="\n".join(lines).strip("\n"))
            title = unescape(match["title"])  # as it was typed
            heading = EditionPart(id=match["id"], title=title, text="")
            lines = [title]
        else:
            lines.append(line)
    yield replace(heading, text="\n".join(lines).strip("\n"))


def _in_order(
    before: Mapping[str, EditionPart], after: Mapping[str, EditionPart]
) -> list[EditionPart]:
    """Return all parts in the newer order, with removed ones near their old place."""
    order = list(after)
    previous: str | None = None
    for key in before:
        if key not in after:
            order.insert(order.index(previous) + 1 if previous in order else 0, key)
        previous = key
    return [after.get(key) or before[key] for key in order]


def _join_names(changes: Sequence[PartChange]) -> str:
    names = [change.part.name for change in changes[:_MAX_NAMES]]
    if more := len(changes) - len(names):
        names.append(f"{more} more")
    return ", ".join(names)
