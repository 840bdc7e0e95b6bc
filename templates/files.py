"""Files for one person: what they are, and what is said while they are on their way."""

import csv
import io
from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum
from typing import Any

from templates.messages import Post, paragraph
from templates.text import mrkdwn

NOT_MADE = "The files could not be made."
NO_PERMISSION = (
    "I may not upload files here. Whoever runs Convenor can add the permission"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class File:
    """One file; ``description`` is for those who do not see it."""

    name: str
    title: str
    content: bytes
    description: str | None = None

    @property
    def upload(self) -> dict[str, Any]:
        """What ``files_upload_v2`` takes for it."""
        return {
            "filename": self.name,
            "title": self.title,
            "content": self.content,
            "alt_txt": self.description or None,
        }


@dataclass(frozen=True, slots=True, kw_only=True)
class Files:
    """Some files; ``trouble`` says what is missing among them."""

    made: Iterable[File]
    trouble: str = ""


class Upload(StrEnum):
    """How the upload of the files went."""

    DONE = "done"
    REFUSED = "refused"
    UNCERTAIN = "uncertain"


@dataclass(frozen=True, slots=True, kw_only=True)
class Sending:
    """What is said about files, in mrkdwn, already escaped.

    ``coming`` is said where somebody asked, and ``nowhere`` too, if no direct message
    can be sent. That message says ``making``, and in the end how the upload went, or
    ``not_made`` with the reason.
    """

    coming: str = ""
    making: str
    done: str
    refused: str
    uncertain: str
    not_made: str = ""
    nowhere: str = ""

    def delivered(self, upload: Upload, *, trouble: str = "") -> Post:
        """Say where the files are, or why they are not, and what to do then."""
        said = {
            Upload.DONE: self.done,
            Upload.REFUSED: self.refused,
            Upload.UNCERTAIN: self.uncertain,
        }
        return paragraph(f"{said[upload]}\n{mrkdwn(trouble)}".strip())

    def failed(self, sentence: str) -> Post:
        """Say that the files did not come about, and why."""
        return paragraph(f"{self.not_made} {mrkdwn(sentence)}".lstrip())


def spreadsheet(*rows: Iterable[Any], separator: str = ",") -> bytes:
    """Return rows as CSV (RFC 4180: quotes doubled, CR LF).

    It begins with a byte order mark: people open it in a spreadsheet, and without
    the mark Excel takes UTF-8 for the local code page and garbles names.
    """
    text = io.StringIO()
    writer = csv.writer(text, delimiter=separator, lineterminator="\r\n")
    writer.writerows(rows)
    return text.getvalue().encode("utf-8-sig")
