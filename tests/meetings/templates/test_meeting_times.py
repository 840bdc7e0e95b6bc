"""A time is shown once, in the reader's zone, unless the date differs elsewhere."""

from dataclasses import replace
from datetime import date, datetime, time

import pytest

from bot.domain.group.models import Sig
from bot.domain.meetings import MeetingStatus
from bot.domain.meetings.recurrence import Cadence, Series
from bot.domain.meetings.views import MeetingFilter, MeetingList, MeetingView
from bot.domain.scheduling.views import MeetingChange, ScheduledMeetings
from bot.playground import validation as playground_validation
from templates.meetings import cards, formatting
from templates.scheduling import messages as meeting_messages
from templates.scheduling import modals as scheduling_modals
from templates.scheduling.modals import MeetingModalState

from support.meetings.factories_meetings import make_meeting

# Europe is already on summer time, but not every other zone is.
WALL = datetime(2026, 3, 30, 10)  # noqa: DTZ001 - wall time
LOCAL_TIME = "10:00 Brussels time"
STATE = MeetingModalState(sig_id=1, nonce="n")
MEETING = replace(make_meeting(WALL), status=MeetingStatus.SCHEDULED)
CHANGED = MeetingChange(meeting=MEETING, is_stale=True)
PRIVATE = {
    "card": lambda reader: cards.card(MeetingView(meeting=MEETING), reader=reader),
    "list": lambda reader: cards.listing(
        MeetingList(filter=MeetingFilter.COMING, meetings=(MEETING,)), reader=reader
    ),
    "saved": lambda reader: meeting_messages.saved(
        MeetingChange(meeting=MEETING), reader=reader
    ),
    "scheduled": lambda reader: meeting_messages.scheduled(
        ScheduledMeetings(meetings=(MEETING,), sig=Sig(name="Group")), reader=reader
    ),
    "ended": lambda reader: meeting_messages.ended(
        MeetingChange(meeting=MEETING, cancelled=(MEETING,)), reader=reader
    ),
}
FORMS = {
    "change": scheduling_modals.edit_modal,
    "cancel": scheduling_modals.cancel_modal,
}


@pytest.mark.parametrize("name", sorted(PRIVATE))
@pytest.mark.parametrize(
    ("reader", "times"),
    [
        ("Europe/Brussels", 0),
        ("Europe/Tallinn", 0),
        ("Pacific/Honolulu", 1),  # it is still yesterday there
        ("Nowhere/Else", 1),
        (None, 0),
    ],
)
def test_private_reply_shows_time_once_if_date_is_same(name, reader, times):
    post = PRIVATE[name](reader)

    playground_validation.check_message(post.arguments())
    assert post.text.count("<!date^") == 1 or name == "list"
    assert str(post.content()["blocks"]).count("<!date^") == 1
    assert str(post.content()["blocks"]).count(LOCAL_TIME) == times


@pytest.mark.parametrize("name", sorted(FORMS))
def test_modal_shows_time_once_if_date_is_same(name):
    same_day = str(FORMS[name](STATE, CHANGED, reader="Europe/Brussels").to_dict())
    other_day = str(FORMS[name](STATE, CHANGED, reader="Pacific/Honolulu").to_dict())

    assert "<!date^" in same_day
    assert LOCAL_TIME not in same_day
    assert LOCAL_TIME in other_day


@pytest.mark.parametrize(
    "render",
    [meeting_messages.announced, meeting_messages.moved, meeting_messages.cancelled],
)
def test_channel_post_shows_time_once(render):
    text = render(MeetingView(meeting=MEETING)).text

    assert text.count("<!date^") == 1
    assert LOCAL_TIME not in text


def test_superseded_post_does_not_imply_new_time():
    text = meeting_messages.superseded(MEETING).text

    assert "has been updated (see below).\n<!date^" in text


def test_skipped_months_are_listed_as_in_a_sentence():
    series = Series(
        title="Meeting",
        cadence=Cadence.DAY_OF_MONTH,
        month_day=14,
        starts_on=date(2026, 9, 14),
        local_time=time(14),
        zone="Europe/Brussels",
        duration_minutes=60,
        mode="online",
        skip_months=(7, 8, 12),
    )

    assert formatting.recurrence(series).endswith("in July, August and December")
