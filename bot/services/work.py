"""What a use case works with, and what finds the words of a message when it is sent."""

from collections.abc import Callable, Collection, Iterable
from contextlib import AbstractContextManager, suppress
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from functools import update_wrapper
from typing import (
    Concatenate,
    ParamSpec,
    Protocol,
    Required,
    Self,
    TypedDict,
    TypeVar,
    Unpack,
)

from sqlmodel import Session

from bot.domain.clock import Clock
from bot.domain.clusters import Cluster
from bot.domain.errors import NotFoundError
from bot.domain.members import Member
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import Permission, Role, may, require
from bot.domain.sigs import Person, Sig
from bot.services.callers import Caller, require_access, require_permission, today
from storage import clusters, members, outbox, sigs, trail
from storage.database import Database
from storage.directory import Directory, directory

P = ParamSpec("P")
T = TypeVar("T")
T_co = TypeVar("T_co", covariant=True)
# After three days an announcement or a thank-you is no news any more.
NEWS = timedelta(days=3)


class _How(TypedDict, total=False):
    """A message is said once for its ``key``: now, or when it is ``due``.

    It is of use ``until`` a moment, or for so long after it is due.
    """

    key: Required[str]
    due: datetime | None
    until: datetime | timedelta | None
    thread_key: str | None


class _Addressed(_How):
    to: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Work:
    """An open transaction of one group; ``actor_id``: whose work it is, if anybody's.

    Where the program goes on by itself there is none.
    """

    session: Session
    sig: Sig
    now: datetime
    actor_id: int | None = None

    @property
    def today(self) -> date:
        """The present day in the group's home zone."""
        return today(self.clock, self.sig)

    def clock(self) -> datetime:
        """Return the moment of this work, for rules that ask a clock."""
        return self.now

    def roster(self) -> tuple[Member, ...]:
        """Return everybody who has a place in the group, first come first."""
        return members.roster(self.session, self.sig.id)

    def people_with(self, roles: Collection[Role]) -> tuple[Person, ...]:
        """Return the active people who have one of these roles."""
        return members.members_with(self.session, self.sig.id, roles)

    def clusters(self) -> tuple[Cluster, ...]:
        """Return the group's clusters, also former ones."""
        return clusters.clusters(self.session, self.sig.id)

    def active_clusters(self) -> tuple[Cluster, ...]:
        """Return those that still exist under their name."""
        return clusters.active(self.session, self.sig.id)

    def directory(self) -> Directory:
        """Return the keys and printed names of the group's people and clusters."""
        return directory(self.session, self.sig.id)

    def is_first(self, kind: str, nonce: str) -> bool:
        """Note a form of the group, and say that it was not sent before."""
        key = f"{kind}:{self.sig.id}:{nonce}"
        return trail.first_time(self.session, key, self.now)

    def log(self, verb: str, kind: str, record_id: int) -> None:
        """Note in the audit trail what was done to a record."""
        trail.record(
            self.session,
            self.sig.id,
            self.actor_id,
            verb=verb,
            object_kind=kind,
            object_id=record_id,
            now=self.now,
        )

    def message(
        self, kind: MessageKind, about: int, **how: Unpack[_Addressed]
    ) -> Message:
        """Return what a channel or a person hears of a record."""
        due, until = how.get("due") or self.now, how.get("until")
        return Message(
            key=how["key"],
            kind=kind,
            sig_id=self.sig.id,
            object_id=about,
            recipient=how["to"] or "",
            due_at=due,
            not_after=due + until if isinstance(until, timedelta) else until,
            thread_key=how.get("thread_key"),
        )

    def post(self, messages: Iterable[Message]) -> None:
        """Send messages in one statement, but for those that nobody gets."""
        outbox.enqueue(self.session, *(each for each in messages if each.recipient))

    def send(self, kind: MessageKind, about: int, **how: Unpack[_Addressed]) -> Message:
        """Send one message, and return it."""
        message = self.message(kind, about, **how)
        self.post([message])
        return message

    def announce(self, kind: MessageKind, about: int, **how: Unpack[_How]) -> Message:
        """Send one to the group's channel."""
        return self.send(kind, about, to=self.sig.channel_id, **how)

    def say(self, kind: MessageKind, about: int, **how: Unpack[_How]) -> None:
        """Do the same with what is news, and of use for some days."""
        how["until"] = NEWS
        self.announce(kind, about, **how)

    def tell(
        self, person: Person, kind: MessageKind, about: int, **how: Unpack[_How]
    ) -> None:
        """Send one to a person; in their quiet hours it waits for the morning."""
        how["due"] = self.sig.when_awake(how.get("due") or self.now, person.zone)
        self.send(kind, about, to=person.user_id, **how)


