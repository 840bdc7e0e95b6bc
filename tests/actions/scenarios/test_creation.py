"""`/action` with text shows a preview of the parsed action before saving."""

import pytest
from sqlmodel import select

from storage.tables import ActionItemRow

from support.meetings.scenarios_meetings import (
    CHANNEL,
    in_channel,
    posted,
    run_command,
    seed_meeting,
)
from support.slack.forms import field_text, fill, messages_with

PROMPT = "Is this right?"
# The dates typed in these tests must be in the future.
pytestmark = [pytest.mark.extended, pytest.mark.time_machine("2026-11-24T09:00+00:00")]


@pytest.fixture
def people(slack, convenor):
    return seed_meeting(slack, convenor)


def action_rows(convenor):
    with convenor.deps.db.read() as session:
        return session.exec(select(ActionItemRow)).all()


def preview(slack, person, line):
    return run_command(slack, person, "/action", line, PROMPT)


def labels(message):
    return [button["text"]["text"] for button in message.blocks[-1]["elements"]]


def wait_for_modal(slack, person):
    slack.wait_until(lambda: person.view is not None)
    return person.view


@pytest.mark.slow
def test_previewed_action_is_saved_or_discarded(slack, convenor, people):
    member = people[0]
    message = preview(slack, member, "@other and @member send it by 3 December 2027")
    assert action_rows(convenor) == []
    for words in ("<@UOTHER>, with <@UMEMBER>", "Friday 3 December 2027"):
        assert words in message.text
    assert labels(message) == ["Save", "Edit", "Discard"]

    member.press(message, "Save")
    slack.wait_until(lambda: messages_with(member, CHANNEL, "Saved as *A-1*"))

    assert "Friday 3 December 2027" in posted(slack, member, "*A-1* send it").text
    second = preview(slack, member, "start the survey by 3 December 2027")
    assert "*Action:* start the survey" in second.text
    member.press(second, "Discard")
    slack.wait_until(lambda: messages_with(member, CHANNEL, "Nothing was saved"))
    assert len(action_rows(convenor)) == 1
    assert slack.complaints == []


def test_ambiguous_date_offers_one_button_per_reading(slack, convenor, people):
    member = people[0]
    message = preview(slack, member, "send the figures by 03/04/2027")
    assert labels(message) == [
        "Save, due Thursday 4 March 2027",
        "Save, due Saturday 3 April 2027",
        "Save, no due date",
        "Edit",
        "Discard",
    ]
    member.press(message, "Edit")
    form = wait_for_modal(slack, member)
    assert field_text(form, "title") == "send the figures by 03/04/2027"
    assert "read “by 03/04/2027” as a date" in str(form["blocks"][0])
    member.close_view()

    member.press(message, "Save, due Saturday 3 April 2027")
    slack.wait_until(lambda: messages_with(member, CHANNEL, "Saved as *A-1*"))

    (action,) = action_rows(convenor)
    assert (action.title, f"{action.due_on}") == ("send the figures", "2027-04-03")


def test_owner_outside_group_is_flagged(slack, convenor, people):
    member = people[0]
    slack.person("UNEW").leave(CHANNEL)
    message = preview(slack, member, "@newcomer send the list")
    assert "<@UNEW> isn't in the group" in message.text
    assert labels(message)[0] == "Save without an owner"

    member.press(message, "Edit")
    assert field_text(wait_for_modal(slack, member), "title") == "send the list"
    response = member.submit()
    assert "isn't in the group" in response.errors["owner"]
    fill(slack, member, {"owner": "UOTHER", "cluster": "ee"})
    assert "one owner" in member.submit().errors["cluster"]
    fill(slack, member, {"owner": None})
    assert member.submit().errors == {}
    slack.wait_until(lambda: in_channel(member, "Tallinn Health Cluster"))

    member.press(message, "Save without an owner")
    slack.wait_until(lambda: messages_with(member, CHANNEL, "already been saved"))
    assert len(action_rows(convenor)) == 1


