"""A live meeting in Slack: its thread, notes, note modal and closing summary."""

from collections.abc import Iterator

from slack_sdk.models.blocks import Block, ButtonElement
from slack_sdk.models.views import View

from bot.domain.agendas import has_vote
from bot.domain.decisions import DecisionKind, Recorded
from bot.domain.meetings import (
    AgendaState,
    Decision,
    DecisionStatus,
    Meeting,
    MeetingStatus,
)
from bot.domain.minutes import MAX_NOTE, Done, Note, Noted, Present, Record
from bot.domain.registers.typed import Values
from templates import forms
from templates.attendance import MARK
from templates.documents.words import count, long_date, plain_words, sentence_case
from templates.forms import About
from templates.messages import (
    SECTION_LIMIT,
    Post,
    Sure,
    blocks_of,
    button,
    packed,
    paragraph,
    some,
)
from templates.text import cut, mrkdwn

NOTE = "meeting_note"
NOTE_CHANGE = "meeting_note_change"
DECISION = "meeting_decision"
ACTION = "meeting_action"
AGENDA = "agenda_show"
END = "meeting_end"
MINUTES = "minutes_open"
NEW_FORM = "meeting_note_new"
CHANGE_FORM = "meeting_note_edit"
CHANGED = paragraph("The note has been updated.")
STATES = {
    DecisionStatus.PROPOSED: "open",
    DecisionStatus.ADOPTED: "adopted",
    DecisionStatus.REJECTED: "not adopted",
    DecisionStatus.SUPERSEDED: "superseded",
}
ITEM_STATES = {
    AgendaState.PROPOSED: "proposed, not discussed",
    AgendaState.ACCEPTED: "",
    AgendaState.DONE: "done",
    AgendaState.DEFERRED: "deferred to the next meeting",
    AgendaState.WITHDRAWN: "withdrawn",
}
_END = Sure(
    "End the meeting?",
    "Unfinished items will move to the next meeting and I'll post a summary. You can "
    "still add notes until the minutes are approved.",
    "End meeting",
    "Not yet",
)
_MEANWHILE = (
    ":warning: Someone else has just edited this note. It now reads: {}\nSave again "
    "to keep your version."
)
_NO_POINT = "none"
_NOTES = 8
_LINE = 300
_SHOWN = 2500
_SHORT = 280
_TITLE = 200


def head(record: Record) -> Post:
    """Render the message that starts a meeting's thread, with the meeting controls."""
    meeting, value = record.meeting, record.meeting.number
    if meeting.status is MeetingStatus.HELD:
        text = f"*{name_of(meeting)}* has ended. The notes are in this thread."
        return paragraph(text, *_after(meeting))
    text = (
        f"*{name_of(meeting)}* has started. To take notes, reply in this thread (for "
        "example, “Action: Anna to send the slides by Friday”) or use the buttons. "
        "Both go into the minutes."
    )
    return Post.of(
        text,
        "\n".join(_agenda(meeting)),
        button("Add note", NOTE, value),
        button("Record decision", DECISION, value),
        button("Add action", ACTION, value),
        button("Agenda", AGENDA, value),
        button("Attendance", MARK, value),
        button("End meeting", END, value, sure=_END),
    )


def _after(meeting: Meeting) -> list[ButtonElement]:
    value = meeting.number
    return [button("Minutes", MINUTES, value), button("Add note", NOTE, value)]


def noted_in_thread(noted: Noted) -> Post:
    """Render a note for the thread, without naming its author."""
    note, agenda = noted.note, noted.meeting.agenda
    about = next((each.title for each in agenda if each.id == note.agenda_item_id), "")
    lead = f":memo: _{mrkdwn(cut(about, _TITLE))}_\n" if about else ":memo: "
    body = mrkdwn(note.text)
    change = button("Edit", NOTE_CHANGE, note.id)
    text = lead + cut(body, SECTION_LIMIT - 300)
    return Post.of(text, change, text=cut(f":memo: {body}", _SHORT))


def skeleton(record: Record) -> Post:
    """Summarise what was recorded when a meeting ends, as the basis of the minutes."""
    meeting = record.meeting
    text = f"*{name_of(meeting)}* has ended. Here's what has been recorded so far."
    notes = [f"• {mrkdwn(cut(each.text, _SHORT))}" for each in record.notes]
    parts = {
        "Agenda": [*_agenda(meeting)],
        "Decisions": [*map(decision_line, record.decisions)],
        "Actions": [*map(_action, record.actions)],
        "Completed since the last meeting": [*map(_done, record.read_out)],
        "Notes": some(notes, _NOTES, "_and {} more in the minutes_"),
    }
    quorum = [quorum_line(record.present)] if has_vote(meeting) else []
    lines = [text, "", *_present(record.present), *quorum, ""]
    for heading, entries in parts.items():
        lines += [f"*{heading}*", *entries, ""] if entries else []
    if not any(parts[each] for each in ("Decisions", "Actions", "Notes")):
        lines.append("_Nothing so far. The minutes will follow._")
    return Post(text=text, blocks=blocks_of(packed(lines)[:40], _after(meeting)))


def started(meeting: Meeting) -> Post:
    """Confirm that a meeting has started and explain how to take notes."""
    return paragraph(
        f"{meeting.ref} has started. I've opened a thread in the channel, and replies "
        "there will go into the minutes."
    )


