"""Fetches members' names from Slack so that they can be recognised in text."""

from concurrent.futures import ThreadPoolExecutor
from functools import partial

from bot.domain.common.text import MENTION, decode_slack
from bot.services.group import owners
from bot.services.group.owners import SlackNames
from bot.slack import lookups
from bot.slack.router import Request

_MAX_PARALLEL_LOOKUPS = 8


def slack_names(request: Request) -> SlackNames:
    """Return full names by Slack user id, omitting users without a name."""
    ids = request.read(owners.user_ids)
    with ThreadPoolExecutor(_MAX_PARALLEL_LOOKUPS) as pool:
        names = pool.map(partial(lookups.profile_names, request.args.client), ids)
        return {
            user: options[0]
            for user, options in zip(ids, names, strict=True)
            if options
        }


def plain_text(message: str, names: SlackNames) -> str:
    """Return the text of a Slack message with its mentions as full names."""
    text = MENTION.sub(
        lambda m: f"<@{m[1]}|{names.get(m[1]) or m[2] or m[1]}>", message
    )
    return decode_slack(text)
