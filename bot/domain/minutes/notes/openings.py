"""Reword a sentence whose opening words hide the owner of its task."""

import re
from datetime import timedelta

from bot.domain.common.capitals import CAPITALISED
from bot.domain.minutes.notes import loose, signals, vocabulary
from bot.domain.minutes.notes.actions import ActionReader
from bot.domain.minutes.notes.models import MAX_ITEM_LENGTH
from bot.domain.minutes.notes.people import NameRecogniser, starts_with_verb
from bot.domain.minutes.notes.phrases import any_of
from bot.domain.minutes.notes.prose import gives_work
from bot.domain.minutes.notes.subjects import with_plain_subject

_OWNER = rf"I|(?i:we all|all|every(?:one|body))|{CAPITALISED}"
_WILL = r"(?: will|['\u2019]ll| is going to)"
_NEXT_CLAUSE = rf"(?:I [a-z]|(?:{_OWNER})(?:{_WILL}| to| [a-z]+s) ).+"
# "First Jo books it, then Al pays", but not "If it is free, then Al will book it".
_IN_ORDER = re.compile(
    r"(?!.*\b(?i:if|unless|in case) )(?:First,? )?(.+?), (?:and )?(?:then|after that) "
    f"({_NEXT_CLAUSE})"
)
_BEFORE_FIRM_TASK = re.compile(rf"(?:[,;]|,? and) (?=(?:{_OWNER}){_WILL} )")

_NAME = rf"(?P<owner>{CAPITALISED})"
_OWN_TASK = r"(?:task|homework)(?: for \w+ \w+)?(?: is|:) (?:to )?"
_CONSENT = r"(?:,|,? and) s?he (?:said yes|agreed)"
# A task follows each of these. If it names no owner, the task is the writer's.
_LEAD_INS = tuple(
    re.compile(rf"{wording}(?P<task>\w+ .+?)(?:{_CONSENT})?[.!]?")
    for wording in (
        "(?:Note to self: |(?:I must|Must|I need to|Need to) remember to )",
        "(?:I am|It(?: i|')s up to me) to ",
        f"It(?: i|')s up to {_NAME} to ",
        f"My {_OWN_TASK}",
        rf"{_NAME}['\u2019]s {_OWN_TASK}",
        f"(?:The n|N)ext step is for {_NAME} to ",
        rf"(?:I a|We a|A)sked {_NAME} to (?=.+{_CONSENT}\W*$)",
    )
)
_RESPONSIBLE = re.compile(rf"^For (the [\w -]{{1,60}}?),? {_NAME} is responsible\b")
# "Comments from everyone by 3 May, please".
_FROM_ALL = re.compile(
    rf"^(?!.*\b{signals.PAST}\b)(?:Need )?([\w ]{{1,80}}) "
    r"from (?:every(?:one|body)|all|each of you)"
    r"( (?:by|before) [\w ./]+?)(?:,? please)?\.?$"
)

_PERIOD = any_of(rf"""{signals.DAY}, {vocabulary.MONTH_START}\w*, \d\d?(?:st|nd|rd|th),
    \w+day, days, weeks?, weekend, month, time, then, tomorrow, holidays,
    (?:easter|summer|christmas)(?: break)?""")
_EVENT = "meeting|call|workshop|webinar|event|conference|visit"
_NEXT_TIME = "(?:(?:at|in) the next (?:meeting|call)|next (?:time|week|month))"
_TIME = any_of(rf"""tomorrow, (?:today|tomorrow) (?:morning|afternoon),
    (?:this|next) (?:week|month|afternoon|\w+day), {_NEXT_TIME},
    (?:by|before|until|till|for|in|on|after|within) (?:\w+ ){{0,4}}?{_PERIOD},
    (?:before|until|for|after) (?:the |our )?(?:\w+ )?(?:{_EVENT})""")
