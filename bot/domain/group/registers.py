"""Shared register types: cards, lookup by name and edit conflicts."""

from collections.abc import Collection
from dataclasses import dataclass

from bot.domain.common import names
from bot.domain.common.errors import NotFoundError

_MAX_MATCHES_SHOWN = 5
# A register's subcommand is the plural of its noun, except for these.
_SUBCOMMANDS = {"scheme": "funding"}


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordCard[T]:
    """A register record, and whether the reader may edit it."""

    record: T
    may_manage: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordList[T]:
    """A register's cards, and whether the reader may add a record."""

    cards: tuple[T, ...]
    may_manage: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class EditResult[T]:
    """The result of an edit: the ``stored`` record and any ``unsaved`` one.

    ``unsaved`` is set if someone else saved while the form was open. Both versions are
    then shown, and saving again overwrites the other person's.
    """

    stored: T
    unsaved: T | None = None

    @property
    def form_record(self) -> T:
        """The version to show in the form."""
        return self.stored if self.unsaved is None else self.unsaved


def list_command(noun: str) -> str:
    """Return the command that lists a register, as the help names it."""
    subcommand = _SUBCOMMANDS.get(noun, f"{noun}s")
    return f"/sig {subcommand}"


def ask_for_full_name(kind: str) -> str:
    """Return the error for a caller who may not be shown the possible matches."""
    return f"I can't tell which {kind} you mean. Please enter the full name."


def find[T](
    kind: str,
    text: str,
    candidates: Collection[tuple[str, str, T]],
    *,
    may_list: bool = True,
) -> T:
    """Find a record by name among (name, title, record) triples.

    Raises:
        NotFoundError: There is no match, or several. The message lists the closest,
            if the caller ``may_list`` them.
    """
    # Titles are not unique: a new cluster may take a former cluster's name.
    titles = {id(record): title for _, title, record in candidates}
    records = {id(record): record for _, _, record in candidates}
    matches = names.matches(
        text, [(word, id(record)) for word, _, record in candidates]
    )
    if len(matches) == 1:
        return records[matches[0]]
    if not may_list:
        raise NotFoundError(ask_for_full_name(kind))
    command = list_command(kind)
    see_list = f"See the full list with {command}."
    if matches:
        options = "; ".join(titles[key] for key in matches[:_MAX_MATCHES_SHOWN])
        raise NotFoundError(
            f"“{text}” matches several {kind}s: {options}. Please enter more of the "
            "name."
        )
    if not text:
        raise NotFoundError(
            f"Which {kind}? Add its name to the command. {see_list}",
            next_step=command,
        )
    similar = names.similar(text, {title for _, title, _ in candidates})
    hint = f"Did you mean {' or '.join(similar)}? " if similar else ""
    raise NotFoundError(
        f"I can't find a {kind} called “{text}”. {hint}{see_list}",
        next_step=command,
    )
