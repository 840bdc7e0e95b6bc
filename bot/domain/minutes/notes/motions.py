"""Recognise resolutions, motions and the results of votes in single sentences."""

import re
from collections.abc import Sequence

from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes import vocabulary, vote_words
from bot.domain.minutes.notes.vocabulary import mentions, pattern

_WORD = r"[A-ZÀ-Ž@][\w.'\u2019-]{0,30}+"
_NAME = rf"(?:the )?{_WORD}(?: (?:van |de |von |and )?{_WORD}){{0,3}}"
_ROLE = (
    r"(?i:propose[dr]|second(?:ed|er|s)?|2nd|move[dr]|(?:motion|made)(?= by)|motioned"
    r"|motion(?=,)"
    r"|(?:made|initiated) (?:a |the )?motion"
    r"|abstain(?:ed|ing|s)|opposed|proposée?|appuyée?)"
)
# Movers, seconders and roll calls.
_PEOPLE = (
    rf"\b{_NAME} {_ROLE}\b(?! by|:)|\b{_ROLE}(?i: by| par)?(?: ?[:\u2013-])? {_NAME}"
    rf"|\([^()]{{0,80}}\)|(?i:ayes|yeas|nays|abstain): {_NAME}(?:, {_NAME}){{0,20}}"
)
# "Yes: 5, No: 1", "5 for, 1 against", and "Vote: 5/1/0" with the abstentions last.
_TALLY = (
    rf"\b{vote_words.AYES} ?[:=-]? ?(\d{{1,3}})\b\D{{0,25}}?"
    rf"\b{vote_words.NOES} ?[:=-]? ?(\d{{1,3}})\b"
    rf"|\b(\d{{1,3}}) ?x? (?:\w+ )?{vote_words.AYES}\b\D{{0,25}}"
    rf"(\d{{1,3}}) ?x? (?:\w+ )?{vote_words.NOES}\b"
    r"|(?:(?:vote|abstimmung|ergebnis):? \(?|\((?=[\d/:-]{5,8}\) angenommen))"
    r"(\d\d?) ?[/:-] ?(\d\d?) ?[/:-] ?\d\b"
)
_NOES_FIRST = (
    rf"{vote_words.NOES} ?: ?(\d{{1,3}})\b.*\b{vote_words.AYES} ?: ?(\d{{1,3}})"
)
_UNOPPOSED = (
    rf"[1-9]\d? {vote_words.AYES}\b\D{{1,15}}\d+ (?:abst|[eo]nth)\w+(?!.*\d)"
    r"|^[1-9]\d? ?x zustimmung$"
)
_RESULT = rf"(?:{vote_words.PASSED}|{vote_words.ALL_IN_FAVOUR})"
# "... that the accounts be approved" is the motion, not its result.
_PASSED = (
    r"(?<!\bbe )(?<!be re-)(?<!etre )(?<!\bas )(?<!\bthe )"
    rf"(?!(?<=\bto )\w+e\b){_RESULT}(?! werden\b|(?<!t) worden\b)"
)
_FAILED = (
    rf"\b(?:(?<!\bbe )(?<!\bthe ){vote_words.FAILED}"
    r"|(?:not|nicht|pas|niet|no se|no fue)"
    rf"(?: \w+)? (?<!\bbe )(?:{_RESULT}|seconded|pass|carry))\b"
)
_VOTING = (
    rf"{_RESULT}|{vote_words.FAILED}|{vote_words.VOTE}|{vocabulary.DECISION}"
    rf"|{vote_words.MOTION}|second|move[dr]|propose[dr]|ayes|nays"
    rf"|^(?:\d+(?: ?x)? )?(?:{vote_words.AYES}|{vote_words.NOES})(?=$|,| ?:| \d)"
)
_FORMALITY = (
    rf"\b(?:{_VOTING}|{vote_words.PROPOSAL}|{vote_words.AYES}|{vote_words.NOES}"
    rf"|(?!meeting){vote_words.BODY})\b"
)
_LEAD_IN = (
    rf"\b{vote_words.RESOLVES}(?:,? (?:{vote_words.VOTE}|a|por|that|to|as follows"
    r"|the following|ce qui suit|folgendes|de|que|om)){0,3} ?:-?$"
    r"|\b(?:resolved (?:that|to)|(?:and|it was) resolved|resolu(?: a l'unanimite)?)$"
    r"|\bavoir delibere[^:]{0,80}:$"
    rf"|\b(?:following|folgenden?|siguientes?|volgende) "
    rf"{vocabulary.DECISION}[^:]{{0,40}}:$"
)
_PROMISE = rf"\b(?!(?i:all|{vote_words.BODY})\b)(?:{_WORD}|s?he|who) agreed to\b"
_ANSWER = rf"^approved|(?:all|this was|{vote_words.BODY}) (?:agreed|approved)"
# There are too many ways to drop a motion to list them: referred back, ruled out ...
_OTHER_FATE = (
    rf"(?:the|this|la|cette|der|dieser|de|deze|esta) (?:{vote_words.MOTION}|antrag) "
    r"(?:was|did|lapsed|(?:n')?(?:est|a)|wird|wurde|werd|wordt|fue|queda)"
    r"(?! (?:\w+ )?(?:seconded|proposed|moved|signed))"
    r"|(?:the|casting) (?:votes?|ballot) (?:was|were|against)|a tie|stimmengleichheit"
)
# "All in favour, provided that ...", unlike "All in favour of a new roof".
_OPENS_WITH_RESULT = rf"^(?:all |this was )?{_RESULT}(?: by (?:\w+ )?\w+)?(?=,| motion)"
# "Jo seconded the suggestion, all in favour" has one word besides the formalities.
_VAGUE_WORDS = 2


