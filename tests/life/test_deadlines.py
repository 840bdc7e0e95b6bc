"""Owners, the chair and guests hear of deadlines and meetings in time."""

from datetime import date

import pytest

from life.people import Person, SlackPerson
from life.rules import everyday, membership, practices
from support.databases import stored

pytestmark = pytest.mark.extended

LINK = "https://meet.example.org/sig"


@pytest.fixture
def group(new_group):
    """A group on Tuesday, 24 November, which meets on Tuesday, 15 December."""
    with new_group() as group:
        membership.found_group(group)
        everyday.pass_days(group, 3)
        group.chair.type("/meeting schedule")
        group.chair.submit(
            day="2026-12-15", time="10:00", repeats="once", join_url=LINK
        )
        yield group


@pytest.fixture
def guest(group):
    guest = Person(group)
    group.chair.type("/meeting guests").press("Invite by email")
    group.chair.submit(name=guest.name, email=guest.address)
    return guest


def assign(owner, task):
    owner.group.chair.type(f"/action {owner.name} to {task}").press("Save.*")


def go_to(group, day):
    group.perform(None, "plans its reminders", group.bot.convenor.tick)
    everyday.pass_days(group, (date(2026, 12, day) - group.clock().date()).days)


def received(person, words):
    return [
        output.text
        for output in person.group.history
        if output.reader is person
        and output.kind in {"message", "email"}
        and words in output.text
    ]


def home(person):
    person.close()
    person.do("opens Home", person.client.open_home)
    return person.client.home


def test_all_owners_are_reminded_and_see_who_closed_it(group):
    first, second = group.people[2:4]
    line = f"/action {first.name} and {second.name} to write the chapter by 2 December"
    group.chair.type(line).press("Save.*")

    go_to(group, 2)
    second.type("/action done A-1")

    assert received(second, "A reminder about your action")
    assert f"closed by <@{second.account}>" in received(first, "as done")[0]


def test_list_before_a_meeting_has_what_is_overdue_or_due_by_then(group):
    owner = group.people[2]
    for task in ("call Oslo by 2", "book a room by 15", "print badges by 16"):
        assign(owner, f"{task} December")

    go_to(group, 8)
    assert not received(owner, "before the meeting")
    go_to(group, 9)
    go_to(group, 10)

    (text,) = received(owner, "before the meeting on 15 December")
    assert ("Oslo" in text, "room" in text, "badges" in text) == (True, True, False)


def test_chair_sees_overdue_actions_and_reminds_once_a_day(group):
    chair, owner, paused = group.chair, *group.people[2:4]
    for person in (owner, paused, group.email_member):
        assign(person, "send the logo by 2 December")
    stored.update(group.bot.db, "person", {"is_reminded": False}, id=paused.id)
    go_to(group, 3)
    assert "3 actions are overdue" in str(home(chair))

    chair.press("View by owner", chair.buttons_in([chair.client.home])).press("Remind")
    assert "turned off their reminders" in str(chair.client.view)
    assert not received(owner, "asked me to remind you")
    chair.press("Send 2 reminders")
    chair.type("/action remind A-1").press("Send.*")

    assert len(received(owner, "asked me to remind you")) == 1
    assert received(group.email_member, f"{chair.name} asked me to remind you")
    assert not received(paused, "asked me to remind you")
    go_to(group, 4)
    assert "on 3 December" in chair.type(f"/action remind {owner.name}").last.reply
    assert (
        "on 3 December" in chair.say(f"remind {owner.name} about the logo").last.reply
    )


def test_member_cannot_remind_others(group):
    assign(group.people[3], "send the logo")

    member = group.people[2].type("/action remind A-1")

    assert "haven't sent an extra reminder" in member.last.reply


def test_owners_words_are_matched_to_their_actions(group):
    owner = group.people[2]
    assign(owner, "design a new logo for the website by 2 December")
    assign(owner, "prepare the Interreg application")
    assign(group.people[3], "translate the website flyer")
    go_to(group, 8)
    answers = {
        "Need more time for the logo, until 10 February ok?": "to 10 February",
        "Interreg application submitted!": "Mark A-2",
        "designed the logo yesterday": "Mark A-1",
        "I will do the logo by 11 December": "to 11 December",
        "need one more week for the logo": "to 15 December",
        "the Interreg thing is not needed anymore": "Cancel A-2",
        "still fighting with Interreg": "*A-2*",
        "I can't do the logo, can Bruno take it?": "to Bruno?",
        "when is my logo due?": "2 December",
        "finished": "Your actions: 2",
        "we don't need the logo any more": "Cancel A-1",
        "I need more time": "Your actions: 2",
    }

    for words, answer in answers.items():
        assert answer in owner.say(words).last.reply
    for words in ("The logo is not done", "Is the logo done?", "website flyer is done"):
        assert "Mark A-1" not in owner.say(words).last.reply


