"""Seeds meetings, series, agendas, minutes, decisions, action items and polls."""

from dataclasses import replace
from datetime import timedelta

from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.actions.drafts import ActionDraft
from bot.domain.common.personal_data.privacy import DoubtfulPlace, ErasureReview
from bot.domain.decisions import DecisionProposal
from bot.domain.meetings import (
    AgendaItem,
    AgendaState,
    Meeting,
    MeetingStatus,
    MinutesStatus,
    Rsvp,
)
from bot.domain.meetings.decisions import DecisionKind, VoteChoice
from bot.domain.minutes import MinutesCoverage
from bot.domain.minutes.drafts import NotesDraft, NotesItem, NotesItemKind
from bot.domain.scheduling.planning import meeting_form_values
from bot.services import actions, decisions
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.meetings import guests
from bot.services.minutes import commands as minutes
from bot.services.minutes import live
from bot.services.polls import commands as polls
from bot.services.scheduling import commands as scheduling_commands
from bot.services.scheduling import creation, series
from bot.services.scheduling import notifications as meeting_notifications
from storage import scheduling as agendas
from storage.actions import records as action_rows
from storage.common.statements import update_rows
from storage.group import members
from storage.group.directory import directory
from storage.meetings import decisions as decision_rows
from storage.meetings import records as meetings
from storage.meetings import rsvps
from storage.meetings.rsvps import StoredRsvp
from storage.minutes import drafts
from storage.overview.privacy import places
from storage.tables import MinutesRow

from support.factories import NOW
from who_may.scene import TODAY

NOTE_TAKERS = (
    *("chair", "vice_chair", "secretariat", "editor", "reviewer", "member"),
    "alternate",
)

EMAIL = "guest@example.eu"

ACTION_STATES = {
    "action_open": {},
    "action_done": {"status": ActionStatus.DONE, "done_on": NOW.date()},
    "action_blocked": {"status": ActionStatus.BLOCKED, "reason": "No figures"},
}

REASON_VALUES = {"reason": "Too few can come."}

POLL_VALUES = {
    "minutes": "60",
    "mode": "hybrid",
    "join_url": "https://example.org/room",
    "zone": "Europe/Brussels",
    "deadline_day": "2026-11-30",
    "deadline_time": "17:00",
    "day_1": "2026-12-07",
    "time_1": "10:00",
    "day_2": "2026-12-08",
    "time_2": "14:00",
}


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
    item = NotesItem(kind=NotesItemKind.ACTION, text=scene.mark("Drafted action"))
    return NotesDraft(
        token=f"draft{scene.sig.id}",
        text=scene.mark("Drafted notes"),
        meeting=scene.ids.circulated_meeting,
        held_on=NOW.date(),
        items=(item,),
    )


def _add_notes_drafts(scene):
    """Give everyone a preview of notes, and a list to check after an erasure."""
    place = DoubtfulPlace(label=scene.mark("Doubtful place"))
    review = ErasureReview(sig_id=scene.sig.id, token="review", places={0: place})
    with scene.database.begin() as session:
        for member in members.roster(session, scene.sig.id):
            drafts.save(
                session, scene.sig.id, member.person.id, make_notes_draft(scene)
            )
            saved = f"saved-{scene.ids.circulated_meeting}-2"
            kept = replace(make_notes_draft(scene), token=saved)
            drafts.save(session, scene.sig.id, member.person.id, kept)
            places.save_review(session, member.person.id, review)


def _add_meeting(scene, name, *, days):
    starts = NOW + timedelta(days=days)
    meeting = Meeting(
        number=0,
        title=scene.mark(f"Meeting {name}"),
        starts_local=starts.replace(tzinfo=None),
        zone="UTC",
        starts_at=starts,
        duration_minutes=90,
        mode="online",
        status=MeetingStatus.SCHEDULED,
        minutes_status=MinutesStatus.NONE,
        place=scene.mark("Room"),
        guests=(scene.mark("A guest"),),
    )
    with scene.database.begin() as session:
        stored = meetings.add(session, scene.sig.id, meeting)
        item = AgendaItem(
            position=1, kind="discussion", title=scene.mark("Figures"), minutes=20
        )
        meetings.save(session, scene.sig.id, [replace(stored, agenda=(item,))])
    return stored.number


def _update_meeting(scene, number, **changes):
    with scene.database.begin() as session:
        meeting = meetings.find(session, scene.sig.id, number)
        meetings.change(session, scene.sig.id, replace(meeting, **changes))


