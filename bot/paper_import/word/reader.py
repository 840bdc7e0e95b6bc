"""Converts an opened Word file to the paper's Markdown, and names its images."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass, field, replace
from functools import cache
from hashlib import sha256
from itertools import islice
from math import isclose

from bot.documents import read_document
from bot.documents.archive import OfficeArchive
from bot.documents.word.body import NOTE_MARK, PARAGRAPHS, WordBody
from bot.documents.word.comments import Remark
from bot.documents.word.document import WordDocument, with_changes_by
from bot.documents.word.numbering import ITEM
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.files.html_tree import HtmlElement
from bot.domain.common.text import clean
from bot.domain.practices.image_looks import looks_like, removed_image
from bot.domain.practices.images import (
    PASTED,
    PLACED,
    ImageTooLargeError,
    Picture,
    original_name,
    pasted_name,
)
from bot.domain.whitepaper.editions import CHART_FILES
from bot.domain.whitepaper.markup.markers import import_error
from bot.domain.whitepaper.paper_import.reimport import Loss, LossKind
from bot.paper_import.word.blocks import (
    WordComment,
    WordHtmlReader,
    WordText,
    letters,
)
from templates.practices.image_files import printed_width, shrink_image, size_of

_NOT_WORD = (
    "This isn't a Word (.docx) file. Open it, save it as .docx and upload it again."
)
_MAX_MISSING_TEXTS = 50
# A one-pixel placeholder: only an image's position matters, not its content.
_PLACEHOLDER_PNG = bytes.fromhex(
    "89504e470d0a1a0a0000000d49484452000000010000000108060000001f15c4890000000d49444154"
    "789c6360606060000000050001a5f645400000000049454e44ae426082"
)
_MAX_NEW_IMAGES = 30
# Word's own size for a pasted picture is within this much of ours.
_SIZE_TOLERANCE = 0.12


@dataclass(frozen=True, slots=True, kw_only=True)
class WordFile:
    """An edited file, with its tracked changes rejected and accepted.

    ``tracked`` holds the author and letters of each change.
    """

    rejected: WordText
    accepted: WordText
    tracked: Sequence[tuple[str, str]] = ()
    comments: Sequence[WordComment] = ()

    @property
    def losses(self) -> Sequence[Loss]:
        """Everything that could not be imported faithfully, without duplicates."""
        return [*dict.fromkeys((*self.rejected.losses, *self.accepted.losses))]


@dataclass(slots=True)
class ImageCollector:
    """Names the images in a file that was exported from ``markdown``.

    Charts, the logo and the images of practices are recognised by their alt text, other
    images by their content. Word keeps the alt text when a picture is exchanged, so
    those of practices must also have the ``looks`` that they had. ``stored`` are the
    checksums of the group's images.
    """

    markdown: str = ""
    charts: dict[str, str] = field(default_factory=dict)
    new: dict[str, Picture] = field(default_factory=dict)
    seen: dict[bytes, str] = field(default_factory=dict)
    losses: list[Loss] = field(default_factory=list)
    placed: set[str] = field(default_factory=lambda: set(CHART_FILES))
    looks: Mapping[str, bytes] = field(default_factory=dict)
    stored: Collection[str] = ()

    def placeholders(self) -> Sequence[Picture]:
        """Return a placeholder for each of the edition's images, to re-export it."""
        self.placed = {*CHART_FILES, *PLACED.findall(self.markdown)}
        names = (*self.placed, *PASTED.findall(self.markdown))
        contents = {name: _PLACEHOLDER_PNG + name.encode() for name in names}
        self.seen |= {sha256(data).digest(): name for name, data in contents.items()}
        return [
            Picture(name=name, alt="", content=data) for name, data in contents.items()
        ]

    def name_of(self, data: bytes, alt: str) -> str:
        """Return an image's name, which is empty if it cannot be printed."""
        name = self.charts.get(letters(alt), "")
        # Two practices may show the same file, so its content alone does not name it.
        if name in self.looks:
            if looks_like(data, *self._looks_under(name)):
                self._report_if_altered(data, name)
                return name
            alt = ""  # it described the old picture
            name = ""
        key = sha256(data).digest()
        if key not in self.seen:
            self.seen[key] = name or self.add(data, alt)
        if self.seen[key] in self.placed:
            # Images with the same alt text get the same name in both files.
            return self.charts.setdefault(letters(alt), self.seen[key])
        return self.seen[key]

    def _report_if_altered(self, data: bytes, name: str) -> None:
        """Report a lookalike, since a blurred face cannot be told from compression."""
        is_ours = original_name(data) or data == removed_image()
        if not is_ours and sha256(data).hexdigest() not in self.stored:
            ref = name.removesuffix(".jpg").upper()
            self.losses.append(Loss(LossKind.SIMILAR_PICTURE, ref))

    def _looks_under(self, name: str) -> list[bytes]:
        """Return an image's look, and those of images that repeat an alt text."""
        repeated = self.looks.keys() - self.charts.values()
        return [self.looks[other] for other in (name, *repeated)]

    def add(self, data: bytes, alt: str) -> str:
        """Store an image and return its name, or an empty string if it is skipped."""
        original = original_name(data)
        if (name := original or pasted_name(data)) in self.markdown:
            return name
        label = alt or f"image {len(self.new) + len(self.losses) + 1}"
        if len(self.new) >= _MAX_NEW_IMAGES:
            self.losses.append(Loss(LossKind.MANY_PICTURES, label))
            return ""
        try:
            small = shrink_image(data)
        except ImageTooLargeError:
            self.losses.append(Loss(LossKind.LARGE_PICTURE, label))
            return ""
        except InvalidInputError:
            self.losses.append(Loss(LossKind.PICTURE, label))
            return ""
        name = original or pasted_name(small)
        self.new[name] = Picture(name=name, alt=alt, content=small)
        return name


