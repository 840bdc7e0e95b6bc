"""`/whitepaper outline`, `edit`, `section` and `comment`, through Slack."""

import pytest

from bot.domain.common.permissions import Role
from storage.group import sigs
from storage.whitepaper import sections

from support.groups import TEAM, assign_role
from support.slack.forms import field_text, messages_with, submit_for_notes

CHANNEL = "CSIG"


@pytest.fixture
def chair(slack, convenor):
    return slack.person("UCHAIR")


@pytest.fixture
def member(slack, convenor):
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", Role.MEMBER, "EE")
    return slack.person("UMEMBER")


def run_command(slack, person, text, words):
    """Run a command and return the reply that contains ``words``."""
    before = len(messages_with(person, CHANNEL, words))
    person.command("/whitepaper", text, channel=CHANNEL)
    slack.wait_until(lambda: len(messages_with(person, CHANNEL, words)) > before)
    return messages_with(person, CHANNEL, words)[-1]


def press(slack, person, message, button, words, **options):
    """Press a button and return the message that contains ``words``."""
    person.press(message, button, **options)
    slack.wait_until(lambda: messages_with(person, CHANNEL, words))
    return messages_with(person, CHANNEL, words)[-1]


def wait_for_card(slack, person, words):
    """Wait for a section card, or its replacement, that contains ``words``."""

    def matches():
        return [
            message
            for message in messages_with(person, CHANNEL, words)
            if "White paper outline" not in str(message.blocks)
        ]

    slack.wait_until(matches)
    return matches()[-1]


def open_form(slack, person, action):
    action()
    slack.wait_until(lambda: person.view is not None)


def edit(slack, person, key):
    """Open a section's edit modal."""
    open_form(
        slack,
        person,
        lambda: person.command("/whitepaper", f"edit {key}", channel=CHANNEL),
    )


def test_concurrent_section_edits_are_combined_and_restored(
    slack, convenor, chair, member
):
    run_command(slack, chair, "outline", "White paper outline")
    history = run_command(slack, chair, "section introduction", "Introduction")
    assert "This section hasn't been written yet" in str(history.blocks)

    edit(slack, chair, "introduction")
    chair.fill({"body": "The chair's text.", "reason": "First attempt"})
    other = slack.person("UOTHER")
    assign_role(convenor.deps.db, CHANNEL, "UOTHER", Role.EDITOR)
    edit(slack, other, "Introduction")
    other.fill({"body": "The editor's text."})
    assert chair.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "has been saved as revision 2")
    )
    assert other.submit().errors == {}

    assert "Someone else saved this section" in str(other.view["blocks"])
    assert "The chair's text." in str(other.view["blocks"])
    assert field_text(other.view, "body") == "The editor's text."
    other.fill({"body": "The chair's text. The editor's text."})
    other.submit()
    slack.wait_until(
        lambda: messages_with(other, CHANNEL, "has been saved as revision 3")
    )
    press(
        slack,
        other,
        messages_with(other, CHANNEL, "revision 3")[-1],
        "Show changes",
        "Added",
    )
    history = run_command(slack, other, "section introduction", "revision 3")
    assert "First attempt" in str(history.blocks)
    press(
        slack, other, history, "Restore", "revision 2 has been restored as revision 4"
    )
    assert slack.complaints == []


@pytest.mark.slow
def test_chair_rearranges_outline(slack, chair, member):
    outline = run_command(slack, chair, "outline", "White paper outline")
    first = outline.blocks[1]["accessory"]["value"]
    chair.press(outline, "View", value=first)
    card = wait_for_card(slack, chair, "*1. Title page*")

    open_form(slack, chair, lambda: chair.press(card, "Settings"))
    chair.fill({"title": "Cover", "due": "2026-12-24"})
    assert chair.submit().errors == {}
    wait_for_card(slack, chair, "*1. Cover*")
    open_form(slack, chair, lambda: chair.press(outline, "Add section"))
    chair.fill({"title": "Ethics"})
    assert chair.submit().errors == {}
    card = wait_for_card(slack, chair, "*12. Ethics*")
    for button, words in (
        ("Move up", "*11. Ethics*"),
        ("Lock", ":lock:"),
        ("Unlock", "*11. Ethics*\n"),
        ("Remove", "has been removed"),
        ("Restore section", "have been restored"),
    ):
        chair.press(card, button)
        card = wait_for_card(slack, chair, words)
    press(slack, chair, outline, "Use short outline", "*3. Key issues*")

    assert "Add section" not in str(
        run_command(slack, member, "outline", "White paper outline").blocks
    )
    assert slack.complaints == []


@pytest.mark.slow
def test_comment_position_and_reply_flow(slack, convenor, chair, member):
    comments = run_command(slack, chair, "comments", "Comments on the white paper")
    open_form(slack, chair, lambda: chair.press(comments, "Request comments"))
    chair.fill({"until": "2099-01-01", "sections": ["analysis"]})
    assert chair.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "Please comment on the white paper")
    )

    open_form(
        slack,
        member,
        lambda: member.command("/whitepaper", "comment analysis", channel=CHANNEL),
    )
    assert submit_for_notes(member).keys() == {"text"}
    member.fill({"text": "Say more about costs.", "proposal": "Costs fell."})
    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "Thanks. Your comment"))
    open_form(
        slack,
        member,
        lambda: member.command("/whitepaper", "position analysis", channel=CHANNEL),
    )
    member.fill({"text": "We agree otherwise.", "consolidates": ["1"]})
    assert member.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "The position of Cluster EE")
    )

    listing = run_command(
        slack, chair, "comments analysis", "Comments on Cross-cutting"
    )
    assert "included in the cluster's position" in str(listing.blocks)
    open_form(slack, chair, lambda: chair.press(listing, "Reply", value="1"))
    chair.fill({"state": "accepted", "answer": "It is in."})
    assert chair.submit().errors == {}
    slack.wait_until(
        lambda: [
            message
            for message in member.direct_messages()
            if "It is in." in message.text
        ]
    )
    assert slack.complaints == []


@pytest.mark.extended
def test_long_section_is_sent_as_file(slack, convenor, chair):
    edit(slack, chair, "introduction")
    chair.fill({"body": "Words. " * 400})
    assert chair.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "has been saved as revision 2")
    )
    with convenor.deps.db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        stored = next(
            stored
            for stored in sections.list_sections(session, sig.id)
            if stored.section.key == "introduction"
        )
        sections.write(
            session,
            stored.id,
            "Words. " * 600,
            author_id=None,
            reason="",
            base_revision=2,
            now=convenor.deps.clock(),
        )

    run_command(slack, chair, "edit introduction", "Slack forms only allow 3000")
    slack.wait_until(
        lambda: [
            message
            for message in chair.direct_messages()
            if "between the two markers" in message.text
        ]
    )

    run_command(slack, chair, "edit itnroduction", "Did you mean Introduction")
    assert slack.complaints == []


def test_members_do_not_see_a_quotation_that_has_left_the_paper(slack, chair, member):
    chair.command("/whitepaper", "edit analysis", channel=CHANNEL)
    slack.wait_until(lambda: chair.view)
    chair.fill({"body": "- *Van* (Italy, P-9): “The mayor refused.” Grants are short."})
    assert not chair.submit().errors

    shown = run_command(slack, member, "section analysis", "revision 2")
    member.command("/sig", "search grants", channel=CHANNEL)
    found = slack.wait_until(lambda: messages_with(member, CHANNEL, "grants"))

    for message in (shown, found[-1]):
        assert "are short" in str(message.blocks)
        assert "mayor" not in str(message.blocks)
