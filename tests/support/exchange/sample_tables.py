"""Realistic spreadsheets, saved in the formats that people use."""

import csv
import io
import json
import re

import docx
import openpyxl

from bot.domain.imports.spreadsheets.columns import FIELDS
from bot.domain.imports.spreadsheets.detection import detect_tables
from bot.uploads import workbooks

from support.paths import DATA


def examples(name):
    """Return model-written tables with their model-labelled interpretations."""
    return json.loads((DATA / name).read_text("utf-8"))


def bytes_of(document):
    buffer = io.BytesIO()
    document.save(buffer)
    return buffer.getvalue()


def workbook(rows):
    book = openpyxl.Workbook()
    for row in rows:
        book.active.append([cell or None for cell in row])
    return book


def to_file(rows, fmt):
    if fmt == "xlsx":
        return bytes_of(workbook(rows))
    if fmt == "docx":
        document = docx.Document()
        table = document.add_table(len(rows), max(map(len, rows)))
        for line, row in zip(table.rows, rows, strict=True):
            for cell, text in zip(line.cells, row, strict=False):
                cell.text = text
        return bytes_of(document)
    if fmt == "markdown":
        lines = [rows[0], ["---"] * len(rows[0]), *rows[1:]]
        return "\n".join(f"| {' | '.join(row)} |" for row in lines).encode()
    delimiter, page = re.fullmatch(r"[a-z]+([;,]?) ?(.*)", fmt).groups()
    text = io.StringIO()
    csv.writer(text, delimiter=delimiter or "\t").writerows(rows)
    return text.getvalue().encode(page or "utf-8")


def tables_of(data):
    return [
        table for sheet in workbooks.sheets(data) for table in detect_tables(sheet, {})
    ]


def detect(example):
    """Return the detected kind, fields and titles."""
    data = to_file(example["rows"], example["saved_as"])
    if not workbooks.is_table(data) or not (tables := tables_of(data)):
        return None, [None] * len(example["columns"]), []
    table = tables[0]
    first = next(iter(FIELDS[table.kind]))
    margin = min(
        row.index(next(filter(None, row))) for row in example["rows"] if any(row)
    )
    fields = [None] * margin + [col.field or None for col in table.columns]
    return table.kind, fields, table.column(first)
