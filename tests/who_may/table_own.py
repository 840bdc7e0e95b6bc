"""What the use cases ask that are about pictures, tables, e-mail and one's own data."""

from kept_tables import tables_of
from who_may.asking import Case, Everybody, Table, Theirs, asks
from who_may.scene import a_text

from bot.domain.permissions import Permission
from bot.domain.practices import PracticeContent
from bot.domain.spreadsheets.columns import Kind
from bot.domain.spreadsheets.plans import Plan, PlannedRow, PlannedTable

MANAGE, DRAFT = Permission.MANAGE_MEMBERS, Permission.DRAFT_WHITEPAPER
RIGHT = Everybody(words="their own data is theirs after their last day too")
ADDRESS = Theirs(words="their own address")


def given(**arguments):
    return lambda _s, _w: arguments


def own_or_other(shared=""):
    return (
        Case(RIGHT, lambda _, who: {"person_id": who.person.id}, shared),
        asks(
            MANAGE, arguments=lambda s, _: {"person_id": s.ids.someone}, shared=shared
        ),
    )


def picture(**more):
    return (
        asks(DRAFT, arguments=given(number=0, **more)),
        asks(Permission.ACCEPT_PRACTICE, arguments=given(number=1, **more)),
    )


def table(permission, kind, practice=None, **values):
    def planned(_scene, _who):
        row = PlannedRow(
            number=2, key="row", summary="", values=values, practice=practice
        )
        one = PlannedTable(
            kind=kind, is_guess=False, sheet="", columns=(), left=(), rows=(row,)
        )
        return {"plan": Plan(tables=(one,))}

    return asks(permission, arguments=planned)


def for_cluster(scene, _):
    return {"cluster_id": scene.ids.other, "nonce": "row", "content": a_text(scene)}


OWN: Table = {
    "pictures.present": picture(),
    "pictures.keep": picture(alt="A ward", content=b"picture"),
    "pictures.remove": picture(),
    "outlook.begin_page": (asks(Permission.CHANGE_GROUP),),
    "outlook.own_page": (asks(Permission.CHANGE_GROUP),),
    "outlook.free_channel": (Case(Theirs(words="the channel that they are in")),),
    "table_plans.plan": (
        Case(
            Theirs(
                words="it saves nothing, and refuses each row that they may not save"
            ),
            given(
                tables=tables_of(b"Task;Due\nWrite;15.3.2027"),
                questions=(),
                defaults={},
            ),
        ),
    ),
    "spreadsheets.take": (
        table(
            Permission.SUBMIT_PRACTICE,
            Kind.PRACTICES,
            PracticeContent(title="Ward"),
            cluster_id=None,
        ),
        table(Permission.RECORD_ACTION, Kind.ACTIONS, title="Write"),
        table(
            Permission.MANAGE_CLUSTERS,
            Kind.MEMBERS,
            name="Island Health",
            cluster={"name": "Island Health", "country": "MT"},
        ),
        table(
            Permission.SCHEDULE_MEETINGS,
            Kind.DATES,
            title="Call",
            day="2027-03-15",
            time="10:00",
            zone="UTC",
            duration="60",
        ),
    ),
    "practices.collecting.collect_for": (
        asks(Permission.ACCEPT_PRACTICE, arguments=for_cluster),
    ),
    "mailboxes.shown": (Case(RIGHT),),
    "mailboxes.ask_for": (Case(ADDRESS, given(address="own@example.org")),),
    "mailboxes.agree": (Case(ADDRESS),),
    "mailboxes.renew": (Case(RIGHT),),
    "mailboxes.stop": own_or_other("who has no address in this group has none to stop"),
    "mailboxes.invite": (
        asks(
            MANAGE,
            arguments=given(
                typed={"name": "Office", "cluster": "home", "email": "o@example.org"}
            ),
        ),
    ),
    "privacy.copy": (Case(RIGHT),),
    "privacy.send_link": (Case(RIGHT),),
    "privacy.choices": (Case(RIGHT),),
    "privacy.choose": (Case(RIGHT, given(name="Office", said={})),),
    "privacy.set_reminders": (Case(RIGHT, given(enabled=True)),),
    "privacy.people": (asks(MANAGE),),
    "privacy.preview": own_or_other(),
    "privacy.erase": own_or_other(),
}
