"""Fills an intent's slots from a request and from what is happening in the group."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from itertools import pairwise
from typing import NamedTuple

from dateutil.relativedelta import relativedelta

from bot.domain.actions.numbers import may_continue
from bot.domain.common import folding
from bot.domain.common.dates import timezones
from bot.domain.common.text import MENTION
from bot.domain.decisions import NEW_VOTE, offers_alternatives, split_closing_day
from bot.domain.meetings import Meeting
from bot.domain.scheduling.typed_details import STARTING, read_details
from bot.domain.whitepaper.sections import comment_after_name, is_whole_paper
from bot.intents import classifier, slots
from bot.intents.catalogue import Intent
from bot.intents.titles import find_quoted

Slots = dict[str, str]
_ABOUT_THE_PAST = ("/meeting minutes", "/meeting attendance", "/decision list")
# Further back, the name of a month is more likely to mean the coming one.
_RECENT = timedelta(days=180)
_ONE_MEETING = re.compile(
    rf"(?<!since )\b(?:{'|'.join(slots.MONTHS)}|last (?:meeting|call|time))\b"
)
# In these a date does not say which meeting is meant.
_UNDATED = ("/meeting calendar", "/meeting start", "/meeting end", "/action list")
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
_LAST_WORDS = re.compile(
    r"(?: (?!pl|thanks|to |teil|einrei|delen|indien"
    r"|da |para |à |bitte|svp|stp|por |per |graag)"
    r"\w+){1,2}(?=[.,;!?]|$)"
)
# With a topic, these lists become a search with these filters. The decision that adopts
# a recommendation gives only its number, so its topic is in the recommendation.
_SEARCHES = {
    "/decision list": "in:decisions in:recommendations",
    "/whitepaper recommendations": "in:recommendations",
}
# If the title turns out to be no action's, the user picks one from their list.
_STAND_INS = {"/action done …": "/action mine"}
_WITHOUT_TEXT = {
    "/sig networks contact": "/sig networks",
    "/meeting agenda …": "/meeting agenda",
}
_REPLIES = {
    "yes": "Confirm that you're attending",
    "no": "Reply that you're not attending",
    "maybe": "Reply “maybe” to",
    "substitute": "Send a substitute to",
}
# If the request names a cluster, these become its contacts or its profile.
_DIRECTORIES = ("/sig members", "/sig clusters", "/sig clusters show")
_CALL_FOR_PRACTICES = re.compile(
    r"^(?:(?:send|share|submit|their|some|good|best) )*"
    r"(?:practices|examples|cases) (?:about|on|of) "
)
_VOTE_COUNT = re.compile(
    r"\b\d\d? (?:to \d|(?:votes? )?(?:for|in favour|yes|no|against|abstentions?)\b)"
)
_VOTES_AGAINST = re.compile(r"\b\d\d? (?:votes? )?(?:against|no|abstentions?)\b")
# The sentences around a question can hide its topic from the tagger.
_QUESTION = re.compile(r"([^.!?]+)\?")
# A poll's card only counts them.
_NON_VOTERS = re.compile(
    r"\bwho (?:still )?(?:did|has|have) ?n.?t\b\D*$", re.IGNORECASE
)
_NOTE_IT = re.compile(r"\b(?:note|log|record) (?:it|this|that)\b", re.IGNORECASE)
AGENDA_TOPIC = re.compile(
    r"\b(?:put|add) (?!(?:it|this|that|an?|one|some\w*) )([^\d,:]+?)"
    r" (?:on|onto|to) (?:the )?(?:next )?agenda\b",
    re.IGNORECASE,
)
_LET_US = (
    r"(?:(?:can|could|shall) we|let['\u2019]?s|let us"
    r"|we (?:should|must|need to|have to)) (?:please )?"
)
_ASKING = (
    r"(?:(?:can|could) (?:you|I)|I(?: want| need| would like|['\u2019]d like) to) "
)
_DAY_NAME = "|".join((*slots.WEEKDAYS, *slots.MONTHS))
# A vote on dates is a poll.
_ABOUT_DATES = (
    r"when (?:we|to|the|is|should|shall)\b"
    r"|(?:(?:the|an?|our|another|which|what|some|new|next|best|possible|two|three"
    r"|four|\d) )*(?:\w+ (?=dates?\b))?(?:dates?|days?|times?|slots?)"
    r"(?:[,.:?]|$| (?:of|for|to|in|and|we|is|suits|works|until|closing)\b)"
    r"|.*\bmeeting (?:date|day|time|slot)s?\b"
    rf"|(?:\d\d? )?(?:{_DAY_NAME})\W*$"
    rf"|.*\b(?:{'|'.join(slots.WEEKDAYS)}|\d\d?(?:\w\w)?(?: (?:{_DAY_NAME}))?)"
    rf" or (?:on |in )?(?:\d\d? )?(?:{_DAY_NAME})\b"
)
_CLOSING_DAY = (
    r"(?:(?:open )?until|closing|(?:voting )?closes|deadline)(?: date)?(?: on)?"
    rf"(?:,? (?:{_DAY_NAME}|\d[\w./-]*|[a-z]{{3}}|next|this|of|week|month|tomorrow))+?"
)
VOTE_REQUEST = re.compile(
    rf"(?i)(?:(?:{_LET_US}|{_ASKING})?(?:please )?{NEW_VOTE}|{_LET_US}vote)"
    # "Can we vote until Friday?" asks about a vote that is already open.
    rf"(?:(?:(?<!we vote),? (?P<only_closing>{_CLOSING_DAY}))?"
    r"(?:,? (?:please|now))*[ .!?:]*"
    r"|(?: (?P<closing>(?:until|closing) [^:]{1,30}?))?"
    r"(?: ?:| -| (?:on|about):?|(?= (?:whether|should|shall) )) "
    rf"(?!{_ABOUT_DATES}|(?:it|this|that|[A-Z]-\d+)\W*$)"
    # Without "whether", alternatives would read like one proposal.
    r"(?:whether (?!to |(?:.* )?or ))?(?P<proposal>.+))"
)
_PUT_TO_VOTE = re.compile(
    r"(?i)(?:(?P<before>.+)[.,] (?:please )?put (?:it|this|that)"
    r"|.*\bput (?!(?:it|this|that) to |.*\bput )(?P<object>.+)) to (?:a|the) vote\b"
)
_WHEN_OR_HOW = (
    r"(?:yesterday|today|\w+ly"
    r"|(?:last|this|at|in|during|on(?! the | an? ))(?: \w+){1,3}?)"
)
# The tagger would drop a word such as "all" from the decision, or stop at "vote".
_STATED_DECISION = re.compile(
    r"(?i)(?:(?:please )?(?:(?:record|log|add|note) )?(?:(?:the|a|this|new) )*decision"
    rf"(?::| that)|(?:(?!{_VOTE_COUNT.pattern})[^:?]){{,60}}?"
    rf"\b(?:decided|agreed|record)(?: {_WHEN_OR_HOW}){{,3}}"
    r"(?: that|(?= (?:all|every|no|only) ))) (?P<decision>.+?)"
    r"(?:[.,] (?:please|can you|no vote needed)\b[^.]*)?\.?"
)
_COMMENT_WORD = (
    r"(?<!the )\b(?:[ck]omm?ent|feedback|remar[kq]|note|opinion|observation|wording"
    r"|[ao][np]merk|uwag)\w*"
)
_SECTION_NUMBER = re.compile(r"(?i)\b(?:section|chapter) (\d\d?)\b(?!\.\d)")
# What comes before a section's name in a request to comment on it.
_BEFORE_SECTION = re.compile(rf"(?i){_COMMENT_WORD}(?: \w+){{,5}} $")
_QUOTED = re.compile(r'["“„«] ?([^"“”«»]+?) ?["”“»]')
_PREPOSITION = re.compile(r"^(?:about|sobre|sur|über|de(?:i|l|gli|ll[aeo])|su[il]) ")
# Search ignores only English articles, and would look for these.
_ARTICLE = re.compile(r"^(?:(?:l[aeo]s?|[ei]l|de[mnr]?|die|das|het) |l['\u2019])")
_TARGET = re.compile(r"\b(?:to|until|auf|au|al?|naar|na|para)(?: (?:den|el|the))? $")
_ACTION = re.compile(r"(?<![\w/=-])A-[1-9]\d*")
_NEXT_ACTION = re.compile(
    r"(?:(?P<range> (?:to|through|bis|à|al?|hasta|tot|t/m|do) A-"
    r"| ?[-\u2010-\u2015] ?A-|[-\u2010-\u2015])"
    r"|,? ?(?:(?:and|und|et|en|[yei&+]) )?A-)(?P<number>\d+)\b",
    re.IGNORECASE,
)
# Such a reason names an action that is to stay.
_OVERLAP = (
    r"(?:(?:duplicate|copy|part) of|duplicates|same as|(?:covered|replaced) by"
    r"|(?:covered|included) in|merged (?:into|with)) A-\d+"
)
REASON_THEN_CANCEL = re.compile(
    r"(?i)A-\d+ (?:is|was) (?!(?:\w+ )?(?:done|finished|completed?)\b)"
    rf"((?:{_OVERLAP}|(?!A-\d)[^,;.?])+?)(?:[.,;!]| -| so) "
    r"(?:so |(?:can|could) you |you can |please )*"
    r"(?:cancel|delete|remove|drop|scrap) (?:it|this|that)(?:,? please)?\W*"
)
_CONJUNCTION = re.compile(r",? (?:and|n?or|&) (?:[io]n )?")
_REMIND_ME_WHEN = re.compile(
    r"(?i)\bremind me (?:on|by) (?P<when>[^,]{1,30}?) to (?P<task>.+)"
)
_DUE_PERIOD = re.compile(
    r"(?i)\b(?:due |(?!.*\bdue )(?=(?:before|by|until) ))"
    r"(.+?)(?= (?:for|from|please)\b|[,;?]|$)"
)
_MY_ACTIONS = re.compile(r"(?i)\bmy (?:open |overdue )?(?:action|task|to-?do)")
_THIS_PERIOD = re.compile(r"\bthis (?:week|month|quarter|year)\b")
_DAYS_OF_ONE_MONTH = re.compile(
    r"(?<![:./-])(?<!\bat )\b(\d\d?(?:, \d\d?)*(?: (?:and|or|to) | ?- ?))"
    rf"(?=\d\d?( (?:{'|'.join(slots.MONTHS)})(?: 20\d\d)?))"
)
_BETWEEN_OPTIONS = re.compile(r"(?: \w+){,2},? or (?:\w+ ){,2}|,? and |, ")
_POLL_SUBJECT = re.compile(
    r"(?i)\b(?:poll|dates?|days?) for (?:the|our|an?) (?!(?:next )?(?:meeting|call)\b)"
    r"([^\W\d]+(?: [^\W\d]+){0,3}?)(?:[,:?]| on) "
)
_LENGTH = re.compile(
    r"^(?!.*\b(?:by|later|earlier|longer|shorter|more)\b)"
    r".*\b(?:make|only|lasts?|long|length|duration|shorten|extend)\b"
)
_MID_MONTH = re.compile(rf"\bmid(?:dle)?[ -](?={'|'.join(slots.MONTHS)})")
_KIND_OF_MEETING = re.compile(
    r"(?i)\b(?:organi[sz]e|schedule|book|plan|arrange|set up) an? "
    r"(?!(?:new |online )?(?:meeting|call|slot|date|time)\b)(\w.*)"
)
_SECTIONS = {
    "introduction": r"intro|einleitung|inleiding|wstep",
    "summary": r"zusammenfassung|resume|sintesi|samenvatting|streszcz",
    "conclusions": r"conclus|fazit|wniosk",
    "method": r"met[h]?od",
}


class ClusterName(NamedTuple):
    """A member cluster's name and country code."""

    name: str
    country: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Context:
    """What the user can see of the group; each list of meetings has the nearest first.

    ``due_dates`` are those of the action items that are mentioned or open.
    ``own_actions`` and ``managed_actions`` are the titles, by reference, of the user's
    open actions and of all others that they may mark as done. ``other_actions`` are
    those that they can only see or take on. ``similar_titles`` looks up the practices,
    recommendations and decisions that have words of a text. ``current_polls`` are the
    numbers of the polls that have not been decided or cancelled. ``names`` looks up
    the members' names, by Slack user id. ``copies`` are, for each managed action that
    was given to several clusters, the numbers of all its open copies.
    """

    today: date
    upcoming: Sequence[Meeting] = ()
    past: Sequence[Meeting] = ()
    cancelled: Sequence[Meeting] = ()
    clusters: Sequence[ClusterName] = ()
    current_polls: Sequence[int] = ()
    paper_format: str = "pdf"
    due_dates: Mapping[str, date] = field(default_factory=dict)
    own_actions: Mapping[str, str] = field(default_factory=dict)
    managed_actions: Mapping[str, str] = field(default_factory=dict)
    other_actions: Mapping[str, str] = field(default_factory=dict)
    similar_titles: Callable[[str], Mapping[str, str]] | None = None
    names: Callable[[], Mapping[str, str]] = dict
    copies: Mapping[str, Sequence[int]] = field(default_factory=dict)


