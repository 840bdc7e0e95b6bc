"""`/sig clusters`, `networks` and `themes`, through Slack."""

from dataclasses import replace

import pytest

from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster, Network, Theme
from bot.domain.group.models import Membership
from storage.group import clusters, members, networks, sigs, themes

from support.groups import TEAM
from support.slack.forms import fill, messages_with, open_more_questions

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


@pytest.fixture
def group(convenor):
    """A group with two clusters, a network, and a member of the first cluster."""
    db = convenor.deps.db
    with db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        own = _add_cluster(session, sig, "cl-ee", "Health cluster Estonia")
        _add_cluster(session, sig, "cl-dk", "Life science Denmark")
        networks.ROWS.add(
            session,
            sig.id,
            Network(slug="sb", name="ScanBalt", kind="network", relation="liaison"),
        )
        member = members.find_person(session, TEAM, "UMEMBER")
        membership = members.membership(session, sig.id, member.id)
        members.set_membership(session, replace(membership, cluster_id=own.id))
    return db


def _add_cluster(session, sig, key, name, **profile):
    cluster = Cluster(key=key, name=name, country=key[-2:].upper(), **profile)
    return clusters.add_cluster(session, sig.id, cluster)


def set_role(db, user, role):
    with db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        person = members.find_person(session, TEAM, user)
        membership = Membership(sig_id=sig.id, person_id=person.id, role=role)
        members.set_membership(session, membership)


def run_command(slack, person, text, expected):
    """Run a command and return the latest reply containing ``expected``."""
    before = len(messages_with(person, CHANNEL, expected))
    assert person.command("/sig", text, channel=CHANNEL).ok
    slack.wait_until(lambda: len(messages_with(person, CHANNEL, expected)) > before)
    return messages_with(person, CHANNEL, expected)[-1]


def press_and_wait(slack, person, message, button, expected, **kwargs):
    """Press a button and return the latest reply containing ``expected``."""
    before = len(messages_with(person, CHANNEL, expected))
    person.press(message, button, **kwargs)
    slack.wait_until(lambda: len(messages_with(person, CHANNEL, expected)) > before)
    return messages_with(person, CHANNEL, expected)[-1]


def open_form(slack, person, text):
    assert person.command("/sig", text, channel=CHANNEL).ok
    slack.wait_until(lambda: person.view is not None)


def open_with_button(slack, person, message, button):
    person.press(message, button)
    slack.wait_until(lambda: person.view is not None)


def input_value(person, name):
    state = person.view["state"]["values"][name]["value"]
    return state.get("value") or state.get("selected_option", {}).get("value")


def test_chair_adds_cluster_and_errors_keep_input(slack, convenor):
    chair = slack.person("UCHAIR")
    open_form(slack, chair, "clusters add")
    fill(
        slack,
        chair,
        {
            "name": "Medtech cluster",
            "country": "GR",
            "nuts": "GR30 Attica",
            "zone": "Athen",
            "website": "http://example.org",
            "city": "Athens",
            "language": "el",
        },
    )

    errors = chair.submit().errors

    assert errors["nuts"] == "NUTS codes use EL for Greece: EL30."
    assert errors["zone"].endswith("Did you mean Europe/Athens?")
    assert "https://" in errors["website"]
    assert input_value(chair, "city") == "Athens"
    assert input_value(chair, "nuts") == "GR30 Attica"

    fill(
        slack,
        chair,
        {"nuts": "EL30 Attica", "zone": "athens", "website": "example.org"},
    )
    assert chair.submit().errors == {}
    assert "2 of 2" in str(chair.view["blocks"][0])
    fill(slack, chair, {"members_total": "many", "hubs": "Patras, EL63\nVolos, XX9"})
    assert set(chair.submit().errors) == {"members_total", "hubs"}
    fill(slack, chair, {"members_total": "82", "hubs": "Patras, EL63\nVolos"})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Saved. *Medtech cluster*"))

    (card,) = messages_with(chair, CHANNEL, "Saved. *Medtech cluster*")
    assert card.ephemeral
    for expected in ("82 members", "0 people, 0 practices", "Patras, EL63; Volos"):
        assert expected in card.text
    assert "EL30 Attica (NUTS 2024) · Athens · Europe/Athens" in str(card.blocks)
    assert slack.complaints == []


