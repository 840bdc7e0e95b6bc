"""The wordings that settle an intent or rule it out, whatever the classifier says."""

import re
from collections.abc import Callable, Mapping

from bot.domain.common.capitals import CAPITALISED, NAME
from bot.intents.catalogue import Effect, Intent
from bot.intents.free_text import AGENDA_TOPIC, QUESTION_TO_ALL
from bot.intents.meeting_lengths import changes_length
from bot.intents.meeting_slots import read_new_place
from bot.intents.slot_filling import REASON_THEN_CANCEL
from bot.intents.vote_requests import VOTE_REQUEST

# "Don't cancel it" has all the words of a request to cancel.
_NEGATED = re.compile(
    r"\b(?:don.?t|not|never|no|non|nie|niet|nicht|ne|n)\W(?:(?:to|want to|pas) )?"
    r"(?:cancel|call|end|close|drop|delet|remov|withdr|reject|o?publi|ann?ul|supprim"
    r"|odwo|absag|lösch|veröff)",
    re.IGNORECASE,
)
_REMIND_OTHERS = re.compile(
    r"(?i)\b(?:remind|chase|nudge) (?!me\b|again\b)(?-i:[A-Z<@]\D)"
)
_UNFINISHED = re.compile(
    r"(?i)(?:\b(?:half|almost|nearly|partly|partially|not)|n['\u2019]t)[ -]"
    r"(?:\w+ )?(?:done|finished|completed?|ready)\b"
    r"|\b(?:ha(?:ve|s) to|needs? to|must) (?:finish|complete)\b"
)
_TEMPLATE = re.compile(
    r"(?i)\b(?:form|file|doc|document) (?:for|to) (?:tak|writ|fill)\w+ "
    r"(?:\w+ ){,3}?(?:minutes|notes)\b"
    r"|\b(?:(?:send|give) me|I need|where(?: is|.s)) the (?:Word )?template"
    r"(?:,? (?:again|please))*\W*$"
)
# What goes to another meeting is a topic or a task.
TO_ANOTHER_MEETING = re.compile(
    r"(?i)^(?:please )?\w+ (?!.*\b(?:meeting|call|M-\d+) to )"
    r"[^,.]+ to the \w+ (?:meeting|call|agenda)\W*$"
)
_PUBLISH_THE_PAPER = re.compile(
    r"(?i)(?:I|we)(?: want| would like|.d like| are ready) to publish (?:the|our) "
    r"(?:white ?)?paper(?: now)?\W*"
)
# Deleting includes leaving, so it comes first if someone asks for both.
_DELETE_MY_DATA = re.compile(
    r"(?i)(?:[,.]| and) (?:please )?(?:delete|erase) (?:all )?my (?:personal )?data\b"
)
_AGENDA_REQUEST = re.compile(
    rf"(?:(?:can|could) you )?(?:please )?{AGENDA_TOPIC.pattern}"
    r"(?: (?:of|for) [^,.?]{1,30})?\??",
    re.IGNORECASE,
)
REFUSAL = re.compile(
    r"not\b|n['\u2019]t\b|\b(?:nicht|pas|no|non|niet|nie)\b", re.IGNORECASE
)
# "Remove me from the May meeting" has all the words of a request to leave the group.
_FROM_MEETING = re.compile(
    r"\b(?:from|off?|leave) (?:\w\S* ){0,2}(?:meeting|call|poll)\b", re.IGNORECASE
)
# The verbs of scheduling outweigh what is to be organised.
_ORGANISED_VOTE = re.compile(
    r"(?i)\b(?:organi[sz]e|schedule|plan|arrange|set up|hold) (?:an?|the) "
    r"(?:(?!meeting|call|to )[\w-]+ )?(?:ballot|vote)\b(?! (?:meeting|call|session))"
)
# With a time or one of these words, the clause is more than a subject.
_SUBJECT_WORD = (
    r"(?!(?:that|which|and|it|before|after|about|when|qu[ei]|che|dat|któr\w+) "
    r"|\d+ ?[ap]m)[\w'\u2019-]+ "
)
_ENDS = (
    r"(?:ends|ended|closes|expire[sd]|(?:will|should) (?:end|close|expire)"
    r"|(?:is|are|was) due|(?:runs|(?:is|are) open) (?:until|till)"
    r"|endet|schließt|se termine|termina|cierra|scade|chiude|sluit|eindigt|kończy się)"
)
_DEADLINE = r"(?:deadline|closing date|due date)(?::| (?:for|is|was|on|at|\d+|\w+day))"
# A day and a time are enough for the classifier to see a new meeting. Another clause
# may still ask for one.
_STATED_DEADLINE = re.compile(
    r"(?i)(?!.*\b(?:schedule|meet|series)\b)"
    rf"(?:\w+[,:] )?(?:{_SUBJECT_WORD}){{,8}}(?:{_ENDS}|{_DEADLINE})(?= )"
    r"(?!.*[,.;] .*\b(?:meet|call|talk|treff|r[eéi]uni|vergader|spotka))"
)
# The previous owner's name would be taken for the new one's.
_TAKE_OVER = re.compile(
    r"(?i)(?:I(?:['\u2019]ll| will| can| could)?|let me|(?:can|could|may) I) "
    r"take (?:over )?A-\d+ (?:over )?(?:from|for) (?!.*\b(?:give|assign|pass|hand)\b)"
)
CHANGED_CLUSTER = (
    r"(?:ha(?:s|ve) )?(?:(?:moved|switched|changed) to (?:another|a \w+) cluster"
    r"|(?:switched|changed) clusters?\b(?! \w))"
)
_PUT_IN_CLUSTER = re.compile(
    r"(?i)(?:can you |could you )?(?:please )?(?:put|move) (?-i:[A-Z<]\S+)(?: \S+)? "
    r"(?:in|to|into) (?:cluster [^,.]+|[^,.]+ cluster)\W*"
    rf"|(?-i:[A-Z<]\S+)(?: \S+)? {CHANGED_CLUSTER}.*"
)
# As a noun, "draft" asks for the file.
_DRAFT_THE_PAPER = re.compile(
    r"(?i)(?:(?:can|could) you |let.s )?(?:please )?(?:re)?draft (?:the|our|a) "
    r"(?:white ?)?paper(?:,? (?:now|again|please))*(?: and send .*)?\W*"
)
_EDIT_IN_WORD = re.compile(
    r"(?i)[^.,]*\bedit (?:the|our) (?:white ?)?(?:paper|draft) in Word\W*"
)
_SEE_THE_PAPER = re.compile(
    r"(?i)(?:please )?(?:show me|(?:I(?: want| would like|.d like) to|can I) see) "
    r"(?:the|our) (?:latest |current )?"
    r"(?:draft(?: of the (?:white ?)?paper)?|(?:white ?)?paper)(?:,? please)?\W*"
)
_ABOUT_REPLIES = re.compile(
    r"(?i)who(?:(?: is|.s| will be) (?:coming|attending|joining)| will (?:come|attend)"
    r"| (?:still )?has ?n.?t (?:replied|answered)(?=.* (?:meeting|call|invitation)))"
    r"\b(?!.*\b(?:poll|survey|vote|group|sig|guests?)\b)[^.,;:!?]*\??"
    r"|I (?:can|will) (?:come|attend|join) after all\W*"
)
# The format alone would ask for the white paper.
_MINUTES_AS_FILE = re.compile(
    r"(?i)(?!.*\b(?:template|blank|empty)\b)[^.,]*\b(?:me|need|download|export) "
    r"[^.,]*\bminutes\b[^.,]* (?:as|in) (?:an? )?(?:pdf|word)\b[^.,]*\W*"
)
_WHO_CAME = re.compile(
    r"(?i)(?:which|how many) (?:clusters|members|people) "
    r"(?:came|attended|took part|were (?:there|present|absent))\b[^.,;:!?]*\??"
)
_SOMEONES_ACTIONS = re.compile(
    rf"(?i:show(?: me)?|list) {NAME}.s (?:open )?(?:actions|tasks)\W*"
    rf"|(?i:what does) (?:<@\S+>|{NAME}) (?:still )?ha(?:ve|s) to do\W*|"
    r"(?i:what(?: is|.s)(?: still)? )"
    rf"(?:(?:open|left|outstanding|pending) for (?:<@\S+>|{NAME})"
    rf"|on {CAPITALISED}.s (?:list|plate))\??"
)
# The task's own words may sound like another request.
_ACTION_FOR_SOMEONE = re.compile(
    r"(?i:(?:please )?(?:add|create|new) (?:an? )?(?:new )?(?:action|task)(?: item)?) "
    r"for (?:me|[A-Z<]\S+)(?:,? (?:and )?[A-Z<]\S+){,3} to [a-z]"
)
# Wordings that settle the intent without the classifier. The first that matches wins.
_WORDINGS: Mapping[str, Callable[[str], object]] = {
    "/decision …": VOTE_REQUEST.fullmatch,
    "/action …": _ACTION_FOR_SOMEONE.match,
    "/action cancel": REASON_THEN_CANCEL.fullmatch,
    "/action take": _TAKE_OVER.match,
    "/sig privacy": _DELETE_MY_DATA.search,
    "/meeting rsvp": _ABOUT_REPLIES.fullmatch,
    "/meeting attendance": _WHO_CAME.fullmatch,
    "/meeting move": lambda line: read_new_place(line) or changes_length(line),
    "/action list": _SOMEONES_ACTIONS.fullmatch,
    "/sig ask": QUESTION_TO_ALL.fullmatch,
    "/whitepaper export": lambda line: (
        _EDIT_IN_WORD.fullmatch(line) or _SEE_THE_PAPER.fullmatch(line)
    ),
    "/whitepaper publish": _PUBLISH_THE_PAPER.fullmatch,
    "/whitepaper draft": _DRAFT_THE_PAPER.fullmatch,
    "/sig members change": _PUT_IN_CLUSTER.fullmatch,
    "/meeting minutes": _MINUTES_AS_FILE.fullmatch,
    "/meeting template": _TEMPLATE.search,
    "/meeting agenda …": _AGENDA_REQUEST.fullmatch,
}
_BARE_HANDOVER = re.compile(
    r"(?i)(?:\w+,? )?(?:t?here (?:you (?:go|are)|it is|they are)|attached|voil[aà])\W*"
)
DONE_BY_TITLE = "/action done …"
_DENIED_BY = {
    "/action done": _UNFINISHED,
    DONE_BY_TITLE: _UNFINISHED,
    "/action snooze": _REMIND_OTHERS,
    "/meeting schedule": _ORGANISED_VOTE,
    "/practice accept": REFUSAL,
    "/meeting move": TO_ANOTHER_MEETING,
}


def settled_intent(line: str) -> str:
    """Return the intent of a request that has one of the known wordings."""
    return next((name for name, matches in _WORDINGS.items() if matches(line)), "")


def is_denied(intent: Intent | None, line: str) -> bool:
    """Whether the wording rules out an intent, above all one that is hard to undo."""
    if intent is None:
        return False
    if _BARE_HANDOVER.fullmatch(line):
        return True
    if intent.name == "/sig leave":
        return bool(_FROM_MEETING.search(line) or _NEGATED.search(line))
    if intent.name == "/meeting schedule" and _STATED_DEADLINE.match(line):
        return True
    if denial := _DENIED_BY.get(intent.name):
        return bool(denial.search(line)) and not changes_length(line)
    return intent.effect is Effect.DESTROYS and bool(_NEGATED.search(line))