def read_slots(intent: Intent, line: str, context: Context | None) -> tuple[str, Slots]:
    """Return the name of the intent that a request's slots lead to, and those slots.

    Without a context, dates stay in words and no meeting is looked up.
    """
    if intent.name == "/meeting rsvp" and _names_several_meetings(line, context):
        return "/meeting list", {}  # a reply is to one meeting
    if intent.name in {"/meeting next", "/meeting show"} and "template" in line.lower():
        return "/meeting template", _read_slots(intent, line, context)[1]
    if intent.name == "/sig pause" and (period := _later_period(line, context)):
        return intent.name, {"period": period}  # the command asks before it pauses
    if intent.name == "/action …":
        line = _with_deadline_last(line)
    first = _ACTION.search(line) if "{A}" in intent.line else None
    if first is None:
        return _read_slots(intent, line, context)
    actions = first[0]
    rest = line[first.end() :]
    while match := _NEXT_ACTION.match(rest):
        separator = " to " if match["range"] else ", "
        actions += f"{separator}A-{match['number']}"
        rest = rest[match.end() :]
    name, values = _read_slots(intent, line[: first.end()] + rest, context)
    if name == "/action cancel":
        values["text"] = _reason_to_cancel(line, values["text"])
    unread = rest.replace(values.get("text") or "\0", "")
    # A reason may name another action, but "and so is A-2" is no result.
    named = _ACTION.findall(rest if name == "/action done" else unread)
    others = set(named) - {first[0]}
    if others or may_continue(unread, is_date="{when}" in intent.line):
        return "/action list", {}  # never offer to change only some of those named
    return name, values | {"A": actions}