@pytest.mark.parametrize("typed", ["Baltic Health, Estonia", "Baltic Health (Estonia)"])
def test_country_after_a_new_clusters_name_is_selected(slack, convenor, typed):
    chair = slack.person("UCHAIR")

    open_form(slack, chair, f"clusters add {typed}")

    assert input_value(chair, "name") == "Baltic Health"
    assert input_value(chair, "country") == "EE"
    assert chair.submit().errors == {}


def test_form_without_a_country_keeps_the_whole_name(slack, convenor):
    chair = slack.person("UCHAIR")

    open_form(slack, chair, "networks add EIT Health, Spain")

    assert input_value(chair, "name") == "EIT Health, Spain"


def test_duplicate_submission_adds_one_cluster(slack, convenor):
    chair = slack.person("UCHAIR")
    open_form(slack, chair, "clusters add")
    fill(slack, chair, {"name": "Medtech cluster", "country": "DK"})

    slack.faults.duplicate_next()
    assert chair.submit().errors == {}

    assert "2 of 2" in str(chair.view["blocks"][0])
    listing = run_command(slack, chair, "clusters", "*1 cluster*")
    assert "expects 5 to 10 clusters; there is 1" in listing.text


def test_lookalike_cluster_name_is_rejected(slack, group):
    chair = slack.person("UCHAIR")
    open_form(slack, chair, "clusters add")
    fill(slack, chair, {"name": "HEALTH-CLUSTER  est\u043enia", "country": "EE"})

    outcome = chair.submit()

    assert outcome.errors == {
        "name": "This name is already used by Health cluster Estonia. "
        "See /sig clusters show cl-ee."
    }
    assert "2 clusters" in run_command(slack, chair, "clusters", "*2 clusters*").text


def test_member_edits_only_own_cluster(slack, group):
    member = slack.person("UMEMBER")
    open_form(slack, member, "clusters edit")
    fill(slack, member, {"city": "Tartu"})
    assert member.submit().errors == {}
    fill(slack, member, {"staff_fte": "0,3", "networks": ["sb"]})

    assert member.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "Saved. *Health cluster Estonia*")
    )
    (card,) = messages_with(member, CHANNEL, "Saved.")
    assert "1 person" in card.text
    assert "ScanBalt" in card.text
    assert "at least 0.5 full-time staff" in str(card.blocks)

    run_command(slack, member, "clusters edit denmark", "add and edit clusters")
    run_command(slack, member, "clusters add", "add and edit clusters")
    other_card = run_command(
        slack, member, "clusters show cl-dk", "Life science Denmark"
    )
    assert "Edit" not in str(other_card.blocks)


@pytest.mark.slow
def test_back_button_keeps_profile_input(slack, group):
    member = slack.person("UMEMBER")
    open_form(slack, member, "clusters edit cl-ee")
    member.submit()
    fill(slack, member, {"members_total": "12"})

    member.press(member.view, "Back")
    slack.wait_until(lambda: "1 of 2" in str(member.view["blocks"][0]))
    fill(slack, member, {"acronym": "HCE"})
    assert member.submit().errors == {}
    assert input_value(member, "members_total") == "12"

    fill(slack, member, {"members_total": "twelve"})
    member.press(member.view, "Back")
    slack.wait_until(
        lambda: "Please enter a whole number" in str(member.view["blocks"][0])
    )
    assert input_value(member, "members_total") == "twelve"


