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
from templates.whitepaper.documents.word import render_docx, snapshot_of
from templates.whitepaper.documents.word_reader import read_word
from templates.whitepaper.documents.word_reimport import apply_word_edits

from support.paths import DATA
from support.printed_paper import ANALYSIS, SQUARE, paper, photo
from support.word_editor import WordEditor

_ADDRESS = "<https://example.org/a?b=1&c=2>"
_WORDS = ("zebras and nurses", "one region", "Ärzte in Łódź", "money, at last")
_DATA = DATA


@pytest.fixture(scope="module")
def markdown():
    return paper(ANALYSIS.replace(SQUARE.name, COVERAGE))


@pytest.fixture(scope="module")
def written(markdown):
    return render_docx(markdown, pictures=[replace(SQUARE, name=COVERAGE)]).content


@pytest.fixture
def word(written):
    return WordEditor(written)


def lines(before, after):
    """Return the lines that differ."""
    found = ndiff(before.split("\n"), after.split("\n"))
    return [line for line in found if line[0] in "+-" and line[1:].strip()]


def test_a_file_that_nobody_edited_changes_nothing(written, markdown):
    found = apply_word_edits(written, markdown)

    assert found.markdown == markdown
    assert found.notes == ()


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
def test_what_was_edited_changes_and_the_rest_keeps_its_signs(
    word, markdown, words, expected
):
    word.write(words, " More.")

    found = apply_word_edits(word.saved(), markdown)

    assert lines(markdown, found.markdown) == expected
    assert found.notes == ()


def test_a_table_keeps_its_columns(word, markdown):
    cell = word.document.tables[0].cell(1, 1)
    cell.paragraphs[0].runs[0].text = "a | b"

    found = apply_word_edits(word.saved(), markdown)

    assert lines(markdown, found.markdown) == [
        "- | Late dialogue | contracting authority | 3 |",
        "+ | Late dialogue | a \\| b | 3 |",
    ]


def test_paragraphs_come_and_go(word, markdown):
    word.add_before("What helps", "Somebody added *this*.")
    word.delete("The end.")

    found = apply_word_edits(word.saved(), markdown)

    assert lines(markdown, found.markdown) == [
        "+ Somebody added \\*this\\*.",
        "- The end.",
    ]


def test_edits_in_assembled_parts_are_told_with_their_place(word, markdown):
    word.replace("Doctors on screens (P-2)", "Doctors on television (P-2)")

    (told,) = apply_word_edits(word.saved(), markdown).notes

    assert (told.before, told.after) == (
        "#### Doctors on screens (P-2)",
        "#### Doctors on television (P-2)",
    )
    assert (told.anchor, told.section) == ("p-2", "practices")


def test_tracked_changes_and_comments_are_suggestions_of_somebody(word, markdown):
    word.track("The end.", " Or not.", author="A reviewer")
    word.comment("A quotation", "Whose?", author="An editor")

    found = apply_word_edits(word.saved(), markdown)

    assert found.markdown == markdown
    assert [(note.by, note.section, note.after, note.said) for note in found.notes] == [
        ("A reviewer", "analysis", "The end. Or not.", ""),
        ("An editor", "analysis", "", "Whose?"),
    ]


def test_whole_paragraphs_can_be_suggested_too(word, markdown):
    word.track_deletion("The end.", author="A reviewer")
    word.track_paragraph("A quotation", "A new beginning.", author="An editor")

    found = apply_word_edits(word.saved(), markdown)

    assert found.markdown == markdown
    assert [(note.by, note.before, note.after) for note in found.notes] == [
        ("An editor", "", "A new beginning."),
        ("A reviewer", "The end.", ""),
    ]


def test_a_picture_comes_in_stays_and_goes(word, markdown):
    end = next(each for each in word.document.paragraphs if each.text == "The end.")
    end.insert_paragraph_before().add_run().add_picture(BytesIO(photo()))
    found = apply_word_edits(word.saved(), markdown)
    (new,) = found.pictures
    assert f"+ ![Picture]({new.name})" in lines(markdown, found.markdown)

    shown = [replace(SQUARE, name=COVERAGE), new]
    again = WordEditor(render_docx(found.markdown, pictures=shown).content)
    assert apply_word_edits(again.saved(), found.markdown) == replace(
        found, pictures=()
    )

    drawing = again.document.inline_shapes[-1]._inline
    drawing.getparent().remove(drawing)
    gone = apply_word_edits(again.saved(), found.markdown).markdown
    assert lines(found.markdown, gone) == [f"- ![Picture]({new.name})"]


