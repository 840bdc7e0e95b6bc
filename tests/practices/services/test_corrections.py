"""Editors' corrections, authors' objections, and restoring an earlier text."""

from dataclasses import replace

import pytest

from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
)
from bot.domain.practices import Attribution, Visibility
from bot.domain.practices.corrections import (
    CorrectionState,
    with_texts_of,
    without_correction,
)
from bot.services import practices
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork
from bot.services.practices import corrections, reversals
from storage.practices.queries import revision_content

from support.databases import stored
from support.factories import make_content
from support.practices.review_group import DECLARED, ReviewGroup

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    return ReviewGroup(database)


@pytest.fixture
def practice(group):
    return accepted(group)


def accepted(group, author="author"):
    submitted = group.submit(author, title="Old", needed=0)
    return group.run(practices.accept, "chair", submitted)


def within(group, name, step, *arguments, **options):
    """Run a step in a member's transaction or, without a name, in the operator's."""
    with group.database.begin() as session:
        work = UnitOfWork(session=session, sig=group.sig, now=group.moment)
        if name:
            work = UserUnitOfWork.for_caller(group.people[name], session, group.moment)
        return step(work, *arguments, **options)


def correct(group, *targets, by="france", title="New", **options):
    current = map(group.reload, targets)
    changes = [(each, replace(each.content, title=title)) for each in current]
    within(group, by, corrections.correct, changes, batch=title, **options)


def on_latest(group, use_case, name, **arguments):
    latest = stored.column(group.database, "practice_correction.id")[-1]
    caller = group.people[name]
    return use_case(
        group.database, group.clock, caller, correction_id=latest, **arguments
    )


def object_to(group, reason="Not my words."):
    return on_latest(group, corrections.object_to, "author", reason=reason)


def decide(group, *, restores):
    return on_latest(group, corrections.decide, "chair", restores=restores)


def titles(group, practice):
    """Return the printed title and the latest one."""
    latest = group.reload(practice)
    with group.database.read() as session:
        printed = revision_content(session, latest, latest.accepted_revision)
    return printed.title, latest.content.title


def sent_to_author(group):
    account = group.people["author"].person.user_id
    return stored.column(group.database, "outbox.kind", recipient=account)


def states(group):
    return stored.column(group.database, "practice_correction.state")


def test_restoring_a_text_keeps_the_current_credit_and_visibility(group):
    first = group.submit(title="Old")
    choices = {"attribution": Attribution.ANONYMOUS, "visibility": Visibility.SIG_ONLY}
    group.edit("author", first, title="New", declaration=DECLARED, **choices)

    restored = group.run(corrections.restore_text, "author", first, revision=1)

    assert restored.content == replace(first.content, **choices)


def test_successful_objection_reverts_only_the_corrected_field(group, practice):
    group.edit("chair", practice, transfer="Written earlier.")
    practice = group.reload(practice)
    correct(group, practice)
    group.edit("chair", practice, summary="Written later.")
    object_to(group)

    view = decide(group, restores=True)

    assert view.practice.content == replace(practice.content, summary="Written later.")
    assert [view.correction.state] == states(group) == [CorrectionState.RESTORED]
    assert group.messages("correction_decided") == ["author"]
    assert stored.verbs(group.database, "practice")[-1] == "settled"


def test_unchanged_practice_is_skipped_and_the_next_corrected(group, practice):
    unchanged = group.submit(title="New")

    correct(group, unchanged, practice, by="chair")

    assert titles(group, practice) == ("New", "New")
    assert len(states(group)) == 1


def test_each_author_gets_one_message_with_only_their_own_corrections(group):
    first, second, withdrawn = (accepted(group) for _ in range(3))
    other = accepted(group, "member")
    correct(group, first, second, withdrawn, other)
    correct(group, second, title="From another file")
    group.run(practices.withdraw, "author", withdrawn)

    messages = stored.messages(group.database, "practice_corrected")
    batches = [corrections.load_batch(group.database, each) for each in messages]

    assert group.messages("practice_corrected") == ["author", "member", "author"]
    assert [[v.practice.number for v in views] for views in batches] == [
        [1, 2],
        [4],
        [2],
    ]


