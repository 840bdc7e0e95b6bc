"""Ways to corrupt the corpus, each with the expected error report."""

import re

RECOMMENDATION = "recommendations[0] R-01"
PAPER = "white_paper"
MEETING = "meetings[0] M-2021-01"
ACTION = "action_items[30] A-2021-31"
DECISION = "decisions[0] D-21"
SERIES = "meeting_series[0] S-1"
SECOND_SERIES = "meeting_series[1] S-"
MEMBER = "members[0] m-ee"
PART_PATHS = {
    RECOMMENDATION: ["recommendations", 0],
    PAPER: ["white_paper"],
    MEETING: ["meetings", 0],
    ACTION: ["action_items", 30],
    DECISION: ["decisions", 0],
    SERIES: ["meeting_series", 0],
    SECOND_SERIES: ["meeting_series", 1],
    MEMBER: ["members", 0],
}
_SUMMARY = "sections.2"
_POSITION = "comments.2"
_DRAFT = "edited_drafts.0"
_CONFLICT = "edited_drafts.0.conflicts.0"
_UNKNOWN = "Unknown reference: nobody."
_TEXT = "This must be text in quotes."
_LIST = "This must be a list [ ... ]."
_MISSING = "This is missing."
_TWICE = "appears twice."
_DATE_ORDER = "The end date can't be before the start date."
# The record, the changed field, its value, and the expected error and its field.
BROKEN_PARTS = {
    "rounds": (RECOMMENDATION, "rounds", {}, _LIST),
    "author": (RECOMMENDATION, "author", "nobody", _UNKNOWN),
    "author cluster": (
        RECOMMENDATION,
        "author_cluster",
        "m-ee",
        "Unknown reference: m-ee.",
    ),
    "other": (RECOMMENDATION, "other", "R-99", "Unknown reference: R-99."),
    "reason": (RECOMMENDATION, "reason", "x" * 1001, "That's 1001 characters"),
    "no round": (RECOMMENDATION, "rounds.0.number", None, _MISSING),
    "round zero": (RECOMMENDATION, "rounds.0.number", 0, "Enter a number from 1 to"),
    "round twice": (RECOMMENDATION, "rounds.0.number", 2, "Round 2 appears twice."),
    "start of a round": (RECOMMENDATION, "rounds.0.opened_at", None, _MISSING),
    "end of a round": (
        RECOMMENDATION,
        "rounds.0.closes_at",
        "2021-01-01T00:00Z",
        _DATE_ORDER,
    ),
    "count of a round": (
        RECOMMENDATION,
        "rounds.0.ended_at",
        "2021-01-01T00:00Z",
        _DATE_ORDER,
    ),
    "no zone": (
        RECOMMENDATION,
        "rounds.0.closes_at",
        "2026-09-20T22:00",
        "Enter a time",
    ),
    "position": (
        RECOMMENDATION,
        "rounds.0.positions.1",
        "object",
        "This must be an obj",
    ),
    "no cluster": (RECOMMENDATION, "rounds.0.positions.0.cluster", None, _MISSING),
    "cluster twice": (
        RECOMMENDATION,
        "rounds.0.positions.0.cluster",
        "cl-ee",
        "cl-ee appears twice.",
    ),
    "stance": (RECOMMENDATION, "rounds.0.positions.0.stance", "veto", "Choose one of"),
    "person": (RECOMMENDATION, "rounds.0.positions.1.person", "nobody", _UNKNOWN),
    "objection": (
        RECOMMENDATION,
        "rounds.0.positions.1.reason",
        "x" * 1001,
        "That's 1001 characters; the limit is 1000.",
    ),
    "printed": (
        RECOMMENDATION,
        "rounds.0.positions.1.may_print",
        "yes",
        "This must be",
    ),
    "revisions": (PAPER, f"{_SUMMARY}.revisions", "x", _LIST),
    "later revision": (
        PAPER,
        f"{_SUMMARY}.revisions.0.revision",
        5,
        "The latest revision is 4.",
    ),
    "revision twice": (
        PAPER,
        f"{_SUMMARY}.revisions.0.revision",
        3,
        "Revision 3 appears twice.",
    ),
    "older text": (PAPER, f"{_SUMMARY}.revisions.0.body_md", None, _MISSING),
    "newest text": (
        PAPER,
        f"{_SUMMARY}.revisions.2.body_md",
        "Another.",
        "Leave this out",
    ),
    "marked text": (
        PAPER,
        f"{_SUMMARY}.revisions.0.body_md",
        "<!-- sig:end x -->",
        "One line looks like a section marker",
    ),
    "stored text": (
        PAPER,
        f"{_SUMMARY}.revisions.0.body_md",
        "a\x00",
        "This contains a",
    ),
    "writer": (PAPER, f"{_SUMMARY}.revisions.0.author", "nobody", _UNKNOWN),
    "why": (PAPER, f"{_SUMMARY}.revisions.0.reason", "x" * 201, "That's 201"),
    "when": (PAPER, f"{_SUMMARY}.revisions.0.at", "yesterday", "Enter a time such as"),
    "windows": (PAPER, "comment_windows", {}, _LIST),
    "window twice": (PAPER, "comment_windows.0.id", "w-2", "w-2 appears twice."),
    "window of sections": (
        PAPER,
        "comment_windows.0.sections.0",
        "nobody",
        _UNKNOWN,
    ),
    "window ends": (
        PAPER,
        "comment_windows.0.closes_at",
        "2021-01-01T00:00Z",
        _DATE_ORDER,
    ),
    "note": (PAPER, "comment_windows.0.note", "x" * 501, "That's 501 characters"),
    "comment twice": (PAPER, "comments.1.id", "c-1", "c-1 appears twice."),
    "comment id": (PAPER, "comments.0.id", "position:1:2:0", "Use up to 80 letters"),
    "no comment id": (PAPER, "comments.1.id", None, _MISSING),
    "position id": (PAPER, f"{_POSITION}.id", "c-9", "A position must not have an id."),
    "comment of nothing": (PAPER, "comments.0.section", None, _MISSING),
    "comment of a section": (PAPER, "comments.0.section", "nobody", _UNKNOWN),
    "comment window": (PAPER, "comments.0.window", "nobody", _UNKNOWN),
    "comment kind": (PAPER, f"{_POSITION}.kind", "song", "Choose one of: comment"),
    "comment text": (PAPER, "comments.0.text", "x" * 3001, "That's 3001 characters"),
    "no comment": (PAPER, "comments.0.text", None, _MISSING),
    "consolidated": (PAPER, f"{_POSITION}.consolidates.0", "nobody", _UNKNOWN),
    "comment state": (PAPER, "comments.0.state", "gone", "Choose one of: open"),
    "answer": (PAPER, "comments.0.answer", "x" * 501, "That's 501 characters"),
    "draft": (PAPER, f"{_DRAFT}.sha256", None, _MISSING),
    "file": (PAPER, f"{_DRAFT}.file", "x" * 1001, "That's 1001 characters"),
    "conflict twice": (PAPER, f"{_CONFLICT}.section", "gone", "gone appears twice."),
    "fate": (PAPER, f"{_CONFLICT}.fate", "fine", "Choose one of: changed"),
    "conflict text": (PAPER, f"{_CONFLICT}.edited", ["x"], _TEXT),
    "settled": (PAPER, f"{_CONFLICT}.state", "over", "Choose one of: open"),
    "credit": (MEMBER, "credit", ["hero"], "Choose from: conceptualization"),
    "credit type": (MEMBER, "credit", "methodology", _LIST),
    "credit by": (MEMBER, "credit_by", "nobody", _UNKNOWN),
    "notes": (MEETING, "notes", {}, _LIST),
    "note twice": (MEETING, "notes.0.position", 2, "2 appears twice."),
    "note point": (MEETING, "notes.0.point", 9, "There is no item 9 on this agenda."),
    "note text": (MEETING, "notes.0.text", "x" * 3001, "That's 3001 characters"),
    "minutes twice": (MEETING, "minutes.0.revision", 2, "2 appears twice."),
    "no minutes": (MEETING, "minutes.0.body_md", None, _MISSING),
    "taken in": (MEETING, "minutes.0.notes", -1, "Enter a number from 0 to"),
    "answer to minutes": (MEETING, "answers.0.text", "x" * 2001, "That's 2001"),
    "approved": (
        MEETING,
        "approval.revision",
        9,
        "The minutes have no revision with this",
    ),
    "approved on": (MEETING, "approval.approved_on", "soon", "Enter a date such as"),
    "approved in": (MEETING, "approval.approved_in", "M-9", "Unknown reference: M-9."),
    "approval": (MEETING, "approval", [], "This must be an object"),
    "proposer": (MEETING, "agenda.0.proposed_by", "nobody", _UNKNOWN),
    "carried": (MEETING, "agenda.0.carried_from", "x", "This must be an object"),
    "carried from": (
        MEETING,
        "agenda.0.carried_from",
        {"meeting": "M-9", "point": 1},
        "Unknown reference: M-9.",
    ),
    "carried from a point": (
        MEETING,
        "agenda.0.carried_from",
        {"meeting": "M-2021-02", "point": 99},
        "carried_from.point: There is no item 99 on this agenda.",
    ),
    "series": (MEETING, "series", "nobody", _UNKNOWN),
    "point": (MEETING, "decisions.0.point", 9, "There is no item 9 on this agenda."),
    "voter": (DECISION, "ballots.0.cluster", "nobody", _UNKNOWN),
    "voter twice": (DECISION, "ballots.0.cluster", "cl-fr", "cl-fr appears twice."),
    "vote": (DECISION, "ballots.0.choice", "maybe", "Choose one of: for"),
    "written point": (DECISION, "point", 1, "There is no item 1 on this agenda."),
    "worker": (ACTION, "done_by", "nobody", _UNKNOWN),
    "carried twice": (ACTION, "carried.0.meeting", "M-2021-03", "A meeting appears"),
    "point of nothing": (
        ACTION,
        "meeting",
        None,
        "An agenda item also requires a meeting",
    ),
    "point to come": (ACTION, "point", 99, "There is no item 99 on this agenda."),
    "series id": (SECOND_SERIES, "id", "S-1", "S-1 appears twice"),
    "series to come": (SERIES, "replaces", "S-2", "No earlier series"),
    "series title": (SERIES, "title", "x" * 151, "That's 151 characters"),
    "cadence": (SERIES, "cadence", "daily", "Choose one of: weekday_of_month"),
    "nth": (SERIES, "nth", 0, "Enter a number from 1 to 5."),
    "no weekday": (SERIES, "weekday", None, _MISSING),
    "every": (SERIES, "every", 0, "Enter a number from 1 to"),
    "clock": (SERIES, "local_time", "noon", "Enter a time such as 14:00."),
    "room": (SERIES, "join_url", "javascript:alert(1)", "Please enter an address that"),
    "months": (SERIES, "skip_months.0", 13, "Enter a number from 1 to 12."),
    "holidays": (
        SERIES,
        "holiday_countries.0",
        "EL",
        "Public holidays aren't available",
    ),
    "reminders": (SERIES, "reminder_minutes.0", -5, "Enter a number from 0 to"),
    "end of a series": (SERIES, "ends_on", "2020-01-01", _DATE_ORDER),
    "misspelt": (SERIES, "evry", 2, "Unknown field."),
}


