"""Keeps the unedited parts of a written summary up to date.

Editors start from the automatic summary, so what they save is a mix of their words and
ours. Checksums of the automatic text that they were shown tell the two apart. An
unedited paragraph or list is replaced as a whole. In an edited one, the unedited
sentences and items are updated, and items come and go with their records, except those
that an editor deleted (``summary_edits.py``). The stored text is never changed.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from html import unescape
from typing import Self

from bot.domain.common.text import digest
from bot.domain.whitepaper.markup.markers import Region, region_of
from bot.domain.whitepaper.models import SUMMARY, Edition, Paper
from bot.domain.whitepaper.numbering import Numbering, references_in

NEWS = "news"
_MORE = "more"
_CHECKSUM_DIGITS = 12
_BLANK_LINES = re.compile(r"(\n(?:[ \t]*\n)+)")
MAIN_OBSTACLES = "The most common obstacle"
_MARK = r"(?:[-*+]|\d{1,2}[.)])[ \t]+"
_BULLET = re.compile(rf"^[ \t]*{_MARK}", re.MULTILINE)
_NEXT_ITEM = re.compile(rf"\n(?={_MARK})")
_SUMMARY = re.compile(
    rf"<!-- sig:begin (?P<key>{SUMMARY}) rev=(?P<revision>\d+) sha=(?P<sha>\w+) -->\n"
    rf"(?P<text>.*?)\n<!-- sig:end {SUMMARY} -->",
    re.DOTALL,
)
# What each automatic line is about, by its wording in this and earlier releases.
_TOPICS = {
    NEWS: re.compile(r"^\W*What is new since version "),
    "messages heading": re.compile(r"^### Key messages?$"),
    "results heading": re.compile(r"^### Reported results$"),
    "result": re.compile(r"^- .*?\b(?P<ref>P-\d+)\): “"),
    "message": re.compile(r"^- .*\((?P<ref>R-\d+)\)\.?$"),
    "introduction": re.compile(r"\bThis paper (?:describes|makes) "),
    "examples": re.compile(r"^The practices? (?:are|include|is) "),
    _MORE: re.compile(r"^The group makes \S+ further "),
    "difficulties": re.compile(
        rf"^\w+ difficult(?:y|ies) recurs?: |^{MAIN_OBSTACLES}s? "
    ),
}
_LIST_UNDER = {"messages heading": "message", "results heading": "result"}
_PREFIXES = {"message": "R-", "result": "P-"}
_REST = r"(?:“[^”\n]*”|[^.“\n])*\."
_PAPER = "[Pp]aper|report|document|study|publication|review|brief|guide|text|volume"
_NO_NEWS = r"(?![^.\n]{0,30}\b(?:add|revis|drop))"
_CHANGE = r"\b(?:adds|revises|drops) \w+ (?:practice|recommendation)"
_NO_CHANGE = "has the same practices and recommendations."
# The sentences that stay automatic when others in their paragraph are edited.
_SENTENCE = re.compile(
    rf"(?:(?P<scope>(?:This|The|Our) (?:\w+ )?(?:{_PAPER}) {_NO_NEWS}{_REST})"
    rf"|(?P<examples>The practices? (?:are|include|is) (?=“){_REST})"
    r"|(?P<credit>(?:The practices? \w+ contributed by|Contributors include) .*)"
    rf"|(?P<obstacles>{MAIN_OBSTACLES}s? {_REST})"
    rf"|(?P<changes>{_CHANGE}{_REST})) ?"
)
_COUNTRY = r"(?:the )?[A-Z][\w-]+(?: [A-Z][\w-]+)*"
_PLACES = rf"(?:\w+ countries|{_COUNTRY}(?:(?:,| and) {_COUNTRY})*)"
# The totals that stay automatic when the sentence on the paper's scope is edited.
_TOTAL = re.compile(
    rf"\b(?:(?P<practices>\w+ practices?(?:(?:, some)? from {_PLACES}|(?=\.|,? and )))"
    r"|(?P<recommendations>\w+ recommendations?(?=\.)))"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class SummaryEdits:
    """What a written summary's text does not say about its edits.

    ``deleted`` are the items that must not come back, or None if that is unknown.
    ``news`` is the checksum of the paragraph on what is new, whatever its wording. It
    is outdated after a publication, or if it ``names_unprinted`` records.
    """

    deleted: frozenset[str] | None = None
    news: str = ""
    is_news_outdated: bool = False
    names_unprinted: bool = False

    def with_outdated_news(self) -> Self:
        """Discard the edits to the paragraph on what is new, including its deletion."""
        deleted = frozenset(self.deleted or ()) - {NEWS}
        return replace(self, deleted=deleted, is_news_outdated=True)

    def news_in(self, text: str) -> str:
        """Return a summary's paragraph on what is new, if it has one."""
        for block in blocks(text):
            if _topic(block) == NEWS or checksum(block) == self.news:
                return block
        return ""

    def items_in(self, text: str) -> set[str]:
        """Return a summary's listed records, and its paragraphs that come and go."""
        items = {_MORE}.intersection(map(_topic, blocks(text)))
        if self.news_in(text):
            items.add(NEWS)
        return items | listed_records(text)


