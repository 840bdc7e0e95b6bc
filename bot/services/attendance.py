"""Meeting attendance: read by members, recorded by the chair or secretariat."""

from dataclasses import replace

from bot.domain import attendance as rules
from bot.domain.attendance import Marked, Sheet
from bot.domain.errors import InvalidTransitionError, NotFoundError
from bot.domain.meetings import Meeting, Rsvp
from bot.domain.permissions import Permission, Role
from bot.domain.registers import Edited
from bot.domain.registers.clusters import ordered
from bot.domain.registers.typed import Typed, Values
from bot.services.meetings import asked, count_of, invited, numbered
from bot.services.rsvps import forecast_of
from bot.services.work import Asked, reads, saves
from storage import attendance as rows
from storage import externals, meetings, successions
from storage import rsvps as rsvp_rows
from storage.database import alone

_NONE = "No meeting has started yet, so there's no attendance to record."


@reads(Permission.READ_RSVP)
def shown(work: Asked, *, text: str) -> Sheet:
    """Return the attendance of the named meeting, or of the latest one."""
    return _sheet(work, _asked(work, text))


@reads(Permission.MARK_ATTENDANCE)
def markable(work: Asked, *, text: str) -> Sheet:
    """Return the attendance for the modal: as recorded, or suggested from the RSVPs."""
    return _sheet(work, _markable(work, _asked(work, text)))


@saves(Permission.MARK_ATTENDANCE)
def mark(work: Asked, *, number: int, digest: str, typed: Values) -> Edited[Marked]:
    """Save the attendance exactly as entered in the modal.

    ``digest`` is the fingerprint of what was stored when the modal was opened.
    """
    session, sig_id, form = work.session, work.sig.id, Typed(typed)
    alone(session)
    meeting = _markable(work, numbered(work, number))
    stored, clusters = rules.of_meeting(meeting), _clusters(work, meeting)
    marked = rules.read(form, clusters=clusters, externals=_externals(work, meeting))
    form.require()
    if marked == stored:
        return Edited(stored=stored)  # a repeated submission
    if stored.digest != digest:
        return Edited(stored=stored, typed=marked)
    rows.save(session, sig_id, meeting.id, marked.attendance)
    meetings.change(session, sig_id, replace(meeting, guests=marked.guests))
    work.log("marked attendance", "meeting", meeting.id)
    return Edited(stored=marked)


def _asked(work: Asked, text: str) -> Meeting:
    """Return the named meeting, or the one that started most recently."""
    if text.strip():
        return asked(work, text)
    begun = [each for each in invited(work) if not rules.refusal(each, now=work.now)]
    if not begun:
        raise NotFoundError(_NONE)
    return max(begun, key=lambda each: (each.starts_at, each.number))


def _markable(work: Asked, meeting: Meeting) -> Meeting:
    if reason := rules.refusal(meeting, now=work.now):
        raise InvalidTransitionError(reason)
    return meeting


def _sheet(work: Asked, meeting: Meeting) -> Sheet:
    clusters, guests = _clusters(work, meeting), _externals(work, meeting)
    stored = marked = rules.of_meeting(meeting)
    if stored == Marked():
        people = work.directory().people
        answers = rsvp_rows.of_meeting(work.session, meeting.id)
        keys = (people.get(e.person_id, "") for e in answers if e.answer is Rsvp.YES)
        coming = tuple(key for key in keys if key in guests)
        expected = forecast_of(work, meeting)
        marked = rules.suggested(expected, clusters=clusters, externals=coming)
    may_mark = work.may(Permission.MARK_ATTENDANCE)
    return Sheet(
        meeting=meeting,
        stored=stored,
        marked=marked,
        count=count_of(work, meeting.attendance.present),
        clusters=clusters,
        externals=guests,
        may_mark=may_mark and not rules.refusal(meeting, now=work.now),
    )


def _clusters(work: Asked, meeting: Meeting) -> dict[str, str]:
    """Return the clusters that could have attended, including former ones."""
    lineage = successions.lineage(work.session, work.sig.id)
    attendance = meeting.attendance
    noted = {*attendance.present, *attendance.apologies, *attendance.absent}
    active = [e.key for e in ordered(work.active_clusters())]
    ended = sorted(noted - set(active))
    return {key: lineage.name(key) for key in (*active, *ended)}


def _externals(work: Asked, meeting: Meeting) -> dict[str, str]:
    """Map the keys of guests who could have attended to their display names."""
    who = work.directory()
    organisations = externals.organisations(work.session, work.sig.id)
    names = {}
    for member in work.roster():
        place, key = member.place, who.people.get(member.person.id)
        is_external = place.role is Role.EXTERNAL
        is_invited = place.meetings is None or meeting.number in place.meetings
        was_there = key in meeting.attendance.external_present
        if key and ((is_external and is_invited) or was_there):
            name = member.person.display_name or "Guest"
            organisation = organisations.get(member.person.id)
            names[key] = f"{name}, {organisation}" if organisation else name
    return names
