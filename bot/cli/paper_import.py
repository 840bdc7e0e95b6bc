"""Imports an edited draft on the command line, as the secretariat would in Slack."""

import typer

from bot.domain.common.clock import system_clock
from bot.domain.common.errors import ConvenorError
from bot.domain.group.models import Sig
from bot.domain.recommendations.amendments import ChangeKind
from bot.domain.whitepaper.paper_import.reimport import PaperImportPlan
from bot.services.whitepaper.paper_import import commands as paper_imports
from bot.uploads.whitepaper import FileVersion, PaperUpload
from storage.common.database import Database
from templates.whitepaper.documents.customising.template_sources import (
    NO_CUSTOM_TEMPLATES,
    CustomTemplates,
)
from templates.whitepaper.paper_import import previews as import_previews

_NOT_STORED = (
    "This command doesn't save suggestions. To save them, send the file to "
    "Convenor in Slack and select “Save as comments”."
)


def import_upload(
    database: Database,
    sig: Sig,
    upload: PaperUpload,
    *,
    yes: bool,
    custom: CustomTemplates = NO_CUSTOM_TEMPLATES,
) -> None:
    """Preview and import a file's edits, then the tracked changes of each other author.

    With ``yes``, nothing is asked and everything is applied.
    """
    main = upload.plain
    if upload.tracked:
        question = f"Include the tracked changes by {upload.tracked.authors}?"
        if yes or typer.confirm(question, default=True):
            main = upload.tracked
    for version in (main, *upload.suggested):
        _import_version(database, sig, version, yes=yes, custom=custom)


def _import_version(
    database: Database,
    sig: Sig,
    version: FileVersion,
    *,
    yes: bool,
    custom: CustomTemplates,
) -> None:
    preview = paper_imports.preview_import_as(
        database,
        sig,
        file_name=version.name,
        data=version.data,
        notes=version.notes,
        custom=custom,
    )
    plan = preview.plan
    typer.echo(import_previews.plain_text(preview.name, plan))
    if plan.has_suggestions:
        typer.echo(_NOT_STORED)
    if plan.changes_nothing and not plan.comments:
        typer.echo("There is nothing to import.")
        return
    kinds = {} if yes else _ask_kinds(plan)
    if yes or typer.confirm("Import?"):
        typer.echo(_apply(database, sig, preview.import_id, kinds))
    else:
        typer.echo("Nothing was imported.")


def _ask_kinds(plan: PaperImportPlan) -> dict[str, ChangeKind]:
    """Ask whether each reworded recommendation has changed in substance."""
    kinds = {}
    for record in plan.records:
        if record.suggested_kind:
            is_substance = typer.confirm(
                f"Has the substance of {record.anchor.upper()} changed?",
                default=record.suggested_kind is ChangeKind.SUBSTANCE,
            )
            kind = ChangeKind.SUBSTANCE if is_substance else ChangeKind.EDITORIAL
            kinds[record.anchor] = kind
    return kinds


def _apply(
    database: Database, sig: Sig, import_id: int, kinds: dict[str, ChangeKind]
) -> str:
    result = paper_imports.apply_import_as(
        database, system_clock, sig, import_id=import_id, kinds=kinds
    )
    if not result.is_applied:
        advice = "Please run the command again."
        raise ConvenorError(f"The paper has changed in the meantime. {advice}")
    sentences = ["Imported.", *import_previews.outcome(result.plan, kinds)]
    if result.plan.conflicts:
        sentences.append("Resolve the conflicts in Slack: /whitepaper conflicts")
    return " ".join(sentences)
