"""`/sig privacy`: viewing, exporting, correcting and deleting personal data."""

import json

import pytest

from bot.domain.actions.drafts import ActionDraft
from bot.domain.common.permissions import Role
from bot.domain.common.personal_data.privacy import NOTICE_VERSION
from bot.domain.group.models import Membership, Person
from bot.jobs import erasures
from bot.services import actions
from bot.services.group import members
from bot.services.group.callers import Origin
from bot.services.overview import privacy
from storage.group.members import add_person, set_membership

from support.clocks import Clock, tick
from support.databases import stored
from support.groups import TEAM
from support.processes import wait_for
from support.slack.forms import (
    messages_with,
    open_short_form,
    submit_for_notes,
)
from who_may.checker import dump

CHANNEL = "CSIG"


@pytest.fixture
def clock():
    return Clock()


def wait_for_reply(slack, person, words, act):
    before = len(messages_with(person, CHANNEL, words))
    act()
    slack.wait_until(lambda: len(messages_with(person, CHANNEL, words)) > before)
    return messages_with(person, CHANNEL, words)[-1]


def click_privacy(slack, person, label, words=None):
    """Click a button below the notice; return its reply, or wait for its form."""
    ask = lambda: person.command("/sig", "privacy", channel=CHANNEL)  # noqa: E731
    notice = wait_for_reply(slack, person, "Your rights", ask)
    if words:
        return wait_for_reply(slack, person, words, lambda: person.press(notice, label))
    person.press(notice, label)
    return slack.wait_until(lambda: person.view)


def run_as(convenor, user, use_case, **arguments):
    origin = members.Origin(team_id=TEAM, user_id=user, channel_id=CHANNEL)
    caller = members.find(convenor.deps.db, origin)
    return use_case(*convenor.deps.db_and_clock, caller, **arguments)


def assign_action(convenor, owner, title="Write to the ministry"):
    due = convenor.deps.clock().date().replace(day=30)
    draft = ActionDraft(title=title, owner=owner, due_on=due)
    run_as(convenor, "UCHAIR", actions.record, draft=draft, source=f"form:{owner}")
    tick(convenor)


def channel_text(slack):
    return str([(m.text, m.blocks) for m in slack.person("UOTHER").messages(CHANNEL)])


def test_former_member_can_view_and_download_data(slack, convenor):
    member = slack.person("UMEMBER")
    assign_action(convenor, "UMEMBER")
    assign_action(convenor, "UOTHER", "Book the room")
    run_as(convenor, "UMEMBER", members.leave)

    member.press(
        click_privacy(slack, member, "View my data", "Action items:* Write to the"),
        "privacy_send",
    )

    slack.wait_until(lambda: any(m.files for m in member.direct_messages()))
    text, data = (member.download(f) for m in member.direct_messages() for f in m.files)
    assert (
        json.loads(data)["data"]["action items"][0]["title"] == "Write to the ministry"
    )
    assert b"title: Write to the ministry" in text
    assert b"UOTHER" not in data


@pytest.mark.slow
def test_reminders_stop_after_opting_out(slack, convenor, clock):
    member = slack.person("UMEMBER")
    click_privacy(slack, member, "Name and consent")
    member.fill({"consents": []})
    wait_for_reply(slack, member, "Saved.", member.submit)
    for owner in ("UMEMBER", "UOTHER"):
        assign_action(convenor, owner)
    clock.advance(days=6)
    tick(convenor)

    def reminders(person):
        return [m for m in person.direct_messages() if "a new action" not in m.text]

    slack.wait_until(lambda: reminders(slack.person("UOTHER")))
    assert not reminders(member)


@pytest.mark.slow
def test_erasing_oneself_twice_with_open_form(slack, convenor):
    member = slack.person("UMEMBER")
    assign_action(convenor, "UMEMBER")
    assert "UMEMBER" in channel_text(slack)
    first, second = (
        click_privacy(slack, member, "Delete my data", "What will be deleted")
        for _ in range(2)
    )
    assert "action items" in first.text
    open_short_form(slack, member, channel=CHANNEL)
    member.fill({"title": "Calls", "what": "Nurses call patients", "where": "Malta"})
    member.fill({"result": "Fewer come back", "publish": "publish"})

    wait_for_reply(
        slack, member, "has been deleted", lambda: member.press(first, "Delete")
    )
    wait_for_reply(
        slack, member, "hasn't stored any data", lambda: member.press(second, "Delete")
    )
    member.submit()
    tick(convenor)

    assert "UMEMBER" not in channel_text(slack) + str(dump(convenor.deps.db))
    assert "Write to the ministry" in channel_text(slack)
    assert "A-1" in str([m.blocks for m in slack.person("UCHAIR").direct_messages()])
    assert slack.complaints == []