@pytest.mark.slow
def test_edit_conflict_shows_both_versions(slack, group):
    chair = slack.person("UCHAIR")
    member = slack.person("UMEMBER")
    open_form(slack, chair, "clusters edit cl-ee")
    open_form(slack, member, "clusters edit cl-ee")
    fill(slack, member, {"city": "Tartu"})
    assert member.submit().errors == {}
    fill(slack, chair, {"city": "Tallinn"})

    assert chair.submit().errors == {}

    assert "Someone else saved this cluster" in str(chair.view["blocks"][0])
    assert "*City:* Tartu" in str(chair.view["blocks"][0])
    assert input_value(chair, "city") == "Tallinn"
    assert chair.submit().errors == {}
    assert "2 of 2" in str(chair.view["blocks"][0])
    chair.close_view()
    card = run_command(slack, chair, "clusters show cl-ee", "Health cluster Estonia")
    assert "Tallinn" in str(card.blocks)


@pytest.mark.slow
def test_cluster_list_keeps_page_after_viewing_card(slack, convenor):
    chair = slack.person("UCHAIR")
    with convenor.deps.db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        for number in range(60):
            _add_cluster(session, sig, f"cl-{number:02}-dk", f"Cluster {number:02}")

    listing = run_command(slack, chair, "clusters", "*60 clusters*, 1 to 10")
    assert "there are 60" in listing.text
    listing = press_and_wait(slack, chair, listing, "Next", "11 to 20")
    assert "Cluster 19" in listing.text
    card = press_and_wait(slack, chair, listing, "View", "*Cluster 15*", value="16")
    assert "Denmark" in str(card.blocks)
    (page,) = messages_with(chair, CHANNEL, "11 to 20")
    listing = press_and_wait(slack, chair, page, "Previous", "*60 clusters*, 1 to 10")

    assert "Previous" not in str(listing.blocks)
    assert slack.complaints == []


def test_former_clusters_are_listed_last_and_not_offered(slack, group):
    chair = slack.person("UCHAIR")
    other = slack.person("UOTHER")
    with group.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        old = next(c for c in clusters.clusters(session, sig.id) if c.key == "cl-dk")
        clusters.update_cluster(session, sig.id, replace(old, status="merged"))

    listing = run_command(slack, chair, "clusters", "*1 cluster*")
    assert listing.text.endswith(
        "Denmark, Cluster organisation, former: merged into another"
    )
    other.command("/practice", "new", channel=CHANNEL)
    slack.wait_until(lambda: other.view is not None)
    open_more_questions(slack, other)

    assert "Health cluster Estonia" in str(other.view["blocks"])
    assert "Life science Denmark" not in str(other.view["blocks"])


@pytest.mark.slow
def test_network_is_added_and_contact_logged(slack, convenor):
    chair = slack.person("UCHAIR")
    member = slack.person("UMEMBER")
    open_form(slack, chair, "networks add")
    fill(
        slack,
        chair,
        {"name": "ECHAlliance", "liaison": "UGUEST", "relation": "member_of"},
    )
    assert "isn't in the group yet" in chair.submit().errors["liaison"]
    fill(slack, chair, {"liaison": "UMEMBER"})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Saved. *ECHAlliance*"))

    listing = run_command(slack, member, "networks", "*1 network*")
    assert "not contacted" not in listing.text
    assert "We are a member, <@UMEMBER> is the contact person" in listing.text
    card = press_and_wait(slack, member, listing, "View", "*ECHAlliance*\n")
    assert "Edit" not in str(card.blocks)
    open_with_button(slack, member, card, "Log a contact")
    fill(slack, member, {"day": "2100-01-01"})
    assert "in the future" in member.submit().errors["day"]
    fill(slack, member, {"day": "2020-01-01", "next_step": "Invite them in May"})
    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "Saved. *ECHAlliance*"))

    listing = run_command(slack, chair, "networks", "Next step: Invite them in May")
    assert "days ago (2020-01-01)" in listing.text
    assert ":hourglass: 1 not contacted for 90 days or more." in listing.text
    open_form(slack, chair, "networks edit echalliance")
    fill(slack, chair, {"kind": "project", "ended_on": "2021-01-01"})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "ended on 2021-01-01"))
    listing = run_command(slack, chair, "networks list", "*1 network*")
    assert ":hourglass:" not in listing.text


