"""A preview of notes outlasts a break, and an owner need not have joined yet."""

from datetime import timedelta

import pytest

from bot.services.group.form_drafts import delete_expired

from life.people import SlackPerson
from life.rules import membership

pytestmark = pytest.mark.extended

NOTES = "Meeting notes, 17 November 2026\nDecision: Buy a van\n"
SAVE = "Save and post minutes"


@pytest.fixture
def chair(new_group):
    with new_group() as group:
        membership.found_group(group)
        yield group.chair


def expire(chair, *, days):
    bot = chair.group.bot
    delete_expired(bot.db, lambda: bot.clock() + timedelta(days=days))


def stored_drafts(chair):
    return chair.group.bot.values(
        "SELECT form FROM unsent_form WHERE form LIKE 'notes:%'"
    )


@pytest.mark.parametrize(("days", "is_kept"), [(99, True), (101, False)])
def test_preview_is_kept_for_a_hundred_days(chair, days, is_kept):
    chair.type(f"/meeting minutes {NOTES}")

    expire(chair, days=days)

    assert ("no longer available" not in chair.press(SAVE).last.reply) is is_kept


def test_preview_for_undo_is_kept_for_thirty_days(chair):
    chair.type(f"/meeting minutes {NOTES}").press(SAVE)

    for days, remaining in ((29, 1), (31, 0)):
        expire(chair, days=days)
        assert len(stored_drafts(chair)) == remaining


def test_owner_who_is_not_in_the_menu_is_assigned_after_saving(chair):
    newcomer = SlackPerson(chair.group)
    hint = "hasn't joined the group"

    chair.type(f"/meeting minutes {NOTES}Action: Kasia to rent the bus\n")
    assert "Who is “Kasia”?" in chair.last.reply
    assert hint in chair.last.reply

    chair.press("No owner yet").press(SAVE)
    chair.type(f"/action assign A-1 @{newcomer.handle}")

    assert newcomer.account in chair.type("/action show A-1").last.reply


def test_form_says_how_to_assign_someone_who_has_not_joined(chair):
    chair.type(f"/meeting minutes {NOTES}").press("Add.*")

    assert "hasn't joined the group" in str(chair.client.view)
