"""Reads a request for a vote, a question to the group, or a stated decision."""

import re

from bot.domain.common.command_words import DEFAULT_THEME
from bot.domain.decisions import NEW_VOTE, offers_alternatives, split_closing_day
from bot.intents import slots
from bot.intents.context import Context, Slots
from bot.intents.time_slots import format_day

_CALL_FOR_PRACTICES = re.compile(
    r"(?i)(?:(?!.*\b(?:how|if|wh\w+) .*\b(?:for|send|share|submit) ).*?"
    r"\b(?:for|send|share|submit) )?(?:(?:in|us|a|one|their|some|good|best) )*"
    r"(?:(?:practices?|examples?|cases?) (?:about|on|of) (?P<theme>.+)"
    r"|practices?(?P<closing> (?:by|until) .+)?)"
)
VOTE_COUNT = re.compile(
    r"\b\d\d? (?:to \d|(?:votes? )?(?:for|in favour|yes|no|against|abstentions?)\b)"
)
_VOTES_AGAINST = re.compile(r"\b\d\d? (?:votes? )?(?:against|no|abstentions?)\b")
_LET_US = (
    r"(?:(?:can|could|shall) we|let['\u2019]?s|let us"
    r"|we (?:should|must|need to|have to)) (?:please )?"
)
ASKING = r"(?:(?:can|could) (?:you|I)|I(?: want| need| would like|['\u2019]d like) to) "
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
    rf"(?i)(?:(?:{_LET_US}|{ASKING})?(?:please )?{NEW_VOTE}|{_LET_US}vote|vote(?=:)"
    r"|(?:please )?put to (?:a|the) vote)"
    # "Can we vote until Friday?" asks about a vote that is already open.
    rf"(?:(?:(?<!we vote),? (?P<only_closing>{_CLOSING_DAY}))?"
    r"(?:,? (?:please|now))*[ .!?:]*"
    r"|(?: (?P<closing>(?:until|closing) [^:]{1,30}?))?"
    r"(?: ?:| -| (?:on|about|that):?|(?= (?:whether|where|which|should|shall) )) "
    rf"(?!{_ABOUT_DATES}|(?:it|this|that|[A-Z]-\d+)\W*$)"
    # Without "whether", alternatives would read like one proposal.
    r"(?:whether (?!to |(?:.* )?or ))?(?P<proposal>.+))"
)
ENDING_A_VOTE = re.compile(
    rf"(?i)(?:{_LET_US}|{ASKING})?(?:please )?(?:withdraw|cancel|stop|close|end)"
    r" (?:the|this|that|our) (?:written |open )?(?:vote|voting|ballot)\b"
)
# In "Can we vote if there is no quorum?", it is a condition.
_VOTE_IF = re.compile(r"(?i)(?<!\bwe )(?<!\bI )\b((?:vote|ballot)(?: on)?) if ")
_POLL = re.compile(
    rf"(?i)(?:{_LET_US}|{ASKING})?(?:please )?"
    r"(?:make|start|create|run|open|do|have) an? (?:quick )?poll"
    r"(?: with (?:\w+ )?options)?(?:[,:]| on| about|(?= where| which)) (.+)"
)
_ABOUT_TIMES = re.compile(
    rf"(?i)\d|\b(?:{_DAY_NAME}|when|dates?|days?|times?|slots?|weeks?|months?"
    r"|mornings?|afternoons?|evenings?|today|tomorrow|meetings?|calls?)\b"
)
_PUT_TO_VOTE = re.compile(
    r"(?i)(?:(?P<before>.+)[.,] (?:please )?put (?:it|this|that)"
    r"|.*\bput (?!(?:it|this|that) to |.*\bput )(?P<object>.+)) to (?:a|the) vote\b"
)
_WHEN_OR_HOW = (
    r"(?:yesterday|today|\w+ly"
    r"|(?:last|this|at|in|by|during|on(?! the | an? ))(?: \w+){1,3}?)"
)
# What follows a task or a decision without being part of it.
CLOSING_REQUEST = (
    r"(?:[.,] (?:please|pls|thanks?|(?:can|could) you|no vote needed"
    r"|(?:record|note|log) (?:it|this|the decision|that(?! (?!please|as |dec)\w))"
    r"|(?:write|add|put) (?:it|this|that) (?:down|as|.*(?:decisions|log|list)))\b"
    r"| please\W*$)"
)
# The tagger would drop a word such as "all" from the decision, or stop at "vote".
_STATED_DECISION = re.compile(
    r"(?i)(?:(?:please )?(?:(?:record|log|add|note) )?(?:(?:the|a|this|new) )*decision"
    rf"(?::| that| to)|(?:(?!{VOTE_COUNT.pattern})[^:?]){{,60}}?"
    rf"\b(?:decided|agreed|record)(?: {_WHEN_OR_HOW}){{,3}}"
    r"(?: that| to|(?= (?:all|every|no|not to|only) ))) (?P<decision>.+?)"
    rf"(?:{CLOSING_REQUEST}[^.]*)?\.?"
)
# A negation, condition or exception before the verb is part of the decision.
_QUALIFIED_DECISION = re.compile(
    r"(?i)(?:(?:please )?(?:record|note|log) that )?"
    r"(?P<decision>[^:?]*(?:\b(?:not|never|if|except|unless)|n['\u2019]t) "
    rf"[^:?]*(?<!, )\b(?:decided|agreed) .+?)(?:{CLOSING_REQUEST}[^.]*)?\.?"
)
# In "We approved the budget, please record it", the verb is part of the decision.
_DECISION_FIRST = re.compile(
    r"(?i)(?P<decision>[^:]*\b(?:approved|accepted|adopted|rejected) .+?)"
    rf"{CLOSING_REQUEST}[^.]*\.?"
)


