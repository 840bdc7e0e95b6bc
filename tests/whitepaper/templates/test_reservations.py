"""No publication says more for a record than its fields do."""

from dataclasses import replace

import pytest

from bot.domain.group.clusters import Cluster
from bot.domain.practices import (
    Attribution,
    EvidenceLevel,
    PracticeLabel,
    PracticeStage,
)
from bot.domain.whitepaper.editions import PublicationKind
from templates.practices import notifications
from templates.whitepaper.documents import fact_sheets, publications, words
from templates.whitepaper.documents.drafts import build_draft
from templates.whitepaper.documents.slides import practices, recommendations
from templates.whitepaper.site import builder

from support.paper.factories_paper import (
    AS_OF,
    make_consent,
    make_practice,
    make_recommendation,
    make_snapshot,
)

pytestmark = pytest.mark.extended

RESULT = "Fuel costs fell by 52%."
ALDER = Cluster(key="a", name="Alder", country="EE")
STOPPED = {"stage": PracticeStage.STOPPED, "start": "2019-03"}
PLANNED = {"stage": PracticeStage.RUNNING, "start": "2099"}
LESSONS = {"label": PracticeLabel.LESSONS_LEARNT}


def draft_of(count=1, **fields):
    first = make_practice(evidence=RESULT, cluster_key="a", **fields)
    snapshot = make_snapshot(
        practices=(first, *map(make_practice, range(2, count + 1))),
        recommendations=(make_recommendation(evidence=(1,)),),
        clusters=(ALDER,),
    )
    return build_draft(snapshot, as_of=AS_OF)


@pytest.mark.parametrize(
    ("fields", "word"),
    [
        (STOPPED, "Stopped"),
        (PLANNED, "Planned"),
        (LESSONS, "Lessons learnt"),
        ({"stage": PracticeStage.PILOT}, "Pilot"),
        ({"stage": PracticeStage.RUNNING, "end": "2017"}, "2017"),
        ({"label": PracticeLabel.PROMISING}, "Promising practice"),
        ({"evidence_level": EvidenceLevel.NONE}, "No evidence yet"),
    ],
)
def test_reservation_is_printed_wherever_the_practice_is_described(fields, word):
    draft = draft_of(5, **fields)
    paper = draft.document
    texts = [
        draft.markdown.partition("| Reported result |")[2].partition("\n\n")[0],
        publications.practice_html(paper.register[0]),
        publications.markdown(draft, PublicationKind.POSITION, ()),
        publications.markdown(draft, PublicationKind.BOOKLET, ()),
        str(practices.slide(paper, paper.register[0], {}).texts),
        str(recommendations.slide(paper, paper.recommendations[0]).texts),
    ]

    for text in texts:
        assert word in text
        assert "Since" not in text


def test_site_labels_a_stopped_practice_and_does_not_feature_it():
    files = builder.files(draft_of(**STOPPED), (), None)

    assert b'"quiet">Stopped' in files["practices.html"]
    assert b"<summary>(Stopped) " in files["feed.xml"]
    assert b"p-1.html" not in files["index.html"]


@pytest.mark.parametrize("fields", [STOPPED, PLANNED, LESSONS])
def test_result_is_given_but_not_as_a_success(fields):
    draft = draft_of(**fields)
    position = publications.markdown(draft, PublicationKind.POSITION, ())

    assert "### Reported results" not in draft.markdown
    assert "Good practices" not in words.subtitle(draft.document)
    assert "already works" not in position
    assert "). (" not in position
    assert RESULT in position


def test_this_year_is_neither_planned_nor_over():
    (box,) = draft_of(start=str(AS_OF.year), end=str(AS_OF.year)).document.register

    assert words.reservations(box) == ""


def test_fact_sheet_gives_the_age_of_its_facts_and_any_interest():
    draft = draft_of(valid_as_of="2015", interest_disclosure="We sell it.")

    facts = fact_sheets.key_facts(draft.document.register[0])

    assert {"2015", "We sell it."} <= {*facts.values()}


def test_cluster_is_not_the_lead_if_that_question_was_not_answered():
    assert "Contributed by Alder · " in draft_of(organisation="n/a").markdown


@pytest.mark.parametrize("country", ["EE", None])
def test_named_author_is_credited_once(country):
    named = Attribution.NAME_AND_ORGANISATION
    text = draft_of(
        organisation="",
        country=country,
        author_name="Ann",
        attribution=named,
        consent=make_consent(attribution=named),
    ).markdown

    assert text.count("Contributed by") == text.count("Ann, Alder") == 1


def test_anonymous_author_is_told_that_a_cluster_is_not_named():
    practice = make_practice(attribution=Attribution.ANONYMOUS)

    assert "unless it's a member cluster" in Attribution.ANONYMOUS.word
    assert "unless it's a member cluster" in notifications._attribution_note(practice)


@pytest.mark.parametrize("name", ["Auvergne-Rhône-Alpes", "Rhône-Alpes Santé"])
def test_member_does_not_repeat_its_region(name):
    cluster = replace(ALDER, name=name, country="FR", nuts_name="Rhône-Alpes")

    assert words.member(cluster) == f"{name} (France)"


def test_past_period_has_no_label():
    draft = draft_of(stage=PracticeStage.PILOT, start="2015", end="2017")

    assert words.reservations(draft.document.register[0]) == "Pilot, 2015 to 2017"


@pytest.mark.parametrize(
    ("credited", "label"),
    [(("Alder",), "Led by"), (("Ann", "Port"), "Organisation"), ((), "Organisation")],
)
def test_authors_own_organisation_is_not_said_to_lead(credited, label):
    (box,) = draft_of(organisation="Port").document.register

    assert fact_sheets.key_facts(replace(box, submitted_by=credited))[label] == "Port"
