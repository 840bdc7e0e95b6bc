"""Who is asking, and in which group."""

from dataclasses import dataclass
from datetime import date
from typing import Self
from zoneinfo import ZoneInfo

from sqlmodel import Session

from bot.domain import privacy
from bot.domain.clock import Clock
from bot.domain.errors import NotAllowedError, SetupNeededError
from bot.domain.members import Member
from bot.domain.permissions import Actor, Permission, Role, may, require
from bot.domain.sigs import Person, Sig
from storage import sigs as sig_rows
from storage.database import Database
from storage.mapping import record_of


@dataclass(frozen=True, slots=True, kw_only=True)
class Origin:
    """Where a request comes from: ids of workspace, person and channel.

    ``team_id`` is the workspace the bot lives in, ``user_team_id`` the person's own
    where Slack names it: in a shared channel it may be another one. ``sig_id`` says
    which group a button or form is about; without it the channel decides.
    """

    team_id: str
    user_id: str
    channel_id: str | None = None
    user_team_id: str | None = None
    sig_id: int | None = None

    @property
    def home_team_id(self) -> str:
        """The workspace of the person's account."""
        return self.user_team_id or self.team_id

    @property
    def is_outside(self) -> bool:
        """Whether the account is one of another workspace."""
        return self.home_team_id != self.team_id

    def names(self, sig: Sig) -> bool:
        """Whether it names this group, or else comes from its channel."""
        if sig.team_id != self.team_id:
            return False
        if self.sig_id is not None:
            return sig.id == self.sig_id
        return bool(self.channel_id) and sig.channel_id == self.channel_id


@dataclass(frozen=True, slots=True, kw_only=True)
class Profile:
    """What Slack says about an account; ``zone`` is an IANA name.

    ``is_admin``: an admin or owner, though perhaps of another workspace.
    """

    is_admin: bool = False
    is_guest: bool = False
    is_outside: bool = False
    is_bot: bool = False
    zone: str | None = None
    team_id: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Caller:
    """A person of the group, with what the group lets them do."""

    sig: Sig
    person: Person
    actor: Actor

    @classmethod
    def of(cls, sig: Sig, member: Member) -> Self:
        """Return somebody who is known in another way than by a Slack account."""
        return cls(sig=sig, person=member.person, actor=record_of(Actor, member.place))

    @property
    def has_seen_notice(self) -> bool:
        """Whether the person was shown the privacy notice that holds now."""
        return privacy.has_seen(self.person.notice_version)

    def may(self, clock: Clock, permission: Permission) -> bool:
        """Whether the group lets this person do something today."""
        return may(self.actor, permission, today=today(clock, self.sig))


def today(clock: Clock, sig: Sig) -> date:
    """Return the present day in the group's home zone."""
    return clock().astimezone(ZoneInfo(sig.zone)).date()


def require_permission(clock: Clock, caller: Caller, permission: Permission) -> None:
    """Let the caller pass.

    Raises:
        NotAllowedError: the table of permissions says no, or an external's last day
            is over.
    """
    require_access(clock, caller)
    require(caller.actor, permission, today=today(clock, caller.sig))


def require_access(clock: Clock, caller: Caller) -> None:
    """Let pass everybody but an external whose last day is over.

    Raises:
        NotAllowedError: it is over.
    """
    last = caller.actor.expires_on
    is_external = caller.actor.role is Role.EXTERNAL
    if is_external and last is not None and last < today(clock, caller.sig):
        raise NotAllowedError(
            f"Your access to {caller.sig.name} ended on {last:%-d %B %Y}. Ask whoever "
            "invited you, or the chair, if you would like to go on, or to take a "
            "practice out."
        )


def find(db: Database, origin: Origin) -> Caller | None:
    """Return the caller, or None when the group does not know the person yet.

    Raises:
        SetupNeededError: no group belongs to this channel or person.
    """
    with db.read() as session:
        known = sig_rows.acting(session, origin.home_team_id, origin.user_id)
        theirs = (sig for sig, *_ in known if origin.names(sig))
        meant = next(theirs, None) or sig_of(session, origin)
    for sig, person, actor in known:
        if sig.id == meant.id:
            return Caller(sig=sig, person=person, actor=actor)
    return None


def sig_of(session: Session, origin: Origin) -> Sig:
    """Return the group that a request is about.

    Raises:
        SetupNeededError: no group belongs to this channel or person.
    """
    if origin.sig_id is not None:
        for sig in filter(origin.names, sig_rows.all_sigs(session, [origin.sig_id])):
            return sig
        raise SetupNeededError("This group is not here any more.")
    if home := _home(session, origin):
        return home
    known = sig_rows.of_person(session, origin.home_team_id, origin.user_id)
    # An imported group is of no workspace yet.
    mine = tuple(sig for sig in known if sig.team_id in {origin.team_id, None})
    if len(mine) == 1:
        return mine[0]
    raise SetupNeededError(_which_channel(mine))


def groups_of(session: Session, origin: Origin) -> tuple[Sig, ...]:
    """Return somebody's groups in the workspace that a request comes from."""
    mine = sig_rows.of_person(session, origin.home_team_id, origin.user_id)
    return tuple(sig for sig in mine if sig.team_id == origin.team_id)


def groups_at(session: Session, origin: Origin) -> tuple[Sig, ...]:
    """Return the group of the channel, else those that somebody belongs to."""
    home = _home(session, origin)
    return (home,) if home else groups_of(session, origin)


def _home(session: Session, origin: Origin) -> Sig | None:
    channel = origin.channel_id
    return sig_rows.by_channel(session, origin.team_id, channel) if channel else None


def _which_channel(sigs: tuple[Sig, ...]) -> str:
    if sigs:
        names = ", ".join(sig.name for sig in sigs)
        return f"You are in several groups ({names}). Type this in the group's channel."
    return (
        "This channel is not set up for a group yet. Type the command in your group's "
        "channel. If there is none, an admin or owner of this workspace makes this "
        "channel its home with /sig setup."
    )
