"""Extracting visible text from uploaded files."""

from email.message import EmailMessage
from io import BytesIO
from zipfile import ZipFile

import docx
import pptx
import pypdf
import pytest
import typst
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls
from docx.shared import Pt

from bot.documents import read_text
from bot.domain.common.errors import InvalidInputError

pytestmark = pytest.mark.extended

PROSE = " ".join(["A nurse is on call by video for the care homes of the county."] * 5)
OLE = b"\xd0\xcf\x11\xe0"


def to_bytes(document):
    file = BytesIO()
    (document.write if isinstance(document, pypdf.PdfWriter) else document.save)(file)
    return file.getvalue()


def zip_with(name):
    file = BytesIO()
    with ZipFile(file, "w") as archive:
        archive.writestr(name, "<a/>")
    return file.getvalue()


def pdf(source):
    return typst.compile(source.encode(), ignore_system_fonts=True)


def protected_pdf(password):
    writer = pypdf.PdfWriter(clone_from=BytesIO(pdf(PROSE)))
    writer.encrypt(password, "owner", algorithm="AES-256")
    return to_bytes(writer)


def test_word_keeps_headings_lists_and_tables():
    document = docx.Document()
    document.add_heading("Night nurses", 0)
    document.add_heading("Results", 2)
    document.add_paragraph("Fewer calls", "List Bullet")
    document.add_paragraph("At night", "List Bullet 2")
    label, value = document.add_table(1, 2).rows[0].cells
    label.text = "Partners"
    value.text = "Homes"
    value.add_paragraph("Hospital")
    document.sections[0].header.paragraphs[0].text = "Letterhead"

    assert read_text("wrong.pdf", to_bytes(document)) == (
        "# Night nurses\n\n## Results\n\n- Fewer calls\n  - At night\n\n"
        "| Partners | Homes; Hospital |"
    )


def test_word_omits_hidden_and_deleted_text():
    document = docx.Document()
    document.styles["Emphasis"].font.hidden = True
    paragraph = document.add_paragraph("Seen")
    paragraph.add_run(" hidden").font.hidden = True
    paragraph.add_run(" hidden by its style", "Emphasis")
    for tag in ("del", "moveFrom", "ins"):
        run = f'<w:r><w:t xml:space="preserve"> {tag}</w:t></w:r>'
        paragraph._p.append(parse_xml(f"<w:{tag} {nsdecls('w')}>{run}</w:{tag}>"))

    assert read_text("a.docx", to_bytes(document)) == "Seen ins"


def test_word_large_and_bold_lines_become_headings():
    document = docx.Document()
    document.add_paragraph().add_run("Night nurses").font.size = Pt(20)
    document.add_paragraph().add_run("Solution").bold = True
    document.add_paragraph(PROSE)

    text = read_text("a.docx", to_bytes(document))

    assert text == f"# Night nurses\n\n### Solution\n\n{PROSE}"


def test_slides_omit_hidden_slides_and_notes():
    deck = pptx.Presentation()
    for title in ("Night nurses", "Hidden", "Results"):
        slide = deck.slides.add_slide(deck.slide_layouts[1])
        slide.shapes.title.text = title
        slide.notes_slide.notes_text_frame.text = "Private"
    deck.slides[1]._element.set("show", "0")
    slide.placeholders[1].text = "Fewer calls\nAt night"
    slide.placeholders[1].text_frame.paragraphs[1].level = 1

    text = read_text("a.pptx", to_bytes(deck))

    assert text == "# Night nurses\n\n## Results\n\n- Fewer calls\n  - At night"


def test_pdf_paragraphs_are_rebuilt_without_the_header():
    source = (
        '#set page(header: [Example Hospital], numbering: "1 / 1")\n'
        f"= Night nurses\n{PROSE}\n\n{PROSE}\n#pagebreak()\n"
        f"{PROSE}\n\n- Fewer calls\n- Calm nights\n\n"
        "#table(columns: (5cm, 5cm), [Country], [Estonia])"
    )

    assert read_text("a", pdf(source)) == (
        f"# Night nurses\n\n{PROSE}\n\n{PROSE}\n\n{PROSE}\n\n"
        "- Fewer calls\n- Calm nights\n\n| Country | Estonia |"
    )


