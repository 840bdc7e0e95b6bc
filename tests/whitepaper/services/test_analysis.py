"""The automatic analysis and chosen sentences, in drafts and after editing in Word."""

import random
import re
from dataclasses import replace

import pytest

from bot.domain.practices import Visibility
from bot.domain.practices.corrections import CorrectionView
from bot.domain.whitepaper.editors_check.checks import PaperProblem, check
from bot.domain.whitepaper.paper_import.conflicts import (
    ConflictResolution,
    ConflictSide,
)
from bot.services import practices
from bot.services.practices import themes
from bot.services.whitepaper import automatic_text, contents, editions
from bot.services.whitepaper.paper_import import commands as imports
from bot.services.whitepaper.paper_import import undo as import_undo
from templates.whitepaper.documents import drafts, summaries

from support.paper.corrected_paper import NIGHT_LINE, seed_records
from support.paper.edited_group import part_of
from support.practices.review_group import DECLARED

pytestmark = pytest.mark.extended

RESULT = "Visits fell by 38 %."
REPORTS = (
    ("Home calls", "EE", "The grant ends in May.", ("funding",)),
    ("Sensors", "EE", "No money & no nurses", ("funding", "staff")),
    ("Video", "BR", "Nurses leave, but funding was fine.", ("staff",)),
    ("Kiosk", "LV", "Nobody pays after 2025.", ("funding", "language")),
)


@pytest.fixture
def paper(sqlite_database):
    return seed_records(sqlite_database, add_reports)


def add_reports(paper):
    for title, country, difficulty, kinds in REPORTS:
        result = RESULT if title == "Home calls" else f"{title} works."
        content = replace(
            NIGHT_LINE,
            title=title,
            summary="",
            country=country,
            description=f"We run {title}. {result} People like {title}. {difficulty}",
            evidence=result,
            difficulties=difficulty,
            difficulty_kinds=kinds,
        )
        paper.add(content)


def analysis(paper):
    return part_of(paper.draft(), "sec-analysis")


def set_kinds(paper, number, *kinds):
    chosen = {paper.practice(number).id: kinds}
    paper.do(themes.assign_difficulty_kinds, chosen=chosen)


def withdraw(paper, number):
    paper.do(practices.withdraw, paper.author, practice_id=paper.practice(number).id)


def open_word(paper):
    checksums = summaries.new_checksums(paper.do(editions.current_document))
    paper.do(automatic_text.remember, checksums=checksums)
    return paper.word()


def send(paper, word):
    plan = paper.import_version(paper.read(word).plain, paper.chair)
    assert not any([plan.conflicts, plan.unplaced])
    return plan


def findings(paper):
    return check(paper.do(editions.current_document))


def test_shared_obstacles_are_counted_and_quoted(paper):
    text = analysis(paper)

    assert text.index("### Funding") < text.index("### Staffing")
    assert "Language" not in text
    assert "Three practices from two countries report difficulties with funding" in text
    assert "- *Home calls* (Estonia, P-3): “The grant ends in May.”" in text
    assert (
        "are funding (three practices) and staffing (two practices)." in paper.draft()
    )


def test_obstacle_needs_a_recommendation_until_one_cites_its_practices(paper):
    set_kinds(paper, 1, "staff")

    (finding,) = (
        each
        for each in findings(paper)
        if each.problem is PaperProblem.UNANSWERED_OBSTACLE
    )

    assert finding.refs == ("P-3", "P-4", "P-6")
    assert analysis(paper).count("“No pilot without payer” (R-1)") == 1


def test_chosen_sentences_are_printed_once_in_their_own_parts(paper):
    draft = paper.draft()

    box = part_of(draft, "p-3")
    assert "We run Home calls. People like Home calls.\n" in box
    assert f"**Results.** {RESULT}\n" in box
    assert box.count(RESULT) == box.count("The grant") == 1
    assert f"P-3): “{RESULT}”" in draft


def test_corrections_in_word_do_not_bring_the_originals_back(paper):
    word = open_word(paper)
    word.replace("Results. Visits", "Results. Hardly anyone came.")
    word.append("Difficulties. The grant", " We applied again.")
    word.append("We run Sensors", " They are small.")

    plan = send(paper, word)

    assert not any([plan.generated, plan.bodies])
    assert RESULT not in paper.draft()
    assert "People like Sensors. They are small.\n" in paper.draft()
    assert "“The grant ends in May. We applied again.”" in analysis(paper)


