"""Import and export a whole group as files."""

import json
import shutil
import tempfile
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from itertools import chain
from pathlib import Path

from sqlmodel import Session

from bot.domain.actions.rules import apply_changes
from bot.domain.common.clock import Clock
from bot.domain.common.errors import (
    ConvenorError,
    ImportRejectedError,
    InvalidInputError,
    NotFoundError,
)
from bot.domain.common.files.json_files import MAX_BYTES, decode
from bot.domain.common.files.reimport import RecordChange
from bot.domain.common.files.schema import REFERS_TO, Json, serialise
from bot.domain.common.files.streams import read_at_most
from bot.domain.common.permissions import Permission
from bot.domain.common.references import RecordKind, label
from bot.domain.exchange import tables as exchange_tables
from bot.domain.exchange.activities import ActionRecord
from bot.domain.exchange.departures import Departures, without_departed
from bot.domain.exchange.documents import (
    ExchangeDocument,
    ExchangeEntry,
    keys_of,
    write,
)
from bot.domain.exchange.group import SigRecord
from bot.domain.exchange.merge import (
    ImportDiff,
    compare,
    import_warnings,
    merge_document,
)
from bot.domain.exchange.parsing import read
from bot.domain.exchange.practices import PracticeRecord
from bot.domain.group.models import Sig
from bot.paper_import.erased_names import find_erased
from bot.sandbox import isolated
from bot.services.group.members import Caller, replan, require_permission, today
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.practices.queries import may_read
from storage.common.database import Database, lock_globally
from storage.common.mapping import record_of
from storage.exchange import documents as exchange_rows
from storage.group import fingerprints
from storage.group import sigs as sig_rows
from storage.group.directory import former_identifiers

JSON_NAME = "convenor.json"
MARKDOWN_NAME = "convenor.md"
# Singular and plural labels for lists whose names are not suitable for display.
_LIST_LABELS = {
    "successions": ("merger or split", "mergers and splits"),
    "offers": ("offer or request", "offers and requests"),
    "calls": ("survey", "surveys"),
}
# Labels for the parts that occur only once.
_SINGLETON_LABELS = {
    "white_paper": "the white paper",
    "meeting_series": "the meeting series",
    "sig": "the group's settings",
    "file": "the file's metadata",
}
_MAX_PROBLEMS_SHOWN = 5
# The keys of a JSON practice export made from Slack.
_PRACTICE_EXPORT_KEYS = ("schema_version", "practices", REFERS_TO)
# The latest date anywhere on Earth is in UTC+14.
_MAX_UTC_OFFSET = timedelta(hours=14)


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportReport(ImportDiff):
    """What an import changed, and any warnings."""

    sig: Sig
    is_new_group: bool
    warnings: tuple[str, ...]

    @property
    def lines(self) -> tuple[str, ...]:
        """The report as lines of plain text."""
        to_check = [f"  please check: {warning}" for warning in self.warnings]
        if self.is_empty:
            rest = ", except as noted" if to_check else ""
            reason = f"{self.sig.name} already has everything in this file{rest}."
            return (f"Nothing to change: {reason}", *to_check)
        into = "a new group" if self.is_new_group else "the group"
        report = [f"Imported into {into}: {self.sig.name} (id {self.sig.id})"]
        report += [f"  new: {_describe_count(*item)}" for item in self.added.items()]
        report += [
            f"  changed: {_describe_count(*item, is_listed=True)}"
            for item in self.changed.items()
        ]
        if self.unchanged:
            records = "record" if self.unchanged == 1 else "records"
            report.append(f"  unchanged: {self.unchanged} {records}")
        return (*report, *to_check)


def import_file(
    db: Database, clock: Clock, source: Path | str | bytes, *, sig_id: int | None = None
) -> ImportReport:
    """Import an exchange file into a group in one transaction.

    The target is the group with ``sig_id``, or else the only group, or else a new one.
    The import is idempotent: differing records are updated, nothing is deleted and
    numbers never change.

    Raises:
        ImportRejectedError: Lists every problem in the file; nothing was saved.
        NotFoundError: The file or group does not exist, or the group is ambiguous.
        NotSavedError: The database rejected the changes; nothing was saved.
    """
    raw = decode(source if isinstance(source, bytes) else _read_bytes(Path(source)))
    return _import(db, clock, lambda _: raw, sig_id)