def test_pdf_table_keeps_rows_with_wrapped_or_empty_cells():
    cells = f"[1], [{PROSE}], [Ada], [May], [2], [Book a room], [], [June]"

    text = read_text("a", pdf(f"#table(columns: (1cm, 6cm, 2cm, 2cm), {cells})"))

    assert text == f"| 1 | {PROSE} | Ada | May |\n| 2 | Book a room |  | June |"


def test_pdf_with_empty_password_is_read():
    assert read_text("a.pdf", protected_pdf("")) == PROSE


@pytest.mark.parametrize("is_html", [False, True])
def test_email_yields_subject_and_body(is_html):
    message = EmailMessage()
    message["Subject"] = "Nachtpflege für Heime"
    body = "Grüße (https://example.org)\n\n- Eins\n- Zwei"
    message.set_content(body, charset="latin-1")
    if is_html:
        message.add_alternative(
            '<style>p {}</style><div style="display:none">Preview</div><table><tr><td>'
            '<p><a href="https://example.org">Grüße</a></p><ul><li>Eins<li>Zwei</ul>',
            subtype="html",
        )
    message.add_attachment(b"x", "application", "pdf", filename="a.pdf")

    assert read_text("a", bytes(message)) == f"# Nachtpflege für Heime\n\n{body}"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def test_plain_text_is_unchanged(encoding):
    text = "From: Ada\nSubject: Grüße\n\n# Größere Häuser\tfür Ältere"

    assert read_text("a.txt", text.replace("\n", "\r\n").encode(encoding)) == text


@pytest.mark.parametrize(
    ("make", "message"),
    [
        (lambda: b" \n", "no text in this file"),
        (lambda: to_bytes(docx.Document()), "no text in this file"),
        (lambda: to_bytes(docx.Document())[:500], "damaged"),
        (lambda: pdf(PROSE)[:500], "PDF is damaged"),
        (lambda: pdf("#rect()"), "scan"),
        (lambda: protected_pdf("secret"), "password-protected"),
        (lambda: OLE + "EncryptedPackage".encode("utf-16-le"), "password-protected"),
        (lambda: OLE + "__substg1.0_".encode("utf-16-le"), r"Outlook .* as \.eml"),
        (lambda: OLE, r"\.doc, .* save it as"),
        (lambda: zip_with("content.xml"), r"\.odt, .* save it as"),
        (lambda: zip_with("other"), "zip files"),
        (lambda: b"{\\rtf1 a}", r"\.rtf"),
        (lambda: b"\x89PNG", "an image"),
    ],
)
def test_unreadable_file_raises_with_reason(make, message):
    with pytest.raises(InvalidInputError, match=message) as raised:
        read_text("a.docx", make())

    assert set(raised.value.fields) == {"file"}


def test_lone_name_in_a_pdf_table_keeps_its_column():
    source = "#table(columns: (5cm, 5cm), [Present], [Apologies], [], [Anna Example])"

    assert read_text("a", pdf(source)).endswith("|  | Anna Example |")


@pytest.mark.essential
@pytest.mark.parametrize("name", ["a.docx", "a.xlsx", "a.pptx", "A.PDF"])
@pytest.mark.parametrize("data", [b"junk", b"<html><p>Please sign in</p></html>"])
def test_text_that_is_only_named_like_a_document_is_refused(name, data):
    with pytest.raises(InvalidInputError, match="despite its name"):
        read_text(name, data)


@pytest.mark.parametrize("mark", [")", "."])
def test_lettered_items_in_a_pdf_stay_apart(mark):
    lines = [
        f"a{mark} Survey - Anna has sent it",
        f"b{mark} Flyer - Piet needs until March",
        "Anna - ask the bank about the loan for the fair",
        "Piet - order the signs for the stand at the fair",
    ]
    source = "\n\n".join(f'#"{line}"' for line in lines)

    assert read_text("minutes.pdf", pdf(source)).split("\n\n") == lines