@pytest.mark.essential
def test_result_is_corrected_in_a_draft_that_printed_it_in_the_text(paper):
    paper.edit_in_slack(3, difficulties="")
    snapshot, as_of = paper.do(editions.load_snapshot)
    edition = drafts.build_draft(snapshot, as_of=as_of).edition
    text = edition.markdown.replace(f"**Results.** {RESULT}\n\n", "")
    text = text.replace("We run Home calls.", f"We run Home calls. {RESULT}")
    paper.do(editions.save_edition, edition=replace(edition, markdown=text))

    edited = text.replace("38 %. People", "35 %. People")
    plan = paper.import_draft(edited, paper.chair).plan

    assert not any([plan.conflicts, plan.generated])
    assert paper.practice(3).content.evidence == "Visits fell by 35 %."


def test_edited_analysis_stays_true(paper):
    word = open_word(paper)
    word.append("Three practices from", " This worries us.")
    word.append("(Latvia, P-6): “Nobody", " (our translation)")
    assert not send(paper, word).generated

    withdraw(paper, 6)
    set_kinds(paper, 4, "funding")
    paper.edit_in_slack(3, difficulties="The grant ends in June.")

    text = analysis(paper)
    assert "Two practices from one country report" in text
    assert "with funding (P-3, P-4). This worries us." in text
    assert "One practice from one country reports difficulties with staffing" in text
    assert "Nobody pays" not in text
    assert text.count("no nurses") == 1
    assert "in June" in text
    assert not [
        f for f in findings(paper) if getattr(f.subject, "key", "") == "analysis"
    ]


def test_written_analysis_is_not_added_to_and_loses_empty_headings(paper):
    word = open_word(paper)
    word.append("This section groups", " We discussed them.")
    send(paper, word)

    set_kinds(paper, 4, "funding")
    set_kinds(paper, 5, "language")

    assert "Language" not in analysis(paper)
    assert "Staffing" not in analysis(paper)


def test_older_file_does_not_bring_a_withdrawn_quotation_back(paper):
    word = open_word(paper)
    word.append("Three practices from", " This worries us.")
    withdraw(paper, 6)

    send(paper, word)

    assert "Nobody pays" not in paper.draft()
    assert "(P-3, P-4). This worries us." in analysis(paper)
    withdraw(paper, 3)
    assert "funding (P-4). This worries us." in analysis(paper)


def test_author_is_not_told_that_chosen_sentences_were_deleted(paper):
    before = paper.practice(3).content
    word = open_word(paper)
    word.append("Difficulties. The grant", " We applied again.")
    send(paper, word)

    practice = paper.practice(3)
    view = CorrectionView(
        correction=None, practice=practice, before=before, after=practice.content
    )

    assert view.fields == ("difficulties",)


def test_reworded_count_is_checked_against_its_obstacle(paper):
    word = open_word(paper)
    word.replace("Three practices from", "Money is short in three practices.")
    send(paper, word)

    withdraw(paper, 6)

    details = [finding.detail for finding in findings(paper)]
    assert "“three practices”, but funding has 2" in details


def test_second_copy_of_a_result_is_listed_as_not_imported(paper):
    word = open_word(paper)
    word.append("We run Home calls", f" {RESULT}")

    plan = send(paper, word)

    assert not plan.records
    assert [edit.anchor for edit in plan.generated] == ["p-3"]


def test_older_file_keeps_the_obstacles_that_were_added_since(paper):
    word = open_word(paper)
    word.append("Three practices from", " This worries us.")
    set_kinds(paper, 5, "language")

    assert not send(paper, word).generated

    assert "with language (P-5, P-6)." in analysis(paper)
    assert "Staffing" not in analysis(paper)
    assert "with funding (P-3, P-4, P-6). This worries us." in analysis(paper)
    withdraw(paper, 5)
    assert "with language (P-6)." in analysis(paper)


@pytest.mark.essential
def test_edited_subsection_of_an_older_file_gains_what_is_new(paper):
    word = open_word(paper)
    word.append("(Latvia, P-6): “Nobody", " (sic)")
    word.append("(Brazil, P-5): “Nurses", " (our translation)")
    paper.edit_in_slack(1, difficulties="Too dear.", difficulty_kinds=("funding",))
    withdraw(paper, 5)

    plan = send(paper, word)

    assert not plan.generated
    assert "(our translation)" in str(plan.knock_on)
    assert "(our translation)" in paper.body("analysis")
    assert "(our translation)" not in analysis(paper)
    assert "(sic)\n- *Night line" in analysis(paper)
    assert "(R-1)" in analysis(paper)


