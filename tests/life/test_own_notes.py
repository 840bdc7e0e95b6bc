"""A chair's own notes give true minutes, with one press for each question."""

import pytest

from bot.documents import read_text
from templates.common.forms import read_values

from life.rules import everyday, membership
from support.databases import stored

pytestmark = pytest.mark.slow

NOTES = "Meeting notes, 24 November 2026\nWe had a long talk.\nDecision: Buy a van\n"


@pytest.fixture
def chair(new_group):
    """The chair, after a weekly meeting that they had accepted."""
    with new_group() as group:
        membership.found_group(group)
        chair = group.chair
        chair.type("/meeting schedule every Tuesday from 24 November at 10:00").submit()
        chair.type("/meeting next").press("Attending")
        chair.type(f"/action {chair.name} to book a room by Monday").press("Save.*")
        everyday.pass_days(group, 4)
        yield chair


def printed(chair):
    files = chair.group.workspace.files.values()
    pdf = [each for each in files if each.name.endswith(".pdf")][-1]
    return " ".join(read_text(pdf.name, pdf.data).split())


def preview(chair):
    (message,) = (each for each in chair.messages() if "Check the" in each.text)
    return message


def press(chair, label):
    return chair.press(label, chair.buttons_in([preview(chair)]))


def test_answers_reach_the_pdf(chair):
    chair.upload("notes.txt", NOTES.encode())
    assert len(chair.last.replies) == 1
    assert "M-2 on 1 December" in chair.last.reply

    press(chair, "Yes, they came")
    message = preview(chair)
    (block,) = (b["block_id"] for b in message.blocks if "review" in b["block_id"])
    chair.do("ticks", lambda: chair.client.choose(message, block, ["15000"]))
    press(chair, "Cancel M-2").submit(scope="This meeting only")
    assert "M-3 on 8 December" in str(preview(chair).blocks)
    press(chair, "Save and post minutes")

    assert "Present" in printed(chair)
    assert "Done" in printed(chair)
    assert "The next meeting is on 8 December" in printed(chair)


def test_unknown_attendance_is_printed_only_once_it_is_recorded(chair):
    chair.type(f"/meeting minutes {NOTES}").press("Save and post minutes")
    assert "present" not in printed(chair).lower()

    chair.type("/meeting attendance")
    chair.do("saves", chair.client.submit).press("Correct the minutes")

    assert "I've posted the corrected minutes" in chair.last.reply
    assert "Present" in printed(chair)


@pytest.mark.parametrize(
    ("label", "total"), [("Save this too", 2), ("Leave it out", 1)]
)
def test_save_asks_once_about_untouched_suggestions(chair, label, total):
    chair.type(f"/meeting minutes {NOTES}\nQuentin will call the printer.")
    assert "Call the printer" in press(chair, "Save and post minutes").last.reply

    assert "have been posted" in chair.press(label).last.reply

    assert len(chair.group.bot.values("SELECT id FROM action_item")) == total


def test_preview_follows_the_next_meeting_when_it_is_moved(chair):
    chair.type(f"/meeting minutes {NOTES}")

    press(chair, "Move M-2").submit(day="2026-12-03", scope="This meeting only")

    assert "M-2 on 3 December" in str(preview(chair).blocks)


def test_form_to_move_the_next_meeting_has_the_date_in_the_notes(chair):
    change = "Next meeting moved to Thursday 3 Dec at 14:00 because of the fair."
    chair.type(f"/meeting minutes {NOTES}\n{change}")

    values = read_values(press(chair, "Move M-2").client.view)

    assert (values["day"], values["time"]) == ("2026-12-03", "14:00")
    chair.submit(day=values["day"], scope="This meeting only")
    assert "*Next meeting:* M-2 on 3 December" in str(preview(chair).blocks)


def test_senders_cluster_is_expected_without_a_reply(chair):
    group = chair.group
    editor = group.someone("editor")
    *_, first, second = group.bot.rows("SELECT id FROM cluster ORDER BY id")
    for person, cluster in ((chair, first), (editor, second)):
        values = {"cluster_id": cluster["id"]}
        stored.update(group.bot.db, "membership", values, person_id=person.id)

    assert "Nordic Medtech" in editor.type(f"/meeting minutes {NOTES}").last.reply


def test_longest_list_of_open_actions_fits_when_all_are_ticked(chair):
    title = "write the long and detailed report on all regional pilots of the year"
    tasks = "".join(f"Action: All to {title}, part {n}\n" for n in range(17))
    chair.type(f"/meeting minutes {NOTES}{tasks}")
    press(chair, "Save and post minutes")
    everyday.pass_days(chair.group, 7)
    decisions = "".join(f"Decision: Buy van number {n}\n" for n in range(12))
    chair.type(f"/meeting minutes M-2\n{decisions}\nNo meeting in August.")
    message = preview(chair)
    for block in (each for each in message.blocks if "review" in each["block_id"]):
        values = [each["value"] for each in block["elements"][0]["options"]]
        chair.client.enter(message, block["block_id"], values)

    press(chair, "Yes")

    assert "Approve the minutes of M-1" in str(preview(chair).blocks)
    assert "15 marked as done" in press(chair, "Save and post minutes").last.reply


