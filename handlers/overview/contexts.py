"""Looks up what a request in plain words may refer to."""

from functools import partial

from bot.domain.common.errors import (
    NotAllowedError,
    NotFoundError,
)
from bot.domain.meetings import Meeting
from bot.domain.meetings.views import MeetingFilter
from bot.intents import slots
from bot.intents.context import ClusterMember, ClusterName, Context
from bot.intents.recognition import (
    with_references,
)
from bot.services.actions import queries as action_queries
from bot.services.group import clusters, members
from bot.services.group.unit_of_work import UseCase
from bot.services.meetings import queries as meeting_queries
from bot.services.polls import commands as poll_commands
from bot.slack.router import Request
from handlers.group.names import slack_names
from handlers.overview import offers
from templates.whitepaper.documents.export import reading_format


def read_if_allowed[**P, T](
    request: Request, use_case: UseCase[P, T], *args: P.args, **kwargs: P.kwargs
) -> T | None:
    """Run a query; None if its subject doesn't exist or the user may not see it."""
    try:
        return request.read(use_case, *args, **kwargs)
    except NotAllowedError, NotFoundError:
        return None


def _meetings(request: Request, which: MeetingFilter) -> tuple[Meeting, ...]:
    page = read_if_allowed(request, meeting_queries.list_meetings, period=which)
    return page.meetings if page else ()


def _cluster_members(request: Request) -> list[ClusterMember]:
    roster = read_if_allowed(request, members.list_members)
    if roster is None:
        return []
    names = slack_names(request)
    found = []
    for entry in roster.entries:
        user_id = entry.member.person.user_id or ""
        name = names.get(user_id) or entry.member.listed_name
        if entry.cluster:
            found.append(ClusterMember(user_id, name, entry.cluster.name))
    return found


def context_of(request: Request, text: str) -> Context:
    """Return what the caller can see of the group."""
    register = read_if_allowed(request, clusters.list_clusters)
    polls = read_if_allowed(request, poll_commands.list_polls) or ()
    due_dates = {}
    for ref in slots.REFERENCE.findall(with_references(text))[:1]:
        if ref[0] != "A":
            continue
        details = read_if_allowed(request, action_queries.show, reference=ref)
        if details and details.view.action.due_on:
            due_dates[ref] = details.view.action.due_on
    context = Context(
        today=request.today,
        upcoming=_meetings(request, MeetingFilter.COMING),
        past=_meetings(request, MeetingFilter.PAST),
        cancelled=_meetings(request, MeetingFilter.CANCELLED),
        clusters=[
            ClusterName(cluster.name, cluster.country)
            for cluster in (register.clusters if register else ())
        ],
        current_polls=[poll.number for poll in polls if not poll.is_ended],
        paper_format=reading_format(),
        due_dates=due_dates,
        similar_titles=partial(offers.similar_titles, request),
        names=partial(slack_names, request),
        members=partial(_cluster_members, request),
    )
    return offers.with_open_actions(request, context)
