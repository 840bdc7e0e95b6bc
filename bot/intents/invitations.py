"""Recognises requests to add a member or a guest who takes part by email."""

import re

from bot.intents.catalogue import Catalogue
from bot.intents.choices import Choice, Invocation, Recognition
from bot.intents.slots import EMAIL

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
_NO_INVITATION = re.compile(
    r"(?i)\b(?:agenda|action|task|remind|my (?:\w+ )?(?:e-?mail|address)"
    r"|(?:did \w+|don.?t|not|(?<!\bI )(?<!\bwe )will|^(?!want|need|like)\w+ to)"
    r" (?:add|invite))\b"
)
_JOINING = re.compile(r"(?i)\b(?:join|attend|com)\w* .*\bas (?:an?|our) guest\b")
_AS_GUEST = re.compile(
    r"(?i)\b(?:guest|external|speaker|expert|member of (?!the |our )(?-i:[a-z]+))\b"
    r"|^(?!.*\bas (?:\w+ ){,2}member).*\b(?:meeting|call)\b"
)
# These may start a sentence with a capital, but are no part of a name.
_AROUND_NAME = re.compile(
    r"(?i)\b(?:please|can|could|add|invite|register|new|member|slack|e-?mail|I|we|let"
    r"|our|the|this|s?he|her|his|hi|hello|thanks|sig|dr|mrs?|ms|prof|meeting|call)\b"
    r"|\b(?:from|of|at|for|in|on|to)(?: the)?(?-i:(?: [A-Z][\w-]*)+)"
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
    address = EMAIL.search(line)
    words = _without_addresses(line)
    has_no_slack = _NO_SLACK.search(words) or _ONLY_EMAIL.search(words)
    is_member = _AS_MEMBER.search(words)
    has_sign = is_member or (address and (has_no_slack or _BY_EMAIL.search(words)))
    is_asked = recognition.intent == "/sig members invite" or (
        has_sign and (_ADDING.search(words) or _WANTS_EMAIL.search(words))
    )
    is_other = _NO_INVITATION.search(words) or _AS_GUEST.search(words)
    if not (is_asked and (address or has_no_slack)) or is_other:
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
        choices.append(_guest_choice(line))
    return Recognition("/sig invite-by-email", choices)


def recognise_guest_by_email(line: str, catalogue: Catalogue) -> Recognition | None:
    """Recognise a request to invite someone's email address to meetings."""
    words = _without_addresses(line)
    is_asked = _ADDING.search(words) or _JOINING.search(words)
    is_guest = _AS_GUEST.search(words) and not _NO_INVITATION.search(words)
    if (
        is_asked
        and is_guest
        and EMAIL.search(line)
        and "/meeting" in catalogue.commands
    ):
        return Recognition("/meeting guests", [_guest_choice(line)])
    return None


def _guest_choice(line: str) -> Choice:
    address = EMAIL.search(line)
    person = [*_invitee(_without_addresses(line)), address[0]] if address else []
    invocation = Invocation("/meeting", " ".join(["guests", *person]), asks_first=True)
    return Choice(invocation, "Invite a guest by email")


def _without_addresses(line: str) -> str:
    return " ".join("@" if "@" in word else word for word in line.split())


def _invitee(request: str) -> list[str]:
    """Return the words of the name in a request that has "@" for the address."""
    rest = _AROUND_NAME.sub("|", request)
    if name := _NAME.search(rest):
        return name[0].split()
    before_address = re.search(r"\| (\w+ \w+),? @", rest)
    return before_address[1].split() if before_address else []
