"""Reword a paragraph so that each task is one sentence, with its owner first."""

import re
from collections.abc import Iterator

from bot.domain.common.capitals import CAPITAL, CAPITALISED, NAME_OR_INITIAL
from bot.domain.minutes.notes.models import MAX_ITEM_LENGTH
from bot.domain.minutes.notes.people import NameRecogniser
from bot.domain.minutes.notes.prose import split_statements
from bot.domain.minutes.notes.reported_tasks import base_form

_OPENING = (
    r"(?P<label>[^:]{1,60}: )?"
    r"(?i:(?:(?:for|to) [\w ]{1,40}?|first|now|then|so),? (?=we |some))?"
)
_MUST = r"(?:still |also )?(?:should|must|(?:ha(?:s|ve)|needs?) to)"
_TASK = r"(?P<verb>[a-z]+)(?P<rest> [^,;]+?)"
_NEEDS = tuple(
    re.compile(rf"{_OPENING}(?i:{wording})[.?]?")
    for wording in (
        rf"who (?:(?:can|could|will|would|(?:wants|is going) to) )?{_TASK}",
        rf"(?:some(?:one|body)|we) {_MUST} {_TASK}",
        rf"we (?:still |also )?need (?:some(?:one|body)|a volunteer) to {_TASK}",
        rf"(?P<object>the [^,;]+?) {_MUST} be (?P<verb>[a-z]+)(?P<rest>[^,;]*?)",
        r"we (?:still |also )?need (?P<object>(?:an?|the|new|some) [^,;]+?)",
    )
)
_UNDERTAKES = r"(?:will|(?:offered|volunteered|agreed|is going) to)"
_DOES_IT = (
    r"(?:(?:do(?:es)?|handles?|takes? care of|looks? after|sees? to|arranges?)"
    r" (?:it|this|that|so)|takes? (?:it|this|that) on)"
)
_OFFER = re.compile(
    rf"(?P<owner>{NAME_OR_INITIAL}(?: (?:and )?{NAME_OR_INITIAL})?)"
    rf"(?: (?:{_UNDERTAKES} )?{_DOES_IT}| volunteered| offered| will|(?=, by ))"
    r"(?:,?(?P<deadline> (?:by|before|until) [\w ./]+?))?\.?"
)
_OWN_DEADLINE = re.compile(r" (?:by|before|until) \d.*")
# These verbs continue an existing task, so they don't create a new one.
_CONTINUES = frozenset({"finish", "complete", "finalise", "finalize"})
_BEFORE_OFFER = re.compile(rf"(?:[,;]|,? and|,? so| [-\u2013→]| [-=]>) (?={CAPITAL})")
# "Jo knows a speaker and will invite him", and "Jo offered to write it, Al will…".
_AFTER_ASSET = re.compile(
    rf"\b({NAME_OR_INITIAL})( (?:knows?|ha(?:s|ve) (?:an?|some|good)|(?:is|am) in"
    r" (?:contact|touch) with|spotted|noticed|found) [^,;.]{1,80}?),? and"
    r"(?= will (?:ask|\w+ (?:it|them|him|her))\b)"
)
_EXPERIENCE = re.compile(
    r" ha(?:s|ve) (?:done [\w ]{1,40} before|experience[\w ]{0,40}),? and(?= will )"
)
_AFTER_OFFER = re.compile(
    rf"( (?:offered|volunteered) to [^,;.]{{1,120}}?)(?:,|,? and) "
    rf"(?={NAME_OR_INITIAL} will )"
)
_WITH_HELPER = re.compile(
    rf"\b(?P<owner>{CAPITALISED})(?P<task> will [^,;.]{{1,150}}?)(?:[,.]|,? and) "
    rf"(?P<helper>{CAPITALISED}) (?:will help|helps)(?: him| her)?(?=\.|$)"
)


def task_sentences(paragraph: str, people: NameRecogniser) -> list[str]:
    """Return the sentences; "We must call. Anna will do it" is "Anna will call"."""
    paragraph = _with_helpers(_with_own_sentences(paragraph), people)
    sentences: list[str] = []
    for sentence in split_statements(paragraph):
        if sentences and (task := _task(sentences[-1], sentence, people)):
            sentences[-1] = task
        else:
            tasks = (_task(need, offer, people) for need, offer in _halves(sentence))
            sentences.append(next(filter(None, tasks), sentence))
    return sentences


def _with_own_sentences(paragraph: str) -> str:
    """Give a task a sentence of its own, where the clause before it would hide it."""
    paragraph = _AFTER_ASSET.sub(r"\1\2. \1", _EXPERIENCE.sub("", paragraph))
    return _AFTER_OFFER.sub(r"\1. ", paragraph)


def _with_helpers(paragraph: str, people: NameRecogniser) -> str:
    """Make Piet a second owner in "Anna will book the room, Piet will help her"."""

    def reworded(match: re.Match[str]) -> str:
        owners = f"{match['owner']} and {match['helper']}"
        return owners + match["task"] if people.are_members(owners) else match[0]

    return _WITH_HELPER.sub(reworded, paragraph)


def _halves(sentence: str) -> Iterator[tuple[str, str]]:
    for separator in _BEFORE_OFFER.finditer(sentence[:MAX_ITEM_LENGTH]):
        yield sentence[: separator.start()], sentence[separator.end() :]


def _task(need: str, answer: str, people: NameRecogniser) -> str:
    offer = _OFFER.fullmatch(answer)
    if offer is None or need[MAX_ITEM_LENGTH:]:
        return ""
    owner = people.author if offer["owner"] == "I" else offer["owner"]
    match = next(filter(None, (each.fullmatch(need) for each in _NEEDS)), None)
    instruction = _instruction(match) if match else ""
    if not (match and instruction and people.are_members(owner)):
        return ""
    if offer["deadline"]:
        instruction = _OWN_DEADLINE.sub("", instruction) + offer["deadline"]
    return f"{match['label'] or ''}{owner} will {instruction}."


def _instruction(need: re.Match[str]) -> str:
    """Return what has to be done, or nothing if its verb is not a known one."""
    parts = need.groupdict("")
    verb = base_form(parts["verb"]) if "verb" in parts else "provide"
    if not verb or verb in _CONTINUES:
        return ""
    subject = re.sub("^The ", "the ", parts.get("object", ""))
    return f"{verb} {subject}".rstrip() + parts.get("rest", "")