def _reason_to_cancel(line: str, tagged: str) -> str:
    """Return a reason that comes first or names an action; the tagger misses those."""
    if request := REASON_THEN_CANCEL.fullmatch(line):
        return request[1]
    overlap = re.search(_OVERLAP, line)
    return overlap[0] if overlap and overlap[0] not in tagged else tagged


def _later_period(line: str, context: Context | None) -> str:
    """Return a period that starts after today, with its dates in full."""
    period = slots.find_later_period(line, context.today) if context else None
    if period is None:
        return ""
    until = f" until {_format_day(period.end)}" if period.end else ""
    return f"from {_format_day(period.start)}{until}"


def _with_deadline_last(line: str) -> str:
    """Reword "remind me on 3 May to…", whose date the tagger takes for the task."""
    match = _REMIND_ME_WHEN.search(line)
    if match is None or slots.find_dates(slots.in_english(match["task"])):
        return line
    is_date = slots.find_dates(slots.in_english(match["when"]))
    return f"remind me to {match['task']} by {match['when']}" if is_date else line


def _names_several_meetings(line: str, context: Context | None) -> bool:
    """Whether a request lists meetings, as in "February and March"."""
    upcoming = context.upcoming if context else ()
    named = set(re.findall(r"\bM-\d+", line))
    english = slots.in_english(line)
    for first, second in pairwise(slots.find_dates(english)):
        if _CONJUNCTION.fullmatch(english, first.end(), second.start()):
            for day in (first, second):
                named.update(m.ref for m in _meetings_on(day[0], upcoming, context)[:1])
    return len(named) > 1


