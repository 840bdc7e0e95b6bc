"""Building blocks for Slack messages: fallback text, sections and buttons."""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple, Self

from slack_sdk.models.blocks import (
    ActionsBlock,
    Block,
    BlockElement,
    ButtonElement,
    ConfirmObject,
    MarkdownTextObject,
    PlainTextObject,
    SectionBlock,
)
from slack_sdk.models.views import View

from templates.common.button_values import MalformedValueError
from templates.common.text import mrkdwn, truncate, truncate_bytes, utf16_length

SECTION_LIMIT = 3000
# The text limit of ``chat.update`` in UTF-8 bytes; new messages may be longer.
_UPDATE_TEXT_BYTES = 4000
_SHORT_TEXT_LIMIT = 600
_MAX_VIEW_BLOCKS = 100
# Callback id of the modal that shows a reply when there is no channel for it.
ANSWER = "answer"
# The content of a message or modal; ``blocks_of`` converts it to blocks.
Content = str | Block | ButtonElement | Iterable["Content"] | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Post:
    """A Slack message; ``text`` is used by notifications and screen readers.

    Both text and blocks are escaped mrkdwn. ``preferred`` is the same message with
    newer blocks, such as a table. The outbox tries it first; replies, modals and emails
    always use the plain form. A reply that is only the ``receipt_for`` a record, such
    as ``*A-3*``, is dropped if the pressed message shows that record once redrawn.
    One that stays in a direct message gives way to a line on each record that it is
    ``about``, once one of them has changed.
    """

    text: str
    blocks: Sequence[Block] = field(default_factory=tuple)
    preferred: Post | None = None
    receipt_for: str = ""
    about: tuple[tuple[str, int], ...] = ()

    @classmethod
    def of(cls, head: str, *content: Content, text: str | None = None) -> Self:
        """Build a message whose fallback ``text`` defaults to ``head``."""
        return cls(text=head if text is None else text, blocks=blocks_of(head, content))

    @property
    def is_short(self) -> bool:
        """Whether the message is a sentence or two without buttons."""
        is_one = all(isinstance(block, SectionBlock) for block in self.blocks[:1])
        has_button = any(getattr(block, "accessory", None) for block in self.blocks)
        is_plain = len(self.blocks) <= 1 and is_one and not has_button
        return is_plain and len(self.text) <= _SHORT_TEXT_LIMIT

    def following(self, kind: str, *record_ids: int) -> Self:
        """Return the same reply, also ``about`` these records."""
        added = tuple((kind, record_id) for record_id in record_ids)
        return replace(self, about=self.about + added)

    def content(self) -> dict[str, Any]:
        """Return the arguments for updating a message or replying ephemerally."""
        blocks = [block.to_dict() for block in self.blocks]
        return {
            "text": truncate_bytes(self.text, _UPDATE_TEXT_BYTES),
            "blocks": blocks or None,
        }

    def arguments(self) -> dict[str, Any]:
        """Return the arguments for ``chat.postMessage`` or a ``response_url``.

        Unfurling is off, because it would load third-party pages for every reader.
        """
        overrides = {"text": self.text, "unfurl_links": False, "unfurl_media": False}
        return self.content() | overrides


def as_view(post: Post, meta: str) -> View:
    """Return a message as a read-only modal with ``meta`` as its metadata."""
    return View(
        type="modal",
        callback_id=ANSWER,
        title="Convenor",
        close="Close",
        private_metadata=meta,
        blocks=list(post.blocks[:_MAX_VIEW_BLOCKS]) or [section(post.text)],
    )


def info_modal(title: str, *content: Content, meta: str | None = None) -> View:
    """Return a read-only modal."""
    blocks = blocks_of(content)[:_MAX_VIEW_BLOCKS]
    return View(
        type="modal", title=title, close="Close", private_metadata=meta, blocks=blocks
    )


def warning_modal(title: str, text: str) -> View:
    """Return a modal that shows a plain-text error."""
    return info_modal(title, f":warning: {mrkdwn(text)}")


class Confirm(NamedTuple):
    """A button's confirmation dialog; its plain text needs no escaping."""

    title: str
    text: str | PlainTextObject
    yes: str
    no: str
    is_danger: bool = False