_CIRCUMSTANCE = r"(?:For|As soon as|Once|Before|After)(?: (?!that |if |and )\w+){1,7}?"
# The time belongs to the first task, so a second one is kept apart as ``rest``.
_TIME_FIRST = re.compile(
    r"(?P<label>(?:[^:]{1,60}: )?)"
    rf"(?P<time>(?i:{_TIME})|{_CIRCUMSTANCE}(?= (?:{_OWNER}){_WILL})),? "
    rf"(?P<owner>{_OWNER})(?P<task>(?: |{_WILL}).+?)"
    rf"(?P<rest>(?:[,;]|,? and)(?: then)? {_NEXT_CLAUSE}|[.!?]?)"
)
# German word order, as in "Jo writes by 3 May a summary".
_TIME_BEFORE_OBJECT = re.compile(
    rf"(?P<task>(?:{_OWNER})(?:{_WILL})? [a-z]+) (?:by|until|till) "
    rf"(?P<time>(?:the )?(?i:{signals.DAY}\.?|\w+day|next (?:meeting|time))) "
    r"(?P<object>(?:an?|the) [^,;.]+)\.?"
)
_NOT_AHEAD = "last|past|previous|yesterday|today(?! afternoon)|same"
# "In January" is more likely last month than eleven months away.
_MAX_NOTICE = timedelta(days=240)
# Without a time to come, these verbs would describe the meeting itself.
_TALK = r"(?P<verb>present|show|remind|report)s(?![\w ]* (?:that|which|who) )"
_OPENS_WITH_TALK = re.compile(f"^ {_TALK}")
_COMING_TALK = re.compile(
    rf"^({CAPITALISED}) {_TALK}(?=[^,:;]*(?<! for)(?<! of)(?<! about) {_NEXT_TIME}"
    r"| (?!on )(?:\w+ ){1,3}there\W*$)"
)


def with_owner_first(sentence: str, reader: ActionReader) -> list[str]:
    """Return a sentence, or its two tasks, in the order "who, what, when"."""
    if sentence[MAX_ITEM_LENGTH:]:
        return [sentence]
    sentence = _RESPONSIBLE.sub(r"\2 is responsible for \1", sentence)
    sentence = _FROM_ALL.sub(r"All: \1\2", sentence)
    sentence = _COMING_TALK.sub(r"\1 will \g<verb>", sentence)
    return [
        _without_lead_in(each, reader.people)
        or with_plain_subject(each, reader.people)
        or _with_time_last(_with_object_first(each, reader), reader)
        for each in _steps(sentence, reader.people)
    ]


def _steps(sentence: str, people: NameRecogniser) -> list[str]:
    """Split a sentence whose first task would pass for the topic of its second."""
    if steps := _IN_ORDER.fullmatch(sentence):
        shares_deadline = vocabulary.mentions("both (?:by|before|until)", sentence)
        return [", ".join(steps.groups())] if shares_deadline else [*steps.groups()]
    first, *second = _BEFORE_FIRM_TASK.split(sentence, maxsplit=1)
    if second and not gives_work(first) and loose.find_task(first, people):
        return [first, *second]
    return [sentence]


def _without_lead_in(sentence: str, people: NameRecogniser) -> str:
    """Reword "Jo's task is to book a room" as "Jo will book a room"; else return ""."""
    match = next(filter(None, (each.fullmatch(sentence) for each in _LEAD_INS)), None)
    if match is None or not starts_with_verb(match["task"]):
        return ""
    if vocabulary.mentions("it|them", match["task"]):
        return ""  # "My task is to finish it" goes on with an earlier task
    owner = match.groupdict().get("owner", people.author)
    return f"{owner} will {match['task']}." if people.are_members(owner) else ""


def _with_object_first(sentence: str, reader: ActionReader) -> str:
    """Reword "Jo writes by Friday a summary" as "Jo writes a summary by Friday"."""
    match = _TIME_BEFORE_OBJECT.fullmatch(sentence)
    if match is None or not _is_ahead(match["time"], reader):
        return sentence
    return f"{match['task']} {match['object']} by {match['time']}"


def _with_time_last(sentence: str, reader: ActionReader) -> str:
    """Reword "By Friday Jo books a room" as "Jo books a room (by Friday)"."""
    match = _TIME_FIRST.fullmatch(sentence)
    if match is None or not _is_ahead(match["time"], reader):
        return sentence
    owner = match["owner"][0].upper() + match["owner"][1:]
    if not (owner in {"I", "We all"} or reader.people.are_members(owner)):
        return sentence
    time = match["time"][0].lower() + match["time"][1:]
    task = _OPENS_WITH_TALK.sub(r" will \g<verb>", match["task"])
    return f"{match['label']}{owner}{task} ({time}){match['rest']}"


def _is_ahead(time: str, reader: ActionReader) -> bool:
    """Whether a time is still to come; notes may tell the past in the present tense."""
    if vocabulary.mentions(_NOT_AHEAD, time):
        return False
    day = reader.due(time)
    return day is None or reader.held_on <= day <= reader.held_on + _MAX_NOTICE