@pytest.mark.parametrize(
    ("editor", "printed"), [("france", "New"), (None, "New"), ("near_editor", "Old")]
)
def test_correction_is_printed_if_its_editor_may_accept(
    group, practice, editor, printed
):
    before = sent_to_author(group)

    correct(group, practice, by=editor, reports_unreached=False)

    after = sent_to_author(group)
    assert titles(group, practice) == (printed, "New")
    assert after == [*before, "practice_corrected"]


def test_correction_does_not_accept_what_is_waiting(group, practice):
    group.edit("author", practice, summary="Not yet approved.")
    submitted = group.submit()

    correct(group, practice, submitted, by="chair")

    assert titles(group, practice) == ("Old", "New")
    assert group.reload(submitted).accepted_revision is None


def test_member_cannot_correct(group, practice):
    with pytest.raises(NotAllowedError):
        correct(group, practice, by="member")


def test_same_text_is_no_correction(group, practice):
    correct(group, practice, title="Old")

    assert states(group) == []


def test_nobody_is_told_of_their_own_correction(group):
    correct(group, accepted(group, "france"))

    assert group.messages("practice_corrected") == []


@pytest.mark.parametrize(
    ("options", "told"), [({}, ["france"]), ({"reports_unreached": False}, [])]
)
def test_editor_learns_that_the_author_has_left(group, practice, options, told):
    stored.update(group.database, "person", {"state": "left"}, id=practice.author_id)

    correct(group, practice, **options)

    assert group.messages("practice_corrected") == []
    assert group.messages("not_reached") == told


def test_author_is_told_of_a_new_picture_once_for_each_file(group, practice):
    for batch in ("first", "first", "second"):
        within(group, "france", corrections.notify_of_picture, 1, batch=batch)

    assert group.messages("practice_picture") == ["author"] * 2


def test_practice_without_an_author_is_corrected_silently(group, practice):
    stored.update(group.database, "practice", {"author_id": None})

    correct(group, practice)

    assert states(group) == ["applied"]
    assert group.messages("practice_corrected") == group.messages("not_reached") == []


def test_only_the_author_may_object(group, practice):
    correct(group, practice)

    assert on_latest(group, corrections.own_correction, "author").fields == ("title",)
    with pytest.raises(NotAllowedError):
        on_latest(group, corrections.own_correction, "chair")
    with pytest.raises(NotAllowedError):
        on_latest(group, corrections.object_to, "chair", reason="No.")


def test_leaders_hear_of_an_objection_again_only_if_it_is_reworded(group, practice):
    correct(group, practice)
    object_to(group)
    object_to(group)
    assert group.messages("correction_objected") == ["chair", "secretariat"]

    object_to(group, "x" * 1000)
    with pytest.raises(InvalidInputError):
        object_to(group, "x" * 1001)

    assert group.messages("correction_objected") == ["chair", "secretariat"] * 2
    message = stored.messages(group.database, "correction_objected")[-1]
    saved = corrections.load_correction(group.database, message).correction
    assert (saved.objection, saved.objector_id) == ("x" * 1000, practice.author_id)
    assert saved.editor_id == group.people["france"].person.id
    assert stored.verbs(group.database, "practice")[-1] == "objected"


def test_decision_to_keep_a_correction_is_final(group, practice):
    correct(group, practice)
    object_to(group)
    decide(group, restores=False)

    assert decide(group, restores=True).correction.state is CorrectionState.UPHELD
    assert titles(group, practice) == ("New", "New")
    with pytest.raises(InvalidTransitionError, match="already decided"):
        object_to(group)


def test_correction_that_was_edited_back_takes_no_objection(group, practice):
    correct(group, practice)
    group.edit("chair", practice, title="Old")

    with pytest.raises(InvalidTransitionError, match="have been reversed"):
        object_to(group)


@pytest.mark.essential
def test_restored_correction_takes_no_objection_after_a_later_edit(group, practice):
    correct(group, practice)
    object_to(group)
    decide(group, restores=True)
    group.edit("chair", practice, title="Later")

    with pytest.raises(InvalidTransitionError, match="have been reversed"):
        object_to(group)


