"""Drafts of imported notes: previewing, editing and forwarding them."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta

from bot.domain.actions import ALL_CLUSTERS, ActionStatus
from bot.domain.common.errors import ErrorMessage, NotFoundError
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.group.cluster_profiles import sort_clusters
from bot.domain.meetings import Meeting, MeetingStatus
from bot.domain.minutes import MinutesFeedback, MinutesSource, edits, linking, outcomes
from bot.domain.minutes.candidates import link_options
from bot.domain.minutes.corrections import as_written
from bot.domain.minutes.drafts import (
    LEFT_OUT,
    MAX_DECISION,
    NotesDraft,
    NotesItem,
    NotesItemKind,
    NotesPreview,
)
from bot.domain.minutes.keys import ForwardedNotesKey
from bot.domain.minutes.notes import parse_notes
from bot.domain.minutes.notes.actions import ActionReader
from bot.domain.minutes.notes.parser import sentences_of
from bot.domain.minutes.notes.parts import split_meetings
from bot.domain.minutes.notes.people import NameRecogniser
from bot.domain.minutes.notes.prose import find_skipped_months
from bot.domain.minutes.questions import with_owner
from bot.services.actions import common as action_common
from bot.services.group import owners
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    message_loader,
    query,
)
from bot.services.meetings import reminders as meeting_reminders
from bot.services.meetings.attendance import possible_guests
from bot.services.minutes import approvals, circulation, statements
from bot.services.minutes.notes import items as note_items
from bot.services.minutes.notes import parser, resends, revisions, routine, typed_text
from bot.services.minutes.notes.revisions import Compose
from storage.common.database import lock_globally
from storage.common.form_drafts import SAVED_PREFIX
from storage.meetings import records as meeting_rows
from storage.minutes import drafts as draft_rows
from storage.minutes import records as minutes_rows

_GONE = ErrorMessage(
    "This preview is no longer available. It was saved, discarded or replaced, or is "
    "more than 100 days old. Use /meeting minutes to see the minutes.",
    next_step="/meeting minutes",
)
_MAX_SKIPPED = 3
_ELEVEN_MONTHS = timedelta(days=330)
_FORWARD_LIFETIME = timedelta(days=14)


@query(Permission.READ_MINUTES)
def parse(
    work: UserUnitOfWork,
    *,
    text: str,
    names: SlackNames,
    file_name: str = "",
    held: int | date | None = None,
    part: int | None = None,
    compose: Compose | None = None,
) -> NotesDraft:
    """Parse a text into a draft. ``held`` is its meeting's number or date, if known.

    Without ``compose``, any edits to the minutes are only taken over when it is saved.
    """
    draft = parser.read(
        work, text, names=names, held=held, part=part, file_name=file_name
    )
    if compose:
        draft = resends.with_correction(work, draft, names, compose)
    return routine.with_questions(work, draft, names)


@command(Permission.READ_MINUTES)
def store(work: UserUnitOfWork, *, draft: NotesDraft) -> NotesPreview:
    """Store the caller's draft. Members who cannot write minutes may forward it."""
    return _save_and_preview(work, draft)


@command(Permission.WRITE_MINUTES)
def tick(
    work: UserUnitOfWork, *, token: str, ticks: Mapping[int, bool]
) -> NotesPreview:
    """Tick or untick items, by their index, and return the preview."""
    return _save_and_preview(work, load(work, token).with_ticks(ticks))


@command(Permission.WRITE_MINUTES)
def choose_owner(
    work: UserUnitOfWork, *, token: str, index: int, key: str
) -> NotesPreview:
    """Say who a missing owner is, or whom a name means."""
    draft = load(work, token)
    if key == ALL_CLUSTERS or key in work.directory().names:
        draft = with_owner(draft, index, key, note_items.history_of(work, draft))
    return save_changed(work, draft)


@command(Permission.WRITE_MINUTES)
def choose_link(
    work: UserUnitOfWork, *, token: str, index: int, number: int | None
) -> NotesPreview:
    """Answer which stored action an item is; None if it is none of them."""
    draft = load(work, token)
    for item in draft.items[index : index + 1]:
        if item.choices:
            history = note_items.history_of(work, draft)
            linked = linking.link_by_hand(item, number, history)
            if draft.text and draft.correction and history.earlier_version(number):
                linked = as_written(linked)  # its line has any edits that are to stay
            draft = draft.with_item(index, linked)
    return save_changed(work, draft)


