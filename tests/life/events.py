"""What one request led to, and the markers that trace each text to its writer."""

import re
from dataclasses import dataclass
from functools import cached_property
from io import BytesIO
from typing import Any, NamedTuple
from zipfile import ZipFile

import pypdfium2

from bot.playground.schema import texts

MARKER = re.compile(r"mk\d+n\d+x")


class Written(NamedTuple):
    """Who typed a marked text, and into which form and field."""

    author: Any
    form: str
    field: str


@dataclass
class Output:
    """A message, view, email or web page. ``reader`` is None in a channel."""

    kind: str
    reader: Any
    body: dict
    channel: str = ""
    files: tuple = ()

    @cached_property
    def file_texts(self):
        return {file.name: file_text(file.name, file.data) for file in self.files}

    @cached_property
    def text(self):
        """Everything that can be read in it, including its files."""
        return "\n".join([*texts(self.body), *self.file_texts.values()])

    @property
    def key(self):
        """The outbox key, which a direct reply does not have."""
        return self.body.get("metadata", {}).get("event_payload", {}).get("key")

    def __str__(self):
        summary = self.body.get("text") or self.body.get("callback_id", "")
        line = " ".join(summary.split())[:200]
        names = " ".join(file.name for file in self.files)
        return f"{self.kind} to {self.reader or 'the channel'}: {line} {names}"


@dataclass
class Event:
    """A request and all its output. ``actor`` is None when time passes."""

    actor: Any
    outputs: list[Output]

    @property
    def replies(self):
        return [output for output in self.outputs if output.reader is self.actor]

    @property
    def reply(self):
        return "\n".join(output.text for output in self.replies)


def file_text(name, data):
    """Return the words in a file that the bot has made."""
    if name.endswith(".pdf"):
        with pypdfium2.PdfDocument(data) as pdf:
            return " ".join(page.get_textpage().get_text_bounded() for page in pdf)
    if name.endswith((".docx", ".pptx", ".zip")):
        with ZipFile(BytesIO(data)) as archive:
            parts = archive.namelist()
            return "\n".join(file_text(part, archive.read(part)) for part in parts)
    if name.endswith((".png", ".jpg", ".jpeg")):
        return ""
    text = data.decode(errors="replace")
    return re.sub(r"<[^>]*>", "", text) if name.endswith((".xml", ".html")) else text
