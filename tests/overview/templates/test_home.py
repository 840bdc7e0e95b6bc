"""The Home tab is valid in Slack in every state."""

import json
from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot.compat.adapters import joining
from bot.domain.actions import ActionStatus
from bot.domain.group.models import Sig
from bot.domain.group.settings import FirstSteps
from bot.domain.inbox import Inbox
from bot.domain.meetings import Rsvp
from bot.domain.meetings.quorum import AttendanceForecast
from bot.domain.overview.home import (
    PAGE_SIZES,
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
from bot.domain.waiting.models import Waiting
from bot.domain.whitepaper import SectionState
from bot.features.registry import HELP
from bot.playground import validation as playground_validation
from templates.common import messages
from templates.group import picker
from templates.overview import conversation
from templates.overview.home import page, summary

from support.factories import NOW, make_content, make_practice
from support.meetings.meeting_group import make_meeting
from support.paper.factories_paper import make_recommendation

SIG = Sig(id=3, name="Digital & <health>", channel_id="CSIG")
EVIL = "<!channel> <@U1> *bold* & `code`"
TODAY = NOW.date()


def page_of(part, *items):
    return HomePage(part=part, items=items, total=len(items))


def make_home(**changes):
    values = {
        "sig": SIG,
        "as_of": NOW,
        "today": TODAY,
        "next": None,
        "actions": page_of(HomeList.ACTIONS),
        "practices": page_of(HomeList.PRACTICES),
        "reviews": page_of(HomeList.REVIEWS),
        "polls": page_of(HomeList.POLLS),
        "rounds": page_of(HomeList.ROUNDS),
        "sections": page_of(HomeList.SECTIONS),
        "edition": None,
        "is_expanded": True,
    }
    return Home(**(values | changes))


def render(home, **changes):
    """Validate Home against Slack's rules and return it as JSON."""
    screen = HomeScreen(groups=(SIG,), sig=SIG, home=home, **changes)
    view = page.view(screen, notice=EVIL).to_dict()
    playground_validation.check_view(view, kind="home")
    return json.dumps(view, ensure_ascii=False)


@pytest.mark.parametrize("status", list(ActionStatus))
def test_action_renders_in_every_status(status):
    late = OpenAction(number=1, title=EVIL, status=status, due_on=date(2026, 11, 1))
    later = replace(late, number=2, due_on=None, snoozed_until=date(2026, 12, 1))
    today = replace(late, number=3, due_on=TODAY, reason=EVIL)

    text = render(make_home(actions=page_of(HomeList.ACTIONS, late, later, today)))

    assert ":warning: was due on 1 November 2026" in text
    assert ":zzz: snoozed until 1 December 2026" in text
    assert "due today" in text


@pytest.mark.parametrize("status", list(PracticeStatus))
def test_practice_renders_in_every_status(status):
    practice = make_practice(
        status=status, content=make_content(title=EVIL), label=PracticeLabel.PROMISING
    )
    waiting = Waiting(reviews=(practice,), asked_at={practice.id: NOW})

    text = render(
        make_home(practices=page_of(HomeList.PRACTICES, practice), waiting=waiting)
    )

    assert "<!channel>" not in text.split('"home_notice"')[1].partition("divider")[2]


def test_pending_round_has_button_and_escaped_title():
    record = RecommendationRecord(
        id=1,
        sig_id=3,
        recommendation=make_recommendation(4, title=EVIL),
        round=Round(number=1, opened_at=NOW, closes_at=NOW + timedelta(days=7)),
    )

    text = render(make_home(waiting=Waiting(rounds=(record,))))

    _, _, part = text.partition("Needs your attention")
    assert "recommendation_open" in part
    assert "*R-4* &lt;!channel&gt;" in part
    assert "<!channel>" not in part


def test_praise_requires_finished_action():
    newcomer = render(make_home())
    worker = render(make_home(has_finished=True))

    assert "Well done" not in newcomer
    assert "Your actions" not in newcomer
    assert "No open actions. Well done!" in worker


@pytest.mark.parametrize("asks_cluster", [True, False])
def test_join_prompt_mentions_cluster_only_if_asked(asks_cluster):
    on_home = render(None, asks_cluster=asks_cluster)
    in_message = joining.join_prompt(SIG, asks_cluster=asks_cluster).text

    for text in (on_home, in_message):
        assert "Select *Start*" in text
        assert ("which cluster" in text) is asks_cluster
        assert "Welcome to" not in text


@pytest.mark.parametrize("answer", [None, *Rsvp])
def test_next_meeting_renders_with_every_rsvp(answer):
    forecast = AttendanceForecast(silent=frozenset("ab"), needed=1)
    upcoming = NextMeeting(meeting=make_meeting(), forecast=forecast, reply=answer)

    text = render(make_home(next=upcoming, may_submit=True, may_record=True))

    assert ("rsvp_change" if answer else "rsvp_yes") in text


@pytest.mark.parametrize("reply", [None, Rsvp.YES])
def test_unanswered_invitation_needs_attention(reply):
    meeting = make_meeting()
    waiting = Waiting(meeting=None if reply else meeting)
    home = make_home(next=NextMeeting(meeting=meeting, reply=reply), waiting=waiting)

    text = summary.screen(home).text

    assert ("You're all caught up" in text) is bool(reply)
    assert ("*You haven't replied yet.*" in text) is not bool(reply)


def test_chair_alert_is_not_headed_by_all_clear():
    text = summary.screen(make_home(alerts=ChairAlerts(without_minutes=(2,)))).text

    assert "Minutes are due" in text
    assert "You're all caught up" not in text


def blocks_on(home):
    return page.view(HomeScreen(groups=(SIG,), sig=SIG, home=home)).to_dict()["blocks"]


def test_home_has_sections_and_collapses_the_reply():
    action = OpenAction(number=1, title="Call", status=ActionStatus.OPEN)
    home = make_home(
        next=NextMeeting(meeting=make_meeting(), reply=Rsvp.MAYBE),
        inbox=Inbox(sig_id=3, submitted=(make_practice(),)),
        alerts=ChairAlerts(without_minutes=(2,)),
        actions=page_of(HomeList.ACTIONS, action),
        unwritten=(),
        is_expanded=False,
    )

    blocks = blocks_on(home)

    headers = [block["text"]["text"] for block in blocks if block["type"] == "header"]
    assert headers[1:] == [
        "Needs your attention",
        "Next meeting",
        "Your actions",
        "White paper",
    ]
    controls = [block["accessory"] for block in blocks if "accessory" in block]
    beside = [c["text"]["text"] if "text" in c else c["type"] for c in controls]
    assert beside == ["Review", "Add notes", "Agenda", "overflow", "Done", "More"]
    assert "You might attend." in str(blocks)
    assert "rsvp_yes" not in str(blocks)


@pytest.mark.parametrize("is_expanded", [False, True])
def test_sixth_task_is_behind_show_more(is_expanded):
    waiting = Waiting(revisions=tuple(make_practice(number=n) for n in range(1, 7)))

    text = render(make_home(waiting=waiting, is_expanded=is_expanded))

    assert ("P-6" in text) is is_expanded
    assert ("Show more" in text) is not is_expanded


def test_paper_shows_edition_and_missing_sections():
    edition = LastEdition(version="0.3", as_of=TODAY)

    text = render(make_home(edition=edition, unwritten=("Q&A", "Outlook")))

    assert "*Edition 0.3*" in text
    assert "Not written yet: Q&amp;A, Outlook" in text
    assert "/whitepaper export pdf" in text


def test_written_paper_says_what_is_not_included():
    edition = LastEdition(version="0.3", as_of=TODAY)
    inbox = Inbox(sig_id=3, submitted=(make_practice(),))

    text = render(make_home(edition=edition, unwritten=(), inbox=inbox))

    assert "All required sections are written." in text
    assert "Not included yet: 1 practice awaiting approval" in text


@pytest.mark.slow
def test_full_home_fits_slack_limits():
    action = OpenAction(
        number=1, title="x" * 9000, status=ActionStatus.BLOCKED, reason="y"
    )
    practice = make_practice(content=make_content(title="x" * 9000))
    poll = Poll(
        id=1,
        number=1,
        title="x" * 9000,
        zone="Europe/Brussels",
        duration_minutes=60,
        mode="online",
        deadline_at=NOW,
    )
    record = RecommendationRecord(
        id=1,
        sig_id=3,
        recommendation=make_recommendation(title="x" * 9000),
        round=Round(number=1, opened_at=NOW, closes_at=NOW + timedelta(days=7)),
    )
    section = OwnSection(
        title="x" * 9000, state=SectionState.EMPTY, due_on=date(2026, 1, 1)
    )

    def many(part, item):
        items = tuple(
            replace(item, number=at + 1)
            if isinstance(item, (OpenAction, Poll))
            else item
            for at in range(PAGE_SIZES[part])
        )
        return HomePage(part=part, items=items, total=500, offset=PAGE_SIZES[part])

    home = make_home(
        next=NextMeeting(
            meeting=make_meeting(title="x" * 9000, place="y" * 900),
            forecast=AttendanceForecast(declined=frozenset("abc"), needed=2),
        ),
        actions=many(HomeList.ACTIONS, action),
        practices=many(HomeList.PRACTICES, practice),
        reviews=many(HomeList.REVIEWS, ReviewTask(practice=practice, asked_at=NOW)),
        polls=many(HomeList.POLLS, poll),
        rounds=many(HomeList.ROUNDS, record),
        sections=many(HomeList.SECTIONS, section),
        waiting=Waiting(polls=(poll,) * 15, rounds=(record,) * 500),
        unwritten=("x" * 9000,) * 50,
        edition=LastEdition(version=EVIL, as_of=TODAY),
        alerts=ChairAlerts(
            without_owner=tuple(range(1, 500)),
            without_minutes=tuple(range(1, 500)),
            failed=3,
            missed=4,
        ),
        inbox=Inbox(sig_id=3, submitted=(practice,) * 500),
        first_steps=FirstSteps(has_invited=False, has_cluster=False),
        may_submit=True,
        may_record=True,
    )
    others = tuple(Sig(id=at, name="x" * 200) for at in range(1, 150))

    screen = HomeScreen(groups=others, sig=replace(SIG, id=3), home=home)
    view = page.view(screen, notice="x" * 9000).to_dict()
    playground_validation.check_view(view, kind="home")

    for reply in (summary.screen, summary.meetings, summary.paper):
        playground_validation.check_blocks(reply(home).content()["blocks"])

    assert len(view["blocks"]) <= 100
    assert len(json.dumps(view)) < 100_000


def test_conversation_replies_are_valid_messages():
    groups = [replace(SIG, id=at, name="x" * 200) for at in range(1, 40)]
    for post in (
        conversation.hello(SIG),
        conversation.hello(SIG, commands=HELP),
        joining.join_prompt(SIG, asks_cluster=True),
        conversation.welcome(SIG),
        picker.NO_GROUP,
        conversation.group_question(groups, "x" * 1800),
        conversation.group_question(groups, "x" * 5000),
        conversation.too_many_actions(["Anna to book a room " * 50] * 30),
    ):
        playground_validation.check_blocks(post.content()["blocks"])
        modal = messages.as_view(post, "{}").to_dict()
        playground_validation.check_view(modal, kind="modal")
    question = conversation.which_group(groups, callback_id="next_meeting").to_dict()
    playground_validation.check_view(question, kind="modal")


def test_paper_command_counts_decisions_in_one_row():
    edition = LastEdition(version="0.3", as_of=TODAY)
    inbox = Inbox(sig_id=3, submitted=(make_practice(), make_practice(number=9)))

    post = summary.paper(make_home(edition=edition, unwritten=(), inbox=inbox))

    assert "2 items for the paper awaiting your decision." in post.text
    assert "Share a practice" not in str(post.content())
