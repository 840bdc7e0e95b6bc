"""A meeting while it is held: its thread, notes and their form, the skeleton."""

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
CHANGED = paragraph("The note is changed.")
STATES = {
    DecisionStatus.PROPOSED: "open",
    DecisionStatus.ADOPTED: "adopted",
    DecisionStatus.REJECTED: "not adopted",
    DecisionStatus.SUPERSEDED: "superseded",
}
ITEM_STATES = {
    AgendaState.PROPOSED: "proposed, not taken up",
    AgendaState.ACCEPTED: "",
    AgendaState.DONE: "done",
    AgendaState.DEFERRED: "moves to the next meeting",
    AgendaState.WITHDRAWN: "withdrawn",
}
_END = Sure(
    "End the meeting?",
    "What is unfinished moves to the next meeting, and I post what has been "
    "recorded. Notes can still be added until the minutes are approved.",
    "End it",
    "Not yet",
)
_MEANWHILE = (
    ":warning: Somebody else changed this note meanwhile. Theirs reads: {} Saving now "
    "keeps yours."
)
_NO_POINT = "none"
_NOTES = 8
_LINE = 300
_SHOWN = 2500
_SHORT = 280
_TITLE = 200


def head(record: Record) -> Post:
    """Open the thread under which a meeting is held, with all that it needs."""
    meeting, value = record.meeting, record.meeting.number
    if meeting.status is MeetingStatus.HELD:
        text = f"*{name_of(meeting)}* is over. Its notes are in this thread."
        return paragraph(text, *_after(meeting))
    text = (
        f"*{name_of(meeting)}* has begun. Reply in this thread to take notes, for "
        "example “Action: Anna to send the slides by Friday”, or use the buttons. "
        "Both go into the minutes."
    )
    return Post.of(
        text,
        "\n".join(_agenda(meeting)),
        button("Note", NOTE, value),
        button("Decision", DECISION, value),
        button("Action", ACTION, value),
        button("Agenda", AGENDA, value),
        button("Attendance", MARK, value),
        button("End the meeting", END, value, sure=_END),
    )


def _after(meeting: Meeting) -> list[ButtonElement]:
    value = meeting.number
    return [button("Minutes", MINUTES, value), button("Add a note", NOTE, value)]


def noted_in_thread(noted: Noted) -> Post:
    """Show a note in the thread; who wrote it is not said."""
    note, agenda = noted.note, noted.meeting.agenda
    about = next((each.title for each in agenda if each.id == note.agenda_item_id), "")
    lead = f":memo: _{mrkdwn(cut(about, _TITLE))}_\n" if about else ":memo: "
    body = mrkdwn(note.text)
    change = button("Change", NOTE_CHANGE, note.id)
    said = lead + cut(body, SECTION_LIMIT - 300)
    return Post.of(said, change, text=cut(f":memo: {body}", _SHORT))


def skeleton(record: Record) -> Post:
    """Say what is known at the end of a meeting; the minutes are made of it."""
    meeting = record.meeting
    text = f"*{name_of(meeting)}* is over. This is what has been recorded so far."
    notes = [f"• {mrkdwn(cut(each.text, _SHORT))}" for each in record.notes]
    parts = {
        "Agenda": [*_agenda(meeting)],
        "Decisions": [*map(decision_line, record.decisions)],
        "Actions": [*map(_action, record.actions)],
        "Done since the last meeting": [*map(_done, record.read_out)],
        "Notes": some(notes, _NOTES, "_and {} more in the minutes_"),
    }
    quorum = [quorum_line(record.present)] if has_vote(meeting) else []
    lines = [text, "", *_present(record.present), *quorum, ""]
    for heading, found in parts.items():
        lines += [f"*{heading}*", *found, ""] if found else []
    if not any(parts[each] for each in ("Decisions", "Actions", "Notes")):
        lines.append("_Nothing so far. The minutes will follow._")
    return Post(text=text, blocks=blocks_of(packed(lines)[:40], _after(meeting)))


def started(meeting: Meeting) -> Post:
    """Tell whoever started a meeting what to do now."""
    return paragraph(
        f"{meeting.ref} has begun. Its thread is in the channel, and replies there "
        "go into the minutes."
    )


def ended(meeting: Meeting) -> Post:
    """Tell whoever ended a meeting what comes next."""
    text = (
        f"{meeting.ref} is over, and I've posted what was recorded. You can "
        "add your own notes, or circulate the minutes as they are."
    )
    return paragraph(text, *_after(meeting))


