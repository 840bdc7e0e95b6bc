"""One example of every kind of message that the bot posts, built from one scene.

This modifies the scene's database, because some messages apply only to a group that has
lost its channel or its chairs. Pass a copy.
"""

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import timedelta

from sqlmodel import select

from bot.domain.actions import ActionItem
from bot.domain.actions import reminders as action_rules
from bot.domain.common.files.uploaded import FileSource, UploadKind, UploadState
from bot.domain.common.outbox import MessageKind, MessageState, OutboxMessage
from bot.domain.common.permissions import Role
from bot.domain.group.models import PersonState, SigState
from bot.domain.meetings.reminders import (
    DEFAULT_LEAD_TIMES,
    notes_requests,
    reminder_key,
)
from bot.domain.recommendations.rounds import RoundReply, Stance
from bot.features.registry import RENDERERS
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.recommendations import rounds
from bot.services.whitepaper import arrangement
from storage.actions import records as actions
from storage.actions import reminders
from storage.common import epochs, heartbeat, outbox, uploaded_files
from storage.common.statements import update_rows
from storage.group import members, sigs
from storage.group.directory import directory
from storage.meetings import records as meetings
from storage.tables import MeetingRow, OutboxRow, PracticeRevisionRow
from templates.common.messages import Post

from support.factories import NOW
from support.groups import ensure_cluster
from support.slack.lasting import check_declared
from who_may.scene import TODAY, Scene
from who_may.seed_meetings import make_notes_draft

# A channel without a group, where the bot posts its welcome.
FREE_CHANNEL = "CFREE"
MessageFactory = Callable[[Scene], OutboxMessage]


def _message(
    kind, subject, *, to="author", key="a:b:r1:c", due_at=NOW
) -> MessageFactory:
    """Return a factory for a message to a person about a record of the scene."""

    def build(scene: Scene) -> OutboxMessage:
        object_id = subject(scene) if callable(subject) else getattr(scene.ids, subject)
        return OutboxMessage(
            key=key(scene) if callable(key) else key,
            kind=kind,
            sig_id=scene.sig.id,
            object_id=object_id,
            recipient=scene.channel if to == "channel" else scene.account(to),
            due_at=due_at,
        )

    return build


def _group_id(scene: Scene) -> int:
    return scene.sig.id


def _review_id(scene: Scene) -> int:
    return scene.ids.review_of[scene.account("reviewer")]


def _introduction_id(scene: Scene) -> int:
    return scene.ids.introduction_of[scene.account("member")]


def _meeting_id(name: str) -> Callable[[Scene], int]:
    def find(scene: Scene) -> int:
        with scene.database.read() as session:
            number = getattr(scene.ids, name)
            return meetings.find(session, scene.sig.id, number).id

    return find


def _note_id(scene: Scene) -> int:
    return scene.ids.minutes_note_of[scene.account("chair")]


def _ics_key(scene: Scene) -> str:
    return f"meeting:{scene.ids.coming_id}:ics:0:{scene.account('member')}:"


def _proposal_key(version: int) -> Callable[[Scene], str]:
    return lambda scene: f"proposal:{scene.sig.id}:v{version}:1"


def _expiry_key(scene: Scene) -> str:
    last = TODAY + timedelta(days=90)
    return f"external:{scene.sig.id}:{scene.ids.guest}:{last}:1"


def _any_row(scene: Scene) -> int:
    with scene.database.read() as session:
        query = select(OutboxRow.id).where(OutboxRow.sig_id == scene.sig.id)
        return session.exec(query.order_by(OutboxRow.id)).first()


def _rsvp_key(scene: Scene) -> str:
    return f"meeting:{scene.ids.coming_id}:meeting_announced:0:channel:answers:1"


def _reminder_key(scene: Scene, step: int = 0) -> str:
    """Return the key of a reminder, by default the one that asks for RSVPs."""
    with scene.database.read() as session:
        _, meeting = meetings.find_by_id(session, scene.ids.coming_id)
    return reminder_key(meeting.id, DEFAULT_LEAD_TIMES[step], meeting.starts_at)


