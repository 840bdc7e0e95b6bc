"""Create action items from a typed line, a Slack message or the modal."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from datetime import date, datetime, timedelta
from typing import Any

from bot.domain.actions import ALL_CLUSTERS, ActionItem, ActionView, drafts
from bot.domain.actions.drafts import (
    MAX_CO_OWNERS,
    MAX_DETAIL,
    MAX_TITLE,
    ActionDraft,
    ActionFormOptions,
    ActionProposal,
    AssigneeWarning,
    MessageDraft,
    ParsedActionLine,
    ParsedDueDate,
    SavedAction,
    SourceMessage,
    find_due_date,
)
from bot.domain.actions.rules import ActionChange, apply_changes
from bot.domain.actions.statements import creation_of
from bot.domain.common import dates
from bot.domain.common.dates import DateContext, ExactDate, today_in
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.form_input import FormReader
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission, Role
from bot.domain.common.text import normalise_line
from bot.domain.group.cluster_profiles import sort_clusters
from bot.domain.group.guests import has_expired
from bot.domain.group.members import Member
from bot.domain.meetings import Meeting, MeetingStatus, MinutesStatus
from bot.services.actions import common as action_common
from bot.services.actions import jobs
from bot.services.actions import offers as action_offers
from bot.services.actions import queries as action_queries
from bot.services.actions.common import caller_today
from bot.services.group import owners
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from bot.services.meetings.lookup import visible_meetings
from bot.services.meetings.threads import open_meeting, thread_of
from storage.actions import records as action_rows
from storage.actions import statements as statement_rows
from storage.common.mapping import record_of
from storage.meetings import records as meeting_rows

_MAX_MEETINGS = 50
# An action created later than this is not linked to the last meeting.
_MEETING_LINK_WINDOW = timedelta(days=7)
_NO_TEXT = (
    "Please describe the action, for example: /action @name send the list by 3 "
    "December."
)
_ASSIGNEE_LABELS = {"owner": "The owner", "co_owners": "One of the co-owners"}
_NOT_IN_GROUP = (
    "{} isn't in the group. Add them to its channel, invite them as a guest, or "
    "select someone else."
)
_INACTIVE = (
    "{} has been deactivated or no longer has access. Please select someone else."
)
_ONE_OWNER = "An action has one owner. Select either a person or a cluster."
_NO_CLUSTER = "This cluster is no longer in the group. Please select another owner."
_DATE_PASSED = "That date has passed. Select today or a later date."


@query(Permission.RECORD_ACTION)
def form_options(work: UserUnitOfWork, *, draft: ActionDraft) -> ActionFormOptions:
    """Return a draft with the modal's options, linked to the current meeting."""
    meetings = [
        m for m in visible_meetings(work) if m.status is not MeetingStatus.CANCELLED
    ]
    meetings.sort(key=lambda m: (m.starts_at, m.number), reverse=True)
    by_email = action_common.owners_outside_slack(work)
    # An owner who was typed by name may not have subscribed yet.
    if draft.cluster and (name := work.directory().outside_slack.get(draft.cluster)):
        by_email[draft.cluster] = name
    return ActionFormOptions(
        draft=with_meeting(work, draft),
        meetings=tuple(meetings[:_MAX_MEETINGS]),
        clusters=sort_clusters(work.active_clusters()),
        by_email=by_email,
    )


@command(Permission.RECORD_ACTION)
def record(
    work: UserUnitOfWork,
    *,
    draft: ActionDraft,
    source: str,
    values: Mapping[str, Any] | None = None,
    names: SlackNames | None = None,
) -> SavedAction:
    """Create an action item. Idempotent on ``source``.

    It is announced in the channel, in its meeting's thread if there is one. An action
    for all clusters is stored once per cluster. ``values`` sets fields of the action
    that a table has but a draft lacks, such as its status. Newcomers among the
    ``names`` are offered the action.
    """
    draft = _validate(draft, caller_today(work))
    session = work.session
    sig_id = work.sig.id
    is_new = work.claim_idempotency_key("action", source)
    existing = action_rows.by_source(session, sig_id, source)
    if existing is not None:
        return SavedAction(view=action_common.view_of(work, existing), is_new=False)
    if not is_new:
        raise InvalidInputError({"title": "That action has already been saved."})
    draft, newcomers = _without_newcomers(draft, owners.newcomers_in(work, names or {}))
    item = _build_item(work, draft)
    keys = [draft.cluster or ""]
    if draft.cluster == ALL_CLUSTERS:
        keys = [cluster.key for cluster in sort_clusters(work.active_clusters())]
        item = replace(item, owner=next(iter(keys), None))
    item = apply_changes(item, values or {}, today=work.today, by=work.caller.person.id)
    first = add(work, item, source=source)
    copies = [first, *(add(work, replace(item, owner=key)) for key in keys[1:])]
    created = [creation_of(copy.view.action, work.now) for copy in copies]
    statement_rows.save(session, sig_id, created)
    _announce(work, first.view)
    (view,) = action_common.with_copies(work, [first.view])
    return replace(first, view=action_offers.offer(work, view, newcomers))


