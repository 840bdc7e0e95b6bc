"""Reads a Word file: its text, tracked changes and comments, and what is left out."""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from bot.documents.archive import TOO_LONG, OfficeArchive, W
from bot.documents.blocks import (
    IMAGES_LEFT_OUT,
    MINUTES_FOOTER,
    MINUTES_TITLE,
    left_out,
)
from bot.documents.word import date_pickers, outline, tables
from bot.documents.word.body import PARAGRAPHS, BodyReader, WordBody, replace_reserved
from bot.documents.word.cleanup import DELETED, INSERTED, simplify
from bot.documents.word.comments import Remark, all_comments, open_threads
from bot.documents.word.contents import remove_contents
from bot.documents.word.fields import TEXT_TAGS, find_fields
from bot.documents.word.notes import resolve_note_references
from bot.documents.word.numbering import write_labels
from bot.documents.word.package import WordPackage, text_of
from bot.domain.common.errors import file_error
from bot.domain.common.files.documents import Document, TextBlock
from bot.domain.common.text import shorten
from bot.domain.imports.spreadsheets.detection import SheetGrid
from bot.domain.whitepaper.paper_import.reimport import Loss, LossKind
from bot.sandbox import isolated

# A paper with 1,000 practices has 20,000 paragraphs and 2 million characters.
_MAX_PARAGRAPHS = 60_000
_MAX_CHARACTERS = 4_000_000
_MAX_PROSE_LENGTH = 250
_PAGE_FIELD = re.compile(r"\s*(?:PAGEREF|PAGE|NUMPAGES)\b", re.IGNORECASE)
_CONTEXT_WORDS = 6
# The losses that concern plain text; the others only change how the paper looks.
_LEFT_OUT = {
    LossKind.UNREAD: "what I couldn't read",
    LossKind.CHART: "the charts",
    LossKind.OBJECT: "the embedded files",
    LossKind.SHAPE: "the drawn shapes",
    LossKind.MARGIN: "the page headers and footers",
}


@dataclass(frozen=True, kw_only=True)
class WordDocument(Document):
    """A Word file, with its tracked changes accepted and rejected.

    ``blocks`` has them accepted. ``comments`` has the open threads, by the id of their
    first comment; ``has_comments`` counts resolved ones too. If there are date pickers,
    blocks and tables come from ``dated``, in which their dates are spelt out.
    """

    accepted: WordBody
    rejected: WordBody
    changes: Sequence[Remark]
    comments: Mapping[str, Remark]
    bookmarks: Sequence[str]
    has_comments: bool = False
    dated: WordBody | None = None

    def paragraphs(self) -> Iterator[TextBlock]:
        """Yield every paragraph by itself, including those in tables."""
        return map(outline.paragraph, self.accepted.root.find(*PARAGRAPHS))

    def prose(self) -> list[str]:
        """Return the text of each block that is not a table."""
        blocks = self.accepted.root.elements()
        return [outline.plain_text(block) for block in blocks if block.tag != "table"]

    def tables(self) -> list[SheetGrid]:
        """Return the tables, and last an empty one with notes on everything else."""
        notes = []
        if prose := " / ".join(filter(None, map(str.strip, self.prose()))):
            excerpt = shorten(prose, _MAX_PROSE_LENGTH)
            notes.append(f"Text outside the tables was skipped: “{excerpt}”")
        if self.accepted.images:
            notes.append("Images were skipped.")
        if self.has_comments:
            notes.append("Comments were skipped.")
        if _has_hidden_text(self.accepted):
            notes.append("Hidden text was skipped.")
        body = self.dated or self.accepted
        grids = map(tables.as_grid, body.root.find("table"))
        return [*grids, SheetGrid(rows=[], notes=notes)]


