"""Contents, controls, comment threads and references to notes in Word files."""

import re
from io import BytesIO

import docx
import pytest

from bot.documents import read_document
from bot.documents.word.body import NOTE_MARK
from bot.documents.word.document import Remark
from bot.domain.whitepaper.paper_import.reimport import Loss, LossKind
from bot.paper_import.word.reader import read_word
from templates.whitepaper.documents.word_export.word import render_docx

from support.paper import word_builder as w
from support.paper.google_docs import through_google_docs
from support.paper.printed_paper import paper, photo
from support.paper.word_builder import WordBuilder, bookmark, control, para, run

pytestmark = pytest.mark.extended

_GALLERY = '<w:docPartObj><w:docPartGallery w:val="Table of Contents"/></w:docPartObj>'
_MARK = '<w:fldChar w:fldCharType="{}"/>'.format
_TOC = (
    f"<w:r>{_MARK('begin')}<w:instrText> TO</w:instrText>"
    rf"<w:instrText>C \h \u \z </w:instrText>{_MARK('separate')}</w:r>"
)
_END = f"<w:r>{_MARK('end')}</w:r>"
_PAGE = "<w:r><w:tab/></w:r>" + w.field(r"PAGEREF _a \h", "3")
_ENTRIES = para(_TOC, "Aims", _PAGE) + para("Outlook", _PAGE, _END)
_PROMPT = "Click or tap here to enter text."
_SHOWS_PROMPT = "<w:showingPlcHdr/>"
_RAISED = '<w:vertAlign w:val="superscript"/>'
_CITED_TWICE = "One.[^a] Two.[^b]\n\nAgain.[^b]\n\n[^a]: First.\n[^b]: Second."
# Only a long paper has a table of contents.
_LONG_TEXT = "Many words. " * 4000


def read(*blocks, word=None):
    return read_document("", (word or WordBuilder()).save(*blocks))


def texts(body):
    paragraphs = (element.text().strip() for element in body.root.find("p", "h1"))
    return [*filter(None, paragraphs)]


def contents(document):
    losses = document.accepted.losses
    return [loss.text for loss in losses if loss.kind is LossKind.CONTENTS]


@pytest.mark.parametrize(
    "blocks",
    [
        [para("Contents"), control(_ENTRIES, properties=_GALLERY)],
        [control(para("Contents"), _ENTRIES, properties=_GALLERY)],
        [w.heading("Contents"), para(), _ENTRIES],
        [
            para("Contents"),
            control(para("Aims 3"), para("Outlook 3"), properties=_GALLERY),
        ],
    ],
    ids=["above a control", "in a control", "a bare field", "no field"],
)
def test_unstyled_contents_are_removed_with_their_heading(blocks):
    document = read(para("Cover"), *blocks, para("Text"))

    assert texts(document.accepted) == ["Cover", "Text"]
    assert contents(document) == ["Contents", "Aims 3", "Outlook 3"]
    assert not any(block.level for block in document.blocks)


def test_text_around_the_contents_is_kept():
    entries = para("Before", _TOC, "Aims") + para(_END, "After")

    document = read(para("Contents of the box"), entries)

    assert texts(document.accepted) == ["Contents of the box", "Before", "After"]
    assert contents(document) == ["Aims"]


def test_text_typed_below_the_entries_in_their_control_is_kept():
    document = read(control(_ENTRIES, para("Text"), properties=_GALLERY))

    assert texts(document.accepted) == ["Text"]


def test_contents_field_without_an_end_removes_nothing():
    document = read(para(_TOC, "Aims"), para("Text", w.field("PAGE", "1")))

    assert texts(document.accepted) == ["Aims", "Text1"]


def test_draft_reads_the_same_after_google_docs():
    body = (
        "## Aims\n\nSome **bold**, *slanted* and [linked](https://example.org) words."
        "\n\n### Steps\n\n1. Ask\n2. Buy\n\n| A | B |\n|---|---|\n| 1 | 2 |\n\n"
    )
    content = render_docx(paper(f"{body}{_LONG_TEXT}\n\n{_CITED_TWICE}")).content

    ours = read_word(content)
    theirs = read_word(through_google_docs(content))

    assert theirs.accepted.blocks == ours.accepted.blocks
    assert Loss(LossKind.CONTENTS, "Contents") in theirs.losses
    assert {loss.kind for loss in theirs.losses} == {LossKind.CONTENTS, LossKind.MARGIN}


