"""Returned drafts with moved, cut and merged parts, and what their preview says."""

import random
import re
from dataclasses import replace
from io import BytesIO

import docx
import pytest

from bot.domain.common.errors import NotAllowedError
from bot.domain.common.permissions import Role
from bot.domain.whitepaper import PUBLISHED
from bot.domain.whitepaper.paper_import.conflicts import (
    ConflictResolution,
    ConflictSide,
)
from bot.domain.whitepaper.paper_import.outline_changes import Aspect
from bot.paper_import.word.blocks import WordBlock
from bot.paper_import.word.rewriting import BlockEdits, apply_edits
from bot.services.whitepaper import editions
from bot.services.whitepaper.paper_import import commands as imports
from bot.services.whitepaper.paper_import import undo as import_undo
from templates.whitepaper.documents.drafts import build_draft
from templates.whitepaper.documents.plain_text import plain_lines
from templates.whitepaper.documents.word_export.word import render_docx
from templates.whitepaper.paper_import.items import items
from templates.whitepaper.paper_import.previews import plain_text

from support.paper.edited_group import (
    PURPOSE,
    next_draft,
    open_group,
    open_word,
    part_of,
    preview_file,
    without_part,
)
from support.paper.google_docs import through_google_docs
from support.paper.open_draft import Kind
from support.paper.printed_paper import photo

pytestmark = pytest.mark.extended

EDITS = (
    "{old} {new}",
    "{old}\n\n{new}",
    "{old}  \n{new}",
    "{old}\n\n- {new}",
    "{old}\n\n**{new}.** More.",
    "{old}\n\n**Results.** {new}",
    "{old}\n\n**Networks:** {new}",
    "{old}\n\n| {new} | 2 |\n|---|---|",
    "{new}",
    "{new}. {old}",
    "",
)


@pytest.fixture
def paper(sqlite_database):
    return open_group(sqlite_database, recommendations=4)


def draft(paper):
    return next_draft(paper)[0]


def shown(paper, markdown):
    return plain_text("draft.md", paper.preview_import(markdown, paper.chair).plan)


def block_with(word, text):
    return next(block for block in word.blocks if text in block.text)


@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(n, marks=pytest.mark.slow) for n in range(1, 30))]
)
def test_every_word_typed_anywhere_is_in_the_preview(paper, seed):
    rng = random.Random(seed)  # noqa: S311 - the same edits each time
    blocks = draft(paper).split("\n\n")
    free = [at for at, block in enumerate(blocks) if at and "<!--" not in block]
    for letter in "abcdefghijkl":
        at = rng.choice(free)
        blocks[at] = rng.choice(EDITS).format(old=blocks[at], new=f"Word{letter}x")
    edited = "\n\n".join(blocks)

    preview = shown(paper, edited)

    assert [word for word in re.findall("Word.x", edited) if word not in preview] == []


def test_deleted_automatic_text_is_listed(paper):
    markdown = draft(paper)
    (line,) = re.findall(r"\*\*How to cite.*", markdown)

    plan = paper.preview_import(markdown.replace(line, "")).plan

    assert plan.changes_nothing
    assert [edit.before[:12] for edit in plan.generated] == ["How to cite:"]


def test_deleted_default_summary_is_listed(paper):
    markdown = draft(paper)
    region = re.compile(
        r"(<!-- sig:begin executive_summary.*?\n).*?(?=<!--)", re.DOTALL
    )

    plan = paper.preview_import(region.sub(r"\1", markdown)).plan

    assert plan.changes_nothing
    assert {edit.section for edit in plan.generated} == {"executive_summary"}


@pytest.mark.parametrize(
    "typed", ["Lakeside Clinic · Tartu, Estonia", "Lakeside Hospital · Riga, Latvia"]
)
def test_corrected_byline_is_saved(paper, typed):
    markdown = draft(paper).replace("Lakeside Hospital · Tartu, Estonia", typed)

    assert paper.import_draft(markdown).plan.generated == ()
    assert typed in draft(paper)


def test_amount_in_another_style_is_saved_and_printed_in_ours(paper):
    markdown = re.sub(r"EUR\s110\s000", "€125,000", draft(paper))

    plan = paper.import_draft(markdown).plan

    assert plan.generated == ()
    assert re.search(r"EUR\s125\s000", draft(paper))