def test_next_version_of_an_older_file_keeps_the_current_order(paper):
    word = open_word(paper)
    word.append("This section groups", " We discussed them.")
    set_kinds(paper, 1, "staff")
    withdraw(paper, 6)
    send(paper, word)
    word.append("Three practices from", " This worries us.")
    word.append("(Estonia, P-3): “The grant", " (sic)")

    assert not send(paper, word).generated

    _, staffing, funding = analysis(paper).split("### ")
    assert "(R-1)" in staffing
    assert "funding (P-3, P-4). This worries us." in funding
    assert "(sic)" in funding


def wrong_counts(paper):
    return [f.detail for f in findings(paper) if f.problem is PaperProblem.WRONG_COUNT]


def test_reworded_count_is_reported_and_never_rewritten(paper):
    word = open_word(paper)
    own = "Three practices blame the insurer (P-3, P-4, P-6)."
    word.replace("Three practices from", own)
    set_kinds(paper, 5, "funding")

    send(paper, word)

    assert own in analysis(paper)
    assert wrong_counts(paper) == ["“Three practices”, but funding has 4"]
    set_kinds(paper, 5)
    assert not wrong_counts(paper)
    for number in (3, 4, 6):
        withdraw(paper, number)
    assert own in analysis(paper)
    assert wrong_counts(paper) == ["“Three practices”, but funding has 0"]


def test_quotation_that_was_hidden_during_an_edit_returns(paper):
    for addition in (" We met.", " We agreed."):
        word = open_word(paper)
        word.append("(Estonia, P-3): “The grant", addition)
        assert not send(paper, word).generated
        set_kinds(paper, 6)

    set_kinds(paper, 6, "funding")

    assert "Nobody pays" in analysis(paper)
    assert "We met. We agreed." in analysis(paper)


def test_reworded_quotation_conflicts_with_its_authors_correction(paper):
    paper.write("analysis", "A first attempt.")
    paper.write("analysis", "")
    open_word(paper)
    edited = paper.draft().replace("“The grant ends in", "“The grant will end in")
    edited = edited.replace("This section groups", "Here we group")
    paper.edit_in_slack(3, difficulties="Insurers pay only half.")

    plan = paper.import_draft(edited, paper.chair).plan

    assert [conflict.key for conflict in plan.conflicts] == ["analysis"]
    assert "won't be printed" not in str(plan.knock_on)
    (conflict,) = paper.do(imports.list_conflicts)
    assert not any(paper.do(imports.get_conflict, conflict_id=conflict.id).other)


@pytest.mark.parametrize("is_undone", [False, True])
def test_practice_that_its_author_restricts_leaves_at_once(paper, is_undone):
    word = open_word(paper)
    word.append("We run Home calls", " They are short.")
    send(paper, word)
    practice = paper.practice(3)

    paper.do(
        practices.edit,
        paper.author,
        practice_id=practice.id,
        revision=practice.revision,
        change=lambda content: replace(content, visibility=Visibility.SIG_ONLY),
        declaration=DECLARED,
    )
    if is_undone:
        (latest,) = paper.do(import_undo.recent_imports, paper.chair)
        paper.do(import_undo.undo_import, paper.chair, import_id=latest.import_id)

    assert "The grant ends" not in paper.draft()
    snapshot, _ = paper.do(editions.load_snapshot)
    (accepted,) = (each for each in snapshot.practices if each.number == 3)
    assert accepted.content.visibility is Visibility.SIG_ONLY  # what guests would read


def test_missing_kind_is_reported_until_the_analysis_is_written(paper):
    set_kinds(paper, 3)
    problem = PaperProblem.NO_DIFFICULTY_KIND
    assert [f.refs for f in findings(paper) if f.problem is problem] == [("P-3",)]

    paper.write("analysis", "Our own words.")

    assert problem not in {finding.problem for finding in findings(paper)}
    assert "###" not in analysis(paper)


def test_reworded_quotation_leaves_with_its_kind(paper):
    open_word(paper)
    paper.import_draft(
        paper.draft().replace("“Nobody pays", "“No one pays"), paper.chair
    )
    assert "No one pays" in analysis(paper)

    set_kinds(paper, 6, "language")

    assert "No one pays" not in analysis(paper)


