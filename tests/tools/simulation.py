"""Simulates a year of many groups on the real code and PostgreSQL: `make simulate`.

Each group has five clusters with one member each, a monthly meeting, an action item
every four weeks (half of them done late) and a practice every quarter. One group in ten
never writes minutes, finishes a late item or answers a question, and is reminded all
year. Members call the use cases directly; messages go over HTTP to the local Slack. The
clock jumps to the next due time, and planning runs weekly, which matches its horizon.
There is one process per core, and all share one outbox.
"""

import argparse
import gc
import math
import multiprocessing
import os
import time
from collections import Counter, defaultdict
from concurrent.futures import ProcessPoolExecutor
from contextlib import ExitStack, closing
from datetime import timedelta
from functools import partial
from itertools import cycle

import sqlalchemy as sa
from sqlmodel import select

from bot import app as composition
from bot.domain.actions.drafts import ActionDraft
from bot.domain.common.outbox import MessageState
from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from bot.domain.minutes import MinutesCoverage
from bot.domain.practices import ShortFormAnswers
from bot.features.registry import CARRIER_KINDS, UPDATES
from bot.playground.server import Playground
from bot.services import practices
from bot.services.actions import commands as action_commands
from bot.services.actions import creation
from bot.services.minutes import commands as minutes
from bot.services.minutes import live
from bot.services.practices import follow_ups
from bot.services.scheduling import creation as creation_service
from bot.settings import load
from storage import migrate
from storage.common.conditions import After
from storage.common.database import open_database
from storage.group import sigs
from storage.meetings import records as meetings
from storage.tables import OutboxRow

from support.clocks import Clock
from support.databases import postgres
from support.groups import TEAM, add_caller, ensure_cluster
from who_may.scene import Scene
from who_may.seed_meetings import meeting_values

COUNTRIES = ("EE", "DK", "PT", "BE", "AT")


class Process:
    """A bot and the groups that it serves."""

    current = None

    def __init__(self, settings):
        self.clock = Clock()
        self.bot = composition.build(load(None, **settings), clock=self.clock)
        self.db = self.bot.deps.db
        self.given = self.bot.deps.db_and_clock
        self.groups = {}
        self.deferred = defaultdict(list)
        Process.current = self
        gc.freeze()

    @classmethod
    def do(cls, moment, step, *args):
        cls.current.clock.moment = moment
        return step(cls.current, *args)

    def create_group(self, number):
        """Create a group with a monthly meeting."""
        channel = f"C{number:06}"
        people = self.groups.setdefault(number, [])
        with self.db.begin() as session:
            sig = sigs.add(session, Sig(name=channel, team_id=TEAM, channel_id=channel))
        for country in COUNTRIES:
            user = f"U{number}{country}"
            role = Role.MEMBER if people else Role.CHAIR
            cluster = ensure_cluster(self.db, sig.id, country)
            people.append(add_caller(self.db, sig, role, user, cluster_id=cluster))
        series = meeting_values(
            Scene(None), "", days=7 + number % 21, repeats="weekday"
        )
        creation_service.schedule(*self.given, people[0], nonce=channel, values=series)

    def people(self, week):
        for number, people in self.groups.items():
            self.act(people, week + number)

    def planning(self):
        for job in self.bot._periodic_jobs.tasks(
            [members[0].sig for members in self.groups.values()]
        ):
            job()

    def delivery(self):
        return self.bot._slack_outbox.deliver_due()

    def act(self, people, week):
        caller = people[week % len(people)]
        nonce = f"{people[0].sig.id}.{week}"
        if week % 4 == 0:
            due = self.clock().date() + timedelta(days=10)
            owner = caller.person.user_id
            draft = ActionDraft(title="Send the figures", owner=owner, due_on=due)
            saved = creation.record(*self.given, people[0], draft=draft, source=nonce)
            finish = partial(
                action_commands.complete,
                *self.given,
                caller,
                number=saved.view.action.number,
            )
            if week % 8 == 0:
                finish()
            else:
                self.deferred[caller.sig.id, week + 2].append(finish)
        if week % 13 == 0:
            idea = ShortFormAnswers(
                what=f"Heart checks {nonce}", where="A clinic", result="412"
            )
            shared = practices.share(*self.given, caller, nonce=nonce, idea=idea)
            self.deferred[caller.sig.id, week + 2].append(
                partial(self.answer, caller, shared.id)
            )
        if caller.sig.id % 10:
            self.write_minutes(people[0])
            for task in self.deferred.pop((caller.sig.id, week), ()):
                task()

    def answer(self, caller, practice_id):
        """Answer "I don't know" to every follow-up question."""
        target = {"practice_id": practice_id}
        question = follow_ups.skip_question(
            *self.given, caller, field="resources", **target
        )
        while question.name:
            question = follow_ups.skip_question(
                *self.given, caller, field=question.name, **target
            )

    def write_minutes(self, chair):
        now = self.clock()
        since = After(now - timedelta(weeks=1))
        with self.db.read() as session:
            recent = meetings.all_meetings(session, chair.sig.id, starts_at=since)
        past_meetings = [meeting for meeting in recent if meeting.starts_at <= now]
        for meeting in past_meetings:
            live.start(*self.given, chair, text=meeting.ref)
            live.end(*self.given, chair, text=meeting.ref)
            text = {"revision": 0, "body": "# Minutes", "takes_in": MinutesCoverage()}
            minutes.circulate(*self.given, chair, number=meeting.number, **text)