@pytest.mark.essential
def test_unreadable_amount_leads_to_its_form(paper):
    markdown = re.sub(r"EUR\s110\s000", "a lot of money", draft(paper))

    preview = shown(paper, markdown)

    assert "+ Funding. a lot of money" in preview
    assert "In Slack: /practice edit P-1 details" in preview


def test_editors_of_different_sentences_both_keep_their_changes(paper):
    paper.write("outlook", "We meets in May. Guests is welcome.")
    markdown = draft(paper)

    paper.import_draft(markdown.replace("We meets", "We meet"), paper.chair)
    plan = paper.import_draft(markdown.replace("Guests is", "Guests are")).plan

    assert not plan.conflicts
    assert paper.body("outlook") == "We meet in May. Guests are welcome."


@pytest.mark.parametrize("old", ["at prevention", "in one district"])
def test_conflict_names_the_other_editor(paper, old):
    markdown = draft(paper)
    first = paper.preview_import(markdown.replace(old, "first", 1), name="edda.md")
    paper.apply_import(first)

    plan = paper.preview_import(markdown.replace(old, "second", 1), paper.chair).plan

    (conflict,) = plan.conflicts
    assert conflict.other.user_id == "UEDITOR"


def test_correction_follows_a_paragraph_that_someone_else_moved(paper):
    markdown = draft(paper)
    line = "Small suppliers suffer most from long tenders."
    moved = markdown.replace(f"{line}\n\n", "").replace(
        "The next", f"{line}\n\nThe next"
    )
    paper.import_draft(moved)

    paper.import_draft(markdown.replace("suffer most", "suffer badly"), paper.chair)

    assert paper.body("outlook").startswith("Small suppliers suffer badly")
    assert "Small suppliers" not in paper.body("barriers")


def test_long_addition_is_shown_in_full(paper):
    addition = " ".join(f"Sentence {number} is new." for number in range(900))

    preview = shown(paper, draft(paper).replace("The next", f"{addition} The next"))

    assert addition in preview


def test_editor_passes_changes_to_the_outline_on_to_the_chair(paper):
    markdown = without_part(draft(paper), "p-3").replace("## Outlook", "## Next steps")

    plan = paper.import_draft(markdown, paper.editor).plan

    held = {change.aspect: change.is_held for change in plan.changes}
    assert held == {Aspect.CHAPTER_TITLE: True, Aspect.LEFT_OUT: False}
    assert "## Outlook" in draft(paper)
    assert "{#p-3}" not in draft(paper)


@pytest.mark.parametrize("use_case", [imports.apply_import, imports.discard])
def test_only_a_leader_decides_on_an_editors_outline(paper, use_case):
    edited = draft(paper).replace("## Outlook", "## Next steps")
    request_id = paper.import_draft(edited, paper.editor).import_id + 1
    other_editor = paper.group.add(Role.EDITOR, "UEDITOR2")

    with pytest.raises(NotAllowedError):
        paper.do(use_case, other_editor, import_id=request_id)


@pytest.mark.parametrize(
    ("old", "new", "for_chair", "for_editor"),
    [
        ("**Licence:** ", "**Licence:** Not ", "/sig setup", None),
        ("as reported by", "as told by", "/whitepaper outline", None),
        (" · Version", " 12:00 · Version", None, None),
        ("**Results.**", "**Outcome.**", None, None),
        (
            ", Estonia",
            ", Estonia · €80,000",
            "/practice edit P-1",
            "/practice edit P-1",
        ),
    ],
)
def test_button_is_offered_only_to_those_who_can_make_the_fix(
    paper, old, new, for_chair, for_editor
):
    edited = draft(paper).replace(old, new, 1)

    for caller, command in ((paper.chair, for_chair), (paper.editor, for_editor)):
        item = next(items(paper.preview_import(edited, caller).plan))
        assert item.heading.startswith("Not imported")
        assert (item.fix and item.fix.command) == command


def test_heading_in_an_introduction_stays_below_its_theme(paper):
    heading = "#### Night line (P-1)"
    paper.import_draft(
        draft(paper).replace(heading, f"#### Roofs\n\nSun.\n\n{heading}")
    )

    styles = {p.text: p.style.name for p in word_paragraphs(paper)}

    assert styles["Roofs"] == styles["Night line (P-1)"]


def word_paragraphs(paper):
    return docx.Document(BytesIO(render_docx(draft(paper)).content)).paragraphs


