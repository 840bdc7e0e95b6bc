"""The unit of work, and the decorators for use cases and outbox message loaders."""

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
# An announcement or thank-you is out of date after three days.
NEWS = timedelta(days=3)


class _How(TypedDict, total=False):
    """Delivery options: a message is sent once per ``key``, now or when ``due``.

    ``until`` is its expiry, as a time or as a duration after it is due.
    """

    key: Required[str]
    due: datetime | None
    until: datetime | timedelta | None
    thread_key: str | None


class _Addressed(_How):
    to: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Work:
    """An open transaction for one group.

    ``actor_id`` is the person acting, or None for background work.
    """

    session: Session
    sig: Sig
    now: datetime
    actor_id: int | None = None

    @property
    def today(self) -> date:
        """Today's date in the group's time zone."""
        return today(self.clock, self.sig)

    def clock(self) -> datetime:
        """Return ``now``, for rules that take a clock."""
        return self.now

    def roster(self) -> tuple[Member, ...]:
        """Return all members of the group, in the order they joined."""
        return members.roster(self.session, self.sig.id)

    def people_with(self, roles: Collection[Role]) -> tuple[Person, ...]:
        """Return the active people who have one of these roles."""
        return members.members_with(self.session, self.sig.id, roles)

    def clusters(self) -> tuple[Cluster, ...]:
        """Return the group's clusters, including former ones."""
        return clusters.clusters(self.session, self.sig.id)

    def active_clusters(self) -> tuple[Cluster, ...]:
        """Return the clusters that still exist under their own name."""
        return clusters.active(self.session, self.sig.id)

    def directory(self) -> Directory:
        """Return the keys and display names of the group's people and clusters."""
        return directory(self.session, self.sig.id)

    def is_first(self, kind: str, nonce: str) -> bool:
        """Claim an idempotency key; False if it has been claimed before."""
        key = f"{kind}:{self.sig.id}:{nonce}"
        return trail.first_time(self.session, key, self.now)

    def log(self, verb: str, kind: str, record_id: int) -> None:
        """Write an entry to the audit log."""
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
        """Build an outbox message about a record, without enqueuing it."""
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
        """Enqueue messages in one statement, skipping those without a recipient."""
        outbox.enqueue(self.session, *(each for each in messages if each.recipient))

    def send(self, kind: MessageKind, about: int, **how: Unpack[_Addressed]) -> Message:
        """Enqueue one message and return it."""
        message = self.message(kind, about, **how)
        self.post([message])
        return message

    def announce(self, kind: MessageKind, about: int, **how: Unpack[_How]) -> Message:
        """Enqueue a message to the group's channel."""
        return self.send(kind, about, to=self.sig.channel_id, **how)

    def say(self, kind: MessageKind, about: int, **how: Unpack[_How]) -> None:
        """Enqueue a message to the group's channel that expires after three days."""
        how["until"] = NEWS
        self.announce(kind, about, **how)

    def tell(
        self, person: Person, kind: MessageKind, about: int, **how: Unpack[_How]
    ) -> None:
        """Enqueue a direct message, delayed until the person's quiet hours end."""
        how["due"] = self.sig.when_awake(how.get("due") or self.now, person.zone)
        self.send(kind, about, to=person.user_id, **how)


@dataclass(frozen=True, slots=True, kw_only=True)
class Asked(Work):
    """A unit of work on behalf of a member of the group."""

    caller: Caller

    @classmethod
    def by(cls, caller: Caller, session: Session, now: datetime) -> Self:
        """Create one for a caller in an open transaction."""
        actor_id = caller.person.id
        return cls(
            session=session, sig=caller.sig, now=now, actor_id=actor_id, caller=caller
        )

    def may(self, permission: Permission) -> bool:
        """Whether the caller has the permission today."""
        return may(self.caller.actor, permission, today=self.today)

    def require(self, permission: Permission) -> None:
        """Raise ``NotAllowedError`` unless the caller has the permission."""
        require(self.caller.actor, permission, today=self.today)


class UseCase(Protocol[P, T_co]):
    """An operation that a member of the group requests."""

    def __call__(
        self,
        db: Database,
        clock: Clock,
        caller: Caller,
        *args: P.args,
        **kwargs: P.kwargs,
    ) -> T_co:
        """Run it, or raise ``NotAllowedError``."""


Does = Callable[Concatenate[Asked, P], T]


def reads(
    permission: Permission | None, *, after_access: bool = False
) -> Callable[[Does[P, T]], UseCase[P, T]]:
    """Turn a function into a use case with a permission check and a read transaction.

    With no permission, any member whose access has not expired may call it.
    ``after_access`` also allows those whose access has, for their own data.
    """
    return _use_case(permission, lambda db: db.read(), after_access=after_access)


def saves(
    permission: Permission | None, *, after_access: bool = False
) -> Callable[[Does[P, T]], UseCase[P, T]]:
    """Turn a function into a use case with a permission check that may write."""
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
    """Give a wrapper the wrapped function's name, but keep its own signature."""
    update_wrapper(run, does)  # type: ignore[arg-type]  # a function, too
    vars(run).pop("__wrapped__")
    return run


class Told(Protocol[T_co]):
    """Loads an outbox message's data; None if it is obsolete or its record is gone."""

    def __call__(
        self, db: Database, message: Message, *, now: datetime | None = None
    ) -> T_co | None:
        """Load it as of ``now``, which defaults to the message's due time."""


def tells(
    find: Callable[[Work, Message], T | None], *, may_save: bool = False
) -> Told[T]:
    """Turn a function into a message loader that runs in its group's transaction."""

    def run(db: Database, message: Message, *, now: datetime | None = None) -> T | None:
        with suppress(NotFoundError), db.begin() if may_save else db.read() as session:
            sig = sigs.get(session, message.sig_id)
            return find(
                Work(session=session, sig=sig, now=now or message.due_at), message
            )
        return None

    return named(run, find)


def settles(find: Callable[[Work, Message], T | None]) -> Told[T]:
    """Make a message loader that may write, for a deadline that closes something."""
    return tells(find, may_save=True)


def earlier(key_of: Callable[[Message], str]) -> Told[Message]:
    """Return a loader for the earlier message that another one updates."""
    return tells(lambda work, message: outbox.by_key(work.session, key_of(message)))
