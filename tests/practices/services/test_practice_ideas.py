"""Ideas: numbered at once, seen by the group, submitted when they are complete."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from sqlmodel import select

from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.common.outbox import MessageKind
from bot.domain.practices import PracticeStatus, ShortFormAnswers
from bot.services import practices
from bot.services.overview.search import search
from storage import whitepaper as papers
from storage.common import outbox
from storage.tables import OutboxRow

from support.factories import a_content
from support.review_board import CAST, DECLARED, Board
from support.typed_ideas import TYPED

IDEA = {
    "what": "We call every patient.",
    "where": "Estonia",
    "result": "Fewer come back",
}


@pytest.fixture
def board(database):
    return Board(database)


def complete(board, name, practice, declaration=None):
    return practices.edit(
        board.database,
        board.clock,
        board.people[name],
        practice_id=practice.id,
        revision=practice.revision,
        change=lambda _: a_content(),
        declaration=declaration,
    )


def test_an_idea_is_numbered_announced_and_read_by_the_group(board):
    idea = board.share(**IDEA)

    assert (idea.number, idea.status) == (1, PracticeStatus.IDEA)
    assert idea.content.organisation == "Cluster EE"
    with board.database.read() as session:
        said = outbox.by_key(session, f"practice:{idea.id}:submitted:channel")
    assert said.recipient == "CSIG"
    given = board.database, board.clock, board.people["observer"]
    assert practices.listed(*given) == (idea,)
    (hit,) = search(*given, words="patient").hits
    assert hit.record.practice == idea
    assert practices.chosen(*given, filters="status:idea").practices == (idea,)


def test_an_external_does_not_read_ideas_of_others(board):
    idea = board.share(**IDEA)

    with pytest.raises(NotAllowedError):
        practices.read(
            board.database, board.clock, board.people["external"], practice_id=idea.id
        )


def test_the_same_form_twice_is_one_idea_and_takes_one_number(board):
    def share(_):
        return practices.share(
            board.database,
            board.clock,
            board.people["author"],
            nonce="one",
            idea=ShortFormAnswers(**IDEA),
        )

    with ThreadPoolExecutor(4) as pool:
        ideas = list(pool.map(share, range(4)))

    assert {idea.id for idea in ideas} == {ideas[0].id}
    assert board.share(**IDEA).number == 2


def test_everything_that_busy_people_type_is_an_idea(board):
    for number, typed in enumerate(TYPED, start=1):
        idea = board.share(what=typed.what, where=typed.where, result=typed.result)

        assert (idea.number, idea.content.title) == (number, typed.title)


def test_an_idea_without_words_takes_no_number(board):
    with pytest.raises(InvalidInputError) as caught:
        board.share(**IDEA | {"what": " \n"})

    assert list(caught.value.fields) == ["what"]
    assert board.share(**IDEA).number == 1


def test_an_idea_is_not_in_the_paper(board):
    board.share(**IDEA)

    with board.database.read() as session:
        assert papers.snapshot(session, board.sig.id).practices == ()


def test_its_author_completes_an_idea_which_is_submitted_then(board):
    idea = board.share(**IDEA)

    edited = complete(board, "author", idea, DECLARED)

    assert edited.is_submitted
    assert edited.practice.number == idea.number
    assert edited.practice.status is PracticeStatus.SUBMITTED
    assert edited.practice.consent.publish
    assert edited.practice.submitted_at == idea.submitted_at


def test_those_who_decide_hear_of_an_idea_that_nobody_reviews(database):
    cast = {name: CAST[name] for name in ("chair", "author")}
    board = Board(database, cast=cast)

    complete(board, "author", board.share(**IDEA), DECLARED)

    chair = board.people["chair"].person.user_id
    with database.read() as session:
        query = select(OutboxRow.kind).where(OutboxRow.recipient == chair)
        assert session.exec(query).all() == [MessageKind.REVIEW_MISSING]


def test_an_editor_completes_an_idea_which_stays_one(board):
    edited = complete(board, "france", board.share(**IDEA))

    assert not edited.is_submitted
    assert edited.practice.status is PracticeStatus.IDEA
    assert edited.practice.content.title == a_content().title
    assert edited.practice.consent is None
