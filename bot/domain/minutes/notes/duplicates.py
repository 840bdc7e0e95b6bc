"""Recognises an action or decision that is already known, even when it is reworded."""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.domain.common.comparing.diff import count_typos
from bot.domain.common.files.content import LINK
from bot.domain.common.folding import fold_aligned, letters_only
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.models import (
    MAX_ITEM_LENGTH,
    ProposedAction,
    ProposedDecision,
)

DUPLICATE_SCORE = 0.75
_SAME_OWNER_SCORE = 0.6
_STEM_LENGTH = 6
_MAX_WORDS = 40
_SUFFIX = re.compile(r"(?<=\w{3})(?:ing|ed|es|en|e|s|t)$")
Keywords = frozenset[str]


def match_existing[K](
    texts: Sequence[str], existing: Mapping[K, str]
) -> list[K | None]:
    """Return the key of the existing item that each text duplicates, or None.

    Each existing item matches at most one text; the closest pairs are matched first.
    """
    candidates = [(key, keywords(text)) for key, text in existing.items()]
    pairs = []
    for index, text in enumerate(texts):
        words = keywords(text)
        for key, other in candidates:
            score = similarity(words, other)
            if score >= DUPLICATE_SCORE:
                pairs.append((score, index, key))
    matches: dict[int, K] = {}
    for _, index, key in sorted(pairs, key=lambda pair: -pair[0]):
        if index not in matches and key not in matches.values():
            matches[index] = key
    return [matches.get(index) for index in range(len(texts))]


def deduplicate[Item: (ProposedAction, ProposedDecision)](
    items: Sequence[tuple[int, Item]],
) -> tuple[Item, ...]:
    """Merge duplicate items; each comes with the number of the list it is in.

    Within one list, only identical keywords count as a duplicate. Items under
    different agenda items never do.
    """
    unique: list[tuple[int, Keywords, Item]] = []
    for number, item in items:
        words = keywords(item.text)
        # Other lists go first: a summary may list the same words once for each item.
        candidates = sorted(enumerate(unique), key=lambda entry: entry[1][0] == number)
        for index, (other_number, other_words, other) in candidates:
            if number == other_number and _are_separate_rows(item, other):
                continue
            is_same_owner = _owners(item) & _owners(other)
            threshold = _SAME_OWNER_SCORE if is_same_owner else DUPLICATE_SCORE
            is_same = words == other_words or (
                number != other_number and similarity(words, other_words) >= threshold
            )
            # A closing list spells out "Signs - AB to action" as "Order new signs".
            is_summary = item.selected and other.agenda_item and not item.agenda_item
            is_fuller = is_same_owner and len(other_words) == 1 and other_words < words
            if is_summary and is_fuller and (merged := _merge(other, item)):
                unique[index] = number, words, replace(merged, text=item.text)
                break
            if is_same and (merged := _merge(other, item)):
                unique[index] = number, other_words, merged
                break
        else:
            unique.append((number, words, item))
    return tuple(
        replace(item, selected=False) if _may_repeat(unique[: at + 1]) else item
        for at, (_, _, item) in enumerate(unique)
    )


def _are_separate_rows[Item: (ProposedAction, ProposedDecision)](
    first: Item, second: Item
) -> bool:
    """Whether a table lists a monthly task twice, with other numbers or dates."""
    if isinstance(first, ProposedDecision):
        return False
    if None in {first.row, second.row}:
        return False
    return (first.row, first.due) != (second.row, second.due)


def _may_repeat[Item: (ProposedAction, ProposedDecision)](
    items: Sequence[tuple[int, Keywords, Item]],
) -> bool:
    """Whether the last item, from a closing list, may reword its owner's action."""
    *earlier, (number, words, item) = items
    if item.agenda_item:
        return False
    # One shared word is no sign: "circulate the draft", "circulate the accounts".
    return any(
        len(words & other_words) > 1 and _owners(item) & _owners(other)
        for other_number, other_words, other in earlier
        if other.selected and other.agenda_item and other_number != number
    )


