"""The overview table, key numbers and key facts in a returned draft."""

import re
from dataclasses import replace

import pytest

from bot.domain.practices import Funding, PracticeLabel
from bot.domain.practices.content import (
    EvidenceLevel,
    GeographicScope,
    PracticeType,
    TransferReadiness,
)
from bot.domain.whitepaper.changes import compare_editions
from bot.domain.whitepaper.former_layout import without_new_facts
from bot.services import practices
from bot.services.whitepaper import editions as whitepaper
from bot.uploads.whitepaper import read_upload
from storage.common.statements import update_rows
from storage.tables import OrganisationRow
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.paper_import.findings import advice_for

from support.paper.corrected_paper import NIGHT_LINE, PANEL, seed_records

pytestmark = pytest.mark.extended

GENE_BANK = replace(
    NIGHT_LINE,
    title="Gene bank",
    organisation="Government of Estonia",
    type=PracticeType.POLICY,
    scope=GeographicScope.NATIONAL,
    evidence="Donors gave EUR 180 000.",
    evidence_level=EvidenceLevel.SURVEY,
    transfer="Ask early.",
    transfer_readiness=TransferReadiness.PILOT,
)
FORMER_LAYOUT = {
    "Estonia · National policy": "Estonia · Estonia · Policy · National scope",
    "Results.** Donors": "Results (survey).** Donors",
    "others.** Ask": "others (still a pilot).** Ask",
    "**Level of evidence:** Survey\n\n": "",
    "**Readiness for transfer:** Still a pilot\n\n": "",
    'design: "2"\n': "",
}


@pytest.fixture
def paper(sqlite_database):
    paper = seed_records(sqlite_database)
    paper.add(GENE_BANK)
    for title in ("Test ward", "Vouchers"):
        paper.add(replace(PANEL, title=title))
    return paper


def add_enough_for_results_in_the_table(paper):
    for number in range(5):
        paper.add(replace(PANEL, title=f"Panel {number}"))


def import_word(paper, word):
    return paper.import_version(paper.read(word).plain, paper.chair)


def test_corrected_result_reaches_the_table(paper):
    add_enough_for_results_in_the_table(paper)
    word = paper.word()
    word.append("Results. Donors", " More followed.")

    plan = import_word(paper, word)

    assert not any([plan.generated, plan.bodies, plan.unplaced, plan.kept])
    assert "sec-practices" in {edit.anchor for edit in plan.knock_on}
    assert "| Estonia | Donors gave EUR 180 000. More followed. |" in paper.draft()


def test_edited_tables_are_explained_and_never_become_text(paper):
    word = paper.word()
    word.append("Results. Donors", " More followed.")
    numbers, overview = word.document.tables
    numbers.cell(0, 0).text = "99"
    for row in overview.rows[2:]:
        overview._tbl.remove(row._tr)
    overview.cell(1, 2).text = "Something else entirely."

    plan = import_word(paper, word)

    assert not any([plan.bodies, plan.unplaced])
    reasons = {advice_for(edit).reason[:13] for edit in plan.generated}
    assert reasons == {"These numbers", "This table re"}


@pytest.mark.parametrize(
    ("typed", "organisation", "region"),
    [
        ("Health Board", "Health Board", None),
        ("Government of Estonia · Tartu, Estonia", "Government of Estonia", "Tartu"),
    ],
)
def test_facts_without_a_printed_place_are_corrected(
    paper, typed, organisation, region
):
    draft = paper.draft().replace("Government of Estonia ·", f"{typed} ·")

    plan = paper.import_draft(draft, paper.chair).plan

    content = paper.practice(3).content
    assert not any([plan.generated, plan.conflicts])
    assert (content.organisation, content.country) == (organisation, "EE")
    assert content.nuts_name == region


def test_former_layout_is_no_change(paper):
    snapshot, as_of = paper.do(whitepaper.load_snapshot)
    edition = documents.build_draft(snapshot, as_of=as_of).edition
    blocks = edition.markdown.split("\n\n")
    former = "\n\n".join(block for block in blocks if not block.startswith("|"))
    for new, old in FORMER_LAYOUT.items():
        assert new in former
        former = former.replace(new, old)
    paper.do(whitepaper.save_edition, edition=replace(edition, markdown=former))

    plan = paper.import_draft(former.replace("Ask early", "Ask now"), paper.chair).plan

    assert not any([plan.generated, plan.kept, plan.knock_on])
    assert paper.practice(3).content == replace(GENE_BANK, transfer="Ask now.")
    assert "P-3" not in compare_editions(former, edition.markdown).summary
    regraded = edition.markdown.replace("** Survey", "** Monitoring data")
    assert "P-3" in compare_editions(former, regraded).summary


