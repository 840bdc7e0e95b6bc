"""`/sig offer`: the form, the list, concurrent edits and the practice card."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.domain.common.clock import system_clock
from storage.group import members, sigs

from support.groups import TEAM
from support.scenarios_matching import (
    CHANNEL,
    MATCHING_TEXT,
    TEXT,
    create_offer,
    open_offer,
    seed_members,
)
from support.slack.forms import expand_form, fill, messages_with, share_practice

pytestmark = pytest.mark.extended


@pytest.fixture
def people(slack, convenor):
    return seed_members(slack, convenor)


def in_days(number):
    return (system_clock() + timedelta(days=number)).date().isoformat()


def test_errors_are_shown_inline_and_input_is_kept(slack, people):
    member, *_ = people
    open_offer(slack, member)
    text = "?!"
    values = {"kind": "need", "theme": "ai", "text": text, "until": in_days(-2)}
    fill(slack, member, values | {"print": ["print"]})

    outcome = member.submit()

    assert "date has passed" in outcome.errors["until"]
    assert "describe it in a sentence" in outcome.errors["text"]
    inputs = member.view["state"]["values"]
    assert inputs["text"]["value"]["value"] == text
    fill(slack, member, {"until": in_days(20), "text": TEXT})
    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "Saved and open until"))
    (saved,) = messages_with(member, CHANNEL, "Saved and open until")
    assert "may be listed in the white paper's annex" in saved.text


def test_contact_details_trigger_warning_before_saving(slack, people):
    member, *_ = people
    open_offer(slack, member)
    text = "Write to info@example.org"
    fill(slack, member, {"kind": "offer", "theme": "ai", "text": text})

    assert member.submit().errors == {}
    slack.wait_until(lambda: "looks like contact details" in str(member.view))
    assert member.view["state"]["values"]["text"]["value"]["value"] == text
    assert messages_with(member, CHANNEL, "Saved and open until") == []
    assert member.submit().errors == {}

    slack.wait_until(lambda: messages_with(member, CHANNEL, "Saved and open until"))
    assert member.view is None


@pytest.mark.slow
def test_list_keeps_filter_and_page(slack, people):
    member, *_ = people
    for number in range(8):
        kind = "need" if number else "offer"
        create_offer(slack, member, kind, f"Number {number} of eight")
    member.command("/sig", "offer list", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "Your cluster's offers and requests")
    )

    def latest_list():
        return messages_with(member, CHANNEL, "*")[-1]

    member.press(latest_list(), "Requests")
    slack.wait_until(lambda: "Open requests" in latest_list().text)
    member.press(latest_list(), "Next")
    slack.wait_until(lambda: "7 to 7" in latest_list().text)
    assert "Number 1 of eight" in str(latest_list().blocks)
    member.press(latest_list(), "Close")
    slack.wait_until(lambda: "Closed. This request" in latest_list().text)

    assert "Open requests:* 6." in latest_list().text
    member.press(latest_list(), "Ours")
    slack.wait_until(lambda: "Your cluster's offers and requests" in latest_list().text)
    member.press(latest_list(), "Next")
    slack.wait_until(lambda: "7 to 8" in latest_list().text)
    member.press(latest_list(), "Reopen")
    slack.wait_until(lambda: "Reopened until" in latest_list().text)


def test_concurrent_edit_shows_both_texts(slack, convenor, people):
    member, _, colleague = people
    create_offer(slack, member, "need", TEXT)
    join_cluster_of(convenor, member, colleague)
    colleague.command("/sig", "offer list", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(colleague, CHANNEL, "Your cluster's offers and requests")
    )
    member.press(messages_with(member, CHANNEL, "Saved and open until")[0], "Edit")
    colleague.press(
        messages_with(colleague, CHANNEL, "Your cluster's offers and requests")[0],
        "Edit",
    )
    slack.wait_until(lambda: member.view and colleague.view)

    fill(slack, colleague, {"text": "Saved first"})
    assert colleague.submit().errors == {}
    fill(slack, member, {"text": "Saved second"})
    assert member.submit().errors == {}
    slack.wait_until(lambda: "Someone else saved a different text" in str(member.view))

    assert "Saved first" in str(member.view["blocks"][0])
    assert member.view["state"]["values"]["text"]["value"]["value"] == "Saved second"
    assert member.submit().errors == {}
    slack.wait_until(lambda: "Saved second" in str(member.messages(CHANNEL)[-1].blocks))


def join_cluster_of(convenor, member, colleague):
    with convenor.deps.db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        one, other = (
            members.find_person(session, TEAM, person.id)
            for person in (member, colleague)
        )
        membership = members.membership(session, sig.id, other.id)
        cluster_id = members.membership(session, sig.id, one.id).cluster_id
        members.set_membership(session, replace(membership, cluster_id=cluster_id))


def test_linked_offer_appears_on_practice_card(slack, people):
    member, other, chair = people
    share_practice(slack, other, channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "has been submitted"))
    open_offer(slack, member)
    expand_form(slack, member)
    assert member.options("practice", "p-1") == []
    chair.command("/practice", "accept P-1", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "has been accepted"))

    assert [option["value"] for option in member.options("practice", "p-1")] == ["1"]
    fill(slack, member, {"kind": "offer", "theme": "ai", "text": MATCHING_TEXT})
    fill(slack, member, {"practice": "1"})
    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "Saved and open until"))

    other.command("/practice", "show P-1", channel=CHANNEL)
    slack.wait_until(lambda: slack.said("Offers and requests"))
    (card,) = slack.said("Offers and requests")
    assert f"Tallinn Health Cluster offers: {MATCHING_TEXT}" in str(card["body"])


def test_member_without_cluster_gets_instructions(slack, people):
    *_, chair = people

    chair.command("/sig", "offer", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "I don't know which one you")
    )

    assert chair.view is None


def test_unknown_subcommand_shows_help(slack, people):
    member, *_ = people

    member.command("/sig", "offer lst", channel=CHANNEL)

    slack.wait_until(lambda: messages_with(member, CHANNEL, "I don't recognise"))


@pytest.mark.slow
def test_matches_are_paged_and_empty_list_says_so(slack, people):
    member, other, _ = people
    member.command("/sig", "match", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "no matches at the moment"))
    for number in range(5):
        create_offer(slack, member, "need", f"{TEXT} {number}")
    create_offer(slack, other, "offer", MATCHING_TEXT)

    def latest_list():
        return member.messages(CHANNEL)[-1].text

    member.command("/sig", "match", channel=CHANNEL)
    slack.wait_until(lambda: "1 to 4 of 5" in latest_list())
    member.press(member.messages(CHANNEL)[-1], "Next")
    slack.wait_until(lambda: "5 to 5 of 5" in latest_list())
    member.press(member.messages(CHANNEL)[-1], "Previous")
    slack.wait_until(lambda: "1 to 4 of 5" in latest_list())


def test_new_button_in_list_opens_form(slack, people):
    member, *_ = people
    member.command("/sig", "offer list", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "none yet"))

    member.press(messages_with(member, CHANNEL, "none yet")[0], "New")

    slack.wait_until(lambda: member.view is not None)


@pytest.mark.parametrize(
    ("first", "second", "noun"),
    [("need", "offer", "request"), ("offer", "need", "offer")],
)
def test_confirmation_says_whether_it_matches(slack, people, first, second, noun):
    member, other, *_ = people
    create_offer(slack, member, first, TEXT)
    create_offer(slack, other, second, MATCHING_TEXT)

    (alone,) = messages_with(member, CHANNEL, "Saved and open until")
    (matched,) = messages_with(other, CHANNEL, "Saved and open until")
    assert "matches it yet" in str(alone.blocks)
    assert f"It matches 1 {noun}." in str(matched.blocks)
    other.press(matched, "View matches")
    slack.wait_until(lambda: messages_with(other, CHANNEL, "Matching offers and"))
