"""Import and export of a whole group as files."""

import json
import shutil
import tempfile
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from pathlib import Path

from bot.domain.actions.states import changed
from bot.domain.clock import Clock
from bot.domain.errors import (
    ConvenorError,
    ImportRejectedError,
    InvalidInputError,
    NotFoundError,
)
from bot.domain.exchange import sheets
from bot.domain.exchange.completing import Difference, compare, complete, doubts
from bot.domain.exchange.documents import REFERS_TO, Document, Entry, keys_of, write
from bot.domain.exchange.group import SigRecord
from bot.domain.exchange.practices import PracticeRecord
from bot.domain.exchange.reading import MAX_BYTES, decode, read
from bot.domain.exchange.shapes import Json, written
from bot.domain.exchange.work import ActionRecord
from bot.domain.permissions import Permission
from bot.domain.references import Kind, label
from bot.domain.returned import Change
from bot.domain.sigs import Sig
from bot.sandbox import isolated
from bot.services.members import Caller, replan, require_permission, today
from bot.services.practices.reading import may_read
from bot.services.work import Work
from storage import exchange as rows
from storage import sigs as sig_rows
from storage.database import Database, alone
from storage.mapping import record_of

JSON_NAME = "convenor.json"
MARKDOWN_NAME = "convenor.md"
# What one record and several are called, where the name of their list does not say it.
_WORDS = {
    "successions": ("change of clusters", "changes of clusters"),
    "offers": ("need or offer", "needs and offers"),
    "calls": ("question to all clusters", "questions to all clusters"),
}
# Of these there is one each.
_SINGLE = {
    "white_paper": "the white paper",
    "meeting_series": "the series of meetings",
    "sig": "what is said of the group itself",
    "file": "what is said at the top of the file",
}
_FEW = 5
# What a file for programs holds that people take out of Slack.
_PRACTICES = ("schema_version", "practices", REFERS_TO)
# Far in the east it is tomorrow already.
_FAR_EAST = timedelta(hours=14)


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportReport(Difference):
    """What an import did to a group, and what somebody should look at."""

    sig: Sig
    is_new_group: bool
    doubts: tuple[str, ...]

    @property
    def lines(self) -> tuple[str, ...]:
        """The report in plain words, one fact a line."""
        to_check = [f"  please check: {doubt}" for doubt in self.doubts]
        if self.is_empty:
            held = f"{self.sig.name} already holds everything in this file."
            return (f"Nothing to change: {held}", *to_check)
        into = "a new group" if self.is_new_group else "the group"
        said = [f"Imported into {into}: {self.sig.name} (id {self.sig.id})"]
        said += [f"  new: {_counted(*each)}" for each in self.added.items()]
        said += [
            f"  changed: {_counted(*e, is_listed=True)}" for e in self.changed.items()
        ]
        if self.unchanged:
            said.append(f"  as before: {self.unchanged} records")
        return (*said, *to_check)


def import_file(
    db: Database, clock: Clock, source: Path | str | bytes, *, sig_id: int | None = None
) -> ImportReport:
    """Take a file of the exchange format into a group, all or nothing.

    The group is the one with ``sig_id``, else the only one there is, else a new one.
    Importing the same file again changes nothing; records that differ are changed;
    nothing is deleted; numbers stay.

    Raises:
        ImportRejectedError: with every problem of the file; nothing was saved.
        NotFoundError: there is no such file or group, or several groups to choose
            from.
        NotSavedError: the database refused; nothing was saved.
    """
    raw = decode(source if isinstance(source, bytes) else _bytes_of(Path(source)))
    return _import(db, clock, lambda _: raw, sig_id)


def import_table(
    db: Database, clock: Clock, file_name: str, text: str, *, sig_id: int | None = None
) -> ImportReport:
    """Take a table of an export back, changed or not.

    Raises:
        ImportRejectedError: with every problem of the file; nothing was saved.
        NotFoundError: there are several groups to choose from.
        NotSavedError: the database refused; nothing was saved.
    """
    name = sheets.name_of(file_name, text) or ""
    return _import(
        db, clock, lambda group: sheets.read_sheet(name, text, write(group)), sig_id
    )


def practices_in(
    db: Database, clock: Clock, *, caller: Caller, data: bytes
) -> tuple[PracticeRecord, ...]:
    """Return the practices in a file, as the group would have them then.

    Raises:
        ImportRejectedError: with every problem of the file.
        NotAllowedError: the caller may not read practices.
        NotFoundError: the file names one that is not for the caller.
    """
    require_permission(clock, caller, Permission.READ_PRACTICES)
    with db.read() as session:
        group = rows.load(session, caller.sig.id)
    held = group.known("practices")
    document, problems = _read_practices(data, group, (clock() + _FAR_EAST).date())
    records = complete(document, group).all(PracticeRecord)
    for each in records:
        if each.number in held and not may_read(clock, caller, held[each.number].value):
            raise NotFoundError(f"There is no practice {each.ref} for you.")
    if problems:
        raise ImportRejectedError(" ".join(problems[:_FEW]), problems)
    return tuple(records)


@isolated
def _read_practices(
    data: bytes, group: Document, day: date
) -> tuple[Document, tuple[str, ...]]:
    raw = {name: each for name, each in decode(data).items() if name in _PRACTICES}
    document, problems, _ = read(raw, group, today=day)
    return document, problems


