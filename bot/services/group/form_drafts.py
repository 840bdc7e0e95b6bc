"""Stores unsubmitted input from larger forms."""

from datetime import timedelta
from itertools import islice

from bot.domain.common.clock import Clock
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from storage.common import form_drafts
from storage.common.database import Database
from storage.common.form_drafts import DraftValues

# Unsent text is personal data, and docs/privacy.md promises these periods.
_RETENTION = timedelta(days=30)
# A chair may not return to their notes until after a summer break.
_NOTES_RETENTION = timedelta(days=100)
_MAX_OFFERED = 20


@query(None)
def find(work: UserUnitOfWork, *, form: str) -> DraftValues:
    """Return the caller's unsubmitted input for a form."""
    _, values = form_drafts.find(work.session, work.caller.person.id, work.sig.id, form)
    return values


@query(None)
def offered(work: UserUnitOfWork, *, form: str, view: str) -> dict[str, DraftValues]:
    """Return the latest drafts that the modal ``view`` can restore, by key."""
    drafts = form_drafts.of_other_views(
        work.session, work.caller.person.id, work.sig.id, form, view
    )
    return dict(islice(drafts.items(), _MAX_OFFERED))


@command(None)
def discard_offered(work: UserUnitOfWork, *, keys: list[str]) -> None:
    """Discard drafts that the caller has restored or does not want."""
    form_drafts.clear_keys(work.session, work.caller.person.id, work.sig.id, keys)


@command(None)
def save_draft(
    work: UserUnitOfWork,
    *,
    form: str,
    view: str,
    values: DraftValues,
    ts: float | None = None,
) -> None:
    """Save the caller's input, unless a later event or a submission got here first.

    ``ts`` is Slack's time of the event, if it has one.
    """
    key = (work.session, work.caller.person.id, work.sig.id, form)
    latest = form_drafts.lock_latest_ts(*key)
    if ts and latest and ts < latest:
        return
    stored_view, before = form_drafts.find(*key)
    if values and (stored_view != view or before):
        typed = {**before, **values, form_drafts.EVENT_TS: ts or latest}
        form_drafts.save(*key, view=view, typed=typed)


@command(None)
def discard(work: UserUnitOfWork, *, view: str, form: str = "") -> None:
    """Discard the draft of a submitted modal, and ignore late input for ``form``."""
    person_id = work.caller.person.id
    form_drafts.clear(work.session, person_id, view)
    if form:
        form_drafts.save(
            work.session, person_id, work.sig.id, form, view=view, typed={}
        )


def delete_expired(db: Database, clock: Clock) -> None:
    """Delete drafts untouched for 30 days, or for 100 if they are unsaved notes."""
    with db.begin() as session:
        form_drafts.delete_except_unsaved_notes(session, clock() - _RETENTION)
        form_drafts.delete_before(session, clock() - _NOTES_RETENTION)
