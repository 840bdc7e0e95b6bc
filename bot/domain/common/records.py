"""Declarative field metadata, shared by forms, files and storage.

A record is a frozen dataclass. Each field visible to users or files is ``Annotated``
with its kind and, where they differ from the attribute, its JSON key or column::

    title: Annotated[str, ShortText(150)]
    due_on: Annotated[date | None, Day(), JsonKey("due")] = None
    sent_at: Annotated[datetime, Timestamp(), DbColumn("created_at")]

A field with a default is optional, and one without a kind is internal. ``FieldLabel``
holds its display text, and ``FormOptions`` controls its place in forms. Kinds are plain
values: each reader or writer looks up how to handle them.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import MISSING, Field, dataclass, fields
from enum import StrEnum
from functools import cache
from typing import Any, Self

from bot.domain.common.references import RecordKind

MAX_TEXT_LENGTH = 200_000
# The most that PostgreSQL's INTEGER holds; SQLite would accept more.
MAX_INTEGER = 2**31 - 1


@dataclass(frozen=True, slots=True)
class ShortText:
    """Single-line text; ``blank`` allows a required field to be empty.

    ``when`` marks a partial date: 2021, 2021-03 or 2021-03-15. ``link`` marks a URL,
    although older files may contain other text.
    """

    limit: int = MAX_TEXT_LENGTH
    blank: bool = False
    when: bool = False
    link: bool = False


@dataclass(frozen=True, slots=True)
class LongText:
    """Multi-line text.

    A non-zero ``rich`` allows lists, links and bold, and is the length limit excluding
    markup.
    """

    limit: int = MAX_TEXT_LENGTH
    blank: bool = False
    rich: int = 0


@dataclass(frozen=True, slots=True)
class Verbatim:
    """Text that is preserved byte for byte."""

    limit: int | None = MAX_TEXT_LENGTH


@dataclass(frozen=True, slots=True)
class TextList:
    """A list of single-line texts."""

    limit: int = MAX_TEXT_LENGTH


@dataclass(frozen=True, slots=True)
class PatternText:
    """Text that must match the regular expression ``pattern``; ``error`` explains it.

    With ``exact``, surrounding whitespace is also invalid.
    """

    pattern: str
    error: str = "This code isn't in the right format."
    exact: bool = False


@dataclass(frozen=True, slots=True)
class UrlField:
    """A URL."""


@dataclass(frozen=True, slots=True)
class Country:
    """A country (ISO 3166-1 alpha-2)."""


@dataclass(frozen=True, slots=True)
class Zone:
    """A time zone (IANA)."""


class LabelledEnum(StrEnum):
    """A string enum whose members have a display label, ``word``."""

    word: str

    @classmethod
    def said(cls, value: str | None) -> str:
        """Return a value's label; an unknown imported value is its own label."""
        member = next((member for member in cls if member == value), None)
        return member.word if member else value or ""

    def __new__(cls, value: str, word: str = "") -> Self:
        """Create a member from its value and label."""
        member = str.__new__(cls, value)
        member._value_ = value
        member.word = word
        return member


@dataclass(frozen=True, slots=True)
class EnumField:
    """An enum value; ``nothing`` is the string that stands for no value."""

    of: type[StrEnum]
    nothing: str = ""


@dataclass(frozen=True, slots=True)
class MultiChoiceField:
    """A list of distinct values from ``of``."""

    of: Collection[str]


@dataclass(frozen=True, slots=True)
class Flag:
    """A boolean."""


@dataclass(frozen=True, slots=True)
class IntegerField:
    """An integer in a range; ``also`` is a special value allowed outside it."""

    low: int = 0
    high: int = MAX_INTEGER
    also: int | None = None


@dataclass(frozen=True, slots=True)
class IntegerList:
    """A sorted list of distinct integers."""

    low: int
    high: int


@dataclass(frozen=True, slots=True)
class Amount:
    """A non-negative decimal number."""

    high: int


@dataclass(frozen=True, slots=True)
class Day:
    """A calendar date."""


@dataclass(frozen=True, slots=True)
class Timestamp:
    """A timezone-aware timestamp."""


@dataclass(frozen=True, slots=True)
class WallTime:
    """A local date and time without a zone."""


@dataclass(frozen=True, slots=True)
class TimeOfDay:
    """A time of day; ``error`` is the message for invalid input."""

    error: str = "Enter a time such as 14:00."


@dataclass(frozen=True, slots=True)
class Numbered:
    """The record's own permanent number."""

    kind: RecordKind


@dataclass(frozen=True, slots=True)
class ReferenceField:
    """A reference; ``to`` is a ``RecordKind`` for numbered records, or a type name."""

    to: str


@dataclass(frozen=True, slots=True)
class ReferenceList:
    """An ordered list of distinct references."""

    to: str


@dataclass(frozen=True, slots=True)
class NestedRecord:
    """A nested record."""

    of: type[Any]


@dataclass(frozen=True, slots=True)
class NestedRecords:
    """A list of nested records, unique by the field ``by``."""

    of: type[Any]
    by: str = ""
    says: str = "{} appears twice."


@dataclass(frozen=True, slots=True)
class Inline:
    """A nested record whose fields are flattened into its parent."""

    of: type[Any]


