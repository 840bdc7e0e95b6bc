"""Reimporting an edited Word file loses no edits and changes nothing else."""

import random
import re
import zipfile
from dataclasses import replace
from difflib import ndiff
from io import BytesIO

import docx
import pytest

from bot.domain.common.errors import ImportRejectedError
from bot.domain.whitepaper.editions import COVERAGE
from bot.domain.whitepaper.markup.markers import parse_draft
from bot.paper_import.word.bookmarks import snapshot_of
from bot.paper_import.word.reader import read_word
from templates.whitepaper.documents.word_export.word import render_docx

from support.paper.printed_paper import ANALYSIS, SQUARE, paper, photo
from support.paper.word_editor import WordEditor, reimport_word
from support.paths import DATA

pytestmark = pytest.mark.extended

_ADDRESS = "<https://example.org/a?b=1&c=2>"
_WORDS = ("zebras and nurses", "one region", "Ärzte in Łódź", "money, at last")
_DATA = DATA


@pytest.fixture(scope="module")
def markdown():
    return paper(ANALYSIS.replace(SQUARE.name, COVERAGE))


@pytest.fixture(scope="module")
def exported(markdown):
    return render_docx(markdown, pictures=[replace(SQUARE, name=COVERAGE)]).content


@pytest.fixture
def word(exported):
    return WordEditor(exported)


def changed_lines(before, after):
    """Return the lines that differ."""
    diff = ndiff(before.split("\n"), after.split("\n"))
    return [line for line in diff if line[0] in "+-" and line[1:].strip()]


def test_unedited_file_changes_nothing(exported, markdown):
    result = reimport_word(exported, markdown)

    assert result.markdown == markdown
    assert result.notes == ()


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        pytest.param(
            "Two editors met",
            [
                "- Two editors met.[^a] They met again.[^a] And wrote.[^b]",
                "+ Two editors met.[^a] They met again.[^a] And wrote.[^b] More.",
            ],
            id="notes",
        ),
        pytest.param(
            "Second", ["- 2. Second", "+ 2. Second More."], id="an item of a list"
        ),
        pytest.param(
            "A quotation",
            ["- > A quotation.", "+ > A quotation. More."],
            id="quotation",
        ),
        pytest.param(
            "See P-1",
            [
                f"- See [P-1](#p-1), [nothing](#nowhere) and {_ADDRESS}.",
                f"+ See [P-1](#p-1), nothing and {_ADDRESS}. More.",
            ],
            id="links",
        ),
        pytest.param(
            "code =",
            ['- code = "<kept>  as it is"', '+ code = "<kept>  as it is" More.'],
            id="code",
        ),
    ],
)
def test_edit_keeps_surrounding_markup(word, markdown, words, expected):
    word.append(words, " More.")

    result = reimport_word(word.save(), markdown)

    assert changed_lines(markdown, result.markdown) == expected
    assert result.notes == ()


def test_table_keeps_columns(word, markdown):
    cell = word.document.tables[0].cell(1, 1)
    cell.paragraphs[0].runs[0].text = "a | b"

    result = reimport_word(word.save(), markdown)

    assert changed_lines(markdown, result.markdown) == [
        "- | Late dialogue | contracting authority | 3 |",
        "+ | Late dialogue | a \\| b | 3 |",
    ]


def test_paragraphs_are_added_and_deleted(word, markdown):
    word.add_before("What helps", "Somebody added *this*.")
    word.delete("The end.")

    result = reimport_word(word.save(), markdown)

    assert changed_lines(markdown, result.markdown) == [
        "+ Somebody added \\*this\\*.",
        "- The end.",
    ]


def test_edited_practice_keeps_its_id(word, markdown):
    word.replace("Doctors on screens (P-2)", "Doctors on television (P-2)")

    result = reimport_word(word.save(), markdown)

    assert changed_lines(markdown, result.markdown) == [
        "- #### Doctors on screens (P-2) {#p-2}",
        "+ #### Doctors on television (P-2) {#p-2}",
    ]


def test_tracked_changes_and_comments_keep_authors(word, markdown):
    word.track("The end.", " Or not.", author="A reviewer")
    word.comment("A quotation", "Whose?", author="An editor")

    result = reimport_word(word.save(), markdown)

    assert result.markdown == markdown
    assert [
        (note.by, note.section, note.after, note.said) for note in result.notes
    ] == [
        ("A reviewer", "analysis", "The end. Or not.", ""),
        ("An editor", "analysis", "", "Whose?"),
    ]


@pytest.mark.essential
def test_tracked_paragraphs_become_suggestions(word, markdown):
    word.track_deletion("The end.", author="A reviewer")
    word.track_paragraph("A quotation", "A new beginning.", author="An editor")

    result = reimport_word(word.save(), markdown)

    assert result.markdown == markdown
    assert [(note.by, note.before, note.after) for note in result.notes] == [
        ("An editor", "", "A new beginning."),
        ("A reviewer", "The end.", ""),
    ]


