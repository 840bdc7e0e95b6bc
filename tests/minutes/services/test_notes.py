"""What saving notes does to the actions that are already stored."""

import pytest

from bot.domain.actions import ActionStatus
from bot.services.minutes.notes import commands, drafts
from storage.actions import records as action_rows

from support.live_meeting import make_meeting_group

FAIR = "## Fair\nACTION: Get two written quotes from local firms\n"


@pytest.fixture
def group(database):
    group = make_meeting_group(database)
    group.start()
    group.end()
    save(group, FAIR)
    return group


def save(group, text, ticks=None):
    draft = group.do(drafts.parse, "chair", text=text, names={}, held=group.number)
    group.do(drafts.store, "chair", draft=draft)
    group.do(
        commands.save, "chair", token=draft.token, compose=lambda *_: text, ticks=ticks
    )


def statuses(group, database):
    with database.read() as session:
        actions = action_rows.all_actions(session, group.sig.id)
    return [action.status for action in actions if "quotes" in action.title]


def test_action_is_added_although_its_stored_twin_is_unticked(group, database):
    save(group, FAIR + FAIR.replace("Fair", "Website"), ticks={0: False})

    assert statuses(group, database) == [ActionStatus.OPEN] * 2


def test_action_reported_as_cancelled_is_cancelled(group, database):
    save(group, f"{FAIR}  - No longer needed")

    assert statuses(group, database) == [ActionStatus.CANCELLED]