@pytest.mark.parametrize("versions", [1, 2])
@pytest.mark.parametrize(
    "heading",
    [
        "### Finding people",
        "### Our view\n\nWe agree.\n\n### Staffing",
        "### Staffing\n\nWe agree.\n\n#### Evidence",
    ],
)
def test_changed_heading_in_an_older_file_stays_with_its_evidence(
    paper, heading, versions
):
    open_word(paper)
    file = paper.draft().replace("This section groups", "Hello. This section groups")
    set_kinds(paper, 1, "staff")
    withdraw(paper, 6)
    if versions == 2:
        paper.import_draft(file, paper.chair)

    plan = paper.import_draft(file.replace("### Staffing", heading), paper.chair).plan

    assert not plan.conflicts
    text = re.sub(r" \{#.*\}", "", analysis(paper))
    staffing = text.partition(heading)[2].partition("### ")[0]
    assert "with staffing (P-1" in staffing
    assert "(R-1)" in staffing
    assert "The grant" in text.partition("### Funding")[2].partition("### ")[0]
    assert text.count("with staffing") == text.count("with funding") == 1
    if "\n" not in heading:
        assert text.index(heading) < text.index("### Funding")


def test_reordered_analysis_is_merged_with_a_colleagues_edit(paper):
    open_word(paper)
    file = paper.draft().replace("This section groups", "Hello. This section groups")
    set_kinds(paper, 1, "staff")
    withdraw(paper, 6)
    paper.import_draft(file, paper.chair)
    paper.write("analysis", paper.body("analysis").replace("May.”", "May.” Sadly."))
    file = file.replace("### Staffing", "We agree.\n\n### View\n\nYes.\n\n### Staffing")

    plan = paper.import_draft(file, paper.chair).plan

    assert not plan.conflicts
    _, funding, view, staffing = analysis(paper).split("### ")
    assert "May.” Sadly." in funding
    assert "We agree." in funding
    assert "Yes." in view
    assert "with staffing (P-1" in staffing


@pytest.mark.parametrize("heading", ["Funding", "Cash"])
def test_subsection_that_two_editors_rewrote_is_not_doubled(paper, heading):
    open_word(paper)
    draft = paper.draft().replace("report difficulties with funding", "are poor")
    paper.import_draft(draft.replace("### Funding", f"### {heading}"))
    file = draft.replace("### Funding", "### Money").replace("are poor", "need cash")

    (conflict,) = paper.import_draft(file, paper.chair).plan.conflicts

    assert conflict.result.count("The grant") == conflict.edited.count("The grant") == 1
    assert "### Money" in conflict.edited


@pytest.mark.parametrize("is_written", [False, True])
@pytest.mark.parametrize("is_withdrawn_first", [False, True])
def test_editors_sentence_outlasts_the_quotation_before_it(
    paper, is_written, is_withdrawn_first
):
    if is_written:
        word = open_word(paper)
        word.append("This section groups", " We met.")
        send(paper, word)
    word = open_word(paper)
    word.append("(Estonia, P-3): “The grant", " Funders must act.")
    if is_withdrawn_first:
        withdraw(paper, 3)

    assert not send(paper, word).generated
    if not is_withdrawn_first:
        withdraw(paper, 3)

    assert "- Funders must act.\n" in analysis(paper)
    assert "The grant" not in analysis(paper)
    word = open_word(paper)
    word.append("with funding (P-4", " We agree.")
    assert not send(paper, word).generated
    assert analysis(paper).count("Funders must act.") == 1
    word = open_word(paper)
    word.replace("Funders must act.", "Funders should act.")
    send(paper, word)
    assert re.findall(r"Funders \w+", analysis(paper)) == ["Funders should"]


def test_sentences_around_a_reworded_quotation_stay(paper):
    open_word(paper)
    old = "*Home calls* (Estonia, P-3): “The grant ends in May.”"
    new = f"Grants are short. {old.replace('May', '“May”')} We say “no”."
    paper.import_draft(paper.draft().replace(old, new), paper.chair)

    withdraw(paper, 3)

    assert "- Grants are short. We say “no”.\n" in analysis(paper)


