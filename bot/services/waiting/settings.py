"""A person's notification settings, which apply to Slack and email in all groups."""

from dataclasses import replace
from datetime import date, timedelta

from bot.domain.common.errors import InvalidInputError
from bot.domain.group.models import Person
from bot.services.group.unit_of_work import UserUnitOfWork, command
from storage.group import members as member_rows

_LONGEST_PAUSE = timedelta(days=366)


@command(None, after_access=True)
def set_reminders(
    work: UserUnitOfWork, *, enabled: bool, paused_until: date | None = None
) -> Person:
    """Turn the caller's reminders on or off, or pause them."""
    if paused_until and not work.today <= paused_until <= work.today + _LONGEST_PAUSE:
        raise InvalidInputError({"day": "Please choose a day within the next year."})
    person = member_rows.person(work.session, work.caller.person.id)
    # Pausing never turns on reminders that were off.
    is_reminded = person.is_reminded if paused_until else enabled
    updated = replace(person, is_reminded=is_reminded, paused_until=paused_until)
    return member_rows.save_person(work.session, updated)


@command(None, after_access=True)
def set_digest(work: UserUnitOfWork, *, enabled: bool) -> Person:
    """Turn the caller's digest off, or turn it on and end whatever suppresses it."""
    person = member_rows.person(work.session, work.caller.person.id)
    updated = replace(person, wants_digest=enabled)
    if enabled:
        updated = replace(updated, is_reminded=True, paused_until=None)
    return member_rows.save_person(work.session, updated)
