"""Finds written text that rests on a record which has been dropped or has changed.

A sentence is matched with the records as they were, then compared with today's.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from typing import NamedTuple

from bot.domain.common.comparing.diff import similarity
from bot.domain.whitepaper import prose
from bot.domain.whitepaper.editors_check import claims, comparison, demands
from bot.domain.whitepaper.editors_check.figures import Figure, Unit
from bot.domain.whitepaper.editors_check.sources import Source, SourceIndex, Statement
from bot.domain.whitepaper.editors_check.subjects import Link, subjects_of
from bot.domain.whitepaper.numbering import references_in

_EXAMPLE = re.compile(r"\b(?:practice|example|case|project|pilot|scheme|initiative)\b")
# A name is not enough, as it may be a place where the group has met.
_MAX_LINK_CLUES = 2
# A shared figure, such as 1,420, is less likely to be chance than a shared word.
_FIGURE_CLUES = 2
_MIN_WORDING_CLUES = 4
# Editors correct the grammar of what they quote.
_MIN_QUOTATION_SIMILARITY = 75  # per cent


class OutdatedSentence(NamedTuple):
    """A sentence, its record, and what that says today unless it was dropped."""

    text: str
    ref: str
    today: str = ""


@dataclass(frozen=True)
class RecordHistory:
    """The printed records, and the ``former`` ones (``former_records.py``)."""

    today: SourceIndex
    former: tuple[Source, ...]

    def outdated_in(self, text: str) -> Iterator[OutdatedSentence]:
        """Yield the sentences that rest on what the paper no longer says."""
        for sentence in claims.statements(text) if self.former else ():
            # The check reports the number of an unprinted record anyway.
            is_reported = set(references_in(sentence.text)).difference(self.today)
            if is_reported or prose.is_about_earlier_edition(sentence.text):
                continue
            for ref in (*self._practices(sentence), *self._recommendations(sentence)):
                if ref not in self.today:
                    yield OutdatedSentence(sentence.text, ref)
                elif self._has_lost(ref, sentence):
                    yield OutdatedSentence(sentence.text, ref, self._now(ref, sentence))

    def against_title(self, ref: str) -> str:
        """Return what a printed record says instead of its title, if they differ."""
        source = self.today[ref]
        title = Statement(source.title)
        is_contradicted = comparison.contradicts(title, Statement(source.demand))
        if is_contradicted or self._has_lost(ref, title):
            return self._now(ref, title)
        return ""

    @cached_property
    def _before(self) -> SourceIndex:
        return self.today | {source.ref: source for source in self.former}

    def _practices(self, sentence: Statement) -> list[str]:
        index = self._before
        subjects = subjects_of(sentence, index, {}, self.today)
        refs = index.named_in_full(sentence.text)
        refs += self._quoted(sentence)
        refs += [
            ref
            for ref, link in subjects.items()
            if _is_about(sentence, index[ref], link, index)
        ]
        return [ref for ref in dict.fromkeys(refs) if not index[ref].demand]

    def _quoted(self, sentence: Statement) -> Iterator[str]:
        """Yield the record that each quotation is from; a printed one if in doubt."""
        for quotation in claims.quotations(sentence.text):
            score, _, ref = max(
                (_likeness(quotation, source), ref in self.today, ref)
                for ref, source in self._before.items()
            )
            if score >= _MIN_QUOTATION_SIMILARITY:
                yield ref

    def _recommendations(self, sentence: Statement) -> list[str]:
        text = sentence.text
        index = self._before
        cited = dict.fromkeys([*references_in(text), *index.named_in_full(text)])
        if refs := [ref for ref in cited if index[ref].demand]:
            return refs
        before = index.called_for(text)
        today = self.today.called_for(text)
        # Another recommendation may have taken over the demand.
        return [
            ref
            for ref, likeness in before.most_common(1)
            if all(today[other] < likeness for other in today if other != ref)
        ]

    def _has_lost(self, ref: str, sentence: Statement) -> bool:
        """Whether a sentence has a figure or demand that its record has lost."""
        before = self._before[ref]
        today = self.today[ref]
        if before.demand != today.demand and demands.keeps_former_wording(
            sentence.text, before=before.demand, now=today.demand
        ):
            return True
        if before == today or not sentence.figures:
            return False
        old = _stated(sentence, _body(before))
        # "30 days instead of 90" has the new figure too.
        return _stated(sentence, _body(today)) < old

    def _now(self, ref: str, sentence: Statement) -> str:
        source = self.today[ref]
        closest = max(
            _body(source).statements,
            key=lambda item: (len(item.stems & sentence.stems), len(item.text)),
            default=Statement(source.title),
        )
        return source.demand or closest.text


def _likeness(quotation: str, source: Source) -> float:
    """Return in per cent how closely a quotation follows a record's words."""
    if quotation.rstrip(".,") in source.text:
        return 100
    texts = (*source.texts, *(each.text for each in source.statements))
    return max((similarity(quotation, text) for text in texts), default=0)


def _is_about(
    sentence: Statement, source: Source, link: Link, index: SourceIndex
) -> bool:
    """Whether there are enough clues that a sentence reports on a practice."""
    if source.ref in references_in(sentence.text):
        return True
    names = prose.stems(" ".join(index.names_in(sentence.text)))
    words = (index.rare_stems(sentence) - names) & source.stems
    clues = len(words) + _FIGURE_CLUES * len(_stated(sentence, source))
    needed = claims.clues_needed(sentence, Link.WORDING)
    # A title in lower case, such as "hospital at home", may be a general term.
    if link in {Link.WORDING, Link.CITATION}:
        return clues >= max(needed, _MIN_WORDING_CLUES)
    if _EXAMPLE.search(sentence.text.replace("for example", "")):
        clues += _MAX_LINK_CLUES
    return clues + min(link, _MAX_LINK_CLUES) >= needed


def _stated(sentence: Statement, source: Source) -> set[Figure]:
    return {
        claim
        for claim in sentence.figures
        if (source.demand or not (claim.unit is Unit.YEAR or claim.is_small_word))
        and any(map(claim.states, source.figures))
    }


def _body(source: Source) -> Source:
    """Return a record without its title and rationale, which may be outdated too."""
    if source.demand:
        return replace(source, texts=(source.demand,))
    texts = tuple(text for text in source.texts if text != source.title)
    return replace(source, texts=texts)
