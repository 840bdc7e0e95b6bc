"""Data rights (access, export, correction, erasure) and retention."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta

from bot.domain.clock import Clock
from bot.domain.errors import InvalidInputError, NotFoundError
from bot.domain.mailboxes import Purpose
from bot.domain.members import require_chair_left
from bot.domain.outbox import REMINDERS, Message, MessageKind
from bot.domain.permissions import LEADERS, Actor, Permission, Role
from bot.domain.privacy import (
    NAME_LIMIT,
    Choices,
    Consent,
    Copy,
    Keeping,
    Period,
    Preview,
    Signs,
    Use,
    full_names,
)
from bot.domain.registers.typed import Typed
from bot.domain.sigs import Person, Sig
from bot.services import letters
from bot.services.callers import Caller, Origin, sig_of
from bot.services.members.changing import end_place
from bot.services.work import Asked, Work, reads, saves
from storage import clusters, members, networks, sigs, themes, trail
from storage.database import Database
from storage.privacy import erasing, finding, redacting, register
from storage.privacy.redacting import RowVersion
from storage.whitepaper import editions

_NOTHING = "This group hasn't stored any data about {}."

# What a pause suppresses; Home still shows all of it.
_PAUSABLE = REMINDERS | {MessageKind.CALL_ASKED, MessageKind.ACTIONS_ASSIGNED}
_LONGEST_PAUSE = timedelta(days=366)


def uses() -> Mapping[Use, Sequence[str]]:
    """Return the kinds of personal data that may be stored, by purpose."""
    return register.uses()


def subject(db: Database, origin: Origin) -> Caller:
    """Return the data subject; a non-member gets no other permissions.

    Raises:
        NotFoundError: Nothing is stored about them.
    """
    with db.read() as session:
        sig = sig_of(session, origin)
        person = members.find_person(session, origin.home_team_id, origin.user_id)
        if person is None or person not in finding.people(session, sig.id):
            raise NotFoundError(_NOTHING.format("you"))
        actor = members.actor(session, sig.id, person.id) or Actor(
            person_id=person.id, sig_id=sig.id, role=Role.EXTERNAL, expires_on=date.min
        )
    return Caller(sig=sig, person=person, actor=actor)


def is_unwanted(db: Database, message: Message) -> bool:
    """Return whether the recipient has turned off or paused this kind of message."""
    if message.kind not in _PAUSABLE:
        return False
    with db.read() as session:
        readers = members.in_group(session, message.sig_id, user_id=message.recipient)
        sig = sigs.get(session, message.sig_id)
    return any(
        (message.kind in REMINDERS and not each.is_reminded)
        or each.is_paused(message.due_at.astimezone(sig.clock_of(each.zone)).date())
        for each in readers
    )


@saves(None, after_access=True)
def set_reminders(
    work: Asked, *, enabled: bool, paused_until: date | None = None
) -> Person:
    """Turn the caller's reminders on or off, or pause them, in all of their groups."""
    if paused_until and not work.today <= paused_until <= work.today + _LONGEST_PAUSE:
        raise InvalidInputError({"day": "Please choose a day within the next year."})
    person = members.person(work.session, work.caller.person.id)
    # Pausing never turns on reminders that were off.
    is_reminded = person.is_reminded if paused_until else enabled
    changed = replace(person, is_reminded=is_reminded, paused_until=paused_until)
    return members.save_person(work.session, changed)


@reads(None, after_access=True)
def copy(work: Asked) -> Copy:
    """Return everything the group has stored about the caller."""
    return finding.copy(work.session, work.sig.id, work.caller.person)


@saves(None, after_access=True)
def send_link(work: Asked) -> None:
    """Email the caller a separate link to their data, as other emails get forwarded."""
    letters.write(work, work.caller.person.id, Purpose.DATA)