def test_only_edit_to_a_withdrawn_quotation_is_not_put_down_to_another(paper):
    word = open_word(paper)
    word.append("This section groups", " We met.")
    send(paper, word)
    word = open_word(paper)
    word.append("(Estonia, P-3): “The grant", " (sic)")
    withdraw(paper, 3)

    plan = send(paper, word)

    assert not plan.generated
    assert "(sic)" in str(plan.knock_on)


def test_stray_quotation_mark_leaves_none_of_the_authors_words(paper):
    paper.edit_in_slack(3, difficulties="The 10” tablets cost a fortune.")
    open_word(paper)
    edited = paper.draft().replace("fortune.”", "fortune.” We agree.")
    paper.import_draft(edited, paper.chair)

    withdraw(paper, 3)

    assert "- We agree.\n" in analysis(paper)
    assert "fortune" not in paper.draft()


def test_counts_in_a_reworded_summary_are_checked_against_their_obstacles(paper):
    open_word(paper)
    paper.import_draft(paper.draft().replace("most common", "biggest"), paper.chair)
    assert not wrong_counts(paper)

    set_kinds(paper, 1, "staff")

    assert wrong_counts(paper) == ["“two practices”, but staffing has 3"]
    for number in (1, 4, 5):
        set_kinds(paper, number)
    assert "“two practices”, but staffing has 0" in wrong_counts(paper)


def test_obstacle_is_recognised_by_its_practices_when_all_else_is_reworded(paper):
    open_word(paper)
    edited = paper.draft().replace("### Funding", "### Money")
    edited = edited.replace("report difficulties with funding", "are poor")
    paper.import_draft(edited, paper.chair)

    paper.edit_in_slack(3, difficulties="No midwives.", difficulty_kinds=("staff",))

    assert wrong_counts(paper) == ["“Three practices”, but funding has 2"]
    assert "midwives" not in analysis(paper)


def outdated_obstacles(paper):
    problem = PaperProblem.OUTDATED_OBSTACLE
    return {f.detail: f.refs for f in findings(paper) if f.problem is problem}


def test_edited_analysis_is_compared_with_todays_obstacles(paper):
    open_word(paper)
    edited = paper.draft().replace("report difficulties with funding", "are poor")
    paper.import_draft(edited, paper.chair)
    assert not outdated_obstacles(paper)

    set_kinds(paper, 3, "uptake")
    set_kinds(paper, 1, "uptake", "staff")

    assert outdated_obstacles(paper) == {
        "funding": ("P-4", "P-6"),
        "user uptake": ("P-1", "P-3"),
    }
    body = paper.body("analysis").replace("(P-3, P-4, P-6)", "(P-4, P-6)")
    paper.write("analysis", f"{body}\n\nFew use P-1 and P-3.")
    assert not outdated_obstacles(paper)


def test_obstacle_that_an_editor_deleted_is_not_reported(paper):
    word = open_word(paper)
    word.replace("Three practices from", "Money matters.")
    send(paper, word)

    assert not outdated_obstacles(paper)


def test_preview_names_a_hidden_quotation_that_a_reworded_count_still_cites(paper):
    word = open_word(paper)
    word.replace("Three practices from", "Money is short (P-3, P-4, P-6).")
    word.append("(Estonia, P-3): “The grant", " (sic)")
    withdraw(paper, 3)

    (edit,) = send(paper, word).knock_on

    assert edit.reason == "this quotation won't be printed while P-3 isn't listed here"


def test_outdated_list_of_obstacles_is_not_mixed_with_todays(paper):
    open_word(paper)
    edited = paper.draft().replace("are funding (three", "are money (three")
    set_kinds(paper, 5, "language")
    set_kinds(paper, 6, "language")

    (conflict,) = paper.import_draft(edited, paper.chair).plan.conflicts

    assert "are money (three practices) and staffing (two" in conflict.edited


@pytest.mark.parametrize("words", ["The grant ends in May.", "Our grant ended in May"])
@pytest.mark.parametrize("is_reopened", [False, True])
def test_quotation_without_its_source_is_reported_once_withdrawn(
    paper, words, is_reopened
):
    paper.draft()
    paper.write("analysis", f"As we were told: “{words}”")
    problem = PaperProblem.DROPPED_RECORD
    assert problem not in {finding.problem for finding in findings(paper)}

    withdraw(paper, 3)
    if is_reopened:
        paper.do(practices.reopen, paper.author, practice_id=paper.practice(3).id)

    snapshot, _ = paper.do(editions.load_snapshot)
    found = check(paper.do(editions.current_document), snapshot)
    assert [each.refs for each in found if each.problem is problem] == [("P-3",)]