@pytest.mark.slow
def test_erasure_by_chair_is_finished_after_restart(slack, start):
    convenor = start()
    chair = slack.person("UCHAIR")
    assign_action(convenor, "UOTHER", "Call Island Officer")
    slack.faults.refuse("service_unavailable", 100, method="conversations.history")
    slack.faults.refuse("service_unavailable", 100, method="chat.update")
    click_privacy(slack, chair, "Delete someone's data")
    assert [*submit_for_notes(chair)] == ["account"]
    chair.fill({"account": "UMEMBER", "names": "Island Officer, Call"})
    preview = wait_for_reply(slack, chair, "What will be deleted", chair.submit)
    wait_for_reply(
        slack, chair, "has been deleted", lambda: chair.press(preview, "Delete")
    )
    tick(convenor)
    convenor.close()
    assert "Island Officer" in channel_text(slack)

    slack.faults.clear()
    restarted = start()
    wait_for(lambda: restarted.tick() or not dump(restarted.deps.db)["erasure"])

    assert "Call […]" in channel_text(slack)
    assert "Island Officer" not in channel_text(slack) + str(dump(restarted.deps.db))


@pytest.mark.parametrize(
    ("user", "words"),
    [("UCHAIR", "chair"), ("UNEW", "hasn't stored any data")],
)
def test_last_chair_and_stranger_cannot_erase(slack, convenor, user, words):
    assert (
        "What will be deleted"
        not in click_privacy(slack, slack.person(user), "Delete my data", words).text
    )


@pytest.mark.slow
def test_external_user_requests_erasure_by_mention(slack, convenor):
    db = convenor.deps.db
    stranger = slack.person("USTRANGER")
    with db.begin() as session:
        new = Person(
            team_id="TOTHER", user_id=stranger.id, notice_version=NOTICE_VERSION
        )
        membership = Membership(
            sig_id=1, person_id=add_person(session, new).id, role=Role.EXTERNAL
        )
        set_membership(session, membership)
    words = "@convenor please delete my data"

    notice = wait_for_reply(
        slack, stranger, "Your rights", lambda: stranger.say(CHANNEL, words)
    )
    preview = wait_for_reply(
        slack,
        stranger,
        "What will be deleted",
        lambda: stranger.press(notice, "Delete my data"),
    )
    wait_for_reply(
        slack, stranger, "has been deleted", lambda: stranger.press(preview, "Delete")
    )

    assert "TOTHER" not in str(dump(db)["person"])


@pytest.mark.slow
def test_erasure_is_available_from_home(slack, convenor):
    member = slack.person("UMEMBER")
    member.open_home()
    slack.wait_until(lambda: member.home)
    member.press(member.home, "More")
    slack.wait_until(lambda: "My data" in str(member.home))
    member.press(member.home, "My data")
    for words, label in (
        ("Your rights", "Delete my data"),
        ("What will be deleted", "Delete"),
    ):
        slack.wait_until(lambda words=words: words in str(member.view))
        member.press(member.view, label)

    slack.wait_until(lambda: "has been deleted" in str(member.view))
    assert "UMEMBER" not in str(dump(convenor.deps.db)["person"])


def erase_member(deps):
    origin = Origin(team_id=TEAM, user_id="UMEMBER", channel_id=CHANNEL)
    caller = privacy.subject(deps.db, origin)
    privacy.erase(deps.db, deps.clock, caller, person_id=caller.person.id)


def finish_erasures(deps):
    """Run the clean-up once, and return whether none is left."""
    erasures.finish(deps)
    return not stored.column(deps.db, "erasure.id")


@pytest.mark.parametrize("method", ["conversations.history", "chat.update"])
def test_threads_are_redacted_once_slack_is_available(slack, convenor, method):
    client = convenor.deps.workspaces.of(TEAM).client
    parent = client.chat_postMessage(channel=CHANNEL, text="Agenda")["ts"]
    client.chat_postMessage(channel=CHANNEL, text="Ask <@UMEMBER>", thread_ts=parent)
    client.chat_postMessage(channel=CHANNEL, text="Thank <@UMEMBER>")
    slack.faults.refuse("service_unavailable", 100, method=method)
    erase_member(convenor.deps)
    assert not finish_erasures(convenor.deps)

    slack.faults.clear()
    wait_for(lambda: finish_erasures(convenor.deps))

    thread = client.conversations_replies(channel=CHANNEL, ts=parent)["messages"]
    assert [(m["text"], "edited" in m) for m in thread] == [
        ("Agenda", False),
        ("Ask […]", True),
    ]
    assert "Thank […]" in channel_text(slack)


def test_lost_channel_does_not_hold_up_an_erasure(slack, convenor, caplog):
    slack.faults.refuse("channel_not_found", 100, method="conversations.history")
    erase_member(convenor.deps)

    wait_for(lambda: finish_erasures(convenor.deps))

    assert "may still name a deleted person: channel_not_found" in caplog.text


def test_files_are_rewritten_only_after_the_deleting_job_has_ended(convenor):
    deps = convenor.deps
    job = deps.jobs.add(TEAM, {"actions": [{"value": "Anna Berg"}]})
    erase_member(deps)
    assert not finish_erasures(deps)

    deps.jobs.finish(job.key)

    wait_for(lambda: finish_erasures(deps))


def test_deactivated_account_is_offered_for_erasure_by_name(slack, convenor):
    account = slack.workspace.users["UMEMBER"]
    account.real_name = "Maria Leaver"
    account.deleted = True
    chair = slack.person("UCHAIR")

    click_privacy(slack, chair, "Delete someone's data")

    slack.wait_until(lambda: chair.view is not None)
    assert "Maria Leaver" in str(chair.view["blocks"])
