"""Nested records round-trip through a file without overwriting newer data."""

import copy
from datetime import UTC, datetime

import pytest

from bot.domain.group.models import Sig
from bot.domain.recommendations.rounds import ClusterStance, Stance
from bot.domain.whitepaper.comments import position_nonce
from bot.domain.whitepaper.states import CommentKind
from storage import recommendations
from storage.group import directory, sigs
from storage.tables import MeetingNoteRow
from storage.whitepaper import comments, credit, sections

from support.exchange.exchange_files import clock, import_json
from support.exchange.exchange_small import (
    LATER,
    export_to,
    make_position,
    make_revision,
    make_round,
    paper_of,
    small_group,
    summary_of,
    with_comments,
    with_minutes,
)
from support.groups import remove_membership

pytestmark = pytest.mark.extended


@pytest.fixture
def file():
    return small_group()


def test_continued_section_history_is_imported_in_full(database, file, tmp_path):
    import_json(database, file)
    newer = copy.deepcopy(file)
    summary_of(newer).update(
        body_md="Four.",
        revision=4,
        revisions=[
            make_revision(1, "One."),
            make_revision(2, "Two."),
            make_revision(3, "Three."),
            make_revision(4),
        ],
    )

    report = import_json(database, newer)

    data = export_to(database, tmp_path)
    assert report.warnings == ()
    assert summary_of(data)["body_md"] == "Four."
    assert summary_of(data)["revisions"] == summary_of(newer)["revisions"]
    assert import_json(database, newer).is_empty
    # The older file now adds nothing.
    after = import_json(database, file)
    assert after.is_empty
    assert after.warnings == (
        (
            "executive_summary has been edited since the export, so the text in the"
            " file wasn't imported."
        ),
    )


def test_divergent_history_keeps_stored_revisions_and_warns(database, file, tmp_path):
    import_json(database, file)
    other = copy.deepcopy(file)
    summary_of(other).update(
        body_md="Other three.",
        revision=3,
        revisions=[
            make_revision(1, "Other one."),
            make_revision(2, "Other two."),
            make_revision(3),
        ],
    )

    report = import_json(database, other)

    data = summary_of(export_to(database, tmp_path))
    assert data["body_md"] == "Other three."
    assert data["revisions"] == [make_revision(1, "One."), make_revision(2, "Two.")]
    (warning,) = report.warnings
    assert warning.startswith(
        "The history of executive_summary differs from the version in the file,"
        " which wasn't imported."
    )


def test_text_edited_in_file_has_no_author(database, file, tmp_path):
    import_json(database, file)
    summary_of(file)["body_md"] = "Changed by hand."

    report = import_json(database, file)

    data = summary_of(export_to(database, tmp_path))
    assert report.warnings == ()
    assert data["revision"] == 3
    assert [item["revision"] for item in data["revisions"]] == [1, 2]


def test_missing_older_revisions_are_added(database, file, tmp_path):
    older = copy.deepcopy(file)
    del summary_of(older)["revisions"]
    import_json(database, older)

    import_json(database, file)

    assert summary_of(export_to(database, tmp_path))["revisions"] == [
        make_revision(1, "One."),
        make_revision(2),
    ]


@pytest.mark.parametrize("is_new", [True, False])
def test_endorsement_comes_only_with_a_new_proposal(database, file, tmp_path, is_new):
    proposal = file["recommendations"][0]
    proposal["rounds"] = []
    if not is_new:
        import_json(database, file)
    proposal["positions"] = [make_position("c", "support")]

    import_json(database, file)

    exported = export_to(database, tmp_path)["recommendations"][0]
    assert exported.get("positions") == (proposal["positions"] if is_new else None)


def test_latest_position_per_cluster_wins(database, file, tmp_path):
    import_json(database, file)
    other = copy.deepcopy(file)
    other["recommendations"][0]["rounds"][0]["positions"] = [
        make_position("c", "object", "2026-10-31T08:00Z", reason="An older word."),
        make_position("d", "live_with", LATER, person="m"),
    ]
    import_json(database, other)
    changed = make_position("d", "object", "2026-11-03T08:00Z", reason="No.")
    other["recommendations"][0]["rounds"][0]["positions"] = [changed]

    import_json(database, other)

    (round_,) = export_to(database, tmp_path)["recommendations"][0]["rounds"]
    assert round_["positions"] == [make_position("c", "support"), changed]
    with database.read() as session:
        (recommendation,) = recommendations.list_records(session, 1)
    assert {item.cluster: item.stance for item in recommendation.positions} == {
        "c": Stance.SUPPORT,
        "d": Stance.OBJECT,
    }
    assert all(isinstance(item, ClusterStance) for item in recommendation.positions)


def test_round_outcome_survives_older_file(database, file, tmp_path):
    newer = copy.deepcopy(file)
    newer["recommendations"][0] |= {
        "status": "adopted",
        "dissent": "One objected.",
        "rounds": [make_round(ended_at=LATER)],
    }
    import_json(database, newer)
    before = export_to(database, tmp_path, "before")["recommendations"][0]

    report = import_json(database, file)

    after = export_to(database, tmp_path, "after")["recommendations"][0]
    assert (after["status"], after["dissent"]) == ("adopted", "One objected.")
    assert after["rounds"][0]["ended_at"] == before["rounds"][0]["ended_at"]
    assert report.warnings == (
        "R-1 remains adopted, although the file says discussed.",
    )


