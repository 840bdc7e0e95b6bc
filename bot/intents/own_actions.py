"""Recognises a report on an action: it is done, or more time is needed."""

import re
from collections.abc import Mapping
from typing import NamedTuple

from bot.domain.common.capitals import NAME
from bot.domain.minutes.notes.vocabulary import IRREGULAR
from bot.intents.slots import find_dates, in_english
from bot.intents.titles import sharing_most_words

DONE = "/action done"
DUE = "/action due"
SNOOZE = "/action snooze"
_CANCEL = "/action cancel"
_SHOW = "/action show"
_DROPPED = re.compile(
    r"(?i)\b(?:not|no longer) (?:needed|necessary|relevant)|obsolete"
    r"|\bwe (?:don.?t|do not|no longer) need\b"
)
_PROMISED = re.compile(r"(?i)(?:\bwill|['\u2019]ll)\b")
_NEW_OWNER = rf"(<@[^>]+>|{NAME})"
_HANDOVER = re.compile(rf"(?i:can|could|maybe) {_NEW_OWNER} (?:can )?(?:take|do)\b")
_GIVE_TO = re.compile(
    rf"(?i:(?:please )?(?:give|assign|hand over) (?:the|my) \w+ to) {_NEW_OWNER}\W*$"
)
_OWN_DEADLINE = re.compile(
    r"(?i)(?:when|what)\b(?=.*\bmy\b).*\b(?:due|deadline)\b|(?:until|till|by) when\b"
)
_MORE_TIME = re.compile(
    r"(?i)\b(?:(?:more|extra) (?:time|days?|weeks?)|(?:days?|weeks?) (?:more|longer)"
    r"|another (?:week|month)|extension|takes? longer|(?:be|running) late"
    r"|(?:push|extend|move|postpone) (?:\w+ ){,3}deadline)\b"
)
_EXTEND = re.compile(
    r"(?i)(?:please |(?:I|we) (?:need|have|want) to )?(?:extend|postpone|delay|push)\b"
)
_POSTPONED = re.compile(
    r"(?i)\b(?:extend|postpone|delay|push|slip|move|shift)\w*"
    r"|\b(?:until|till|instead)\b"
    r"|(?:\b(?:cannot|not|cant|wont)|n['\u2019]t) "
    r"(?:\w+ ){0,3}(?:ready|finish|manage|make|done)\b"
)
_FINISHED = re.compile(
    r"(?i)\b(?:done|did|finished|finali[sz]ed|completed?|ready|submitted|sent"
    r"|delivered|uploaded|booked|published|posted|signed|sorted|written|wrote|made|paid"
    r"|handed in|(?:is|are|went) (?:now )?(?:online|live|out))\b"
)
_SAME_IN_THE_PAST = re.compile(r"\b(?:is|are|was|were|been|ha(?:s|ve)) (cut|put|set)\b")
_NOT_YET = re.compile(
    r"(?i)^(?!.*[.!] ).*\?|n['\u2019]t\b|['\u2019]ll\b"
    r"|\b(?:not|no(?![,.!] )|never|will|would|should|must"
    r"|be|if|once|almost|nearly|half|partly|partially|soon|still|but|when)\b"
)
_QUESTION = re.compile(
    r"(?i)(?:who|what|when|which|where|how|show|list|search|find|did)\b"
)
_OTHER_SUBJECT = re.compile(
    r"(?i)\b(?:(?<!next )meeting|agenda|minutes|practice|decision|decided|agreed|poll"
    r"|survey|vote|paper|comment|remind(?! me [ao])|pause|snooze|cancel|assign|blocked"
    r"|(?:note|log) it|(?:new|add) (?:action|task))|^\w+:(?= \w+ to )"
)
_ALL_OWN = re.compile(r"(?i)\b(?:all|both)(?: of)? my (?:open )?(?:actions|tasks)\b")


class Report(NamedTuple):
    """The intent of a sentence, and the actions that fit it best."""

    intent: str
    refs: list[str]
    new_owner: str = ""


def with_own_references(line: str, titles: Mapping[str, str]) -> str:
    """Replace "all my actions" by their references, in a request for more time."""
    if not (titles and (_MORE_TIME.search(line) or _EXTEND.match(line))):
        return line
    return _ALL_OWN.sub(", ".join(titles), line)


def read_report(
    line: str, titles: Mapping[str, str], *, is_unclear: bool
) -> Report | None:
    """Match a sentence to the sender's open actions, whose titles are by reference.

    One that ``is_unclear`` otherwise, but names an action, shows it with its buttons.
    """
    refs = sharing_most_words(line, titles)
    own_words = " ".join(titles[ref] for ref in refs).lower()
    subjects = _OTHER_SUBJECT.findall(line)
    known = own_words or " ".join(titles.values()).lower()
    is_other = any(word.lower() not in known for word in subjects)
    if refs and _OWN_DEADLINE.match(line):
        return Report(_SHOW, refs)
    if refs and (handover := _HANDOVER.search(line) or _GIVE_TO.match(line)):
        return Report("/action assign", refs, handover[1])
    if not titles or is_other or _QUESTION.match(line):
        return None
    if line.lower().strip(" .!") in {"done", "finished"}:
        return Report(DONE, [*titles])
    if _MORE_TIME.search(line):
        on_subject = [
            ref
            for ref, title in titles.items()
            if all(word.lower() in title.lower() for word in subjects)
        ]
        return Report(DUE, refs or on_subject or [*titles])
    intent = _intent_of(line, own_words) or (_SHOW if is_unclear else "")
    return Report(intent, refs) if refs and intent else None


def read_report_on_others(line: str, titles: Mapping[str, str]) -> Report | None:
    """Like ``read_report``, but stricter, as a leader writes about much else too."""
    report = read_report(line, titles, is_unclear=False)
    # A promise is as likely to be a new task.
    if report is None or _PROMISED.search(line):
        return None
    if report.intent == DONE:
        is_clear = any(_has_verb_in_the_past(line, titles[ref]) for ref in report.refs)
    elif report.intent == DUE:
        is_named = sharing_most_words(line, titles) or "deadline" in line
        is_clear = bool(is_named and (_MORE_TIME.search(line) or _EXTEND.match(line)))
    else:
        is_clear = report.intent != SNOOZE
    return report if is_clear else None


def _intent_of(line: str, own_words: str) -> str:
    if re.match(r"(?i)remind me (?:again )?(?:about|of) ", line):
        return SNOOZE
    if _DROPPED.search(line):
        return _CANCEL
    is_promise = _PROMISED.search(line) and find_dates(in_english(line))
    if is_promise or _POSTPONED.search(line):
        return DUE
    is_done = _has_verb_in_the_past(line, own_words) or _FINISHED.search(line)
    return DONE if is_done and not _NOT_YET.search(line) else ""


def _has_verb_in_the_past(line: str, title: str) -> bool:
    """Whether a line is like "translated the flyer" for "Translate the flyer"."""
    line = line.lower()
    title = title.lower()
    stems = re.findall(r"\b(\w{4,})ed\b", line)
    if any(stem in title and f"{stem}ed" not in title for stem in stems):
        return True
    verbs = {IRREGULAR.get(word) for word in re.findall(r"\w+", line)}
    return title.partition(" ")[0] in {*verbs, *_SAME_IN_THE_PAST.findall(line)}
