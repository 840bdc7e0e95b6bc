"""Exporting: a stored edition in every format; its Markdown is the truth."""

import re
from collections.abc import Mapping, Sequence
from io import BytesIO
from zipfile import ZipFile, ZipInfo

from bot.domain.errors import UnavailableError
from bot.domain.pictures import Picture
from bot.domain.whitepaper import Document, Edition
from bot.domain.whitepaper.editions import Format
from templates.documents import word
from templates.documents.pages import Written, read_facts, render_html
from templates.text import yaml_string as quoted

_NAME = "white-paper-"
_LOOSE_PICTURES = 3
_NOT_IN_FILE_NAME = re.compile(r"[^A-Za-z0-9.-]+")


def file_name(version: str, form: str, name: str = _NAME) -> str:
    """Return the name of an edition's file."""
    shown = _NOT_IN_FILE_NAME.sub("-", version).strip(".-") or "draft"
    return f"{name}{shown}.{form}"


def is_paper(name: str) -> bool:
    """Whether a file may be an edition that comes back."""
    return name.lower().startswith(_NAME) and name.lower().endswith((".docx", ".md"))


def export(
    edition: Edition, form: Format, *, pictures: Sequence[Picture] = ()
) -> Written:
    """Return an edition as a file; the same edition gives the same bytes.

    Raises:
        UnavailableError: what writes this format is not installed, or failed.
    """
    text = edition.markdown
    if form is Format.PDF:
        from templates.documents import pdf  # noqa: PLC0415 - not at the start

        return pdf.render_pdf(text, pictures=pictures)
    if form is Format.DOCX:
        return word.render_docx(text, pictures=pictures)
    if form is Format.HTML:
        facts, _ = read_facts(text)
        title, language = facts.title, facts.language
        text = render_html(text, title=title, language=language, pictures=pictures)
    return Written(content=text.encode())


def to_edit(edition: Edition, pictures: Sequence[Picture]) -> dict[str, bytes]:
    """Return the Word file that people edit and send back, where it can be made."""
    if not word.is_available():
        return {}
    written = export(edition, Format.DOCX, pictures=pictures)
    return {file_name(edition.version, Format.DOCX): written.content}


def to_read_and_edit(
    edition: Edition, pictures: Sequence[Picture]
) -> tuple[dict[str, bytes], str]:
    """Return the PDF and the Word file, and the reason if one could not be made."""
    files, trouble = {}, ""
    for form in (Format.PDF, Format.DOCX):
        try:
            written = export(edition, form, pictures=pictures)
            files[file_name(edition.version, form)] = written.content
        except UnavailableError as error:
            trouble = f"{trouble} {error}".strip()
    return files, trouble


def bundled(files: Mapping[str, bytes]) -> tuple[dict[str, bytes], dict[str, bytes]]:
    """Split files into those of the message and those of its thread.

    Without a PDF the HTML is what people read. Many pictures become one archive.
    """
    has_pdf = any(name.endswith(".pdf") for name in files)
    order = (".pdf" if has_pdf else ".html", ".docx", ".md", ".pptx")
    main = {name: files[name] for end in order for name in files if name.endswith(end)}
    others = {name: each for name, each in files.items() if name not in main}
    pictures = [name for name in others if name.endswith((".png", ".jpg"))]
    if len(pictures) > _LOOSE_PICTURES:
        archive = BytesIO()
        with ZipFile(archive, "w") as packed:
            for name in pictures:  # ZipInfo has a fixed date, so the bytes stay equal
                packed.writestr(ZipInfo(name), others.pop(name))
        others["pictures.zip"] = archive.getvalue()
    return main, others


def citation(edition: Edition, paper: Document) -> dict[str, bytes]:
    """Return how to cite a published edition, for programs that collect references.

    Format: Citation File Format 1.2.0 (https://citation-file-format.github.io). A paper
    is neither software nor a dataset, so it stands as the preferred citation.
    """
    said = (paper.title, paper.group_name, edition.version, paper.licence)
    title, group, version, licence = map(quoted, said)
    text = f"""\
cff-version: 1.2.0
message: "Please cite this white paper as below."
title: {title}
authors:
  - name: {group}
version: {version}
date-released: "{edition.as_of}"
license: {licence}
preferred-citation:
  type: report
  title: {title}
  authors:
    - name: {group}
  year: {edition.as_of.year}
  month: {edition.as_of.month}
  version: {version}
  publisher:
    name: {group}
  license: {licence}
"""
    return {"CITATION.cff": text.encode()}