def _read_slots(
    intent: Intent, line: str, context: Context | None
) -> tuple[str, Slots]:
    references = slots.REFERENCE.findall(line)
    values = {reference[0]: reference for reference in reversed(references)}
    if re.search("text|section|clusters", intent.line) or intent.name in _SEARCHES:
        values["text"] = _free_text(intent, line)
    # A date inside the free text belongs to that text.
    english = slots.in_english(line.replace(values.get("text") or "\0", " _ "))
    values |= _simple_slots(intent, line, values.get("text", ""))
    values |= _time_slots(intent, english, values, context)
    is_of_meeting = intent.name == "/decision list" and _ONE_MEETING.search(english)
    if "{M}" in intent.line or is_of_meeting:
        values |= _meeting_slots(intent, english, values, context)
    if intent.name == "/decision …":
        values |= _decision_slots(line, values["text"], context)
    if intent.name == "/whitepaper export" and values["format"] in {"", "json"}:
        values["format"] = context.paper_format if context else "pdf"
    if "{poll}" in intent.line and _NON_VOTERS.search(line):
        return "/sig pending", {}
    values["poll"] = _poll(line, context)
    values["options"] = _with_poll_title(values.get("since", ""), line)
    if "{cluster}" in intent.line:
        values["cluster"] = _cluster(line, context) or (
            "" if slots.find_country(line) else values.get("text", "")
        )
    is_place = intent.name == "/sig contacts …" and values["text"].istitle()
    if (is_place or intent.name in _DIRECTORIES) and (
        cluster := _cluster(line, context)
    ):
        name = (
            "/sig contacts …" if slots.keyword("people", line) else "/sig clusters show"
        )
        return name, {"cluster": cluster, "text": cluster}
    if intent.name == "/sig networks" and values["text"] and _NOTE_IT.search(line):
        return "/sig networks contact", values
    if intent.name.endswith(" supersede") and len(references) > 1:
        order = -1 if slots.keyword("reversed", slots.REFERENCE.split(line)[1]) else 1
        old, values["successor"] = references[:2][::order]
        values[old[0]] = old
    values["other"] = next((ref for ref in references if ref[0] != "A"), "")
    values |= _typed_details(intent, line, values, context)
    values |= _person_slots(intent, line, values, context)
    return _narrow_intent(intent, values), values


def _person_slots(
    intent: Intent, line: str, values: Slots, context: Context | None
) -> Slots:
    """Find the member who is named; never reply on someone's behalf."""
    if (
        intent.name not in {"/action list", "/meeting rsvp", "/sig members change"}
        or context is None
    ):
        return {}
    words = re.findall(r"\w+", folding.fold(line))
    named = [
        f"<@{user_id}>"
        for user_id, name in context.names().items()
        if folding.fold(name).partition(" ")[0] in words
    ]
    person = values["person"] or ("" if named[1:] else "".join(named))
    if intent.name != "/meeting rsvp":
        return {"person": person, "cluster": ""} if person else {}
    is_own = not person or {"i", "me", "my"}.intersection(words)
    return {} if is_own or values["reply"] == "substitute" else {"reply": ""}


