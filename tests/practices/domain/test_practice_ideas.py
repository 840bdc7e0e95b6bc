"""The answers of the short form become a practice, however they are typed."""

import pytest

from bot.domain.practices import PracticeContent, ShortFormAnswers, check_limits, tidy
from bot.domain.practices.short_form import is_ready_to_print, needs_title
from bot.domain.practices.validation import contacts_in

from support.typed_ideas import TYPED

CLUSTER = PracticeContent(organisation="Cluster", country="EE", nuts="EE00")


@pytest.mark.parametrize("typed", TYPED, ids=lambda typed: typed.title[:20])
def test_whatever_is_typed_fits_and_nothing_of_it_is_lost(typed):
    idea = ShortFormAnswers(what=typed.what, where=typed.where, result=typed.result)

    content = tidy(idea.onto(CLUSTER))

    assert check_limits(content) == {}
    assert (content.title, content.country) == (typed.title, typed.country)
    assert content.organisation == "Cluster"
    kept = f"{content.description}\n{content.evidence}"
    assert typed.what.strip() in kept
    assert typed.result.strip() in kept


@pytest.mark.parametrize(
    ("where", "region"),
    [
        ("Estonia", None),
        ("eesti", None),
        ("EE", None),
        ("", None),
        ("Tartu", "Tartu"),
        ("Tartu,  Estonia", "Tartu"),
        ("Riga, Latvia", "Riga"),
    ],
)
def test_a_place_is_kept_where_it_says_more_than_the_country(where, region):
    content = ShortFormAnswers(what="x", where=where).onto(CLUSTER)

    assert content.nuts_name == region


def test_the_region_of_the_cluster_holds_only_where_no_other_place_is_named():
    assert ShortFormAnswers(what="x", where="Estonia").onto(CLUSTER).nuts == "EE00"
    assert ShortFormAnswers(what="x", where="Latvia").onto(CLUSTER).nuts is None
    assert ShortFormAnswers(what="x", where="Tartu").onto(CLUSTER).nuts is None


@pytest.mark.parametrize("nothing", ["", "  \n ", "\u200b"])
def test_an_idea_says_at_least_what_is_done(nothing):
    assert list(problems(what=nothing, where="Estonia", result="Much")) == ["what"]
    assert problems(what="x") == {}


def problems(before=CLUSTER, **answers):
    idea = ShortFormAnswers(**answers)
    return idea.check(idea.onto(before))


def test_printing_needs_a_title_a_place_and_a_result():
    nowhere = PracticeContent()
    whole = {"title": "Calls", "what": "x", "result": "y", "may_print": True}

    assert {*problems(nowhere, what="x", may_print=True)} == {
        "title",
        "where",
        "result",
    }
    assert problems(nowhere, **whole, where="The Baltic coast") == {}
    assert problems(**whole) == {}


@pytest.mark.parametrize(
    ("title", "what", "is_needed"),
    [
        (
            "Calls after discharge",
            "We call every patient on their first day home.",
            False,
        ),
        ("", "Calls after discharge\nWe call every patient.", False),
        ("", "We call every patient on their first day at home.", True),
        ("", "word " * 40, True),
    ],
)
def test_a_first_sentence_is_no_title(title, what, is_needed):
    content = ShortFormAnswers(title=title, what=what, result="y").onto(CLUSTER)

    assert needs_title(content) is is_needed
    assert is_ready_to_print(content) is not is_needed


def test_a_long_result_is_cut_after_a_sentence_and_kept_whole():
    result = "It went well, and fewer people came back. " * 20

    content = ShortFormAnswers(what="x", result=result).onto(CLUSTER)

    assert content.evidence.endswith("came back.")
    assert content.description.endswith(result.strip())


def test_a_form_sent_back_untouched_changes_nothing():
    content = PracticeContent(
        title="Calls",
        description="- one\n- **two**",
        evidence="**Fewer** come back",
        formatted=("description", "evidence"),
        country="EE",
        nuts="EE00",
        nuts_name="Eesti",
    )

    assert ShortFormAnswers.of(content).onto(content) == content


def test_what_came_of_it_is_kept_before_anybody_says_what_is_done():
    content = ShortFormAnswers(result="Less waiting").onto(CLUSTER)

    assert (content.title, content.evidence) == ("", "Less waiting")


def test_contact_details_are_found_in_the_place_as_in_the_other_answers():
    idea = ShortFormAnswers(
        what="We call patients", where="Tartu, ask anna@example.org"
    )

    assert contacts_in(idea.onto(CLUSTER)) == {"nuts_name": ("anna@example.org",)}