def test_total_follows_an_amount_that_is_all_from_the_eu(paper):
    paper.edit_in_slack(3, funding=Funding(total=900, eu=900, currency="EUR"))

    paper.import_draft(paper.draft().replace("EUR 900", "EUR 950"), paper.chair)

    funding = paper.practice(3).content.funding
    assert (funding.total, funding.eu) == (950, 950)


def test_lessons_learnt_are_labelled_in_the_table_and_not_highlighted(paper):
    add_enough_for_results_in_the_table(paper)
    paper.edit_in_slack(1, paper.author, transfer="Do not try this.")
    label = PracticeLabel.LESSONS_LEARNT
    paper.do(
        practices.accept, paper.chair, practice_id=paper.practice(1).id, label=label
    )

    assert "| (Lessons learnt) Transfers went" in paper.draft()
    assert "“Transfers went" not in paper.draft()


def test_member_named_after_its_country_is_no_edit(paper):
    with paper.group.database.begin() as session:
        for name in ("Estonia", "Latvia"):
            update_rows(session, OrganisationRow, {"name": f"Care {name}"}, name=name)
    lines = paper.draft().split("---\n", 2)[2].split("\n")

    text = "\n".join(line for line in lines if "<!--" not in line)

    file = read_upload(paper.group.database, paper.group.sig.id, text.encode()).plain
    plan = paper.preview_import(file.data.decode()).plan

    assert not file.notes
    assert "- Care Estonia" in lines
    assert plan.generated == ()


@pytest.mark.parametrize("is_former", [True, False])
def test_credit_and_funding_in_the_former_layout_are_no_change(paper, is_former):
    yearly = Funding(total=700, currency="EUR")
    paper.edit_in_slack(1, funding=yearly, resources="EUR 700 a year")
    paper.edit_in_slack(3, funding=Funding(total=900, eu=900, currency="EUR"))
    snapshot, as_of = paper.do(whitepaper.load_snapshot)
    edition = documents.build_draft(snapshot, as_of=as_of).edition
    old, credits_removed = re.subn(r"\n\n\*\*Contributed by:.*", "", edition.markdown)
    old = old.replace("EUR 900", "EUR 900, including EUR 900")
    old = old.replace("700 a year", "700 a year\n\n**Funding.** EUR 700")
    if is_former:
        old = old.replace('design: "2"\n', "")
    paper.do(whitepaper.save_edition, edition=replace(edition, markdown=old))

    plan = paper.import_draft(old.replace("Ask early", "Ask now"), paper.chair).plan

    assert credits_removed
    assert bool(plan.kept) != is_former
    assert ("P-" in compare_editions(old, edition.markdown).summary) != is_former
    assert paper.practice(1).content.funding == yearly


@pytest.mark.parametrize(
    ("credit", "is_same"), [("Ann, Alder", True), ("Alder", False)]
)
def test_withdrawn_name_is_a_change_but_a_newly_printed_stage_is_not(credit, is_same):
    former = "Port · Estonia\n\n**Contributed by:** Ann, Port"
    latest = f"Port · Estonia · Pilot\n\n**Contributed by:** {credit}"

    old, new = without_new_facts([former, latest])

    assert (old == new) == is_same


def test_long_result_in_an_earlier_draft_is_no_edit(paper):
    result = "Donors came back."
    text = f"We ask.\n\n**Results**\n\n{result}{' They gave more.' * 50}"
    paper.add(replace(PANEL, title="Donors", description=text, evidence=result))
    snapshot, as_of = paper.do(whitepaper.load_snapshot)
    edition = documents.build_draft(snapshot, as_of=as_of).edition
    old = edition.markdown.replace(f"{result} (…)", "See the full text.")
    paper.do(whitepaper.save_edition, edition=replace(edition, markdown=old))

    plan = paper.preview_import(old.replace("Ask early", "Ask now")).plan

    assert old != edition.markdown
    assert paper.preview_import(old).plan.changes_nothing
    assert len(plan.records) == 1
    assert not any([plan.generated, plan.bodies, plan.unplaced, plan.conflicts])
