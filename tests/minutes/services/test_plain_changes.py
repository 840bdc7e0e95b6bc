"""A plain postponement or handover starts ticked, and any other is a question."""

from datetime import date

import pytest

from bot.services.actions import commands as action_commands

from support.meetings.monthly_minutes import after_first_minutes, owner_of, shown, table

ROWS = (
    "1 | Make the registration page | Piet | 1 February 2027 | Open",
    "2 | Book the room | Anna Tamm | 1 February 2027 | Open",
)
PRESENT = "Present: Anna, Piet\n\n"
MOVED = f"{PRESENT}Registration page: not ready, moved to 1 March."


@pytest.fixture
def group(database):
    return after_first_minutes(database, table(*ROWS))


def page_of(group):
    page = group.actions()[0]
    return owner_of(page), page.due_on, page.status


def test_plain_change_is_saved_without_a_question(group):
    text = f"{PRESENT}Registration page: Anna takes it over, new deadline 1 March."
    view = group.preview(2, text)

    assert not view.draft.overlooked
    assert "You wrote “Registration page: Anna takes it over" in shown(view)
    group.confirm(view)
    assert page_of(group) == ("Anna Tamm", date(2027, 3, 1), "open")


def test_unticked_change_is_not_saved(group):
    group.save(2, MOVED, {0: False})
    group.save(2, f"{MOVED}\n\nIt rained.")

    assert page_of(group) == ("Piet Sousa", date(2027, 2, 1), "open")


def test_change_survives_a_resend_and_goes_with_its_minutes(group):
    group.save(2, MOVED)
    group.save(2, f"{MOVED}\n\nIt rained.")
    assert page_of(group) == ("Piet Sousa", date(2027, 3, 1), "open")

    group.withdraw(2)

    assert page_of(group) == ("Piet Sousa", date(2027, 2, 1), "open")


def test_date_set_after_the_meeting_is_kept(group):
    group.after(2)
    group.do(action_commands.set_due_date, number=1, due_on=date(2027, 3, 20))

    group.save(2, MOVED)

    assert group.actions()[0].due_on == date(2027, 3, 20)


def test_change_in_any_plain_words_starts_ticked(group):
    for report in (
        "Piet needs until 1 March.",
        "He will send it on 1 March.",
        "He promised it for March 1.",
        "He wanted more help. We push it to 1.3.",
        "The deadline is extended to the 1st of March.",
    ):
        text = f"Piet hasn't made the registration page. {report}"
        item = group.preview(2, text).draft.items[0]

        assert (item.selected, item.is_asked) == (True, False), report
        assert item.outcome.due == date(2027, 3, 1), report


def test_unsettled_change_or_another_date_is_not_ticked(group):
    for text in (
        "Registration page: not ready. Piet is on leave until 1 March.",
        "Registration page: not ready. The conference is moved to 12 May.",
        "Registration page: not ready. Can we move it to 1 March?",
        "Registration page: not ready, maybe by 1 March.",
        "Registration page: not ready. Piet asked to move it to 1 March.",
        "Registration page: not ready. It cannot be moved to 1 March.",
        "Registration page: not ready, texts by 20 February, the rest by 1 March.",
        "Registration page: not ready. Anna could take it over.",
        "Registration page: not ready. Anna can't take it over.",
        "Registration page: not ready. Anna takes it over if Piet stays ill.",
        "The room is booked, but pushed to 1 March.",
        "Registration fees are still unclear, answer by 1 March.",
    ):
        items = group.preview(2, text).draft.items

        changes = (item for item in items if item.numbers and item.changed_fields)
        assert not any(item.selected for item in changes), text
