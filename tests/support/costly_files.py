"""Small files that cost, or used to cost, a parser excessive time or memory."""

from io import BytesIO
from zipfile import ZIP_DEFLATED, ZipFile

from support import filled_forms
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


def endless_word():
    """Return a Word file of 100 kB with four million paragraphs."""
    sample, pack = fuzz_targets.zipped_target(
        fuzz_targets.word_file(), fuzz_targets.MAIN, bytes
    )[:2]
    return pack(sample.replace("<w:body>", "<w:body>" + "<w:p/>" * 4_000_000).encode())


FILES = {
    "merged-cells.xlsx": merged_cells,
    "wide-form.csv": wide_form,
    "empty-lines.csv": empty_lines,
    "endless.docx": endless_word,
}
