"""Times the preview of a long, much edited Word draft beside an earlier checkout.

Each checkout runs its own copy of this file, with its own database and draft.
"""

import gc
import json
import statistics
import sys
from contextlib import closing
from functools import partial
from io import BytesIO
from pathlib import Path

import docx

from bot.cli.demo_group import CHAIR, CHANNEL, seed
from bot.domain.common.clock import system_clock
from bot.services import exchange
from bot.services.group import members
from bot.services.whitepaper import editions
from bot.services.whitepaper.paper_import import commands as imports
from bot.uploads.whitepaper import everyone, read_upload
from storage import migrate
from storage.common.database import open_database
from templates.whitepaper.documents.drafts import build_draft
from templates.whitepaper.documents.word_export.word import render_docx

from support.groups import TEAM
from tools import checkouts
from tools.bench_uploads import sample_of
from tools.timing import timed

PRACTICES = 250
EDITS = 100
FILES = 3  # for each process: the first and the repeated ones
PROCESSES = 3  # for each checkout, taking turns


def bench_preview(folder, _rounds, before=None):
    """Time a file from its bytes to its plan."""
    sides = checkouts.sides(folder, before)
    for place, checkout in sides.items():
        checkouts.run_in(checkout, "-m", __name__, "prepare", place)
    runs = {place: [] for place in sides}
    for _ in range(PROCESSES):
        for place, checkout in sides.items():
            runs[place].append(
                json.loads(checkouts.run_in(checkout, "-m", __name__, "measure", place))
            )
    checkouts.print_header(f"preview: {EDITS} edits, {PRACTICES} practices, ms", before)
    for label, part in (("the first", slice(1)), ("further ones", slice(1, None))):
        medians = (
            statistics.median(time for run in side for time in run[part]) * 1000
            for side in runs.values()
        )
        checkouts.print_row(label, *medians)


def prepare(folder):
    """Store the group and its draft, and write the edited files."""
    migrate.upgrade(url_of(folder))
    with closing(open_database(url_of(folder))) as database:
        seed(database, system_clock, team_id=TEAM)
        exchange.import_file(database, system_clock, sample_of(PRACTICES, TEAM))
        given = database, system_clock, chair_of(database)
        snapshot, as_of = editions.load_snapshot(*given)
        draft = build_draft(snapshot, as_of=as_of)
        editions.save_edition(*given, edition=draft.edition, pictures=draft.pictures)
    content = render_docx(draft.edition.markdown, pictures=draft.pictures).content
    for number in range(FILES):
        (folder / f"{number}.docx").write_bytes(edited(content, number))


def edited(content, number):
    """Add a sentence to the problem of evenly spaced practices."""
    document = docx.Document(BytesIO(content))
    problems = [p for p in document.paragraphs if p.text.startswith("The challenge.")]
    for edit in range(EDITS):
        problems[edit * len(problems) // EDITS].add_run(f" Edit {number}-{edit}.")
    file = BytesIO()
    document.save(file)
    return file.getvalue()


def measure(folder):
    """Print the seconds that each file takes."""
    files = [(folder / f"{number}.docx").read_bytes() for number in range(FILES)]
    with closing(open_database(url_of(folder))) as database:
        chair = chair_of(database)
        gc.freeze()  # as the bot does once it has started
        times = [timed(partial(preview, database, chair, data)) for data in files]
    print(json.dumps(times))


def preview(database, chair, data):
    upload = read_upload(database, chair.sig.id, data, name="a.docx", names=everyone)
    file = upload.tracked or upload.plain
    plan = imports.preview_import(
        database,
        system_clock,
        chair,
        file_name=file.name,
        data=file.data,
        notes=file.notes,
    ).plan
    assert len(plan.records) == EDITS, f"{len(plan.records)} practices changed"


def chair_of(database):
    origin = members.Origin(team_id=TEAM, user_id=CHAIR, channel_id=CHANNEL)
    return members.find(database, origin)


def url_of(folder):
    return f"sqlite:///{folder}/bench.db"


if __name__ == "__main__":
    {"prepare": prepare, "measure": measure}[sys.argv[1]](Path(sys.argv[2]))
