"""Access rules for running meetings, decisions and minutes."""

from datetime import timedelta

from bot.domain.common.permissions import Permission
from bot.domain.decisions import DecisionProposal
from bot.domain.meetings.decisions import DecisionKind, VoteChoice
from bot.domain.minutes import MinutesCoverage
from bot.domain.minutes.answers import Answer
from bot.domain.minutes.drafts import Correction, NotesDraft
from storage.group import clusters
from templates.common.text import markdown_inline
from templates.minutes.document import compose

from who_may.rules import Table, by_id, by_number, by_ref, given, requires
from who_may.scene import TODAY
from who_may.seed_meetings import make_notes_draft

RUN = Permission.RUN_MEETING
NOTE = Permission.TAKE_NOTES
READ = Permission.READ_MINUTES
WRITE = Permission.WRITE_MINUTES
APPROVE = Permission.APPROVE_MINUTES
RULE = Permission.RULE
READ_DECISIONS = Permission.READ_DECISIONS
RECORD = Permission.RECORD_DECISION
VOTE = Permission.VOTE


def note_args(scene, caller):
    note_ids = scene.ids.minutes_note_of
    return {
        "note_id": note_ids.get(caller.person.user_id, note_ids[scene.account("chair")])
    }


def proposal_args(kind):
    def arguments(scene, _):
        proposal = DecisionProposal(
            text="We go on.", kind=kind, ends_on=TODAY + timedelta(days=3)
        )
        return {"nonce": "new", "proposal": proposal}

    return arguments


def votes(scene, _):
    with scene.database.read() as session:
        keys = [cluster.key for cluster in clusters.active(session, scene.sig.id)]
    return {"number": scene.ids.decision_open, "choices": {VoteChoice.FOR: keys}}


def body_args(revision):
    return {"revision": revision, "body": "# Minutes", "takes_in": MinutesCoverage()}


def draft_args(**extra):
    """Return arguments that identify the caller's draft notes."""
    return lambda scene, _: {"token": make_notes_draft(scene).token} | extra


def other_meeting(scene, _):
    return {"token": make_notes_draft(scene).token, "values": {"day": "2020-01-01"}}


