"""Editing a practice: by its author, concurrently and repeatedly."""

from dataclasses import replace
from functools import partial

import pytest

from templates.practices.short_form import MAY_PRINT

from support.practices.scenarios_reviews import change_licence, load_practice
from support.slack.forms import (
    STEP_1,
    field_text,
    messages_with,
    open_form,
    options,
    share_practice,
)

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


on_both_databases = pytest.mark.parametrize(
    "database_url", ["sqlite", "postgresql"], indirect=True
)


@pytest.fixture
def database_url(request):
    """SQLite, unless the test also needs PostgreSQL's locking."""
    return request.getfixturevalue(f"{getattr(request, 'param', 'sqlite')}_url")


def test_author_can_edit_before_acceptance(slack, convenor):
    member = slack.person("UMEMBER")
    chair = slack.person("UCHAIR")
    share_practice(slack, member, channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "has been sent to the chair")
    )

    open_form(slack, member, channel=CHANNEL, text="edit p-01")
    assert member.view["title"]["text"] == "Edit P-1"
    member.fill({"title": "A better title"})
    assert member.submit().errors == {}
    ticked = member.view["state"]["values"]["consent"]["value"]["selected_options"]
    assert [option["value"] for option in ticked] == ["rights", "publish", "patients"]
    member.fill({"evidence": "500 checks by now."})
    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "Your changes to"))

    chair.command("/practice", "accept 1 good", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "has been accepted as good practice")
    )
    member.command("/practice", "show P-1", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "A better title"))
    slack.wait_until(lambda: slack.said("500 checks by now."))


def test_unsaved_edit_is_private(slack, convenor):
    member = slack.person("UMEMBER")
    chair = slack.person("UCHAIR")
    share_practice(slack, member, channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "has been sent to the chair")
    )
    open_form(slack, member, channel=CHANNEL, text="edit P-1")
    member.fill({"title": "Not yet for others"})
    assert member.submit().errors == {}
    member.fill({"evidence": "Half a sente"})
    member.press(member.view, "Save and finish later")
    slack.wait_until(lambda: "has been saved" in str(member.view))
    member.close_view()

    chair.command("/practice", "show P-1", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, f"P-1 {STEP_1['title']}"))
    open_form(slack, member, channel=CHANNEL, text="edit P-1")

    assert field_text(member.view, "title") == "Not yet for others"
    assert member.submit().errors == {}
    assert field_text(member.view, "evidence") == "Half a sente"
    assert not slack.said("Half a sente") or not messages_with(
        chair, CHANNEL, "Half a sente"
    )


def test_members_only_edit_hides_title_in_announcement(slack, convenor):
    member = slack.person("UMEMBER")
    guest = slack.person("UGUEST")
    share_practice(slack, member, channel=CHANNEL)
    slack.wait_until(lambda: messages_with(guest, CHANNEL, STEP_1["title"]))

    open_form(slack, member, channel=CHANNEL, text="edit P-1")
    assert member.submit().errors == {}
    member.fill({"visibility": "sig_only"})
    assert member.submit().errors == {}

    slack.wait_until(lambda: not messages_with(guest, CHANNEL, STEP_1["title"]))
    assert messages_with(guest, CHANNEL, "(members only)")


@on_both_databases
def test_duplicate_edit_delivery_is_not_conflict(slack, convenor):
    member = slack.person("UMEMBER")
    share_practice(slack, member, channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "has been sent to the chair")
    )
    open_form(slack, member, channel=CHANNEL, text="edit P-1")
    member.fill({"title": "Once"})

    slack.faults.duplicate_next()
    assert member.submit().errors == {}
    member.fill({"evidence": "Twice the same."})
    slack.faults.duplicate_next()
    assert member.submit().errors == {}

    slack.wait_until(
        lambda: len(messages_with(member, CHANNEL, "Your changes to")) == 2
    )
    assert messages_with(member, CHANNEL, "went wrong") == []


@pytest.mark.slow
def test_stale_accept_button_does_not_accept_newer_revision(slack, convenor):
    member = slack.person("UMEMBER")
    chair = slack.person("UCHAIR")
    share_practice(slack, member, channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "has been submitted"))
    (announcement,) = messages_with(chair, CHANNEL, "has been submitted")
    card = options(slack, chair, announcement)
    open_form(slack, member, channel=CHANNEL, text="edit P-1")
    member.fill({"title": "Something else"})
    assert member.submit().errors == {}
    assert member.submit().errors == {}

    chair.press(card, "Accept")
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "has changed", "Something else")
    )
    # The announcement itself is brought up to date by the outbox, a moment later.
    slack.wait_until(
        lambda: (
            "“Something else”"
            in messages_with(chair, CHANNEL, "has been submitted")[0].text
        )
    )
    chair.press(messages_with(chair, CHANNEL, "has changed")[0], "Accept")
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "has been accepted. I've notified")
    )


