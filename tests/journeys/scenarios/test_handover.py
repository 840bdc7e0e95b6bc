"""From an empty workspace: the chair hands over, and members leave."""

import pytest

from support.meetings.months import CHANNEL

pytestmark = pytest.mark.slow


def test_only_chair_hands_over_and_then_leaves(months):
    months.set_up()
    stage = months.stage
    anna = months.chair
    bruno = months.bruno

    anna.command("/sig", "leave", channel=CHANNEL)
    anna.press(stage.ephemeral(anna, "at least one chair"), "Hand over the chair")
    stage.wait_for_modal(anna, "members_handover_form")
    anna.fill({"person": anna.id})
    assert "That's you" in anna.submit().errors["person"]
    months.submit(anna, "members_handover_form", {"person": bruno.id})

    stage.ephemeral(anna, "<@UBRUNO> is now the chair", "*Member*")
    stage.message(months.clara, "<@UBRUNO> has taken over from <@UANNA> as chair")
    notice = months.direct_message(bruno, "has changed from Member to *Chair*")
    bruno.press(notice, "Show overview")
    months.direct_message(bruno, "Next meeting")
    anna.command("/sig", "handover", channel=CHANNEL)
    stage.ephemeral(anna, "Only the chair can")

    anna.command("/sig", "leave", channel=CHANNEL)
    anna.press(stage.ephemeral(anna, "Leave *Digital Health SIG*?"), "Leave group")
    months.direct_message(bruno, "<@UANNA> has left")

    # A successor who has never used the bot is added, and asked to join.
    bruno.command("/sig", "handover @eva", channel=CHANNEL)
    months.submit(bruno, "members_handover_form", {"role": "vice_chair"})
    notice = months.direct_message(months.eva, "added to", "*Chair*")
    months.eva.press(notice, "Show overview")
    stage.wait_for_modal(months.eva, "members_welcome")


def test_chair_replaces_a_representative_who_left(months):
    months.set_up()
    chair = months.chair
    clara = months.clara

    clara.command("/sig", "leave", channel=CHANNEL)
    clara.press(months.stage.ephemeral(clara, "Leave *Digital"), "Leave group")

    notice = months.direct_message(
        chair, "<@UCLARA> has left", "*Musterland MedTech* has no representative left"
    )
    chair.press(notice, "Add a representative")
    months.submit(chair, "members_change_who", {"person": months.eva.id})
    months.submit(chair, "members_change_form", {"cluster": "Musterland MedTech"})
    months.direct_message(months.eva, "You've been added", "*Member*")
