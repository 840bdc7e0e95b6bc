"""Tells a wordy request from pasted material, and finds the part that asks."""

import re

from bot.domain.common.capitals import NAME

MAX_LENGTH = 300
_GREETING = r"(?:hi|hello|hey|dear|good (?:morning|afternoon|evening))\b"
_GREETING_LINE = re.compile(rf"(?i)\A{_GREETING}(?: convenor| there)?[,.!]? *\n+")
_SIGN_OFF = re.compile(
    r"\n(?i:(?:many )?thanks|thank you|best(?: wishes)?|(?:kind |best )?regards|cheers)"
    rf"[,.!]?(?:\s{{1,3}}{NAME})?\Z"
)
_COURTESY = (
    rf"(?:{_GREETING}[^,.!]{{0,20}}[,.!] "
    r"|(?:sorry|apologies|unfortunately|thanks)[,.!]? "
    r"|(?:I (?:just )?wanted|just) to (?:let you know|say|tell you),? (?:that )?)*"
)
# As a noun, such a word begins a title: "Record of the meeting", "Schedule for nurses".
INSTRUCTION = (
    "(?:add|ask|assign|cancel|change|create|delete|drop|extend|find|give|invite|mark"
    "|move|organi[sz]e|postpone|propose|put|record|remind|remove|reschedule|schedule"
    "|send|set up|show|start|tell|update|withdraw|let.s) (?!of |for |from |on )"
)
_ABOUT_THE_SENDER = (
    r"I(?:.(?:m|ll|d|ve)| (?:am|will|won.t|can(?:not|.t)?|want(?:ed)?|need|would|have"
    r"|think|do(?: not|n.t)|finished|completed|sent|booked))\b"
    r"|my (?:colleague|action|task)"
)
_ABOUT_THE_GROUP = (
    r"we(?: (?:need|have|want|would like) to| should|(?: are|.re) looking for)\b"
    r"|we can offer|(?:we have|our cluster has) no "
    r"|(?:we meet|our meetings are) (?:on |every )"
    r"|(?:new )?(?:action|task) for|for the (?:\w+ )?agenda"
    r"|the \w+ (?:meeting|call) (?:will|is|has to|needs)"
    r"|there(?: is|.s) an? (?:mistake|error|typo)"
)
_OPENING = re.compile(
    rf"(?i){_COURTESY}(?:{INSTRUCTION}|{_ABOUT_THE_SENDER}|{_ABOUT_THE_GROUP})"
)
# These introduce notes or a practice, which the other readers keep in full.
_MATERIAL = re.compile(
    r"(?i)\bI\b.*(?:\. We (?:agreed|decided)\b|\bshare (?:an?|another|our|this)\b)"
)
_LEADING_COURTESY = re.compile(rf"(?i){_COURTESY}(?:I think (?:that )?we should )?")
_REASON = re.compile(
    r",? (?:because|since|as(?= (?:I|we|s?he) )) [^,.;]*|(?<=after all), [^,.;]*"
)
_NEXT_CLAUSE = re.compile("[,.;] (?=[a-zI])")


def without_letter_form(text: str) -> str:
    """Remove a line that only greets, and the closing lines of a letter."""
    return _SIGN_OFF.sub("", _GREETING_LINE.sub("", text.strip())).rstrip()


def fits_request(text: str) -> bool:
    """Whether a text is short enough to be read as one request."""
    return 0 < len(without_letter_form(text)) <= MAX_LENGTH


def is_one_sentence(text: str) -> bool:
    """Whether a text is a single sentence that is short enough to be a request."""
    return fits_request(text) and not re.search(r"\n|\. [A-Z]", text)


def is_long_request(text: str) -> bool:
    """Whether each line of a short text opens like a request, unlike those of notes."""
    lines = filter(None, without_letter_form(text).split("\n"))
    if not fits_request(text) or _MATERIAL.search(text):
        return False
    return all(map(_OPENING.match, lines))


def without_reason(line: str) -> str:
    """Remove a clause such as "because we are away on 9 March"."""
    return _REASON.sub("", line)


def main_clause(line: str) -> str:
    """Return a request's first clause, unless a later one may contradict it."""
    request = without_reason(_LEADING_COURTESY.sub("", line, count=1))
    return line if " but " in request else _NEXT_CLAUSE.split(request)[0]
