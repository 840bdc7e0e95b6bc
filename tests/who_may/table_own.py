"""Access rules for images, spreadsheets, email and the caller's own data."""

from bot.domain.common.permissions import Permission
from bot.domain.imports.spreadsheets.columns import TableKind
from bot.domain.imports.spreadsheets.plans import ImportPlan, PlannedRow, PlannedTable
from bot.domain.practices import PracticeContent

from support.sample_tables import tables_of
from who_may.asking import Case, Everybody, Table, Theirs, asks
from who_may.scene import a_text

MANAGE, DRAFT = Permission.MANAGE_MEMBERS, Permission.DRAFT_WHITEPAPER
RIGHT = Everybody(reason="their own data is theirs after their last day too")
ADDRESS = Theirs(reason="their own address")


def given(**arguments):
    return lambda _scene, _caller: arguments


def own_or_other(shared=""):
    return (
        Case(RIGHT, lambda _, caller: {"person_id": caller.person.id}, shared),
        asks(
            MANAGE,
            arguments=lambda scene, _: {"person_id": scene.ids.someone},
            shared=shared,
        ),
    )


def picture(**extra):
    return (
        asks(DRAFT, arguments=given(number=0, **extra)),
        asks(Permission.ACCEPT_PRACTICE, arguments=given(number=1, **extra)),
    )


def table(permission, kind, practice=None, **values):
    def planned(_scene, _caller):
        row = PlannedRow(
            number=2, key="row", summary="", values=values, practice=practice
        )
        planned_table = PlannedTable(
            kind=kind, is_guess=False, sheet="", columns=(), left=(), rows=(row,)
        )
        return {"plan": ImportPlan(tables=(planned_table,))}

    return asks(permission, arguments=planned)


def for_cluster(scene, _):
    return {"cluster_id": scene.ids.other, "nonce": "row", "content": a_text(scene)}


OWN: Table = {
    "practices.images.current": picture(),
    "practices.images.save": picture(alt="A ward", content=b"picture"),
    "practices.images.remove": picture(),
    "email.outlook.begin_page": (asks(Permission.CHANGE_GROUP),),
    "email.outlook.own_page": (asks(Permission.CHANGE_GROUP),),
    "group.setup.channels.free_channel": (
        Case(Theirs(reason="the channel that they are in")),
    ),
    "imports.table_plans.plan": (
        Case(
            Theirs(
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
        table(
            Permission.SUBMIT_PRACTICE,
            TableKind.PRACTICES,
            PracticeContent(title="Ward"),
            cluster_id=None,
        ),
        table(Permission.RECORD_ACTION, TableKind.ACTIONS, title="Write"),
        table(
            Permission.MANAGE_CLUSTERS,
            TableKind.MEMBERS,
            name="Island Health",
            cluster={"name": "Island Health", "country": "MT"},
        ),
        table(
            Permission.SCHEDULE_MEETINGS,
            TableKind.DATES,
            title="Call",
            day="2027-03-15",
            time="10:00",
            zone="UTC",
            duration="60",
        ),
    ),
    "practices.imports.collect_for": (
        asks(Permission.ACCEPT_PRACTICE, arguments=for_cluster),
    ),
    "email.subscriptions.subscriptions": (Case(RIGHT),),
    "email.subscriptions.subscribe": (Case(ADDRESS, given(address="own@example.org")),),
    "email.subscriptions.agree": (Case(ADDRESS),),
    "email.subscriptions.renew": (Case(RIGHT),),
    "email.subscriptions.stop": own_or_other(
        "who has no address in this group has none to stop"
    ),
    "email.subscriptions.invite": (
        asks(
            MANAGE,
            arguments=given(
                typed={"name": "Office", "cluster": "home", "email": "o@example.org"}
            ),
        ),
    ),
    "overview.privacy.copy": (Case(RIGHT),),
    "overview.privacy.send_link": (Case(RIGHT),),
    "overview.privacy.choices": (Case(RIGHT),),
    "overview.privacy.choose": (Case(RIGHT, given(name="Office", said={})),),
    "overview.privacy.set_reminders": (Case(RIGHT, given(enabled=True)),),
    "overview.privacy.people": (asks(MANAGE),),
    "overview.privacy.preview": own_or_other(),
    "overview.privacy.erase": own_or_other(),
}