def ending_in(kind, text):
    return para(text, properties=f'<w:rPr><w:{kind} w:id="1" w:author="A"/></w:rPr>')


@pytest.mark.parametrize("kind", ["ins", "del"])
@pytest.mark.parametrize(
    "arrange",
    [
        control,
        lambda first, second: first + control(second),
        lambda first, second: control(first) + second,
        lambda first, second: control(control(first)) + control() + control(second),
    ],
    ids=["inside", "into", "out of", "between"],
)
def test_tracked_join_crosses_content_controls(arrange, kind):
    document = read(arrange(ending_in(kind, "One "), para("sentence.")))

    joined = document.accepted if kind == "del" else document.rejected
    split = document.rejected if kind == "del" else document.accepted
    assert texts(joined) == ["One sentence."]
    assert texts(split) == ["One", "sentence."]


def test_tracked_join_stops_at_tables_and_cells():
    cells = w.row(control(ending_in("del", "Left")), "Right")

    document = read(ending_in("del", "Above"), control(w.table(cells)), para("Below"))

    assert texts(document.accepted) == ["Above", "Left", "Right", "Below"]


def test_placeholder_prompts_are_not_text():
    document = read(
        para("Name:", control(_PROMPT, properties=_SHOWS_PROMPT)),
        ending_in("del", "Joined"),
        control(para(_PROMPT), properties=_SHOWS_PROMPT),
        para(control("Typed", properties='<w:showingPlcHdr w:val="0"/>')),
        control(para(_PROMPT, control("Filled in")), properties=_SHOWS_PROMPT),
    )

    assert texts(document.accepted) == ["Name:", "Joined", "Typed", "Filled in"]
    assert not document.omissions


def with_comments(*comments):
    """Read a file with comments, each given as its id and its thread's attributes."""
    word = WordBuilder()
    bodies = "".join(
        f'<w:comment w:id="{key}" w:author="Author {key}">{para("Note")}'
        f'<w:p w14:paraId="0A{key}">{run(key)}</w:p></w:comment>'
        for key, _ in comments
    )
    states = "".join(
        f'<w15:commentEx w15:paraId="0A{key}" {attributes}/>'
        for key, attributes in comments
        if attributes
    )
    word.part("comments", f"<w:comments {w.NAMESPACES}>{bodies}</w:comments>")
    word.part(
        "commentsExtended", f"<w15:commentsEx {w.NAMESPACES}>{states}</w15:commentsEx>"
    )
    return read(para("Text"), word=word)


def remark(key, *replies):
    return Remark(f"Author {key}", f"Note\n{key}", replies)


def test_open_threads_keep_their_replies_and_resolved_ones_are_absent():
    document = with_comments(
        ("0", 'w15:done="1"'),
        ("1", 'w15:paraIdParent="0A0" w15:done="0"'),
        ("3", 'w15:paraIdParent="0A2" w15:done="0"'),
        ("2", 'w15:done="0"'),
        ("4", 'w15:paraIdParent="0a3"'),
        ("5", ""),
    )

    assert document.comments == {
        "2": remark("2", remark("3"), remark("4")),
        "5": remark("5"),
    }


def test_replies_with_missing_or_circular_parents_are_kept():
    document = with_comments(
        ("0", 'w15:paraIdParent="FFF"'),
        ("1", 'w15:paraIdParent="0A2"'),
        ("2", 'w15:paraIdParent="0A1"'),
    )

    assert document.comments == {"0": remark("0"), "1": remark("1", remark("2"))}


@pytest.mark.essential
def test_resolved_comments_are_still_reported_as_left_out():
    document = with_comments(("0", 'w15:done="1"'))

    assert document.comments == {}
    assert "I left out the comments." in document.omissions
    assert "Comments were skipped." in document.tables()[-1].notes


