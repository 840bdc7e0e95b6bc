"""The secret address of a person's calendar: given, changed, switched off, read.

The secret has 256 random bits and is shown once; what is stored is its SHA-256. A
slow hash would protect nothing more: nobody can guess 256 bits.
"""

import hashlib
import hmac
import secrets

from sqlmodel import Session

from bot.domain.calendars import Calendar, Feed, Invitation, uid_of
from bot.domain.clock import Clock
from bot.domain.errors import StaleVersionError
from bot.domain.permissions import Permission, may
from bot.services.callers import today
from bot.services.work import Asked, saves
from storage import calendars as rows
from storage import meetings as meeting_rows
from storage import members as member_rows
from storage import sigs
from storage.database import Database

_BYTES = 32
# Enough of the hash to tell one address from the next; it opens nothing.
_MARK = 16
_STALE = (
    "This was done already. Type /meeting calendar to see how your calendar stands."
)


@saves(Permission.READ_MEETINGS)
def open_feed(work: Asked) -> Feed:
    """Give the caller an address; where they have one, say that they do."""
    known = rows.token_of(work.session, work.sig.id, work.caller.person.id)
    return Feed(sig=work.sig, mark=known[:_MARK]) if known else _make(work, seen=None)


@saves(Permission.READ_MEETINGS)
def renew(work: Asked, *, mark: str) -> Feed:
    """Give the caller another address; the one of this ``mark`` stops at once.

    Raises:
        StaleVersionError: the caller changed it meanwhile, for example by pressing
            twice.
    """
    known = rows.token_of(work.session, work.sig.id, work.caller.person.id)
    if (known or "")[:_MARK] != mark:
        raise StaleVersionError(_STALE)
    return _make(work, seen=known)


@saves(Permission.READ_MEETINGS)
def switch_off(work: Asked) -> Feed:
    """Let the caller's address stop; a second time changes nothing."""
    person_id = work.caller.person.id
    if rows.remove(work.session, work.sig.id, person_id):
        work.log("switched_off", "calendar", person_id)
    return Feed(sig=work.sig)


def read(db: Database, clock: Clock, *, secret: str) -> Calendar | None:
    """Return the calendar that a secret opens; None when it opens none.

    None also when its owner left the group, or an external's last day is over.
    """
    token = _hash(secret)
    with db.read() as session:
        found = rows.find(session, token)
        # What is not known is compared too, so that both take the same time.
        known = found[2] if found else _hash("")
        if not hmac.compare_digest(known, token) or found is None:
            return None
        calendar = _calendar(session, clock, sig_id=found[0], person_id=found[1])
    if calendar and (new := [e for e in calendar.entries if e.meeting.uid is None]):
        with db.begin() as session:
            for each in new:
                rows.keep_uid(session, each.meeting.id, each.uid)
    return calendar


def _make(work: Asked, *, seen: str | None) -> Feed:
    secret = secrets.token_urlsafe(_BYTES)
    token, person_id = _hash(secret), work.caller.person.id
    if not rows.replace(work.session, work.sig.id, person_id, token=token, seen=seen):
        raise StaleVersionError(_STALE)
    work.log("switched_on", "calendar", person_id)
    return Feed(sig=work.sig, mark=token[:_MARK], secret=secret)


def _hash(secret: str) -> str:
    return hashlib.sha256(secret.encode("utf-8", "replace")).hexdigest()


def _calendar(
    session: Session, clock: Clock, *, sig_id: int, person_id: int
) -> Calendar | None:
    """Return what somebody may see; what is cancelled vanishes from it.

    Whoever reads a calendar takes what it holds now in place of what it held; many
    programs go on showing an entry that only says it is cancelled.
    """
    actor = member_rows.actor(session, sig_id, person_id)
    sig = sigs.get(session, sig_id)
    day = today(clock, sig)
    if actor is None or not may(actor, Permission.READ_MEETINGS, today=day):
        return None
    changed_at = rows.changed_at(session, sig_id)
    return Calendar(
        sig=sig,
        entries=tuple(
            Invitation(
                meeting=each,
                sig=sig,
                uid=uid_of(sig, each),
                made_at=changed_at[each.id],
                changed_at=changed_at[each.id],
            )
            for each in meeting_rows.all_meetings(session, sig_id)
            if not each.is_cancelled and actor.may_attend(each.number)
        ),
    )
