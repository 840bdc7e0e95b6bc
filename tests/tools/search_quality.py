"""Scores the search on the sample group; its argument is a TSV file of queries.

Each line has a query, its language and the relevant records ("P-3,P-7"), separated by
tabs. A query succeeds if a relevant record is among the first three hits.
"""

import sys
import tempfile
from pathlib import Path

from bot.domain.common.permissions import Role
from bot.services.overview.search import search
from storage import migrate
from storage.common.database import open_database

from support.factories import NOW
from support.groups import add_caller, import_sample_group


def misses(database, caller, path, prefix=""):
    """Return the missed queries with their first three hits."""
    missed = {}
    for line in Path(path).read_text(encoding="utf-8").splitlines():
        query, _language, relevant, *_ = line.split("\t")
        page = search(database, lambda: NOW, caller, words=f"{prefix} {query}")
        top = [hit.record.ref for hit in page.hits[:3]]
        if not set(top) & set(relevant.split(",")):
            missed[query] = top
    return missed


def main(path):
    total = len(Path(path).read_text(encoding="utf-8").splitlines())
    with tempfile.TemporaryDirectory() as folder:
        url = f"sqlite:///{folder}/search.db"
        migrate.upgrade(url)
        database = open_database(url)
        member = add_caller(database, import_sample_group(database), Role.MEMBER)
        for name, prefix in (("everything", ""), ("practices", "in:practices")):
            missed = misses(database, member, path, prefix)
            print(f"Searching {name}: {total - len(missed)} of {total}")
            for query, top in missed.items():
                print(f"  {query}: {' '.join(top)}")
        database.close()


if __name__ == "__main__":
    main(sys.argv[1])