def tell_apart[Item: (ProposedAction, ProposedDecision)](
    items: Sequence[Item],
) -> tuple[Item, ...]:
    """Add the agenda item to items that have the same words and owners."""
    keys = [(keywords(item.text), frozenset(_owners(item))) for item in items]
    places = set(zip(keys, (item.agenda_item for item in items), strict=True))
    counts = Counter(key for key, agenda_item in places if agenda_item)
    return tuple(
        replace(item, text=distinct_text(item)) if counts[key] > 1 else item
        for key, item in zip(keys, items, strict=True)
    )


def distinct_text(item: ProposedAction | ProposedDecision) -> str:
    """Return an item's text with its agenda item: "Get two quotes (Website)"."""
    suffix = f" ({item.agenda_item})" if item.agenda_item else ""
    return item.text[: MAX_ITEM_LENGTH - len(suffix)] + suffix


def _merge[Item: (ProposedAction, ProposedDecision)](
    first: Item, second: Item
) -> Item | None:
    """Combine two mentions; None if they are the same task for different people."""
    if len({first.agenda_item, second.agenda_item} - {""}) > 1:
        return None
    main, other = (
        (second, first) if second.selected > first.selected else (first, second)
    )
    if isinstance(main, ProposedDecision):
        return main
    if main.owners and other.owners and not _owners(main) & _owners(other):
        return None
    if main.number and other.number and main.number != other.number:
        return None
    if _is_set_again(first, second):
        return None
    # The remark says for which clusters it is done.
    closures = [each.remark for each in (first, second) if each.is_done]
    return replace(
        main,
        owners=main.owners or other.owners,
        due=second.due or first.due,
        due_text=second.due_text if second.due else first.due_text,
        row=other.row if main.row is None else main.row,
        remark=closures[-1] if closures else main.remark or other.remark,
        is_open=main.is_open or other.is_open,
        number=main.number or other.number,
        is_done=main.is_done or other.is_done,
        is_cancelled=main.is_cancelled or other.is_cancelled,
        agenda_item=main.agenda_item or other.agenda_item,
        selected=main.selected and not other.is_done,
    )


def _is_set_again(first: ProposedAction, second: ProposedAction) -> bool:
    """Whether a task was done last month, and is to be done again."""
    if first.is_done:
        return second.selected
    is_later = first.due and second.due and first.due > second.due
    return second.is_done and bool(is_later) and _are_separate_rows(first, second)


def _owners(item: ProposedAction | ProposedDecision) -> set[str]:
    owners = item.owners if isinstance(item, ProposedAction) else ()
    return {
        word for owner in owners for word in fold_aligned(owner).lstrip("@").split()
    }


def keywords(text: str) -> Keywords:
    """Return the stems of the words that carry a text's meaning."""
    # A link counts as one word, or its parts would outweigh the sentence. The digit
    # keeps it from being cut to a stem.
    text = LINK.sub(lambda link: f"0{letters_only(link[0])}", text)
    words = re.findall(r"[a-z0-9]+", fold_aligned(text))[:_MAX_WORDS]
    significant = [word for word in words if word not in vocabulary.FILLERS] or words
    return frozenset(
        _SUFFIX.sub("", word)[:_STEM_LENGTH] if word.isalpha() else word
        for word in significant
    )


def similarity(first: Keywords, second: Keywords) -> float:
    """Return from 0 to 1 how likely two texts are to mean the same item.

    Added words cost little, since a review says "send the slides: done last week".
    Replaced words cost much: "send the slides" is not "send the minutes".
    """
    short, long = (first, second) if len(first) <= len(second) else (second, first)
    shared = len(short & long)
    if not shared or shared * 2 < len(short):
        return 0
    shared += sum(_is_typo(word, long - short) for word in short - long)
    if shared == len(short) > 1:
        return 0.65 + 0.35 * shared / len(long)
    numbers = [
        {word for word in words if not word.isalpha()} for words in (short, long)
    ]
    if numbers[0] - numbers[1] and numbers[1] - numbers[0]:
        return 0  # chapter 2 and chapter 3
    return 2 * shared / (len(short) + len(long) + 1) if short != long else 1


def _is_typo(word: str, others: Keywords) -> bool:
    is_long = word.isalpha() and word[3:]
    if word in vocabulary.VERBS:  # "book" is not a misspelling of "look"
        others -= vocabulary.VERBS
    return bool(is_long) and any(count_typos(word, other) == 1 for other in others)
