"""A recommendation through Slack: proposal, consultation, objection and decision."""

from datetime import timedelta

import pytest

from bot.domain.common.permissions import Role
from bot.domain.recommendations.rounds import RoundReply, Stance
from bot.services.group import members
from bot.services.group.members import Origin
from bot.services.recommendations import commands as recommendations
from bot.services.recommendations import rounds

from support.groups import TEAM, assign_role
from support.paper.scenarios_papers import CHANNEL
from support.slack.forms import messages_with

VALUES = {
    "title": "Let vouchers cross borders",
    "statement": "Regions should let vouchers be spent elsewhere.",
    "addressees": ["regional"],
}


def propose(slack, person):
    person.command("/whitepaper", "recommend", channel=CHANNEL)
    slack.wait_until(lambda: person.view is not None)
    person.fill(VALUES)
    assert person.submit().errors == {}
    slack.wait_until(lambda: messages_with(person, CHANNEL, "Saved as *R-1*"))
    return messages_with(person, CHANNEL, "Saved as *R-1*")[-1]


def consult(slack, convenor, chair):
    """Open a consultation as the chair and return its channel message."""
    chair.press(propose(slack, chair), "Consult clusters…")
    slack.wait_until(lambda: chair.view is not None)
    day = convenor.deps.clock().date() + timedelta(days=7)
    chair.fill({"closes_on": day.isoformat()})
    assert chair.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(
            chair, CHANNEL, "Does your cluster support this recommendation?"
        )
    )
    return messages_with(
        chair, CHANNEL, "Does your cluster support this recommendation?"
    )[0]


def test_objection_in_consultation_goes_to_chair(slack, convenor):
    chair = slack.person("UCHAIR")
    member = slack.person("UMEMBER")
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", Role.MEMBER, "EE")
    question = consult(slack, convenor, chair)
    assert not question.ephemeral

    member.press(question, "Object…")
    slack.wait_until(lambda: member.view is not None)
    member.fill({"reason": "Who pays for it?", "is_printed": ["yes"]})
    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "objects (R-1)"))
    assert messages_with(member, CHANNEL, "objects (R-1)")[0].ephemeral
    chair.command("/whitepaper", "recommend R-1", channel=CHANNEL)
    slack.wait_until(lambda: "Who pays for it?" in str(chair.messages(CHANNEL)))
    chair.press(card(chair), "Close consultation")

    slack.wait_until(lambda: messages_with(member, CHANNEL, "objected"))
    assert slack.complaints == []


def card(person):
    cards = [
        post
        for post in person.messages(CHANNEL)
        if post.ephemeral and "recommendation_end" in str(post.blocks)
    ]
    return cards[-1]


@pytest.mark.slow
def test_consultation_without_objection_adopts(slack, convenor):
    chair = slack.person("UCHAIR")
    member = slack.person("UMEMBER")
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", Role.MEMBER, "EE")
    assign_role(convenor.deps.db, CHANNEL, "UCHAIR", Role.CHAIR, "LV")
    question = consult(slack, convenor, chair)

    member.press(question, "Support")
    slack.wait_until(lambda: messages_with(member, CHANNEL, "supports it (R-1)"))
    chair.command("/whitepaper", "recommend R-1", channel=CHANNEL)
    slack.wait_until(lambda: "recommendation_end" in str(chair.messages(CHANNEL)))
    chair.press(card(chair), "Close consultation")

    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "it has been *adopted* (decision D-1)")
    )
    slack.wait_until(lambda: messages_with(member, CHANNEL, "Consultation closed:"))
    assert "recommendation_say_support" not in str(member.messages(CHANNEL))
    assert slack.complaints == []


@pytest.mark.extended
def test_missing_addressee_keeps_modal_open(slack, convenor):
    chair = slack.person("UCHAIR")
    chair.command("/whitepaper", "recommend", channel=CHANNEL)
    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"title": "A title", "statement": "A statement."})

    errors = chair.submit().errors

    assert errors == {"addressees": "Please complete this required field."}
    assert chair.view is not None


@pytest.mark.slow
def test_members_can_list_recommendations(slack, convenor):
    chair = slack.person("UCHAIR")
    member = slack.person("UMEMBER")
    propose(slack, chair)

    member.command("/whitepaper", "recommendations", channel=CHANNEL)

    slack.wait_until(lambda: messages_with(member, CHANNEL, "*1 recommendation*"))


def edit_elsewhere(convenor, **changes):
    """Edit the recommendation as the chair, outside the open modal."""
    deps = convenor.deps
    origin = Origin(team_id=TEAM, user_id="UCHAIR", channel_id=CHANNEL)
    chair = members.find(deps.db, origin)
    record = recommendations.get_recommendation(
        deps.db, deps.clock, caller=chair, text="R-1"
    ).record
    saved = recommendations.edit(
        deps.db,
        deps.clock,
        caller=chair,
        number=1,
        version=record.version,
        values=VALUES | changes,
    )
    assert saved.is_saved


