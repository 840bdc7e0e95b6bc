"""`/sig setup` in an unused channel: create a group, or move one there."""

from dataclasses import dataclass, replace

from sqlmodel import Session

from bot.domain.common import names
from bot.domain.common.clock import Clock
from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
    SetupNeededError,
)
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission, Role, may
from bot.domain.group.models import Membership, Person, PersonState, Sig, SigState
from bot.domain.group.settings import (
    FIELDS,
    SettingsValues,
    apply_settings,
    form_values,
)
from bot.domain.group.themes import DEFAULT_THEMES
from bot.services.group.members import SlackAccount, today
from bot.services.group.members.notifications import announce_changes
from bot.services.group.members.onboarding import record_notice_seen
from bot.services.group.unit_of_work import UnitOfWork
from storage.common import outbox
from storage.common.database import Database, lock_globally
from storage.group import members as member_rows
from storage.group import sigs as sig_rows
from storage.group import themes as theme_rows

_ADMINS_ONLY = (
    "Only a workspace admin or owner can set up a group. Ask one of them to type /sig "
    "setup here. They'll become the chair and can then appoint others."
)
_MAY_NOT_MOVE = (
    "Only the group's chair or secretariat, or a workspace admin, can move it. Please "
    "ask one of them."
)
_HAS_CHANNEL = (
    "{} already has a working channel. To move the group here, archive that channel "
    "first."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Founder(SlackAccount):
    """The Slack account that is setting up a group.

    ``is_admin`` is set only for an admin or owner of the workspace ``team_id``.
    """

    is_admin: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class SetupResult:
    """The channel's group after the setup form was submitted.

    ``is_created`` is False if someone else set it up first. ``may_change`` says whether
    the submitter may edit its settings anyway.
    """

    sig: Sig
    is_created: bool
    may_change: bool


def group_in_channel(db: Database, *, team_id: str, channel_id: str) -> Sig | None:
    """Return the group whose main channel this is."""
    with db.read() as session:
        return sig_rows.by_channel(session, team_id, channel_id)


def require_founder(founder: Founder) -> None:
    """Check that someone may create a group.

    Raises:
        NotAllowedError: They are not a workspace admin or owner.
    """
    if not founder.is_admin:
        raise NotAllowedError(_ADMINS_ONLY)


def require_successor(founder: Founder, sig: Sig) -> None:
    """Check that someone may take over a group that has no leaders.

    Raises:
        NotAllowedError: They are not a workspace admin or owner.
    """
    if not founder.is_admin:
        raise NotAllowedError(
            f"{sig.name} has no chair at the moment. Ask a workspace admin or owner "
            "to type /sig setup here and become its chair."
        )


def movable_groups(db: Database, clock: Clock, *, founder: Founder) -> tuple[Sig, ...]:
    """Return the groups without a usable channel that this person may move."""
    with db.read() as session:
        groups = sig_rows.movable(session, founder.team_id)
        return tuple(
            sig
            for sig in groups
            if founder.is_admin or _is_leader(session, clock, sig, founder)
        )


def require_free(db: Database, *, team_id: str, channel_id: str) -> None:
    """Check that a channel can become a group's main channel.

    Raises:
        SetupNeededError: It is a chairs' private channel.
    """
    with db.read() as session:
        _require_not_chairs_channel(session, team_id, channel_id)


def create_group(
    db: Database,
    clock: Clock,
    *,
    founder: Founder,
    channel_id: str,
    values: SettingsValues,
    is_shared: bool = False,
) -> SetupResult:
    """Create a group in the channel, with the founder as its chair.

    Repeated or concurrent submissions create only one group; later ones get the
    existing group back.

    Raises:
        NotAllowedError: The founder is not a workspace admin or owner.
        InvalidInputError: With a message per invalid field.
        SetupNeededError: The channel is a chairs' private channel.
    """
    require_founder(founder)
    new = apply_settings(values, FIELDS, to=Sig())
    new = replace(
        new, team_id=founder.team_id, channel_id=channel_id, is_shared=is_shared
    )
    with db.begin() as session:
        lock_globally(session)  # no row to lock yet, and the name must stay unique
        existing = sig_rows.by_channel(session, founder.team_id, channel_id)
        if existing is not None:
            is_leader = _is_leader(session, clock, existing, founder)
            is_same = form_values(existing) == form_values(new)
            return SetupResult(
                sig=existing, is_created=is_leader and is_same, may_change=is_leader
            )
        _require_not_chairs_channel(session, founder.team_id, channel_id)
        require_new_name(session, founder.team_id, new)
        require_chairs_channel(session, new)
        sig = sig_rows.add(session, new)
        add_default_themes(session, sig)
        chair = _make_founder_chair(session, sig, founder)
        work = UnitOfWork(session=session, sig=sig, now=clock(), actor_id=chair.id)
        record_notice_seen(work, chair)  # the setup form includes the notice
        if sig.objectives:
            save_objectives(work, sig)
        _announce(work, "set_up")
    return SetupResult(sig=sig, is_created=True, may_change=True)


def move(
    db: Database,
    clock: Clock,
    *,
    founder: Founder,
    sig_id: int,
    channel_id: str,
    is_shared: bool = False,
) -> Sig:
    """Move a group without a usable channel to this one.

    Messages pending for the old channel are redirected.

    Raises:
        NotFoundError: The group is not in this workspace.
        NotAllowedError: The person is neither a group leader nor an admin.
        InvalidTransitionError: The group's current channel still works.
        InvalidInputError: The channel belongs to another group.
        SetupNeededError: The channel is a chairs' private channel.
    """
    with db.begin() as session:
        lock_globally(session)
        sig = sig_rows.lock(session, sig_id)
        team_id = founder.team_id
        if sig.team_id != team_id and sig not in sig_rows.movable(session, team_id):
            raise NotFoundError("I can't find that group.")
        if not (founder.is_admin or _is_leader(session, clock, sig, founder)):
            raise NotAllowedError(_MAY_NOT_MOVE)
        if sig.channel_id == channel_id:
            return sig  # a second click
        if sig.channel_id is not None and sig.state is SigState.ACTIVE:
            raise InvalidTransitionError(_HAS_CHANNEL.format(sig.name))
        _require_not_chairs_channel(session, team_id, channel_id)
        moved = sig_rows.bind(
            session, sig.id, team_id=team_id, channel_id=channel_id, is_shared=is_shared
        )
        add_default_themes(session, moved)
        person = founder.find(session)
        if not leaders(session, sig.id):
            person = _make_founder_chair(session, moved, founder)
        if sig.channel_id is not None:
            outbox.redirect(session, sig.id, old=sig.channel_id, new=channel_id)
        by = person.id if person else None
        _announce(
            UnitOfWork(session=session, sig=moved, now=clock(), actor_id=by), "moved"
        )
    return moved


def is_leaderless(db: Database, sig_id: int) -> bool:
    """Return whether no one is able to change the group's settings."""
    with db.read() as session:
        return not leaders(session, sig_id)


def take_over(db: Database, clock: Clock, *, founder: Founder, channel_id: str) -> Sig:
    """Make an admin the chair of a group that has no leaders.

    Raises:
        NotAllowedError: They are not an admin or owner, or the group has a leader.
        NotFoundError: There is no group in the channel.
    """
    with db.begin() as session:
        sig = sig_rows.by_channel(session, founder.team_id, channel_id)
        if sig is None:
            raise NotFoundError("There's no group in this channel.")
        require_successor(founder, sig)
        sig_rows.lock(session, sig.id)
        current = leaders(session, sig.id)
        if not current:
            before = member_rows.roster(session, sig.id)
            chair = _make_founder_chair(session, sig, founder)
            work = UnitOfWork(session=session, sig=sig, now=clock(), actor_id=chair.id)
            work.audit("took_over", "sig", sig.id)
            announce_changes(work, before)
        elif founder.user_id not in {person.user_id for person in current}:
            raise NotAllowedError(
                f"Someone else has taken over {sig.name} in the meantime."
            )
    return sig


def require_new_name(session: Session, team_id: str, sig: Sig) -> None:
    """Check that no other group in the workspace has this name.

    Raises:
        InvalidInputError: One does, ignoring case, accents and script.
    """
    for other in sig_rows.of_team(session, team_id):
        if other.id != sig.id and names.are_same(other.name, sig.name):
            message = (
                f"There's already a group called {other.name} in this workspace. "
                "Please choose a different name."
            )
            raise InvalidInputError({"name": message})


def require_chairs_channel(session: Session, sig: Sig) -> None:
    """Check that the chairs' channel is not any group's main channel.

    Raises:
        InvalidInputError: It is.
    """
    channel_id = sig.chairs_channel_id
    if channel_id is None:
        return
    is_main = sig_rows.by_channel(session, str(sig.team_id), channel_id) is not None
    if is_main or channel_id == sig.channel_id:
        message = (
            "This is a group's main channel. Please select a private channel that "
            "only the chair and secretariat can read, or leave this blank."
        )
        raise InvalidInputError({"chairs_channel_id": message})


def _require_not_chairs_channel(
    session: Session, team_id: str, channel_id: str
) -> None:
    """Check that a channel is not any group's chairs' channel."""
    for sig in sig_rows.by_chairs_channel(session, team_id, channel_id):
        raise SetupNeededError(
            f"This is the chairs' private channel for {sig.name}, so a group can't be "
            "set up here. To change its settings, type /sig setup in the group's "
            "main channel. To start a new group, use another channel."
        )


def save_objectives(work: UnitOfWork, sig: Sig) -> None:
    """Store a revision of the objectives with its date and author."""
    day = today(work.clock, sig)
    by = work.actor_id
    sig_rows.add_objectives(
        work.session, sig.id, sig.objectives, set_on=day, author_id=by
    )


def _is_leader(session: Session, clock: Clock, sig: Sig, founder: Founder) -> bool:
    person = founder.find(session)
    actor = member_rows.actor(session, sig.id, person.id) if person else None
    return bool(actor and may(actor, Permission.CHANGE_GROUP, today=today(clock, sig)))


def _make_founder_chair(session: Session, sig: Sig, founder: Founder) -> Person:
    existing = founder.find(session)
    if existing is not None and existing.state is not PersonState.ACTIVE:
        # A request proves that the account is active again.
        member_rows.save_person(session, replace(existing, state=PersonState.ACTIVE))
    return make_chair(session, sig, founder)


def _announce(work: UnitOfWork, verb: str) -> None:
    """Announce the group in its channel, once."""
    sig = work.sig
    work.audit(verb, "sig", sig.id)
    key = f"sig:{sig.id}:home:{sig.channel_id}"
    work.notify_channel(MessageKind.GROUP_SET_UP, sig.id, key=key)


def leaders(session: Session, sig_id: int) -> tuple[Person, ...]:
    """Return the active people who may change the group's settings."""
    return member_rows.members_with(session, sig_id, Permission.CHANGE_GROUP.roles)


def make_chair(session: Session, sig: Sig, account: SlackAccount) -> Person:
    """Make someone a chair of the group, if they are not already."""
    person = account.find(session) or account.add(session)
    existing = member_rows.membership(session, sig.id, person.id)
    if existing is None or existing.role is not Role.CHAIR:
        membership = Membership(sig_id=sig.id, person_id=person.id, role=Role.CHAIR)
        cluster_id = existing.cluster_id if existing else None
        member_rows.set_membership(session, replace(membership, cluster_id=cluster_id))
        member_rows.set_presence(session, sig.id, person.id, may_be_slack_guest=True)
    return person


def add_default_themes(session: Session, sig: Sig) -> None:
    """Add the default themes to a group that has none."""
    if not theme_rows.all_themes(session, sig.id):
        theme_rows.ensure_themes(session, sig.id, DEFAULT_THEMES)
