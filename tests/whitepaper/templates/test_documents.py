"""The paper's Markdown and HTML: golden files, and the sample group."""

import os
import re
import subprocess
import sys
import unicodedata
from dataclasses import replace
from datetime import date

import pytest
import yaml

from bot.domain.group.clusters import Cluster, ExternalStakeholder, FactSource, Network
from bot.domain.meetings import Attendance, MeetingStatus, Votes
from bot.domain.practices import (
    Attribution,
    EvidenceLevel,
    Funding,
    GeographicScope,
    PracticeStatus,
    PracticeType,
    Provenance,
    TransferReadiness,
)
from bot.domain.whitepaper import Edition, EditionState, Paper
from bot.domain.whitepaper.changes import with_titles
from templates.whitepaper.documents import drafts as documents

from support.paper.factories_paper import (
    AS_OF,
    THEMES,
    corpus_snapshot,
    load,
    make_consent,
    make_decision,
    make_meeting,
    make_practice,
    make_recommendation,
    make_section,
    make_snapshot,
)
from support.paper.paper_readers import READERS, our_page
from support.paths import DATA, ROOT

pytestmark = pytest.mark.extended

GOLDEN = DATA / "golden"
LATER = date(2021, 12, 15)


@pytest.fixture(scope="module")
def corpus():
    return documents.build_draft(corpus_snapshot(), as_of=AS_OF)


def full_practice():
    name = Attribution.NAME_AND_ORGANISATION
    return make_practice(
        7,
        title="The clinic of the future",
        title_original="Fremtidens ambulatorium",
        language="da",
        summary="Two solutions in one digital course.",
        problem="Visits are planned by the calendar.",
        description="Patients report from home.\nClinicians see who comes.\n\nEnd.",
        organisation="A cluster & friends",
        country="DK",
        nuts="DK04",
        nuts_name="Midtjylland",
        scope=GeographicScope.REGIONAL,
        type=PracticeType.SERVICE,
        themes=("one", "two"),
        start="2019",
        end="2021-06",
        stakeholders="Hospitals and companies.",
        target_groups=("citizens_patients", "smes", "payers"),
        resources="Staff time.",
        funding=Funding(total=1_200_000, eu=600_000, currency="EUR", programme="ERDF"),
        evidence="31 % fewer visits.",
        evidence_level=EvidenceLevel.BEFORE_AFTER,
        difficulties="Two logins.",
        transfer="Needs a tariff.",
        transfer_readiness=TransferReadiness.READY_FOR_TRANSFER,
        trl=8,
        networks=("net",),
        links=("https://example.org/test/clinic", "https://example.org/test/both"),
        attribution=name,
        consent=make_consent(attribution=name),
        author_name="The Author",
        valid_as_of="2020-09-01",
        cluster_key="cl-dk",
        provenance=(Provenance(claim="a fact", status="seed", source="S1"),),
    )


