"""Recognise resolutions, motions and the results of votes in single sentences."""

import re

from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.vocabulary import mentions, pattern

_NAME = r"(?:the )?[A-ZÀ-Ž@][\w.'\u2019-]{0,30}+(?: (?:van |de |von )?[A-ZÀ-Ž][\w.'-]*+){0,3}"
_ROLE = (
    r"(?i:propose[dr]|second(?:ed|er|s)?|move[dr]|motion(?: made)?(?= by)"
    r"|abstain(?:ed|ing|s)|proposée?|appuyée?)"
)
_MOVERS = (
    rf"\b{_ROLE}(?i: by| par)?(?: ?[:\u2013-])? {_NAME}|\b{_NAME} {_ROLE}\b"
    r"|\([^()]{0,80}\)"
)
# "Yes: 5, No: 1" and "5 for, 1 against".
_TALLIES = (
    rf"\b{vocabulary.AYES} ?[:=-]? ?(\d{{1,4}})\b\D{{0,25}}?"
    rf"\b{vocabulary.NOES} ?[:=-]? ?(\d{{1,4}})\b",
    rf"\b(\d{{1,4}})x? (?:\w+ )?{vocabulary.AYES}\b\D{{0,25}}"
    rf"(\d{{1,4}})x? (?:\w+ )?{vocabulary.NOES}\b",
)
_RESULT = rf"(?:{vocabulary.PASSED}|{vocabulary.ALL_IN_FAVOUR})"
# "... that the accounts be approved" is the motion, not its result.
_PASSED = (
    rf"(?<!\bbe )(?<!be re-)(?<!etre )(?<!\bas )(?<!\bthe ){_RESULT}(?! w[eo]rden\b)"
)
_FAILED = (
    rf"(?<!\bbe ){vocabulary.FAILED}"
    rf"|(?:not|nicht|pas|niet|no se|no fue)(?: \w+)? (?<!\bbe )(?:{_RESULT}|seconded)"
)
_FORMALITY = (
    rf"\b(?:{_RESULT}|{vocabulary.FAILED}|{vocabulary.VOTE}|{vocabulary.PROPOSAL}"
    rf"|{vocabulary.DECISION}|{vocabulary.AYES}|{vocabulary.NOES}|{vocabulary.BODY})\b"
)
_LEAD_IN = (
    rf"\b{vocabulary.RESOLVES}(?:,? (?:{vocabulary.VOTE}|a|por|that|to|as follows"
    r"|the following(?: \w+)?|ce qui suit|folgendes|de|que|om)){0,3} ?:-?$"
    r"|\b(?:resolved (?:that|to)|resolu(?: a l'unanimite)?)$"
)


def is_resolution(sentence: str) -> bool:
    """Whether a sentence such as "The trustees resolved to pay" needs no vote."""
    return _states(vocabulary.RESOLVED, sentence)


def is_motion(sentence: str) -> bool:
    """Whether a sentence puts something to the meeting."""
    return mentions(vocabulary.MOVED, sentence)


def introduces_resolutions(sentence: str) -> bool:
    """Whether a sentence such as "The board resolved:" goes on in the next lines."""
    is_open = pattern(_LEAD_IN).search(fold_aligned(sentence))
    return bool(is_open) and _states(vocabulary.RESOLVES, sentence)


def is_formality(sentence: str) -> bool:
    """Whether a sentence says who moved and how the vote went, but not on what."""
    text = fold_aligned(pattern(_MOVERS).sub(" vote ", sentence))
    rest, count = pattern(_FORMALITY).subn("", text)
    words = set(re.findall(r"[a-z]{2,}", rest))
    return bool(count) and words <= vocabulary.VOTE_FILLERS


def result_of(sentence: str, *, has_motion: bool) -> bool | None:
    """Return whether a sentence reports a motion as carried; None if it has no result.

    ``has_motion`` means that one is waiting for its result.
    """
    tally = _tally(sentence)
    has_failed = mentions(_FAILED, sentence)
    if not (has_failed or _states(_PASSED, sentence)):
        return tally
    # Without a motion, "our proposal was accepted" may be news from a funder.
    is_proposal = mentions(vocabulary.PROPOSAL, sentence)
    is_vote = (
        tally is not None
        or mentions(rf"{vocabulary.VOTE}|{vocabulary.MOTION}", sentence)
        or (has_motion and is_proposal)
        or ((has_motion or is_proposal) and is_formality(sentence))
    )
    return not has_failed if is_vote else None


def is_about_this_meeting(before: str) -> bool:
    """Whether the words before a verb leave it a fact, unlike "If" or "Last year"."""
    return not mentions(vocabulary.NOT_DECIDED_HERE, before)


def _states(source: str, sentence: str) -> bool:
    match = pattern(rf"\b(?:{source})\b").search(fold_aligned(sentence))
    return match is not None and is_about_this_meeting(sentence[: match.start()])


def _tally(sentence: str) -> bool | None:
    """Return whether more voted for than against, if the sentence has the numbers."""
    text = fold_aligned(sentence)
    matches = filter(None, (pattern(source).search(text) for source in _TALLIES))
    first = min(matches, key=lambda match: match.start(), default=None)
    return int(first[1]) > int(first[2]) if first else None
