"""Recognises the wordings that stand for one command, whatever the group's records."""

import re
from typing import NamedTuple

from bot.intents.catalogue import Catalogue
from bot.intents.choices import Choice, Invocation, Recognition
from bot.intents.vote_requests import ASKING
from bot.intents.wordings import CHANGED_CLUSTER

_PLEASE = rf"(?:{ASKING})?(?:please )?"
_HOW = "how (?:do|can) (?:I|we) "
_NEW = (
    rf"(?:{_HOW}|{_PLEASE})"
    r"(?:(?:add|create|record|make|propose|start) (?:an? )?(?:new )?|new )"
)
_EVERYONE = r"(?:every(?:one|body)|(?:all(?: the)?|the) (?:clusters|members))"
_A_PRACTICE = r"(?:an?|my|our) (?:new |good |best )?practice"
_END = r"(?:,? please)?\W*$"


class _Request(NamedTuple):
    """A wording and its command, which may quote the wording's named groups.

    ``intent`` is that of similar requests, if they are handled in a special way.
    """

    wording: str
    command: str
    label: str
    asks_first: bool = True
    intent: str = ""


_REQUESTS = (
    _Request(
        r"(?:my|our) cluster is (?:called )?(?-i:[A-Z])"
        r"|(?:.*\b(?:add|change|choose|select|set) my|change) cluster(?: to .+|\W*$)"
        r"|(?:please )?add (?:my|our) cluster(?:[,:]| (?-i:[A-Z])|\W*$)"
        r"|I(?:.ve| have)? changed (?:jobs?|employers?), "
        r"I(?:.m| am) now (?:with|at|in) "
        r"|(?=.*\bcluster\b).*\b(?:put|move) me (?:in|to|into)\b"
        rf"|I(?:.ve)? {CHANGED_CLUSTER}",
        "/sig members cluster",
        "Select your cluster",
        asks_first=False,
    ),
    _Request(
        r"(?:my |the )?(?:weekly )?digests?(?: (?:settings?|on|off))?\W*$",
        "/action reminders",
        "Show your reminders",
        asks_first=False,
    ),
    _Request(
        rf"{_PLEASE}(?:send|share|circulate) (?:the|our) (?:white ?)?(?:paper|draft)"
        r"(?: (?:to|with) (?!me\b)[\w ]+?)? for (?:comments?|feedback|review)"
        rf"(?P<deadline> (?:until|by) [^,?]+)?{_END}",
        "/whitepaper circulate{deadline}",
        "Request comments on the white paper",
    ),
    _Request(
        rf"{_PLEASE}(?:send|share|circulate) (?:the|our) (?:white ?)?(?:paper|draft)"
        r"(?: (?:to|with) (?!me\b)[\w ]+?)? for (?:comments?|feedback|review)"
        rf"[,.] (?:deadline(?::| is)?|they have until) (?P<day>[^,?]+?){_END}",
        "/whitepaper circulate until {day}",
        "Request comments on the white paper",
    ),
    _Request(
        rf"{_PLEASE}(?:send|circulate) the minutes to {_EVERYONE}{_END}",
        "/meeting minutes",
        "Show the minutes",
        asks_first=False,
    ),
    _Request(
        rf"{_HOW}(?:add|share|submit|send) {_A_PRACTICE}{_END}",
        "/practice new",
        "Share a practice",
        intent="/practice new",
    ),
    _Request(
        r"(?:(?:I|we)(?: want| need| would like|.d like) to |please )?"
        r"(?:withdraw|update|change|correct|edit|delete) (?:my|our) practice"
        rf"(?: with |{_END})|(?:my|our) practice (?:should|must) not be publi",
        "/practice mine",
        "Show your practices",
        asks_first=False,
    ),
    _Request(
        rf"{_PLEASE}(?:remind|chase) (?:{_EVERYONE}|the others|those) "
        r"(?:about|who|to (?:send|share|submit)) "
        rf"(?!.*\b(?:meeting|survey|vote)\b).*\bpractices?(?: yet)?{_END}",
        "/sig pending practices",
        "Show who hasn't shared a practice",
        asks_first=False,
    ),
    _Request(
        rf"(?:did|has|have) {_EVERYONE} (?:reply|replied|answer(?:ed)?)(?: yet)?{_END}",
        "/sig pending",
        "Show who hasn't replied",
        asks_first=False,
    ),
    _Request(
        r"(?:(?:sorry|unfortunately),? )?(?:I|we|our cluster) "
        r"(?:ha(?:ve|s) no|(?:do not|don.t) have an?y?) "
        r"(?:\w+ )?practi",
        "/sig ask list",
        "Show the surveys",
        asks_first=False,
    ),
    _Request(
        rf"{_NEW}(?:action(?: item| point)?|task|to-?do){_END}",
        "/action",
        "Add an action item",
    ),
    _Request(
        rf"{_NEW}decision{_END}", "/decision", "Record a decision", intent="/decision …"
    ),
    _Request(
        rf"{_NEW}vote{_END}",
        "/decision written vote",
        "Start a written vote",
        intent="/decision …",
    ),
    _Request(rf"{_NEW}survey{_END}", "/sig ask", "Send all clusters a survey"),
    _Request(
        rf"{_NEW}(?:topic|agenda (?:item|point)){_END}",
        "/meeting agenda",
        "Show the agenda",
        asks_first=False,
    ),
    _Request(
        rf"{_NEW}(?:section|chapter){_END}",
        "/whitepaper outline",
        "Show the white paper's outline",
        asks_first=False,
    ),
)


def recognise_fixed_request(line: str, catalogue: Catalogue) -> Recognition | None:
    """Recognise a request such as "add an action" or "my cluster is North Bay"."""
    for request in _REQUESTS:
        match = re.match(request.wording, line, re.IGNORECASE)
        command, _, about = request.command.partition(" ")
        if match and command in catalogue.commands:
            about = about.format_map(match.groupdict(default=""))
            invocation = Invocation(command, about, asks_first=request.asks_first)
            choice = Choice(invocation, request.label)
            return Recognition(request.intent or invocation.line, [choice])
    return None
