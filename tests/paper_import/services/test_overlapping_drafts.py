"""Copies of one draft whose edits overlap: from two editors, or sent twice by one."""

import itertools
from io import BytesIO

import docx
import pytest

from bot.domain.common.comparing.merging import merge_texts
from bot.domain.whitepaper.assembly import assemble
from bot.services.whitepaper import editions
from templates.whitepaper.documents.plain_text import plain_lines
from templates.whitepaper.paper_import.buttons import ImportTarget
from templates.whitepaper.paper_import.messages import import_result
from templates.whitepaper.paper_import.previews import plain_text

from support.paper.draft_lines import read_lines
from support.paper.edited_group import (
    next_draft,
    open_group,
    open_word,
    part_of,
    preview_file,
    without_part,
)
from support.paper.open_markdown import OpenMarkdown

pytestmark = pytest.mark.extended

ADDED = "One region has asked for a second visit."
INVITATION = "We invite other networks to send their cases."
TITLE = "# Digitalisation white paper"


@pytest.fixture
def paper(sqlite_database):
    return open_group(sqlite_database, recommendations=4)


def draft(paper):
    return next_draft(paper)[0]


def import_both(paper, first, second):
    """Import two files as the chair, and return the plan of the second."""
    paper.import_draft(first, paper.chair)
    return paper.import_draft(second, paper.chair).plan


def moved(markdown, anchors, *, before):
    parts = "".join(part_of(markdown, anchor) for anchor in anchors)
    return markdown.replace(parts, "").replace(before, parts + before)


@pytest.mark.parametrize("gap", [" ", "\n", "\n\n"])
@pytest.mark.parametrize("word", ["first", "second", "third"])
def test_sentence_that_both_sides_added_is_merged_once(gap, word):
    base = gap.join(["This is first.", "Here is second.", "Now comes third."])
    ours = base.replace("second.", f"second.{gap}{ADDED}")
    theirs = ours.replace(f"{word}.", "new.")

    assert merge_texts(base, ours, theirs) == (theirs, theirs)


def test_edits_to_different_paragraphs_never_conflict():
    lines = ["Care is moving out", "Budgets stay behind.", "Members have tried"]
    edits = ("{0} again", "", "{0}\n\nAn addition, number {1}.")

    def text(changes):
        edited = (
            changes.get(at, "{0}").format(old, at) for at, old in enumerate(lines)
        )
        return "\n\n".join(filter(None, edited))

    for one, other in itertools.permutations(range(3), 2):
        for ours, theirs in itertools.product(edits, repeat=2):
            both = text({one: ours, other: theirs})
            merged = merge_texts(text({}), text({one: ours}), text({other: theirs}))
            assert merged == (both, both)


def test_paragraph_moved_to_two_places_in_a_text_is_a_conflict():
    def text(place):
        lines = [f"Paragraph {letter}." for letter in "abcdef"]
        lines.insert(place, ADDED)
        return "\n\n".join(lines)

    assert merge_texts(text(3), text(0), text(6)) == (text(0), text(6))


def test_paragraph_moved_to_two_chapters_is_printed_where_the_last_file_has_it(paper):
    text = draft(paper)
    first, second = (
        text.replace(INVITATION, f"## {title}\n\n{INVITATION}")
        for title in ("Join us", "An invitation")
    )

    import_both(paper, first, second)

    assert draft(paper).count(INVITATION) == 1
    assert INVITATION in paper.body("an_invitation")


def test_paragraph_that_a_file_repeats_on_purpose_stays_in_both_chapters(paper):
    first = draft(paper).replace(INVITATION, f"{INVITATION}\n\n{ADDED}")

    import_both(paper, first, first.replace("Our mandate", f"{ADDED}\n\nOur mandate"))

    assert draft(paper).count(ADDED) == 2


def test_paragraph_in_a_locked_chapter_is_not_moved(paper):
    text = draft(paper)
    paper.write("outlook", ADDED)
    paper.update_section("outlook", locked=True)

    paper.import_draft(text.replace("Our mandate", f"{ADDED}\n\nOur mandate"))

    assert paper.body("outlook") == ADDED


