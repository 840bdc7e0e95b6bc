"""Importing papers written elsewhere, and realistically edited drafts."""

import base64
import random
import re
from dataclasses import replace
from io import BytesIO

import docx
import pytest
from typer.testing import CliRunner

from bot.cli import app
from bot.domain.common.errors import ImportRejectedError
from bot.domain.common.permissions import Role
from bot.domain.whitepaper import Paper
from bot.domain.whitepaper.losses import LossKind
from bot.domain.whitepaper.manuscripts import looks_like_a_paper
from bot.domain.whitepaper.outline import FORMER_SECTIONS
from bot.services import whitepaper
from bot.services.whitepaper import imports as whitepaper_imports
from bot.uploads import whitepaper as whitepaper_rules
from storage import whitepaper as papers
from templates.whitepaper import documents, import_previews
from templates.whitepaper.documents.word import render_docx

from support import word_builder as w
from support.paper_group import INTRODUCTION, Desk, a_desk
from support.paths import DATA
from support.people import Group
from support.printed_paper import photo
from support.word_editor import WordEditor

_DATA = DATA
OWN = """# Care at a distance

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
def new(sqlite_database):
    """Return a group that has never looked at its paper."""
    group = Group(sqlite_database)
    chair = group.add(Role.CHAIR, "UCHAIR")
    return Desk(group=group, chair=chair, editor=chair)


@pytest.fixture
def desk(sqlite_database):
    return a_desk(sqlite_database)


def look(desk, content, name="ours.docx"):
    data = content.encode() if isinstance(content, str) else content
    group = desk.group
    data, notes = whitepaper_rules.parse_upload(
        group.database, group.sig.id, data, name=name
    )
    return desk.do(
        whitepaper_imports.preview_import, file_name=name, data=data, notes=notes
    )


def bring(desk, content, name="ours.docx"):
    taken = desk.take(look(desk, content, name))
    assert taken.is_taken
    return taken.plan


def paper(desk):
    with desk.group.database.read() as session:
        return papers.paper(session, desk.group.sig.id)


def drafted(desk):
    snapshot, as_of = desk.do(whitepaper.load_snapshot)
    return documents.build_draft(snapshot, as_of=as_of)


def test_a_new_group_continues_from_its_markdown(new):
    bring(new, OWN, "ours.md")

    assert paper(new).title == "Care at a distance"
    assert [*new.bodies()] == ["executive_summary", "barriers", "recommendations"]
    assert new.body("executive_summary").endswith("\n\n[^why]: Because nobody had.")
    page = drafted(new).html
    assert '<a href="https://example.org/survey">the survey</a>' in page
    assert "<td>Money</td>" in page
    assert "Talk before you tender." in page


def test_a_new_group_continues_from_its_word_file(new):
    document, made = docx.Document(), BytesIO()
    document.add_heading("Care at a distance", 0)
    document.add_paragraph("By the clusters")
    document.add_heading("Our regions", 1)
    document.add_picture(BytesIO(photo()))
    document.save(made)
    word = w.WordBuilder(made.getvalue())
    data = word.saved(
        w.para("Four regions.", word.note("As of May."), w.tracked("ins", " Or five.")),
        w.heading("Costs"),
        w.table(w.row("Year", "Euro"), w.row("2026", "50")),
    )

    plan = bring(new, data)

    draft = drafted(new)
    assert (paper(new).title, plan.unplaced) == (
        "Care at a distance",
        "By the clusters",
    )
    assert len(draft.pictures) == 1
    assert all(each in draft.html for each in ("As of May.", "<td>50</td>", "<img"))
    assert [(each.section, each.by) for each in plan.generated] == [
        ("our_regions", "An editor")
    ]
    assert "Or five." not in draft.markdown


def test_the_preview_changes_nothing_and_twice_is_once(desk):
    before = paper(desk)

    looked = look(desk, OWN)
    assert paper(desk) == before
    desk.take(looked)

    assert look(desk, OWN).plan.changes_nothing


def test_a_chapter_is_added_below_other_text(desk):
    chapters = "# Introduction\n\nIt began in 2024.\n\n# Aims\n\nTo learn."

    bring(desk, chapters)

    assert desk.body("introduction") == f"{INTRODUCTION}\nIt began in 2024."
    assert look(desk, chapters).plan.changes_nothing


def test_a_new_version_of_a_chapter_waits_for_a_choice(desk):
    bring(desk, OWN)
    before = desk.bodies()

    for _ in range(2):
        bring(desk, OWN.replace("is short", "is very short"))

    assert desk.bodies() == before
    (conflict,) = desk.do(whitepaper_imports.list_conflicts)
    assert "is very short" in conflict.edited


def test_a_locked_section_stays_and_the_chapter_gets_its_own(desk):
    desk.change("introduction", locked=True)

    bring(desk, "# Introduction\n\nIt began in 2024.\n\n# Aims\n\nTo learn.")

    assert desk.body("introduction") == INTRODUCTION
    assert desk.body("introduction_imported") == "It began in 2024."


def test_a_chosen_title_stays_and_the_files_is_named(new):
    bring(new, OWN)

    plan = bring(new, OWN.replace("Care at a distance", "Another title"))

    assert paper(new).title == "Care at a distance"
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
def test_chapters_are_found(new, text, titles):
    plan = bring(new, text, "ours.md")

    assert [each.title for each in plan.bodies] == titles


@pytest.mark.parametrize(
    ("content", "told"),
    [
        pytest.param("", "no text", id="empty"),
        pytest.param("# Aim\n\nA.\n\n" * 61, "61 chapters", id="too many"),
        pytest.param(b"%PDF-1.7\n\0\0", "Word (.docx) or Markdown", id="pdf"),
    ],
)
def test_what_is_no_paper_is_refused(new, content, told):
    with pytest.raises(ImportRejectedError) as refused:
        look(new, content)

    assert told in refused.value.problems[0]


def test_a_paper_is_told_from_a_projects_description():
    assert looks_like_a_paper("# 1. Introduction\nA.\n# 2. Recommendations\nB.")
    assert not looks_like_a_paper("# Summary\nA.\n# Introduction\nB.\n# References\nC.")


def test_the_command_line_takes_pictures_from_the_files_folder(
    new, sqlite_url, tmp_path
):
    folder = tmp_path / "ours"
    folder.mkdir()
    (folder / "a map.jpg").write_bytes(photo((40, 30)))
    (tmp_path / "outside.jpg").write_bytes(photo((50, 30)))
    inline = base64.b64encode(photo((60, 30))).decode()
    (folder / "ours.md").write_text(
        "# Aims\n\n![A map](a%20map.jpg) ![Outside](../outside.jpg)\n\n# Ways\n\n"
        f"![Inside][1]\n\n[1]: <data:image/jpeg;base64,{inline}>\n"
    )

    words = ["whitepaper", "import", str(folder / "ours.md"), "--yes"]
    said = CliRunner().invoke(app, [*words, "--database-url", sqlite_url]).output

    assert f"{LossKind.PICTURE_LINKED}: “Outside”" in said
    assert sorted(each.alt for each in drafted(new).pictures) == ["A map", "Inside"]


_TITLES = ("Summary", "Introduction", "Outlook", "Recommendations", "Aims", "Glossary")


@pytest.mark.parametrize("seed", range(8))
def test_what_is_saved_is_what_the_preview_showed(desk, seed):
    """Also when somebody writes, locks or imports between the preview and the yes."""
    chance = random.Random(seed)  # noqa: S311 - no secret

    def a_file():
        titles = chance.choices(_TITLES, k=chance.randint(2, 5))
        texts = (
            f"{chance.choice(['Our method.', ''])} n{chance.random()}" for _ in titles
        )
        return "".join(map("# {}\n\n{}\n\n".format, titles, texts))

    for _ in range(4):
        looked = look(desk, a_file())
        chance.choice(
            [
                lambda: None,
                lambda: bring(desk, a_file()),
                lambda: desk.write("executive_summary", f"Ours {chance.random()}"),
                lambda: desk.change("outlook", locked=chance.random() < 0.5),
            ]
        )()
        before = paper(desk)
        taken = desk.take(looked)
        if not taken.is_taken:  # it changed nothing, and is the new preview
            assert paper(desk) == before
            looked, taken = taken, desk.take(taken)

        plan, after = looked.plan, paper(desk).sections
        expected = {each.key: each.body for each in before.sections if each.body}
        expected |= {each.key: each.result for each in plan.taken}
        assert desk.bodies() == expected
        keys = tuple(each.key for each in before.sections)
        assert tuple(each.key for each in after) == (plan.order or keys)
        shown = import_previews.plain_text("", plan)
        assert all(f"“{e.title}”" in shown for e in after if e.key not in keys)
        for old in filter(lambda each: each.body, before.sections):
            assert expected[old.key].startswith(old.body.rstrip())


# --- Drafts that come back ---


def _without_markers(markdown):
    text = re.sub(r"<!--.*?-->| \{#[\w-]+\}", "", markdown.split("\n---\n", 1)[1])
    return re.sub(r"\n{3,}", "\n\n", text)


def _without_bookmarks(markdown):
    return w.without_bookmarks(render_docx(markdown).content)


@pytest.mark.parametrize("strip", [_without_markers, _without_bookmarks])
def test_a_draft_without_its_marks_comes_back_by_its_headings(desk, strip):
    first = desk.draft()
    desk.write("outlook", "Written in Slack since.")
    desk.draft()
    assert look(desk, strip(first)).plan.changes_nothing

    edited = first.replace("Our method.", "Our way.\n\nAnd more.")
    plan = bring(desk, strip(edited))

    assert (plan.version, plan.generated, plan.unplaced) == ("0.1", (), "")
    assert "Our mandate.\n\nOur way.\n\nAnd more.\n\nOur thanks." in desk.body(
        "introduction"
    )
    assert [*desk.bodies()] == ["introduction", "outlook"]
    assert desk.body("outlook") == "Written in Slack since."


def test_the_groups_own_paper_is_not_taken_for_the_draft_that_contains_it(new):
    bring(new, OWN)
    new.draft()

    plan = look(new, OWN + "\n## Next steps\n\nWe go on.").plan

    assert [(each.title, each.is_new) for each in plan.bodies] == [("Next steps", True)]


_PROMPT = re.compile(r"\*To be written: why[^\n]*\*")


@pytest.mark.parametrize("typed", ["It matters.", r"\g<0>\n\nIt matters."])
@pytest.mark.parametrize("saved", [str, _without_markers])
def test_text_in_place_of_a_prompt_is_the_sections(new, typed, saved):
    plan = bring(new, saved(_PROMPT.sub(typed, new.draft())))

    assert new.bodies() == {"introduction": "It matters."}
    assert plan.generated == ()


@pytest.mark.parametrize(
    ("edit", "expected"),
    [
        (lambda word: word.replace("written: why", "It matters."), "It matters."),
        (lambda word: word.write("written: why", " It matters."), "It matters."),
        (lambda word: word.delete("written: why"), ""),
    ],
    ids=["typed over", "typed behind", "deleted"],
)
def test_so_it_is_in_word(new, edit, expected):
    word = WordEditor(render_docx(new.draft()).content)
    edit(word)

    plan = bring(new, word.saved())

    assert new.body("introduction") == expected
    assert (plan.generated, plan.unplaced) == ((), "")


def test_a_markdown_draft_of_the_first_release_comes_back_without_its_edition(new):
    body = (_DATA / "first_release_draft.md").read_text("utf-8")
    written = re.search("Our mandate.*spring.", body, re.DOTALL)[0]
    sections = tuple(
        replace(each, body=written if each.key == "introduction" else None)
        for each in FORMER_SECTIONS
    )
    with new.group.database.begin() as session:
        papers.add_paper(session, new.group.sig.id, Paper(title="A", sections=sections))
    begins = "<!-- sig:begin networks rev=1 sha=e3b0c442 -->\n"
    edited = body.replace("Our method.", "Our way.").replace(begins, f"{begins}Two.")

    plan = bring(new, edited)

    assert new.bodies() == {
        "introduction": written.replace("Our method.", "Our way."),
        "networks": "Two.",
    }
    assert (plan.generated, plan.losses) == ((), ((LossKind.NO_BASE, ""),))
