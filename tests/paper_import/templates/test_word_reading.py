"""How Word features are converted for the paper; every loss is reported."""

import re
import zipfile
from dataclasses import replace
from io import BytesIO

import docx
import pytest
from PIL import Image

from bot.domain.practices.images import MAX_BYTES, MAX_PIXELS
from bot.domain.whitepaper.markup.markers import Region, split_regions
from bot.domain.whitepaper.paper_import.reimport import LossKind
from bot.paper_import.manuscript import from_word
from templates.whitepaper.documents.word_export.word import render_docx
from templates.whitepaper.paper_import.losses import LOSS_LABELS

from support.paper import word_builder as w
from support.paper.printed_paper import SQUARE, paper
from support.paper.word_builder import WordBuilder, cell, item, para, row, run, table
from support.paper.word_editor import WordEditor, reimport_word
from support.paths import DATA

pytestmark = pytest.mark.extended

_DATA = DATA
_BOLD = "<w:b/>"
_HIDDEN = "<w:vanish/>"
_RAISED = '<w:vertAlign w:val="superscript"/>'
_YEARS = row("Country", "2025", "2026")
_HEAD = "| Country | 2025 | 2026 |\n|---|---|---|\n"
_FRACTION = f"<m:f><m:num>{w.math('a+b')}</m:num><m:den>{w.math('2')}</m:den></m:f>"
_POWER = f"<m:sSup><m:e>{w.math('x')}</m:e><m:sup>{w.math('2')}</m:sup></m:sSup>"
_BOX = (
    '<w:sdt><w:sdtPr><w14:checkbox><w14:checked w14:val="1"/></w14:checkbox></w:sdtPr>'
    f"<w:sdtContent>{run('☒')}</w:sdtContent></w:sdt>"
)
_CHOICES = (
    '<w:ffData><w:ddList><w:result w:val="1"/><w:listEntry w:val="yes"/>'
    '<w:listEntry w:val="no"/></w:ddList></w:ffData>'
)
SUPPORTED = {
    "simple fields": (
        [para("See Table ", w.simple_field(r"SEQ Table \* ARABIC", "7"), ".")],
        "See Table 7.",
    ),
    "a link with an anchor": (
        [para(w.field(r' HYPERLINK "https://example.org/a" \l "b" \o "Tip"', "here"))],
        "[here](<https://example.org/a#b>)",
    ),
    "a link as a simple field": (
        [para(w.simple_field('HYPERLINK "https://example.org/a"', "here"))],
        "[here](<https://example.org/a>)",
    ),
    "line and page breaks": (
        [para("a", "<w:r><w:cr/></w:r>", "b", '<w:r><w:br w:type="page"/></w:r>', "c")],
        "a\\\nb c",
    ),
    "a drop cap": (
        [para("T", properties='<w:framePr w:dropCap="drop"/>'), para("he start.")],
        "The start.",
    ),
    "check boxes and a drop-down": (
        [
            para(_BOX, " done"),
            para(w.field("FORMCHECKBOX", "", "<w:ffData><w:checkBox/></w:ffData>")),
            para(w.field("FORMDROPDOWN", "", _CHOICES)),
        ],
        "☑ done\n\n☐\n\nno",
    ),
    "the Symbol font": (
        [para("5 ", run("m", '<w:rFonts w:ascii="Symbol"/>'), "g")],
        "5 μg",
    ),
    "a double strike": ([para("Right", run(" wrong", "<w:dstrike/>"))], "Right"),
    "an interrupted list": (
        [item(w.NUMBERS, "Talk."), para("Wait."), item(w.NUMBERS, "Buy.")],
        "1. Talk.\n\nWait.\n\n2. Buy.",
    ),
    "letters and Roman numerals": (
        [item(w.LETTERS, "Buy."), item(w.LETTERS, "Rent."), item(w.ROMAN, "Wait.")],
        "a) Buy.\n\nb) Rent.\n\n(I) Wait.",
    ),
    "a list that starts again": (
        [item(w.NUMBERS, "One"), item(w.NUMBERS, "Two"), item(w.OUTLINE, "Anew")],
        "1. One\n2. Two\n\n1\\. Anew",
    ),
    "numbers on two levels": (
        [item(w.OUTLINE, "A"), item(w.OUTLINE, "B", level=1), item(w.OUTLINE, "C")],
        "1. A\\\n    1\\.1 B\n2. C",
    ),
    "a list in a cell": (
        [table(_YEARS, row("x", item(w.BULLETS, "A") + item(w.NUMBERS, "B"), "y"))],
        _HEAD + "| x | • A<br>1\\. B | y |",
    ),
    "skipped cells": (
        [table(_YEARS, row("50", skip=2))],
        _HEAD + "|  |  | 50 |",
    ),
    "borders that miss each other": (
        [
            table(
                row("Country", cell("2025", span=2), "2026"),
                row("x", "1", cell("2", span=2)),
                widths=(2000, 2000, 15, 2000),
            )
        ],
        _HEAD + "| x | 1 | 2 |",
    ),
    "a raised figure in a table's heading": (
        [table(row(para("m", run("2", _RAISED)), "b"))],
        "|  |  |\n|---|---|\n| m<sup>2</sup> | b |",
    ),
    "a text box": ([para("Here.", w.text_box(para("Boxed.")))], "Here.\n\nBoxed."),
    "a table that is only a frame": ([table(row("Boxed."))], "Boxed."),
    "hidden text that is switched off": (
        [para(run("Seen.", '<w:rStyle w:val="Aside"/><w:vanish w:val="0"/>'))],
        "Seen.",
    ),
}
LOSSY = {
    "hidden text": (
        [para("Paid late.", run(" Do not", _HIDDEN), run(" tell.", _HIDDEN))],
        "Paid late.",
        (LossKind.HIDDEN, "Do not tell."),
    ),
    "text that its style hides": (
        [para("Paid.", run("Secret.", '<w:rStyle w:val="Aside"/>'))],
        "Paid.",
        (LossKind.HIDDEN, "Secret."),
    ),
    "an equation": (
        [
            para(
                "So ",
                f"<m:oMath>{_FRACTION}{w.math('=')}{_POWER}{w.math('y')}</m:oMath>",
            )
        ],
        "So (a+b)/2=x^2 y",
        (LossKind.EQUATION, "(a+b)/2=x^2 y"),
    ),
    "merged cells": (
        [
            table(
                _YEARS,
                row(cell("Denmark", merge="restart"), "10", "20"),
                row(cell(merge="continue"), "30", "40"),
                row(cell("Estonia", span=2), "50"),
            )
        ],
        _HEAD + "| Denmark | 10 | 20 |\n|  | 30 | 40 |\n| Estonia |  | 50 |",
        (LossKind.MERGED, "Denmark"),
    ),
    "a table in a cell": (
        [table(_YEARS, row("x", table(row("a", "b"), row("c", "d")) + para(), "y"))],
        _HEAD + "| x | a; b<br>c; d | y |",
        (LossKind.NESTED, "a b c d"),
    ),
    "a chart": (
        [para("See:", w.drawing('<c:chart r:id="none"/>', "Costs"))],
        "See:",
        (LossKind.CHART, "Costs"),
    ),
    "a field without a result": (
        [para("Half: ", w.field(r"EQ \f(1,2)", ""))],
        "Half:",
        (LossKind.UNREAD, r"EQ \f(1,2)"),
    ),
    "an arrow": ([para("Up", w.drawing("", "Arrow"))], "Up", (LossKind.SHAPE, "Arrow")),
    "a numbered heading": (
        [item(w.OUTLINE, "Aims", style="Heading2")],
        "### Aims",
        (LossKind.HEADING_NUMBER, "1. Aims"),
    ),
    "what nobody has thought of": (
        [para("Known.", f"<w:future>{run('Unknown.')}</w:future>")],
        "Known.",
        (LossKind.UNREAD, "Unknown."),
    ),
}


