"""Importing papers written elsewhere, and realistically edited drafts."""

import base64
import random
import re
from dataclasses import replace
from io import BytesIO

import docx
import pytest
from typer.testing import CliRunner

from bot.cli.application import app
from bot.domain.common.errors import ImportRejectedError
from bot.domain.common.permissions import Role
from bot.domain.whitepaper import Paper
from bot.domain.whitepaper.outline import FORMER_SECTIONS
from bot.domain.whitepaper.paper_import.manuscripts import looks_like_a_paper
from bot.domain.whitepaper.paper_import.reimport import LossKind
from bot.services.whitepaper import editions as whitepaper
from bot.services.whitepaper.paper_import import commands as whitepaper_imports
from bot.uploads import whitepaper as uploads
from storage.whitepaper import papers
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents.word_export.word import render_docx
from templates.whitepaper.paper_import import previews as import_previews
from templates.whitepaper.paper_import.losses import LOSS_LABELS

from support.paper import word_builder as w
from support.paper.paper_group import INTRODUCTION, PaperFixture, seed_paper
from support.paper.printed_paper import photo
from support.paper.word_editor import WordEditor
from support.paths import DATA
from support.people import Group

pytestmark = pytest.mark.extended

_DATA = DATA
MANUSCRIPT = """# Care at a distance

## 1. Executive summary

We compared how we buy.[^why]

## 2. Barriers

Money is short, as [the survey][s] shows.

### In detail

| Barrier | Regions |
|---|---|
| Money | 4 |

## 3. Recommendations

1. Talk before you tender.

[^why]: Because nobody had.
[s]: https://example.org/survey
"""


@pytest.fixture
def new_paper(sqlite_database):
    """Return a group with no stored paper."""
    group = Group(sqlite_database)
    chair = group.add(Role.CHAIR, "UCHAIR")
    return PaperFixture(group=group, chair=chair, editor=chair)


@pytest.fixture
def paper(sqlite_database):
    return seed_paper(sqlite_database)


def preview_upload(paper, content, name="ours.md"):
    data = content.encode() if isinstance(content, str) else content
    group = paper.group
    file = uploads.read_upload(group.database, group.sig.id, data, name=name).plain
    return paper.do(
        whitepaper_imports.preview_import,
        file_name=name,
        data=file.data,
        notes=file.notes,
    )


def import_upload(paper, content, name="ours.md"):
    result = paper.apply_import(preview_upload(paper, content, name))
    assert result.is_applied
    return result.plan


def load_paper(paper):
    with paper.group.database.read() as session:
        return papers.paper(session, paper.group.sig.id)


def build_draft(paper):
    snapshot, as_of = paper.do(whitepaper.load_snapshot)
    return documents.build_draft(snapshot, as_of=as_of)


def test_new_group_imports_markdown_paper(new_paper):
    import_upload(new_paper, MANUSCRIPT, "ours.md")

    assert load_paper(new_paper).title == "Care at a distance"
    assert [*new_paper.bodies()] == ["executive_summary", "barriers", "recommendations"]
    assert new_paper.body("executive_summary").endswith(
        "\n\n[^why]: Because nobody had."
    )
    page = build_draft(new_paper).html
    assert '<a href="https://example.org/survey">the survey</a>' in page
    assert "<td>Money</td>" in page
    assert "Talk before you tender." in page


def test_new_group_imports_word_paper(new_paper):
    document = docx.Document()
    output = BytesIO()
    document.add_heading("Care at a distance", 0)
    document.add_paragraph("By the clusters")
    document.add_heading("Our regions", 1)
    document.add_picture(BytesIO(photo()))
    document.save(output)
    word = w.WordBuilder(output.getvalue())
    data = word.save(
        w.para("Four regions.", word.note("As of May."), w.tracked("ins", " Or five.")),
        w.heading("Costs"),
        w.table(w.row("Year", "Euro"), w.row("2026", "50")),
    )

    plan = import_upload(new_paper, data)

    draft = build_draft(new_paper)
    assert (load_paper(new_paper).title, plan.unplaced) == (
        "Care at a distance",
        "By the clusters",
    )
    assert len(draft.pictures) == 1
    assert all(text in draft.html for text in ("As of May.", "<td>50</td>", "<img"))
    assert [(note.section, note.by) for note in plan.generated] == [
        ("our_regions", "An editor")
    ]
    assert "Or five." not in draft.markdown


