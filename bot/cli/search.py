"""`convenor search` and `convenor model`."""

import json
from typing import Annotated

import typer

from bot.cli.common import open_group
from bot.cli.options import DatabaseUrl, GroupOption
from bot.domain.common.clock import system_clock
from bot.domain.common.errors import ConvenorError
from bot.domain.overview.search import Hit
from bot.embeddings import files
from bot.embeddings.model import search_model
from bot.services.overview import search
from bot.settings import load_database_url, load_without_slack
from storage.common.database import Database

model_commands = typer.Typer(no_args_is_help=True)


def search_command(
    words: Annotated[list[str], typer.Argument(help="As for /sig search.")],
    *,
    as_json: Annotated[
        bool, typer.Option("--json", help="Print the hits as a JSON list.")
    ] = False,
    database_url: DatabaseUrl = None,
    sig: GroupOption = None,
) -> None:
    """Search everything that a chair can read, after updating the index."""
    settings = load_without_slack(database_url=load_database_url(database_url))
    search_model.use(settings.convenor_search_model)
    with open_group(database_url, sig) as (database, group):
        _encode_all(database)
        results = search.search_for_operator(
            database, system_clock, sig=group, words=" ".join(words)
        )
    hits = [_describe(hit) for hit in results.hits]
    if as_json:
        typer.echo(json.dumps(hits, ensure_ascii=False, indent=2))
        return
    for hit in hits:
        typer.echo(f"{hit['ref']} {hit['title']} ({hit['match']} match)")
        if hit["snippet"]:
            typer.echo(f"    {hit['snippet']}")
    if not hits:
        typer.echo("No results.")


def _encode_all(database: Database) -> None:
    while search.refresh_vectors(database, seconds=5):
        typer.echo("Indexing by meaning…", err=True)


def _describe(hit: Hit) -> dict[str, str]:
    inexact = "weak" if hit.is_weak else "near"
    return {
        "ref": hit.record.ref,
        "title": hit.record.title,
        "snippet": " ".join(span.text for span in hit.passage),
        "match": "exact" if hit.is_exact else inexact,
    }


@model_commands.command()
def download() -> None:
    """Download and verify the model for search by meaning (470 MB)."""
    configured = load_without_slack().convenor_search_model
    model = configured or files.DEFAULT_MODEL
    if files.is_folder(model):
        raise ConvenorError(
            f"CONVENOR_SEARCH_MODEL names a folder, {model}. Unset it to download the "
            "default model."
        )
    typer.echo(f"Downloading {model}…")
    typer.echo(f"Verified and saved in {files.download(model)}")
    if not configured:
        typer.echo("To switch it on, add this line to .env and restart Convenor:")
        typer.echo(f"CONVENOR_SEARCH_MODEL={model}")
