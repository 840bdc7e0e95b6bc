"""Personal data: seen, taken, corrected, deleted, and kept no longer than needed."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta

from bot.domain.clock import Clock
from bot.domain.errors import NotFoundError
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

_NOTHING = "This group has nothing stored about {}."


def uses() -> Mapping[Use, Sequence[str]]:
    """Return what may be stored about a person, by what it is for."""
    return register.uses()


def subject(db: Database, origin: Origin) -> Caller:
    """Return whose data it is; who has no place may ask for nothing but that.

    Raises:
        NotFoundError: nothing is stored about them.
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
    """Whether it is a reminder to somebody who wants none."""
    if message.kind not in REMINDERS:
        return False
    with db.read() as session:
        readers = members.in_group(session, message.sig_id, user_id=message.recipient)
    return any(not each.is_reminded for each in readers)


@reads(None, after_access=True)
def copy(work: Asked) -> Copy:
    """Return what the group has stored about the caller."""
    return finding.copy(work.session, work.sig.id, work.caller.person)


@saves(None, after_access=True)
def send_link(work: Asked) -> None:
    """Send the caller a link to their data: those in other e-mails get passed on."""
    letters.write(work, work.caller.person.id, Purpose.DATA)


@reads(None, after_access=True)
def choices(work: Asked) -> Choices:
    """Return the caller's name and what they have agreed to."""
    person = members.person(work.session, work.caller.person.id)
    said = finding.given(work.session, work.sig.id, person.id)
    return Choices(
        name=person.display_name, said={**said, Consent.REMINDERS: person.is_reminded}
    )


@saves(None, after_access=True)
def choose(work: Asked, *, name: str, said: Mapping[Consent, bool]) -> None:
    """Correct the caller's name, and change what they say otherwise than before."""
    person = members.person(work.session, work.caller.person.id)
    form = Typed({"name": name})
    is_needed = said.get(Consent.NAME) or not person.user_id
    missing = "Please write your name, or your role." if is_needed else ""
    name = form.line("name", NAME_LIMIT, missing=missing) or ""
    form.require()
    is_reminded = said.get(Consent.REMINDERS, person.is_reminded)
    members.save_person(
        work.session, replace(person, display_name=name, is_reminded=is_reminded)
    )
    theirs = work.session, work.sig.id, person.id
    for consent, was in finding.given(*theirs).items():
        if said.get(consent, was) == was:
            continue
        if consent is Consent.PRINT:
            finding.withdraw(*theirs, work.today if was else None)
        elif consent is Consent.NAME:
            finding.name_printed(*theirs, is_printed=not was)
        else:
            finding.name_shown(*theirs, is_shown=not was)
        work.log(
            f"{'withdrew' if was else 'gave'}_consent_{consent}", "person", person.id
        )


@reads(Permission.MANAGE_MEMBERS)
def people(work: Asked) -> Sequence[Person]:
    """Return everybody of whom the group holds something."""
    return finding.people(work.session, work.sig.id)


@reads(None, after_access=True)
def preview(work: Asked, *, person_id: int, names: Collection[str] = ()) -> Preview:
    """Return what deleting somebody does; ``names`` are what else they are called."""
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
    """Delete the caller, or somebody who asked those who lead the group."""
    with db.read() as session:
        work = Asked.by(caller, session, clock())
        signs = _signs(work, _erasable(work, person_id), names)
    redacted = _redact_texts(db, caller.sig.id, signs)
    with db.begin() as session:
        sigs.lock(session, caller.sig.id)
        work = Asked.by(caller, session, clock())
        _forget(work, _erasable(work, person_id), signs, redacted)


def _redact_texts(db: Database, sig_id: int, signs: Signs) -> set[RowVersion]:
    """Take a person out of the texts in short transactions; return the rows done.

    Searching is the slow part of a deletion, so it holds no lock. Memberships wait for
    the last step: after a crash, the address to search for must still be there.
    """
    with db.read() as session:
        found = redacting.batches(session, sig_id)
        batches = [each for each in found if each.table.name != "membership"]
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
    """Take somebody out of the group, and out of what was written in the meantime."""
    if members.place(work.session, work.sig.id, person.id):
        end_place(work, person.id)
    work.log("erased", "person", person.id)
    erasing.erase(work.session, work.sig.id, person, signs, redacted)


def _erasable(work: Asked, person_id: int) -> Person:
    if person_id != work.caller.person.id:
        work.require(Permission.MANAGE_MEMBERS)
    known = {each.id: each for each in finding.people(work.session, work.sig.id)}
    if person_id not in known:
        raise NotFoundError(_NOTHING.format("this person"))
    require_chair_left(work.roster(), person_id)
    return known[person_id]


def _signs(work: Work, person: Person, names: Collection[str]) -> Signs:
    group = work.session, work.sig.id
    common = [work.sig.name, *(each.label for each in themes.themes(*group))]
    common += [each.name for each in clusters.clusters(*group)]
    common += [each.name for each in networks.networks(*group)]
    found = full_names((person.display_name, *names), common=common)
    found += filter(None, [finding.address(*group, person.id)])
    return Signs(account=person.user_id or "", names=found)


Over = Mapping[Sig, Mapping[Period, int]]


def over(db: Database, clock: Clock, keeping: Keeping) -> Over:
    """Return how much of each group has been kept long enough."""
    with db.read() as session:
        return {
            sig: {
                period: erasing.count_over(session, sig.id, period, before)
                for period, before in _limits(keeping, clock()).items()
            }
            for sig in sigs.all_sigs(session)
        }


def sweep(db: Database, clock: Clock, keeping: Keeping) -> Over:
    """Delete that, and return what it was."""
    found, limits = over(db, clock, keeping), _limits(keeping, clock())
    for sig, counts in found.items():
        if total := sum(counts.values()):
            with db.begin() as session:
                work = Work(
                    session=session, sig=sigs.lock(session, sig.id), now=clock()
                )
                _delete(work, limits)
                _tell(work, total)
            if counts.get(Period.FORMER):
                _forget_former(db, clock, sig, before=limits[Period.FORMER])
    return found


def rows_of(db: Database, sig: Sig) -> Mapping[str, int]:
    """Return how many rows a group has in each table."""
    with db.read() as session:
        return erasing.of_group(session, sig.id)


def erase_group(db: Database, sig: Sig) -> None:
    """Delete a group with everything that belongs to it."""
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
    """Delete the people who have been gone since ``before``, one at a time."""
    with db.read() as session:
        work = Work(session=session, sig=sig, now=clock())
        gone = [
            members.person(session, e) for e in erasing.gone(session, sig.id, before)
        ]
        people = [(each, _signs(work, each, ())) for each in gone]
    for person, signs in people:
        redacted = _redact_texts(db, sig.id, signs)
        with db.begin() as session:
            work = Work(session=session, sig=sigs.lock(session, sig.id), now=clock())
            if person.id in erasing.gone(session, sig.id, before):
                _forget(work, person, signs, redacted)


def _tell(work: Work, total: int) -> None:
    """Tell the secretariat, else the chair; once in a month."""
    sig = work.sig
    if reader := members.first_with(work.session, sig.id, [Role.SECRETARIAT], LEADERS):
        key = f"retention:{sig.id}:{work.today:%Y-%m}"
        work.tell(reader, MessageKind.RETENTION, total, key=key)
