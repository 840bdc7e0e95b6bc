"""Editions: their summaries, what changed, publishing and withdrawing."""

from datetime import timedelta

import pytest

from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
    StaleVersionError,
)
from bot.domain.whitepaper import EditionState
from bot.services import practices
from bot.services.group import themes
from bot.services.practices import themes as practice_themes
from bot.services.whitepaper import automatic_text, publishing
from bot.services.whitepaper import editions as whitepaper
from bot.services.whitepaper.publishing import PublishRequest
from storage.practices import records as practice_rows
from storage.whitepaper import papers as paper_rows
from templates.whitepaper.documents import drafts as documents

from support.factories import make_content
from support.paper.paper_group import seed_paper
from support.practices.review_group import DECLARED

pytestmark = pytest.mark.extended


@pytest.fixture
def paper(database):
    return seed_paper(database)


def accept_practice(paper, nonce="one", **content):
    """Let the chair submit and accept a practice; return its id."""
    change = {"nonce": nonce, "change": lambda _: make_content(themes=(), **content)}
    paper.do(practices.save_draft, paper.chair, **change)
    submitted = paper.do(practices.submit, paper.chair, **change, declaration=DECLARED)
    paper.do(practices.accept, paper.chair, practice_id=submitted.id)
    return submitted.id


def publish_request(paper):
    snapshot, as_of, _ = paper.do(publishing.prepare_publication, paper.chair)
    draft = documents.build_draft(snapshot, as_of=as_of)
    printed = {box.number for box in draft.document.register}
    return PublishRequest(edition=draft.edition, practices=printed)


def publish(paper):
    return paper.do(publishing.publish, paper.chair, publication=publish_request(paper))


def status_of(paper):
    with paper.group.database.read() as session:
        record = paper_rows.paper(session, paper.group.sig.id)
        return record.status, record.version


# --- Drafts and comparisons ---


def test_draft_summarises_changes_since_previous(paper):
    paper.draft()
    accept_practice(paper)
    paper.draft()
    paper.write("outlook", "Two editions follow.\n")
    paper.draft()

    newest, second, first = paper.do(whitepaper.list_editions)

    assert first.summary == "First draft: 0 practices."
    assert second.summary == "New: P-1."
    assert newest.summary == "Edited: Outlook."


def test_compare_accepts_any_order_and_defaults_to_latest(paper):
    paper.draft()
    accept_practice(paper)
    paper.draft()

    newest, _ = paper.do(whitepaper.compare, text="")
    swapped, _ = paper.do(whitepaper.compare, text="0.2 0.1")
    dotted, _ = paper.do(whitepaper.compare, text="0.1..0.2")
    single, _ = paper.do(whitepaper.compare, text="0.2")

    assert newest == swapped == dotted == single
    assert (newest.old, newest.new) == ("0.1", "0.2")


@pytest.mark.parametrize(
    ("text", "error"),
    [
        ("0.1", InvalidInputError),
        ("0.1 0.1", InvalidInputError),
        ("0.1 0.2 0.3", InvalidInputError),
        ("0.9", NotFoundError),
        ("<!channel>", NotFoundError),
    ],
)
def test_invalid_comparison_is_rejected(paper, text, error):
    paper.draft()

    with pytest.raises(error):
        paper.do(whitepaper.compare, text=text)


def test_withdrawn_practice_leaves_next_draft(paper):
    practice_id = accept_practice(paper)
    before = paper.draft()
    paper.do(practices.withdraw, paper.chair, practice_id=practice_id)
    after = paper.draft()

    newest, *_ = paper.do(whitepaper.list_editions)

    assert "{#p-1}" in before
    assert "{#p-1}" not in after
    assert "withdrawn" not in after  # only the editors' summary mentions it
    assert newest.summary == "Removed: P-1."


# --- Publishing ---


def test_publish_creates_1_0_and_publishes_practices(paper):
    practice_id = accept_practice(paper)
    paper.draft()

    edition = publish(paper)

    assert (edition.version, edition.state) == ("1.0", EditionState.PUBLISHED)
    assert status_of(paper) == ("published", "1.0")
    assert 'status: "published"' in edition.markdown
    assert "· Draft" not in edition.markdown
    with paper.group.database.read() as session:
        practice = practice_rows.by_id(session, practice_id)
    assert practice.status == "published"


def test_publish_is_idempotent(paper):
    accept_practice(paper)

    first = publish(paper)
    second = publish(paper)

    assert first == second
    assert len(paper.do(whitepaper.list_editions)) == 1


def test_versions_continue_after_publication(paper):
    accept_practice(paper)
    publish(paper)
    unchanged = paper.draft()
    paper.write("outlook", "More follows.\n")
    paper.draft()

    newest, published = paper.do(whitepaper.list_editions)
    assert unchanged == published.markdown
    assert (newest.version, newest.state) == ("1.1", EditionState.DRAFT)
    assert "· Draft" in newest.markdown
    assert publish(paper).version == "2.0"


def test_open_conflict_blocks_publishing(paper):
    accept_practice(paper)
    edited = paper.draft().replace("Our method.", "One way.")
    paper.write("introduction", "Another way.")
    paper.import_draft(edited)

    readiness = paper.do(publishing.status)
    request = publish_request(paper)

    assert readiness.is_blocked
    with pytest.raises(InvalidTransitionError, match="/whitepaper status"):
        paper.do(publishing.publish, paper.chair, publication=request)


def test_unplaced_text_blocks_publishing(paper):
    accept_practice(paper)
    paper.import_unplaced("A thought.")

    assert paper.do(publishing.status).is_blocked


