"""Times the notes of a ten-year-old group beside an earlier checkout.

Each checkout runs its own copy of this file, and saves all the group's minutes itself.
"""

import gc
import json
import random
import shutil
import statistics
import sys
from contextlib import closing
from datetime import timedelta
from pathlib import Path
from string import ascii_lowercase

from bot.services.group import members
from bot.services.minutes.notes import commands, drafts
from storage import migrate
from storage.common.database import open_database
from templates.minutes import document

from support.factories import NOW
from support.groups import TEAM
from support.meetings.live_meeting import make_meeting_group
from support.meetings.saved_notes import NAMES
from tools import checkouts
from tools.bench_preview import url_of
from tools.timing import timed

MEETINGS = 120
TASKS = 17  # set at each meeting and completed at the next: 2,040 in all
PROCESSES = 3
MONTHS = 3  # for each process


def bench_notes(folder, _rounds, before=None):
    """Time the preview and the saving of a running table of actions."""
    sides = checkouts.sides(folder, before)
    for place, checkout in sides.items():
        checkouts.run_in(checkout, "-m", __name__, "prepare", place)
    runs = {place: [] for place in sides}
    for number in range(PROCESSES):
        for place, checkout in sides.items():
            copy = shutil.copytree(place, folder / f"{place.name}{number}")
            runs[place] += json.loads(
                checkouts.run_in(checkout, "-m", __name__, "measure", copy)
            )
    checkouts.print_header(
        f"notes: {MEETINGS} meetings, {MEETINGS * TASKS} actions, ms", before
    )
    for step in ("preview", "save", "both"):
        medians = (
            statistics.median(run[step] for run in side) * 1000
            for side in runs.values()
        )
        checkouts.print_row(step, *medians)


def notes_of(month):
    rows = ["| No. | Action | Who | Status |"]
    for number in range(max(month - 1, 0) * TASKS, (month + 1) * TASKS):
        letters = random.Random(number)  # noqa: S311 - not for secrets
        words = ("".join(letters.choices(ascii_lowercase, k=6)) for _ in range(3))
        status = "Done" if number < month * TASKS else "Open"
        rows.append(f"| {number} | Send {' '.join(words)} | Anna Tamm | {status} |")
    return "## Actions\n\n" + "\n".join(rows)


def save_month(database, month):
    """Preview and save a month's notes, and return the seconds that each step took."""
    now = NOW + timedelta(days=30 * month)
    origin = members.Origin(team_id=TEAM, user_id="UCHAIR", channel_id="CSIG")
    given = database, lambda: now, members.find(database, origin)
    tokens = []

    def preview():
        draft = drafts.parse(*given, text=notes_of(month), names=NAMES, held=now.date())
        tokens.append(drafts.store(*given, draft=draft).draft.token)

    def save():
        saved = commands.save(*given, token=tokens[0], compose=document.compose)
        assert (saved.actions, saved.done) == (TASKS, TASKS if month else 0)

    seconds = {"preview": timed(preview), "save": timed(save)}
    return seconds | {"both": sum(seconds.values())}


def prepare(folder):
    migrate.upgrade(url_of(folder))
    with closing(open_database(url_of(folder))) as database:
        make_meeting_group(database, meeting=False)
        for month in range(MEETINGS):
            save_month(database, month)


def measure(folder):
    with closing(open_database(url_of(folder))) as database:
        gc.freeze()  # as the bot does once it has started
        print(json.dumps([save_month(database, MEETINGS + n) for n in range(MONTHS)]))


if __name__ == "__main__":
    {"prepare": prepare, "measure": measure}[sys.argv[1]](Path(sys.argv[2]))
