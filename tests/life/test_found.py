"""Short lives that once broke a promise."""

import pytest

from bot.services.group import members
from bot.services.group.unit_of_work import UserUnitOfWork
from bot.services.practices import queries
from templates.common import combined
from templates.common.messages import button, paragraph

from life.checks import copies, erasure
from life.group import CHANNEL
from life.rules import everyday, meetings, membership, practices
from support.practices import filled_forms
from support.practices.scenarios_reviews import load_practice

pytestmark = pytest.mark.extended


@pytest.fixture
def group(new_group):
    with new_group() as group:
        membership.found_group(group)
        yield group


def test_chair_gets_one_message_when_an_owner_leaves(group):
    member = group.someone("member")
    group.chair.type("/action").submit(owner=member.account)

    event = member.type("/sig leave").press("Leave group").last

    posted = [output for output in event.outputs if output.kind == "message"]
    (message,) = [output for output in posted if output.reader is group.chair]
    assert "has left *Digital Health SIG*" in message.text
    assert "1 open action needs an owner" in message.text


def test_reply_to_a_button_does_not_replace_a_combined_message(group):
    member = group.someone("member")
    question = paragraph("Leave?", button("Leave group", "members_leave", 1))
    post = combined.join(paragraph("Other news."), question)
    group.workspace.post(group.workspace.channels[member.direct], **post.content())

    member.respond("members_leave")

    *_, kept, reply = member.client.direct_messages()
    assert kept.text == post.text
    assert "You've left" in reply.text


def test_reply_that_leaves_a_comment_open_promises_nothing(group):
    group.someone("member").type("/whitepaper comment summary").submit(text=...)
    chair = group.chair.type("/whitepaper comments").press("outline_comments")

    chair.press("comments_answer").submit(state="open")

    assert "Marked as" in chair.last.reply
    assert "author" not in chair.last.reply


def test_decisions_promise_nothing_to_an_erased_author(group):
    author = group.someone("editor")
    practices.share(author)
    practices.share(author)
    membership.erase(group, author)

    accepted = group.chair.type("/practice accept P-1").last.reply
    rejected = group.chair.type("/practice reject P-2").submit().last.reply

    assert "has been accepted" in accepted
    assert "has been rejected" in rejected
    assert "the author" not in accepted + rejected


def test_guest_who_became_a_member_is_exported_and_imported_alike(group):
    guest = group.someone("external")

    group.chair.type("/sig members change").submit(person=guest.account, role="member")

    assert guest.role == "member"
    copies.check_export(group)


@pytest.mark.parametrize("pause", ["off", "always"])
def test_withdrawn_minutes_bring_the_chair_one_message(group, pause):
    chair = group.chair.type(f"/sig pause {pause}")
    meetings.hold_meeting(group)
    notes = f"Minutes of M-1\nDecision: Meet in May.\nAction: {chair.name} to book"
    chair.say(notes).press("Save and post.*")
    everyday.pass_days(group, days=1)

    editor = group.someone("editor").type("/meeting minutes M-1")
    event = editor.press("Withdraw.*").submit().last

    (message,) = [o for o in event.outputs if o.reader is chair and o.kind == "message"]
    assert "have been withdrawn" in message.text
    assert ("Do you have notes" in message.text) is (pause == "off")


def test_old_buttons_do_not_read_an_erased_name_from_slack_again(group):
    chair = group.chair
    member = group.someone("member")
    table = f"Action;Status\nThank {member.name};open\n".encode()
    form = filled_forms.as_markdown(filled_forms.ANSWERS | {"title": member.name})
    old = chair.upload("actions.csv", table).offered()
    old += chair.upload("form.md", form.encode()).offered()
    old += chair.say(
        f"Minutes\nWe met.\nDecision: Thank {member.name}.\nAction: Write"
    ).offered()
    membership.erase(group, member)

    for action_id in ("spreadsheet_take", "practice_import_take", "content_other"):
        assert any(button.action_id == action_id for button in old)
        assert "deleted since you sent this" in chair.press(action_id, old).last.reply

    erasure.check_tables(group)
    assert "Saved" in chair.upload("new.csv", table).press("Save.*").last.reply


def _is_warned_of_duplicate(group, person):
    db = group.bot.db
    origin = members.Origin(
        team_id=group.workspace.team_id, user_id=person.account, channel_id=CHANNEL
    )
    content = load_practice(group.bot.convenor).content
    caller = members.find(db, origin)
    with db.read() as session:
        work = UserUnitOfWork.for_caller(caller, session, group.clock())
        return bool(queries.possible_duplicates(work, content))


def test_guest_loses_sight_of_a_practice_when_consent_is_withdrawn(group):
    author = group.someone("editor")
    guest = group.someone("external")
    practices.share(author, what="Drones deliver insulin.")
    group.chair.type("/practice accept P-1")

    def is_shown(person):
        lines = ("/practice show P-1", "/sig search drones")
        shown = {"insulin" in person.type(line).last.reply for line in lines}
        return {*shown, _is_warned_of_duplicate(group, person)}

    assert is_shown(guest) == {True}
    author.type("/sig privacy").press("privacy_choose").submit(consents=[])

    assert is_shown(guest) == {False}
    assert is_shown(group.chair) == {True}
