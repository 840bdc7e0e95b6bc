"""The buttons and commands that open the forms which `every_button` does not show."""

import json
import re

from templates.meetings.cards import MeetingButton

from support.slack import every_button
from support.slack.interactions import ButtonPress

# Buttons that open the forms that no command opens.
OPENERS = re.compile(
    r"edit|answer|substitute|correct|votes|wording|object|more|other|settings|link"
    r"|snooze|block|move_to|extend|ask|reject|changes|mark|notes_add|upload|deadline|rsvp"
)


def presses(harness):
    """Yield the user's name, the action id and the button of each press."""
    scene = harness.scene
    for action_id, (pressed, *_) in every_button.presses(harness).items():
        if action_id == "practice_question_answer":
            question = f"{scene.ids.accepted}:{scene.sig.id}:transfer"
            yield "author", action_id, ButtonPress(question)
        elif action_id == "notes_correct":
            continue  # a menu; `notes_new_item` opens the same form
        elif OPENERS.search(action_id):
            yield "chair", action_id, pressed
    for action_id, value in _record_buttons(scene):
        yield "chair", action_id, ButtonPress(str(value))
    correction = f"{scene.ids.correction}:{scene.sig.id}"
    yield "author", "practice_correction_object", ButtonPress(correction)


def chair_commands(scene):
    planned = f"M-{scene.ids.planned}"
    lines = [f"/meeting move {planned}", f"/meeting cancel {planned}"]
    return [*lines, "/whitepaper import", "/whitepaper title", "/whitepaper credit"]


def _record_buttons(scene):
    """Yield the buttons that open a form only for a certain record."""
    ids = scene.ids
    group = scene.sig.id
    yield "action_due", f"{group}:{ids.action_open}"
    yield "action_evidence", f"{group}:{ids.action_done}"
    yield "agenda_edit", ids.agenda_item
    yield "comments_open", 1
    yield "decision_enter", ids.decision_open
    yield "decision_reword", ids.decision_first
    yield "meeting_note_change", ids.minutes_note_of["UCHAIR"]
    yield "members_change_one", "UMEMBER"
    yield "minutes_withdraw", ids.circulated_meeting
    yield "minutes_move", MeetingButton(sig_id=group, number=ids.circulated_meeting)
    yield "notes_new_item", f"{group}:draft{group}:0"
    yield "notes_some_clusters", f"{group}:draft{group}:0"
    yield "minutes_upload", ids.circulated_meeting
    yield "notes_meeting", f"{group}:draft{group}:0"
    yield "outline_add", 1
    yield "poll_deadline", f"{ids.poll_open}:{group}:0"
    yield "privacy_choose", group
    yield "whitepaper_settle", json.dumps({"i": ids.conflict, "g": group})
    for verb in ("adopt", "merge", "supersede"):
        for number in (1, ids.consulted):
            yield f"recommendation_{verb}", json.dumps({"r": number, "g": group})
