"""Generic register use cases: list, find, add, edit and remove."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from typing import Generic, TypeVar

from bot.domain import names
from bot.domain.clusters import Cluster, Listed, Theme
from bot.domain.errors import InvalidInputError
from bot.domain.permissions import Permission
from bot.domain.registers import Card, Edited, Shelf
from bot.domain.registers import find as find_in
from bot.domain.registers.typed import Typed, Values, read_form
from bot.services.work import Asked, reads, saves
from storage.database import alone
from storage.queries import only
from storage.registers import Rows

N = TypeVar("N", bound=Listed | Theme | Cluster)
R = TypeVar("R", bound=Listed | Theme)
Also = Callable[[Asked, Typed, R], R]
_KEY = 40
_SENT = (
    "This form has already been submitted; see /sig {}s. To add another, open a new "
    "form."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Register(Generic[R]):
    """A register's table, blank record and required permission.

    ``also`` reads and validates anything beyond the declared fields. ``cards``, if
    given, returns the records in display order with related data.
    """

    rows: Rows[R]
    blank: R
    manage: Permission
    also: Also[R] = lambda _work, _typed, record: record
    cards: Callable[[Asked], Iterable[Card[R]]] | None = None

    def shown(self, work: Asked) -> tuple[Card[R], ...]:
        """Return the cards of the group's records."""
        if self.cards:
            return tuple(self.cards(work))
        records = self.rows.all(work.session, work.sig.id)
        by_name = sorted(records, key=lambda each: each.name.casefold())
        may_manage = work.may(self.manage)
        return tuple(Card(record=each, may_manage=may_manage) for each in by_name)

    def read(self, work: Asked, typed: Values, *, known: R) -> R:
        """Return the record updated from its form, rejecting a duplicate name."""
        form = Typed(typed)
        new = self.also(work, form, read_form(form, known))
        there = self.rows.all(work.session, work.sig.id)
        others = [(each.name, each) for each in there if each.id != new.id]
        if found := names.same_as(new.name, others):
            look = f"See /sig {self.rows.noun}s show {found.slug}."
            form.complain("name", f"This name is already used by {found.name}. {look}")
        form.require()
        return new

    def save(
        self, work: Asked, stored: R, changed: R, *, version: int, verb: str = "edited"
    ) -> Edited[R]:
        """Save a change unless the record has been modified since ``version``."""
        if changed == stored:
            return Edited(stored=stored)  # no change, or a repeated submission
        if stored.version != version:
            return Edited(stored=stored, typed=changed)
        saved = self.rows.save(work.session, changed)
        work.log(verb, self.rows.noun, saved.id)
        return Edited(stored=saved)


@reads(Permission.READ_GROUP)
def listed(work: Asked, *, register: Register[R]) -> Shelf[Card[R]]:
    """Return all records of the group."""
    return Shelf(cards=register.shown(work), may_manage=work.may(register.manage))


@reads(Permission.READ_GROUP)
def find(work: Asked, *, register: Register[R], name: str) -> Card[R]:
    """Find a record by slug, name or part of one."""
    cards = register.shown(work)
    words = [(word, e.record.name, e) for e in cards for word in e.record.called]
    return find_in(register.rows.noun, name, words)


@reads(Permission.READ_GROUP)
def read(work: Asked, *, register: Register[R], record_id: int) -> Card[R]:
    found = [each for each in register.shown(work) if each.record.id == record_id]
    return only(found, register.rows.missing)


@saves(Permission.READ_GROUP)
def add(work: Asked, *, register: Register[R], nonce: str, typed: Values) -> R:
    """Add a record; idempotent per ``nonce``."""
    work.require(register.manage)
    alone(work.session)
    sig_id, noun = work.sig.id, register.rows.noun
    existing = register.rows.all(work.session, sig_id)
    if not work.is_first(noun, nonce):
        return added_before(noun, Typed(typed).raw("name"), existing)
    new = register.read(work, typed, known=register.blank)
    slug = names.slug(getattr(new, "acronym", None) or new.name, _KEY) or noun
    slug = names.unused(slug, {each.slug for each in existing})
    last = max((each.position for each in existing), default=0)
    new = replace(new, slug=slug, position=last + 1)
    added = register.rows.add(work.session, sig_id, new)
    work.log("added", noun, added.id)
    return added


@saves(Permission.READ_GROUP)
def edit(
    work: Asked, *, register: Register[R], record_id: int, version: int, typed: Values
) -> Edited[R]:
    """Update a record from its form."""
    work.require(register.manage)
    alone(work.session)
    stored = register.rows.lock(work.session, work.sig.id, record_id)
    changed = register.read(work, typed, known=stored)
    return register.save(work, stored, changed, version=version)


@saves(Permission.READ_GROUP)
def remove(work: Asked, *, register: Register[R], record_id: int) -> R:
    work.require(register.manage)
    record = register.rows.lock(work.session, work.sig.id, record_id)
    register.rows.remove(work.session, record)
    work.log("removed", register.rows.noun, record.id)
    return record


def added_before(noun: str, name: str, known: Iterable[N], *, field: str = "name") -> N:
    """Return the record created by an earlier submission of the same form."""
    record = names.same_as(name, [(each.name, each) for each in known])
    if record is None:
        raise InvalidInputError({field: _SENT.format(noun)})
    return record
