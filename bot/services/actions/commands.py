"""Update an action item: its status, owner, due date, snooze, result and links."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

from bot.domain.actions import LINK_FIELDS, ActionItem, ActionView
from bot.domain.actions import rules as action_rules
from bot.domain.actions.drafts import parse_day
from bot.domain.actions.keys import ActionChangeKey
from bot.domain.actions.rules import (
    ActionChange,
    ActionEvent,
    ActionNotification,
    ActionResult,
    still_applies,
)
from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotFoundError,
)
from bot.domain.common.outbox import OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.common.references import RecordKind, is_reference, label, parse
from bot.domain.common.text import decode_slack
from bot.domain.group.cluster_profiles import sort_clusters
from bot.domain.group.clusters import Cluster
from bot.domain.group.guests import has_expired
from bot.domain.group.members import mentioned_user
from bot.domain.group.registers import ask_for_full_name
from bot.services.actions import common as action_common
from bot.services.actions import offers as action_offers
from bot.services.group import owners
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    message_loader,
    query,
)
from bot.services.practices.queries import may_read
from storage.actions import records as action_rows
from storage.actions.records import section_ids
from storage.meetings import decisions as decision_rows
from storage.meetings import records as meeting_rows
from storage.practices import records as practice_rows

_LEADERS = Permission.SCHEDULE_MEETINGS.roles

_NOT_IN_GROUP = (
    "This person isn't in the group yet. Add them to its channel, invite them as a "
    "guest, or select someone else."
)
_EXPIRED = "This guest has left the group. Please select someone else."
_DEACTIVATED = "This account has been deactivated. Please select someone else."
_OWNER_MISSING = (
    "Who should own it? Mention a person or name a cluster, for example: /action "
    "assign {ref} @name"
)


@command(Permission.WORK_ACTION)
def complete(work: UserUnitOfWork, *, number: int, evidence: str = "") -> ActionResult:
    """Mark an action item as done. A repeat reports who did so first."""
    return _apply_event(work, number, ActionEvent.DONE, text=evidence)


@command(Permission.WORK_ACTION)
def start(work: UserUnitOfWork, *, number: int) -> ActionResult:
    """Mark an action item as in progress."""
    return _apply_event(work, number, ActionEvent.START)


@command(Permission.WORK_ACTION)
def reopen(work: UserUnitOfWork, *, number: int) -> ActionResult:
    """Reopen a done or cancelled action item."""
    return _apply_event(work, number, ActionEvent.REOPEN)


@command(Permission.WORK_ACTION)
def block(work: UserUnitOfWork, *, number: int, reason: str) -> ActionResult:
    """Mark an action item as blocked and notify the chair and secretariat."""
    return _apply_event(work, number, ActionEvent.BLOCK, text=reason)


@command(Permission.WORK_ACTION)
def unblock(work: UserUnitOfWork, *, number: int) -> ActionResult:
    return _apply_event(work, number, ActionEvent.UNBLOCK)


@command(Permission.WORK_ACTION)
def cancel(work: UserUnitOfWork, *, number: int, reason: str) -> ActionResult:
    """Cancel an action item, giving a reason."""
    return _apply_event(work, number, ActionEvent.CANCEL, text=reason)


@command(Permission.WORK_ACTION)
def add_evidence(work: UserUnitOfWork, *, number: int, evidence: str) -> ActionResult:
    """Save the result of an action item."""

    def change(action: ActionItem) -> ActionItem:
        return replace(
            action, evidence=action_rules.validate_text("evidence", evidence)
        )

    return apply_change(work, number, change, ActionChange.EVIDENCED)


@command(Permission.WORK_ACTION)
def snooze(
    work: UserUnitOfWork,
    *,
    number: int,
    until: date | None = None,
    phrase: str = "",
    moves_due: bool = False,
) -> ActionResult:
    """Snooze reminders until a date, or end the snooze if it is None.

    ``phrase`` is a date as typed. ``moves_due`` also extends the due date if needed.
    """
    if phrase:
        until = parse_day(phrase, today=action_common.caller_today(work), name="until")
    change = partial(
        action_rules.snooze, until=until, today=work.today, moves_due=moves_due
    )
    return apply_change(work, number, change, ActionChange.SNOOZED)


@command(Permission.WORK_ACTION)
def set_due_date(
    work: UserUnitOfWork,
    *,
    number: int,
    due_on: date | None = None,
    phrase: str = "",
    version: int | None = None,
) -> ActionResult:
    """Set or clear the due date, and notify the owner if someone else did so.

    ``phrase`` is a date as typed. ``version`` is the one that the modal was opened
    with.
    """
    return _move(work, number, due_on=due_on, phrase=phrase, version=version)


def _move(
    work: UserUnitOfWork,
    number: int,
    *,
    due_on: date | None,
    phrase: str,
    version: int | None = None,
) -> ActionResult:
    if phrase:
        due_on = parse_day(
            phrase, today=action_common.caller_today(work), name="due_on"
        )
    change = partial(action_rules.set_due_date, on=due_on, today=work.today)
    return apply_change(
        work, number, change, ActionChange.MOVED, version=version, notify=True
    )


@command(Permission.WORK_ACTION)
def set_statuses(
    work: UserUnitOfWork,
    *,
    numbers: Iterable[int],
    event: ActionEvent,
    evidence: str = "",
    reason: str = "",
) -> list[ActionResult]:
    """Close the open ones among these actions, or reopen the closed ones."""
    apply = partial(_apply_event, work, event=event, text=evidence or reason)
    return _apply_to_each(work, numbers, apply, is_open=event is not ActionEvent.REOPEN)


@command(Permission.WORK_ACTION)
def set_due_dates(
    work: UserUnitOfWork,
    *,
    numbers: Iterable[int],
    due_on: date | None = None,
    phrase: str = "",
) -> list[ActionResult]:
    """Set or clear the due date of the open ones among these actions."""
    move = partial(_move, work, due_on=due_on, phrase=phrase)
    return _apply_to_each(work, numbers, move, is_open=True)


def _apply_to_each(
    work: UserUnitOfWork,
    numbers: Iterable[int],
    apply: Callable[[int], ActionResult],
    *,
    is_open: bool,
) -> list[ActionResult]:
    """Check every action, then change either the open or the closed ones."""
    views = []
    # Locking in order keeps overlapping requests from deadlocking.
    for number in sorted(set(numbers)):
        action_rows.lock(work.session, work.sig.id, number)
        views.append(action_common.get_editable(work, number))
    return [
        apply(view.action.number)
        if view.action.is_open == is_open
        else ActionResult(view=view, today=work.today, is_new=False)
        for view in views
    ]


@message_loader
def load_notification(
    work: UnitOfWork, message: OutboxMessage
) -> ActionNotification | None:
    """Load a change notification, or return None if it no longer applies."""
    view = action_common.view_for_message(work, message)
    verb = ActionChangeKey.parse(message.key).change
    if view is None or not still_applies(view.action, verb):
        return None
    actor_id = action_rows.latest_actor(
        work.session, work.sig.id, view.action.id, verb=verb
    )
    user_id = action_common.slack_user_ids(work.session, work.sig.id).get(actor_id or 0)
    parties = work.directory()
    name = parties.outside_slack.get(parties.people.get(actor_id or 0, ""), "")
    return ActionNotification(
        view=view, verb=verb, today=work.today, by_user_id=user_id, by=name
    )


def apply_change(
    work: UserUnitOfWork,
    number: int,
    change: Callable[[ActionItem], ActionItem],
    verb: ActionChange,
    *,
    version: int | None = None,
    notify: bool = False,
) -> ActionResult:
    """Apply a change idempotently, notifying those affected if ``notify``."""
    action_rows.lock(work.session, work.sig.id, number)
    view = action_common.get_editable(work, number, version=version)
    new = change(view.action)
    action_common.record_change(work, view.action, new, verb)
    if new == view.action:
        return _unchanged(work, view, verb)
    stored = action_common.store(work, new, verb)
    if notify:
        action_common.notify(work, stored, verb, _recipients(work, stored, verb))
    return ActionResult(view=stored, today=work.today)


def _recipients(
    work: UnitOfWork, view: ActionView, verb: ActionChange
) -> Iterator[int | None]:
    """Yield who to notify: the owners, the creator and, if blocked, the chairs."""
    yield from view.people
    if view.is_cluster_owned and verb in {ActionChange.MOVED, ActionChange.CANCELLED}:
        yield from action_common.owner_ids(view, work.roster())
    # Whether an action from a meeting is done is reported at the next meeting instead.
    is_status = verb in {ActionChange.DONE, ActionChange.REOPENED}
    is_reported = is_status and view.action.meeting is not None
    if verb is not ActionChange.MOVED and not is_reported:
        yield view.action.recorded_by
    if verb in {ActionChange.BLOCKED, ActionChange.UNBLOCKED}:
        leaders = work.people_with(_LEADERS)
        yield from (leader.id for leader in leaders)


def _apply_event(
    work: UserUnitOfWork, number: int, event: ActionEvent, *, text: str = ""
) -> ActionResult:
    by = work.caller.person.id
    verb = action_rules.TRANSITIONS[event].verb
    change = partial(
        action_rules.apply_event, event=event, today=work.today, by=by, words=text
    )
    return apply_change(
        work, number, change, verb, notify=event is not ActionEvent.START
    )


def _unchanged(
    work: UserUnitOfWork, view: ActionView, verb: ActionChange
) -> ActionResult:
    """Return the unchanged action, with who had already made the change if known."""
    action = view.action
    session = work.session
    sig_id = work.sig.id
    by = action.done_by if verb is ActionChange.DONE else None
    by = by or action_rows.latest_actor(session, sig_id, action.id, verb=verb)
    parties = work.directory()
    title = parties.labels.get(parties.people.get(by or 0, ""), "")
    return ActionResult(
        view=view,
        today=work.today,
        is_new=False,
        by="you" if by == work.caller.person.id else title,
        by_user_id=action_common.slack_user_ids(session, sig_id).get(by or 0),
    )


_LINK_HELP = (
    "Link it to a meeting (M-4), a decision (D-5), a practice (P-7) or a white paper "
    "section. For example: /action link A-13 D-5"
)


@command(Permission.WORK_ACTION)
def link(work: UserUnitOfWork, *, number: int, to: str) -> ActionResult:
    """Link an action item to another record."""
    field, target = _resolve_link(work, to)
    change = partial(_with_links, links={field: target})
    return apply_change(work, number, change, ActionChange.LINKED)


@command(Permission.WORK_ACTION)
def unlink(work: UserUnitOfWork, *, number: int, to: str) -> ActionResult:
    """Remove a link. Does nothing if the action does not have it."""

    def change(action: ActionItem) -> ActionItem:
        field, target = _parse_link(to)
        if isinstance(target, str):
            target = _section_key(work, target) or target
        is_linked = getattr(action, field) == target
        return _with_links(action, {field: None}) if is_linked else action

    return apply_change(work, number, change, ActionChange.UNLINKED)


@command(Permission.WORK_ACTION)
def relink(
    work: UserUnitOfWork,
    *,
    number: int,
    values: Mapping[str, str],
    version: int | None = None,
) -> ActionResult:
    """Replace an action item's links with those entered in the modal.

    ``version`` is the one that the modal was opened with.
    """
    item_id = _agenda_item_id(work, values)
    links = dict[str, int | str | None]()
    problems = dict[str, str]()
    for name in (*LINK_FIELDS, "section"):
        try:
            links[name] = _parse_link_field(work, name, values.get(name, "").strip())
        except (InvalidInputError, NotFoundError) as error:
            problems[name] = str(error)
    if problems:
        raise InvalidInputError(problems)

    def change(action: ActionItem) -> ActionItem:
        if "point" in values and action.meeting == links["meeting"]:
            action = replace(action, agenda_item=item_id)
        return _with_links(action, links)

    return apply_change(work, number, change, ActionChange.LINKED, version=version)


def _with_links(
    action: ActionItem, links: Mapping[str, int | str | None]
) -> ActionItem:
    """Apply new links, clearing the agenda item if the meeting changes."""
    values: dict[str, Any] = dict(links)
    if values.get("meeting", action.meeting) != action.meeting:
        values["agenda_item"] = None
    return replace(action, **values)


def _agenda_item_id(work: UserUnitOfWork, values: Mapping[str, str]) -> int | None:
    """Return the id of the selected agenda item, checking that it still exists."""
    selected = values.get("point", "")
    if not selected:
        return None
    meetings = meeting_rows.all_meetings(work.session, work.sig.id)
    if selected not in {
        str(item.id) for meeting in meetings for item in meeting.agenda
    }:
        message = "This item is no longer on the agenda. Please select another."
        raise InvalidInputError({"point": message})
    return int(selected)


def _parse_link_field(work: UserUnitOfWork, name: str, text: str) -> int | str | None:
    """Parse one link field, returning None if it is empty.

    Raises:
        InvalidInputError: It refers to a different kind of record.
        NotFoundError: The record does not exist.
    """
    if not text:
        return None
    if text.isdecimal() and name in LINK_FIELDS:
        text = label(LINK_FIELDS[name], int(text))
    field, value = _resolve_link(work, text)
    if field != name:
        raise InvalidInputError({name: f"That isn't a {name}."})
    return value


def _parse_link(text: str) -> tuple[str, int | str]:
    """Parse a reference into its link field and value.

    Raises:
        InvalidInputError: It is empty or cannot be linked.
    """
    name = text.strip()
    for field, kind in LINK_FIELDS.items():
        if is_reference(name, kind):
            return field, parse(name, kind)
    if not name or any(is_reference(name, kind) for kind in RecordKind):
        raise InvalidInputError({"to": _LINK_HELP})
    first, *rest = name.split(maxsplit=1)
    return "section", rest[0] if rest and first.lower() == "section" else name


def _section_key(work: UserUnitOfWork, name: str) -> str | None:
    """Return the key of the white paper section with this key or title."""
    for key in section_ids(work.session, work.sig.id):
        if key.lower() == name.lower():
            return key
    for key, title in action_rows.section_titles(work.session, work.sig.id).items():
        if title.casefold() == name.casefold():
            return key
    return None


def _resolve_link(work: UserUnitOfWork, text: str) -> tuple[str, int | str]:
    """Parse a reference and check that its record exists.

    Raises:
        InvalidInputError: It is empty or cannot be linked.
        NotFoundError: The record does not exist.
    """
    field, target = _parse_link(text)
    session = work.session
    sig_id = work.sig.id
    if isinstance(target, str):
        key = _section_key(work, target)
        if key is None:
            raise NotFoundError(
                f"The white paper has no section “{target}”. {_LINK_HELP}"
            )
        return field, key
    if field == "decision":
        decision_rows.find(session, sig_id, target)
    elif field == "meeting":
        meeting = meeting_rows.find(session, sig_id, target)
        if meeting is None or not work.caller.actor.may_attend(target):
            raise NotFoundError(action_common.NO_MEETING.format(target))
    else:
        practice = practice_rows.get(session, sig_id, target)
        if not may_read(work.clock, work.caller, practice):
            raise NotFoundError(
                f"I can't find a practice {practice.ref} that you have access to."
            )
    return field, target


@query(Permission.WORK_ACTION)
def assign_form(
    work: UserUnitOfWork, *, number: int
) -> tuple[ActionView, tuple[Cluster, ...]]:
    """Return an action item, and the clusters that the caller can choose from."""
    view = action_common.get_editable(work, number)
    clusters = work.active_clusters() if work.may(Permission.READ_GROUP) else ()
    return view, sort_clusters(clusters)


@query(Permission.WORK_ACTION)
def email_owners(work: UserUnitOfWork) -> dict[str, str]:
    """Return the email members whom the caller can choose as an owner, by key."""
    may_list = work.may(Permission.READ_MEMBERS)
    return action_common.owners_outside_slack(work) if may_list else {}


@command(Permission.WORK_ACTION)
def assign(
    work: UserUnitOfWork,
    *,
    number: int,
    text: str = "",
    user_id: str | None = None,
    cluster: str | None = None,
    version: int | None = None,
    names: SlackNames | None = None,
) -> ActionResult:
    """Assign an action item and notify the new and previous owners.

    ``text`` is the command's argument in Slack markup. If the new owner is a guest,
    their sponsor is notified too. ``version`` is the one that the modal was opened
    with.
    """
    action_rows.lock(work.session, work.sig.id, number)
    view = action_common.get_editable(work, number, version=version)
    if text:
        match = owners.index_of(work, names or {}).resolve(decode_slack(text))
        user_id = mentioned_user(text) or match.newcomer
        cluster = None if user_id else _resolve_owner(work, text, names or {})
    if user_id and user_id in owners.newcomers_in(work, names or {}):
        return _offer_to(work, view, user_id)
    owner = _key_of(work, user_id) if user_id else cluster
    if owner is None:
        raise InvalidInputError({"owner": _OWNER_MISSING.format(ref=view.action.ref)})
    return _assign_to(work, view, owner)


@command(Permission.RECORD_ACTION)
def assign_to_self(work: UserUnitOfWork, *, number: int) -> ActionResult:
    """Assign an unowned action item to the caller."""
    action_rows.lock(work.session, work.sig.id, number)
    view = action_common.get_visible(work, number)
    own_key = work.directory().people[work.caller.person.id]
    if view.owner and view.action.owner != own_key:
        raise InvalidTransitionError(
            f"{view.action.ref} has already been assigned to "
            f"{action_common.owner_label(view)}. Its owner or the chair can pass it "
            f"on with /action assign {view.action.ref}."
        )
    return _assign_to(work, view, own_key)


def _assign_to(work: UserUnitOfWork, old: ActionView, owner: str) -> ActionResult:
    """Save the new owner and notify them, the previous owner and any sponsor."""
    reassigned = action_rules.assign(old.action, owner)
    action_common.record_change(work, old.action, reassigned, ActionChange.ASSIGNED)
    if reassigned == old.action:
        return ActionResult(view=old, today=work.today, is_new=False)
    new = action_common.store(work, reassigned, ActionChange.ASSIGNED)
    action_common.notify_of_reassignment(work, old, new)
    return ActionResult(view=replace(new, offered_to=()), today=work.today)


def _offer_to(work: UserUnitOfWork, old: ActionView, user_id: str) -> ActionResult:
    """Leave an action without an owner until a newcomer has joined."""
    if old.offered_to == (user_id,) and not old.owner:
        return ActionResult(view=old, today=work.today, is_new=False)
    unowned = replace(action_rules.assign(old.action, user_id), owner=None)
    action_common.record_change(work, old.action, unowned, ActionChange.ASSIGNED)
    new = action_common.store(work, unowned, ActionChange.ASSIGNED)
    action_common.notify_of_reassignment(work, old, new)
    offered = action_offers.offer(work, replace(new, offered_to=()), [user_id])
    return ActionResult(view=offered, today=work.today)


def _resolve_owner(work: UserUnitOfWork, name: str, names: SlackNames) -> str:
    """Return the key of the one person or cluster that a name means."""
    match = owners.index_of(work, names).resolve(decode_slack(name))
    if match.owner:
        return owners.key_of(match.owner, work.directory())
    if match.is_ambiguous and not work.may(Permission.READ_MEMBERS):
        raise InvalidInputError({"owner": ask_for_full_name("owner")})
    if match.is_ambiguous:
        choices = " or ".join(map(owners.label_of, match.candidates))
        raise InvalidInputError(
            {"owner": f"Do you mean {choices}? Please use the full name."}
        )
    return action_common.resolve_cluster(work, name)


def _key_of(work: UnitOfWork, user_id: str) -> str:
    for member in work.roster():
        if member.person.user_id == user_id:
            if not member.is_active:
                raise InvalidInputError({"owner": _DEACTIVATED})
            if has_expired(member.membership, work.today):
                raise InvalidInputError({"owner": _EXPIRED})
            return work.directory().people[member.person.id]
    raise InvalidInputError({"owner": _NOT_IN_GROUP})
