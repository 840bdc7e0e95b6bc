"""Data rights (access, export, correction, erasure) and retention."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta

from bot.domain.common.clock import Clock
from bot.domain.common.errors import NotFoundError
from bot.domain.common.form_input import FormReader
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import LEADERS, Actor, Permission, Role
from bot.domain.common.personal_data.person_names import bare_name, form_of
from bot.domain.common.personal_data.privacy import (
    NAME_LIMIT,
    Consent,
    DataPurpose,
    ErasurePreview,
    PersonalData,
    PersonIdentifiers,
    PrivacyChoices,
    RetentionCategory,
    RetentionPeriods,
    full_names,
    namesakes_of,
)
from bot.domain.group.mailboxes import LinkPurpose
from bot.domain.group.members import require_another_chair
from bot.domain.group.models import Person, Sig
from bot.services.email import notifications as email_notifications
from bot.services.group.callers import Caller, Origin, sig_of
from bot.services.group.cluster_proposals import withdraw_proposal
from bot.services.group.members.commands import end_membership
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command, query
from bot.services.overview import privacy_reviews
from storage.common import audit, personal_data
from storage.common.database import Database
from storage.group import fingerprints
from storage.group import members as member_rows
from storage.group import networks as network_rows
from storage.group import nicknames as nickname_rows
from storage.group import sigs as sig_rows
from storage.group import themes as theme_rows
from storage.group.directory import former_identifiers
from storage.overview.privacy import erasure as erasure_rows
from storage.overview.privacy import places as place_rows
from storage.overview.privacy import queries as privacy_queries
from storage.overview.privacy import redaction, word_files
from storage.overview.privacy.redaction import RowVersion
from storage.whitepaper import editions as edition_rows
from storage.whitepaper import redacted_editions

_UNCONFIRMED_NAME = (
    "Comments in Word files are matched by name, and I can't confirm yours. If you've "
    "made any, please ask the chair for them."
)
_REDACTED_LAST = {"membership", "nickname"}
_NO_DATA = "This group hasn't stored any data about {}."


def uses() -> Mapping[DataPurpose, Sequence[str]]:
    """Return the kinds of personal data that may be stored, by purpose."""
    return personal_data.categories_by_purpose()


def controller(db: Database, origin: Origin) -> tuple[Sig, tuple[Person, ...]]:
    """Return the group and chairs that a notice names, also for a former member."""
    with db.read() as session:
        sig = sig_of(session, origin)
        return sig, member_rows.members_with(session, sig.id, [Role.CHAIR])


def subject(db: Database, origin: Origin) -> Caller:
    """Return the data subject; a non-member gets no other permissions.

    Raises:
        NotFoundError: Nothing is stored about them.
    """
    with db.read() as session:
        sig = sig_of(session, origin)
        person = member_rows.find_person(session, origin.home_team_id, origin.user_id)
        if person is None or person not in privacy_queries.people(session, sig.id):
            raise NotFoundError(_NO_DATA.format("you"))
        actor = member_rows.actor(session, sig.id, person.id) or Actor(
            person_id=person.id, sig_id=sig.id, role=Role.EXTERNAL, expires_on=date.min
        )
    return Caller(sig=sig, person=person, actor=actor)


@query(None, after_access=True)
def copy(
    work: UserUnitOfWork,
    *,
    names: Collection[str] = (),
    member_names: Mapping[str, str] | None = None,
) -> PersonalData:
    """Return everything the group has stored about the caller.

    ``names`` and ``member_names`` are from Slack, as for ``erase``.
    """
    person = work.caller.person
    data = {**privacy_queries.load_personal_data(work.session, work.sig.id, person)}
    if not work.may(Permission.COMMENT_WHITEPAPER) and not _has_name_from_inviter(work):
        # Otherwise a guest could read a member's comments by entering their name.
        person = replace(person, display_name="")
        if not person.user_id:
            data["not included"] = [{"note": _UNCONFIRMED_NAME}]
    # A nickname is no proof that they wrote a comment.
    identifiers = _identifiers(work, person, names, member_names, with_nicknames=False)
    in_files = word_files.written_by(work.session, work.sig.id, person.id, identifiers)
    for category, rows in in_files.items():
        if rows:
            data[category] = [*data.get(category, ()), *rows]
    return data


def _has_name_from_inviter(work: UserUnitOfWork) -> bool:
    person = {"object_kind": "person", "object_id": work.caller.person.id}
    given = audit.last_event_id(work.session, work.sig.id, ["named"], **person)
    return given > audit.last_event_id(work.session, work.sig.id, ["renamed"], **person)


@command(None, after_access=True)
def send_link(work: UserUnitOfWork) -> None:
    """Email the caller a separate link to their data, as other emails get forwarded."""
    email_notifications.send_requested(work, work.caller.person.id, LinkPurpose.DATA)


@query(None, after_access=True)
def choices(work: UserUnitOfWork) -> PrivacyChoices:
    """Return the caller's name and consents."""
    person = member_rows.person(work.session, work.caller.person.id)
    consents = privacy_queries.consents_of(work.session, work.sig.id, person.id)
    return PrivacyChoices(
        name=person.display_name,
        consents={**consents, Consent.REMINDERS: person.is_reminded},
    )


