"""Provides members' Slack names so that they can be recognised in text."""

from collections.abc import Collection
from contextlib import suppress

from bot.domain.common.errors import UnavailableError
from bot.domain.common.text import MENTION, decode_slack
from bot.services.group import owners
from bot.services.group.owners import SlackNames
from bot.slack import lookups
from bot.slack.router import Request
from templates.common.messages import sentence

_WARNED = "warned_about_names"
_INCOMPLETE = (
    "Slack is busy, so I couldn't look up everyone's name. Please check that I've "
    "recognised the right people, or try again in a minute."
)


def slack_names(request: Request) -> SlackNames:
    """Return full names by Slack user id; if any are missing, tell the caller."""
    return _look_up(request)


def own_name(request: Request) -> str:
    """Return the caller's full name in Slack; empty if it can't be looked up."""
    user_id = request.origin.user_id
    cache = request.deps.names
    known = cache.get(request.args.client, [user_id], request.deps.clock())
    return known.names.get(user_id, "")


def _look_up(request: Request, others: Collection[str] = ()) -> SlackNames:
    ids = request.read(owners.user_ids)
    cache = request.deps.names
    known = cache.get(request.args.client, [*ids, *others], request.deps.clock())
    if not cache.knows(ids) and not request.args.context.get(_WARNED):
        request.args.context[_WARNED] = True
        request.reply(sentence(_INCOMPLETE))
    return known.names


def owner_names(request: Request) -> SlackNames:
    """Like ``slack_names``, but with those in the channel who have yet to join."""
    client = lookups.impatient(request.args.client)
    in_channel: list[str] = []
    with suppress(UnavailableError):  # then only members are recognised
        in_channel = lookups.channel_members(client, str(request.caller.sig.channel_id))
    people = set(in_channel) - {request.args.context.bot_user_id or ""}
    new = request.read(owners.newcomer_ids, among=people)
    names = _look_up(request, new)
    team = request.origin.team_id
    return {
        user_id: name
        for user_id, name in names.items()
        if user_id not in new or request.deps.names.is_full_member(user_id, team)
    }


def plain_text(message: str, names: SlackNames) -> str:
    """Return the text of a Slack message with its mentions as full names."""
    text = MENTION.sub(
        lambda m: f"<@{m[1]}|{names.get(m[1]) or m[2] or m[1]}>", message
    )
    return decode_slack(text)
