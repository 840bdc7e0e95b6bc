"""The analysis is generated for each draft, around what editors wrote."""

import json
import re
from dataclasses import replace

import pytest

from bot.domain.whitepaper.editors_check.checks import PaperProblem
from bot.domain.whitepaper.markup.markers import with_bodies
from bot.domain.whitepaper.states import MergeOutcome
from bot.services.whitepaper import automatic_text, editions, publishing, sections
from templates.whitepaper.documents import drafts
from templates.whitepaper.documents.analysis import form_text

from support.paper.corrected_paper import seed_records
from support.paper.obstacles import (
    add_paragraph,
    add_reports,
    analysis,
    findings,
    publish,
    send,
    set_kinds,
    under,
    withdraw,
)
from support.paths import DATA

TABLE = "| Obstacle | Practices"
END = "<!-- sig:end analysis"
RELEASED = json.loads((DATA / "released_files/0.5-analysis.json").read_bytes())


@pytest.fixture
def paper(sqlite_database):
    return seed_records(sqlite_database, add_reports)


def test_table_counts_the_shared_obstacles_and_nothing_is_quoted_twice(paper):
    text = analysis(paper)

    assert "| Funding | 3 (P-3, P-4 and P-6) | Estonia and Latvia | None |" in text
    assert "Language" not in text
    assert re.findall(r"### \w+|P-\d(?=\): )", text) == [
        *("### Funding", "P-3", "P-6"),
        *("### Staffing", "P-5", "P-4"),
    ]


def test_complaint_is_not_quoted_under_another_of_its_kinds(paper):
    paper.edit_in_slack(5, difficulties="")
    paper.edit_in_slack(4, difficulties="We found no nurses.")
    assert "no nurses" in under(paper, "Staffing")

    paper.edit_in_slack(4, difficulties="Our budget was cut.")

    assert "budget" not in under(paper, "Staffing")
    assert under(paper, "Funding").count("): “") == 2


def test_only_the_editors_words_are_stored_and_new_obstacles_appear(paper):
    word = paper.word()
    word.append("(Estonia, P-3): “The grant", " Funders must act.")
    assert not send(paper, word).generated

    set_kinds(paper, 5, "language")
    withdraw(paper, 3)

    assert paper.body("analysis") == (
        "[Table of obstacles]\n\n### Funding\n\n[Quotations]\n\nFunders must act."
    )
    assert "| Language | 2 " in analysis(paper)
    assert "Staffing" not in analysis(paper)
    assert "Funders must act." in under(paper, "Funding")
    assert "The grant ends" not in paper.draft()


def test_text_written_before_any_obstacle_is_shared_does_not_replace_them(paper):
    for number in (4, 6):
        set_kinds(paper, number)
    paper.import_draft(with_bodies(paper.draft(), {"analysis": "We met."}))
    assert "[Table" not in paper.draft()

    set_kinds(paper, 4, "funding")

    assert f"We met.\n\n{TABLE}" in analysis(paper)


@pytest.mark.extended
def test_commentary_from_two_older_files_stays_with_its_obstacle(paper):
    draft = paper.draft()
    first = add_paragraph(draft, "### Staffing", "Money matters.")
    second = add_paragraph(draft, "- *Video* (Brazil, P-5): “Nurses", "They say:")
    second = add_paragraph(second, END, "### Our view\n\nAct now.")
    set_kinds(paper, 1, "staff")
    withdraw(paper, 6)

    for file, caller in ((first, paper.chair), (second, paper.editor)):
        plan = paper.import_draft(file, caller).plan
        assert not any([plan.conflicts, plan.generated])

    assert re.findall(r"### (\w+)", analysis(paper)) == ["Staffing", "Funding", "Our"]
    assert "They say:\n\n- *Video*" in under(paper, "Staffing")
    assert "Money matters." in under(paper, "Funding")
    assert "Nobody pays" not in paper.draft()