def test_chapter_with_text_that_the_editor_never_saw_is_not_removed(paper):
    markdown = without_part(draft(paper), "sec-outlook")
    paper.write("outlook", "A colleague's new text.")

    plan = paper.import_draft(markdown, paper.chair).plan

    assert [edit.key for edit in plan.conflicts] == ["outlook"]
    assert "A colleague's new text." in draft(paper)


def test_recommendations_keep_their_order_when_too_few_are_left_to_group(
    sqlite_database,
):
    paper = open_group(sqlite_database, recommendations=6)
    edited = without_part(without_part(draft(paper), "r-4"), "r-5")

    paper.apply_import(paper.preview_import(edited, paper.chair), paper.chair)

    anchors = re.compile(r"\{#r-\d\}")
    assert anchors.findall(draft(paper)) == anchors.findall(edited)


@pytest.mark.parametrize("title", ["Buying together", "Cross-cutting analysis"])
def test_heading_that_took_the_style_of_a_deleted_practice_is_still_found(paper, title):
    """LibreOffice can do this when the deletion of a practice is tracked."""
    paper.write("analysis", "We will meet again.")
    restyled, count = re.subn(
        rf"^#+ {title} \{{#.*", f"#### {title}", draft(paper), flags=re.MULTILINE
    )

    assert count == 1
    assert shown(paper, restyled).endswith(": no changes")


def test_markdown_without_the_ids_of_its_headings_changes_nothing(paper):
    assert shown(paper, re.sub(r" \{#[\w-]+\}", "", draft(paper))).endswith(
        "no changes"
    )


def test_theme_without_practices_keeps_its_introduction_in_place(paper):
    heading = "### Staff skills {#theme-skills}"
    paper.import_draft(draft(paper).replace(heading, f"{heading}\n\nSkills matter."))

    plan = paper.import_draft(without_part(draft(paper), "p-5")).plan

    after = draft(paper)
    assert plan.generated == ()
    assert after.index(heading) < after.index("Skills matter.") < after.index("{#p-7}")


@pytest.mark.essential
def test_new_theme_with_the_practices_of_a_deleted_one_is_no_rename(paper):
    markdown = draft(paper)
    moved = [part_of(markdown, anchor) for anchor in ("p-5", "p-7")]
    for anchor in ("p-5", "p-7", "theme-skills"):
        markdown = without_part(markdown, anchor)
    first = "### Care at home"
    markdown = markdown.replace(first, "".join(["### Open doors\n\n", *moved, first]))

    plan = paper.preview_import(markdown).plan

    labels = [c for c in plan.changes if c.aspect is Aspect.THEME_LABEL]
    assert [(change.before, change.after) for change in labels] == [("", "Open doors")]


def test_introduction_without_its_heading_is_not_added_to_a_practice(paper):
    heading = "### Staff skills {#theme-skills}"
    paper.import_draft(draft(paper).replace(heading, f"{heading}\n\nSkills matter."))

    plan = paper.preview_import(draft(paper).replace(heading, "")).plan

    assert (plan.records, plan.unplaced) == ((), "Skills matter.")


@pytest.mark.parametrize(
    "edit",
    [
        lambda text: f"{text}\n[^a1]: Since 2020.\n",
        lambda text: text.replace("Volunteers", "[^a1]: Since 2020.\n\nVolunteers", 1),
    ],
    ids=["at the end", "below"],
)
def test_markdown_footnote_in_a_practice_becomes_text_in_brackets(paper, edit):
    markdown = edit(draft(paper).replace("one district.", "one district[^a1].", 1))

    plan = paper.import_draft(markdown).plan

    assert (plan.generated, plan.bodies) == ((), ())
    assert "one district (Since 2020.)." in draft(paper)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("#### Night line (P-1)", "#### Evening line"),
        ("fell by 21 %.\n", "fell by 21 %.\n\n**Results.** Staff agree.\n"),
        ("**The approach.** The team", "**The approach.**\n\nFirst.\n\nThe team"),
    ],
)
def test_saved_edit_is_not_listed_as_not_imported(paper, old, new):
    markdown = draft(paper)
    assert old in markdown

    plan = paper.preview_import(markdown.replace(old, new, 1)).plan

    assert plan.records
    assert plan.generated == ()


def test_former_label_still_fills_its_field(paper):
    def records(label):
        old = "fell by 21 %.\n"
        text = markdown.replace(old, f"{old}\n**{label}.** Start small.\n", 1)
        return paper.preview_import(text).plan.records

    markdown = draft(paper)

    assert records("Transferability") == records("Lessons for others") != ()