@query(Permission.WRITE_MINUTES)
def link_choices(
    work: UserUnitOfWork, *, draft: NotesDraft, index: int
) -> dict[str, str]:
    """Return the records that an item can be linked to, as labels by reference."""
    item = next(iter(draft.items[index:]), None)
    return link_options(item, note_items.history_of(work, draft))


@query(Permission.WRITE_MINUTES)
def sentences(work: UserUnitOfWork, *, token: str) -> list[str]:
    """Return the sentences of the caller's notes; none if the draft is gone."""
    draft = draft_rows.find(work.session, work.sig.id, work.caller.person.id, token)
    return sentences_of(draft.text) if draft else []


@command(Permission.WRITE_MINUTES)
def refresh(
    work: UserUnitOfWork,
    *,
    token: str,
    ticks: Mapping[int, bool],
    names: SlackNames,
    compose: Compose,
) -> NotesPreview | None:
    """Return a new preview of notes if the minutes have been edited since."""
    draft = load(work, token).with_ticks(ticks)
    if not resends.is_outdated(work, draft):
        return None
    return _save_and_preview(work, resends.read_again(work, draft, names, compose))


@command(Permission.WRITE_MINUTES)
def recheck(
    work: UserUnitOfWork, *, token: str, ticks: Mapping[int, bool]
) -> NotesPreview | None:
    """Return a new preview if other minutes have changed what its items are about."""
    old = load(work, token).with_ticks(ticks)
    revisions.require_unchanged(work, old)
    new = note_items.up_to_date(work, old)
    before, after = (
        [(item.records, item.choices, item.adopts) for item in draft.items]
        for draft in (old, new)
    )
    is_repeat = all(item.is_unchanged for item in new.items if item.selected)
    if before == after or is_repeat:
        return None
    return _save_and_preview(work, replace(new, revision=new.revision + 1))


@command(Permission.WRITE_MINUTES)
def edit_item(
    work: UserUnitOfWork,
    *,
    token: str,
    index: int,
    values: FormValues,
    names: SlackNames | None = None,
) -> NotesPreview:
    """Correct and tick an item; an index past the end adds one."""
    draft = load(work, token)
    form = FormReader(_with_sentence(work, draft, values, names or {}))
    if form.raw("kind") == LEFT_OUT and draft.items[index:]:
        item = replace(
            draft.items[index],
            selected=False,
            questions=(),
            choices={},
            is_untouched=False,
        )
        return save_changed(work, draft.with_item(index, item))
    kinds = [NotesItemKind.DECISION.value, NotesItemKind.ACTION.value]
    kind = NotesItemKind(form.choice("kind", kinds) or NotesItemKind.ACTION)
    text = form.line("text", MAX_DECISION, missing="Please enter the text.") or ""
    keys = form.choices("owners", [ALL_CLUSTERS, *work.directory().names])
    item = NotesItem(kind=kind, text=text, due=form.day("due"))
    status = form.choice("status", ["open", "done", "cancelled"])
    form.raise_errors()
    if kind is NotesItemKind.ACTION:
        item = replace(item, owners=(ALL_CLUSTERS,) if ALL_CLUSTERS in keys else keys)
    old = next(iter(draft.items[index:]), None)
    if old and old.is_editable and old.is_decision == item.is_decision:
        item = old.with_edits(item.values)
    elif old and old.is_editable:
        item = replace(item, read=old.read, entry=old.entry)
    is_new_status = status not in {None, item.stated_status} and not item.is_decision
    link = form.raw("link")
    if link and link != (old or item).link:
        history = note_items.history_of(work, draft)
        number = int(link[2:]) if link in link_options(item, history) else None
        item = linking.link_by_hand(item, number, history)
    elif "owners" in item.edited:
        item = linking.with_edited_owners(item, note_items.history_of(work, draft))
    if status and is_new_status:
        item = item.with_status(ActionStatus(status))
    if old is None or not old.is_editable:
        index = len(draft.items)
    return save_changed(work, draft.with_item(index, item))


def _with_sentence(
    work: UnitOfWork, draft: NotesDraft, values: FormValues, names: SlackNames
) -> FormValues:
    """Fill the empty inputs of a new item from the sentence that was chosen."""
    if not values.get("sentence"):
        return values
    by_index = {str(at): each for at, each in enumerate(sentences_of(draft.text))}
    text = by_index.get(str(values["sentence"]), "").removesuffix(".")
    read: dict[str, str | list[str]] = {"text": text}
    if values.get("kind") != NotesItemKind.DECISION:
        index = owners.index_of(work, names)
        people = NameRecogniser(text, (), index, "")
        action = ActionReader(draft.held_on, people).read(text)
        found = [index.resolve(name).owner for name in action.owners]
        keys = [owners.key_of(each, work.directory()) for each in found if each]
        if len(keys) == len(found):
            read = {"text": action.text or text, "owners": keys}
        read["due"] = action.due.isoformat() if action.due else ""
    return {**read, **{name: value for name, value in values.items() if value}}


