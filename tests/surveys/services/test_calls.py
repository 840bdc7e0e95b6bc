"""Surveys: who is asked and when, and whose answer counts."""

from datetime import timedelta

import pytest

from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
)
from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster
from bot.domain.group.successions import SuccessionKind, SuccessionPlan
from bot.domain.practices import ShortFormAnswers
from bot.services import mergers, practices, surveys
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.overview import home
from storage.common import outbox
from storage.group import clusters, members

from support.factories import a_content
from support.people import Group, reload

FORM = {"text": "What would help you most?", "until": "2026-12-04"}
ASKED, REMINDER = MessageKind.CALL_ASKED, MessageKind.CALL_REMINDER


class Asking:
    """A group of two clusters, its people, and what they do with a call."""

    def __init__(self, database):
        self.group = Group(database)
        self.chair = self.group.add(Role.CHAIR, "UCHAIR")
        self.one = self.group.add(Role.MEMBER, "UONE", self.group.estonia)
        self.other = self.group.add(Role.MEMBER, "UOTHER", self.group.latvia)

    def do(self, use_case, who=None, **arguments):
        return self.group.do(use_case, who or self.chair, **arguments)

    def ask(self, nonce="n", **changes):
        return self.do(surveys.ask, nonce=nonce, values=FORM | changes).call

    def say(self, who, call, text="Money", **more):
        return self.do(
            surveys.answer, who, call_id=call.id, values={"text": text} | more
        )

    def later(self, **time):
        self.group.clock.later(**time)

    def waiting(self, kind):
        """Return who is to get it, and when."""
        rows = self.group.messages(kind.value)
        return {r.recipient: r.due_at for r in rows if r.state is MessageState.PENDING}

    def plan(self):
        surveys.plan_all(self.group.database, self.group.clock)

    def rendered(self, kind, user):
        """Return what a message speaks of when it is sent; None: nothing any more."""
        found = [r for r in self.group.messages(kind.value) if r.recipient == user]
        with self.group.database.read() as session:
            message = outbox.by_key(session, found[-1].key)
        return surveys.for_message(self.group.database, message)


@pytest.fixture
def asking(database):
    return Asking(database)


def test_each_voice_is_asked_once_and_only_the_silent_are_reminded(asking):
    call = asking.ask()
    assert asking.waiting(ASKED).keys() == {"UONE", "UOTHER"}

    asking.say(asking.one, call)
    asking.plan()

    assert asking.waiting(ASKED).keys() == {"UOTHER"}
    ((who, due),) = asking.waiting(REMINDER).items()
    assert who == "UOTHER"
    assert timedelta(days=1) < call.closes_at - due <= timedelta(days=2)
    assert len(asking.group.messages(REMINDER.value)) == 2


def test_the_same_form_is_one_call_and_the_same_words_are_refused(asking):
    first, again = asking.ask(), asking.ask()
    assert first == again

    with pytest.raises(
        InvalidInputError, match="already an open survey with this question"
    ):
        asking.ask(nonce="other", text="what would help you  MOST?")

    assert len(asking.do(surveys.list_surveys)) == 1


@pytest.mark.parametrize(
    ("changes", "said"),
    [
        ({"text": " \n"}, "Please enter your question or theme"),
        ({"text": "x" * 301}, "301 characters; the limit is 300"),
        ({"until": None}, "Please select a closing date"),
        ({"until": "2026-11-21"}, "Please allow at least one day for answers"),
        ({"until": "2028-01-01"}, "Please select a date within the next year"),
        ({"until": "soon"}, "Please enter a date, for example 2021-03-15"),
    ],
)
def test_what_cannot_be_asked_is_said_beside_its_field(asking, changes, said):
    with pytest.raises(InvalidInputError, match=said) as refused:
        asking.ask(**changes)

    assert refused.value.fields.keys() == changes.keys()
    assert asking.group.messages() == []


def test_the_last_word_of_a_cluster_counts_whoever_says_it(asking):
    call = asking.ask()
    alternate = asking.group.add(Role.ALTERNATE, "UTHIRD", asking.group.estonia)

    asking.say(asking.one, call, "Money")
    asking.later(minutes=1)
    found = asking.say(alternate, call, "Time", name=["named"])

    assert [(each.text, each.cluster) for each in found.said] == [("Time", "ee")]
    assert found.named == {alternate.person.id: "UTHIRD"}
    assert found.silent == ("lv",)
    assert asking.say(alternate, call, "Time", name=["named"]) == found


def test_no_words_are_an_answer_too(asking):
    found = asking.say(asking.one, asking.ask(), "  ")

    assert len(found.said) == 1
    assert found.own.text == ""


def test_what_is_too_long_or_late_or_from_nobodys_voice_changes_nothing(asking):
    call = asking.ask()
    nobody = asking.group.add(Role.OBSERVER, "UNOBODY")
    with pytest.raises(InvalidInputError, match="3000 characters; the limit is 1000"):
        asking.say(asking.one, call, "x" * 3000)
    with pytest.raises(
        NotAllowedError,
        match="Only cluster representatives can answer a survey for their cluster",
    ):
        asking.say(nobody, call)
    with pytest.raises(NotAllowedError, match="cluster"):
        asking.say(asking.chair, call)

    asking.later(days=14)
    with pytest.raises(InvalidTransitionError, match="This survey has closed"):
        asking.say(asking.one, call)

    assert asking.do(surveys.get_survey, call_id=call.id).said == ()


