"""Requests in plain words are only answered with what the person can do now."""

import pytest

from support.slack.forms import messages_with

pytestmark = pytest.mark.extended


def answer_to(slack, user, text):
    """Send the bot a direct message and return its reply."""
    person = slack.person(user)

    def replies():
        bot_id = slack.workspace.bot.id
        return [m for m in person.direct_messages() if m.user == bot_id]

    before = len(replies())
    person.say(slack.workspace.direct_channel(person.id).id, text)
    return slack.wait_until(lambda: replies()[before:])[-1]


@pytest.mark.parametrize(
    ("user", "text", "reason"),
    [
        ("UMEMBER", "please cancel the next meeting", "Only the chair or secretariat"),
        ("UMEMBER", "I want to step down as chair", "Only the chair"),
        ("UCHAIR", "end the meeting please", "No meeting is in progress"),
        ("UCHAIR", "I accepted P-4 by mistake", "There is no practice P-4"),
    ],
)
@pytest.mark.usefixtures("sig", "meeting")
def test_impossible_request_gets_its_reason(slack, user, text, reason):
    reply = answer_to(slack, user, text)

    assert reason in reply.text
    assert "'Yes'" not in str(reply.blocks)


def test_action_is_finished_by_its_title(slack, sig):
    member = slack.person("UMEMBER")
    task = "me: Write an overview of reimbursement rules by tomorrow"
    member.command("/action", task, channel="CSIG")
    preview = slack.wait_until(lambda: messages_with(member, "CSIG", "Is this right?"))
    member.press(preview[0], "Save")
    slack.wait_until(lambda: "A-1" in str(member.messages("CSIG")))

    question = answer_to(slack, "UMEMBER", "I finished the reimbursement overview")

    assert question.text.startswith("Mark A-1 (“Write an overview")
    member.press(question, "Yes")
    slack.wait_until(lambda: "Undo" in str(member.direct_messages()))
    assert "A-1 is done" in answer_to(slack, "UMEMBER", "snooze A-1").text


def test_chair_is_offered_the_handover(slack, sig):
    chair = slack.person("UCHAIR")

    question = answer_to(slack, "UCHAIR", "I want to step down as chair, Maria follows")
    chair.press(question, "Yes")

    assert question.text == "Hand over the chair?"
    assert "handover" in slack.wait_until(lambda: chair.view)["callback_id"]


def test_bare_undo_is_explained(slack, sig):
    assert "undo P-4" in answer_to(slack, "UCHAIR", "undo that").text
