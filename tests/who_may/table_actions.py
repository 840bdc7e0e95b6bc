"""Access rules for action items."""

from datetime import timedelta

from bot.domain.actions.drafts import SourceMessage
from bot.domain.actions.lists import ActionFilter
from bot.domain.common.permissions import Permission
from bot.domain.common.references import RecordKind
from bot.domain.common.reimport import RecordChange
from storage import actions

from support.factories import NOW
from who_may.asking import Case, Table, Theirs, asks
from who_may.scene import TODAY

READ, WORK = Permission.READ_ACTIONS, Permission.WORK_ACTION
MANAGE, RECORD = Permission.MANAGE_ACTIONS, Permission.RECORD_ACTION


def numbered(name="action_open", **extra):
    """Return arguments that identify one of the scene's action items."""
    return lambda scene, _: {"number": getattr(scene.ids, name)} | extra


def nobodys(name="action_open", **extra):
    """Return the cases for an operation on an unassigned action item."""
    return (asks(MANAGE, arguments=numbered(name, **extra)),)


def a_message(_scene, _caller):
    message = SourceMessage(line="Go on", text="Go on", written_at=NOW)
    return {"said": message, "source": "new"}


def returned(scene, _caller):
    """Return a spreadsheet row for an unassigned action item."""
    with scene.database.read() as session:
        action = actions.find(session, scene.sig.id, scene.ids.action_open)
    return {
        "change": RecordChange(
            title="A", values={"note": "New"}, cells={}, record=action
        )
    }


ACTIONS: Table = {
    "actions.commands.done": nobodys(),
    "actions.commands.start": (
        *nobodys(),
        Case(
            Theirs(reason="an action item of their own", permissions=(WORK,)),
            lambda scene, caller: {"number": scene.own_id("action", caller)},
        ),
    ),
    "actions.commands.reopen": nobodys("action_done"),
    "actions.commands.block": nobodys(reason="No figures"),
    "actions.commands.unblock": nobodys("action_blocked"),
    "actions.commands.cancel": nobodys(reason="No figures"),
    "actions.commands.add_evidence": nobodys("action_done", evidence="See there"),
    "actions.commands.snooze": nobodys(until=TODAY + timedelta(days=3)),
    "actions.commands.set_due_date": nobodys(due_on=TODAY + timedelta(days=3)),
    "actions.assignments.assign_form": nobodys(),
    "actions.assignments.assign": (
        asks(
            MANAGE,
            arguments=lambda scene, _: {
                "number": scene.ids.action_open,
                "user_id": scene.account("member"),
            },
        ),
    ),
    "actions.assignments.assign_to_self": (asks(RECORD, arguments=numbered()),),
    "actions.commands.link": nobodys(to="M-1"),
    "actions.commands.unlink": nobodys(to="M-1"),
    "actions.commands.relink": nobodys(typed={"meeting": "M-1"}),
    "actions.queries.listed": (
        asks(READ, arguments=lambda _scene, _caller: {"chosen": ActionFilter()}),
    ),
    "actions.queries.export": (asks(READ),),
    "actions.queries.show": (
        asks(
            Permission.READ_GROUP,
            arguments=lambda scene, _: {"named": scene.ids.action_open},
        ),
    ),
    "actions.queries.related_to": (
        asks(
            READ,
            arguments=lambda _scene, _caller: {"kind": RecordKind.MEETING, "number": 1},
        ),
    ),
    "actions.queries.related_to_section": (
        asks(READ, arguments=lambda _scene, _caller: {"key": "introduction"}),
    ),
    "actions.queries.editable": nobodys(),
    "imports.actions.parties": (asks(READ),),
    "imports.actions.owner_keys": (
        asks(READ, arguments=lambda _scene, _caller: {"names": {}}),
    ),
    "imports.actions.check": (asks(MANAGE, arguments=returned),),
    "imports.actions.apply_change": (asks(MANAGE, arguments=returned),),
    "actions.creation.draft_from_message": (asks(RECORD, arguments=a_message),),
}
