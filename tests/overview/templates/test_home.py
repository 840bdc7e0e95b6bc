"""The Home tab is valid in Slack in every state."""

import json
from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot.domain.actions import ActionStatus
from bot.domain.group.models import Sig
from bot.domain.group.settings import FirstSteps
from bot.domain.inbox import Inbox
from bot.domain.meetings import Rsvp
from bot.domain.meetings.quorum import AttendanceForecast
from bot.domain.overview.home import (
    SIZES,
    ChairAlerts,
    Home,
    HomeList,
    HomePage,
    HomeScreen,
    NextMeeting,
    OpenAction,
    OwnSection,
    ReviewTask,
)
from bot.domain.overview.status import LastEdition
from bot.domain.polls import Poll
from bot.domain.practices import PracticeLabel, PracticeStatus
from bot.domain.recommendations.rounds import RecommendationRecord, Round
from bot.domain.whitepaper import SectionState
from bot.playground import validation as playground_validation
from templates.common import messages
from templates.group import picker
from templates.overview import conversation
from templates.overview.home import page, summary

from support.factories import NOW, a_content, a_practice
from support.factories_paper import a_recommendation
from support.meeting_group import a_meeting

SIG = Sig(id=3, name="Digital & <health>", channel_id="CSIG")
EVIL = "<!channel> <@U1> *bold* & `code`"
TODAY = NOW.date()


def filled(part, *items):
    return HomePage(part=part, items=items, total=len(items))


def a_home(**changes):
    values = {
        "sig": SIG,
        "as_of": NOW,
        "today": TODAY,
        "next": None,
        "actions": filled(HomeList.ACTIONS),
        "practices": filled(HomeList.PRACTICES),
        "reviews": filled(HomeList.REVIEWS),
        "polls": filled(HomeList.POLLS),
        "rounds": filled(HomeList.ROUNDS),
        "sections": filled(HomeList.SECTIONS),
        "edition": None,
        "is_unfolded": True,
    }
    return Home(**(values | changes))


def shown(home, **changes):
    """Return Home as text, once Slack would take it."""
    screen = HomeScreen(groups=(SIG,), sig=SIG, home=home, **changes)
    view = page.view(screen, notice=EVIL).to_dict()
    playground_validation.check_view(view, kind="home")
    return json.dumps(view, ensure_ascii=False)


@pytest.mark.parametrize("status", list(ActionStatus))
def test_an_action_in_every_state(status):
    late = OpenAction(number=1, title=EVIL, status=status, due_on=date(2026, 11, 1))
    later = replace(late, number=2, due_on=None, snoozed_until=date(2026, 12, 1))
    today = replace(late, number=3, due_on=TODAY, reason=EVIL)

    text = shown(a_home(actions=filled(HomeList.ACTIONS, late, later, today)))

    assert ":warning: was due on 1 November 2026" in text
    assert ":zzz: snoozed until 1 December 2026" in text
    assert "due today" in text


@pytest.mark.parametrize("status", list(PracticeStatus))
def test_a_practice_in_every_state(status):
    practice = a_practice(
        status=status, content=a_content(title=EVIL), label=PracticeLabel.PROMISING
    )
    tasks = filled(HomeList.REVIEWS, ReviewTask(practice=practice, asked_at=NOW))

    text = shown(a_home(practices=filled(HomeList.PRACTICES, practice), reviews=tasks))

    assert "<!channel>" not in text.split('"home_notice"')[1].partition("divider")[2]


def test_a_round_that_waits_opens_with_a_button_and_its_title_stays_text():
    asked = RecommendationRecord(
        id=1,
        sig_id=3,
        recommendation=a_recommendation(4, title=EVIL),
        round=Round(number=1, opened_at=NOW, closes_at=NOW + timedelta(days=7)),
    )

    text = shown(a_home(rounds=filled(HomeList.ROUNDS, asked)))

    _, _, part = text.partition("Waiting for your cluster's response")
    assert "recommendation_open" in part
    assert "*R-4* &lt;!channel&gt;" in part
    assert "<!channel>" not in part


def test_only_who_has_finished_something_is_praised():
    newcomer, worker = shown(a_home()), shown(a_home(has_finished=True))

    assert "Well done" not in newcomer
    assert "No open actions." in newcomer
    assert "No open actions. Well done!" in worker


@pytest.mark.parametrize("asks_cluster", [True, False])
def test_whoever_comes_in_is_told_what_they_will_be_asked_and_no_more(asks_cluster):
    on_home = shown(None, asks_cluster=asks_cluster)
    alone = conversation.join_prompt(SIG, asks_cluster=asks_cluster).text

    for text in (on_home, alone):
        assert "Select *Start*" in text
        assert ("which cluster" in text) is asks_cluster
        assert "Welcome to" not in text


