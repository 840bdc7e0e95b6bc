"""`convenor whitepaper`: the paper without Slack."""

import sys
from collections.abc import Sequence
from contextlib import suppress
from datetime import date, datetime
from enum import StrEnum
from pathlib import Path
from typing import Annotated

import typer

from bot.cli.common import echo, open_group, read_up_to, write_all
from bot.cli.options import DatabaseUrl, GroupOption, YesOption
from bot.cli.paper_import import import_upload
from bot.documents.archive import is_office_file
from bot.domain.common.clock import system_clock
from bot.domain.common.errors import ConvenorError, NotFoundError
from bot.domain.common.files.content import MAX_BYTES, require_size
from bot.domain.common.form_input import FormReader
from bot.domain.common.references import RecordKind, parse
from bot.domain.group.models import Sig
from bot.domain.practices.images import ALT_LIMIT, Picture, image_name
from bot.domain.practices.images import MAX_BYTES as PICTURE_BYTES
from bot.domain.whitepaper.editions import ExportFormat, PublicationKind
from bot.domain.whitepaper.markup.markers import decode_draft
from bot.sandbox import run
from bot.services.group.members import today
from bot.services.practices import images as image_service
from bot.services.whitepaper import automatic_text, publishing
from bot.services.whitepaper import editions as edition_service
from bot.services.whitepaper.paper_import import undo as import_undo
from bot.settings import load_templates_folder
from bot.uploads import whitepaper as paper_uploads
from storage.common.database import Database
from templates.practices.image_files import shrink_image
from templates.whitepaper import checks
from templates.whitepaper.documents import drafts as paper_drafts
from templates.whitepaper.documents import publications, summaries
from templates.whitepaper.documents.customising import custom_templates
from templates.whitepaper.documents.graphics import figures
from templates.whitepaper.paper_import import previews as import_previews
lazy from bot.paper_import.manuscript import image_paths

commands = typer.Typer(
    help="Draft and check the white paper, and import edits.", no_args_is_help=True
)


class FileFormat(StrEnum):
    """An output format of the paper."""

    MARKDOWN = ExportFormat.MARKDOWN
    HTML = ExportFormat.HTML
    PDF = ExportFormat.PDF
    DOCX = ExportFormat.DOCX
    GFM = ExportFormat.GFM


# The default formats need no optional package.
_DEFAULT_FORMATS = [FileFormat.MARKDOWN, FileFormat.HTML]
_OTHER_FORMATS = (
    "The .md file has markers for importing your edits. For readable Markdown, a PDF "
    "and a Word file, use: --format gfm --format pdf --format docx"
)


@commands.command()
def draft(
    *,
    as_of: Annotated[
        datetime | None,
        typer.Option(
            formats=["%Y-%m-%d"],
            metavar="<YYYY-MM-DD>",
            help="The paper's date. Default: today.",
        ),
    ] = None,
    output: Annotated[Path, typer.Option(help="The output folder.")] = Path(),
    formats: Annotated[
        list[FileFormat] | None,
        typer.Option(
            "--format",
            metavar=f"<{'|'.join(FileFormat)}>",
            help="Repeat for several. gfm is GitHub's Markdown.",
        ),
    ] = None,
    publication: Annotated[
        PublicationKind, typer.Option(help="The type of publication.")
    ] = PublicationKind.REPORT,
    practice: Annotated[
        list[str] | None,
        typer.Option(metavar="<number>", help="For slides: the practice, such as P-7."),
    ] = None,
    database_url: DatabaseUrl = None,
    sig: GroupOption = None,
) -> None:
    """Create a draft of the white paper and save it as files."""
    formats = formats or _DEFAULT_FORMATS
    paths = write(
        database_url,
        output,
        as_of=as_of.date() if as_of else None,
        formats=[ExportFormat(name) for name in formats],
        sig_id=sig,
        kind=publication,
        numbers=[parse(ref, RecordKind.PRACTICE) for ref in practice or ()],
    )
    echo(paths)
    is_report = publication is PublicationKind.REPORT
    if is_report and FileFormat.MARKDOWN in formats and sys.stdout.isatty():
        typer.echo(_OTHER_FORMATS, err=True)


def write(
    database_url: str | None,
    output: Path,
    *,
    as_of: date | None,
    formats: Sequence[ExportFormat],
    sig_id: int | None = None,
    kind: PublicationKind = PublicationKind.REPORT,
    numbers: Sequence[int] = (),
) -> list[Path]:
    """Write the files and return their paths.

    Raises:
        NotFoundError: there is no group yet, or several and none was specified.
        ConvenorError: the folder is not writable, or two formats share a file name.
        UnavailableError: a package needed for one of the formats is not installed.
    """
    dialects = {ExportFormat.MARKDOWN, ExportFormat.GFM}
    if dialects <= {*formats}:
        raise ConvenorError("Please choose md or gfm: both write the same .md file.")
    with open_group(database_url, sig_id) as (database, group):
        paper, images = build_draft(database, group, as_of)
        editable_formats = {*dialects, ExportFormat.DOCX} & {*formats}
        if editable_formats and kind is PublicationKind.REPORT:
            paper_uploads.save_export_base(database, group.id, paper.markdown)
            checksums = summaries.new_checksums(paper.document)
            automatic_text.remember_for_operator(database, group, checksums)
    files = publications.files(paper, kind, images, forms=formats, numbers=numbers)
    return write_all(output, files)


