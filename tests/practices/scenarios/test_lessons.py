"""Choosing the result, the difficulty and the advice from one's own text."""

import pytest
from slack_sdk import WebClient
from slack_sdk.models.blocks import StaticSelectElement

from bot.domain.practices.excerpts import sentence_choices
from templates.common.messages import section
from templates.practices.follow_ups import CHOOSE_DIFFICULTY
from templates.practices.sentence_menus import sentence_option

from support.groups import assign_role
from support.practices.scenarios_reviews import load_practice
from support.slack.forms import (
    input_names,
    messages_with,
    open_more_questions,
    open_short_form,
    required_inputs,
)

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
TEXT = (
    "We call every patient at home. Visits fell by 38 %. The grant ends in May. "
    "Start with one ward."
)


@pytest.fixture
def member(slack, convenor):
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", "member", "EE")
    return slack.person("UMEMBER")


def element_of(person, name):
    blocks = person.view["blocks"]
    return next(block["element"] for block in blocks if block["block_id"] == name)


def value_of(menu, start):
    options = menu["options"]
    return next(o["value"] for o in options if o["text"]["text"].startswith(start))


def choose(person, field, start):
    name = f"{field}_sentences"
    person.fill({name: [value_of(element_of(person, name), start)]})


def fill_in(slack, person):
    open_short_form(slack, person, channel=CHANNEL)
    assert "evidence_sentences" not in input_names(person.view)
    person.fill({"title": "Calls", "what": TEXT, "publish": ["publish"]})
    slack.wait_until(lambda: "evidence_sentences" in input_names(person.view))
    assert "initial_options" not in element_of(person, "evidence_sentences")
    choose(person, "evidence", "Visits")
    slack.wait_until(lambda: "result" not in required_inputs(person))


def share(slack, person):
    fill_in(slack, person)
    assert person.submit().errors == {}
    slack.wait_until(lambda: messages_with(person, CHANNEL, "has been sent"))
    return messages_with(person, CHANNEL, "has been sent")[-1]


def test_menu_in_an_earlier_receipt_opens_the_lessons(slack, convenor, member):
    share(slack, member)
    choices = sentence_choices(load_practice(convenor).content, "difficulties")
    options = [sentence_option(f"1:1:{key}", text) for key, text in choices.items()]
    menu = StaticSelectElement(action_id=CHOOSE_DIFFICULTY, options=options)
    WebClient(slack.bot_token, base_url=slack.api_url).chat_postEphemeral(
        channel=CHANNEL, user=member.id, text="Old", blocks=[section("Old", menu)]
    )
    (receipt,) = messages_with(member, CHANNEL, "Old")

    member.choose(receipt, CHOOSE_DIFFICULTY, "The grant ends in May.")
    slack.wait_until(lambda: member.view is not None)
    assert "Suggested: Funding" in str(member.view)
    assert "initial_options" not in element_of(member, "difficulty_kinds")
    member.fill({"difficulty_kinds": ["funding"]})
    choose(member, "transfer", "Start")
    assert member.submit().errors == {}

    content = load_practice(convenor).content
    assert content.evidence == "Visits fell by 38 %."
    assert content.difficulties == "The grant ends in May."
    assert content.difficulty_kinds == ("funding",)
    assert content.transfer == "Start with one ward."
    assert slack.complaints == []


def test_lessons_that_are_left_empty_are_not_asked_again(slack, convenor, member):
    member.press(share(slack, member), "Add difficulty and advice")
    slack.wait_until(lambda: member.view is not None)
    choose(member, "difficulties", "The grant")

    assert member.submit().errors == {}

    slack.wait_until(lambda: messages_with(member, CHANNEL, "Thank you!"))
    assert load_practice(convenor).unknown == ("difficulty_kinds", "transfer")


def test_sentence_edited_after_choosing_is_offered_again(slack, convenor, member):
    fill_in(slack, member)
    member.fill({"what": TEXT.replace("38", "35")})

    member.submit()

    assert "choose it again" in str(member.view)
    choose(member, "evidence", "Visits")
    slack.wait_until(lambda: "result" not in required_inputs(member))
    assert member.submit().errors == {}
    assert load_practice(convenor).content.evidence == "Visits fell by 35 %."


def test_editor_sets_kinds_without_a_new_revision(slack, convenor, member):
    share(slack, member)
    assign_role(convenor.deps.db, CHANNEL, "UOTHER", "editor", "LV")
    editor = slack.person("UOTHER")
    editor.command("/practice", "difficulties P-1", channel=CHANNEL)
    slack.wait_until(lambda: editor.view is not None)
    editor.fill({str(load_practice(convenor).id): ["staff", "funding"]})

    assert editor.submit().errors == {}

    practice = load_practice(convenor)
    assert practice.content.difficulty_kinds == ("funding", "staff")
    assert practice.revision == 1


def test_corrected_choice_leaves_no_copy(slack, convenor, member):
    confirmation = share(slack, member)
    member.press(confirmation, "Add difficulty and advice")
    slack.wait_until(lambda: member.view is not None)
    choose(member, "difficulties", "The grant")
    assert member.submit().errors == {}
    member.press(confirmation, "Add difficulty and advice")
    slack.wait_until(lambda: member.view is not None)
    member.fill({"difficulties": "The grant ends in June."})
    member.submit()
    assert "reworded “The grant ends in May.”" in str(member.view)
    member.fill({"removed_text": "delete"})

    assert member.submit().errors == {}

    description = load_practice(convenor).content.description
    assert description == "We call every patient at home. Start with one ward."


def test_edit_form_has_a_chosen_sentence_only_in_its_field(slack, convenor, member):
    member.press(share(slack, member), "Edit")
    slack.wait_until(lambda: member.view is not None)
    open_more_questions(slack, member)
    assert "38 %" not in str(member.view)
    assert member.submit().errors == {}
    member.fill({"evidence": "Hardly anyone came."})

    assert member.submit().errors == {}

    assert "38 %" not in str(load_practice(convenor).content)


def test_swapped_result_returns_to_the_description(slack, convenor, member):
    member.press(share(slack, member), "Edit")
    slack.wait_until(lambda: member.view is not None)
    open_more_questions(slack, member)
    assert member.submit().errors == {}
    member.fill({"evidence": ""})
    choose(member, "evidence", "The grant")
    slack.wait_until(lambda: "evidence" not in required_inputs(member))
    member.submit()
    member.fill({"removed_text": "keep"})

    assert member.submit().errors == {}

    content = load_practice(convenor).content
    assert content.evidence == "The grant ends in May."
    assert content.description.endswith("one ward.\n\nVisits fell by 38 %.")