def import_changes(
    db: Database, clock: Clock, changes: Sequence[Change], *, sig_id: int
) -> ImportReport:
    """Save what a table changes that somebody took out of Slack.

    Raises:
        ImportRejectedError: with every problem of the file; nothing was saved.
        InvalidInputError: a reason is missing, or a day is over; likewise.
        InvalidTransitionError: an action item cannot come there; likewise.
        NotSavedError: the database refused; nothing was saved.
    """
    return _import(db, clock, lambda group: _changed(group, changes, clock), sig_id)


def _changed(group: Document, changes: Sequence[Change], clock: Clock) -> Json:
    keys, (sig,) = keys_of(group), group.all(SigRecord)
    said: Json = {}
    for change in changes:
        if "content" in change.values:
            known = group.known("practices")[change.record.number].value
            new = replace(known, **change.values)
            said.setdefault("practices", []).append(written(new, keys))
            continue
        if change.record:
            item = group.known("action_items")[change.record.number].value
        else:
            number = max(keys[Kind.ACTION], default=0) + 1
            keys[Kind.ACTION][number] = label(Kind.ACTION, number)
            item = ActionRecord(number=number, title="")
        item = changed(item, change.values, today=today(clock, sig))
        said.setdefault("action_items", []).append(written(item, keys))
    return said


def _import(
    db: Database, clock: Clock, said: Callable[[Document], Json], sig_id: int | None
) -> ImportReport:
    with db.begin() as session:
        alone(session)  # two first imports at once would make two groups
        sig = sig_rows.chosen(session, sig_id)
        is_new = sig is None
        group = Document() if sig is None else rows.load(session, sig.id)
        day = (clock() + _FAR_EAST).date()
        document, problems, misspelt = read(said(group), group, today=day)
        if problems:
            raise _rejected(problems)
        if sig is None:
            sig = sig_rows.add(session, next(iter(document.all(Sig)), Sig()))
            group = Document(lists={"sig": (Entry(value=record_of(SigRecord, sig)),)})
        difference = compare(complete(document, group), group)
        if not difference.is_empty:
            _store(Work(session=session, sig=sig, now=clock()), difference.to_store)
        sig = sig_rows.get(session, sig.id)
        replan(Work(session=session, sig=sig, now=clock()))
    found = (*misspelt, *doubts(document, group))
    return record_of(
        ImportReport, difference, sig=sig, is_new_group=is_new, doubts=found
    )


def export(db: Database, sig_id: int | None, directory: Path | str) -> tuple[Path, ...]:
    """Write a group into a folder: JSON, one CSV per table, and a Markdown list.

    A new folder appears complete or not at all; in one that is there each file is
    replaced at once, and files of other names are left alone.

    Raises:
        NotFoundError: there is no such group, or several to choose from.
        ConvenorError: the folder cannot be written.
    """
    with db.read() as session:
        sig = sig_rows.chosen(session, sig_id)
        if sig is None:
            raise NotFoundError("There is no group yet, so there is nothing to export.")
        value = write(rows.load(session, sig.id))
    text = json.dumps(value, ensure_ascii=False, indent=2, allow_nan=False)
    files = {JSON_NAME: f"{text}\n", MARKDOWN_NAME: sheets.markdown(value)}
    files |= sheets.csv_files(value)
    target = Path(directory)
    try:
        _write_all(files, target)
    except OSError as error:
        reason = error.strerror or type(error).__name__
        raise ConvenorError(f"I cannot write to {target}: {reason}.") from error
    return tuple(target / name for name in files)


def _counted(name: str, ids: Sequence[str], *, is_listed: bool = False) -> str:
    if name in _SINGLE:
        return _SINGLE[name]
    words = name.replace("_", " ")
    one, many = _WORDS.get(name, (words.removesuffix("s"), words))
    line = f"{len(ids)} {one if len(ids) == 1 else many}"
    return f"{line} ({', '.join(ids)})" if is_listed else line


def _bytes_of(path: Path) -> bytes:
    try:
        with path.open("rb") as file:
            return file.read(MAX_BYTES + 1)
    except FileNotFoundError:
        raise NotFoundError(f"There is no file {path}.") from None
    except OSError as error:
        reason = error.strerror or type(error).__name__
        raise NotFoundError(f"I cannot read {path}: {reason}.") from error


def _store(work: Work, document: Document) -> None:
    session, sig = work.session, work.sig
    others = (e for e in document.all(SigRecord) if e.objectives != sig.objectives)
    said = next(others, None)
    # What the group was for so far is kept, unless the file tells that history.
    if said and sig.objectives not in {"", *(each.text for each in said.history)}:
        sig_rows.keep_objectives(session, sig)
    try:
        rows.save(session, sig.id, document=document)
    except InvalidInputError as error:
        raise _rejected(tuple(error.fields.values())) from error
    if said:
        sig_rows.keep_objectives(session, said, today(work.clock, said))
    work.log("imported", "sig", sig.id)


def _rejected(problems: tuple[str, ...]) -> ImportRejectedError:
    found = "is 1 problem" if len(problems) == 1 else f"are {len(problems)} problems"
    summary = f"Nothing was imported: there {found} in this file."
    return ImportRejectedError(summary, problems)


def _write_all(files: Mapping[str, str], target: Path) -> None:
    target.parent.mkdir(parents=True, exist_ok=True)
    beside = tempfile.mkdtemp(prefix=f".{target.name}.", dir=target.resolve().parent)
    folder = Path(beside)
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