_UNKNOWN = SummaryEdits()


def blocks(text: str) -> list[str]:
    """Return a text's headings, paragraphs and lists."""
    return [*filter(None, _BLANK_LINES.split(text.rstrip())[::2])]


def listed_records(text: str) -> set[str]:
    """Return the references of the records in the key messages and reported results."""
    return {ref for kind, item in listed_items(text) for ref in _records(item, kind)}


def listed_items(text: str) -> Iterator[tuple[str, str]]:
    """Yield the items of those lists, each after its kind: message or result."""
    parts = blocks(text)
    for block, kind in zip(parts, _list_kinds(parts), strict=True):
        for item in _NEXT_ITEM.split(block) if kind else ():
            yield kind, item


def with_hidden_messages(saved: str, *, stored: str, printed: Collection[str]) -> str:
    """Put back the key messages that an editor did not see, and so did not delete.

    A recommendation leaves the paper while it is reopened, and usually returns.
    """
    previous = ""
    for ref, item in _messages(stored).items():
        current = _messages(saved)
        if current and ref not in current and ref not in printed:
            if above := current.get(previous):
                saved = saved.replace(above, f"{above}\n{item}", 1)
            else:
                first = next(iter(current.values()))
                saved = saved.replace(first, f"{item}\n{first}", 1)
        previous = ref
    return saved


def _messages(text: str) -> dict[str, str]:
    """Return the key messages that end with their recommendation's reference."""
    messages = {}
    for _, item in listed_items(text):
        topic, ref = _topic_and_record(item)
        if topic == "message":
            messages[ref] = item
    return messages


def checksums(automatic: str) -> set[str]:
    """Return the checksums of an automatic text's blocks, lines and sentences."""
    whole = {_block_checksum(block) for block in blocks(automatic)}
    sentences = _matches(_SENTENCE, automatic)
    totals = _matches(_TOTAL, sentences.get("scope", "")).values()
    return whole | line_checksums(
        [*automatic.split("\n"), *sentences.values(), *totals, *map(_count, totals)]
    )


def line_checksums(lines: Iterable[str]) -> set[str]:
    """Return the checksums of automatic lines."""
    return {checksum(line) for line in lines if line.strip()}


def known_checksums(paper: Paper, editions: Sequence[Edition]) -> frozenset[str]:
    """Return the checksums of all automatic summaries that editors may have seen.

    Earlier releases stored none, but their editions contain the text.
    """
    known = set((paper.automatic_text or "").split())
    for region in printed_summaries(editions):
        if region.has_default_text:
            known |= checksums(region.body)
    return frozenset(known)


def printed_summaries(editions: Iterable[Edition]) -> Iterator[Region]:
    """Yield each edition's summary, with the group's own numbers."""
    for edition in editions:
        if match := _SUMMARY.search(edition.markdown):
            numbering = Numbering.of_edition(edition.markdown)
            yield region_of(match, numbering.restore(match["text"]))


def written_part(body: str, known: Collection[str]) -> str:
    """Return a summary without its automatic lines and sentences."""
    lines = ("" if _is_automatic(line, known) else line for line in body.split("\n"))
    return _refresh_sentences("\n".join(lines), known, automatic="")