def test_line_without_title_opens_form(slack, convenor, people):
    member = people[0]
    assert member.command("/action", "@other", channel=CHANNEL).ok
    form = wait_for_modal(slack, member)
    assert "Please describe what needs to be done" in str(form["blocks"][0])
    fill(
        slack,
        member,
        {
            "title": "Book a room",
            "due_on": "2021-11-15",
            "co_owners": ["UCHAIR"],
            "detail": "With a screen.",
            "meeting": "none",
        },
    )
    assert "has passed" in member.submit().errors["due_on"]
    assert field_text(member.view, "title") == "Book a room"
    fill(slack, member, {"due_on": "2099-11-15"})
    assert member.submit().errors == {}
    slack.wait_until(lambda: in_channel(member, "Book a room"))
    assert "<@UOTHER>" in in_channel(member, "Book a room")[-1].text


def test_overlong_title_is_kept_as_detail(slack, convenor, people):
    member = people[0]
    long = "send the figures " * 20
    assert member.command("/action", f"@other {long}", channel=CHANNEL).ok
    form = wait_for_modal(slack, member)
    assert field_text(form, "detail") == long.strip()
    assert len(field_text(form, "title")) <= 200
    member.close_view()
    longer = "send the figures " * 300
    answer = run_command(slack, member, "/action", longer, "too long for an action")
    assert str(answer.blocks).count("figures") == 300


def test_text_too_long_to_give_back_whole_still_gets_an_answer(slack, people):
    text = "send the figures " * 1000

    answer = run_command(slack, people[0], "/action", text, "too long for an action")

    assert "The rest is too long" in str(answer.blocks)


@pytest.mark.parametrize("is_command", [True, False])
def test_each_listed_action_is_previewed_and_saved(slack, convenor, people, is_command):
    member = people[0]
    tasks = "@other to book the room by 3 May\n@member to print the flyer by 5 May"
    channel = CHANNEL if is_command else slack.workspace.direct_channel(member.id).id
    if is_command:
        member.command("/action", tasks, channel=channel)
    else:
        member.say(channel, f"New actions:\n{tasks}")
    slack.wait_until(lambda: messages_with(member, channel, PROMPT)[1:])

    for message in messages_with(member, channel, PROMPT):
        member.press(message, "Save")

    slack.wait_until(lambda: action_rows(convenor)[1:])
    saved = {(row.title, row.due_on.day) for row in action_rows(convenor)}
    assert saved == {("book the room", 3), ("print the flyer", 5)}


def numbered_tasks(count):
    return [f"@other to book room {number} by 3 May" for number in range(count)]


@pytest.mark.parametrize("separator", ["\n- ", "; "])
def test_message_with_too_many_actions_is_told_the_limit(slack, people, separator):
    member = people[0]
    channel = slack.workspace.direct_channel(member.id).id

    member.say(channel, f"New actions: {separator.join(numbered_tasks(11))}")

    slack.wait_until(lambda: messages_with(member, channel, "up to 10 actions"))
    assert messages_with(member, channel, PROMPT) == []


def test_command_with_too_many_actions_gives_them_back(slack, people):
    tasks = "\n".join(numbered_tasks(11))

    answer = run_command(slack, people[0], "/action", tasks, "up to 10 actions")

    assert str(answer.blocks).count("to book room") == 11
    assert "UOTHER" not in str(answer.blocks)
    assert people[0].view is None


def test_ten_actions_are_all_previewed(slack, people):
    member = people[0]
    channel = slack.workspace.direct_channel(member.id).id

    member.say(channel, "\n".join(["New actions:", *numbered_tasks(10)]))

    slack.wait_until(lambda: len(messages_with(member, channel, PROMPT)) == 10)


def test_listed_action_is_not_taken_for_another_request(slack, people):
    member = people[0]
    channel = slack.workspace.direct_channel(member.id).id

    member.say(channel, "New actions:\n- ask the mayor about the agenda")

    (message,) = slack.wait_until(lambda: messages_with(member, channel, PROMPT))
    assert "ask the mayor about the agenda" in message.text
