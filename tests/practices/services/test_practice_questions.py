"""Follow-up questions and the request to print: asked sparingly, answered, sent."""

from dataclasses import replace
from datetime import timedelta
from itertools import pairwise

import pytest
from sqlmodel import select

from bot.domain.common.errors import (
    InvalidInputError,
    NotAllowedError,
    StaleVersionError,
)
from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.practices import PracticeStatus
from bot.services import practices
from storage.common import outbox
from storage.common.statements import update_rows
from storage.tables import OutboxRow

from support.factories import a_content
from support.review_board import DECLARED, Board

WEEK = timedelta(days=7)
REST = {
    "transfer": "The list of questions.",
    "problem": "People are alone at home.",
    "summary": "A call on the first day at home.",
    "themes": ("telehealth",),
}


@pytest.fixture
def board(database):
    return Board(database)


@pytest.fixture
def idea(board):
    return board.share(what="We call every patient.", result="Fewer come back")


def run(board, use_case, idea, by="author", **said):
    given = board.database, board.clock, board.people[by]
    return use_case(*given, practice_id=idea.id, **said)


def answer(board, idea, **said):
    return run(board, practices.answer, idea, change=lambda c: replace(c, **said))


def planned(board, of_kind=MessageKind.PRACTICE_QUESTION):
    with board.database.read() as session:
        kind = OutboxRow.kind == of_kind
        keys = session.exec(select(OutboxRow.key).where(kind)).all()
        return [outbox.by_key(session, key) for key in sorted(keys)]


def test_however_many_ideas_somebody_has_one_question_comes_a_week(board, idea):
    board.share(what="Another idea")
    for _ in range(4 * 7):
        practices.ask_all(board.database, board.clock)
        board.moment += WEEK / 7
    practices.ask_all(board.database, board.clock)

    sent = planned(board)

    assert len(sent) == 4
    assert {each.recipient for each in sent} == {board.people["author"].person.user_id}
    for one, next_one in pairwise(sent):
        assert next_one.due_at - one.due_at >= WEEK - timedelta(hours=1)
    # The first week belongs to the request for permission.
    assert practices.question_of(board.database, sent[0]) is None
    assert practices.question_of(board.database, sent[1]).name == "resources"


def pass_weeks(board, weeks):
    """Let time pass, and return the questions that went out."""
    asked = []
    for _ in range(7 * weeks):
        practices.ask_all(board.database, board.clock)
        board.moment += WEEK / 7
        for each in planned(board):
            if each.state is MessageState.PENDING and each.due_at <= board.moment:
                question = practices.question_of(board.database, each)
                state = MessageState.SENT if question else MessageState.CANCELLED
                with board.database.begin() as session:
                    update_rows(session, OutboxRow, {"state": state}, id=each.id)
                asked += [question.name] if question else []
    return asked


def test_questions_stop_after_two_go_unanswered_and_resume_with_an_answer(board, idea):
    assert pass_weeks(board, 6) == ["resources", "resources"]

    answer(board, idea, resources="Two people")

    assert pass_weeks(board, 4) == ["transfer", "transfer"]


def test_however_old_an_idea_is_permission_is_asked_for_once(board, idea):
    board.moment += 60 * WEEK

    assert pass_weeks(board, 3) == []

    (request,) = planned(board, MessageKind.PRACTICE_PERMISSION)
    assert practices.permission_of(board.database, request).practice.id == idea.id
    run(board, practices.confirm, idea, revision=1)
    assert practices.permission_of(board.database, request) is None


def test_an_answer_about_a_printed_practice_leaves_it_printed(board):
    said = {"title": "Calls", "what": "We call.", "result": "Good", "may_print": True}
    practice = board.decide(practices.accept, "chair", board.share(**said))
    assert pass_weeks(board, 2)[0] == "resources"

    after = answer(board, practice, resources="Two people").practice

    assert (after.accepted_revision, after.revision) == (1, 2)


def test_the_chair_asks_an_author_at_most_once_a_week(board, idea):
    for _ in range(2):
        run(board, practices.remind_author, idea, "chair")

    assert len(planned(board, MessageKind.PRACTICE_PERMISSION)) == 1


def test_answers_lead_from_question_to_question_and_then_it_is_sent(board, idea):
    found = answer(board, idea, resources="Two people")
    for name, said in REST.items():
        assert found.name == name
        found = answer(board, idea, **{name: said})
    assert found.name is None

    revision = found.practice.revision
    sent = run(board, practices.confirm, idea, revision=revision)
    again = run(board, practices.confirm, idea, revision=revision)

    assert sent.status is PracticeStatus.SUBMITTED
    assert sent.consent.publish
    assert sent.consent.names_no_patient
    assert again == sent


def test_what_somebody_does_not_know_is_never_asked_again(board, idea):
    asked = []
    found = run(board, practices.leave_open, idea, field="resources")
    while found.name:
        asked.append(found.name)
        found = run(board, practices.leave_open, idea, field=found.name)

    assert asked == list(REST)
    assert pass_weeks(board, 3) == []
    with pytest.raises(InvalidInputError):
        run(board, practices.leave_open, idea, field="anything")


def test_an_answer_also_stands_in_the_form_that_somebody_has_begun(board, idea):
    def keep(content):
        return replace(content, summary="Begun in the form")

    run(board, practices.keep_edit, idea, revision=1, change=keep)
    answer(board, idea, transfer="The list")

    kept = run(board, practices.resume, idea)

    assert (kept.content.summary, kept.content.transfer) == (
        "Begun in the form",
        "The list",
    )
    assert kept.others == ()


def test_only_its_author_answers_and_sends_an_idea(board, idea):
    for other in ("chair", "member"):
        with pytest.raises(NotAllowedError):
            run(board, practices.confirm, idea, other, revision=1)
        with pytest.raises(NotAllowedError):
            run(board, practices.leave_open, idea, other, field="problem")


def test_an_author_says_yes_to_the_text_they_read(board):
    idea = board.share(what="We call every patient.")

    def complete(_):
        return a_content()

    with pytest.raises(InvalidInputError):
        run(board, practices.confirm, idea, revision=1)
    run(board, practices.edit, idea, "france", revision=1, change=complete)
    with pytest.raises(StaleVersionError):
        run(board, practices.confirm, idea, revision=1)

    with board.database.read() as session:
        kind = OutboxRow.kind == MessageKind.PRACTICE_EDITED
        key = session.exec(select(OutboxRow.key).where(kind)).one()
        message = outbox.by_key(session, key)
    found = practices.completed(board.database, message)
    assert (found.name, found.practice.revision) == (None, 2)
    sent = run(board, practices.confirm, idea, revision=2)
    assert sent.status is PracticeStatus.SUBMITTED
    assert practices.completed(board.database, message) is None


def test_a_question_about_what_was_sent_meanwhile_can_still_be_answered(board, idea):
    run(
        board,
        practices.edit,
        idea,
        revision=1,
        change=lambda _: a_content(),
        declaration=DECLARED,
    )

    answer(board, idea, transfer="Late")

    assert board.now(idea).content.transfer == "Late"
    assert board.now(idea).status is PracticeStatus.SUBMITTED
