"""Keeps what somebody types into a larger form, until it is sent."""

from datetime import timedelta

from bot.domain.clock import Clock
from bot.services.work import Asked, reads, saves
from storage import unsent as rows
from storage.database import Database
from storage.unsent import Typed

_KEPT = timedelta(days=30)


@reads(None)
def find(work: Asked, *, form: str) -> Typed:
    """Return what the caller typed into a form and did not send."""
    _, typed = rows.find(work.session, work.caller.person.id, work.sig.id, form)
    return typed


@saves(None)
def keep(work: Asked, *, form: str, view: str, typed: Typed) -> None:
    """Keep what the caller types; what comes late of a form that was sent is not."""
    place = (work.session, work.caller.person.id, work.sig.id, form)
    known, before = rows.find(*place)
    if typed and (known != view or before):
        rows.keep(*place, view=view, typed={**before, **typed})


@saves(None)
def forget(work: Asked, *, view: str) -> None:
    """Forget what stood in a modal that the caller has sent."""
    rows.forget(work.session, work.caller.person.id, view)


def forget_old(db: Database, clock: Clock) -> None:
    """Delete what nobody has gone on with for a month."""
    with db.begin() as session:
        rows.forget_before(session, clock() - _KEPT)
