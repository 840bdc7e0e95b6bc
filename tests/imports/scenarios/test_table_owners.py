"""Resolving owner names in imported action tables."""

import csv
import io

import pytest

from bot.domain.common.permissions import Role
from storage.actions import records as actions
from storage.group import sigs
from templates.actions.files import COLUMNS

from support.groups import TEAM, assign_role

CHANNEL = "CSIG"
NAMES = {"UMEMBER": "Anna Tamm", "UOTHER": "Piet Sousa", "UNEW": "Anna Kairys"}


@pytest.fixture
def send(slack, convenor):
    """Return a function that uploads a table as the chair and returns its preview."""
    for (user, name), country in zip(NAMES.items(), ("EE", "PT", "LT"), strict=True):
        slack.workspace.users[user].real_name = name
        assign_role(convenor.deps.db, CHANNEL, user, Role.MEMBER, country)
    chair = slack.person("UCHAIR")

    def upload(columns, rows, answer):
        text = io.StringIO()
        table = csv.DictWriter(text, columns)
        table.writeheader()
        table.writerows(rows)
        channel = slack.workspace.direct_channel(chair.id).id
        chair.upload(channel, "actions.csv", text.getvalue().encode())
        return slack.wait_until(
            lambda: [m for m in chair.direct_messages() if answer in str(m.blocks)]
        )[-1]

    return upload


def owners(convenor):
    with convenor.deps.db.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        return [action.owner for action in actions.all_actions(session, sig.id)]


@pytest.mark.extended
@pytest.mark.parametrize(
    ("columns", "title"), [(("Task", "Owner", "Due"), "Task"), (COLUMNS, "What")]
)
def test_first_name_and_all_are_resolved(slack, convenor, send, columns, title):
    rows = [
        {title: "Book the room", "Owner": "Piet"},
        {title: "Fill in the survey", "Owner": "All"},
    ]
    preview = send(columns, rows, "Fill in the survey")
    (save,) = (
        element["text"]["text"]
        for block in preview.blocks
        for element in block.get("elements", ())
        if element.get("style") == "primary"
    )

    slack.person("UCHAIR").press(preview, save)

    slack.wait_until(lambda: len(owners(convenor)) == 4)
    piet, *clusters = owners(convenor)
    assert (piet, len(set(clusters))) == (f"{TEAM}.UOTHER", 3)


@pytest.mark.extended
def test_ambiguous_name_is_reported(convenor, send):
    rows = [{"What": "Book the room", "Owner": "Anna"}]

    send(COLUMNS, rows, "could be Anna Tamm or Anna Kairys")

    assert owners(convenor) == []