class Simulation:
    def __init__(self, slack, db, clock, processes):
        self.slack = slack
        self.db = db
        self.clock = clock
        self.processes = processes
        self.seconds = Counter()
        self.posted = Counter()
        self.calls = 0
        self.peak = (0, 0.0)

    def create_groups(self, groups):
        for number, process in zip(range(groups), cycle(self.processes)):
            self.slack.workspace.add_channel(id=f"C{number:06}")
            for country in COUNTRIES:
                self.slack.workspace.add_user(id=f"U{number}{country}")
            process.submit(
                Process.do, self.clock(), Process.create_group, number
            ).result()

    def week(self, number):
        end = self.clock() + timedelta(weeks=1)
        self.run_in_all(Process.people, number)
        self.run_in_all(Process.planning)
        while (moment := self.next_moment()) and moment < end:
            self.clock.moment = max(moment, self.clock() + timedelta(seconds=1))
            before = self.seconds["delivery"]
            count = sum(self.run_in_all(Process.delivery))
            self.peak = max(self.peak, (count, self.seconds["delivery"] - before))
        self.clock.moment = end
        self.count()

    def run_in_all(self, step, *args):
        start = time.perf_counter()
        call = (Process.do, self.clock(), step, *args)
        futures = [process.submit(*call) for process in self.processes]
        results = [future.result() for future in futures]
        self.seconds[step.__name__] += time.perf_counter() - start
        return results

    def next_moment(self):
        row = OutboxRow
        due = sa.func.min(sa.func.coalesce(row.lease_until, row.retry_at, row.due_at))
        with self.db.read() as session:
            unsent = sa.text("state IN ('pending', 'claimed')")
            return session.exec(select(due).where(unsent)).one()

    def count(self):
        """Count what was sent to Slack, then discard it to save memory."""
        for call in self.slack.calls:
            if call.ok and call.method == "chat.postMessage":
                self.posted[call.args["metadata"]["event_payload"]["key"]] += 1
        self.calls += len(self.slack.calls)
        self.slack.calls.clear()
        self.slack.workspace.published.clear()

    def outcome(self):
        query = select(OutboxRow.key, OutboxRow.kind, OutboxRow.state)
        with self.db.read() as session:
            rows = session.exec(query.where(OutboxRow.due_at < self.clock())).all()
            size = session.scalar(
                sa.text("SELECT pg_database_size(current_database())")
            )
        sent = [row for row in rows if row.state is MessageState.SENT]
        non_posts = {*CARRIER_KINDS, *UPDATES}
        return {
            "messages": dict(Counter(row.state.value for row in rows)),
            "sent": dict(Counter(row.kind for row in sent).most_common()),
            "lost": sum(
                row.kind not in non_posts and not self.posted[row.key] for row in sent
            ),
            "doubled": sum(times > 1 for times in self.posted.values()),
            "calls of Slack": self.calls,
            "most due at one moment": "{}, done in {:.0f} s".format(*self.peak),
            "seconds": {step: round(seconds) for step, seconds in self.seconds.items()},
            "database, MB": size // 10**6,
        }


def simulate(url, *, groups, weeks, processes=2, minutes=math.inf):
    clock = Clock()
    spawn = multiprocessing.get_context("spawn")
    migrate.upgrade(url)
    with Playground(clock=clock, events=()) as slack, ExitStack() as stack:
        settings = {
            "slack_bot_token": slack.bot_token,
            "slack_app_token": slack.app_token,
            "slack_api_url": slack.api_url,
            "database_url": url,
        }
        bots = [
            stack.enter_context(ProcessPoolExecutor(1, spawn, Process, (settings,)))
            for _ in range(processes)
        ]
        db = stack.enter_context(closing(open_database(url)))
        year = Simulation(slack, db, clock, bots)
        year.create_groups(groups)
        for number in range(weeks):
            year.week(number)
            print(f"week {number + 1}: {year.seconds.total():.0f} s", flush=True)
            if year.seconds.total() > minutes * 60:
                break
        return year.outcome()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--groups", type=int, default=1000)
    parser.add_argument("--weeks", type=int, default=52)
    parser.add_argument("--processes", type=int, default=os.cpu_count())
    parser.add_argument("--minutes", type=int, default=math.inf, help="at most")
    options = vars(parser.parse_args())
    gc.set_threshold(100_000, 50, 100)  # the local Slack keeps a year of messages
    with postgres.server() as server:
        if server is None:
            raise SystemExit("This needs PostgreSQL: sudo apt install postgresql")
        with postgres.new_database(server) as url:
            outcome = simulate(url, **options)
    for label, value in outcome.items():
        print(f"{label}: {value}")
    raise SystemExit(bool(outcome["lost"] or outcome["doubled"]))


if __name__ == "__main__":
    main()
