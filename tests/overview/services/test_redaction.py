"""Which stored rows a redaction reads and changes."""

from datetime import date

import pytest
import sqlalchemy as sa

from bot.domain.common.personal_data.privacy import PersonIdentifiers
from storage.overview.privacy import erasure, redaction
from storage.overview.search import indexing
from storage.tables import EditionRow, NetworkRow, PracticeSearchRow
from storage.tables.search import WORD

from support.databases import stored
from support.meetings.reminder_group import add_action, add_group
from support.practices.review_group import ReviewGroup

pytestmark = pytest.mark.extended

NAME = "Maarja Kivisild"
PERSON = PersonIdentifiers(names=[NAME])


@pytest.fixture
def group(database):
    return ReviewGroup(database)


def batches(session, group, table):
    return [
        b for b in redaction.batches(session, group.sig.id) if b.table.name == table
    ]


def is_indexed(session):
    return "kivisild" in session.connection().scalars(sa.select(WORD.c.word)).all()


def test_each_unpublished_edition_is_a_batch(group, database):
    for number, (state, text) in enumerate(
        [("draft", NAME), ("draft", ""), ("published", NAME)]
    ):
        edition = EditionRow(
            sig_id=group.sig.id,
            label=f"0.{number}",
            as_of=date.min,
            sha256="",
            fingerprint="",
            summary="",
            markdown=text,
            state=state,
        )
        stored.insert(database, edition)

    with database.read() as session:
        found = batches(session, group, "edition")
        traces = [redaction.has_traces(session, batch, PERSON) for batch in found]

    assert sorted(traces) == [False, True]


def test_redacted_practice_leaves_the_current_and_the_old_search_index(group, database):
    named = group.submit(title=f"The bus of {NAME}")
    other = group.submit()
    for practice in (named, other):
        row = PracticeSearchRow(
            practice_id=practice.id, revision=1, visibility="sig_only"
        )
        stored.insert(database, row)

    with database.begin() as session:
        indexing.refresh(session)
        assert is_indexed(session)
        (batch,) = batches(session, group, "practice_revision")
        redaction.redact(session, group.sig.id, batch, PERSON)
        assert not is_indexed(session)

    assert stored.column(database, "practice_search.practice_id") == [other.id]


def test_deleted_group_leaves_the_search_index(group, database):
    add_action(database, group.sig, title=NAME)

    with database.begin() as session:
        indexing.refresh(session)
        assert is_indexed(session)
        erasure.erase_group(session, group.sig.id)
        assert not is_indexed(session)


def test_final_step_searches_only_the_rows_not_yet_checked(group, database):
    add_action(database, group.sig, title=NAME)
    with database.read() as session:
        (checked,) = batches(session, group, "action_item")
    add_action(database, group.sig, title=NAME)

    with database.begin() as session:
        person = group.people["author"].person
        erasure.erase(session, group.sig.id, person, PERSON, checked.rows)

    assert stored.column(database, "action_item.title") == [NAME, "[…]"]


def test_key_is_renamed_in_both_spellings_and_only_in_its_group(group, database):
    key = "team_maarja_kivisild"
    title = f"{key} #team-maarja-kivisild {key}s"
    for sig in (group.sig, add_group(database, "Other", "COTHER")):
        network = NetworkRow(
            sig_id=sig.id, slug=key, name="Team", kind="", relation="", position=1
        )
        stored.insert(database, network)
        add_action(database, sig, title=title)

    with database.begin() as session:
        redaction.rename_keys(session, group.sig.id, PERSON)

    number, _ = stored.column(database, "network.id")
    assert stored.column(database, "network.slug") == [f"team_erased{number}", key]
    assert stored.column(database, "action_item.title") == [
        f"team_erased{number} #team-erased{number} {key}s",
        title,
    ]
