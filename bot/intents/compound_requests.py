"""Splits a message that asks for several things, so that none is dropped."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from bot.domain.common.capitals import CAPITALISED
from bot.intents import slots
from bot.intents.catalogue import Catalogue
from bot.intents.context import Context
from bot.intents.long_requests import INSTRUCTION, fits_request, without_letter_form
from bot.intents.own_actions import DONE, DUE, read_report
from bot.intents.recognition import recognise
from bot.intents.titles import sharing_most_words

_SEPARATOR = re.compile(
    r"((?:\s*\n\s*(?:[-*•] )?|(?<=[.!?;]) +|,? (?=and |but )|, )"
    r"(?i:(?:and|but|also|btw|by the way|ps|oh|unfortunately|sorry)[,:]? )*)"
)
_ASKS = re.compile(
    r"(?i)(?:(?:can|could) you |I(?: would|.d) (?:also )?like to )?(?:please |also )*"
    rf"{INSTRUCTION}|(?:wh(?:at|en|ere|o|ich)|how)\b.*\?"
)
_QUESTION = re.compile(r"(?i)(?:can|could|do|did|have|should) (?:we|I|you) .*\?")
_REPLIES = re.compile(
    r"(?i)I(?:.(?:ll|m)| (?:will|won.t|can(?:not|.t)?|am))?(?: not| also| able to)* "
    r"(?:come|coming|attend|join|make it|be there|be at the meeting|confirm)\b(?! from)"
)
_INTERJECTION = re.compile(r"(?i)(?:(?:oh|sorry|apologies|yes|no|ok)\b\W*)+")
_ASSIGNS = re.compile(
    rf"(?:<@\w+>|\b{CAPITALISED}) (?:to|will|should|[a-z]+es|[a-z]+ds) "
)
_REFERS_BACK = re.compile(
    r"(?i)\b(?:(?<!make )it|him|his|her|them|they|that one|afterwards|instead)\b"
    r"|\bth(?:is|at)\W*$|^(?:please )?tell (?!me\b)"
)
_ANNOUNCEMENT = re.compile(
    r"(?i)^(?:\w+[,!] )?(?:two|three|a few|some) (?:things|updates):\s+(?:[-*•] )?"
)
_ACTION = re.compile(r"\bA-\d")
_IN_PROGRESS = re.compile(r"(?i)\b(?:not yet|still|almost|nearly|in progress)\b")
_OWN_TEXT = re.compile(r"[\"“]|: ")
_ABOUT_A_MEETING = re.compile(r"/meeting \w+ (M-\d+)")
_SAME_MEETING = re.compile(r"\bthe meeting\b(?! (?:on|of|in) )")
_SAME_AGENDA = re.compile(r"\bthe agenda(?=\W*$)")
_NEW_ACTION = "/action …"
_NEW_TOPIC = "/meeting agenda …"
_LIST = "/action mine"
_REPLY = "/meeting rsvp"
_SHOW = "/action show"
_CHANGES_OF_DATE = ("/meeting move", "/meeting cancel", "/meeting poll")
_REPORTS = (DONE, DUE, "/action cancel", "/action assign", "/action block")
# These need no "please" and no question mark.
_STATEMENTS = (*_REPORTS, _REPLY, _NEW_ACTION, "/sig pause")


class _Part(NamedTuple):
    """Part of a message, with its intent and command if it is clear on its own."""

    text: str
    intent: str = ""
    line: str = ""

    @property
    def subject(self) -> str:
        """What it is about: an action, the white paper or else its whole command."""
        subject = re.search(r"\bA-\d+|^/whitepaper", self.line)
        return subject[0] if subject else self.line

    @property
    def is_in_progress(self) -> bool:
        """Whether it says that an action is still open."""
        return self.intent == _SHOW and bool(_IN_PROGRESS.search(self.text))


def split_requests(text: str, catalogue: Catalogue, context: Context) -> list[str]:
    """Return each request in a message; a reason or a detail stays with its request."""
    if not fits_request(text):
        return [text]
    message = _ANNOUNCEMENT.sub("", without_letter_form(text))
    (_, first), *rest = _candidates(message, context)
    requests = [first]
    for separator, words in rest:
        before = _read(requests[-1], catalogue, context)
        after = _read(_with_meeting(words, before), catalogue, context)
        is_complete = _is_request(before) and _ends(before, separator, after, catalogue)
        if is_complete and _stands_alone(after, before):
            requests.append(after.text)
        else:
            requests[-1] += separator + words
    return requests if requests[1:] else [text]


def has_reply_to_meeting(requests: list[str]) -> bool:
    """Whether a request is like "I can't come", which notes and practices never say."""
    return any(map(_REPLIES.match, requests))


def _candidates(text: str, context: Context) -> Iterator[tuple[str, str]]:
    """Yield the parts that may be requests, each after its separator."""
    part, *rest = _SEPARATOR.split(text)
    lead = ""
    for separator, clause in zip(rest[::2], rest[1::2], strict=True):
        if _may_start_request(clause, context):
            yield lead, part
            lead = separator
            part = clause
        else:
            part += separator + clause
    yield lead, part


def _may_start_request(clause: str, context: Context) -> bool:
    titles = _titles(context)
    openings = (_ASKS, _QUESTION, _REPLIES, _ASSIGNS)
    is_opening = any(opening.match(clause) for opening in openings)
    names_action = _ACTION.search(clause) or sharing_most_words(clause, titles)
    return bool(is_opening or names_action) and not _REFERS_BACK.search(clause)


def _read(text: str, catalogue: Catalogue, context: Context) -> _Part:
    found = recognise(text, catalogue, context)
    if not (found.is_sure and found.choices):
        return _Part(text)
    if found.intent == DONE and not _says_done(text, context):
        return _Part(text)
    return _Part(text, found.intent, found.choices[0].invocation.line)


def _says_done(text: str, context: Context) -> bool:
    """Whether a part has its own verb, unlike "the venue" in a list of late actions."""
    report = read_report(text, _titles(context), is_unclear=False)
    return bool(_ACTION.search(text) or (report and report.intent == DONE))


def _titles(context: Context) -> dict[str, str]:
    return {**context.own_actions, **context.managed_actions}


def _with_meeting(text: str, before: _Part) -> str:
    """Read "the meeting" and "the agenda" as those of the request before."""
    meeting = _ABOUT_A_MEETING.match(before.line)
    if meeting is None:
        return text
    text = _SAME_MEETING.sub(meeting[1], text)
    return _SAME_AGENDA.sub(f"the agenda of {meeting[1]}", text)


def _stands_alone(part: _Part, before: _Part) -> bool:
    """Whether a part is a new request, rather than a remark on the one before."""
    if part.subject == before.subject:
        return False
    if part.is_in_progress:
        return True
    if part.intent == _NEW_ACTION and _ASSIGNS.match(part.text):
        return before.intent == _NEW_ACTION
    is_question = part.intent and _QUESTION.match(part.text)
    if _REPLIES.match(part.text) or (is_question and part.intent == _REPLY):
        return part.intent == _REPLY and not _is_reason(part, before)
    return bool(part.intent in _REPORTS or is_question or _ASKS.match(part.text))


def _is_reason(reply: _Part, before: _Part) -> bool:
    """Whether "I can't come" only explains a request about a meeting."""
    if before.intent == _REPLY:
        return not slots.find_dates(slots.in_english(reply.text))
    return before.intent in _CHANGES_OF_DATE


def _is_request(part: _Part) -> bool:
    """Whether a part asks for something, unlike "Good news from our side"."""
    if _INTERJECTION.fullmatch(part.text):  # alone, it would pass for a reply
        return False
    if part.is_in_progress:
        return True
    if part.intent == _LIST and " and " in part.text:
        return True  # a report on several actions
    is_asked = any(map(_ASKS.match, _SEPARATOR.split(part.text)))
    return part.intent in _STATEMENTS or bool(part.intent and is_asked)


def _ends(part: _Part, separator: str, after: _Part, catalogue: Catalogue) -> bool:
    """Whether a request is complete at a separator, so that the rest isn't its text."""
    is_sentence = "\n" in separator or part.text[-1] in ".!?;"
    if part.intent == _NEW_ACTION and _ASSIGNS.match(after.text):
        return is_sentence or bool("," in separator and _ASSIGNS.search(part.text))
    is_new_subject = is_sentence and after.intent.startswith(("/action", "/meeting"))
    if _OWN_TEXT.search(part.text) and part.intent not in _REPORTS:
        return is_new_subject and part.intent == _NEW_TOPIC
    if _has_open_text(part, catalogue):
        return is_new_subject
    # "Move the venue and the survey to 5 March" is one request.
    shares_verb = _ASKS.match(part.text) and not _ASKS.match(after.text)
    return is_sentence or bool(after.intent and not shares_verb)


def _has_open_text(part: _Part, catalogue: Catalogue) -> bool:
    """Whether a request ends with free text, such as a task or a decision."""
    intent = catalogue.intents.get(part.intent)
    if intent is None or intent.changes_record:
        return part.intent == _NEW_TOPIC and not part.text.endswith("agenda")
    return "{text}" in intent.line