def is_resolution(sentence: str) -> bool:
    """Whether a sentence such as "The trustees resolved to pay" needs no vote."""
    return states(vote_words.RESOLVED, sentence)


def is_motion(sentence: str) -> bool:
    """Whether a sentence puts something to the meeting."""
    return mentions(vote_words.MOVED, sentence)


def introduces_resolutions(sentence: str) -> bool:
    """Whether a sentence such as "The board resolved:" goes on in the next lines."""
    if mentions("(?<=[).] )decisions(?=:$)", sentence):  # run into a PDF's heading
        return True
    is_open = pattern(_LEAD_IN).search(fold_aligned(sentence))
    return bool(is_open) and states(
        f"{vote_words.RESOLVES}|{_RESULT}|voted|delibere|fasst|gefasst", sentence
    )


def introduces_motion(sentence: str) -> bool:
    """Whether a motion's wording is still to come: "Motion: A. Berg/P. Smit"."""
    label, _, movers = sentence.partition(": ")
    if pattern(f"{_NAME} ?/ ?{_NAME}").fullmatch(movers):
        return mentions(f"^{vote_words.MOTION}$", label)
    return mentions(rf"^{vote_words.PROPOSAL}(?= ?:$)|^proposal(?=\.$)", sentence)


def is_put_off(decision: str) -> bool:
    """Whether a decision only defers the matter, to judge by its first sentence."""
    return mentions(vote_words.PUT_OFF, decision.partition(". ")[0])


def casts_doubt(sentence: str, *, result: bool | None) -> bool:
    """Whether a sentence reports any fate of "the resolution" but its adoption."""
    if mentions(vote_words.TO_SET_ASIDE, sentence):
        return True
    if result is None:
        return mentions(f"{_OTHER_FATE}|{vote_words.MATTER_SET_ASIDE}", sentence)
    is_about_it = mentions(vote_words.THE_MOTION, sentence)
    return not result and is_about_it and not mentions("amendment", sentence)


def is_formality(sentence: str) -> bool:
    """Whether a sentence says who moved and how the vote went, but not on what."""
    if not mentions(_VOTING, sentence) or mentions(vote_words.TO_SET_ASIDE, sentence):
        return False
    return not _subject_words(sentence)


def has_substance(decision: str) -> bool:
    """Whether a decision says what was decided, unlike "Motion carried"."""
    return bool(_subject_words(decision.lower()))


