"""Erasing a person, and moving and deleting a group that has used every feature."""

import logging
import re
import shutil
import zipfile
from contextlib import closing
from dataclasses import replace
from datetime import timedelta
from itertools import product
from pathlib import Path
from unicodedata import normalize

import pytest
import sqlalchemy as sa

from bot.domain.common.errors import ConvenorError
from bot.domain.common.permissions import Role
from bot.domain.common.personal_data.privacy import (
    Consent,
    RetentionCategory,
    RetentionPeriods,
    map_texts,
)
from bot.domain.group.models import Membership, Sig
from bot.jobs import restore
from bot.jobs.periodic import PeriodicJobs
from bot.services import exchange, practices
from bot.services.email import subscriptions
from bot.services.overview import backups, privacy
from bot.services.overview.search import refresh_index, search
from bot.services.practices import images
from bot.services.whitepaper import editions as whitepaper
from storage.common import archives, personal_data
from storage.common.database import open_database
from storage.common.statements import update_rows
from storage.group import members, sigs
from storage.overview.privacy import erasure
from storage.overview.privacy.queries import TEXTS, load_personal_data
from storage.tables import SigRow, metadata
from storage.tables.personal import DataClass
from storage.whitepaper import editions
from templates.whitepaper.documents import drafts as documents

from support.clocks import Clock
from support.databases import postgres
from who_may.checker import dump
from who_may.scene import TODAY, clock

pytestmark = pytest.mark.slow

NAME = "Harbour Quartermaster"
ADDRESS = "quay@example.org"
YEAR = RetentionPeriods(days=dict.fromkeys(RetentionCategory, 365))


@pytest.fixture(scope="module")
def built(migrated_sqlite, tmp_path_factory, load_scene):
    """The group, with its SQLite file and a backup of it."""
    folder = tmp_path_factory.mktemp("everything")
    url = f"sqlite:///{shutil.copy(migrated_sqlite, folder / 'group.db')}"
    scene = load_scene(open_database(url, clock=clock))
    scene.do(subscriptions.subscribe, "author", address=ADDRESS)
    scene.do(images.save, "chair", number=0, alt="Logo", content=bytes(range(256)))
    refresh_index(scene.database)
    backups.write(scene.database, clock, folder / "backup.zip")
    scene.database.close()
    return scene, folder


@pytest.fixture(scope="module")
def restored(built, postgresql_server):
    """The URL of the same group on PostgreSQL, to be copied."""
    with postgres.new_database(postgresql_server) as url:
        archives.load(url, built[1] / "backup.zip")
        with closing(open_database(url)) as database:
            refresh_index(database)
        yield url


@pytest.fixture
def url(request, built, sqlite_url, sqlite_path):
    if getattr(request, "param", "sqlite") == "sqlite":
        shutil.copy(built[1] / "group.db", sqlite_path)
        yield sqlite_url
        return
    server = request.getfixturevalue("postgresql_server")
    template = request.getfixturevalue("restored")
    with postgres.new_database(server, template=template) as copy:
        yield copy


@pytest.fixture
def scene(built, url, engines):
    database = engines.open(url, clock=clock)
    yield replace(built[0], database=database)
    database.close()


on_both = pytest.mark.parametrize("url", ["sqlite", "postgresql"], indirect=True)


def build_paper(scene):
    return documents.build_draft(
        scene.do(whitepaper.load_snapshot, "chair")[0], as_of=TODAY
    )


def raw_bytes(database):
    """Return the raw contents of the database's table and index files."""
    if database.is_sqlite:
        file = Path(sa.make_url(database.url).database)
        return b"".join(map(Path.read_bytes, file.parent.glob(f"{file.name}*")))
    with database.begin() as session:
        run = session.connection().exec_driver_sql
        run("CHECKPOINT")
        files = (
            "SELECT pg_read_binary_file(pg_relation_filepath(oid)) FROM pg_class "
            "WHERE oid >= 16384 AND relfilenode > 0"
        )
        return b"".join(run(files).scalars())


def finish_erasures(database):
    with database.begin() as session:
        for pending in erasure.unfinished(session):
            erasure.save_progress(session, pending.id, {})
    assert database.compact()


def columns_holding(*classes):
    return [
        column
        for table in personal_data.tables()
        for data_class in classes
        for column in personal_data.columns_holding(table, data_class)
    ]


def texts_in(scene, column, *where):
    texts = []
    with scene.database.read() as session:
        map_texts([*session.scalars(sa.select(column).where(*where))], texts.append)
    return texts


