"""Messages to the bot in a channel, a thread or a direct message."""

import pytest
from slack_sdk import WebClient
from slack_sdk.models.views import View

from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from storage.group import sigs
from templates.common import buttons
from templates.common.messages import row

from support.groups import TEAM, assign_role
from support.meetings.meeting_group import add_meeting, invite_guest
from support.slack.forms import messages_with

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"


@pytest.fixture
def bot(slack):
    return f"@{slack.workspace.bot.name}"


def wait_for_dm(slack, person, words):
    """Wait for the bot's direct message that contains these words."""
    slack.wait_until(lambda: _bot_dms(slack, person, words))
    return _bot_dms(slack, person, words)[-1]


def _bot_dms(slack, person, words=""):
    bot_id = slack.workspace.bot.id
    messages = person.direct_messages()
    return [m for m in messages if m.user == bot_id and words in m.text]


def send_dm(slack, person, text):
    """Send the bot a direct message."""
    return person.say(slack.workspace.direct_channel(person.id).id, text)


def test_mention_gets_ephemeral_summary_with_buttons(slack, bot, sig, meeting):
    member = slack.person("UMEMBER")
    member.say(CHANNEL, f"{bot} hello there")

    slack.wait_until(lambda: messages_with(member, CHANNEL, "Next meeting\n"))
    answer = messages_with(member, CHANNEL, "Next meeting\n")[-1]
    assert answer.ephemeral
    assert "Next meeting\n*M-1: Monthly meeting*" in answer.text
    assert member.press(answer, "More").ok
    slack.wait_until(lambda: messages_with(member, CHANNEL, "I look after *"))
    more = messages_with(member, CHANNEL, "I look after *")[-1]
    assert member.press(more, "Next meeting").ok
    slack.wait_until(lambda: messages_with(member, CHANNEL, "1 h 30 min"))
    assert not messages_with(slack.person("UOTHER"), CHANNEL, "Next meeting\n")
    assert slack.complaints == []


@pytest.mark.slow
def test_direct_messages_get_expected_replies(slack, sig, meeting):
    member = slack.person("UMEMBER")
    expected = (
        ("next meeting", "M-1: Monthly meeting"),
        ("what about m-1?", "M-1: Monthly meeting"),
        ("my practices", "practices"),
        ("P-7", "P-7"),
        ("actions", "action"),
        ("A-13", "A-13"),
        ("D-3", "D-3"),
        ("/meeting list", "Upcoming meetings"),
        ("practice import", "Import a completed practice form?"),
        ("help practice", "`/practice`"),
        ("help", "Next meeting\n"),
        ("<!channel> & <b>", "not sure what you mean"),
        ("?", "Next meeting\n"),
    )

    for number, (text, answer) in enumerate(expected, start=1):
        send_dm(slack, member, text)
        slack.wait_until(lambda n=number: len(_bot_dms(slack, member)) == n)
        assert answer in _bot_dms(slack, member)[-1].text, text
    assert slack.complaints == []


def test_reply_to_thread_stays_in_thread(slack, bot, sig, meeting):
    member = slack.person("UMEMBER")
    head = member.say(CHANNEL, "When do we meet?")
    member.say(CHANNEL, f"{bot} next meeting", thread_ts=head.ts)

    slack.wait_until(lambda: messages_with(member, CHANNEL, "M-1: Monthly meeting"))

    answer = messages_with(member, CHANNEL, "M-1: Monthly meeting")[-1]
    assert (answer.ephemeral, answer.thread_ts) == (True, head.ts)


def test_duplicate_event_is_answered_once(slack, sig):
    slack.faults.duplicate_next(2)
    member = slack.person("UMEMBER")

    send_dm(slack, member, "hello")
    wait_for_dm(slack, member, "Next meeting\n")
    send_dm(slack, member, "next meeting")

    wait_for_dm(slack, member, "meeting")
    assert len(_bot_dms(slack, member, "Next meeting\n")) == 1


def test_bot_messages_edits_and_uploads_get_no_summary(slack, sig):
    member = slack.person("UMEMBER")
    channel = slack.workspace.direct_channel("UMEMBER").id
    event = {"type": "message", "channel": channel, "channel_type": "im"}
    event |= {"user": "UMEMBER", "text": "hello"}
    for number, changes in enumerate(
        (
            {"bot_id": "B0OTHER"},
            {"subtype": "message_changed", "message": {}},
            {"subtype": "message_deleted"},
            {"edited": {"user": "UMEMBER", "ts": "1.0"}},
            {"user": slack.workspace.bot.id},
            {"user": None},
        )
    ):
        payload = event | {"ts": f"170000000{number}.000100"} | changes
        delivery = slack.site.emit({k: v for k, v in payload.items() if v})
        delivery.wait()

    direct = slack.workspace.direct_channel(member.id).id
    member.upload(direct, "form.txt", b"nothing", comment="hello")

    send_dm(slack, member, "next meeting")
    wait_for_dm(slack, member, "meeting")
    assert not _bot_dms(slack, member, "Next meeting\n")


