"""Prompts before submitting a practice: contact details and possible duplicates."""

import pytest

from storage.practices import records as practices

from support.groups import assign_role
from support.practices.scenarios_reviews import load_practice
from support.slack.forms import (
    STEP_1,
    STEP_2,
    field_text,
    messages_with,
    open_form,
    share_practice,
)

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
SIMILAR = {
    "title": "In villages: remote heart checks",
    "summary": "A nurse with a tablet, and a cardiologist on call.",
}


@pytest.fixture
def member(slack, convenor):
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", "member", "EE")
    return slack.person("UMEMBER")


@pytest.fixture
def other(slack, convenor):
    assign_role(convenor.deps.db, CHANNEL, "UOTHER", "member", "DK")
    return slack.person("UOTHER")


@pytest.fixture
def existing_practice(slack, member):
    """Submit P-1 as the member."""
    share_practice(slack, member, channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "sent to the chair", "P-1"))


def fill_both_steps(slack, person, step_1=None, step_2=STEP_2):
    """Fill in both steps without submitting the second."""
    open_form(slack, person, channel=CHANNEL)
    person.fill(STEP_1 | (step_1 or {}))
    assert person.submit().errors == {}
    person.fill(step_2)


def drafts(convenor, user_id):
    with convenor.deps.db.read() as session:
        stored = practices.drafts_of(session, 1, person_of(session, user_id))
    return [draft.content.title for draft in stored]


def person_of(session, user_id):
    query = f"SELECT id FROM person WHERE user_id = '{user_id}'"  # noqa: S608
    return session.connection().exec_driver_sql(query).scalar_one()


# --- contact details ----------------------------------------------------------------


def test_contact_warning_is_shown_once_and_keeps_input(slack, convenor, member):
    problem = "Write to doctor@example.org or call +372 5123 4567."
    fill_both_steps(slack, member, {"problem": problem})

    assert member.submit().errors == {}

    warning = str(member.view["blocks"][0])
    assert "Please check before you continue" in warning
    assert "*The challenge*: doctor@example.org, +372 5123" in warning
    assert "Submit* again" in warning
    assert field_text(member.view, "evidence") == STEP_2["evidence"]
    ticked = member.view["state"]["values"]["consent"]["value"]["selected_options"]
    assert len(ticked) == 3
    assert messages_with(member, CHANNEL, "has been sent to the chair") == []
    assert drafts(convenor, "UMEMBER") == [STEP_1["title"]]

    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "sent to the chair", "P-1"))
    assert load_practice(convenor, 1).content.problem == problem
    assert slack.complaints == []


def test_contact_added_after_warning_triggers_new_warning(slack, member):
    fill_both_steps(slack, member, {"problem": "Write to doctor@example.org."})
    assert member.submit().errors == {}

    member.fill({"evidence": "Patient 12345678901 said so."})
    assert member.submit().errors == {}

    warning = str(member.view["blocks"][0])
    assert "12345678901" in warning
    assert "doctor@example.org" not in warning


@pytest.mark.slow
def test_contact_can_be_removed_by_going_back(slack, convenor, member):
    fill_both_steps(slack, member, {"problem": "Write to doctor@example.org."})
    assert member.submit().errors == {}
    member.press(member.view, "Back")
    slack.wait_until(lambda: member.view["callback_id"] == "practice_step_1")
    member.fill({"problem": "Ask in the group."})
    assert member.submit().errors == {}

    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "sent to the chair", "P-1"))
    assert load_practice(convenor, 1).content.problem == "Ask in the group."


@pytest.mark.slow
def test_edit_warns_only_about_new_contacts(slack, convenor, member, existing_practice):
    def edit(problem):
        open_form(slack, member, channel=CHANNEL, text="edit P-1")
        member.fill({"problem": problem})
        assert member.submit().errors == {}
        assert member.submit().errors == {}

    edit("Write to doctor@example.org.")
    assert "Save* again" in str(member.view["blocks"][0])
    assert load_practice(convenor, 1).revision == 1
    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "Your changes to"))

    edit("Please write to doctor@example.org.")
    slack.wait_until(
        lambda: len(messages_with(member, CHANNEL, "Your changes to")) == 2
    )
    assert load_practice(convenor, 1).revision == 3


# --- duplicates ---------------------------------------------------------------------


