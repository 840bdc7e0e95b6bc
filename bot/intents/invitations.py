"""Recognises requests to add a member who takes part by email."""

import re

from bot.intents.catalogue import Catalogue
from bot.intents.choices import Choice, Invocation, Recognition

_ADDRESS = re.compile(r"[\w.+'-]+@[\w-]+(?:\.[\w-]+)+")
_NO_SLACK = re.compile(r"(?i)(?:\b(?:no|not|without)|n['\u2019]t) (?:\w+ )?slack\b")
_ADDING = re.compile(r"(?i)\b(?:add|invite|register|new member)\b")
_WANTS_EMAIL = re.compile(r"(?i)\b(?:wants|prefers) .*\bby e-?mail\b")
_AS_MEMBER = re.compile(
    r"(?i)\b(?:member|representative|(?:in)?to (?:the|our) (?:group|sig))"
    r"\b(?!['\u2019])"
)
_BY_EMAIL = re.compile(r"(?i)\b(?:e-?)?mails?\b")
_ONLY_EMAIL = re.compile(
    r"(?i)\b(?:only (?:\w+ )?e-?mail|e-?mail.only|(?:member|representative) by e-?mail)"
)
_NO_NEW_MEMBER = re.compile(
    r"(?i)\b(?:guest|external|speaker|expert|agenda|action|task|remind"
    r"|my (?:\w+ )?(?:e-?mail|address)|member of (?!the |our )(?-i:[a-z]+)"
    r"|(?:did \w+|don.?t|not|(?<!\bI )(?<!\bwe )will) (?:add|invite))\b"
    r"|^(?!.*\bas (?:\w+ ){,2}member).*\b(?:meeting|call)\b"
)
# These may start a sentence with a capital, but are no part of a name.
_AROUND_NAME = re.compile(
    r"(?i)\b(?:please|can|could|add|invite|register|new|member|slack|e-?mail|I|we|let"
    r"|our|the|this|s?he|her|his|hi|hello|thanks|sig|dr|mrs?|ms|prof)\b"
    r"|\b(?:from|of|at|for)(?: the)?(?-i:(?: [A-Z][\w-]*)+)"
)
_CAPITALISED = r"[^\W\d_a-z][\w'-]+"
_NAME = re.compile(
    rf"\b{_CAPITALISED}(?: (?:(?:v[ao]n|de[lnr]?|d[ai]|la) )*{_CAPITALISED}){{,3}}"
)
_CLUSTER = re.compile(
    rf"\b(?:from|(?<=@ )of) (?:the )?(?!Slack\b|SIG\b)({_NAME.pattern})"
)


def recognise_member_by_email(
    line: str, recognition: Recognition, catalogue: Catalogue
) -> Recognition | None:
    """Recognise a request to add someone without Slack as a member, not as a guest."""
    address = _ADDRESS.search(line)
    words = " ".join("@" if "@" in word else word for word in line.split())
    has_no_slack = _NO_SLACK.search(words) or _ONLY_EMAIL.search(words)
    is_member = _AS_MEMBER.search(words)
    has_sign = is_member or (address and (has_no_slack or _BY_EMAIL.search(words)))
    is_asked = recognition.intent == "/sig members invite" or (
        has_sign and (_ADDING.search(words) or _WANTS_EMAIL.search(words))
    )
    if not (is_asked and (address or has_no_slack)) or _NO_NEW_MEMBER.search(words):
        return None
    if "/sig" not in catalogue.commands:
        return None
    person = [*_invitee(words), address[0]] if address else []
    if address and (cluster := _CLUSTER.search(words)):
        person.append(f"from {cluster[1]}")
    about = " ".join(["invite-by-email", *person])
    invocation = Invocation("/sig", about, asks_first=True)
    choices = [Choice(invocation, "Add a member who takes part by email")]
    if recognition.intent == "/meeting guests" and not is_member:
        choices += recognition.choices
    return Recognition("/sig invite-by-email", choices)


def _invitee(request: str) -> list[str]:
    """Return the words of the name in a request that has "@" for the address."""
    rest = _AROUND_NAME.sub("|", request)
    if name := _NAME.search(rest):
        return name[0].split()
    before_address = re.search(r"\| (\w+ \w+),? @", rest)
    return before_address[1].split() if before_address else []