def test_comment_ids_are_remapped_in_another_group(database, file, tmp_path):
    with database.begin() as session:
        source, target = (sigs.add(session, Sig()).id for _ in range(2))
    import_json(database, with_comments(file), sig_id=source)
    first = export_to(database, tmp_path, "one", source)
    import_json(database, first, sig_id=target)

    assert export_to(database, tmp_path, "two", target) == first
    for sig_id in (source, target):
        assert import_json(database, first, sig_id=sig_id).is_empty
    with database.read() as session:
        keys = directory.directory(session, target)
        stored = comments.list_comments(session, target)
        windows = {item.id: item for item in comments.list_periods(session, target)}
        (position,) = (item for item in stored if item.kind is CommentKind.POSITION)
        nonce = position_nonce(
            position.section_id,
            keys.find("c")[1],
            windows[position.window_id],
        )
        assert comments.first(session, target, nonce=nonce) == position
        section = sections.find(session, target, position.section_id)
    # References are stored as the target group's own ids.
    assert position.consolidates == (stored[0].id,)
    assert (section.section.key, position.person_id) == (
        "executive_summary",
        keys.find("m")[0],
    )


def test_existing_comments_are_not_overwritten(database, file, tmp_path):
    import_json(database, with_comments(file))
    before = export_to(database, tmp_path, "before")
    paper = paper_of(file)
    paper["comments"][0] |= {"text": "Another text.", "state": "open", "answer": ""}
    paper["comment_windows"][0]["closes_at"] = "2026-12-31T22:00Z"
    paper["edited_drafts"][0]["conflicts"][0]["state"] = "open"
    paper["comments"][2]["text"] = "Another position."

    report = import_json(database, file)

    assert report.is_empty
    assert export_to(database, tmp_path, "after") == before
    assert report.warnings == (
        (
            "Comment period w-1 differs from the version in the file, which "
            "wasn't imported."
        ),
        "Comment c-1 differs from the version in the file, which wasn't imported.",
        (
            "The position executive_summary c w-1 differs from the version in "
            "the file, which wasn't imported."
        ),
    )


def test_import_answers_open_comment(database, file, tmp_path):
    import_json(database, with_comments(file))
    answered = {"state": "accepted", "answer": "Thank you.", "answered_by": "m"}
    paper_of(file)["comments"][1] |= answered

    report = import_json(database, file)

    data = paper_of(export_to(database, tmp_path))["comments"][1]
    assert answered.items() <= data.items()
    assert report.warnings == ()
    assert import_json(database, file).is_empty


def test_corrected_contributor_roles_are_kept(database, file):
    file["members"][0] |= {"credit": ["methodology"], "credit_by": "m"}
    import_json(database, file)
    file["members"][0]["credit"] = ["software"]

    report = import_json(database, file)

    with database.read() as session:
        (person,) = credit.contributors(session, 1)
    assert report.is_empty
    assert person.override == frozenset({"methodology"})
    assert report.warnings == ("member m: the existing contributor roles were kept.",)
    assert import_json(database, {"members": [{"id": "m", "credit": None}]}).is_empty


# Keys that files from earlier releases do not have.
_NEWER_KEYS = {
    *("revisions", "comment_windows", "comments", "edited_drafts", "rounds"),
    *("notes", "minutes", "answers", "approval", "ballots", "point", "carried"),
    *("author", "author_cluster", "recorded_by", "credit", "credit_by", "cast_at"),
}


def without_newer(value):
    if isinstance(value, list):
        return [without_newer(item) for item in value]
    if isinstance(value, dict):
        return {
            name: without_newer(item)
            for name, item in value.items()
            # An agenda item's duration is also called "minutes", and is not new.
            if name not in _NEWER_KEYS or (name == "minutes" and isinstance(item, int))
        }
    return value


def test_file_from_earlier_release_removes_nothing(database, file, tmp_path):
    import_json(database, with_minutes(with_comments(file)))
    before = export_to(database, tmp_path, "before")
    older = without_newer(before)

    report = import_json(database, older)

    assert older != before
    assert report.is_empty
    assert report.warnings == ()
    assert export_to(database, tmp_path, "after") == before


def test_file_from_earlier_release_creates_group(database, file, tmp_path):
    older = without_newer(with_minutes(with_comments(file)))

    import_json(database, older)

    data = export_to(database, tmp_path)
    assert summary_of(data)["body_md"] == summary_of(older)["body_md"]
    assert without_newer(data) == data


def test_departed_member_stays_author(database, file, tmp_path):
    file["recommendations"][0] |= {"author": "m", "author_cluster": "c"}
    import_json(database, with_minutes(with_comments(file)))
    with database.begin() as session:
        person_id = directory.directory(session, 1).find("m")[0]
        remove_membership(session, 1, person_id)
    data = export_to(database, tmp_path)
    data["recommendations"][0]["title"] = "Do it now"
    summary_of(data)["title"] = "Summary"
    data["meetings"][0]["title"] = "The first"

    report = import_json(database, data)

    assert set(report.changed) == {"recommendations", "white_paper", "meetings"}
    with database.read() as session:
        (recommendation,) = recommendations.list_records(session, 1)
        summary = sections.list_sections(session, 1)[0]
        texts = sections.revisions(session, summary.id)
        stored = comments.list_comments(session, 1)
        note = session.get_one(MeetingNoteRow, 1)
    assert recommendation.author_id == person_id
    assert {item.author_id for item in texts} == {person_id}
    assert stored[0].person_id == person_id
    assert note.author_id == person_id


def test_timestamps_keep_microseconds(database, file):
    exact = "2026-11-01T08:00:01.000002Z"
    summary_of(file)["revisions"] = [
        make_revision(1, "One.", at=exact),
        make_revision(2),
    ]
    import_json(database, file)

    with database.read() as session:
        summary = sections.list_sections(session, 1)[0]
        _, older = sections.revisions(session, summary.id)
    assert older.written_at == datetime(2026, 11, 1, 8, 0, 1, 2, tzinfo=UTC)
    assert older.written_at < clock()