def read_word_document(archive: OfficeArchive) -> WordDocument:
    """Return the content of a Word file.

    Raises:
        InvalidInputError: It is too long.
    """
    package = WordPackage(archive)
    paragraphs = sum(1 for story in package.stories for _ in story.iter(f"{W}p"))
    texts = (
        node.text or "" for story in package.stories for node in story.iter(f"{W}t")
    )
    if paragraphs > _MAX_PARAGRAPHS or sum(map(len, texts)) > _MAX_CHARACTERS:
        raise file_error(TOO_LONG)
    comments = open_threads(package)
    has_comments = bool(all_comments(package))
    changes = [
        Remark(change.get(f"{W}author", ""), text_of(change))
        for story in package.stories
        for change in story.iter(*INSERTED, *DELETED)
    ]
    bookmarks = [
        mark.get(f"{W}name", "") for mark in package.document.iter(f"{W}bookmarkStart")
    ]
    has_pickers = package.document.find(date_pickers.PICKERS) is not None
    accepted = _body(package, accept=True)
    del package  # frees its trees before they are parsed again
    rejected = _body(WordPackage(archive), accept=False) if changes else accepted
    dated = _dated_body(WordPackage(archive)) if has_pickers else None
    return WordDocument(
        blocks=outline.blocks_of((dated or accepted).root),
        omissions=tuple(_omissions(accepted, has_comments=has_comments)),
        accepted=accepted,
        rejected=rejected,
        changes=changes,
        comments=comments,
        bookmarks=bookmarks,
        has_comments=has_comments,
        dated=dated,
    )


@isolated
def with_changes_by(data: bytes, authors: Collection[str]) -> WordBody:
    """Return the text of a readable file with only these authors' changes accepted."""
    return _body(WordPackage(data), accept=True, authors=authors)


def _dated_body(package: WordPackage) -> WordBody:
    date_pickers.spell_out(package.document)
    return _body(package, accept=True)


def _body(
    package: WordPackage, *, accept: bool, authors: Collection[str] | None = None
) -> WordBody:
    losses = simplify(package, accept=accept, authors=authors)
    losses += remove_contents(package)
    losses += _margins(package)
    losses += _page_references(package)
    resolve_note_references(package.document)
    replace_reserved(package)
    losses += write_labels(package)
    body = BodyReader(package).read()
    return replace(body, losses=(*losses, *body.losses))


def _margins(package: WordPackage) -> Iterator[Loss]:
    """Report any headers and footers."""
    for part in (*package.parts("header"), *package.parts("footer")):
        yield Loss(LossKind.MARGIN, text_of(part))


def _page_references(package: WordPackage) -> Iterator[Loss]:
    """Report each page number in the text, with the words that lead up to it."""
    for story in package.stories:
        fields = find_fields(story, _PAGE_FIELD)
        ends = {field.nodes[-1] for field in fields if field.nodes}
        text = ""
        for node in story.iter(f"{W}p", *TEXT_TAGS) if ends else ():
            text = text[-_MAX_PROSE_LENGTH:] + (node.text or " ")
            if node.tag == f"{W}p":
                text = ""
            elif node in ends:
                words = text.split()[-_CONTEXT_WORDS:]
                yield Loss(LossKind.PAGE_REFERENCE, " ".join(words))


def _has_hidden_text(body: WordBody) -> bool:
    return any(loss.kind == LossKind.HIDDEN for loss in body.losses)


def _written_margins(texts: list[str]) -> list[str]:
    """Return the headers and footers that have words, other than Convenor's own."""
    if any(map(MINUTES_TITLE.match, texts)):
        texts = [text for text in texts if not MINUTES_TITLE.match(text)]
        texts = [text for text in texts if not MINUTES_FOOTER.match(text)]
    return [text for text in texts if any(map(str.isalpha, text))]


def _omissions(body: WordBody, *, has_comments: bool) -> Iterator[str]:
    for kind, what in _LEFT_OUT.items():
        texts = [loss.text for loss in body.losses if loss.kind == kind]
        if kind is LossKind.MARGIN:
            texts = _written_margins(texts)
        if texts:
            yield left_out(what, texts)
    if _has_hidden_text(body):
        yield "I left out the hidden text."
    if has_comments:
        yield "I left out the comments."
    pictures = {LossKind.PICTURE, LossKind.LARGE_PICTURE}
    if body.images or any(loss.kind in pictures for loss in body.losses):
        yield IMAGES_LEFT_OUT
