"""Three answers become the text of a practice, however they are typed."""

import pytest
from ideas_typed import TYPED

from bot.domain.practices import PracticeContent, check_limits, tidy
from bot.domain.practices.beginning import Idea
from bot.domain.practices.checks import contacts_in

CLUSTER = PracticeContent(organisation="Cluster", country="EE", nuts="EE00")


@pytest.mark.parametrize("typed", TYPED, ids=lambda typed: typed.title[:20])
def test_whatever_is_typed_fits_and_nothing_of_it_is_lost(typed):
    idea = Idea(what=typed.what, where=typed.where, result=typed.result)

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
        ("Tartu,  Estonia", "Tartu, Estonia"),
        ("Riga, Latvia", "Riga, Latvia"),
    ],
)
def test_a_place_is_kept_where_it_says_more_than_the_country(where, region):
    content = Idea(what="x", where=where).onto(CLUSTER)

    assert content.nuts_name == region


def test_the_region_of_the_cluster_holds_only_where_no_other_place_is_named():
    assert Idea(what="x", where="Estonia").onto(CLUSTER).nuts == "EE00"
    assert Idea(what="x", where="Latvia").onto(CLUSTER).nuts is None
    assert Idea(what="x", where="Tartu").onto(CLUSTER).nuts is None


@pytest.mark.parametrize("nothing", ["", "  \n ", "\u200b"])
def test_an_idea_says_at_least_what_is_done(nothing):
    assert list(Idea(what=nothing, where="Estonia", result="Much").check()) == ["what"]
    assert Idea(what="x").check() == {}


def test_what_came_of_it_is_kept_before_anybody_says_what_is_done():
    content = Idea(result="Less waiting").onto(CLUSTER)

    assert (content.title, content.evidence) == ("", "Less waiting")


def test_contact_details_are_found_in_the_place_as_in_the_other_answers():
    idea = Idea(what="We call patients", where="Tartu, ask anna@example.org")

    assert contacts_in(idea.onto(CLUSTER)) == {"nuts_name": ("anna@example.org",)}