@pytest.mark.parametrize("answer", [None, *Rsvp])
def test_the_next_meeting_with_every_answer(answer):
    forecast = AttendanceForecast(silent=frozenset("ab"), needed=1)
    coming = NextMeeting(meeting=a_meeting(), forecast=forecast, own=answer)

    text = shown(a_home(next=coming, may_submit=True, may_record=True))

    assert "rsvp_yes" in text


def test_home_begins_with_the_short_screen_and_more_unfolds_the_rest():
    coming = NextMeeting(
        meeting=a_meeting(),
        forecast=AttendanceForecast(needed=1, silent=frozenset("a")),
    )
    home = a_home(next=coming, may_submit=True, is_unfolded=False)
    same = summary.screen(home).content()["blocks"]

    folded, unfolded = (
        page.view(HomeScreen(groups=(SIG,), sig=SIG, home=each)).to_dict()["blocks"]
        for each in (home, replace(home, is_unfolded=True))
    )

    assert folded[1:-2] == same[1:-1]
    assert unfolded[: len(folded) - 2] == folded[:-2]
    ways = [
        [each["text"]["text"] for each in blocks[len(folded) - 2]["elements"]]
        for blocks in (same, folded, unfolded)
    ]
    assert ways == [["Share a practice", "More"]] * 2 + [["Share a practice", "Less"]]


def test_a_page_full_of_everything_fits():
    to_do = OpenAction(
        number=1, title="x" * 9000, status=ActionStatus.BLOCKED, reason="y"
    )
    practice = a_practice(content=a_content(title="x" * 9000))
    poll = Poll(
        id=1,
        number=1,
        title="x" * 9000,
        zone="Europe/Brussels",
        duration_minutes=60,
        mode="online",
        deadline_at=NOW,
    )
    asked = RecommendationRecord(
        id=1,
        sig_id=3,
        recommendation=a_recommendation(title="x" * 9000),
        round=Round(number=1, opened_at=NOW, closes_at=NOW + timedelta(days=7)),
    )
    own = OwnSection(
        title="x" * 9000, state=SectionState.EMPTY, due_on=date(2026, 1, 1)
    )

    def many(part, item):
        items = tuple(
            replace(item, number=at + 1)
            if isinstance(item, (OpenAction, Poll))
            else item
            for at in range(SIZES[part])
        )
        return HomePage(part=part, items=items, total=500, offset=SIZES[part])

    home = a_home(
        next=NextMeeting(
            meeting=a_meeting(title="x" * 9000, place="y" * 900),
            forecast=AttendanceForecast(declined=frozenset("abc"), needed=2),
        ),
        actions=many(HomeList.ACTIONS, to_do),
        practices=many(HomeList.PRACTICES, practice),
        reviews=many(HomeList.REVIEWS, ReviewTask(practice=practice, asked_at=NOW)),
        polls=many(HomeList.POLLS, poll),
        rounds=many(HomeList.ROUNDS, asked),
        sections=many(HomeList.SECTIONS, own),
        edition=LastEdition(version=EVIL, as_of=TODAY),
        holes=ChairAlerts(
            without_owner=tuple(range(1, 500)),
            without_minutes=tuple(range(1, 500)),
            failed=3,
            missed=4,
        ),
        inbox=Inbox(sig_id=3, submitted=(practice,) * 500),
        first_steps=FirstSteps(has_meeting=False, has_invited=False, has_cluster=False),
        may_submit=True,
        may_record=True,
    )
    others = tuple(Sig(id=at, name="x" * 200) for at in range(1, 150))

    screen = HomeScreen(groups=others, sig=replace(SIG, id=3), home=home)
    view = page.view(screen, notice="x" * 9000).to_dict()
    playground_validation.check_view(view, kind="home")

    assert len(view["blocks"]) <= 100
    assert len(json.dumps(view)) < 100_000


def test_answers_are_messages_that_slack_takes():
    groups = [replace(SIG, id=at, name="x" * 200) for at in range(1, 40)]
    for post in (
        conversation.hello(SIG),
        conversation.hello(SIG, with_commands=True),
        conversation.join_prompt(SIG, asks_cluster=True),
        conversation.welcome(SIG),
        picker.NO_GROUP,
        conversation.group_question(groups, "x" * 5000),
    ):
        playground_validation.check_blocks(post.content()["blocks"])
        shown_alone = messages.as_view(post, "{}").to_dict()
        playground_validation.check_view(shown_alone, kind="modal")
    asks = conversation.which_group(groups, callback_id="next_meeting").to_dict()
    playground_validation.check_view(asks, kind="modal")