def test_preview_is_read_only_and_import_is_idempotent(paper):
    before = load_paper(paper)

    preview = preview_upload(paper, MANUSCRIPT)
    assert load_paper(paper) == before
    paper.apply_import(preview)

    assert preview_upload(paper, MANUSCRIPT).plan.changes_nothing


def test_chapter_is_appended_to_existing_text(paper):
    chapters = "# Introduction\n\nIt began in 2024.\n\n# Aims\n\nTo learn."

    import_upload(paper, chapters)

    assert paper.body("introduction") == f"{INTRODUCTION}\nIt began in 2024."
    assert preview_upload(paper, chapters).plan.changes_nothing


def test_revised_chapter_creates_one_conflict(paper):
    import_upload(paper, MANUSCRIPT)
    before = paper.bodies()

    for _ in range(2):
        import_upload(paper, MANUSCRIPT.replace("is short", "is very short"))

    assert paper.bodies() == before
    (conflict,) = paper.do(whitepaper_imports.list_conflicts)
    assert "is very short" in conflict.edited


def test_chapter_for_locked_section_gets_new_section(paper):
    paper.update_section("introduction", locked=True)

    import_upload(paper, "# Introduction\n\nIt began in 2024.\n\n# Aims\n\nTo learn.")

    assert paper.body("introduction") == INTRODUCTION
    assert paper.body("introduction_imported") == "It began in 2024."


@pytest.mark.parametrize("role", [Role.EDITOR, Role.SECRETARIAT])
def test_only_leaders_paper_sets_title_and_moves_sections(new_paper, role):
    paper = replace(new_paper, editor=new_paper.group.add(role, "UOTHER"))
    text = "# Ours\n## Recommendations\nAct.\n## Aims\nLearn.\n## Summary\nIn short."

    plan = import_upload(paper, text, "ours.md")

    is_leader = role is Role.SECRETARIAT
    in_file = ["recommendations", "aims", "executive_summary"]
    assert [*paper.bodies()] == (in_file if is_leader else in_file[::-1])
    assert (load_paper(paper).title == "Ours") == is_leader
    assert ((LossKind.TITLE, "Ours") in plan.losses) != is_leader
    assert ("order as in the file" in import_previews.plain_text("", plan)) == is_leader


def test_existing_title_is_kept_and_loss_reported(new_paper):
    import_upload(new_paper, MANUSCRIPT)

    plan = import_upload(
        new_paper, MANUSCRIPT.replace("Care at a distance", "Another title")
    )

    assert load_paper(new_paper).title == "Care at a distance"
    assert (LossKind.TITLE, "Another title") in plan.losses


@pytest.mark.parametrize(
    ("text", "titles"),
    [
        pytest.param("Only a text.", ["ours"], id="no headings"),
        pytest.param("**Aims**\n\nA.\n\n**Ways**\n\nB.", ["Aims", "Ways"], id="bold"),
        pytest.param("Aims\n====\nA.\n\nWays\n====\nB.", ["Aims", "Ways"], id="ruled"),
        pytest.param("# Aims\nA.\n# Aims\nB.", ["Aims", "Aims (2)"], id="twice"),
        pytest.param("# Aims\n```\n# no\n```\n# 目的\nB.", ["Aims", "目的"], id="code"),
        pytest.param("# Contents\n- [A](#a)\n# Aims\nA.", ["Aims"], id="contents"),
        pytest.param(
            "# 5 lessons\nA.\n# 2 Ways\nB.", ["5 lessons", "Ways"], id="count"
        ),
        pytest.param("# Aims\n# Ways\n# Ends", ["Aims", "Ways", "Ends"], id="outline"),
    ],
)
def test_chapters_are_detected(new_paper, text, titles):
    plan = import_upload(new_paper, text, "ours.md")

    assert [edit.title for edit in plan.bodies] == titles


@pytest.mark.parametrize(
    ("content", "message"),
    [
        pytest.param("", "no text", id="empty"),
        pytest.param("# Aim\n\nA.\n\n" * 61, "61 chapters", id="too many"),
        pytest.param(b"%PDF-1.7\n\0\0", "Word (.docx) or Markdown", id="pdf"),
    ],
)
def test_invalid_paper_is_rejected(new_paper, content, message):
    with pytest.raises(ImportRejectedError) as error:
        preview_upload(new_paper, content)

    assert message in error.value.problems[0]


