"""Tells a document's running text from what stands beside it."""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from bot.domain.common.files.documents import TextBlock
from bot.domain.practices.extraction.covers import breaks_off, is_masthead
from bot.domain.practices.extraction.sentences import is_finished
from bot.domain.practices.extraction.vocabulary import topic_of

_LABEL_WORDS = 2
_PHRASE_WORDS = 4
_MIN_QUOTE_PHRASES = 4
_REPEATED_SHARE = 0.7
_SAME_SIZE = 0.5  # points
# A size of type that has this share of the sentences is one of the body's.
_BODY_SHARE = 0.25
_MAX_INTERRUPTION = 20  # blocks
_LINE_LENGTH = 80
_FRONT_MATTER = re.compile(r"(?s)---\n([a-z_]+:.*?)\n---\n")
_TITLE_FIELD = re.compile(r"""(?m)^title: *(["']?)(.+)\1 *$""")
_MARKUP = re.compile(
    r"(?m)^ *(?:!\[[^]\n]*\]\([^)\n]*\)(?:\{:.*?\})?|\{[%:].*\} *$|\[comment\]:.*)"
)
_QUOTATION = re.compile(r"(?m)^ *(?:>|</?[a-z]+[ />]).*(?:\n.+)*")
_WEBSITE = re.compile(r"(?:[a-z-]+\.){2,}[a-z]+")
_COPYRIGHT = re.compile(r"(?i)(?:copyright )?©|copyright \d")


def with_asides(blocks: Sequence[TextBlock]) -> list[TextBlock]:
    """Mark pull quotes and furniture, and rejoin the sentences that asides split."""
    tagged = sum(len(block.text) for block in blocks if block.is_aside)
    if tagged > sum(len(block.text) for block in blocks) / 2:  # the tags are wrong
        blocks = [replace(block, is_aside=False) for block in blocks]
    blocks = _without_website_title(blocks)
    size = max(_body_sizes(blocks))
    body = _phrases(" ".join(block.text for block in blocks if block.size <= size))

    def is_aside(block: TextBlock) -> bool:
        if _is_furniture(block.text.strip()):
            return not (block.is_row or block.depth)
        stands_out = block.size > size and block.level != 1
        own = _phrases(block.text) if stands_out else set()
        return len(own & body) >= max(_MIN_QUOTE_PHRASES, _REPEATED_SHARE * len(own))

    return _rejoined([_aside(block) if is_aside(block) else block for block in blocks])


def with_sidebars(blocks: Sequence[TextBlock]) -> list[TextBlock]:
    """Mark small print and large quotations: a guess, which the author must confirm."""
    sizes = _body_sizes(blocks)

    def is_small(block: TextBlock) -> bool:
        return 0 < block.size < min(sizes) - _SAME_SIZE and not block.is_note

    def is_aside(block: TextBlock, following: TextBlock) -> bool:
        if block.level:
            return is_small(block) and is_small(following)
        is_quote = block.text.startswith(("“", '"')) or block.text.endswith(("”", '"'))
        return is_small(block) or (is_quote and block.size > max(sizes) + _SAME_SIZE)

    return [
        _aside(block) if is_aside(block, following) else block
        for block, following in pairwise([*blocks, TextBlock("")])
    ]


def with_subheadings(blocks: Sequence[TextBlock]) -> list[TextBlock]:
    """Rank bold lines below headings such as "RESULTS", which differ only in case."""
    capitals = (block for block in blocks if block.level > 1 and block.text.isupper())
    levels = {block.size: block.level for block in capitals if topic_of(block.text)}

    def ranked(block: TextBlock) -> TextBlock:
        is_bold_line = block.is_bold and len(block.text) <= _LINE_LENGTH
        is_other = block.depth or block.is_row or block.text.isupper()
        if is_bold_line and block.size in levels and not is_other:
            return replace(block, level=levels[block.size] + 1)
        return block

    return [*map(ranked, blocks)]


def with_run_in_headings(blocks: Sequence[TextBlock]) -> list[TextBlock]:
    """Split "Results. It worked." into a heading and its text, if that is the style."""
    labels = [*map(_run_in_heading, blocks)]
    if sum(bool(label and topic_of(label)) for label in labels) <= 1:
        return [*blocks]
    divided = []
    for label, block in zip(labels, blocks, strict=True):
        if label:
            text = block.text.removeprefix(label).removeprefix(".").lstrip()
            divided += [replace(block, text=label, level=2), replace(block, text=text)]
        else:
            divided.append(block)
    return divided


