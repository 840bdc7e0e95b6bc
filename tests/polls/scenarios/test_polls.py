"""`/meeting poll`: from a question in the channel to a meeting."""

from datetime import datetime, timedelta

import pytest

from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import Membership
from storage.group import clusters, members, sigs
from storage.meetings import records as meetings
from storage.tables import SigRow

from support.clocks import Clock
from support.factories import NOW
from support.groups import TEAM
from support.meetings.factories_meetings import make_meeting
from support.slack.forms import expand_form, fill, messages_with

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
LINK = "https://meet.example.org/sig"
DEADLINE = datetime.fromisoformat("2026-11-30T16:00:00+00:00")
FORM = {
    "title": "Kick-off <!channel>",
    "deadline_day": "2026-11-30",
    "deadline_time": "17:00",
    "day_1": "2026-12-07",
    "time_1": "10:00",
    "day_2": "2026-12-08",
    "time_2": "14:00",
}


@pytest.fixture
def clock():
    return Clock(NOW)


@pytest.fixture
def initial_members(initial_members):
    return (*initial_members, "UGUEST")


@pytest.fixture
def convenor(start):
    """A bot with a group of two clusters."""
    bot = start()
    seed_group(bot)
    return bot


def seed_group(bot):
    with bot.deps.db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        row = session.get(SigRow, sig.id)
        row.quiet_until = row.quiet_from
        for user, key in (("UMEMBER", "ee"), ("UOTHER", "pt")):
            cluster = Cluster(key=key, name=f"Cluster {key}", country=key.upper())
            added = clusters.add_cluster(session, sig.id, cluster)
            seat(session, sig, user, Role.MEMBER, added.id)
        seat(session, sig, "UGUEST", Role.OBSERVER)


def seat(session, sig, user, role, cluster_id=None):
    person = members.find_person(session, TEAM, user)
    members.set_membership(
        session,
        Membership(
            sig_id=sig.id, person_id=person.id, role=role, cluster_id=cluster_id
        ),
    )


@pytest.fixture
def chair(slack, convenor):
    return slack.person("UCHAIR")


@pytest.fixture
def member(slack, convenor):
    return slack.person("UMEMBER")


@pytest.fixture
def people(slack, convenor):
    """The chair and one member from each of two clusters."""
    return [slack.person(user) for user in ("UCHAIR", "UMEMBER", "UOTHER")]


def command(slack, person, text, words):
    """Run a command and return the newest private reply containing ``words``."""
    before = len(messages_with(person, CHANNEL, words))
    assert person.command("/meeting", text, channel=CHANNEL).ok
    slack.wait_until(lambda: len(messages_with(person, CHANNEL, words)) > before)
    return messages_with(person, CHANNEL, words)[-1]


def open_form(slack, person):
    """Open the expanded form, without the suggested times."""
    assert person.command("/meeting", "poll", channel=CHANNEL).ok
    slack.wait_until(lambda: person.view is not None)
    person.fill({"times": []})
    expand_form(slack, person)


def posted(person):
    """Return the poll's current channel post."""
    posts = [m for m in messages_with(person, CHANNEL, "Poll 1: ") if not m.ephemeral]
    return posts[0] if posts else None


def create_poll(slack, chair, **changes):
    open_form(slack, chair)
    fill(slack, chair, FORM | changes)
    assert chair.submit().errors == {}
    slack.wait_until(lambda: posted(chair))
    return posted(chair)


def vote(slack, person, *choices):
    """Vote through the button in the channel."""
    person.press(posted(person), "Vote")
    slack.wait_until(lambda: person.view is not None)
    tick_times(person, *choices)
    response = person.submit()
    assert response.errors == {}
    return response


def tick_times(person, *choices):
    """Give one answer for each time on the open ballot."""
    boxes = next(b for b in person.view["blocks"] if b["block_id"] == "yes")
    pairs = list(zip(boxes["element"]["options"], choices, strict=False))
    for name, word in (("yes", "Yes"), ("if_need_be", "If need be")):
        person.fill({name: [box["value"] for box, choice in pairs if choice == word]})


def edit_poll(slack, chair, label):
    before = len(messages_with(chair, CHANNEL, "like to change"))
    chair.press(command(slack, chair, "poll 1", "When can your"), "Edit poll")
    new = slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "like to change")[before:]
    )
    chair.press(new[0], label)