def _typed_details(
    intent: Intent, line: str, values: Slots, context: Context | None
) -> Slots:
    """Add the details of a new meeting that only its command's reader finds."""
    if intent.name != "/meeting schedule" or not context or not values["when"]:
        return {}
    rest = line.replace(values["text"] or "\0", "|")
    details = read_details(rest, today=context.today, zone="UTC").values
    kind = _KIND_OF_MEETING.search(details.get("title", ""))
    title = kind[1][0].upper() + kind[1][1:] if kind else ""
    when = values["when"]
    names = (rest[zone.start : zone.end] for zone in timezones.mentions(rest))
    if "time" in details and not timezones.mentions(when):
        when += next((f" {name}" for name in names if name.endswith(" time")), "")
    has_start = re.search(rf"(?i)\b{STARTING}\b", rest) and "day" in details
    if has_start and "every" in details:
        when += f" from {_format_day(date.fromisoformat(details['day']))}"
    if "ends_on" in details:
        when += f" until {_format_day(date.fromisoformat(details['ends_on']))}"
    place = details.get("place", "")
    return {
        "text": values["text"] or title,
        "when": when,
        "place": place if place.istitle() else "",
    }


def _free_text(intent: Intent, line: str) -> str:
    """Return the tagged text, or the quotation that it is part of."""
    if intent.name == "/decision …" and (proposal := _proposal(line)) is not None:
        return proposal
    text = classifier.tag(line, intent.name, is_required=intent.needs_text)
    if intent.name in _SEARCHES and (question := _QUESTION.search(line)):
        text = classifier.tag(question[1], intent.name, is_required=False) or text
    if "search" in intent.name:
        text = _PREPOSITION.sub("", text)
    if intent.name in {"/sig contacts …", *_SEARCHES}:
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
    text = _extend_text(intent, line, text)
    if intent.name == "/meeting agenda …":
        return _whole_topic(line, text)
    if intent.name == "/meeting cancel":
        return _REQUEST_TO_CANCEL.sub("", text)
    return text


def _proposal(line: str) -> str | None:
    """Return a proposal or a stated decision, or None if the tagger has to find it."""
    if vote := VOTE_REQUEST.fullmatch(line):
        return ", ".join(filter(None, vote.group("proposal", "closing")))
    if put := _PUT_TO_VOTE.match(line):
        return put["before"] or put["object"]
    if line.endswith("?") and ": " in line:
        return line.partition(": ")[2]
    stated = _STATED_DECISION.fullmatch(line)
    return stated["decision"] if stated else None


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
    return topic if is_whole else text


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
    if intent.name == "/meeting schedule" and not any(map(str.isalpha, text)):
        return ""
    if text and intent.name in _WITH_REASON and not slots.REFERENCE.search(rest):
        return text + rest
    if intent.name == "/decision …" and (
        votes := _VOTE_COUNT.findall(f"{before} {rest}")
    ):
        return f"{text}, {' '.join(votes)}"
    is_dated = intent.name in {"/action …", "/sig ask"}
    if text and is_dated and slots.find_dates(slots.in_english(rest)):
        return text + rest
    last_words = _LAST_WORDS.match(rest) if intent.name in _STATEMENTS else None
    return text + last_words[0] if text and last_words else text


def _narrow_intent(intent: Intent, values: Slots) -> str:
    name = intent.name
    if name in _SEARCHES:
        return _narrow_list(name, values)
    if name == "/meeting rsvp" and values["reply"] and "meeting_day" in values:
        return "/meeting list" if values.get("missing") else "/meeting reply"
    if name == "/sig pause" and values.get("when"):
        return "/sig pause until"
    if name == "/meeting cancel" and "unmatched" in values:
        return "/meeting list"  # never offer to cancel a meeting that was not named
    if "{section}" in intent.line and not values["section"]:
        return "/whitepaper outline"
    name = name if values.get("text") else _WITHOUT_TEXT.get(name, name)
    # A vote is only for or against.
    return "/sig ask" if "alternatives" in values else _STAND_INS.get(name, name)


def _narrow_list(name: str, values: Slots) -> str:
    """Search for a topic; the decisions of one meeting are in its minutes."""
    if values["text"]:
        return "/sig search …"
    if "M" in values and "unmatched" not in values:
        return "/meeting minutes"
    return name


