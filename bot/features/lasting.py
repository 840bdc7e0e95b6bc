"""The records that each kind of message with buttons is about."""

from collections.abc import Mapping
from dataclasses import KW_ONLY, dataclass, replace

from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.services.overview import subjects
from bot.services.overview.subjects import SubjectFinder, by_id


@dataclass(frozen=True, slots=True)
class Lasting:
    """How a kind of message is kept up to date.

    Attributes:
        find: Finds its own records.
        also: Kinds of records, as in the audit log, that it follows until it is
            settled and has no deadline left.
        needs: What the reader of a direct message must be allowed to do.
        outcome: What it says once it is settled, where its record doesn't tell.
        is_list: It covers several matters, so the reply about one never replaces it.
        is_public: Its recipient may read it without being in the group.
        is_question: Any answer settles it, even if there is more to ask.
    """

    find: SubjectFinder = subjects.no_record
    _: KW_ONLY
    also: tuple[str, ...] = ()
    needs: Permission | None = None
    outcome: str = ""
    is_list: bool = False
    is_public: bool = False
    is_question: bool = False


# These decide who is asked to answer for a cluster.
_MEMBERS = ("person", "succession")
_MEETING = Lasting(subjects.meeting, needs=Permission.READ_RSVP)
# An agenda includes open actions, and the titles of practices.
_INVITATION = Lasting(subjects.meeting, also=("action", "practice", "person"))
_PRACTICE = Lasting(subjects.practice)
_REVIEW = Lasting(subjects.reviewed_practice, also=("review",))
_ACTION = Lasting(subjects.action)
_ACTIONS = Lasting(
    also=("action",),
    needs=Permission.MANAGE_ACTIONS,
    outcome="These actions have been dealt with.",
    is_list=True,
)
# It may stand beside a message about another action.
_REASSIGNED = "What was listed here is no longer assigned to you."
_DUE = Lasting(subjects.due_actions, outcome=_REASSIGNED, is_list=True)
_OFFER = Lasting(
    by_id("action"),
    outcome="This action has been closed or reassigned.",
    is_list=True,
    is_public=True,
)
_POLL = Lasting(subjects.poll, also=_MEMBERS, needs=Permission.READ_GROUP)
_SURVEY = Lasting(subjects.survey, needs=Permission.READ_GROUP)
_ROUND = Lasting(subjects.recommendation, needs=Permission.READ_GROUP)
_COMMENTS = Lasting(
    subjects.comment_period, outcome="The comment period for the white paper has ended."
)