def test_system_text_holds_no_prose(scene):
    prose = {
        (str(column), text)
        for column in columns_holding(DataClass.SYSTEM_TEXT, DataClass.NAMED_KEY)
        for text in texts_in(scene, column)
        if re.search(r"[A-Z]\w+ \w|\w@\w", text)
    }

    assert prose == set()


@on_both
def test_name_is_erased_from_every_column_of_user_text(scene):
    # A name that is part of these is taken for an organisation's or a topic's.
    common = {"sig.name", "theme.label", "organisation.name", "network.name"}
    columns = [c for c in columns_holding(DataClass.USER_TEXT) if str(c) not in common]
    with scene.database.begin() as session:
        run = session.connection().execute
        run(sa.text("UPDATE edition SET state = 'draft'"))
        for column in columns:
            if not isinstance(column.type, sa.JSON):
                run(sa.update(column.table).values({column: column + f" {NAME}"}))
            elif column.name in {"extra", "typed", "remarks"}:  # these take any key
                run(sa.update(column.table).values({column: {"title": NAME}}))

    author = scene.callers["author"].person
    scene.do(privacy.erase, "chair", person_id=author.id, names=[NAME])

    assert [str(c) for c in columns if NAME in str(texts_in(scene, c))] == []


def test_copy_has_every_text_of_the_rows_that_a_person_wrote(scene):
    links = [link for link in personal_data.person_references() if link.is_owner]
    for role, caller in scene.callers.items():
        exported = []
        with scene.database.read() as session:
            copy = load_personal_data(session, scene.sig.id, caller.person)
        map_texts(copy, exported.append)
        for link, column in product(links, columns_holding(DataClass.USER_TEXT)):
            is_theirs = column.name in (link.authorship.only or [column.name])
            if column.table is link.column.table and is_theirs:
                own = texts_in(scene, column, link.column == caller.person.id)
                assert {*own} <= {"", *exported}, (role, column)


def test_text_beside_a_mentioned_person_has_an_author():
    """Otherwise ``Mentioned`` would keep a person's own words out of their copy."""
    links = personal_data.person_references()
    authored = {link.column.table for link in links if link.is_owner}
    mentioning = {link.column.table for link in links}
    written = {column.table for column in columns_holding(DataClass.USER_TEXT)}

    # The group's shared records, and copies of texts that have an author elsewhere.
    shared = {"network", "section", "section_conflict"}
    assert {table.name for table in mentioning & written - authored} == shared


def test_guest_cannot_read_comments_by_entering_their_authors_name(scene):
    with scene.database.begin() as session:
        comments = sa.update(metadata.tables["section_comment"])
        session.connection().execute(comments.values(text=f"{NAME} replied: Timid."))
    scene.do(privacy.choose, "external", name=NAME, consents={})

    assert "Timid." not in str(scene.do(privacy.copy, "external"))


@on_both
def test_erasure_after_three_months_leaves_no_trace(scene, tmp_path, caplog):
    caplog.set_level(logging.DEBUG)
    database = scene.database
    caller = scene.callers["author"]
    months = Clock()
    scene.do(privacy.choose, "author", name=NAME, consents={Consent.NAME: True})
    with database.begin() as session:  # mention them in every free-text column
        session.connection().exec_driver_sql("UPDATE edition SET state = 'draft'")
        for table in personal_data.tables():
            for column in personal_data.columns_holding(table, DataClass.USER_TEXT):
                if column.name in {"text", "body", "description", "detail", "comment"}:
                    mention = column + f" Ask {NAME}, <@UAUTHOR>, {ADDRESS}."
                    session.connection().execute(
                        sa.update(table).values({column: mention})
                    )
    before = build_paper(scene)
    scene.do(whitepaper.save_edition, "chair", edition=before.edition)
    for _ in range(3):
        months.advance(days=30)
        PeriodicJobs(database, months).run()
    traces = (b"uauthor", b"quartermaster", ADDRESS.encode())
    assert f"**Contributed by:** {NAME}" in before.markdown
    assert all(trace in raw_bytes(database).lower() for trace in traces)

    preview = scene.do(privacy.preview, "author", person_id=caller.person.id)
    privacy.erase(database, months, caller, person_id=caller.person.id)
    finish_erasures(database)

    files = exchange.export(database, None, tmp_path / "export")
    after = build_paper(scene)
    remains = b"".join([raw_bytes(database), *map(Path.read_bytes, files)])
    remains += f"{dump(database)}{after.markdown}{caplog.text}".encode()
    assert [trace for trace in traces if trace in remains.lower()] == []
    assert preview.names == [NAME, ADDRESS]
    assert {"answers to polls", "comments"} <= preview.deleted.keys()
    assert after.counts.practices == before.counts.practices


