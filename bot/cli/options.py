"""The options that commands share."""

from typing import Annotated

import typer

DatabaseUrl = Annotated[
    str | None, typer.Option("--database-url", help="Overrides DATABASE_URL in .env.")
]
GroupOption = Annotated[
    int | None,
    typer.Option("--sig", help="The group's number, if there are several."),
]
YesOption = Annotated[bool, typer.Option("--yes", help="Skip the confirmation.")]
