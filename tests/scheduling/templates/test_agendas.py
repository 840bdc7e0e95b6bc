"""Agenda, RSVP and attendance views are escaped and within Slack's limits."""

import json
from dataclasses import replace

import pytest

from bot.domain.actions import ActionItem
from bot.domain.group.clusters import Network
from bot.domain.meetings import AgendaState, Attendance, Rsvp
from bot.domain.meetings.attendance import AttendanceRecord, AttendanceSheet
from bot.domain.meetings.quorum import AttendanceForecast, QuorumCount
from bot.domain.meetings.rsvps import PersonReply, RsvpView
from bot.domain.scheduling.agenda_views import (
    Agenda,
    AgendaItemOptions,
    OpenBusiness,
    Presenter,
    standing_items,
    timing,
)
from bot.playground.schema import elements
from templates.common import menus
from templates.common.forms import RecordModalState
from templates.meetings import attendance, rsvps
from templates.scheduling import agendas

from support.factories import NOW, make_practice
from support.meetings.meeting_group import make_item, make_meeting

HOSTILE = "<!channel> <@U1> & *bold* @here <https://evil.example|look> "
TITLE = (HOSTILE * 3)[:120]


def make_agenda(count=60, **changes):
    """Return a full agenda whose texts all contain hostile markup."""
    states = [AgendaState.ACCEPTED] * 40 + [AgendaState.PROPOSED] * 20
    items = tuple(
        make_item(n, title=TITLE, state=states[n], presenter="cl-a", practice=n + 1)
        for n in range(count)
    )
    meeting = make_meeting(title=TITLE, agenda=items)
    actions = tuple(ActionItem(number=n, title=TITLE * 2) for n in range(1, 9))
    networks = tuple(
        Network(slug=f"n{n}", name=TITLE, kind="network", relation="host")
        for n in range(8)
    )
    business = OpenBusiness(actions=actions, networks=networks, today=NOW.date())
    standing = standing_items(meeting, business)
    values = {
        "meeting": meeting,
        "timing": timing(meeting, standing),
        "standing": standing,
        "suggestion": make_practice(
            content=replace(make_practice().content, title=TITLE)
        ),
        "presenters": {"cl-a": Presenter(name=TITLE)},
        "is_open": True,
        "may_order": True,
    }
    return Agenda(**(values | changes))


def assert_safe(post):
    """Assert that a post is within Slack's limits and has no mentions or links."""
    payload = json.dumps(post.content())
    assert len(post.blocks) <= 50
    assert len(post.text) <= 40000
    for markup in ("<!channel", "<@U1>", "<https://evil", "@here "):
        assert markup not in payload


@pytest.mark.parametrize("offset", [0, 10, 50, 999])
def test_full_agenda_fits_on_each_page(offset):
    assert_safe(agendas.listing(make_agenda(), offset=offset))
    assert_safe(
        agendas.saved(make_agenda(may_order=False, own_item_ids=frozenset({59})))
    )


def test_full_agenda_fits_one_channel_post():
    post = agendas.posted(make_agenda())

    assert_safe(post)
    assert "20 more items have been proposed" in str(post.content())
    assert "40. " in str(post.content())


def test_proposals_notice_is_safe():
    assert_safe(agendas.proposals(make_agenda()))


def test_buttons_depend_on_permissions_and_state():
    def names(agenda):
        blocks = agendas.listing(agenda).content()["blocks"]
        found = []
        for _, element in elements(blocks):
            found += [*map(menus.as_button, element.get("options", ()))] or [element]
        return {button["action_id"] for button in found}

    agenda = make_agenda(3, suggestion=None)
    ordering = {agendas.UP, agendas.DOWN, agendas.EDIT}
    assert names(agenda) == {*ordering, agendas.PROPOSE}
    assert names(replace(agenda, may_order=False)) == {agendas.PROPOSE}
    assert names(replace(agenda, is_open=False)) == set()
    assert names(replace(agenda, is_running=True)) >= {agendas.FINISH}


def test_empty_agenda_invites_proposals():
    agenda = make_agenda(0, standing=(), suggestion=None)

    assert "Be the first to propose one" in str(agendas.listing(agenda).content())
    assert "You can propose one below" in str(agendas.posted(agenda).content())
    closed = str(agendas.listing(replace(agenda, is_open=False)).content())
    assert "No agenda items." in closed
    assert "propose" not in closed