def test_a_cluster_that_joins_meanwhile_is_asked_too(asking):
    asking.ask()
    group = asking.group
    with group.database.begin() as session:
        new = Cluster(key="fr", name="France", country="FR")
        france = clusters.add_cluster(session, group.sig.id, new)
    group.add(Role.MEMBER, "UNEW", france)
    asking.later(days=1)

    asking.plan()
    asking.plan()

    assert asking.waiting(ASKED).keys() == {"UONE", "UOTHER", "UNEW"}
    assert len(group.messages(ASKED.value)) == 3


def test_clusters_that_become_one_have_one_voice(asking):
    call = asking.ask()
    asking.say(asking.one, call, "Money")
    asking.later(minutes=1)
    asking.say(asking.other, call, "Time")
    group = asking.group
    plan = SuccessionPlan(
        kind=SuccessionKind.MERGER,
        predecessors=(group.estonia.id, group.latvia.id),
        new=("Baltic cluster",),
        country="EE",
        effective_on=group.clock().date(),
    )
    seen = asking.do(mergers.preview, plan=plan)
    asking.do(mergers.commit, plan=plan, nonce="once", digest=seen.digest)

    found = asking.do(surveys.get_survey, call_id=call.id)
    assert ([each.text for each in found.said], found.silent) == (["Time"], ())

    asking.later(minutes=1)
    found = asking.say(reload(group, asking.one), call, "Both")
    assert [each.text for each in found.said] == ["Both"]


def test_more_time_moves_the_reminder_and_the_end(asking):
    call = asking.ask()
    before = asking.waiting(REMINDER)["UONE"]

    asking.do(surveys.extend, call_id=call.id, values={"until": "2026-12-11"})

    assert asking.waiting(REMINDER)["UONE"] - before == timedelta(days=7)
    (end,) = asking.waiting(MessageKind.CALL_RESULT).values()
    assert end.date().isoformat() == "2026-12-12"


def test_nothing_is_said_of_what_was_taken_back(asking):
    call = asking.ask()

    asking.do(surveys.withdraw, call_id=call.id)
    asking.do(surveys.withdraw, call_id=call.id)

    assert asking.waiting(ASKED) == asking.waiting(REMINDER) == {}
    assert asking.waiting(MessageKind.CALL_RESULT) == {}
    assert asking.rendered(ASKED, "UONE") is None
    with pytest.raises(
        InvalidTransitionError,
        match="This survey has been withdrawn, so there's no need to answer",
    ):
        asking.say(asking.one, call)


def test_a_practice_is_an_answer_from_when_it_is_shared_until_it_is_withdrawn(asking):
    call = asking.ask(kind="practices", text="remote monitoring")
    given = {"nonce": "p", "call_id": call.id}

    def answered():
        found = asking.do(surveys.get_survey, call_id=call.id)
        return [each.cluster for each in found.said]

    text = a_content(themes=())
    asking.do(practices.save_draft, asking.one, change=lambda _: text, **given)
    assert answered() == []
    shared = asking.do(
        practices.share, asking.one, idea=ShortFormAnswers(what="Calls"), **given
    )
    assert answered() == ["ee"]
    asking.plan()
    assert asking.waiting(REMINDER).keys() == {"UOTHER"}

    asking.do(practices.withdraw, asking.one, practice_id=shared.id)
    assert answered() == []
    asking.plan()
    assert asking.waiting(REMINDER).keys() == {"UONE", "UOTHER"}


def test_a_practice_is_not_written_for_a_call_of_another_group(asking):
    call = asking.ask(kind="practices", text="remote monitoring")
    other = Group(asking.group.database, channel="CELSE")
    who = other.add(Role.MEMBER, "UELSE", other.estonia)

    given = {"nonce": "p", "idea": ShortFormAnswers(what="Calls"), "call_id": call.id}
    assert other.do(practices.share, who, **given).number == 1

    assert asking.do(surveys.get_survey, call_id=call.id).said == ()


def test_home_asks_who_has_not_answered_and_tells_the_chair_how_many_have(asking):
    call = asking.ask()

    def seen(who):
        found = asking.do(home.read, who, places={})
        return len(found.unanswered), [len(each.said) for each in found.calls]

    assert seen(asking.one) == (1, [0])
    asking.say(asking.one, call)
    assert seen(asking.one) == (0, [1])
    assert seen(asking.chair) == (0, [1])
    asking.do(surveys.end, call_id=call.id)
    assert seen(asking.other) == (0, [])


def test_the_weekly_summary_names_it_to_the_voice_of_a_silent_cluster(asking):
    call = asking.ask()
    alternate = asking.group.add(Role.ALTERNATE, "UTHIRD", asking.group.estonia)

    def waits(who):
        sig, now = asking.group.sig, asking.group.clock()
        with asking.group.database.read() as session:
            known = members.roster(session, sig.id)
            reader = next(e for e in known if e.person.id == who.person.id)
            work = UnitOfWork(session=session, sig=sig, now=now)
            return len(surveys.waiting_for(work, reader, known))

    assert (waits(asking.one), waits(alternate)) == (1, 0)
    asking.say(asking.one, call)
    assert (waits(asking.one), waits(asking.other)) == (0, 1)
