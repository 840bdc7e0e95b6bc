"""Times search among 1,000 practices, by words alone and with the model."""

import time
from contextlib import closing
from pathlib import Path

from bot.domain.common.clock import system_clock
from bot.domain.common.errors import ConvenorError
from bot.domain.common.permissions import Role
from bot.embeddings.files import DEFAULT_MODEL, locate
from bot.embeddings.model import PATIENT_SECONDS, search_model
from bot.services.overview.search import refresh_index, refresh_vectors, search
from storage import migrate
from storage.common.database import open_database

from support.groups import add_caller
from support.practices import search_sets
from tools.timing import percentiles, timed


def bench_meaning(folder: Path, rounds: int) -> None:
    url = f"sqlite:///{folder}/meaning.db"
    migrate.upgrade(url)
    with closing(open_database(url)) as database:
        examples = search_sets.examples("test")
        sig = search_sets.import_examples(database, folder, examples, count=1000)
        member = add_caller(database, sig, Role.MEMBER)
        refresh_index(database)
        print("\namong 1,000 practices, ms (p50 / p99)")
        print(f"by words alone: {query_times(database, member, rounds)}")
        search_model.use(DEFAULT_MODEL)
        try:
            locate(DEFAULT_MODEL)
            search_model.encode("Convenor")
        except ConvenorError as error:  # a search would silently go by words alone
            print(f"search by meaning was not measured: {error}")
            search_model.use("")
            return
        start = time.monotonic()
        refresh_vectors(database, seconds=3600)
        print(f"encoding them once: {time.monotonic() - start:.0f} s")
        print(f"with the model: {query_times(database, member, rounds)}")
        search_model.use("")


def query_times(database, caller, rounds: int) -> str:
    def run(words):
        search(
            database, system_clock, caller, words=words, model_seconds=PATIENT_SECONDS
        )

    run("loading the libraries")
    texts = [query.text for query in search_sets.queries("test")]
    repeated = texts * max(1, rounds // 20)
    return percentiles([timed(lambda text=text: run(text)) for text in repeated])
