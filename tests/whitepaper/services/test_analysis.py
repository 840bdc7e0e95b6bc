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
from bot.services.whitepaper import editions
from bot.services.whitepaper.paper_import import commands as imports
from bot.services.whitepaper.paper_import import undo as import_undo
from templates.whitepaper.documents import drafts

from support.paper.corrected_paper import seed_records
from support.paper.edited_group import part_of
from support.paper.obstacles import (
    RESULT,
    add_reports,
    analysis,
    findings,
    open_word,
    send,
    set_kinds,
    withdraw,
)
from support.practices.review_group import DECLARED

pytestmark = pytest.mark.extended


@pytest.fixture
def paper(sqlite_database):
    return seed_records(sqlite_database, add_reports)


def test_obstacle_needs_a_recommendation_until_one_cites_its_practices(paper):
    set_kinds(paper, 1, "staff")

    (finding,) = (
        each
        for each in findings(paper)
        if each.problem is PaperProblem.UNANSWERED_OBSTACLE
    )

    assert finding.refs == ("P-3", "P-4", "P-6")
    assert re.search(r"\| Staffing \|.*\| R-1 \|", analysis(paper))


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


def test_second_copy_of_a_result_is_listed_as_not_imported(paper):
    word = open_word(paper)
    word.append("We run Home calls", f" {RESULT}")

    plan = send(paper, word)

    assert not plan.records
    assert [edit.anchor for edit in plan.generated] == ["p-3"]


def wrong_counts(paper):
    return [f.detail for f in findings(paper) if f.problem is PaperProblem.WRONG_COUNT]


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


def test_sentences_around_a_reworded_quotation_stay(paper):
    open_word(paper)
    old = "*Home calls* (Estonia, P-3): “The grant ends in May.”"
    new = f"Grants are short. {old.replace('May', '“May”')} We say “no”."
    paper.import_draft(paper.draft().replace(old, new), paper.chair)

    withdraw(paper, 3)

    assert "\nGrants are short. We say “no”.\n" in analysis(paper)


def test_stray_quotation_mark_leaves_none_of_the_authors_words(paper):
    paper.edit_in_slack(3, difficulties="The 10” tablets cost a fortune.")
    open_word(paper)
    edited = paper.draft().replace("fortune.”", "fortune.” We agree.")
    paper.import_draft(edited, paper.chair)

    withdraw(paper, 3)

    assert "\nWe agree.\n" in analysis(paper)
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


def test_outdated_list_of_obstacles_is_not_mixed_with_todays(paper):
    open_word(paper)
    edited = paper.draft().replace("are funding (three", "are money (three")
    set_kinds(paper, 5, "language")
    set_kinds(paper, 6, "language")

    (conflict,) = paper.import_draft(edited, paper.chair).plan.conflicts

    assert "are money (three practices) and staffing (two" in conflict.edited


@pytest.mark.parametrize("is_reopened", [False, True])
def test_quotation_without_its_source_is_reported_once_withdrawn(paper, is_reopened):
    paper.draft()
    paper.write("analysis", "As we were told: “Our grant ended in May”")
    problem = PaperProblem.DROPPED_RECORD
    assert problem not in {finding.problem for finding in findings(paper)}

    withdraw(paper, 3)
    if is_reopened:
        paper.do(practices.reopen, paper.author, practice_id=paper.practice(3).id)

    snapshot, _ = paper.do(editions.load_snapshot)
    found = check(paper.do(editions.current_document), snapshot)
    assert [each.refs for each in found if each.problem is problem] == [("P-3",)]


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
        reworded = line.replace("“", "‘").replace("”", "’")
        lines[at] = f"{rng.choice([line, reworded])} {marker} matters."
    elif line.startswith("|"):
        lines.insert(0, f"{marker} matters.\n")
    else:
        lines[at] += rng.choice([" ", "\n\n"]) + f"{marker} matters."
    return file.replace(text, "\n".join(lines))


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
        for pattern in (r"Mark\wx", r"### \w+", r"P-\d\): "):
            found = re.findall(pattern, text)
            assert len(found) == len(set(found)), text
        assert not re.search(r"P-\d|\|", paper.body("analysis") or "")
