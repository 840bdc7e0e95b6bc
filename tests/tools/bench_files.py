"""Benchmarks one user's commands while another's expensive files are parsed."""

import time

from support.costly_files import FILES
from support.processes import resident_megabytes
from support.scenarios_forms import submit_welcome
from tools.bench_answers import CONVENOR, PEOPLE, open_form, running_bot
from tools.bench_rows import percentile, print_header, print_row


def bench_file_parsing(folder, rounds):
    """Time a command until its form opens, when idle and while each file is parsed."""
    with running_bot(folder, CONVENOR) as (slack, bot, _):
        user, sender = map(slack.person, PEOPLE[:2])
        for person in (user, sender):
            open_form(slack, person, "mine")
            submit_welcome(person)
        times = [time_command(slack, user) for _ in range(rounds + 5)][5:]
        idle, before = percentile(times, 99), resident_megabytes(bot.pid)
        direct = slack.workspace.direct_channel(sender.id).id
        print_header("a command while a file is read, p99, ms", "idle")
        for name, make in FILES.items():
            data, start = make(), time.perf_counter()
            reply_count = len(bot_replies(sender))
            sender.upload(direct, name, data)
            times = [time_command(slack, user), time_command(slack, user)]
            while len(bot_replies(sender)) == reply_count:
                times.append(time_command(slack, user))
            elapsed, aim = time.perf_counter() - start, round(2 + 50 / idle, 1)
            print_row(
                f"{name}, {len(data) // 1000} kB", idle, percentile(times, 99), aim
            )
            print(f"  after {elapsed:.1f} s: {bot_replies(sender)[-1].text[:150]!r}")
        print(
            f"memory of the bot: {before:.0f} MB, then {resident_megabytes(bot.pid):.0f} MB"
        )


def bot_replies(sender):
    return [
        message for message in sender.direct_messages() if message.user != sender.id
    ]


def time_command(slack, person):
    time.sleep(0.05)
    if person.view is not None:
        person.close_view()
    start = time.perf_counter()
    open_form(slack, person)
    return time.perf_counter() - start
