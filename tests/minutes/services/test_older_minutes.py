"""Minutes from an earlier schema can still be withdrawn."""

from contextlib import closing
from datetime import date

import pytest

from bot.services.actions import commands as actions
from storage import migrate
from storage.common.database import open_database

from support.databases import stored
from support.meetings.monthly_minutes import MonthlyGroup, table

ROOM = "1 | Book a room | | 1 June 2027 | Open"
OPEN = {
    "title": "Book a room",
    "detail": "",
    "owner": None,
    "co_owners": [],
    "due_on": "2027-06-01",
    "status": "open",
}
POSTPONED = OPEN | {"due_on": "2027-08-01"}
READ = {"text": "Book a room", "owners": [], "due": "2027-06-01"}
# As schema 0033 recorded the two meetings' notes.
IMPORTS = [
    {
        "items": [{"kind": "action", "read": READ, "numbers": [1]}],
        "actions": [{"number": 1, "before": None, "after": OPEN}],
        "decisions": [{"number": 1, "before": None, "after": "Buy a van"}],
    },
    {
        "items": [{"kind": "done", "read": READ, "numbers": [1]}],
        "actions": [
            {"number": 1, "before": POSTPONED, "after": POSTPONED | {"status": "done"}}
        ],
    },
]


@pytest.mark.slow
def test_migrated_minutes_can_be_withdrawn(database_url):
    migrate.upgrade(database_url)
    with closing(open_database(database_url)) as database:
        group = MonthlyGroup(database)
        group.save(1, "Decision: Buy a van\n\n" + table(ROOM))
        group.do(actions.set_due_date, number=1, due_on=date(2027, 8, 1))
        group.save(2, table(ROOM.replace("Open", "Done")))
        before = group.actions()
        for number, record in enumerate(IMPORTS, start=1):
            stored.update(database, "minutes", {"notes_import": record}, id=number)

    migrate.downgrade(database_url, "0033")
    migrate.upgrade(database_url)

    with closing(open_database(database_url)) as database:
        group.database = group.group.database = database
        assert group.actions() == before
        group.withdraw(2)
        assert [(a.status, str(a.due_on)) for a in group.actions()] == [
            ("open", "2027-08-01")
        ]
        group.withdraw(1)
        assert (group.statuses(), group.decisions()) == (
            ["cancelled"],
            [(None, "Buy a van")],
        )