@on_both
def test_compaction_waits_for_earlier_reader(scene, monkeypatch):
    database = scene.database
    caller = scene.callers["author"]
    with database.read() as backup, monkeypatch.context() as patch:
        patch.setattr("storage.common.database._LOCK_SECONDS", 0.1)
        backup.connection().exec_driver_sql("SELECT * FROM alembic_version").all()
        privacy.erase(database, clock, caller, person_id=caller.person.id)
        assert not database.compact()

    finish_erasures(database)
    assert ADDRESS.encode() not in raw_bytes(database)


def test_group_still_works_after_erasing_all_but_chair(
    scene, tmp_path, second_database
):
    chair = scene.callers["chair"].person
    for person in scene.do(privacy.people, "chair"):
        if person != chair:
            scene.do(privacy.erase, "chair", person_id=person.id)

    PeriodicJobs(scene.database, clock).run()
    file, *_ = exchange.export(scene.database, None, tmp_path / "export")
    assert scene.do(privacy.people, "chair") == [chair]
    assert exchange.import_file(second_database, clock, file).is_new_group
    assert build_paper(scene).counts.practices > 20


def test_published_edition_keeps_name_as_previewed(scene):
    author = {"person_id": scene.callers["author"].person.id}
    scene.do(privacy.choose, "author", name=NAME, consents={Consent.NAME: True})
    edition = scene.do(
        whitepaper.save_edition, "chair", edition=build_paper(scene).edition
    )
    with scene.database.begin() as session:
        session.connection().exec_driver_sql("UPDATE edition SET state = 'published'")

    assert edition.version in scene.do(privacy.preview, "author", **author).published
    scene.do(privacy.erase, "author", **author)

    assert scene.do(whitepaper.list_editions, "chair")[0].markdown == edition.markdown
    assert NAME not in build_paper(scene).markdown


@pytest.mark.parametrize("consent", [Consent.PRINT, Consent.NAME])
def test_consent_can_be_withdrawn_and_restored(scene, consent):
    scene.do(privacy.choose, "author", name=NAME, consents={Consent.NAME: True})
    for is_given in (False, True):
        scene.do(privacy.choose, "author", name=NAME, consents={consent: is_given})

        assert scene.do(privacy.choices, "author").consents[consent] is is_given
        assert (NAME in build_paper(scene).markdown) is is_given


@on_both
def test_data_copy_has_no_secrets_or_other_peoples_data(scene):
    own, chairs = (str(scene.do(privacy.copy, role)) for role in ("author", "chair"))
    secret = scene.do(subscriptions.list_subscriptions, "author").own.secret

    assert ADDRESS in own
    assert secret not in own + repr(
        scene.do(subscriptions.list_subscriptions, "author")
    )
    assert "@" not in chairs
    assert "UAUTHOR" not in chairs


@on_both
def test_erasure_leaves_other_group_intact(scene):
    person = scene.callers["author"].person
    with scene.database.begin() as session:
        other = sigs.add(session, Sig(name="Other"))
        membership = Membership(sig_id=other.id, person_id=person.id, role=Role.MEMBER)
        members.set_membership(session, membership)
    assert scene.do(privacy.preview, "chair", person_id=person.id).is_elsewhere

    scene.do(privacy.erase, "chair", person_id=person.id)
    privacy.erase_group(scene.database, scene.sig)

    left = {name: len(rows) for name, rows in dump(scene.database).items() if rows}
    assert left.keys() <= {
        "sig",
        "sig_counter",
        "person",
        "membership",
        "inbound",
        "erasure",
    }
    assert (left["sig"], left["person"], left["membership"]) == (1, 1, 1)
    assert b"prescription" not in raw_bytes(scene.database)


@on_both
def test_expired_data_is_deleted_and_reported_once(scene):
    later = Clock(clock() + timedelta(500))
    before = build_paper(scene).counts.practices
    with scene.database.begin() as session:
        session.connection().exec_driver_sql("UPDATE outbox SET state = 'sent'")
    assert not any(
        privacy.delete_expired(scene.database, clock, YEAR)[scene.sig].values()
    )
    for_ever = RetentionPeriods(days=dict.fromkeys(RetentionCategory, 0))
    assert privacy.delete_expired(scene.database, later, for_ever) == {scene.sig: {}}

    counts = privacy.count_expired(scene.database, later, YEAR)
    assert all(counts[scene.sig].values())
    assert privacy.delete_expired(scene.database, later, YEAR) == counts

    assert not any(
        privacy.delete_expired(scene.database, later, YEAR)[scene.sig].values()
    )
    rows = dump(scene.database)
    assert [row.recipient for row in rows["outbox"] if row.kind == "retention"] == [
        "USECRETARIAT"
    ]
    assert "UGONE" not in str(rows["person"])
    assert build_paper(scene).counts.practices == before