def test_item_modal_quotes_overlong_text():
    text = "word " * 600
    options = AgendaItemOptions(meeting=make_meeting(title=TITLE), person="U1")
    view = agendas.new_item_modal(
        RecordModalState(nonce="n", channel="C1", record_id=1), options, text=text
    )

    payload = json.dumps(view.to_dict())
    assert payload.count("word ") >= 590


def test_only_reply_list_names_people():
    guests = tuple(
        PersonReply(
            user_id=f"U{n}",
            role="member",
            cluster=TITLE,
            answer=Rsvp.REPRESENTED,
            represented_by=HOSTILE,
        )
        for n in range(2, 27)
    )
    replies = RsvpView(
        meeting=make_meeting(title=TITLE),
        forecast=AttendanceForecast(coming=frozenset({"cl-a"}), needed=1),
        names={"cl-a": TITLE},
        guests=guests,
        is_open=True,
        may_see_people=True,
    )

    for offset in (0, 10, 20, 99):
        assert_safe(rsvps.reply_list(replies, offset=offset))
    assert_safe(rsvps.status(replies))
    assert "U2" not in str(rsvps.status(replies).content())


@pytest.mark.parametrize(
    ("forecast", "expected"),
    [
        (AttendanceForecast(), "No replies yet."),
        (
            AttendanceForecast(
                coming=frozenset("abc"), silent=frozenset("defgh"), needed=5
            ),
            (
                "*Attending: 3 of 8 clusters*. The vote on the agenda needs a "
                "quorum of 5: 2 more needed."
            ),
        ),
        (
            AttendanceForecast(coming=frozenset("a"), maybe=frozenset("b"), needed=1),
            (
                "*Attending: 1 of 2 clusters*, 1 maybe. The vote on the agenda needs a "
                "quorum of 1, and enough clusters are attending."
            ),
        ),
        (
            AttendanceForecast(declined=frozenset("ab"), needed=1),
            "too many clusters have declined",
        ),
    ],
)
def test_forecast_wording(forecast, expected):
    assert (
        expected
        in f"{rsvps.attendance_line(forecast)} {rsvps.quorum_forecast(forecast)}"
    )
    assert "quorum" not in rsvps.attendance_line(forecast)


def test_attendance_fits_with_many_hostile_names():
    names = {f"cl-{n}": TITLE for n in range(150)}
    marked = AttendanceRecord(
        attendance=Attendance(present=tuple(names), external_present=("x",)),
        guests=(HOSTILE,) * 20,
    )
    sheet = AttendanceSheet(
        meeting=make_meeting(title=TITLE),
        stored=marked,
        marked=marked,
        count=QuorumCount(present=frozenset(names), seats=150, needed=75),
        clusters=names,
        externals={"x": TITLE},
        may_mark=True,
    )

    assert_safe(attendance.card(sheet))
    state = RecordModalState(nonce="n", channel="C1", record_id=1)
    view = attendance.form(state, sheet, unsaved=marked)
    assert len(view.to_dict()["blocks"]) < 50


def test_proposals_on_empty_agenda_are_not_called_more():
    meeting = make_meeting(agenda=(make_item(1, state=AgendaState.PROPOSED),))

    post = agendas.posted(Agenda(meeting=meeting, timing=timing(meeting)))

    assert "1 item has been proposed" in post.text


def test_agenda_with_standing_items_is_not_called_empty():
    standing = agendas.listing(make_agenda(0))
    empty = agendas.listing(make_agenda(0, standing=()))

    assert "No agenda items" not in str(standing.content())
    assert "No agenda items" in str(empty.content())


def test_proposal_is_accepted_without_opening_a_menu():
    blocks = agendas.listing(make_agenda(41), offset=40).content()["blocks"]

    assert agendas.ACCEPT in [element["action_id"] for _, element in elements(blocks)]


@pytest.mark.parametrize("is_full", [True, False])
@pytest.mark.parametrize("view", [agendas.listing, agendas.posted])
def test_only_readers_of_the_actions_are_offered_the_rest(view, is_full):
    actions = tuple(ActionItem(number=n, title=f"Task {n}") for n in range(1, 7))
    business = OpenBusiness(actions=actions, today=NOW.date())
    standing = standing_items(make_meeting(), business)

    post = view(make_agenda(standing=standing, is_full=is_full))

    assert_safe(post)
    assert ("All open actions" in json.dumps(post.content())) is is_full