def refresh(
    body: str,
    known: Collection[str],
    *,
    automatic: str,
    lines: Sequence[str],
    edits: SummaryEdits = _UNKNOWN,
    printed: Collection[str] | None = None,
) -> str:
    """Return a written summary with its automatic parts brought up to date.

    ``automatic`` is today's automatic summary. ``lines`` are today's key messages and
    results of all records, including those that it has no room for. ``printed`` are the
    references of the paper's records.
    """
    update = _Update(
        known=known,
        automatic={_topic(block): block for block in blocks(automatic)},
        lines={_topic_and_record(line): line for line in lines},
        edits=edits,
        printed=printed,
        seen=edits.items_in(body).union(edits.deleted or ()),
    )
    parts = _BLANK_LINES.split(body.rstrip())
    old = parts[::2]
    new = update.blocks(old, news=edits.news_in(body))
    result: list[str] = []
    for block, text, separator in zip(old, new, [*parts[1::2], ""], strict=True):
        if text.strip() or not block.strip():
            result.append(text + separator)
    return "".join(result).rstrip() + body[len(body.rstrip()) :]


@dataclass(frozen=True, kw_only=True)
class _Update:
    """Updates one summary; ``seen`` are the items that it has or has had."""

    known: Collection[str]
    automatic: Mapping[str, str]
    lines: Mapping[tuple[str, str], str]
    edits: SummaryEdits
    printed: Collection[str] | None
    seen: Collection[str]

    def blocks(self, old: Sequence[str], *, news: str) -> list[str]:
        """Return the text to print in place of each block."""
        kinds = [*_list_kinds(old)]
        last = {kind: at for at, kind in enumerate(kinds)}
        new = []
        for at, (block, kind) in enumerate(zip(old, kinds, strict=True)):
            if news and block == news and self.edits.is_news_outdated:
                new.append(self.automatic.get(NEWS, ""))
            elif kind:
                new.append(self._list(block, kind, is_last=at == last[kind]))
            else:
                new.append(self._paragraph(block))
        for kind in _PREFIXES.keys() & last.keys():
            first = kinds.index(kind)
            is_empty = not any(new[first : last[kind] + 1])
            if is_empty and _is_automatic_heading(old[first - 1], self.known):
                new[first - 1] = ""
        if "message" in last:
            new[last["message"]] = self._followed_by(new[last["message"]], _MORE)
        opening = _end_of_opening(old)
        new[opening] = self._followed_by(new[opening], NEWS)
        return new

    def _followed_by(self, text: str, topic: str) -> str:
        added = "" if topic in self.seen else self.automatic.get(topic)
        return "\n\n".join(filter(None, [text, added]))

    def _paragraph(self, block: str) -> str:
        topic = _topic(block)
        automatic = self.automatic
        if not (topic and _block_checksum(block) in self.known):
            return _refresh_sentences(block, self.known, "\n".join(automatic.values()))
        if topic.endswith("heading"):
            return automatic.get(topic, block)
        if topic == "examples" and "result" in automatic:  # they stood in for results
            return f"{automatic['results heading']}\n\n{automatic['result']}"
        return automatic.get(topic, "")

    def _list(self, block: str, kind: str, *, is_last: bool) -> str:
        lines = self.automatic.get(kind, "").splitlines()
        today = {_topic_and_record(line)[1]: line for line in lines}
        new = [ref for ref in today if is_last and ref not in self.seen]
        if _block_checksum(block) in self.known and block.startswith(("-", "*", "+")):
            wanted = {*_records(block, kind), *new}
            return "\n".join(line for ref, line in today.items() if ref in wanted)
        old = _NEXT_ITEM.split(block)
        items = [self._item(item, kind) for item in old]
        if self.edits.deleted is not None:
            items += [_with_bullet_of(old[-1], today[ref]) for ref in new]
        return "\n".join(filter(None, items))

    def _item(self, item: str, kind: str) -> str:
        _, own = _topic_and_record(item)
        # A result goes with its consent, but a message may join two recommendations.
        refs = [own] if own and kind == "result" else _records(item, kind)
        if not (refs and _BULLET.match(item)):
            return item
        if self.printed is not None and not any(ref in self.printed for ref in refs):
            return ""
        line, newline, below = item.partition("\n")
        if checksum(item) in self.known:  # perhaps wrapped by a text editor
            current = self.lines.get(_topic_and_record(item))
            return _with_bullet_of(item, current) if current else ""
        if checksum(line) in self.known:
            return (self._item(line, kind) + newline + below).lstrip("\n")
        return item