@command(Permission.WRITE_MINUTES)
def change_meeting(
    work: UserUnitOfWork, *, token: str, values: FormValues
) -> tuple[NotesPreview, int | date | None]:
    """Change the draft's attendance or meeting.

    If the meeting changes, also return its number or date. The text must then be parsed
    again, because due dates and matching actions depend on the meeting.
    """
    draft = load(work, token)
    form = FormReader(values)
    clusters = list(work.directory().clusters.values())
    present, apologies = (
        form.choices(name, clusters) for name in ("present", "apologies")
    )
    held = parse_held(work, form, draft.meeting)
    is_other = held != (draft.meeting or draft.held_on)
    if not draft.document:  # the form has answered which meeting it is
        draft = replace(draft, readings=(), must_choose=False)
    if is_other and not (draft.text or draft.is_attendance_only):
        form.add_error(
            "meeting",
            "These notes come from this meeting's thread, so they can't be moved to "
            "another.",
        )
    guests = draft.attendance.external_present
    if "guests" in values:
        guests = form.choices("guests", [*work.directory().people.values()])
    form.raise_errors()
    excused = tuple(key for key in apologies if key not in present)
    attendance = replace(
        draft.attendance, present=present, apologies=excused, external_present=guests
    )
    if not (is_other and attendance.present == draft.expected.present):
        # Otherwise it is only the suggestion, from the replies for the wrong meeting.
        draft = replace(draft, attendance=attendance)
    if is_other and draft.is_attendance_only:
        meeting = parser.find_meeting(parser.past_meetings(work), held)
        day = meeting.starts_local.date() if meeting else form.day("day")
        number = meeting.number if meeting else None
        draft = replace(draft, meeting=number, held_on=day or work.today)
    return _save_and_preview(work, draft), held if is_other and draft.text else None


@command(Permission.READ_MINUTES)
def discard(work: UserUnitOfWork, *, token: str) -> None:
    """Delete the caller's draft."""
    if draft := draft_rows.find(
        work.session, work.sig.id, work.caller.person.id, token
    ):
        delete(work, draft)


def delete(work: UserUnitOfWork, draft: NotesDraft) -> None:
    """Delete a draft, and the typed text that it previews."""
    key = work.session, work.sig.id, work.caller.person.id
    draft_rows.delete(*key, draft.token)
    typed = typed_text.find(work, draft.meeting or 0) if draft.is_edit else None
    if typed and typed.correction == draft.correction:
        draft_rows.delete(*key, typed.token)


@command(Permission.READ_MINUTES)
def forward(work: UserUnitOfWork, *, token: str) -> tuple[str, ...]:
    """Forward a draft to the minute-takers and return their Slack user ids."""
    draft = replace(load(work, token), guessed_from="")
    writers = meeting_reminders.minute_takers(work)
    if not writers:
        raise NotFoundError("The group currently has no chair or secretariat in Slack.")
    draft_rows.delete(work.session, work.sig.id, work.caller.person.id, token)
    for writer in writers:
        draft_rows.save(work.session, work.sig.id, writer.id, draft)
        kind = MessageKind.NOTES_FORWARDED
        key = str(ForwardedNotesKey(token=token, reader_id=writer.id))
        work.notify_user(
            writer, kind, work.caller.person.id, key=key, until=_FORWARD_LIFETIME
        )
    return tuple(str(writer.user_id) for writer in writers)


@message_loader
def load_forwarded(
    work: UnitOfWork, message: OutboxMessage
) -> tuple[str, NotesPreview] | None:
    """Return the sender's Slack id and the draft that they forwarded."""
    key = ForwardedNotesKey.parse(message.key)
    draft = draft_rows.find(work.session, work.sig.id, key.reader_id, key.token)
    sender = action_common.slack_user_ids(work.session, work.sig.id).get(
        message.object_id, ""
    )
    return (sender, preview_of(work, draft)) if draft else None