def _circulate(scene):
    ids = scene.ids
    number = scene.ids.circulated_meeting
    _update_meeting(
        scene, number, status=MeetingStatus.HELD, began_at=NOW - timedelta(days=20)
    )
    body = scene.mark("# Minutes\n\nSomething was said.")
    for revision, text in enumerate((body, f"{body} Again.")):
        scene.do(
            minutes.edit,
            "chair",
            number=number,
            revision=revision,
            body=text,
            takes_in=MinutesCoverage(),
            reason=f"From {scene.mark('notes')}",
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
        text=scene.mark("It was different"),
    )
    ids.minutes_correction = correction.feedback.id
    ids.answered = scene.do(
        minutes.suggest_correction,
        "member",
        number=number,
        nonce="answered",
        text="A typo",
    ).feedback.id
    scene.do(minutes.resolve_correction, "chair", answer_id=ids.answered)
    _mark_first_version_as_imported(scene, number)


def _mark_first_version_as_imported(scene, number):
    values = {"notes_import": {"composed": scene.mark("From the notes")}}
    with scene.database.begin() as session:
        meeting = meetings.find(session, scene.sig.id, number)
        update_rows(session, MinutesRow, values, meeting_id=meeting.id, revision=1)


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
        body=scene.mark("# Minutes"),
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
            text=scene.mark(f"Note of {role}"),
            source=f"{scene.marker}:{role}",
        )
        ids.minutes_note_of[scene.account(role)] = saved.note.id
    draft = ActionDraft(title=scene.mark("Send the list"))
    recorded = scene.do(actions.record, "member", draft=draft, source="once")
    ids.action = recorded.view.action_id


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
            nonce=f"{scene.marker}:{name}",
            proposal=DecisionProposal(
                text=scene.mark(f"Decision {name}"),
                kind=kind,
                ends_on=NOW.date() + timedelta(days=7),
                dissent=scene.mark("Others said"),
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


def guest_values(scene, email=EMAIL):
    return {
        "email": email,
        "name": scene.mark("Guest by e-mail"),
        "organisation": scene.mark("Hospital by e-mail"),
        "sponsor": str(scene.ids.home),
        "purpose": scene.mark("Advice"),
        "expires_on": (TODAY + timedelta(days=30)).isoformat(),
        "meetings": f"M-{scene.ids.upcoming}",
    }


def seed_email_guest(scene):
    """Invite the guest to the upcoming meeting."""
    guest = scene.do(guests.invite, "chair", values=guest_values(scene))
    scene.ids.mail_guest = guest.person_id


def seed_agenda(scene):
    """Schedule a meeting and have each member propose an item."""
    starts = NOW + timedelta(days=10)
    upcoming = Meeting(
        number=0,
        title=scene.mark("Meeting to come"),
        starts_local=starts.replace(tzinfo=None),
        zone="UTC",
        starts_at=starts,
        duration_minutes=90,
        mode="online",
        status=MeetingStatus.SCHEDULED,
        minutes_status=MinutesStatus.NONE,
    )
    ids = scene.ids
    with scene.database.begin() as session:
        meeting = meetings.add(session, scene.sig.id, upcoming)
        ids.upcoming = meeting.number
        ids.coming_id = meeting.id
        meeting_notifications.announce(
            UnitOfWork(session=session, sig=scene.sig, now=NOW), meeting
        )
        _add_rsvps(scene, session, meeting)
        ids.agenda_item = _add_agenda_item(
            scene, session, meeting, "Accepted", AgendaState.ACCEPTED
        )
        ids.agenda_item_of = {
            caller.person.user_id: _add_agenda_item(
                scene,
                session,
                meeting,
                "Proposed",
                AgendaState.PROPOSED,
                proposed_by=caller.person.id,
            )
            for caller in scene.callers.values()
        }


def _add_rsvps(scene, session, meeting):
    """Record a substitute for the member, and a guest as attending."""
    member = scene.callers["member"]
    reply = StoredRsvp(
        person_id=member.person.id,
        cluster_id=member.actor.cluster_id,
        answer=Rsvp.REPRESENTED,
        represented_by=scene.mark("Our manager"),
    )
    rsvps.answer(session, meeting.id, reply)
    updated = replace(meeting, guests=(scene.mark("Ministry"),))
    meetings.change(session, scene.sig.id, updated)


def _add_agenda_item(scene, session, meeting, title, state, **extra) -> int:
    item = AgendaItem(
        position=1,
        kind="discussion",
        title=scene.mark(title),
        minutes=10,
        state=state,
        **extra,
    )
    return agendas.add(session, scene.sig.id, meeting, item=item).id


def seed_actions(scene):
    """Store an action item in each state; changing these needs `MANAGE_ACTIONS`."""
    for name, values in ACTION_STATES.items():
        action = ActionItem(number=0, title=scene.mark(f"Action {name}"), **values)
        with scene.database.begin() as session:
            stored = action_rows.add(session, scene.sig.id, action)
        setattr(scene.ids, name, stored.number)
        setattr(scene.ids, f"{name}_id", stored.id)
    _assign_actions(scene)
    with scene.database.begin() as session:
        for number in (scene.ids.circulated_meeting, scene.ids.running):
            meeting = meetings.find(session, scene.sig.id, number)
            left_open = [scene.ids.action_open_id]
            action_rows.carry(session, meeting.id, left_open=left_open, read_out=())


def _assign_actions(scene):
    """Assign one action item to each member."""
    scene.ids.action_of = {}
    with scene.database.begin() as session:
        owners = directory(session, scene.sig.id)
        for caller in scene.callers.values():
            owner = owners.people.get(caller.person.id)
            action = ActionItem(number=0, title=scene.mark("Their own"), owner=owner)
            stored = action_rows.add(session, scene.sig.id, action)
            scene.ids.action_of[caller.person.user_id] = stored.number


def meeting_values(scene, name, *, days, repeats="once", **changes):
    """Return the form values for a meeting that many days from now."""
    values = {
        "title": scene.mark(f"Meeting {name}"),
        "day": f"{NOW.date() + timedelta(days=days)}",
        "time": "14:00",
        "zone": "Europe/Brussels",
        "duration": "90",
        "mode": "hybrid",
        "place": scene.mark("Room"),
        "repeats": repeats,
        "on_holiday": "skip",
        "ahead": "2",
    }
    return values | changes


def seed_series(scene):
    """Schedule far in the future, so that the next meeting does not change."""
    ids = scene.ids
    ids.planned, ids.planned_id, _ = _schedule(scene, "planned", days=300)
    ids.moved, ids.moved_id, _ = _schedule(scene, "moved", days=301)
    _reschedule(scene, ids.moved, time="15:00")
    ids.changed, ids.changed_id, _ = _schedule(scene, "changed", days=302)
    _reschedule(scene, ids.changed, title=scene.mark("Another title"))
    ids.off, ids.off_id, _ = _schedule(scene, "off", days=303)
    _cancel(scene, ids.off)
    ids.reopened, ids.reopened_id, _ = _schedule(scene, "reopened", days=304)
    _cancel(scene, ids.reopened)
    scene.do(scheduling_commands.reopen, "chair", text=f"M-{ids.reopened}")
    ids.of_series, _, ids.series = _schedule(
        scene, "of a series", days=305, repeats="weekday"
    )
    last, _, ids.series_ended = _schedule(
        scene, "of an ended series", days=310, repeats="weeks"
    )
    scene.do(
        series.end,
        "chair",
        number=last,
        version=1,
        values={"reason": scene.mark("It is over")},
    )
    christmas = {"day": "2027-12-25", "holiday_countries": ["BE"], "on_holiday": "ask"}
    ids.on_holiday, ids.on_holiday_id, _ = _schedule(
        scene, "on a holiday", days=0, repeats="day", **christmas
    )


def _schedule(scene, name, *, days, repeats="once", **changes):
    scheduled = scene.do(
        creation.schedule,
        "chair",
        nonce=scene.mark(name),
        values=meeting_values(scene, name, days=days, repeats=repeats, **changes),
    )
    first = scheduled.meetings[0]
    return first.number, first.id, scheduled.series.id if scheduled.series else None


def _reschedule(scene, number, **changes):
    meeting = scene.do(
        scheduling_commands.editable, "chair", text=f"M-{number}"
    ).meeting
    scene.do(
        scheduling_commands.reschedule,
        "chair",
        number=number,
        version=meeting.version,
        values=meeting_form_values(meeting) | {"reason": scene.mark("Why")} | changes,
    )


def _cancel(scene, number):
    scene.do(
        scheduling_commands.cancel,
        "chair",
        number=number,
        version=1,
        values={"reason": scene.mark("Why")},
    )


def seed_polls(scene) -> None:
    """Create three polls: one decided, one closed and one open."""
    ids = scene.ids
    by_state = {}
    for name in ("decided", "closed", "open"):
        by_state[name] = _open_poll(scene, name)
        setattr(ids, f"poll_{name}", by_state[name].id)
        setattr(ids, f"slot_{name}", by_state[name].slots[0].id)
        scene.do(
            polls.answer,
            "author",
            poll_id=by_state[name].id,
            zone=by_state[name].zone,
            answers={by_state[name].slots[0].id: "yes"},
        )
    for name in ("decided", "closed"):
        scene.do(polls.close, "chair", poll_id=by_state[name].id)
    scene.do(polls.decide, "chair", poll_id=ids.poll_decided, slot_id=ids.slot_decided)


def _open_poll(scene, name):
    values = {"title": scene.mark(f"Poll {name}"), "place": scene.mark("Room 1")}
    return scene.do(
        polls.open_poll,
        "chair",
        nonce=f"{scene.prefix}{name}",
        values=POLL_VALUES | values,
    )
