"""The chair can share a practice for the cluster that it came from."""

import pytest

from support.databases import stored
from support.groups import assign_role, ensure_cluster
from support.practices.scenarios_reviews import load_practice
from support.slack.forms import field_text, input_names, open_short_form

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
TEXT = (
    "Subject: Nurse ambassadors\n\nDear Jo,\n\nWe pay one nurse per ward to look after "
    "a pilot. She trains her colleagues and reports problems every Friday.\n\n"
    "Results: 9 of 11 pilots were completed."
)
MAIL = f"From: Marta Example <marta@example.org>\n{TEXT}"


@pytest.fixture
def chair(slack, convenor):
    database = convenor.deps.db
    assign_role(database, CHANNEL, "UCHAIR", "chair", "EE")
    assign_role(database, CHANNEL, "UMEMBER", "member", "PT")
    name = {"display_name": "Marta Example"}
    stored.update(database, "person", name, user_id="UMEMBER")
    return slack.person("UCHAIR")


def share(person, **values):
    person.fill({"publish": "publish"} | values)
    assert person.submit().errors == {}


def cluster_id(convenor, country):
    return ensure_cluster(convenor.deps.db, 1, country)


def test_pasted_email_is_credited_to_its_senders_cluster(slack, convenor, chair):
    open_short_form(slack, chair, channel=CHANNEL, text=MAIL)
    assert field_text(chair.view, "where") == "Portugal"

    share(chair)

    assert load_practice(convenor).cluster_id == cluster_id(convenor, "PT")


@pytest.mark.parametrize(
    ("line", "country"),
    [("{}, Porto", "PT"), ("A case study by {}", "PT"), ("Like {}", "EE")],
)
def test_cluster_at_the_top_is_preselected(slack, convenor, chair, line, country):
    name = stored.column(convenor.deps.db, "organisation.name")[-1]
    open_short_form(slack, chair, channel=CHANNEL, text=f"{line.format(name)}\n{TEXT}")

    share(chair, where="Porto, Portugal")

    assert load_practice(convenor).cluster_id == cluster_id(convenor, country)


@pytest.mark.parametrize(
    ("ending", "place"),
    [("Best regards,\nJo\n{}", "Portugal"), ("{} helped us.", "Estonia")],
)
def test_cluster_in_the_signature_is_preselected(slack, convenor, chair, ending, place):
    name = stored.column(convenor.deps.db, "organisation.name")[-1]
    text = f"{TEXT}\n\n{'It works well. ' * 30}\n\n{ending.format(name)}"

    open_short_form(slack, chair, channel=CHANNEL, text=text)

    assert field_text(chair.view, "where") == place


def test_credit_is_chosen_and_corrected_in_the_form(slack, convenor, chair):
    own, other = (cluster_id(convenor, country) for country in ("EE", "PT"))
    open_short_form(slack, chair, channel=CHANNEL, text=TEXT)

    share(chair, credit=str(other))
    assert "in another country" in str(chair.view)
    share(chair, where="Portugal")

    assert load_practice(convenor).content.country == "PT"
    assert load_practice(convenor).cluster_id == other
    assert own in stored.column(convenor.deps.db, "membership.cluster_id", role="chair")

    open_short_form(slack, chair, channel=CHANNEL, text="edit P-1")
    share(chair, credit=str(own))
    share(chair)

    assert load_practice(convenor).content.country == "PT"
    assert load_practice(convenor).cluster_id == own


def test_member_cannot_credit_another_cluster(slack, convenor, chair):
    assign_role(convenor.deps.db, CHANNEL, "UOTHER", "member", "EE")
    member = slack.person("UOTHER")
    open_short_form(slack, member, channel=CHANNEL, text=MAIL)
    assert "credit" not in input_names(member.view)

    share(member)

    assert load_practice(convenor).cluster_id == cluster_id(convenor, "EE")
