"""Recording who does what until when: from a line, a message, or a form."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from datetime import date, datetime, timedelta

from bot.domain import dates
from bot.domain.actions import ALL_CLUSTERS, ActionItem, Shown, drafts
from bot.domain.actions.drafts import (
    MAX_CO_OWNERS,
    MAX_DETAIL,
    MAX_TITLE,
    Collected,
    Concern,
    Dated,
    Draft,
    Form,
    Line,
    Proposal,
    Recorded,
    Said,
    dated,
)
from bot.domain.actions.states import Verb
from bot.domain.dates import Now, Understood, today_in
from bot.domain.errors import InvalidInputError
from bot.domain.externals import is_over
from bot.domain.meetings import Meeting, MeetingStatus
from bot.domain.members import Member
from bot.domain.outbox import MessageKind
from bot.domain.permissions import Permission, Role
from bot.domain.registers.clusters import ordered
from bot.domain.registers.typed import Typed
from bot.domain.text import normalise_line
from bot.services import owners
from bot.services.actions import common, reminding, showing
from bot.services.actions.common import day_of
from bot.services.holding import open_meeting, thread_of
from bot.services.meetings import invited
from bot.services.owners import SlackNames
from bot.services.work import Asked, reads, saves
from storage import actions as rows
from storage import meetings as meeting_rows
from storage.mapping import record_of

_MOST_MEETINGS = 50
# An action recorded later than this is not taken to come from the last meeting.
_FROM_A_MEETING = timedelta(days=7)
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
        clusters=ordered(work.active_clusters()),
    )


@saves(Permission.RECORD_ACTION)
def record(work: Asked, *, draft: Draft, source: str) -> Recorded:
    """Store an action; one without an owner is flagged wherever it is shown.

    It is announced in the channel, in its meeting's thread if there is one. One for
    all clusters is stored once for each. The same ``source`` again is the same action.
    """
    checked, session, sig_id = _checked(draft, day_of(work)), work.session, work.sig.id
    is_new = work.is_first("action", source)
    known = rows.by_source(session, sig_id, source)
    if known is not None:
        return Recorded(shown=common.one(work, known), is_new=False)
    if not is_new:
        raise InvalidInputError({"title": "That is recorded already."})
    item, keys = _item(work, checked), [checked.cluster or ""]
    if checked.cluster == ALL_CLUSTERS:
        keys = [each.key for each in ordered(work.active_clusters())]
        item = replace(item, owner=next(iter(keys), None))
    first = add(work, item, source=source)
    for key in keys[1:]:
        add(work, replace(item, owner=key))
    _announce(work, first.shown)
    return replace(first, shown=common.with_copies(work, [first.shown])[0])


def add(work: Asked, item: ActionItem, *, source: str | None = None) -> Recorded:
    """Store a checked action, tell its owners and plan its reminders."""
    stored = common.one(work, rows.add(work.session, work.sig.id, item, source=source))
    work.log("recorded", "action", stored.action_id)
    members = work.roster()
    sponsors = common.sponsors_of(stored, members) if stored.owner_user_id else set()
    sponsors -= {work.caller.person.id}
    common.tell(work, stored, Verb.SPONSORED, sponsors)
    common.notify_owners(work, stored, members)
    reminding.replan(work, [stored.action.number])
    return Recorded(shown=stored, told=len(sponsors))


def is_there(member: Member, day: date) -> bool:
    """Whether somebody can be given an action."""
    return member.is_active and not is_over(member.place, day)


def with_meeting(work: Asked, draft: Draft) -> Draft:
    """Let a draft that belongs to nothing yet belong to the meeting of now."""
    if draft.belongs:
        return draft
    meeting = open_meeting(work)
    if meeting is None or work.now > meeting.ends_at + _FROM_A_MEETING:
        return draft
    return replace(draft, meeting=meeting.number)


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
    who = work.directory()
    if draft.cluster and draft.cluster not in {ALL_CLUSTERS, *who.clusters.values()}:
        raise InvalidInputError({"cluster": _NO_CLUSTER})
    people = {each.person.user_id: each for each in work.roster()}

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
    meeting = meeting_rows.find(work.session, work.sig.id, stored.action.meeting or 0)
    about, thread = stored.action_id, thread_of(work, meeting.id) if meeting else None
    kind, key = MessageKind.ACTION_RECORDED, common.recorded_key(about)
    work.say(kind, about, key=key, thread_key=thread)


@reads(Permission.RECORD_ACTION)
def understand(work: Asked, *, typed: str, names: SlackNames | None = None) -> Proposal:
    """Return what a line is understood as; nothing is stored.

    ``typed`` is the line as Slack sends it, with accounts as ``<@U1>``.
    """
    day = day_of(work)
    people = {e.person.user_id: e for e in work.roster() if e.person.user_id}
    members, clusters = owners.named_members(work, names or {}), work.active_clusters()
    line = drafts.read(
        typed, clusters=clusters, members=members, names=_names(work, people)
    )
    meetings = meeting_rows.all_meetings(work.session, work.sig.id)
    found = dates.find(line.title, _seen_from(work, meetings, work.now))
    draft = with_meeting(work, _draft(line, found))
    named = filter(None, (draft.owner, *draft.co_owners))
    concerns = {each: _concern(people.get(each), day) for each in named}
    return Proposal(
        draft=draft,
        whole=found.whole,
        today=day,
        when=found.reading,
        cluster=line.cluster.name if line.cluster else "",
        meeting=next((m for m in meetings if m.number == draft.meeting), None),
        concerns={account: each for account, each in concerns.items() if each},
        unknown=line.unknown,
        is_sure=found.is_sure,
        ambiguous=line.ambiguous,
    )


def _draft(line: Line, found: dates.Found) -> Draft:
    sure = found.reading if isinstance(found.reading, Understood) else None
    cluster = line.cluster.key if line.cluster else None
    return Draft(
        title=found.title,
        owner=line.owner,
        co_owners=line.co_owners,
        cluster=ALL_CLUSTERS if line.is_for_all else cluster,
        due_on=sure.day if sure else None,
    )


def _names(work: Asked, people: Mapping[str, Member]) -> dict[str, str]:
    """Return what to call people in a text: their name, else what they are."""
    who = work.directory()
    return {
        account: each.person.display_name or who.names[who.people[each.person.id]]
        for account, each in people.items()
        if each.person.id in who.people
    }


def _concern(member: Member | None, today: date) -> Concern | None:
    if member is None:
        return Concern.NOT_HERE
    if not is_there(member, today):
        return Concern.GONE
    return Concern.EXTERNAL if member.place.role is Role.EXTERNAL else None


def _seen_from(work: Asked, meetings: Iterable[Meeting], moment: datetime) -> Now:
    """Return the caller's day, and that of their next meeting where it takes place.

    Seen from an earlier moment than now it may have begun since.
    """
    states = {MeetingStatus.SCHEDULED}
    if moment < work.now:
        states |= {MeetingStatus.IN_PROGRESS, MeetingStatus.HELD}
    ahead = [
        each
        for each in meetings
        if each.status in states
        and each.starts_at > moment
        and work.caller.actor.may_attend(each.number)
    ]
    first = min(ahead, key=lambda each: each.starts_at, default=None)
    day = today_in(moment, work.caller.person.zone or work.sig.zone)
    return Now(day=day, next_meeting=first.starts_local.date() if first else None)


@reads(Permission.RECORD_ACTION)
def collect(
    work: Asked, *, said: Said, source: str, names: SlackNames | None = None
) -> Collected:
    """Return what the form of a message shows: who does what until when.

    It is read as a typed line is. Words such as "by Friday" are read as of the day, for
    the caller, on which the message was written. Whoever is not in the group is left
    out, as the form could not be sent.
    """
    session, sig_id, day = work.session, work.sig.id, day_of(work)
    found = rows.by_source(session, sig_id, source)
    known = showing.story(work, common.one(work, found)) if found else None
    roster = work.roster()
    people = {str(m.person.user_id) for m in roster if is_there(m, day)}
    line = drafts.read(
        said.line,
        clusters=work.active_clusters(),
        members=owners.named_members(work, names or {}),
        names={},
    )
    meetings = meeting_rows.all_meetings(session, sig_id)
    written = _seen_from(work, meetings, min(said.written_at, work.now))
    today = _seen_from(work, meetings, work.now)
    until = dated(line.title, written=written, today=today)
    accounts = {m.person.user_id: m.person.id for m in roster if m.is_active}
    author = accounts.get(said.author, 0) if said.author else 0
    said_by = work.directory().people.get(author)
    draft = _drafted(_given_to(line, said, people), until, said)
    return Collected(draft=replace(draft, said_by=said_by), until=until, known=known)


def _given_to(line: Line, said: Said, people: Collection[str]) -> Line:
    """Return a line with those of the group alone, and with the one whom it names.

    Somebody named amid the text may be the owner where nobody else of the group is.
    """
    helpers = tuple(each for each in line.co_owners if each in people)
    if line.owner:
        owner = line.owner if line.owner in people else ""
        return replace(line, owner=owner, co_owners=helpers[:MAX_CO_OWNERS])
    there = [each for each in said.named if each in people]
    is_one = line.cluster is None and len(there) == 1
    return replace(line, owner=there[0] if is_one else "")


def _drafted(line: Line, until: Dated, said: Said) -> Draft:
    """Return what is to be recorded; a title without some of the words keeps them all.

    The words of a date leave the title only where they are surely one.
    """
    found, is_dated = until.found, isinstance(until.found.reading, Understood)
    title = found.title if is_dated and found.is_sure else found.whole
    is_all = normalise_line(said.whole) == title and len(title) <= MAX_TITLE
    only_names = not title and not is_dated
    return replace(
        _draft(line, found),
        title=_cut(title, MAX_TITLE),
        detail="" if is_all or only_names else _cut(said.whole, MAX_DETAIL),
        permalink=said.permalink,
    )


def _cut(text: str, limit: int) -> str:
    return text if len(text) <= limit else text[: limit - 1].rstrip() + "…"
