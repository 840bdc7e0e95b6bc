"""Finds the free text in a request, such as a task, a topic or a reason."""

import re

from bot.domain.common.capitals import CAPITAL, CAPITALISED
from bot.domain.common.places import country_names
from bot.intents import classifier, slots
from bot.intents.catalogue import Intent
from bot.intents.vote_requests import CLOSING_REQUEST, VOTE_COUNT, find_proposal

# The reason or evidence for these runs to the end of the request.
_WITH_REASON = ("/meeting cancel", "/action cancel", "/action block", "/action done")
# A reason that comes first must not swallow the request, which names the meeting.
_REQUEST_TO_CANCEL = re.compile(
    r"(?:^|[.,;!] )[^.,;!]*"
    r"\b(?:cancela?r?|call off|ann?ull?(?:a|ar|er?|eer)|absagen)\b.*",
    re.IGNORECASE,
)
_STATEMENTS = (
    "/action …",
    "/decision …",
    "/meeting note …",
    "/sig ask",
    "/practice new",
)
# The tagger tends to stop at a comma, but these texts run to the end of the sentence.
_SENTENCES = (*_STATEMENTS, "/whitepaper recommend")
_LAST_WORDS = re.compile(
    r"(?: (?!pl|thanks|to |teil|einrei|delen|indien"
    r"|da |para |à |bitte|svp|stp|por |per |graag)"
    r"\w+){1,2}(?=[.,;!?]|$)"
)
# With a topic, these lists become a search with these filters. The decision that adopts
# a recommendation gives only its number, so its topic is in the recommendation.
SEARCHES = {
    "/decision list": "in:decisions in:recommendations",
    "/whitepaper recommendations": "in:recommendations",
}
# The sentences around a question can hide its topic from the tagger.
_QUESTION = re.compile(r"([^.!?]+)\?")
AGENDA_TOPIC = re.compile(
    r"\b(?:put|add) (?!(?:it|this|that|an?|one|some\w*) )"
    r"((?:(?:[^\d,:]+, ){1,5}(?=[^,]* and ))?[^\d,:]+?)"
    rf" (?:on|onto|to) (?:the )?(?:(?:next|{'|'.join(slots.MONTHS)}) )?agenda\b",
    re.IGNORECASE,
)
_ASK_EVERYONE = (
    r"ask (?:the |all |our ){,2}(?:clusters|members|group|every(?:one|body)) "
)
# The words before the colon are part of the question.
_QUESTION_WITH_COLON = re.compile(
    rf"(?i)\b{_ASK_EVERYONE}(?:about |(?=wh\w+ |how |if ))([^:]+: .+)"
)
# Who can come is a question for a poll or an invitation, but who can host isn't.
QUESTION_TO_ALL = re.compile(
    rf"(?i)(?:please )?{_ASK_EVERYONE}"
    r"(who (?:can|could|wants to|would like to) "
    r"(?!come|attend|join|make|meet|do|take part|participate)[^.?]+)\W*"
)
# Unless the meeting is named last, or the request ends politely.
_AGENDA_WITH_COLON = re.compile(
    r"(?i)\b(?:agenda|topic)\b[^:]{,40}: "
    r"(?!.*\b(?:meeting|call|M-\d+|please|thanks?)\b)(.+)"
)
# "Her project" makes no sense without the speaker.
_PRESENTATION = re.compile(
    rf"(?:Can|Could) (?P<speaker>{CAPITALISED}) present "
    r"(?P<topic>(?:his|her) [^\d,.?]+?)"
    rf" (?:in (?:{'|'.join(slots.MONTHS)})|next time|at the \w+ meeting)\b"
)
# "… on telecare" belongs to a topic, but "… on the agenda" and "… on 9.3." don't.
_REST_OF_TOPIC = re.compile(
    r"(?i)(?: on | about |, and (?=wh|how))"
    r"(?!\d|[^,.]*\b(?:agenda|programme|meeting|call|next|M-))[^,.?!]+"
)
# These continue a statement even if all their words are common in requests.
_NEXT_CLAUSE = re.compile(r", (?:not|(?:add|put|send) it (?:on|to|in) the) ")
_END_OF_STATEMENT = re.compile(rf"(?i){CLOSING_REQUEST}|[.?!](?: |$)")
# German capitalises the "Cluster" before a name.
_START_OF_NAME = re.compile(rf"(?<=[a-z] )(?!Cluster )(?:{CAPITAL}[\w-]* )+$")
_REST_OF_NAME = re.compile(rf"(?: {CAPITAL}[\w-]*)*")
_FORMER_OWNER = re.compile(r",? (?:(?:and )?not|instead of|rather than) .*")
# What the tagger may take along with an intent's text.
_SURPLUS = {"/meeting cancel": _REQUEST_TO_CANCEL, "/action assign": _FORMER_OWNER}
_QUOTED = re.compile(r'["“„«] ?([^"“”«»]+?) ?["”“»]')
_PREPOSITION = re.compile(r"^(?:about|sobre|sur|über|de(?:i|l|gli|ll[aeo])|su[il]) ")
# Search ignores only English articles, and would look for these.
_ARTICLE = re.compile(r"^(?:(?:l[aeo]s?|[ei]l|de[mnr]?|die|das|het) |l['\u2019])")


