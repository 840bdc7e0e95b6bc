"""The settings of a group: reading and changing them."""

from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import date
from zoneinfo import ZoneInfo

from sqlmodel import Session

from bot.domain import setup
from bot.domain.permissions import Permission
from bot.domain.setup import Typed
from bot.domain.sigs import Sig
from bot.services.sigs.founding import (
    keep_objectives,
    require_chairs_channel,
    require_new_name,
)
from bot.services.work import Asked, reads, saves
from storage import sigs as rows
from storage import whitepaper as paper_rows
from storage.database import alone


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
    if wanted.objectives != before.objectives:
        _keep_imported(session, before)
    after = rows.save(session, replace(wanted, version=version))
    if after.objectives != before.objectives:
        keep_objectives(work, after)
    if (after.licence, after.language) != (before.licence, before.language):
        _carry_into_paper(session, after)
    work.log("changed_settings", "sig", after.id)
    return _settings(session, after)


def _keep_imported(session: Session, before: Sig) -> None:
    """Keep a text that came in without a history, before it is replaced."""
    known = rows.objectives(session, before.id)
    if not before.objectives or (known and known[-1].text == before.objectives):
        return
    saved = rows.last_saved(session, before.id)
    set_on = saved.astimezone(ZoneInfo(before.zone)).date()
    rows.add_objectives(
        session, before.id, before.objectives, set_on=set_on, author_id=None
    )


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
