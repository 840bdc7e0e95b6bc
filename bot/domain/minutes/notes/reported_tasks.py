"""Recognise tasks in reported speech, such as "Jo asked Anna to book the room"."""

import re

from bot.domain.common.capitals import CAPITALISED
from bot.domain.group.owners import means_everyone
from bot.domain.minutes.notes import signals, vocabulary
from bot.domain.minutes.notes.people import NameRecogniser, is_usual_topic
from bot.domain.minutes.notes.vocabulary import mentions

_OWNER = r"(?:[Tt]he )?(?P<owner>[\w-]+(?: (?:and )?[\w-]+)??)"
_TASK = r"(?P<verb>[a-z]+)(?P<rest> .+)"
_ASKED = "(?:ask(?:ed|s)|reminded|invited|urged)"
# The verb may be in the present tense, but "all clusters" doesn't end in one.
_AGREED = (
    rf"(?i:we|it was|the group) (?:also )?(?:agreed|decided) that {_OWNER} "
    rf"(?:(?:will|would|should) |(?=(?!clusters|members)[a-z]+s )){_TASK}"
)
_PASSIVE = (
    r"(?P<object>[\w-]+(?: [\w-]+){,7}?) (?:will|must|(?:(?:is|are|has|have) )?to) be "
    r"(?P<verb>[a-z]+)"
)
_NAMES = rf"(?P<owner>{CAPITALISED}(?: (?:and )?{CAPITALISED})?|me\b)"
# With another verb, such as "use", this would describe what they all do anyway.
_FOR_ALL = (
    r"(?:The )?(?P<owner>(?:(?:All|Each|Every) )?(?i:cluster|member)s?"
    r"|Every(?:one|body)|We all|We each|Each of us) "
    r"(?:to |(?:is|are) asked to )?"
    r"(?P<verb>(?:send|submit|nominate|check(?! in)|fill|collect|prepare|review"
    r"|bring|confirm)s?|reads)(?P<rest> .+)"
)
_MUST = "(?:will|should|must|(?:ha(?:s|ve)|needs?) to)"
_WORDINGS = tuple(
    re.compile(rf"(?:^|(?<=: )){wording}")
    for wording in (
        rf"(?P<speaker>\w+(?: \w+)??) (?:also )?{_ASKED} {_OWNER} to {_TASK}",
        rf"Asked {_OWNER} to {_TASK}",
        rf"(?P<speaker>\w+(?: \w+)??) asked (?:if|whether) {_OWNER} could {_TASK}",
        rf"{_OWNER} (?:is|are|was|were) (?:invited|reminded|urged) to {_TASK}",
        rf"{_OWNER} (?:{vocabulary.SAID}|promised) that s?he (?:will|would) {_TASK}",
        rf"{_OWNER} (?:accepted|committed|kindly \w+ed|plans) to {_TASK}",
        rf"(?:A r|R)eminder (?:to|for) {_OWNER}(?: to|:(?: please)?) {_TASK}",
        _AGREED,
        _FOR_ALL,
        rf"(?P<owner>We all|All of us|Each of us) {_MUST} {_TASK}",
        rf"{_PASSIVE} by {_NAMES}(?P<rest>.*)",
        rf"{_PASSIVE}(?P<rest>[^()]*) \({_NAMES}\)\.?$",
    )
)
_WE_ALL = re.compile("^We (will|should|must) all(?= )")
_ARTICLES = ("the", "a", "an", "our")
_INSIDERS = ("i", "we", "the chair")
_ALL = ("clusters", "members", "we all", "we each", "each of us", "all of us")
_NO_TASK = (
    # These are done in the meeting itself, or only for those who want to.
    r"^(?:explain|present|introduce|clarify|summari[sz]e|describe|repeat|say|tell|show"
    r"|speak|chair|open|take (?:the )?(?:minutes|notes)|attend|join|come|visit)"
    # These say who carries on with something.
    rf"|^\w+ (?:it|them)|{signals.TAKEOVER}"
    # What became of the request follows.
    r"|(?<=, )(?:but|and s?he)"
)


def reported_task(sentence: str, people: NameRecogniser) -> str:
    """Reword such a sentence as "Anna will book the room"; else return ""."""
    sentence = _WE_ALL.sub(r"We all \1", sentence)
    matches = (wording.search(sentence) for wording in _WORDINGS)
    match = next(filter(None, matches), None)
    instruction = _instruction(match) if match else ""
    if match is None or not instruction or _is_from_outside(match, people):
        return ""
    task = instruction + match["rest"]
    owner = people.with_own_name(match["owner"])
    if mentions(_NO_TASK, task):
        return ""
    if means_everyone(owner) or owner.lower() in _ALL:
        return f"All will {task}"
    return f"{owner} will {task}" if people.are_members(owner) else ""


def _instruction(match: re.Match[str]) -> str:
    """Return a task's verb if it is a known one, and any subject of the passive."""
    verb = base_form(match["verb"])
    if "object" not in match.groupdict():
        return verb
    subject = _as_object(match["object"])
    if subject and match["verb"] == "ready":
        return f"have {subject} ready"
    return f"{verb} {subject}" if verb and subject else ""


def _as_object(subject: str) -> str:
    """Return a subject in lower case, or nothing if it may begin with a name."""
    first = subject.partition(" ")[0].lower()
    is_common = first in _ARTICLES or is_usual_topic(first)
    return first + subject[len(first) :] if is_common else ""


def _is_from_outside(match: re.Match[str], people: NameRecogniser) -> bool:
    """Whether a request is like "The ministry invited all clusters to apply"."""
    speaker = match.groupdict().get("speaker", "we")
    return not (speaker.lower() in _INSIDERS or people.are_members(speaker))


def base_form(word: str) -> str:
    """Return the verb of "books", "booking" or "booked", if it is a known one."""
    stem = re.sub(r"(?:ing|ed|e?s)$", "", word)
    undoubled = re.sub(r"([lnpt])\1$", r"\1", stem)  # "putting"
    forms = (word, vocabulary.IRREGULAR.get(word), stem, f"{stem}e", undoubled)
    return next((form for form in forms if form and form in vocabulary.VERBS), "")
