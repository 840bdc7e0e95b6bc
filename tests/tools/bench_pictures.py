"""Measures the memory of a real ``convenor run`` for a paper with 250 pictures."""

import time
from contextlib import closing, contextmanager

from bot.cli.demo_group import CHAIR, CHANNEL
from bot.embeddings import files as model_files
from bot.memory import DEFAULT_MEGABYTES, process_megabytes
from bot.services.practices import images
from bot.services.whitepaper import editions
from storage.common.database import open_database
from templates.whitepaper.editions import PUBLISH

from support.paper.photos import practice_photos
from tools.bench_uploads import (
    running_group,
    sampling,
    shared_files,
    tree_megabytes,
    upload,
    wait,
)
from tools.timing import print_header, print_row

IDLE_MEGABYTES = 250
LOADED_MODEL_MEGABYTES = 150


def bench_pictures(folder, _rounds):
    """Draft, proofread and publish the paper, and return its Word files."""
    folder /= "pictures"
    model = model_files.locate(model_files.DEFAULT_MODEL)
    with (
        running_group(folder, 250, CONVENOR_SEARCH_MODEL=str(model)) as (slack, bot),
        closing(open_database(f"sqlite:///{folder}/bench.db")) as database,
    ):
        practices = editions.snapshot_for_operator(database, 1).practices
        numbers = [practice.number for practice in practices if practice.is_printable]
        images.save_all(database, 1, practice_photos(numbers))
        chair = slack.person(CHAIR)
        print_header(f"{len(numbers)} pictures, with the search model, MB", "aim")
        with measured("draft", chair, bot, database):
            chair.command("/whitepaper", "draft", channel=CHANNEL)
            wait(lambda: shared_files(chair, ".docx"))
        with measured("proof", chair, bot, database):
            chair.command("/whitepaper", "publish", channel=CHANNEL)
            wait(lambda: any(message.files for message in chair.direct_messages()))
        with measured("publication", chair, bot, database):
            chair.press(proof_buttons(chair), PUBLISH)
            wait(lambda: len(shared_files(chair, ".docx")) == 2)
        for file in shared_files(chair, ".docx"):
            with measured(f"returning {file.name}", chair, bot, database):
                answer = upload(slack, chair, file.name, chair.download(file))
            print(f"  {answer[:100]!r}")


def proof_buttons(chair):
    return next(m for m in chair.direct_messages() if PUBLISH in str(m.blocks))


@contextmanager
def measured(name, chair, bot, database):
    """Load the model, then print the memory and the files of the block's job."""

    def children_megabytes():
        return tree_megabytes(bot.pid) - process_megabytes(pid=bot.pid)

    chair.command("/sig", "search care at home", channel=CHANNEL)
    wait(lambda: children_megabytes() > LOADED_MODEL_MEGABYTES)
    earlier = files_of(chair)
    start = time.perf_counter()
    with sampling(bot.pid) as samples:
        yield
        wait(lambda: not has_jobs(database))
    seconds = time.perf_counter() - start
    print_row(f"{name}: all processes", DEFAULT_MEGABYTES, max(samples), 1)
    print_row("  the bot afterwards", IDLE_MEGABYTES, process_megabytes(pid=bot.pid), 1)
    new = [text for key, text in files_of(chair).items() if key not in earlier]
    print(f"  {seconds:.0f} s: {', '.join(new)}")


def files_of(person):
    return {
        file.id: f"{file.name} ({len(person.download(file)) / 10**6:.1f} MB)"
        for message in (*person.messages(CHANNEL), *person.direct_messages())
        for file in message.files
    }


def has_jobs(database):
    with database.read() as session:
        return session.connection().exec_driver_sql("SELECT count(*) FROM job").scalar()
