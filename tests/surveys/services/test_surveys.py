"""Surveys: who is asked and when, and whose answer counts."""

import json
from datetime import timedelta

import pytest

from bot.domain.common.errors import (
    ImportRejectedError,
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
)
from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster
from bot.domain.group.successions import SuccessionKind, SuccessionPlan
from bot.domain.practices import ShortFormAnswers
from bot.services import exchange, mergers, practices, surveys
from bot.services.overview import home
from bot.services.waiting import queries as waiting_queries
from storage.common import outbox
from storage.group import clusters

from support.exchange.exchange_files import load_corpus
from support.factories import NOW, make_content
from support.people import Group, reload

pytestmark = pytest.mark.extended

FORM = {"text": "What would help you most?", "until": "2026-12-04"}
ASKED = MessageKind.CALL_ASKED
REMINDER = MessageKind.CALL_REMINDER


class SurveyGroup:
    """A group of two clusters, with helpers for its survey use cases."""

    def __init__(self, database):
        self.group = Group(database)
        self.chair = self.group.add(Role.CHAIR, "UCHAIR")
        self.one = self.group.add(Role.MEMBER, "UONE", self.group.estonia)
        self.other = self.group.add(Role.MEMBER, "UOTHER", self.group.latvia)

    def do(self, use_case, caller=None, **arguments):
        return self.group.do(use_case, caller or self.chair, **arguments)

    def ask(self, nonce="n", **changes):
        return self.do(surveys.send_survey, nonce=nonce, values=FORM | changes).survey

    def answer(self, caller, survey, text="Money", **values):
        return self.do(
            surveys.answer, caller, survey_id=survey.id, values={"text": text} | values
        )

    def later(self, **time):
        self.group.clock.advance(**time)

    def pending(self, kind):
        """Return the due time of each pending message of a kind, by recipient."""
        rows = self.group.messages(kind.value)
        return {
            row.recipient: row.due_at
            for row in rows
            if row.state is MessageState.PENDING
        }

    def plan(self):
        surveys.plan_all(self.group.database, self.group.clock)

    def load_message(self, kind, user):
        """Return the data that a message would be sent with, or None if obsolete."""
        rows = [row for row in self.group.messages(kind.value) if row.recipient == user]
        with self.group.database.read() as session:
            message = outbox.by_key(session, rows[-1].key)
        return surveys.load_message(self.group.database, message)


@pytest.fixture
def survey_group(database):
    return SurveyGroup(database)


def test_representatives_are_asked_once_and_reminded_if_silent(survey_group):
    survey = survey_group.ask()
    assert survey_group.pending(ASKED).keys() == {"UONE", "UOTHER"}

    survey_group.answer(survey_group.one, survey)
    survey_group.plan()

    assert survey_group.pending(ASKED).keys() == {"UOTHER"}
    ((recipient, due),) = survey_group.pending(REMINDER).items()
    assert recipient == "UOTHER"
    assert timedelta(days=1) < survey.closes_at - due <= timedelta(days=2)
    assert len(survey_group.group.messages(REMINDER.value)) == 2


def test_same_nonce_is_idempotent_and_duplicate_text_rejected(survey_group):
    first = survey_group.ask()
    repeated = survey_group.ask()
    assert first == repeated

    with pytest.raises(
        InvalidInputError, match="already an open survey with this question"
    ):
        survey_group.ask(nonce="other", text="what would help you  MOST?")

    assert len(survey_group.do(surveys.list_surveys)) == 1


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"text": " \n"}, "Please enter your question or theme"),
        ({"text": "x" * 301}, "301 characters; the limit is 300"),
        ({"until": None}, "Please select a closing date"),
        ({"until": "2026-11-21"}, "Please allow at least one day for answers"),
        ({"until": "2028-01-01"}, "Please select a date within the next year"),
        ({"until": "soon"}, "Please enter a date, for example 2021-03-15"),
    ],
)
def test_invalid_survey_is_reported_by_field(survey_group, changes, message):
    with pytest.raises(InvalidInputError, match=message) as caught:
        survey_group.ask(**changes)

    assert caught.value.fields.keys() == changes.keys()
    assert survey_group.group.messages() == []