def test_paper_without_practices_cannot_be_published(paper):
    request = publish_request(paper)

    with pytest.raises(InvalidTransitionError):
        paper.do(publishing.publish, paper.chair, publication=request)


def test_withdrawal_during_build_aborts_publishing(paper):
    practice_id = accept_practice(paper)
    accept_practice(paper, "two", title="Another practice of the group")
    request = publish_request(paper)
    paper.do(practices.withdraw, paper.chair, practice_id=practice_id)

    with pytest.raises(StaleVersionError, match="Nothing has been published"):
        paper.do(publishing.publish, paper.chair, publication=request)

    assert paper.do(whitepaper.list_editions) == ()


def test_only_chair_and_secretariat_publish(paper):
    accept_practice(paper)
    request = publish_request(paper)

    with pytest.raises(NotAllowedError):
        paper.do(publishing.publish, paper.editor, publication=request)


def test_later_drafts_are_not_marked_as_published(paper):
    accept_practice(paper)
    publish(paper)
    paper.write("outlook", "Two editions follow.\n")
    first = paper.draft()

    assert paper.draft() == first

    paper.write("outlook", "Three editions follow.\n")

    assert 'status: "drafting"' in paper.draft()
    assert paper.do(whitepaper.list_editions)[0].summary == "Edited: Outlook."
    assert 'status: "published"' in publish(paper).markdown


# --- Withdrawing ---


def test_withdrawn_edition_stays_listed_and_is_announced(paper):
    accept_practice(paper)
    publish(paper)

    paper.do(publishing.withdraw, paper.chair, version="1.0", reason="A wrong figure.")
    (edition,) = paper.do(whitepaper.list_editions)

    assert (edition.state, edition.said) == (EditionState.WITHDRAWN, "A wrong figure.")
    assert status_of(paper)[0] == "drafting"
    assert len(paper.group.messages("edition_withdrawn")) == 1
    assert publish(paper).version == "2.0"


@pytest.mark.parametrize("reason", ["", "  \n", "x" * 501])
def test_withdrawal_needs_valid_reason(paper, reason):
    accept_practice(paper)
    publish(paper)

    with pytest.raises(InvalidInputError):
        paper.do(publishing.withdraw, paper.chair, version="1.0", reason=reason)


@pytest.mark.essential
def test_draft_or_withdrawn_edition_cannot_be_withdrawn(paper):
    accept_practice(paper)
    paper.draft()
    with pytest.raises(InvalidTransitionError, match="is a draft"):
        paper.do(publishing.get_withdrawable, paper.chair, version="")
    publish(paper)
    paper.do(publishing.withdraw, paper.chair, version="", reason="Wrong.")

    with pytest.raises(
        InvalidTransitionError, match=r"Edition 1\.0 has already been withdrawn"
    ):
        paper.do(publishing.withdraw, paper.chair, version="1.0", reason="Wrong.")


def test_change_straight_after_publishing_is_published_as_2_0(paper):
    accept_practice(paper)
    publish(paper)
    paper.write("outlook", "A correction.")

    edition = publish(paper)

    assert edition.version == "2.0"
    assert 'status: "published"' in edition.markdown


def test_earlier_editions_are_listed(paper):
    accept_practice(paper)
    for text in ("One.", "Two."):
        publish(paper)
        paper.write("outlook", text)

    assert "); 2.0 (" in publish(paper).markdown


def test_published_automatic_summary_is_not_overdue(paper):
    accept_practice(paper)
    yesterday = paper.group.clock().date() - timedelta(days=1)
    paper.update_section("executive_summary", due_on=yesterday)

    publish(paper)

    readiness = paper.do(publishing.status)
    assert not readiness.is_overdue(paper.stored("executive_summary"))


def test_status_reports_overdue_and_empty_sections(paper):
    yesterday = paper.group.clock().date() - timedelta(days=1)
    paper.update_section("outlook", due_on=yesterday)
    paper.update_section("analysis", due_on=yesterday)

    readiness = paper.do(publishing.status)

    assert readiness.is_overdue(paper.stored("analysis"))
    assert not readiness.is_overdue(paper.stored("outlook"))  # it has been written
    assert readiness.version == "1.0"
    assert any(gap.subject == "Summary" for gap in readiness.empty)


def test_setting_themes_keeps_a_practice_published(paper):
    practice_id = accept_practice(paper)
    paper.do(themes.add, nonce="new", typed={"label": "Buying"})
    publish(paper)

    unthemed = paper.do(practice_themes.assign, chosen={practice_id: ["buying"]})

    (practice,), _ = paper.do(practice_themes.form_data)
    assert unthemed == 0
    assert (practice.status, practice.revision) == ("published", 1)
    assert "### Buying" in paper.draft()


def test_checksums_of_automatic_text_accumulate(paper):
    paper.do(automatic_text.remember, checksums={"one"})
    paper.do(automatic_text.remember, checksums={"two"})

    assert paper.do(whitepaper.current_document).automatic_text == {"one", "two"}


def test_importing_a_published_edition_keeps_the_groups_numbers(paper):
    withdrawn = accept_practice(paper)
    accept_practice(paper, nonce="two", title="Another practice")
    paper.do(practices.withdraw, paper.chair, practice_id=withdrawn)
    paper.write("outlook", "We dropped P-1.\n\nWe keep P-2.")
    published = publish(paper).markdown

    paper.import_draft(published.replace("We keep Practice 1", "We extend Practice 1"))

    assert paper.body("outlook") == "We dropped P-1.\n\nWe extend P-2."