def test_colleagues_move_is_not_listed_as_an_edit_of_this_file(paper):
    text = draft(paper)
    first = moved(text, ["p-5"], before="#### Joint tender")
    second = moved(text, ["theme-buying", "p-2", "p-4"], before="### Care at home")

    assert import_both(paper, first, second).generated == ()


def test_move_that_a_colleague_has_overtaken_is_listed(paper):
    text = draft(paper)
    first = moved(text, ["p-7"], before="#### Joint tender")
    second = moved(text, ["p-7"], before="#### Night line")

    (edit,) = import_both(paper, first, second).generated

    assert edit.anchor == "p-7"


def test_file_that_is_sent_again_lists_nothing_as_not_imported(paper):
    text = draft(paper).replace(TITLE, "# Closer to home")
    text = text.replace("\nGood practices and policy recommendations", "\nEight cases")

    assert import_both(paper, text, text).generated == ()


def test_overtaken_title_leads_to_the_title_form(paper):
    text = draft(paper)

    plan = import_both(paper, *(text.replace(TITLE, new) for new in ("# A", "# B")))

    preview = plain_text("draft.md", plan)
    assert "/whitepaper title" in preview
    assert "/sig clusters" not in preview


def test_conflict_with_a_removed_chapter_has_its_title(paper):
    text = draft(paper)
    first = without_part(text, "sec-outlook")

    (conflict,) = import_both(paper, first, text.replace("invite", "urge")).conflicts

    assert conflict.title == "Outlook"


def block(file, words):
    return next(block for block in file.blocks if words in block.text)


def move_footnoted(file):
    file.move([block(file, "We interviewed")], before=block(file, "We invite"))


def join_barriers(file):
    file.delete([block(file, "Barriers")])


def split_barriers(file):
    file.insert("Suppliers", before=block(file, "Small suppliers"), level=1)


def reorder_barriers(file):
    file.move([block(file, "Small suppliers")], before=block(file, "Money is"))


def correct(file):
    file.replace(block(file, "We interviewed"), "member", "coastal")
    file.replace(block(file, "Small suppliers"), "long", "slow")
    file.insert(ADDED, before=block(file, "Shared contracts"))


@pytest.mark.parametrize("is_word", [False, pytest.param(True, marks=pytest.mark.slow)])
@pytest.mark.parametrize("order", [1, pytest.param(-1, marks=pytest.mark.slow)])
@pytest.mark.parametrize(
    "restructure", [move_footnoted, join_barriers, split_barriers, reorder_barriers]
)
def test_corrections_follow_text_that_a_colleague_moves(
    paper, restructure, order, is_word
):
    def edited(*edits):
        file = open_word(paper) if is_word else OpenMarkdown(draft(paper))
        for edit in edits:
            edit(file)
        return file

    both = edited(correct, restructure)
    for file in [edited(correct), edited(restructure)][::order]:
        preview = preview_file(paper, file.name, file.save())
        paper.apply_import(preview, paper.chair)
        assert (preview.plan.conflicts, preview.plan.generated) == ((), ())

    def lines(file):
        found = map(str, read_lines(file.save(), is_returned=True))
        return [line for line in found if "How to cite" not in line]

    assert lines(edited()) == lines(both)


def test_moved_paragraph_that_both_reworded_is_a_conflict_in_its_new_place(paper):
    text = draft(paper)
    urging = INVITATION.replace("invite", "urge")
    second = text.replace(INVITATION, "").replace(
        "Our mandate", f"{urging}\n\nOur mandate"
    )

    plan = import_both(paper, text.replace("We invite", "We ask"), second)

    (conflict,) = plan.conflicts
    assert urging in conflict.edited
    assert "We ask" in paper.body("introduction")
    assert draft(paper).count("send their cases") == 1


def test_moving_a_paragraph_that_was_deleted_since_is_a_conflict(paper):
    first = draft(paper).replace(INVITATION, "")
    second = first.replace("Our mandate", f"{INVITATION}\n\nOur mandate")

    (conflict,) = import_both(paper, first, second).conflicts

    assert INVITATION in conflict.edited
    assert INVITATION not in draft(paper)