@dataclass(frozen=True, slots=True)
class JsonKey:
    """A field's key in exchange files."""

    name: str


@dataclass(frozen=True, slots=True)
class DbColumn:
    """A field's database column."""

    name: str


@dataclass(frozen=True, slots=True)
class FieldLabel:
    """A field's display text.

    Its menu lists the labels of its enum, or those of ``offers`` if files may contain
    other values. ``asks`` overrides the label in forms, and ``heading`` is no longer
    read. ``needed`` completes the error for a missing value. A register's
    form includes every labelled field unless it is display-only (``shown``).
    """

    text: str = ""
    hint: str | None = None
    asks: str = ""
    heading: str = ""
    needed: str = ""
    offers: type[LabelledEnum] | None = None
    shown: bool = False


@dataclass(frozen=True, slots=True)
class FormOptions:
    """How a field appears in a form; ``by`` is the input's name if it differs.

    Fields without a sensible default come ``first``, and the rest go under *More
    options*. ``again`` prefills the group's previous value, which the collapsed form
    summarises with the template ``says``.
    """

    by: str = ""
    first: bool = False
    again: bool = False
    says: str = ""


# References by key rather than by number. A party is a person or a cluster.
PERSON = ReferenceField("person")
CLUSTER = ReferenceField("cluster")
PARTY = ReferenceField("party")
PARTIES = ReferenceList("party")
KEY = PatternText(
    r"[A-Za-z0-9][A-Za-z0-9._-]{0,79}",
    "Use up to 80 letters, digits, dots and dashes.",
    exact=True,
)
SLUG = PatternText(
    r"[a-z][a-z0-9_]{0,39}",
    "Use lower-case letters, digits and underscores.",
    exact=True,
)
LANGUAGE = PatternText(r"[a-z]{2,3}")
NUTS = PatternText(r"[A-Z]{2}[0-9A-Z]{0,3}")
REVISION = IntegerField(1, 1_000_000)


@dataclass(frozen=True, slots=True, kw_only=True)
class FieldSpec:
    """The resolved declaration of one field."""

    attribute: str
    kind: Any
    name: str
    default: Any
    label: FieldLabel

    @property
    def is_date(self) -> bool:
        """Whether the field is a partial date."""
        return isinstance(self.kind, ShortText) and self.kind.when

    @property
    def option_labels(self) -> dict[str, str]:
        """The field's options, as labels by value."""
        offers = self.label.offers or getattr(self.kind, "of", None)
        if not (isinstance(offers, type) and issubclass(offers, LabelledEnum)):
            return {}
        return {str(option): option.word for option in offers}

    @property
    def is_required(self) -> bool:
        """Whether the field is required."""
        return self.default is MISSING


def cache_by_type[**P, R](work_out: Callable[P, R]) -> Callable[P, R]:
    """Cache a function's result per record type."""
    cached: Any = cache(work_out)  # mypy does not consider types hashable
    return cached  # type: ignore[no-any-return]


@cache_by_type
def declared_fields(record: type[Any]) -> tuple[FieldSpec, ...]:
    """Return the fields of a record type that declare a kind."""
    return tuple(_field_specs(record))


def form_fields(record: type[Any], names: Collection[str] = ()) -> Iterable[FieldSpec]:
    """Return the named fields or, by default, those on the record's form."""
    by_name = {spec.attribute: spec for spec in declared_fields(record)}
    if names:
        return [by_name[name] for name in names]
    return [
        spec for spec in by_name.values() if spec.label.text and not spec.label.shown
    ]


@cache_by_type
def form_options(record: type[Any]) -> Mapping[str, FormOptions]:
    """Return the form options of a record's inputs, by input name.

    By default, a labelled field comes first if it is required.
    """
    options = {
        spec.attribute: FormOptions(first=spec.is_required)
        for spec in declared_fields(record)
        if spec.label.text
    }
    for field in fields(record):
        for annotation in annotations_of(field):
            if isinstance(annotation, FormOptions):
                options[annotation.by or field.name] = annotation
    return options


def reusable_values[T](typed: Mapping[str, T], *records: type[Any]) -> dict[str, T]:
    """Return the previous values that should prefill a new form."""
    options = {
        name: option
        for record in records
        for name, option in form_options(record).items()
    }
    return {
        name: value
        for name, value in typed.items()
        if name in options and options[name].again
    }


def annotations_of(field: Field[Any]) -> tuple[Any, ...]:
    """Return a field's annotations, starting with its kind if it has one."""
    return getattr(field.type, "__metadata__", ())


def _field_specs(record: type[Any]) -> Iterator[FieldSpec]:
    for field in fields(record):
        kind, *extras = annotations_of(field) or (None,)
        if kind is None or isinstance(kind, DbColumn | FormOptions):
            continue
        by_type = {type(extra): extra for extra in extras}
        factory = field.default_factory
        yield FieldSpec(
            attribute=field.name,
            kind=kind,
            name=by_type[JsonKey].name if JsonKey in by_type else field.name,
            default=field.default if factory is MISSING else factory(),
            label=by_type.get(FieldLabel, FieldLabel()),
        )