def find_free_text(intent: Intent, line: str) -> str:
    """Return the tagged text, or the quotation that it is part of."""
    if (stated := _stated_text(intent, line)) is not None:
        return stated
    text = classifier.tag(line, intent.name, is_required=intent.needs_text)
    if intent.name in SEARCHES and (question := _QUESTION.search(line)):
        text = classifier.tag(question[1], intent.name, is_required=False) or text
    if "search" in intent.name:
        text = _PREPOSITION.sub("", text)
    if intent.name in {"/sig contacts …", *SEARCHES}:
        text = _ARTICLE.sub("", text)
    if slots.REFERENCE.fullmatch(text) and not intent.needs_text:
        return ""
    if (quoted := _QUOTED.search(line)) and text and text in quoted[0]:
        return quoted[1]
    label, _, statement = line.partition(": ")
    if intent.name in _STATEMENTS and text and statement and ":" not in text:
        # What follows a label such as "new task:" is the text, from its first word.
        end = statement.find(text) + len(text) if text in statement else None
        is_owner = label.endswith(text) or content_words(label) == [label.lower()]
        owner = text if label.endswith(text) else label
        prefix = f"{owner}: " if is_owner and intent.name == "/action …" else ""
        text = prefix + statement[:end]
    text = _with_closing_bracket(line, _extend_text(intent, line, text))
    if intent.name == "/meeting agenda …":
        return _whole_topic(line, text)
    surplus = _SURPLUS.get(intent.name)
    return surplus.sub("", text) if surplus else text


def _stated_text(intent: Intent, line: str) -> str | None:
    """Return a text that the wording marks off, so that the tagger isn't needed."""
    if intent.name == "/decision …":
        return find_proposal(line)
    if intent.name == "/meeting agenda …" and (
        topic := _AGENDA_WITH_COLON.search(line)
    ):
        return topic[1]
    if intent.name == "/meeting agenda …" and (talk := _PRESENTATION.match(line)):
        return f"{talk['speaker']} to present {talk['topic']}"
    asked = _QUESTION_WITH_COLON.search(line) or QUESTION_TO_ALL.fullmatch(line)
    return asked[1] if asked and intent.name == "/sig ask" else None


def _with_closing_bracket(line: str, text: str) -> str:
    """Extend a text that ends inside brackets to their end."""
    inside, bracket, _ = line.partition(text or "\0")[2].partition(")")
    is_open = text.count("(") > text.count(")")
    return text + inside + bracket if is_open and bracket else text


def _whole_topic(line: str, text: str) -> str:
    """Return all that is put on the agenda, if the tagger found only part of it."""
    english = slots.in_english(text)
    if text in {"of", "for"} or any(
        day[0] == english for day in slots.find_dates(english)
    ):
        return ""  # it names the meeting
    match = AGENDA_TOPIC.search(line)
    topic = match[1].removeprefix("the ") if match else ""
    is_whole = text in topic and not slots.find_duration(slots.in_english(topic))
    return topic if is_whole else text + _rest_of_topic(line, text)


def _rest_of_topic(line: str, text: str) -> str:
    """Return the "on telecare" of a topic, unless it names the meeting or a time."""
    rest = _REST_OF_TOPIC.match(line.partition(text or "\0")[2])
    english = slots.in_english(rest[0]) if rest else ""
    is_time = slots.find_dates(english) or slots.find_duration(english)
    return rest[0] if rest and not is_time else ""


def content_words(text: str) -> list[str]:
    """Return the words that training has never seen outside a slot."""
    frame_words = classifier.model().frame_words
    return [word for word in classifier.words_of(text) if word not in frame_words]


def _extend_text(intent: Intent, line: str, text: str) -> str:
    """Complete the tagged text where the tagger stopped short."""
    before, _, rest = line.rpartition(text or "\0")
    if intent.name == "/action done" and not re.search(r"[,:;.-] $", before):
        # Evidence is a clause of its own, or a link.
        return next(iter(slots.URL.findall(line)), "")
    if intent.name == "/meeting schedule" and _is_only_a_time(text):
        return ""
    if text and intent.name in _WITH_REASON and not slots.REFERENCE.search(rest):
        return text + rest
    if intent.name == "/decision …" and (
        votes := VOTE_COUNT.findall(f"{before} {rest}")
    ):
        return f"{text}, {' '.join(votes)}"
    is_dated = intent.name in {"/action …", "/sig ask"}
    if text and is_dated and slots.find_dates(slots.in_english(rest)):
        return text + re.split(f"(?i){CLOSING_REQUEST}", rest)[0]
    return _completed(intent, before, text, rest) if text else ""


def _completed(intent: Intent, before: str, text: str, rest: str) -> str:
    if intent.name == "/sig clusters add":
        return _whole_name(before, text, rest)
    return text + _last_words(intent, rest)


def _whole_name(before: str, text: str, rest: str) -> str:
    """Complete a cluster's name on both sides, and keep a country that follows it."""
    start = _START_OF_NAME.search(before)
    end = _REST_OF_NAME.match(rest)
    opening = start[0] + text if start else text
    name = opening + end[0] if end else opening
    to_the_end = (opening + rest).rstrip(".")
    bare_name, country = country_names.split_country(to_the_end)
    return to_the_end if country and bare_name == name else name


def _is_only_a_time(text: str) -> bool:
    """Whether a meeting's tagged subject is a number, or says how it repeats."""
    repeats = slots.find_recurrence(slots.in_english(text))
    return bool(repeats) or not any(map(str.isalpha, text))


def _last_words(intent: Intent, rest: str) -> str:
    """Return the words after the tagged text that still belong to it."""
    clauses = _END_OF_STATEMENT.split(rest)[0]
    is_title = intent.name == "/whitepaper title"
    goes_on = _NEXT_CLAUSE.match(clauses) or (
        clauses.startswith(",") and content_words(clauses)
    )
    if is_title or (goes_on and intent.name in _SENTENCES):
        return clauses
    last_words = _LAST_WORDS.match(rest) if intent.name in _STATEMENTS else None
    return last_words[0] if last_words else ""