def _with_bullet_of(item: str, line: str) -> str:
    bullet = _BULLET.match(item)
    return bullet[0] + line.removeprefix("- ") if bullet else line


def _refresh_sentences(text: str, known: Collection[str], automatic: str) -> str:
    sentences = _matches(_SENTENCE, automatic)
    totals = _matches(_TOTAL, sentences.get("scope", ""))
    if automatic:
        sentences.setdefault("changes", _NO_CHANGE)

    def total(match: re.Match[str]) -> str:
        if checksum(match[0]) not in known:
            return match[0]
        new = totals.get(match.lastgroup, f"no {match.lastgroup}")
        if match[0] != _count(match[0]) or new == _count(new):
            return new
        # On its own, "two practices" may well be a selection.
        return _count(new) if "recommendation" in match.string else match[0]

    def sentence(match: re.Match[str]) -> str:
        old = match[0]
        if checksum(old) not in known:
            return _TOTAL.sub(total, old) if match["scope"] else old
        new = sentences.get(match.lastgroup)
        return old.replace(old.rstrip(), new) if new else ""

    return _SENTENCE.sub(sentence, text)


def _count(total: str) -> str:
    """Return a total without its countries, which an editor may have cut."""
    return total.partition(" from ")[0].removesuffix(", some")


def _matches(pattern: re.Pattern[str], automatic: str) -> dict[str | None, str]:
    """Return what each group matches in our own paragraphs; lists only quote."""
    lines = (line for line in automatic.split("\n") if not _BULLET.match(line))
    return {m.lastgroup: m[0].rstrip() for m in pattern.finditer("\n".join(lines))}


def _end_of_opening(parts: Sequence[str]) -> int:
    """Return the position of the block before the first subheading, or of the last."""
    following = enumerate(parts[1:])
    return next((at for at, block in following if block.startswith("#")), -1)


def _list_kinds(parts: Sequence[str]) -> Iterator[str]:
    """Yield for each block whether it lists messages, results or neither."""
    expected = ""
    for block in parts:
        items = [*filter(_BULLET.match, _NEXT_ITEM.split(block))]
        topics = (_topic_and_record(item)[0] for item in items)
        kind = next((topic for topic in topics if topic in _PREFIXES), expected)
        yield kind if items else ""
        expected = _LIST_UNDER.get(_topic(block), "")


def _records(text: str, kind: str) -> list[str]:
    return [ref for ref in references_in(text) if ref.startswith(_PREFIXES[kind])]


def _is_automatic(text: str, known: Collection[str]) -> bool:
    return bool(_topic(text)) and checksum(text) in known


def _is_automatic_heading(text: str, known: Collection[str]) -> bool:
    return _topic(text).endswith("heading") and checksum(text) in known


def _topic(block: str) -> str:
    return _topic_and_record(block.strip().partition("\n")[0])[0]


def _topic_and_record(line: str) -> tuple[str, str]:
    text = _normalised(line)
    for topic, pattern in _TOPICS.items():
        if match := pattern.search(text):
            return topic, match.groupdict().get("ref", "")
    return "", ""


def _block_checksum(block: str) -> str:
    """Tell a list that only had one item from one that an editor cut down to it."""
    return checksum(f"{block}\n(complete)")


def checksum(text: str) -> str:
    """Return a checksum that survives a round trip through Word."""
    words = _normalised(text)
    if words.startswith("- "):
        # Earlier releases did not capitalise key messages, so editors did.
        words = re.sub(r"(?:^|(?<= ))- \w", lambda start: start[0].upper(), words)
    return digest(words)[:_CHECKSUM_DIGITS]


def _normalised(text: str) -> str:
    """Remove what a round trip through Word or a text editor may change."""
    text = _BULLET.sub("- ", text)
    return " ".join(unescape(text).replace("\\", "").split())