@query(Permission.WRITE_MINUTES)
def owner_choices(work: UserUnitOfWork, *, names: SlackNames) -> dict[str, str]:
    """Return all possible action owners, as labels by key."""
    directory = work.directory()
    choices = {ALL_CLUSTERS: "All clusters"}
    for member in work.roster():
        if member.is_active and (key := directory.people.get(member.person.id)):
            name = names.get(member.person.user_id or "") or member.person.display_name
            cluster = directory.names.get(
                directory.clusters.get(member.membership.cluster_id or 0, "")
            )
            choices[key] = (name or directory.names[key]) + (
                f" ({cluster})" if cluster else ""
            )
    return choices | {c.key: c.name for c in sort_clusters(work.active_clusters())}


def load(work: UserUnitOfWork, token: str) -> NotesDraft:
    """Return the caller's draft, locked until the commit."""
    lock_globally(work.session)
    draft = draft_rows.find(work.session, work.sig.id, work.caller.person.id, token)
    if draft is None:
        raise NotFoundError(_GONE)
    return draft


def keep_for_undo(
    work: UserUnitOfWork, draft: NotesDraft, posted: MinutesSource
) -> None:
    """Keep a saved draft, so that Undo can show it again."""
    token = undo_token(posted.meeting, posted.revision)
    kept = replace(draft, token=token)
    draft_rows.save(work.session, work.sig.id, work.caller.person.id, kept)


def reopen(
    work: UserUnitOfWork, meeting: Meeting, revision: int
) -> NotesPreview | None:
    """Return the preview that the caller saved as this version, unless it expired."""
    key = work.session, work.sig.id, work.caller.person.id
    draft = draft_rows.find(*key, undo_token(meeting, revision))
    if draft is None:
        return None
    draft_rows.delete(*key, draft.token)
    draft = note_items.up_to_date(work, draft)
    reversals = [each for each in draft.approvals if each.is_reversal]
    stated = {a.ref: a.selected for a in draft.approvals if not a.is_reversal}
    offers = (*approvals.propose(work, draft.held_on, stated), *reversals)
    draft = replace(draft, token=parser.new_token(), approvals=offers)
    if draft.is_edit and draft.correction:
        typed_text.store(work, draft)
    return _save_and_preview(work, draft)


def undo_token(meeting: Meeting, revision: int) -> str:
    """Return the token under which the draft of a saved version is kept."""
    return f"{SAVED_PREFIX}{meeting.number}-{revision}"


def preview_of(work: UnitOfWork, draft: NotesDraft) -> NotesPreview:
    """Return a draft with the group data that its preview needs."""
    directory = work.directory()
    past = parser.past_meetings(work)
    meeting = meeting_rows.find(work.session, work.sig.id, draft.meeting or 0)
    people = [m.person for m in work.roster() if m.person.id in directory.people]
    display_names = {
        directory.people[p.id]: p.display_name for p in people if p.display_name
    }
    notes = minutes_rows.list_notes(work.session, meeting.id) if meeting else ()
    versions = minutes_rows.versions(work.session, meeting.id) if meeting else ()
    feedback: Sequence[MinutesFeedback] = ()
    if meeting and draft.resolves:
        feedback = minutes_rows.list_feedback(work.session, meeting.id)
    members, guests = circulation.members_and_guests(work, draft.meeting or 0)
    following = statements.following(work, meeting or draft.held_on)
    return NotesPreview(
        sig_id=work.sig.id,
        email_members=tuple(members),
        email_guests={directory.people[guest.id]: guest for guest in guests},
        suggestions=tuple(each for each in feedback if each.id in draft.resolves),
        has_edits=edits.edited_text(versions) is not None,
        has_withdrawn_edits=edits.has_withdrawn_edits(versions),
        draft=draft,
        today=work.today,
        meeting=meeting,
        meetings=past,
        next_meeting=statements.next_meeting(work, meeting),
        following=following,
        skipped=skipped_meetings(work, draft, meeting),
        guests=possible_guests(work, meeting) if meeting else {},
        skips_meeting=_skips_meeting(work, meeting, following),
        may_schedule=isinstance(work, UserUnitOfWork)
        and work.may(Permission.SCHEDULE_MEETINGS),
        names=directory.names | display_names,
        accounts={directory.people[p.id]: p.user_id for p in people if p.user_id},
        clusters=tuple(c.key for c in sort_clusters(work.active_clusters())),
        replies=len(notes),
        may_save=not isinstance(work, UserUnitOfWork)
        or work.may(Permission.WRITE_MINUTES),
        may_approve=not isinstance(work, UserUnitOfWork)
        or work.may(Permission.APPROVE_MINUTES),
    )


