"""Lines of help: what the commands of a group and its meetings do, with examples."""

from typing import NamedTuple

from bot.domain.permissions import Permission


class Line(NamedTuple):
    """One example and what it does; ``needs`` is what one must be allowed for it."""

    example: str
    does: str
    needs: Permission | None = None


SIG = (
    Line("/sig setup", "make this channel home of a group, or change its settings"),
    Line(
        "/sig status",
        "how the group is doing, on one screen",
        Permission.READ_STATUS,
    ),
    Line(
        "/sig members",
        "who is in the group; roles, guests and their limits",
        Permission.READ_MEMBERS,
    ),
    Line(
        "/sig clusters",
        "the member clusters and their profiles",
        Permission.READ_GROUP,
    ),
    Line(
        "/sig clusters show Medtech",
        "one of them, by name, short form or key",
        Permission.READ_GROUP,
    ),
    Line(
        "/sig clusters edit",
        "change the profile of your own cluster",
        Permission.EDIT_OWN_CLUSTER,
    ),
    Line(
        "/sig clusters add",
        "add a cluster (chair, secretariat)",
        Permission.MANAGE_CLUSTERS,
    ),
    Line(
        "/sig networks",
        "other networks: who keeps contact, and since when not",
        Permission.READ_GROUP,
    ),
    Line(
        "/sig networks contact ScanBalt",
        "note a contact and the next step",
        Permission.RECORD_CONTACT,
    ),
    Line(
        "/sig networks add",
        "add a network (chair, secretariat, editors)",
        Permission.MANAGE_NETWORKS,
    ),
    Line("/sig themes", "what the group works on", Permission.READ_GROUP),
    Line(
        "/sig themes add",
        "add a theme (chair, secretariat, editors)",
        Permission.MANAGE_THEMES,
    ),
    Line(
        "/sig themes merge Skills",
        "let a theme go up in another one (chair, secretariat, editors)",
        Permission.MANAGE_THEMES,
    ),
    Line(
        "/sig funding",
        "schemes that finance companies or help them into a market",
        Permission.READ_GROUP,
    ),
    Line(
        "/sig funding add",
        "add a scheme (chair, secretariat, editors)",
        Permission.MANAGE_SCHEMES,
    ),
    Line(
        "/sig ask",
        "ask all clusters a question, one voice each (chair, secretariat)",
        Permission.ASK_CLUSTERS,
    ),
    Line(
        "/sig ask practices about remote monitoring",
        "ask all clusters for practices (chair, secretariat)",
        Permission.ASK_CLUSTERS,
    ),
    Line(
        "/sig ask list",
        "what was asked, who has answered, what came in",
        Permission.READ_STATUS,
    ),
    Line(
        "/sig merge",
        "merge, split, rename or replace clusters (chair, secretariat)",
        Permission.MERGE_CLUSTERS,
    ),
    Line(
        "/sig merge list",
        "what became of clusters; those who may undo a change here",
        Permission.READ_GROUP,
    ),
    Line(
        "/sig offer",
        "say what your cluster looks for or offers",
        Permission.STATE_OFFER,
    ),
    Line(
        "/sig offer list",
        "needs and offers of everybody; change or close yours",
        Permission.READ_GROUP,
    ),
    Line(
        "/sig match",
        "needs and offers that fit, across clusters",
        Permission.MATCH_OFFERS,
    ),
    Line(
        "/sig report 2026",
        "the figures of a year: text, table and chart",
        Permission.READ_STATUS,
    ),
    Line("/sig mail", "take part by e-mail"),
    Line(
        "/sig page", "a page in the channel that I keep true", Permission.CHANGE_GROUP
    ),
    Line("/sig privacy", "your data: see it, correct it, have it deleted"),
    Line("/sig help", "this list"),
)
MEETING = (
    Line("/meeting next", "the next meeting", Permission.READ_MEETINGS),
    Line(
        "/meeting rsvp",
        "say whether you come, and see who is expected",
        Permission.ANSWER_MEETING,
    ),
    Line(
        "/meeting agenda",
        "what the next meeting talks about, and how long it takes",
        Permission.READ_MEETINGS,
    ),
    Line(
        "/meeting schedule",
        "plan a meeting, or a whole series (chair, secretariat)",
        Permission.SCHEDULE_MEETINGS,
    ),
    Line(
        "/meeting list",
        "the meetings to come; also past, or cancelled",
        Permission.READ_MEETINGS,
    ),
    Line("/meeting show M-4", "one of them", Permission.READ_MEETINGS),
    Line(
        "/meeting move M-4",
        "another date or time; in a series also all that follow",
        Permission.SCHEDULE_MEETINGS,
    ),
    Line(
        "/meeting link M-4",
        "set the link to join, for the whole series",
        Permission.SCHEDULE_MEETINGS,
    ),
    Line(
        "/meeting cancel M-4",
        "call one off, and say why",
        Permission.SCHEDULE_MEETINGS,
    ),
    Line(
        "/meeting reopen M-4",
        "let a cancelled one take place after all",
        Permission.SCHEDULE_MEETINGS,
    ),
    Line(
        "/meeting agenda Licence of the paper",
        "propose a point for it; M-5 in front: for that meeting",
        Permission.PROPOSE_AGENDA,
    ),
    Line(
        "/meeting attendance M-4",
        "who was there; the chair and the secretariat note it",
        Permission.READ_RSVP,
    ),
    Line(
        "/meeting poll",
        "ask the group for a date (chair, secretariat)",
        Permission.POLL_DATES,
    ),
    Line(
        "/meeting poll list",
        "the polls; answer, see who can come",
        Permission.READ_RSVP,
    ),
    Line("/meeting poll 3", "one of them", Permission.READ_RSVP),
    Line(
        "/meeting start",
        "optional: open a thread for notes during the meeting (chair, secretariat)",
        Permission.RUN_MEETING,
    ),
    Line(
        "/meeting note Estonia shows the figures",
        "write something down; without a text: a form",
        Permission.TAKE_NOTES,
    ),
    Line(
        "/meeting end",
        "optional: close that thread (chair, secretariat)",
        Permission.RUN_MEETING,
    ),
    Line(
        "/meeting minutes M-4",
        "add notes (pasted or a file) and post the minutes, or read them",
        Permission.READ_MINUTES,
    ),
    Line(
        "/meeting calendar",
        "all meetings in your calendar, by an address of your own",
        Permission.READ_MEETINGS,
    ),
    Line(
        "/meeting calendar M-4",
        "one meeting, as a file for your calendar",
        Permission.READ_MEETINGS,
    ),
    Line(
        "/meeting guests",
        "externals without Slack, who are invited by e-mail",
        Permission.INVITE_EXTERNAL,
    ),
    Line(
        "/meeting remind",
        "ask the silent clusters whether they come",
        Permission.SCHEDULE_MEETINGS,
    ),
    Line("/meeting help", "this list"),
)
DECISION = (
    Line(
        "/decision",
        "record one: consensus, vote, ruling, written procedure; what you write "
        "behind it goes into the form",
        Permission.RECORD_DECISION,
    ),
    Line("/decision list", "all decisions, open ones too", Permission.READ_DECISIONS),
    Line("/decision show D-5", "one of them", Permission.READ_DECISIONS),
    Line(
        "/decision supersede D-5",
        "record what takes its place; with D-8 behind it, say that D-8 does",
        Permission.RECORD_DECISION,
    ),
    Line("/decision help", "this list"),
)
ACTION = (
    Line(
        "/action",
        "record who does what until when: a form, or all at once, like `/action "
        "Anna to send the slides by 26 January`; you see what I understood first",
        Permission.RECORD_ACTION,
    ),
    Line(
        "/action mine",
        "what you have to do, and your cluster",
        Permission.READ_ACTIONS,
    ),
    Line(
        "/action list",
        "all that are open; also overdue or all, meeting M-4, cluster and a name",
        Permission.READ_ACTIONS,
    ),
    Line(
        "/action show A-13",
        "one with what it comes from, and all its buttons",
        Permission.READ_ACTIONS,
    ),
    Line(
        "/action done A-13",
        "it is done; a link or a sentence after it says what shows that",
        Permission.WORK_ACTION,
    ),
    Line("/action start A-13", "somebody has begun", Permission.WORK_ACTION),
    Line(
        "/action reopen A-13",
        "open it again after it was done or cancelled",
        Permission.WORK_ACTION,
    ),
    Line(
        "/action take A-13",
        "you do what nobody has yet",
        Permission.RECORD_ACTION,
    ),
    Line(
        "/action assign A-13",
        "give it to an @person or a cluster",
        Permission.WORK_ACTION,
    ),
    Line(
        "/action due A-13 next Friday",
        "another date; “none” takes it away",
        Permission.WORK_ACTION,
    ),
    Line(
        "/action snooze A-13 in a week",
        "no reminder before that day",
        Permission.WORK_ACTION,
    ),
    Line(
        "/action block A-13",
        "it cannot go on, and why; those who lead hear of it",
        Permission.WORK_ACTION,
    ),
    Line("/action unblock A-13", "it can go on", Permission.WORK_ACTION),
    Line(
        "/action cancel A-13",
        "it is not to be done any more, and why",
        Permission.WORK_ACTION,
    ),
    Line(
        "/action link A-13 D-4",
        "it belongs to a decision, a meeting, a practice or a section",
        Permission.WORK_ACTION,
    ),
    Line(
        "/action unlink A-13 D-4",
        "it does not any more",
        Permission.WORK_ACTION,
    ),
    Line(
        "/action export",
        "all as a table and as JSON, for you alone; filters as in list",
        Permission.READ_ACTIONS,
    ),
    Line(
        "/action reminders",
        "your weekly summary: pause it, stop it, get it again",
        Permission.READ_ACTIONS,
    ),
    Line("/action help", "this list"),
)
