"""Practices in every workflow state move to another database unchanged."""

from dataclasses import MISSING, fields

import pytest

from bot.domain.group.clusters import Network
from bot.domain.practices import (
    TARGET_GROUPS,
    Attribution,
    Funding,
    GeographicScope,
    Practice,
    PracticeContent,
    PracticeLabel,
    PracticeStage,
    PracticeStatus,
    PracticeType,
    PublicationConsent,
    TransferReadiness,
    TwinningRole,
    Visibility,
)
from bot.services import exchange, practices
from bot.services.group.unit_of_work import UnitOfWork
from storage.group import networks
from storage.practices import records as practice_rows

from support.exchange.exchange_files import clock, export_json, import_json
from support.practices.review_group import (
    ACCEPT,
    CHANGES,
    DECLINE,
    MEMBERS,
    ReviewGroup,
)

FULL = {
    "title_original": "Digiretsept kõigis apteekides",
    "language": "et",
    "description": "One **national** service:\n\n- every [vendor](https://example.org)\n"
    "  1. connects\n\n> as it is\n",
    "evidence": "**97 %** of prescriptions were digital in 2019.",
    "nuts": "EE001",
    "nuts_version": "2021",
    "scope": GeographicScope.NATIONAL,
    "type": PracticeType.TOOL,
    "stage": PracticeStage.RUNNING,
    "start": "2010-01",
    "end": "2026",
    "stakeholders": "Pharmacies and doctors.\nAnd patients.",
    "target_groups": TARGET_GROUPS[:2],
    "difficulty_kinds": ("funding",),
    "resources": "Two people.",
    "funding": Funding(
        total=1_000_000, eu=0, currency="DKK", programme="H2020", grant="825003"
    ),
    "difficulties": "Old software.",
    "transfer_readiness": TransferReadiness.READY_FOR_TRANSFER,
    "trl": 9,
    "twinning_role": TwinningRole.BOTH,
    "looking_for": "A partner in Portugal; we offer our training.",
    "networks": ("ehn",),
    "links": ("https://example.org/a?b=1&c=2",),
    "interest_disclosure": "The author's institute sells the software.",
    "attribution": Attribution.ANONYMOUS,
    "visibility": Visibility.SIG_ONLY,
    "valid_as_of": "2026-03",
    "submitter_role": "project manager",
    "formatted": ("description", "evidence"),
}


@pytest.fixture
def practice_group(database):
    cast = {name: MEMBERS[name] for name in ("chair", "author", "denmark", "portugal")}
    return ReviewGroup(database, cast=cast)


@pytest.fixture
def group(practice_group):
    """A group with a practice in every state, and one with every field set."""
    network = Network(slug="ehn", name="E", kind="project", relation="member")
    with practice_group.database.begin() as session:
        networks.ROWS.add(session, practice_group.sig.id, network)
    practice_group.submit(**FULL)
    reviewed = practice_group.submit(title="Reviewed by two")
    for name in ("denmark", "portugal"):
        practice_group.review(name, reviewed, ACCEPT)
    practice_group.edit("author", reviewed, evidence="A new text that waits.")
    resubmitted = practice_group.submit(title="Asked for changes")
    practice_group.review("denmark", resubmitted, CHANGES)
    practice_group.edit("author", resubmitted, evidence="412 checks since 2024.")
    awaiting_changes = practice_group.submit(title="Changes are asked for")
    practice_group.review("denmark", awaiting_changes, CHANGES)
    in_review = practice_group.submit(title="Under review")
    practice_group.review("portugal", in_review, DECLINE)
    ruled = practice_group.submit(title="Accepted alone")
    label = PracticeLabel.LESSONS_LEARNT
    practice_group.run(practices.accept, "chair", ruled, label=label)
    rejected = practice_group.submit(title="Rejected")
    practice_group.run(
        practices.reject, "chair", rejected, reason="It is\nadvertisement."
    )
    newer = practice_group.submit(title="The newer one")
    practice_group.run(practices.accept, "chair", newer)
    practice_group.run(practices.supersede, "chair", ruled, newer=newer.number)
    withdrawn = practice_group.submit(title="Withdrawn")
    practice_group.run(practices.withdraw, "author", withdrawn)
    idea = practice_group.share(
        what="An idea", where="Latvia", result="Too early to say"
    )
    practice_group.run(practices.skip_question, "author", idea, field="transfer")
    published = practice_group.submit(title="Printed")
    practice_group.run(practices.accept, "chair", published)
    with practice_group.database.begin() as session:
        practices.publish(
            UnitOfWork(
                session=session, sig=practice_group.sig, now=practice_group.clock()
            ),
            published.id,
        )
    return practice_group


def all_practices(practice_group):
    with practice_group.database.read() as session:
        return [
            practice_rows.get(session, practice_group.sig.id, number)
            for number in range(1, practice_group.submitted + 1)
        ]


@pytest.mark.slow
def test_fixture_covers_every_field_and_status(group):
    """Ensure that a field added later is also added to the exchange format."""
    stored = all_practices(group)

    assert not _default_fields(PracticeContent, [p.content for p in stored]) - {
        *("nuts_name", "provenance"),  # set only by imports; see the sample group
    }
    assert not _default_fields(Practice, stored) - {
        *("key", "author_name"),  # set only by imports and profiles
        "previous_revision",  # files hold no earlier revisions
        "is_left_out",  # stored and exported with the paper
        "sponsor_cluster_id",  # stored and exported with the author's membership
    }
    assert not _default_fields(
        PublicationConsent, [p.consent for p in stored if p.consent]
    ) - {"withdrawn_on"}
    assert {p.status for p in stored} == set(PracticeStatus) - {PracticeStatus.DRAFT}


def _default_fields(kind, values):
    """Return the fields that have their default in all values."""
    return {
        field.name
        for field in fields(kind)
        if field.default is not MISSING
        and all(getattr(value, field.name) == field.default for value in values)
    }


@pytest.mark.slow
def test_reexport_from_empty_database_is_byte_identical(
    group, second_database, tmp_path
):
    first = exchange.export(group.database, None, tmp_path / "first")
    exchange.import_file(second_database, clock, tmp_path / "first/convenor.json")
    second = exchange.export(second_database, None, tmp_path / "second")

    assert [path.name for path in first] == [path.name for path in second]
    for a, b in zip(first, second, strict=True):
        assert a.read_bytes() == b.read_bytes()


@pytest.mark.slow
def test_content_consent_and_workflow_state_round_trip(
    group, second_database, tmp_path
):
    import_json(second_database, export_json(group.database, tmp_path / "out"))

    with second_database.read() as session:
        moved = [practice_rows.get(session, 1, p.number) for p in all_practices(group)]
        published = practice_rows.list_numbered(session, 1)

    for original, copy in zip(all_practices(group), moved, strict=True):
        assert copy.content == original.content
        assert copy.consent == original.consent
        for name in ("status", "label", "is_ruling", "reason", "superseded_by"):
            assert getattr(copy, name) == getattr(original, name)
    with group.database.read() as session:
        expected = practice_rows.list_numbered(session, group.sig.id)
    assert [p.content for p in published] == [p.content for p in expected]


@pytest.mark.slow
def test_repeated_import_changes_nothing(group, second_database, tmp_path):
    exported = export_json(group.database, tmp_path / "out")

    assert import_json(group.database, exported).is_empty
    assert not import_json(second_database, exported).is_empty
    report = import_json(second_database, exported)
    assert report.is_empty
    assert report.warnings == ()
