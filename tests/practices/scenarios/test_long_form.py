"""The practice form through Slack: details, formatting, files and drafts."""

from dataclasses import replace

import pytest

from bot.domain.common.rich_text import from_markdown, to_slack
from bot.domain.practices import LIMITS
from storage.group import clusters

from support.groups import assign_role
from support.practices.scenarios_reviews import load_practice
from support.slack.forms import (
    STEP_1,
    STEP_2,
    field_text,
    messages_with,
    open_form,
    share_practice,
    submit_for_notes,
)

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
DETAILS = {
    "title_original": "Südametest külas",
    "language": "et",
    "type": "service",
    "scope": "regional",
    "nuts": "ee00",
    "stakeholders": "Hospitals and family doctors.",
    "target_groups": ["citizens_patients", "care_providers"],
    "trl": "8",
    "funding_total": "1 200 000",
    "funding_eu": "600.000",
    "funding_currency": "EUR",
    "funding_programme": "ERDF",
    "funding_grant": "2014-2020.1",
    "twinning_role": "offers",
    "looking_for": "A county that tries it.",
    "interest_disclosure": "The vendor paid the tablets.",
}
FORMATTED = "Three steps:\n\n1. **A nurse** comes\n\n    - with a tablet\n\n2. *Done*"


@pytest.fixture
def member(slack, convenor):
    return slack.person("UMEMBER")


def go_to_step_2(slack, member, **values):
    """Fill the first step and go on to the second."""
    open_form(slack, member, channel=CHANNEL)
    member.fill(STEP_1 | values)
    assert member.submit().errors == {}


def press(slack, member, button, callback_id):
    """Press a button of the form and wait for the next view."""
    member.press(member.view, button)
    slack.wait_until(lambda: member.view["callback_id"] == callback_id)


def submit_step_2(slack, member, text=STEP_2):
    member.fill(text)
    assert member.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "has been sent to the chair")
    )


# --- details ------------------------------------------------------------------------


def test_details_are_saved_and_step_2_input_is_kept(slack, convenor, member):
    go_to_step_2(slack, member)
    member.fill(STEP_2 | {"printed_name": "A name", "difficulties": "Snow."})
    press(slack, member, "Add details", "practice_details")
    member.fill(DETAILS)
    assert member.submit().errors == {}

    assert member.view["callback_id"] == "practice_step_2"
    assert "Details (11 added)" in str(member.view["blocks"])
    assert field_text(member.view, "difficulties") == "Snow."
    assert field_text(member.view, "printed_name") == "A name"
    assert member.submit().errors == {}
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "has been sent to the chair")
    )

    content = load_practice(convenor).content
    assert (content.title_original, content.language) == ("Südametest külas", "et")
    assert (content.nuts, content.nuts_version, content.trl) == ("EE00", "2024", 8)
    assert (content.funding.total, content.funding.eu) == (1_200_000, 600_000)
    assert content.funding.currency == "EUR"
    assert content.twinning_role == "offers"
    member.command("/practice", "show P-1", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "The vendor paid the tablets.")
    )
    (card,) = messages_with(member, CHANNEL, "The vendor paid the tablets.")
    assert "EUR 1,200,000, of which EUR 600,000 from the EU" in str(card.blocks)
    assert slack.complaints == []


@pytest.mark.parametrize(
    ("values", "field", "message"),
    [
        ({"funding_total": "12.50"}, "funding_total", "whole amount in figures"),
        ({"funding_total": "5"}, "funding_currency", "select a currency"),
        ({"nuts": "DK03"}, "nuts", "isn't in Estonia"),
        ({"nuts": "EE99"}, "nuts", "NUTS code EE99 isn't in"),
    ],
)
def test_invalid_detail_is_reported_inline(slack, member, values, field, message):
    go_to_step_2(slack, member)
    press(slack, member, "Add details", "practice_details")
    member.fill({"looking_for": "A partner."} | values)

    errors = member.submit().errors if field in values else submit_for_notes(member)

    assert list(errors) == [field]
    assert message in errors[field]
    assert field_text(member.view, "looking_for") == "A partner."


def test_as_of_date_must_be_valid_and_not_in_future(slack, member):
    go_to_step_2(slack, member)
    member.fill(STEP_2 | {"valid_as_of": "2999-01"})
    assert "can't be later than today" in member.submit().errors["valid_as_of"]

    member.fill({"valid_as_of": "20x"})
    assert "Enter a date" in member.submit().errors["valid_as_of"]
    submit_step_2(slack, member, {"valid_as_of": "2024"})


# --- formatting ---------------------------------------------------------------------