@dataclass(frozen=True, slots=True, kw_only=True)
class Asked(Work):
    """Work that somebody of the group asked for."""

    caller: Caller

    @classmethod
    def by(cls, caller: Caller, session: Session, now: datetime) -> Self:
        """Return what somebody asks for in an open transaction."""
        actor_id = caller.person.id
        return cls(
            session=session, sig=caller.sig, now=now, actor_id=actor_id, caller=caller
        )

    def may(self, permission: Permission) -> bool:
        """Whether the caller may do it today."""
        return may(self.caller.actor, permission, today=self.today)

    def require(self, permission: Permission) -> None:
        """Let the caller pass, or raise ``NotAllowedError``."""
        require(self.caller.actor, permission, today=self.today)


class UseCase(Protocol[P, T_co]):
    """Something that a person of the group asks for."""

    def __call__(
        self,
        db: Database,
        clock: Clock,
        caller: Caller,
        *args: P.args,
        **kwargs: P.kwargs,
    ) -> T_co:
        """Do it; whoever may not is refused (``NotAllowedError``)."""


Does = Callable[Concatenate[Asked, P], T]


def reads(
    permission: Permission | None, *, after_access: bool = False
) -> Callable[[Does[P, T]], UseCase[P, T]]:
    """Make a use case of a function that changes nothing, for those who may.

    Without a permission it is for all whose access to the group is not over. What
    is about their own data is theirs ``after_access`` as well.
    """
    return _use_case(permission, lambda db: db.read(), after_access=after_access)


def saves(
    permission: Permission | None, *, after_access: bool = False
) -> Callable[[Does[P, T]], UseCase[P, T]]:
    """Make a use case of a function: all that it does is saved, or nothing of it."""
    return _use_case(permission, lambda db: db.begin(), after_access=after_access)


def _use_case(
    permission: Permission | None,
    opened: Callable[[Database], AbstractContextManager[Session]],
    *,
    after_access: bool,
) -> Callable[[Does[P, T]], UseCase[P, T]]:
    def make(does: Does[P, T]) -> UseCase[P, T]:
        def run(
            db: Database,
            clock: Clock,
            caller: Caller,
            *args: P.args,
            **kwargs: P.kwargs,
        ) -> T:
            if permission is not None:
                require_permission(clock, caller, permission)
            elif not after_access:
                require_access(clock, caller)
            with opened(db) as session:
                return does(Asked.by(caller, session, clock()), *args, **kwargs)

        return named(run, does)

    return make


def named(run: T, does: Callable[..., object]) -> T:
    """Call a function as the one it is made of; what it is given is its own."""
    update_wrapper(run, does)  # type: ignore[arg-type]  # a function, too
    vars(run).pop("__wrapped__")
    return run


class Told(Protocol[T_co]):
    """Finds what a message says; None when its reason, or its record, is gone."""

    def __call__(
        self, db: Database, message: Message, *, now: datetime | None = None
    ) -> T_co | None:
        """Return it as it is ``now``, else when the message was due."""


def tells(
    find: Callable[[Work, Message], T | None], *, may_save: bool = False
) -> Told[T]:
    """Give a function a transaction of the group of its message."""

    def run(db: Database, message: Message, *, now: datetime | None = None) -> T | None:
        with suppress(NotFoundError), db.begin() if may_save else db.read() as session:
            sig = sigs.get(session, message.sig_id)
            return find(
                Work(session=session, sig=sig, now=now or message.due_at), message
            )
        return None

    return named(run, find)


def settles(find: Callable[[Work, Message], T | None]) -> Told[T]:
    """Do the same for a message that is the alarm of a deadline, and ends something."""
    return tells(find, may_save=True)


def earlier(key_of: Callable[[Message], str]) -> Told[Message]:
    """Return what finds the message that another one brings up to date."""
    return tells(lambda work, message: outbox.by_key(work.session, key_of(message)))
