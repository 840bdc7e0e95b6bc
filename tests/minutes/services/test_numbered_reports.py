"""Free notes can say how an action stands by giving only its number."""

import pytest

from bot.services.minutes.notes import answers

from support.meetings.monthly_minutes import after_first_minutes, owner_of, table

pytestmark = pytest.mark.extended

FIRST = """Actions
- Piet to write the chapter on barriers by 1 February 2027
- Anna to interview two night nurses by 1 February 2027
- Piet to find a speaker by 1 February 2027
- Anna to send the invitations by 1 February 2027"""
TITLES = [
    "Write the chapter on barriers",
    "Interview two night nurses",
    "Find a speaker",
    "Send the invitations",
]


@pytest.fixture
def group(database):
    return after_first_minutes(database, FIRST)


def changes(group, text):
    """Return what each action becomes without a question, by its number."""
    draft = group.preview(2, text).draft
    assert not any(item.is_asked for item in draft.items), text
    items = (*draft.items, *draft.unmentioned.values())
    return {
        item.numbers: item.closed_as or item.status if item.is_done else change(item)
        for item in items
        if item.selected
    }


def change(item):
    return str(item.due) if "due" in item.changed_fields else item.outcome.owners


@pytest.mark.essential
def test_reports_by_number_are_saved(group):
    group.save(
        2,
        "Follow-up\nA-1 in progress\nA-2 is postponed to 15 March\n"
        "A-3 goes to Anna\nA-4 sent 5 Feb",
    )

    chapter, interviews, speaker, invitations = group.actions()
    assert [action.title for action in group.actions()] == TITLES
    assert (chapter.status, str(chapter.due_on)) == ("open", "2027-02-01")
    assert str(interviews.due_on) == "2027-03-15"
    assert owner_of(speaker) == owner_of(interviews)
    assert invitations.status == "done"


def test_finished_work(group):
    for line in (
        "A-4 sent",
        "A-4: Anna sent them on Monday",
        "A-4 (invitations) ok",
        "A-4 Invitations - sent",
        "A-4 invitations sent",
        "A4 done",
        "Anna has sent the invitations (A-4).",
        "Anna has finished A-4.",
    ):
        for text in (line, f"Actions from last time\n- {line}", f"Actions\n{line}"):
            assert changes(group, text) == {(4,): "done"}, text


def test_new_dates(group):
    for line in (
        "A-2 moved to 1 March",
        "A-2: one of two done, new date 1 March",
        "A-2: not yet, Anna will do it by 1 March",
        "A-2 (interviews) postponed until 1 March",
    ):
        for text in (line, f"Actions from last time\n- {line}", f"Actions\n{line}"):
            assert changes(group, text) == {(2,): "2027-03-01"}, text


def test_date_or_name_alone_does_not_become_the_title(group):
    group.save(2, "Actions\nA-2 → 1 March\nA-3 → Anna")

    _, interviews, speaker, _ = group.actions()
    assert [action.title for action in group.actions()] == TITLES
    assert str(interviews.due_on) == "2027-03-01"
    assert owner_of(speaker) == owner_of(interviews)


def test_one_sentence_reports_on_several_actions(group):
    text = "A-1 is done, A-2 and A-4 are postponed to 1 March, A-3 is still open."

    assert changes(group, text) == {
        (1,): "done",
        (2,): "2027-03-01",
        (4,): "2027-03-01",
    }


def test_unfinished_work_changes_nothing(group):
    for line in (
        "A-4 open",
        "A-4 not sent yet",
        "A-4: waiting for the addresses",
        "A-4: addresses done",
        "A-1: introduction finished",
        "A-1 half done",
    ):
        assert changes(group, f"Actions\n- {line}") == {}, line


def test_condition_is_no_report(group):
    for text in ("Once A-1 is finished we start.", "We meet if A-1 and A-2 are done."):
        assert changes(group, text) == {}, text


def test_new_task_may_mention_a_number(group):
    (item,) = group.preview(
        2, "Piet will send A-1 to the editors by 3 May."
    ).draft.items

    assert (item.text, item.numbers) == ("Send A-1 to the editors", ())


def test_less_certain_outcome_is_suggested(group):
    view = group.preview(2, "Follow-up\nA-1 received\nA-3 speaker confirmed")

    group.confirm(group.do(answers.accept_overlooked, token=view.draft.token))

    assert list(group.statuses()) == ["done", "open", "done", "open"]


def test_paper_size_is_not_a_number(group):
    assert changes(group, "The A4 flyer is done. A3 posters are printed.") == {}


def test_other_task_under_a_known_number_is_asked_about(group):
    for line in (
        "A-2 Anna to book a room by 3 March",
        "A-2 Flyer for the fair - Anna - by 3 March",
    ):
        (item,) = group.preview(2, f"Actions\n- {line}").draft.items
        assert [*item.choices] == [2], line


def test_numbers_are_not_read_where_the_minutes_have_their_own(database):
    rows = ("A-2 | Book a room | Anna | | Open", "A-7 | Order lunch | Piet | | Open")
    group = after_first_minutes(database, table(*rows))

    assert changes(group, "A-2 is postponed to 15 March.") == {}


def test_resent_notes_raise_no_questions(group):
    text = "Actions\nA-1 in progress\nA-2 moved to 15 March\nA-4 sent"
    group.save(2, text)

    resent = group.preview(2, f"{text}\nPiet to order lunch")
    group.confirm(resent)

    assert not any(item.is_asked for item in resent.draft.items)
    assert list(group.statuses()) == ["open", "open", "open", "done", "open"]
    assert str(group.actions()[1].due_on) == "2027-03-15"


def test_sentence_with_several_subjects_reports_on_each(group):
    for text in (
        "The chapter and the invitations are done.",
        "Chapter, budget and invitations: done",
    ):
        assert changes(group, text) == {(1,): "done", (4,): "done"}, text


def test_subject_that_fits_two_actions_closes_neither(database):
    group = after_first_minutes(
        database, f"{FIRST}\n- Anna to write the chapter on costs"
    )

    assert changes(group, "The chapter and the invitations are done.") == {(4,): "done"}


def test_number_of_one_clusters_copy_reports_on_that_copy(database):
    group = after_first_minutes(database, "Action: All to send the logos")

    assert changes(group, "A-2 received") == {(2,): "done"}
    (item,) = group.preview(2, "A-1 Logos: all clusters have sent them").draft.to_review
    assert item.numbers == (1, 2)
