"""Scores the search on a set in tests/data/search, with and without the model.

The argument is "tuning" (the default), "development" or "test". Never tune on "test".
"""

import sys
import tempfile
from contextlib import closing
from pathlib import Path

from bot.domain.common.permissions import Role
from bot.embeddings.files import DEFAULT_MODEL
from bot.embeddings.model import PATIENT_SECONDS, search_model
from bot.services.overview.search import refresh_vectors, search
from bot.services.practices import themes
from storage import migrate
from storage.common.database import open_database

from support.factories import NOW
from support.groups import add_caller
from support.practices import search_sets

AIMS = {
    "meaning": "in other words, among the first three",
    "exact": "in the text's words, first",
    "none": "without an answer, no confident hit",
}


def misses(database, caller, path, prefix=""):
    """Return the missed queries of a file for the sample group, with their first hits.

    Each line has a query, its language and the relevant records ("P-3,P-7").
    """
    missed = {}
    for line in Path(path).read_text(encoding="utf-8").splitlines():
        query, _language, relevant, *_ = line.split("\t")
        page = search(database, lambda: NOW, caller, words=f"{prefix} {query}")
        top = [hit.record.ref for hit in page.hits[:3]]
        if not set(top) & set(relevant.split(",")):
            missed[query] = top
    return missed


def failures(database, caller, name):
    """Return the queries of a set that miss their aim, with the keys of their hits."""
    keys = {example.title: example.key for example in search_sets.examples(name)}
    failed = {}
    for query in search_sets.queries(name):
        hits = search(
            database,
            lambda: NOW,
            caller,
            words=query.text,
            model_seconds=PATIENT_SECONDS,
        ).hits
        found = [keys.get(hit.record.title) for hit in hits]
        is_met = {
            "meaning": query.key in found[:3],
            "exact": query.key in found[:1],
            "none": all(hit.is_weak for hit in hits),
        }
        if not is_met[query.kind]:
            failed[query] = found[:3]
    return failed


def well_themed(database, chair, name):
    """Count the practices for which one of the suggested themes is right."""
    right = {e.title: e.themes.split() for e in search_sets.examples(name)}
    context = (database, lambda: NOW, chair)
    practices, choices = themes.form_data(*context)
    suggestions = themes.suggest(*context, practices=practices)
    print(f"  Choosing from {len(choices)} themes")
    return sum(
        any(theme.slug in right[p.content.title] for theme in suggestions[p.id])
        for p in practices
    )


def report(database, chair, name):
    failed = failures(database, chair, name)
    for kind, aim in AIMS.items():
        queries = [query for query in search_sets.queries(name) if query.kind == kind]
        missed = [query for query in queries if query in failed]
        print(f"  {len(queries) - len(missed)} of {len(queries)} queries {aim}")
        for query in missed:
            print(f"    {query.text}: {failed[query]}")


def main(name="tuning"):
    examples = search_sets.examples(name)
    with tempfile.TemporaryDirectory() as folder:
        url = f"sqlite:///{folder}/search.db"
        migrate.upgrade(url)
        with closing(open_database(url)) as database:
            sig = search_sets.import_examples(database, Path(folder), examples)
            chair = add_caller(database, sig, Role.CHAIR)
            print("By words alone")
            report(database, chair, name)
            print("With the model")
            search_model.use(DEFAULT_MODEL)
            refresh_vectors(database, seconds=600)
            report(database, chair, name)
            count = well_themed(database, chair, name)
            print(f"  {count} of {len(examples)} practices with a right theme")


if __name__ == "__main__":
    main(*sys.argv[1:])