@pytest.mark.extended
def test_correcting_a_quotation_corrects_the_practice(paper):
    word = paper.word()
    word.replace(
        "(Latvia, P-6): “Nobody", "Kiosk (Latvia, P-6): “No one pays after the grant.”"
    )
    word.append("We run Kiosk", " It is small.")

    plan = send(paper, word)

    assert not any([plan.generated, plan.bodies])
    assert paper.practice(6).content.difficulties == "No one pays after the grant."
    assert "It is small." in paper.draft()
    assert "Nobody pays" not in paper.draft()


def test_corrected_quotation_conflicts_with_its_authors_correction(paper):
    edited = paper.draft().replace(
        "“The grant ends in May", "“The grant ends in spring"
    )
    paper.edit_in_slack(3, difficulties="The grant ends in June.")

    (conflict,) = paper.import_draft(edited, paper.chair).plan.conflicts

    assert conflict.edited == "The grant ends in spring."


@pytest.mark.extended
@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("“The grant ends in May.”", "‘The grant ends in May.’"),
        ("“The grant ends in May.”", '"The grant ends in May".'),
        ("“The grant ends in May.”", "“The grant ends.”"),
        ("“The grant ends in May.”", "“The grant […] in May.”"),
        ("“The grant ends in May.”", "“No cash.”"),
        ("“The grant ends in May.”", "“The grant ends in May.” (sic)"),
        ("(Estonia, P-3): “The grant", "(Estonia): “The grant"),
        ("- *Home calls* (Estonia, P-3): “The grant ends in May.”\n", ""),
        ("“The grant ends in May.”", "“People like Home calls.”"),
        ("in May.”\n", "in May.”\n- Home calls (P-3): “The loan ends in May.”\n"),
        ("| Funding | 3", "| Funding | 7"),
        (TABLE, "| Barrier | Cases"),
        ("### Funding", "### Money"),
    ],
)
def test_other_change_to_a_generated_line_is_listed_as_not_imported(paper, old, new):
    plan = paper.import_draft(paper.draft().replace(old, new), paper.chair).plan

    assert not any([plan.bodies, plan.records])
    assert [edit.anchor for edit in plan.generated] == ["sec-analysis"]


@pytest.mark.extended
def test_editors_can_replace_the_whole_analysis_and_get_it_back(paper):
    own = "### Funding\n\nOur own words."
    plan = paper.import_draft(with_bodies(paper.draft(), {"analysis": own})).plan
    assert not plan.generated
    paper.import_draft(paper.draft().replace("own words", "own view"))
    assert paper.body("analysis") == "### Funding\n\nOur own view."
    assert TABLE not in analysis(paper)

    paper.write("analysis", "")

    assert TABLE in analysis(paper)


def test_form_has_a_place_under_each_obstacle_and_lapsed_ones_are_reported(paper):
    document = paper.do(editions.current_document)
    text = form_text(
        document, next(s for s in document.sections if s.key == "analysis")
    )
    stored = paper.stored("analysis")
    revision = stored.section.revision
    paper.do(sections.save, section_id=stored.id, base_revision=revision, body=text)
    assert not paper.body("analysis")
    paper.write(
        "analysis", add_paragraph(text, "### Conclusions", "Employers must act.")
    )

    withdraw(paper, 5)

    assert "Employers must act." in under(paper, "Staffing")
    problem = PaperProblem.OUTDATED_OBSTACLE
    assert [f.detail for f in findings(paper) if f.problem is problem] == ["staffing"]


def import_released_draft(paper):
    snapshot, as_of = paper.do(editions.load_snapshot)
    edition = drafts.build_draft(snapshot, as_of=as_of).edition
    text = with_bodies(edition.markdown, {"analysis": RELEASED["automatic"]})
    paper.do(editions.save_edition, edition=replace(edition, markdown=text))
    paper.import_draft(with_bodies(text, {"analysis": RELEASED["edited"]}), paper.chair)


