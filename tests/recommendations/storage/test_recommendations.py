"""Loading recommendations takes a constant number of statements."""

from datetime import timedelta

import pytest

from bot.domain.common.errors import NotFoundError
from bot.domain.group.models import Sig
from bot.domain.recommendations import RecommendationStatus, rules
from storage import recommendations
from storage.group import sigs

from support.databases import queries
from support.factories import NOW
from support.paper.factories_paper import make_recommendation

pytestmark = pytest.mark.extended


@pytest.fixture
def sig(database):
    with database.begin() as session:
        return sigs.add(session, Sig(name="Group"))


def fill(database, sig, first, last):
    """Store recommendations and open a round on every second one."""
    new = [
        make_recommendation(n, status=RecommendationStatus.PROPOSED)
        for n in range(first, last + 1)
    ]
    with database.begin() as session:
        recommendations.save(session, sig.id, new)
        for rec in new[::2]:
            record = recommendations.find(session, sig.id, rec.number)
            closes_at = NOW + timedelta(days=7)
            opened = rules.open_round(record, now=NOW, closes_at=closes_at)
            recommendations.update(session, opened)


def measure(database, work):
    """Return the result of ``work``, its statement count and its row count."""
    with database.read() as session:
        with queries.record_statements(database) as sent:
            result = work(session)
        execute = session.connection().exec_driver_sql
        return (
            result,
            len(sent),
            sum(len(execute(*statement).all()) for statement in sent),
        )


def test_find_cost_is_independent_of_table_size(database, sig):
    def find(session):
        return recommendations.find(session, sig.id, 3)

    fill(database, sig, 1, 4)
    first, few, rows = measure(database, find)
    fill(database, sig, 5, 60)
    second, many, more_rows = measure(database, find)

    assert first == second
    assert few == many
    assert rows == more_rows


def test_open_rounds_uses_constant_statement_count(database, sig):
    def load_open(session):
        return recommendations.open_rounds(session, sig.id)

    fill(database, sig, 1, 2)
    first, few, _ = measure(database, load_open)
    fill(database, sig, 3, 60)
    second, many, _ = measure(database, load_open)

    assert (len(first), len(second)) == (1, 30)
    assert few == many
    assert all(record.has_open_round for record in second)


def test_other_groups_recommendation_is_not_found(database, sig):
    with database.begin() as session:
        other = sigs.add(session, Sig(name="Other"))
    fill(database, sig, 1, 1)
    with database.begin() as session:
        record = recommendations.find(session, sig.id, 1)

        assert recommendations.first(session, other.id, id=record.id) is None
        assert recommendations.open_rounds(session, other.id) == ()
        with pytest.raises(NotFoundError):
            recommendations.lock(session, other.id, 1)


def test_replacement_is_loaded_by_number(database, sig):
    fill(database, sig, 1, 2)
    with database.begin() as session:
        record = recommendations.find(session, sig.id, 2)
        merged = rules.apply_decision(
            record, RecommendationStatus.MERGED, reason="So.", other=1, now=NOW
        )
        recommendations.update(session, merged)

    with database.read() as session:
        assert recommendations.find(session, sig.id, 2).other == 1
