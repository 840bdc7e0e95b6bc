"""Scores the search on the sample group; its argument is a TSV file of queries.

Each line of the file has a query, its language and the right records ("P-3,P-7"),
separated by tabs. A query counts if a right record is among the first three hits.
"""

import sys
import tempfile
from pathlib import Path

from bot.domain.common.permissions import Role
from bot.services.overview.search import search
from storage import migrate
from storage.common.database import open_database

from support.factories import NOW
from support.groups import a_caller, the_sample_group


def misses(database, caller, path, prefix=""):
    """Return the missed queries with their first three hits."""
    missed = {}
    for line in Path(path).read_text(encoding="utf-8").splitlines():
        words, _language, right, *_ = line.split("\t")
        page = search(database, lambda: NOW, caller, words=f"{prefix} {words}")
        first = [hit.record.ref for hit in page.hits[:3]]
        if not set(first) & set(right.split(",")):
            missed[words] = first
    return missed


def main(path):
    total = len(Path(path).read_text(encoding="utf-8").splitlines())
    with tempfile.TemporaryDirectory() as folder:
        url = f"sqlite:///{folder}/search.db"
        migrate.upgrade(url)
        database = open_database(url)
        member = a_caller(database, the_sample_group(database), Role.MEMBER)
        for name, prefix in (("everything", ""), ("practices", "in:practices")):
            missed = misses(database, member, path, prefix)
            print(f"Searching {name}: {total - len(missed)} of {total}")
            for words, first in missed.items():
                print(f"  {words}: {' '.join(first)}")
        database.close()


if __name__ == "__main__":
    main(sys.argv[1])
