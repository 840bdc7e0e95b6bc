"""Practices in the database: drafts, submissions, revisions, consents."""

import itertools
from dataclasses import fields, replace
from datetime import UTC, date, datetime

import pytest
import sqlalchemy as sa
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from bot.domain.common.errors import InvalidInputError, NotFoundError, StaleVersionError
from bot.domain.common.references import RecordKind
from bot.domain.group.clusters import Cluster, Network, Theme
from bot.domain.group.models import Person, Sig
from bot.domain.practices import (
    Attribution,
    EvidenceLevel,
    Funding,
    GeographicScope,
    Practice,
    PracticeContent,
    PracticeStatus,
    PracticeType,
    Provenance,
    PublicationConsent,
    TransferReadiness,
    TwinningRole,
    Visibility,
)
from bot.domain.practices.content import PracticeStage
from storage.group import clusters, members, networks, sigs, themes
from storage.practices import records as practices

pytestmark = pytest.mark.extended

NOW = datetime(2026, 11, 21, 12, tzinfo=UTC)
TODAY = NOW.date()
FULL = PracticeContent(
    title="Digital prescriptions",
    title_original="Digiretsept: üleriigiline",
    language="et",
    summary="A summary — with « signs ».",
    problem="Paper.",
    description="One.\n\nTwo 👩‍⚕️.",
    organisation="Health authorities",
    country="EE",
    nuts="EE00",
    nuts_name="Eesti",
    nuts_version="2021",
    scope=GeographicScope.NATIONAL,
    type=PracticeType.INFRASTRUCTURE,
    themes=("telehealth", "ai"),
    stage=PracticeStage.RUNNING,
    start="2010-01",
    end="2021",
    stakeholders="Patients",
    target_groups=("smes", "payers"),
    difficulty_kinds=("funding", "staff"),
    resources="Two people",
    funding=Funding(
        total=3_000_000_000, eu=1, currency="EUR", programme="ERDF", grant="825003"
    ),
    evidence="97 %",
    evidence_level=EvidenceLevel.SURVEY,
    difficulties="Some",
    transfer="Much",
    transfer_readiness=TransferReadiness.PILOT,
    trl=9,
    twinning_role=TwinningRole.BOTH,
    looking_for="A hospital that tries it",
    interest_disclosure="Paid by a vendor",
    networks=("scanbalt",),
    links=("https://example.org/a", "https://example.org/b"),
    attribution=Attribution.NAME_AND_ORGANISATION,
    visibility=Visibility.SIG_ONLY,
    valid_as_of="2020-01-29",
    submitter_role="cluster manager",
    provenance=(Provenance(field="summary", claim="97 %", status="seed", source="S0"),),
    formatted=("description",),
)


@pytest.fixture
def sig(database):
    with database.begin() as session:
        sig = sigs.add(session, Sig())
        themes.ensure_themes(
            session,
            sig.id,
            [
                Theme(slug="ai", label="AI", position=1),
                Theme(slug="telehealth", label="Telehealth", position=2),
            ],
        )
        networks.ROWS.add(
            session,
            sig.id,
            Network(
                slug="scanbalt", name="ScanBalt", kind="network", relation="liaison"
            ),
        )
    return sig


@pytest.fixture
def author(database):
    with database.begin() as session:
        return members.add_person(
            session, Person(team_id="T1", user_id="U1", display_name="cluster manager")
        )


def add_draft(database, sig, nonce="n1", **changes):
    practice = Practice(sig_id=sig.id, content=FULL)
    with database.begin() as session:
        return practices.add_draft(session, replace(practice, **changes), nonce)


def add_submitted(database, sig, nonce="n1", **changes):
    draft = add_draft(database, sig, nonce, **changes)
    with database.begin() as session:
        number = sigs.next_number(session, sig.id, RecordKind.PRACTICE)
        return practices.submit(session, draft.submit(number, NOW), nonce)


def test_every_content_field_round_trips(database, sig):
    draft = add_draft(database, sig)

    with database.read() as session:
        assert practices.by_id(session, draft.id).content == FULL
    assert draft.content == FULL
    empty = PracticeContent()
    untested = [
        field.name
        for field in fields(FULL)
        if getattr(FULL, field.name) == getattr(empty, field.name)
    ]
    assert not untested


def test_empty_draft_can_be_stored(database, sig):
    draft = add_draft(database, sig, content=PracticeContent())

    assert draft.content == PracticeContent()
    assert draft.number is None
    assert draft.ref == "draft"


