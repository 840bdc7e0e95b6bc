"""Sentences of a description that its author chose, or copied, as another field.

Saving a form moves them, so that no copy can go stale. Imported and older practices may
still hold copies, which are left out wherever a practice is shown.
"""

import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from enum import StrEnum
from functools import lru_cache
from itertools import islice

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.files.documents import table_of
from bot.domain.common.rich_text import (
    BlockKind,
    RichBlock,
    RichDocument,
    TextSpan,
    tidy,
    to_plain_text,
)
from bot.domain.common.sentences import sentence_spans, split
from bot.domain.common.text import digest, shorten
from bot.domain.practices.content import FORMATTABLE, LABELS, PracticeContent
from bot.domain.practices.extraction.outline import sections_of
from bot.domain.practices.extraction.vocabulary import has_extra_words
from bot.domain.practices.lists import bold_subheadings
from bot.domain.practices.texts import (
    document_of,
    plain_document,
    readable_text,
    with_document,
)
from bot.domain.practices.validation import LIMITS

EXCERPT_FIELDS = ("evidence", "difficulties", "transfer")
REMOVED = "removed_text"
# A file's "Challenges" are filed as the problem, but may be its difficulties.
_SOURCES = ("problem", "description")
_QUOTE_LIMIT = 200
_ID_DIGITS = 10
_MAX_CHOICES = 200
_LIST_MARKER = re.compile(r"^(?:[-*•]|\d{1,2}\)) +")
_CHANGED = "A sentence that you chose has been edited since. Please choose it again."


class RemovedText(StrEnum):
    """What happens to a sentence that is taken out of its field."""

    ASK = ""
    KEEP = "keep"
    DELETE = "delete"


def sentence_choices(content: PracticeContent, name: str) -> dict[str, str]:
    """Return the description's sentences that a field can take, by id."""
    printed = without_excerpts(content)
    sentences = [*_sentences(_blocks(printed, *_SOURCES))]
    if len(_keys(printed, "description")) == 1:  # it must not be left empty
        del sentences[-1:]
    headings = bold_subheadings(content)
    sentences = [each for each in sentences if each not in headings]
    fitting = (each for each in sentences if " " in each and len(each) <= LIMITS[name])
    return {_id(sentence): sentence for sentence in islice(fitting, _MAX_CHOICES)}


def with_chosen(
    content: PracticeContent,
    name: str,
    ids: Collection[str],
    *,
    before: PracticeContent,
) -> PracticeContent:
    """Add sentences to a field, in the order in which they were ``before``.

    Raises:
        InvalidInputError: One of them has been edited, or is in another field.
    """
    if not ids:
        return content
    for other in EXCERPT_FIELDS:
        if other != name and set(ids) & set(map(_id, _keys(content, other))):
            message = f"This sentence is already under “{LABELS[other]}”."
            raise InvalidInputError({name: message})
    # After a repeated submission, they have already moved.
    sources = _blocks(before, *_SOURCES, name)
    by_id = {_id(sentence): sentence for sentence in _sentences(sources)}
    if not by_id.keys() >= set(ids):
        raise InvalidInputError({name: _CHANGED})
    present = _keys(content, name)
    text = ""
    for sentence_id, sentence in by_id.items():
        if sentence_id in ids and _key(sentence) not in present:
            if text[-1:].isalnum():  # list items would run together in a quotation
                text += "."
            joined = f"{text} {sentence}"
            text = joined if split(joined)[-1] == sentence else f"{text}\n{sentence}"
    if name in FORMATTABLE:
        document = (*document_of(content, name), *plain_document(text))
        return with_document(content, name, document)
    return replace(
        content, difficulties=f"{content.difficulties}\n{text.strip()}".strip()
    )


def with_choices(
    content: PracticeContent,
    chosen: Mapping[str, Collection[str]],
    removed: RemovedText,
    *,
    before: PracticeContent,
) -> PracticeContent:
    """Apply a form's choices of sentences, by field, after its typed answers."""
    for name, ids in chosen.items():
        content = with_chosen(content, name, ids, before=before)
    return for_editing(_with_removed(content, removed, before=before))


def _with_removed(
    content: PracticeContent, choice: RemovedText, *, before: PracticeContent
) -> PracticeContent:
    """Deal with the sentences that a form has taken out of the excerpts' fields.

    Only the author knows whether one was misplaced, or was wrong and has been reworded.

    Raises:
        InvalidInputError: There are some, and the author has yet to choose.
    """
    if choice is RemovedText.DELETE:
        return content
    kept = {
        key for name in (*_SOURCES, *EXCERPT_FIELDS) for key in _keys(content, name)
    }
    blocks = filter(_is_prose, _blocks(before, *EXCERPT_FIELDS))
    removed = tidy(_block_without(block, kept) for block in blocks)
    if removed and choice is RemovedText.ASK:
        text = shorten(to_plain_text(removed), _QUOTE_LIMIT)
        message = f"You've removed or reworded “{text}” What should I do with it?"
        raise InvalidInputError({REMOVED: message})
    document = (*document_of(content, "description"), *removed)
    return with_document(content, "description", document)


