"""`convenor site`: the public collection as plain web pages."""

from collections.abc import Collection
from pathlib import Path
from typing import Annotated

import typer

from bot.cli.opening import DatabaseUrl, Group, group_in, write_all
from bot.cli.papers import drafted
from bot.domain.errors import ConvenorError
from bot.services import whitepaper
from templates import site as pages

# Lists what was written, so that what is no longer public goes the next time.
_WRITTEN = ".convenor-site"


def site(
    folder: Annotated[Path, typer.Argument(help="The folder to write into.")],
    *,
    database_url: DatabaseUrl = None,
    sig: Group = None,
) -> None:
    """Write what is public and agreed as web pages, for a folder or any web host."""
    with group_in(database_url, sig) as (database, chosen):
        draft, pictures = drafted(database, chosen)
        published = whitepaper.published(database, chosen.id)
    files = pages.files(draft, pictures, published)
    _make_room(folder, files)
    write_all(folder, {_WRITTEN: "\n".join(files).encode(), **files})
    typer.echo(f"Practices: {draft.counts.practices}. Open {folder / 'index.html'}")
    if published is None:
        typer.echo("The white paper joins them once it is published.")


def _make_room(folder: Path, names: Collection[str]) -> None:
    """Take away what the last run wrote and this one does not, and nothing else."""
    listed = folder / _WRITTEN
    ours = set(listed.read_text().split("\n")) if listed.exists() else set()
    there = {each.name for each in folder.glob("*")}
    if others := sorted(there.intersection(names) - ours):
        said = f"{folder} has a file {others[0]} that is not mine."
        raise ConvenorError(f"{said} Please choose an empty folder.")
    for name in there.intersection(ours).difference(names):
        (folder / name).unlink()
