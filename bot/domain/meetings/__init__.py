"""Meetings with their agenda, attendance by cluster, and decisions."""

from bot.domain.meetings.models import (
    STARTED,
    UPCOMING,
    AgendaItem,
    AgendaState,
    Attendance,
    Decision,
    DecisionStatus,
    Meeting,
    MeetingStatus,
    MinutesStatus,
    Rsvp,
    Votes,
    require_agenda_item,
)