@pytest.fixture(scope="module")
def markdown():
    return paper("The start.\n\nThe end.[^a]\n\n[^a]: About 1.5 million.")


@pytest.fixture(scope="module")
def exported(markdown):
    return render_docx(markdown).content


@pytest.fixture
def word(exported):
    return WordBuilder(exported)


def body(result, key="analysis"):
    regions = (
        part for part in split_regions(result.markdown) if isinstance(part, Region)
    )
    return next(region.body for region in regions if region.key == key)


@pytest.mark.parametrize(("blocks", "expected"), SUPPORTED.values(), ids=SUPPORTED)
def test_supported_feature_is_converted(word, markdown, blocks, expected):
    result = reimport_word(word.save(*blocks, after="The start."), markdown)

    assert body(result).startswith(f"The start.\n\n{expected}\n\nThe end.")
    assert (result.losses, result.notes) == ((), ())


@pytest.mark.parametrize(("blocks", "expected", "loss"), LOSSY.values(), ids=LOSSY)
def test_unsupported_feature_is_reported_as_loss(
    word, markdown, blocks, expected, loss
):
    result = reimport_word(word.save(*blocks, after="The start."), markdown)

    assert body(result).startswith(f"The start.\n\n{expected}\n\nThe end.")
    assert loss in result.losses


def test_heading_in_a_style_of_ones_own_starts_a_chapter(word, markdown):
    data = word.save(para("Aims", style="Kapitel"), after="The start.")

    result = reimport_word(data, markdown)

    assert body(result).strip() == "The start."
    assert "\n## Aims\n\nThe end." in result.markdown


