"""Minutes: notes, versions, corrections and the workflow from draft to approval."""

from bot.domain.minutes.imports import NotesImport
from bot.domain.minutes.models import (
    LATER_ADDITIONS,
    MAX_CORRECTION,
    MAX_REASON,
    MinutedAction,
    MinutedAttendance,
    MinutesApproval,
    MinutesCoverage,
    MinutesFeedback,
    MinutesSource,
    MinutesVersion,
    Note,
    SavedFeedback,
    SavedNote,
    latest_version,
    minuted_actions,
)