@pytest.mark.slow
def test_stale_decision_reopens_modal_with_reason(slack, convenor):
    chair = slack.person("UCHAIR")
    chair.press(propose(slack, chair), "Adopt…")
    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"reason": "Nobody was against it."})
    edit_elsewhere(convenor, statement="Regions must let them.")

    assert chair.submit().errors == {}
    view = str(chair.view)
    assert "R-1 has changed since you opened this form: its wording." in view
    assert "Regions must let them." in view
    assert "Nobody was against it." in view
    assert chair.submit().errors == {}

    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "It has been *adopted*: Nobody was")
    )
    assert slack.complaints == []


@pytest.mark.extended
def test_reopening_is_announced_as_reopened(slack, convenor):
    chair = slack.person("UCHAIR")
    chair.press(propose(slack, chair), "Reject…")
    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"reason": "Too early."})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "*rejected*: Too early"))
    (card,) = slack.wait_until(
        lambda: [m for m in chair.messages(CHANNEL) if "Reopen" in str(m.blocks)]
    )

    chair.press(card, "Reopen")

    slack.wait_until(lambda: messages_with(chair, CHANNEL, "It has been *reopened*."))
    assert not messages_with(chair, CHANNEL, "Too early..")


@pytest.mark.extended
def test_conflicting_edit_asks_before_overwriting(slack, convenor):
    chair = slack.person("UCHAIR")
    chair.press(propose(slack, chair), "Edit")
    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"title": "Mine"})
    edit_elsewhere(convenor, title="Theirs")

    assert chair.submit().errors == {}
    assert "R-1 has changed since you opened this form: its title." in str(chair.view)
    assert chair.submit().errors == {}

    slack.wait_until(lambda: "*R-1* Mine" in str(chair.messages(CHANNEL)))
    assert slack.complaints == []


@pytest.mark.slow
def test_stale_objection_reopens_modal_with_input(slack, convenor):
    chair = slack.person("UCHAIR")
    member = slack.person("UMEMBER")
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", Role.MEMBER, "EE")
    question = consult(slack, convenor, chair)
    member.press(question, "Object…")
    slack.wait_until(lambda: member.view is not None)
    member.fill({"reason": "Who pays for it?", "is_printed": ["yes"]})
    start_second_round(convenor, statement="The EU should pay for them.")

    assert member.submit().errors == {}
    view = str(member.view)
    assert "The EU should pay for them." in view
    assert "Who pays for it?" in view
    # The first round's button refers to outdated wording.
    member.press(question, "Support")
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "Your reply hasn't been saved")
    )

    posts = messages_with(member, CHANNEL, "Your reply hasn't been saved")
    assert "The EU should pay for them." in str(posts[-1].blocks)
    assert slack.complaints == []


def start_second_round(convenor, **changes):
    """Close the round with an objection, reword, and open a new round."""
    deps = convenor.deps
    assign_role(deps.db, CHANNEL, "ULATVIAN", Role.MEMBER, "LV")
    chair, latvian = (
        members.find(deps.db, Origin(team_id=TEAM, user_id=user, channel_id=CHANNEL))
        for user in ("UCHAIR", "ULATVIAN")
    )
    objection = RoundReply(stance=Stance.OBJECT, reason="No.")
    rounds.record_reply(deps.db, deps.clock, caller=latvian, number=1, reply=objection)
    rounds.close_round(deps.db, deps.clock, caller=chair, number=1)
    edit_elsewhere(convenor, **changes)
    record = recommendations.get_recommendation(
        deps.db, deps.clock, caller=chair, text="R-1"
    ).record
    rounds.open_round(
        deps.db,
        deps.clock,
        caller=chair,
        number=1,
        version=record.version,
        values={"closes_on": (deps.clock().date() + timedelta(days=7)).isoformat()},
    )


@pytest.mark.extended
def test_proposer_endorses_in_the_form(slack, convenor):
    member = slack.person("UMEMBER")
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", Role.MEMBER, "EE")
    member.command("/whitepaper", "recommend", channel=CHANNEL)
    slack.wait_until(lambda: member.view is not None)
    member.fill(VALUES | {"endorse": ["yes"]})
    assert member.submit().errors == {}
    slack.wait_until(lambda: "*Endorsed by:*" in str(member.messages(CHANNEL)))

    member.press(messages_with(member, CHANNEL, "Saved as")[0], "Edit")
    slack.wait_until(lambda: member.view is not None)
    member.fill({"statement": "Regions should pay."})
    assert member.submit().errors == {}

    slack.wait_until(lambda: len(messages_with(member, CHANNEL, "Saved as")) == 2)
    assert "*Endorsed by:*" in str(messages_with(member, CHANNEL, "Saved as")[-1])
