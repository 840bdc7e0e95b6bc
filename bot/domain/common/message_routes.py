"""How each kind of direct message reaches a person without Slack."""

from bot.domain.common.outbox import MessageKind

# An invited guest gets these without subscribing.
TO_GUESTS = frozenset(
    {
        MessageKind.MEETING_EMAIL_REMINDER,
        MessageKind.ACTIONS_ASSIGNED,
        MessageKind.ACTION_CHANGED,
        MessageKind.ACTION_REMINDER,
        MessageKind.ACTIONS_DUE_REMINDER,
        MessageKind.ACTION_NUDGE,
        MessageKind.MINUTES_EMAIL,
        MessageKind.MINUTES_WITHDRAWN,
    }
)
# Emailed with the text of the Slack message, and links in place of its buttons.
EMAILED = frozenset(
    {
        *TO_GUESTS,
        MessageKind.PRACTICE_ACCEPTED,
        MessageKind.PRACTICE_TAKEN_UP,
        MessageKind.PRACTICE_CHANGES,
        MessageKind.PRACTICE_NUDGE,
        MessageKind.PRACTICE_EDITED,
        MessageKind.PRACTICE_PICTURE,
        MessageKind.PRACTICE_REJECTED,
        MessageKind.PRACTICE_WITHDRAWN,
        MessageKind.PRACTICE_REOPENED,
        MessageKind.PRACTICE_PUBLISHED,
        MessageKind.PRACTICE_SUPERSEDED,
        MessageKind.PRACTICE_PERMISSION,
        MessageKind.PRACTICE_PROPOSAL,
        MessageKind.PRACTICE_CORRECTED,
        MessageKind.CORRECTION_DECIDED,
        MessageKind.ROLE_CHANGED,
        MessageKind.VOTE_REPLACED,
        MessageKind.DECISION_DECIDED,
        MessageKind.MEETING_NUDGE,
        MessageKind.POLL_ZONE,
        MessageKind.RECOMMENDATION_RULED,
        MessageKind.PRACTICE_IN_DRAFTS,
        MessageKind.PAPER_SELECTION,
        MessageKind.COMMENT_ANSWERED,
        MessageKind.EDITION_PUBLISHED,
        MessageKind.EDITION_WITHDRAWN,
        MessageKind.RESTORED,
        MessageKind.NOT_REACHED,
    }
)
# The invitations, requests and digests that every subscriber gets, and the Slack
# messages that those stand in for.
SUBSCRIBED = frozenset(
    {
        MessageKind.LETTER,
        MessageKind.MEETING_MAIL,
        MessageKind.SERIES_MAIL,
        MessageKind.MEETING_FILE,
        MessageKind.MEETING_FILE_NOTE,
        MessageKind.PRACTICE_QUESTION,
        MessageKind.POLL_REMINDER,
        MessageKind.CALL_ASKED,
        MessageKind.CALL_REMINDER,
        MessageKind.ACTION_DIGEST,
    }
)
# These are about work that needs Slack, such as reviewing or running the group.
SLACK_ONLY = frozenset(
    {
        MessageKind.PRACTICE_IMPORTED,
        MessageKind.CORRECTION_OBJECTED,
        MessageKind.PRACTICES_TO_ACCEPT,
        MessageKind.REVIEW_ASKED,
        MessageKind.REVIEW_NUDGE,
        MessageKind.REVIEW_OVER,
        MessageKind.REVIEW_MISSING,
        MessageKind.REVIEW_ADVICE,
        MessageKind.CLUSTER_PROPOSED,
        MessageKind.CLUSTER_PROPOSAL_DECIDED,
        MessageKind.EXTERNAL_INVITED,
        MessageKind.EXTERNAL_ENDING,
        MessageKind.CHAIR_GONE,
        MessageKind.MEMBER_LEFT,
        MessageKind.CLUSTER_CLAIMED,
        MessageKind.CLAIM_DECIDED,
        MessageKind.CLUSTER_UNREPRESENTED,
        MessageKind.MEMBER_GREETING,
        MessageKind.ACTION_OFFERED,
        MessageKind.ACTION_OFFER_REMINDER,
        MessageKind.CHANNEL_ARCHIVED,
        MessageKind.CHANNEL_DELETED,
        MessageKind.CHANNEL_LEFT,
        MessageKind.CHANNEL_SHARED,
        MessageKind.CHAIRS_CHANNEL_LOST,
        MessageKind.LATE_OBJECTION,
        MessageKind.RECOMMENDATION_PROPOSED,
        MessageKind.DRAFT_INTERRUPTED,
        MessageKind.INTRODUCTION_ASKED,
        MessageKind.INTRODUCTION,
        MessageKind.INTRODUCTION_DIRECT,
        MessageKind.AGENDA_PROPOSED,
        MessageKind.MEETING_HOLIDAY,
        MessageKind.MEETING_LINK_MISSING,
        MessageKind.ACTIONS_CARRIED,
        MessageKind.ACTIONS_TO_MOVE,
        MessageKind.ACTIONS_TO_ASSIGN,
        MessageKind.MINUTES_CORRECTION,
        MessageKind.MINUTES_CORRECTED,
        MessageKind.MINUTES_MISSING,
        MessageKind.MINUTES_TEMPLATE,
        MessageKind.MINUTES_TEMPLATE_FILE,
        MessageKind.NOTES_FORWARDED,
        MessageKind.POLL_RESULT,
        MessageKind.PAPER_SUGGESTIONS,
        MessageKind.PAPER_DECIDED,
        MessageKind.PURPOSE_SUGGESTED,
        MessageKind.RETENTION,
        MessageKind.ERASURE_REVIEW,
        MessageKind.ERASURE_FILES,
        MessageKind.BACKUP_FAILED,
        MessageKind.MAIL_FAILED,
        MessageKind.ABSENCE,
        MessageKind.DELIVERY_FAILED,
        MessageKind.REPLY,
    }
)