def test_formatting_survives_saving_viewing_and_editing(slack, convenor, member):
    rich = to_slack(from_markdown(FORMATTED))
    go_to_step_2(slack, member, description=rich)
    submit_step_2(slack, member)

    content = load_practice(convenor).content
    assert (content.description, content.formatted) == (FORMATTED, ("description",))
    member.command("/practice", "show P-1", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "1. A nurse comes\n  • with a")
    )
    (card,) = messages_with(member, CHANNEL, "1. A nurse comes")
    member.press(card, "Read in full")
    slack.wait_until(lambda: member.view is not None)
    assert "rich_text_list" in str(member.view["blocks"])
    member.close_view()

    open_form(slack, member, channel=CHANNEL, text="edit P-1")
    (editor,) = (b for b in member.view["blocks"] if b["block_id"] == "description")
    assert editor["element"]["initial_value"] == rich
    assert member.submit().errors == {}
    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "Your changes to"))
    assert load_practice(convenor).revision == 1
    assert slack.complaints == []


def test_mentions_are_stored_as_plain_names(slack, convenor, member):
    go_to_step_2(slack, member, problem="Ask @other in #sig, not @channel.")
    submit_step_2(slack, member)

    assert (
        load_practice(convenor).content.problem == "Ask @other in #sig, not @channel."
    )
    assert slack.said("<!channel") == []


def test_description_limit_is_enforced_and_input_kept(slack, convenor, member):
    limit = LIMITS["description"]
    open_form(slack, member, channel=CHANNEL)
    member.fill(STEP_1 | {"description": "x" * (limit + 1)})

    assert (
        "40001 characters; the limit is 40000" in member.submit().errors["description"]
    )
    assert field_text(member.view, "description") == "x" * (limit + 1)
    member.fill({"description": "x y " * (limit // 4)})
    assert member.submit().errors == {}
    submit_step_2(slack, member)
    chair = slack.person("UCHAIR")
    chair.command("/practice", "show P-1", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "x y x y"))
    chair.press(messages_with(chair, CHANNEL, "x y x y")[0], "Read in full")
    slack.wait_until(lambda: chair.view is not None)

    assert str(chair.view["blocks"]).count("x y ") >= limit // 4 - 60
    assert slack.complaints == []


@pytest.mark.parametrize("field", ["title", "description", "evidence"])
def test_stacked_accents_are_stored_and_displayed(slack, convenor, member, field):
    tower = "a" + "\u0301\u0327" * 1499
    fits = tower[: LIMITS[field]] if field != "description" else tower
    form = {field: tower} if field == "description" else {field: fits}

    share_practice(
        slack,
        member,
        channel=CHANNEL,
        step_1=STEP_1 | (form if field != "evidence" else {}),
        step_2=STEP_2 | (form if field == "evidence" else {}),
    )
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "has been sent to the chair")
    )
    member.command("/practice", "show P-1", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "Remote") or field == "title"
    )
    member.command("/practice", "list", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "waiting for approval"))

    assert slack.complaints == []
    assert len(getattr(load_practice(convenor).content, field)) > 90


# --- a text from a file -------------------------------------------------------------


def upload_description(slack, member, name, data):
    """Upload a description file; return the form's errors."""
    press(slack, member, "Upload the approach", "practice_from_file")
    member.fill({"file": [member.new_file(name, data)]})
    outcome = member.submit()
    assert outcome.error is None
    return outcome.errors


@pytest.mark.slow
def test_uploaded_description_keeps_other_inputs(slack, convenor, member):
    open_form(slack, member, channel=CHANNEL)
    member.fill({name: text for name, text in STEP_1.items() if name != "description"})
    story = FORMATTED + "\n\n" + "A long story. " * 600

    assert upload_description(slack, member, "story.md", story.encode("utf-16")) == {}

    assert member.view["callback_id"] == "practice_step_1"
    assert "loaded *the approach* from story.md" in str(member.view["blocks"][0])
    assert field_text(member.view, "title") == STEP_1["title"]
    assert "1. A nurse comes" in field_text(member.view, "description")
    assert member.submit().errors == {}
    submit_step_2(slack, member)
    assert load_practice(convenor).content.description == story.strip()


@pytest.mark.parametrize(
    ("name", "data", "message"),
    [
        ("forged.md", b"%PDF-1.7 and so on", "This is a PDF"),
        ("gigantic.md", b"x" * 3_000_000, "the limit is 320 kB"),
    ],
    ids=["after the download", "before the download"],
)
def test_non_text_upload_is_rejected_inline(slack, member, name, data, message):
    open_form(slack, member, channel=CHANNEL)
    member.fill(STEP_1)

    errors = upload_description(slack, member, name, data)

    assert list(errors) == ["file"]
    assert message in errors["file"]
    press(slack, member, "Back", "practice_step_1")
    assert field_text(member.view, "description") == STEP_1["description"]
    assert member.submit().errors == {}