LASTING: Mapping[MessageKind, Lasting] = {
    MessageKind.REPLY: Lasting(
        subjects.of_reply,
        needs=Permission.READ_GROUP,
        outcome="It has changed since I wrote.",
    ),
    MessageKind.MINUTES_TEMPLATE: replace(
        _MEETING, outcome="Someone else takes the minutes."
    ),
    MessageKind.BOT_GREETING: Lasting(
        also=("sig",), outcome="*Hello, I'm Convenor.* This channel now has a group."
    ),
    MessageKind.MEMBER_GREETING: Lasting(
        also=("person",),
        outcome="*Welcome!* You've joined the group. Ask me anything about it here.",
        is_public=True,
    ),
    MessageKind.CLUSTER_PROPOSED: Lasting(
        by_id("cluster_proposal"), also=("person",), needs=Permission.READ_MEMBERS
    ),
    MessageKind.CLUSTER_CLAIMED: Lasting(subjects.claim, needs=Permission.READ_MEMBERS),
    MessageKind.CLUSTER_UNREPRESENTED: Lasting(
        also=_MEMBERS, needs=Permission.READ_MEMBERS
    ),
    MessageKind.EXTERNAL_ENDING: Lasting(
        by_id("person"),
        needs=Permission.READ_MEMBERS,
        outcome="This guest's access has been changed.",
    ),
    MessageKind.PRACTICE_SUBMITTED: _PRACTICE,
    MessageKind.PRACTICE_CHANGES: _PRACTICE,
    MessageKind.PRACTICE_NUDGE: _PRACTICE,
    MessageKind.PRACTICE_EDITED: _PRACTICE,
    MessageKind.PRACTICE_PERMISSION: _PRACTICE,
    MessageKind.PRACTICE_IMPORTED: _PRACTICE,
    MessageKind.REVIEW_MISSING: replace(_PRACTICE, also=("person",)),
    MessageKind.REVIEW_ADVICE: _PRACTICE,
    MessageKind.PRACTICE_QUESTION: Lasting(
        also=("practice",),
        outcome="I have no more questions about your practice.",
        is_question=True,
    ),
    MessageKind.PRACTICE_CORRECTED: Lasting(also=("practice",), is_list=True),
    MessageKind.CORRECTION_OBJECTED: Lasting(
        also=("practice",), needs=Permission.READ_PRACTICES
    ),
    MessageKind.PRACTICE_IN_DRAFTS: Lasting(
        by_id("practice"),
        also=("upload", "person"),
        outcome="The posted drafts with this practice have been dealt with.",
    ),
    MessageKind.PRACTICES_TO_ACCEPT: Lasting(subjects.approvals, is_list=True),
    MessageKind.REVIEW_ASKED: _REVIEW,
    MessageKind.REVIEW_NUDGE: _REVIEW,
    MessageKind.MEETING_ANNOUNCED: _INVITATION,
    MessageKind.MEETING_MOVED: _INVITATION,
    MessageKind.MEETING_CHANGED: _INVITATION,
    MessageKind.MEETING_REOPENED: _INVITATION,
    MessageKind.MEETING_REMINDER: _INVITATION,
    MessageKind.MEETING_CANCELLED: _MEETING,
    MessageKind.MEETING_STARTED: _MEETING,
    MessageKind.MEETING_ENDED: _MEETING,
    MessageKind.MINUTES_CIRCULATED: _MEETING,
    MessageKind.MINUTES_MISSING: replace(_MEETING, also=("decision",)),
    MessageKind.MEETING_NUDGE: replace(
        _MEETING,
        find=subjects.invitation,
        also=_MEMBERS,
        outcome="No further reply is needed from you.",
    ),
    MessageKind.MEETING_HOLIDAY: replace(
        _MEETING, outcome="It has been changed since I asked."
    ),
    MessageKind.MEETING_LINK_MISSING: replace(
        _MEETING, outcome="It no longer needs a link."
    ),
    MessageKind.AGENDA_PROPOSED: replace(
        _MEETING, also=("agenda_item",), outcome="All proposals have been decided."
    ),
    MessageKind.MEETING_NOTE: Lasting(by_id("note")),
    MessageKind.MINUTES_CORRECTION: Lasting(
        also=("meeting",),
        needs=Permission.WRITE_MINUTES,
        outcome="This suggested correction has been dealt with.",
    ),
    MessageKind.NOTES_FORWARDED: Lasting(
        also=("meeting",),
        needs=Permission.WRITE_MINUTES,
        outcome="These notes have been dealt with.",
    ),
    MessageKind.ACTION_RECORDED: _ACTION,
    MessageKind.ACTION_REMINDER: _ACTION,
    MessageKind.ACTION_CHANGED: _ACTION,
    MessageKind.ACTIONS_ASSIGNED: Lasting(
        subjects.assignments, outcome=_REASSIGNED, is_list=True
    ),
    MessageKind.ACTION_OFFERED: _OFFER,
    MessageKind.ACTION_OFFER_REMINDER: _OFFER,
    MessageKind.ACTIONS_DUE_REMINDER: _DUE,
    MessageKind.ACTION_NUDGE: _DUE,
    MessageKind.ACTIONS_CARRIED: replace(_ACTIONS, also=("action", "meeting")),
    MessageKind.ACTIONS_TO_MOVE: replace(
        _ACTIONS,
        also=("action", "meeting"),
        outcome="There are no more due dates to move.",
    ),
    MessageKind.ACTIONS_TO_ASSIGN: replace(_ACTIONS, also=("action", *_MEMBERS)),
    MessageKind.ACTION_DIGEST: Lasting(
        subjects.digest,
        also=("meeting", "practice", "review"),
        outcome="This digest has been replaced by a later one.",
        is_list=True,
    ),
    MessageKind.DECISION_RECORDED: Lasting(subjects.decision),
    MessageKind.POLL_OPENED: _POLL,
    MessageKind.POLL_REMINDER: _POLL,
    MessageKind.POLL_RESULT: _POLL,
    MessageKind.POLL_ZONE: _POLL,
    MessageKind.CALL_OPENED: _SURVEY,
    MessageKind.CALL_ASKED: replace(_SURVEY, also=_MEMBERS),
    MessageKind.CALL_REMINDER: replace(_SURVEY, also=_MEMBERS),
    MessageKind.INTRODUCTION_ASKED: Lasting(
        by_id("introduction"), also=("person",), needs=Permission.READ_GROUP
    ),
    MessageKind.ROUND_OPENED: _ROUND,
    MessageKind.ROUND_REMINDER: _ROUND,
    MessageKind.RECOMMENDATION_PROPOSED: _ROUND,
    MessageKind.LATE_OBJECTION: replace(
        _ROUND, outcome="This late objection has been dealt with."
    ),
    MessageKind.COMMENTS_OPENED: _COMMENTS,
    MessageKind.COMMENTS_REMINDER: _COMMENTS,
    MessageKind.PAPER_SUGGESTIONS: Lasting(
        by_id("paper_import"),
        also=("paper_import",),
        needs=Permission.IMPORT_WHITEPAPER,
        outcome="These suggestions for the white paper have been dealt with.",
    ),
    MessageKind.PURPOSE_SUGGESTED: Lasting(
        by_id("section_conflict"),
        also=("paper_import",),
        needs=Permission.READ_WHITEPAPER,
        outcome="The wording of the group's purpose has been decided.",
    ),
    MessageKind.ERASURE_REVIEW: Lasting(
        subjects.erasure_review, also=("sig",), needs=Permission.MANAGE_MEMBERS
    ),
}