@pytest.mark.parametrize(
    ("side", "padding"), [(1, 13_000_000), (1, 40_000_000), (5_001, 0)]
)
def test_large_picture_is_called_too_large(side, padding):
    picture = BytesIO()
    Image.new("1", (side, side)).save(picture, "PNG")
    picture.write(bytes(padding))
    document = docx.Document()
    document.add_paragraph("A map.").add_run().add_picture(picture)
    document.save(file := BytesIO())

    (loss,) = from_word(file.getvalue()).losses

    label = LOSS_LABELS[loss.kind]
    assert "too large" in label
    assert f"{MAX_BYTES // 10**6} MB or {MAX_PIXELS // 10**6} megapixels" in label


def test_smartart_keeps_text():
    word = WordBuilder()
    points = "<a:p><a:t>Plan</a:t></a:p><a:p><a:t>Buy</a:t></a:p>"
    data = word.part("data", f"<dgm:dataModel {w.NAMESPACES}>{points}</dgm:dataModel>")

    result = from_word(word.save(para(w.drawing(f'<dgm:relIds r:dm="{data}"/>'))))

    assert result.markdown == "Plan\n\nBuy"
    assert result.losses == [(LossKind.DIAGRAM, "Plan")]


@pytest.mark.parametrize("kind", ["footnote", "endnote"])
def test_new_note_has_text_and_reference(word, markdown, kind):
    mark = word.note("Page 12.", kind=kind, properties=_BOLD)

    data = word.save(para(run("Costs fell", _BOLD), mark), after="The start.")

    result = reimport_word(data, markdown)
    label = body(result).partition("**Costs fell**")[2].partition("\n")[0]
    assert label.startswith("[^note-")
    assert body(result).endswith(f"\n{label}: Page 12.\n")
    assert result.notes == ()


def test_punctuation_edit_in_note_is_detected(word, markdown):
    notes = word.files["word/footnotes.xml"]
    word.files["word/footnotes.xml"] = notes.replace(b"1.5", b"15")

    result = body(reimport_word(word.save(), markdown))

    assert "About 15 million." in result
    assert "1.5" not in result


def test_tracked_change_in_note_is_suggestion(word, markdown):
    mark = word.note("Page ", w.tracked("del", "12"), w.tracked("ins", "14"))

    result = reimport_word(
        word.save(para("Costs.", mark), after="The start."), markdown
    )

    assert "]: Page 12\n" in body(result)
    assert [(note.by, note.after) for note in result.notes] == [
        ("An editor", "Costs. (Page 14)")
    ]


def test_tracked_move_is_one_suggestion(word, markdown):
    def tracked_move(kind):
        mark = f'<w:rPr><w:{kind} w:id="2" w:author="An editor"/></w:rPr>'
        return para(w.tracked(kind, "Moved."), properties=mark)

    blocks = (
        tracked_move("moveTo"),
        para("Middle."),
        para("More."),
        tracked_move("moveFrom"),
    )

    result = reimport_word(word.save(*blocks, after="The start."), markdown)

    assert "Middle.\n\nMore.\n\nMoved." in body(result)
    (note,) = result.notes
    assert (note.before, note.said) == ("Moved.", "Move this to after: The start.")


def test_comment_on_empty_paragraph_is_kept(exported, markdown):
    word = WordEditor(exported)
    empty = word.find("The start.").insert_paragraph_before()
    word.document.add_comment(empty.add_run(), text="Add a story.", author="An editor")

    (note,) = reimport_word(word.save(), markdown).notes

    assert (note.by, note.said) == ("An editor", "Add a story.")


def test_header_edit_is_reported_as_loss(exported, markdown):
    word = WordEditor(exported)
    word.document.sections[0].header.paragraphs[0].text = "Confidential"

    assert reimport_word(word.save(), markdown).losses == (
        (LossKind.MARGIN, "Confidential"),
    )


def test_exported_pictures_have_unique_ids():
    names = ("picture-00000000000a.jpg", "picture-00000000000b.jpg")
    markdown = paper("\n\n".join(f"![A]({name})" for name in (*names, names[0])))

    data = render_docx(
        markdown, pictures=[replace(SQUARE, name=name) for name in names]
    )

    main = zipfile.ZipFile(BytesIO(data.content)).read("word/document.xml").decode()
    assert sorted(re.findall(r'<wp:docPr id="(\d+)"', main)) == ["1", "2", "3"]


# --- Drafts from the first release ---


@pytest.fixture(scope="module")
def first_release():
    markdown = (_DATA / "first_release_draft.md").read_text("utf-8")
    return (_DATA / "first_release_draft.docx").read_bytes(), markdown


def test_first_release_draft_round_trips(first_release):
    result = reimport_word(*first_release)

    assert (result.markdown, result.notes, result.losses) == (first_release[1], (), ())


def test_first_release_draft_imports_edits(first_release):
    word = WordEditor(first_release[0])
    word.append("Our method.", " In short.")

    result = reimport_word(word.save(), first_release[1])

    assert result.markdown == first_release[1].replace(
        "Our method.", "Our method. In short."
    )
    assert (result.notes, result.losses) == ((), ())
