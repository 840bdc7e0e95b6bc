"""Times loading and rendering the Home tab beside an earlier checkout.

Each checkout runs this file as a script, so it may use only what both of them have.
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
from tools.timing import median, print_header, print_row

# The user and the day of each case.
CASES = {
    "chair with 500 actions, 200 practices": ("UBUSY", NOW),
    "  when all those actions are long overdue": ("UBUSY", NOW + timedelta(days=90)),
    "sample group, chair": (CHAIR, NOW),
    "sample group, member": ("UDENMARK", NOW),
}
PROCESSES = 3  # for each checkout, taking turns
AIM = 0.5


def bench_home(folder, rounds, before=None):
    """Print times and statement counts; without ``before``, against itself."""
    from tools.bench_preview import CHECKOUT, run_in  # noqa: PLC0415 - not in every checkout

    earlier = []
    current = []
    for turn in range(PROCESSES):
        for side, (checkout, runs) in enumerate(
            ((before or CHECKOUT, earlier), (CHECKOUT, current))
        ):
            path = folder / f"home-{turn}-{side}.db"
            count = str(max(1, rounds // PROCESSES))
            runs.append(json.loads(run_in(checkout, count, path, __file__)))
    print_header("Home, p50, ms", "before")
    for case in CASES:
        medians = (
            statistics.median(run[case]["ms"] for run in runs)
            for runs in (earlier, current)
        )
        print_row(case, *medians, AIM)
        old, new = (runs[0][case]["statements"] for runs in (earlier, current))
        print(f"{'    statements, with finding the user':<46}{old:>12}{new:>10}")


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