def _without_newcomers(
    draft: ActionDraft, newcomers: Collection[str]
) -> tuple[ActionDraft, list[str]]:
    """Return a draft without the owners who haven't joined, and their Slack ids."""
    waiting = [each for each in (draft.owner, *draft.co_owners) if each in newcomers]
    owner = "" if draft.owner in waiting else draft.owner
    co_owners = tuple(each for each in draft.co_owners if each not in waiting)
    return replace(draft, owner=owner, co_owners=co_owners), waiting


def add(
    work: UserUnitOfWork, item: ActionItem, *, source: str | None = None
) -> SavedAction:
    """Store a validated action, notify its owners and plan its reminders."""
    stored = action_common.view_of(
        work, action_rows.add(work.session, work.sig.id, item, source=source)
    )
    work.audit("recorded", "action", stored.action_id)
    members = work.roster()
    sponsors = action_common.sponsors_of(stored, members)
    sponsors -= {work.caller.person.id}
    action_common.notify(work, stored, ActionChange.SPONSORED, sponsors)
    action_common.notify_owners(work, stored, members)
    jobs.replan(work, [stored.action.number])
    return SavedAction(view=stored, notified=len(sponsors))


def is_assignable(member: Member, day: date) -> bool:
    """Whether a member can be assigned an action."""
    return member.is_active and not has_expired(member.membership, day)


def with_meeting(work: UserUnitOfWork, draft: ActionDraft) -> ActionDraft:
    """Link an unlinked draft to the current or recent meeting."""
    if draft.is_linked:
        return draft
    meeting = open_meeting(work)
    if meeting is None or work.now > meeting.ends_at + _MEETING_LINK_WINDOW:
        return draft
    if meeting.minutes_status in {MinutesStatus.CIRCULATED, MinutesStatus.APPROVED}:
        return draft  # it would change minutes that people have already read
    return replace(draft, meeting=meeting.number)


def _validate(draft: ActionDraft, today: date) -> ActionDraft:
    """Validate and normalise a draft.

    Raises:
        InvalidInputError: With one message per invalid field.
    """
    form = FormReader({"title": draft.title, "detail": draft.detail})
    title = form.line("title", MAX_TITLE, missing=_NO_TEXT) or ""
    detail = form.text("detail", MAX_DETAIL) or ""
    if draft.owner and draft.cluster:
        form.add_error("cluster", _ONE_OWNER)
    if draft.due_on and draft.due_on < today:
        form.add_error("due_on", _DATE_PASSED)
    co_owners = tuple(dict.fromkeys(draft.co_owners))
    if len(co_owners) > MAX_CO_OWNERS:
        form.add_error(
            "co_owners", f"An action can have up to {MAX_CO_OWNERS} co-owners."
        )
    form.raise_errors()
    others = tuple(user_id for user_id in co_owners if user_id != draft.owner)
    return replace(draft, title=title, detail=detail, co_owners=others)


