"""Remembered names are used in later notes, exported and erased."""

import pytest

from bot.services.group import owners
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.overview import privacy
from storage.group import nicknames

from support.meetings.monthly_minutes import after_first_minutes, owner_of
from support.meetings.saved_notes import NAMES

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    notes = "Decision: Thank Kasia Nowak\n\nDecision: Ask Kasia about the bus"
    return after_first_minutes(database, notes)


@pytest.fixture
def anna(group):
    return next(each for each in group.do(privacy.people) if each.user_id == "UMEMBER")


@pytest.fixture
def remember(database, group, anna):
    def run(written, key=None):
        with database.begin() as session:
            work = UnitOfWork.locked(session, group.group.sig, group.group.clock)
            key = key or work.directory().people[anna.id]
            owners.remember_name(work, written, key, NAMES)

    return run


def stored(database, group):
    with database.read() as session:
        return nicknames.of_group(session, group.group.sig.id)


def test_name_is_known_in_the_next_notes(group, remember):
    remember("Kasia")

    group.save(2, "Present: Kasia\n\nAction: Kasia to book a room by 5 May 2027")

    assert [owner_of(action) for action in group.actions()] == ["Anna Tamm"]
    assert len(group.record(2).meeting.attendance.present) == 1


def test_later_answer_replaces_the_earlier(database, group, remember):
    remember("Kasia")
    remember("Kasia")
    remember("KASIA", "ee")

    (nickname,) = stored(database, group)

    assert nickname.cluster_id
    assert not nickname.person_id


def test_known_name_or_unknown_key_is_not_stored(database, group, remember):
    remember("Piet")
    remember("Kasia", "no-such-key")

    assert not stored(database, group)


def test_name_is_in_the_persons_own_copy(group, remember):
    remember("Kasia")

    assert group.do(privacy.copy, "member")["nicknames"][0]["name"] == "Kasia"
    assert "nicknames" not in group.do(privacy.copy, "chair")


def test_erasure_treats_it_like_their_other_names(database, group, anna, remember):
    remember("Kasia")
    remember("Kasia Nowak")

    doubtful_places = group.do(privacy.erase, person_id=anna.id)

    assert not stored(database, group)
    assert group.decisions()[0][1] == "Thank […]"
    assert doubtful_places == 2  # the other decision, and the minutes


def test_erasure_spares_a_member_who_now_has_that_name(group, anna, remember):
    remember("Kasia Nowak")

    group.do(privacy.erase, person_id=anna.id, member_names={"UOTHER": "Kasia Nowak"})

    assert group.decisions()[0][1] == "Thank Kasia Nowak"