def test_latest_answer_of_cluster_counts(survey_group):
    survey = survey_group.ask()
    alternate = survey_group.group.add(
        Role.ALTERNATE, "UTHIRD", survey_group.group.estonia
    )

    survey_group.answer(survey_group.one, survey, "Money")
    survey_group.later(minutes=1)
    view = survey_group.answer(alternate, survey, "Time", name=["named"])

    assert [(answer.text, answer.cluster) for answer in view.answers] == [
        ("Time", "ee")
    ]
    assert view.accounts == {alternate.person.id: "UTHIRD"}
    assert view.unanswered == ("lv",)
    assert survey_group.answer(alternate, survey, "Time", name=["named"]) == view


def test_blank_text_is_valid_answer(survey_group):
    view = survey_group.answer(survey_group.one, survey_group.ask(), "  ")

    assert len(view.answers) == 1
    assert view.own.text == ""


def test_overlong_late_or_unauthorised_answer_is_rejected(survey_group):
    survey = survey_group.ask()
    observer = survey_group.group.add(Role.OBSERVER, "UNOBODY")
    with pytest.raises(InvalidInputError, match="3000 characters; the limit is 1000"):
        survey_group.answer(survey_group.one, survey, "x" * 3000)
    with pytest.raises(
        NotAllowedError,
        match="Only cluster representatives can answer a survey for their cluster",
    ):
        survey_group.answer(observer, survey)
    with pytest.raises(NotAllowedError, match="cluster"):
        survey_group.answer(survey_group.chair, survey)

    survey_group.later(days=14)
    with pytest.raises(InvalidTransitionError, match="This survey has closed"):
        survey_group.answer(survey_group.one, survey)

    assert survey_group.do(surveys.get_survey, survey_id=survey.id).answers == ()


def test_cluster_that_joins_later_is_asked(survey_group):
    survey_group.ask()
    group = survey_group.group
    with group.database.begin() as session:
        new = Cluster(key="fr", name="France", country="FR")
        france = clusters.add_cluster(session, group.sig.id, new)
    group.add(Role.MEMBER, "UNEW", france)
    survey_group.later(days=1)

    survey_group.plan()
    survey_group.plan()

    assert survey_group.pending(ASKED).keys() == {"UONE", "UOTHER", "UNEW"}
    assert len(group.messages(ASKED.value)) == 3


def test_merged_clusters_share_one_answer(survey_group):
    survey = survey_group.ask()
    survey_group.answer(survey_group.one, survey, "Money")
    survey_group.later(minutes=1)
    survey_group.answer(survey_group.other, survey, "Time")
    group = survey_group.group
    plan = SuccessionPlan(
        kind=SuccessionKind.MERGER,
        predecessors=(group.estonia.id, group.latvia.id),
        new=("Baltic cluster",),
        country="EE",
        effective_on=group.clock().date(),
    )
    preview = survey_group.do(mergers.preview, plan=plan)
    survey_group.do(mergers.commit, plan=plan, nonce="once", digest=preview.digest)

    view = survey_group.do(surveys.get_survey, survey_id=survey.id)
    assert ([answer.text for answer in view.answers], view.unanswered) == (["Time"], ())

    survey_group.later(minutes=1)
    view = survey_group.answer(reload(group, survey_group.one), survey, "Both")
    assert [answer.text for answer in view.answers] == ["Both"]


def test_extension_moves_reminder_and_results(survey_group):
    survey = survey_group.ask()
    before = survey_group.pending(REMINDER)["UONE"]

    survey_group.do(surveys.extend, survey_id=survey.id, values={"until": "2026-12-11"})

    assert survey_group.pending(REMINDER)["UONE"] - before == timedelta(days=7)
    (end,) = survey_group.pending(MessageKind.CALL_RESULT).values()
    assert end.date().isoformat() == "2026-12-12"


def test_withdrawal_cancels_messages_and_answers(survey_group):
    survey = survey_group.ask()

    survey_group.do(surveys.withdraw, survey_id=survey.id)
    survey_group.do(surveys.withdraw, survey_id=survey.id)

    assert survey_group.pending(ASKED) == survey_group.pending(REMINDER) == {}
    assert survey_group.pending(MessageKind.CALL_RESULT) == {}
    assert survey_group.load_message(ASKED, "UONE") is None
    with pytest.raises(
        InvalidTransitionError,
        match="This survey has been withdrawn, so there's no need to answer",
    ):
        survey_group.answer(survey_group.one, survey)


