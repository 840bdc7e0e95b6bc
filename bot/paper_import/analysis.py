"""Separates the editors' words in a returned analysis from what its draft generated."""

import re
from collections.abc import Iterator
from dataclasses import replace
from functools import partial

from bot.domain.common.comparing.diff import similarity
from bot.domain.common.folding import letters_only
from bot.domain.whitepaper.automatic_text import commentary, former_analysis
from bot.domain.whitepaper.automatic_text.commentary import (
    CONCLUSIONS,
    QUOTATIONS,
    TABLE,
    Commentary,
)
from bot.domain.whitepaper.automatic_text.live_text import line_checksums
from bot.domain.whitepaper.automatic_text.quotations import Quotation
from bot.domain.whitepaper.markup.markers import short_sha
from bot.paper_import.sections import SectionText, with_references
from templates.whitepaper.documents.analysis import TABLE_HEAD

# A table, a heading, or a paragraph or list item, which a text editor may have wrapped.
_BLOCK = re.compile(
    r"(?m)^\|.*(?:\n\|.*)*|^#.*|^ *\S.*(?:\n(?! *(?:[-*+] |\d+[.)] |[#|]|$)).+)*"
)
_OMISSION = re.compile(r"…|\.\.\.")
_MIN_SIMILARITY = 80
_MIN_CORRECTED_SHARE = 0.6
_MIN_CORRECTED_SIMILARITY = 50


class PrintedAnalysis:
    """The analysis as a draft printed it; ``stored`` is the editors' text today."""

    def __init__(self, printed: str, stored: str) -> None:
        self._stored = stored
        self._generated = dict[str, str]()  # each block's obstacle
        self._written = set[str]()
        for part in commentary.SUBSECTION.split(printed):
            for block in _BLOCK.findall(part):
                has_our_form = block.startswith(TABLE_HEAD) or Quotation.parse(block)
                if has_our_form and block not in stored:
                    self._generated[block] = commentary.kind_of(part)
                else:
                    self._written.add(block)
        counts = (match[0] for match in former_analysis.SENTENCE.finditer(printed))
        self._counts = line_checksums(each for each in counts if each not in stored)

    def as_commentary(self, text: SectionText) -> SectionText:
        """Return a file's analysis in its stored form, to merge like any section."""
        text = with_references(text)
        base = self._own_words(text.region.body)
        edited = self._own_words(text.edited)
        is_fresh = short_sha(self._stored) == text.region.sha
        edited, base, stored = aligned(edited, base, base if is_fresh else self._stored)
        edited = edited if text.edited.strip() else ""
        region = replace(text.region, body=base)
        return replace(text, region=region, edited=edited, printed=stored)

    def corrections(self, text: SectionText) -> Iterator[tuple[Quotation, str]]:
        """Yield each reworded quotation with its new words; a cut is no correction."""
        for block in _BLOCK.findall(text.edited):
            original = self._original(block)
            old = Quotation.parse(original)
            new = Quotation.parse(block)
            if old is None or new is None or block in text.region.body:
                continue
            is_cut = (
                len(new.words) < len(old.words) * _MIN_CORRECTED_SHARE
                or new.words.rstrip(".") in old.words
                or _OMISSION.findall(new.words) != _OMISSION.findall(old.words)
            )
            is_other = similarity(old.words, new.words) < _MIN_CORRECTED_SIMILARITY
            if not (is_cut or is_other or original in text.edited):
                yield old, new.words

    def _own_words(self, text: str) -> str:
        if TABLE in text:  # a file with only this section has the stored form
            return text
        parts = commentary.SUBSECTION.split(text)
        headed = {commentary.kind_of(part) for part in parts}
        own = "".join(self._subsection(part, headed) for part in parts)
        own = former_analysis.without_counts(own, self._counts)
        had_obstacles = self._generated or self._counts
        is_replaced = had_obstacles or not commentary.is_commentary(self._stored)
        return text if own == text and is_replaced else Commentary.parse(own).text()

    def _subsection(self, text: str, headed: set[str]) -> str:
        """Restore the placeholders, and the heading if it was reworded."""
        originals = map(self._original, _BLOCK.findall(text))
        missing = {self._generated[each] for each in originals if each} - headed
        if missing and text.startswith("###") and not commentary.kind_of(text):
            body = text.partition("\n")[2]
            text = f"{commentary.heading(min(missing))}\n{body}"
        return _BLOCK.sub(self._with_placeholder, text)

    def _with_placeholder(self, block: re.Match[str]) -> str:
        original = self._original(block[0])
        if not original:
            return block[0]
        if original.startswith(TABLE_HEAD):
            return TABLE
        item = Quotation.parse(block[0])
        # Unlike "(sic)", a sentence makes sense apart from its quotation.
        remark = item.remark if item and item.remark[:1].isalnum() else ""
        return f"\n{QUOTATIONS}\n\n{remark}\n"

    def _original(self, block: str) -> str:
        """Return the generated block of which this is a version, if there is one."""
        if block in self._written:
            return ""
        item = Quotation.parse(block)
        # A practice may be quoted under several obstacles.
        closest = sorted(self._generated, key=partial(similarity, block), reverse=True)
        for original in closest:
            quoted = Quotation.parse(original)
            if item and quoted:
                is_same = item.ref == quoted.ref
            else:
                score = similarity(letters_only(original), letters_only(block))
                has_head = not quoted and block.startswith(TABLE_HEAD)
                is_same = has_head or score >= _MIN_SIMILARITY
            if is_same:
                return original
        return ""


def aligned(*texts: str) -> list[str]:
    """Give versions the same headings, so that a merge keeps the obstacles apart."""
    parsed = {t: Commentary.parse(t) for t in texts if commentary.is_commentary(t)}
    kinds = [kind for each in parsed.values() for kind in each.obstacles]
    # Without this empty heading, an addition to the last obstacle could pass another.
    if len(parsed) == len(texts) and any(each.closing for each in parsed.values()):
        for text, own in parsed.items():
            if not own.closing.startswith(CONCLUSIONS):
                closing = commentary.joined([CONCLUSIONS, own.closing])
                parsed[text] = replace(own, closing=closing)
    return [parsed[text].text(kinds) if text in parsed else text for text in texts]