@command(None, after_access=True)
def choose(
    work: UserUnitOfWork, *, name: str, consents: Mapping[Consent, bool]
) -> None:
    """Update the caller's name, and any consents that have changed."""
    person = member_rows.person(work.session, work.caller.person.id)
    form = FormReader({"name": name})
    # Someone who takes part by email has no Slack name to be shown by instead.
    is_needed = consents.get(Consent.NAME) or not person.user_id
    missing = "Please enter your name or role." if is_needed else ""
    name = form.line("name", NAME_LIMIT, missing=missing) or ""
    form.raise_errors()
    is_reminded = consents.get(Consent.REMINDERS, person.is_reminded)
    member_rows.save_person(
        work.session, replace(person, display_name=name, is_reminded=is_reminded)
    )
    if name != person.display_name:
        work.audit("renamed", "person", person.id)
    subject_key = work.session, work.sig.id, person.id
    for consent, before in privacy_queries.consents_of(*subject_key).items():
        # One box covers all their practices. Saving the form unchanged must not name
        # them on P-2 just because they are named on P-1.
        if consents.get(consent, before) == before:
            continue
        if consent is Consent.PRINT:
            privacy_queries.withdraw_consent(
                *subject_key, work.today if before else None
            )
        elif consent is Consent.NAME:
            privacy_queries.set_named_in_print(*subject_key, is_printed=not before)
        else:
            privacy_queries.set_named_in_answers(*subject_key, is_shown=not before)
        work.audit(
            f"{'withdrew' if before else 'gave'}_consent_{consent}", "person", person.id
        )


@query(Permission.MANAGE_MEMBERS)
def people(work: UserUnitOfWork) -> Sequence[Person]:
    """Return everyone the group has stored data about."""
    return privacy_queries.people(work.session, work.sig.id)


@query(None, after_access=True)
def preview(
    work: UserUnitOfWork, *, person_id: int, names: Collection[str] = ()
) -> ErasurePreview:
    """Return the effect of erasing someone; ``names`` are their other spellings."""
    session = work.session
    sig_id = work.sig.id
    person = _erasable(work, person_id)
    identifiers = _identifiers(work, person, names)
    deleted, anonymised = privacy_queries.erasure_counts(session, sig_id, person)
    return ErasurePreview(
        deleted=deleted,
        retained=anonymised,
        names=identifiers.names,
        nicknames=identifiers.nicknames,
        published=[
            edition.version
            for edition in edition_rows.all_editions(session, sig_id)
            if edition.is_published
            and identifiers.redact(edition.markdown) != edition.markdown
        ],
        is_elsewhere=privacy_queries.is_elsewhere(session, sig_id, person_id),
    )


def erase(
    db: Database,
    clock: Clock,
    caller: Caller,
    *,
    person_id: int,
    names: Collection[str] = (),
    member_names: Mapping[str, str] | None = None,
) -> int:
    """Erase the caller's data or, for a leader, someone else's on request.

    ``member_names`` are everyone's Slack names by user id, to tell namesakes apart.
    Returns the number of doubtful places that the chair is asked to check.
    """
    with db.read() as session:
        work = UserUnitOfWork.for_caller(caller, session, clock())
        person = _erasable(work, person_id)
        identifiers = _identifiers(work, person, names, member_names)
        identifiers = _with_header_addresses(work, identifiers)
    redacted = _redact_texts(db, caller.sig.id, identifiers)
    with db.begin() as session:
        sig_rows.lock(session, caller.sig.id)
        work = UserUnitOfWork.for_caller(caller, session, clock())
        _erase_person(work, _erasable(work, person_id), identifiers, redacted)
    return _report_doubtful(db, clock, caller.sig, identifiers, caller.person.id)