def small_snapshot():
    """Return a snapshot that exercises every template."""
    sections = tuple(
        make_section(key, mode, position=position, title=title, **changes)
        for position, (key, mode, title, changes) in enumerate(
            [
                ("title_page", "generated", "Title page", {}),
                (
                    "colophon",
                    "mixed",
                    "About",
                    {"body": "Our views.[^1]\n\n[^1]: Ours."},
                ),
                ("executive_summary", "mixed", "Summary", {"owner": "secretariat"}),
                (
                    "introduction",
                    "handwritten",
                    "Introduction",
                    {"owner": "chair", "due_on": date(2021, 3, 1)},
                ),
                ("methodology", "generated", "How this paper was made", {}),
                ("state_of_play", "mixed", "State of play", {"body": ""}),
                ("practices", "generated", "Practices", {}),
                (
                    "analysis",
                    "handwritten",
                    "Analysis",
                    {"body": "# Ahead?\n\nYes.[^1]\n\n[^1]: No.\n", "revision": 7},
                ),
                ("recommendations", "generated", "Recommendations", {}),
                ("networks", "generated", "Networks", {}),
                ("annex_contributors", "generated", "Annex A", {}),
                ("annex_register", "generated", "Annex B", {}),
                ("annex_meetings", "generated", "Annex C", {}),
                ("annex_references", "mixed", "Annex D", {"body": "More to read."}),
                ("annex_funding", "generated", "Annex E", {}),
            ]
        )
    )
    return make_snapshot(
        group_name="The group",
        objectives="Exchange practices.\n\nWrite a paper.",
        paper=Paper(
            title="A paper: with a colon",
            subtitle='And a "subtitle"',
            status="drafting",
            sections=sections,
        ),
        clusters=(
            Cluster(
                key="cl-dk",
                name="A Danish cluster",
                name_original="En dansk klynge",
                language="da",
                country="DK",
                nuts="DK03",
                nuts_name="Syddanmark",
                scope="national",
                members_total=240,
                members_companies=170,
                s3_priorities=("Life science",),
                networks=("net",),
            ),
            Cluster(key="cl-ee", name="An Estonian cluster", country="EE"),
        ),
        externals=(
            ExternalStakeholder(
                key="ext",
                role="manager",
                kind="care_provider",
                country="FI",
                zone=None,
                sponsor="cl-dk",
            ),
        ),
        networks=(
            Network(
                slug="net", name="The network", kind="network", relation="member_of"
            ),
        ),
        practices=(
            make_practice(
                3,
                themes=("one",),
                links=("https://example.org/test/both",),
                consent=make_consent(attribution=Attribution.ANONYMOUS),
            ),
            full_practice(),
            make_practice(8, status=PracticeStatus.REJECTED, title="Never printed"),
        ),
        recommendations=(
            make_recommendation(
                1,
                title="Talk first",
                addressees=("regional", "eu"),
                evidence=(3, 7),
                horizon="short",
                decision=2,
                dissent="One cluster disagrees.",
            ),
            make_recommendation(
                2, title="Then buy", addressees=("national", "regional")
            ),
        ),
        meetings=(
            make_meeting(
                1,
                attendance=Attendance(present=("cl-dk", "cl-ee")),
                decisions=(
                    make_decision(1),
                    make_decision(
                        2,
                        supersedes=1,
                        kind="vote",
                        votes=Votes(in_favour=2, against=0, abstain=1),
                    ),
                ),
            ),
            make_meeting(2, moved_from=date(2021, 2, 9)),
            make_meeting(3, status=MeetingStatus.SCHEDULED),
        ),
        decisions=(
            make_decision(
                3,
                kind="written_procedure",
                votes=Votes(in_favour=1, against=0, abstain=0),
                decided_on=date(2021, 3, 1),
            ),
        ),
        sources=(FactSource(key="S1", status="seed", where="A *report*, 2020"),),
        editions=(
            Edition(
                version="0.1",
                as_of=date(2021, 1, 1),
                sha256="",
                fingerprint="",
                summary="First practices.",
                state=EditionState.PUBLISHED,
            ),
            Edition(version="0.2", as_of=date(2021, 2, 1), sha256="", fingerprint=""),
        ),
    )


def compare_with_golden(name, content):
    path = GOLDEN / name
    if os.environ.get("UPDATE_GOLDEN"):
        path.write_text(content, encoding="utf-8")
    assert content == path.read_text(encoding="utf-8")


# --- Golden files ---


def test_markdown_matches_golden_file():
    draft = documents.build_draft(small_snapshot(), as_of=AS_OF)

    compare_with_golden("paper.md", draft.markdown)


def test_html_matches_golden_file():
    draft = documents.build_draft(small_snapshot(), as_of=AS_OF)
    without_style = re.sub(r"(?s)<style>.*</style>\n", "", draft.html)

    compare_with_golden("paper.html", without_style)


def test_empty_paper_has_prompts_in_markdown_only():
    draft = documents.build_draft(make_snapshot(), as_of=AS_OF)

    assert "*To be written: why this subject matters" in draft.markdown
    assert "To be written" not in draft.html
    assert draft.counts.practices == 0


def test_draft_provides_edition_and_files(corpus):
    assert (corpus.version, corpus.as_of) == ("0.1", AS_OF)
    assert corpus.files() == {
        "white-paper-0.1.md": corpus.markdown.encode(),
        "white-paper-0.1.html": corpus.html.encode(),
    }
    assert corpus.edition.markdown == corpus.markdown
    assert corpus.edition.fingerprint == corpus.fingerprint


