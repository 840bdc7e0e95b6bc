"""Small files that cost, or used to cost, a parser excessive time or memory."""

import zlib
from io import BytesIO
from zipfile import ZIP_DEFLATED, ZipFile

from support.practices import filled_forms
from tools import fuzz_targets


def merged_cells():
    file = BytesIO(fuzz_targets.workbook())
    with ZipFile(file, "a", ZIP_DEFLATED) as workbook:
        workbook.writestr("xl/extra.xml", "<mergeCell " * 16_000)
    return file.getvalue()


def wide_form():
    questions = ",".join(f'"{label}"' for label in filled_forms.LABELS.values())
    return (questions + "," * 90_000 + "\n" * 90_000).encode()


def empty_lines():
    return b"Task,Owner,Due date\nSend the draft,Ada,2027-04-15" + b"\n" * 1_900_000


def word_with(markup):
    sample, pack = fuzz_targets.zipped_target(
        fuzz_targets.word_file(), fuzz_targets.MAIN, bytes
    )[:2]
    return pack(sample.replace("<w:body>", f"<w:body>{markup}").encode())


def endless_word():
    """Return a Word file of 100 kB with four million paragraphs."""
    return word_with("<w:p/>" * 4_000_000)


def dense_word():
    """Return a Word file just within the limits, which a tracked change doubles."""
    runs = "<w:r><w:rPr><w:b/></w:rPr><w:t>one </w:t></w:r><w:r><w:t>two </w:t></w:r>"
    return word_with(f"<w:p>{runs * 2}</w:p>" * 58_000 + "<w:p><w:ins/></w:p>")


def wordy_word():
    return word_with(f"<w:p><w:r><w:t>{'word ' * 1000}😀</w:t></w:r></w:p>" * 5000)


def many_cells():
    sample, pack = fuzz_targets.zipped_target(
        fuzz_targets.workbook(), "xl/worksheets/sheet1.xml", bytes
    )[:2]
    rows = f"<row>{'<c><v>1</v></c>' * 50}</row>" * 4800
    return pack(sample.replace("</sheetData>", f"{rows}</sheetData>").encode())


def inflating_pdf():
    """Return a PDF whose only page unpacks to 500 MB."""
    packer = zlib.compressobj()
    chunks = [packer.compress(b" " * 1_000_000) for _ in range(500)]
    stream = b"".join([*chunks, packer.flush()])
    return (
        b"%%PDF-1.4\n1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj\n"
        b"2 0 obj <</Type/Pages/Kids[3 0 R]/Count 1>> endobj\n"
        b"3 0 obj <</Type/Page/MediaBox[0 0 595 842]/Contents 4 0 R>> endobj\n"
        b"4 0 obj <</Filter/FlateDecode/Length %d>>\nstream\n%s\nendstream\nendobj\n"
        b"trailer\n<</Root 1 0 R>>\n%%%%EOF\n"
    ) % (len(stream), stream)


def long_text():
    return ("word " * 4_900_000 + "😀").encode()


FILES = {
    "merged-cells.xlsx": merged_cells,
    "wide-form.csv": wide_form,
    "empty-lines.csv": empty_lines,
    "endless.docx": endless_word,
    "dense.docx": dense_word,
    "wordy.docx": wordy_word,
    "many-cells.xlsx": many_cells,
    "inflating.pdf": inflating_pdf,
    "long.txt": long_text,
}