def test_paper_is_distinguished_from_project_description():
    assert looks_like_a_paper("# 1. Introduction\nA.\n# 2. Recommendations\nB.")
    assert not looks_like_a_paper("# Summary\nA.\n# Introduction\nB.\n# References\nC.")


@pytest.mark.essential
def test_cli_imports_pictures_from_files_folder_only(new_paper, sqlite_url, tmp_path):
    folder = tmp_path / "ours"
    folder.mkdir()
    (folder / "a map.jpg").write_bytes(photo((40, 30)))
    (tmp_path / "outside.jpg").write_bytes(photo((50, 30)))
    inline = base64.b64encode(photo((60, 30))).decode()
    (folder / "ours.md").write_text(
        "# Aims\n\n![A map](a%20map.jpg) ![Outside](../outside.jpg)\n\n# Ways\n\n"
        f"![Inside][1]\n\n[1]: <data:image/jpeg;base64,{inline}>\n"
    )

    args = ["whitepaper", "import", str(folder / "ours.md"), "--yes"]
    output = CliRunner().invoke(app, [*args, "--database-url", sqlite_url]).output

    assert f"{LOSS_LABELS[LossKind.PICTURE_LINKED]}: “Outside”" in output
    assert sorted(picture.alt for picture in build_draft(new_paper).pictures) == [
        "A map",
        "Inside",
    ]


_TITLES = ("Summary", "Introduction", "Outlook", "Recommendations", "Aims", "Glossary")


@pytest.mark.parametrize("seed", range(8))
def test_applied_import_matches_preview(paper, seed):
    """This holds even if someone writes, locks or imports before the confirmation."""
    rng = random.Random(seed)  # noqa: S311 - no secret

    def random_file():
        titles = rng.choices(_TITLES, k=rng.randint(2, 5))
        texts = (f"{rng.choice(['Our method.', ''])} n{rng.random()}" for _ in titles)
        return "".join(map("# {}\n\n{}\n\n".format, titles, texts, strict=True))

    for _ in range(4):
        preview = preview_upload(paper, random_file())
        rng.choice(
            [
                lambda: None,
                lambda: import_upload(paper, random_file()),
                lambda: paper.write("executive_summary", f"Ours {rng.random()}"),
                lambda: paper.update_section("outlook", locked=rng.random() < 0.5),
            ]
        )()
        before = load_paper(paper)
        result = paper.apply_import(preview)
        if not result.is_applied:  # nothing was applied; this is the new preview
            assert load_paper(paper) == before
            preview = result
            result = paper.apply_import(result)

        plan = preview.plan
        after = load_paper(paper).sections
        expected = {
            section.key: section.body for section in before.sections if section.body
        }
        expected |= {edit.key: edit.result for edit in plan.clean_edits}
        assert paper.bodies() == expected
        keys = tuple(section.key for section in before.sections)
        assert tuple(section.key for section in after) == (plan.order or keys)
        summary = import_previews.plain_text("", plan)
        assert all(
            f"“{section.title}”" in summary
            for section in after
            if section.key not in keys
        )
        for old in filter(lambda section: section.body, before.sections):
            assert expected[old.key].startswith(old.body.rstrip())


# --- Edited drafts ---


def _without_markers(markdown):
    text = re.sub(r"<!--.*?-->| \{#[\w-]+\}", "", markdown.split("\n---\n", 1)[1])
    return re.sub(r"\n{3,}", "\n\n", text)


def _without_bookmarks(markdown):
    return w.without_bookmarks(render_docx(markdown).content)


@pytest.mark.parametrize("strip", [_without_markers, _without_bookmarks])
def test_draft_without_markers_is_matched_by_headings(paper, strip):
    first = paper.draft()
    paper.write("outlook", "Written in Slack since.")
    paper.draft()
    assert preview_upload(paper, strip(first)).plan.changes_nothing

    edited = first.replace("Our method.", "Our way.\n\nAnd more.")
    plan = import_upload(paper, strip(edited))

    assert (plan.version, plan.generated, plan.unplaced) == ("0.1", (), "")
    assert "Our mandate.\n\nOur way.\n\nAnd more.\n\nOur thanks." in paper.body(
        "introduction"
    )
    assert [*paper.bodies()] == ["introduction", "outlook"]
    assert paper.body("outlook") == "Written in Slack since."


