"""Requests in plain words, from the message to the answer or the pre-filled form."""

from datetime import date, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.services.waiting.notifications import is_unwanted

from support.meetings.meeting_group import add_meeting, change
from support.slack.forms import messages_with

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


class Chat:
    """One person's direct messages with the bot."""

    def __init__(self, slack, user):
        self.slack = slack
        self.person = slack.person(user)

    def answers(self):
        bot = self.slack.workspace.bot.id
        return [
            (m.ts, m.text, m) for m in self.person.direct_messages() if m.user == bot
        ]

    def _after(self, step):
        before = {a[:2] for a in self.answers()}
        step()
        self.slack.wait_until(lambda: {a[:2] for a in self.answers()} - before)
        return next(a[2] for a in self.answers() if a[:2] not in before)

    def say(self, text):
        channel = self.slack.workspace.direct_channel(self.person.id).id
        return self._after(lambda: self.person.say(channel, text))

    def press(self, message, label):
        return self._after(lambda: self.person.press(message, label))

    def submit(self):
        """Submit the last form, and wait for its receipt."""
        self._after(self.person.submit)
        assert self.person.view is None

    def form(self, text):
        """Confirm a request, and return the initial values of the form that opens."""
        self.person.press(self.say(text), "Yes")
        self.slack.wait_until(lambda: self.person.view is not None)
        return {
            block["block_id"]: value.get("value") if isinstance(value, dict) else value
            for block in self.person.view["blocks"]
            for name, value in block.get("element", {}).items()
            if name.startswith("initial_")
        }


@pytest.fixture
def chair(slack, sig):
    yield Chat(slack, "UCHAIR")
    assert slack.complaints == []


@pytest.fixture
def member(slack, sig):
    yield Chat(slack, "UMEMBER")
    assert slack.complaints == []


def format_day(day):
    return f"{day.day} {day:%B %Y}"


def test_reminder_is_confirmed_and_sent(chair, meeting):
    question = chair.say("Can you remind everybody that the meeting is tomorrow?")

    assert "Send a reminder about M-1" in question.text
    assert "I'll remind" in chair.press(question, "Yes").text


@pytest.mark.slow
def test_notification_complaint_offers_turn_off_and_pause(member):
    offer = member.say("Too many notifications. Stop.")
    turned_off = member.press(offer, "Turn off all reminders")
    assert "are turned off" in turned_off.text

    resumed = member.press(turned_off, "Resume reminders")

    assert "up to and including" in member.press(resumed, "Pause for 4 weeks").text


def test_pause_suppresses_reminders_through_last_day(convenor, member, sig):
    now = convenor.deps.clock().replace(hour=12)
    last = now + timedelta(days=40)

    question = member.say(f"I am on holiday until {last:%-d %B}, please no messages")
    assert question.text == f"Pause your reminders from today until {format_day(last)}?"
    assert format_day(last) in member.press(question, "Yes").text

    def is_suppressed(due_at, user="UMEMBER", kind=MessageKind.ACTION_REMINDER):
        message = OutboxMessage(
            key="k",
            kind=kind,
            sig_id=sig.id,
            object_id=1,
            recipient=user,
            due_at=due_at,
        )
        return is_unwanted(convenor.deps.db, message)

    assert is_suppressed(last)
    assert is_suppressed(now, kind=MessageKind.CALL_ASKED)
    assert not is_suppressed(last + timedelta(days=1))
    assert not is_suppressed(now, user="UOTHER")
    assert not is_suppressed(now, kind=MessageKind.PRACTICE_ACCEPTED)


@pytest.mark.parametrize(
    ("text", "problem"),
    [("whenever", "couldn't read that date"), ("until 1 May 2040", "within the next")],
)
def test_pause_rejects_invalid_day(slack, member, text, problem):
    member.person.command("/sig", f"pause {text}", channel=CHANNEL)

    slack.wait_until(lambda: messages_with(member.person, CHANNEL, problem))


def test_agenda_request_keeps_topic_and_duration(member, meeting):
    form = member.form("I want to present our project in next meeting, 10 minutes")

    assert (form["title"], form["minutes"]) == ("our project", "10")


@pytest.mark.slow
def test_survey_request_keeps_question_and_deadline(convenor, chair):
    form = chair.form("ask everyone to send their logo until end of next month")

    assert "send their logo" in form.values()
    now = convenor.deps.clock().astimezone(ZoneInfo("Europe/Brussels"))
    month = now.replace(day=1) + timedelta(days=63)
    assert form["until"] == f"{month.replace(day=1) - timedelta(days=1):%Y-%m-%d}"


def test_reschedule_request_shifts_by_one_week(chair, meeting):
    form = chair.form("move our next call one week later please")

    later = meeting.starts_local + timedelta(weeks=1)
    assert (form["day"], form["time"]) == (f"{later:%Y-%m-%d}", f"{later:%H:%M}")