def _without_minutes(scene: Scene) -> OutboxMessage:
    """Return the request for notes of a meeting that was never started."""
    reader = scene.callers["secretariat"].person
    with scene.database.read() as session:
        meeting = meetings.find(session, scene.sig.id, scene.ids.unattended)
    due, *_ = notes_requests(meeting, scene.sig, reader_id=reader.id, zone=reader.zone)
    return due.message(
        MessageKind.MINUTES_MISSING, scene.sig, meeting.id, reader.user_id
    )


def _without_link(scene: Scene) -> int:
    meeting_id = _meeting_id("unattended")(scene)
    with scene.database.begin() as session:
        update_rows(session, MeetingRow, {"join_url": ""}, id=meeting_id)
    return meeting_id


def _notes_key(scene: Scene) -> str:
    return f"notes:{make_notes_draft(scene).token}:{scene.callers['chair'].person.id}"


def _action_reminder(kind: MessageKind) -> MessageFactory:
    """Return a factory for a reminder of the member's action that is due today."""

    def build(scene: Scene) -> OutboxMessage:
        sig = scene.sig
        source = "reminded"
        with scene.database.begin() as session:
            person_id = scene.callers["member"].person.id
            new = ActionItem(
                number=0,
                title=scene.mark("Ask the ministry"),
                owner=directory(session, sig.id).people[person_id],
                due_on=TODAY,
            )
            existing = actions.by_source(session, sig.id, source)
            action = existing or actions.add(session, sig.id, new, source=source)
            tasks = reminders.tasks(session, sig.id, numbers=[action.number])
            reader = next(
                member
                for member in members.roster(session, sig.id)
                if member.person.id == person_id
            )
        *_, due = action_rules.plan_reminders(tasks[0], reader, sig)
        today = f"{sig.id}:{TODAY}:{person_id}"
        keys = {
            K.ACTIONS_DUE_REMINDER: f"due:{today}",
            K.ACTION_NUDGE: f"nudge:{today}:{person_id}:{action.number}",
        }
        return OutboxMessage(
            key=keys.get(kind, due.key),
            kind=kind,
            sig_id=sig.id,
            object_id=action.id,
            recipient=scene.account("member"),
            due_at=NOW,
        )

    return build


def _due_dates_key(scene: Scene) -> str:
    """Add an action that is due on a day without a meeting, and return the key."""
    day = TODAY + timedelta(days=400)
    with scene.database.begin() as session:
        if not actions.by_source(session, scene.sig.id, "moved"):
            new = ActionItem(number=0, title=scene.mark("Print flyers"), due_on=day)
            actions.add(session, scene.sig.id, new, source="moved")
    return f"meeting:{scene.ids.coming_id}:due_dates:{day}:1"


def _change_notice(kind: MessageKind, name: str, sequence: int) -> MessageFactory:
    """Return a factory for a notice about a meeting changed that many times."""

    def build(scene: Scene) -> str:
        return f"meeting:{getattr(scene.ids, name)}:{kind}:{sequence}:channel"

    return _message(kind, name, to="channel", key=build)


def _question(scene: Scene) -> OutboxMessage:
    """Return the weekly question to an author about what an idea is missing."""
    person = scene.callers["author"].person
    build = _message(
        K.PRACTICE_PERMISSION, "idea", key=f"practice:{scene.ids.idea}:permission"
    )
    with scene.database.begin() as session:
        outbox.enqueue(session, replace(build(scene), state=MessageState.SENT))
        update_rows(
            session, PracticeRevisionRow, {"problem": ""}, practice_id=scene.ids.idea
        )
    return OutboxMessage(
        key="practice:question:a week",
        kind=MessageKind.PRACTICE_QUESTION,
        sig_id=scene.sig.id,
        object_id=person.id,
        recipient=str(person.user_id),
        due_at=NOW + timedelta(days=7),
    )


def _late_objection(scene: Scene) -> OutboxMessage:
    number = scene.ids.consulted
    objection = RoundReply(stance=Stance.OBJECT, reason=scene.mark("Too dear."))
    scene.do(rounds.close_round, "chair", number=number)
    scene.do(rounds.record_reply, "member", number=number, reply=objection)
    return _message(K.LATE_OBJECTION, "consulted_id", to="chair")(scene)