@pytest.mark.slow
def test_duplicate_can_be_submitted_as_new(slack, convenor, existing_practice, other):
    fill_both_steps(slack, other, SIMILAR)
    assert other.submit().errors == {}

    assert other.view["callback_id"] == "practice_alike"
    blocks = str(other.view["blocks"])
    assert "This looks similar to *P-1*" in blocks
    assert f"“{STEP_1['title']}” (Cluster EE)" in blocks
    assert "new version" not in blocks
    assert drafts(convenor, "UOTHER") == [SIMILAR["title"]]

    other.press(other.view, "Read P-1")
    slack.wait_until(lambda: other.view["title"]["text"] == "P-1")
    other.close_view()
    other.fill({"choice": "new"})
    slack.faults.duplicate_next()
    assert other.submit().errors == {}
    slack.wait_until(lambda: messages_with(other, CHANNEL, "sent to the chair", "P-2"))

    assert load_practice(convenor, 2).content.title == SIMILAR["title"]
    assert load_practice(convenor, 2).consent.publish
    assert drafts(convenor, "UOTHER") == []
    assert messages_with(other, CHANNEL, "P-3") == []
    assert slack.complaints == []


def test_closing_duplicate_modal_keeps_draft(slack, convenor, existing_practice, other):
    fill_both_steps(slack, other, SIMILAR)
    assert other.submit().errors == {}
    other.close_view()

    other.command("/practice", "mine", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(other, CHANNEL, "Your practices: 1"))
    other.press(messages_with(other, CHANNEL, "Your practices: 1")[0], "Continue")
    slack.wait_until(lambda: other.view is not None)
    assert field_text(other.view, "title") == SIMILAR["title"]
    assert other.submit().errors == {}
    assert field_text(other.view, "evidence") == STEP_2["evidence"]


@pytest.mark.slow
def test_back_from_duplicate_modal_keeps_text_and_consent(
    slack, convenor, existing_practice, other
):
    fill_both_steps(slack, other, SIMILAR)
    assert other.submit().errors == {}
    other.press(other.view, "Back to my draft")
    slack.wait_until(lambda: other.view["callback_id"] == "practice_step_1")
    other.fill({"title": "Drones for blood samples", "summary": "Quick and cold."})
    assert other.submit().errors == {}

    assert other.submit().errors == {}
    slack.wait_until(lambda: messages_with(other, CHANNEL, "sent to the chair", "P-2"))


def test_author_can_save_duplicate_as_new_version(
    slack, convenor, member, existing_practice
):
    fill_both_steps(slack, member, SIMILAR)
    assert member.submit().errors == {}
    member.fill({"choice": f"version:{load_practice(convenor, 1).id}"})

    slack.faults.duplicate_next()
    assert member.submit().errors == {}

    slack.wait_until(lambda: messages_with(member, CHANNEL, "Your changes to"))
    practice = load_practice(convenor, 1)
    assert (practice.content.title, practice.revision) == (SIMILAR["title"], 2)
    assert drafts(convenor, "UMEMBER") == []
    assert messages_with(member, CHANNEL, "P-2") == []


def test_duplicate_can_be_discarded(slack, convenor, existing_practice, other):
    fill_both_steps(slack, other, SIMILAR)
    assert other.submit().errors == {}
    other.fill({"choice": "discard"})

    slack.faults.duplicate_next()
    assert other.submit().errors == {}

    assert "Your draft has been deleted" in str(other.view["blocks"])
    assert drafts(convenor, "UOTHER") == []
    assert messages_with(other, CHANNEL, "P-2") == []


def test_new_version_of_withdrawn_practice_fails_inline(
    slack, convenor, member, existing_practice
):
    fill_both_steps(slack, member, SIMILAR)
    assert member.submit().errors == {}
    member.fill({"choice": f"version:{load_practice(convenor, 1).id}"})
    member.command("/practice", "withdraw P-1", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "Withdraw *P-1*"))
    member.press(messages_with(member, CHANNEL, "Withdraw *P-1*")[0], "Withdraw")
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "*P-1* has been withdrawn and won't")
    )

    errors = member.submit().errors

    assert "withdrawn, so it can no longer be changed" in errors["choice"]
    member.fill({"choice": "new"})
    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "sent to the chair", "P-2"))


def test_contact_warning_precedes_duplicate_warning(
    slack, convenor, existing_practice, other
):
    fill_both_steps(slack, other, SIMILAR | {"problem": "Write to doctor@example.org."})
    assert other.submit().errors == {}
    assert "Please check before you continue" in str(other.view["blocks"][0])
    assert other.submit().errors == {}
    assert other.view["callback_id"] == "practice_alike"
    other.fill({"choice": "new"})
    assert other.submit().errors == {}

    slack.wait_until(lambda: messages_with(other, CHANNEL, "sent to the chair", "P-2"))
