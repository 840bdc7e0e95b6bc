"""`convenor site`: the public collection as plain web pages."""

from collections.abc import Collection
from pathlib import Path
from typing import Annotated

import typer

from bot.cli.common import open_group, write_all
from bot.cli.options import DatabaseUrl, GroupOption
from bot.cli.whitepaper import build_draft
from bot.domain.common.errors import ConvenorError
from bot.services.whitepaper import editions as edition_service
from templates.whitepaper.site import builder as site_builder

# Lists the files written, so that the next run can remove what is no longer public.
_INDEX_FILE = ".convenor-site"


def site(
    folder: Annotated[Path, typer.Argument(help="The output folder.")],
    *,
    database_url: DatabaseUrl = None,
    sig: GroupOption = None,
) -> None:
    """Export approved public content as a static website."""
    with open_group(database_url, sig) as (database, group):
        draft, pictures = build_draft(database, group)
        published = edition_service.latest_published(database, group.id)
        redacted = None
        if published:
            redacted = edition_service.redacted_edition(
                database, group.id, published[0]
            )
    files = site_builder.files(draft, pictures, published, redacted=redacted)
    _remove_obsolete(folder, files)
    write_all(folder, {_INDEX_FILE: "\n".join(files).encode(), **files})
    typer.echo(f"Practices: {draft.counts.practices}. Open {folder / 'index.html'}")
    if published is None:
        typer.echo("The white paper will be included once it has been published.")


def _remove_obsolete(folder: Path, names: Collection[str]) -> None:
    """Delete obsolete files of the previous run; refuse to overwrite any others."""
    index = folder / _INDEX_FILE
    previous = set(index.read_text().split("\n")) if index.exists() else set()
    existing = {path.name for path in folder.glob("*")}
    if others := sorted(existing.intersection(names) - previous):
        problem = f"{folder} contains {others[0]}, which Convenor didn't create."
        raise ConvenorError(f"{problem} Please choose an empty folder.")
    for name in existing.intersection(previous).difference(names):
        (folder / name).unlink()