def test_schedule_request_keeps_topic_date_time_and_duration(convenor, chair):
    day = convenor.deps.clock() + timedelta(days=30)

    form = chair.form(
        f"organise a call on vouchers on {day:%-d %B} at 10:00, 45 minutes"
    )

    assert (form["title"], form["time"]) == ("vouchers", "10:00")
    assert form["day"] == f"{day:%Y-%m-%d}"
    assert "45" in str(chair.person.view)


def test_poll_request_suggests_days_in_named_month(convenor, chair):
    month = convenor.deps.clock() + timedelta(days=100)

    chair.form(f"find a date in {month:%B} that suits everyone")

    assert f"{month:%Y-%m}-0" in str(chair.person.view)


def test_cancel_request_selects_meeting_and_keeps_reason(convenor, chair, meeting):
    later = add_meeting(convenor.deps.db, 1, now=convenor.deps.clock(), days=75)

    form = chair.form(f"cancel the {later.starts_local:%B} meeting, the speaker is ill")

    assert chair.person.view["title"]["text"] == "Cancel M-2"
    assert form["reason"] == "the speaker is ill"


def test_cancel_request_never_offers_other_meeting(chair, meeting):
    month = meeting.starts_local + timedelta(days=100)

    answer = chair.say(f"cancel the {month:%B} meeting")

    assert answer.text.endswith(f"for “{month:%B}”. Show upcoming meetings?")


def test_rsvp_request_is_saved_after_one_click(member, meeting):
    question = member.say("non ci sarò alla riunione")

    assert "not attending M-1" in question.text
    assert "not attending" in member.press(question, "Yes").text


def test_decision_is_found_by_topic(slack, chair, meeting):
    chair.form("we agreed that the paper appears under an open licence")
    chair.submit()
    slack.wait_until(lambda: messages_with(chair.person, CHANNEL, "D-1"))

    assert "D-1" in chair.say("what did we decide about the licence?").text
    assert "D-1" not in chair.say("what did we decide about the logo?").text
    assert "D-1" in chair.say("what did I miss?").text


def test_unclear_request_offers_search_instead_of_hits(slack, chair, meeting):
    chair.form("we agreed that the paper appears under an open licence")
    chair.submit()
    slack.wait_until(lambda: messages_with(chair.person, CHANNEL, "D-1"))

    question = chair.say("licence")

    assert "D-1" not in str(question.blocks)
    assert "D-1" in chair.press(question, "Search for “licence”").text


def test_what_is_waiting_is_more_than_actions(member, meeting):
    assert "M-1" in member.say("what is waiting for me?").text


def test_question_with_background_is_not_pasted_text(member):
    answer = member.say(
        "Hi, hope you are fine. I prepare a report for my board. Did we adopt anything "
        "on regional calls? Thanks"
    )

    assert "“regional calls”" in str(answer.blocks)


def test_leaving_mentions_successor(chair, member):
    text = "I change job next month, please remove me from group"

    assert "successor" in member.say(text).text
    assert "hand over" in chair.say(text).text


def test_join_link_request(convenor, chair, sig, meeting):
    missing = chair.say("where is the link for the meeting?")
    assert "no join link yet" in missing.text
    change(convenor.deps.db, sig.id, meeting, join_url="https://meet.example.org/a")

    assert "https://meet.example.org/a" in chair.say("link do spotkania").text


@pytest.mark.slow
def test_join_link_request_without_meeting_offers_next_step(slack, chair, member):
    reply = member.say("where is the link for the meeting?")
    assert "The chair can schedule one." in reply.text
    assert "meetings" in member.press(reply, "Past meetings").text

    chair.person.press(chair.say("/meeting join"), "Schedule a meeting")

    slack.wait_until(lambda: chair.person.view)
    assert chair.person.view["callback_id"] == "meeting_schedule"


@pytest.mark.slow
def test_who_has_not_answered_covers_everything_open(slack, chair, meeting):
    assert "The invitation to *M-1" in chair.say("who has not answered yet").text
    chair.form("ask all clusters how many members they have")
    assert chair.person.submit().errors == {}
    chair.submit()
    slack.wait_until(lambda: messages_with(chair.person, CHANNEL, "how many members"))

    assert "The survey “how many members" in chair.say("who has not answered yet").text
    assert "they have” closes" in chair.say("what is the deadline?").text


@pytest.mark.essential
@pytest.mark.parametrize(
    ("text", "answer", "button", "next_answer"),
    [
        ("what is this bot", "I'm Convenor", "My actions", "action"),
        ("what did I miss?", "No meetings, decisions or new", "More", "I look after"),
        ("what is the deadline?", "no deadlines", "Next meeting", "meeting"),
        ("who has not answered yet", "No survey, poll", "Show the surveys", "survey"),
        (
            "who has not contributed?",
            "No practice shared",
            "All contributions",
            "coverage",
        ),
        ("who works on drones?", "no cluster", "Search everything", "No results"),
        ("book me a hotel in Riga", "can't help", "Something else", "I look after"),
        ("millal on järgmine koosolek?", "in English", "Next meeting", "meeting"),
    ],
)
def test_empty_group_has_no_dead_ends(chair, text, answer, button, next_answer):
    message = chair.say(text)

    assert answer in message.text
    assert next_answer in chair.press(message, button).text