def test_channel_is_not_read_in_place_of_a_deleted_thread(chair):
    with chair.group.workspace.change():
        chair.group.workspace.channels[chair.channel].messages.clear()
    chair.do("chats", lambda: chair.client.say(chair.channel, "Decision: Have lunch"))

    reply = chair.type(f"/meeting minutes {NOTES}").last.reply

    assert "Buy a van" in reply
    assert "lunch" not in reply


@pytest.mark.parametrize("days", [0, 3])
def test_saved_preview_loses_its_buttons(chair, days):
    chair.upload("notes.txt", NOTES.encode())
    if days:
        everyday.pass_days(chair.group, days)

    press(chair, "Save and post minutes")

    assert not [
        each for each in chair.messages() if "Save and post" in str(each.blocks)
    ]


def test_next_meeting_is_not_questioned_again_once_one_is_cancelled(chair):
    chair.type(f"/meeting minutes {NOTES}No meeting next week.")
    assert "the next meeting?" in str(preview(chair).blocks)

    press(chair, "Cancel M-2").submit(scope="This meeting only")

    assert "the next meeting?" not in str(preview(chair).blocks)


def test_guest_can_be_chosen_as_present(chair):
    chair.type(f"/meeting minutes {NOTES}")
    blocks = press(chair, "Choose who came").client.view["blocks"]
    (menu,) = (each["element"] for each in blocks if each["block_id"] == "guests")

    chair.submit(guests=[menu["options"][0]["value"]])
    press(chair, "Save and post minutes")

    assert "Invited guests: 1" in printed(chair)


def test_reminder_points_to_an_unsaved_preview(chair):
    chair.type(f"/meeting minutes {NOTES}")

    for _ in range(5):
        everyday.pass_days(chair.group, 1)

    assert any("already sent them" in str(each.blocks) for each in chair.messages())


def test_agenda_counts_a_task_for_all_clusters_once(chair):
    chair.type(f"/meeting minutes {NOTES}Action: All to send logos by 26 November")
    press(chair, "Save and post minutes")
    everyday.pass_days(chair.group, 2)

    assert "2 actions are open (2 overdue)" in chair.type("/meeting agenda").last.reply


@pytest.mark.parametrize(
    ("label", "due"), [("Save this too", "2026-12-15"), ("Leave it out", "2026-11-23")]
)
def test_save_asks_once_about_an_unanswered_postponement(chair, label, due):
    chair.type(
        f"/meeting minutes {NOTES}\nThe room is postponed, maybe to 15 December."
    )
    assert "now due on 15 December" in press(chair, "Save and post minutes").last.reply

    assert "have been posted" in chair.press(label).last.reply

    assert [*map(str, chair.group.bot.values("SELECT due_on FROM action_item"))] == [
        due
    ]


def test_uncertain_items_can_be_unticked_one_by_one(chair):
    notes = f"{NOTES}\nI have paid for a room.\nQuentin will call the printer."
    chair.type(f"/meeting minutes {notes}")
    assert "“I have paid for a room.”" in str(preview(chair).blocks)
    assert "Mark A-1 as done" in str(press(chair, "Save and post minutes").last.reply)
    (message,) = (each for each in chair.messages() if "too?" in each.text)
    (block,) = (b["block_id"] for b in message.blocks if "printer" in str(b))

    chair.do("unticks", lambda: chair.client.choose(message, block, []))
    chair.press("Save these too", chair.buttons_in([message]))

    assert chair.group.bot.values("SELECT status FROM action_item") == ["done"]


def test_many_uncertain_items_are_shown_a_screenful_at_a_time(chair):
    words = "with the région's “long” agreement " * 8
    choices = "".join(f"We print {n} posters {words}{n}.\n\n" for n in range(11, 21))
    chair.type(f"/meeting minutes {NOTES}\n{choices}I have paid for a room.")
    press(chair, "Save and post minutes")

    assert "Mark A-1 as done" in chair.press("Save these too").last.reply
    assert "have been posted" in chair.press("Save this too").last.reply


def test_offer_to_cancel_a_meeting_ends_once_it_is_cancelled(chair):
    chair.upload("notes.txt", f"{NOTES}No meetings in December.".encode())
    press(chair, "Save and post minutes")
    offers = [each for each in chair.messages() if "still scheduled" in each.text]

    chair.press("Cancel M-2", chair.buttons_in(offers)).submit(
        scope="This meeting only"
    )

    shown = str([each.blocks for each in chair.messages()])
    assert "M-2 on 1 December 2026 is still" not in shown
    assert "M-3 on 8 December 2026 is still" in shown
    assert "Undo" in shown
