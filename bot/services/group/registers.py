"""Generic register use cases: list, find, add, edit and remove."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace

from bot.domain.common import names
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.form_input import FormReader, FormValues, read_form
from bot.domain.common.permissions import Permission
from bot.domain.group.clusters import Cluster, RegisterRecord, Theme
from bot.domain.group.registers import (
    EditResult,
    RecordCard,
    RecordList,
    list_command,
)
from bot.domain.group.registers import find as find_by_name
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from storage.common.database import lock_globally
from storage.common.queries import first_or_raise
from storage.group.registers import RegisterTable

type ExtraReader[R] = Callable[[UserUnitOfWork, FormReader, R], R]
_SLUG_LIMIT = 40
_ALREADY_SUBMITTED = (
    "This form has already been submitted; see {}. To add another, open a new form."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class RegisterSpec[R: RegisterRecord | Theme]:
    """A register's table, blank record and required permission.

    ``read_extra`` reads and validates anything beyond the declared fields. ``cards``,
    if given, returns the records in display order with related data.
    """

    rows: RegisterTable[R]
    blank: R
    manage: Permission
    read_extra: ExtraReader[R] = lambda _work, _typed, record: record
    cards: Callable[[UserUnitOfWork], Iterable[RecordCard[R]]] | None = None

    def list_cards(self, work: UserUnitOfWork) -> tuple[RecordCard[R], ...]:
        """Return the cards of the group's records."""
        if self.cards:
            return tuple(self.cards(work))
        records = self.rows.all(work.session, work.sig.id)
        by_name = sorted(records, key=lambda r: r.name.casefold())
        may_manage = work.may(self.manage)
        return tuple(RecordCard(record=r, may_manage=may_manage) for r in by_name)

    def read(self, work: UserUnitOfWork, values: FormValues, *, base: R) -> R:
        """Return the record updated from its form, rejecting a duplicate name."""
        form = FormReader(values)
        new = self.read_extra(work, form, read_form(form, base))
        existing = self.rows.all(work.session, work.sig.id)
        others = [(other.name, other) for other in existing if other.id != new.id]
        if duplicate := names.same_as(new.name, others):
            hint = f"See {list_command(self.rows.noun)} show {duplicate.slug}."
            form.add_error(
                "name", f"This name is already used by {duplicate.name}. {hint}"
            )
        form.raise_errors()
        return new

    def save(
        self,
        work: UserUnitOfWork,
        stored: R,
        updated: R,
        *,
        version: int,
        verb: str = "edited",
    ) -> EditResult[R]:
        """Save a change unless the record has been modified since ``version``."""
        if updated == stored:
            return EditResult(stored=stored)  # no change, or a repeated submission
        if stored.version != version:
            return EditResult(stored=stored, unsaved=updated)
        saved = self.rows.save(work.session, updated)
        work.audit(verb, self.rows.noun, saved.id)
        return EditResult(stored=saved)


@query(Permission.READ_GROUP)
def list_records[R: RegisterRecord | Theme](
    work: UserUnitOfWork, *, register: RegisterSpec[R]
) -> RecordList[RecordCard[R]]:
    """Return all records of the group."""
    return RecordList(
        cards=register.list_cards(work), may_manage=work.may(register.manage)
    )


@query(Permission.READ_GROUP)
def find[R: RegisterRecord | Theme](
    work: UserUnitOfWork, *, register: RegisterSpec[R], name: str
) -> RecordCard[R]:
    """Find a record by slug, name or part of one."""
    cards = register.list_cards(work)
    candidates = [(word, c.record.name, c) for c in cards for word in c.record.called]
    return find_by_name(register.rows.noun, name, candidates)


@query(Permission.READ_GROUP)
def read[R: RegisterRecord | Theme](
    work: UserUnitOfWork, *, register: RegisterSpec[R], record_id: int
) -> RecordCard[R]:
    cards = [card for card in register.list_cards(work) if card.record.id == record_id]
    return first_or_raise(cards, register.rows.missing)


@command(Permission.READ_GROUP)
def add[R: RegisterRecord | Theme](
    work: UserUnitOfWork, *, register: RegisterSpec[R], nonce: str, typed: FormValues
) -> R:
    """Add a record; idempotent per ``nonce``."""
    work.require(register.manage)
    lock_globally(work.session)
    sig_id = work.sig.id
    noun = register.rows.noun
    existing = register.rows.all(work.session, sig_id)
    if not work.claim_idempotency_key(noun, nonce):
        return find_already_added(noun, FormReader(typed).raw("name"), existing)
    new = register.read(work, typed, base=register.blank)
    slug = names.slug(getattr(new, "acronym", None) or new.name, _SLUG_LIMIT) or noun
    slug = names.unique_slug(slug, {record.slug for record in existing})
    last = max((record.position for record in existing), default=0)
    new = replace(new, slug=slug, position=last + 1)
    added = register.rows.add(work.session, sig_id, new)
    work.audit("added", noun, added.id)
    return added


@command(Permission.READ_GROUP)
def edit[R: RegisterRecord | Theme](
    work: UserUnitOfWork,
    *,
    register: RegisterSpec[R],
    record_id: int,
    version: int,
    typed: FormValues,
) -> EditResult[R]:
    """Update a record from its form."""
    work.require(register.manage)
    lock_globally(work.session)
    stored = register.rows.lock(work.session, work.sig.id, record_id)
    updated = register.read(work, typed, base=stored)
    return register.save(work, stored, updated, version=version)


@command(Permission.READ_GROUP)
def remove[R: RegisterRecord | Theme](
    work: UserUnitOfWork, *, register: RegisterSpec[R], record_id: int
) -> R:
    work.require(register.manage)
    record = register.rows.lock(work.session, work.sig.id, record_id)
    register.rows.remove(work.session, record)
    work.audit("removed", register.rows.noun, record.id)
    return record


def find_already_added[N: RegisterRecord | Theme | Cluster](
    noun: str, name: str, existing: Iterable[N], *, field: str = "name"
) -> N:
    """Return the record created by an earlier submission of the same form."""
    record = names.same_as(name, [(record.name, record) for record in existing])
    if record is None:
        raise InvalidInputError({field: _ALREADY_SUBMITTED.format(list_command(noun))})
    return record
