"""Scheduling and answering follow-up questions and requests for permission."""

from dataclasses import replace
from datetime import timedelta
from itertools import pairwise

import pytest
from sqlmodel import select

from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    StaleVersionError,
)
from bot.domain.common.outbox import MessageKind, MessageState, SkipReason
from bot.domain.practices import PracticeStatus
from bot.services import practices
from storage.common import outbox
from storage.common.statements import update_rows
from storage.tables import OutboxRow

from support.databases import stored
from support.factories import make_content
from support.practices.review_group import DECLARED, ReviewGroup

WEEK = timedelta(days=7)
REST = {
    "difficulties": "The grant ends.",
    "difficulty_kinds": ("funding",),
    "transfer": "The list of questions.",
    "problem": "People are alone at home.",
    "summary": "A call on the first day at home.",
    "themes": ("telehealth",),
    "organisation": "Example Hospital",
}


@pytest.fixture
def group(database):
    return ReviewGroup(database)


@pytest.fixture
def idea(group):
    return group.share(what="We call every patient.", result="Fewer come back")


def run(group, use_case, idea, by="author", **values):
    args = group.database, group.clock, group.people[by]
    return use_case(*args, practice_id=idea.id, **values)


def answer(group, idea, **values):
    return run(
        group, practices.answer, idea, change=lambda content: replace(content, **values)
    )


def outbox_messages(group, message_kind=MessageKind.PRACTICE_QUESTION):
    with group.database.read() as session:
        kind = OutboxRow.kind == message_kind
        keys = session.exec(select(OutboxRow.key).where(kind)).all()
        return [outbox.by_key(session, key) for key in sorted(keys)]


def test_author_gets_one_question_per_week(group, idea):
    group.share(what="Another idea")
    for _ in range(4 * 7):
        practices.schedule_follow_ups(group.database, group.clock)
        group.moment += WEEK / 7
    practices.schedule_follow_ups(group.database, group.clock)

    sent = outbox_messages(group)

    assert len(sent) == 4
    assert {message.recipient for message in sent} == {
        group.people["author"].person.user_id
    }
    for earlier, later in pairwise(sent):
        assert later.due_at - earlier.due_at >= WEEK - timedelta(hours=1)
    # The first week belongs to the request for permission.
    assert practices.load_question(group.database, sent[0]) is None
    assert practices.load_question(group.database, sent[1]).name == "difficulties"


def pass_weeks(group, weeks):
    """Let time pass, and return the questions that went out."""
    names = []
    for _ in range(7 * weeks):
        practices.schedule_follow_ups(group.database, group.clock)
        group.moment += WEEK / 7
        for message in outbox_messages(group):
            if message.state is MessageState.PENDING and message.due_at <= group.moment:
                question = practices.load_question(group.database, message)
                state = MessageState.SENT if question else MessageState.CANCELLED
                with group.database.begin() as session:
                    update_rows(session, OutboxRow, {"state": state}, id=message.id)
                names += [question.name] if question else []
    return names


def accepted(group, **choice):
    values = {"title": "Calls", "what": "We call. It is hard.", "result": "Good"}
    shared = group.share(**values, **(choice or {"may_print": True}))
    return group.run(practices.accept, "chair", shared)


def test_author_is_asked_once_until_they_share_again(group):
    practice = accepted(group)
    accepted(group)
    assert pass_weeks(group, 3) == ["difficulties"]

    answer(group, practice, difficulties="Money", difficulty_kinds=("funding",))
    assert pass_weeks(group, 2) == []

    accepted(group)
    assert pass_weeks(group, 3) == ["difficulties"]


def test_question_stays_open_after_one_about_a_later_practice(group):
    practice = accepted(group)
    pass_weeks(group, 2)
    accepted(group)
    pass_weeks(group, 2)
    first, _ = (message for message in outbox_messages(group) if message.is_posted)
    first = replace(first, first_tried_at=first.due_at, due_at=group.moment)

    assert practices.load_question(group.database, first).practice.id == practice.id

    answer(group, practice, **REST)
    assert practices.load_question(group.database, first) is None


def test_question_in_a_digest_counts_as_asked(group):
    accepted(group)
    group.moment += WEEK
    practices.schedule_follow_ups(group.database, group.clock)
    (message,) = outbox_messages(group)
    held = {"state": MessageState.CANCELLED, "reason": SkipReason.HELD_BACK}
    with group.database.begin() as session:
        update_rows(session, OutboxRow, held, id=message.id)

    assert practices.load_question(group.database, message).name == "difficulties"
    assert pass_weeks(group, 3) == []


def test_practice_for_the_group_brings_no_question(group):
    accepted(group, is_group_only=True)

    assert pass_weeks(group, 2) == []
    assert outbox_messages(group, MessageKind.PRACTICE_PERMISSION) == []


def test_permission_is_requested_once_for_old_idea(group, idea):
    group.moment += 60 * WEEK

    assert pass_weeks(group, 3) == []

    (request,) = outbox_messages(group, MessageKind.PRACTICE_PERMISSION)
    assert (
        practices.load_permission_request(group.database, request).practice.id
        == idea.id
    )
    run(group, practices.confirm, idea, revision=1)
    assert practices.load_permission_request(group.database, request) is None


