"""Nothing from the period that a restore discards reaches another record."""

import pytest

from bot.services.overview import backups
from storage import migrate
from storage.common.salvage import salvage

from life.checks import errors
from life.rules import membership
from life.rules.restores import back_up, go_back_to, restore_older_backup

pytestmark = pytest.mark.extended

VOTES = "SELECT text FROM ballot JOIN decision ON decision.id = decision_id"


@pytest.fixture
def group(new_group):
    with new_group() as group:
        group.checks = [errors.check]
        membership.found_group(group)
        yield group


def propose(group, text):
    chair = group.chair.type("/decision").submit(kind="written_procedure", text=text)
    return chair.buttons_in(m for m in chair.messages() if text in m.text)


def invite(group, day):
    group.chair.type("/meeting schedule").submit(day=day, repeats="once")
    return group.email_member.links("meeting")[-1]


def start_poll(group):
    group.chair.type("/meeting poll").submit()
    group.clock.advance(minutes=10)
    group.perform(None, "sends the emails", group.bot.convenor.tick)


def salvaged(group):
    damaged = group.folder / "damaged.zip"
    backups.write(group.bot.db, group.clock, damaged)
    intact = group.folder / "intact.zip"
    with intact.open("wb") as output:
        salvage(damaged, output)
    return intact


def test_buttons_of_lost_records_do_nothing(group):
    restore_older_backup(group)


def test_one_backup_is_restored_twice_during_a_vote(group):
    year = group.clock().year + 1
    kept = propose(group, "Buy a van")
    kept_link = invite(group, f"{year}-03-01")
    file = back_up(group)
    lost = {}
    for day, text in enumerate(("Raise the fee", "Lower the fee"), start=2):
        group.chair.press("Against", kept)
        lost[invite(group, f"{year}-03-0{day}")] = propose(group, text)
        outputs = go_back_to(group, file).outputs
        notices = [each for each in outputs if "has been restored" in each.text]
        assert [each.reader for each in notices] == [None, group.email_member]
        assert all(f"1 March {year}" in each.text for each in notices)
        assert any(o.kind == "update" and "Buy a van" in o.text for o in outputs)
    propose(group, "Close the office")
    new_link = invite(group, f"{year}-03-04")

    for link, buttons in lost.items():
        assert (
            "was lost" in group.chair.press("In favour", buttons).last.replies[0].text
        )
        assert "was lost" in group.email_member.visit(link, do="yes").html
    assert not group.bot.values(VOTES) + group.bot.values("SELECT meeting_id FROM rsvp")

    group.chair.press("In favour", kept)
    for link in (kept_link, new_link):
        group.email_member.visit(link, do="yes")
    assert group.bot.values(VOTES) == ["Buy a van"]
    assert group.bot.values("SELECT meeting_id FROM rsvp") == [1, 2]
    ids = [m.client_msg_id for m in group.chair.messages() if m.client_msg_id]
    assert len(ids) == len(set(ids))


def test_open_form_and_home_tab_are_refused_until_opened_again(group):
    chair = group.chair
    member = group.someone("member")
    file = back_up(group)
    chair.type("/action").submit(title="Book the room", owner=member.account)
    member.do("opens Home", member.client.open_home)
    home = member.buttons_in([member.client.home])
    chair.type("/meeting schedule")
    go_back_to(group, file)

    chair.press("More options").submit()
    assert "may have been lost" in str(chair.client.view_errors)
    assert not group.bot.values("SELECT id FROM meeting")

    chair.type("/action").submit(title="Pay the bill", owner=member.account)
    member.press("Done", home)
    assert group.bot.values("SELECT status FROM action_item") == ["open"]
    member.press("Done", member.buttons_in([member.client.home]))
    assert group.bot.values("SELECT status FROM action_item") == ["done"]


def test_older_messages_that_may_have_changed_are_refused(group):
    chair = group.chair.type("/sig members")
    private = chair.offered()
    chair.say("help")
    changed = chair.offered()
    chair.say("help")
    untouched = chair.offered()
    file = back_up(group)
    message = changed[0].surface
    group.bot.convenor.deps.workspaces.client.chat_update(
        channel=message.channel, ts=message.ts, text=message.text, blocks=message.blocks
    )
    go_back_to(group, file)

    for buttons in (private, changed, untouched):
        replies = chair.press(".*", buttons[:1]).last.replies
        assert any("was lost" in r.text for r in replies) is (buttons is not untouched)


def test_record_that_a_salvaged_backup_lacks_leaves_nothing_behind(group):
    buttons = propose(group, "Raise the fee")
    group.clock.advance(minutes=1)
    with group.bot.db.begin() as session:
        session.connection().exec_driver_sql("DELETE FROM decision")

    go_back_to(group, salvaged(group), is_salvaged=True)

    propose(group, "Close the office")
    assert any(o.key and "Close the office" in o.text for o in group.history)
    assert "was lost" in group.chair.press("In favour", buttons).last.replies[0].text


def test_replacement_without_backups_refuses_everything_older(group):
    chair = group.chair
    member = group.someone("member")
    subscriber = group.email_member
    link = invite(group, f"{group.clock().year + 1}-03-01")
    chair.type("/action").submit(title="Book the room", owner=member.account)
    private = member.type("/action list").offered()
    chair.type("/meeting schedule")
    group.bot.stop()
    group.clock.advance(minutes=1)
    migrate.replace(group.bot.settings.database_url, migrate.head(), lambda _: None)
    group.perform(None, "is replaced", group.bot.start)

    assert "new database" in member.press(".*", private[:1]).last.replies[0].text
    chair.press("More options").submit()
    assert "may have been lost" in str(chair.client.view_errors)
    assert "was lost" in subscriber.visit(link, do="yes").html


@pytest.mark.parametrize("is_salvaged", [False, True])
def test_poll_after_a_lost_one_reaches_everyone(group, is_salvaged):
    start_poll(group)
    earlier = set(group.email_member.links("poll"))
    with group.bot.db.begin() as session:
        session.connection().exec_driver_sql("DELETE FROM poll")
    if is_salvaged:
        go_back_to(group, salvaged(group), is_salvaged=True)

    start_poll(group)

    assert set(group.email_member.links("poll")) > earlier
