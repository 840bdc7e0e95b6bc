"""What registers do alike: list, find, add once, edit what two have open, remove."""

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
from storage.practices.indexing import reindex
from storage.queries import only
from storage.registers import Rows

N = TypeVar("N", bound=Listed | Theme | Cluster)
R = TypeVar("R", bound=Listed | Theme)
Also = Callable[[Asked, Typed, R], R]
_KEY = 40
_SENT = "This form was sent already: look at /sig {}s. Open it new for another."


@dataclass(frozen=True, slots=True, kw_only=True)
class Register(Generic[R]):
    """A register: its table, an empty record, and who may change it.

    ``also`` reads and checks what the fields of a form alone do not say. ``cards``
    returns the records in their order with what is known around them, where there is
    more to say than they do themselves.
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
        found = self.rows.all(work.session, work.sig.id)
        by_name = sorted(found, key=lambda each: each.name.casefold())
        may_manage = work.may(self.manage)
        return tuple(Card(record=each, may_manage=may_manage) for each in by_name)

    def read(self, work: Asked, typed: Values, *, known: R) -> R:
        """Return a record with what its form says."""
        form = Typed(typed)
        new = self.also(work, form, read_form(form, known))
        there = self.rows.all(work.session, work.sig.id)
        others = [(each.name, each) for each in there if each.id != new.id]
        if found := names.same_as(new.name, others):
            look = f"See /sig {self.rows.noun}s show {found.slug}."
            form.complain("name", f"This reads the same as {found.name}. {look}")
        form.require()
        return new

    def save(
        self, work: Asked, stored: R, changed: R, *, version: int, verb: str = "edited"
    ) -> Edited[R]:
        """Save a change, unless somebody else saved since that version was opened."""
        if changed == stored:
            return Edited(stored=stored)  # nothing new, or the same save twice
        if stored.version != version:
            return Edited(stored=stored, typed=changed)
        saved = self.rows.save(work.session, changed)
        if saved.name != stored.name:
            reindex(work.session, work.sig.id)
        work.log(verb, self.rows.noun, saved.id)
        return Edited(stored=saved)


@reads(Permission.READ_GROUP)
def listed(work: Asked, *, register: Register[R]) -> Shelf[Card[R]]:
    """Return all records of the group."""
    return Shelf(cards=register.shown(work), may_manage=work.may(register.manage))


@reads(Permission.READ_GROUP)
def find(work: Asked, *, register: Register[R], name: str) -> Card[R]:
    """Return the record that somebody means: by short name, name or a part."""
    cards = register.shown(work)
    words = [(word, e.record.name, e) for e in cards for word in e.record.called]
    return find_in(register.rows.noun, name, words)


@reads(Permission.READ_GROUP)
def read(work: Asked, *, register: Register[R], record_id: int) -> Card[R]:
    """Return one record."""
    found = [each for each in register.shown(work) if each.record.id == record_id]
    return only(found, register.rows.missing)


@saves(Permission.READ_GROUP)
def add(work: Asked, *, register: Register[R], nonce: str, typed: Values) -> R:
    """Add a record; the same nonce adds it once."""
    work.require(register.manage)
    alone(work.session)
    sig_id, noun = work.sig.id, register.rows.noun
    known = register.rows.all(work.session, sig_id)
    if not work.is_first(noun, nonce):
        return added_before(noun, Typed(typed).raw("name"), known)
    new = register.read(work, typed, known=register.blank)
    slug = names.slug(getattr(new, "acronym", None) or new.name, _KEY) or noun
    slug = names.unused(slug, {each.slug for each in known})
    last = max((each.position for each in known), default=0)
    new = replace(new, slug=slug, position=last + 1)
    added = register.rows.add(work.session, sig_id, new)
    work.log("added", noun, added.id)
    return added


@saves(Permission.READ_GROUP)
def edit(
    work: Asked, *, register: Register[R], record_id: int, version: int, typed: Values
) -> Edited[R]:
    """Save what the form says."""
    work.require(register.manage)
    alone(work.session)
    stored = register.rows.lock(work.session, work.sig.id, record_id)
    changed = register.read(work, typed, known=stored)
    return register.save(work, stored, changed, version=version)


@saves(Permission.READ_GROUP)
def remove(work: Asked, *, register: Register[R], record_id: int) -> R:
    """Take a record out of the register."""
    work.require(register.manage)
    found = register.rows.lock(work.session, work.sig.id, record_id)
    register.rows.remove(work.session, found)
    work.log("removed", register.rows.noun, found.id)
    return found


def added_before(noun: str, name: str, known: Iterable[N], *, field: str = "name") -> N:
    """Return what the same form added when it was sent the first time."""
    found = names.same_as(name, [(each.name, each) for each in known])
    if found is None:
        raise InvalidInputError({field: _SENT.format(noun)})
    return found
