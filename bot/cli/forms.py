"""Imports completed forms and spreadsheets; also `convenor practice`."""

import sys
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from typing import Annotated

import typer

from bot.cli.common import current_database, echo, read_up_to
from bot.cli.options import DatabaseUrl, GroupOption, YesOption
from bot.documents import open_file, read_document
from bot.documents.blocks import require_size
from bot.domain.common.clock import system_clock
from bot.domain.common.errors import ConvenorError, InvalidInputError, NotFoundError
from bot.domain.common.files import reimport
from bot.domain.common.files.content import MAX_BYTES, Classification, ContentKind
from bot.domain.common.files.reimport import TableReimport
from bot.domain.common.text import digest
from bot.domain.group.models import Sig
from bot.domain.group.themes import DEFAULT_THEMES
from bot.domain.imports.spreadsheets.columns import ColumnMapping, TableKind
from bot.domain.practices import offline_form
from bot.domain.practices.extraction.case_studies import extract_whole
from bot.domain.practices.offline_form import ParsedForm, ParsedPractice
from bot.domain.whitepaper.markup.markers import looks_like_a_draft
from bot.sandbox import run
from bot.services import exchange, practices
from bot.services.actions import common as action_common
from bot.services.group import setup
from bot.services.group.members import today
from bot.services.group.setup.settings import NO_GROUP_YET
from bot.services.imports.spreadsheets import apply_plan, operator_caller
from bot.settings import load_database_url
from bot.uploads import spreadsheets, workbooks
from bot.uploads.classification import classify
from storage import migrate
from storage.actions import records as action_rows
from storage.common.database import Database
from storage.group.directory import directory
from storage.practices import records as practice_rows
from templates.actions import files as action_files
from templates.imports import reimport as reimport_views
from templates.imports import spreadsheets as spreadsheet_views
from templates.practices import exports as practice_exports
from templates.practices import imports as practice_imports
from templates.practices import offline_form as offline_form_views
from templates.practices.short_form import credits_note
lazy from bot.cli import whitepaper

commands = typer.Typer(
    help="Collect practices from people outside Slack.", no_args_is_help=True
)
_NOT_IMPORTED = "Nothing was imported."
_IN_SLACK = "Send them to Convenor in Slack, where you can check them first."
_ONLY_TABLES = "To import only its tables, use --as."
_MIN_PRACTICE_WORDS = 5
_DOCUMENT_SUFFIXES = (".xlsx", ".docx", ".pdf", ".pptx", ".eml")
_PROSE = {None, ContentKind.PRACTICE}
_HEAD_BYTES = 10_000
Encoding = Annotated[
    str | None,
    typer.Option(help="The file's encoding if it is ambiguous, such as cp1250."),
]


@commands.command("form")
def form_command(
    *,
    as_csv: Annotated[
        bool, typer.Option("--csv", help="Print CSV instead of text.")
    ] = False,
    database_url: DatabaseUrl = None,
    sig: GroupOption = None,
) -> None:
    """Print the blank form: `convenor practice form > form.md`."""
    url = load_database_url(database_url)
    themes = DEFAULT_THEMES
    group = None
    if migrate.is_current(url) or (sig and migrate.present(url)):
        with current_database(url) as database:
            themes, group = practices.offline_form_themes(database, sig)
    elif sig is not None:
        raise NotFoundError(NO_GROUP_YET)
    name = group.name if group else "our group"
    markdown, table = offline_form_views.files(
        offline_form_views.questions(themes), group=name
    )
    sys.stdout.buffer.write((table if as_csv else markdown).content)
    sys.stdout.buffer.flush()


@commands.command("import")
def import_command(
    file: Annotated[Path, typer.Argument(help="A completed form.")],
    *,
    sponsor: Annotated[str, typer.Option(help="The sponsoring cluster.")],
    yes: YesOption = False,
    encoding: Encoding = None,
    database_url: DatabaseUrl = None,
    sig: GroupOption = None,
) -> None:
    """Import a form as a draft for a cluster's representative in Slack.

    The representative is notified and confirms rights and consent before submitting it.
    The file is imported completely or not at all. Importing it twice doesn't create a
    second draft.
    """
    with current_database(database_url) as database:
        FileImport(file, sponsor, yes, sig, encoding).import_new(database)