def test_edit_to_a_practice_that_was_left_out_since_is_saved(paper):
    markdown = draft(paper)
    paper.import_draft(without_part(markdown, "p-1"))

    preview = shown(paper, markdown.replace("in one district", "in one town", 1))

    assert "P-1 is no longer in the paper, so its changes are saved" in preview
    assert "Not imported" not in preview


def test_unedited_published_edition_changes_nothing(paper):
    paper.write("outlook", "See P-1 for more.")
    paper.import_draft(without_part(draft(paper), "p-1"))
    snapshot, as_of = paper.do(editions.load_snapshot)
    snapshot = replace(snapshot, paper=replace(snapshot.paper, status=PUBLISHED))
    edition = build_draft(snapshot, as_of=as_of).edition
    markdown = paper.do(editions.save_edition, edition=edition).markdown
    assert "a practice not included" in markdown

    plan = paper.preview_import(markdown).plan

    assert (plan.bodies, plan.generated) == ((), ())


@pytest.mark.slow
def test_file_with_one_chapter_deletes_nothing(paper):
    before = draft(paper)
    word = open_word(paper)
    kept = word.part(next(h for h in word.headings(1) if h.text == "Outlook"))
    word.delete([block for block in word.blocks if block not in kept])
    word.replace(block_with(word, "prevention"), "prevention", "housing")

    preview = preview_file(paper, "outlook.docx", word.save())
    paper.apply_import(preview, paper.chair)

    assert preview.plan.is_excerpt
    assert (preview.plan.changes, preview.plan.generated) == ((), ())
    after = draft(paper)
    assert "look at housing" in after
    assert PURPOSE in after
    assert re.findall(r"\{#.*\}", after) == re.findall(r"\{#.*\}", before)


@pytest.mark.slow
def test_unedited_draft_from_google_docs_changes_nothing(paper):
    paper.write("outlook", "> A quotation.\n\n```\nfirst line\nsecond line\n```\n")
    markdown, pictures = next_draft(paper)
    data = through_google_docs(render_docx(markdown, pictures=pictures).content)

    plan = preview_file(paper, "Copy of draft.docx", data).plan

    assert plan.changes_nothing
    assert (plan.version, plan.generated, plan.losses) == ("0.2", (), ())


@pytest.mark.slow
def test_text_pasted_from_a_newer_draft_reverts_nothing(paper):
    old = open_word(paper)
    paper.write("foreword", "A new foreword by a colleague.")
    paper.write("outlook", "A new outlook by a colleague.")
    new = open_word(paper)
    pasted, replaced = (
        word.part(next(h for h in word.headings(1) if h.text == "Foreword"))
        for word in (new, old)
    )
    for block in pasted:
        replaced[0].source.addprevious(block.source)
    old.delete(replaced)

    paper.apply_import(preview_file(paper, "mine.docx", old.save()), paper.chair)

    assert paper.body("foreword") == "A new foreword by a colleague."
    assert paper.body("outlook") == "A new outlook by a colleague."


@pytest.mark.slow
def test_picture_replaces_that_of_a_practice(paper):
    printed = []
    for width in (200, 300):
        word = open_word(paper)
        heading = next(h for h in word.headings(3) if "(P-1)" in h.text)
        word.delete([block for block in word.part(heading) if block.kind is Kind.OTHER])
        word.insert_picture(
            photo((width, 150)), before=block_with(word, "in charge of phone")
        )
        preview = preview_file(paper, "draft.docx", word.save())
        paper.apply_import(preview, paper.chair)
        assert preview.plan.generated == ()
        printed.append([picture.content for picture in next_draft(paper)[1]])

    assert len(printed[0]) == len(printed[1]) == 1
    assert printed[0] != printed[1]
    notices = paper.group.messages("practice_picture")
    assert [notice.recipient for notice in notices] == ["UAUTHOR", "UAUTHOR"]


@pytest.mark.parametrize("is_first", [False, True])
def test_editing_the_words_beside_a_picture_keeps_it(is_first):
    picture = WordBlock(text="![Picture](picture-32c4c131d13a.jpg)", letters="")
    old, new = (WordBlock(text=text, letters=text) for text in ("old", "new"))
    blocks = [picture, old] if is_first else [old, picture]
    body = "".join(block.text for block in blocks)

    edited = apply_edits(body, blocks, BlockEdits({blocks.index(old): [new]}))

    assert edited.split("\n\n") == [b.text.replace("old", "new") for b in blocks]


