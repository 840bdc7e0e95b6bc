"""Sends owners a private reminder in a leader's name, at most one a day."""

from collections.abc import Collection, Sequence
from datetime import timedelta

from bot.domain.actions import ActionView
from bot.domain.actions.keys import ActionNudgeKey
from bot.domain.actions.nudges import Nudge, NudgePlan, Obstacle
from bot.domain.actions.reminders import is_reachable
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.common.permissions import Permission
from bot.domain.common.text import MENTION, decode_slack
from bot.domain.group.members import Member
from bot.services.actions import common as action_common
from bot.services.actions.notifications import is_owner
from bot.services.group import owners
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UserUnitOfWork, command, query

_KIND = MessageKind.ACTION_NUDGE
_LIFETIME = timedelta(days=3)
_ON_THEIR_WAY = (MessageState.PENDING, MessageState.CLAIMED, MessageState.SENT)
_NOT_JOINED = "{} hasn't joined the group yet, so please ask them yourself."
_WHO = (
    "I'm not sure who you mean. Mention a member, give a number such as A-13, or type "
    "just /action remind for everything that's overdue."
)


@query(Permission.MANAGE_ACTIONS)
def preview(
    work: UserUnitOfWork,
    *,
    numbers: Collection[int] = (),
    who: str = "",
    names: SlackNames | None = None,
) -> NudgePlan:
    """Plan reminders of these actions, or of someone's, or else of all overdue ones.

    Raises:
        InvalidInputError: ``who`` is unclear, and no actions are named.
        NotFoundError: An action doesn't exist.
    """
    try:
        people = _people(work, who, names or {}) if who else work.roster()
    except InvalidInputError as error:
        if not numbers or error.fields["owner"] != _WHO:
            raise
        people = work.roster()  # the preview names the owners before anything is sent
    if numbers:
        return _plan(
            work, [action_common.get_visible(work, n) for n in numbers], people
        )
    views = action_common.views_where(work, lambda item: item.is_open)
    if who:
        views = tuple(v for v in views if any(is_owner(each, v) for each in people))
    overdue = [view for view in views if view.action.is_overdue(work.today)]
    return _plan(work, (overdue or views) if who else overdue, people)


@command(Permission.MANAGE_ACTIONS)
def send(
    work: UserUnitOfWork, *, numbers: Collection[int], person_ids: Collection[int]
) -> NudgePlan:
    """Remind these people of those of the actions that are still open and theirs."""
    views = action_common.views_where(work, lambda item: item.number in numbers)
    plan = _plan(work, views, [m for m in work.roster() if m.person.id in person_ids])
    for nudge in plan.possible:
        person = nudge.owner.person
        if not work.claim_idempotency_key(_KIND, f"{nudge.day}:{person.id}"):
            continue
        key = ActionNudgeKey(
            sig_id=work.sig.id,
            day=nudge.day,
            person_id=person.id,
            sender_id=work.caller.person.id,
            numbers=frozenset(view.action.number for view in nudge.actions),
        )
        work.notify_user(person, _KIND, person.id, key=str(key), until=_LIFETIME)
    return plan


def _people(work: UserUnitOfWork, who: str, names: SlackNames) -> Sequence[Member]:
    roster = work.roster()
    if mentioned := {user_id for user_id, _ in MENTION.findall(who)}:
        ids = {m.person.id for m in roster if m.person.user_id in mentioned}
    else:
        ids = set()
        for match in owners.index_of(work, names).resolve_each(decode_slack(who)):
            if match.newcomer:
                raise InvalidInputError({"owner": _NOT_JOINED.format(match.text)})
            if match.owner is None:
                raise InvalidInputError({"owner": _WHO})
            if match.owner.person:
                ids.add(match.owner.person.id)
            elif match.owner.cluster:
                ids.update(
                    action_common.representative_ids((match.owner.cluster.id,), roster)
                )
    if not ids:
        raise InvalidInputError({"owner": _WHO})
    return [member for member in roster if member.person.id in ids]


def _plan(
    work: UserUnitOfWork, views: Sequence[ActionView], people: Sequence[Member]
) -> NudgePlan:
    views = [view for view in views if view.action.is_open]
    nudges = []
    for member in people:
        own = tuple(view for view in views if is_owner(member, view))
        if own and member.person.id != work.actor_id:
            nudges.append(_nudge(work, member, own))
    roster = work.roster()
    unowned = (view for view in views if not any(is_owner(m, view) for m in roster))
    return NudgePlan(sig_id=work.sig.id, nudges=tuple(nudges), unowned=tuple(unowned))


def _nudge(
    work: UserUnitOfWork, owner: Member, actions: tuple[ActionView, ...]
) -> Nudge:
    person = owner.person
    arrival = work.sig.after_quiet_hours(work.now, person.zone)
    day = arrival.astimezone(work.sig.zone_for(person.zone)).date()
    earlier = work.find_messages(kind=_KIND, object_id=person.id, state=_ON_THEIR_WAY)
    last_sent = max(
        (ActionNudgeKey.parse(each.key).day for each in earlier), default=None
    )
    obstacle = None
    if not (
        work.can_reach(person, _KIND)
        and is_reachable(owner, work.sig, day, by_email=True)
    ):
        obstacle = Obstacle.UNREACHABLE
    elif person.is_paused(day) or not person.is_reminded:
        obstacle = Obstacle.PAUSED
    elif last_sent == day:
        obstacle = Obstacle.ALREADY_REMINDED
    return Nudge(
        owner=owner, actions=actions, day=day, last_sent=last_sent, obstacle=obstacle
    )