def wait_for_post(slack, person, words):
    slack.wait_until(lambda: words in str(posted(person).blocks))


def dms(person, words):
    return [m for m in person.direct_messages() if words in m.text]


def all_meetings(convenor):
    with convenor.deps.db.read() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        return meetings.all_meetings(session, sig.id)


@pytest.mark.essential
def test_poll_leads_to_scheduled_meeting(slack, convenor, clock, people):
    chair, member, other = people
    question = create_poll(slack, chair)
    assert "<!channel>" not in question.text
    assert "30 November 2026, 17:00 Brussels time" in str(question.blocks)
    assert "0 of 2 clusters voted" in str(question.blocks)

    vote(slack, member, "No", "Yes")
    wait_for_post(slack, other, "1 of 2 clusters voted")
    clock.moment = DEADLINE - timedelta(days=1)
    convenor.tick()
    slack.wait_until(lambda: dms(other, "hasn't voted"))
    assert dms(member, "hasn't voted") == []
    other.press(dms(other, "hasn't voted")[0], "Vote")
    slack.wait_until(lambda: other.view is not None)
    tick_times(other, "No", "If need be")
    assert other.submit().errors == {}
    wait_for_post(slack, member, "2 of 2 clusters voted")
    assert "2 of 2 clusters can attend (1 if need be)" in str(posted(member).blocks)
    member.press(posted(member), "View answers")
    slack.wait_until(lambda: r"ee*\nYes: Tue 8 Dec" in str(member.view))
    member.close_view()
    assert "UMEMBER" not in str(posted(member).blocks)

    clock.moment = DEADLINE
    convenor.tick()
    slack.wait_until(lambda: dms(chair, "has closed"))
    wait_for_post(slack, member, "The chair will now select a time")
    assert "Vote" not in str(posted(member).blocks)
    result = dms(chair, "has closed")[0]
    winner = result.blocks[1]
    assert "2 of 2 clusters can attend" in winner["text"]["text"]
    assert "8 December 2026, 13:00 UTC" in winner["text"]["text"]
    assert dms(member, "has closed") == []

    chair.open_home()
    slack.wait_until(lambda: "Select a time" in str(chair.home))

    chair.press(result, "Schedule Tue 8 Dec")
    slack.wait_until(lambda: dms(chair, "scheduled as *M-1*"))
    wait_for_post(slack, member, "scheduled as *M-1*")
    assert "8 December 2026, 13:00 UTC" in posted(member).text.splitlines()[0]
    assert "7 December" not in str(posted(member).blocks)
    (meeting,) = all_meetings(convenor)
    assert meeting.starts_at.isoformat() == "2026-12-08T13:00:00+00:00"
    assert slack.complaints == []


@pytest.mark.slow
def test_double_click_schedules_one_meeting(slack, convenor, chair, member):
    create_poll(slack, chair)
    vote(slack, member, "Yes", "No")
    result = close_poll(slack, chair)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "is now closed"))
    assert messages_with(chair, CHANNEL, "Select a time and") == []

    chair.press(result, "poll_decide")
    slack.redeliver_last()
    slack.wait_until(lambda: dms(chair, "scheduled as *M-1*"))
    slack.wait_until(lambda: "was scheduled" in posted(member).text)

    assert len(all_meetings(convenor)) == 1


def test_invalid_input_shows_field_errors(slack, chair):
    open_form(slack, chair)
    invalid = {
        "join_url": "http://example.org",
        "day_1": "2026-11-01",
        "day_2": "2027-03-28",
        "time_2": "02:30",
    }
    fill(slack, chair, FORM | invalid)

    errors = chair.submit().errors

    assert errors.keys() == {"join_url", "day_1", "time_2"}
    assert chair.view is not None
    assert posted(chair) is None
    fill(slack, chair, {"join_url": "https://example.org/room"} | FORM)
    assert chair.submit().errors == {}
    slack.wait_until(lambda: posted(chair))