def import_table(
    db: Database, clock: Clock, file_name: str, text: str, *, sig_id: int | None = None
) -> ImportReport:
    """Re-import an exported CSV table, whether edited or not.

    Raises:
        ImportRejectedError: Lists every problem in the file; nothing was saved.
        NotFoundError: The group is ambiguous.
        NotSavedError: The database rejected the changes; nothing was saved.
    """
    name = exchange_tables.table_name(file_name, text) or ""
    return _import(
        db,
        clock,
        lambda group: exchange_tables.read_table(name, text, write(group)),
        sig_id,
    )


def practices_in(
    db: Database, clock: Clock, *, caller: Caller, data: bytes
) -> tuple[PracticeRecord, ...]:
    """Return a file's practices as they would be after an import.

    Raises:
        ImportRejectedError: Lists every problem in the file.
        NotAllowedError: The caller may not read practices.
        NotFoundError: The file refers to a practice that the caller may not see.
    """
    require_permission(clock, caller, Permission.READ_PRACTICES)
    with db.read() as session:
        group = exchange_rows.load(session, caller.sig.id)
    stored = group.by_identity("practices")
    document, problems = _read_practices(
        data, group, (clock() + _MAX_UTC_OFFSET).date()
    )
    records = merge_document(document, group).all(PracticeRecord)
    for record in records:
        if record.number in stored and not may_read(
            clock, caller, stored[record.number].value
        ):
            raise NotFoundError(f"I can't find practice {record.ref}.")
    if problems:
        raise ImportRejectedError(" ".join(problems[:_MAX_PROBLEMS_SHOWN]), problems)
    return tuple(records)


@isolated
def _read_practices(
    data: bytes, group: ExchangeDocument, day: date
) -> tuple[ExchangeDocument, tuple[str, ...]]:
    raw = {
        name: value
        for name, value in decode(data).items()
        if name in _PRACTICE_EXPORT_KEYS
    }
    document, problems, _ = read(raw, group, today=day)
    return document, problems


def import_changes(
    db: Database, clock: Clock, changes: Sequence[RecordChange], *, sig_id: int
) -> ImportReport:
    """Save the changes from an edited table that was exported from Slack.

    Nothing is saved if any error is raised.

    Raises:
        ImportRejectedError: Lists every problem in the file.
        InvalidInputError: A reason is missing, or a date is in the past.
        InvalidTransitionError: An action item cannot move to that status.
        NotSavedError: The database rejected the changes.
    """
    return _import(
        db, clock, lambda group: _changes_as_json(group, changes, clock), sig_id
    )


def _changes_as_json(
    group: ExchangeDocument, changes: Sequence[RecordChange], clock: Clock
) -> Json:
    keys = keys_of(group)
    (sig,) = group.all(SigRecord)
    data: Json = {}
    for change in changes:
        if "content" in change.values:
            stored = group.by_identity("practices")[change.record.number].value
            new = replace(stored, **change.values)
            data.setdefault("practices", []).append(serialise(new, keys))
            continue
        if change.record:
            item = group.by_identity("action_items")[change.record.number].value
        else:
            number = max(keys[RecordKind.ACTION], default=0) + 1
            keys[RecordKind.ACTION][number] = label(RecordKind.ACTION, number)
            item = ActionRecord(number=number, title="")
        item = apply_changes(item, change.values, today=today(clock, sig))
        data.setdefault("action_items", []).append(serialise(item, keys))
    return data


def _import(
    db: Database,
    clock: Clock,
    build_data: Callable[[ExchangeDocument], Json],
    sig_id: int | None,
) -> ImportReport:
    with db.begin() as session:
        lock_globally(session)  # two concurrent first imports would create two groups
        sig = sig_rows.find_or_only(session, sig_id)
        is_new = sig is None
        group = (
            ExchangeDocument() if sig is None else exchange_rows.load(session, sig.id)
        )
        day = (clock() + _MAX_UTC_OFFSET).date()
        departures = _departures(session, sig.id) if sig else None
        document, parse_warnings = _parse(build_data(group), group, departures, day)
        if sig is None:
            sig = sig_rows.add(session, next(iter(document.all(Sig)), Sig()))
            group = ExchangeDocument(
                lists={"sig": (ExchangeEntry(value=record_of(SigRecord, sig)),)}
            )
        diff = compare(merge_document(document, group), group)
        if not diff.is_empty:
            _store(UnitOfWork(session=session, sig=sig, now=clock()), diff.to_store)
        sig = sig_rows.get(session, sig.id)
        replan(UnitOfWork(session=session, sig=sig, now=clock()))
    warnings = (*parse_warnings, *import_warnings(document, group))
    return record_of(
        ImportReport, diff, sig=sig, is_new_group=is_new, warnings=warnings
    )