def test_guest_and_outsider_get_polite_refusal(slack, bot, sig):
    for user in ("UGUEST", "USTRANGER"):
        person = slack.person(user)
        person.say(CHANNEL, f"{bot} next meeting")
        slack.wait_until(
            lambda p=person: messages_with(p, CHANNEL, "Guests need an invitation")
        )
        assert messages_with(person, CHANNEL, "Guests need an invitation")[-1].ephemeral


def test_guest_cannot_view_uninvited_meeting(slack, convenor, sig, meeting):
    invite_guest(convenor.deps.db, CHANNEL, "UEXT", meetings=(9,))
    person = slack.person("UEXT")

    send_dm(slack, person, "M-1")

    assert wait_for_dm(slack, person, "invited to")


@pytest.mark.slow
def test_newcomer_joins_from_reply(slack, bot, sig, meeting):
    newcomer = slack.person("UNEW")
    newcomer.say(CHANNEL, f"{bot} hi")
    slack.wait_until(lambda: messages_with(newcomer, CHANNEL, "Please join"))

    newcomer.press(
        messages_with(newcomer, CHANNEL, "Please join")[-1], "Join and continue"
    )

    slack.wait_until(lambda: newcomer.view is not None)
    assert newcomer.view["callback_id"] == "members_welcome"
    newcomer.fill({"cluster": "none"})
    assert newcomer.submit().errors == {}
    slack.wait_until(lambda: messages_with(newcomer, CHANNEL, "Next meeting\n"))


def test_newcomer_question_is_answered_after_joining(slack, sig, meeting):
    newcomer = slack.person("UNEW")
    newcomer.command("/meeting", "when is the next call?", channel=CHANNEL)
    slack.wait_until(lambda: newcomer.view is not None)
    newcomer.fill({"cluster": "none"})

    assert newcomer.submit().errors == {}

    slack.wait_until(lambda: messages_with(newcomer, CHANNEL, "M-1: Monthly meeting"))


@pytest.mark.slow
def test_newcomer_change_request_is_confirmed_after_joining(
    slack, convenor, sig, meeting
):
    newcomer = slack.person("UNEW")
    newcomer.command("/meeting", "put data protection on the agenda", channel=CHANNEL)
    slack.wait_until(lambda: newcomer.view is not None)
    newcomer.fill({"cluster": "none"})
    assert newcomer.submit().errors == {}

    slack.wait_until(lambda: messages_with(newcomer, CHANNEL, "data protection"))
    assert "Yes" in str(messages_with(newcomer, CHANNEL, "data protection")[0].blocks)


def test_messages_outside_group_channel(slack, bot, sig, meeting):
    newcomer = slack.person("UNEW")
    newcomer.leave(CHANNEL)
    member = slack.person("UMEMBER")
    send_dm(slack, newcomer, "hello")
    assert wait_for_dm(slack, newcomer, "You're not in a group yet")
    newcomer.say("CELSE", f"{bot} hello")
    slack.wait_until(
        lambda: messages_with(newcomer, "CELSE", "You're not in a group yet")
    )

    member.say("CELSE", f"{bot} next meeting")

    slack.wait_until(lambda: messages_with(member, "CELSE", "M-1: Monthly meeting"))


def test_member_of_several_groups_is_asked_which(slack, convenor, sig, meeting):
    db = convenor.deps.db
    with db.begin() as session:
        second = sigs.add(session, Sig(name="Second"))
        sigs.bind(session, second.id, team_id=TEAM, channel_id="CELSE")
    assign_role(db, "CELSE", "UMEMBER", Role.MEMBER, "PT")
    add_meeting(db, second.id, now=convenor.deps.clock(), title="Of the second")
    member = slack.person("UMEMBER")
    send_dm(slack, member, "next meeting")
    question = wait_for_dm(slack, member, "Which one do you mean?")

    member.press(question, "Second")

    slack.wait_until(
        lambda: any("Of the second" in m.text for m in member.direct_messages())
    )
    assert slack.complaints == []


