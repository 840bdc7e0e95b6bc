"""A group's settings, from the server configuration and from its leaders."""

import logging
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import date

from sqlmodel import Session

from bot.domain.common.errors import NotFoundError
from bot.domain.common.permissions import Permission, Role
from bot.domain.group import settings as group_settings
from bot.domain.group.models import Sig
from bot.domain.group.settings import SettingsValues
from bot.services.group.members import SlackAccount
from bot.services.group.setup.commands import (
    add_default_themes,
    make_chair,
    require_chairs_channel,
    require_new_name,
    save_objectives,
)
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command, query
from storage.common.database import Database, lock_globally
from storage.group import members as member_rows
from storage.group import sigs as sig_rows

logger = logging.getLogger(__name__)

NO_GROUP_YET = (
    "There is no group yet. To start one, run convenor init and convenor run, then "
    "type /sig setup in Slack. To try a sample group first, run convenor demo. "
    "To load a group's export, run: convenor import FILE.json"
)


def set_up(
    db: Database,
    *,
    team_id: str,
    channel_id: str,
    chairs: Sequence[str],
    name: str,
    zone: str,
    is_shared: bool = False,
) -> Sig:
    """Ensure that the configured channel has a group with the configured chairs.

    An imported group without a channel moves in, as does the only configured group if
    the configured channel has changed. This is idempotent and does not undo later
    changes: a group moved in Slack stays there, a chair dropped from the configuration
    remains chair, and one who stepped down in Slack is reinstated only if the group has
    no chair.
    """
    new = Sig(
        name=name,
        zone=zone,
        team_id=team_id,
        channel_id=channel_id,
        is_shared=is_shared,
    )
    with db.begin() as session:
        lock_globally(session)  # two processes may start at once
        sig = (
            sig_rows.by_channel(session, team_id, channel_id)
            or sig_rows.by_configured_channel(session, team_id, channel_id)
            or _assign_channel(session, new)
        )
        sig_rows.set_configured_channel(session, sig.id, channel_id)
        has_chair = member_rows.members_with(session, sig.id, (Role.CHAIR,))
        for account in (SlackAccount(team_id=team_id, user_id=user) for user in chairs):
            # For people it already knows, the group's own decision stands.
            if not (has_chair and account.find(session)):
                make_chair(session, sig, account)
    return sig


def _assign_channel(session: Session, new: Sig) -> Sig:
    """Assign the channel to a group without one, the only group, or a new group."""
    team_id = str(new.team_id)
    channel_id = str(new.channel_id)
    configured = sig_rows.configured(session, team_id)
    existing = sig_rows.without_channel(session)
    if existing is None and len(configured) == 1:
        existing = configured[0]
        logger.warning(
            "CONVENOR_CHANNEL changed: group %s moves from channel %s to %s.",
            existing.id,
            existing.channel_id,
            channel_id,
        )
    sig = existing or sig_rows.add(session, new)
    add_default_themes(session, sig)
    return sig_rows.bind(
        session, sig.id, team_id=team_id, channel_id=channel_id, is_shared=new.is_shared
    )


def get_or_only(db: Database, sig_id: int | None = None) -> Sig:
    """Return the group with this id, or the only group.

    Raises:
        NotFoundError: There is no group, or there are several and no id was given.
    """
    with db.read() as session:
        if sig := sig_rows.find_or_only(session, sig_id):
            return sig
    raise NotFoundError(NO_GROUP_YET)


@dataclass(frozen=True, slots=True, kw_only=True)
class GroupSettings:
    """A group's settings, and when its objectives were last changed, if known."""

    sig: Sig
    objectives_since: date | None = None


@query(Permission.CHANGE_GROUP)
def read(work: UserUnitOfWork) -> GroupSettings:
    return _settings(work.session, sig_rows.get(work.session, work.sig.id))


@query(Permission.CHANGE_GROUP)
def find_conflict(
    work: UserUnitOfWork,
    *,
    version: int,
    values: SettingsValues,
    fields: Collection[str],
) -> Sig | None:
    """Return the stored group if someone else has saved it since ``version``.

    Input that matches what is stored is a repeated submission, not a conflict.
    """
    stored = sig_rows.get(work.session, work.sig.id)
    is_new = group_settings.apply_settings(values, fields, to=stored) != stored
    return stored if is_new and stored.version != version else None


@command(Permission.CHANGE_GROUP)
def save(
    work: UserUnitOfWork,
    *,
    version: int,
    values: SettingsValues,
    fields: Collection[str],
) -> GroupSettings:
    """Save the named fields, leaving the other settings unchanged."""
    session = work.session
    lock_globally(session)  # the name must stay unique
    before = sig_rows.lock(session, work.sig.id)
    updated = group_settings.apply_settings(values, fields, to=before)
    if updated == before:
        return _settings(session, before)
    if updated.name != before.name:
        require_new_name(session, str(before.team_id), updated)
    if updated.chairs_channel_id != before.chairs_channel_id:
        require_chairs_channel(session, updated)
    return _settings(session, _store(work, before, replace(updated, version=version)))


def change_objectives(work: UnitOfWork, text: str) -> None:
    """Save the group's objectives; without a caller, as the secretariat would."""
    if isinstance(work, UserUnitOfWork):
        work.require(Permission.CHANGE_GROUP)
    before = sig_rows.lock(work.session, work.sig.id)
    _store(work, before, replace(before, objectives=text))


def _store(work: UnitOfWork, before: Sig, updated: Sig) -> Sig:
    session = work.session
    if before.objectives not in {"", updated.objectives}:
        sig_rows.archive_objectives(session, before)
    after = sig_rows.save(session, updated)
    if after.objectives != before.objectives:
        save_objectives(work, after)
    if (after.licence, after.language) != (before.licence, before.language):
        sig_rows.apply_to_paper(session, after)
    work.audit("changed_settings", "sig", after.id)
    return after


def _settings(session: Session, sig: Sig) -> GroupSettings:
    revisions = sig_rows.objectives(session, sig.id)
    is_known = bool(revisions) and revisions[-1].text == sig.objectives
    return GroupSettings(
        sig=sig, objectives_since=revisions[-1].set_on if is_known else None
    )
