"""Reviewing, revising, accepting and withdrawing a practice through Slack."""

from datetime import timedelta

import pytest

from bot.domain.common.clock import system_clock
from bot.domain.common.permissions import Role
from bot.domain.practices import PracticeStatus

from support import scenarios_reviews
from support.groups import seat
from support.scenarios_forms import STEP_1, STEP_2, open_form, seen, share
from support.scenarios_reviews import (
    CHANGES,
    CHANNEL,
    LOOKED_AT,
    printed,
    review,
    stored,
    the_board,
    told,
)

ACCEPT = scenarios_reviews.ACCEPT | {"equity": "partly"}
DECLINE = LOOKED_AT | {"verdict": "decline", "comment": "It is an advertisement."}


@pytest.fixture
def people(slack, convenor):
    return the_board(slack, convenor)


def draft_resume_and_submit(slack, author):
    open_form(slack, author, channel=CHANNEL)
    author.fill(STEP_1 | {"title": "Half a title"})
    author.press(author.view, "Save and finish later")
    slack.wait_until(lambda: "has been saved" in str(author.view))
    author.close_view()
    author.command("/practice", "mine", channel=CHANNEL)
    slack.wait_until(lambda: seen(author, CHANNEL, "Your practices: 1"))
    author.press(seen(author, CHANNEL, "Your practices: 1")[0], "Continue")
    slack.wait_until(lambda: author.view is not None)
    author.fill({"title": STEP_1["title"]})
    assert author.submit().errors == {}
    author.fill(STEP_2)
    assert author.submit().errors == {}


def change_what_was_asked(slack, author, evidence):
    """Open the form from the change request and submit the new text."""
    author.press(told(author, "have requested changes")[0], "Edit")
    slack.wait_until(lambda: author.view is not None)
    field = next(
        block for block in author.view["blocks"] if block["block_id"] == "evidence"
    )
    assert "Reviewer's comment: Since when?" in field["hint"]["text"]
    author.fill({"evidence": evidence})
    assert author.submit().errors == {}


def withdraw(slack, person):
    person.command("/practice", "withdraw P-1", channel=CHANNEL)
    slack.wait_until(lambda: seen(person, CHANNEL, "Withdraw *P-1*"))
    person.press(seen(person, CHANNEL, "Withdraw *P-1*")[0], "Withdraw")
    slack.wait_until(lambda: seen(person, CHANNEL, "*P-1* has been withdrawn"))


def test_full_lifecycle_from_draft_to_withdrawal(slack, convenor, people):
    chair, author, denmark, portugal = people
    draft_resume_and_submit(slack, author)
    slack.wait_until(lambda: seen(author, CHANNEL, "sent for review", "P-1"))
    slack.wait_until(lambda: seen(chair, CHANNEL, "Reviewers: Denmark, Portugal."))
    (announcement,) = seen(chair, CHANNEL, "has been submitted")
    assert "Accept" not in str(announcement.blocks)

    remark = {"evidence": "Since when? Which year?"}
    review(slack, denmark, CHANGES, remarks=remark)
    slack.wait_until(lambda: told(author, "have requested changes"))
    assert "Since when? Which year?" in told(author, "have requested changes")[0].text
    assert not told(author, "Denmark")
    assert stored(convenor, 1).status is PracticeStatus.CHANGES_REQUESTED

    change_what_was_asked(slack, author, "412 checks in 2025, since January 2024.")
    assert stored(convenor, 1).status is PracticeStatus.SUBMITTED
    review(slack, denmark, ACCEPT, "has been updated")
    slack.wait_until(lambda: told(denmark, "waiting for the other reviews"))
    review(slack, portugal, ACCEPT | {"label": "promising"}, "has been updated")
    slack.wait_until(lambda: told(author, "has been accepted as *promising practice*"))
    slack.wait_until(lambda: seen(chair, CHANNEL, ") has been accepted as a promising"))
    assert "412 checks in 2025, since" in printed(convenor)

    open_form(slack, author, channel=CHANNEL, text="edit P-1")
    assert author.submit().errors == {}
    author.fill({"evidence": "500 checks in 2026."})
    assert author.submit().errors == {}
    slack.wait_until(
        lambda: seen(author, CHANNEL, "will use the earlier version until they're")
    )
    assert stored(convenor, 1).content.evidence == "500 checks in 2026."
    assert "412 checks in 2025, since" in printed(convenor)
    assert "500 checks" not in printed(convenor)
    open_form(slack, chair, channel=CHANNEL, text="compare P-1")
    assert "500 " in str(chair.view["blocks"])
    chair.close_view()

    withdraw(slack, author)
    slack.wait_until(
        lambda: told(denmark, "is now withdrawn, so you no longer need to review")
    )
    assert "412 checks" not in printed(convenor)
    assert slack.complaints == []


