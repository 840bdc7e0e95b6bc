"""`convenor whitepaper`: the paper without Slack."""

from collections.abc import Sequence
from datetime import date, datetime
from enum import StrEnum
from pathlib import Path
from typing import Annotated

import typer

from bot import redrafting
from bot.cli.files import read_up_to
from bot.domain.clock import Clock, system_clock
from bot.domain.errors import ConvenorError, NotFoundError
from bot.domain.sigs import Sig
from bot.domain.whitepaper.editions import Format
from bot.domain.whitepaper.incoming import MAX_BYTES
from bot.services import sigs, whitepaper
from bot.services.members import today
from bot.services.whitepaper import importing
from bot.settings import load_database_url, load_templates_folder
from storage import migrate
from storage.database import Database, open_database
from templates import documents
from templates.documents import checking, pictures
from templates.documents.exporting import export, file_name
from templates.whitepaper import imports as views

_DATE_FORMATS = ["%Y-%m-%d"]


class FileFormat(StrEnum):
    """A form the paper can be written in."""

    MARKDOWN = Format.MARKDOWN
    HTML = Format.HTML
    PDF = Format.PDF
    DOCX = Format.DOCX


# Without being asked, it writes what needs nothing installed.
_ALWAYS = [FileFormat.MARKDOWN, FileFormat.HTML]


def register(app: typer.Typer) -> None:
    """Add the commands."""
    group = typer.Typer(help="The white paper without Slack.", no_args_is_help=True)
    group.command()(draft)
    group.command("import")(import_draft)
    app.add_typer(group, name="whitepaper")


def draft(
    *,
    as_of: Annotated[
        datetime | None,
        typer.Option(formats=_DATE_FORMATS, help="The day the paper speaks of."),
    ] = None,
    output: Annotated[Path, typer.Option(help="Folder to write into.")] = Path(),
    formats: Annotated[
        list[FileFormat] | None, typer.Option("--format", help="Repeat it for several.")
    ] = None,
    database_url: Annotated[
        str | None, typer.Option(help="As DATABASE_URL in .env.")
    ] = None,
    sig: Annotated[
        int | None, typer.Option(help="Number of the group, where there are several.")
    ] = None,
) -> None:
    """Assemble the white paper from the database and write it as files."""
    for path in write(
        load_database_url(database_url),
        output,
        as_of=as_of.date() if as_of else None,
        formats=[Format(each) for each in formats or _ALWAYS],
        sig_id=sig,
    ):
        typer.echo(path)


def write(
    database_url: str,
    output: Path,
    *,
    as_of: date | None,
    formats: Sequence[Format],
    sig_id: int | None = None,
) -> list[Path]:
    """Write the files; return their paths.

    Raises:
        NotFoundError: there is no group yet, or several and none was named.
        ConvenorError: the folder cannot be written.
        UnavailableError: what makes one of the formats is not installed here.
    """
    if not migrate.is_current(database_url):
        raise NotFoundError("There is no group here yet. Run: convenor import FILE")
    database = open_database(database_url)
    try:
        chosen = sigs.only(database, sig_id)
        snapshot = whitepaper.material_of(database, chosen.id)
        custom = checking.load(load_templates_folder())
        # Without a date it is the group's own day, as in Slack.
        day = as_of or today(system_clock, chosen)
        paper = documents.draft(snapshot, as_of=day, custom=custom, draw=pictures.draw)
        if {Format.MARKDOWN, Format.DOCX} & {*formats}:  # these come back edited
            redrafting.remember(database, chosen.id, paper.markdown)
    finally:
        database.close()
    paths = []
    try:
        output.mkdir(parents=True, exist_ok=True)
        for form in formats:
            path = output / file_name(paper.version, form)
            written = export(paper.edition, form, pictures=paper.pictures)
            path.write_bytes(written.content)
            paths.append(path)
        if Format.MARKDOWN in formats:  # it only names its pictures
            for picture in paper.pictures:
                path = output / picture.name
                path.write_bytes(picture.content)
                paths.append(path)
    except OSError as error:
        raise ConvenorError(f"{output} cannot be written: {error.strerror}.") from None
    return paths


_NO_GROUP = "There is no group here yet. Run: convenor import FILE"
_CHANGED = "The paper was changed meanwhile. Look again, and run it once more."


def import_draft(
    file: Annotated[Path, typer.Argument(help="A draft that was edited (.md).")],
    *,
    yes: Annotated[bool, typer.Option("--yes", help="Do not ask.")] = False,
    database_url: Annotated[
        str | None, typer.Option(help="As DATABASE_URL in .env.")
    ] = None,
    sig: Annotated[
        int | None, typer.Option(help="Number of the group, where there are several.")
    ] = None,
) -> None:
    """Take an edited draft back: show what would change, ask, then change it.

    Only what stands between the marks is taken, all of it or nothing. Where two people
    changed the same lines both texts are kept; one is chosen in Slack.
    """
    url = load_database_url(database_url)
    if not migrate.is_current(url):
        raise NotFoundError(_NO_GROUP)
    database = open_database(url)
    try:
        typer.echo(take_back(database, sigs.only(database, sig), file, yes=yes))
    finally:
        database.close()


def take_back(
    database: Database,
    sig: Sig,
    file: Path,
    *,
    yes: bool,
    clock: Clock = system_clock,
) -> str:
    """Do it, and return the sentence that says what became of it.

    Raises:
        ConvenorError: the file cannot be read.
        ImportRejectedError: it is no draft of this group, or its markers are broken.
    """
    data = read_up_to(file, MAX_BYTES)
    custom = checking.load(load_templates_folder())
    data, notes = redrafting.received(database, sig.id, data, custom)
    looked = importing.look_for(
        database, sig, file_name=file.name, data=data, notes=notes
    )
    typer.echo(views.plain_text(looked.name, looked.plan))
    if looked.plan.changes_nothing:
        return "There is nothing to import."
    if not yes and not typer.confirm("Import?"):
        return "Nothing was imported."
    taken = importing.take_for(database, clock, sig, import_id=looked.import_id)
    if not taken.is_taken:
        raise ConvenorError(_CHANGED)
    if taken.plan.conflicts:
        return "Imported. Choose the other texts in Slack: /whitepaper conflicts"
    return "Imported."
