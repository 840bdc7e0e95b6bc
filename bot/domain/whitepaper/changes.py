"""What changed from one edition to the next, read from their Markdown.

The Markdown is the truth, so nothing else has to be kept to compare two editions: every
heading of the machine has an id that says what stands below it, and every body that
people wrote has its marks.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from html import unescape

from bot.domain.whitepaper.markers import FRONT_MATTER, Region, short_sha, split
from bot.domain.whitepaper.values import THEME_PREFIX

_HEADING = re.compile(r"^#{1,6} (?P<title>.*?) ?\{#(?P<id>[A-Za-z0-9_-]+)\}$")
# Number and date of the edition stand there: they differ always and say nothing.
_STAMPED = {"title-page", "sec-colophon"}
# Where a reference came or went, the numbers of all that follow are others.
_CITED = re.compile(r"\[\d+\]\(#ref-\d+\)")
# A new recommendation is told itself, not once more for each practice it rests on.
_CARRIES = re.compile(
    r"^\*\*(?:Related recommendations?|Recommendations that rest on it):\*\* .*\n*",
    re.MULTILINE,
)
_NAMED = 6


class PartKind(StrEnum):
    """What a part of the paper is about."""

    PRACTICE = "practice"
    RECOMMENDATION = "recommendation"
    WRITTEN = "written"
    OTHER = "other"


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """What stands below one heading, or one body that people wrote."""

    id: str
    title: str
    text: str

    @property
    def kind(self) -> PartKind:
        """What it is about, by its id."""
        if self.id.startswith("body-"):
            return PartKind.WRITTEN
        if re.fullmatch(r"[pr]-\d+", self.id):
            is_practice = self.id[0] == "p"
            return PartKind.PRACTICE if is_practice else PartKind.RECOMMENDATION
        return PartKind.OTHER

    @property
    def name(self) -> str:
        """How it is called in a sentence: P-7, or its title."""
        is_numbered = self.kind in {PartKind.PRACTICE, PartKind.RECOMMENDATION}
        return self.id.upper() if is_numbered else self.title


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """One part that reads differently; without ``before`` it is new."""

    part: Part
    before: str = ""
    after: str = ""

    @property
    def is_new(self) -> bool:
        """Whether the older edition had nothing of it."""
        return not self.before

    @property
    def is_gone(self) -> bool:
        """Whether the newer edition has nothing of it."""
        return not self.after


@dataclass(frozen=True, slots=True, kw_only=True)
class Changes:
    """What changed from the edition ``old`` to ``new``, in the order of the paper."""

    old: str
    new: str
    changes: tuple[Change, ...] = ()

    def of(self, *kinds: PartKind) -> tuple[Change, ...]:
        """Return the changes of parts of these kinds."""
        return tuple(each for each in self.changes if each.part.kind in kinds)

    @property
    def summary(self) -> str:
        """Return them in a sentence or two, for the list of editions."""
        numbered = self.of(PartKind.PRACTICE, PartKind.RECOMMENDATION)
        written = self.of(PartKind.WRITTEN)
        lists = {
            "New": [each for each in numbered if each.is_new],
            "Gone": [each for each in numbered if each.is_gone],
            "Changed": [
                each for each in numbered if not each.is_new and not each.is_gone
            ],
            "Written": [each for each in written if not each.is_gone],
            "Taken out": [each for each in written if each.is_gone],
        }
        said = [f"{word}: {_listed(found)}." for word, found in lists.items() if found]
        if said:
            return " ".join(said)
        if self.changes:
            return "Only lists and counts."
        return "Nothing changed."


def between(old: str, new: str, *, names: tuple[str, str] = ("", "")) -> Changes:
    """Return what changed from one edition's Markdown to another's."""
    before, after = parts(old), parts(new)
    changes = []
    for part in _in_order(before, after):
        was, now = (e[part.id].text if part.id in e else "" for e in (before, after))
        if part.id not in _STAMPED and _compared(was) != _compared(now):
            changes.append(Change(part=part, before=was, after=now))
    return Changes(old=names[0], new=names[1], changes=tuple(changes))


def _compared(text: str) -> str:
    return _CARRIES.sub("", _CITED.sub("[cited]", text)).strip()


def parts(markdown: str) -> dict[str, Part]:
    """Return the parts of an edition by id, in the order of the paper."""
    found: dict[str, Part] = {}
    section = above = Part(id="top", title="", text="")
    for piece in split(FRONT_MATTER.sub("", markdown, count=1)):
        if isinstance(piece, Region):
            key = f"body-{piece.key}"
            # Composed text follows from the records, whose changes are listed.
            text = "" if piece.sha == short_sha("") else piece.body.strip()
            title = above.title if piece.key.startswith(THEME_PREFIX) else section.title
            found[key] = Part(id=key, title=title, text=text)
            continue
        for part in _below_headings(piece, above):
            known = found.get(part.id)
            text = f"{known.text}\n\n{part.text}" if known and known.text else part.text
            found[part.id] = above = replace(part, text=text)
            if part.id.startswith("sec-"):
                section = above
    found.pop("top", None)
    return found


def _below_headings(text: str, above: Part) -> Iterator[Part]:
    """Yield what stands below each heading; first what belongs to the one above."""
    heading, lines = above, list[str]()
    for line in text.split("\n"):
        if match := _HEADING.match(line):
            yield replace(heading, text="\n".join(lines).strip("\n"))
            title = unescape(match["title"])  # as it was typed
            heading, lines = Part(id=match["id"], title=title, text=""), [title]
        else:
            lines.append(line)
    yield replace(heading, text="\n".join(lines).strip("\n"))


def _in_order(before: Mapping[str, Part], after: Mapping[str, Part]) -> list[Part]:
    """Return all parts in the order of the newer paper; what is gone stays near."""
    order = list(after)
    previous: str | None = None
    for key in before:
        if key not in after:
            order.insert(order.index(previous) + 1 if previous in order else 0, key)
        previous = key
    return [after.get(key) or before[key] for key in order]


def _listed(changes: Sequence[Change]) -> str:
    names = [each.part.name for each in changes[:_NAMED]]
    if more := len(changes) - len(names):
        names.append(f"{more} more")
    return ", ".join(names)