def test_author_colleague_and_guests_cannot_review(slack, convenor, people):
    _, author, denmark, _ = people
    slack.workspace.add_user(id="UESTONIA", name="estonia")
    slack.workspace.channels[CHANNEL].members.append("UESTONIA")
    seat(convenor.deps.db, CHANNEL, "UESTONIA", Role.REVIEWER, "EE")
    colleague, other = slack.person("UESTONIA"), slack.person("UOTHER")
    guest, stranger = slack.person("UGUEST"), slack.person("USTRANGER")
    share(slack, author, channel=CHANNEL)
    slack.wait_until(lambda: seen(denmark, CHANNEL, "has been submitted"))
    (announcement,) = seen(denmark, CHANNEL, "has been submitted")

    for person in (author, colleague, other, guest, stranger):
        person.press(announcement, "Review")
    slack.wait_until(lambda: seen(colleague, CHANNEL, "is from your own cluster"))
    slack.wait_until(lambda: seen(other, CHANNEL, "can review a practice"))
    slack.wait_until(lambda: seen(author, CHANNEL, "can review a practice"))
    slack.wait_until(lambda: seen(guest, CHANNEL, "Guests need an invitation"))
    slack.wait_until(lambda: seen(stranger, CHANNEL, "Guests need an invitation"))

    assert stored(convenor, 1).status is PracticeStatus.SUBMITTED
    assert colleague.view is None


def test_withdrawal_during_review_shows_entered_text(slack, convenor, people):
    _, author, denmark, _ = people
    share(slack, author, channel=CHANNEL)
    slack.wait_until(lambda: told(denmark, "Could you review"))
    denmark.press(told(denmark, "Could you review")[0], "Review")
    slack.wait_until(lambda: denmark.view is not None)
    denmark.fill(DECLINE)

    withdraw(slack, author)
    assert denmark.submit().errors == {}

    assert "is now withdrawn, so your review" in str(denmark.view["blocks"])
    assert "It is an advertisement." in str(denmark.view["blocks"])
    denmark.close_view()
    denmark.press(told(denmark, "Could you review")[0], "Review")
    slack.wait_until(lambda: told(denmark, "That button was out of date"))
    assert told(denmark, "Could you review") == []
    assert stored(convenor, 1).status is PracticeStatus.WITHDRAWN


def test_edit_during_review_reopens_form_with_answers(slack, convenor, people):
    _, author, denmark, _ = people
    share(slack, author, channel=CHANNEL)
    slack.wait_until(lambda: told(denmark, "Could you review"))
    denmark.press(told(denmark, "Could you review")[0], "Review")
    slack.wait_until(lambda: denmark.view is not None)
    denmark.fill(ACCEPT | {"comment": "Fine."})
    open_form(slack, author, channel=CHANNEL, text="edit P-1")
    author.fill({"title": "Another title"})
    assert author.submit().errors == {}
    assert author.submit().errors == {}

    assert denmark.submit().errors == {}

    assert "saved a new version while you were" in str(denmark.view["blocks"][0])
    state = denmark.view["state"]["values"]
    assert state["comment"]["value"]["value"] == "Fine."
    assert state["equity"]["value"]["selected_option"]["value"] == "partly"
    denmark.press(denmark.view, "Show changes")
    slack.wait_until(lambda: "changes" in denmark.view["title"]["text"])
    denmark.close_view()
    assert denmark.submit().errors == {}
    slack.wait_until(lambda: told(denmark, "Thank you for reviewing"))
    assert stored(convenor, 1).status is PracticeStatus.UNDER_REVIEW