def _backup_failed(scene: Scene) -> OutboxMessage:
    with scene.database.begin() as session:
        heartbeat.record_backup(session, NOW, error="The folder is read-only.")
    return _message(K.BACKUP_FAILED, _any_row, to="chair")(scene)


def _mail_failed(scene: Scene) -> OutboxMessage:
    with scene.database.begin() as session:
        heartbeat.record_mail(session, NOW, "the mail server refused the login (535)")
    return _message(K.MAIL_FAILED, _any_row, to="chair")(scene)


def _erased_files(scene: Scene) -> OutboxMessage:
    source = FileSource(kind=UploadKind.MINUTES, reference="M-1")
    report = scene.sig.id
    with scene.database.begin() as session:
        uploaded_files.add(session, scene.sig.id, "F1", source)
        state = UploadState.DELETED
        uploaded_files.update(session, scene.sig.id, "F1", state=state, report=report)
    return _message(K.ERASURE_FILES, lambda _: report, to="chair")(scene)


def _in_posted_draft(scene: Scene) -> OutboxMessage:
    number = scene.ids.number_of[scene.ids.withdrawn]
    source = FileSource(kind=UploadKind.DRAFT, reference="0.1", practices=[number])
    with scene.database.begin() as session:
        uploaded_files.add(session, scene.sig.id, "F2", source)
    return _message(K.PRACTICE_IN_DRAFTS, "withdrawn", to="chair")(scene)


def _restored(scene: Scene) -> OutboxMessage:
    with scene.database.begin() as session:
        if not epochs.lineage(session).epochs:
            epochs.add(session, epochs.first_epoch(session, NOW))
    return _message(K.RESTORED, lambda _: 0, to="channel")(scene)


def _new_chair_key(scene: Scene) -> str:
    return f"members:chairs:{scene.callers['chair'].person.id}:{scene.ids.gone}:1"


def _editor_id(scene: Scene) -> int:
    return scene.callers["editor"].person.id


def _unrepresented_cluster_id(scene: Scene) -> int:
    return ensure_cluster(scene.database, scene.sig.id, "MT")


def _left_out(scene: Scene) -> OutboxMessage:
    ref = f"P-{scene.ids.number_of[scene.ids.newer]}"
    with scene.database.begin() as session:
        work = UnitOfWork(session=session, sig=scene.sig, now=NOW)
        arrangement.set_left_out(work, [ref], is_left_out=True, batch="example")
        return outbox.MESSAGES.first(
            session, sig_id=scene.sig.id, kind=K.PAPER_SELECTION
        )


def _approvals(scene: Scene) -> OutboxMessage:
    with scene.database.begin() as session:
        work = UnitOfWork(session=session, sig=scene.sig, now=NOW)
        work.audit("sent for approval", "practice", scene.ids.waiting)
    chair = scene.callers["chair"].person.id
    key = f"approvals:{scene.sig.id}:{work.today}:{chair}"
    return _message(K.PRACTICES_TO_ACCEPT, lambda _: chair, to="chair", key=key)(scene)


