"""Finds the figures and quotations in written text that differ from the records.

A figure must be in the record that its sentence cites. Without a citation it may well
be a fact from elsewhere, so it is reported only if enough clues point to a different
figure in a practice.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from html import unescape
from itertools import pairwise, takewhile
from typing import NamedTuple

from bot.domain.whitepaper import prose
from bot.domain.whitepaper.editors_check import comparison
from bot.domain.whitepaper.editors_check.figures import Figure, Unit
from bot.domain.whitepaper.editors_check.sources import Source, SourceIndex, Statement
from bot.domain.whitepaper.editors_check.subjects import Link, mentioned_in, subjects_of
from bot.domain.whitepaper.numbering import references_in

_PASSAGE_START = re.compile(r"\n[ \t]*\n|\n(?=[ \t]*(?:[-*+|#]|\d+[.)] ))")
_MARKUP = re.compile(r"^\s*(?:[-+>]|\d+[.)]) |\]\([^()\s]*\)|[*_\\`]")
_QUOTATION = re.compile(r"[“„«\"]([^“”„«»\"]{1,1000})[”“»\"]")
_OMISSION = re.compile(r"\[[^\[\]]*\]|…|\.\.\.")
_LEADING_CITATION = re.compile(r"\([^()]*\b[PR]-\d+[^()]*\)\.?")
_WORD = re.compile(r"[^\W\d_]+|\d")
# Fewer words in quotation marks are usually a term, such as “living lab”.
_MIN_QUOTED_WORDS = 4
# A quotation mark that is never closed must not swallow the rest of the passage.
_MAX_QUOTATION = 1000
# The check compares these with the paper's own counts.
_PAPER_NOUNS = {"practices", "recommendations", "clusters", "countries", "themes"}
_CLAUSE_BREAK = re.compile(r".*(?=;| (?:while|whereas|but|and|against|compared) )|.*,")
# Statistics and the group's own affairs.
_GENERAL = re.compile(
    r"\b(?:europe(?:ans?)?|EU|OECD|(?-i:WHO)|eurostat|world\w*|global\w*|nation\w+|"
    r"inhabitants|population|GDP|studies|estimate[sd]?|typical\w*|usually|elsewhere|"
    r"often|generally|accounts? for|according to|an? (?:\w+ )?(?:study|survey|report)|"
    r"^an? (?:\w+ ){1,3}(?:can|may)|"
    r"law|directive|regulation|(?:the|this|our) (?:group|paper|chapter)|we)\b",
    re.IGNORECASE,
)
_INTENTION = re.compile(
    r"\b(?:should|would|will|must|target|goal|recommends?|deserves?|"
    r"(?:aim|plan|want|hope|expect|intend)s? (?:is )?to)\b"
)
_EXPIRY = re.compile(r"\b(?:ends?|expires?|runs? out|is due) (?:in|by|after) 20\d\d")
_PARTICULAR = re.compile(rf"^(?:The|One|Each) |\b(?:now|{prose.PAST_TENSE})\b")
# For example a name and a similar figure, or the past tense, two shared words and a
# similar figure. "Food waste is 30% of all waste" has only three clues.
_MIN_CLUES = 4
_MIN_CLUES_IF_GENERAL = 6
_DISSENT = re.compile(r"dissent|object|disagree|oppos", re.IGNORECASE)


class Mismatch(NamedTuple):
    """A figure or quotation that is in none of the ``cited`` records.

    ``original`` is the record's sentence with the corresponding figure, if any.
    """

    text: str
    cited: tuple[str, ...]
    is_quotation: bool = False
    original: str = ""


def mismatches(
    text: str, sources: Mapping[str, Source], context: Sequence[str] = ()
) -> list[Mismatch]:
    """Return what a text wrongly attributes to records.

    ``context`` are the references that the text is about without having to cite them.
    To check several texts, pass a ``SourceIndex``, so that it is built only once.
    """
    index = sources if isinstance(sources, SourceIndex) else SourceIndex(sources)
    found: list[Mismatch] = []
    introduced: dict[str, Link] = {}
    for passage in _PASSAGE_START.split(text):
        words = plain(passage)
        # The subject of a heading or an introductory line applies to what follows.
        if words.lstrip().startswith("#") or words.rstrip().endswith(":"):
            introduced = mentioned_in(Statement(words), index, context)
        sentences = [*map(Statement, _sentences(words))]
        if _QUOTATION.search(words) or any(item.figures for item in sentences):
            nearby = [*index.cited(words), *introduced, *context]
            found += _check_passage(sentences, index, introduced, nearby)
    return [*dict.fromkeys(found)]


def plain(markdown: str) -> str:
    """Return a passage without its list mark, emphasis and link targets."""
    return _MARKUP.sub("", unescape(markdown))


def statements(markdown: str) -> Iterator[Statement]:
    """Yield the sentences of a written text."""
    for passage in _PASSAGE_START.split(markdown):
        yield from map(Statement, _sentences(plain(passage)))


def quotations(text: str) -> list[str]:
    """Return what a text quotes, except for mere terms."""
    quoted = _QUOTATION.findall(text)
    return [words for words in quoted if len(words.split()) >= _MIN_QUOTED_WORDS]


def _sentences(passage: str) -> list[str]:
    """Split a passage, keeping quotations whole and with the citation after them."""
    if passage.lstrip().startswith("|"):
        return [" ".join(passage.split())]
    result: list[str] = []
    for sentence in prose.sentences(passage):
        last = result[-1] if result else ""
        is_in_quotation = last.count("“") > last.count("”") or last.count('"') % 2
        if is_in_quotation and len(last) < _MAX_QUOTATION:
            result[-1] += f" {sentence}"
        elif last and (citation := _LEADING_CITATION.match(sentence)):
            result[-1] += f" {citation[0]}"
            result.append(sentence[citation.end() :])
        else:
            result.append(sentence)
    return result


def _check_passage(
    sentences: Sequence[Statement],
    index: SourceIndex,
    subjects: Mapping[str, Link],
    nearby: Sequence[str],
) -> Iterator[Mismatch]:
    for sentence in sentences:
        subjects = subjects_of(sentence, index, subjects, nearby)
        # The check reports an unprinted record anyway, and its figures are unknown.
        if any(ref not in index for ref in references_in(sentence.text)):
            subjects = {}
        wrong = [*_wrong_figures(sentence, subjects, index)]
        yield from wrong or _wrong_quotations(sentence, subjects, index, nearby)
        if not wrong and _is_unconfirmed(sentence, subjects, index):
            subjects = {
                ref: link for ref, link in subjects.items() if link >= Link.NAME
            }


def _is_unconfirmed(
    sentence: Statement, refs: Iterable[str], index: SourceIndex
) -> bool:
    """Whether a sentence is general, or none of its figures is from these records."""
    sources = [index[ref] for ref in refs]
    supported = [
        comparison.is_supported(claim, sentence, sources) for claim in sentence.figures
    ]
    return not any(supported) if supported else bool(_GENERAL.search(sentence.text))


def _sources(
    sentence: Statement, subjects: Mapping[str, Link], index: SourceIndex
) -> dict[Source, Link]:
    sources = {index[ref]: link for ref, link in subjects.items()}
    if _DISSENT.search(sentence.text):
        for ref, link in subjects.items():
            sources[Source(ref, "", (index[ref].dissent,))] = link
    return sources


def _clauses(sentence: Statement) -> Iterator[Statement]:
    """Split a sentence between figures that may belong to different records."""
    start = 0
    for first, second in pairwise(sentence.figures):
        end = first.start + len(first.text)
        gap = _CLAUSE_BREAK.match(sentence.text, end, second.start)
        if gap and not second.is_range_end:
            yield Statement(sentence.text[start : gap.end()])
            start = gap.end()
    yield Statement(sentence.text[start:])


def _wrong_figures(
    sentence: Statement, subjects: Mapping[str, Link], index: SourceIndex
) -> Iterator[Mismatch]:
    for clause in _clauses(sentence):
        own = (
            subjects
            if clause == sentence
            else _clause_subjects(clause, subjects, index)
        )
        sources = _sources(sentence, own, index)
        # A name has been counted as the link already.
        stems = index.rare_stems(clause) - prose.stems(
            " ".join(index.names_in(clause.text))
        )
        cited = tuple(ref for ref, link in own.items() if link is Link.CITATION)
        is_intention = _INTENTION.search(clause.text) or _EXPIRY.search(clause.text)
        for claim in filter(_is_checked, clause.figures):
            if is_intention and (claim.unit is Unit.YEAR or not cited):
                continue
            if comparison.is_supported(claim, clause, [*sources]):
                continue
            origin = comparison.counterpart(claim, clause, stems, sources)
            if origin and origin.clues >= clues_needed(sentence, own[origin.ref]):
                yield Mismatch(
                    _with_noun(claim), (origin.ref,), original=origin.sentence
                )
            elif cited and claim.unit is not Unit.YEAR and not claim.is_small_word:
                yield Mismatch(_with_noun(claim), cited)


def _clause_subjects(
    clause: Statement, subjects: Mapping[str, Link], index: SourceIndex
) -> Mapping[str, Link]:
    """Return the records that a clause is about, given those of its sentence."""
    if not subjects:
        return {}
    own = subjects_of(clause, index, subjects, subjects)
    if mentioned_in(clause, index, subjects):
        return {ref: max(link, subjects.get(ref, link)) for ref, link in own.items()}
    return {**own, **subjects}


def _is_checked(claim: Figure) -> bool:
    is_paper_count = _PAPER_NOUNS.intersection(claim.after) or claim.before.endswith(
        "met"
    )
    return not is_paper_count and claim.text.lower() != "one"


def clues_needed(sentence: Statement, link: Link) -> int:
    """Return how many clues it takes to attribute a sentence to a practice."""
    if _GENERAL.search(sentence.text):
        return _MIN_CLUES_IF_GENERAL
    # General facts are mostly in the present tense, and reports in the past.
    is_report = link < Link.PRONOUN and bool(_PARTICULAR.search(sentence.text))
    return _MIN_CLUES - is_report


def _wrong_quotations(
    sentence: Statement,
    subjects: Mapping[str, Link],
    index: SourceIndex,
    nearby: Sequence[str],
) -> Iterator[Mismatch]:
    # A name is not enough here: the writer may have spoken to someone in Freiburg.
    refs = tuple(
        ref
        for ref, link in subjects.items()
        if link is Link.CITATION
        or (ref in nearby and len(sentence.stems & index[ref].stems) > 1)
    )
    if not refs:
        return
    for quotation in quotations(sentence.text):
        is_title = _words(quotation) in {_words(item.title) for item in index.values()}
        sources = _sources(sentence, subjects, index)
        is_quoted = any(_is_quoted(quotation, source) for source in sources)
        if not is_title and not is_quoted:
            yield Mismatch(quotation, refs, is_quotation=True)


def _is_quoted(quotation: str, source: Source) -> bool:
    words = _words(source.text)
    return all(_words(piece) in words for piece in _OMISSION.split(quotation))


def _with_noun(figure: Figure) -> str:
    nouns = takewhile(prose.stems, figure.after) if figure.unit is Unit.OTHER else ()
    period = ["per", figure.per] if figure.per else []
    return " ".join([figure.text, *nouns, *period])


def _words(text: str) -> str:
    """Return letters and digits only, so that 53% equals 53 % and 1,400 1.400."""
    return "".join(_WORD.findall(text.casefold()))
