"""Fetches the names of a group's people from Slack, to recognise them in a text."""

from concurrent.futures import ThreadPoolExecutor
from functools import partial

from bot import slack_messages
from bot.domain.text import MENTION, decode_slack
from bot.services import owners
from bot.services.owners import SlackNames
from handlers.asking import Ask

_AT_ONCE = 8


def slack_names(ask: Ask) -> SlackNames:
    """Return full names by Slack id; somebody whom Slack does not name is left out."""
    ids = ask.read(owners.accounts)
    with ThreadPoolExecutor(_AT_ONCE) as pool:
        found = pool.map(partial(slack_messages.names_of, ask.args.client), ids)
        return {user: each[0] for user, each in zip(ids, found, strict=True) if each}


def plain_text(message: str, names: SlackNames) -> str:
    """Return the text of a Slack message with its mentions as full names."""
    named = MENTION.sub(
        lambda m: f"<@{m[1]}|{names.get(m[1]) or m[2] or m[1]}>", message
    )
    return decode_slack(named)