def test_disagreement_goes_to_referee(slack, convenor, people):
    chair, author, denmark, portugal = people
    slack.workspace.add_user(id="UFRANCE", name="france")
    slack.workspace.channels[CHANNEL].members.append("UFRANCE")
    seat(convenor.deps.db, CHANNEL, "UFRANCE", Role.EDITOR, "FR")
    france = slack.person("UFRANCE")
    share(slack, author, channel=CHANNEL)
    slack.wait_until(lambda: seen(chair, CHANNEL, "Reviewers:"))
    reviewers = [
        person
        for person in (denmark, portugal, france)
        if told(person, "Could you review")
    ]
    slack.wait_until(
        lambda: (
            sum(bool(told(person, "Could")) for person in (denmark, portugal, france))
            == 2
        )
    )
    reviewers = [
        person
        for person in (denmark, portugal, france)
        if told(person, "Could you review")
    ]
    (third,) = {denmark, portugal, france} - set(reviewers)

    review(slack, reviewers[0], ACCEPT)
    review(slack, reviewers[1], DECLINE)
    slack.wait_until(lambda: told(third, "disagree. Could you give a third opinion?"))
    assert not told(author, "advertisement")
    review(slack, third, DECLINE, "disagree. Could you")
    slack.wait_until(lambda: told(chair, "disagree"))
    chair.press(told(chair, "disagree")[0], "View reviews")
    slack.wait_until(lambda: "It is an advertisement." in str(chair.view))
    chair.close_view()
    chair.press(told(chair, "disagree")[0], "Reject")
    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"reason": "It speaks of a product, not of a practice."})
    assert chair.submit().errors == {}

    slack.wait_until(lambda: told(author, "hasn't been accepted"))
    assert "speaks of a product" in told(author, "hasn't been accepted")[0].text
    assert stored(convenor, 1).status is PracticeStatus.REJECTED
    slack.wait_until(lambda: seen(author, CHANNEL, "*P-1* has been rejected."))


def test_chair_can_accept_directly_and_supersede(slack, convenor, people):
    chair, author, denmark, _ = people
    share(slack, author, channel=CHANNEL)
    share(slack, author, channel=CHANNEL)
    slack.wait_until(lambda: len(seen(chair, CHANNEL, "has been submitted")) == 2)
    chair.command("/practice", "accept P-1 brilliant", channel=CHANNEL)
    slack.wait_until(lambda: seen(chair, CHANNEL, "I don't recognise the category"))
    assert stored(convenor, 1).status is PracticeStatus.SUBMITTED
    for number in (1, 2):
        chair.command("/practice", f"accept P-{number} good", channel=CHANNEL)
        slack.wait_until(lambda: seen(chair, CHANNEL, "has been accepted as good"))
    slack.wait_until(
        lambda: told(denmark, "is now accepted, so you no longer need to review it")
    )
    assert stored(convenor, 1).is_ruling

    slack.wait_until(lambda: stored(convenor, 2).is_ruling)
    chair.command("/practice", "accept P-1 lessons", channel=CHANNEL)
    slack.wait_until(
        lambda: seen(chair, CHANNEL, "has already been accepted as good practice")
    )
    chair.command("/practice", "supersede P-1 P-2", channel=CHANNEL)
    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"newer": "P-1"})
    assert "can't replace itself" in chair.submit().errors["newer"]
    chair.fill({"newer": "P-2"})
    assert chair.submit().errors == {}
    slack.wait_until(
        lambda: told(author, "has been replaced in the white paper by *P-2*")
    )
    slack.wait_until(lambda: seen(author, CHANNEL, "has been replaced by P-2."))