def _build_item(work: UserUnitOfWork, draft: ActionDraft) -> ActionItem:
    """Build the action item, resolving Slack user ids to keys.

    Raises:
        InvalidInputError: An assignee is not an active member of the group.
    """
    parties = work.directory()
    if draft.cluster and draft.cluster not in {
        ALL_CLUSTERS,
        *parties.clusters.values(),
        *parties.outside_slack,
    }:
        raise InvalidInputError({"cluster": _NO_CLUSTER})
    people = {m.person.user_id: m for m in work.roster()}

    def key(field: str, user_id: str) -> str:
        member = people.get(user_id)
        if member is None or not is_assignable(member, work.today):
            message = (_INACTIVE if member else _NOT_IN_GROUP).format(
                _ASSIGNEE_LABELS[field]
            )
            raise InvalidInputError({field: message})
        return parties.people[member.person.id]

    return record_of(
        ActionItem,
        draft,
        number=0,
        owner=key("owner", draft.owner) if draft.owner else draft.cluster or None,
        co_owners=tuple(key("co_owners", user_id) for user_id in draft.co_owners),
        recorded_by=work.caller.person.id,
    )


def _announce(work: UserUnitOfWork, stored: ActionView) -> None:
    meeting = meeting_rows.find(work.session, work.sig.id, stored.action.meeting or 0)
    action_id = stored.action_id
    thread = thread_of(work, meeting.id) if meeting else None
    kind = MessageKind.ACTION_RECORDED
    key = action_common.recorded_key(action_id)
    work.post_announcement(kind, action_id, key=key, thread_key=thread)


@query(Permission.RECORD_ACTION)
def interpret(
    work: UserUnitOfWork, *, text: str, names: SlackNames | None = None
) -> ActionProposal:
    """Interpret a typed line without storing anything.

    ``text`` is in Slack markup, with mentions such as ``<@U1>``.
    """
    day = caller_today(work)
    people = {m.person.user_id: m for m in work.roster() if m.person.user_id}
    members = owners.named_members(work, names or {})
    clusters = work.active_clusters()
    newcomers = owners.newcomers_in(work, names or {})
    line = drafts.parse_line(
        text,
        newcomers=newcomers,
        clusters=clusters,
        members=members,
        names=_names(work, people),
        author=work.caller.person.user_id,
    )
    meetings = meeting_rows.all_meetings(work.session, work.sig.id)
    upcoming = _meetings_after(work, meetings, work.now)
    title = drafts.with_meeting_day(line.title, upcoming)
    parsed = dates.find(title, _date_context(work, meetings, work.now))
    parties = work.directory()
    draft = with_meeting(work, _draft(line, parsed, parties.keys_outside_slack))
    assignees = filter(None, (draft.owner, *draft.co_owners))
    warnings = {
        user_id: AssigneeWarning.NEWCOMER
        if user_id in newcomers
        else _assignee_warning(people.get(user_id), day)
        for user_id in assignees
    }
    return ActionProposal(
        draft=draft,
        full_title=parsed.whole,
        today=day,
        when=parsed.reading,
        cluster=parties.labels.get(draft.cluster or "", ""),
        meeting=next((m for m in meetings if m.number == draft.meeting), None),
        warnings={user_id: warning for user_id, warning in warnings.items() if warning},
        unknown=line.unknown,
        is_sure=parsed.is_sure,
        keys=parties.keys_outside_slack,
        ambiguous=line.ambiguous,
        author=work.caller.person.user_id,
    )


def _draft(
    line: ParsedActionLine, match: dates.DueDateMatch, keys: Mapping[int, str]
) -> ActionDraft:
    exact = match.reading if isinstance(match.reading, ExactDate) else None
    cluster = drafts.key_outside_slack(line.named, keys)
    return ActionDraft(
        title=match.title,
        owner=line.owner,
        co_owners=line.co_owners,
        cluster=ALL_CLUSTERS if line.is_for_all else cluster,
        due_on=exact.day if exact else None,
    )


def _names(work: UserUnitOfWork, people: Mapping[str, Member]) -> dict[str, str]:
    """Map Slack user ids to display names, falling back on job titles."""
    parties = work.directory()
    return {
        user_id: member.person.display_name
        or parties.names[parties.people[member.person.id]]
        for user_id, member in people.items()
        if member.person.id in parties.people
    }


def _assignee_warning(member: Member | None, today: date) -> AssigneeWarning | None:
    if member is None:
        return AssigneeWarning.NOT_HERE
    if not is_assignable(member, today):
        return AssigneeWarning.GONE
    return AssigneeWarning.EXTERNAL if member.membership.role is Role.EXTERNAL else None