def _run_in_heading(block: TextBlock) -> str:
    """Return the known label, or the few bold words, before a paragraph's sentences."""
    if block.level or block.depth or block.is_row:
        return ""
    label, _, text = block.text.partition(". ")
    if text and len(label.split()) <= _LABEL_WORDS and topic_of(label):
        return label
    label = block.bold_prefix
    text = block.text.removeprefix(label).lstrip()
    is_label = label[-1:].isalpha() and len(label.split()) <= _PHRASE_WORDS
    return label if is_label and text[:1].isupper() and not block.is_bold else ""


def split_markup(source: str, *, quotes: bool) -> tuple[str, list[list[str]]]:
    """Take out Markdown's front matter and images; ``quotes`` includes HTML blocks."""
    asides = []
    if front := _FRONT_MATTER.match(source):
        title = _TITLE_FIELD.search(front[1])
        source = (f"# {title[2]}\n\n" if title else "") + source[front.end() :]
        asides.append(_TITLE_FIELD.sub("", front[1]).strip().split("\n"))
    for pattern in (_MARKUP, _QUOTATION) if quotes else (_MARKUP,):
        asides += [found.strip().split("\n") for found in pattern.findall(source)]
        source = pattern.sub("", source)
    return source, asides


def _without_website_title(blocks: Sequence[TextBlock]) -> Sequence[TextBlock]:
    """If the largest type is a web address, let an opening heading be the title."""
    top = [block for block in blocks if block.level == 1]
    if not top or not all(_WEBSITE.fullmatch(block.text) for block in top):
        return blocks
    first, *others = (
        _aside(replace(block, level=0)) if block.level == 1 else block
        for block in blocks
    )
    return [replace(first, level=min(first.level, 1)), *others]


def _is_furniture(text: str) -> bool:
    is_ornament = text and not any(map(str.isalnum, text))
    is_series = len(text) <= _LINE_LENGTH and is_masthead(text) and not topic_of(text)
    is_label = is_series and not is_finished(text)
    return bool(is_ornament or is_label or _COPYRIGHT.match(text))


def _aside(block: TextBlock) -> TextBlock:
    return replace(block, is_aside=True)


def _body_sizes(blocks: Sequence[TextBlock]) -> list[float]:
    lengths = Counter[float]()
    for block in blocks:
        if is_finished(block.text):
            lengths[block.size] += len(block.text)
    least = lengths.total() * _BODY_SHARE
    return [size for size in lengths if lengths[size] >= least] or [*lengths] or [0]


def _phrases(text: str) -> set[tuple[str, ...]]:
    words = re.findall(r"\w+", text.lower())
    return {*zip(*(words[at:] for at in range(_PHRASE_WORDS)), strict=False)}


def _rejoined(blocks: Sequence[TextBlock]) -> list[TextBlock]:
    joined: list[TextBlock] = []
    for block in blocks:
        at = _start_of_sentence(block, joined)
        if joined and _is_lead_figure(joined[-1], block):
            joined[-1] = replace(block, text=f"{joined[-1].text} {block.text}")
        elif at is None:
            joined.append(block)
        else:
            joined[at] = replace(joined[at], text=f"{joined[at].text} {block.text}")
    return joined


def _is_lead_figure(above: TextBlock, block: TextBlock) -> bool:
    """Whether a sentence starts with a figure in large type, as on a flyer."""
    is_figure = re.fullmatch(r"\d[\d,.]*[+%]", above.text) and above.size > block.size
    return bool(is_figure) and is_finished(block.text) and not block.level


def _start_of_sentence(block: TextBlock, before: Sequence[TextBlock]) -> int | None:
    """Return the index of the paragraph that a block continues, skipping asides."""
    # A bullet that is centred on its paragraph seems to start the second line.
    is_item = block.depth and not (
        block.text[:1].islower()
        and before
        and not before[-1].depth
        and is_finished(block.text)
    )
    if block.is_aside or block.level or is_item or not block.text[:1].isalnum():
        return None
    for distance, other in enumerate(reversed(before[-_MAX_INTERRUPTION:]), start=1):
        if other.level and other.size >= block.size and not other.is_aside:
            break
        if other.size == block.size and not other.is_aside:
            may_wrap = distance > 1 or len(other.text) > _LINE_LENGTH
            return -distance if may_wrap and _runs_into(other, block) else None
    return None


def _runs_into(above: TextBlock, block: TextBlock) -> bool:
    if above.level or above.is_row or not above.text:
        return False
    if above.text.endswith((":", ";", "/")) or is_finished(above.text):
        return False
    return block.text[0].islower() or breaks_off(above.text[-_LINE_LENGTH:])