def test_macros_are_left_alone(written, markdown):
    made = BytesIO(written)
    with zipfile.ZipFile(made, "a") as file:
        file.writestr("word/vbaProject.bin", b"a macro")

    assert apply_word_edits(made.getvalue(), markdown).markdown == markdown


def test_a_deleted_heading_and_a_moved_paragraph_lose_no_words(word, markdown):
    first, *_, last = (
        e for e in word.document.paragraphs if e.style.name == "Heading 1"
    )
    word.write("The end.", " Moved.")
    first._p.addnext(next(e for e in word.document.paragraphs if "Moved." in e.text)._p)
    last._p.getparent().remove(last._p)

    found = apply_word_edits(word.saved(), markdown)

    assert "The end. Moved." in found.markdown
    assert any(last.text in note.before and not note.after for note in found.notes)


def test_a_file_that_libreoffice_saved_comes_back():
    """It was edited there, saved as OpenDocument, and from that as .docx."""
    markdown = (_DATA / "edited_paper.md").read_text("utf-8")
    data = (_DATA / "edited_in_libreoffice.docx").read_bytes()

    found = apply_word_edits(data, markdown)

    assert snapshot_of(data)
    assert lines(markdown, found.markdown) == [
        "- The end.",
        "+ The end. Edited in LibreOffice.",
    ]
    assert [(note.by, note.after, note.said) for note in found.notes] == [
        ("A reviewer", "> A quotation. Tracked.", ""),
        ("An editor", "", "Commented."),
    ]


@pytest.mark.parametrize("seed", range(10))
def test_every_sentence_is_found_again(word, markdown, seed):
    """Fifty edits anywhere in the file, as they come."""
    chance = random.Random(seed)  # noqa: S311 - no secret
    written = []
    for number in range(50):
        sentence = f"Sentence {number} of {chance.choice(_WORDS)}."
        gone = word.edit_somewhere(chance, sentence)
        written = [each for each in written if each not in gone]
        written += [sentence] if sentence not in gone else []

    found = apply_word_edits(word.saved(), markdown)

    said = "\n".join([found.markdown, *(note.after for note in found.notes)])
    assert [each for each in written if each not in said] == []
    assert _marks(found.markdown) == _marks(markdown)


def _marks(markdown):
    return re.findall("<!-- sig.*?-->", markdown)


def _bomb(name="word/document.xml"):
    made = BytesIO()
    with zipfile.ZipFile(made, "w", zipfile.ZIP_DEFLATED) as file:
        file.writestr(name, b" " * 30_000_001)
    return made.getvalue()


def _cut(written):
    return written[: len(written) // 2]


def _packed(name):
    made = BytesIO()
    with zipfile.ZipFile(made, "w") as file:
        file.writestr(name, "<w:document")
    return made.getvalue()


@pytest.mark.parametrize(
    ("spoil", "words"),
    [
        pytest.param(
            lambda _: b"\xd0\xcf\x11\xe0" + b"x" * 99, "password", id="locked"
        ),
        pytest.param(_cut, "damaged", id="cut off"),
        pytest.param(lambda _: _packed("word/document.xml"), "damaged", id="no XML"),
        pytest.param(lambda _: _packed("content.xml"), "save it as .docx", id="odt"),
        pytest.param(lambda _: _bomb(), "30 MB", id="unpacks to too much"),
        pytest.param(lambda _: _bomb("word/media/a.png"), "30 MB", id="so does a part"),
    ],
)
def test_a_file_that_cannot_be_read_says_why(written, spoil, words):
    with pytest.raises(ImportRejectedError) as refused:
        read_word(spoil(written))

    assert words in str(refused.value.problems)


def test_a_file_of_another_program_has_no_snapshot():
    made = BytesIO()
    docx.Document().save(made)

    assert snapshot_of(made.getvalue()) == ""
