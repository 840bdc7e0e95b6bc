"""Realistic spreadsheets, saved in the formats that people use."""

import csv
import io
import json
import re

import docx
import openpyxl

from bot.domain.imports.spreadsheets.columns import FIELDS
from bot.domain.imports.spreadsheets.detection import tables_in
from bot.uploads import workbooks

from support.paths import DATA


def examples(name):
    """Return model-written tables with their model-labelled interpretations."""
    return json.loads((DATA / name).read_text("utf-8"))


def bytes_of(document):
    made = io.BytesIO()
    document.save(made)
    return made.getvalue()


def workbook(rows):
    book = openpyxl.Workbook()
    for row in rows:
        book.active.append([each or None for each in row])
    return book


def saved(rows, way):
    if way == "xlsx":
        return bytes_of(workbook(rows))
    if way == "docx":
        document = docx.Document()
        table = document.add_table(len(rows), max(map(len, rows)))
        for line, row in zip(table.rows, rows, strict=True):
            for cell, text in zip(line.cells, row, strict=False):
                cell.text = text
        return bytes_of(document)
    if way == "markdown":
        lined = [rows[0], ["---"] * len(rows[0]), *rows[1:]]
        return "\n".join(f"| {' | '.join(row)} |" for row in lined).encode()
    sign, page = re.fullmatch(r"[a-z]+([;,]?) ?(.*)", way).groups()
    text = io.StringIO()
    csv.writer(text, delimiter=sign or "\t").writerows(rows)
    return text.getvalue().encode(page or "utf-8")


def tables_of(data):
    return [each for sheet in workbooks.sheets(data) for each in tables_in(sheet, {})]


def read(example):
    """Return the detected kind, fields and titles."""
    data = saved(example["rows"], example["saved_as"])
    if not workbooks.is_table(data) or not (found := tables_of(data)):
        return None, [None] * len(example["columns"]), []
    table = found[0]
    first = next(iter(FIELDS[table.kind]))
    margin = min(
        row.index(next(filter(None, row))) for row in example["rows"] if any(row)
    )
    fields = [None] * margin + [each.field or None for each in table.columns]
    return table.kind, fields, table.column(first)