def _date_context(
    work: UserUnitOfWork, meetings: Iterable[Meeting], moment: datetime
) -> DateContext:
    """Return the caller's date and next meeting date as of ``moment``."""
    ahead = _meetings_after(work, meetings, moment)
    day = today_in(moment, work.caller.person.zone or work.sig.zone)
    return DateContext(
        day=day, next_meeting=ahead[0].starts_local.date() if ahead else None
    )


def _meetings_after(
    work: UserUnitOfWork, meetings: Iterable[Meeting], moment: datetime
) -> list[Meeting]:
    """Return the caller's later meetings in order, even any that have since started."""
    states = {MeetingStatus.SCHEDULED}
    if moment < work.now:
        states |= {MeetingStatus.IN_PROGRESS, MeetingStatus.HELD}
    ahead = [
        meeting
        for meeting in meetings
        if meeting.status in states
        and meeting.starts_at > moment
        and work.caller.actor.may_attend(meeting.number)
    ]
    return sorted(ahead, key=lambda meeting: meeting.starts_at)


@query(Permission.RECORD_ACTION)
def draft_from_message(
    work: UserUnitOfWork,
    *,
    message: SourceMessage,
    source: str,
    names: SlackNames | None = None,
) -> MessageDraft:
    """Build a draft action item from a Slack message.

    The message is parsed like a typed line, with dates such as "by Friday" relative to
    the day it was written in the caller's time zone. People outside the group are left
    out, as they would fail validation.
    """
    session = work.session
    sig_id = work.sig.id
    day = caller_today(work)
    existing = action_rows.by_source(session, sig_id, source)
    details = (
        action_queries.details(work, action_common.view_of(work, existing))
        if existing
        else None
    )
    roster = work.roster()
    people = {str(m.person.user_id) for m in roster if is_assignable(m, day)}
    newcomers = owners.newcomers_in(work, names or {})
    people.update(newcomers)
    line = drafts.parse_line(
        message.line,
        clusters=work.active_clusters(),
        members=owners.named_members(work, names or {}),
        names={},
        newcomers=newcomers,
    )
    meetings = meeting_rows.all_meetings(session, sig_id)
    written = _date_context(work, meetings, min(message.written_at, work.now))
    today = _date_context(work, meetings, work.now)
    due = find_due_date(line.title, written=written, today=today)
    person_ids = {m.person.user_id: m.person.id for m in roster if m.is_active}
    author = person_ids.get(message.author, 0) if message.author else 0
    parties = work.directory()
    said_by = parties.people.get(author)
    line = _with_group_owners(line, message, people)
    draft = _draft_with_detail(line, due, message, parties.keys_outside_slack)
    return MessageDraft(
        draft=replace(draft, said_by=said_by), due=due, existing=details
    )


def _with_group_owners(
    line: ParsedActionLine, message: SourceMessage, people: Collection[str]
) -> ParsedActionLine:
    """Drop assignees outside the group, and infer the owner from a mention.

    A mention within the text becomes the owner if it is the only group member
    mentioned.
    """
    co_owners = tuple(user_id for user_id in line.co_owners if user_id in people)
    if line.owner:
        owner = line.owner if line.owner in people else ""
        return replace(line, owner=owner, co_owners=co_owners[:MAX_CO_OWNERS])
    mentioned_members = [user_id for user_id in message.mentions if user_id in people]
    is_one = not (line.named or line.is_for_all) and len(mentioned_members) == 1
    return replace(line, owner=mentioned_members[0] if is_one else "")


def _draft_with_detail(
    line: ParsedActionLine,
    due: ParsedDueDate,
    message: SourceMessage,
    keys: Mapping[int, str],
) -> ActionDraft:
    """Build the draft, keeping the full text as its details if the title omits any.

    A date phrase is only removed from the title if it is certainly a date.
    """
    parsed = due.match
    is_dated = isinstance(due.match.reading, ExactDate)
    title = parsed.title if is_dated and parsed.is_sure else parsed.whole
    is_all = normalise_line(message.text) == title and len(title) <= MAX_TITLE
    only_names = not title and not is_dated
    return replace(
        _draft(line, parsed, keys),
        title=_truncate(title, MAX_TITLE),
        detail="" if is_all or only_names else _truncate(message.text, MAX_DETAIL),
        permalink=message.permalink,
    )


def _truncate(text: str, limit: int) -> str:
    return text if len(text) <= limit else text[: limit - 1].rstrip() + "…"
