"""Read what has become of an action: completed, cancelled or carried forward."""

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import pairwise

from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.models import ProposedAction
from bot.domain.minutes.notes.vocabulary import mentions, pattern

# What may come before the status itself: "Update 3 May: this action has now been".
LEAD = (
    rf"(?:{vocabulary.STATUS}[^:]{{0,20}}: )?(?:this |the )?"
    r"(?:(?:action|item|aktion|aufgabe|actie|actiepunt|accion)(?: ?[:-])? )?"
    r"(?:(?:has|been|is|was|now|still|ist|wird|wurde|est) ){0,3}"
    rf"(?:(?:not(?: \w+){{1,2}}|outstanding|(?:noch )?{vocabulary.OPEN}) ?[,;.-] "
    rf"(?:wird |wordt |will be )?(?={vocabulary.CARRIED_FORWARD}))?"
)
STATE = f"{vocabulary.DONE}|{vocabulary.CANCELLED}|{vocabulary.OPEN}"
# Not a status: "Cancelled bookings are refunded", "Complete by May", "Closed at 9".
_STATUS = (
    rf"[(\[]?{LEAD}(?!complete (?!on\b)\w|closed at)({STATE})"
    r"(?:$| ?[.,;:!()\]✓]| -| \d|(?<=done|digt) | (?:on|by|in|as|at|to|and|from|due"
    r"|with|via|but|because|last|this|yesterday|today|already|see|am|le|op|el"
    r"|a la|au)\b)"
)
_FINAL_STATUS = rf"{vocabulary.STATUS}[^:]{{0,20}}: .{{1,300}}\. {LEAD}({STATE})\.?"
_DROP_IT = r"(?:drop|cancel)(?: it| this)?\.?"
UNCLEAR = "unclear"
_CLOSED = f"(?:{vocabulary.DONE}|{vocabulary.CANCELLED})"
# "Completed in May" is complete, unlike "Completed in draft" or "Done, but ...".
_QUALIFIED = (
    rf"(?<!not ){_CLOSED}\b(?:[^:]{{0,200}}\b{vocabulary.RESERVATION}| in (?!\d|full"
    r"|time|favo|jan|feb|ma[ary]|apr|mei|ju[nl]|aug|sep|o[ck]t|nov|dec)\w+"
    rf"|(?<!complete) {vocabulary.DEADLINE}|\W+\d\d?(?= ?%| (?:out )?of \d))"
)
_MAY_CLOSE = (
    rf"(?<!\bbe )(?<!not )(?<!yet )(?!complete \w){_CLOSED}"
    r"(?! \w{3,}s (?:should|must|will|are)\b)"  # "Completed forms should ..."
)
_PLAIN = (
    rf"\W*(?:{LEAD}(?:{STATE}))?\W*"
    r"(?:(?:by |for )?(?:all|everyone)(?: (?!\w+ed\b)\w+)?\W*)?"
    r"(?:(?:on )?(?:\d\d? [a-z]{3,9}(?: \d{4})?|\d+[-./]\d+[-./]\d+)\W*)?"
)
_CLAUSE_END = (
    rf"[;.]|, (?=(?:still )?(?:{STATE}) ?:)|\w (?:{STATE}),"
    rf"|\((?=[^()]*\b(?:{STATE})\b)"
)
_CLOSED_BY = rf"(?:\b(?:has|have|is|are) )?\b{_CLOSED}\b(?: by\b| for\b)?|✓"


def is_qualified(text: str) -> bool:
    """Whether a text calls something done or cancelled, but with a reservation."""
    return mentions(rf"{_QUALIFIED}|{_CLOSED}(?= ?\(?\?)", text)


def may_close(remark: str) -> bool:
    """Whether a remark has a word such as "done", other than in "must be done"."""
    is_ending = mentions(rf"{vocabulary.MEETING} (?:\w+ ){{0,2}}{_CLOSED}", remark)
    return not is_ending and mentions(_MAY_CLOSE, remark)


def status_of(text: str) -> str:
    """Return the status that a line or a cell starts or ends with, if any."""
    folded = fold_aligned(text)
    if pattern(_DROP_IT).fullmatch(folded):
        return "dropped"
    match = pattern(_STATUS).match(folded) or pattern(_FINAL_STATUS).fullmatch(folded)
    if match and pattern(_CLOSED).fullmatch(match[1]) and is_qualified(text):
        return UNCLEAR
    return match[1] if match else "done" if text.startswith("✓") else ""


def with_status(action: ProposedAction, status: str) -> ProposedAction:
    """Return the action with a status such as "completed" applied."""
    if status == UNCLEAR:
        return replace(action, selected=False)
    if pattern(vocabulary.CARRIED_FORWARD).fullmatch(status):
        return replace(action, is_carried_forward=True)
    if pattern(vocabulary.CANCELLED).fullmatch(status):
        return replace(action, is_done=True, is_cancelled=True)
    if pattern(vocabulary.DONE).fullmatch(status):
        return replace(action, is_done=True)
    return replace(action, is_open=True) if status else action


def is_plain(remark: str) -> bool:
    """Whether a remark is only a status, perhaps with a date or "by all"."""
    return "?" not in remark and bool(pattern(_PLAIN).fullmatch(fold_aligned(remark)))


def closers(remark: str) -> Iterator[tuple[str, bool]]:
    """Yield the possible names in "Done: PL; IT dropped", and whether they cancel."""
    for clause in _clauses(remark):
        if status := _closure_in(clause):
            is_cancelled = mentions(vocabulary.CANCELLED, status[0])
            for part in (clause[: status.start()], clause[status.end() :]):
                if name := part.strip(" .,;:()-\u2013"):
                    yield name, is_cancelled


def says_more(remark: str) -> bool:
    """Whether a remark says anything but who has closed an action and who has not."""
    return any(
        any(map(str.isdigit, clause)) or not mentions(f"{vocabulary.OPEN}|not", clause)
        for clause in _clauses(remark)
        if any(map(str.isalnum, clause)) and not _closure_in(clause)
    )


def _clauses(remark: str) -> list[str]:
    ends = [end.end() for end in pattern(_CLAUSE_END).finditer(fold_aligned(remark))]
    return [remark[start:end] for start, end in pairwise([0, *ends, len(remark)])]


def _closure_in(clause: str) -> re.Match[str] | None:
    """Find the word that closes an action, unless the clause has another status too."""
    pending = f"not|be(?= {_CLOSED})"  # "BE" alone is Belgium
    if mentions(f"{vocabulary.OPEN}|{vocabulary.RESERVATION}|{pending}", clause):
        return None
    if mentions(vocabulary.DONE, clause) and mentions(vocabulary.CANCELLED, clause):
        return None
    return pattern(_CLOSED_BY).search(fold_aligned(clause))