@pytest.mark.slow
def test_theme_is_merged_and_merge_undone(slack, convenor):
    chair = slack.person("UCHAIR")
    card = run_command(
        slack, chair, "themes show artificial", "*Artificial intelligence*"
    )
    open_with_button(slack, chair, card, "Merge")
    fill(slack, chair, {"into": "data_sharing"})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "has been merged into"))

    listing = run_command(slack, chair, "themes", "*13 themes*")
    assert "plus 1 merged (listed last)" in listing.text
    (merged,) = messages_with(chair, CHANNEL, "has been merged into")
    press_and_wait(slack, chair, merged, "Undo merge", "The merge has been undone.")

    assert (
        "*14 themes*, 1 to 10"
        in run_command(slack, chair, "themes", "*14 themes*").text
    )
    assert slack.complaints == []


def test_theme_is_added_renamed_moved_and_removed(slack, convenor):
    chair = slack.person("UCHAIR")
    open_form(slack, chair, "themes add")
    fill(slack, chair, {"label": "TELEHEALTH & remote care"})
    assert "already a theme called Telehealth" in chair.submit().errors["label"]
    fill(
        slack,
        chair,
        {"label": "Ethics", "description": "Who decides?", "after": "first"},
    )
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Saved. *Ethics*"))

    listing = run_command(slack, chair, "themes", "*15 themes*")
    assert listing.text.split("\n")[1].startswith("*Ethics* — 0 practices")
    open_form(slack, chair, "themes edit ethics")
    fill(slack, chair, {"label": "Ethics and trust"})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Saved. *Ethics and trust*"))
    card = run_command(slack, chair, "themes show ethics", "*Ethics and trust*\nWho")
    chair.press(card, "Remove", confirm=False)
    press_and_wait(slack, chair, card, "Remove", "*Ethics and trust* has been removed")

    run_command(slack, chair, "themes show ethics", "I can't find a theme called")


def test_funding_scheme_is_added_edited_concurrently_and_removed(slack, convenor):
    chair = slack.person("UCHAIR")
    editor = slack.person("UOTHER")
    set_role(convenor.deps.db, "UOTHER", Role.EDITOR)
    run_command(slack, chair, "funding", "No schemes yet.")
    open_form(slack, chair, "funding add")
    fill(
        slack,
        chair,
        {
            "name": "EIC *Accelerator*",
            "country": "EE",
            "starts_on": "2026-03-01",
            "ends_on": "2026-02-01",
            "website": "http://example.org",
        },
    )
    assert chair.submit().errors == {
        "ends_on": "The end date can't be before the start date.",
        "website": "Please enter an address that starts with https://, for example "
        "https://example.org.",
    }
    assert input_value(chair, "name") == "EIC *Accelerator*"
    fill(
        slack,
        chair,
        {"ends_on": "2026-04-01", "website": "example.org", "eligible": "SMEs"},
    )
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Saved. *EIC"))

    listing = run_command(slack, editor, "funding", "*1 scheme*")
    assert "Who can apply: SMEs (Estonia)\nDeadline: 1 April 2026" in listing.text
    editor.press(listing, "Download directory")
    slack.wait_until(lambda: any(message.files for message in editor.direct_messages()))
    card = press_and_wait(slack, editor, listing, "View", "*Who can apply:* SMEs")
    assert "<https://example.org>" in card.text
    open_with_button(slack, editor, card, "Edit")
    open_form(slack, chair, "schemes edit eic")
    fill(slack, chair, {"eligible": "Start-ups", "country": None})
    assert chair.submit().errors == {}
    fill(slack, editor, {"eligible": "Universities"})
    assert editor.submit().errors == {}
    assert "*Who can apply:* Start-ups" in str(editor.view["blocks"][0])
    assert input_value(editor, "eligible") == "Universities"
    assert editor.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(editor, CHANNEL, "Who can apply:* Universities")
    )

    press_and_wait(slack, editor, card, "Remove", "has been removed.")
    press_and_wait(slack, editor, listing, "Download directory", "no funding schemes")
    run_command(slack, chair, "funding", "No schemes yet.")
    assert slack.complaints == []


