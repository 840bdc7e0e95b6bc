"""Help lines for /sig, /meeting, /decision and /action."""

from typing import NamedTuple

from bot.domain.common.permissions import Permission


class HelpLine(NamedTuple):
    """An example command, what it does, and the permission that it needs."""

    example: str
    does: str
    needs: Permission | None = None


SIG = (
    HelpLine("/sig setup", "set up a group in this channel, or change its settings"),
    HelpLine(
        "/sig status",
        "see the group's status at a glance",
        Permission.READ_STATUS,
    ),
    HelpLine(
        "/sig search vouchers",
        "search practices, minutes, decisions, actions, surveys and the white paper",
    ),
    HelpLine(
        "/sig members",
        "list members and guests, and their roles",
        Permission.READ_MEMBERS,
    ),
    HelpLine(
        "/sig clusters",
        "list the member clusters",
        Permission.READ_GROUP,
    ),
    HelpLine(
        "/sig clusters show Medtech",
        "show a cluster's profile, by name or short name",
        Permission.READ_GROUP,
    ),
    HelpLine(
        "/sig clusters edit",
        "edit your cluster's profile",
        Permission.EDIT_OWN_CLUSTER,
    ),
    HelpLine(
        "/sig clusters add",
        "add a cluster (chair, secretariat)",
        Permission.MANAGE_CLUSTERS,
    ),
    HelpLine(
        "/sig networks",
        "list partner networks, their contacts and when you were last in touch",
        Permission.READ_GROUP,
    ),
    HelpLine(
        "/sig networks contact ScanBalt",
        "record a contact and the next step",
        Permission.RECORD_CONTACT,
    ),
    HelpLine(
        "/sig networks add",
        "add a network (chair, secretariat, editors)",
        Permission.MANAGE_NETWORKS,
    ),
    HelpLine("/sig themes", "list the group's themes", Permission.READ_GROUP),
    HelpLine(
        "/sig themes add",
        "add a theme (chair, secretariat, editors)",
        Permission.MANAGE_THEMES,
    ),
    HelpLine(
        "/sig themes merge Skills",
        "merge a theme into another (chair, secretariat, editors)",
        Permission.MANAGE_THEMES,
    ),
    HelpLine(
        "/sig funding",
        "list funding and market access schemes for companies",
        Permission.READ_GROUP,
    ),
    HelpLine(
        "/sig funding add",
        "add a funding scheme (chair, secretariat, editors)",
        Permission.MANAGE_SCHEMES,
    ),
    HelpLine(
        "/sig ask",
        "send all clusters a survey, one answer per cluster (chair, secretariat)",
        Permission.ASK_CLUSTERS,
    ),
    HelpLine(
        "/sig ask practices about remote monitoring",
        "ask all clusters to share practices (chair, secretariat)",
        Permission.ASK_CLUSTERS,
    ),
    HelpLine(
        "/sig ask list",
        "list surveys, who has replied and their answers",
        Permission.READ_STATUS,
    ),
    HelpLine(
        "/sig merge",
        "merge, split, rename or replace clusters (chair, secretariat)",
        Permission.MERGE_CLUSTERS,
    ),
    HelpLine(
        "/sig merge list",
        "list mergers and other changes to clusters, or undo one",
        Permission.READ_GROUP,
    ),
    HelpLine(
        "/sig offer",
        "post an offer or a request for your cluster",
        Permission.STATE_OFFER,
    ),
    HelpLine(
        "/sig offer list",
        "list all offers and requests; edit or close yours",
        Permission.READ_GROUP,
    ),
    HelpLine(
        "/sig match",
        "find offers and requests that match across clusters",
        Permission.MATCH_OFFERS,
    ),
    HelpLine(
        "/sig report 2026",
        "get the annual report, with a table and a chart",
        Permission.READ_STATUS,
    ),
    HelpLine("/sig mail", "take part by email"),
    HelpLine(
        "/sig page",
        "add a group page to the channel, which I'll keep up to date",
        Permission.CHANGE_GROUP,
    ),
    HelpLine("/sig recap", "catch up on what you missed; add a day to start from"),
    HelpLine("/sig deadlines", "see what's due, and when"),
    HelpLine(
        "/sig pending",
        "see who hasn't replied yet; with practices, who hasn't contributed",
        Permission.READ_STATUS,
    ),
    HelpLine("/sig pause until 15 April", "pause your reminders; off resumes them"),
    HelpLine("/sig privacy", "view, correct or delete your data"),
    HelpLine("/sig help", "show this list"),
)
MEETING = (
    HelpLine("/meeting next", "show the next meeting", Permission.READ_MEETINGS),
    HelpLine(
        "/meeting rsvp",
        "reply to the invitation and see who's attending",
        Permission.ANSWER_MEETING,
    ),
    HelpLine(
        "/meeting agenda",
        "show the next meeting's agenda",
        Permission.READ_MEETINGS,
    ),
    HelpLine(
        "/meeting schedule",
        "schedule a meeting or a series (chair, secretariat)",
        Permission.SCHEDULE_MEETINGS,
    ),
    HelpLine(
        "/meeting list",
        "list upcoming meetings; add `past` or `cancelled` for the others",
        Permission.READ_MEETINGS,
    ),
    HelpLine("/meeting show M-4", "show its details", Permission.READ_MEETINGS),
    HelpLine(
        "/meeting move M-4",
        "reschedule a meeting, or the rest of its series",
        Permission.SCHEDULE_MEETINGS,
    ),
    HelpLine(
        "/meeting link M-4",
        "set the join link for the whole series",
        Permission.SCHEDULE_MEETINGS,
    ),
    HelpLine(
        "/meeting cancel M-4",
        "cancel a meeting and give a reason",
        Permission.SCHEDULE_MEETINGS,
    ),
    HelpLine(
        "/meeting reopen M-4",
        "restore a cancelled meeting",
        Permission.SCHEDULE_MEETINGS,
    ),
    HelpLine(
        "/meeting agenda Licence of the paper",
        "propose an agenda item; put M-5 first to choose the meeting",
        Permission.PROPOSE_AGENDA,
    ),
    HelpLine(
        "/meeting attendance M-4",
        "see who attended; the chair or secretariat can record it",
        Permission.READ_RSVP,
    ),
    HelpLine(
        "/meeting poll",
        "start a poll to find a date (chair, secretariat)",
        Permission.POLL_DATES,
    ),
    HelpLine(
        "/meeting poll list",
        "list polls, vote and see who's available",
        Permission.READ_RSVP,
    ),
    HelpLine("/meeting poll 3", "show its details", Permission.READ_RSVP),
    HelpLine(
        "/meeting start",
        "optional: open a thread for notes during the meeting (chair, secretariat)",
        Permission.RUN_MEETING,
    ),
    HelpLine(
        "/meeting note Estonia shows the figures",
        "add a note; leave out the text to open a form",
        Permission.TAKE_NOTES,
    ),
    HelpLine(
        "/meeting end",
        "optional: close that thread (chair, secretariat)",
        Permission.RUN_MEETING,
    ),
    HelpLine(
        "/meeting minutes M-4",
        "read the minutes, or paste or upload notes and post them",
        Permission.READ_MINUTES,
    ),
    HelpLine(
        "/meeting calendar",
        "get your personal link to subscribe to all meetings",
        Permission.READ_MEETINGS,
    ),
    HelpLine(
        "/meeting calendar M-4",
        "download a meeting as a calendar file",
        Permission.READ_MEETINGS,
    ),
    HelpLine(
        "/meeting guests",
        "manage guests without Slack, who are invited by email",
        Permission.INVITE_EXTERNAL,
    ),
    HelpLine(
        "/meeting remind",
        "remind the clusters that haven't replied; add `everyone` to post in the "
        "channel too",
        Permission.SCHEDULE_MEETINGS,
    ),
    HelpLine("/meeting join", "get the join link", Permission.READ_MEETINGS),
    HelpLine("/meeting help", "show this list"),
)
DECISION = (
    HelpLine(
        "/decision",
        "record a consensus, vote, chair's decision or written procedure; any text "
        "you add goes into the form",
        Permission.RECORD_DECISION,
    ),
    HelpLine(
        "/decision list",
        "list all decisions, including pending ones",
        Permission.READ_DECISIONS,
    ),
    HelpLine("/decision show D-5", "show its details", Permission.READ_DECISIONS),
    HelpLine(
        "/decision supersede D-5",
        "record a decision that replaces it; add D-8 to use an existing one",
        Permission.RECORD_DECISION,
    ),
    HelpLine("/decision help", "show this list"),
)
ACTION = (
    HelpLine(
        "/action",
        "add an action item with a form, or in one line, such as `/action Anna to "
        "send the slides by 26 January`; you can check it before it's saved",
        Permission.RECORD_ACTION,
    ),
    HelpLine(
        "/action mine",
        "list your own and your cluster's actions",
        Permission.READ_ACTIONS,
    ),
    HelpLine(
        "/action list",
        "list open actions; add `overdue`, `all`, `meeting M-4`, or `cluster` and a "
        "name",
        Permission.READ_ACTIONS,
    ),
    HelpLine(
        "/action show A-13",
        "show an action and where it came from",
        Permission.READ_ACTIONS,
    ),
    HelpLine(
        "/action done A-13",
        "mark it as done; you can add a link or a comment as evidence",
        Permission.WORK_ACTION,
    ),
    HelpLine("/action start A-13", "mark it as in progress", Permission.WORK_ACTION),
    HelpLine(
        "/action reopen A-13",
        "reopen a completed or cancelled action",
        Permission.WORK_ACTION,
    ),
    HelpLine(
        "/action take A-13",
        "assign an action without an owner to yourself",
        Permission.RECORD_ACTION,
    ),
    HelpLine(
        "/action assign A-13",
        "assign it to an @person or a cluster",
        Permission.WORK_ACTION,
    ),
    HelpLine(
        "/action due A-13 next Friday",
        "change the due date; `none` removes it",
        Permission.WORK_ACTION,
    ),
    HelpLine(
        "/action snooze A-13 in a week",
        "pause its reminders until that day",
        Permission.WORK_ACTION,
    ),
    HelpLine(
        "/action block A-13",
        "mark it as blocked and say why; I'll notify the chair and secretariat",
        Permission.WORK_ACTION,
    ),
    HelpLine(
        "/action unblock A-13", "mark it as no longer blocked", Permission.WORK_ACTION
    ),
    HelpLine(
        "/action cancel A-13",
        "cancel it and give a reason",
        Permission.WORK_ACTION,
    ),
    HelpLine(
        "/action link A-13 D-4",
        "link it to a decision, meeting, practice or section",
        Permission.WORK_ACTION,
    ),
    HelpLine(
        "/action unlink A-13 D-4",
        "remove that link",
        Permission.WORK_ACTION,
    ),
    HelpLine(
        "/action export",
        "download actions as a spreadsheet and JSON; takes the same filters as `list`",
        Permission.READ_ACTIONS,
    ),
    HelpLine(
        "/action reminders",
        "pause, stop or restart your weekly digest",
        Permission.READ_ACTIONS,
    ),
    HelpLine("/action help", "show this list"),
)