def build_draft(
    database: Database, sig: Sig, as_of: date | None = None
) -> tuple[paper_drafts.PaperDraft, Sequence[Picture]]:
    """Return the paper, with the logo and the images of its practices."""
    snapshot = edition_service.snapshot_for_operator(database, sig.id)
    custom = custom_templates.load(load_templates_folder())
    # The default is today in the group's time zone, as in Slack.
    day = as_of or today(system_clock, sig)
    paper = paper_drafts.build_draft(
        snapshot, as_of=day, custom=custom, draw=figures.render_for_readers
    )
    numbers = (entry.number for entry in paper.document.register)
    return paper, image_service.for_publication(database, sig.id, numbers)


@commands.command()
def check(*, database_url: DatabaseUrl = None, sig: GroupOption = None) -> None:
    """List what to fix before publishing, and how to fix it."""
    with open_group(database_url, sig) as (database, group):
        readiness = publishing.status_for_operator(database, system_clock, group)
    typer.echo(checks.plain_text(readiness))


@commands.command()
def picture(
    of: Annotated[str, typer.Argument(help='A practice such as P-7, or "logo".')],
    file: Annotated[Path, typer.Argument(help="JPEG, PNG, WebP or GIF.")],
    *,
    alt: Annotated[str, typer.Option(help="Alt text: a description of the image.")],
    database_url: DatabaseUrl = None,
    sig: GroupOption = None,
) -> None:
    """Add an image to a practice, or a logo to the group."""
    number = 0 if of == "logo" else parse(of, RecordKind.PRACTICE)
    form = FormReader({"alt": alt})
    alt_text = form.line("alt", ALT_LIMIT, missing="Please describe the image.") or ""
    form.raise_errors()
    content = shrink_image(read_up_to(file, PICTURE_BYTES))
    with open_group(database_url, sig) as (database, group):
        submitted = edition_service.snapshot_for_operator(database, group.id).practices
        if number and number not in {practice.number for practice in submitted}:
            raise NotFoundError(f"This group has no submitted practice P-{number}.")
        new = Picture(name=image_name(number), alt=alt_text, content=content)
        image_service.save_all(database, group.id, [new])
    typer.echo("Image saved. It will appear in the paper, booklet, slides and website.")


@commands.command("import")
def import_draft(
    file: Annotated[Path, typer.Argument(help="An edited draft or your own paper.")],
    *,
    yes: YesOption = False,
    database_url: DatabaseUrl = None,
    sig: GroupOption = None,
) -> None:
    """Import an edited draft or your own paper (.docx, .md).

    You get a preview first. Corrections to practices and recommendations are saved in
    those records. Chapters become sections. If the same words have changed since the
    draft, both versions are saved and you can choose between them in Slack. --yes also
    applies all tracked changes.
    """
    with open_group(database_url, sig) as (database, group):
        import_paper(database, group, file, yes=yes)


@commands.command()
def undo(*, database_url: DatabaseUrl = None, sig: GroupOption = None) -> None:
    """Undo the latest import; edits that were made since are kept."""
    with open_group(database_url, sig) as (database, group):
        undone = import_undo.undo_latest_as(database, system_clock, group)
    typer.echo(import_previews.undone_text(undone))


def import_paper(database: Database, sig: Sig, file: Path, *, yes: bool) -> None:
    """Preview a file's changes to the paper, ask for confirmation and import it."""
    data = read_up_to(file, MAX_BYTES)
    require_size(len(data))
    custom = custom_templates.load(load_templates_folder())
    upload = paper_uploads.read_upload(
        database,
        sig.id,
        data,
        custom,
        name=file.name,
        sidecar_files=_pictures(file, data),
    )
    import_upload(database, sig, upload, yes=yes, custom=custom)


def _pictures(file: Path, data: bytes) -> dict[str, bytes]:
    """Return the images that a Markdown file links to, within its own folder tree."""
    folder = file.resolve().parent
    images = dict[str, bytes]()
    for address in [] if is_office_file(data) else run(image_paths, decode_draft(data)):
        # The preview lists missing images.
        with suppress(OSError, ValueError, ConvenorError):
            path = (folder / address).resolve()
            if path.is_relative_to(folder) and path.is_file():
                images[address] = read_up_to(path, PICTURE_BYTES)
    return images