def _report_doubtful(
    db: Database,
    clock: Clock,
    sig: Sig,
    identifiers: PersonIdentifiers,
    actor_id: int | None = None,
) -> int:
    """Tell the chair where an erased person may still be named; return the count."""
    with db.read() as session:
        doubtful = place_rows.find(session, sig.id, identifiers)
    if doubtful:
        with db.begin() as session:
            work = UnitOfWork(session=session, sig=sig, now=clock(), actor_id=actor_id)
            privacy_reviews.send(work, doubtful)
    return len(doubtful)


def _redact_texts(
    db: Database, sig_id: int, identifiers: PersonIdentifiers
) -> set[RowVersion]:
    """Redact a person from all texts in short transactions; return the rows checked.

    Searching is the slow part of an erasure, so it holds no lock. Memberships and
    nicknames are left to the final step, so that what to search for survives a crash.
    """
    with db.begin() as session:  # these steps need the name to be still there
        sig_rows.lock(session, sig_id)
        redacted_editions.add_missing(session, sig_id, identifiers)
        word_files.erase(session, sig_id, identifiers)
        redaction.rename_keys(session, sig_id, identifiers)
    with db.read() as session:
        all_batches = redaction.batches(session, sig_id)
        batches = [
            each for each in all_batches if each.table.name not in _REDACTED_LAST
        ]
    for batch in batches:
        with db.read() as session:
            has_traces = redaction.has_traces(session, batch, identifiers)
        if has_traces:
            with db.begin() as session:
                redaction.redact(session, sig_id, batch, identifiers)
    return {row for batch in batches for row in batch.rows}


def _erase_person(
    work: UnitOfWork,
    person: Person,
    identifiers: PersonIdentifiers,
    redacted: set[RowVersion],
) -> None:
    """Remove a person from the group and redact anything written since the search."""
    if member_rows.any_membership(work.session, work.sig.id, person.id):
        end_membership(work, person.id)
    withdraw_proposal(work, person.id, keeps_credit=True)
    former = former_identifiers(work.session, work.sig.id)
    identifier, *_ = former.get(person.id, [identifiers.account])
    fingerprints.add(work.session, work.sig.id, identifiers.names, identifier)
    work.audit("erased", "person", person.id)
    erasure_rows.erase(work.session, work.sig.id, person, identifiers, redacted)


def _erasable(work: UserUnitOfWork, person_id: int) -> Person:
    if person_id != work.caller.person.id:
        work.require(Permission.MANAGE_MEMBERS)
    by_id = {p.id: p for p in privacy_queries.people(work.session, work.sig.id)}
    if person_id not in by_id:
        raise NotFoundError(_NO_DATA.format("this person"))
    require_another_chair(work.roster(), person_id)
    return by_id[person_id]


def _identifiers(
    work: UnitOfWork,
    person: Person,
    names: Collection[str],
    member_names: Mapping[str, str] | None = None,
    *,
    with_nicknames: bool = True,
) -> PersonIdentifiers:
    group = work.session, work.sig.id
    common = [work.sig.name, *(theme.label for theme in theme_rows.themes(*group))]
    common += [cluster.name for cluster in work.clusters()]
    common += [network.name for network in network_rows.networks(*group)]
    others = privacy_reviews.other_names(work, member_names or {}, besides=person.id)
    remembered = _nicknames(work, person, others) if with_nicknames else []
    given = [name.strip() for name in (person.display_name, *names)]
    full = full_names(given + remembered, common=common)
    nicknames = [*dict.fromkeys(name.title() for name in given if name.isalpha())]
    nicknames += [name for name in remembered if name not in full + nicknames]
    address = privacy_queries.address(*group, person.id)
    return PersonIdentifiers(
        account=person.user_id or "",
        names=[*full, address] if address else full,
        nicknames=nicknames,
        namesakes=namesakes_of(full + nicknames, others),
    )


