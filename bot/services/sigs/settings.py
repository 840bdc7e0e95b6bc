"""The settings of a group: the operator's, and those that its leaders change."""

import logging
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import date

from sqlmodel import Session

from bot.domain import setup
from bot.domain.errors import NotFoundError
from bot.domain.permissions import Permission, Role
from bot.domain.setup import Typed
from bot.domain.sigs import Sig
from bot.services.members import Account
from bot.services.sigs.founding import (
    give_themes,
    keep_objectives,
    make_chair,
    require_chairs_channel,
    require_new_name,
)
from bot.services.work import Asked, reads, saves
from storage import members as member_rows
from storage import sigs as rows
from storage import whitepaper as paper_rows
from storage.database import Database, alone

logger = logging.getLogger(__name__)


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
    """Make sure that the channel is home of a group and that it has its chairs.

    A group that was imported and has no channel yet moves in; so does the only group
    that has its channel from the settings when these name another one. Running it
    again changes nothing: a group that moved on in Slack stays there, a chair who was
    removed from the settings stays chair, and one who gave the chair to somebody else
    in Slack does not get it back, unless nobody has it.
    """
    new = Sig(
        name=name,
        zone=zone,
        team_id=team_id,
        channel_id=channel_id,
        is_shared=is_shared,
    )
    with db.begin() as session:
        alone(session)  # two processes may start at once
        sig = (
            rows.by_channel(session, team_id, channel_id)
            or rows.by_configured_channel(session, team_id, channel_id)
            or _move_in(session, new)
        )
        rows.note_configured(session, sig.id, channel_id)
        has_chair = member_rows.members_with(session, sig.id, (Role.CHAIR,))
        for account in (Account(team_id=team_id, user_id=each) for each in chairs):
            # Of those who are known the group itself has decided.
            if not (has_chair and account.find(session)):
                make_chair(session, sig, account)
    return sig


def _move_in(session: Session, new: Sig) -> Sig:
    """Give the channel the group that waits for one, the only one, or a new one."""
    team_id, channel_id = str(new.team_id), str(new.channel_id)
    here = rows.configured(session, team_id)
    waiting = rows.without_channel(session)
    if waiting is None and len(here) == 1:
        waiting = here[0]
        logger.warning(
            "CONVENOR_CHANNEL changed: group %s moves from channel %s to %s.",
            waiting.id,
            waiting.channel_id,
            channel_id,
        )
    sig = waiting or rows.add(session, new)
    give_themes(session, sig)
    return rows.bind(
        session, sig.id, team_id=team_id, channel_id=channel_id, is_shared=new.is_shared
    )


def only(db: Database, sig_id: int | None = None) -> Sig:
    """Return the group with this id, or the only one there is.

    Raises:
        NotFoundError: there is none, or there are several and none was named.
    """
    with db.read() as session:
        if sig := rows.chosen(session, sig_id):
            return sig
    raise NotFoundError("There is no group yet. Run: convenor import FILE.json")


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """What is decided about a group; since when its objectives hold, where known."""

    sig: Sig
    objectives_since: date | None = None


@reads(Permission.CHANGE_GROUP)
def read(work: Asked) -> Settings:
    """Return the settings."""
    return _settings(work.session, rows.get(work.session, work.sig.id))


@reads(Permission.CHANGE_GROUP)
def conflict(
    work: Asked, *, version: int, typed: Typed, fields: Collection[str]
) -> Sig | None:
    """Return the group as somebody else saved it since a form was opened, if so.

    What is saved already, as typed, is no conflict: the form was sent twice.
    """
    now = rows.get(work.session, work.sig.id)
    is_new = setup.applied(typed, fields, to=now) != now
    return now if is_new and now.version != version else None


@saves(Permission.CHANGE_GROUP)
def save(
    work: Asked, *, version: int, typed: Typed, fields: Collection[str]
) -> Settings:
    """Store what was typed into these fields; the other settings stay."""
    session = work.session
    alone(session)  # a name must stay free
    before = rows.lock(session, work.sig.id)
    wanted = setup.applied(typed, fields, to=before)
    if wanted == before:
        return _settings(session, before)
    if wanted.name != before.name:
        require_new_name(session, str(before.team_id), wanted)
    if wanted.chairs_channel_id != before.chairs_channel_id:
        require_chairs_channel(session, wanted)
    if before.objectives not in {"", wanted.objectives}:
        rows.keep_objectives(session, before)
    after = rows.save(session, replace(wanted, version=version))
    if after.objectives != before.objectives:
        keep_objectives(work, after)
    if (after.licence, after.language) != (before.licence, before.language):
        _carry_into_paper(session, after)
    work.log("changed_settings", "sig", after.id)
    return _settings(session, after)


def _carry_into_paper(session: Session, sig: Sig) -> None:
    paper = paper_rows.paper(session, sig.id)
    if paper is not None:
        changed = replace(
            paper, licence=sig.licence, language=sig.language, sections=()
        )
        paper_rows.update_paper(session, sig.id, changed)


def _settings(session: Session, sig: Sig) -> Settings:
    known = rows.objectives(session, sig.id)
    is_known = bool(known) and known[-1].text == sig.objectives
    return Settings(sig=sig, objectives_since=known[-1].set_on if is_known else None)