def test_foreign_deleted_or_missing_file_is_rejected(slack, member):
    theirs = slack.person("UOTHER").new_file("theirs.txt", b"Their text.")
    open_form(slack, member, channel=CHANNEL)
    press(slack, member, "Upload the approach", "practice_from_file")

    member.fill({"file": [theirs]})
    assert "belongs to someone else" in member.submit().errors["file"]
    del slack.workspace.files[theirs.id]
    assert "no longer available" in member.submit().errors["file"]
    member.fill({"file": None})
    assert "required" in member.submit().errors["file"]


def test_upload_without_read_scope_names_scope(slack, convenor, member):
    open_form(slack, member, channel=CHANNEL)
    slack.installation.scopes.discard("files:read")

    member.press(member.view, "Upload the approach")

    slack.wait_until(lambda: "files:read" in str(member.view))
    assert member.view["callback_id"] == "practice_step_1"


# --- drafts and defaults ------------------------------------------------------------


def save_draft(slack, member, **values):
    open_form(slack, member, channel=CHANNEL)
    member.fill(values)
    member.press(member.view, "Save and finish later")
    slack.wait_until(lambda: "has been saved" in str(member.view))
    member.close_view()


@pytest.mark.slow
def test_form_offers_existing_drafts(slack, convenor, member):
    save_draft(slack, member, title="First", problem="One.")
    save_draft(slack, member, title="Second", problem="Two.", country="DK")
    open_form(slack, member, channel=CHANNEL)
    assert "You have 2 unfinished drafts" in str(member.view["blocks"])
    member.fill({"title": "Third", "problem": "Three."})

    member.choose(member.view, "practice_resume", "First")
    slack.wait_until(lambda: field_text(member.view, "title") == "First")

    assert field_text(member.view, "problem") == "One."
    assert "unfinished drafts" not in str(member.view["blocks"])
    member.fill({name: text for name, text in STEP_1.items() if name != "title"})
    assert member.submit().errors == {}
    submit_step_2(slack, member)
    assert load_practice(convenor).content.title == "First"
    open_form(slack, member, channel=CHANNEL)
    menu = str(member.view["blocks"])
    assert "You have 2 unfinished drafts" in menu
    assert "Third" in menu
    assert "First" not in menu
    assert slack.complaints == []


def test_resuming_from_empty_form_saves_no_draft(slack, member):
    save_draft(slack, member, title="First")
    open_form(slack, member, channel=CHANNEL)
    member.choose(member.view, "practice_resume", "First")
    slack.wait_until(lambda: field_text(member.view, "title") == "First")
    member.close_view()

    open_form(slack, member, channel=CHANNEL)

    assert "You have an unfinished draft" in str(member.view["blocks"])


def test_form_is_prefilled_from_cluster(slack, convenor, member):
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", "member", "EE")
    with convenor.deps.db.begin() as session:
        (cluster,) = clusters.clusters(session, 1)
        changes = {"nuts": "EE00", "nuts_version": "2024", "scope": "national"}
        clusters.update_cluster(session, 1, replace(cluster, **changes))

    open_form(slack, member, channel=CHANNEL)
    assert field_text(member.view, "organisation") == "Cluster EE"
    country = member.view["state"]["values"]["country"]["value"]["selected_option"]
    assert country["value"] == "EE"
    values = {k: v for k, v in STEP_1.items() if k not in {"organisation", "country"}}
    member.fill(values)
    assert member.submit().errors == {}
    submit_step_2(slack, member)
    content = load_practice(convenor).content
    assert (content.nuts, content.scope) == ("EE00", "national")


def test_region_is_cleared_when_country_changes(slack, convenor, member):
    assign_role(convenor.deps.db, CHANNEL, "UMEMBER", "member", "EE")
    with convenor.deps.db.begin() as session:
        (cluster,) = clusters.clusters(session, 1)
        clusters.update_cluster(session, 1, replace(cluster, nuts="EE00"))

    go_to_step_2(slack, member, country="DK")
    submit_step_2(slack, member)

    assert load_practice(convenor).content.nuts is None


def test_invalid_amount_keeps_other_inputs(slack, member):
    go_to_step_2(slack, member)
    press(slack, member, "Add details", "practice_details")
    member.fill({"funding_total": "a lot", "looking_for": "A partner."})

    assert "funding_total" in member.submit().errors
    assert field_text(member.view, "funding_total") == "a lot"
    assert field_text(member.view, "looking_for") == "A partner."
