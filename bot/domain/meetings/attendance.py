"""Meeting attendance, suggested from RSVPs and recorded by the chair or secretariat."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import datetime

from bot.domain.common.errors import ErrorMessage
from bot.domain.common.form_input import FormReader
from bot.domain.common.text import digest
from bot.domain.meetings.models import (
    STARTED,
    Attendance,
    Meeting,
    MeetingStatus,
    MinutesStatus,
)
from bot.domain.meetings.quorum import AttendanceForecast, QuorumCount

MAX_GUESTS = 20
GUEST_LIMIT = 120
_LISTED_TWICE = (
    "{} is listed both as present and under apologies. Please remove it from one list."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class AttendanceRecord:
    """An attendance record: keys of clusters and invited guests, and other guests."""

    attendance: Attendance = field(default_factory=Attendance)
    guests: tuple[str, ...] = ()

    @property
    def digest(self) -> str:
        """A fingerprint for detecting concurrent edits."""
        return digest(repr((self.attendance, self.guests)))[:16]


@dataclass(frozen=True, slots=True, kw_only=True)
class AttendanceSheet:
    """A meeting's attendance, with names by key.

    ``marked`` pre-fills the modal: it is ``stored`` if anything is recorded, otherwise
    a suggestion from the RSVPs. ``may_mark`` says whether the reader may edit it.
    """

    meeting: Meeting
    stored: AttendanceRecord
    marked: AttendanceRecord
    count: QuorumCount
    clusters: Mapping[str, str] = field(default_factory=dict)
    externals: Mapping[str, str] = field(default_factory=dict)
    may_mark: bool = False

    @property
    def is_marked(self) -> bool:
        """Whether attendance has been recorded."""
        return self.stored != AttendanceRecord()


def from_meeting(meeting: Meeting) -> AttendanceRecord:
    """Return a meeting's stored attendance."""
    return AttendanceRecord(attendance=meeting.attendance, guests=meeting.guests)


def suggest(
    expected: AttendanceForecast,
    *,
    clusters: Collection[str],
    externals: tuple[str, ...],
) -> AttendanceRecord:
    """Suggest attendance from the RSVPs, to pre-fill the modal.

    ``externals`` are the invited guests who accepted.
    """
    present = tuple(key for key in clusters if key in expected.coming)
    apologies = tuple(key for key in clusters if key in expected.declined)
    attendance = Attendance(
        present=present, apologies=apologies, external_present=externals
    )
    return AttendanceRecord(attendance=attendance)


def parse_form(
    form: FormReader, *, clusters: Mapping[str, str], externals: Mapping[str, str]
) -> AttendanceRecord:
    """Parse the modal. Clusters in neither list are absent."""
    present = form.choices("present", clusters)
    apologies = form.choices("apologies", clusters)
    for key in apologies:
        if key in present:
            form.add_error("apologies", _LISTED_TWICE.format(clusters.get(key, key)))
    absent = [key for key in clusters if key not in {*present, *apologies}]
    return AttendanceRecord(
        attendance=Attendance(
            present=present,
            apologies=apologies,
            absent=tuple(absent),
            external_present=form.choices("externals", externals),
        ),
        guests=form.lines("guests", max_lines=MAX_GUESTS, limit=GUEST_LIMIT),
    )


def reason_not_editable(meeting: Meeting, *, now: datetime) -> str | None:
    """Return why attendance cannot be recorded now, or None if it can."""
    if meeting.status is MeetingStatus.CANCELLED:
        return ErrorMessage(
            f"{meeting.ref} was cancelled, so there's no attendance to record. Use "
            "/meeting list to find another meeting.",
            next_step="/meeting list",
        )
    if meeting.status not in STARTED and now < meeting.starts_at:
        return ErrorMessage(
            f"You can record attendance once {meeting.ref} has started. To see who's "
            f"expected, use /meeting rsvp {meeting.ref}.",
            next_step=f"/meeting rsvp {meeting.ref}",
        )
    if meeting.minutes_status is MinutesStatus.APPROVED:
        return (
            f"The minutes of {meeting.ref} have been approved, so the attendance "
            "can't be changed. You can note a correction at the next meeting instead."
        )
    return None
