"""A written summary keeps its unedited key messages and results up to date."""

from dataclasses import replace

import pytest

from bot.domain.whitepaper import EditionState
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.editors_check.checks import PaperProblem, check
from bot.domain.whitepaper.markup.markers import Region, split_regions
from bot.domain.whitepaper.models import SUMMARY
from bot.domain.whitepaper.outline import DEFAULT_SECTIONS
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents import publications, summaries

from support.paper.factories_paper import AS_OF, corpus_snapshot, make_recommendation
from support.paper.young_group import short_practice, young_group

pytestmark = pytest.mark.extended

OPENING = "Europe lacks buyers."
CORRECTED = "Outpatient visits fell by 27% in the first year, across 390 patients."
NEW = make_recommendation(3, statement="Regions should pay for outcomes.")


def printed(snapshot):
    markdown = documents.build_draft(snapshot, as_of=AS_OF).markdown
    regions = (part for part in split_regions(markdown) if isinstance(part, Region))
    return next(region.body for region in regions if region.key == SUMMARY)


def edited(edit=lambda text: text, snapshot=None):
    """Return the group after an editor has rewritten the summary's first paragraph."""
    snapshot = snapshot or young_group()
    checksums = summaries.new_checksums(assemble(snapshot, as_of=AS_OF))
    known = " ".join([snapshot.paper.automatic_text or "", *checksums])
    _, _, rest = printed(snapshot).partition("\n\n")
    body = edit(f"{OPENING}\n\n{rest}")
    sections = tuple(
        replace(section, body=body) if section.key == SUMMARY else section
        for section in DEFAULT_SECTIONS
    )
    paper = replace(snapshot.paper, sections=sections, automatic_text=known)
    return replace(snapshot, paper=paper)


def corrected(snapshot, evidence=CORRECTED):
    first = short_practice(1, evidence=evidence)
    return replace(snapshot, practices=(first, *snapshot.practices[1:]))


def adopted(snapshot):
    return replace(snapshot, recommendations=(*snapshot.recommendations, NEW))


def wrong_figures(snapshot):
    findings = check(assemble(snapshot, as_of=AS_OF))
    problem = PaperProblem.WRONG_FIGURE
    return [finding.detail for finding in findings if finding.problem is problem]


def test_unedited_lists_follow_the_records():
    snapshot = adopted(corrected(edited()))

    summary = printed(snapshot)

    assert summary.startswith(OPENING)
    assert CORRECTED in summary
    assert "31%" not in summary
    assert "- Regions should pay for outcomes (R-3)." in summary
    assert wrong_figures(snapshot) == []


def test_edited_line_is_kept_and_checked():
    snapshot = corrected(edited(lambda text: text.replace("Outpatient", "Clinic")))

    assert "Clinic visits fell by 31%" in printed(snapshot)
    assert wrong_figures(snapshot) == ["31%", "420 patients"]


def test_other_lines_of_an_edited_list_stay_live():
    snapshot = corrected(edited(lambda text: text.replace("share of bids", "share")))

    summary = printed(snapshot)

    assert "The share from small companies" in summary
    assert CORRECTED in summary


def test_deleted_line_does_not_come_back():
    def delete(text):
        return "\n".join(line for line in text.split("\n") if "(R-2)" not in line)

    assert "(R-2)" not in printed(corrected(edited(delete)))


@pytest.mark.parametrize("word", ["share of bids", "no such words"])
def test_result_of_a_withdrawn_practice_is_removed(word):
    snapshot = edited(lambda text: text.replace(word, "share"))

    summary = printed(replace(snapshot, practices=snapshot.practices[1:]))

    assert "wound care" not in summary


def test_heading_goes_with_its_list():
    summary = printed(replace(edited(), recommendations=()))

    assert summary.startswith(f"{OPENING}\n\n### Reported results\n\n- ")


def test_summary_stays_live_after_a_second_edit():
    again = edited(snapshot=corrected(edited()))

    summary = printed(corrected(again, "Visits fell by 12% in the second year."))

    assert "12% in the second year" in summary


def test_summary_of_an_earlier_release_is_recognised_by_its_draft():
    draft = documents.build_draft(young_group(), as_of=AS_OF).edition
    snapshot = corrected(edited())
    paper = replace(snapshot.paper, automatic_text=None)

    assert "31%" in printed(replace(snapshot, paper=paper))
    assert CORRECTED in printed(replace(snapshot, paper=paper, editions=(draft,)))


def test_own_summary_is_printed_byte_for_byte():
    own = "Ours.  \n\n\n### Key messages\n\n* Buy more (R-1).\n\n"

    assert printed(adopted(edited(lambda _: own))) == own


def test_position_paper_has_the_live_summary():
    draft = documents.build_draft(corrected(edited()), as_of=AS_OF)

    text = publications.markdown(draft, publications.PublicationKind.POSITION, ())

    assert "31%" not in text


def test_theme_introduction_does_not_repeat_its_practices():
    themed = tuple(
        short_practice(n + 1, themes=("t1",), difficulties="Funding ran out.")
        for n in range(4)
    )
    paper = assemble(replace(young_group(), practices=themed), as_of=AS_OF)

    assert not summaries.default_texts(paper)["theme-t1"]


@pytest.mark.parametrize(
    "group", [young_group, pytest.param(corpus_snapshot, marks=pytest.mark.slow)]
)
def test_unchanged_records_are_no_news(group):
    snapshot = group()
    edition = documents.build_draft(snapshot, as_of=AS_OF).edition
    editions = (replace(edition, state=EditionState.PUBLISHED),)

    assert assemble(
        replace(snapshot, editions=editions), as_of=AS_OF
    ).whats_new.is_empty