@pytest.mark.slow
def test_word_file_with_one_practice_edits_that_practice(paper):
    document = docx.Document(BytesIO(render_docx(draft(paper)).content))
    texts = [p.text for p in document.paragraphs]
    start, end = map(texts.index, ("Night line (P-1)", "Fall sensors (P-3)"))
    kept = {p._p for p in document.paragraphs[start:end]}
    body = document.element.body
    body[:-1] = [element for element in body[:-1] if element in kept]
    document.paragraphs[2].add_run(" It is free.")
    file = BytesIO()
    document.save(file)

    plan = preview_file(paper, "one.docx", file.getvalue()).plan

    assert ([edit.anchor for edit in plan.records], plan.bodies) == (["p-1"], ())
    assert plan.changes == ()


def test_first_half_of_a_draft_deletes_nothing(paper):
    text = draft(paper)

    assert not paper.preview_import(text[: text.index("### Staff")]).plan.changes


def test_footnote_goes_when_an_older_file_deletes_its_mark(paper):
    paper.write("outlook", "Most regions lack nurses.[^a]")
    edited = draft(paper).replace("nurses.[^a]", "nurses.")
    paper.write("outlook", "Most regions lack nurses.[^a]\n\n[^a]: Eurostat.")

    paper.import_draft(edited)

    assert "Eurostat" not in draft(paper)


def test_chair_sees_which_requested_changes_no_longer_apply(paper):
    text = draft(paper)
    renamed = text.replace("## Outlook", "## Next steps").replace(
        "## Barriers", "## Risks"
    )
    request_id = paper.import_draft(renamed, paper.editor).import_id + 1
    paper.import_draft(text.replace("## Outlook", "## Plans"), paper.chair)

    plan = paper.do(imports.get_preview, paper.chair, import_id=request_id).plan

    assert [change.after for change in plan.changes] == ["Risks"]
    assert "“Next steps”: no longer applies" in plain_text("draft.md", plan)


def test_undoing_a_join_also_undoes_the_chairs_approval(paper):
    before = part_of(draft(paper), "sec-barriers")
    joined = re.sub(r"## Barriers.*|<!-- sig:\w+ barriers.*", "", draft(paper))
    joined = joined.replace("<!-- sig:end introduction -->", "")
    joined = re.sub(
        r"(?=## Recommendations)", "<!-- sig:end introduction -->\n", joined
    )
    import_id = paper.import_draft(joined, paper.editor).import_id
    assert paper.do(
        imports.apply_import, paper.chair, import_id=import_id + 1
    ).is_applied
    assert "## Barriers" not in draft(paper)

    with pytest.raises(NotAllowedError, match="has approved"):
        paper.do(import_undo.undo_import, paper.editor, import_id=import_id)
    undone = paper.do(import_undo.undo_import, paper.chair, import_id=import_id)

    assert undone.left == ()
    assert (
        plain_lines(part_of(draft(paper), "sec-barriers"))[2:-1]
        == plain_lines(before)[2:-1]
    )


def test_resolving_a_conflict_late_keeps_the_edits_made_since(paper):
    paper.write("outlook", "We mend many toasters.\n\nNine towns take part.")
    text = draft(paper)
    paper.import_draft(text.replace("many toasters", "900 toasters"))
    paper.import_draft(text.replace("many toasters", "countless toasters"))
    paper.import_draft(draft(paper).replace("Nine towns", "Eleven towns"))
    (conflict,) = paper.do(imports.list_conflicts)
    view = paper.do(imports.get_conflict, conflict_id=conflict.id)
    resolution = ConflictResolution(
        conflict_id=conflict.id,
        side=ConflictSide.FROM_FILE,
        base_revision=view.revision,
    )

    paper.do(imports.resolve_conflict, resolution=resolution)

    assert "We mend countless toasters.\n\nEleven towns take part." in draft(paper)


def test_recommendation_without_its_title_and_wording_is_left_out(paper):
    text = draft(paper)
    opening = part_of(text, "r-2").partition("**Addressed")[0]

    plan = paper.import_draft(text.replace(opening, "")).plan

    assert (plan.records, plan.generated) == ((), ())
    assert [(c.aspect, c.key) for c in plan.changes] == [(Aspect.LEFT_OUT, "R-2")]


