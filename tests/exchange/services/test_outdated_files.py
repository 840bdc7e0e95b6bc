"""An older or foreign file never undoes decisions, and the report says so."""

import copy
import threading
from dataclasses import replace
from datetime import date

import pytest
import sqlalchemy as sa

from bot.domain.common.errors import NotSavedError
from bot.domain.group.models import Membership, Person
from bot.domain.practices import PracticeStatus
from bot.services.actions import commands as actions
from storage.common.database import open_database
from storage.group import members, sigs
from storage.practices import records as practices
from storage.tables import PracticeRow

from support.exchange.exchange_files import (
    export_json,
    find_record,
    import_errors,
    import_json,
    load_corpus,
    seed_database,
)
from support.factories import NOW, make_consent, make_content, make_practice
from support.groups import remove_membership
from support.meetings.monthly_minutes import MonthlyGroup
from support.processes import wait_for

pytestmark = pytest.mark.extended


@pytest.fixture
def postgresql_database(postgresql_url):
    database = open_database(postgresql_url)
    yield database
    database.close()


def submit_in_slack(session, number=25, title="Made in Slack"):
    """Store a practice as the form does, and return it with its author."""
    author = members.find_person(session, "T1", "U1")
    if author is None:
        author = members.add_person(session, Person(team_id="T1", user_id="U1"))
        membership = Membership(sig_id=1, person_id=author.id, role="member")
        members.set_membership(session, membership)
    new = make_practice(
        id=0,
        status="draft",
        number=None,
        author_id=author.id,
        consent=None,
        content=make_content(title=title),
    )
    draft = practices.add_draft(session, new, f"nonce-{number}")
    practice = practices.submit(session, draft.submit(number, NOW), f"nonce-{number}")
    practices.set_consent(session, practice.id, author.id, make_consent())
    return practice, author


@pytest.mark.parametrize("status", ["withdrawn", "rejected", "superseded"])
def test_older_file_does_not_undo_final_practice_status(database, corpus, status):
    seed_database(database, corpus)
    ended = copy.deepcopy(corpus)
    find_record(ended, "practices", "P-01")["status"] = status
    import_json(database, ended)

    report = import_json(database, corpus)

    assert report.is_empty
    assert len(report.warnings) == 1
    assert report.warnings[0].startswith("P-01 remains ")
    with database.read() as session:
        assert practices.get(session, 1, 1).status == status


@pytest.mark.parametrize(
    ("stored", "older"),
    [
        pytest.param(
            {"given_on": "2021-03-01", "attribution": "anonymous"},
            {"given_on": "2021-02-01", "attribution": "organisation"},
            id="later",
        ),
        pytest.param(
            {"given_on": "2021-03-01", "publish": False},
            {"given_on": "2021-02-01", "publish": True},
            id="later refusal",
        ),
        pytest.param({"publish": False}, {"publish": True}, id="refusal of one day"),
        pytest.param(
            {"attribution": "anonymous"},
            {"attribution": "organisation"},
            id="no name on one day",
        ),
        pytest.param(
            {"attribution": "organisation"},
            {"attribution": "name_and_organisation"},
            id="no person on one day",
        ),
        pytest.param(
            {"withdrawn_on": "2021-06-01"},
            {"given_on": "2021-03-01"},
            id="withdrawal after a later word",
        ),
    ],
)
def test_later_or_stricter_consent_wins(database, corpus, stored, older):
    find_record(corpus, "practices", "P-01")["consent"] |= stored
    seed_database(database, corpus)
    with database.read() as session:
        before = practices.get(session, 1, 1)
    file = load_corpus()
    find_record(file, "practices", "P-01")["consent"] |= older

    report = import_json(database, file)

    with database.read() as session:
        after = practices.get(session, 1, 1)
    assert report.is_empty
    assert after.consent == before.consent
    assert after.content.attribution == before.content.attribution


@pytest.mark.slow
def test_newer_consent_updates_attribution(database, corpus):
    seed_database(database, corpus)
    consent = find_record(corpus, "practices", "P-01")["consent"]
    consent |= {"given_on": "2021-05-01", "attribution": "anonymous"}
    import_json(database, corpus)
    consent |= {"given_on": "2021-06-01", "attribution": "organisation"}

    import_json(database, corpus)

    with database.read() as session:
        after = practices.get(session, 1, 1)
    assert after.consent.attribution == "organisation"
    assert after.content.attribution == "organisation"


@pytest.mark.slow
def test_imported_attribution_does_not_override_later_change(
    database, second_database, corpus, tmp_path
):
    practice = find_record(corpus, "practices", "P-01")
    practice["attribution"] = "organisation"
    seed_database(database, corpus)
    with database.begin() as session:
        before = practices.get(session, 1, 1)
        content = replace(before.content, attribution="anonymous")
        practices.revise(session, before, replace(before, content=content))
        consent = make_consent(attribution="anonymous")
        practices.set_consent(session, before.id, before.author_id, consent)

    import_json(second_database, export_json(database, tmp_path / "out"))

    with second_database.read() as session:
        assert practices.get(session, 1, 1).content.attribution == "anonymous"


def make_edition(**changes):
    return {
        "version": "0.1",
        "as_of": "2021-11-15",
        "sha256": "a" * 64,
        "fingerprint": "b" * 64,
        "summary": "first",
        "markdown": "# Paper\n",
    } | changes


@pytest.mark.slow
def test_long_edition_round_trips(database, second_database, corpus, tmp_path):
    edition = make_edition(markdown="word " * 60_000, summary="s" * 250_000)
    corpus["white_paper"]["editions"] = [edition]
    seed_database(database, corpus)

    exported = export_json(database, tmp_path / "one")
    import_json(second_database, exported)

    assert export_json(second_database, tmp_path / "two") == exported