def test_objection_is_open_until_its_practice_is_withdrawn(group, practice):
    correct(group, practice)
    assert within(group, None, corrections.open_objections) == ()
    object_to(group)
    assert len(within(group, None, corrections.open_objections)) == 1

    group.run(practices.withdraw, "author", practice)

    assert within(group, None, corrections.open_objections) == ()


def test_undo_closes_only_the_objections_to_its_revisions(group, practice):
    correct(group, accepted(group), title="Of another practice")
    object_to(group)
    correct(group, practice, title="Second")
    object_to(group)
    correct(group, practice, title="Third")
    correct(group, practice, title="Fourth")
    object_to(group)
    group.edit("chair", practice, title="Old")
    latest = group.reload(practice)
    stored.update(group.database, "person", {"state": "left"}, id=practice.author_id)

    within(group, "chair", corrections.record_undo, latest, range(2, 4), batch="undo-1")

    assert states(group) == ["objected", "restored", "applied", "objected", "applied"]
    assert group.messages("not_reached") == ["chair"]


def reverse(group, name, practice):
    current = group.reload(practice)
    return within(group, name, reversals.reverse, current, since=1, until=2, needed=0)


@pytest.mark.parametrize(
    ("name", "printed"), [("france", "Old"), (None, "Old"), ("near_editor", "New")]
)
def test_reversal_is_printed_if_its_editor_may_accept(group, practice, name, printed):
    correct(group, practice)
    before = sent_to_author(group)

    reversal = reverse(group, name, practice)

    assert titles(group, practice) == (printed, "Old")
    assert (reversal.is_whole, reversal.practice.revision) == (printed == "Old", 3)
    assert sent_to_author(group) == before


def test_editor_takes_back_their_unapproved_correction_once(group, practice):
    correct(group, practice, by="near_editor")

    for _ in range(2):
        latest, is_whole = reverse(group, "near_editor", practice)
        assert (latest.revision, latest.accepted_revision) == (3, 3)
        assert is_whole


def test_reversal_changes_both_texts_and_leaves_an_edit_pending(group, practice):
    correct(group, practice)
    group.edit("author", practice, summary="Not yet approved.")

    latest = reverse(group, "chair", practice).practice

    assert titles(group, practice) == ("Old", "Old")
    assert latest.has_pending_revision
    assert latest.content.summary == "Not yet approved."


def test_nothing_is_left_of_a_correction_that_the_chair_rejected(group, practice):
    correct(group, practice, by="near_editor")
    group.run(practices.reject, "chair", practice, reason="It was better before.")

    assert reverse(group, "near_editor", practice).is_whole


@pytest.mark.essential
def test_correction_is_merged_out_of_a_text_that_was_edited_since():
    before = make_content(description="We was alone.\n\nThe region pays.")
    after = replace(before, description="We were alone.\n\nThe region pays.", themes=())

    def without(text, **changes):
        edited = replace(after, description=text, **changes)
        content, is_whole = without_correction(edited, before=before, after=after)
        assert (content.themes, content.formatted) == ((), edited.formatted)
        return content.description.strip(), is_whole

    elsewhere = "We were alone.\n\nThe city pays."
    same_word = "We are alone.\n\nThe region pays."
    assert without(elsewhere) == ("We was alone.\n\nThe city pays.", True)
    assert without(same_word) == (same_word, False)
    assert without(elsewhere, formatted=("description",)) == (elsewhere, False)


def test_restored_text_brings_only_its_own_formatting():
    current = make_content(formatted=("problem",))
    earlier = make_content(formatted=("description", "evidence"))

    restored = with_texts_of(current, earlier, ["description"])

    assert set(restored.formatted) == {"problem", "description"}


def test_field_without_text_is_taken_back_whole_or_not_at_all():
    before = make_content(title="Old", country="EE")
    after = replace(before, title="New", country="LV")
    later = replace(after, country="FI")

    for content in (before, after):
        assert without_correction(content, before=before, after=after) == (before, True)
    assert without_correction(later, before=before, after=after) == (
        replace(later, title="Old"),
        False,
    )


def test_reversal_does_not_accept_a_submitted_practice(group):
    submitted = group.submit(title="Old")
    correct(group, submitted)

    latest = reverse(group, "chair", submitted).practice

    assert (latest.content.title, latest.accepted_revision) == ("Old", None)
