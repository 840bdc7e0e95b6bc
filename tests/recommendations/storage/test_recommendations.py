"""Loading recommendations takes a constant number of statements."""

from datetime import timedelta

import pytest

from bot.domain.common.errors import NotFoundError
from bot.domain.group.models import Sig
from bot.domain.recommendations import RecommendationStatus, rules
from storage import recommendations
from storage.group import sigs

from support import queries
from support.factories import NOW
from support.factories_paper import a_recommendation


@pytest.fixture
def sig(database):
    with database.begin() as session:
        return sigs.add(session, Sig(name="Group"))


def fill(database, sig, first, last):
    """Store recommendations, and ask about every second one."""
    new = [
        a_recommendation(each, status=RecommendationStatus.PROPOSED)
        for each in range(first, last + 1)
    ]
    with database.begin() as session:
        recommendations.save(session, sig.id, new)
        for each in new[::2]:
            found = recommendations.find(session, sig.id, each.number)
            closes_at = NOW + timedelta(days=7)
            asked = rules.open_round(found, now=NOW, closes_at=closes_at)
            recommendations.update(session, asked)


def cost(database, work):
    """Return how many statements the work sends, and how many rows they find."""
    with database.read() as session:
        with queries.noted(database) as sent:
            result = work(session)
        again = session.connection().exec_driver_sql
        return result, len(sent), sum(len(again(*each).all()) for each in sent)


def test_one_is_found_without_loading_the_others(database, sig):
    def find(session):
        return recommendations.find(session, sig.id, 3)

    fill(database, sig, 1, 4)
    first, few, rows = cost(database, find)
    fill(database, sig, 5, 60)
    second, many, more_rows = cost(database, find)

    assert first == second
    assert few == many
    assert rows == more_rows


def test_open_rounds_are_found_in_as_many_statements_for_many_as_for_one(database, sig):
    def asked(session):
        return recommendations.open_rounds(session, sig.id)

    fill(database, sig, 1, 2)
    first, few, _ = cost(database, asked)
    fill(database, sig, 3, 60)
    second, many, _ = cost(database, asked)

    assert (len(first), len(second)) == (1, 30)
    assert few == many
    assert all(each.has_open_round for each in second)


def test_a_recommendation_of_another_group_is_not_found(database, sig):
    with database.begin() as session:
        other = sigs.add(session, Sig(name="Other"))
    fill(database, sig, 1, 1)
    with database.begin() as session:
        found = recommendations.find(session, sig.id, 1)

        assert recommendations.first(session, other.id, id=found.id) is None
        assert recommendations.open_rounds(session, other.id) == ()
        with pytest.raises(NotFoundError):
            recommendations.lock(session, other.id, 1)


def test_what_took_its_place_is_told_by_its_number(database, sig):
    fill(database, sig, 1, 2)
    with database.begin() as session:
        found = recommendations.find(session, sig.id, 2)
        merged = rules.apply_decision(
            found, RecommendationStatus.MERGED, reason="So.", other=1, now=NOW
        )
        recommendations.update(session, merged)

    with database.read() as session:
        assert recommendations.find(session, sig.id, 2).other == 1