def test_clusters_without_a_practice_are_listed_with_ask(group):
    practices.share(group.people[2])

    chair = group.chair.say("Who has not submitted yet")

    names = ("Baltic Health", "Atlantic Care", "Nordic Medtech")
    assert sum(name in chair.last.reply for name in names) == 2
    assert "Ask" in [button.label for button in chair.offered()]


def test_people_on_email_get_the_agenda_unless_they_have_declined(group, guest):
    group.chair.type("/meeting agenda M-1 Funding calls").submit(title="Funding calls")
    member = group.people[5]
    member.visit(member.links("meeting")[-1], do="no")

    go_to(group, 11)
    go_to(group, 14)

    (reminder,) = received(guest, "Reminder")
    assert "Funding calls" in reminder
    assert LINK in reminder
    assert not received(member, "Reminder")


def test_guest_hears_of_their_action_until_they_unsubscribe(group, guest):
    assign(guest, "send a quote by 2 December")
    go_to(group, 2)
    assert len(received(guest, "send a quote")) == 2

    guest.visit(guest.links("settings")[-1], **{"List-Unsubscribe": "One-Click"})
    go_to(group, 9)

    assert len(received(guest, "send a quote")) == 2


def test_inbox_offers_to_extend_a_guest_two_weeks_ahead(group, guest):
    last_day = {"expires_on": date(2026, 12, 16)}
    stored.update(group.bot.db, "membership", last_day, person_id=guest.id)
    chair = group.chair
    go_to(group, 1)
    assert guest.name not in str(home(chair))
    go_to(group, 2)
    assert "Guest access ends on 16 December" in str(home(chair))

    chair.press("Extend.*", chair.buttons_in([chair.client.home]))

    assert f"Access for {guest.name}" in str(chair.client.home)
    assert "Guest access ends" not in str(home(chair))


def test_owner_who_has_not_joined_is_reminded_on_the_due_day(group):
    newcomer = SlackPerson(group)
    assign(newcomer, "rent the bus by 2 December")
    assert "without an owner" not in str(home(group.chair))

    go_to(group, 2)

    (reminder,) = received(newcomer, "A reminder")
    assert "Join and continue" in reminder
    assert newcomer.account in group.chair.type("/action remind A-1").last.reply


def test_list_is_skipped_if_that_days_reminder_has_all_of_it(group):
    owner = group.people[2]
    assign(owner, "call Oslo by 9 December")
    go_to(group, 8)

    go_to(group, 9)

    assert len(received(owner, ":bell:")) == 1


def test_guest_who_has_not_subscribed_is_offered_unticked_for_the_minutes(group, guest):
    go_to(group, 16)
    chair = group.chair.type("/meeting minutes M-1\nDecision: Buy a van")
    assert guest.name in chair.last.reply

    chair.press("Save and post.*")

    assert not received(guest, "Buy a van")


def test_unconfirmed_representative_gets_their_clusters_list_too(group):
    owner = group.people[2]
    group.chair.type("/action all clusters to send figures by 2 December").press(
        "Save.*"
    )
    stored.update(
        group.bot.db, "membership", {"is_confirmed": False}, person_id=owner.id
    )

    go_to(group, 2)
    go_to(group, 9)

    assert received(owner, "before the meeting")


def test_chairs_words_say_who_is_reminded_of_what(group):
    chair, owner, newcomer = group.chair, group.people[2], SlackPerson(group)
    assign(owner, "book the venue by 2 December")
    assign(owner, "send the logo by 2 December")
    go_to(group, 3)

    for words in ("remind everyone who is late", f"nudge {owner.name} again"):
        assert "venue; A-2 send the logo" in chair.say(words).last.reply
    narrowed = chair.say(f"please remind {owner.name} about the venue").last.reply
    refusal = chair.say(f"can you chase {newcomer.name} for the roadmap?").last.reply

    assert ("venue" in narrowed, "logo" in narrowed) == (True, False)
    assert "hasn't joined" in refusal


def test_guest_is_reminded_even_without_a_public_url(group, guest):
    bot = group.bot
    bot.stop()
    bot.settings = bot.settings.model_copy(update={"convenor_url": None})
    bot.start()

    assign(guest, "send a quote by 2 December")
    go_to(group, 2)

    assert len(received(guest, "send a quote")) == 2
