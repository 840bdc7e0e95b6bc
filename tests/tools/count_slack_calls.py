"""Count the Slack calls of every example command, for groups of 10 and 100 members.

Messages that the outbox delivers and replies to a response URL are not counted.
"""

import sys
import tempfile
import time
from collections import Counter

from bot import app
from bot.features.registry import HELP
from bot.playground.server import Playground
from bot.settings import load
from bot.slack.posting import EVENT_TYPE

from support.groups import onboard

CHANNEL = "CSIG"
CHAIR = "U000"
NAMING_SOMEONE = (
    "/action Maria to send the slides by Friday",
    "/action Maria to book a room",
    "/meeting minutes\nPresent: Maria Example\nAction: Maria to call the hospital",
)
QUIET_SECONDS = 0.5


def calls_by_command(size, folder):
    with Playground(commands=list(HELP.commands)) as slack:
        users = [f"U{number:03}" for number in range(size)]
        for user in users:
            slack.workspace.add_user(id=user)
        slack.workspace.users[users[-1]].real_name = "Maria Example"
        slack.workspace.add_channel(id=CHANNEL, name="sig", members=users)
        settings = load(
            None,
            slack_bot_token=slack.bot_token,
            slack_app_token=slack.app_token,
            slack_api_url=slack.api_url,
            database_url=f"sqlite:///{folder}/{size}.db",
            convenor_channel=CHANNEL,
            convenor_chairs=(CHAIR,),
            convenor_backups="off",
        )
        convenor = app.build(settings)
        convenor.start()
        slack.wait_for_bot()
        onboard(convenor.deps.db, CHANNEL, *users)
        wait_until_quiet(slack, convenor)
        examples = [line.example for lines in HELP.commands.values() for line in lines]
        counts = {
            line: calls_of(slack, convenor, line)
            for line in (*NAMING_SOMEONE, *examples)
        }
        convenor.close()
        return counts


def calls_of(slack, convenor, line):
    chair = slack.person(CHAIR)
    before = len(slack.calls)
    name, _, text = line.partition(" ")
    chair.command(name, text, channel=CHANNEL)
    wait_until_quiet(slack, convenor)
    if chair.view is not None:
        chair.close_view(everything=True)
    calls = slack.calls[before:]
    return Counter(call.method for call in calls if not is_delivery(call))


def is_delivery(call):
    return EVENT_TYPE in str(call.args.get("metadata"))


def wait_until_quiet(slack, convenor):
    version = None
    while version != slack.workspace.version or convenor.deps.jobs.held:
        version = slack.workspace.version
        time.sleep(QUIET_SECONDS)


def main():
    with tempfile.TemporaryDirectory() as folder:
        small = calls_by_command(10, folder)
        large = calls_by_command(100, folder)
    print("  10  100  command")
    for line, calls in small.items():
        print(
            f"{calls.total():4} {large[line].total():4}  {line!r} {dict(large[line])}"
        )
    growing = [line for line in small if large[line].total() > small[line].total()]
    print(
        f"{len(growing)} of {len(small)} commands make more calls in the large group."
    )
    return bool(growing)


if __name__ == "__main__":
    sys.exit(main())