def test_hidden_quotation_is_not_doubled_by_its_reworded_copy(paper):
    word = open_word(paper)
    word.append("This section groups", " We met.")
    send(paper, word)
    set_kinds(paper, 3)
    word = open_word(paper)
    word.append("with funding (P-4", " In Tartu: “The grant ends in May.”")
    send(paper, word)

    set_kinds(paper, 3, "funding")

    assert analysis(paper).count("The grant ends") == 1


def test_hidden_quotation_is_named_in_a_merged_analysis_too(paper):
    word = open_word(paper)
    word.append("(Estonia, P-3): “The grant", " (sic)")
    word.append("This section groups", " We met.")
    other = paper.draft().replace("This section groups", "Here we group")
    paper.import_draft(other)
    withdraw(paper, 3)

    plan = send(paper, word)

    assert "won't be printed" in str(plan.knock_on)


@pytest.mark.parametrize("newer", ["Our subsidy ends in May.", "A loan ends too soon."])
def test_two_rewordings_of_a_quotation_are_never_mixed(paper, newer):
    open_word(paper)
    edited = paper.draft().replace("in May.”", "in spring.”")
    edited = edited.replace("This section groups", "Here we group")
    paper.edit_in_slack(3, difficulties=newer)

    (conflict,) = paper.import_draft(edited, paper.chair).plan.conflicts

    assert "“The grant ends in spring.”" in conflict.edited
    assert newer not in conflict.edited
    assert newer in conflict.result
    assert "Here we group" in conflict.result


def test_remark_on_a_withdrawn_result_stays_with_its_practice(paper):
    for number in (4, 5, 6):
        paper.edit_in_slack(number, evidence=f"Costs fell by {number} %.")
    word = open_word(paper)
    number = int(re.findall(r"P-(\d)\): “Costs", paper.draft())[-1])
    word.append(f"P-{number}): “Costs", " This is the best result.")
    withdraw(paper, number)

    plan = send(paper, word)

    (remark,) = (edit.after for edit in plan.generated if "the best" in edit.after)
    assert f"P-{number}" in remark


@pytest.mark.parametrize("is_older", [False, True])
def test_main_obstacles_stay_automatic_beside_an_added_sentence(paper, is_older):
    open_word(paper)
    edited = paper.draft().replace("The most common", "We agree. The most common")
    if is_older:
        set_kinds(paper, 1, "funding")
    assert not paper.import_draft(edited, paper.chair).plan.conflicts

    set_kinds(paper, 1, "funding")

    assert "We agree. The most common obstacles are funding (four" in paper.draft()


def test_new_obstacle_with_the_practices_of_an_old_one_is_reported(paper):
    word = open_word(paper)
    word.append("This section groups", " We met.")
    send(paper, word)

    for number in (4, 5):
        set_kinds(paper, number, "uptake")

    assert outdated_obstacles(paper) == {"user uptake": ("P-4", "P-5")}


def test_renamed_obstacle_that_has_gone_is_not_doubled_by_the_next_version(paper):
    open_word(paper)
    file = paper.draft().replace("### Staffing", "### People\n\nEmployers must act.")
    for number in (4, 5):
        set_kinds(paper, number, "funding")
    paper.import_draft(file, paper.chair)

    file = file.replace("“Nurses leave", "“Nurses quit")
    plan = paper.import_draft(file, paper.chair).plan

    assert not plan.conflicts
    assert analysis(paper).count("### People") == 1
    assert analysis(paper).count("Employers must act.") == 1
    assert "No practice reports difficulties with staffing" in analysis(paper)
    set_kinds(paper, 5, "staff")
    assert "difficulties with staffing (P-5)." in analysis(paper)


def test_edit_to_a_quotation_that_has_moved_to_another_obstacle_is_named(paper):
    open_word(paper)
    file = paper.draft().replace("“Nobody pays", "“No one pays")
    set_kinds(paper, 6, "staff")

    plan = paper.import_draft(file, paper.chair).plan

    assert "won't be printed while P-6" in str(plan.knock_on)


