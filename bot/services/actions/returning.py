"""Validate and apply changes to action items from an uploaded spreadsheet."""

from collections.abc import Mapping
from functools import partial
from typing import Any

from bot.domain.actions import ALL_CLUSTERS, ActionItem
from bot.domain.actions.drafts import Draft
from bot.domain.actions.states import changed, verb_of
from bot.domain.clock import Clock
from bot.domain.owners import OwnerKeys
from bot.domain.permissions import Permission
from bot.domain.returned import Change
from bot.services import owners
from bot.services.actions import common, working
from bot.services.actions.recording import record
from bot.services.callers import require_permission
from bot.services.members import Caller
from bot.services.owners import SlackNames
from bot.services.work import Asked, reads, saves
from storage.database import Database

_DRAFTED = ("title", "detail", "due_on")


@reads(Permission.READ_ACTIONS)
def parties(work: Asked) -> Mapping[str, str]:
    """Map the keys of possible owners to their exported names."""
    return work.directory().names


@reads(Permission.READ_ACTIONS)
def owner_keys(work: Asked, *, names: SlackNames) -> OwnerKeys:
    """Return a resolver for owner names typed into a spreadsheet."""
    return OwnerKeys(owners.index_of(work, names), work.directory().people)


def check(db: Database, clock: Clock, caller: Caller, *, change: Change) -> None:
    """Check that the caller may save this change and that it is valid."""
    if change.record is None:
        require_permission(clock, caller, Permission.RECORD_ACTION)
    else:
        number, values = change.record.number, change.values
        _check(db, clock, caller, number=number, values=values)


@reads(Permission.WORK_ACTION)
def _check(work: Asked, *, number: int, values: Mapping[str, Any]) -> None:
    changed(common.workable(work, number).action, values, today=work.today)


def take(db: Database, clock: Clock, caller: Caller, *, change: Change) -> str:
    """Save a change or create a new action, idempotently, and return its reference."""
    values, item = dict(change.values), change.record
    if item is None:
        fields = {name: values.pop(name) for name in _DRAFTED if values.get(name)}
        if values.get("owner") == ALL_CLUSTERS:
            fields["cluster"] = values.pop("owner")
        source = f"table:{caller.person.id}:{change.digest}"
        new = record(db, clock, caller, draft=Draft(**fields), source=source)
        item = new.shown.action
        values = values if new.is_new else {}
    if values:
        _take(db, clock, caller, item=item, values=values)
    return str(item.ref)


@saves(Permission.WORK_ACTION)
def _take(work: Asked, *, item: ActionItem, values: Mapping[str, Any]) -> None:
    then = partial(changed, values=values, today=work.today, by=work.caller.person.id)
    verb = verb_of(values)
    working.changed(work, item.number, then, verb, version=item.version, is_told=True)
