"""Stores unsubmitted input from larger forms."""

from datetime import timedelta

from bot.domain.common.clock import Clock
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from storage.common import form_drafts
from storage.common.database import Database
from storage.common.form_drafts import DraftValues

_RETENTION = timedelta(days=30)


@query(None)
def find(work: UserUnitOfWork, *, form: str) -> DraftValues:
    """Return the caller's unsubmitted input for a form."""
    _, values = form_drafts.find(work.session, work.caller.person.id, work.sig.id, form)
    return values


@command(None)
def save_draft(
    work: UserUnitOfWork, *, form: str, view: str, values: DraftValues
) -> None:
    """Save the caller's input, ignoring late events from a form already submitted."""
    key = (work.session, work.caller.person.id, work.sig.id, form)
    stored_view, before = form_drafts.find(*key)
    if values and (stored_view != view or before):
        form_drafts.save(*key, view=view, typed={**before, **values})


@command(None)
def discard(work: UserUnitOfWork, *, view: str) -> None:
    """Discard the draft of a modal that the caller has submitted."""
    form_drafts.clear(work.session, work.caller.person.id, view)


def delete_expired(db: Database, clock: Clock) -> None:
    """Delete drafts that have not been touched for 30 days."""
    with db.begin() as session:
        form_drafts.delete_before(session, clock() - _RETENTION)
