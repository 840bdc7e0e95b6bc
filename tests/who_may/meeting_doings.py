"""Seeds meetings, series, agendas, minutes, decisions, action items and polls."""

from dataclasses import replace
from datetime import timedelta

from bot.domain.actions.drafts import ActionDraft
from bot.domain.meetings import AgendaItem, Meeting, MeetingStatus, MinutesStatus
from bot.domain.meetings.decisions import DecisionKind, DecisionProposal, VoteChoice
from bot.domain.minutes import MinutesCoverage
from bot.domain.minutes.drafts import NotesDraft, NotesItem, NotesItemKind
from bot.services import actions, decisions, minutes
from bot.services.minutes import live
from storage import meetings
from storage.group import members
from storage.meetings import decisions as decision_rows
from storage.minutes import drafts

from support.factories import NOW

NOTE_TAKERS = (
    *("chair", "vice_chair", "secretariat", "editor", "reviewer", "member"),
    "alternate",
)


def seed_minutes(scene):
    """Create running and past meetings; the scene's clock stays frozen."""
    ids = scene.ids
    ids.circulated_meeting = _add_meeting(scene, "circulated", days=-20)
    ids.running = _add_meeting(scene, "running", days=-1)
    ids.to_start = _add_meeting(scene, "to start", days=0)
    ids.approved_meeting = _add_meeting(scene, "to approve", days=-30)
    _circulate(scene)
    _circulate_unopposed(scene)
    _start_meeting(scene)
    _add_decisions(scene)
    ids.unattended = _add_meeting(scene, "unattended", days=-90)
    _add_notes_drafts(scene)


def make_notes_draft(scene):
    """Return notes with one action, as held in a preview."""
    item = NotesItem(kind=NotesItemKind.ACTION, text=scene.say("Drafted action"))
    return NotesDraft(
        token=f"draft{scene.sig.id}",
        text=scene.say("Drafted notes"),
        meeting=scene.ids.circulated_meeting,
        held_on=NOW.date(),
        items=(item,),
    )


def _add_notes_drafts(scene):
    with scene.database.begin() as session:
        for member in members.roster(session, scene.sig.id):
            drafts.save(
                session, scene.sig.id, member.person.id, make_notes_draft(scene)
            )


def _add_meeting(scene, name, *, days):
    starts = NOW + timedelta(days=days)
    meeting = Meeting(
        number=0,
        title=scene.say(f"Meeting {name}"),
        starts_local=starts.replace(tzinfo=None),
        zone="UTC",
        starts_at=starts,
        duration_minutes=90,
        mode="online",
        status=MeetingStatus.SCHEDULED,
        minutes_status=MinutesStatus.NONE,
        place=scene.say("Room"),
        guests=(scene.say("A guest"),),
    )
    with scene.database.begin() as session:
        stored = meetings.add(session, scene.sig.id, meeting)
        item = AgendaItem(
            position=1, kind="discussion", title=scene.say("Figures"), minutes=20
        )
        meetings.save(session, scene.sig.id, [replace(stored, agenda=(item,))])
    return stored.number


def _update_meeting(scene, number, **changes):
    with scene.database.begin() as session:
        meeting = meetings.find(session, scene.sig.id, number)
        meetings.change(session, scene.sig.id, replace(meeting, **changes))


def _circulate(scene):
    ids, number = scene.ids, scene.ids.circulated_meeting
    _update_meeting(
        scene, number, status=MeetingStatus.HELD, began_at=NOW - timedelta(days=20)
    )
    body = scene.say("# Minutes\n\nSomething was said.")
    for revision, text in enumerate((body, f"{body} Again.")):
        scene.do(
            minutes.edit,
            "chair",
            number=number,
            revision=revision,
            body=text,
            takes_in=MinutesCoverage(),
            reason=scene.say("Because"),
        )
    scene.do(
        minutes.circulate,
        "chair",
        number=number,
        revision=2,
        body=f"{body} Again.",
        takes_in=MinutesCoverage(),
    )
    correction = scene.do(
        minutes.suggest_correction,
        "member",
        number=number,
        nonce="correction",
        text=scene.say("It was different"),
    )
    ids.correction = correction.answer.id


def _circulate_unopposed(scene):
    """Circulate minutes that receive no objections."""
    number = scene.ids.approved_meeting
    _update_meeting(
        scene, number, status=MeetingStatus.HELD, began_at=NOW - timedelta(days=30)
    )
    scene.do(
        minutes.circulate,
        "chair",
        number=number,
        revision=0,
        body=scene.say("# Minutes"),
        takes_in=MinutesCoverage(),
    )


def _start_meeting(scene):
    ids = scene.ids
    began_at = NOW - timedelta(days=1)
    _update_meeting(
        scene, ids.running, status=MeetingStatus.IN_PROGRESS, began_at=began_at
    )
    ids.minutes_note_of = {}
    for role in NOTE_TAKERS:
        saved = scene.do(
            live.add_note,
            role,
            text=scene.say(f"Note of {role}"),
            source=f"{scene.word}:{role}",
        )
        ids.minutes_note_of[scene.account(role)] = saved.note.id
    draft = ActionDraft(title=scene.say("Send the list"))
    recorded = scene.do(actions.record, "member", draft=draft, source="once")
    ids.action = recorded.shown.action_id


def _add_decisions(scene):
    ids = scene.ids
    for name, kind in (
        ("open", DecisionKind.VOTE),
        ("first", DecisionKind.CONSENSUS),
        ("second", DecisionKind.CONSENSUS),
        ("written", DecisionKind.WRITTEN),
    ):
        stored = scene.do(
            decisions.record,
            "chair",
            nonce=f"{scene.word}:{name}",
            proposal=DecisionProposal(
                text=scene.say(f"Decision {name}"),
                kind=kind,
                ends_on=NOW.date() + timedelta(days=7),
                dissent=scene.say("Others said"),
            ),
        )
        setattr(ids, f"decision_{name}", stored.decision.number)
        setattr(ids, f"decision_{name}_id", stored.decision.id)
    with scene.database.begin() as session:
        decision_rows.cast(
            session,
            ids.decision_written_id,
            cluster_id=ids.other,
            choice=VoteChoice.FOR,
            person_id=scene.callers["author"].person.id,
        )
