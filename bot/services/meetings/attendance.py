"""Meeting attendance: read by members, recorded by the chair or secretariat."""

from dataclasses import replace

from bot.domain.common.errors import ErrorMessage, InvalidTransitionError, NotFoundError
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.permissions import Permission, Role
from bot.domain.group.cluster_profiles import sort_clusters
from bot.domain.group.registers import EditResult
from bot.domain.meetings import Attendance, Meeting, Rsvp
from bot.domain.meetings import attendance as attendance_rules
from bot.domain.meetings.attendance import AttendanceRecord, AttendanceSheet
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command, query
from bot.services.meetings.lookup import (
    get_by_number,
    quorum_count,
    resolve_meeting,
    visible_meetings,
)
from bot.services.meetings.rsvps import forecast_of
from storage.common.database import lock_globally
from storage.group import guests as guest_rows
from storage.group import successions as succession_rows
from storage.meetings import attendance as attendance_rows
from storage.meetings import records as meeting_rows
from storage.meetings import rsvps as rsvp_rows

_NONE_STARTED = ErrorMessage(
    "No meeting has started yet, so there's no attendance to record. Use /meeting list "
    "to see what's planned.",
    next_step="/meeting list",
)


@query(Permission.READ_RSVP)
def get_sheet(work: UserUnitOfWork, *, text: str) -> AttendanceSheet:
    """Return the attendance of the named meeting, or of the latest one."""
    return _sheet(work, _resolve_meeting(work, text))


@query(Permission.MARK_ATTENDANCE)
def editable_sheet(work: UserUnitOfWork, *, text: str) -> AttendanceSheet:
    """Return the attendance for the modal: as recorded, or suggested from the RSVPs."""
    return _sheet(work, _require_editable(work, _resolve_meeting(work, text)))


@command(Permission.MARK_ATTENDANCE)
def record(
    work: UserUnitOfWork, *, number: int, digest: str, values: FormValues
) -> EditResult[AttendanceRecord]:
    """Save the attendance exactly as entered in the modal.

    ``digest`` is the fingerprint of what was stored when the modal was opened.
    """
    session = work.session
    sig_id = work.sig.id
    form = FormReader(values)
    lock_globally(session)
    meeting = _require_editable(work, get_by_number(work, number))
    stored = attendance_rules.from_meeting(meeting)
    clusters = _clusters(work, meeting)
    marked = attendance_rules.parse_form(
        form, clusters=clusters, externals=possible_guests(work, meeting)
    )
    form.raise_errors()
    if marked == stored:
        return EditResult(stored=stored)  # a repeated submission
    if stored.digest != digest:
        return EditResult(stored=stored, unsaved=marked)
    attendance_rows.save(session, sig_id, meeting.id, marked.attendance)
    meeting_rows.change(session, sig_id, replace(meeting, guests=marked.guests))
    work.audit("marked attendance", "meeting", meeting.id)
    return EditResult(stored=marked)


def _resolve_meeting(work: UserUnitOfWork, text: str) -> Meeting:
    """Return the named meeting, or the one that started most recently."""
    if text.strip():
        return resolve_meeting(work, text)
    started = [
        meeting
        for meeting in visible_meetings(work)
        if not attendance_rules.reason_not_editable(meeting, now=work.now)
    ]
    if not started:
        raise NotFoundError(_NONE_STARTED)
    return max(started, key=lambda meeting: (meeting.starts_at, meeting.number))


def _require_editable(work: UserUnitOfWork, meeting: Meeting) -> Meeting:
    if reason := attendance_rules.reason_not_editable(meeting, now=work.now):
        raise InvalidTransitionError(reason)
    return meeting


def expected(work: UserUnitOfWork, meeting: Meeting) -> Attendance:
    """Return the attendance that the replies to the invitation suggest."""
    people = work.directory().people
    guests = possible_guests(work, meeting)
    answers = rsvp_rows.of_meeting(work.session, meeting.id)
    keys = (people.get(r.person_id, "") for r in answers if r.answer is Rsvp.YES)
    return attendance_rules.suggest(
        forecast_of(work, meeting),
        clusters=_clusters(work, meeting),
        externals=tuple(key for key in keys if key in guests),
    ).attendance


def _sheet(work: UserUnitOfWork, meeting: Meeting) -> AttendanceSheet:
    clusters = _clusters(work, meeting)
    guests = possible_guests(work, meeting)
    stored = marked = attendance_rules.from_meeting(meeting)
    if stored == AttendanceRecord():
        marked = AttendanceRecord(attendance=expected(work, meeting))
    may_mark = work.may(Permission.MARK_ATTENDANCE)
    return AttendanceSheet(
        meeting=meeting,
        stored=stored,
        marked=marked,
        count=quorum_count(work, meeting.attendance.present),
        clusters=clusters,
        externals=guests,
        may_mark=may_mark
        and not attendance_rules.reason_not_editable(meeting, now=work.now),
    )


def _clusters(work: UserUnitOfWork, meeting: Meeting) -> dict[str, str]:
    """Return the clusters that could have attended, including former ones."""
    lineage = succession_rows.lineage(work.session, work.sig.id)
    attendance = meeting.attendance
    recorded = {*attendance.present, *attendance.apologies, *attendance.absent}
    active = [cluster.key for cluster in sort_clusters(work.active_clusters())]
    ended = sorted(recorded - set(active))
    return {key: lineage.name(key) for key in (*active, *ended)}


def possible_guests(work: UnitOfWork, meeting: Meeting) -> dict[str, str]:
    """Map the keys of guests who could have attended to their display names."""
    parties = work.directory()
    organisations = guest_rows.organisations(work.session, work.sig.id)
    names = {}
    for member in work.roster():
        membership = member.membership
        key = parties.people.get(member.person.id)
        is_external = membership.role is Role.EXTERNAL
        is_invited = (
            membership.meetings is None or meeting.number in membership.meetings
        )
        attended = key in meeting.attendance.external_present
        if key and ((is_external and is_invited) or attended):
            name = member.person.display_name or "Guest"
            organisation = organisations.get(member.person.id)
            names[key] = f"{name}, {organisation}" if organisation else name
    return names
