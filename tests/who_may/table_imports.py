"""Access rules for importing spreadsheets."""

from bot.domain.common.files.reimport import RecordChange
from bot.domain.common.permissions import Permission
from bot.domain.imports.spreadsheets.columns import TableKind
from bot.domain.imports.spreadsheets.plans import ImportPlan, PlannedRow, PlannedTable
from bot.domain.practices import PracticeContent
from storage.actions import records as actions

from support.exchange.sample_tables import tables_of
from who_may.rules import Case, OwnData, Table, given, requires


def import_case(permission, kind, practice=None, **values):
    def planned(_scene, _caller):
        row = PlannedRow(
            number=2, key="row", summary="", values=values, practice=practice
        )
        planned_table = PlannedTable(
            kind=kind, is_guess=False, sheet="", columns=(), left=(), rows=(row,)
        )
        return {"plan": ImportPlan(tables=(planned_table,))}

    return requires(permission, arguments=planned)


def row_args(scene, _caller):
    """Return a spreadsheet row for an unassigned action item."""
    with scene.database.read() as session:
        action = actions.find(session, scene.sig.id, scene.ids.action_open)
    return {
        "change": RecordChange(
            title="A", values={"note": "New"}, cells={}, record=action
        )
    }


RULES: Table = {
    "imports.actions.owner_names": (requires(Permission.READ_ACTIONS),),
    "imports.actions.owner_keys": (
        requires(Permission.READ_ACTIONS, arguments=given(names={})),
    ),
    "imports.actions.check_change": (
        requires(Permission.MANAGE_ACTIONS, arguments=row_args),
    ),
    "imports.actions.apply_change": (
        requires(Permission.MANAGE_ACTIONS, arguments=row_args),
    ),
    "imports.table_plans.plan_tables": (
        Case(
            OwnData(
                reason="it saves nothing, and refuses each row that they may not save"
            ),
            given(
                tables=tables_of(b"Task;Due\nWrite;15.3.2027"),
                questions=(),
                defaults={},
            ),
        ),
    ),
    "imports.spreadsheets.apply_plan": (
        import_case(
            Permission.SUBMIT_PRACTICE,
            TableKind.PRACTICES,
            PracticeContent(title="Ward"),
            cluster_id=None,
        ),
        import_case(Permission.RECORD_ACTION, TableKind.ACTIONS, title="Write"),
        import_case(
            Permission.MANAGE_CLUSTERS,
            TableKind.MEMBERS,
            name="Island Health",
            cluster={"name": "Island Health", "country": "MT"},
        ),
        import_case(
            Permission.SCHEDULE_MEETINGS,
            TableKind.DATES,
            title="Call",
            day="2027-03-15",
            time="10:00",
            zone="UTC",
            duration="60",
        ),
    ),
}