K = MessageKind
_MESSAGES: dict[MessageKind, MessageFactory] = {
    K.PRACTICE_SUBMITTED: _message(K.PRACTICE_SUBMITTED, "waiting", to="channel"),
    K.PRACTICE_ACCEPTED: _message(K.PRACTICE_ACCEPTED, "accepted"),
    K.PRACTICE_TAKEN_UP: _message(K.PRACTICE_TAKEN_UP, "taken_up"),
    K.PRACTICE_CHANGES: _message(K.PRACTICE_CHANGES, "sent_back"),
    K.PRACTICE_NUDGE: _message(K.PRACTICE_NUDGE, "sent_back"),
    K.PRACTICE_EDITED: _message(K.PRACTICE_EDITED, "edited"),
    K.PRACTICE_PICTURE: _message(K.PRACTICE_PICTURE, "accepted"),
    K.PRACTICE_REJECTED: _message(K.PRACTICE_REJECTED, "rejected"),
    K.PRACTICE_WITHDRAWN: _message(K.PRACTICE_WITHDRAWN, "withdrawn"),
    K.PRACTICE_REOPENED: _message(K.PRACTICE_REOPENED, "waiting"),
    K.PRACTICE_PUBLISHED: _message(K.PRACTICE_PUBLISHED, "published"),
    K.PRACTICE_SUPERSEDED: _message(K.PRACTICE_SUPERSEDED, "replaced"),
    K.PRACTICE_QUESTION: _question,
    K.PRACTICE_PERMISSION: _message(K.PRACTICE_PERMISSION, "idea"),
    K.PRACTICE_IMPORTED: _message(K.PRACTICE_IMPORTED, "imported"),
    K.PRACTICES_TO_ACCEPT: _approvals,
    K.REVIEW_ASKED: _message(K.REVIEW_ASKED, _review_id, to="reviewer"),
    K.REVIEW_NUDGE: _message(K.REVIEW_NUDGE, _review_id, to="reviewer"),
    K.REVIEW_OVER: _message(K.REVIEW_OVER, "review_over", to="reviewer"),
    K.REVIEW_MISSING: _message(
        K.REVIEW_MISSING, "waiting", to="chair", key="practice:1:r1:review_missing:1"
    ),
    K.REVIEW_ADVICE: _message(
        K.REVIEW_ADVICE, "waiting", to="chair", key="practice:1:r1:review_advice:1"
    ),
    K.CLUSTER_PROPOSED: _message(
        K.CLUSTER_PROPOSED, "proposal", to="secretariat", key=_proposal_key(1)
    ),
    K.CLUSTER_PROPOSAL_DECIDED: _message(
        K.CLUSTER_PROPOSAL_DECIDED, "declined", to="latecomer", key=_proposal_key(1)
    ),
    K.EXTERNAL_INVITED: _message(K.EXTERNAL_INVITED, "guest", to="guest"),
    K.EXTERNAL_ENDING: _message(
        K.EXTERNAL_ENDING, "guest", to="member", key=_expiry_key
    ),
    K.CHAIR_GONE: _message(K.CHAIR_GONE, "someone", to="secretariat"),
    K.CHAIR_CHANGED: _message(
        K.CHAIR_CHANGED, _group_id, to="channel", key=_new_chair_key
    ),
    K.ROLE_CHANGED: _message(
        K.ROLE_CHANGED, _editor_id, to="editor", key="members:role:member:editor:1"
    ),
    K.CLUSTER_CLAIMED: _message(
        K.CLUSTER_CLAIMED,
        "claimant",
        to="chair",
        key=lambda scene: f"members:claim:{scene.ids.other}:1",
    ),
    K.CLAIM_DECIDED: _message(
        K.CLAIM_DECIDED,
        _editor_id,
        to="editor",
        key=lambda scene: f"members:claim:{scene.ids.home}:1",
    ),
    K.VOTE_REPLACED: _message(
        K.VOTE_REPLACED, "home", key=lambda scene: f"replaced:D-1:{_editor_id(scene)}:1"
    ),
    K.MEMBER_LEFT: _message(K.MEMBER_LEFT, "gone", to="chair", key="members:left:0:1"),
    K.CLUSTER_UNREPRESENTED: _message(
        K.CLUSTER_UNREPRESENTED, _unrepresented_cluster_id, to="chair"
    ),
    K.BOT_GREETING: lambda _: OutboxMessage(
        key=f"greeting:T1:{FREE_CHANNEL}",
        kind=K.BOT_GREETING,
        sig_id=0,
        object_id=0,
        recipient=FREE_CHANNEL,
        due_at=NOW,
    ),
    K.MEMBER_GREETING: lambda scene: replace(
        _message(K.MEMBER_GREETING, _group_id, to="chair")(scene),
        recipient="UNOTJOINED",
    ),
    K.GROUP_SET_UP: _message(K.GROUP_SET_UP, _group_id, to="channel"),
    K.CHANNEL_ARCHIVED: _message(K.CHANNEL_ARCHIVED, _group_id, to="chair"),
    K.CHANNEL_DELETED: _message(K.CHANNEL_DELETED, _group_id, to="chair"),
    K.CHANNEL_LEFT: _message(K.CHANNEL_LEFT, _group_id, to="chair"),
    K.CHANNEL_SHARED: _message(K.CHANNEL_SHARED, _group_id, to="chair"),
    K.CHAIRS_CHANNEL_LOST: _message(K.CHAIRS_CHANNEL_LOST, _group_id, to="chair"),
    K.INTRODUCTION_ASKED: _message(K.INTRODUCTION_ASKED, _introduction_id, to="member"),
    K.INTRODUCTION: _message(K.INTRODUCTION, "agreed", to="member"),
    K.INTRODUCTION_DIRECT: _message(K.INTRODUCTION_DIRECT, "agreed", to="member"),
    K.CLUSTERS_CHANGED: _message(K.CLUSTERS_CHANGED, "succession", to="channel"),
    K.CLUSTERS_RESTORED: _message(K.CLUSTERS_RESTORED, "succession", to="channel"),
    K.MEETING_STARTED: _message(
        K.MEETING_STARTED, _meeting_id("running"), to="channel"
    ),
    K.MEETING_ENDED: _message(
        K.MEETING_ENDED, _meeting_id("circulated_meeting"), to="channel"
    ),
    K.MEETING_NOTE: _message(K.MEETING_NOTE, _note_id, to="channel"),
    K.DECISION_RECORDED: _message(
        K.DECISION_RECORDED, "decision_open_id", to="channel"
    ),
    K.DECISION_DECIDED: _message(K.DECISION_DECIDED, "decision_first_id", to="channel"),
    K.ACTION_RECORDED: _message(K.ACTION_RECORDED, "action", to="channel"),
    K.ACTION_CHANGED: _message(
        K.ACTION_CHANGED, "action_open_id", key="action:1:moved:v1:UAUTHOR"
    ),
    K.ACTIONS_CARRIED: _message(
        K.ACTIONS_CARRIED, _meeting_id("circulated_meeting"), to="chair"
    ),
    K.ACTIONS_TO_MOVE: _message(
        K.ACTIONS_TO_MOVE, "coming_id", to="chair", key=_due_dates_key
    ),
    K.ACTIONS_TO_ASSIGN: _message(K.ACTIONS_TO_ASSIGN, _group_id, to="chair"),
    K.ACTION_REMINDER: _action_reminder(K.ACTION_REMINDER),
    K.ACTION_DIGEST: _message(K.ACTION_DIGEST, "someone", to="member"),
    K.MINUTES_CIRCULATED: _message(
        K.MINUTES_CIRCULATED,
        _meeting_id("circulated_meeting"),
        to="channel",
        key="minutes:1:r2:circulated",
    ),
    K.AGENDA_PROPOSED: _message(K.AGENDA_PROPOSED, "coming_id", to="chair"),
    K.MINUTES_WITHDRAWN: _message(
        K.MINUTES_WITHDRAWN,
        _meeting_id("circulated_meeting"),
        to="channel",
        key="minutes:1:r1:withdrawn",
    ),
    K.MINUTES_CORRECTED: _message(K.MINUTES_CORRECTED, "answered", to="member"),
    K.MINUTES_CORRECTION: _message(
        K.MINUTES_CORRECTION, "minutes_correction", to="chair"
    ),
    K.POLL_OPENED: _message(K.POLL_OPENED, "poll_open", to="channel"),
    K.POLL_OVER: _message(K.POLL_OVER, "poll_decided", to="channel"),
    K.POLL_REMINDER: _message(K.POLL_REMINDER, "poll_open", to="member"),
    K.POLL_RESULT: _message(K.POLL_RESULT, "poll_closed", to="chair"),
    K.POLL_ZONE: _message(K.POLL_ZONE, "poll_open"),
    K.CALL_OPENED: _message(K.CALL_OPENED, "call_open", to="channel"),
    K.CALL_ASKED: _message(K.CALL_ASKED, "call_open", to="member"),
    K.CALL_REMINDER: _message(K.CALL_REMINDER, "call_open", to="member"),
    K.CALL_OVER: _message(K.CALL_OVER, "call_over", to="channel"),
    K.CALL_RESULT: _message(K.CALL_RESULT, "call_over", to="channel"),
    K.EDITION_PUBLISHED: _message(
        K.EDITION_PUBLISHED, "edition_id", key="edition:1:published:1:1"
    ),
    K.EDITION_WITHDRAWN: _message(K.EDITION_WITHDRAWN, "edition_id", to="channel"),
    K.ROUND_OPENED: _message(K.ROUND_OPENED, "consulted_id", to="channel"),
    K.ROUND_REMINDER: _message(K.ROUND_REMINDER, "consulted_id", to="channel"),
    K.ROUND_ENDED: _message(K.ROUND_ENDED, "consulted_id", to="channel"),
    K.ROUND_DISPUTED: _message(K.ROUND_DISPUTED, "consulted_id", to="channel"),
    K.LATE_OBJECTION: _late_objection,
    K.RECOMMENDATION_RULED: _message(
        K.RECOMMENDATION_RULED, "recommendation_id", to="channel"
    ),
    K.RECOMMENDATION_PROPOSED: _message(
        K.RECOMMENDATION_PROPOSED, "recommendation_id", to="chair"
    ),
    K.COMMENTS_OPENED: _message(K.COMMENTS_OPENED, "comment_period", to="channel"),
    K.COMMENTS_REMINDER: _message(K.COMMENTS_REMINDER, "comment_period", to="channel"),
    K.COMMENT_ANSWERED: _message(K.COMMENT_ANSWERED, "comment_answered"),
    K.MEETING_ANNOUNCED: _change_notice(K.MEETING_ANNOUNCED, "coming_id", 0),
    K.MEETING_MOVED: _change_notice(K.MEETING_MOVED, "moved_id", 1),
    K.MEETING_CHANGED: _change_notice(K.MEETING_CHANGED, "changed_id", 1),
    K.MEETING_CANCELLED: _change_notice(K.MEETING_CANCELLED, "off_id", 1),
    K.MEETING_REOPENED: _change_notice(K.MEETING_REOPENED, "reopened_id", 2),
    K.MEETING_HOLIDAY: _message(K.MEETING_HOLIDAY, "on_holiday_id", to="chair"),
    K.SERIES_ANNOUNCED: _message(K.SERIES_ANNOUNCED, "series", to="channel"),
    K.SERIES_ENDED: _message(K.SERIES_ENDED, "series_ended", to="channel"),
    K.MEETING_FILE_NOTE: _message(
        K.MEETING_FILE_NOTE, "coming_id", to="member", key=_ics_key
    ),
    K.MEETING_REMINDER: _message(
        K.MEETING_REMINDER,
        "coming_id",
        to="channel",
        key=_reminder_key,
        due_at=NOW + timedelta(days=3),  # not straight after the invitation
    ),
    K.MEETING_EMAIL_REMINDER: _message(
        K.MEETING_EMAIL_REMINDER,
        "coming_id",
        to="member",
        key=lambda scene: _reminder_key(scene, step=2),
    ),
    K.MINUTES_TEMPLATE: _message(K.MINUTES_TEMPLATE, "coming_id", to="secretariat"),
    K.MINUTES_EMAIL: _message(
        K.MINUTES_EMAIL,
        _meeting_id("circulated_meeting"),
        to="member",
        key="minutes:1:r2:circulated:to1",
    ),
    K.MINUTES_MISSING: _without_minutes,
    K.MEETING_LINK_MISSING: _message(K.MEETING_LINK_MISSING, _without_link, to="chair"),
    K.NOTES_FORWARDED: _message(
        K.NOTES_FORWARDED, "someone", to="chair", key=_notes_key
    ),
    K.ACTION_OFFERED: _action_reminder(K.ACTION_OFFERED),
    K.ACTION_NUDGE: _action_reminder(K.ACTION_NUDGE),
    K.ACTIONS_DUE_REMINDER: _action_reminder(K.ACTIONS_DUE_REMINDER),
    K.ACTION_OFFER_REMINDER: _action_reminder(K.ACTION_OFFER_REMINDER),
    K.ACTIONS_ASSIGNED: _action_reminder(K.ACTIONS_ASSIGNED),
    K.PRACTICE_CORRECTED: _message(K.PRACTICE_CORRECTED, "correction"),
    K.CORRECTION_OBJECTED: _message(K.CORRECTION_OBJECTED, "correction", to="chair"),
    K.CORRECTION_DECIDED: _message(K.CORRECTION_DECIDED, "correction"),
    K.PAPER_SUGGESTIONS: _message(K.PAPER_SUGGESTIONS, "previewed_import", to="editor"),
    K.PAPER_DECIDED: _message(
        K.PAPER_DECIDED,
        "previewed_import",
        to="editor",
        key="paper_import:1:decided:file:whole",
    ),
    K.PAPER_SELECTION: _left_out,
    K.PURPOSE_SUGGESTED: _message(K.PURPOSE_SUGGESTED, "conflict", to="chair"),
    K.PRACTICE_PROPOSAL: lambda scene: _message(
        K.PRACTICE_PROPOSAL,
        "comment_answered",
        key=f"practice:{scene.ids.accepted}:proposal:1",
    )(scene),
    K.MEETING_NUDGE: _message(K.MEETING_NUDGE, "moved_id", to="member"),
    K.ABSENCE: _message(K.ABSENCE, _any_row, to="chair", key="absence:1:1790000000"),
    K.DRAFT_INTERRUPTED: _message(K.DRAFT_INTERRUPTED, _any_row, to="channel"),
    K.BACKUP_FAILED: _backup_failed,
    K.MAIL_FAILED: _mail_failed,
    K.ERASURE_FILES: _erased_files,
    K.PRACTICE_IN_DRAFTS: _in_posted_draft,
    K.RESTORED: _restored,
    K.ERASURE_REVIEW: _message(
        K.ERASURE_REVIEW,
        lambda scene: scene.callers["chair"].person.id,
        to="chair",
        key="erasure:review:1",
    ),
    K.RETENTION: _message(K.RETENTION, _any_row, to="chair"),
    K.NOT_REACHED: _message(
        K.NOT_REACHED,
        _any_row,
        to="chair",
        key=lambda scene: f"unreached:practice_accepted:{_editor_id(scene)}:1",
    ),
    K.DELIVERY_FAILED: _message(K.DELIVERY_FAILED, _any_row, to="chair"),
}
_WITHOUT_CHANNEL = {K.CHANNEL_ARCHIVED, K.CHANNEL_DELETED, K.CHANNEL_LEFT}