def test_same_nonce_returns_same_draft(database, sig):
    first = add_draft(database, sig)
    repeated = add_draft(database, sig, content=PracticeContent(title="Other"))

    assert repeated == first


def test_saving_draft_bumps_version_but_not_revision(database, sig):
    draft = add_draft(database, sig)
    with database.begin() as session:
        content = replace(FULL, title="Changed", themes=("ai",), networks=())
        saved = practices.save_draft(session, replace(draft, content=content))

    assert saved.content == content
    assert (saved.version, saved.revision) == (draft.version + 1, draft.revision)


def test_stale_draft_save_raises(database, sig):
    draft = add_draft(database, sig)
    with database.begin() as session:
        practices.save_draft(session, draft)

    def save_again():
        with database.begin() as session:
            practices.save_draft(session, draft)

    with pytest.raises(StaleVersionError, match="changed this draft in the meantime"):
        save_again()


def test_unknown_theme_is_rejected_and_rolled_back(database, sig, author):
    with pytest.raises(InvalidInputError, match="I can't find the theme alchemy"):
        add_draft(
            database,
            sig,
            author_id=author.id,
            content=PracticeContent(themes=("alchemy",)),
        )
    with database.read() as session:
        assert practices.drafts_of(session, sig.id, author.id) == ()


def test_drafts_of_returns_only_own_drafts(database, sig, author):
    mine = add_draft(database, sig, "n1", author_id=author.id)
    add_draft(database, sig, "n2")
    add_submitted(database, sig, "n3", author_id=author.id)

    with database.read() as session:
        loaded = practices.drafts_of(session, sig.id, author.id)
    assert loaded == (mine,)
    assert loaded[0].author_name == "cluster manager"
    assert loaded[0].author_user_id == "U1"


def test_practice_is_found_by_number_and_nonce(database, sig):
    practice = add_submitted(database, sig)

    with database.read() as session:
        assert practices.get(session, sig.id, 1) == practice
        assert practices.by_nonce(session, sig.id, "n1") == practice
        assert practices.by_nonce(session, sig.id, "n2") is None
        with pytest.raises(NotFoundError, match=r"There is no practice P-7\."):
            practices.get(session, sig.id, 7)
    assert practice.status is PracticeStatus.SUBMITTED
    assert practice.submitted_at == NOW


def test_practice_can_be_submitted_without_draft(database, sig):
    with database.begin() as session:
        number = sigs.next_number(session, sig.id, RecordKind.PRACTICE)
        new = Practice(sig_id=sig.id, content=FULL).submit(number, NOW)
        practice = practices.submit(session, new, "n1")

    assert practice.number == 1
    assert practice.content == FULL


def test_submission_reuses_saved_draft(database, sig):
    draft = add_draft(database, sig, content=PracticeContent(title="Half"))
    with database.begin() as session:
        number = sigs.next_number(session, sig.id, RecordKind.PRACTICE)
        complete = Practice(sig_id=sig.id, content=FULL).submit(number, NOW)
        practice = practices.submit(session, complete, "n1")

    assert (practice.id, practice.number) == (draft.id, 1)
    assert practice.content == FULL


@pytest.mark.essential
def test_repeated_submission_returns_first_and_releases_number(database, sig):
    first = add_submitted(database, sig)
    with database.begin() as session:
        number = sigs.next_number(session, sig.id, RecordKind.PRACTICE)
        new = Practice(sig_id=sig.id, content=FULL).submit(number, NOW)
        repeated = practices.submit(session, new, "n1")

    assert repeated == first
    with database.begin() as session:
        assert sigs.next_number(session, sig.id, RecordKind.PRACTICE) == 2


def test_submitted_revision_is_immutable(database, sig):
    practice = add_submitted(database, sig)
    with database.begin() as session:
        edited = practices.save_draft(
            session, replace(practice, content=replace(FULL, title="Edited"))
        )

    assert (edited.revision, edited.content.title) == (2, "Edited")
    assert edited.number == practice.number
    with database.read() as session:
        texts = session.connection().exec_driver_sql(
            "SELECT revision, title FROM practice_revision ORDER BY revision"
        )
        assert texts.fetchall() == [(1, FULL.title), (2, "Edited")]