def without_excerpts(content: PracticeContent) -> PracticeContent:
    """Return the content as readers see it, with each sentence in only one field."""
    keys = _excerpt_keys(content)
    return _without(content, keys) if keys else content


def split_at_excerpts(content: PracticeContent, name: str) -> str:
    """Return a field's text with a line break in place of each copy of an excerpt."""
    text = readable_text(content, name)
    keys = _excerpt_keys(content) if name in _SOURCES else ()
    for sentence in split(text) if keys else ():
        if _key(sentence) in keys:
            text = text.replace(sentence, "\n")
    return text


def for_editing(content: PracticeContent) -> PracticeContent:
    """Like ``without_excerpts``, but a stored description must not be empty."""
    printed = without_excerpts(content)
    return printed if printed.description else content


def overflow(result: str, description: str) -> str:
    """Return a result that ends the description because its field was too short."""
    _, start, rest = description.rpartition("\n" + result.removesuffix("…"))
    if not start.strip():
        return ""
    _, next_end = next(sentence_spans(rest), (0, 0))
    is_cut = len(result) + next_end > LIMITS["evidence"]
    return (start + rest).strip() if is_cut else ""


# A draft asks for each practice several times.
@lru_cache(maxsize=32)
def _excerpt_keys(content: PracticeContent) -> frozenset[str]:
    """Return the keys of the excerpts, and of the headings that they leave empty."""
    text = readable_text(content, "description")
    whole = _key(readable_text(content, "problem") + text)
    keys = {
        key for name in EXCERPT_FIELDS for key in _keys(content, name) if key in whole
    }
    if not keys:
        return frozenset()
    # A result that is only a part of a longer one must be read in its context.
    result = _keys(content, "evidence")
    if overflow(readable_text(content, "evidence"), text):
        keys -= result
    for section in sections_of(text):
        own = set(map(_key, split(section.body)))
        is_label = not has_extra_words(section.heading)
        fits = is_label and len(section.body) <= LIMITS["evidence"]
        if section.topic == "evidence" and not fits and own & result:
            keys -= result
        elif section.topic and is_label and own and own <= keys:
            keys |= set(map(_key, split(section.text)))
    return frozenset(keys)


def _key(sentence: str) -> str:
    """Return a sentence without what people change when they copy it."""
    return "".join(_LIST_MARKER.sub("", sentence).casefold().split()).rstrip(".!;")


def _id(sentence: str) -> str:
    return digest(_key(sentence))[:_ID_DIGITS]


def _keys(content: PracticeContent, name: str) -> set[str]:
    if name in content.formatted:
        return set(map(_key, _sentences(document_of(content, name))))
    return set(map(_key, split(getattr(content, name))))


def _blocks(content: PracticeContent, *names: str) -> RichDocument:
    return tuple(block for name in names for block in document_of(content, name))


def _is_prose(block: RichBlock) -> bool:
    return block.kind is not BlockKind.CODE and not table_of(block.text)


def _sentences(document: RichDocument) -> Iterator[str]:
    for block in filter(_is_prose, document):
        for start, end in sentence_spans(block.text):
            yield _LIST_MARKER.sub("", _sentence_at(block, start, end))


def _sentence_at(block: RichBlock, start: int, end: int) -> str:
    """Return a part of a block as plain text, with the addresses of its links."""
    return to_plain_text((RichBlock(spans=block.spans_between(start, end)),))


def _without(content: PracticeContent, keys: Collection[str]) -> PracticeContent:
    for name in _SOURCES:
        blocks = (
            _block_without(block, keys) if _is_prose(block) else block
            for block in document_of(content, name)
        )
        content = with_document(content, name, tidy(blocks))
    return content


def _block_without(block: RichBlock, keys: Collection[str]) -> RichBlock:
    text = block.text
    spans: list[TextSpan] = []
    at = 0
    for start, end in sentence_spans(text):
        if _key(_sentence_at(block, start, end)) in keys:
            spans += block.spans_between(at, start)
            starts_line = not spans or spans[-1].text.endswith("\n")
            at = end + 1 if starts_line or text[end : end + 1] == " " else end
    return replace(block, spans=(*spans, *block.spans_between(at, len(text))))
