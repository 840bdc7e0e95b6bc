"""Access rules for running meetings, decisions and minutes."""

from datetime import timedelta

from bot.domain.common.permissions import Permission
from bot.domain.meetings.decisions import DecisionKind, DecisionProposal, VoteChoice
from bot.domain.minutes import MinutesCoverage
from bot.domain.minutes.drafts import NotesDraft
from storage.group import clusters
from templates.minutes.document import compose

from who_may.asking import Case, Table, Theirs, asks
from who_may.meeting_doings import a_draft
from who_may.scene import TODAY

RUN, NOTE = Permission.RUN_MEETING, Permission.TAKE_NOTES
READ, WRITE = Permission.READ_MINUTES, Permission.WRITE_MINUTES
APPROVE, RULE = Permission.APPROVE_MINUTES, Permission.RULE
READ_DECISIONS, RECORD = Permission.READ_DECISIONS, Permission.RECORD_DECISION
VOTE = Permission.VOTE


def named(key, **extra):
    """Return arguments that identify a record by its number in the group."""
    return lambda scene, _: {"number": getattr(scene.ids, key)} | extra


def typed(key, **extra):
    """Return arguments that identify a meeting as a user would type it."""
    return lambda scene, _: {"text": f"M-{getattr(scene.ids, key)}"} | extra


def a_note(scene, caller):
    note_ids = scene.ids.minutes_note_of
    return {
        "note_id": note_ids.get(caller.person.user_id, note_ids[scene.account("chair")])
    }


def a_proposal(kind):
    def arguments(scene, _):
        proposal = DecisionProposal(
            text="We go on.", kind=kind, ends_on=TODAY + timedelta(days=3)
        )
        return {"nonce": "new", "proposal": proposal}

    return arguments


def votes(scene, _):
    with scene.database.read() as session:
        keys = [cluster.key for cluster in clusters.active(session, scene.sig.id)]
    return {"number": scene.ids.decision_open, "typed": {VoteChoice.FOR: keys}}


def texts(revision):
    return {"revision": revision, "body": "# Minutes", "takes_in": MinutesCoverage()}


STEP = "part of the steps of a meeting, which ask before"

HOLDING: Table = {
    "minutes.live.get_record": (asks(READ, arguments=typed("circulated_meeting")),),
    "minutes.live.start": (asks(RUN, arguments=typed("to_start")),),
    "minutes.live.end": (asks(RUN, arguments=typed("running")),),
    "minutes.live.note_form": (asks(NOTE),),
    "minutes.live.note": (
        asks(NOTE, arguments=lambda _scene, _caller: {"text": "Said", "source": "new"}),
    ),
    "minutes.live.note_to_change": (asks(NOTE, arguments=a_note),),
    "minutes.live.change_note": (
        asks(
            NOTE,
            arguments=lambda scene, w: a_note(scene, w) | {"version": 1, "text": "No"},
        ),
    ),
}
DECIDING: Table = {
    "decisions.form": (asks(RECORD),),
    "decisions.record": (
        asks(RECORD, arguments=a_proposal(DecisionKind.CONSENSUS)),
        asks(RULE, arguments=a_proposal(DecisionKind.RULING)),
    ),
    "decisions.to_reword": (asks(RECORD, arguments=named("decision_first")),),
    "decisions.reword": (
        asks(
            RECORD,
            arguments=named("decision_first", version=1, typed={"text": "Better said"}),
        ),
    ),
    "decisions.vote": (
        asks(VOTE, arguments=named("decision_open", choice=VoteChoice.FOR)),
    ),
    "decisions.votes_form": (asks(RECORD, arguments=named("decision_open")),),
    "decisions.enter_votes": (asks(RECORD, arguments=votes),),
    # No one has voted yet, so only an already closed decision can be closed.
    "decisions.close": (asks(RULE, arguments=named("decision_first")),),
    "decisions.withdraw": (asks(RULE, arguments=named("decision_open")),),
    "decisions.supersede": (
        asks(
            RULE,
            arguments=lambda scene, _: {
                "old": scene.ids.decision_first,
                "new": scene.ids.decision_second,
            },
        ),
    ),
    "decisions.listed": (asks(READ_DECISIONS),),
    "decisions.get_decision": (asks(READ_DECISIONS, arguments=named("decision_open")),),
}
WRITING_MINUTES: Table = {
    "minutes.to_edit": (asks(WRITE, arguments=named("circulated_meeting")),),
    "minutes.edit": (asks(WRITE, arguments=named("circulated_meeting", **texts(2))),),
    "minutes.restore": (
        asks(WRITE, arguments=named("circulated_meeting", revision=1)),
    ),
    "minutes.circulate": (
        asks(WRITE, arguments=named("circulated_meeting", **texts(2))),
    ),
    "minutes.confirm": (asks(READ, arguments=named("circulated_meeting")),),
    "minutes.to_correct": (asks(READ, arguments=named("circulated_meeting")),),
    "minutes.suggest_correction": (
        asks(READ, arguments=named("circulated_meeting", nonce="new", text="No")),
    ),
    "minutes.resolve_correction": (
        asks(WRITE, arguments=lambda scene, _: {"answer_id": scene.ids.correction}),
    ),
    "minutes.approve": (
        asks(APPROVE, arguments=named("approved_meeting", revision=1)),
    ),
}


def drafted(**extra):
    """Return arguments that identify the caller's draft notes."""
    return lambda scene, _: {"token": a_draft(scene).token} | extra


def other_meeting(scene, _):
    return {"token": a_draft(scene).token, "typed": {"day": "2020-01-01"}}


NOTES: Table = {
    "minutes.waive": (asks(WRITE, arguments=named("circulated_meeting")),),
    "minutes.notes.drafts.read": (
        asks(READ, arguments=lambda _scene, _caller: {"text": "Notes", "names": {}}),
    ),
    "minutes.notes.drafts.keep": (
        asks(
            READ,
            arguments=lambda _scene, _caller: {
                "draft": NotesDraft(token="new", held_on=TODAY)
            },
        ),
    ),
    "minutes.notes.drafts.tick": (asks(WRITE, arguments=drafted(ticks={0: False})),),
    "minutes.notes.drafts.choose_owner": (
        asks(WRITE, arguments=drafted(index=0, key="x")),
    ),
    "minutes.notes.drafts.correct": (
        asks(WRITE, arguments=drafted(index=0, typed={"text": "Other"})),
    ),
    "minutes.notes.drafts.change_meeting": (asks(WRITE, arguments=other_meeting),),
    "minutes.notes.drafts.discard": (
        asks(
            READ, arguments=drafted(), shared="it deletes only the caller's own draft"
        ),
    ),
    "minutes.notes.drafts.forward": (asks(READ, arguments=drafted()),),
    "minutes.notes.drafts.owner_choices": (
        asks(WRITE, arguments=lambda _scene, _caller: {"names": {}}),
    ),
    "minutes.notes.offline.preview": (
        asks(
            WRITE,
            arguments=lambda _scene, _caller: {
                "text": "Decision: yes",
                "names": {},
                "name": "minutes.notes.md",
                "held": None,
            },
        ),
    ),
    "minutes.notes.commands.save": (asks(WRITE, arguments=drafted(compose=compose)),),
    "minutes.notes.threads.of_meeting": (
        asks(READ, arguments=named("circulated_meeting")),
    ),
    "minutes.notes.threads.save_replies": (
        asks(WRITE, arguments=named("circulated_meeting", replies=())),
    ),
    "group.owners.accounts": (Case(Theirs(reason="who is in their group")),),
}
MINUTES: Table = HOLDING | DECIDING | WRITING_MINUTES | NOTES