def thanks(noted: Noted) -> Post:
    """Tell whoever wrote a note where it went."""
    note, meeting = noted.note, noted.meeting
    text = f"Noted: it goes into the notes of {meeting.ref}."
    if noted.is_late:
        text = (
            f"{meeting.ref} is over; your note goes into its minutes, as added after "
            "the meeting. That works until they are approved."
        )
    change = button("Change it", NOTE_CHANGE, note.id)
    return paragraph(text, change)


def note_form(
    about: About,
    meeting: Meeting,
    stored: Note | None = None,
    typed: Note | None = None,
) -> View:
    """Ask for a note; ``typed`` was not saved, because somebody else was first."""
    known = typed or stored or Note(text="")
    hint = "The minutes name nobody unless you write a name here."
    text = forms.text(
        "text",
        "What was said",
        known.text,
        limit=MAX_NOTE,
        lines=True,
        required=True,
        hint=hint,
    )
    warning = None
    if stored and typed:
        warning = forms.note(_MEANWHILE.format(mrkdwn(cut(stored.text, _SHOWN))))
    point = about_point(meeting, known.agenda_item_id)
    name, title = CHANGE_FORM if stored else NEW_FORM, f"Note in {meeting.ref}"
    return forms.modal(name, about, warning, text, point, title=title)


def about_point(meeting: Meeting, item_id: int | None) -> list[Block]:
    """Ask which point of the agenda something is about, where there are any."""
    points = {str(e.id): f"{at}. {e.title}" for at, e in enumerate(meeting.agenda, 1)}
    chosen = str(item_id) if str(item_id) in points else _NO_POINT
    words = {_NO_POINT: "No point of the agenda"} | points
    return [forms.menu("item", "About", words, chosen)] if points else []


def read_point(typed: Values) -> int | None:
    """Read which point that is."""
    item = str(typed.get("item"))
    return int(item) if item.isdecimal() else None


def name_of(meeting: Meeting) -> str:
    """Return its number and title, escaped."""
    return f"{meeting.ref}: {mrkdwn(cut(meeting.title, _TITLE))}"


def kind_word(decision: Decision) -> str:
    """Return how it was or is decided."""
    return sentence_case(plain_words(DecisionKind.said(decision.kind)))


def quorum_line(present: Present) -> str:
    """Say whether enough clusters were there, or that nobody noted who was."""
    if present.is_met is None:
        return "Who was there is not noted yet, so no quorum is counted."
    met = "met" if present.is_met else "not met"
    return (
        f"Quorum {met}: {len(present.clusters)} of {present.seats} clusters were "
        f"there; {count(present.needed, 'cluster')} needed."
    )


def votes_line(decision: Decision) -> str:
    """Return the votes of the clusters as totals, or nothing."""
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
    said = [kind_word(decision).lower(), STATES[decision.status], votes_line(decision)]
    if decision.quorum_met is False:
        said.append("no quorum")
    text = mrkdwn(cut(decision.text, _LINE))
    return f"*{decision.ref}* {text} _({'; '.join(filter(None, said))})_"


def _action(done: Done) -> str:
    """Return an action on one line, with who does it."""
    action = done.action
    owner = mrkdwn(done.owner) if done.owner else ":warning: needs an owner"
    due = f", due {long_date(action.due_on)}" if action.due_on else ""
    return f"*{done.ref}* {mrkdwn(cut(action.title, _LINE))} ({owner}{due})"


def _done(done: Done) -> str:
    """Return an action that was done on one line."""
    action = done.action
    facts = [mrkdwn(done.owner)] if done.owner else []
    if action.done_on:
        facts.append(f"done on {long_date(action.done_on)}")
    said = f" ({', '.join(facts)})" if facts else ""
    return f"*{done.ref}* {mrkdwn(cut(action.title, _LINE))}{said}"


def _present(present: Present) -> Iterator[str]:
    """Yield who was there: clusters by name, others by number."""
    named = present.clusters, present.apologies, present.guests
    for title, names in zip(("Present", "Apologies", "Guests"), named, strict=True):
        if names:
            yield f"{title}: {mrkdwn(', '.join(names))}"
    if present.externals:
        yield f"Invited externals: {present.externals}"


def _agenda(meeting: Meeting) -> Iterator[str]:
    """Yield the points of the agenda with what became of them."""
    for number, item in enumerate(meeting.agenda, 1):
        state = ITEM_STATES[item.state]
        yield f"{number}. {mrkdwn(item.title)}" + (f" _({state})_" if state else "")
