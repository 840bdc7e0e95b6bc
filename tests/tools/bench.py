"""Benchmarks against a bare Bolt app in the same run: `make bench`.

The local Slack and both bots share this machine, so compare the columns with each
other, not with figures from another machine. Times are in milliseconds, from sending an
envelope to its acknowledgement. To run one part: `make bench ARGS="--only search"`.
"""

import argparse
import gc
import random
import tempfile
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path

from bot.domain.common.clock import system_clock
from bot.domain.common.permissions import Actor, Role
from bot.domain.exchange import ExchangeDocument, ExchangeEntry, PracticeRecord
from bot.domain.group.models import Person
from bot.domain.practices import LIMITS, Practice
from bot.services import exchange, practices
from bot.services.group.members import Caller
from bot.services.group.unit_of_work import UserUnitOfWork
from bot.services.overview.search import refresh_index, search
from bot.services.whitepaper import editions as whitepaper
from storage import migrate
from storage.common.database import open_database
from storage.common.mapping import record_of
from storage.exchange import documents as exchange_rows

from support.databases import postgres
from support.paths import DATA
from tools import (
    bench_backups,
    bench_commands,
    bench_draft,
    bench_forms,
    bench_home,
    bench_meaning,
    bench_notes,
    bench_papers,
    bench_pictures,
    bench_preview,
    bench_records,
    bench_requests,
    bench_uploads,
)
from tools.timing import percentiles, timed

SAMPLE = DATA / "test_group.json"
Times = list[float]
# Typical queries: a common word, two words, a prefix, a rare word, accented letters, no
# match, typos and another language.
QUERIES = {
    "search: health": "health",
    "search: digital prescription": "digital prescription",
    "search: presc": "presc",
    "search: hospital region Estonia": "hospital region Estonia",
    "search: sähköinen": "sähköinen",
    "search: nowhere": "nowhere",
    "search: vouchre sheme": "vouchre sheme",
    "search: elektronisches Rezept Krankenhaus": "elektronisches Rezept Krankenhaus",
    "search: when did we talk about robots?": "when did we talk about robots?",
    "search: a sentence of seven content words": (
        "regional hospitals buying digital services from foreign companies"
    ),
}
ALL = "all of these in turn"
GUEST_SEARCH = "search: health, by an external member"
DUPLICATES = "practices that a new one looks like"
SLOW_ROUNDS = 20


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=100)
    parser.add_argument("--only", choices=PARTS, nargs="+", default=tuple(PARTS))
    parser.add_argument("--before", help="an earlier checkout to compare with")
    arguments = parser.parse_args()
    parts = PARTS | {
        name: partial(PARTS[name], before=arguments.before)
        for name in ("backups", "commands", "preview", "home", "notes", "draft")
    }
    for part in arguments.only:
        # The files and databases of one part must not affect the next.
        with tempfile.TemporaryDirectory() as name:
            parts[part](Path(name), arguments.rounds)


def bench_search(folder: Path, rounds: int) -> None:
    """Time keyword and similarity search over 10,000 practices."""
    figures = {"SQLite": search_times(f"sqlite:///{folder}/search.db", rounds)}
    with postgres.server() as server:
        if server:
            with postgres.new_database(server) as url:
                figures["PostgreSQL"] = search_times(url, rounds)
    print(f"\n{'among 10,000 records, ms (p50 / p99)':<44}", end="")
    print("".join(f"{name:>18}" for name in figures))
    for label in figures["SQLite"]:
        cells = (percentiles(times[label]) for times in figures.values())
        print(f"{label:<44}" + "".join(f"{cell:>18}" for cell in cells))


def search_times(url: str, rounds: int) -> dict[str, Times]:
    migrate.upgrade(url)
    database = open_database(url)
    sig = exchange.import_file(database, system_clock, SAMPLE).sig
    generated = list(
        generate_practices(whitepaper.snapshot_for_operator(database, sig.id).practices)
    )
    with database.begin() as session:
        entries = tuple(
            ExchangeEntry(value=record_of(PracticeRecord, practice))
            for practice in generated
        )
        document = ExchangeDocument(lists={"practices": entries})
        exchange_rows.save(session, sig.id, document=document)
    refresh_index(database)
    with database.begin() as session:  # a server would do this automatically
        session.connection().exec_driver_sql("ANALYZE")
    gc.collect()
    gc.freeze()  # a real bot would not hold these practices in memory
    member, external = (make_caller(sig, role) for role in (Role.MEMBER, Role.EXTERNAL))
    given = {"db": database, "clock": system_clock, "caller": member}
    practices.warm_duplicate_cache(database)  # as the bot does at startup
    times = {label: [] for label in (*QUERIES, ALL, GUEST_SEARCH, DUPLICATES)}
    for number in range(rounds):
        for label, query in QUERIES.items():
            seconds = timed(lambda query=query: search(**given, words=query))
            times[label].append(seconds)
            times[ALL].append(seconds)
        other = given | {"caller": external}
        seconds = timed(lambda other=other: search(**other, words="health"))
        times[GUEST_SEARCH].append(seconds)
        content = replace(generated[number].content, summary="Quite another summary.")
        if number < SLOW_ROUNDS:
            seconds = timed(lambda content=content: find_duplicates(given, content))
            times[DUPLICATES].append(seconds)
    database.close()
    return times


def make_caller(sig, role: Role) -> Caller:
    actor = Actor(person_id=0, sig_id=sig.id, role=role)
    return Caller(sig=sig, person=Person(), actor=actor)


def find_duplicates(given, content) -> None:
    with given["db"].read() as session:
        work = UserUnitOfWork.for_caller(given["caller"], session, given["clock"]())
        assert practices.possible_duplicates(work, content)


def generate_practices(samples: Sequence[Practice]) -> Iterator[Practice]:
    """Generate practices from the sample's sentences, each with its own rare words."""
    rng = random.Random(7)  # noqa: S311 - the same practices each time
    names = [name for name in LIMITS if name != "submitter_role"]
    pool = {
        name: [
            sentence
            for practice in samples
            for sentence in (getattr(practice.content, name) or "").split(". ")
        ]
        for name in names
    }
    for number in range(len(samples) + 1, 10_001):
        texts = {}
        for name, limit in LIMITS.items():
            if name in pool:
                rare = " ".join(f"w{rng.randrange(20_000)}x" for _ in range(2))
                sentences = rng.choices(pool[name], k=5 if limit > 500 else 2)
                texts[name] = f"{rare} {'. '.join(sentences)}"[:limit]
        model = rng.choice(samples)
        content = replace(model.content, **texts)
        yield replace(model, id=0, key=None, number=number, content=content)


PARTS = {
    "acknowledging": bench_requests.bench_acks,
    "starting": bench_requests.bench_startup,
    "forms": bench_forms.bench_forms,
    "backups": bench_backups.bench_backups,
    "commands": bench_commands.bench_commands,
    "files": bench_requests.bench_file_parsing,
    "returned": bench_uploads.bench_returned_draft,
    "notes": bench_notes.bench_notes,
    "preview": bench_preview.bench_preview,
    "memory": bench_uploads.bench_memory,
    "pictures": bench_pictures.bench_pictures,
    "paper": bench_papers.bench_formats,
    "draft": bench_draft.bench_draft,
    "growth": bench_papers.bench_scaling,
    "home": bench_home.bench_home,
    "search": bench_search,
    "meaning": bench_meaning.bench_meaning,
    "publications": bench_records.bench_publications,
    "erasing": bench_records.bench_erasure,
}


if __name__ == "__main__":
    main()
