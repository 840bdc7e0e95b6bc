"""Checks that a command is worth offering in reply to a request in plain words.

This only avoids dead ends: the use case checks again when the command is run.
"""

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.actions import ActionView
from bot.domain.actions.lists import ActionFilter
from bot.domain.common.errors import ConvenorError
from bot.domain.common.permissions import Permission
from bot.domain.common.words import is_query
from bot.domain.overview.search import RecordKind
from bot.intents.choices import Invocation, Recognition
from bot.intents.context import ActionCopy, Context
from bot.services.actions import queries as action_queries
from bot.services.overview import search
from bot.slack.router import Request


def with_open_actions(request: Request, context: Context) -> Context:
    """Add the titles of the open actions that the caller can see."""
    clock = request.deps.clock
    if not request.caller.may(clock, Permission.WORK_ACTION):
        return context
    actor = request.caller.actor
    views = _open_actions(request, is_mine=False)
    mine = [view.action for view in _open_actions(request, is_mine=True)]
    if actor.speaks_for != actor.cluster_id:
        # They mean their cluster's, and are then told that they await confirmation.
        copies = (each for view in views for each in view.copies or (view,))
        ours = (each.action for each in copies if actor.cluster_id in each.clusters)
        mine += [action for action in ours if action.is_open]
    own = {action.ref: action.title for action in mine}
    visible = [view.action for view in views]
    others = {action.ref: action.title for action in visible}
    # "One more week" for an overdue action counts from today.
    due_dates = {
        action.ref: max(action.due_on, context.today)
        for action in (*mine, *visible)
        if action.due_on
    }
    context = replace(
        context,
        due_dates={**context.due_dates, **due_dates},
        own_actions=own,
        copies=_copies(views),
    )
    if request.caller.may(clock, Permission.MANAGE_ACTIONS):
        return replace(context, managed_actions=others)
    return replace(context, other_actions=others)


def _copies(views: Sequence[ActionView]) -> dict[str, list[ActionCopy]]:
    """Return all the copies of each shared action, under the reference of each."""
    by_ref: dict[str, list[ActionCopy]] = {}
    for view in views:
        copies = [
            ActionCopy(each.action.number, each.owner, each.action.is_open)
            for each in view.copies
        ]
        by_ref |= {copy.ref: copies for copy in copies}
    return by_ref


def _open_actions(request: Request, *, is_mine: bool) -> Sequence[ActionView]:
    filters = ActionFilter(is_mine=is_mine)
    return request.read(action_queries.list_actions, filters=filters).actions


def similar_titles(request: Request, text: str) -> dict[str, str]:
    """Return the titles, by reference, of readable records with words of a text."""
    words = text.replace(":", " ")  # a colon could start a filter
    if not is_query(words):
        return {}
    kinds = "in:practices in:recommendations in:decisions"
    results = request.read(search.search, words=f"{kinds} {words}")
    return {
        record.ref: record.title
        for record in (hit.record for hit in results.hits)
        if record.kind is not RecordKind.DECISION or record.status == "adopted"
    }


def screen(request: Request, recognition: Recognition) -> Recognition:
    """Drop the guesses that cannot be run.

    Raises:
        ConvenorError: The request was understood but cannot be met; it says why.
    """
    if not recognition.is_sure:
        choices = [
            c for c in recognition.choices if is_available(request, c.invocation)
        ]
        return recognition._replace(choices=choices)
    for choice in recognition.choices:
        if choice.invocation.asks_first:
            _require_available(request, choice.invocation)
    return recognition


def is_available(request: Request, invocation: Invocation) -> bool:
    """Whether the caller could run a command now."""
    try:
        _require_available(request, invocation)
    except ConvenorError:
        return False
    return True


def _require_available(request: Request, invocation: Invocation) -> None:
    if permission := request.listeners.help.line_for(invocation.line).needs:
        request.require(permission)
    word, _, arguments = invocation.about.partition(" ")
    check = request.listeners.commands[invocation.command].checks.get(word)
    if check and invocation.asks_first:
        # A section's title can have several words, and so can a list of actions.
        is_whole = invocation.command in {"/whitepaper", "/action"}
        check(request, word, arguments if is_whole else arguments.partition(" ")[0])