def test_quotation_under_two_obstacles_does_not_mislead_the_merge(paper):
    set_kinds(paper, 1, "funding", "staff")
    paper.do(contents.leave_out, ref="R-1", is_left_out=True)
    paper.edit_in_slack(
        4, difficulties="We have no money and we have no nurses either."
    )
    open_word(paper)
    file = paper.draft().replace("“The grant ends", "“The grant stops")
    file = file.replace("“Nurses leave", "“Nurses quit")
    paper.edit_in_slack(3, difficulties="The grant ends in June.")
    paper.do(contents.leave_out, ref="R-1", is_left_out=False)

    (conflict,) = paper.import_draft(file, paper.chair).plan.conflicts

    assert conflict.result.count("The grant") == 1
    assert "Nurses quit" in conflict.result
    assert conflict.edited == conflict.result.replace("ends in June", "stops in May")


def test_shortened_quotation_can_be_chosen_over_its_authors_correction(paper):
    open_word(paper)
    file = paper.draft().replace("“The grant ends in May", "“The grant in May")
    paper.edit_in_slack(3, difficulties="The grant now ends in May.")
    paper.import_draft(file, paper.chair)

    resolve(paper, ConflictSide.FROM_FILE)

    assert "“The grant in May.”" in analysis(paper)


def edit_at_random(rng, file, marker):
    """Add a word that occurs nowhere else to some line of a draft's analysis."""
    text = re.search(r"(?s)sig:begin analysis .*?-->\n(.*?)\n<!-- sig:end", file)[1]
    lines = text.split("\n")
    at = rng.choice([at for at, line in enumerate(lines) if line])
    line = lines[at]
    if line.startswith("###"):
        renamed = re.sub(r"### \w+", f"### Topic{marker[4:]}", line)
        lines[at] = f"{rng.choice([line, renamed])}\n\n{marker} matters."
    elif line.startswith("- "):
        reworded = line.replace("): “", "): “Sadly, ")
        lines[at] = f"{rng.choice([line, reworded])} {marker} matters."
    else:
        lines[at] += rng.choice([" ", "\n\n"]) + f"{marker} matters."
    return file.replace(text, "\n".join(lines))


def assert_true_obstacle(paper, subsection):
    label, listed = re.search(r"difficulties with (\w+) (.*?)\.", subsection).groups()
    kind = label.replace("staffing", "staff")
    kinds = {f"P-{n}": paper.practice(n).content.difficulty_kinds for n in range(3, 7)}
    refs = [ref for ref in kinds if kind in kinds[ref]]
    quoted = re.findall(r"(P-\d)\): ", subsection)
    assert re.findall(r"P-\d", listed) == refs, subsection
    assert sorted(quoted) == [ref for ref in refs if ref in quoted], subsection


def change_at_random(rng, paper):
    for number in rng.sample(range(3, 7), rng.randint(0, 3)):
        kinds = rng.sample(["funding", "staff", "language"], rng.randint(0, 2))
        set_kinds(paper, number, *kinds)
    paper.edit_in_slack(rng.randint(3, 6), difficulties=f"We lost {rng.random():.0%}.")


def resolve(paper, side):
    (conflict,) = paper.do(imports.list_conflicts)
    view = paper.do(imports.get_conflict, conflict_id=conflict.id)
    resolution = ConflictResolution(
        conflict_id=conflict.id, side=side, base_revision=view.revision
    )
    paper.do(imports.resolve_conflict, resolution=resolution)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(30))
def test_further_versions_of_older_files_lose_and_double_nothing(paper, seed):
    rng = random.Random(seed)  # noqa: S311
    open_word(paper)
    files = [paper.draft()] * 2
    expected = set()
    for letter in "abcd":
        change_at_random(rng, paper)
        who = rng.choice([0, 0, 1])
        marker = f"Mark{letter}x"
        files[who] = edit_at_random(rng, files[who], marker)

        plan = paper.import_draft(files[who], (paper.chair, paper.editor)[who]).plan
        if not plan.conflicts:
            expected.add(marker)
        elif rng.choice([True, False]):
            resolve(paper, ConflictSide.STORED)
            expected -= set(re.findall(r"Mark\wx", files[who]))
        else:
            resolve(paper, ConflictSide.FROM_FILE)
            expected = {marker}

        text = analysis(paper)
        assert expected <= set(re.findall(r"Mark\wx", text)), text
        for pattern in (r"Mark\wx", r"### \w+", r"difficulties with \w+"):
            found = re.findall(pattern, text)
            assert len(found) == len(set(found)), text
        for subsection in text.split("###")[1:]:
            assert_true_obstacle(paper, subsection)
