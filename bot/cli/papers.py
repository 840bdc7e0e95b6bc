"""`convenor whitepaper`: the paper without Slack."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import date, datetime
from enum import StrEnum
from pathlib import Path
from typing import Annotated

import typer

from bot import redrafting
from bot.cli.opening import (
    DatabaseUrl,
    Group,
    Yes,
    echo,
    group_in,
    read_up_to,
    write_all,
)
from bot.domain.clock import system_clock
from bot.domain.errors import ConvenorError, NotFoundError
from bot.domain.pictures import ALT_LIMIT, Picture, name_of
from bot.domain.pictures import MAX_BYTES as PICTURE_BYTES
from bot.domain.references import Kind, parse
from bot.domain.registers.typed import Typed
from bot.domain.sigs import Sig
from bot.domain.whitepaper.editions import Format, Publication
from bot.domain.whitepaper.markers import MAX_BYTES, decoded
from bot.sandbox import run
from bot.services import pictures as brought
from bot.services import whitepaper
from bot.services.members import today
from bot.services.whitepaper import importing
from bot.settings import load_templates_folder
from storage.database import Database
from templates import documents
from templates.documents import own_templates, pictures, publications
from templates.documents.photos import made_small
from templates.documents.word import is_packed
from templates.whitepaper import import_previews

commands = typer.Typer(
    help="Draft the white paper and import edits.", no_args_is_help=True
)


class FileFormat(StrEnum):
    """An output format of the paper."""

    MARKDOWN = Format.MARKDOWN
    HTML = Format.HTML
    PDF = Format.PDF
    DOCX = Format.DOCX


# The default formats need no optional package.
_ALWAYS = [FileFormat.MARKDOWN, FileFormat.HTML]
_NOT_STORED = (
    "This command doesn't save suggestions or edits to automatic text. To "
    "save them, send the file to Convenor in Slack and select “Save as comments”."
)


@commands.command()
def draft(
    *,
    as_of: Annotated[
        datetime | None,
        typer.Option(formats=["%Y-%m-%d"], help="The paper's date. Default: today."),
    ] = None,
    output: Annotated[Path, typer.Option(help="The output folder.")] = Path(),
    formats: Annotated[
        list[FileFormat] | None,
        typer.Option("--format", help="Repeat for several formats."),
    ] = None,
    publication: Annotated[
        Publication, typer.Option(help="The type of publication.")
    ] = Publication.REPORT,
    practice: Annotated[
        list[str] | None,
        typer.Option(help="For slides: the practice, such as P-7."),
    ] = None,
    database_url: DatabaseUrl = None,
    sig: Group = None,
) -> None:
    """Create a draft of the white paper and save it as files."""
    written = write(
        database_url,
        output,
        as_of=as_of.date() if as_of else None,
        formats=[Format(each) for each in formats or _ALWAYS],
        sig_id=sig,
        kind=publication,
        numbers=[parse(each, Kind.PRACTICE) for each in practice or ()],
    )
    echo(written)


def write(
    database_url: str | None,
    output: Path,
    *,
    as_of: date | None,
    formats: Sequence[Format],
    sig_id: int | None = None,
    kind: Publication = Publication.REPORT,
    numbers: Sequence[int] = (),
) -> list[Path]:
    """Write the files and return their paths.

    Raises:
        NotFoundError: there is no group yet, or several and none was specified.
        ConvenorError: the folder is not writable.
        UnavailableError: a package needed for one of the formats is not installed.
    """
    with group_in(database_url, sig_id) as (database, chosen):
        paper, images = drafted(database, chosen, as_of)
        editable_formats = {Format.MARKDOWN, Format.DOCX} & {*formats}
        if editable_formats and kind is Publication.REPORT:
            redrafting.remember(database, chosen.id, paper.markdown)
    files = publications.files(paper, kind, images, forms=formats, numbers=numbers)
    return write_all(output, files)


def drafted(
    database: Database, sig: Sig, as_of: date | None = None
) -> tuple[documents.Draft, Sequence[Picture]]:
    """Return the paper, with the logo and the images of its practices."""
    snapshot = whitepaper.material_of(database, sig.id)
    custom = own_templates.load(load_templates_folder())
    # The default is today in the group's time zone, as in Slack.
    day = as_of or today(system_clock, sig)
    paper = documents.draft(snapshot, as_of=day, custom=custom, draw=pictures.draw)
    numbers = (box.number for box in paper.document.register)
    return paper, brought.printed(database, sig.id, numbers)


@commands.command()
def picture(
    of: Annotated[str, typer.Argument(help='A practice such as P-7, or "logo".')],
    file: Annotated[Path, typer.Argument(help="JPEG, PNG, WebP or GIF.")],
    *,
    alt: Annotated[str, typer.Option(help="Alt text: a description of the image.")],
    database_url: DatabaseUrl = None,
    sig: Group = None,
) -> None:
    """Add an image to a practice, or a logo to the group."""
    number, typed = 0 if of == "logo" else parse(of, Kind.PRACTICE), Typed({"alt": alt})
    alt_text = typed.line("alt", ALT_LIMIT, missing="Please describe the image.") or ""
    typed.require()
    content = made_small(read_up_to(file, PICTURE_BYTES))
    with group_in(database_url, sig) as (database, chosen):
        submitted = whitepaper.material_of(database, chosen.id).practices
        if number and number not in {each.number for each in submitted}:
            raise NotFoundError(f"This group has no submitted practice P-{number}.")
        new = Picture(name=name_of(number), alt=alt_text, content=content)
        brought.keep_for(database, chosen.id, [new])
    typer.echo("Image saved. It will appear in the booklet, slides and website.")


@commands.command("import")
def import_draft(
    file: Annotated[Path, typer.Argument(help="An edited draft or your own paper.")],
    *,
    yes: Yes = False,
    database_url: DatabaseUrl = None,
    sig: Group = None,
) -> None:
    """Import an edited draft or your own paper (.docx, .md), after a preview.

    Chapters become sections. If a section already has different text, both versions are
    saved and you can choose between them in Slack.
    """
    with group_in(database_url, sig) as (database, chosen):
        import_paper(database, chosen, file, yes=yes)


def import_paper(database: Database, sig: Sig, file: Path, *, yes: bool) -> None:
    """Preview a file's changes to the paper, ask for confirmation and import it."""
    data = read_up_to(file, MAX_BYTES)
    custom = own_templates.load(load_templates_folder())
    data, notes = redrafting.received(
        database, sig.id, data, custom, name=file.name, beside=_pictures(file, data)
    )
    preview = importing.look_for(
        database, sig, file_name=file.name, data=data, notes=notes
    )
    typer.echo(import_previews.plain_text(preview.name, preview.plan))
    if preview.plan.generated:
        typer.echo(_NOT_STORED)
    if preview.plan.changes_nothing:
        typer.echo("There is nothing to import.")
    elif yes or typer.confirm("Import?"):
        typer.echo(_take(database, sig, preview.import_id))
    else:
        typer.echo("Nothing was imported.")


def _pictures(file: Path, data: bytes) -> dict[str, bytes]:
    """Return the images that a Markdown file links to, within its own folder tree."""
    from templates.documents.manuscript import picture_addresses  # noqa: PLC0415 - late

    folder, images = file.resolve().parent, dict[str, bytes]()
    for address in [] if is_packed(data) else run(picture_addresses, decoded(data)):
        with suppress(
            OSError, ValueError, ConvenorError
        ):  # the preview lists missing images
            path = (folder / address).resolve()
            if path.is_relative_to(folder) and path.is_file():
                images[address] = read_up_to(path, PICTURE_BYTES)
    return images


def _take(database: Database, sig: Sig, import_id: int) -> str:
    result = importing.take_for(database, system_clock, sig, import_id=import_id)
    if not result.is_taken:
        advice = "Please run the command again."
        raise ConvenorError(f"The paper has changed in the meantime. {advice}")
    if result.plan.conflicts:
        return "Imported. Resolve the conflicts in Slack: /whitepaper conflicts"
    return "Imported."