def _departures(session: Session, sig_id: int) -> Departures | None:
    former = former_identifiers(session, sig_id).values()
    erased = fingerprints.for_draft(session, sig_id)
    if not (former or erased.salt):
        return None

    def restores_name(stored: str, new: str) -> bool:
        # Without an erasure, "[…]" is just an omission in a quotation.
        return bool(erased.salt and find_erased(stored, new, erased).gaps)

    return Departures(
        former={*chain(*former)}, erased=erased, restores_name=restores_name
    )


def _parse(
    raw: Json, group: ExchangeDocument, departures: Departures | None, day: date
) -> tuple[ExchangeDocument, tuple[str, ...]]:
    """Return what may be imported of a file, and the warnings."""
    document, problems, warnings = read(raw, group, today=day)
    left_out: list[str] = []
    if departures and not problems:
        raw, left_out = without_departed(raw, document, group, departures)
    if left_out:  # the rest may refer to a new record that is now missing
        document, problems, warnings = read(raw, group, today=day)
    if problems:
        raise _rejection((*problems, *left_out))
    return document, (*left_out, *warnings)


def export(db: Database, sig_id: int | None, directory: Path | str) -> tuple[Path, ...]:
    """Export a group to a folder: JSON, one CSV per table, and a Markdown list.

    A new folder is created atomically. In an existing folder each file is replaced
    atomically, and other files are left alone.

    Raises:
        NotFoundError: The group does not exist or is ambiguous.
        ConvenorError: The folder cannot be written.
    """
    with db.read() as session:
        sig = sig_rows.find_or_only(session, sig_id)
        if sig is None:
            raise NotFoundError(
                "There's nothing to export, because no group has been set up yet."
            )
        value = write(exchange_rows.load(session, sig.id))
    text = json.dumps(value, ensure_ascii=False, indent=2, allow_nan=False)
    files = {JSON_NAME: f"{text}\n", MARKDOWN_NAME: exchange_tables.markdown(value)}
    files |= exchange_tables.csv_files(value)
    target = Path(directory)
    try:
        _write_all(files, target)
    except OSError as error:
        reason = error.strerror or type(error).__name__
        raise ConvenorError(f"I can't write to {target}: {reason}.") from error
    return tuple(target / name for name in files)


def _describe_count(name: str, ids: Sequence[str], *, is_listed: bool = False) -> str:
    if name in _SINGLETON_LABELS:
        return _SINGLETON_LABELS[name]
    words = name.replace("_", " ")
    one, many = _LIST_LABELS.get(name, (words.removesuffix("s"), words))
    line = f"{len(ids)} {one if len(ids) == 1 else many}"
    return f"{line} ({', '.join(ids)})" if is_listed else line


def _read_bytes(path: Path) -> bytes:
    try:
        with path.open("rb") as file:
            return read_at_most(file, MAX_BYTES + 1)
    except FileNotFoundError:
        raise NotFoundError(f"I can't find the file {path}.") from None
    except OSError as error:
        reason = error.strerror or type(error).__name__
        raise NotFoundError(f"I can't read {path}: {reason}.") from error


def _store(work: UnitOfWork, document: ExchangeDocument) -> None:
    session = work.session
    sig = work.sig
    others = (
        record
        for record in document.all(SigRecord)
        if record.objectives != sig.objectives
    )
    imported = next(others, None)
    # Archive the current objectives, unless the file's history already includes them.
    if imported and sig.objectives not in {
        "",
        *(entry.text for entry in imported.history),
    }:
        sig_rows.archive_objectives(session, sig)
    try:
        exchange_rows.save(session, sig.id, document=document)
    except InvalidInputError as error:
        raise _rejection(tuple(error.fields.values())) from error
    if imported:
        sig_rows.archive_objectives(session, imported, today(work.clock, imported))
    work.audit("imported", "sig", sig.id)


def _rejection(problems: tuple[str, ...]) -> ImportRejectedError:
    count = "is 1 problem" if len(problems) == 1 else f"are {len(problems)} problems"
    summary = f"Nothing was imported: there {count} in this file."
    return ImportRejectedError(summary, problems)


def _write_all(files: Mapping[str, str], target: Path) -> None:
    target.parent.mkdir(parents=True, exist_ok=True)
    # An existing folder may be a mounted volume, whose parent is read-only.
    parent = target if target.is_dir() else target.resolve().parent
    folder = Path(tempfile.mkdtemp(prefix=f".{target.name}.", dir=parent))
    try:
        for name, text in files.items():
            (folder / name).write_bytes(text.encode())
        if target.is_dir():
            for name in files:
                (folder / name).replace(target / name)
        else:
            folder.rename(target)
    finally:
        shutil.rmtree(folder, ignore_errors=True)
