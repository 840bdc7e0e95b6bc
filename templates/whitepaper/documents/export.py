"""Exports a stored edition to any format, always from its Markdown."""

import re
from collections.abc import Mapping, Sequence
from io import BytesIO
from zipfile import ZipFile, ZipInfo

from bot.domain.common.errors import UnavailableError
from bot.domain.practices.images import Picture
from bot.domain.whitepaper import PUBLISHED, Edition
from bot.domain.whitepaper.document import Document
from bot.domain.whitepaper.editions import ExportFormat, PublicationKind
from bot.domain.whitepaper.markup.gfm import to_gfm
from bot.domain.whitepaper.markup.markers import metadata_of
from bot.memory import budget
from templates.common.text import yaml_string
from templates.whitepaper.documents.pages import (
    ExportedFile,
    embed_pictures,
    read_front_matter,
    render_page,
)
from templates.whitepaper.documents.word_export import reduced_pictures, word
lazy from templates.whitepaper.documents import pdf

_FILE_PREFIX = "white-paper-"
_MAX_UNZIPPED_PICTURES = 3
_NOT_IN_FILE_NAME = re.compile(r"[^A-Za-z0-9.-]+")


def file_name(version: str, form: str, name: str = _FILE_PREFIX) -> str:
    """Return the name of an edition's file."""
    if form == ExportFormat.GFM:
        form = ExportFormat.MARKDOWN
    if not version:
        return f"{name.removesuffix('-')}.{form}"
    safe_version = _NOT_IN_FILE_NAME.sub("-", version).strip(".-") or "draft"
    return f"{name}{safe_version}.{form}"


def is_edition_file(name: str) -> bool:
    """Whether a file name looks like that of an exported edition."""
    return name.lower().startswith(_FILE_PREFIX) and name.lower().endswith(
        (".docx", ".md")
    )


def export(
    edition: Edition, form: ExportFormat, *, pictures: Sequence[Picture] = ()
) -> ExportedFile:
    """Return an edition as a file; the same edition gives the same bytes.

    Raises:
        UnavailableError: The library for this format is missing or failed.
    """
    text = edition.markdown
    if form is ExportFormat.PDF:
        return pdf.render_pdf(text, pictures=pictures)
    if form is ExportFormat.DOCX:
        with budget.heavy_job():
            if _is_for_editing(edition):
                pictures = reduced_pictures.for_editing(pictures)
            return word.render_docx(text, pictures=pictures)
    if form is ExportFormat.HTML:
        front_matter, _ = read_front_matter(text)
        title = front_matter.title
        language = front_matter.language
        page = render_page(text, title=title, language=language, pictures=pictures)
        return ExportedFile(content=embed_pictures(page, pictures))
    if form is ExportFormat.GFM:
        text = to_gfm(text)
    return ExportedFile(content=text.encode())


def _is_for_editing(edition: Edition) -> bool:
    """Whether it is a draft of the paper, rather than a publication for readers."""
    metadata = metadata_of(edition.markdown)
    is_report = metadata.get("layout", PublicationKind.REPORT) == PublicationKind.REPORT
    is_published = edition.is_published or metadata.get("status") == PUBLISHED
    return is_report and not is_published


def word_file(edition: Edition, pictures: Sequence[Picture]) -> dict[str, bytes]:
    """Return the Word file for editing, if Word support is installed."""
    if not word.is_available():
        return {}
    exported = export(edition, ExportFormat.DOCX, pictures=pictures)
    return {file_name(edition.version, ExportFormat.DOCX): exported.content}


def reading_format() -> ExportFormat:
    """Return the format for someone who names none: PDF, if it can be made here."""
    return ExportFormat.PDF if pdf.is_available() else ExportFormat.HTML


def pdf_and_word(
    edition: Edition, pictures: Sequence[Picture]
) -> tuple[dict[str, bytes], str]:
    """Return the PDF and Word files, and an error message if either failed."""
    files = {}
    errors = ""
    for form in (ExportFormat.PDF, ExportFormat.DOCX):
        try:
            exported = export(edition, form, pictures=pictures)
            files[file_name(edition.version, form)] = exported.content
        except UnavailableError as error:
            errors = f"{errors} {error}".strip()
    return files, errors


def split_for_thread(
    files: Mapping[str, bytes],
) -> tuple[dict[str, bytes], dict[str, bytes]]:
    """Split files between the main message and its thread.

    HTML stands in for a missing PDF. Numerous images are packed into one archive.
    """
    has_pdf = any(name.endswith(".pdf") for name in files)
    order = (".pdf" if has_pdf else ".html", ".docx", ".md", ".pptx")
    main = {name: files[name] for end in order for name in files if name.endswith(end)}
    others = {name: content for name, content in files.items() if name not in main}
    pictures = [name for name in others if name.endswith((".png", ".jpg"))]
    if len(pictures) > _MAX_UNZIPPED_PICTURES:
        archive = BytesIO()
        with ZipFile(archive, "w") as packed:
            for name in pictures:  # ZipInfo's fixed date keeps the bytes reproducible
                packed.writestr(ZipInfo(name), others.pop(name))
        others["pictures.zip"] = archive.getvalue()
    return main, others


def citation_file(edition: Edition, paper: Document) -> dict[str, bytes]:
    """Return a published edition's citation file, for reference managers.

    The format is Citation File Format 1.2.0 (https://citation-file-format.github.io). A
    paper is neither software nor a dataset, so it is given as the preferred citation.
    """
    values = (paper.title, paper.group_name, edition.version, paper.licence)
    title, group, version, licence = map(yaml_string, values)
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