def test_stale_status_change_raises(database, sig):
    practice = add_submitted(database, sig)
    accepted = practice.accept(NOW)
    with database.begin() as session:
        practices.change_status(session, practice, accepted)

    def accept_again():
        with database.begin() as session:
            practices.change_status(session, practice, accepted)

    with pytest.raises(StaleVersionError, match="changed P-1 in the meantime"):
        accept_again()


def test_accepted_revision_is_listed_until_next_is_accepted(database, sig):
    practice = add_submitted(database, sig)
    with database.begin() as session:
        practice = practices.change_status(session, practice, practice.accept(NOW))
        waiting = replace(
            practice,
            status=PracticeStatus.SUBMITTED,
            content=replace(FULL, title="Newer"),
        )
        newer = practices.revise(session, practice, waiting)
    with database.read() as session:
        (printed,) = practices.list_numbered(session, sig.id)
    with database.begin() as session:
        practices.change_status(session, newer, newer.accept(NOW))
    with database.read() as session:
        (printed_later,) = practices.list_numbered(session, sig.id)

    assert (printed.content.title, printed.status) == (FULL.title, "accepted")
    assert (newer.content.title, newer.status) == ("Newer", "submitted")
    assert (printed_later.content.title, printed_later.revision) == ("Newer", 2)


def test_withdrawn_practice_is_not_printable(database, sig):
    practice = add_submitted(database, sig)
    with database.begin() as session:
        practice = practices.change_status(session, practice, practice.accept(NOW))
        withdrawn = replace(practice, status=PracticeStatus.WITHDRAWN)
        practices.change_status(session, practice, withdrawn)

    with database.read() as session:
        (loaded,) = practices.list_numbered(session, sig.id)
    assert loaded.status is PracticeStatus.WITHDRAWN
    assert not loaded.is_printable


def test_listing_is_ordered_and_uses_constant_queries(database, sig):
    for index in range(3):
        add_submitted(database, sig, f"n{index}")
    few = count_queries(
        database, lambda session: practices.list_numbered(session, sig.id)
    )
    for index in range(3, 12):
        add_submitted(database, sig, f"n{index}")
    many = count_queries(
        database, lambda session: practices.list_numbered(session, sig.id)
    )

    with database.read() as session:
        loaded = practices.list_numbered(session, sig.id)
    assert [practice.number for practice in loaded] == list(range(1, 13))
    assert few == many <= 3


def count_queries(database, work):
    seen = []
    with database.read() as session:
        connection = session.connection()
        sa.event.listen(connection, "before_cursor_execute", lambda *_: seen.append(1))
        work(session)
    return len(seen)


def test_consent_history_is_kept(database, sig, author):
    practice = add_submitted(database, sig, author_id=author.id)
    consent = PublicationConsent(
        publish=True,
        licence="CC-BY-4.0",
        attribution=Attribution.ORGANISATION,
        policy_version="2026-11",
        given_on=TODAY,
    )
    renewed = replace(consent, given_on=date(2026, 12, 1))
    withdrawn = replace(consent, withdrawn_on=date(2026, 11, 25))
    seen = []
    for value in (consent, consent, withdrawn, renewed):
        with database.begin() as session:
            practices.set_consent(session, practice.id, author.id, value)
            seen.append(practices.by_id(session, practice.id).consent)

    assert seen == [consent, consent, withdrawn, renewed]
    with database.read() as session:
        count = session.connection().exec_driver_sql("SELECT count(*) FROM consent")
        assert count.scalar() == 2


def test_cluster_key_and_name_are_loaded(database, sig):
    with database.begin() as session:
        cluster = clusters.add_cluster(
            session, sig.id, Cluster(key="cl-ee", name="Cluster, Estonia", country="EE")
        )
    practice = add_submitted(database, sig, cluster_id=cluster.id)

    assert (practice.cluster_key, practice.cluster_name) == (
        "cl-ee",
        "Cluster, Estonia",
    )


_TEXTS = st.text(
    st.characters(exclude_categories=["Cs"], exclude_characters="\x00"), max_size=60
)


# All examples share one database, so each needs a key of its own.
_NUMBERS = itertools.count(1)


@settings(
    max_examples=40,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(title=_TEXTS, summary=_TEXTS, links=st.lists(_TEXTS, max_size=3))
def test_any_text_round_trips(database, sig, title, summary, links):
    content = PracticeContent(title=title, summary=summary, links=tuple(links))
    with database.begin() as session:
        practice = Practice(sig_id=sig.id, content=content)
        draft = practices.add_draft(session, practice, f"key {next(_NUMBERS)}")

    assert draft.content == content