@on_both
def test_export_and_import_are_lossless(scene, tmp_path):
    first = tmp_path / "1.zip"
    second = tmp_path / "2.zip"
    empty = tmp_path / "empty.db"
    backups.write(scene.database, clock, first, sig_id=scene.sig.id)
    archives.load(f"sqlite:///{empty}", first)
    moved = replace(scene, database=open_database(f"sqlite:///{empty}"))
    backups.write(moved.database, clock, second, sig_id=scene.sig.id)

    assert first.read_bytes() == second.read_bytes()
    assert build_paper(moved).markdown == build_paper(scene).markdown
    imported, original = (
        {n: len(rows) for n, rows in dump(s.database).items()} for s in (moved, scene)
    )
    moved.database.close()
    assert imported == original | {"inbound": 0}
    with zipfile.ZipFile(first) as archive:
        assert {"poll.csv", "practice_review.csv"} < {*archive.namelist()}
        assert b"secret" not in archive.read("mailbox.jsonl")


@on_both
def test_damaged_backup_changes_nothing(scene, url, built, tmp_path):
    before = dump(scene.database)
    damaged = tmp_path / "damaged.zip"
    with (
        zipfile.ZipFile(built[1] / "backup.zip") as old,
        zipfile.ZipFile(damaged, "w") as new,
    ):
        for name in old.namelist():
            new.writestr(name, b"{" if name == "poll.jsonl" else old.read(name))

    with pytest.raises(ConvenorError, match="damaged"):
        restore.restore(url, clock, damaged)

    assert dump(scene.database) == before


@on_both
def test_texts_written_during_erasure_are_redacted(scene, url):
    database = scene.database
    caller = scene.callers["author"]
    other = open_database(url)
    scene.do(privacy.choose, "author", name="Zoë Müller", consents={Consent.NAME: True})
    old = normalize("NFD", "Ask Zoë Müller.")
    edition = build_paper(scene).edition
    with database.begin() as session:
        session.connection().execute(sa.update(TEXTS).values(problem=old))
        for number in range(10, 20):
            draft = replace(edition, version=f"0.{number}", markdown=f"{number} {old}")
            editions.add(session, scene.sig.id, draft)
    drafts_left = []

    def count_drafts_and_write(*_):
        """Runs just before each of the deletion's transactions."""
        with other.begin() as session:
            run = session.connection().exec_driver_sql
            texts = run("SELECT markdown FROM edition").scalars()
            drafts_left.append(sum(old in text for text in texts))
            update_rows(session, SigRow, {"objectives": old}, id=scene.sig.id)

    privacy.erase(
        HookedDatabase(database, count_drafts_and_write),
        clock,
        caller,
        person_id=caller.person.id,
    )
    other.close()
    finish_erasures(database)

    assert {*drafts_left} == {*range(11)}
    assert "ller" not in str(dump(database)["sig"])
    assert "Müller" not in normalize(
        "NFC", str(dump(database)) + build_paper(scene).markdown
    )
    assert not scene.do(search, "chair", words="Müller").hits


class HookedDatabase:
    """A database that calls a function before each writing transaction."""

    def __init__(self, database, before):
        self.read = database.read
        self._database = database
        self._before = before

    def begin(self):
        self._before()
        return self._database.begin()


def test_guest_cannot_see_cluster_of_anonymous_practice(scene):
    practice = next(
        p for p in scene.do(practices.list_practices, "external") if p.is_printable
    )
    with scene.database.begin() as session:
        run = session.connection().execute
        run(sa.update(TEXTS).values(attribution="anonymous", organisation="A clinic"))
        run(sa.text("UPDATE organisation SET name = 'Quayside ' || id"))

    def seen_by(role):
        visible = (
            scene.do(practices.find, role, number=practice.number),
            *scene.do(practices.filter_practices, role, filters="").practices,
            *scene.do(practices.export, role).practices,
        )
        own_id = scene.callers[role].person.id
        return {
            (p.cluster_key, p.cluster_name) for p in visible if p.author_id != own_id
        }

    assert seen_by("external") == {(None, None)}
    assert "Quayside" in str(seen_by("member"))
    assert not scene.do(search, "external", words="Quayside").hits