def is_vague(sentence: str) -> bool:
    """Whether a sentence such as "Jo proposed that we do this" needs the one before."""
    if mentions(_OPENS_WITH_RESULT, sentence):
        return True
    refers_back = mentions(vote_words.REFERS_BACK, sentence)
    if mentions(r"^(?:the )?\w+ of (?!this|these)[^,]{1,80} (?:was|were)", sentence):
        return False  # "Adoption of the accounts was proposed"
    if mentions(r"that (?:the|an?) \w+ be (?!accepted|approved|adopted)\w+", sentence):
        return False  # "that the roof be mended", unlike "that the offer be accepted"
    return refers_back and len(_subject_words(sentence)) <= _VAGUE_WORDS


def result_of(sentence: str, *, has_motion: bool) -> bool | None:
    """Return whether a sentence reports a motion as carried; None if it has no result.

    ``has_motion`` means that one is waiting for its result.
    """
    tally = _tally(sentence)
    has_failed = _has_failed(sentence)
    # "Tom agreed to ask" is his promise.
    without_promises = pattern(_PROMISE).sub("", sentence)
    if not (has_failed or states(_PASSED, without_promises)):
        return tally
    # Without a motion, "our proposal was accepted" may be news from a funder.
    is_proposal = mentions(vote_words.PROPOSAL, sentence)
    # A lone "Agreed" may be one speaker's remark.
    is_answer = has_motion or is_proposal or mentions(_ANSWER, sentence)
    is_vote = (
        tally is not None
        or mentions(rf"{vote_words.VOTE}|{vote_words.MOTION}", sentence)
        or (has_motion and is_proposal)
        or (is_answer and is_formality(sentence))
    )
    return (not has_failed and tally is not False) if is_vote else None


def tally_in_table(header: str, cells: Sequence[str]) -> str:
    """Return "For: 5, Against: 1" for a row of votes under its header, or nothing."""
    titles = header[:200].strip("|").split("|")
    text = ", ".join(f"{t.strip()}: {n}" for t, n in zip(titles, cells, strict=False))
    return text if all(map(str.isdigit, cells)) and _tally(text) is not None else ""


def is_about_this_meeting(before: str) -> bool:
    """Whether the words before a verb leave it a fact, unlike "If" or "Last year"."""
    return not mentions(vote_words.NOT_DECIDED_HERE, before)


def _subject_words(sentence: str) -> set[str]:
    text = fold_aligned(pattern(_PEOPLE).sub(" ", sentence))
    words = re.findall(r"[a-z]{2,}", pattern(_FORMALITY).sub("", text))
    # The subject of "that the following be appointed" is the list beneath it.
    listed = re.findall(r"\bfollowing(?= be )", text)
    listed += re.findall(r"\b[a-z]-?\d+", text)  # "R-1" is a subject, too
    return set(words) - vocabulary.FILLERS - vote_words.VOTE_FILLERS | set(listed)


def _has_failed(sentence: str) -> bool:
    """The last result counts: "Motion to replace a lost key: carried" has not."""
    *before, after = pattern(_FAILED).split(fold_aligned(sentence))
    return bool(before) and not mentions(f"{vote_words.PASSED}|all in favou?r", after)


def states(source: str, sentence: str) -> bool:
    """Whether a sentence has a pattern, as a fact about this meeting."""
    match = pattern(rf"\b(?:{source})\b").search(fold_aligned(sentence))
    return match is not None and is_about_this_meeting(sentence[: match.start()])


def _tally(sentence: str) -> bool | None:
    """Return whether more voted for than against, if the sentence has the numbers."""
    text = re.sub(r"\b(?:none|keine|aucune?|geen)\b", "0", fold_aligned(sentence))
    match = pattern(_TALLY).search(text)
    if reverse := not match and pattern(_NOES_FIRST).search(text):
        return int(reverse[2]) > int(reverse[1])
    if match is None:
        return mentions(_UNOPPOSED, text) or None
    ayes, noes = map(int, filter(None, match.groups()))
    return ayes > noes
