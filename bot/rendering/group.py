"""Outbox message renderers for the group, members, introductions and surveys."""

from collections.abc import Mapping
from functools import partial

from bot.domain.outbox import Message, MessageKind
from bot.rendering.common import Earlier, Render, renderer
from bot.services import (
    calls,
    matching,
    members,
    sigs,
    successions,
)
from storage.database import Database
from templates import calls as call_cards
from templates import matching as asking
from templates import members as people
from templates import sigs as group_notices
from templates import successions as succession_views
from templates.home import answers
from templates.messages import Post


def _greeting(db: Database, message: Message) -> Post | None:
    is_free = sigs.is_free(db, message.recipient)
    return group_notices.greeting() if is_free else None


_succession = partial(renderer, successions.for_message)
_group = partial(renderer, sigs.for_message)
_proposal = partial(renderer, members.proposal_for_message)


RENDER: Mapping[MessageKind, Render] = {
    MessageKind.CLUSTERS_CHANGED: _succession(succession_views.announcement),
    MessageKind.CLUSTERS_RESTORED: _succession(succession_views.restoration),
    MessageKind.INTRODUCTION_ASKED: renderer(matching.request_of, asking.request),
    MessageKind.INTRODUCTION_ANSWERED: renderer(matching.request_of, asking.request),
    MessageKind.INTRODUCTION: renderer(matching.together, asking.together),
    MessageKind.INTRODUCTION_DIRECT: renderer(matching.direct, asking.direct),
    MessageKind.BOT_GREETING: _greeting,
    MessageKind.MEMBER_GREETING: _group(answers.welcome),
    MessageKind.GROUP_SET_UP: _group(group_notices.home),
    MessageKind.CHANNEL_ARCHIVED: _group(group_notices.archived),
    MessageKind.CHANNEL_DELETED: _group(group_notices.deleted),
    MessageKind.CHANNEL_LEFT: _group(group_notices.left),
    MessageKind.CHANNEL_SHARED: _group(group_notices.shared),
    MessageKind.CHAIRS_CHANNEL_LOST: _group(group_notices.chairs_channel_lost),
    MessageKind.CLUSTER_PROPOSED: _proposal(people.proposed),
    MessageKind.CLUSTER_PROPOSAL_REFRESH: _proposal(people.proposed),
    MessageKind.CLUSTER_PROPOSAL_DECIDED: _proposal(people.decided),
    MessageKind.EXTERNAL_INVITED: renderer(
        members.invitation_for_message, people.invited
    ),
    MessageKind.EXTERNAL_ENDING: renderer(members.ending_for_message, people.ending),
    MessageKind.CHAIR_GONE: renderer(members.chairless_for_message, people.chair_gone),
    MessageKind.CALL_OPENED: renderer(calls.for_message, call_cards.announcement),
    MessageKind.CALL_REFRESH: renderer(calls.for_message, call_cards.announcement),
    MessageKind.CALL_ASKED: renderer(calls.for_message, call_cards.question),
    MessageKind.CALL_REMINDER: renderer(calls.for_message, call_cards.reminder),
    MessageKind.CALL_OVER: renderer(calls.for_message, call_cards.announcement),
    MessageKind.CALL_RESULT: renderer(calls.for_message, call_cards.result),
}
UPDATES: Mapping[MessageKind, Earlier] = {
    MessageKind.CLUSTER_PROPOSAL_REFRESH: members.question_of,
    MessageKind.INTRODUCTION_ANSWERED: matching.question_of,
    MessageKind.CALL_REFRESH: calls.announcement_of,
    MessageKind.CALL_OVER: calls.announcement_of,
}