def test_recommendation_that_lost_only_its_heading_stays(paper):
    text = draft(paper).replace("### Shorter tenders (R-2) {#r-2}", "")

    assert paper.preview_import(text).plan.changes == ()


@pytest.mark.parametrize("gap", [" ", "\n\n"])
def test_markdown_comment_in_a_practice_is_kept_but_not_printed(paper, gap):
    text = draft(paper).replace("district.", f"district.{gap}<!-- Ask Bo -->", 1)

    plan = paper.preview_import(text).plan

    assert plan.changes_nothing
    assert "Ask Bo" in plan.comments[0].after


def test_footnote_without_its_mark_is_not_listed_as_not_imported(paper):
    text = draft(paper).replace("region.[^visits]", "region.")

    assert paper.preview_import(text).plan.generated == ()


@pytest.mark.parametrize(
    ("old", "new", "listed"),
    [
        ("### Staff skills", "## Staff skills", "in the draft: “Staff skills”"),
        ('title: "Digitalisation white paper"', 'title: "Twice"', "left out: “Twice”"),
    ],
)
def test_edit_that_changes_no_printed_word_is_listed(paper, old, new, listed):
    assert listed in shown(paper, draft(paper).replace(old, new))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("title", "style", "listed"),
    [("Staff skills", "Heading 1", ["Staff skills"]), ("Barriers", "Normal", [])],
)
def test_restyled_word_heading_keeps_its_part(paper, title, style, listed):
    document = docx.Document(BytesIO(render_docx(draft(paper)).content))
    [p for p in document.paragraphs if p.text == title][-1].style = style
    file = BytesIO()
    document.save(file)

    plan = preview_file(paper, "draft.docx", file.getvalue()).plan

    assert plan.changes_nothing
    assert [loss.text for loss in plan.losses] == listed


def test_paragraph_without_letters_can_be_deleted_in_word():
    blocks = [WordBlock(text="one", letters="one"), WordBlock(text="[…]", letters="")]

    assert apply_edits("one\n\n[…]", blocks, BlockEdits({1: []})) == "one"


def test_subtitle_can_be_typed_over_the_groups_name(paper):
    text = draft(paper).replace("# Digitalisation white paper", "# Closer to home")
    paper.import_draft(re.sub("\nGood practices and.*", "", text), paper.chair)

    edited = draft(paper).replace("\nDigitalisation\n", "\nEight cases\n")

    assert "The subtitle “Eight cases” is added" in shown(paper, edited)


def test_introduction_takes_the_new_name_of_its_theme(paper):
    heading = "### Staff skills {#theme-skills}"
    paper.import_draft(draft(paper).replace(heading, f"{heading}\n\nSkills matter."))

    paper.import_draft(draft(paper).replace("### Staff skills", "### People"))

    assert paper.stored("theme-skills").section.title == "People"


def test_caption_does_not_become_the_text_of_a_practice(paper):
    picture = "![Ward](ward.jpg)\n\nPhoto: Lakeside Hospital"
    text = draft(paper).replace("**Results.**", f"{picture}\n\n**Results.**", 1)

    plan = paper.preview_import(text).plan

    assert plan.records == ()
    assert any("Photo: Lakeside" in edit.after for edit in plan.comments)


@pytest.mark.slow
@pytest.mark.parametrize(
    "words", ["Nobody was in charge of phone", "around phone advice"]
)
def test_picture_inside_a_paragraph_is_not_listed_as_not_imported(paper, words):
    document = docx.Document(BytesIO(render_docx(draft(paper)).content))
    paragraph = [p for p in document.paragraphs if words in p.text][-1]
    paragraph.add_run().add_picture(BytesIO(photo((200, 150))))
    paragraph.add_run(" And more.")
    file = BytesIO()
    document.save(file)

    plan = preview_file(paper, "draft.docx", file.getvalue()).plan

    assert [change.aspect for change in plan.changes] == [Aspect.PICTURE]
    assert plan.generated == ()


@pytest.mark.parametrize("rest", [" *\n *\n", "***\n"])
def test_added_paragraph_does_not_run_into_wordless_lines(rest):
    old, new = (WordBlock(text=text, letters=text.lower()) for text in ("Old", "New"))

    text = apply_edits(f"# Old\n{rest}", [old], BlockEdits({}, {1: [new]}))

    assert text == f"# Old\n\nNew\n\n{rest}"