@pytest.mark.slow
def test_conflicting_edition_gives_warning(database, corpus, tmp_path):
    corpus["white_paper"]["editions"] = [make_edition()]
    seed_database(database, corpus)
    other = copy.deepcopy(corpus)
    other["white_paper"]["editions"] = [make_edition(markdown="# Other\n")]

    report = import_json(database, other)

    assert import_json(database, corpus).warnings == ()
    assert report.warnings == (
        "Edition 0.1 differs from the one in the file, which wasn't imported.",
    )
    exported = export_json(database, tmp_path / "out")
    assert exported["white_paper"]["editions"] == [make_edition()]


@pytest.mark.slow
def test_older_file_does_not_replace_edited_section(database, corpus, tmp_path):
    seed_database(database, corpus)
    newer = copy.deepcopy(corpus)
    newer["white_paper"]["sections"][2]["body_md"] = "Written by the editors.\n"
    import_json(database, newer)

    report = import_json(database, corpus)

    assert report.is_empty
    assert report.warnings == (
        (
            "Executive summary has been edited since the export, so the text in the"
            " file wasn't imported."
        ),
    )
    section = export_json(database, tmp_path / "out")["white_paper"]["sections"][2]
    assert section["body_md"] == "Written by the editors.\n"
    assert section["revision"] == 2


def test_departed_author_is_kept(database, corpus, tmp_path):
    seed_database(database, corpus)
    with database.begin() as session:
        _, author = submit_in_slack(session)
        remove_membership(session, 1, author.id)
    exported = export_json(database, tmp_path / "out")
    find_record(exported, "practices", "P-25")["resources"] = "Changed."

    report = import_json(database, exported)

    assert dict(report.changed) == {"practices": ("P-25",)}
    with database.read() as session:
        practice = practices.get(session, 1, 25)
    assert practice.author_id == author.id
    assert practice.content.resources == "Changed."


def test_null_cluster_keeps_stored_cluster(database, corpus):
    seed_database(database, corpus)
    find_record(corpus, "practices", "P-01")["cluster"] = None

    report = import_json(database, corpus)

    assert report.is_empty
    with database.read() as session:
        assert practices.get(session, 1, 1).cluster_key == "cl-ee"


@pytest.mark.slow
def test_practice_created_in_slack_is_not_overwritten(database, corpus, tmp_path):
    seed_database(database, corpus)
    with database.begin() as session:
        submit_in_slack(session)
    exported = export_json(database, tmp_path / "own")
    other = copy.deepcopy(find_record(corpus, "practices", "P-01"))
    corpus["practices"].append(other | {"id": "P-25", "title": "Another"})

    errors = import_errors(database, corpus)

    assert errors == [
        (
            "practices[24] P-25: The number 25 is already used by another practice "
            "in this group."
        )
    ]
    assert import_json(database, exported).is_empty
    assert import_json(database, exported).warnings == ()


@pytest.mark.slow
def test_role_change_gives_warning(database, corpus):
    member = {"id": "m-dk", "role": "observer", "name": "m", "cluster": "cl-dk"}
    import_json(database, corpus | {"members": [member]})

    report = import_json(database, corpus | {"members": [member | {"role": "chair"}]})

    assert report.warnings == ("member m-dk: role observer -> chair",)


def test_concurrent_first_imports_create_one_group(database, corpus):
    start = threading.Barrier(2)
    reports = []

    def run():
        start.wait()
        reports.append(import_json(database, {"themes": corpus["themes"]}))

    threads = [threading.Thread(target=run) for _ in range(2)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()

    assert sorted(report.is_new_group for report in reports) == [False, True]
    with database.read() as session:
        assert len(sigs.all_sigs(session)) == 1


def test_concurrent_number_clash_raises_not_saved(postgresql_database, corpus):
    database = postgresql_database
    seed_database(database, corpus)
    corpus["practices"].append(corpus["practices"][0] | {"id": "P-25", "title": "New"})
    caught = []

    def run():
        try:
            import_json(database, corpus)
        except NotSavedError as error:
            caught.append(str(error))

    thread = threading.Thread(target=run)
    with database.begin() as session:
        row = PracticeRow(sig_id=1, number=25, status=PracticeStatus.WITHDRAWN)
        session.add(row)
        session.flush()
        thread.start()
        wait_for_lock_contention(database)
    thread.join()

    assert len(caught) == 1
    assert caught[0].startswith(
        "Nothing was saved, because someone changed the group at the same time."
    )


def wait_for_lock_contention(database):
    waiting = sa.text(
        "SELECT count(*) FROM pg_stat_activity "
        "WHERE wait_event_type = 'Lock' AND datname = current_database()"
    )

    def is_waiting():
        with database.read() as session:
            return session.connection().execute(waiting).scalar_one()

    wait_for(is_waiting)


def test_older_file_does_not_undo_a_postponement_or_correction(database, tmp_path):
    group = MonthlyGroup(database)
    group.save(1, "Decision: Buy a van\n\nAction: Book a room by 1 June 2027")
    older = export_json(database, tmp_path)
    group.do(actions.set_due_date, number=1, due_on=date(2027, 8, 1))
    group.confirm(group.edit(1, "a van", "a large van"))

    report = import_json(database, older)

    assert group.actions()[0].due_on == date(2027, 8, 1)
    assert group.decisions() == [(1, "Buy a large van")]
    assert sum("wasn't imported" in warning for warning in report.warnings) == 2


def test_older_file_does_not_bring_back_a_withdrawn_decision(database, tmp_path):
    group = MonthlyGroup(database)
    group.save(1, "Decision: Buy a van")
    older = export_json(database, tmp_path)
    group.withdraw(1)

    import_json(database, older)

    assert group.decisions() == [(None, "Buy a van")]