def test_shared_practice_counts_as_answer_until_withdrawn(survey_group):
    survey = survey_group.ask(kind="practices", text="remote monitoring")
    arguments = {"nonce": "p", "survey_id": survey.id}

    def answered():
        view = survey_group.do(surveys.get_survey, survey_id=survey.id)
        return [answer.cluster for answer in view.answers]

    text = make_content(themes=())
    survey_group.do(
        practices.save_draft, survey_group.one, change=lambda _: text, **arguments
    )
    assert answered() == []
    shared = survey_group.do(
        practices.share,
        survey_group.one,
        idea=ShortFormAnswers(what="Calls"),
        **arguments,
    )
    assert answered() == ["ee"]
    survey_group.plan()
    assert survey_group.pending(REMINDER).keys() == {"UOTHER"}

    survey_group.do(practices.withdraw, survey_group.one, practice_id=shared.id)
    assert answered() == []
    survey_group.plan()
    assert survey_group.pending(REMINDER).keys() == {"UONE", "UOTHER"}


def test_practice_is_not_linked_to_survey_of_other_group(survey_group):
    survey = survey_group.ask(kind="practices", text="remote monitoring")
    other = Group(survey_group.group.database, channel="CELSE")
    caller = other.add(Role.MEMBER, "UELSE", other.estonia)

    arguments = {
        "nonce": "p",
        "idea": ShortFormAnswers(what="Calls"),
        "survey_id": survey.id,
    }
    assert other.do(practices.share, caller, **arguments).number == 1

    assert survey_group.do(surveys.get_survey, survey_id=survey.id).answers == ()


def test_home_shows_unanswered_surveys_and_progress(survey_group):
    survey = survey_group.ask()

    def seen(caller):
        home_view = survey_group.do(home.read, caller, offsets={})
        return len(home_view.unanswered), [
            len(view.answers) for view in home_view.surveys
        ]

    assert seen(survey_group.one) == (1, [0])
    survey_group.answer(survey_group.one, survey)
    assert seen(survey_group.one) == (0, [1])
    assert seen(survey_group.chair) == (0, [1])
    survey_group.do(surveys.end, survey_id=survey.id)
    assert seen(survey_group.other) == (0, [])


def test_digest_lists_survey_for_silent_representative(survey_group):
    survey = survey_group.ask()
    alternate = survey_group.group.add(
        Role.ALTERNATE, "UTHIRD", survey_group.group.estonia
    )

    def pending_count(caller):
        group = survey_group.group
        return len(waiting_queries.read(group.database, group.clock, caller).surveys)

    assert (pending_count(survey_group.one), pending_count(alternate)) == (1, 1)
    survey_group.answer(survey_group.one, survey)
    assert (pending_count(survey_group.one), pending_count(survey_group.other)) == (
        0,
        1,
    )


@pytest.mark.parametrize(
    ("values", "message"),
    [
        ({"choices": "Yes, no"}, "at least two"),
        ({"choices": "Money\nTime\nmoney"}, "only once"),
        ({"choices": "Yes\nYes"}, "at least two"),
        ({"choices": "\n".join("abcdefghijk")}, "the limit is 10"),
        ({"choices": "Yes\n" + "x" * 51}, "Line 2 has 51"),
        ({"choices": "Yes\nNo", "kind": "practices"}, "leave this blank"),
    ],
)
def test_invalid_choices_are_rejected(survey_group, values, message):
    with pytest.raises(InvalidInputError) as caught:
        survey_group.ask(**values)

    assert message in caught.value.fields["choices"]


def test_answer_must_be_a_choice_or_nothing(survey_group):
    survey = survey_group.ask(choices="Yes\nNo")

    with pytest.raises(InvalidInputError):
        survey_group.answer(survey_group.one, survey, "Perhaps")
    for text in ("No", ""):
        assert survey_group.answer(survey_group.one, survey, text).own.text == text


@pytest.mark.parametrize("choices", [["Yes", " "], list("abcdefghijk")])
def test_import_rejects_choices_that_slack_cannot_show(sqlite_database, choices):
    survey = {
        "id": "s",
        "text": "Why?",
        "choices": choices,
        "opened_at": "2026-11-01T08:00Z",
        "closes_at": "2026-11-15T23:00Z",
    }
    data = json.dumps(load_corpus() | {"calls": [survey]}).encode()

    with pytest.raises(ImportRejectedError) as caught:
        exchange.import_file(sqlite_database, lambda: NOW, data)

    (problem,) = caught.value.problems
    assert "up to 10 choices" in problem