def test_manuscript_is_not_mistaken_for_draft_containing_it(new_paper):
    import_upload(new_paper, MANUSCRIPT)
    new_paper.draft()

    plan = preview_upload(new_paper, MANUSCRIPT + "\n## Next steps\n\nWe go on.").plan

    assert [(edit.title, edit.is_new) for edit in plan.bodies] == [("Next steps", True)]


_PROMPT = re.compile(r"\*To be written: why[^\n]*\*")


@pytest.mark.parametrize("text", ["It matters.", r"\g<0>\n\nIt matters."])
@pytest.mark.parametrize("transform", [str, _without_markers])
def test_text_replacing_prompt_fills_section(new_paper, text, transform):
    plan = import_upload(new_paper, transform(_PROMPT.sub(text, new_paper.draft())))

    assert new_paper.bodies() == {"introduction": "It matters."}
    assert plan.generated == ()


@pytest.mark.parametrize(
    ("edit", "expected"),
    [
        (lambda word: word.replace("written: why", "It matters."), "It matters."),
        (lambda word: word.append("written: why", " It matters."), "It matters."),
        (lambda word: word.delete("written: why"), ""),
    ],
    ids=["typed over", "typed behind", "deleted"],
)
def test_text_replacing_prompt_in_word_fills_section(new_paper, edit, expected):
    word = WordEditor(render_docx(new_paper.draft()).content)
    edit(word)

    plan = import_upload(new_paper, word.save())

    assert new_paper.body("introduction") == expected
    assert (plan.generated, plan.unplaced) == ((), "")


@pytest.mark.parametrize("is_italic", [False, True])
def test_paragraphs_typed_over_a_prompt_are_upright(new_paper, is_italic):
    first = "Hospitals are full. Care at home works, but rarely survives the pilot."
    second = "This paper shows four cases that did survive."
    word = WordEditor(render_docx(new_paper.draft()).content)
    word.replace("written: why", first)
    added = word.document.add_paragraph()
    added.add_run(second).italic = is_italic or None
    word.find(first)._p.addnext(added._p)

    import_upload(new_paper, word.save())

    assert new_paper.body("introduction") == f"{first}\n\n{second}"


@pytest.mark.essential
def test_first_release_draft_imports_without_edition(new_paper):
    body = (_DATA / "first_release_draft.md").read_text("utf-8")
    introduction = re.search("Our mandate.*spring.", body, re.DOTALL)[0]
    sections = tuple(
        replace(section, body=introduction if section.key == "introduction" else None)
        for section in FORMER_SECTIONS
    )
    with new_paper.group.database.begin() as session:
        papers.add_paper(
            session, new_paper.group.sig.id, Paper(title="A", sections=sections)
        )
    marker = "<!-- sig:begin networks rev=1 sha=e3b0c442 -->\n"
    edited = body.replace("Our method.", "Our way.").replace(marker, f"{marker}Two.")

    plan = import_upload(new_paper, edited)

    assert new_paper.bodies() == {
        "introduction": introduction.replace("Our method.", "Our way."),
        "networks": "Two.",
    }
    # The former template wrote this line, so it is no edit of the file.
    assert plan.generated == ()
    assert "No network is recorded yet." in [edit.after for edit in plan.kept]
    assert plan.losses == ((LossKind.NO_BASE, ""),)


@pytest.mark.parametrize(
    ("cover", "title"),
    [
        ((), ""),
        (("Title",), "Our paper"),
        (("Title", "Subtitle"), "Our paper"),
    ],
)
def test_chapters_in_the_title_style_are_split(new_paper, cover, title):
    data = w.WordBuilder().save(
        *(w.para("Our paper", style=style) for style in cover),
        w.para("Why we write", style="Title"),
        w.para("Regions buy the same pilots twice."),
        w.heading("In detail"),
        w.para("They do."),
        w.para("Obstacles", style="Title"),
        w.para("Data stays in each hospital."),
    )

    plan = preview_upload(new_paper, data).plan

    assert plan.title == title
    assert [edit.chapter for edit in plan.bodies] == ["Why we write", "Obstacles"]
    assert "### In detail" in plan.bodies[0].edited