def test_new_chapter_that_is_sent_again_under_another_title_is_printed_once(paper):
    first = draft(paper).replace("## Outlook", f"## Visits\n\n{ADDED}\n\n## Outlook")

    import_both(paper, first, first.replace("## Visits", "## Travel"))

    assert draft(paper).count(ADDED) == 1


@pytest.mark.slow
def test_different_rows_of_a_table_are_merged_from_word(paper):
    paper.write("outlook", "|Source|Cost|\n|---|---|\n|Well|0.20|\n|Sea|0.90|\n")
    data = open_word(paper).save()

    for row, cost in ((1, "0.25"), (2, "0.95")):
        document = docx.Document(BytesIO(data))
        document.tables[-1].cell(row, 1).text = cost
        file = BytesIO()
        document.save(file)
        paper.apply_import(preview_file(paper, "a.docx", file.getvalue()), paper.chair)

    assert plain_lines(paper.body("outlook"))[1:] == ["Well · 0.25", "Sea · 0.95"]


def test_paragraphs_added_in_one_place_are_both_kept_unless_they_are_alike():
    def merged(other):
        return merge_texts("Start.", f"Start.\n\n{ADDED}", f"Start.\n\n{other}")

    assert set(merged(INVITATION)) == {f"Start.\n\n{ADDED}\n\n{INVITATION}"}
    assert not merged(ADDED.replace("second", "third")).is_clean
    assert not merge_texts("", ADDED, INVITATION).is_clean


def test_paragraph_moved_into_a_conflict_is_in_both_versions(paper):
    text = draft(paper)
    second = text.replace(INVITATION, "").replace(
        "assembly.", f"summit.\n\n{INVITATION}"
    )

    plan = import_both(paper, text.replace("assembly.", "meeting."), second)

    assert INVITATION in plan.conflicts[0].edited
    assert draft(paper).count(INVITATION) == 1


def test_paragraph_that_is_moved_into_a_removed_chapter_stays_where_it_was(paper):
    text = draft(paper)
    second = text.replace(INVITATION, "").replace(
        "Money is", f"{INVITATION}\n\nMoney is"
    )

    plan = import_both(paper, without_part(text, "sec-barriers"), second)

    assert INVITATION in paper.body("outlook")
    assert INVITATION in [edit.after for edit in plan.generated]


def test_preview_shows_an_earlier_edit_that_the_file_no_longer_has(paper):
    text = draft(paper)
    first = text.replace("prevention", "housing")

    plan = import_both(paper, first, text.replace("invite", "urge"))

    assert "+ The next edition will look at housing." in plain_text("draft.md", plan)


@pytest.mark.parametrize(
    ("disputed", "other"), [("prevention", "invite"), ("district", "yearly")]
)
def test_conflict_names_who_changed_its_words_not_the_last_editor(
    paper, disputed, other
):
    text = draft(paper)
    paper.import_draft(text.replace(disputed, "first", 1), paper.editor)

    plan = import_both(
        paper, text.replace(other, "new", 1), text.replace(disputed, "second", 1)
    )

    assert [edit.other.user_id for edit in plan.conflicts] == ["UEDITOR"]


def test_replace_all_leaves_automatic_text_automatic(paper):
    text = draft(paper)

    plan = import_both(
        paper, without_part(text, "p-3"), text.replace("Latvia", "Poland")
    )

    assert plan.records
    assert plan.bodies == ()
    assert "seven practices from Estonia and Poland" in draft(paper)


def test_edited_automatic_text_takes_the_figures_of_today(paper):
    text = draft(paper)
    second = text.replace("This paper describes", "This report describes")

    plan = import_both(paper, without_part(text, "p-3"), second)

    assert "This report describes seven practices" in draft(paper)
    assert plan.generated == ()
    assert "no longer be updated" in plain_text("draft.md", plan)