def in_two_groups(slack, db):
    with db.begin() as session:
        second = sigs.add(session, Sig(name="Second"))
        sigs.bind(session, second.id, team_id=TEAM, channel_id="CELSE")
    assign_role(db, "CELSE", "UMEMBER", Role.MEMBER, "PT")
    return slack.person("UMEMBER")


def new_actions(task):
    lines = (f"- me to {task} number {n} by 3 May" for n in range(8))
    return "\n".join(["New actions:", *lines])


def test_question_about_the_group_keeps_the_whole_message(slack, convenor, sig):
    member = in_two_groups(slack, convenor.deps.db)
    send_dm(slack, member, new_actions("book the room"))

    member.press(wait_for_dm(slack, member, "Which one do you mean?"), "Second")

    wait_for_dm(slack, member, "room number 7")


def test_message_that_no_button_can_hold_is_refused(slack, convenor, sig):
    member = in_two_groups(slack, convenor.deps.db)

    send_dm(slack, member, new_actions(f"book the {'very ' * 50}large room"))

    assert "button" not in str(wait_for_dm(slack, member, "too long").blocks)
    assert slack.complaints == []


def test_reply_buttons_keep_their_group(slack, convenor, sig):
    db = convenor.deps.db
    with db.begin() as session:
        second = sigs.add(session, Sig(name="Second"))
        sigs.bind(session, second.id, team_id=TEAM, channel_id="CELSE")
    assign_role(db, "CELSE", "UMEMBER", Role.MEMBER, "PT")
    meeting = add_meeting(
        db, second.id, now=convenor.deps.clock(), title="Of the second"
    )
    member = slack.person("UMEMBER")
    member.open_home()
    slack.wait_until(lambda: member.home is not None)
    member.choose(member.home, "home_group", str(second.id))
    slack.wait_until(lambda: member.home["private_metadata"].startswith('{"g":2'))
    # Home no longer has this button, but a tab that was published earlier does.
    earlier = row(buttons.button("Next meeting", buttons.MEETING, second.id))
    metadata = member.home["private_metadata"]
    view = View(type="home", blocks=earlier, private_metadata=metadata)
    client = WebClient(slack.bot_token, base_url=slack.api_url)
    client.views_publish(user_id=member.id, view=view)
    slack.faults.refuse("fatal_error", method="views.open")
    member.press(member.home, "Next meeting")
    card = wait_for_dm(slack, member, "Of the second")

    member.press(card, "Attending", value=str(meeting.id))

    slack.wait_until(
        lambda: any("You're attending" in m.text for m in member.direct_messages())
    )


def test_request_needing_form_opens_it_with_one_click(slack, sig):
    member = slack.person("UMEMBER")
    send_dm(slack, member, "I would like to share a practice of our hospital")
    question = wait_for_dm(slack, member, "Share a practice")

    member.press(question, "Yes")

    slack.wait_until(lambda: member.view is not None)
    assert member.view["callback_id"] == "practice_idea"
    assert slack.complaints == []


def test_ambiguous_request_offers_choices(slack, sig, meeting):
    member = slack.person("UMEMBER")
    send_dm(slack, member, "draft status")
    question = wait_for_dm(slack, member, "Is it one of these?")

    member.press(question, "Show the white paper's status")

    assert wait_for_dm(slack, member, "There are no editions yet")


def test_question_after_slash_command_is_answered(slack, sig, meeting):
    member = slack.person("UMEMBER")

    member.command("/meeting", "when is the next call?", channel=CHANNEL)

    slack.wait_until(lambda: messages_with(member, CHANNEL, "M-1: Monthly meeting"))


def test_unknown_section_is_reported_before_confirmation(slack, sig):
    member = slack.person("UMEMBER")
    send_dm(slack, member, 'I want to comment on the section "Outlok chapter"')

    error = wait_for_dm(
        slack, member, "no section called “Outlok”. Did you mean Outlook?"
    )

    assert member.press(error, "View outline").ok


def test_question_is_answered_by_recorded_decision(slack, sig, meeting):
    chair = slack.person("UCHAIR")
    chair.command("/decision", "External experts do not vote", channel=CHANNEL)
    slack.wait_until(lambda: chair.view or messages_with(chair, CHANNEL, "D-1"))
    assert chair.submit().errors == {}
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "D-1"))
    member = slack.person("UMEMBER")

    send_dm(slack, member, "Are external guests allowed to vote?")

    assert wait_for_dm(slack, member, "External experts do not vote")


def test_question_about_the_chair_lists_no_one_else(slack, sig):
    member = slack.person("UMEMBER")

    send_dm(slack, member, "who is boss of this group")

    answer = wait_for_dm(slack, member, "*1 person* matching “chair”")
    assert "<@UCHAIR>" in answer.text
