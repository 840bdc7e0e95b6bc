"""Taking part by e-mail: who does, what they are asked, and the links that answer."""

import hmac
import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from enum import StrEnum
from typing import NamedTuple

from bot.domain.members import Member
from bot.domain.outlook import Outlook
from bot.domain.sigs import Sig

# A link outlives what it is about, so that its page can say that this is over.
GRACE = timedelta(days=14)
# E-mails are kept, and the way out has to work in old ones too.
_WAY_OUT = timedelta(days=180)
_SIGNATURE = 32


class Purpose(StrEnum):
    """The one thing that an e-mail, or a link in it, is for."""

    AGREE = "agree"
    MEETING = "meeting"
    POLL = "poll"
    CALL = "call"
    PRACTICE = "practice"
    WEEK = "week"
    SETTINGS = "settings"
    DATA = "data"


_TOKEN = re.compile(
    rf"({'|'.join(Purpose)})-(\d{{1,9}})-(\d{{1,9}})-(\d{{1,9}})-(\d{{1,11}})-[0-9a-f]+",
    re.ASCII,
)


class Link(NamedTuple):
    """What a link says; ``about`` is the id of a record, ``ends`` in Unix time."""

    purpose: Purpose
    sig_id: int
    person_id: int
    about: int
    ends: int

    def signed(self, secret: str) -> str:
        """Return it as it stands in an address (HMAC-SHA-256, RFC 2104)."""
        said = "-".join(map(str, self))
        signature = hmac.digest(secret.encode(), said.encode(), "sha256").hex()
        return f"{said}-{signature[:_SIGNATURE]}"


def claimed(token: str) -> Link | None:
    """Return what a link claims, whoever made it."""
    found = _TOKEN.fullmatch(token)
    return Link(Purpose(found[1]), *map(int, found.groups()[1:])) if found else None


class Matter(NamedTuple):
    """Something that somebody is asked, until a moment; ``about`` a record's id."""

    purpose: Purpose
    until: datetime
    about: int = 0
    title: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Mailbox:
    """Somebody's address in a group, and whether they agreed to take part by it."""

    member: Member
    address: str = field(repr=False)
    secret: str = field(repr=False)
    agreed_at: datetime | None = None

    def link(self, matter: Matter) -> str:
        """Return the end of the address at which they answer."""
        place, ends = self.member.place, matter.until
        ends += timedelta() if matter.purpose is Purpose.DATA else GRACE
        said = (place.sig_id, place.person_id, matter.about, int(ends.timestamp()))
        return Link(matter.purpose, *said).signed(self.secret)

    def way_out(self, now: datetime) -> str:
        """Return the link below each e-mail."""
        return self.link(Matter(Purpose.SETTINGS, now + _WAY_OUT))

    def opens(self, token: str, link: Link, now: datetime) -> bool:
        """Whether a link is theirs, and has not ended."""
        is_theirs = hmac.compare_digest(token, link.signed(self.secret))
        return is_theirs and now.timestamp() < link.ends


@dataclass(frozen=True, slots=True, kw_only=True)
class Letter:
    """What an e-mail says; the summary of the week has an ``outlook``."""

    sig: Sig
    to: Mailbox
    purpose: Purpose
    matters: Sequence[Matter]
    outlook: Outlook | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Mailing:
    """Somebody's own mailbox; who leads the group sees those without Slack too."""

    sig_id: int
    own: Mailbox | None
    others: Sequence[Mailbox] | None = None
