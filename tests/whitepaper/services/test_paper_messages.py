"""Messages about the paper agree with what it prints."""

import pytest

from bot.domain.whitepaper.editors_check.checks import PaperProblem
from bot.services.whitepaper import editions
from storage.common.statements import delete_rows
from storage.tables import RecommendationRow
from templates.common.files import UploadOutcome
from templates.whitepaper import drafts as draft_views
from templates.whitepaper.documents.drafts import build_draft
from templates.whitepaper.paper_import.items import items
from templates.whitepaper.publication_notices import edition_published

from support.paper.corrected_paper import seed_records
from support.paper.obstacles import add_paragraph, add_reports, findings

CHAPTER = "## Recommendations\n\nRegulators should lower fees.\n\nPorts should share."


@pytest.fixture
def paper(sqlite_database):
    return seed_records(sqlite_database, add_reports)


def delete_recommendations(paper):
    with paper.group.database.begin() as session:
        delete_rows(session, RecommendationRow, sig_id=paper.group.sig.id)


def test_check_accepts_a_handwritten_chapter_of_recommendations(paper):
    delete_recommendations(paper)
    assert PaperProblem.NO_RECOMMENDATION in {f.problem for f in findings(paper)}

    paper.import_draft(add_paragraph(paper.draft(), "## Outlook", CHAPTER), paper.chair)

    assert "Regulators should lower fees." in paper.draft()
    assert PaperProblem.NO_RECOMMENDATION not in {f.problem for f in findings(paper)}


def test_recommendations_are_counted_only_if_some_are_recorded(paper):
    delete_recommendations(paper)
    snapshot, as_of = paper.do(editions.load_snapshot)
    draft = build_draft(snapshot, as_of=as_of)

    assert "recommendation" not in draft.edition.summary
    assert "recommendation" not in draft_views.draft_started(snapshot).text
    announcement = draft_views.published(
        draft, outcome=UploadOutcome.UNCERTAIN, error=""
    )
    assert "recommendation" not in announcement.text


def test_import_preview_has_no_placeholder(paper):
    edited = add_paragraph(paper.draft(), "| Obstacle | Practices", "Our own words.")

    preview = str([*items(paper.preview_import(edited).plan)])

    assert "Our own words." in preview
    assert "[Table of obstacles]" not in preview


def test_publication_notice_names_the_paper(paper):
    snapshot, as_of = paper.do(editions.load_snapshot)
    draft = build_draft(snapshot, as_of=as_of)

    notice = edition_published((1, draft.edition, ()))

    assert f"“{draft.document.title}” has been published." in notice.text
