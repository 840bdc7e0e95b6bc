"""Stores unsubmitted input from larger forms."""

from datetime import timedelta

from bot.domain.clock import Clock
from bot.services.work import Asked, reads, saves
from storage import unsent as rows
from storage.database import Database
from storage.unsent import Typed

_KEPT = timedelta(days=30)


@reads(None)
def find(work: Asked, *, form: str) -> Typed:
    """Return the caller's unsubmitted input for a form."""
    _, typed = rows.find(work.session, work.caller.person.id, work.sig.id, form)
    return typed


@saves(None)
def keep(work: Asked, *, form: str, view: str, typed: Typed) -> None:
    """Save the caller's input, ignoring late events from a form already submitted."""
    key = (work.session, work.caller.person.id, work.sig.id, form)
    stored_view, before = rows.find(*key)
    if typed and (stored_view != view or before):
        rows.keep(*key, view=view, typed={**before, **typed})


@saves(None)
def forget(work: Asked, *, view: str) -> None:
    """Discard the draft of a modal that the caller has submitted."""
    rows.forget(work.session, work.caller.person.id, view)


def forget_old(db: Database, clock: Clock) -> None:
    """Delete drafts that have not been touched for 30 days."""
    with db.begin() as session:
        rows.forget_before(session, clock() - _KEPT)