@reads(None, after_access=True)
def choices(work: Asked) -> Choices:
    """Return the caller's name and consents."""
    person = members.person(work.session, work.caller.person.id)
    consents = finding.given(work.session, work.sig.id, person.id)
    return Choices(
        name=person.display_name,
        said={**consents, Consent.REMINDERS: person.is_reminded},
    )


@saves(None, after_access=True)
def choose(work: Asked, *, name: str, said: Mapping[Consent, bool]) -> None:
    """Update the caller's name, and any consents that have changed."""
    person = members.person(work.session, work.caller.person.id)
    form = Typed({"name": name})
    is_needed = said.get(Consent.NAME) or not person.user_id
    missing = "Please enter your name or role." if is_needed else ""
    name = form.line("name", NAME_LIMIT, missing=missing) or ""
    form.require()
    is_reminded = said.get(Consent.REMINDERS, person.is_reminded)
    members.save_person(
        work.session, replace(person, display_name=name, is_reminded=is_reminded)
    )
    subject_key = work.session, work.sig.id, person.id
    for consent, was in finding.given(*subject_key).items():
        if said.get(consent, was) == was:
            continue
        if consent is Consent.PRINT:
            finding.withdraw(*subject_key, work.today if was else None)
        elif consent is Consent.NAME:
            finding.name_printed(*subject_key, is_printed=not was)
        else:
            finding.name_shown(*subject_key, is_shown=not was)
        work.log(
            f"{'withdrew' if was else 'gave'}_consent_{consent}", "person", person.id
        )


@reads(Permission.MANAGE_MEMBERS)
def people(work: Asked) -> Sequence[Person]:
    """Return everyone the group has stored data about."""
    return finding.people(work.session, work.sig.id)


@reads(None, after_access=True)
def preview(work: Asked, *, person_id: int, names: Collection[str] = ()) -> Preview:
    """Return the effect of erasing someone; ``names`` are their other spellings."""
    session, sig_id, person = work.session, work.sig.id, _erasable(work, person_id)
    signs = _signs(work, person, names)
    goes, stays = finding.counted(session, sig_id, person)
    return Preview(
        goes=goes,
        stays=stays,
        names=signs.names,
        published=[
            each.version
            for each in editions.all_editions(session, sig_id)
            if each.is_published and signs.taken_out(each.markdown) != each.markdown
        ],
        is_elsewhere=finding.is_elsewhere(session, sig_id, person_id),
    )


def erase(
    db: Database,
    clock: Clock,
    caller: Caller,
    *,
    person_id: int,
    names: Collection[str] = (),
) -> None:
    """Erase the caller's data or, for a leader, someone else's on request."""
    with db.read() as session:
        work = Asked.by(caller, session, clock())
        signs = _signs(work, _erasable(work, person_id), names)
    redacted = _redact_texts(db, caller.sig.id, signs)
    with db.begin() as session:
        sigs.lock(session, caller.sig.id)
        work = Asked.by(caller, session, clock())
        _forget(work, _erasable(work, person_id), signs, redacted)


def _redact_texts(db: Database, sig_id: int, signs: Signs) -> set[RowVersion]:
    """Redact a person from all texts in short transactions; return the rows checked.

    Searching is the slow part of an erasure, so it holds no lock. Memberships are left
    to the final step, so that the address to search for survives a crash.
    """
    with db.read() as session:
        all_batches = redacting.batches(session, sig_id)
        batches = [each for each in all_batches if each.table.name != "membership"]
    for batch in batches:
        with db.read() as session:
            has_traces = redacting.has_traces(session, batch, signs)
        if has_traces:
            with db.begin() as session:
                redacting.redact(session, sig_id, batch, signs)
    return {row for batch in batches for row in batch.rows}


def _forget(
    work: Work, person: Person, signs: Signs, redacted: set[RowVersion]
) -> None:
    """Remove a person from the group and redact anything written since the search."""
    if members.place(work.session, work.sig.id, person.id):
        end_place(work, person.id)
    work.log("erased", "person", person.id)
    erasing.erase(work.session, work.sig.id, person, signs, redacted)


