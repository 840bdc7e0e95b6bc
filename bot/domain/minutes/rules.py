"""The workflow of minutes, from draft to approval."""

from bot.domain.common.errors import InvalidTransitionError
from bot.domain.meetings import STARTED, Meeting, MeetingStatus, MinutesStatus


def require_started(meeting: Meeting) -> None:
    """Check that a meeting has started, so that it can have minutes.

    Raises:
        InvalidTransitionError: It has not started yet or was cancelled.
    """
    if meeting.status is MeetingStatus.CANCELLED:
        raise InvalidTransitionError(
            f"{meeting.ref} was cancelled, so it has no minutes."
        )
    if meeting.status not in STARTED:
        raise InvalidTransitionError(
            f"{meeting.ref} hasn't taken place yet: it's on "
            f"{meeting.starts_local:%-d %B %Y}. If it was held earlier, send me the "
            "notes and set the date in the preview."
        )


def require_open(meeting: Meeting) -> None:
    """Check that the minutes can still be edited.

    Raises:
        InvalidTransitionError: They are approved, or the meeting has not started.
    """
    require_started(meeting)
    if meeting.minutes_status is MinutesStatus.APPROVED:
        raise InvalidTransitionError(
            f"The minutes of {meeting.ref} have been approved and can't be changed. "
            "To raise this at the next meeting, use /meeting agenda.",
            next_step="/meeting agenda",
        )


def require_held(meeting: Meeting) -> None:
    """Check that a meeting has ended.

    Raises:
        InvalidTransitionError: It is still in progress or has not taken place.
    """
    require_started(meeting)
    if meeting.status is not MeetingStatus.HELD:
        raise InvalidTransitionError(
            f"{meeting.ref} is still in progress. End it first with /meeting end."
        )


def status_after_edit(meeting: Meeting) -> MinutesStatus:
    """Return the status of the minutes after an edit.

    Raises:
        InvalidTransitionError: They are approved, or the meeting has not started.
    """
    require_open(meeting)
    is_first = meeting.minutes_status is MinutesStatus.NONE
    return MinutesStatus.DRAFT if is_first else meeting.minutes_status


def status_after_circulation(meeting: Meeting) -> MinutesStatus:
    """Return the status of the minutes after circulating them.

    Raises:
        InvalidTransitionError: They are approved, or the meeting has not ended.
    """
    require_open(meeting)
    require_held(meeting)
    return MinutesStatus.CIRCULATED


def status_after_approval(meeting: Meeting) -> MinutesStatus:
    """Return the status of the minutes after approval.

    Raises:
        InvalidTransitionError: They have not been circulated.
    """
    require_held(meeting)
    if meeting.minutes_status in {MinutesStatus.CIRCULATED, MinutesStatus.APPROVED}:
        return MinutesStatus.APPROVED
    raise InvalidTransitionError(
        f"The minutes of {meeting.ref} haven't been circulated yet. Open them with "
        f"/meeting minutes {meeting.ref} and select Circulate first.",
        next_step=f"/meeting minutes {meeting.ref}",
    )
