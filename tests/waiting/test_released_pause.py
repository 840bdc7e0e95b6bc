"""The released functions for pausing a digest act only on members of the group."""

import pytest

from bot.compat.adapters import waiting

from support.databases import stored
from support.meetings.monthly_minutes import MonthlyGroup

pytestmark = pytest.mark.extended


def test_pause_and_resume_for_another_group_change_nothing(database):
    own = MonthlyGroup(database).group.sig.id
    (person,) = stored.column(database, "person.id", user_id="UOTHER")

    with database.begin() as session:
        waiting.pause(session, own + 1, person, until=None)
        assert waiting.pauses(session, own) == {}

        waiting.pause(session, own, person, until=None)
        waiting.resume(session, own + 1, person)
        assert waiting.pauses(session, own) == {person: None}