def read_word(
    data: bytes,
    images: ImageCollector | None = None,
    *,
    authors: Collection[str] | None = None,
    struck: Collection[str] | None = None,
) -> WordFile:
    """Parse an edited Word file, collecting its ``images``.

    With ``authors``, the accepted text has only their tracked changes. With ``struck``,
    words that are struck through are deleted, except these, which the draft had so.

    Raises:
        ImportRejectedError: It cannot be opened, or is too large.
    """
    try:
        document = read_document("", data)
    except InvalidInputError as error:
        raise import_error(str(error)) from None
    if not isinstance(document, WordDocument):
        raise import_error(_NOT_WORD)
    images = images or ImageCollector()
    comments = {
        key: WordComment(author=comment.author, text=_thread_text(comment))
        for key, comment in document.comments.items()
    }
    body = document.accepted if authors is None else with_changes_by(data, authors)
    accepted = _text(body, data, comments, images, struck)
    rejected = accepted
    if document.changes:
        rejected = _text(document.rejected, data, comments, images, struck)
    return WordFile(
        rejected=rejected,
        accepted=accepted,
        tracked=[(change.author, letters(change.text)) for change in document.changes],
        comments=[*comments.values()],
    )


def _thread_text(comment: Remark) -> str:
    replies = (
        f"{reply.author or 'Someone'} replied: {reply.text}"
        for reply in comment.replies
    )
    return "\n".join([comment.text, *replies])


def _delete_struck(element: HtmlElement, kept: Collection[str]) -> None:
    children = element.children
    for at, child in enumerate(children):
        if isinstance(child, str):
            continue
        if child.tag == "s" and letters(child.text()) not in kept:
            # Whatever marks a comment or a section stays.
            children[at] = HtmlElement("span", children=[*_marks(child)])
        else:
            _delete_struck(child, kept)


def _marks(element: HtmlElement) -> Iterator[HtmlElement]:
    return (link for link in element.find("a") if not link.children)


def _text(
    body: WordBody,
    data: bytes,
    comments: dict[str, WordComment],
    images: ImageCollector,
    struck: Collection[str] | None,
) -> WordText:
    if struck is not None:
        body = deepcopy(body) if any(body.root.find("s")) else body
        _delete_struck(body.root, struck)
    archive = cache(lambda: OfficeArchive(data))
    resized = []
    for (image, kept), part in zip(body.images, body.image_parts, strict=True):
        content = kept or archive().image(part)
        name = images.name_of(content, image.attributes["alt"])
        image.attributes["src"] = name
        picture = images.new.get(name) or Picture(name=name, alt="", content=content)
        if name and _is_resized(image, picture):
            resized.append(Loss(LossKind.RESIZED, image.attributes["label"]))
    text = WordHtmlReader(body.root, comments).text()
    missing = islice(_missing_text(body.root, text), _MAX_MISSING_TEXTS)
    losses = (*body.losses, *text.losses, *images.losses, *resized, *missing)
    return replace(text, losses=losses)


def _is_resized(image: HtmlElement, picture: Picture) -> bool:
    """Whether Word shows a picture at another size than the paper does."""
    try:
        columns, rows = size_of(picture)
    except OSError:  # a chart is known by its alt text, whatever its content
        return False
    width = printed_width(picture)
    printed = {"width": width, "height": width * rows / columns}
    return not all(
        isclose(float(image.attributes.get(side, size)), size, rel_tol=_SIZE_TOLERANCE)
        for side, size in printed.items()
    )


def _missing_text(root: HtmlElement, text: WordText) -> Iterator[Loss]:
    """Report visible text that is missing from the Markdown."""
    parsed = letters(clean("\n".join(block.text for block in text.blocks)))
    at = 0
    for paragraph in root.find(*PARAGRAPHS):
        missing = []
        for run in _runs(paragraph):
            needle = letters(clean(run))
            index = parsed.find(needle, at)  # nearly always comes next
            if index < 0:
                index = parsed.find(needle)
            if index < 0:
                missing.append(run)
            else:
                at = index + len(needle)
        if missing:
            yield Loss(LossKind.UNREAD, " … ".join(missing))


def _runs(element: HtmlElement) -> Iterator[str]:
    for child in element.children:
        if isinstance(child, str):
            yield ITEM.sub("", child)
        elif child.kind != NOTE_MARK:
            yield from _runs(child)
