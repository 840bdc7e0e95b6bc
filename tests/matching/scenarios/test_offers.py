"""`/sig offer`: the form, the list, concurrent edits and the practice card."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.domain.common.clock import system_clock
from storage.group import members, sigs

from support.groups import TEAM
from support.scenarios_forms import fill, seen, share, unfold
from support.scenarios_matching import CHANNEL, FITTING, TEXT, open_offer, seated, state


@pytest.fixture
def people(slack, convenor):
    return seated(slack, convenor)


def in_days(number):
    return (system_clock() + timedelta(days=number)).date().isoformat()


def test_mistakes_stand_beside_their_fields_and_nothing_is_lost(slack, people):
    member, *_ = people
    open_offer(slack, member)
    text = "?!"
    values = {"kind": "need", "theme": "ai", "text": text, "until": in_days(-2)}
    fill(slack, member, values | {"print": ["print"]})

    outcome = member.submit()

    assert "date has passed" in outcome.errors["until"]
    assert "describe it in a sentence" in outcome.errors["text"]
    typed = member.view["state"]["values"]
    assert typed["text"]["value"]["value"] == text
    fill(slack, member, {"until": in_days(20), "text": TEXT})
    assert member.submit().errors == {}
    slack.wait_until(lambda: seen(member, CHANNEL, "Saved and open until"))
    (saved,) = seen(member, CHANNEL, "Saved and open until")
    assert "may be listed in the white paper's annex" in saved.text


def test_contact_details_are_asked_about_before_they_are_saved(slack, people):
    member, *_ = people
    open_offer(slack, member)
    text = "Write to info@example.org"
    fill(slack, member, {"kind": "offer", "theme": "ai", "text": text})

    assert member.submit().errors == {}
    slack.wait_until(lambda: "looks like contact details" in str(member.view))
    assert member.view["state"]["values"]["text"]["value"]["value"] == text
    assert seen(member, CHANNEL, "Saved and open until") == []
    assert member.submit().errors == {}

    slack.wait_until(lambda: seen(member, CHANNEL, "Saved and open until"))
    assert member.view is None


def test_the_list_keeps_its_filter_and_its_page(slack, people):
    member, *_ = people
    for number in range(8):
        kind = "need" if number else "offer"
        state(slack, member, kind, f"Number {number} of eight")
    member.command("/sig", "offer list", channel=CHANNEL)
    slack.wait_until(
        lambda: seen(member, CHANNEL, "Your cluster's offers and requests")
    )

    def listed():
        return seen(member, CHANNEL, "*")[-1]

    member.press(listed(), "Requests")
    slack.wait_until(lambda: "Open requests" in listed().text)
    member.press(listed(), "Next")
    slack.wait_until(lambda: "7 to 7" in listed().text)
    assert "Number 1 of eight" in str(listed().blocks)
    member.press(listed(), "Close")
    slack.wait_until(lambda: "Closed. This request" in listed().text)

    assert "Open requests:* 6." in listed().text
    member.press(listed(), "Ours")
    slack.wait_until(lambda: "Your cluster's offers and requests" in listed().text)
    member.press(listed(), "Next")
    slack.wait_until(lambda: "7 to 8" in listed().text)
    member.press(listed(), "Reopen")
    slack.wait_until(lambda: "Reopened until" in listed().text)


def test_two_who_change_it_at_once_lose_no_text(slack, convenor, people):
    member, _, colleague = people
    state(slack, member, "need", TEXT)
    join_cluster_of(convenor, member, colleague)
    colleague.command("/sig", "offer list", channel=CHANNEL)
    slack.wait_until(
        lambda: seen(colleague, CHANNEL, "Your cluster's offers and requests")
    )
    member.press(seen(member, CHANNEL, "Saved and open until")[0], "Edit")
    colleague.press(
        seen(colleague, CHANNEL, "Your cluster's offers and requests")[0], "Edit"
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
            members.find_person(session, TEAM, each.id) for each in (member, colleague)
        )
        place = members.membership(session, sig.id, other.id)
        cluster_id = members.membership(session, sig.id, one.id).cluster_id
        members.set_membership(session, replace(place, cluster_id=cluster_id))


def test_an_offer_belongs_to_a_practice_and_stands_on_its_card(slack, people):
    member, other, chair = people
    share(slack, other, channel=CHANNEL)
    slack.wait_until(lambda: seen(chair, CHANNEL, "has been submitted"))
    open_offer(slack, member)
    unfold(slack, member)
    assert member.options("practice", "p-1") == []
    chair.command("/practice", "accept P-1", channel=CHANNEL)
    slack.wait_until(lambda: seen(chair, CHANNEL, "has been accepted"))

    assert [each["value"] for each in member.options("practice", "p-1")] == ["1"]
    fill(slack, member, {"kind": "offer", "theme": "ai", "text": FITTING})
    fill(slack, member, {"practice": "1"})
    assert member.submit().errors == {}
    slack.wait_until(lambda: seen(member, CHANNEL, "Saved and open until"))

    other.command("/practice", "show P-1", channel=CHANNEL)
    slack.wait_until(lambda: slack.said("Offers and requests"))
    (card,) = slack.said("Offers and requests")
    assert f"Tallinn Health Cluster offers: {FITTING}" in str(card["body"])


def test_somebody_without_a_cluster_is_told_what_to_do(slack, people):
    *_, chair = people

    chair.command("/sig", "offer", channel=CHANNEL)
    slack.wait_until(lambda: seen(chair, CHANNEL, "I don't know which one you"))

    assert chair.view is None


def test_an_unknown_word_is_answered_with_help(slack, people):
    member, *_ = people

    member.command("/sig", "offer lst", channel=CHANNEL)

    slack.wait_until(lambda: seen(member, CHANNEL, "I don't recognise"))


def test_pairs_come_in_pages_and_a_group_without_any_hears_so(slack, people):
    member, other, _ = people
    member.command("/sig", "match", channel=CHANNEL)
    slack.wait_until(lambda: seen(member, CHANNEL, "no matches at the moment"))
    for number in range(5):
        state(slack, member, "need", f"{TEXT} {number}")
    state(slack, other, "offer", FITTING)

    def listed():
        return member.messages(CHANNEL)[-1].text

    member.command("/sig", "match", channel=CHANNEL)
    slack.wait_until(lambda: "1 to 4 of 5" in listed())
    member.press(member.messages(CHANNEL)[-1], "Next")
    slack.wait_until(lambda: "5 to 5 of 5" in listed())
    member.press(member.messages(CHANNEL)[-1], "Previous")
    slack.wait_until(lambda: "1 to 4 of 5" in listed())


def test_the_list_opens_the_form_too(slack, people):
    member, *_ = people
    member.command("/sig", "offer list", channel=CHANNEL)
    slack.wait_until(lambda: seen(member, CHANNEL, "none yet"))

    member.press(seen(member, CHANNEL, "none yet")[0], "New")

    slack.wait_until(lambda: member.view is not None)