def set_value(path, value):
    def apply(corpus):
        *parents, last = path
        target = corpus
        for step in parents:
            target = target[step]
        target[last] = value

    return apply


def duplicate_first(name):
    return lambda corpus: corpus[name].append(dict(corpus[name][0]))


BROKEN = {
    "too long": (
        set_value(["practices", 3, "title"], "x" * 120),
        ["practices[3] P-04: title: That's 120 characters; the limit is 100."],
    ),
    "empty after normalising": (
        set_value(["practices", 3, "title"], "\u200b \u2060"),
        ["practices[3] P-04: title: Please enter a title."],
    ),
    "number for text": (
        set_value(["practices", 3, "summary"], 7),
        ["practices[3] P-04: summary: This must be text in quotes."],
    ),
    "text for a number": (
        set_value(["practices", 3, "trl"], "9"),
        ["practices[3] P-04: trl: This must be a whole number."],
    ),
    "true for a number": (
        set_value(["practices", 3, "trl"], value=True),
        ["practices[3] P-04: trl: This must be a whole number."],
    ),
    "number too large": (
        set_value(["clusters", 0, "members_total"], 10**30),
        ["clusters[0] cl-ee: members_total: Enter a number from 0 to 2147483647."],
    ),
    "unknown theme": (
        set_value(["practices", 3, "themes"], ["alchemy"]),
        ["practices[3] P-04: themes: Unknown reference: alchemy."],
    ),
    "unknown cluster": (
        set_value(["practices", 3, "cluster"], "cl-xx"),
        ["practices[3] P-04: cluster: Unknown reference: cl-xx."],
    ),
    "unknown country": (
        set_value(["practices", 3, "country"], "EL"),
        ["practices[3] P-04: country: I don't recognise this country code"],
    ),
    "unknown source": (
        set_value(["practices", 3, "provenance", 0, "source"], "S99"),
        ["practices[3] P-04: provenance[0].source: Unknown reference: S99."],
    ),
    "unknown meeting": (
        set_value(["action_items", 0, "meeting"], "M-2021-99"),
        ["action_items[0] A-2021-01: meeting: Unknown reference: M-2021-99."],
    ),
    "unknown owner": (
        set_value(["action_items", 0, "owner"], "nobody"),
        ["action_items[0] A-2021-01: owner: Unknown reference: nobody."],
    ),
    "unknown practice": (
        set_value(["recommendations", 0, "evidence_practices", 1], "P-99"),
        ["recommendations[0] R-01: evidence_practices: Unknown reference: P-99."],
    ),
    "unknown decision": (
        set_value(["recommendations", 0, "decision"], "D-1"),
        ["recommendations[0] R-01: decision: Unknown reference: D-1."],
    ),
    "unknown presenter": (
        set_value(["meetings", 1, "agenda", 0, "presenter"], "nobody"),
        ["meetings[1] M-2021-02: agenda[0].presenter: Unknown reference: nobody."],
    ),
    "unknown section owner": (
        set_value(["white_paper", "sections", 0, "owner"], "nobody"),
        ["white_paper.sections[0].owner: Unknown reference: nobody."],
    ),
    "impossible date": (
        set_value(["action_items", 0, "due"], "2021-02-30"),
        ["action_items[0] A-2021-01: due: Enter a date such as 2021-03-15."],
    ),
    "impossible time": (
        set_value(["meetings", 0, "starts_local"], "tomorrow"),
        ["meetings[0] M-2021-01: starts_local: Enter a local time such as"],
    ),
    "wrong utc": (
        set_value(["meetings", 0, "starts_utc"], "2021-01-12T14:00Z"),
        ["meetings[0] M-2021-01: starts_utc: 2021-01-12T14:00 in Europe/Brussels is"],
    ),
    "unknown zone": (
        set_value(["meetings", 0, "tz"], "Mars/Olympus"),
        [
            "meetings[0] M-2021-01: tz: Enter a time zone such as Europe/Brussels.",
        ],
    ),
    "zone outside its folder": (
        set_value(["clusters", 0, "tz"], "../../etc/passwd"),
        ["clusters[0] cl-ee: tz: Enter a time zone such as Europe/Brussels."],
    ),
    "draft": (
        set_value(["practices", 3, "status"], "draft"),
        ["practices[3] P-04: status: Drafts are private"],
    ),
    "unknown status": (
        set_value(["practices", 3, "status"], "great"),
        ["practices[3] P-04: status: Choose one of: draft, idea, submitted"],
    ),
    "no address": (
        set_value(["practices", 3, "links"], ["javascript:alert(1)"]),
        ["practices[3] P-04: links: “javascript:alert(1)” isn't a web address"],
    ),
    "no identifier": (
        set_value(["practices", 3, "id"], None),
        ["practices[3]: id: This is missing."],
    ),
    "odd identifier": (
        set_value(["themes", 0, "id"], "a b/../c"),
        ["themes[0] a b/../c: id: Use up to 80 letters"],
    ),
    "no number": (
        set_value(["action_items", 29, "id"], "A-final"),
        ["action_items[29] A-final: id: The id must end in a number"],
    ),
    "same practice twice": (
        duplicate_first("practices"),
        [
            "practices[24] P-01: id: P-01 appears twice; the first is practices[0]",
        ],
    ),
    "same decision twice": (
        set_value(["meetings", 1, "decisions", 0, "id"], "D-2021-01"),
        ["meetings[1] M-2021-02: decisions[0].id: D-2021-01 appears twice; the first"],
    ),
    "same number twice": (
        set_value(["practices", 3, "id"], "P-005"),
        ["practices[4] P-05: id: The number 5 belongs to P-005."],
    ),
    "person like a cluster": (
        set_value(["roles", 0, "id"], "cl-ee"),
        ["clusters[0] cl-ee: id: cl-ee appears twice; the first is roles[0] cl-ee."],
    ),
    "same section twice": (
        set_value(["white_paper", "sections", 1, "key"], "title_page"),
        ["white_paper.sections: title_page appears twice."],
    ),
    "text with a mark": (
        set_value(["white_paper", "sections", 2, "body_md"], "<!-- sig:end x -->"),
        ["white_paper.sections[2].body_md: One line looks like a section marker"],
    ),
    "text that cannot be stored": (
        set_value(["white_paper", "sections", 2, "body_md"], "a\x00b"),
        ["white_paper.sections[2].body_md: This contains a character that can't"],
    ),
    "list for an object": (
        set_value(["white_paper"], []),
        ["white_paper: This must be an object { ... }."],
    ),
    "object for a list": (
        set_value(["practices"], {}),
        ["practices: This must be a list [ ... ]."],
    ),
    "text for a record": (
        set_value(["themes", 13], "ai"),
        ["themes[13]: This must be an object { ... }."],
    ),
    "present and absent": (
        set_value(["meetings", 0, "attendance", "absent"], ["cl-ee"]),
        [
            (
                "meetings[0] M-2021-01: attendance.absent: cl-ee is also listed "
                "under present."
            )
        ],
    ),
    "account without workspace": (
        set_value(["roles", 0, "slack_user_id"], "U1"),
        ["roles[0] chair: slack_user_id: This also requires slack_team_id."],
    ),
}