@pytest.mark.slow
def test_menus_handle_over_100_themes(slack, convenor):
    chair = slack.person("UCHAIR")
    with convenor.deps.db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        for number in range(120):
            new = Theme(slug=f"t{number}", label=f"Theme {number}", position=50)
            themes.add_theme(session, sig.id, new)

    open_form(slack, chair, "themes edit t119")
    fill(slack, chair, {"after": "t3"})
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "Saved. *Theme 119*"))
    card = run_command(slack, chair, "themes show t119", "*Theme 119*")
    open_with_button(slack, chair, card, "Merge")
    fill(slack, chair, {"into": "t118"})
    assert chair.submit().errors == {}
    chair.command("/practice", "new", channel=CHANNEL)
    slack.wait_until(lambda: chair.view is not None)
    open_more_questions(slack, chair)
    fill(slack, chair, {"themes": ["t117", "skills"]})

    assert slack.complaints == []


@pytest.mark.parametrize("role", [Role.OBSERVER, Role.MEMBER])
def test_denied_user_is_told_who_has_permission(slack, group, role):
    other = slack.person("UOTHER")
    set_role(group, "UOTHER", role)

    run_command(slack, other, "clusters", "*2 clusters*")
    run_command(slack, other, "clusters add", "can add and edit clusters")
    run_command(slack, other, "clusters edit cl-ee", "can add and edit clusters")
    run_command(slack, other, "networks add", "can add and edit networks")
    run_command(slack, other, "themes add", "can manage themes and kinds of difficulty")
    run_command(slack, other, "funding add", "can add, edit and remove funding schemes")
    run_command(
        slack, other, "themes merge ai", "can manage themes and kinds of difficulty"
    )
    if role is Role.OBSERVER:
        run_command(slack, other, "networks contact sb", "can log a contact")

    assert other.view is None


@pytest.mark.slow
def test_outsiders_button_presses_change_nothing(slack, group):
    chair = slack.person("UCHAIR")
    guest = slack.person("UGUEST")
    stranger = slack.person("USTRANGER")
    messages = [
        run_command(slack, chair, "clusters", "*2 clusters*"),
        run_command(slack, chair, "clusters show cl-ee", "Health cluster Estonia*\n"),
        run_command(slack, chair, "networks show sb", "*ScanBalt*"),
        run_command(slack, chair, "themes show ai", "*Artificial intelligence*\n"),
    ]
    refusals = 0
    for outsider in (guest, stranger):
        for message in messages:
            copy = slack.workspace.post(
                slack.workspace.channels[CHANNEL],
                user=slack.workspace.bot.id,
                text="copy",
                blocks=message.blocks,
            )
            for block in copy.blocks:
                for element in [*block.get("elements", ()), block.get("accessory")]:
                    if element and element.get("type") == "button":
                        outsider.press(
                            copy,
                            element["action_id"],
                            value=element.get("value"),
                        )
        slack.wait_until(
            lambda user=outsider: messages_with(
                user, CHANNEL, "Guests need an invitation"
            )
        )
        refusals += len(messages_with(outsider, CHANNEL, "Guests need an invitation"))
        assert outsider.view is None
    guest.command("/sig", "themes", channel=CHANNEL)

    assert refusals > 0
    run_command(slack, chair, "themes", "*14 themes*")
    run_command(slack, chair, "clusters", "*2 clusters*")


@pytest.mark.parametrize(
    ("word", "label"),
    [
        ("clusters", "List clusters"),
        ("networks", "List networks"),
        ("themes", "List themes"),
        ("funding", "List funding schemes"),
    ],
)
def test_unknown_name_offers_the_list(slack, group, word, label):
    chair = slack.person("UCHAIR")

    reply = run_command(slack, chair, f"{word} show Zyxwv", "I can't find")

    assert f"/sig {word}" in reply.text
    assert chair.press(reply, label).ok