def with_whether(line: str) -> str:
    """Reword "let the members vote if…" as "let the members vote whether…"."""
    return _VOTE_IF.sub(r"\1 whether ", line)


def find_poll_alternatives(line: str) -> str:
    """Return the alternatives that a poll is asked for, unless they are times."""
    poll = _POLL.fullmatch(line)
    if poll is None or _ABOUT_TIMES.search(slots.in_english(poll[1])):
        return ""
    options = poll[1].rpartition("? ")[2]
    return poll[1] if offers_alternatives(options) else ""


def find_proposal(line: str) -> str | None:
    """Return a proposal or a stated decision, or None if the tagger has to find it."""
    if vote := VOTE_REQUEST.fullmatch(line):
        return ", ".join(filter(None, vote.group("proposal", "closing")))
    if put := _PUT_TO_VOTE.match(line):
        return put["before"] or put["object"]
    if line.endswith("?") and ": " in line:
        return line.partition(": ")[2]
    stated = (
        _QUALIFIED_DECISION.fullmatch(line)
        or _STATED_DECISION.fullmatch(line)
        or _DECISION_FIRST.fullmatch(line)
    )
    return stated["decision"] if stated else None


def read_decision_slots(line: str, text: str, context: Context | None) -> Slots:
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
        text = as_question(text, line) if " or " in text else text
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
        values["last_day"] = format_day(last_day) if proposal and last_day else ""
    if method and offers_alternatives(values["subject"]):
        until = f" until {values['last_day']}" if values.get("last_day") else ""
        return {"text": values["subject"] + until, "alternatives": values["subject"]}
    return values


def as_question(text: str, line: str) -> str:
    """Return what the group is to be asked, in words that stand on their own."""
    # Without this word, which the tagger may leave out, it would be a statement.
    if text and re.search(rf"(?i)\b(?:if|whether) {re.escape(text)}", line):
        return f"whether {text}"
    # The tagger may have kept the words before the theme, or only the theme.
    request = line.partition(text or "\0")[0] + text
    call = _CALL_FOR_PRACTICES.fullmatch(text) or _CALL_FOR_PRACTICES.fullmatch(request)
    if call is None:
        return text
    return f"practices about {call['theme'] or DEFAULT_THEME}{call['closing'] or ''}"