@dataclass(frozen=True)
class FileImport:
    """A file to import, with its command-line options.

    New practices become drafts of the ``sponsor`` cluster's representative.
    """

    file: Path
    sponsor: str
    yes: bool
    sig_id: int | None
    encoding: str | None
    kind: TableKind | None = None

    @cached_property
    def source(self) -> tuple[str, bytes]:
        """The file's name and content, converted back if Word or Excel saved it."""
        name = self.file.name
        data = read_up_to(self.file, MAX_BYTES)
        if self.file.stat().st_size > MAX_BYTES:
            return name, data  # it will be refused, and opening it may exhaust memory
        if name.lower().endswith(_DOCUMENT_SUFFIXES):
            data = open_file(name, data)
        return workbooks.to_original_format(name, data)

    @property
    def is_edited_export(self) -> bool:
        """Whether it is an edited copy of a table that was exported from Slack."""
        data = self.source[1] if self.file.exists() else b""
        is_ours = _is_practice_export(data[:_HEAD_BYTES]) or action_files.is_export(
            data[:_HEAD_BYTES]
        )
        return is_ours and not workbooks.is_table(data)

    @property
    def is_form(self) -> bool:
        """Whether the name suggests a form, table or document, not a group export."""
        try:
            offline_form.require_form(self.file.name, 0)
        except InvalidInputError:
            return self.file.name.lower().endswith(_DOCUMENT_SUFFIXES)
        return True

    def import_new(self, db: Database) -> None:
        """Preview a form, table or document, ask for confirmation and import it.

        Raises:
            NotFoundError: there is no group, no such cluster, or the cluster has no
                representative in Slack.
            ConvenorError: the file cannot be read or is not a form.
        """
        data = self.source[1]
        require_size(self.file.stat().st_size, MAX_BYTES)
        if looks_like_a_draft(data) and not self.kind:
            advice = f"Run: convenor whitepaper import {self.file}"
            raise ConvenorError(f"{self.file} is a draft of the white paper. {advice}")
        classification = self._classify()
        if classification.kind is ContentKind.TABLE:
            self._import_table(db, data)
        elif classification.kind is ContentKind.NOTES:
            raise ConvenorError(f"{self.file} looks like meeting notes. {_IN_SLACK}")
        elif classification.kind is ContentKind.AGENDA:
            raise ConvenorError(
                f"{self.file} looks like an agenda. Send it to Convenor in Slack."
            )
        elif classification.kind is ContentKind.PAPER:
            typer.echo(f"{self.file.name} is a paper. {_ONLY_TABLES}")
            whitepaper.import_paper(
                db, setup.get_or_only(db, self.sig_id), self.file, yes=self.yes
            )
        else:
            self._import_practices(db, classification.text)

    def _classify(self) -> Classification:
        """Classify the file as Slack does, unless the options say what it is."""
        name, data = self.source
        if self.kind:
            return Classification(kind=ContentKind.TABLE)
        is_document = name.lower().endswith(_DOCUMENT_SUFFIXES)
        if not is_document and (self.sponsor or self.encoding or not data.strip()):
            is_table = workbooks.is_table(data)
            return Classification(
                kind=ContentKind.TABLE if is_table else ContentKind.FORM
            )
        classification = classify(name, data)
        if (
            is_document
            and self.sponsor
            and classification.kind is not ContentKind.TABLE
        ):
            return replace(classification, kind=ContentKind.PRACTICE)
        if name.lower().endswith((".csv", ".tsv")) and classification.kind in _PROSE:
            return Classification(kind=ContentKind.TABLE)
        return classification

    def _import_practices(self, db: Database, text: str) -> None:
        """Import a completed form, or a document that describes one practice."""
        (name, data) = self.source
        sig = setup.get_or_only(db, self.sig_id)
        if name.lower().endswith(_DOCUMENT_SUFFIXES):
            document = read_document(name, data)
            if len(document.text.split()) < _MIN_PRACTICE_WORDS:
                raise ConvenorError(f"{name} has too little text to be a practice.")
            extraction = run(extract_whole, document.plain())
            practice = ParsedPractice(content=extraction.content)
            parsed = ParsedForm(digest=digest(text), practices=[practice])
            note = credits_note(extraction.credit_lines)
            for omission in (*document.omissions, *note):
                typer.echo(omission)
        else:
            questions = offline_form_views.questions(
                practices.offline_form_themes(db, sig.id)[0]
            )
            parsed = run(offline_form.read, name, data, questions, page=self.encoding)
        typer.echo(practice_imports.plain_text(self.file.name, parsed))
        if not parsed.is_valid:
            typer.echo(_NOT_IMPORTED, err=True)
            raise typer.Exit(1)
        cluster = practices.find_sponsor(db, sig, self.sponsor).cluster
        if self.yes or typer.confirm(f"Import for {cluster.name}?"):
            self._save_drafts(db, sig, parsed)
        else:
            typer.echo(_NOT_IMPORTED)

    def _import_table(self, db: Database, data: bytes) -> None:
        """Preview each row of a spreadsheet, ask for confirmation and save."""
        caller = operator_caller(db, setup.get_or_only(db, self.sig_id), self.sponsor)
        mapping = ColumnMapping(self.kind) if self.kind else None
        plan = spreadsheets.plan(
            db, system_clock, caller, data, mapping=mapping, page=self.encoding
        )
        typer.echo(spreadsheet_views.plain_text(plan))
        if plan.importable_count and (self.yes or typer.confirm("Save?")):
            typer.echo(
                spreadsheet_views.saved_message(
                    plan, apply_plan(db, system_clock, caller, plan=plan)
                )
            )
        else:
            typer.echo(_NOT_IMPORTED)

    def import_edits(self, db: Database) -> None:
        """Preview the changes in an edited table, ask for confirmation and save."""
        sig = setup.get_or_only(db, self.sig_id)
        edits = _read_edited_table(db, sig, self.source[1])
        typer.echo(reimport_views.plain_text(self.file.name, edits))
        if edits.problems:
            raise typer.Exit(1)
        if not edits.changes or not (self.yes or typer.confirm("Save?")):
            return
        for change in edits.changes:
            if "content" in change.values and change.record is None:
                draft = [ParsedPractice(content=change.values["content"])]
                self._save_drafts(
                    db, sig, ParsedForm(digest=change.digest, practices=draft)
                )
        if updates := [
            row for row in edits.changes if row.record or "title" in row.values
        ]:
            echo(
                exchange.import_changes(db, system_clock, updates, sig_id=sig.id).lines
            )

    def _save_drafts(self, db: Database, sig: Sig, parsed: ParsedForm) -> None:
        """Create the drafts and print the result for each."""
        for result in practices.import_form_for(
            db, system_clock, sig=sig, cluster=self.sponsor, form=parsed
        ):
            outcome = (
                "Draft saved" if result.is_new else "Already imported from this file"
            )
            typer.echo(
                f"{outcome}: {result.practice.content.title or '(without a title)'}"
            )


def _is_practice_export(data: bytes) -> bool:
    return reimport.is_table(data, practice_exports.COLUMNS)


def _read_edited_table(db: Database, sig: Sig, data: bytes) -> TableReimport:
    with db.read() as session:
        if not _is_practice_export(data):
            names = directory(session, sig.id)
            day = today(system_clock, sig)
            items = action_rows.all_actions(session, sig.id, parties=names)
            action_views = action_common.views_of(session, sig.id, items, parties=names)
            return run(action_files.read, data, action_views, names.names, today=day)
        rows = practice_rows.list_numbered(session, sig.id)
    return run(
        practice_exports.read, data, rows, practices.offline_form_themes(db, sig.id)[0]
    )
