"""The stored sample group produces the paper that its file specifies."""

import re
from datetime import date

import pytest

from bot.services.whitepaper import editions as whitepaper
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents.words import amount

from support.groups import import_sample_group
from support.paper.factories_paper import load

pytestmark = pytest.mark.extended

EXPECTED = load("corpus.json")["expected"]
AS_OF = date.fromisoformat(EXPECTED["as_of"])


@pytest.fixture
def draft(sqlite_database):
    sig = import_sample_group(sqlite_database)
    return documents.build_draft(
        whitepaper.snapshot_for_operator(sqlite_database, sig.id), as_of=AS_OF
    )


def part(markdown, key):
    """Return a section of the paper by its key."""
    return markdown.split(f"{{#sec-{key}}}\n")[1].split("\n## ")[0]


def numbers(keys):
    return [int(key.rpartition("-")[2]) for key in keys]


def test_draft_matches_expected_values(draft):
    markdown = draft.markdown
    boxes = re.findall(
        r"^#### .* \(P-(\d+)\) ", part(markdown, "practices"), re.MULTILINE
    )
    recommendations = re.findall(
        r"^#### .* \(R-(\d+)\) ", part(markdown, "recommendations"), re.MULTILINE
    )

    assert sorted(map(int, boxes)) == numbers(EXPECTED["in_white_paper"])
    assert len(boxes) == EXPECTED["accepted_public"] == 21
    assert (
        len(recommendations) == EXPECTED["recommendations_by_status"]["adopted"] == 10
    )
    assert "Artificial intelligence in health" not in markdown
    assert "No practices on Artificial intelligence in health." in draft.missing
    assert (
        "Executive summary says “eleven times”, but the real count is 10."
        in draft.missing
    )
    assert "met eleven times" in markdown


def test_superseded_decisions_are_marked(draft):
    log = part(draft.markdown, "annex_meetings")

    for ref in numbers(EXPECTED["decisions_superseded"]):
        (row,) = re.findall(rf"^\| D-{ref} \|.*$", log, re.MULTILINE)
        assert "(Superseded by D-15.)" in row
    assert len(re.findall(r"\(Superseded by", log)) == 1


def test_handwritten_text_is_verbatim(draft):
    sections = load("corpus.json")["white_paper"]["sections"]
    by_key = {section["key"]: section for section in sections if section.get("body_md")}

    assert {key for key, section in by_key.items() if section.get("locked")} == set(
        EXPECTED["protected_sections"]
    )
    for key, section in by_key.items():
        region = (
            rf"<!-- sig:begin {key} rev=\d+ sha=\w+ -->\n(.*?)\n<!-- sig:end {key} "
        )
        (body,) = re.findall(region, draft.markdown, re.DOTALL)
        assert body.encode() == section["body_md"].encode()


def test_amounts_are_never_summed(draft):
    amounts = {
        amount(money, practice["funding"]["currency"])
        for practice in load("corpus.json")["practices"]
        if practice["funding"]
        for money in (practice["funding"].get("total"), practice["funding"].get("eu"))
        if money is not None
    }
    # Only the funding lines: authors may mention amounts in their own text.
    lines = re.findall(r"^\*\*Funding\.\*\* .*$", draft.markdown, re.MULTILINE)
    printed = set(re.findall(r"\b[A-Z]{3} \d+(?: \d{3})*", "\n".join(lines)))

    assert {text[:3] for text in printed} == {"EUR", "DKK"}
    assert printed <= amounts


def test_meeting_log_names_no_people(draft):
    log = part(draft.markdown, "annex_meetings")
    corpus = load("corpus.json")
    people = [person["role"] for person in corpus["external_stakeholders"]]

    rows = [row for row in log.splitlines() if re.match(r"\| M-\d+ \|", row)]
    assert len(rows) == len(corpus["meetings"])
    assert not [role for role in people if role in log]


def test_references_are_unique_and_cited(draft):
    annex = part(draft.markdown, "annex_references")
    entries = re.findall(
        r"^(\d+)\. (?=.*\(\[.+\)$).*\n?\{#ref-(\d+)\}", annex, re.MULTILINE
    )
    cited = set(re.findall(r"\]\(#ref-(\d+)\)", draft.markdown))

    assert [int(number) for number, _ in entries] == list(range(1, len(entries) + 1))
    assert {number for number, _ in entries} == {anchor for _, anchor in entries}
    assert cited == {number for number, _ in entries}


def test_only_consenting_people_are_named(draft):
    annex = part(draft.markdown, "annex_contributors")
    corpus = load("corpus.json")
    agreed = {
        practice["submitter_role"]
        for practice in corpus["practices"]
        if practice["consent"]["attribution"] == "name_and_organisation"
    }
    others = {practice["submitter_role"] for practice in corpus["practices"]} - agreed

    assert agreed
    assert not [role for role in others if role and role in annex]


def test_every_cluster_has_roles(draft):
    roles = draft.markdown.split("{#credit-roles}")[1].split("\n## ")[0]

    for cluster in load("corpus.json")["clusters"]:
        assert f"| {cluster['name']} | Conceptualization; Investigation" in roles
