"""Recording who does what until when: read from a line, or typed into a form."""

from dataclasses import replace
from datetime import date, timedelta

from bot.domain.actions import ActionItem, Shown
from bot.domain.actions.drafts import (
    MAX_CO_OWNERS,
    MAX_DETAIL,
    MAX_TITLE,
    Draft,
    Form,
    Recorded,
)
from bot.domain.actions.states import Verb
from bot.domain.errors import InvalidInputError
from bot.domain.externals import is_over
from bot.domain.meetings import MeetingStatus
from bot.domain.members import Member
from bot.domain.outbox import MessageKind
from bot.domain.permissions import Permission
from bot.domain.registers.clusters import ordered
from bot.domain.registers.typed import Typed
from bot.services.actions import common, reminding
from bot.services.actions.common import day_of
from bot.services.holding import head_key, open_meeting
from bot.services.meetings.common import invited
from bot.services.work import Asked, reads, saves
from storage import actions as rows
from storage import clusters as cluster_rows
from storage import inbound, outbox
from storage import meetings as meeting_rows
from storage import members as member_rows
from storage.directory import directory
from storage.mapping import record_of

_USEFUL = timedelta(days=3)
_MOST_MEETINGS = 50
_NO_TEXT = (
    "Write what is to be done, for example: /action @somebody send the list by 3 "
    "December."
)
_WHO = {"owner": "Whoever is to do it", "co_owners": "Somebody who is to help"}
_NOT_HERE = (
    "{} is not in the group. Ask them to type /sig members in its channel once, or "
    "choose somebody else."
)
_GONE = "{} has a deactivated account, or their access is over. Choose somebody else."
_ONE_OWNER = "Choose either a person or a cluster: an action has one owner."
_NO_CLUSTER = "This cluster is not in the group any more. Choose another owner."
_OVER = "That day is over. Choose today or a later one."


@reads(Permission.RECORD_ACTION)
def to_record(work: Asked, *, draft: Draft) -> Form:
    """Return a draft with what its form offers; where it belongs to is preset."""
    meetings = [m for m in invited(work) if m.status is not MeetingStatus.CANCELLED]
    meetings.sort(key=lambda each: (each.starts_at, each.number), reverse=True)
    return Form(
        draft=with_meeting(work, draft),
        meetings=tuple(meetings[:_MOST_MEETINGS]),
        clusters=ordered(cluster_rows.active(work.session, work.sig.id)),
    )


@saves(Permission.RECORD_ACTION)
def record(work: Asked, *, draft: Draft, source: str) -> Recorded:
    """Store an action; one without an owner is flagged wherever it is shown.

    Everybody reads of it in the channel, in the thread of a meeting that it belongs
    to; whoever sponsors an external that owns it is told. The same ``source`` again
    is the same action.
    """
    checked, session, sig_id = _checked(draft, day_of(work)), work.session, work.sig.id
    is_new = inbound.first_time(session, f"action:{sig_id}:{source}", work.now)
    known = rows.by_source(session, sig_id, source)
    if known is not None:
        return Recorded(shown=common.one(work, known), is_new=False)
    if not is_new:
        raise InvalidInputError({"title": "That is recorded already."})
    new = rows.add(session, sig_id, _item(work, checked), source=source)
    stored = common.one(work, new)
    _announce(work, stored)
    members = member_rows.roster(session, sig_id)
    sponsors = common.sponsors_of(stored, members) if stored.owner_user_id else set()
    sponsors -= {work.caller.person.id}
    common.tell(work, stored, Verb.SPONSORED, sponsors)
    reminding.replan(work, [new.number])
    return Recorded(shown=stored, told=len(sponsors))


def is_there(member: Member, day: date) -> bool:
    """Whether somebody can be given an action."""
    return member.is_active and not is_over(member.place, day)


def with_meeting(work: Asked, draft: Draft) -> Draft:
    """Let a draft that belongs to nothing yet belong to the meeting of now."""
    if draft.belongs:
        return draft
    meeting = open_meeting(work)
    return replace(draft, meeting=meeting.number if meeting else None)


def _checked(draft: Draft, today: date) -> Draft:
    """Return what was typed, made safe to store.

    Raises:
        InvalidInputError: with a sentence for each field that is wrong.
    """
    form = Typed({"title": draft.title, "detail": draft.detail})
    title = form.line("title", MAX_TITLE, missing=_NO_TEXT) or ""
    detail = form.text("detail", MAX_DETAIL) or ""
    if draft.owner and draft.cluster:
        form.complain("cluster", _ONE_OWNER)
    if draft.due_on and draft.due_on < today:
        form.complain("due_on", _OVER)
    helpers = tuple(dict.fromkeys(draft.co_owners))
    if len(helpers) > MAX_CO_OWNERS:
        form.complain("co_owners", f"At most {MAX_CO_OWNERS} people can help.")
    form.require()
    others = tuple(each for each in helpers if each != draft.owner)
    return replace(draft, title=title, detail=detail, co_owners=others)


def _item(work: Asked, draft: Draft) -> ActionItem:
    """Return the action with everybody in it by key.

    Raises:
        InvalidInputError: somebody is not in the group, or not there any more.
    """
    who = directory(work.session, work.sig.id)
    if draft.cluster and draft.cluster not in who.clusters.values():
        raise InvalidInputError({"cluster": _NO_CLUSTER})
    members = member_rows.roster(work.session, work.sig.id)
    people = {each.person.user_id: each for each in members}

    def key(field: str, account: str) -> str:
        found = people.get(account)
        if found is None or not is_there(found, work.today):
            said = (_GONE if found else _NOT_HERE).format(_WHO[field])
            raise InvalidInputError({field: said})
        return who.people[found.person.id]

    return record_of(
        ActionItem,
        draft,
        number=0,
        owner=key("owner", draft.owner) if draft.owner else draft.cluster or None,
        co_owners=tuple(key("co_owners", each) for each in draft.co_owners),
        recorded_by=work.caller.person.id,
    )


def _announce(work: Asked, stored: Shown) -> None:
    work.log("recorded", "action", stored.action_id)
    meeting = meeting_rows.find(work.session, work.sig.id, stored.action.meeting or 0)
    head = head_key(meeting.id) if meeting else ""
    is_reply = bool(head) and outbox.by_key(work.session, head) is not None
    work.send(
        MessageKind.ACTION_RECORDED,
        stored.action_id,
        to=work.sig.channel_id,
        key=common.recorded_key(stored.action_id),
        until=work.now + _USEFUL,
        thread_key=head if is_reply else None,
    )