def test_suggest_button_keeps_entered_values(slack, chair):
    open_form(slack, chair)
    fill(slack, chair, {"title": "Kick-off", "day_2": "2026-12-08", "time_2": "08:15"})

    chair.press(chair.view, "Suggest times")
    slack.wait_until(
        lambda: "8 December, 08:15: early for" in str(chair.view["blocks"])
    )

    state = chair.view["state"]["values"]
    days = [state[f"day_{n}"]["value_2"]["selected_date"] for n in range(1, 5)]
    assert all(days)
    assert days[1] == "2026-12-08"
    assert state["title"]["value"]["value"] == "Kick-off"
    assert chair.submit().errors == {}
    slack.wait_until(lambda: posted(chair))
    assert len(posted(chair).blocks[1]["rows"]) == 5


def test_late_vote_is_rejected_in_modal(slack, convenor, clock, chair, member):
    create_poll(slack, chair)
    member.press(posted(member), "Vote")
    slack.wait_until(lambda: member.view is not None)
    tick_times(member, "Yes")

    clock.moment = DEADLINE
    errors = member.submit().errors

    assert "Poll 1 has closed" in errors["yes"]
    assert "0 of 2" in str(command(slack, member, "poll 1", "Poll 1: ").blocks)


@pytest.mark.parametrize(
    ("user", "message"),
    [
        ("USTRANGER", "Guests need an invitation"),
        ("UGUEST", "cluster representatives"),
    ],
)
def test_non_voter_gets_private_refusal(slack, chair, member, user, message):
    question = create_poll(slack, chair)
    intruder = slack.person(user)

    intruder.press(question, "Vote")
    slack.wait_until(lambda: messages_with(intruder, CHANNEL, message))

    assert intruder.view is None
    assert messages_with(member, CHANNEL, message) == []


@pytest.mark.slow
def test_zone_change_notifies_voters(slack, convenor, chair, member):
    create_poll(slack, chair)
    vote(slack, member, "Yes", "No")
    wait_for_post(slack, member, "1 of 2")
    edit_poll(slack, chair, "Change time zone")
    slack.wait_until(lambda: chair.view is not None)

    fill(slack, chair, {"zone": "Europe/Lisbon"})
    assert chair.submit().errors == {}

    wait_for_post(slack, member, "8 December 2026, 14:00 UTC")
    slack.wait_until(lambda: dms(member, "has been corrected"))
    assert "I've kept your answers" in dms(member, "has been corrected")[0].text
    assert "1 of 2 clusters can attend" in str(posted(member).blocks)


@pytest.mark.slow
def test_vote_during_zone_change_must_be_confirmed(slack, chair, member):
    create_poll(slack, chair)
    member.press(posted(member), "Vote")
    slack.wait_until(lambda: member.view is not None)
    tick_times(member, "Yes")
    edit_poll(slack, chair, "Change time zone")
    slack.wait_until(lambda: chair.view is not None)
    fill(slack, chair, {"zone": "Europe/Lisbon"})
    chair.submit()

    member.submit()

    assert "was changed while you were voting" in str(member.view["blocks"][0])
    assert member.submit().errors == {}
    wait_for_post(slack, chair, "1 of 2 clusters can attend")


@pytest.mark.slow
def test_chair_extends_and_cancels_poll(slack, convenor, chair, member):
    create_poll(slack, chair)
    edit_poll(slack, chair, "Change deadline")
    slack.wait_until(lambda: chair.view is not None)
    fill(slack, chair, {"deadline_day": "2026-12-09"})
    assert "before the first proposed time" in chair.submit().errors["deadline_day"]
    fill(slack, chair, {"deadline_day": "2026-12-02"})
    assert chair.submit().errors == {}
    wait_for_post(slack, member, "2 December 2026, 17:00 Brussels time")

    edit_poll(slack, chair, "Cancel poll")
    wait_for_post(slack, member, "This poll has been cancelled")

    assert "Vote" not in str(posted(member).blocks)
    listing = command(slack, member, "poll list", "1 poll")
    assert "Cancelled" in listing.text


def test_member_cannot_create_poll(slack, member):
    assert member.command("/meeting", "poll new", channel=CHANNEL).ok
    slack.wait_until(lambda: messages_with(member, CHANNEL, "the chair or secretariat"))

    assert member.view is None