@query(Permission.WRITE_MINUTES)
def preview_file(
    work: UserUnitOfWork,
    *,
    text: str,
    names: SlackNames,
    name: str,
    held: int | None,
    compose: Compose | None = None,
) -> NotesPreview:
    """Preview the file ``name``, showing people by name rather than as mentions.

    Raises:
        NotFoundError: The meeting numbered ``held`` has not taken place.
    """
    if held is not None and not parser.find_meeting(parser.past_meetings(work), held):
        raise NotFoundError(f"M-{held} does not exist or has not taken place yet.")
    draft = parser.read(work, text, names=names, held=held, file_name=name)
    if compose:
        draft = resends.with_correction(work, draft, names, compose)
    result = preview_of(work, draft)
    slack_names = {
        key: names[user] for key, user in result.accounts.items() if user in names
    }
    return replace(result, names={**result.names, **slack_names})


def preview_without_group(text: str, today: date) -> NotesPreview:
    """Preview a text without a group to resolve names against."""
    parts = split_meetings(text, today)
    is_running = parts and all(part.is_certain for part in parts)
    notes = parse_notes(parts[0].text if is_running else text, held_on=today)
    decisions = [
        NotesItem(
            kind=NotesItemKind.DECISION, text=decision.text, selected=decision.selected
        )
        for decision in notes.decisions
    ]
    actions = [
        NotesItem(
            kind=NotesItemKind.CLOSED if action.is_done else NotesItemKind.ACTION,
            text=action.text,
            selected=action.selected and not (action.is_suggestion or action.is_done),
            is_review=action.is_review,
            written=", ".join(action.owners),
            due=action.due,
        )
        for action in notes.actions
        if action.text or not action.is_done
    ]
    draft = NotesDraft(
        token="",
        kind=notes.kind,
        held_on=notes.held_on or today,
        strangers=tuple(person.name for person in notes.present),
        items=(*decisions, *actions),
        is_truncated=notes.is_truncated,
        replies=notes.replies,
        unread=notes.unread,
    )
    return NotesPreview(sig_id=0, draft=draft, today=today)


def parse_held(
    work: UnitOfWork, form: FormReader, current: int | str | None
) -> int | date:
    """Read the meeting's number from the form, or else its day."""
    number = form.raw("meeting")
    is_listed = number in {str(m.number) for m in parser.past_meetings(work)}
    # The menu starts on the current meeting, so a date beside that is the real choice.
    is_overridden = number == str(current) and form.raw("day")
    if is_listed and not is_overridden:
        return int(number)
    day = form.day("day", missing="Please select the date of the meeting.")
    if day and day > work.today:
        form.add_error("day", "That date is in the future. When did you meet?")
    return day or work.today


def save_changed(work: UserUnitOfWork, draft: NotesDraft) -> NotesPreview:
    """Store a draft whose items have changed, and return its preview."""
    history = note_items.history_of(work, draft, is_whole=False)
    return _save_and_preview(work, outcomes.describe(draft, history))


def _save_and_preview(work: UserUnitOfWork, draft: NotesDraft) -> NotesPreview:
    draft_rows.save(work.session, work.sig.id, work.caller.person.id, draft)
    return preview_of(work, draft)


def skipped_meetings(
    work: UnitOfWork, draft: NotesDraft, held: Meeting | None
) -> tuple[Meeting, ...]:
    """Return the first scheduled meetings that "No meeting in August" is about."""
    months = find_skipped_months(draft.text)
    following = statements.following(work, held or draft.held_on) if months else None
    if following is None:
        return ()
    later = (
        each
        for each in meeting_rows.all_meetings(work.session, work.sig.id)
        if each.status is not MeetingStatus.CANCELLED
        if following.starts_at <= each.starts_at < following.starts_at + _ELEVEN_MONTHS
        if f"{each.starts_local:%B}" in months
    )
    return tuple(sorted(later, key=lambda each: each.starts_at)[:_MAX_SKIPPED])


def _skips_meeting(
    work: UnitOfWork, meeting: Meeting | None, following: Meeting | None
) -> bool:
    """Whether a meeting between these two has been cancelled."""
    if meeting is None or following is None:
        return False
    scope = work.session, work.sig.id
    cancelled = meeting_rows.all_meetings(*scope, status=MeetingStatus.CANCELLED)
    return any(meeting.starts_at < m.starts_at < following.starts_at for m in cancelled)
