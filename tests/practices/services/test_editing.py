"""Editing, deciding and comparing practices."""

from dataclasses import replace

import pytest

from bot.domain.common.errors import (
    ConvenorError,
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
)
from bot.domain.practices import PracticeLabel, PracticeStatus, Visibility
from bot.domain.practices.models import PracticeEvent
from bot.domain.whitepaper import Edition
from bot.services import practices
from bot.services.whitepaper import editions as whitepaper
from bot.services.whitepaper import publishing
from bot.services.whitepaper.publishing import PublishRequest
from storage.practices import records as practice_rows

from support.factories import make_content
from support.practices.review_group import ACCEPT, CHANGES, DECLARED, ReviewGroup

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    return ReviewGroup(database)


def submit_and_accept(group, **content):
    practice = group.submit(**content)
    return group.run(practices.accept, "chair", practice, label=PracticeLabel.GOOD)


def printable(group):
    with group.database.read() as session:
        return {
            practice.number: practice
            for practice in practice_rows.list_numbered(session, group.sig.id)
            if practice.is_printable
        }


def test_accepted_revision_is_printed_until_next_is_accepted(group):
    practice = submit_and_accept(group, title="First")
    edited = group.edit("author", practice, title="Second", declaration=DECLARED)

    assert edited.practice.status is PracticeStatus.SUBMITTED
    assert edited.practice.has_pending_revision
    assert printable(group)[1].content.title == "First"

    group.review("portugal", practice, ACCEPT)
    assert printable(group)[1].content.title == "First"
    group.review("denmark", practice, ACCEPT)
    assert printable(group)[1].content.title == "Second"


def test_rejected_revision_keeps_accepted_one(group):
    practice = submit_and_accept(group, title="First")
    group.edit("author", practice, title="Second")

    after = group.run(practices.reject, "chair", practice, reason="Too short.")

    assert after.status is PracticeStatus.ACCEPTED
    assert after.content.title == "First"
    assert after.label is PracticeLabel.GOOD
    assert printable(group)[1].content.title == "First"
    assert group.messages("practice_rejected") == ["author"]
    comparison = group.run(practices.compare, "author", practice, version=2)
    assert (comparison.before.title, comparison.after.title) == ("Second", "First")


def test_concurrent_edit_reports_conflict_and_keeps_both(group):
    practice = group.submit(title="Before")
    first = group.edit("author", practice, revision=1, title="Of the author")
    second = group.edit("france", practice, revision=1, title="Of the editor")

    assert first.is_saved
    assert not second.is_saved
    assert second.conflicts == ("title",)
    assert group.reload(practice).content.title == "Of the author"
    resumed = group.run(practices.resume_edit, "france", practice)
    assert resumed.content.title == "Of the editor"
    assert resumed.practice.revision == 2
    repeated = group.edit("france", practice, revision=2, title="Of the editor")
    assert repeated.is_saved
    comparison = group.run(practices.compare, "author", practice)
    assert comparison.before.title == "Of the author"


def test_working_copy_is_private(group):
    practice = group.submit()
    group.run(
        practices.save_edit,
        "author",
        practice,
        revision=1,
        change=lambda before: replace(before, title="Half a ti"),
    )

    assert group.reload(practice).content.title == make_content().title
    for name, title in [("author", "Half a ti"), ("france", make_content().title)]:
        assert group.run(practices.resume_edit, name, practice).content.title == title
    edited = group.edit("author", practice, evidence="500.")
    assert edited.practice.content.title == "Half a ti"
    resumed = group.run(practices.resume_edit, "author", practice)
    assert resumed.content == edited.practice.content


def test_unchanged_save_creates_no_revision(group):
    practice = submit_and_accept(group)

    edited = group.edit("author", practice, declaration=DECLARED)

    assert edited.is_saved
    assert edited.practice.status is PracticeStatus.ACCEPTED
    assert edited.practice.revision == 1


def test_author_can_resubmit_unchanged(group):
    practice = group.submit()
    group.review("denmark", practice, CHANGES)

    edited = group.edit("author", practice)

    assert edited.practice.status is PracticeStatus.SUBMITTED
    assert edited.practice.revision == 2


def test_editor_change_notifies_author(group):
    practice = group.submit()
    group.edit("author", practice, title="Mine")
    assert group.messages("practice_edited") == []

    group.edit("france", practice, title="Clearer")

    assert group.messages("practice_edited") == ["author"]


@pytest.mark.parametrize("name", ["member", "colleague", "observer", "external"])
def test_unrelated_user_cannot_edit_or_withdraw(group, name):
    practice = group.submit()

    with pytest.raises(NotAllowedError):
        group.edit(name, practice, title="Mine now")
    with pytest.raises(NotAllowedError):
        group.run(practices.resume_edit, name, practice)
    with pytest.raises(NotAllowedError):
        group.run(practices.withdraw, name, practice)
    assert group.reload(practice) == practice


