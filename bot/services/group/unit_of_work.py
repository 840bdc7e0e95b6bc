"""The unit of work, and the decorators for use cases and outbox message loaders."""

from collections.abc import Callable, Collection, Iterable
from contextlib import AbstractContextManager, suppress
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from functools import update_wrapper
from typing import (
    Concatenate,
    Protocol,
    Required,
    Self,
    TypedDict,
    Unpack,
)

from sqlmodel import Session

from bot.domain.common.clock import Clock
from bot.domain.common.errors import NotFoundError
from bot.domain.common.keys import RefreshKey
from bot.domain.common.message_routes import EMAILED
from bot.domain.common.outbox import (
    MessageKind,
    MessageState,
    OutboxMessage,
    record_tag,
)
from bot.domain.common.permissions import Permission, Role, may, require
from bot.domain.common.text import digest
from bot.domain.group.clusters import Cluster
from bot.domain.group.keys import NotReachedKey
from bot.domain.group.members import Member
from bot.domain.group.models import Person, Sig
from bot.services.group.callers import Caller, require_access, require_permission, today
from storage.common import audit, outbox, redraws
from storage.common.database import Database
from storage.group import clusters as cluster_rows
from storage.group import mailboxes as mailbox_rows
from storage.group import members as member_rows
from storage.group import sigs as sig_rows
from storage.group.directory import Directory, directory

# An announcement or thank-you is out of date after three days.
ANNOUNCEMENT_TTL = timedelta(days=3)


class _DeliveryOptions(TypedDict, total=False):
    """Delivery options: a message is sent once per ``key``, now or when ``due``.

    ``until`` is its expiry, as a time or as a duration after it is due.
    """

    key: Required[str]
    due: datetime | None
    until: datetime | timedelta | None
    thread_key: str | None


