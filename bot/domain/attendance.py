"""Meeting attendance, suggested from RSVPs and recorded by the chair or secretariat."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import datetime

from bot.domain.meetings import Attendance, Meeting, MeetingStatus, MinutesStatus
from bot.domain.minutes import BEGUN
from bot.domain.quorum import Count, Forecast
from bot.domain.registers.typed import Typed
from bot.domain.text import digest

MOST_GUESTS = 20
GUEST_LIMIT = 120
_BOTH = (
    "{} is listed both as present and under apologies. Please remove it from one list."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Marked:
    """An attendance record: keys of clusters and invited guests, and other guests."""

    attendance: Attendance = field(default_factory=Attendance)
    guests: tuple[str, ...] = ()

    @property
    def digest(self) -> str:
        """A fingerprint for detecting concurrent edits."""
        return digest(repr((self.attendance, self.guests)))[:16]


@dataclass(frozen=True, slots=True, kw_only=True)
class Sheet:
    """A meeting's attendance, with names by key.

    ``marked`` pre-fills the modal: it is ``stored`` if anything is recorded, otherwise
    a suggestion from the RSVPs. ``may_mark`` says whether the reader may edit it.
    """

    meeting: Meeting
    stored: Marked
    marked: Marked
    count: Count
    clusters: Mapping[str, str] = field(default_factory=dict)
    externals: Mapping[str, str] = field(default_factory=dict)
    may_mark: bool = False

    @property
    def is_marked(self) -> bool:
        """Whether attendance has been recorded."""
        return self.stored != Marked()


def of_meeting(meeting: Meeting) -> Marked:
    """Return a meeting's stored attendance."""
    return Marked(attendance=meeting.attendance, guests=meeting.guests)


def suggested(
    expected: Forecast, *, clusters: Collection[str], externals: tuple[str, ...]
) -> Marked:
    """Suggest attendance from the RSVPs, to pre-fill the modal.

    ``externals`` are the invited guests who accepted.
    """
    present = tuple(key for key in clusters if key in expected.coming)
    apologies = tuple(key for key in clusters if key in expected.declined)
    attendance = Attendance(
        present=present, apologies=apologies, external_present=externals
    )
    return Marked(attendance=attendance)


def read(
    form: Typed, *, clusters: Mapping[str, str], externals: Mapping[str, str]
) -> Marked:
    """Parse the modal. Clusters in neither list are absent."""
    present = form.choices("present", clusters)
    apologies = form.choices("apologies", clusters)
    for key in apologies:
        if key in present:
            form.complain("apologies", _BOTH.format(clusters.get(key, key)))
    absent = [key for key in clusters if key not in {*present, *apologies}]
    return Marked(
        attendance=Attendance(
            present=present,
            apologies=apologies,
            absent=tuple(absent),
            external_present=form.choices("externals", externals),
        ),
        guests=form.lines("guests", most=MOST_GUESTS, limit=GUEST_LIMIT),
    )


def refusal(meeting: Meeting, *, now: datetime) -> str | None:
    """Return why attendance cannot be recorded now, or None if it can."""
    if meeting.status is MeetingStatus.CANCELLED:
        return (
            f"{meeting.ref} was cancelled, so there's no attendance to record. Use "
            "/meeting list to find another meeting."
        )
    if meeting.status not in BEGUN and now < meeting.starts_at:
        return (
            f"You can record attendance once {meeting.ref} has started. To see who's "
            f"expected, use /meeting rsvp {meeting.ref}."
        )
    if meeting.minutes_status is MinutesStatus.APPROVED:
        return (
            f"The minutes of {meeting.ref} have been approved, so the attendance "
            "can't be changed. You can note a correction at the next meeting instead."
        )
    return None