@pytest.mark.slow
def test_poll_closes_once_after_downtime(slack, convenor, clock, chair, member):
    create_poll(slack, chair)
    vote(slack, member, "Yes", "Yes")
    wait_for_post(slack, member, "1 of 2")
    clock.moment = DEADLINE + timedelta(days=3)

    for _ in range(2):
        convenor.tick()
    slack.wait_until(lambda: dms(chair, "has closed"))

    assert len(dms(chair, "has closed")) == 1
    assert dms(slack.person("UOTHER"), "hasn't voted") == []


@pytest.fixture
def meeting(convenor):
    """A meeting with a join link, in another time zone than the poll."""
    start = datetime.fromisoformat("2026-12-03T10:00")
    planned = make_meeting(start, zone="Europe/Lisbon", join_url=LINK)
    with convenor.deps.db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        return meetings.add(session, sig.id, planned)


def close_poll(slack, chair):
    chair.press(command(slack, chair, "poll 1", "Poll 1: "), "Close now")
    return slack.wait_until(lambda: dms(chair, "has closed"))[0]


@pytest.mark.slow
def test_poll_from_meeting_card_moves_it(slack, convenor, chair, member, meeting):
    chair.press(command(slack, chair, "show M-1", "M-1"), "Poll for a new date")
    slack.wait_until(lambda: chair.view is not None)
    assert chair.submit().errors == {}
    slack.wait_until(lambda: posted(chair))
    assert "a new date for *M-1*" in posted(chair).text
    vote(slack, member, "Yes")
    result = close_poll(slack, chair)

    chair.press(result, "poll_decide")

    slack.wait_until(lambda: dms(chair, "scheduled as *M-1*"))
    (moved,) = all_meetings(convenor)
    assert moved.starts_at != meeting.starts_at
    assert (moved.join_url, moved.zone) == (LINK, "Europe/Lisbon")
    assert moved.moved_from == meeting.starts_local.date()
    assert slack.complaints == []


@pytest.mark.slow
def test_closed_poll_can_still_move_a_meeting(slack, convenor, chair, member, meeting):
    create_poll(slack, chair)
    vote(slack, member, "Yes")
    chair.choose(close_poll(slack, chair), "poll_set_meeting", "1:1:M-1")
    result = slack.wait_until(lambda: dms(chair, "I'll move M-1"))[0]

    chair.choose(result, "poll_decide_other", "1:1:2")

    slack.wait_until(lambda: dms(chair, "scheduled as *M-1*"))
    (moved,) = all_meetings(convenor)
    assert moved.starts_local.isoformat() == "2026-12-08T13:00:00"
    assert moved.join_url == LINK


def test_rejected_table_is_sent_as_plain_lines(slack, chair, member):
    slack.faults.refuse("invalid_blocks", method="chat.postMessage", channel=CHANNEL)
    slack.faults.refuse("invalid_blocks", method="chat.update")

    assert str(create_poll(slack, chair).blocks).count("<!date^") == 2
    vote(slack, member, "Yes")

    wait_for_post(slack, member, "1 no")
    posts = messages_with(member, CHANNEL, "When can your cluster attend?")
    assert len(posts) == 1


def test_empty_ballot_must_be_confirmed(slack, chair, member):
    create_poll(slack, chair)

    vote(slack, member)

    assert "You haven't selected a time" in str(member.view["blocks"][0])
    assert "0 of 2" in str(command(slack, chair, "poll 1", "When can your").blocks)
    assert member.submit().errors == {}
    wait_for_post(slack, member, "1 of 2 clusters voted")


def vote_without_cluster(slack, chair, choice):
    chair.press(create_poll(slack, chair), "Vote")
    slack.wait_until(lambda: chair.view is not None)
    chair.fill({"cluster": choice})
    assert chair.submit().errors == {}


def test_voter_without_cluster_chooses_one_and_gets_the_ballot(slack, chair):
    vote_without_cluster(slack, chair, "1")

    tick_times(chair, "Yes", "No")
    assert chair.submit().errors == {}
    wait_for_post(slack, chair, "1 of 2")


def test_voter_who_chooses_no_cluster_is_not_asked_again(slack, chair):
    vote_without_cluster(slack, chair, "none")

    slack.wait_until(lambda: messages_with(chair, CHANNEL, "one vote per cluster"))
    assert chair.view is None