def button(
    text: str,
    action_id: str,
    *parts: object,
    confirm: Confirm | None = None,
    style: str | None = None,
) -> ButtonElement:
    """Return a button; its value is a number, text or ``ButtonValue``.

    Several ``parts`` are joined with colons.
    """
    dialog = None
    value = ":".join(map(str, parts)) or None
    if confirm is not None:
        dialog = ConfirmObject(
            title=confirm.title,
            text=confirm.text,
            confirm=confirm.yes,
            deny=confirm.no,
            style="danger" if confirm.is_danger else None,
        )
    return ButtonElement(
        text=text, action_id=action_id, value=value, confirm=dialog, style=style
    )


def row(*buttons: ButtonElement, block_id: str | None = None) -> list[Block]:
    """Return an actions block if there are buttons; Slack rejects an empty one."""
    elements = list(buttons)
    return [ActionsBlock(block_id=block_id, elements=elements)] if elements else []


def section(
    text: str, accessory: BlockElement | None = None, *, block_id: str | None = None
) -> SectionBlock:
    """Return a section in which Slack does not auto-detect links or mentions."""
    markdown = MarkdownTextObject(text=truncate(text, SECTION_LIMIT), verbatim=True)
    return SectionBlock(block_id=block_id, text=markdown, accessory=accessory)


def blocks_of(*content: Content) -> list[Block]:
    """Convert content to blocks: strings become sections, adjacent buttons a row.

    Nested lists are flattened and empty items are dropped.
    """
    blocks: list[Block] = []
    buttons: list[ButtonElement] = []
    for item in _flatten(content):
        if isinstance(item, ButtonElement):
            buttons.append(item)
        else:
            blocks += [*row(*buttons), section(item) if isinstance(item, str) else item]
            buttons = []
    return blocks + row(*buttons)


def _flatten(content: Iterable[Content]) -> Iterator[str | Block | ButtonElement]:
    for item in content:
        if isinstance(item, str | Block | ButtonElement):
            yield from [item] if item else []
        elif item is not None:
            yield from _flatten(item)


def pack_lines(lines: Iterable[str], limit: int = SECTION_LIMIT) -> list[str]:
    """Join lines into texts that each fit a section, truncating overlong lines."""
    texts = [""]
    for line in lines:
        longer = f"{texts[-1]}\n{line}" if texts[-1] else line
        if utf16_length(longer) > limit:
            texts.append(truncate(line, limit))
        else:
            texts[-1] = longer
    return [text.strip() for text in texts if text.strip()]


def fallback_text(*lines: str, limit: int = 3500) -> str:
    """Join lines into fallback text, which is all that screen readers read."""
    return truncate("\n".join(lines), limit)


def truncate_list(
    lines: Sequence[str], limit: int, more: str = "and {} more"
) -> list[str]:
    """Return the first ``limit`` lines, followed by a count of the rest."""
    remainder = [more.format(len(lines) - limit)] if len(lines) > limit else []
    return [*lines[:limit], *remainder]


def paragraph(text: str, *buttons: ButtonElement) -> Post:
    """Return escaped mrkdwn as a message."""
    return Post.of(text, buttons)


def sentence(text: str) -> Post:
    """Escape plain text and return it as a message."""
    return paragraph(mrkdwn(text))


def read_value(value: str) -> dict[str, Any]:
    """Parse a button's JSON value; check its fields with ``button_values``.

    Raises:
        MalformedValueError: The value is not a JSON object.
    """
    try:
        payload = json.loads(value)
    except ValueError, RecursionError:
        raise MalformedValueError("not JSON") from None
    if not isinstance(payload, dict):
        raise MalformedValueError("not a JSON object")
    return payload


# Must differ from every field name; "problem" is already a practice field.
PROBLEM = "problem_note"
# The view properties that Slack accepts in an update; it sends more than these.
_UPDATABLE_KEYS = (
    "type",
    "callback_id",
    "title",
    "submit",
    "close",
    "private_metadata",
    "clear_on_close",
)


def with_error(view: Mapping[str, Any], text: str) -> dict[str, Any]:
    """Return a modal received from Slack with an error notice at the top.

    Inputs keep their ids, so Slack preserves what was typed
    (https://docs.slack.dev/surfaces/modals).
    """
    blocks = [block for block in view["blocks"] if block["block_id"] != PROBLEM]
    note = section(f":warning: {mrkdwn(text)}", block_id=PROBLEM).to_dict()
    return with_blocks(view, [note, *blocks])


def with_blocks(
    view: Mapping[str, Any], blocks: list[dict[str, Any]]
) -> dict[str, Any]:
    """Return a modal received from Slack with other blocks."""
    properties = {name: view[name] for name in _UPDATABLE_KEYS if view.get(name)}
    return properties | {"blocks": blocks}
