"""Storage for meeting attendance."""

from sqlmodel import Session

from bot.domain.meetings import Attendance
from storage.common.statements import delete_rows, insert_row
from storage.group.directory import directory
from storage.meetings.child_rows import attendance_values
from storage.tables import AttendanceRow


def save(
    session: Session, sig_id: int, meeting_id: int, attendance: Attendance
) -> None:
    """Replace a meeting's attendance.

    Raises:
        InvalidInputError: It refers to an unknown person or cluster.
    """
    parties = directory(session, sig_id)
    delete_rows(session, AttendanceRow, meeting_id=meeting_id)
    for (person_id, cluster_id), values in attendance_values(attendance, parties):
        values |= {"person_id": person_id, "cluster_id": cluster_id}
        insert_row(session, AttendanceRow, meeting_id=meeting_id, **values)
