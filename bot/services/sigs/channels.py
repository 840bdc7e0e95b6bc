"""Tracks the state of a group's channels and notifies its leaders of changes."""

from dataclasses import replace

from sqlmodel import Session

from bot.domain.clock import Clock
from bot.domain.outbox import Message, MessageKind
from bot.domain.sigs import ChannelStatus, Sig, Sighting, SigState
from bot.services.members import Origin
from bot.services.sigs.founding import leaders
from bot.services.work import Work
from storage import outbox
from storage import sigs as rows
from storage.database import Database

_LOST = {
    ChannelStatus.ARCHIVED: MessageKind.CHANNEL_ARCHIVED,
    ChannelStatus.DELETED: MessageKind.CHANNEL_DELETED,
    ChannelStatus.LEFT: MessageKind.CHANNEL_LEFT,
}


def homes(db: Database, team_id: str) -> tuple[str, ...]:
    """Return the main and chairs' channels of all groups in a workspace."""
    with db.read() as session:
        groups = rows.of_team(session, team_id)
    used = [
        channel for sig in groups for channel in (sig.channel_id, sig.chairs_channel_id)
    ]
    return tuple(dict.fromkeys(channel for channel in used if channel))


def seen(
    db: Database, clock: Clock, *, team_id: str, channel_id: str, sighting: Sighting
) -> None:
    """Record a channel's state, notifying the leaders once of any change.

    This is idempotent, so events may be duplicated or arrive in any order.
    """
    with db.begin() as session:
        home = rows.by_channel(session, team_id, channel_id)
        if home is not None:
            _see_home(_work(session, home, clock), sighting)
        for sig in rows.by_chairs_channel(session, team_id, channel_id):
            _see_chairs_channel(_work(session, sig, clock), sighting)


def _work(session: Session, sig: Sig, clock: Clock) -> Work:
    """Return a unit of work with the group locked until commit."""
    return Work(session=session, sig=rows.lock(session, sig.id), now=clock())


def follow(db: Database, clock: Clock, *, team_id: str, old: str, new: str) -> None:
    """Update a channel's id, including in its pending messages."""
    with db.begin() as session:
        affected = rows.by_channel(session, team_id, old)
        is_taken = rows.by_channel(session, team_id, new) is not None
        if is_taken or not rows.follow(session, team_id, old=old, new=new):
            return  # already handled, or not our channel
        outbox.readdress(session, team_id, old=old, new=new)
        if affected is not None:
            work = Work(session=session, sig=affected, now=clock())
            work.log("followed_channel", "sig", affected.id)


def greet(db: Database, clock: Clock, *, team_id: str, channel_id: str) -> None:
    """Introduce the bot, once, in a channel that no group uses."""
    with db.begin() as session:
        if rows.is_used(session, channel_id):
            return
        key = f"greeting:{team_id}:{channel_id}"
        work = Work(session=session, sig=Sig(), now=clock())
        work.send(MessageKind.BOT_GREETING, 0, to=channel_id, key=key)


def welcome(db: Database, clock: Clock, *, origin: Origin) -> None:
    """Send a one-off welcome to a non-member who joins a group's channel."""
    with db.begin() as session:
        sig = rows.by_channel(session, origin.team_id, origin.channel_id or "")
        mine = rows.of_person(session, origin.home_team_id, origin.user_id)
        if sig is None or sig.id in {each.id for each in mine}:
            return
        work, user = Work(session=session, sig=sig, now=clock()), origin.user_id
        key = f"welcome:{sig.id}:{user}"
        work.send(MessageKind.MEMBER_GREETING, sig.id, to=user, key=key)


def is_free(db: Database, channel_id: str) -> bool:
    """Return whether no group uses the channel."""
    with db.read() as session:
        return not rows.is_used(session, channel_id)


def for_message(db: Database, message: Message) -> Sig | None:
    """Return the group for a message, or None if the message is obsolete."""
    with db.read() as session:
        sig = rows.get(session, message.object_id)
    reasons = {
        MessageKind.GROUP_SET_UP: sig.channel_id == message.recipient,
        MessageKind.MEMBER_GREETING: sig.state is SigState.ACTIVE,
        MessageKind.CHANNEL_SHARED: sig.is_shared,
        MessageKind.CHAIRS_CHANNEL_LOST: sig.chairs_channel_id is None,
    }
    holds = reasons.get(message.kind, sig.state is SigState.ARCHIVED)
    return sig if holds else None


def _see_home(work: Work, sighting: Sighting) -> None:
    sig = after = work.sig
    if sighting.status is not None:
        is_open = sighting.status is ChannelStatus.OPEN
        after = replace(after, state=SigState.ACTIVE if is_open else SigState.ARCHIVED)
    if sighting.is_shared is not None:
        after = replace(after, is_shared=sighting.is_shared)
    if after == sig:
        return
    work = replace(work, sig=rows.save(work.session, after))
    is_lost = after.state is SigState.ARCHIVED
    if after.state is not sig.state:
        work.log("lost_channel" if is_lost else "regained_channel", "sig", sig.id)
    if is_lost and sig.state is SigState.ACTIVE:
        _tell_leaders(work, _LOST[sighting.status or ChannelStatus.ARCHIVED])
    if after.is_shared and not sig.is_shared:
        _tell_leaders(work, MessageKind.CHANNEL_SHARED)


def _see_chairs_channel(work: Work, sighting: Sighting) -> None:
    """Stop using a chairs' channel that is unavailable or has been shared."""
    is_open = sighting.status in {None, ChannelStatus.OPEN}
    if is_open and not sighting.is_shared:
        return
    after = rows.save(work.session, replace(work.sig, chairs_channel_id=None))
    work.log("lost_chairs_channel", "sig", after.id)
    _tell_leaders(replace(work, sig=after), MessageKind.CHAIRS_CHANNEL_LOST)


def _tell_leaders(work: Work, kind: MessageKind) -> None:
    """Send each leader a direct message, once per version of the group."""
    sig = work.sig
    for person in leaders(work.session, sig.id):
        key = f"sig:{sig.id}:{kind}:{sig.version}:{person.id}"
        work.send(kind, sig.id, to=person.user_id, key=key)
