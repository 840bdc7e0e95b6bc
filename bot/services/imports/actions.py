"""Validate and apply changes to action items from an uploaded spreadsheet."""

from collections.abc import Mapping
from functools import partial
from typing import Any

from bot.domain.actions import ALL_CLUSTERS, ActionItem
from bot.domain.actions.drafts import ActionDraft
from bot.domain.actions.rules import apply_changes, verb_of
from bot.domain.common.clock import Clock
from bot.domain.common.files.reimport import RecordChange
from bot.domain.common.permissions import Permission
from bot.domain.group.owners import OwnerKeys
from bot.services.actions import commands as action_commands
from bot.services.actions import common as action_common
from bot.services.actions.creation import record
from bot.services.group import owners
from bot.services.group.callers import require_permission
from bot.services.group.members import Caller
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from storage.common.database import Database

_DRAFT_FIELDS = ("title", "detail", "due_on")


@query(Permission.READ_ACTIONS)
def owner_names(work: UserUnitOfWork) -> Mapping[str, str]:
    """Map the keys of possible owners to their exported names."""
    return work.directory().labels


@query(Permission.READ_ACTIONS)
def owner_keys(work: UserUnitOfWork, *, names: SlackNames) -> OwnerKeys:
    """Return a resolver for owner names typed into a spreadsheet."""
    return OwnerKeys(
        owners.index_of(work, names),
        work.directory().people,
        may_list=work.may(Permission.READ_MEMBERS),
    )


def check_change(
    db: Database, clock: Clock, caller: Caller, *, change: RecordChange
) -> None:
    """Check that the caller may save this change and that it is valid."""
    if change.record is None:
        require_permission(clock, caller, Permission.RECORD_ACTION)
    else:
        number = change.record.number
        values = change.values
        _check(db, clock, caller, number=number, values=values)


@query(Permission.WORK_ACTION)
def _check(work: UserUnitOfWork, *, number: int, values: Mapping[str, Any]) -> None:
    apply_changes(
        action_common.get_editable(work, number).action, values, today=work.today
    )


def apply_change(
    db: Database, clock: Clock, caller: Caller, *, change: RecordChange
) -> str:
    """Save a change or create a new action, idempotently, and return its reference."""
    values = dict(change.values)
    item = change.record
    if item is None:
        fields = {name: values.pop(name) for name in _DRAFT_FIELDS if values.get(name)}
        if values.get("owner") == ALL_CLUSTERS:
            fields["cluster"] = values.pop("owner")
        source = f"table:{caller.person.id}:{change.digest}"
        draft = ActionDraft(**fields)
        # In one step: a member may record an action for others, but not change it.
        new = record(db, clock, caller, draft=draft, source=source, values=values)
        item = new.view.action
    elif values:
        _update(db, clock, caller, item=item, values=values)
    return str(item.ref)


@command(Permission.WORK_ACTION)
def _update(
    work: UserUnitOfWork, *, item: ActionItem, values: Mapping[str, Any]
) -> None:
    transform = partial(
        apply_changes, values=values, today=work.today, by=work.caller.person.id
    )
    verb = verb_of(values, before=item.status)
    action_commands.apply_change(
        work, item.number, transform, verb, version=item.version, notify=True
    )