def _simple_slots(intent: Intent, line: str, text: str) -> Slots:
    values = {
        slot: slots.keyword(slot, line.replace(text or "\0", " "))
        for slot in ("overdue", "format", "label", "side", "audience", "role")
        if f"{{{slot}}}" in intent.line
    }
    if intent.name == "/meeting rsvp":
        values["reply"] = slots.keyword("reply", line)
        values["replying"] = _REPLIES.get(values["reply"], "")
    elif intent.name == "/practice export" and values["format"] not in {"json", "md"}:
        values["format"] = "csv"
    elif intent.name == "/practice list":
        values["country"] = slots.find_country(line)
        values["text"] = "" if slots.find_country(text) else text
    elif intent.name in {"/action …", "/sig ask"}:
        values["text"] = slots.with_english_deadline(text)
    if intent.name == "/sig ask":
        values["text"] = _question(values["text"], line)
    if intent.name == "/action …":
        # In "remind me to ...", the owner comes just before the task.
        opening = line.partition(text)[0] if text else ""
        before = re.findall(r"\w+", opening)
        if owner := slots.keyword("owner", " ".join(before[-4:])):
            values["text"] = f"{owner}: {values['text']}"
        values["text"] += _leading_deadline(opening, text)
    if "{due}" in intent.line:
        values["due"] = _due_period(line)
        values["mine"] = "mine" if values["due"] and _MY_ACTIONS.search(line) else ""
    if "{comment}" in intent.line:
        text = _section_name(line, text)
        values["comment"] = _comment(line, text)
    mention = MENTION.search(line)
    sections = (
        name for name, words in _SECTIONS.items() if re.match(words, folding.fold(text))
    )
    section = next(sections, text)
    return values | {
        "section": section,
        "part": describe_section(section),
        "filters": _SEARCHES.get(intent.name, ""),
        "posting": "an offer" if values.get("side") == "new" else "a request",
        "person": mention[0] if mention else "",
        "url": next(iter(slots.URL.findall(line)), ""),
        "year": next(iter(re.findall(r"\b20\d\d\b", line)), ""),
        "editions": " ".join(re.findall(r"\b\d+\.\d+\b", line)[:2]),
    }


def _section_name(line: str, tagged: str) -> str:
    """Return a section's number without any words of the comment tagged with it."""
    number = _SECTION_NUMBER.search(line)
    return number[1] if number and tagged.startswith(number[1]) else tagged


def _comment(line: str, section: str) -> str:
    """Return what follows a request to comment, or else the whole line."""
    before, _, after = line.partition(section or "\0")
    if not _BEFORE_SECTION.search(before):
        return line
    return comment_after_name(after)


def describe_section(name: str) -> str:
    """Return how a confirmation refers to a section, or to the whole paper."""
    return "the white paper" if is_whole_paper(name) else f"the section “{name}”"


def _due_period(line: str) -> str:
    """Return the period that a list is asked for, which its command quotes."""
    match = _DUE_PERIOD.search(line)
    period = match[1] if match else ""
    english = slots.in_english(period)
    is_period = (
        slots.find_dates(english)
        or slots.find_duration(english)
        or _THIS_PERIOD.search(english)
    )
    return period if is_period else ""


def _poll(line: str, context: Context | None) -> str:
    """Return the number of the named poll or the only current one, or else "list"."""
    if named := re.search(r"(?i)\bpoll #?(\d{1,4})\b", line):
        return named[1]
    current = context.current_polls if context else ()
    if len(current) == 1 and not slots.keyword("polls", line):
        return str(current[0])
    return "list"


def _decision_slots(line: str, text: str, context: Context | None) -> Slots:
    """Tell a request for a written vote from a decision that has been taken."""
    rest = line.replace(text or "\0", " ")
    method = "" if _VOTES_AGAINST.search(line) else slots.keyword("method", rest)
    closing_day = ""
    voting = "Start a written vote on" if text else "Start a written vote"
    if vote := VOTE_REQUEST.fullmatch(line):
        method = "written vote"
        if closing := vote["only_closing"]:
            method += f" {closing}"
            voting += f" ({closing})"
    elif method and text:
        text = _question(text, line) if " or " in text else text
        if days := slots.find_dates(slots.in_english(rest)):
            closing_day = f", until {days[-1][0].replace('end ', 'end of ')}"
    values = {
        "deciding": voting if method else "Record the decision",
        "subject": text,
        "text": f"{method} {text}{closing_day}",
    }
    if method and context:
        proposal, last_day = split_closing_day(text + closing_day, today=context.today)
        values["subject"] = proposal.removesuffix(".") or text
        values["last_day"] = _format_day(last_day) if proposal and last_day else ""
    if method and offers_alternatives(values["subject"]):
        until = f" until {values['last_day']}" if values.get("last_day") else ""
        return {"text": values["subject"] + until, "alternatives": values["subject"]}
    return values


