"""Finds written sentences about practices that the paper no longer prints."""

import re
from collections.abc import Iterator

from bot.domain.practices import PracticeContent
from bot.domain.whitepaper import prose
from bot.domain.whitepaper.document import Document, DroppedMention
from bot.domain.whitepaper.figures import Unit, figures_in
from bot.domain.whitepaper.models import Snapshot
from bot.domain.whitepaper.numbering import references_in
from bot.domain.whitepaper.selection import as_printed


def mentions(snapshot: Snapshot, paper: Document) -> Iterator[DroppedMention]:
    """Yield each section's first sentence about each practice that was dropped."""
    printed = paper.refs
    dropped = [p for p in snapshot.practices if p.accepted_at and p.ref not in printed]
    if not dropped:
        return
    other_names = {cluster.name for cluster in snapshot.clusters}
    other_names |= {box.content.organisation or "" for box in paper.register}
    other_names |= {box.content.title for box in paper.register}
    # As printed, so that the finding does not give away an anonymous practice.
    contents = {p.ref: p.content for p in as_printed(snapshot, dropped)}
    for section in (section for section in paper.sections if section.is_protected):
        sentences = _uncited_sentences(paper.written_text(section))
        for ref, content in contents.items():
            names = {content.organisation, content.title} - other_names
            for sentence in sentences:
                is_named = any(_has_name(sentence, name) for name in names)
                if is_named or _has_place_and_figure(sentence, content):
                    yield DroppedMention(section, ref, sentence)
                    break


def _uncited_sentences(text: str) -> list[str]:
    """Return the sentences without a number, which the check would report anyway."""
    sentences = (each for line in text.split("\n") for each in prose.sentences(line))
    return [sentence for sentence in sentences if not references_in(sentence)]


def _has_name(sentence: str, name: str | None) -> bool:
    if not name or name not in sentence:
        return False
    return bool(re.search(rf"(?<!\w){re.escape(name)}(?!\w)", sentence))


def _has_place_and_figure(sentence: str, content: PracticeContent) -> bool:
    # A place alone is not enough: the group may have met there.
    if not _has_name(sentence, content.nuts_name):
        return False
    own = figures_in(f"{content.description}\n{content.evidence}")
    claims = (claim for claim in figures_in(sentence) if claim.unit is not Unit.YEAR)
    return any(claim.states(figure) for claim in claims for figure in own)
