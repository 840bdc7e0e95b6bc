"""From the short form to a practice that the paper can print, without a detour."""

import pytest

from bot.domain.practices import PracticeLabel, PracticeStatus, Visibility
from templates.common import forms

from support.groups import assign_role
from support.practices.scenarios_reviews import load_practice
from support.slack.forms import (
    approval_request,
    input_names,
    messages_with,
    open_more_questions,
    open_short_form,
    required_inputs,
)

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
ANSWERS = {
    "title": "Calls after discharge",
    "what": "We call every patient.",
    "where": "Tartu, Estonia",
    "result": "Fewer come back.",
}


@pytest.fixture
def member(slack, convenor):
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", "member", "EE")
    return slack.person("UMEMBER")


@pytest.fixture
def chair(slack, convenor):
    return slack.person("UCHAIR")


def wait_for(slack, person, *words):
    return slack.wait_until(lambda: messages_with(person, CHANNEL, *words))[-1]


def share(slack, person, choice="publish"):
    open_short_form(slack, person, channel=CHANNEL)
    person.fill(ANSWERS | {"publish": choice})
    assert person.submit().errors == {}
    return wait_for(slack, person, "P-1", "won't be published")


def buttons(message):
    rows = [block["elements"] for block in message.blocks if block["type"] == "actions"]
    return {each["text"]["text"]: each.get("style") for row in rows for each in row}


def add_advice(slack, member, receipt):
    member.press(receipt, "Add difficulty and advice")
    slack.wait_until(lambda: member.view is not None)
    member.fill({"transfer": "Start with one ward."})
    assert member.submit().errors == {}
    return wait_for(slack, member, "Thank you!")


@pytest.mark.parametrize("user", ["UMEMBER", "UNEW"])
def test_form_asks_for_what_it_needs_from_the_start(slack, member, user):
    person = slack.person(user)
    open_short_form(slack, person, channel=CHANNEL)

    assert {*required_inputs(person)} == {*input_names(person.view)}
    assert not forms.read_values(person.view)["publish"]


def test_chairs_own_practice_is_ready_for_the_draft(slack, convenor, chair):
    receipt = share(slack, chair)

    assert load_practice(convenor).is_printable
    assert "It will be in the next draft" in receipt.text
    assert buttons(receipt) == {"Create draft": "primary", "Edit": None}

    chair.command("/practice", "accept P-1 good", channel=CHANNEL)

    assert "notified" not in wait_for(slack, chair, "accepted as good practice.").text
    assert load_practice(convenor).label is PracticeLabel.GOOD
    assert chair.direct_messages() == []


def test_members_receipt_has_one_main_button(slack, convenor, member):
    receipt = share(slack, member)

    assert load_practice(convenor).status is PracticeStatus.SUBMITTED
    assert "Once it's accepted, it will be in the next draft" in receipt.text
    assert buttons(receipt) == {"Add difficulty and advice": "primary", "Edit": None}


@pytest.mark.essential
def test_practice_for_the_group_is_never_printable(slack, convenor, chair):
    receipt = share(slack, chair, "group")

    practice = load_practice(convenor)
    assert practice.status is PracticeStatus.ACCEPTED
    assert practice.content.visibility is Visibility.SIG_ONLY
    assert not practice.consent.publish
    assert "draft" not in str(receipt.blocks)


def test_choice_of_the_group_carries_over_to_the_long_form(slack, member):
    open_short_form(slack, member, channel=CHANNEL)
    member.fill(ANSWERS | {"what": "We call. We listen.", "publish": "group"})
    open_more_questions(slack, member)
    assert member.submit().errors == {}

    values = forms.read_values(member.view)
    assert values["visibility"] == "sig_only"
    assert values["consent"] == ["rights", "patients"]
    assert "evidence" in required_inputs(member)


def test_answer_after_acceptance_is_printed_and_ends_the_questions(
    slack, convenor, member, chair
):
    receipt = share(slack, member)
    chair.press(approval_request(slack, chair), "Accept")
    (accepted,) = slack.wait_until(member.direct_messages)

    thanks = add_advice(slack, member, receipt)

    assert load_practice(convenor).is_printable
    assert buttons(accepted) == {}
    assert "Answer" not in buttons(thanks)


def test_outdated_accept_shows_the_current_text(slack, convenor, member, chair):
    receipt = share(slack, member)
    chair.command("/practice", "show P-1", channel=CHANNEL)
    outdated = wait_for(slack, chair, "We call every patient.")
    add_advice(slack, member, receipt)

    chair.press(outdated, "Accept")

    current = wait_for(slack, chair, "has changed", "Start with one ward.")
    assert not load_practice(convenor).is_printable
    chair.press(current, "Accept")
    wait_for(slack, chair, "It will be in the next draft")
    assert load_practice(convenor).accepted_revision == 2


@pytest.mark.parametrize(
    ("role", "author"), [("reviewer", "UCHAIR"), ("editor", "UOTHER")]
)
def test_own_practice_waits_if_others_must_decide(slack, convenor, role, author):
    assign_role(convenor.deps.db, CHANNEL, "UOTHER", role, "LV")

    share(slack, slack.person(author))

    assert load_practice(convenor).status is PracticeStatus.SUBMITTED


def test_empty_draft_does_not_offer_a_practice_for_the_group(slack, member, chair):
    share(slack, member, "group")

    chair.command("/whitepaper", "draft", channel=CHANNEL)

    notice = wait_for(slack, chair, "nothing to include", "permission to publish")
    assert buttons(notice) == {"View practices": "primary"}


def test_two_practices_are_accepted_in_one_line(slack, convenor, member, chair):
    share(slack, member)
    share(slack, member)

    chair.command("/practice", "approve 1 and 2", channel=CHANNEL)

    wait_for(slack, chair, "P-2", "It will be in the next draft")
    assert all(load_practice(convenor, number).is_printable for number in (1, 2))
