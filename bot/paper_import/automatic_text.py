"""Keeps edits to the automatic summary and introductions from freezing old figures."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date

from bot.domain.common.diff import changed_ranges, pair_paragraphs
from bot.domain.common.merging import merge
from bot.domain.whitepaper import Snapshot, assemble
from bot.domain.whitepaper.reimport import GeneratedEdit
from bot.paper_import.sections import SectionText
from templates.whitepaper.documents.plain_text import plain_line
from templates.whitepaper.documents.summaries import default_texts

_TOKEN = re.compile(r"\w+|\S")
_Replacements = set[tuple[str, str]]


def with_current_facts(
    texts: Sequence[SectionText], passages: Iterable[GeneratedEdit], snapshot: Snapshot
) -> list[SectionText]:
    """Bring the edited lines of automatic texts up to date.

    A line stays automatic if its edits only repeat those to the records' ``passages``,
    as after Replace All. Any other is merged with what it would say today.
    """
    edited = [t for t in texts if t.is_automatic and t.edited != t.region.body]
    if not edited:
        return [*texts]
    in_records = _Replacements()
    for passage in passages:
        in_records |= _replacements(passage.before, passage.after)
    today = default_texts(assemble(snapshot, as_of=date.max))
    return [
        _updated(text, today.get(text.region.key, ""), in_records)
        if text in edited
        else text
        for text in texts
    ]


def _updated(text: SectionText, today: str, in_records: _Replacements) -> SectionText:
    current = _changed_lines(text.region.body, today)
    updated = {}
    for old, new in _changed_lines(text.region.body, text.edited).items():
        own = _replacements(old, new)
        if own and own <= in_records:
            updated[new] = old
        elif not old.startswith("- "):  # an item may have given way to another record's
            updated[new] = merge(old, current.get(old, old), new) or new
    lines = (updated.get(line, line) for line in text.edited.split("\n"))
    return replace(text, edited="\n".join(lines))


def _changed_lines(before: str, after: str) -> dict[str, str]:
    old = [*filter(None, before.split("\n"))]
    new = [*filter(None, after.split("\n"))]
    spans = (span for span in pair_paragraphs(old, new) if not span.is_empty)
    return {old[span.start]: new[span.new_start] for span in spans}


def _replacements(before: str, after: str) -> _Replacements:
    old = _TOKEN.findall(plain_line(before))
    new = _TOKEN.findall(plain_line(after))
    return {
        (" ".join(old[start:end]), " ".join(new[new_start:new_end]))
        for start, end, new_start, new_end in changed_ranges(old, new)
    }
