"""Access rules for images, spreadsheets, email and the caller's own data."""

from bot.domain.common.permissions import Permission
from bot.domain.imports.spreadsheets.columns import TableKind
from bot.domain.imports.spreadsheets.plans import ImportPlan, PlannedRow, PlannedTable
from bot.domain.practices import PracticeContent

from support.sample_tables import tables_of
from who_may.rules import Case, OwnData, Table, Unrestricted, requires
from who_may.scene import make_content

MANAGE, DRAFT = Permission.MANAGE_MEMBERS, Permission.DRAFT_WHITEPAPER
DATA_RIGHTS = Unrestricted(reason="their own data is theirs after their last day too")
ADDRESS = OwnData(reason="their own address")


def given(**arguments):
    return lambda _scene, _caller: arguments


def own_or_other(shared=""):
    return (
        Case(DATA_RIGHTS, lambda _, caller: {"person_id": caller.person.id}, shared),
        requires(
            MANAGE,
            arguments=lambda scene, _: {"person_id": scene.ids.someone},
            shared=shared,
        ),
    )


def image_cases(**extra):
    return (
        requires(DRAFT, arguments=given(number=0, **extra)),
        requires(Permission.ACCEPT_PRACTICE, arguments=given(number=1, **extra)),
    )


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


def for_cluster(scene, _):
    return {
        "cluster_id": scene.ids.other,
        "nonce": "row",
        "content": make_content(scene),
    }


OWN: Table = {
    "practices.images.get_image": image_cases(),
    "practices.images.save": image_cases(alt="A ward", content=b"picture"),
    "practices.images.remove": image_cases(),
    "email.outlook.reserve_page": (requires(Permission.CHANGE_GROUP),),
    "email.outlook.get_page": (requires(Permission.CHANGE_GROUP),),
    "group.setup.channels.free_channel": (
        Case(OwnData(reason="the channel that they are in")),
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
    "practices.imports.save_draft_for_cluster": (
        requires(Permission.ACCEPT_PRACTICE, arguments=for_cluster),
    ),
    "email.subscriptions.list_subscriptions": (Case(DATA_RIGHTS),),
    "email.subscriptions.subscribe": (Case(ADDRESS, given(address="own@example.org")),),
    "email.subscriptions.confirm": (Case(ADDRESS),),
    "email.subscriptions.renew_links": (Case(DATA_RIGHTS),),
    "email.subscriptions.unsubscribe": own_or_other(
        "who has no address in this group has none to stop"
    ),
    "email.subscriptions.invite": (
        requires(
            MANAGE,
            arguments=given(
                typed={"name": "Office", "cluster": "home", "email": "o@example.org"}
            ),
        ),
    ),
    "overview.privacy.copy": (Case(DATA_RIGHTS),),
    "overview.privacy.send_link": (Case(DATA_RIGHTS),),
    "overview.privacy.choices": (Case(DATA_RIGHTS),),
    "overview.privacy.choose": (Case(DATA_RIGHTS, given(name="Office", said={})),),
    "overview.privacy.set_reminders": (Case(DATA_RIGHTS, given(enabled=True)),),
    "overview.privacy.people": (requires(MANAGE),),
    "overview.privacy.preview": own_or_other(),
    "overview.privacy.erase": own_or_other(),
}
