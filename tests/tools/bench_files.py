"""Benchmarks one user's commands while another's expensive files are parsed."""

import time

from support.costly_files import FILES
from support.processes import resident
from support.scenarios_forms import answer_welcome
from tools.bench_answers import OURS, PEOPLE, opened, running
from tools.bench_rows import head, percentile, row


def reading(folder, rounds):
    """Time a command until its form opens, when idle and while each file is parsed."""
    with running(folder, OURS) as (slack, bot, _):
        user, sender = map(slack.person, PEOPLE[:2])
        for person in (user, sender):
            opened(slack, person, "mine")
            answer_welcome(person)
        times = [command(slack, user) for _ in range(rounds + 5)][5:]
        idle, before = percentile(times, 99), resident(bot.pid)
        direct = slack.workspace.direct_channel(sender.id).id
        head("a command while a file is read, p99, ms", "idle")
        for name, make in FILES.items():
            data, start = make(), time.perf_counter()
            reply_count = len(answers(sender))
            sender.upload(direct, name, data)
            times = [command(slack, user), command(slack, user)]
            while len(answers(sender)) == reply_count:
                times.append(command(slack, user))
            elapsed, aim = time.perf_counter() - start, round(2 + 50 / idle, 1)
            row(f"{name}, {len(data) // 1000} kB", idle, percentile(times, 99), aim)
            print(f"  after {elapsed:.1f} s: {answers(sender)[-1].text[:150]!r}")
        print(f"memory of the bot: {before:.0f} MB, then {resident(bot.pid):.0f} MB")


def answers(sender):
    return [
        message for message in sender.direct_messages() if message.user != sender.id
    ]


def command(slack, person):
    time.sleep(0.05)
    if person.view is not None:
        person.close_view()
    start = time.perf_counter()
    opened(slack, person)
    return time.perf_counter() - start