# --- The sample group ---


def test_front_matter_has_title_page_details(corpus):
    front = yaml.safe_load(corpus.markdown.split("---\n")[1])

    assert front == {
        "title": "Digitalisation in Health and the Role of Clusters",
        "subtitle": (
            "Practices and recommendations of the special interest group on "
            "digitalisation"
        ),
        "group": "CEBR special interest group on digitalisation",
        "version": "0.1",
        "snapshot": corpus.fingerprint[:16],
        "date": "2021-11-15",
        "status": "consultation",
        "language": "en",
        "licence": "CC-BY-4.0",
        "layout": "report",
        "accent": "0B3D75",
        "design": "2",
    }


def test_only_printed_practices_appear_each_once(corpus):
    heading = re.compile(r"^#### .* \((P-\d+)\) \{#(p-\d+)\}$", re.MULTILINE)
    boxes = heading.findall(corpus.markdown)
    titles = {item["id"]: item["title"] for item in load("corpus.json")["practices"]}
    expected = load("corpus.json")["expected"]["in_white_paper"]

    assert sorted(ref for ref, _ in boxes) == sorted(
        f"P-{int(key[2:])}" for key in expected
    )
    assert all(ref.lower() == anchor for ref, anchor in boxes)
    for absent in ("P-21", "P-22", "P-24"):
        assert absent not in corpus.markdown
        assert titles[absent] not in corpus.markdown


def test_rejected_recommendations_are_omitted(corpus):
    for absent in ("R-11", "R-12", "trial year", "Open the white paper's practice"):
        assert absent not in corpus.markdown


def test_anonymous_practice_has_no_submitter(corpus):
    box = re.search(r"(?s)\{#p-17\}.*?\n#### ", corpus.markdown)[0]
    credited = [case for case in corpus.document.register if case.submitted_by]

    assert "Contributed by" not in box
    assert corpus.markdown.count("**Contributed by:**") == len(credited) > 0


def test_empty_theme_is_reported_but_not_printed(corpus):
    assert "No practices on Artificial intelligence in health." in corpus.missing
    assert "Artificial intelligence in health" not in corpus.markdown


def test_superseded_decision_is_marked(corpus):
    row = re.search(r"^\| D-11 \|.*$", corpus.markdown, re.MULTILINE)[0]

    assert "(Superseded by D-15.)" in row


def test_amounts_keep_currency_and_are_not_summed(corpus):
    assert "DKK 21 000 000" in corpus.markdown
    assert "EUR 1 200 000" in corpus.markdown
    money = [
        item["funding"]["total"]
        for item in load("corpus.json")["practices"]
        if item["funding"] and item["funding"]["total"]
    ]
    assert f"{sum(money):,}".replace(",", " ") not in corpus.markdown


def test_handwritten_bodies_are_verbatim(corpus):
    for section in load("corpus.json")["white_paper"]["sections"]:
        if section.get("body_md") is not None:
            begin = f"<!-- sig:begin {section['key']} rev=1 sha="
            rest = corpus.markdown.split(begin)[1].split("-->\n", 1)[1]
            end = f"\n<!-- sig:end {section['key']} -->"
            assert rest[: rest.index(end)] == section["body_md"]


@pytest.mark.parametrize("name", READERS)
def test_all_parsers_see_same_headings_and_tables(corpus, name):
    page = READERS[name](corpus.markdown)
    reference = our_page(corpus.markdown)

    assert page.outline == reference.outline
    assert page.shapes == reference.shapes
    assert all(len(set(shape)) == 1 for shape in page.shapes)


def test_internal_links_resolve(corpus):
    page = our_page(corpus.markdown)
    ids = re.findall(r' id="([^"]*)"', corpus.html)

    assert {link[1:] for link in page.links if link.startswith("#")} <= set(ids)
    assert len(ids) == len(set(ids))


def test_contents_has_one_entry_per_heading(corpus):
    contents = re.search(r"(?s)<nav.*?</nav>", corpus.html)[0]
    headings = our_page(corpus.markdown).outline[1:]

    assert contents.count("<li") == contents.count("</li>") == len(headings)
    assert contents.count("<ol>") == contents.count("</ol>")


