"""The records that written text can refer to, and how to recognise them in it."""

import re
from collections import Counter, UserDict, defaultdict
from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass
from functools import cached_property

from bot.domain.common.folding import fold
from bot.domain.practices.extraction import places
from bot.domain.whitepaper import prose
from bot.domain.whitepaper.editors_check import demands
from bot.domain.whitepaper.editors_check.figures import Figure, figures_in
from bot.domain.whitepaper.numbering import references_in

_WORD = re.compile(r"[^\W\d_]{3,}")
# A capital at the start of a sentence means nothing, unless another follows: MedBack.
_POSSIBLE_NAME = re.compile(
    r"(?:(?<=[\w,] )|(?<=[(-])|\b(?=\w[a-z]*[A-Z]|\w+['\u2019]s))"
    r"[^\W\d_a-z][^\W\d_]{2,}"
)
_PROJECT_NAME = re.compile(r"^[A-Z][a-z]+[A-Z]\w+(?=:)")
_GENERIC_NAME = re.compile(
    r"(?:the|eur|europe|european|union|commission|member|state|national|region|"
    r"regional|city|county|municipality|university|hospital|clinic|clinical|medical|"
    r"health|healthcare|care|digital|data|general|public|centre|center|institute|"
    r"agency|ministry|group|cluster|network|service|innovation|research|life|science|"
    r"sme|gp|gdpr|mdr|covid|january|february|march|april|may|june|july|august|"
    r"september|october|november|december)s?"
)
# A word that one in five practices use, such as "patients", identifies none of them.
_MAX_SHARE = 0.2
# With only four practices, every word would exceed that share.
_ALWAYS_RARE = 3
# Figures are compared in pairs, which would take minutes for a pasted row of data.
_MAX_FIGURES = 30


@dataclass(frozen=True)
class Statement:
    """A sentence or clause."""

    text: str

    @cached_property
    def stems(self) -> set[str]:
        """The stems of its significant words."""
        return prose.stems(self.text)

    @cached_property
    def figures(self) -> list[Figure]:
        """Its figures, in order."""
        return figures_in(self.text)[:_MAX_FIGURES]


@dataclass(frozen=True)
class Source:
    """A printed record that text can refer to; ``texts`` are its fields.

    A ``dissent`` counts only for sentences that are about it. ``origin`` names its
    organisation and place. If it ``needs_citation``, its wording does not identify it.
    ``demand`` is the statement of a recommendation.
    """

    ref: str
    title: str
    texts: tuple[str, ...]
    dissent: str = ""
    origin: str = ""
    country: str = ""
    needs_citation: bool = False
    organisation: str = ""
    demand: str = ""

    @cached_property
    def statements(self) -> list[Statement]:
        """Its sentences."""
        lines = (line for text in self.texts for line in text.split("\n"))
        return [Statement(text) for line in lines for text in prose.sentences(line)]

    @cached_property
    def figures(self) -> list[Figure]:
        """All of its figures."""
        return [figure for item in self.statements for figure in item.figures]

    @cached_property
    def text(self) -> str:
        """Its title and fields as one text."""
        return "\n".join([self.title, *self.texts])

    @cached_property
    def stems(self) -> set[str]:
        """The stems of its significant words."""
        return prose.stems(self.text)


class SourceIndex(UserDict[str, Source]):
    """Sources by reference, which are indexed on the first search."""

    def cited(self, text: str) -> list[str]:
        """Return the records that a text cites by reference or full title."""
        folded = text.casefold()
        by_title = [ref for ref, title in self._titles.items() if title in folded]
        refs = dict.fromkeys([*references_in(text), *by_title])
        return [ref for ref in refs if ref in self]

    def names_in(self, text: str) -> list[str]:
        """Return the practices' places, organisations and project names in a text."""
        words = (word for word in _WORD.findall(text) if not word.islower())
        return [word for word in words if fold(word) in self._by_name]

    def named(self, text: str) -> list[list[str]]:
        """Return, for each name in a text, the practices that it may stand for."""
        return [self._by_name[fold(name)] for name in self.names_in(text)]

    def named_in_full(self, text: str) -> list[str]:
        """Return the records whose own title, organisation or project is in a text."""
        return [
            refs[0]
            for name, refs in self._by_full_name.items()
            if len(refs) == 1
            and name in text
            and re.search(rf"(?<!\w){re.escape(name)}(?!\w)", text)
        ]

    def called_for(self, sentence: str) -> Counter[str]:
        """Return the recommendations that a sentence calls for, and how clearly."""
        if not demands.is_call(sentence):
            return Counter()
        likenesses = Counter[str]()
        for ref, source in self.items():
            texts = (source.title, source.demand) if source.demand else ()
            for text in texts:
                likenesses |= Counter({ref: demands.likeness(sentence, text)})
        return likenesses

    def located(self, text: str) -> list[list[str]]:
        """Return the practices of each country that a text mentions."""
        countries = sorted(places.countries_in(text))
        return [self._by_country.get(country, []) for country in countries]

    def rare_stems(self, statement: Statement) -> set[str]:
        """Return a statement's stems, except those that many practices use."""
        limit = max(_ALWAYS_RARE, _MAX_SHARE * len(self))
        return {
            stem
            for stem in statement.stems
            if len(self._by_stem.get(stem, ())) <= limit
        }

    def similar(self, statement: Statement) -> list[str]:
        """Return the practices that share a rare word with a statement."""
        stems = sorted(self.rare_stems(statement))
        refs = (ref for stem in stems for ref in self._by_stem.get(stem, ()))
        return [*dict.fromkeys(refs)]

    @cached_property
    def _titles(self) -> dict[str, str]:
        return {
            ref: source.title.casefold()
            for ref, source in self.items()
            if " " in source.title
        }

    @cached_property
    def _by_full_name(self) -> dict[str, list[str]]:
        index = defaultdict(list)
        for ref, source in self.items():
            projects = _PROJECT_NAME.findall(source.title)
            for name in sorted({source.title, source.organisation, *projects} - {""}):
                index[name].append(ref)
        return index

    @cached_property
    def _by_stem(self) -> dict[str, list[str]]:
        return self._index(lambda source: source.stems)

    @cached_property
    def _by_country(self) -> dict[str, list[str]]:
        return self._index(lambda source: [source.country])

    @cached_property
    def _by_name(self) -> dict[str, list[str]]:
        tokens = {token for source in self.values() for token in source.text.split()}
        words = {token.strip(".,") for token in tokens}
        return self._index(lambda source: _names(source, words))

    def _index(self, keys: Callable[[Source], Iterable[str]]) -> dict[str, list[str]]:
        index = defaultdict(list)
        for ref, source in self.items():
            if not source.needs_citation:
                for key in keys(source):
                    index[key].append(ref)
        return index


def _names(source: Source, all_words: Collection[str]) -> set[str]:
    """Return a practice's proper names: words that no record has in lower case."""
    words = {*_WORD.findall(source.origin), *_POSSIBLE_NAME.findall(source.text)}
    project = source.title.partition(":")[0]
    if _WORD.fullmatch(project):
        words.add(project)
    return {
        fold(word)
        for word in words
        if word.lower() not in all_words
        and not _GENERIC_NAME.fullmatch(word.lower())
        and not places.is_country_word(word)
    }