RECORDS = {
    "clusters[0] cl-ee": ["clusters", 0],
    "networks[0] cebr": ["networks", 0],
    "themes[3] ai": ["themes", 3],
    "members[1] ext-hta": ["members", 1],
    "offers[1] need-1": ["offers", 1],
    "sig": ["sig"],
}
CLUSTER, NETWORK, THEME, EXTERNAL, NEED, SIG = RECORDS
HISTORY = "objectives_history"


def _form_case(case):
    """Return a corruption of a group and the start of the expected error."""
    record, field, value, reason = case
    steps = [int(step) if step.isdigit() else step for step in field.split(".")]
    path = re.sub(r"\.(\d+)", r"[\1]", field)
    location = f"{record}.{path}" if record == SIG else f"{record}: {path}"
    return set_value([*RECORDS[record], *steps], value), f"{location}: {reason}"


# The group's activity records: each field with a value that its form rejects.
_FORM_FIELDS = {
    "acronym": (CLUSTER, "acronym", "x" * 31, "That's 31 characters; the limit is 30."),
    "city": (CLUSTER, "city", "x" * 81, "That's 81 characters; the limit is 80."),
    "script": (
        CLUSTER,
        "website",
        "javascript:alert(1)",
        "Please enter an address that",
    ),
    "userinfo": (CLUSTER, "website", "https://a@b.org", "Please enter an address that"),
    "plain http": (
        CLUSTER,
        "strategy_url",
        "http://a.org",
        "Please enter an address that",
    ),
    "website type": (CLUSTER, "website", ["a"], "This must be text in quotes."),
    "legal form": (
        CLUSTER,
        "legal_form",
        "x" * 81,
        "That's 81 characters; the limit is 80",
    ),
    "edition": (
        CLUSTER,
        "nuts_version",
        "1999",
        "The supported NUTS editions are 2024",
    ),
    "year": (CLUSTER, "established", 2099, "That year is in the future."),
    "year type": (CLUSTER, "established", "2014", "This must be a whole number."),
    "fraction of a year": (CLUSTER, "established", 2014.5, "This must be a whole"),
    "count": (CLUSTER, "members_care", -1, "Enter a number from 0 to 2147483647."),
    "large count": (CLUSTER, "members_public", 10**8, "Please enter a whole number"),
    "as of": (CLUSTER, "members_as_of", "last year", "I don't recognise the date"),
    "as of later": (CLUSTER, "members_as_of", "2999", "That date is in the future."),
    "staff": (CLUSTER, "staff_fte", 1001, "Enter a number from 0 to 1000."),
    "exact staff": (CLUSTER, "staff_fte", 0.12345, "Please enter a number up to 1000"),
    "true staff": (CLUSTER, "staff_fte", True, "This must be a whole number."),
    "criteria": (CLUSTER, "membership_criteria", "x" * 501, "That's 501 characters"),
    "period": (
        CLUSTER,
        "strategy_period",
        "2025-2020",
        "Please enter years, for example 2019-2023.",
    ),
    "label": (CLUSTER, "excellence_label", "platinum", "Choose one of: none, bronze"),
    "hubs": (CLUSTER, "hubs", {"city": "Narva"}, "This must be a list [ ... ]."),
    "hub region": (CLUSTER, "hubs", [{"city": "A", "nuts": "QQ1"}], "Line 1: there is"),
    "hub name": (CLUSTER, "hubs", [{"city": "x" * 101}], "Line 1 has 101 characters"),
    "many hubs": (
        CLUSTER,
        "hubs",
        [{"city": f"{number}"} for number in range(31)],
        "You've entered 31 lines; the limit is 30.",
    ),
    "network acronym": (
        NETWORK,
        "acronym",
        "x" * 31,
        "That's 31 characters; the limit is 30",
    ),
    "network website": (
        NETWORK,
        "website",
        "ftp://a.org",
        "Please enter an address that",
    ),
    "network scope": (NETWORK, "scope", "galactic", "Choose one of: regional"),
    "liaison": (NETWORK, "liaison", "nobody", "Unknown reference: nobody."),
    "contact": (
        NETWORK,
        "last_contact_on",
        "2999-01-01",
        "That date is in the future.",
    ),
    "contact type": (NETWORK, "last_contact_on", 2021, "This must be text in quotes."),
    "step": (
        NETWORK,
        "next_step",
        "x" * 201,
        "That's 201 characters; the limit is 200",
    ),
    "end": (NETWORK, "ended_on", "soon", "Enter a date such as 2021-03-15."),
    "description": (
        THEME,
        "description",
        "x" * 501,
        "That's 501 characters; the limit is 500.",
    ),
    "organisation": (EXTERNAL, "organisation", "x" * 151, "That's 151 characters"),
    "meetings": (EXTERNAL, "meetings.0", "M-1", "This must be a whole number."),
    "meeting": (EXTERNAL, "meetings.0", 0, "Enter a number from 1 to 999999999."),
    "inviter": (EXTERNAL, "invited_by", "cl-ee", "Unknown reference: cl-ee."),
    "countries": (SIG, "holiday_countries", ["EL"], "Please use the ISO 3166 code GR"),
    "quiet": (SIG, "quiet_from", "25:00", "Please select a time, for example 20:00."),
    "quiet type": (SIG, "quiet_until", 7, "This must be text in quotes."),
    "size": (SIG, "max_clusters", 3, "The maximum can't be lower than the minimum."),
    "history": (SIG, "objectives_history", "x", "This must be a list [ ... ]."),
    "text of history": (
        SIG,
        f"{HISTORY}.0.text",
        "x" * 3001,
        "That's 3001 characters; the limit is 3000.",
    ),
    "day of history": (
        SIG,
        f"{HISTORY}.0.set_on",
        None,
        "This is missing.",
    ),
    "author of history": (
        SIG,
        f"{HISTORY}.0.author",
        "nobody",
        "Unknown reference: nobody.",
    ),
    "need kind": (NEED, "kind", "wish", "Choose one of: need, offer."),
    "need cluster": (NEED, "cluster", "cl-xx", "Unknown reference: cl-xx."),
    "need of nobody": (NEED, "cluster", None, "This is missing."),
    "need theme": (NEED, "theme", "alchemy", "Unknown reference: alchemy."),
    "need practice": (NEED, "practice", "P-99", "Unknown reference: P-99."),
    "need contact": (NEED, "contact", "nobody", "Unknown reference: nobody."),
    "no need": (NEED, "text", "\u200b ...", "Please describe it in a sentence or two"),
    "long need": (
        NEED,
        "text",
        "x" * 301,
        "The limit is 300 characters. Please shorten it by 1",
    ),
    "need without end": (NEED, "until", None, "This is missing."),
    "need for ever": (NEED, "until", "2999-01-01", "The latest date is"),
    "need that ends first": (NEED, "until", "2026-10-31", "This date has passed."),
    "need to come": (NEED, "stated_on", "2999-01-01", "This date is in the future."),
    "need in print": (NEED, "may_print", 1, "This must be true or false."),
    "need state": (NEED, "state", "gone", "Choose one of: open, closed."),
}
BROKEN_FORM_FIELDS = {name: _form_case(case) for name, case in _FORM_FIELDS.items()}


def part_case(case):
    """Return a case's corruption of the full group, its record and its error."""
    record, field, value, reason = case
    *parents, last = [
        *PART_PATHS[record],
        *(int(step) if step.isdigit() else step for step in field.split(".")),
    ]

    def apply(group):
        target = group
        for step in parents:
            target = target[step]
        target[last] = value

    return apply, record, reason
