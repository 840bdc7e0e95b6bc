"""How a record is declared: each of its fields says, once, what it is.

A record is a frozen dataclass. What people and files know of it is ``Annotated`` with
its kind, and with its name in files or in its table where that is another one::

    title: Annotated[str, Line(150)]
    due_on: Annotated[date | None, Day(), Named("due")] = None
    said_at: Annotated[datetime, Moment(), Column("created_at")]

A field with a default may be left out; one without a kind is the program's own. A
``Label`` is what people read beside it; ``Asks`` says when a form asks for it. Kinds
are plain values: whoever reads or writes records looks up what to do with each.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import MISSING, Field, dataclass, fields
from enum import StrEnum
from functools import cache
from typing import Any, ParamSpec, Self, TypeVar

from bot.domain.references import Kind

P = ParamSpec("P")
R = TypeVar("R")
T = TypeVar("T")
LONGEST = 200_000
HIGHEST = 2**31 - 1


@dataclass(frozen=True, slots=True)
class Line:
    """A text of one line; where it must be there it may be ``blank`` all the same.

    With ``when`` it is a date as exact as one knows it: 2021, 2021-03 or 2021-03-15.
    A ``link`` is a web address, though older files may say something else.
    """

    limit: int = LONGEST
    blank: bool = False
    when: bool = False
    link: bool = False


@dataclass(frozen=True, slots=True)
class Words:
    """A text of one or more lines.

    With ``rich`` it may have lists, links and bold in it: so many characters may be
    there without their signs.
    """

    limit: int = LONGEST
    blank: bool = False
    rich: int = 0


@dataclass(frozen=True, slots=True)
class Verbatim:
    """A text that stays as it is, byte for byte."""

    limit: int | None = LONGEST


@dataclass(frozen=True, slots=True)
class Lines:
    """A list of texts of one line."""

    limit: int = LONGEST


@dataclass(frozen=True, slots=True)
class Code:
    """A text of a given form (a regular expression), and what to say of another.

    Where it is ``exact``, white space around it is wrong as well.
    """

    form: str
    says: str = "This code does not have the right form."
    exact: bool = False


@dataclass(frozen=True, slots=True)
class Address:
    """A web address."""


@dataclass(frozen=True, slots=True)
class Country:
    """A country (ISO 3166-1 alpha-2)."""


@dataclass(frozen=True, slots=True)
class Zone:
    """A time zone (IANA)."""


class Worded(StrEnum):
    """Values to choose from, each with the ``word`` that people read."""

    word: str

    @classmethod
    def said(cls, value: str | None) -> str:
        """Return the word of a value; one that files brought speaks for itself."""
        found = next((each for each in cls if each == value), None)
        return found.word if found else value or ""

    def __new__(cls, value: str, word: str = "") -> Self:
        """Make a member, which is its value and knows its word."""
        made = str.__new__(cls, value)
        made._value_, made.word = value, word
        return made


@dataclass(frozen=True, slots=True)
class Choice:
    """One of the values of an enumeration; ``nothing`` is a word for none of them."""

    of: type[StrEnum]
    nothing: str = ""


@dataclass(frozen=True, slots=True)
class Choices:
    """Some words of a list, each once."""

    of: Collection[str]


@dataclass(frozen=True, slots=True)
class Flag:
    """Yes or no."""


@dataclass(frozen=True, slots=True)
class Count:
    """A whole number; ``also`` is one that has a meaning of its own."""

    low: int = 0
    high: int = HIGHEST
    also: int | None = None


@dataclass(frozen=True, slots=True)
class Counts:
    """Whole numbers, each once and in order."""

    low: int
    high: int


@dataclass(frozen=True, slots=True)
class Amount:
    """A number from zero up that may have decimals."""

    high: int


@dataclass(frozen=True, slots=True)
class Day:
    """A calendar day."""


@dataclass(frozen=True, slots=True)
class Moment:
    """A point in time."""


@dataclass(frozen=True, slots=True)
class WallTime:
    """A day and a time as clocks on the wall show them."""


@dataclass(frozen=True, slots=True)
class Clock:
    """A time of the day, and what to say of something else."""

    says: str = "Write a time like 14:00."


@dataclass(frozen=True, slots=True)
class Numbered:
    """The number of the record itself, which never changes."""

    kind: Kind


@dataclass(frozen=True, slots=True)
class Refers:
    """Another record; ``to`` is a ``Kind`` where it is known by number, else a word."""

    to: str


@dataclass(frozen=True, slots=True)
class RefersAll:
    """Other records in their order, each once."""

    to: str


@dataclass(frozen=True, slots=True)
class Record:
    """A record within this one."""

    of: type[Any]


@dataclass(frozen=True, slots=True)
class Records:
    """A list of records within this one; no two have the same value in ``by``."""

    of: type[Any]
    by: str = ""
    says: str = "{} is there twice."


@dataclass(frozen=True, slots=True)
class Inline:
    """A record whose fields stand among those of this one."""

    of: type[Any]


@dataclass(frozen=True, slots=True)
class Named:
    """What files call a field."""

    name: str


@dataclass(frozen=True, slots=True)
class Column:
    """In which column a field is stored."""

    name: str


@dataclass(frozen=True, slots=True)
class Label:
    """What people read beside a field.

    Its menu offers the words of its choice, or those of ``offers`` where files may
    say something else.

    A form ``asks`` with other words where these say more; where one reads the answer,
    it may have a shorter ``heading``. ``needed`` completes "Please give …". The form of
    a register asks for each field that has one, unless it is only ``shown``.
    """

    text: str = ""
    hint: str | None = None
    asks: str = ""
    heading: str = ""
    needed: str = ""
    offers: type[Worded] | None = None
    shown: bool = False


@dataclass(frozen=True, slots=True)
class Asks:
    """An input that asks for a field; ``by`` is its name where that is another one.

    What nobody can guess comes ``first``, all else stands below *More options*: filled
    ``again`` as the group had it last time, which the form ``says`` in a few words.
    """

    by: str = ""
    first: bool = False
    again: bool = False
    says: str = ""


# What is known by a word and not by a number. A party is a person or a cluster.
PERSON, CLUSTER, PARTY = Refers("person"), Refers("cluster"), Refers("party")
PARTIES = RefersAll("party")
KEY = Code(
    r"[A-Za-z0-9][A-Za-z0-9._-]{0,79}",
    "Use up to 80 letters, digits, dots and dashes.",
    exact=True,
)
SLUG = Code(
    r"[a-z][a-z0-9_]{0,39}",
    "Use lower-case letters, digits and underscores.",
    exact=True,
)
LANGUAGE = Code(r"[a-z]{2,3}")
NUTS = Code(r"[A-Z]{2}[0-9A-Z]{0,3}")
REVISION = Count(1, 1_000_000)


@dataclass(frozen=True, slots=True, kw_only=True)
class Declared:
    """What a field of a record says of itself."""

    attribute: str
    kind: Any
    name: str
    default: Any
    label: Label

    @property
    def is_date(self) -> bool:
        """Whether it is a date as exact as one knows it."""
        return isinstance(self.kind, Line) and self.kind.when

    @property
    def words(self) -> dict[str, str]:
        """What can be chosen, each with the word that people read."""
        offers = self.label.offers or getattr(self.kind, "of", None)
        if not (isinstance(offers, type) and issubclass(offers, Worded)):
            return {}
        return {str(each): each.word for each in offers}

    @property
    def is_needed(self) -> bool:
        """Whether it must be filled."""
        return self.default is MISSING


def once(work_out: Callable[P, R]) -> Callable[P, R]:
    """Let a function keep what it has worked out for a type of records."""
    kept: Any = cache(work_out)  # to mypy a type is not hashable
    return kept  # type: ignore[no-any-return]


@once
def declared(record: type[Any]) -> tuple[Declared, ...]:
    """Return the fields of a record that say what they are."""
    return tuple(_declared(record))


def asked(record: type[Any], names: Collection[str] = ()) -> Iterable[Declared]:
    """Return the fields that the form of a record asks for, or those of these names."""
    known = {each.attribute: each for each in declared(record)}
    if names:
        return [known[name] for name in names]
    return [each for each in known.values() if each.label.text and not each.label.shown]


@once
def inputs(record: type[Any]) -> Mapping[str, Asks]:
    """Return the inputs that ask for the fields of a record, by their names.

    Where nothing else is said, a field with a label is asked first if it must be there.
    """
    labelled = {
        each.attribute: Asks(first=each.is_needed)
        for each in declared(record)
        if each.label.text
    }
    return labelled | {
        note.by or each.name: note
        for each in fields(record)
        for note in notes_of(each)
        if isinstance(note, Asks)
    }


def again(typed: Mapping[str, T], *records: type[Any]) -> dict[str, T]:
    """Return of what was typed last time what a new form is filled with."""
    asks = {name: each for record in records for name, each in inputs(record).items()}
    return {
        name: said for name, said in typed.items() if name in asks and asks[name].again
    }


def notes_of(each: Field[Any]) -> tuple[Any, ...]:
    """Return what is said of a field, its kind first if it has one."""
    return getattr(each.type, "__metadata__", ())


def _declared(record: type[Any]) -> Iterator[Declared]:
    for each in fields(record):
        kind, *notes = notes_of(each) or (None,)
        if kind is None or isinstance(kind, Column | Asks):
            continue
        says = {type(note): note for note in notes}
        makes = each.default_factory
        yield Declared(
            attribute=each.name,
            kind=kind,
            name=says[Named].name if Named in says else each.name,
            default=each.default if makes is MISSING else makes(),
            label=says.get(Label, Label()),
        )
