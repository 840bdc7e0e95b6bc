"""Access rules for action items."""

from datetime import timedelta

from bot.domain.actions.drafts import ActionDraft, SourceMessage
from bot.domain.actions.lists import ActionFilter
from bot.domain.common.permissions import Permission
from bot.domain.common.references import RecordKind
from bot.domain.common.reimport import RecordChange
from storage import actions

from support.factories import NOW
from who_may.rules import Case, OwnData, Table, requires
from who_may.scene import TODAY

READ, WORK = Permission.READ_ACTIONS, Permission.WORK_ACTION
MANAGE, RECORD = Permission.MANAGE_ACTIONS, Permission.RECORD_ACTION

ACT = Permission.RECORD_ACTION


def by_number(name="action_open", **extra):
    """Return arguments that identify one of the scene's action items."""
    return lambda scene, _: {"number": getattr(scene.ids, name)} | extra


def unassigned(name="action_open", **extra):
    """Return the cases for an operation on an unassigned action item."""
    return (requires(MANAGE, arguments=by_number(name, **extra)),)


def message_args(_scene, _caller):
    message = SourceMessage(line="Go on", text="Go on", written_at=NOW)
    return {"said": message, "source": "new"}


def row_args(scene, _caller):
    """Return a spreadsheet row for an unassigned action item."""
    with scene.database.read() as session:
        action = actions.find(session, scene.sig.id, scene.ids.action_open)
    return {
        "change": RecordChange(
            title="A", values={"note": "New"}, cells={}, record=action
        )
    }


ACTIONS: Table = {
    "actions.commands.complete": unassigned(),
    "actions.commands.start": (
        *unassigned(),
        Case(
            OwnData(reason="an action item of their own", permissions=(WORK,)),
            lambda scene, caller: {"number": scene.own_id("action", caller)},
        ),
    ),
    "actions.commands.reopen": unassigned("action_done"),
    "actions.commands.block": unassigned(reason="No figures"),
    "actions.commands.unblock": unassigned("action_blocked"),
    "actions.commands.cancel": unassigned(reason="No figures"),
    "actions.commands.add_evidence": unassigned("action_done", evidence="See there"),
    "actions.commands.snooze": unassigned(until=TODAY + timedelta(days=3)),
    "actions.commands.set_due_date": unassigned(due_on=TODAY + timedelta(days=3)),
    "actions.commands.assign_form": unassigned(),
    "actions.commands.assign": (
        requires(
            MANAGE,
            arguments=lambda scene, _: {
                "number": scene.ids.action_open,
                "user_id": scene.account("member"),
            },
        ),
    ),
    "actions.commands.assign_to_self": (requires(RECORD, arguments=by_number()),),
    "actions.commands.link": unassigned(to="M-1"),
    "actions.commands.unlink": unassigned(to="M-1"),
    "actions.commands.relink": unassigned(typed={"meeting": "M-1"}),
    "actions.queries.list_actions": (
        requires(READ, arguments=lambda _scene, _caller: {"chosen": ActionFilter()}),
    ),
    "actions.queries.export": (requires(READ),),
    "actions.queries.show": (
        requires(
            Permission.READ_GROUP,
            arguments=lambda scene, _: {"named": scene.ids.action_open},
        ),
    ),
    "actions.queries.related_to": (
        requires(
            READ,
            arguments=lambda _scene, _caller: {"kind": RecordKind.MEETING, "number": 1},
        ),
    ),
    "actions.queries.related_to_section": (
        requires(READ, arguments=lambda _scene, _caller: {"key": "introduction"}),
    ),
    "actions.queries.editable": unassigned(),
    "imports.actions.owner_names": (requires(READ),),
    "imports.actions.owner_keys": (
        requires(READ, arguments=lambda _scene, _caller: {"names": {}}),
    ),
    "imports.actions.check_change": (requires(MANAGE, arguments=row_args),),
    "imports.actions.apply_change": (requires(MANAGE, arguments=row_args),),
    "actions.creation.draft_from_message": (requires(RECORD, arguments=message_args),),
}


def draft_args(_scene, _caller):
    return {"draft": ActionDraft(title="Go on")}


RECORDING: Table = {
    "actions.creation.form_options": (requires(ACT, arguments=draft_args),),
    "actions.creation.record": (
        requires(
            ACT, arguments=lambda scene, w: draft_args(scene, w) | {"source": "new"}
        ),
    ),
    "actions.creation.interpret": (
        requires(
            ACT, arguments=lambda _scene, _caller: {"typed": "go on by 3 December"}
        ),
    ),
}
