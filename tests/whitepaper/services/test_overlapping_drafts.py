"""Copies of one draft whose edits overlap: from two editors, or sent twice by one."""

import itertools

import pytest

from bot.domain.common.merging import merge_texts
from templates.whitepaper.import_previews import plain_text

from support.edited_group import next_draft, open_group, part_of, without_part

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