@pytest.mark.parametrize(
    ("values", "printed"),
    [
        ({"resources": "Two people"}, 2),
        ({"difficulties": "It is hard.", "description": "We call."}, 2),
        ({"resources": "Two people", "description": "We call."}, 1),
        ({"evidence": "Excellent"}, 1),
    ],
)
def test_only_an_answer_that_fills_a_gap_stays_accepted(group, values, printed):
    after = answer(group, accepted(group), **values).practice

    assert (after.accepted_revision, after.revision) == (printed, 2)


def test_answer_does_not_accept_a_pending_edit(group):
    practice = accepted(group)
    answer(group, practice, evidence="Excellent")

    after = answer(group, practice, resources="Two people").practice

    assert after.accepted_revision == 1


def test_chair_reminds_author_at_most_weekly(group, idea):
    run(group, practices.remind_author, idea, "chair")
    with pytest.raises(InvalidTransitionError, match="once a week"):
        run(group, practices.remind_author, idea, "chair")

    assert len(outbox_messages(group, MessageKind.PRACTICE_PERMISSION)) == 1


def test_chairs_reminder_replaces_the_automatic_request(group, idea):
    group.moment += WEEK
    practices.schedule_follow_ups(group.database, group.clock)
    run(group, practices.remind_author, idea, "chair")

    requests = outbox_messages(group, MessageKind.PRACTICE_PERMISSION)

    loaded = [practices.load_permission_request(group.database, r) for r in requests]
    assert [*map(bool, loaded)] == [False, True]


def test_chairs_reminder_redraws_the_automatic_request(group, idea):
    group.moment += WEEK
    practices.schedule_follow_ups(group.database, group.clock)
    (request,) = outbox_messages(group, MessageKind.PRACTICE_PERMISSION)
    about = {"about": f"practice:{idea.id}"}
    stored.update(group.database, "outbox", about, id=request.id)

    run(group, practices.remind_author, idea, "chair")

    assert stored.column(group.database, "outbox.redraw_at", id=request.id)[0]


def test_answers_chain_to_next_question_and_submission(group, idea):
    question = answer(group, idea, resources="Two people")
    for name, value in REST.items():
        assert question.name == name
        question = answer(group, idea, **{name: value})
    assert question.name is None

    revision = question.practice.revision
    submitted = run(group, practices.confirm, idea, revision=revision)
    repeated = run(group, practices.confirm, idea, revision=revision)

    assert submitted.status is PracticeStatus.SUBMITTED
    assert submitted.consent.publish
    assert submitted.consent.names_no_patient
    assert repeated == submitted


def test_skipped_question_is_never_repeated(group, idea):
    names = []
    question = run(group, practices.skip_question, idea, field="resources")
    while question.name:
        names.append(question.name)
        question = run(group, practices.skip_question, idea, field=question.name)

    assert names == ["difficulties", "problem", "summary", "themes", "organisation"]
    assert pass_weeks(group, 3) == []
    with pytest.raises(InvalidInputError):
        run(group, practices.skip_question, idea, field="anything")


def test_answer_is_applied_to_working_copy(group, idea):
    def keep(content):
        return replace(content, summary="Begun in the form")

    run(group, practices.save_edit, idea, revision=1, change=keep)
    answer(group, idea, transfer="The list")

    resumed = run(group, practices.resume_edit, idea)

    assert (resumed.content.summary, resumed.content.transfer) == (
        "Begun in the form",
        "The list",
    )
    assert resumed.conflicts == ()


def test_only_author_can_skip_and_confirm(group, idea):
    for other in ("chair", "member"):
        with pytest.raises(NotAllowedError):
            run(group, practices.confirm, idea, other, revision=1)
        with pytest.raises(NotAllowedError):
            run(group, practices.skip_question, idea, other, field="problem")


def test_confirm_requires_current_revision(group):
    idea = group.share(what="We call every patient.")

    def complete(_):
        return make_content()

    with pytest.raises(InvalidInputError):
        run(group, practices.confirm, idea, revision=1)
    run(group, practices.edit, idea, "france", revision=1, change=complete)
    with pytest.raises(StaleVersionError):
        run(group, practices.confirm, idea, revision=1)

    with group.database.read() as session:
        kind = OutboxRow.kind == MessageKind.PRACTICE_EDITED
        key = session.exec(select(OutboxRow.key).where(kind)).one()
        message = outbox.by_key(session, key)
    question = practices.load_completed_idea(group.database, message)
    assert (question.name, question.practice.revision) == (None, 2)
    submitted = run(group, practices.confirm, idea, revision=2)
    assert submitted.status is PracticeStatus.SUBMITTED
    assert practices.load_completed_idea(group.database, message) is None


def test_question_can_be_answered_after_submission(group, idea):
    run(
        group,
        practices.edit,
        idea,
        revision=1,
        change=lambda _: make_content(),
        declaration=DECLARED,
    )

    answer(group, idea, transfer="Late")

    assert group.reload(idea).content.transfer == "Late"
    assert group.reload(idea).status is PracticeStatus.SUBMITTED
