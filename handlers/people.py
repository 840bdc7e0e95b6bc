"""Fetches members' names from Slack so that they can be recognised in text."""

from concurrent.futures import ThreadPoolExecutor
from functools import partial

from bot import slack_messages
from bot.domain.text import MENTION, decode_slack
from bot.services import owners
from bot.services.owners import SlackNames
from handlers.asking import Ask

_AT_ONCE = 8


def slack_names(ask: Ask) -> SlackNames:
    """Return full names by Slack user id, omitting users without a name."""
    ids = ask.read(owners.accounts)
    with ThreadPoolExecutor(_AT_ONCE) as pool:
        names = pool.map(partial(slack_messages.names_of, ask.args.client), ids)
        return {user: each[0] for user, each in zip(ids, names, strict=True) if each}


def plain_text(message: str, names: SlackNames) -> str:
    """Return the text of a Slack message with its mentions as full names."""
    named = MENTION.sub(
        lambda m: f"<@{m[1]}|{names.get(m[1]) or m[2] or m[1]}>", message
    )
    return decode_slack(named)
