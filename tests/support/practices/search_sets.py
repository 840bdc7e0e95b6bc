"""The model-written practices, themes and queries in tests/data/search."""

import json
from itertools import cycle, islice
from typing import NamedTuple

from bot.services import exchange

from support.factories import NOW
from support.paths import DATA


class Query(NamedTuple):
    kind: str
    language: str
    text: str
    key: str = ""


class Example(NamedTuple):
    key: str
    themes: str
    title: str
    problem: str
    description: str


def read_rows(name):
    lines = (DATA / "search" / f"{name}.tsv").read_text("utf-8").splitlines()
    return [line.split("\t") for line in lines if not line.startswith("#")]


def queries(name):
    return [Query(*row) for row in read_rows(f"{name}_queries")]


def examples(name):
    return [Example(*row) for row in read_rows(f"{name}_practices")]


def group_file(chosen, *, count=None, **fields):
    """Return an exchange file with these examples, repeated up to ``count``."""
    practices = [
        {
            "id": f"P-{number}",
            "title": example.title,
            "problem": example.problem,
            "description": example.description,
            "country": "BE",
            "evidence": "Not evaluated yet.",
            "status": "accepted",
            "visibility": "public",
        }
        | fields
        for number, example in enumerate(islice(cycle(chosen), count or len(chosen)), 1)
    ]
    themes = [
        {"id": key, "label": label, "description": description}
        for key, label, description in read_rows("themes")
    ]
    document = {"schema_version": "1.0", "themes": themes, "practices": practices}
    return json.dumps(document).encode()


def import_examples(database, folder, chosen, **options):
    """Import examples as practices without themes, and return their group."""
    path = folder / "examples.json"
    path.write_bytes(group_file(chosen, **options))
    return exchange.import_file(database, lambda: NOW, path).sig
