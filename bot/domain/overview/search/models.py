"""Search: what can be found, who may find it, and the results."""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from enum import IntEnum, StrEnum
from typing import NamedTuple

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.folding import fold_for_search
from bot.domain.common.words import SearchQuery, Span, excerpt, words_of
from bot.domain.practices import Practice
from bot.domain.practices.search import (
    RETIRED,
    PracticeLabels,
    ReadableStates,
    passages,
)

PAGE_SIZE = 10
# Counting further would take longer than the search itself.
MAX_COUNT = 500
# A record that uses a word this often is about it.
_FREQUENT = 3
_KIND_FILTER = re.compile(r"(?<!\S)in:(\S+)", re.IGNORECASE)


class RecordKind(StrEnum):
    """What can be searched; the values are what people type after ``in:``."""

    PRACTICE = "practices"
    MINUTES = "minutes"
    DECISION = "decisions"
    ACTION = "actions"
    RECOMMENDATION = "recommendations"
    SURVEY = "surveys"
    SECTION = "paper"


_KIND_NAMES = {
    **{kind.removesuffix("s"): kind for kind in RecordKind},
    **dict.fromkeys(("meeting", "note"), RecordKind.MINUTES),
    **dict.fromkeys(("whitepaper", "section"), RecordKind.SECTION),
    "answer": RecordKind.SURVEY,
}


class Zone(IntEnum):
    """Where a word occurs in a record, most significant first."""

    TITLE = 1
    SUMMARY = 2
    FACTS = 3
    BODY = 4


_ZONES = {
    **dict.fromkeys(("title", "title_original"), Zone.TITLE),
    **dict.fromkeys(("summary", "statement"), Zone.SUMMARY),
    **dict.fromkeys(("themes", "networks", "organisation", "cluster"), Zone.FACTS),
    **dict.fromkeys(("country", "nuts_name", "agenda"), Zone.FACTS),
}


class Passage(NamedTuple):
    """A searchable text and the name of its field."""

    field: str
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SearchRecord:
    """A record of any kind, as it is indexed and shown in results.

    ``ref`` is its number (``D-5``), if it has one. ``key`` identifies a section in
    commands. Retired records (withdrawn, cancelled, superseded) rank last. ``keywords``
    are searched but never shown.
    """

    kind: RecordKind
    sig_id: int
    id: int
    ref: str
    title: str
    when: date | datetime
    passages: Sequence[Passage] = ()
    keywords: str = ""
    status: str = ""
    key: str = ""
    is_retired: bool = False
    practice: Practice | None = None

    @property
    def revision(self) -> int:
        """The version of a practice; 0 for other kinds."""
        return self.practice.revision if self.practice else 0

    def zones(self) -> Mapping[str, Zone]:
        """Return each word with the most significant zone in which it occurs."""
        texts = [(Zone.TITLE, self.title), (Zone.FACTS, self.keywords)]
        texts += [(_ZONES.get(name, Zone.BODY), text) for name, text in self.passages]
        zones: dict[str, Zone] = {}
        counts: Counter[str] = Counter()
        for zone, text in sorted(texts, reverse=True):
            words = words_of(text)
            counts.update(words)
            zones |= dict.fromkeys(words, zone)
        for word, times in counts.items():
            if times >= _FREQUENT:
                zones[word] = min(zones[word], Zone.FACTS)
        if "-" in self.ref:
            zones[fold_for_search(self.ref).replace("-", "")] = Zone.TITLE
        return zones


def practice_record(
    practice: Practice, labels: PracticeLabels, when: date | datetime
) -> SearchRecord:
    """Return one version of a practice as a searchable record."""
    content = practice.content
    texts = passages(practice, labels)
    return SearchRecord(
        kind=RecordKind.PRACTICE,
        sig_id=practice.sig_id,
        id=practice.id,
        ref=practice.ref,
        title=content.title,
        when=when,
        passages=[Passage(name, text) for name, text in texts if name != "title"],
        keywords=" ".join((*content.themes, *content.networks)),
        status=practice.status.word,
        is_retired=practice.status in RETIRED,
        practice=practice,
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class Scope:
    """What one search covers.

    ``reach`` says which practices the user may read. ``only`` limits a kind to these
    record ids, such as a guest's own actions.
    """

    sig_id: int
    kinds: frozenset[RecordKind]
    reach: ReadableStates
    only: Mapping[RecordKind, Collection[int]] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Hit:
    """A matching record and its best passage.

    It is exact if it has every search word, and weak if it is only the model's guess.
    """

    record: SearchRecord
    is_exact: bool
    title: tuple[Span, ...]
    field: str = ""
    passage: tuple[Span, ...] = ()
    is_weak: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Results:
    """One page of hits; nearest matches follow the last exact match.

    ``text`` is the whole request and ``words`` the same without filters. ``total``
    counts exact matches, up to ``MAX_COUNT`` or the end of this page; one more than
    that means that there are more. ``is_partial`` says that the model was not ready, so
    that the same search may soon find more.
    """

    sig_id: int
    zone: str
    text: str
    words: str
    kinds: frozenset[RecordKind] = frozenset()
    total: int = 0
    offset: int = 0
    hits: tuple[Hit, ...] = ()
    is_partial: bool = False


def split_kinds(text: str) -> tuple[frozenset[RecordKind], str]:
    """Return the kinds that ``in:`` filters select, and the rest of the text.

    Raises:
        InvalidInputError: A filter names no kind.
    """
    names = [name.lower().removesuffix("s") for name in _KIND_FILTER.findall(text)]
    if not _KIND_NAMES.keys() >= set(names):
        choices = ", ".join(f"in:{kind}" for kind in RecordKind)
        raise InvalidInputError({"search": f"You can narrow a search with {choices}."})
    return frozenset(_KIND_NAMES[name] for name in names), _KIND_FILTER.sub("", text)


def hit_for(
    record: SearchRecord,
    query: SearchQuery,
    similar: Sequence[Collection[str]] | None = None,
) -> Hit:
    """Return a hit with the first passage that matches the most search terms.

    For a nearest match, ``similar`` has the words that count for each term.
    """
    terms = similar or [{word} for word in query.words]
    targets = frozenset[str]().union(*terms)
    prefix = "" if similar else query.prefix

    def matched(words: Iterable[str]) -> set[str]:
        return {w for w in words if w in targets or (prefix and w.startswith(prefix))}

    def count(words: Collection[str]) -> int:
        stems = {*words, *(prefix for w in words if w.startswith(prefix))}
        return len(terms) - sum(map(stems.isdisjoint, terms))

    best = next(iter(record.passages), Passage("", ""))
    best_score = 0
    for passage in record.passages:
        # Most passages have none of the words, and a substring test is much cheaper.
        folded = fold_for_search(passage.text).replace("-", "")
        present = [word for word in targets if word in folded]
        if present and count(present) > best_score:
            score = count(matched(words_of(passage.text)))
            if score > best_score:
                best = passage
                best_score = score
        if best_score == len(terms):
            break
    highlights = matched(words_of(f"{record.title} {best.text}"))
    return Hit(
        record=record,
        is_exact=similar is None,
        title=excerpt(record.title, highlights),
        field=best.field,
        passage=excerpt(best.text, highlights),
    )