def ended(meeting: Meeting) -> Post:
    """Confirm that a meeting has ended and offer the next steps."""
    text = (
        f"{meeting.ref} has ended and I've posted a summary. You can add your own "
        "notes, or circulate the minutes as they are."
    )
    return paragraph(text, *_after(meeting))


def thanks(noted: Noted) -> Post:
    """Confirm a note to its author."""
    note, meeting = noted.note, noted.meeting
    text = f"Added to the notes of {meeting.ref}."
    if noted.is_late:
        text = (
            f"{meeting.ref} has already ended, so your note will appear in the "
            "minutes as a later addition. Notes can be added until the minutes are "
            "approved."
        )
    change = button("Edit note", NOTE_CHANGE, note.id)
    return paragraph(text, change)


def note_form(
    about: About,
    meeting: Meeting,
    stored: Note | None = None,
    typed: Note | None = None,
) -> View:
    """Return the note modal. ``typed`` is unsaved input after a conflict."""
    note = typed or stored or Note(text="")
    hint = "The minutes won't name anyone unless you do so here."
    text = forms.text(
        "text",
        "Note",
        note.text,
        limit=MAX_NOTE,
        lines=True,
        required=True,
        hint=hint,
    )
    warning = None
    if stored and typed:
        warning = forms.note(_MEANWHILE.format(mrkdwn(cut(stored.text, _SHOWN))))
    point = about_point(meeting, note.agenda_item_id)
    name, title = CHANGE_FORM if stored else NEW_FORM, f"Note for {meeting.ref}"
    return forms.modal(name, about, warning, text, point, title=title)


def about_point(meeting: Meeting, item_id: int | None) -> list[Block]:
    """Return the agenda item menu, if the meeting has an agenda."""
    points = {str(e.id): f"{at}. {e.title}" for at, e in enumerate(meeting.agenda, 1)}
    chosen = str(item_id) if str(item_id) in points else _NO_POINT
    words = {_NO_POINT: "No agenda item"} | points
    return [forms.menu("item", "Agenda item", words, chosen)] if points else []


def read_point(typed: Values) -> int | None:
    """Return the id of the selected agenda item."""
    item = str(typed.get("item"))
    return int(item) if item.isdecimal() else None


def name_of(meeting: Meeting) -> str:
    """Return the meeting's reference and title, escaped."""
    return f"{meeting.ref}: {mrkdwn(cut(meeting.title, _TITLE))}"


def kind_word(decision: Decision) -> str:
    """Return the label of the decision method."""
    return sentence_case(plain_words(DecisionKind.said(decision.kind)))


def quorum_line(present: Present) -> str:
    """Say whether the quorum was met, or that attendance is missing."""
    if present.is_met is None:
        return "Attendance has not been recorded, so the quorum was not checked."
    met = "met" if present.is_met else "not met"
    return (
        f"Quorum {met}: {len(present.clusters)} of {present.seats} clusters present, "
        f"{count(present.needed, 'cluster')} required."
    )


def votes_line(decision: Decision) -> str:
    """Return the vote totals, or an empty string if there was no vote."""
    if decision.votes is None:
        return ""
    votes = decision.votes
    return (
        f"{votes.in_favour} in favour, {votes.against} against, "
        f"{count(votes.abstain, 'abstention')}"
    )


def decision_line(recorded: Recorded) -> str:
    """Return a decision on one line."""
    decision = recorded.decision
    facts = [kind_word(decision).lower(), STATES[decision.status], votes_line(decision)]
    if decision.quorum_met is False:
        facts.append("no quorum")
    text = mrkdwn(cut(decision.text, _LINE))
    return f"*{decision.ref}* {text} _({'; '.join(filter(None, facts))})_"


def _action(done: Done) -> str:
    """Return an action as one line, with its owner."""
    action = done.action
    owner = mrkdwn(done.owner) if done.owner else ":warning: needs an owner"
    due = f", due {long_date(action.due_on)}" if action.due_on else ""
    return f"*{done.ref}* {mrkdwn(cut(action.title, _LINE))} ({owner}{due})"


def _done(done: Done) -> str:
    """Return a completed action as one line."""
    action = done.action
    facts = [mrkdwn(done.owner)] if done.owner else []
    if action.done_on:
        facts.append(f"completed on {long_date(action.done_on)}")
    suffix = f" ({', '.join(facts)})" if facts else ""
    return f"*{done.ref}* {mrkdwn(cut(action.title, _LINE))}{suffix}"


def _present(present: Present) -> Iterator[str]:
    """Yield the attendance: clusters by name, invited guests as a count."""
    named = present.clusters, present.apologies, present.guests
    for title, names in zip(("Present", "Apologies", "Guests"), named, strict=True):
        if names:
            yield f"{title}: {mrkdwn(', '.join(names))}"
    if present.externals:
        yield f"Invited guests: {present.externals}"


def _agenda(meeting: Meeting) -> Iterator[str]:
    """Yield the agenda items with their status."""
    for number, item in enumerate(meeting.agenda, 1):
        state = ITEM_STATES[item.state]
        yield f"{number}. {mrkdwn(item.title)}" + (f" _({state})_" if state else "")