def test_files_are_clean_utf_8(corpus):
    for text in (corpus.markdown, corpus.html):
        assert text.encode("utf-8").decode("utf-8") == text
        assert unicodedata.is_normalized("NFC", text)
        assert not re.search(
            "[\x00-\x09\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]", text
        )
        assert text.endswith("\n")
        assert not text.endswith("\n\n")


# --- Editions ---


@pytest.mark.slow
def test_output_is_reproducible_across_processes(corpus):
    code = (
        "import sys\n"
        "from support.paper.factories_paper import AS_OF, corpus_snapshot\n"
        "from templates.whitepaper import documents\n"
        "draft = documents.build_draft(corpus_snapshot(), as_of=AS_OF)\n"
        "sys.stdout.buffer.write(b''.join(draft.files().values()))\n"
    )
    root = ROOT
    for seed in ("1", "2"):
        process = subprocess.run(  # noqa: S603 - our own interpreter and code
            [sys.executable, "-c", code],
            env=os.environ
            | {"PYTHONPATH": f"{root}:{root / 'tests'}", "PYTHONHASHSEED": seed},
            capture_output=True,
            check=True,
            cwd=root,
        )
        assert process.stdout == b"".join(corpus.files().values())


def test_later_unchanged_draft_reuses_edition(corpus):
    snapshot = replace(corpus_snapshot(), editions=(corpus.edition,))
    redraft = documents.build_draft(snapshot, as_of=LATER)

    assert redraft.files() == corpus.files()
    assert redraft.fingerprint == corpus.fingerprint


def test_change_creates_next_edition(corpus):
    snapshot = corpus_snapshot()
    updated = replace(
        snapshot,
        practices=snapshot.practices[1:],
        editions=(replace(corpus.edition, summary="Twenty-one practices."),),
    )
    draft = documents.build_draft(updated, as_of=LATER)
    redraft = documents.build_draft(
        replace(updated, editions=(*updated.editions, draft.edition)), as_of=AS_OF
    )

    assert (draft.version, draft.as_of) == ("0.2", LATER)
    assert draft.edition.summary == "Removed: P-1. Updated: R-9."
    title = next(r.title for r in snapshot.recommendations if r.number == 9)
    titled = with_titles(draft.edition.summary, updated)
    assert titled == f"Removed: P-1. Updated: R-9 “{title}”."
    assert "Earlier versions" not in draft.markdown  # 0.1 was only a draft
    assert redraft.files() == draft.files()


def test_only_changed_lines_differ_between_drafts(corpus):
    snapshot = corpus_snapshot()
    sections = tuple(
        replace(section, body=section.body + "One more line.\n", revision=2)
        if section.key == "introduction"
        else section
        for section in snapshot.paper.sections
    )
    updated = replace(snapshot, paper=replace(snapshot.paper, sections=sections))
    draft = documents.build_draft(updated, as_of=AS_OF)
    old = corpus.markdown.splitlines()
    new = draft.markdown.splitlines()

    stamped = ("snapshot: ", "<!-- sig:begin introduction")

    assert [line for line in old if line not in new] == [
        line for line in old if line.startswith(stamped)
    ]
    assert [line for line in new if line not in old][2:] == ["One more line."]


# --- Gaps ---


def test_gaps_are_described_in_sentences(corpus):
    assert corpus.missing == (
        "No practices on Artificial intelligence in health.",
        "Executive summary says “eleven times”, but the real count is 10.",
        "Supported by fewer than 2 practices: R-3, R-7 and R-8.",
        "Evidence from fewer than 2 countries: R-4.",
        "Information more than 2 years old: P-15, P-18, P-19 and P-23.",
        "Not cited by any recommendation: P-3, P-7, P-17, P-19, P-20 and P-23.",
        "2 practices are still under review.",
        "1 practice is not accepted.",
    )


def test_unwritten_section_gap_names_owner_and_date():
    missing = documents.build_draft(small_snapshot(), as_of=AS_OF).missing

    assert missing[:2] == (
        "Summary hasn't been written yet (the secretariat).",
        "Introduction hasn't been written yet (the chair, due 1 March 2021).",
    )
    assert THEMES[1].label not in " ".join(missing)
