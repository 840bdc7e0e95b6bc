"""The cache used to detect similar practices is never stale."""

import pytest
import sqlalchemy as sa

from bot.services import practices
from bot.services.group.unit_of_work import UserUnitOfWork
from storage.practices import duplicates

from support.factories import make_content
from support.practices.review_group import ReviewGroup

pytestmark = pytest.mark.extended

OTHER = make_content(
    title="Bees and orchards: how a valley keeps its pollinators",
    summary="Honey, hedges and a map of all hives.",
    organisation="Association of gardeners",
    country="PT",
)


@pytest.fixture
def group(database):
    return ReviewGroup(database)


def duplicate_refs(group, content, name="denmark", exclude=None):
    with group.database.read() as session:
        work = UserUnitOfWork.for_caller(group.people[name], session, group.clock())
        matches = practices.possible_duplicates(work, content, exclude=exclude)
    return [match.practice.ref for match in matches]


def test_only_latest_revision_is_compared(group):
    practice = group.submit()
    assert duplicate_refs(group, make_content()) == ["P-1"]
    assert duplicate_refs(group, OTHER) == []

    group.edit("author", practice, title=OTHER.title, summary=OTHER.summary)

    assert duplicate_refs(group, make_content()) == []
    assert duplicate_refs(group, OTHER) == ["P-1"]


def test_cache_respects_read_access(group):
    practice = group.submit()
    assert duplicate_refs(group, make_content(), "author") == ["P-1"]

    assert duplicate_refs(group, make_content(), "external") == []
    group.run(practices.accept, "chair", practice)
    assert duplicate_refs(group, make_content(), "external") == ["P-1"]


def test_withdrawn_practice_is_not_compared(group):
    practice = group.submit()
    assert duplicate_refs(group, make_content(), exclude=practice.id) == []
    assert duplicate_refs(group, make_content()) == ["P-1"]

    group.run(practices.withdraw, "author", practice)

    assert duplicate_refs(group, make_content()) == []


def test_groups_and_databases_are_isolated(group, second_database):
    elsewhere = ReviewGroup(second_database)
    other_group = ReviewGroup(group.database, channel="COTHER")
    group.submit()
    elsewhere.submit(**_fields(OTHER))
    assert duplicate_refs(group, make_content()) == ["P-1"]

    assert duplicate_refs(elsewhere, make_content()) == []
    assert duplicate_refs(elsewhere, OTHER) == ["P-1"]
    assert duplicate_refs(other_group, make_content()) == []


def test_comparison_works_beyond_cache_size(group, monkeypatch):
    monkeypatch.setattr(duplicates, "_MAX_CACHED", 2)
    for _ in range(4):
        group.submit()

    assert duplicate_refs(group, make_content()) == ["P-1", "P-2", "P-3"]
    group.submit(**_fields(OTHER))
    assert duplicate_refs(group, OTHER) == ["P-5"]
    assert duplicate_refs(group, make_content()) == ["P-1", "P-2", "P-3"]


def test_warmed_cache_avoids_loading_texts(group):
    group.submit()
    practices.warm_duplicate_cache(group.database)
    statements = []
    with group.database.read() as session:
        engine = session.get_bind()
    note = lambda *event: statements.append(event[2])  # noqa: E731 - the statement
    sa.event.listen(engine, "before_cursor_execute", note)

    assert duplicate_refs(group, OTHER) == []
    sa.event.remove(engine, "before_cursor_execute", note)
    assert statements
    assert not [statement for statement in statements if "summary" in statement]


def _fields(content):
    names = ("title", "summary", "organisation", "country")
    return {name: getattr(content, name) for name in names}
