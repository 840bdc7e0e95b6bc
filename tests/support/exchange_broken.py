"""Ways to corrupt the corpus, each with the expected error report."""

import re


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