def marks(document):
    """Return the note marks that are not wrapped in a link or in formatting."""
    return [
        element
        for paragraph in document.accepted.root.find("p")
        for element in paragraph.elements()
        if element.kind == NOTE_MARK
    ]


@pytest.mark.parametrize("kind", ["footnote", "endnote"])
@pytest.mark.parametrize(
    ("reference", "target"),
    [
        (w.field(r" NOTEREF _Ref1 \f \h ", "7"), bookmark("_Ref1", "{}")),
        (w.simple_field("noteref _ref1", "7"), bookmark("_Ref1", run("Word") + "{}")),
        (w.field(r" REF _RefF1 \h ", "7"), bookmark("_RefF1") + "{}"),
    ],
    ids=["Word", "simple field", "LibreOffice"],
)
def test_cross_reference_becomes_the_mark_of_its_note(reference, target, kind):
    word = WordBuilder()
    other = word.note("Other.", kind=kind)
    note = word.note("Source.", kind=kind, properties=_RAISED)

    document = read(
        para("Before", reference, other),
        para("Claim", target.format(note)),
        para("After", reference),
        word=word,
    )

    before, _, own, after = marks(document)
    addresses = {
        next(mark.find("a")).attributes["href"] for mark in (before, own, after)
    }
    assert addresses == {f"#{kind}-902"}
    assert before.text() == own.text() == after.text()
    assert "7" not in document.text


@pytest.mark.parametrize(
    "instruction",
    [r"NOTEREF _Ref1 \p", r"PAGEREF _Ref1 \h", "REF _Ref1", "NOTEREF _Gone", "NOTEREF"],
)
def test_other_references_keep_their_text(instruction):
    word = WordBuilder()
    target = bookmark("_Gone") + bookmark("_Ref1", word.note("Source."))

    document = read(para(target), para(w.field(instruction, "above")), word=word)

    assert "above" in texts(document.accepted)


def test_repeated_citation_follows_its_note_when_one_is_added_before():
    word = WordBuilder(render_docx(paper(_CITED_TWICE)).content)
    main = word.files["word/document.xml"].decode()
    first = re.search(r"<w:r><w:t[^>]*>One\.", main)[0]
    main = main.replace(first, word.note("New.") + first)
    word.files["word/document.xml"] = main.encode()

    blocks = read_word(word.save()).accepted.blocks

    (again,) = (block.text for block in blocks if block.text.startswith("Again."))
    assert "Second." in again


def test_repeated_citation_of_an_earlier_release_reads_the_same():
    content = render_docx(paper(_CITED_TWICE)).content
    word = WordBuilder(content)
    field_marks = rb"<w:r><w:(?:fldChar|instrText).*?</w:r>"
    main = word.files["word/document.xml"]
    word.files["word/document.xml"] = re.sub(field_marks, b"", main)

    earlier = read_word(word.save())

    assert earlier.accepted.blocks == read_word(content).accepted.blocks


def test_draft_opens_without_a_question_or_compatibility_mode():
    files = WordBuilder(render_docx(paper(_LONG_TEXT)).content).files

    assert b" TOC " in files["word/document.xml"]
    assert b"w:dirty" not in files["word/document.xml"]
    assert b"updateFields" not in files["word/settings.xml"]
    modes = re.findall(rb'"compatibilityMode"[^>]*"(\d+)"', files["word/settings.xml"])
    assert modes == [b"15"]


def test_word_body_has_the_bytes_of_its_images():
    picture = photo((200, 150))
    document = docx.Document()
    document.add_picture(BytesIO(picture))
    file = BytesIO()
    document.save(file)

    ((_, content),) = read_document("a.docx", file.getvalue()).accepted.images

    assert content == picture


@pytest.mark.parametrize(
    "paragraphs",
    [
        ["Jo to pay (5 Nov)", "Bo to write"],
        ["Jo to pay (5 Nov)\nBo to write"],
    ],
)
def test_tasks_in_one_cell_stay_apart(paragraphs):
    word = docx.Document()
    cell = word.add_table(1, 2).cell(0, 1)
    for text in paragraphs:
        cell.add_paragraph(text)
    word.save(file := BytesIO())

    assert "(5 Nov); Bo to" in read_document("", file.getvalue()).text