RULES: Table = {
    "minutes.live.get_record": (
        requires(READ, arguments=by_ref("circulated_meeting")),
    ),
    "minutes.live.start": (requires(RUN, arguments=by_ref("to_start")),),
    "minutes.live.end": (requires(RUN, arguments=by_ref("running")),),
    "minutes.live.meeting_for_note": (requires(NOTE),),
    "minutes.live.add_note": (
        requires(NOTE, arguments=given(text="Said", source="new")),
    ),
    "minutes.live.get_note_for_edit": (requires(NOTE, arguments=note_args),),
    "minutes.live.edit_note": (
        requires(
            NOTE,
            arguments=lambda scene, caller: (
                note_args(scene, caller) | {"version": 1, "text": "No"}
            ),
        ),
    ),
    "decisions.form_options": (requires(RECORD),),
    "decisions.record": (
        requires(RECORD, arguments=proposal_args(DecisionKind.CONSENSUS)),
        requires(RULE, arguments=proposal_args(DecisionKind.RULING)),
    ),
    "decisions.get_rewordable": (
        requires(RECORD, arguments=by_number("decision_first")),
    ),
    "minutes.rewordings.reword": (
        requires(
            RECORD,
            arguments=by_number(
                "decision_first",
                version=1,
                values={"text": "Better said"},
                escape=markdown_inline,
            ),
        ),
    ),
    "decisions.vote": (
        requires(VOTE, arguments=by_number("decision_open", choice=VoteChoice.FOR)),
    ),
    "decisions.votes_form": (requires(RECORD, arguments=by_number("decision_open")),),
    "decisions.enter_votes": (requires(RECORD, arguments=votes),),
    # No one has voted yet, so only an already closed decision can be closed.
    "decisions.close": (requires(RULE, arguments=by_number("decision_first")),),
    "decisions.withdraw": (requires(RULE, arguments=by_number("decision_open")),),
    "decisions.supersede": (
        requires(
            RULE,
            arguments=lambda scene, _: {
                "old": scene.ids.decision_first,
                "new": scene.ids.decision_second,
            },
        ),
    ),
    "decisions.list_decisions": (requires(READ_DECISIONS),),
    "decisions.get_decision": (
        requires(READ_DECISIONS, arguments=by_number("decision_open")),
    ),
    "minutes.commands.get_for_edit": (
        requires(WRITE, arguments=by_number("circulated_meeting")),
    ),
    "minutes.commands.edit": (
        requires(WRITE, arguments=by_number("circulated_meeting", **body_args(2))),
    ),
    "minutes.restorations.restore": (
        requires(WRITE, arguments=by_number("circulated_meeting", revision=1)),
    ),
    "minutes.commands.circulate": (
        requires(WRITE, arguments=by_number("circulated_meeting", **body_args(2))),
    ),
    "minutes.commands.confirm": (
        requires(READ, arguments=by_number("circulated_meeting")),
    ),
    "minutes.commands.get_for_correction": (
        requires(READ, arguments=by_number("circulated_meeting")),
    ),
    "minutes.commands.suggest_correction": (
        requires(
            READ, arguments=by_number("circulated_meeting", nonce="new", text="No")
        ),
    ),
    "minutes.commands.resolve_correction": (
        requires(WRITE, arguments=by_id("answer_id", "minutes_correction")),
    ),
    "minutes.commands.approve": (
        requires(APPROVE, arguments=by_number("approved_meeting", revision=1)),
    ),
    "minutes.withdrawals.undo": (
        requires(WRITE, arguments=by_number("circulated_meeting", revision=2)),
    ),
    "minutes.withdrawals.withdraw": (
        requires(WRITE, arguments=by_number("circulated_meeting")),
    ),
    "minutes.documents.get_template": (requires(WRITE, arguments=given(text="")),),
    "minutes.documents.get_design": (requires(Permission.READ_MINUTES),),
    "minutes.notes.drafts.sentences": (requires(WRITE, arguments=draft_args()),),
    "minutes.moves.destinations": (
        requires(WRITE, arguments=by_number("circulated_meeting")),
    ),
    "minutes.moves.move": (
        requires(
            WRITE,
            arguments=by_number(
                "circulated_meeting",
                revision=2,
                values={"day": str(TODAY - timedelta(days=9))},
                names={},
                compose=compose,
            ),
        ),
    ),
    "minutes.notes.revisions.changes": (
        requires(
            WRITE, arguments=by_number("circulated_meeting", names={}, compose=compose)
        ),
    ),
    "minutes.notes.revisions.listed": (
        requires(WRITE, arguments=by_number("circulated_meeting")),
    ),
    "minutes.notes.drafts.choose_link": (
        requires(WRITE, arguments=draft_args(index=0, number=None)),
    ),
    "minutes.notes.drafts.refresh": (
        requires(WRITE, arguments=draft_args(ticks={}, names={}, compose=compose)),
    ),
    "minutes.notes.answers.answer": (
        requires(
            WRITE, arguments=draft_args(index=0, question="due", choice=Answer.YES)
        ),
    ),
    "minutes.notes.answers.accept_overlooked": (
        requires(WRITE, arguments=draft_args()),
    ),
    "minutes.notes.answers.resume": (
        requires(
            WRITE,
            arguments=by_number(
                "circulated_meeting", revision=2, names={}, compose=compose
            ),
        ),
    ),
    "minutes.notes.typed_text.keep": (
        requires(
            WRITE,
            arguments=by_number(
                "circulated_meeting", correction=Correction(revision=2, body="New")
            ),
        ),
    ),
    "minutes.notes.typed_text.without_erased": (
        requires(WRITE, arguments=given(text="New", file_name="a.md", names={})),
    ),
    "minutes.notes.typed_text.get_unsaved": (
        requires(WRITE, arguments=by_number("circulated_meeting")),
    ),
    "minutes.notes.typed_text.propose": (
        requires(
            WRITE, arguments=by_number("circulated_meeting", names={}, text_of=str)
        ),
    ),
    "minutes.notes.drafts.recheck": (requires(WRITE, arguments=draft_args(ticks={})),),
    "minutes.notes.drafts.link_choices": (
        requires(
            WRITE,
            arguments=given(draft=NotesDraft(token="new", held_on=TODAY), index=0),
        ),
    ),
    "minutes.commands.waive": (
        requires(WRITE, arguments=by_number("circulated_meeting")),
    ),
    "minutes.notes.drafts.parse": (
        requires(READ, arguments=given(text="Notes", names={})),
    ),
    "minutes.notes.drafts.store": (
        requires(READ, arguments=given(draft=NotesDraft(token="new", held_on=TODAY))),
    ),
    "minutes.notes.drafts.tick": (
        requires(WRITE, arguments=draft_args(ticks={0: False})),
    ),
    "minutes.notes.drafts.choose_owner": (
        requires(WRITE, arguments=draft_args(index=0, key="x")),
    ),
    "minutes.notes.drafts.edit_item": (
        requires(WRITE, arguments=draft_args(index=0, values={"text": "Other"})),
    ),
    "minutes.notes.drafts.change_meeting": (requires(WRITE, arguments=other_meeting),),
    "minutes.notes.drafts.discard": (
        requires(
            READ,
            arguments=draft_args(),
            shared="it deletes only the caller's own draft",
        ),
    ),
    "minutes.notes.drafts.forward": (requires(READ, arguments=draft_args()),),
    "minutes.notes.drafts.owner_choices": (requires(WRITE, arguments=given(names={})),),
    "minutes.notes.drafts.preview_file": (
        requires(
            WRITE,
            arguments=given(text="Decision: yes", names={}, name="notes.md", held=None),
        ),
    ),
    "minutes.notes.commands.save": (
        requires(WRITE, arguments=draft_args(compose=compose)),
    ),
    "minutes.notes.threads.list_threads": (
        requires(READ, arguments=by_number("circulated_meeting")),
    ),
    "minutes.notes.threads.save_replies": (
        requires(WRITE, arguments=by_number("circulated_meeting", replies=())),
    ),
}