def test_stale_button_refreshes_its_message(slack, convenor, people):
    chair, author, _, _ = people
    share(slack, author, channel=CHANNEL)
    chair.command("/practice", "show P-1", channel=CHANNEL)
    slack.wait_until(lambda: seen(chair, CHANNEL, f"P-1 {STEP_1['title']}"))
    (card,) = seen(chair, CHANNEL, f"P-1 {STEP_1['title']}")
    withdraw(slack, author)

    chair.press(card, "Accept")
    slack.wait_until(lambda: seen(chair, CHANNEL, "That button was out of date"))

    assert seen(chair, CHANNEL, f"P-1 {STEP_1['title']}") == []
    assert "has been withdrawn" in seen(chair, CHANNEL, "out of date")[0].text
    assert stored(convenor, 1).status is PracticeStatus.WITHDRAWN


def test_click_repairs_announcement_that_missed_refresh(slack, convenor):
    author, chair = slack.person("UMEMBER"), slack.person("UCHAIR")
    share(slack, author, channel=CHANNEL)
    slack.wait_until(lambda: seen(chair, CHANNEL, "has been submitted"))
    slack.faults.refuse("message_not_found", method="chat.update")
    withdraw(slack, author)
    slack.wait_until(
        lambda: [call for call in slack.calls if call.method == "chat.update"]
    )
    (announcement,) = seen(chair, CHANNEL, "has been submitted")

    chair.press(announcement, "Accept")
    slack.wait_until(lambda: seen(chair, CHANNEL, "That button was out of date"))

    slack.wait_until(lambda: not seen(chair, CHANNEL, "has been submitted"))
    assert seen(author, CHANNEL, "*P-1* has been withdrawn.")


def test_queue_lists_pending_reviews_and_opens_form(slack, convenor, people):
    _, author, denmark, _ = people
    for title in ("First one", "Second one"):
        share(slack, author, channel=CHANNEL, step_1=STEP_1 | {"title": title})
    slack.wait_until(lambda: len(told(denmark, "Could you review")) == 2)

    denmark.command("/practice", "review", channel=CHANNEL)
    slack.wait_until(lambda: seen(denmark, CHANNEL, "2 practices waiting"))
    (queue,) = seen(denmark, CHANNEL, "2 practices waiting")
    assert queue.ephemeral
    assert "First one" in str(queue.blocks)
    denmark.command("/practice", "review P-2", channel=CHANNEL)
    slack.wait_until(lambda: denmark.view is not None)
    denmark.fill(LOOKED_AT | {"verdict": "accept"})

    errors = denmark.submit().errors

    assert set(errors) == {"label", "names_no_patient"}
    author.command("/practice", "review", channel=CHANNEL)
    slack.wait_until(lambda: seen(author, CHANNEL, "can review a practice"))


def test_reminders_are_scheduled_and_cancelled_by_review(slack, convenor, people):
    _, author, denmark, _ = people
    share(slack, author, channel=CHANNEL)
    slack.wait_until(lambda: told(denmark, "Could you review"))

    def reminders(state):
        with convenor.deps.db.read() as session:
            rows = session.connection().exec_driver_sql(
                "SELECT due_at, state FROM outbox WHERE kind = 'review_nudge'"
            )
            return sorted(str(due) for due, row_state in rows if row_state == state)

    planned = reminders("pending")
    assert len(planned) == 4
    after = [str((system_clock() + timedelta(days=days)).date()) for days in (7, 21)]
    soon = {
        str((system_clock() + timedelta(days=days)).date()) for days in (7, 8, 21, 22)
    }
    assert {due[:10] for due in planned} <= soon | set(after)

    review(slack, denmark, ACCEPT)
    slack.wait_until(lambda: told(denmark, "Thank you for reviewing"))

    assert len(reminders("cancelled")) == 2
