"""Storage of reviews, working copies and earlier revisions."""

from dataclasses import fields, replace
from datetime import timedelta

import pytest

from bot.domain.common.errors import NotFoundError, StaleVersionError
from bot.domain.common.permissions import Role
from bot.domain.practices import (
    Attribution,
    EvidenceLevel,
    Funding,
    GeographicScope,
    PracticeContent,
    PracticeType,
    Provenance,
    Review,
    ReviewState,
    TransferReadiness,
    TwinningRole,
    Visibility,
)
from bot.domain.practices.content import PracticeStage
from storage.practices import queries as practice_queries
from storage.practices import records as practice_rows
from storage.practices import records as stored
from storage.practices import reviews

from support.factories import NOW, make_content
from support.practices.review_group import ACCEPT, ReviewGroup

pytestmark = pytest.mark.extended

FULL = make_content(
    title_original="Digiretsept",
    language="et",
    nuts="EE00",
    nuts_name="Eesti",
    nuts_version="2021",
    scope=GeographicScope.NATIONAL,
    type=PracticeType.SERVICE,
    stage=PracticeStage.SCALED,
    start="2010",
    end="2021",
    stakeholders="Patients",
    target_groups=("smes", "payers"),
    difficulty_kinds=("funding", "staff"),
    resources="Two people",
    funding=Funding(
        total=3_000_000_000, eu=1, currency="EUR", programme="ERDF", grant="825003"
    ),
    evidence_level=EvidenceLevel.SURVEY,
    difficulties="Some",
    transfer_readiness=TransferReadiness.PILOT,
    trl=9,
    twinning_role=TwinningRole.SEEKS,
    looking_for="A hospital that tries it",
    interest_disclosure="Paid by a vendor",
    networks=("scanbalt",),
    links=("https://example.org/a",),
    attribution=Attribution.ANONYMOUS,
    visibility=Visibility.SIG_ONLY,
    valid_as_of="2020-01-29",
    submitter_role="cluster manager",
    provenance=(Provenance(field="summary", claim="97 %", status="seed", source="S0"),),
    formatted=("evidence",),
)


@pytest.fixture
def group(database):
    return ReviewGroup(database)


def make_working_copy(practice, person_id, **changes):
    values = {
        "practice_id": practice.id,
        "person_id": person_id,
        "version": 1,
        "revision": 1,
        "content": FULL,
    }
    return stored.WorkingCopy(**(values | changes))


def test_every_working_copy_field_round_trips(group):
    practice = group.submit()
    author = group.people["author"].person.id
    with group.database.begin() as session:
        stored.save_working_copy(session, make_working_copy(practice, author))
    with group.database.read() as session:
        loaded = stored.working_copy(session, practice.id, author)

    assert loaded.content == FULL
    empty = PracticeContent()
    untested = [
        field.name
        for field in fields(FULL)
        if getattr(FULL, field.name) == getattr(empty, field.name)
    ]
    assert untested == []


def test_working_copy_is_per_person_and_replaced_on_save(group):
    practice = group.submit()
    author, editor = (group.people[name].person.id for name in ("author", "france"))
    with group.database.begin() as session:
        stored.save_working_copy(session, make_working_copy(practice, author))
        newer = make_working_copy(
            practice, author, revision=2, content=PracticeContent()
        )
        stored.save_working_copy(session, newer)
        assert stored.working_copy(session, practice.id, author) == newer
        assert stored.working_copy(session, practice.id, editor) is None
        stored.delete_working_copy(session, practice.id, author)
        assert stored.working_copy(session, practice.id, author) is None


def test_earlier_revision_is_loaded_with_its_themes(group):
    practice = group.submit(themes=("telehealth", "ai"))
    group.edit("author", practice, title="Other", themes=("funding",))
    with group.database.read() as session:
        newest = practice_rows.by_id(session, practice.id)
        first = practice_queries.revision_content(session, newest, 1)
        with pytest.raises(
            NotFoundError, match="P-1 has no version 3; the latest is 2"
        ):
            practice_queries.revision_content(session, newest, 3)

    assert first.themes == ("telehealth", "ai")
    assert first.title == make_content().title


def review_of(group, practice, name="denmark"):
    with group.database.read() as session:
        for review in reviews.of_revision(session, practice.id, 1):
            if review.reviewer_id == group.people[name].person.id:
                return review
    return None


def test_review_round_trips(group):
    review = review_of(group, group.submit())
    submitted = replace(
        review,
        opinion=replace(ACCEPT, remarks={"title": "«Shorter»"}, comment="Fine."),
        state=ReviewState.GIVEN,
        given_at=NOW,
    )
    with group.database.begin() as session:
        saved = reviews.save(session, submitted)
        loaded = reviews.get(session, group.sig.id, review.id)
        with pytest.raises(NotFoundError):
            reviews.get(session, group.sig.id + 1, review.id)

    assert loaded == saved == replace(submitted, version=review.version + 1)


def test_stale_review_save_raises(group):
    review = review_of(group, group.submit())
    with group.database.begin() as session:
        reviews.save(session, review)

    def save_again():
        with group.database.begin() as session:
            reviews.save(session, review)

    with pytest.raises(StaleVersionError, match="Please open it again"):
        save_again()


def test_reviewer_is_added_once_per_revision(group):
    practice = group.submit()
    review = review_of(group, practice)
    repeated = Review(
        sig_id=group.sig.id,
        practice_id=practice.id,
        revision=1,
        reviewer_id=review.reviewer_id,
        asked_at=NOW + timedelta(days=1),
    )
    with group.database.begin() as session:
        assert reviews.add(session, repeated) == review


def test_candidates_include_workload(group):
    practice = group.submit()
    group.moment = NOW + timedelta(days=1)
    group.submit()
    group.review("denmark", practice, ACCEPT)
    roles = {Role.REVIEWER, Role.EDITOR}
    with group.database.read() as session:
        candidates = reviews.candidates(session, group.sig.id, roles)
        other = reviews.candidates(session, group.sig.id + 1, roles)

    by_name = {
        candidate.user_id.removeprefix(f"U{group.sig.id}"): candidate
        for candidate in candidates
    }
    assert sorted(by_name) == [
        "COLLEAGUE",
        "DENMARK",
        "FRANCE",
        "NEAR_EDITOR",
        "PORTUGAL",
    ]
    denmark = by_name["DENMARK"]
    assert (denmark.open_reviews, denmark.all_reviews) == (1, 2)
    assert denmark.last_asked_at == NOW + timedelta(days=1)
    assert by_name["COLLEAGUE"].last_asked_at is None
    assert other == ()