def _erasable(work: Asked, person_id: int) -> Person:
    if person_id != work.caller.person.id:
        work.require(Permission.MANAGE_MEMBERS)
    by_id = {each.id: each for each in finding.people(work.session, work.sig.id)}
    if person_id not in by_id:
        raise NotFoundError(_NOTHING.format("this person"))
    require_chair_left(work.roster(), person_id)
    return by_id[person_id]


def _signs(work: Work, person: Person, names: Collection[str]) -> Signs:
    group = work.session, work.sig.id
    common = [work.sig.name, *(each.label for each in themes.themes(*group))]
    common += [each.name for each in clusters.clusters(*group)]
    common += [each.name for each in networks.networks(*group)]
    identifiers = full_names((person.display_name, *names), common=common)
    identifiers += filter(None, [finding.address(*group, person.id)])
    return Signs(account=person.user_id or "", names=identifiers)


Over = Mapping[Sig, Mapping[Period, int]]


def over(db: Database, clock: Clock, keeping: Keeping) -> Over:
    """Count each group's expired data by retention category."""
    with db.read() as session:
        return {
            sig: {
                period: erasing.count_over(session, sig.id, period, before)
                for period, before in _limits(keeping, clock()).items()
            }
            for sig in sigs.all_sigs(session)
        }


def sweep(db: Database, clock: Clock, keeping: Keeping) -> Over:
    """Delete expired data and return the counts."""
    expired, limits = over(db, clock, keeping), _limits(keeping, clock())
    for sig, counts in expired.items():
        if total := sum(counts.values()):
            with db.begin() as session:
                work = Work(
                    session=session, sig=sigs.lock(session, sig.id), now=clock()
                )
                _delete(work, limits)
                _tell(work, total)
            if counts.get(Period.FORMER):
                _forget_former(db, clock, sig, before=limits[Period.FORMER])
    return expired


def rows_of(db: Database, sig: Sig) -> Mapping[str, int]:
    """Return a group's row count in each table."""
    with db.read() as session:
        return erasing.of_group(session, sig.id)


def erase_group(db: Database, sig: Sig) -> None:
    """Delete a group and all its data."""
    with db.begin() as session:
        sigs.lock(session, sig.id)
        erasing.erase_group(session, sig.id)
    db.compact()


def _limits(keeping: Keeping, now: datetime) -> Mapping[Period, datetime]:
    return {each: now - timedelta(days) for each, days in keeping.days.items() if days}


def _delete(work: Work, limits: Mapping[Period, datetime]) -> None:
    for period, before in limits.items():
        erasing.delete_over(work.session, work.sig.id, period, before)
    if Period.LOG in limits:
        trail.forget_before(work.session, limits[Period.LOG])


def _forget_former(db: Database, clock: Clock, sig: Sig, *, before: datetime) -> None:
    """Erase the people who left before ``before``, one at a time."""
    with db.read() as session:
        work = Work(session=session, sig=sig, now=clock())
        former = [
            members.person(session, e) for e in erasing.gone(session, sig.id, before)
        ]
        people = [(each, _signs(work, each, ())) for each in former]
    for person, signs in people:
        redacted = _redact_texts(db, sig.id, signs)
        with db.begin() as session:
            work = Work(session=session, sig=sigs.lock(session, sig.id), now=clock())
            if person.id in erasing.gone(session, sig.id, before):
                _forget(work, person, signs, redacted)


def _tell(work: Work, total: int) -> None:
    """Notify the secretariat, or else the chair, at most once a month."""
    sig = work.sig
    if reader := members.first_with(work.session, sig.id, [Role.SECRETARIAT], LEADERS):
        key = f"retention:{sig.id}:{work.today:%Y-%m}"
        work.tell(reader, MessageKind.RETENTION, total, key=key)