def store_released_text(paper):
    paper.do(automatic_text.remember, checksums=RELEASED["checksums"])
    paper.write("analysis", RELEASED["edited"])
    assert "#### Finding people" in under(paper, "Staffing")


@pytest.mark.extended
@pytest.mark.parametrize("arrive", [import_released_draft, store_released_text])
def test_analysis_of_the_last_release_keeps_the_editors_words(paper, arrive):
    paper.edit_in_slack(
        6, difficulties="Nobody pays after 2025.", difficulty_kinds=("funding",)
    )
    arrive(paper)

    withdraw(paper, 3)

    text = analysis(paper)
    assert f"We met twice.\n\n{TABLE}" in text
    for own in ("This worries us.", "Funders must act.", "No one pays"):
        assert under(paper, "Funding").count(own) == 1
    for generated in ("The grant", "Nobody pays", "report difficulties", "that cites"):
        assert generated not in text


def three_editions(paper):
    word = paper.word()
    word.append("(Latvia, P-6): “Nobody", " Funders must act.")
    send(paper, word)
    yield publish(paper)
    paper.edit_in_slack(
        1, difficulties="Few callers speak Estonian.", difficulty_kinds=("language",)
    )
    yield publish(paper)
    withdraw(paper, 6)
    yield publish(paper)


@pytest.mark.extended
def test_summary_and_analysis_agree_in_three_editions(paper):
    numbers = {"two": "2", "three": "3"}
    sizes = []
    for edition in three_editions(paper):
        text = edition.markdown
        named = re.findall(r"(\w+) \((\w+) practices\)", text)
        rows = re.findall(r"\| (\w+) \| (\d) \(", text)
        assert rows == [(name.title(), numbers[word]) for name, word in named]
        assert "Funders must act." in text
        sizes.append(len(rows))

    assert sizes == [2, 3, 2]
    assert "Nobody pays" not in text


def test_each_obstacle_quotes_its_own_sentence_and_corrects_only_that(paper):
    withdraw(paper, 6)
    text = "Money! We had no money. Our staff was leaving."
    paper.edit_in_slack(4, difficulties=text)
    assert "P-4): “We had no money.”" in under(paper, "Funding")
    assert "P-4): “Our staff was leaving.”" in under(paper, "Staffing")

    edited = paper.draft().replace("“Our staff was", "“Our staff were")
    paper.import_draft(edited.replace("no money.”", "no funds.”"), paper.chair)

    corrected = "Money! We had no funds. Our staff were leaving."
    assert paper.practice(4).content.difficulties == corrected


@pytest.mark.extended
def test_commentary_is_reported_when_a_quotation_beside_it_has_gone(paper):
    def reported():
        found = paper.do(publishing.status).findings
        return [f.refs for f in found if f.problem is PaperProblem.QUOTATION_GONE]

    paper.import_draft(add_paragraph(paper.draft(), "### Staffing", "That is soon."))
    assert not reported()

    withdraw(paper, 3)
    draft = paper.draft()

    assert reported() == [("P-3",)]
    paper.import_draft(draft.replace("That is soon.", "Grants are short."))
    assert not reported()


def test_edit_to_a_fresh_draft_is_not_called_a_merge(paper):
    paper.write("analysis", "[Table of obstacles]\n### Language\nHard.\n[Quotations]")

    (edit,) = paper.import_draft(paper.draft().replace("Hard.", "Easy.")).plan.bodies

    assert edit.fate is MergeOutcome.CHANGED


def test_correction_in_the_card_wins_over_another_in_the_quotation(paper):
    edited = paper.draft().replace("“Nobody pays", "“No one pays")
    edited = edited.replace("after the grant.\n", "after the pilot.\n")

    plan = paper.import_draft(edited, paper.chair).plan

    assert paper.practice(6).content.difficulties == "Nobody pays after the pilot."
    assert [edit.anchor for edit in plan.generated] == ["sec-analysis"]