def test_query_that_opens_form_for_chair_asks_first(convenor, chair, sig):
    add_meeting(convenor.deps.db, sig.id, now=convenor.deps.clock(), days=-3)

    chair.form("who was present last time?")

    assert "M-1" in str(chair.person.view)


def test_series_starts_on_first_matching_date(chair):
    form = chair.form("schedule a meeting every second Tuesday of the month at 14h")

    first = date.fromisoformat(form["day"])
    assert (first.weekday(), (first.day - 1) // 7) == (1, 1)
    assert (form["time"], form["repeats"]) == ("14:00", "weekday")


def test_series_keeps_its_summer_break(chair):
    chair.form("we meet every second Tuesday at 10:00, except in July and August")

    assert "except in July, August" in str(chair.person.view)


def test_thanks_gets_courtesy_reply(member):
    assert member.say("thanks!").text == "You're welcome!"


def test_reminding_everyone_posts_in_channel(slack, chair, member, meeting):
    question = chair.say("remind everybody about the meeting")
    assert "to everyone" in question.text

    assert "everyone in the channel" in chair.press(question, "Yes").text
    slack.wait_until(
        lambda: messages_with(member.person, CHANNEL, "Is your cluster attending")
    )


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("add cybersecurity as new theme", "cybersecurity"),
        ("add EIT Health to our networks", "EIT Health"),
        ("new cluster: MedSilesia", "MedSilesia"),
        ('rename the paper to "Care for All"', "Care for All"),
    ],
)
def test_new_name_is_prefilled_in_form(chair, text, name):
    assert name in chair.form(text).values()


@pytest.mark.parametrize(
    "text", ["remind me to call the printer", "I will call the printer by Friday"]
)
def test_action_request_for_oneself(member, text):
    preview = member.say(text)

    assert "Nothing has been saved yet" in str(preview.blocks)
    assert "<@UMEMBER>" in str(preview.blocks)
    assert "call the printer" in preview.text.lower()


@pytest.mark.parametrize(
    "text",
    ["task for all: check your profile", "every cluster must send a logo by Friday"],
)
def test_action_request_for_all_clusters(chair, meeting, text):
    preview = chair.say(text)

    assert "*Owner:* every cluster" in str(preview.blocks)


def test_new_place_of_a_meeting_reaches_its_form(chair, meeting):
    chair.form("The next meeting will be in Ghent, at our office")

    assert "In person, Ghent, at our office" in str(chair.person.view)


def test_schedule_request_accepts_time_with_zone(convenor, chair):
    day = convenor.deps.clock() + timedelta(days=30)

    form = chair.form(f"organise a meeting on {day:%-d %B} at 10:00 CET, 90 minutes")

    assert (form["day"], form["time"]) == (f"{day:%Y-%m-%d}", "10:00")


def test_poll_has_the_times_that_were_proposed(chair):
    form = chair.form("propose 3 slots : 26/01 10h, 27/01 14h or 28/01 16h")

    assert [form[f"time_{n}"] for n in (1, 2, 3)] == ["10:00", "14:00", "16:00"]


def answer_with(chat, words):
    def found():
        return [message for _, text, message in chat.answers() if words in text]

    chat.slack.wait_until(found)
    return found()[-1]


@pytest.mark.parametrize(
    "reason", ["", " because I am travelling to a trade fair in Madrid that week"]
)
def test_two_requests_in_one_message_are_both_confirmed(chair, meeting, reason):
    chair.press(chair.say("Add an action for me to book the venue"), "Save")

    chair.say(f"The venue is booked. I can't come to the next meeting{reason}.")

    reply = answer_with(chair, "not attending")
    assert "done" in chair.press(answer_with(chair, "as done?"), "Yes").text
    assert "M-1" in chair.press(reply, "Yes").text


def test_refused_request_does_not_stop_the_next(member, meeting):
    member.say("Cancel the next meeting. What are my actions?")

    assert "chair" in answer_with(member, "Only").text
    assert answer_with(member, "no open action")


def test_each_new_action_in_a_message_can_be_saved(chair):
    chair.say("Add an action for me to book the venue. Add a task for me to call Ada.")

    second = answer_with(chair, "all Ada")
    assert "A-1" in chair.press(answer_with(chair, "ook the venue"), "Save").text
    assert "A-2" in chair.press(second, "Save").text


def test_long_message_that_is_marked_as_a_request_is_answered_in_full(chair, meeting):
    chair.press(chair.say("Add an action for me to book the venue"), "Save")
    question = chair.say(
        "After three weeks of phone calls the venue is finally booked. Add the budget "
        "to the agenda, with the figures of last year."
    )

    chair.press(question, "A request")

    assert answer_with(chair, "as done?")
    assert answer_with(chair, "I'm not sure")
