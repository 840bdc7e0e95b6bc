"""A practice's life cycle with four people, from first draft to withdrawal."""

import pytest

from bot.domain.practices import PracticeStatus

from support.practices import scenarios_reviews
from support.practices.scenarios_reviews import (
    ACCEPT,
    CHANNEL,
    direct_messages,
    load_practice,
    paper_content,
    review,
    seed_reviewers,
)
from support.slack.forms import (
    STEP_1,
    STEP_2,
    field_text,
    messages_with,
    open_form,
    share_practice,
)

CHANGES = scenarios_reviews.CHANGES | {"names_no_patient": ["names_no_patient"]}
# An existing practice, shared by the reviewer from Portugal.
EXISTING = {
    "title": "In villages: remote heart checks",
    "summary": "A nurse with a tablet, and a cardiologist on call.",
}


@pytest.fixture(params=["sqlite", "postgresql"])
def database_url(request):
    return request.getfixturevalue(f"{request.param}_url")


@pytest.fixture
def people(slack, convenor):
    return seed_reviewers(slack, convenor)


def save_and_resume(slack, author):
    """Start a practice, save it, and reopen it from `/practice mine`."""
    open_form(slack, author, channel=CHANNEL)
    author.fill(STEP_1)
    author.fill({"title": "Half a title"})
    author.press(author.view, "Save and finish later")
    slack.wait_until(lambda: "has been saved" in str(author.view))
    author.close_view()
    author.command("/practice", "mine", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(author, CHANNEL, "Your practices: 1"))
    author.press(messages_with(author, CHANNEL, "Your practices: 1")[0], "Continue")
    slack.wait_until(lambda: author.view is not None)
    assert field_text(author.view, "title") == "Half a title"
    assert field_text(author.view, "summary") == STEP_1["summary"]


def submit_as_new(slack, author):
    """Finish the form, and confirm that it is no duplicate."""
    author.fill({"title": STEP_1["title"]})
    assert author.submit().errors == {}
    author.fill(STEP_2)
    assert author.submit().errors == {}
    assert "This looks similar to *P-1*" in str(author.view["blocks"])
    assert f"“{EXISTING['title']}” (Cluster PT)" in str(author.view["blocks"])
    author.fill({"choice": "new"})
    assert author.submit().errors == {}
    slack.wait_until(lambda: messages_with(author, CHANNEL, "sent for review", "P-2"))


def resubmit(slack, author, evidence):
    """Open the form at the field with the reviewer's comment, and resubmit."""
    author.press(direct_messages(author, "have requested changes")[0], "Edit")
    slack.wait_until(lambda: author.view is not None)
    field = next(b for b in author.view["blocks"] if b["block_id"] == "evidence")
    assert "Reviewer's comment: Since when?" in field["hint"]["text"]
    author.fill({"evidence": evidence})
    assert author.submit().errors == {}


def edit(slack, author, evidence):
    open_form(slack, author, channel=CHANNEL, text="edit P-2")
    assert author.submit().errors == {}
    author.fill({"evidence": evidence})
    assert author.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(author, CHANNEL, "earlier version until they're")
    )


def compare(slack, person):
    """Return the comparison of the last two versions."""
    open_form(slack, person, channel=CHANNEL, text="compare P-2")
    blocks = str(person.view["blocks"])
    person.close_view()
    return blocks


def withdraw(slack, author):
    author.command("/practice", "withdraw P-2", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(author, CHANNEL, "Withdraw *P-2*"))
    author.press(messages_with(author, CHANNEL, "Withdraw *P-2*")[0], "Withdraw")
    slack.wait_until(lambda: messages_with(author, CHANNEL, "*P-2* has been withdrawn"))


def test_practice_lifecycle_from_draft_to_withdrawal(slack, convenor, people):
    chair, author, denmark, portugal = people
    share_practice(slack, portugal, channel=CHANNEL, step_1=STEP_1 | EXISTING)
    slack.wait_until(lambda: messages_with(portugal, CHANNEL, "has been sent", "P-1"))

    save_and_resume(slack, author)
    submit_as_new(slack, author)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "P-2", "has been submitted"))
    assert load_practice(convenor, 2).status is PracticeStatus.SUBMITTED

    review(
        slack, denmark, CHANGES, STEP_1["title"], remarks={"evidence": "Since when?"}
    )
    slack.wait_until(lambda: direct_messages(author, "have requested changes"))
    assert load_practice(convenor, 2).status is PracticeStatus.CHANGES_REQUESTED
    assert not direct_messages(author, "Denmark")  # reviewers are anonymous

    resubmit(slack, author, "412 checks in 2025, since January 2024.")
    assert load_practice(convenor, 2).status is PracticeStatus.SUBMITTED
    assert load_practice(convenor, 2).revision == 2

    review(slack, denmark, ACCEPT, "has been updated")
    slack.wait_until(lambda: direct_messages(denmark, "waiting for the other reviews"))
    assert load_practice(convenor, 2).status is PracticeStatus.UNDER_REVIEW
    review(slack, portugal, ACCEPT, "has been updated")
    slack.wait_until(
        lambda: direct_messages(author, "has been accepted as *good practice*")
    )
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, ") has been accepted as a good practice")
    )
    assert load_practice(convenor, 2).status is PracticeStatus.ACCEPTED
    assert "412 checks in 2025, since" in paper_content(convenor)

    edit(slack, author, "500 checks in 2026.")
    assert load_practice(convenor, 2).content.evidence == "500 checks in 2026."
    assert "412 checks in 2025, since" in paper_content(convenor)
    assert "500 checks" not in paper_content(convenor)

    diff = compare(slack, chair)
    assert "500 " in diff
    assert "412 " in diff

    withdraw(slack, author)
    assert load_practice(convenor, 2).status is PracticeStatus.WITHDRAWN
    assert "412 checks" not in paper_content(convenor)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*P-2* has been withdrawn"))
    assert slack.complaints == []