def _question(text: str, line: str) -> str:
    """Return what the group is to be asked, in words that stand on their own."""
    # Without this word, which the tagger may leave out, it would be a statement.
    if text and re.search(rf"(?i)\b(?:if|whether) {re.escape(text)}", line):
        return f"whether {text}"
    return _CALL_FOR_PRACTICES.sub("practices about ", text)


def _leading_deadline(opening: str, task: str) -> str:
    """Return " by Friday" for "remind me on Friday to", unless the task has a date."""
    clause = re.split(r"[.,;:!] ", opening)[-1]
    days = slots.find_dates(slots.in_english(clause))
    if not days or slots.find_dates(slots.in_english(task)):
        return ""
    return f" by {days[-1][0].replace('end ', 'end of ')}"


def _time_slots(
    intent: Intent, english: str, values: Slots, context: Context | None
) -> Slots:
    """Return the slots for dates and durations, except those that select a meeting."""
    phrases = [match[0] for match in slots.find_dates(english)]
    duration = slots.find_duration(english)
    minutes = duration.hours * 60 + duration.minutes if duration else 0
    times = {"minutes": str(minutes or "")}
    if intent.name == "/meeting schedule":
        day = slots.find_recurrence(english) or _day(phrases[:1], context)
        times["when"] = f"{day} {slots.find_time(english)}".strip()
    elif intent.name in {"/action due", "/action snooze", "/sig pause"}:
        days = slots.find_dates(_MID_MONTH.sub("15 ", english))
        # "The March meeting" is no day, so the form asks for one.
        named = _meeting_date(english, days)
        times["when"] = _day([day[0] for day in days[-1:] if day[0] != named], context)
        if duration and context and not phrases:
            is_extension = intent.name == "/action due" and " in " not in english
            due = context.due_dates.get(values["A"]) if is_extension else None
            times["when"] = _format_day((due or context.today) + duration)
    elif intent.name == "/meeting poll" and phrases[:1] != ["next week"]:
        start = [day[0] for day in slots.find_dates(_with_each_month(english))]
        times["since"] = _proposed_times(english, context) or _day(start, context)
    elif context and intent.name == "/sig recap":
        since = slots.find_day(english, context.today, is_past=True)
        times["since"] = _format_day(since) if since else ""
    elif context and re.search(r"\blast year", english):
        times["year"] = str(context.today.year - 1)
    return times


def offers_choice_of_times(line: str) -> bool:
    """Whether a request lists days, each with a time, as alternatives."""
    english = slots.in_english(line)
    return " or " in english and bool(_proposed_times(english, None))


def _with_poll_title(options: str, line: str) -> str:
    """Put the subject of "a poll for the site visit" before its options."""
    subject = _POLL_SUBJECT.search(line)
    if not (subject and ";" in options):
        return options
    return f"{subject[1][0].upper()}{subject[1][1:]} {options}"


def _with_each_month(english: str) -> str:
    """Write "18 or 25 May" as "18 May or 25 May"."""
    return _DAYS_OF_ONE_MONTH.sub(
        lambda days: re.sub(r"\d+", rf"\g<0>{days[2]}", days[1]), english
    )


def _proposed_times(english: str, context: Context | None) -> str:
    """Return a poll's options, if it has a choice of days or a time for each."""
    english = _with_each_month(english)
    days = slots.find_dates(english)
    gaps = [english[first.end() : second.start()] for first, second in pairwise(days)]
    if not gaps:
        return ""
    times = [slots.find_time(after) for after in (*gaps, english[days[-1].end() :])]
    if not all(times):
        joined = [i for i, gap in enumerate(gaps) if _BETWEEN_OPTIONS.fullmatch(gap)]
        time = slots.find_time(english)
        is_choice = any(" or " in gaps[index] for index in joined)
        if not (is_choice or (time and "between " not in english)):
            return ""
        days = [day for i, day in enumerate(days) if i in joined or i - 1 in joined]
        times = [time] * len(days)
    return "; ".join(
        f"{_day([day[0]], context)} {time}".strip()
        for day, time in zip(days, times, strict=True)
    )


def _meeting_date(english: str, dates: Sequence[re.Match[str]]) -> str:
    """Return the date in "the March meeting" or "the meeting of 13 April"."""
    for match in dates:
        day = re.escape(match[0])
        pattern = rf"{day} (?:meeting|call)|the (?:meeting|call) (?:of |on |in )?{day}"
        if re.search(pattern, english):
            return match[0]
    return ""


