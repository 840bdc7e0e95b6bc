"""Times loading and rendering the Home tab beside an earlier checkout.

Each checkout runs its own copy of this file.
"""

import gc
import json
import statistics
import sys
from contextlib import closing
from datetime import timedelta
from pathlib import Path

from bot.cli.demo_group import CHAIR, seed
from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from storage import migrate
from storage.common.database import open_database
from storage.group import sigs
from templates.overview.home import page

from support.databases.queries import record_statements
from support.factories import NOW
from support.groups import TEAM
from support.home_group import add_member, add_workload, clock, screen
from tools import checkouts
from tools.timing import median

# The user and the day of each case.
CASES = {
    "chair with 500 actions, 200 practices": ("UBUSY", NOW),
    "  when all those actions are long overdue": ("UBUSY", NOW + timedelta(days=90)),
    "sample group, chair": (CHAIR, NOW),
    "sample group, member": ("UDENMARK", NOW),
}
PROCESSES = 3  # for each checkout, taking turns


def bench_home(folder, rounds, before=None):
    """Print times and statement counts."""
    sides = checkouts.sides(folder, before)
    runs = {place: [] for place in sides}
    count = max(1, rounds // PROCESSES)
    for turn in range(PROCESSES):
        for place, checkout in sides.items():
            output = checkouts.run_in(
                checkout, "-m", __name__, count, place / f"{turn}.db"
            )
            runs[place].append(json.loads(output))
    checkouts.print_header("Home, p50, ms", before)
    for case in CASES:
        for label, figure in ((case, "ms"), ("    statements", "statements")):
            medians = (
                statistics.median(run[case][figure] for run in side)
                for side in runs.values()
            )
            checkouts.print_row(label, *medians)


def main(rounds, path):
    url = f"sqlite:///{path}"
    migrate.upgrade(url)
    with closing(open_database(url)) as database:
        seed(database, clock, team_id=TEAM)
        with database.begin() as session:
            sig = sigs.add(session, Sig(name="Group"))
            sigs.bind(session, sig.id, team_id=TEAM, channel_id="CBUSY")
        chair = add_member(database, sig, Role.CHAIR, "UBUSY")
        with database.begin() as session:
            add_workload(session, chair, actions=625, practices=200, polls=5)
        gc.freeze()  # as the bot does once it has started
        figures = {case: measure(database, *CASES[case], rounds) for case in CASES}
    print(json.dumps(figures))


def measure(database, user, now, rounds):
    def show():
        state = screen(database, user, now)
        assert state.home
        page.view(state).to_dict()

    with record_statements(database) as statements:
        show()
    return {"ms": median(show, rounds), "statements": len(statements)}


if __name__ == "__main__":
    main(int(sys.argv[1]), Path(sys.argv[2]))
