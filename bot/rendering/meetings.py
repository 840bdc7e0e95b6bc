"""Outbox renderers for meetings, polls, minutes, decisions and action items."""

from collections.abc import Callable, Mapping

from bot.domain.meetings import Meeting
from bot.domain.meetings.reminders import Rung
from bot.domain.meetings.views import Shown
from bot.domain.outbox import Message, MessageKind
from bot.rendering.common import Earlier, Render, renderer
from bot.services import (
    actions,
    agendas,
    decisions,
    holding,
    minutes,
    polls,
    rsvps,
)
from bot.services import calendars as enclosing
from bot.services.actions import common as action_common
from bot.services.actions import digests, nudging, showing, working
from bot.services.meetings import listing, reminding, telling
from bot.services.notes import drafts
from bot.services.work import Told
from storage.database import Database
from templates import agendas as agenda_views
from templates import calendars
from templates import decisions as decision_views
from templates import holding as thread
from templates import minutes as minutes_views
from templates import polls as poll_cards
from templates.actions import answers as action_answers
from templates.actions import digests as digest_views
from templates.actions import newforms as action_views
from templates.actions import reminders as action_reminders
from templates.meetings import notices as meeting_notices
from templates.messages import Post
from templates.minutes import notes as notes_views
from templates.minutes import requests


def _again(db: Database, message: Message) -> Post | None:
    """Re-render the earlier message that this one updates."""
    earlier = rsvps.earlier_of(db, message)
    return RENDER[earlier.kind](db, earlier) if earlier else None


def _meeting(
    view: Callable[[Shown], Post], find: Told[Meeting] = telling.for_message
) -> Render:
    def render(db: Database, message: Message) -> Post | None:
        meeting = find(db, message)
        return view(listing.for_card(db, message.sig_id, meeting)) if meeting else None

    return render


def _reminder(db: Database, message: Message) -> Post | None:
    reminder = reminding.for_message(db, message)
    if reminder is None:
        return None
    if reminder.rung is Rung.SOON and (work := nudging.open_work(db, message)):
        return action_reminders.with_open_work(meeting_notices.reminder(reminder), work)
    if reminder.rung is not Rung.AGENDA:
        return meeting_notices.reminder(reminder)
    agenda = agendas.for_message(db, message)
    return (
        meeting_notices.agenda(reminder, agenda_views.posted(agenda))
        if agenda
        else None
    )