def _nicknames(work: UnitOfWork, person: Person, others: Sequence[str]) -> list[str]:
    """Return a person's remembered names, except those that another member now has."""
    stored = nickname_rows.of_group(work.session, work.sig.id)
    own = [bare_name(each.name) for each in stored if each.person_id == person.id]
    for other in others:
        own = [name for name in own if " " not in name or not form_of(name, other)]
    return own


def _with_header_addresses(
    work: UnitOfWork, identifiers: PersonIdentifiers
) -> PersonIdentifiers:
    """Add the addresses from pasted mail headers, unless they are a member's."""
    found = place_rows.header_addresses(work.session, work.sig.id, identifiers)
    stored = privacy_queries.addresses(work.session, work.sig.id)
    new = sorted(address for address in found if address.lower() not in stored)
    return replace(identifiers, names=[*identifiers.names, *new])


ExpiredCounts = Mapping[Sig, Mapping[RetentionCategory, int]]


def count_expired(
    db: Database, clock: Clock, retention: RetentionPeriods
) -> ExpiredCounts:
    """Count each group's expired data by retention category."""
    with db.read() as session:
        return {
            sig: {
                period: erasure_rows.count_expired(session, sig.id, period, before)
                for period, before in _cutoffs(retention, clock()).items()
            }
            for sig in sig_rows.all_sigs(session)
        }


def delete_expired(
    db: Database, clock: Clock, retention: RetentionPeriods
) -> ExpiredCounts:
    """Delete expired data and return the counts."""
    expired = count_expired(db, clock, retention)
    limits = _cutoffs(retention, clock())
    for sig, counts in expired.items():
        if total := sum(counts.values()):
            with db.begin() as session:
                work = UnitOfWork.locked(session, sig, clock)
                _delete(work, limits)
                _notify_retention(work, total)
            if counts.get(RetentionCategory.FORMER):
                _erase_former_members(
                    db, clock, sig, before=limits[RetentionCategory.FORMER]
                )
    return expired


def row_counts(db: Database, sig: Sig) -> Mapping[str, int]:
    """Return a group's row count in each table."""
    with db.read() as session:
        return erasure_rows.row_counts(session, sig.id)


def erase_group(db: Database, sig: Sig) -> None:
    """Delete a group and all its data."""
    with db.begin() as session:
        sig_rows.lock(session, sig.id)
        erasure_rows.erase_group(session, sig.id)
    db.compact()


def _cutoffs(
    retention: RetentionPeriods, now: datetime
) -> Mapping[RetentionCategory, datetime]:
    return {
        period: now - timedelta(days) for period, days in retention.days.items() if days
    }


def _delete(work: UnitOfWork, limits: Mapping[RetentionCategory, datetime]) -> None:
    for period, before in limits.items():
        erasure_rows.delete_expired(work.session, work.sig.id, period, before)
    if RetentionCategory.LOG in limits:
        audit.delete_keys_before(work.session, limits[RetentionCategory.LOG])


def _erase_former_members(
    db: Database, clock: Clock, sig: Sig, *, before: datetime
) -> None:
    """Erase the people who left before ``before``, one at a time."""
    with db.read() as session:
        work = UnitOfWork(session=session, sig=sig, now=clock())
        former = [
            member_rows.person(session, person_id)
            for person_id in erasure_rows.former_people(session, sig.id, before)
        ]
        people = [
            (person, _with_header_addresses(work, _identifiers(work, person, ())))
            for person in former
        ]
    for person, identifiers in people:
        redacted = _redact_texts(db, sig.id, identifiers)
        with db.begin() as session:
            work = UnitOfWork.locked(session, sig, clock)
            # They may have been restored during the search, which holds no lock.
            if person.id not in erasure_rows.former_people(session, sig.id, before):
                continue
            _erase_person(work, person, identifiers, redacted)
        _report_doubtful(db, clock, sig, identifiers)


def _notify_retention(work: UnitOfWork, total: int) -> None:
    """Notify the secretariat, or else the chair, at most once a month."""
    sig = work.sig
    if reader := member_rows.first_with(
        work.session, sig.id, [Role.SECRETARIAT], LEADERS
    ):
        key = f"retention:{sig.id}:{work.today:%Y-%m}"
        work.notify_user(reader, MessageKind.RETENTION, total, key=key)