class _AddressedOptions(_DeliveryOptions):
    to: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class UnitOfWork:
    """An open transaction for one group.

    ``actor_id`` is the person acting, or None for background work.
    """

    session: Session
    sig: Sig
    now: datetime
    actor_id: int | None = None

    @classmethod
    def locked(cls, session: Session, sig: Sig, clock: Clock) -> Self:
        """Return a unit of work with the group locked until commit."""
        return cls(session=session, sig=sig_rows.lock(session, sig.id), now=clock())

    @classmethod
    def for_group(cls, session: Session, sig_id: int, now: datetime) -> Self:
        """Return a unit of work for background work on the group with this id."""
        return cls(session=session, sig=sig_rows.get(session, sig_id), now=now)

    @property
    def today(self) -> date:
        """Today's date in the group's time zone."""
        return today(self.clock, self.sig)

    def clock(self) -> datetime:
        """Return ``now``, for rules that take a clock."""
        return self.now

    def roster(self) -> tuple[Member, ...]:
        """Return all members of the group, in the order they joined."""
        return member_rows.roster(self.session, self.sig.id)

    def people_with(self, roles: Collection[Role]) -> tuple[Person, ...]:
        """Return the active people who have one of these roles."""
        return member_rows.members_with(self.session, self.sig.id, roles)

    def clusters(self) -> tuple[Cluster, ...]:
        """Return the group's clusters, including former ones."""
        return cluster_rows.clusters(self.session, self.sig.id)

    def active_clusters(self) -> tuple[Cluster, ...]:
        """Return the clusters that still exist under their own name."""
        return cluster_rows.active(self.session, self.sig.id)

    def directory(self) -> Directory:
        """Return the keys and display names of the group's people and clusters."""
        return directory(self.session, self.sig.id)

    def find_messages(self, **where: object) -> tuple[OutboxMessage, ...]:
        """Return the group's outbox messages that match the filters, oldest first."""
        return outbox.MESSAGES.all(self.session, sig_id=self.sig.id, **where)

    def claim_idempotency_key(self, kind: str, nonce: str) -> bool:
        """Claim an idempotency key; False if it has been claimed before."""
        key = f"{kind}:{self.sig.id}:{nonce}"
        return audit.claim_idempotency_key(self.session, key, self.now)

    def audit(self, verb: str, kind: str, record_id: int) -> None:
        """Write an entry to the audit log; the messages about the record follow it."""
        audit.record(
            self.session,
            self.sig.id,
            self.actor_id,
            verb=verb,
            object_kind=kind,
            object_id=record_id,
            now=self.now,
        )

    def redraw(self, kind: str, *record_ids: int) -> None:
        """Redraw the messages about records whose change may not have been logged."""
        tags = {record_tag(kind, record_id) for record_id in record_ids}
        redraws.mark_about(self.session, self.sig.id, tags, self.now)

    def message(
        self, kind: MessageKind, record_id: int, **options: Unpack[_AddressedOptions]
    ) -> OutboxMessage:
        """Build an outbox message about a record, without enqueuing it."""
        due = options.get("due") or self.now
        until = options.get("until")
        return OutboxMessage(
            key=options["key"],
            kind=kind,
            sig_id=self.sig.id,
            object_id=record_id,
            recipient=options["to"] or "",
            due_at=due,
            not_after=due + until if isinstance(until, timedelta) else until,
            thread_key=options.get("thread_key"),
        )

    def enqueue_all(self, messages: Iterable[OutboxMessage]) -> None:
        """Enqueue messages in one statement, skipping those without a recipient."""
        outbox.enqueue(self.session, *(m for m in messages if m.recipient))

    def enqueue(
        self, kind: MessageKind, record_id: int, **options: Unpack[_AddressedOptions]
    ) -> OutboxMessage:
        """Enqueue one message and return it."""
        message = self.message(kind, record_id, **options)
        self.enqueue_all([message])
        return message

    def notify_channel(
        self, kind: MessageKind, record_id: int, **options: Unpack[_DeliveryOptions]
    ) -> OutboxMessage:
        """Enqueue a message to the group's channel."""
        return self.enqueue(kind, record_id, to=self.sig.channel_id, **options)

    def post_announcement(
        self, kind: MessageKind, record_id: int, **options: Unpack[_DeliveryOptions]
    ) -> None:
        """Enqueue a message to the group's channel that expires after three days."""
        options["until"] = ANNOUNCEMENT_TTL
        self.notify_channel(kind, record_id, **options)

    def notify_user(
        self,
        person: Person,
        kind: MessageKind,
        record_id: int,
        *,
        at_once: bool = False,
        **options: Unpack[_DeliveryOptions],
    ) -> None:
        """Tell a person in Slack or by email, or tell the actor that neither works.

        Unless ``at_once``, the message waits until the person's quiet hours end.
        """
        if not at_once:
            due = options.get("due") or self.now
            options["due"] = self.sig.after_quiet_hours(due, person.zone)
        if person.user_id or (kind in EMAILED and self.can_reach(person, kind)):
            self.enqueue(kind, record_id, to=person.recipient, **options)
        # Nobody expects Slack's work of an imported role holder who has no address.
        elif kind in EMAILED or self.can_reach(person):
            self.report_not_reached(person, kind, options["key"])

    def can_reach(self, person: Person, kind: MessageKind | None = None) -> bool:
        """Whether a person has a Slack account or takes part by email."""
        if person.user_id:
            return True
        return any(member.person.id == person.id for member in self.email_members(kind))

    def email_members(self, kind: MessageKind | None = None) -> list[Member]:
        """Return the subscribers outside Slack, and guests who get that ``kind``."""
        return [
            mailbox.member
            for mailbox in mailbox_rows.of_group(self.session, self.sig.id).values()
            if mailbox.receives(kind, self.today) and not mailbox.member.person.user_id
        ]

    def report_not_reached(self, person: Person, kind: MessageKind, key: str) -> None:
        """Tell the actor, in one notice for everyone who misses this kind."""
        if self.actor_id is None or self.actor_id == person.id:
            return
        people = {person.id}
        for pending in self.find_messages(
            kind=MessageKind.NOT_REACHED,
            object_id=self.actor_id,
            state=MessageState.PENDING,
        ):
            earlier = NotReachedKey.parse(pending.key)
            if earlier.kind is not kind:
                continue
            if person.id in earlier.people:
                return
            if outbox.cancel(self.session, pending.key, reason="obsolete"):
                people |= earlier.people
        actor = member_rows.person(self.session, self.actor_id)
        notice = NotReachedKey(kind=kind, people=frozenset(people), cause=digest(key))
        self.notify_user(
            actor, MessageKind.NOT_REACHED, actor.id, key=str(notice), at_once=True
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class UserUnitOfWork(UnitOfWork):
    """A unit of work on behalf of a member of the group."""

    caller: Caller

    @classmethod
    def for_caller(cls, caller: Caller, session: Session, now: datetime) -> Self:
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


class UseCase[**P, T](Protocol):
    """An operation that a member of the group requests."""

    def __call__(
        self,
        db: Database,
        clock: Clock,
        caller: Caller,
        *args: P.args,
        **kwargs: P.kwargs,
    ) -> T:
        """Run it, or raise ``NotAllowedError``."""


type UseCaseBody[**P, T] = Callable[Concatenate[UserUnitOfWork, P], T]


def query[**P, T](
    permission: Permission | None, *, after_access: bool = False
) -> Callable[[UseCaseBody[P, T]], UseCase[P, T]]:
    """Turn a function into a use case with a permission check and a read transaction.

    With no permission, any member whose access has not expired may call it.
    ``after_access`` also allows those whose access has, for their own data.
    """
    return _use_case(permission, lambda db: db.read(), after_access=after_access)


def command[**P, T](
    permission: Permission | None, *, after_access: bool = False
) -> Callable[[UseCaseBody[P, T]], UseCase[P, T]]:
    """Turn a function into a use case with a permission check that may write."""
    return _use_case(permission, lambda db: db.begin(), after_access=after_access)


def _use_case[**P, T](
    permission: Permission | None,
    open_session: Callable[[Database], AbstractContextManager[Session]],
    *,
    after_access: bool,
) -> Callable[[UseCaseBody[P, T]], UseCase[P, T]]:
    def decorate(body: UseCaseBody[P, T]) -> UseCase[P, T]:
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
            with open_session(db) as session:
                return body(
                    UserUnitOfWork.for_caller(caller, session, clock()), *args, **kwargs
                )

        return as_use_case(run, body, permission)

    return decorate


def as_use_case[T](
    wrapper: T, body: Callable[..., object], permission: Permission | None
) -> T:
    """Name a wrapper after its body, and record the permission that it checks."""
    vars(wrapper)["permission"] = permission
    return named_after(wrapper, body)


def permission_of(use_case: Callable[..., object]) -> Permission | None:
    """Return the permission that a use case's decorator checks."""
    permission: Permission | None = vars(use_case)["permission"]
    return permission


def named_after[T](wrapper: T, wrapped: Callable[..., object]) -> T:
    """Give a wrapper the wrapped function's name, but keep its own signature."""
    update_wrapper(wrapper, wrapped)  # type: ignore[arg-type]  # a function, too
    vars(wrapper).pop("__wrapped__")
    return wrapper


class MessageLoader[T](Protocol):
    """Loads an outbox message's data; None if it is obsolete or its record is gone."""

    def __call__(
        self, db: Database, message: OutboxMessage, *, now: datetime | None = None
    ) -> T | None:
        """Load it as of ``now``, which defaults to the message's due time."""


def message_loader[T](
    find: Callable[[UnitOfWork, OutboxMessage], T | None], *, may_save: bool = False
) -> MessageLoader[T]:
    """Turn a function into a message loader that runs in its group's transaction."""

    def run(
        db: Database, message: OutboxMessage, *, now: datetime | None = None
    ) -> T | None:
        with suppress(NotFoundError), db.begin() if may_save else db.read() as session:
            work = UnitOfWork.for_group(session, message.sig_id, now or message.due_at)
            return find(work, message)
        return None

    return named_after(run, find)


def writing_message_loader[T](
    find: Callable[[UnitOfWork, OutboxMessage], T | None],
) -> MessageLoader[T]:
    """Make a message loader that may write, for a deadline that closes something."""
    return message_loader(find, may_save=True)


def earlier_message_loader(
    key_of: Callable[[OutboxMessage], str],
) -> MessageLoader[OutboxMessage]:
    """Return a loader for the earlier message that another one updates."""
    return message_loader(
        lambda work, message: outbox.by_key(work.session, key_of(message))
    )


# Finds the earlier message that a refresh updates.
load_refreshed = earlier_message_loader(
    lambda message: RefreshKey.original_of(message.key)
)