@pytest.mark.parametrize("gap", [" ", "\n", "\n\n"])
@pytest.mark.parametrize("order", [*itertools.permutations(range(3))])
def test_correction_follows_a_moved_sentence_row_or_paragraph(gap, order):
    lines = ["Firms are small.", "They rarely have an engineer.", "We show a way."]
    base = gap.join(lines)
    reordered = gap.join(lines[at] for at in order)

    def corrected(text, words="seldom employ"):
        return text.replace("rarely have", words)

    both = corrected(reordered)
    rival = corrected(reordered, "never need")
    assert merge_texts(base, reordered, corrected(base)) == (both, both)
    assert merge_texts(base, corrected(base), reordered) == (both, both)
    assert merge_texts(base, corrected(base), rival) == (both, rival)


def test_practice_pasted_back_with_other_words_says_why_they_are_not_taken(paper):
    old = part_of(draft(paper), "p-1").replace("one district", "one town")
    paper.import_draft(without_part(draft(paper), "p-1"))

    text = draft(paper).replace("#### Fall sensors", f"{old}#### Fall sensors")

    (edit,) = paper.preview_import(text).plan.generated
    assert "wasn't in your draft" in edit.reason


def test_shared_addition_that_resembles_a_deleted_sentence_is_merged_once():
    base = f"One region has asked for a grant. {INVITATION}"
    theirs = f"{INVITATION} {ADDED}"

    merged = merge_texts(base, f"{base} {ADDED}", theirs)

    assert merged == (theirs, theirs)


@pytest.mark.parametrize(("label", "is_clean"), [("Training", True), ("Tender", False)])
def test_added_rows_are_both_kept_unless_they_have_one_label(label, is_clean):
    base = "| Barrier | Regions |\n| --- | --- |\n| Staffing | Seven |\n"

    merged = merge_texts(
        base, f"{base}| Tenders | Two |\n", f"{base}| {label} | Ten |\n"
    )

    assert merged.is_clean == is_clean
    assert ("Ten |" in merged.ours) == is_clean


def test_way_to_make_a_refused_edit_is_still_offered_after_the_import(paper):
    text = (
        draft(paper).replace("spring", "autumn").replace("Tartu, Estonia", "Up north")
    )
    result = paper.import_draft(text, paper.chair)

    message = import_result(result.plan, (), ImportTarget(result.import_id, 1))

    assert "/practice edit P-1" in str([block.to_dict() for block in message.blocks])


def test_new_theme_is_not_listed_because_a_colleague_moved_the_practice_above(paper):
    text = draft(paper)
    first = moved(text, ["p-4"], before=part_of(text, "p-1"))
    below = part_of(text, "theme-skills")
    practice = part_of(text, "p-7")
    second = text.replace(practice, "").replace(
        below, f"### Energy\n\n{practice}{below}"
    )

    plan = import_both(paper, first, second)

    assert not [edit for edit in (*plan.unmapped, *plan.knock_on) if edit.place]


def test_edited_summary_counts_without_what_the_same_file_cuts(paper):
    text = without_part(draft(paper), "r-2").replace(
        "paper describes", "paper presents"
    )

    plan = paper.import_draft(text, paper.chair).plan

    assert "presents eight practices" in draft(paper)
    assert "three recommendations" in draft(paper)
    assert not plan.unmapped


@pytest.mark.parametrize(
    ("opening", "is_wrong"),
    [
        ("This paper makes", True),
        ("We adopted", False),
        ("The paper has most of our", False),
    ],
)
def test_check_knows_that_a_cut_record_is_not_in_the_paper(paper, opening, is_wrong):
    text = draft(paper).replace(INVITATION, f"{opening} four recommendations.")
    paper.import_draft(without_part(text, "r-2"), paper.chair)

    snapshot, as_of = paper.do(editions.load_snapshot)

    details = [gap.detail for gap in assemble(snapshot, as_of=as_of).missing]
    assert ("four recommendations" in details) == is_wrong


def test_recount_of_a_summary_that_is_edited_again_is_no_refusal(paper):
    paper.import_draft(draft(paper).replace("paper describes", "paper presents"))
    text = without_part(draft(paper), "r-2").replace("paper presents", "paper has")

    plan = paper.import_draft(text, paper.chair).plan

    assert "three recommendations" in draft(paper)
    assert not plan.unmapped