def _meeting_slots(
    intent: Intent, english: str, values: Slots, context: Context | None
) -> Slots:
    """Select the meeting that is meant and, for rescheduling, its new time."""
    matches = [] if intent.name in _UNDATED else slots.find_dates(english)
    candidates = _candidates(intent, context)
    target = None
    if intent.name == "/meeting move" and matches:
        last = matches[-1]
        is_target = len(matches) > 1 or _TARGET.search(english, 0, last.start())
        is_source = english.startswith("'s", last.end()) or _meetings_on(
            last[0], candidates, context
        )
        if is_target or "M" in values or not is_source:
            target = matches.pop()[0]
    selected = {"meeting": values.get("M", "the next meeting")}
    if "M" in values:
        candidates = [meeting for meeting in candidates if meeting.ref == values["M"]]
    elif matches and context:
        if intent.name == "/meeting agenda":
            candidates = [*candidates, *_recent_meetings(context)]
        named = _meeting_date(english, matches)
        dated = _meetings_on(matches[0][0], candidates, context)
        if named and not dated and intent.name == "/meeting rsvp":
            dated = _meetings_on(named, candidates, context)
        candidates = dated or candidates
        selected |= {} if dated else {"unmatched": matches[0][0], "missing": named}
    elif intent.name in _ABOUT_THE_PAST:
        candidates = _meetings_called(english, candidates) or candidates
    meeting = candidates[0] if candidates and intent.name not in _UNDATED else None
    if meeting:
        day = _format_day(meeting.starts_local)
        selected |= {"M": meeting.ref, "meeting": f"{meeting.ref} ({day})"}
        selected["meeting_day"] = day
    if intent.name == "/meeting move":
        selected["when"] = _new_time(english, target, meeting, context)
    return selected


def _candidates(intent: Intent, context: Context | None) -> Sequence[Meeting]:
    if context is None:
        return ()
    if intent.name == "/meeting reopen":
        return context.cancelled
    return context.past if intent.name in _ABOUT_THE_PAST else context.upcoming


def _recent_meetings(context: Context) -> list[Meeting]:
    since = context.today - _RECENT
    return [meeting for meeting in context.past if meeting.starts_local.date() > since]


def _meetings_called(line: str, meetings: Sequence[Meeting]) -> list[Meeting]:
    named = find_quoted(line, {meeting.ref: meeting.title for meeting in meetings})
    return [meeting for meeting in meetings if named and meeting.ref == named.ref]


def _meetings_on(
    phrase: str, meetings: Sequence[Meeting], context: Context | None
) -> list[Meeting]:
    return [
        meeting
        for meeting in meetings
        if context
        and slots.describes(phrase, meeting.starts_local.date(), context.today)
    ]


def _new_time(
    english: str, target: str | None, meeting: Meeting | None, context: Context | None
) -> str:
    change = re.search(r"\bfrom .+? to (.+)", english)
    if change and (target or "") in change[1]:  # not "to Friday from 10 to 12"
        english = change[1] if target else f"at {change[1]}"
    time = slots.find_time(english)
    shift = slots.find_duration(english)
    if shift and not shift.days and _LENGTH.search(english):
        minutes = shift.hours * 60 + shift.minutes
        return f"{_day([target] if target else [], context)} {time} {minutes} min"
    if meeting and not target and shift:
        sign = -1 if slots.keyword("earlier", english) else 1
        start: datetime = meeting.starts_local + shift * sign
        return f"{_format_day(start)} {time or f'{start:%H:%M}'}"
    if meeting and target in slots.WEEKDAYS:
        # A weekday alone is the one in the meeting's own week, unless that has passed.
        day = meeting.starts_local.date()
        day += timedelta(days=slots.WEEKDAYS.index(target) - day.weekday())
        if context and day >= context.today:
            return f"{_format_day(day)} {time}".strip()
    if meeting and target and target.startswith("the "):  # in the meeting's own month
        month = meeting.starts_local.date().replace(day=1)
        today = max(month - timedelta(days=1), context.today) if context else month
        return f"{_day([target], Context(today=today))} {time}".strip()
    if meeting and target in {"next week", "next month"} and context:
        day = meeting.starts_local.date()
        step = relativedelta(weeks=1 if target == "next week" else 4)
        return f"{_format_day(day + step)} {time}".strip()
    return f"{_day([target] if target else [], context)} {time}".strip()


def _day(phrases: Sequence[str], context: Context | None) -> str:
    """Return the first of the phrases as a full date, or in words without a context."""
    day = slots.resolve(phrases[0], context.today) if phrases and context else None
    return _format_day(day) if day else "".join(phrases[:1])


def _format_day(day: date) -> str:
    return f"{day.day} {day:%B %Y}"


def _cluster(line: str, context: Context | None) -> str:
    """Return the cluster that is named, or the only one in a place that is named."""
    clusters = context.clusters if context else ()
    folded = folding.fold(line)
    by_name = [c for c in clusters if folding.fold(c.name) in folded]
    country = slots.find_country(line)
    by_country = [c for c in clusters if country and c.country == country]
    # A name such as "Health cluster, Región de Murcia" ends in its region.
    words = re.findall(r"[\w-]+", folded)
    by_region = [
        c
        for c in clusters
        if "," in c.name and folding.fold(c.name.split()[-1]) in words
    ]
    matches = by_name or by_country or by_region
    return matches[0].name if len(matches) == 1 else ""