@pytest.mark.parametrize("name", ["author", "denmark", "france", "member"])
def test_reject_needs_leader_and_reason(group, name):
    practice = group.submit()

    with pytest.raises(NotAllowedError):
        group.run(practices.reject, name, practice, reason="No.")
    for reason in (" \u200b", "x" * 501):
        with pytest.raises(InvalidInputError) as caught:
            group.run(practices.reject, "chair", practice, reason=reason)
        assert list(caught.value.fields) == ["reason"]
    first = group.run(practices.reject, "chair", practice, reason="An advert.")
    repeated = group.run(practices.reject, "chair", practice, reason="An advert.")
    assert first == repeated
    assert group.messages("practice_rejected") == ["author"]


def test_supersede_needs_other_accepted_practice(group):
    old = submit_and_accept(group)
    new = submit_and_accept(group)
    waiting = group.submit()

    def supersede(name, by):
        return group.run(practices.supersede, name, old, newer=by)

    with pytest.raises(NotAllowedError):
        supersede("author", new.number)
    with pytest.raises(InvalidInputError, match="A practice can't replace itself"):
        supersede("france", old.number)
    with pytest.raises(
        InvalidInputError,
        match="P-3 hasn't been accepted, so it can't replace another practice yet",
    ):
        supersede("france", waiting.number)
    with pytest.raises(NotFoundError):
        supersede("france", 99)
    after = supersede("france", new.number)
    assert supersede("france", new.number) == after
    assert (after.status, after.superseded_by) == (PracticeStatus.SUPERSEDED, 2)
    assert set(printable(group)) == {2}


def test_only_author_can_discard_draft(group):
    database = group.database
    clock = group.clock
    author = group.people["author"]
    chair = group.people["chair"]
    practices.save_draft(
        database, clock, caller=author, nonce="n", change=lambda _: make_content()
    )

    with pytest.raises(NotAllowedError):
        practices.discard(database, clock, caller=chair, nonce="n")
    practices.discard(database, clock, caller=author, nonce="n")
    practices.discard(database, clock, caller=author, nonce="n")

    assert practices.list_own(database, clock, caller=author) == ()
    submitted = group.submit()
    with pytest.raises(InvalidTransitionError, match="P-1 has already been submitted"):
        practices.discard(database, clock, caller=author, nonce=submitted.nonce)


def test_publishing_edition_publishes_its_practices(group):
    practice = submit_and_accept(group)
    hidden = submit_and_accept(group, visibility=Visibility.SIG_ONLY)
    edition = Edition(
        version="1.0",
        as_of=group.moment.date(),
        sha256="0" * 64,
        fingerprint="0" * 64,
        markdown="",
    )
    draft = replace(edition, version="0.9", sha256="1" * 64)
    by_chair = {"caller": group.people["chair"]}

    whitepaper.save_edition(group.database, group.clock, **by_chair, edition=draft)
    assert group.reload(practice).status == "accepted"
    publication = PublishRequest(edition=edition, practices={1})
    publishing.publish(group.database, group.clock, **by_chair, publication=publication)

    assert group.reload(practice).status == "published"
    assert group.reload(hidden).status is PracticeStatus.ACCEPTED
    assert group.messages("edition_published") == ["author"]
    assert group.messages("practice_published") == []
    group.edit("author", practice, title="Newer")
    assert set(printable(group)) == {1}


def test_compare_needs_versions_and_read_access(group):
    practice = group.submit(title="One")
    with pytest.raises(
        InvalidInputError,
        match="P-1 only has one version, so there's nothing to compare",
    ):
        group.run(practices.compare, "member", practice)
    group.edit("author", practice, title="Two")
    group.edit("author", practice, title="Three")

    last = group.run(practices.compare, "member", practice)
    first = group.run(practices.compare, "member", practice, version=1)

    assert (last.before.title, last.after.title, last.fields) == (
        "Two",
        "Three",
        ("title",),
    )
    assert first.before.title == "One"
    for version in (3, 4, 99):
        with pytest.raises(ConvenorError, match=r"3 is the latest|latest is 3"):
            group.run(practices.compare, "member", practice, version=version)
    group.run(practices.accept, "chair", practice)
    with pytest.raises(NotAllowedError):
        group.run(practices.compare, "external", practice)


def test_button_is_stale_after_status_or_revision_change(group):
    practice = group.submit()
    chair = group.people["chair"]

    def is_stale(event, revision=None):
        stale = practices.get_if_stale(
            group.database,
            group.clock,
            caller=chair,
            practice_id=practice.id,
            event=event,
            revision=revision,
        )
        return stale is not None

    assert not is_stale(PracticeEvent.RULE, 1)
    group.edit("author", practice, title="Other")
    assert is_stale(PracticeEvent.RULE, 1)
    assert not is_stale(PracticeEvent.RULE, 2)
    group.run(practices.accept, "chair", practice)
    assert not is_stale(PracticeEvent.RULE, 2)
    assert is_stale(PracticeEvent.REJECT)
    group.run(practices.withdraw, "chair", practice)
    assert is_stale(PracticeEvent.RULE, 2)
    assert not is_stale(PracticeEvent.WITHDRAW)