RENDER: Mapping[MessageKind, Render] = {
    MessageKind.MEETING_ANNOUNCED: _meeting(meeting_notices.announced),
    MessageKind.MEETING_NUDGE: _meeting(meeting_notices.nudge, rsvps.unanswered),
    MessageKind.MEETING_MOVED: _meeting(meeting_notices.moved),
    MessageKind.MEETING_CHANGED: _meeting(meeting_notices.changed),
    MessageKind.MEETING_REOPENED: _meeting(meeting_notices.reopened),
    MessageKind.MEETING_CANCELLED: _meeting(meeting_notices.cancelled),
    MessageKind.MEETING_OVERTAKEN: renderer(
        telling.overtaken_for_message, meeting_notices.overtaken
    ),
    MessageKind.MEETING_HOLIDAY: renderer(
        telling.question_for_message, meeting_notices.question
    ),
    MessageKind.SERIES_ANNOUNCED: renderer(
        telling.series_for_message, meeting_notices.series
    ),
    MessageKind.SERIES_ENDED: renderer(
        telling.series_for_message, meeting_notices.series_ended
    ),
    MessageKind.MEETING_REMINDER: _reminder,
    MessageKind.MINUTES_MISSING: renderer(
        reminding.missing_minutes_for_message, requests.request
    ),
    MessageKind.MEETING_LINK_MISSING: renderer(
        reminding.missing_link_for_message, meeting_notices.missing_link
    ),
    MessageKind.MEETING_FILE_NOTE: renderer(enclosing.note_for_message, calendars.note),
    MessageKind.MEETING_ANSWERS: _again,
    MessageKind.AGENDA_PROPOSED: renderer(agendas.proposal_of, agenda_views.proposals),
    MessageKind.POLL_OPENED: renderer(polls.for_message, poll_cards.question),
    MessageKind.POLL_REFRESH: renderer(polls.for_message, poll_cards.question),
    MessageKind.POLL_OVER: renderer(polls.for_message, poll_cards.question),
    MessageKind.POLL_REMINDER: renderer(polls.for_message, poll_cards.reminder),
    MessageKind.POLL_RESULT: renderer(polls.for_message, poll_cards.result),
    MessageKind.POLL_RESULT_REFRESH: renderer(polls.for_message, poll_cards.result),
    MessageKind.POLL_ZONE: renderer(polls.for_message, poll_cards.zone_corrected),
    MessageKind.MEETING_STARTED: renderer(holding.started_for_message, thread.head),
    MessageKind.MEETING_CLOSED: renderer(holding.ended_for_message, thread.head),
    MessageKind.MEETING_ENDED: renderer(holding.ended_for_message, thread.skeleton),
    MessageKind.MEETING_NOTE: renderer(
        holding.note_for_message, thread.noted_in_thread
    ),
    MessageKind.MEETING_NOTE_REFRESH: renderer(
        holding.note_for_message, thread.noted_in_thread
    ),
    MessageKind.DECISION_RECORDED: renderer(
        decisions.for_message, decision_views.public
    ),
    MessageKind.DECISION_REFRESH: renderer(
        decisions.for_message, decision_views.public
    ),
    MessageKind.DECISION_DECIDED: renderer(
        decisions.decided_for_message, decision_views.decided
    ),
    MessageKind.ACTION_RECORDED: renderer(actions.for_message, action_views.in_thread),
    MessageKind.ACTION_REFRESH: renderer(actions.for_message, action_views.in_thread),
    MessageKind.ACTION_CHANGED: renderer(working.for_notice, action_answers.notice),
    MessageKind.ACTIONS_ASSIGNED: renderer(
        nudging.assigned_for_message, action_reminders.assigned
    ),
    MessageKind.NOTES_FORWARDED: renderer(
        drafts.forwarded_for_message, notes_views.forwarded
    ),
    MessageKind.ACTIONS_CARRIED: renderer(
        showing.for_message, action_reminders.carried
    ),
    MessageKind.ACTIONS_TO_ASSIGN: renderer(
        showing.to_assign_for_message, action_reminders.to_assign
    ),
    MessageKind.ACTION_REMINDER: renderer(
        nudging.for_message, action_reminders.reminder
    ),
    MessageKind.ACTION_REMINDER_REFRESH: renderer(
        nudging.for_message, action_reminders.reminder
    ),
    MessageKind.ACTION_DIGEST: renderer(digests.for_message, digest_views.digest),
    MessageKind.ACTION_DIGEST_REFRESH: renderer(
        digests.for_message, digest_views.digest
    ),
    MessageKind.MINUTES_CIRCULATED: renderer(minutes.for_message, minutes_views.public),
    MessageKind.MINUTES_REFRESH: renderer(minutes.for_message, minutes_views.public),
    MessageKind.MINUTES_CORRECTION: renderer(
        minutes.correction_for_message, minutes_views.correction
    ),
}
UPDATES: Mapping[MessageKind, Earlier] = {
    MessageKind.POLL_REFRESH: polls.announcement_of,
    MessageKind.POLL_OVER: polls.announcement_of,
    MessageKind.POLL_RESULT_REFRESH: polls.result_of,
    MessageKind.MEETING_ANSWERS: rsvps.earlier_of,
    MessageKind.MEETING_OVERTAKEN: telling.overtaken,
    MessageKind.MEETING_CLOSED: holding.head_of,
    MessageKind.MEETING_NOTE_REFRESH: holding.shown_note,
    MessageKind.ACTION_REMINDER_REFRESH: nudging.earlier_of,
    MessageKind.ACTION_DIGEST_REFRESH: nudging.earlier_of,
    MessageKind.DECISION_REFRESH: decisions.recorded_message,
    MessageKind.ACTION_REFRESH: action_common.recorded_message,
    MessageKind.MINUTES_REFRESH: minutes.circulated_message,
}