def test_picture_is_added_kept_and_removed(word, markdown):
    end = next(
        paragraph
        for paragraph in word.document.paragraphs
        if paragraph.text == "The end."
    )
    end.insert_paragraph_before().add_run().add_picture(BytesIO(photo()))
    result = reimport_word(word.save(), markdown)
    (new,) = result.pictures
    assert f"+ ![Picture]({new.name})" in changed_lines(markdown, result.markdown)

    pictures = [replace(SQUARE, name=COVERAGE), new]
    reopened = WordEditor(render_docx(result.markdown, pictures=pictures).content)
    assert reimport_word(reopened.save(), result.markdown) == replace(
        result, pictures=(), losses=()
    )

    drawing = reopened.document.inline_shapes[-1]._inline
    drawing.getparent().remove(drawing)
    without_picture = reimport_word(reopened.save(), result.markdown).markdown
    assert changed_lines(result.markdown, without_picture) == [
        f"- ![Picture]({new.name})"
    ]


def test_macros_are_ignored(exported, markdown):
    output = BytesIO(exported)
    with zipfile.ZipFile(output, "a") as file:
        file.writestr("word/vbaProject.bin", b"a macro")

    assert reimport_word(output.getvalue(), markdown).markdown == markdown


def test_deleted_heading_and_moved_paragraph_lose_no_text(word, markdown):
    first, *_, last = (
        paragraph
        for paragraph in word.document.paragraphs
        if paragraph.style.name == "Heading 1"
    )
    word.append("The end.", " Moved.")
    first._p.addnext(
        next(
            paragraph
            for paragraph in word.document.paragraphs
            if "Moved." in paragraph.text
        )._p
    )
    last._p.getparent().remove(last._p)

    result = reimport_word(word.save(), markdown)

    assert "The end. Moved." in result.markdown
    assert f"## {last.text}" not in result.markdown


def test_libreoffice_file_is_imported():
    """It was edited there, saved as OpenDocument, and from that as .docx."""
    markdown = (_DATA / "edited_paper.md").read_text("utf-8")
    data = (_DATA / "edited_in_libreoffice.docx").read_bytes()

    result = reimport_word(data, markdown)

    assert snapshot_of(data)
    assert changed_lines(markdown, result.markdown) == [
        "- The end.",
        "+ The end. Edited in LibreOffice.",
    ]
    assert [(note.by, note.after, note.said) for note in result.notes] == [
        ("A reviewer", "A quotation. Tracked.", ""),
        ("An editor", "", "Commented."),
    ]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(10))
def test_random_edits_lose_no_sentence(word, markdown, seed):
    """Make fifty random edits anywhere in the file."""
    rng = random.Random(seed)  # noqa: S311 - no secret
    sentences = []
    for number in range(50):
        sentence = f"Sentence {number} of {rng.choice(_WORDS)}."
        removed = word.edit_randomly(rng, sentence)
        sentences = [text for text in sentences if text not in removed]
        sentences += [sentence] if sentence not in removed else []

    result = reimport_word(word.save(), markdown)

    output = "\n".join([result.markdown, *(note.after for note in result.notes)])
    assert [text for text in sentences if text not in output] == []
    markers = _markers(result.markdown)
    assert len(markers) == len({*markers} & {*_markers(markdown)})
    assert parse_draft(result.markdown.encode())


def _markers(markdown):
    return re.findall("<!-- sig.*?-->", markdown)


def _bomb():
    output = BytesIO()
    with zipfile.ZipFile(output, "w", zipfile.ZIP_DEFLATED) as file:
        file.writestr("word/document.xml", b" " * 30_000_001)
    return output.getvalue()


def _truncate(exported):
    return exported[: len(exported) // 2]


def _zip_with(name):
    output = BytesIO()
    with zipfile.ZipFile(output, "w") as file:
        file.writestr(name, "<w:document")
    return output.getvalue()


@pytest.mark.parametrize(
    ("corrupt", "words"),
    [
        pytest.param(
            lambda _: b"\xd0\xcf\x11\xe0" + b"x" * 99, "password", id="locked"
        ),
        pytest.param(_truncate, "damaged", id="cut off"),
        pytest.param(lambda _: _zip_with("word/document.xml"), "damaged", id="no XML"),
        pytest.param(lambda _: _zip_with("content.xml"), "save it as .docx", id="odt"),
        pytest.param(lambda _: _bomb(), "30 MB", id="unpacks to too much"),
    ],
)
def test_unreadable_file_is_rejected_with_reason(exported, corrupt, words):
    with pytest.raises(ImportRejectedError) as error:
        read_word(corrupt(exported))

    assert words in str(error.value.problems)


def test_foreign_file_has_no_snapshot_id():
    output = BytesIO()
    docx.Document().save(output)

    assert snapshot_of(output.getvalue()) == ""