def covered() -> set[MessageKind]:
    """Return the message kinds that have an example here."""
    return set(_MESSAGES)


def posts(scene: Scene) -> Iterator[tuple[OutboxMessage, Post]]:
    """Yield each kind of message with its post, as rendered by the worker."""
    mark_all_sent(scene)
    for kind, build in _MESSAGES.items():
        with scene.database.begin() as session:
            state = SigState.ARCHIVED if kind in _WITHOUT_CHANNEL else SigState.ACTIVE
            sig = sigs.get(session, scene.sig.id)
            sigs.save(session, replace(sig, state=state, is_shared=True))
            status = PersonState.LEFT if kind is K.CHAIR_GONE else PersonState.ACTIVE
            for person in members.roster(session, scene.sig.id):
                if person.membership.role is Role.CHAIR:
                    members.save_person(session, replace(person.person, state=status))
        message = build(scene)
        post = RENDERERS[kind](scene.database, message)
        assert post is not None, f"{kind}: the reason of the message is gone"
        check_declared(kind, post.content()["blocks"])
        yield message, post


def mark_all_sent(scene: Scene) -> None:
    """Mark all pending messages as sent in the database."""
    with scene.database.begin() as session:
        for row in session.exec(select(OutboxRow)):
            row.state = MessageState.SENT