@pytest.mark.slow
@on_both_databases
def test_concurrent_edit_warns_and_keeps_both_texts(slack, convenor):
    member = slack.person("UMEMBER")
    chair = slack.person("UCHAIR")
    share_practice(slack, member, channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "has been sent to the chair")
    )
    for person in (member, chair):
        open_form(slack, person, channel=CHANNEL, text="edit P-1")
        assert person.submit().errors == {}
    member.fill({"evidence": "What the author says."})
    assert member.submit().errors == {}
    chair.fill({"evidence": "What the chair says."})

    assert chair.submit().errors == {}

    warning = str(chair.view["blocks"][0])
    assert "Someone else changed P-1 while you were editing" in warning
    assert "Results" in warning
    assert field_text(chair.view, "evidence") == "What the chair says."
    assert load_practice(convenor, 1).content.evidence == "What the author says."

    chair.press(chair.view, "Show changes")
    slack.wait_until(lambda: "changes" in chair.view["title"]["text"])
    assert "What the author says." in str(chair.view["blocks"])
    chair.close_view()
    chair.close_view()
    open_form(slack, chair, channel=CHANNEL, text="edit P-1")
    assert chair.submit().errors == {}
    assert field_text(chair.view, "evidence") == "What the chair says."

    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Your changes to"))
    assert load_practice(convenor, 1).content.evidence == "What the chair says."
    open_form(slack, chair, channel=CHANNEL, text="compare P-1")
    diff = str(chair.view["blocks"])
    assert "'text': 'author '" in diff
    assert "'text': 'chair '" in diff
    assert slack.complaints == []


def open_short_edit(slack, convenor):
    member = slack.person("UMEMBER")
    share_practice(slack, member, channel=CHANNEL)
    (sent,) = slack.wait_until(
        lambda: messages_with(member, CHANNEL, "has been sent to the chair")
    )
    member.press(sent, "Edit")
    slack.wait_until(lambda: member.view)
    return member, load_practice(convenor)


def test_short_form_changes_only_what_was_edited(slack, convenor):
    member, before = open_short_edit(slack, convenor)
    assert "Step 1" not in str(member.view)

    member.fill({"title": "A better title"})
    assert member.submit().errors == {}

    after = load_practice(convenor)
    assert member.view is None
    assert after.content == replace(before.content, title="A better title")
    assert after.consent == before.consent


def test_short_form_warns_about_new_contact_details(slack, convenor):
    member, before = open_short_edit(slack, convenor)

    member.fill({"result": "Ask anna@example.org."})
    member.submit()

    assert "looks like contact details" in str(member.view)
    assert load_practice(convenor).content == before.content


def test_own_list_and_plain_words_lead_to_the_short_form(slack, convenor):
    member, _ = open_short_edit(slack, convenor)
    member.close_view()
    direct = slack.workspace.direct_channel(member.id).id
    member.command("/practice", "mine", channel=direct)
    member.say(direct, "edit P-1")

    for text, label in (("Your practices", "Edit"), ("Edit P-1?", "Yes")):
        (message,) = slack.wait_until(partial(messages_with, member, direct, text))
        member.press(message, label)
        assert slack.wait_until(lambda: member.view)["callback_id"] == "practice_idea"
        member.close_view()


def reopen_under_new_licence(slack, convenor):
    member, _ = open_short_edit(slack, convenor)
    member.close_view()
    change_licence(convenor)
    member.command("/practice", "edit P-1", channel=CHANNEL)
    slack.wait_until(lambda: member.view)
    return member


@pytest.mark.parametrize(
    ("answers", "licence"),
    [({MAY_PRINT: MAY_PRINT}, "CC0-1.0"), ({"title": "Better"}, "CC-BY-4.0")],
)
def test_new_licence_applies_only_if_the_author_chooses_it(
    slack, convenor, answers, licence
):
    member = reopen_under_new_licence(slack, convenor)

    member.fill(answers)
    assert member.submit().errors == {}

    assert load_practice(convenor).consent.licence == licence
    assert load_practice(convenor).may_be_published


def test_long_form_does_not_tick_a_new_licence(slack, convenor):
    member = reopen_under_new_licence(slack, convenor)
    member.press(member.view, "More questions")
    slack.wait_until(lambda: "Step 1" in str(member.view))
    assert member.submit().errors == {}

    assert "consent" in member.submit().errors
    member.fill({"consent": ["rights", "publish", "patients"]})
    assert member.submit().errors == {}
    assert load_practice(convenor).consent.licence == "CC0-1.0"


def test_open_form_gives_no_consent_to_a_later_licence(slack, convenor):
    member, before = open_short_edit(slack, convenor)
    change_licence(convenor)

    assert member.submit().errors == {}

    assert load_practice(convenor).consent == before.consent
