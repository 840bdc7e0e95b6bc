"""What every message has: a text for screen readers, and blocks."""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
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

from templates.text import cut, cut_bytes, mrkdwn, size

SECTION_LIMIT = 3000
# What ``chat.update`` takes as text, in UTF-8; a new message may be longer.
_CHANGED_BYTES = 4000
_SHORT = 600
_VIEW_BLOCKS = 100
# The modal that shows an answer where there is no channel to show it in.
ANSWER = "answer"
# What a message or a form shows; ``blocks_of`` says what becomes of each.
Content = str | Block | ButtonElement | Iterable["Content"] | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Post:
    """A message: ``text`` is what notifications and screen readers use.

    Both are mrkdwn, already escaped.
    """

    text: str
    blocks: Sequence[Block] = field(default_factory=tuple)

    @classmethod
    def of(cls, head: str, *content: Content, text: str | None = None) -> Self:
        """Return a message; its ``text`` is its ``head``, unless one is given."""
        return cls(text=head if text is None else text, blocks=blocks_of(head, content))

    @property
    def is_short(self) -> bool:
        """Whether it is a sentence or two, with nothing to press."""
        is_one = all(isinstance(block, SectionBlock) for block in self.blocks[:1])
        has_button = any(getattr(block, "accessory", None) for block in self.blocks)
        is_plain = len(self.blocks) <= 1 and is_one and not has_button
        return is_plain and len(self.text) <= _SHORT

    def content(self) -> dict[str, Any]:
        """Return it as arguments that change a message or answer privately."""
        blocks = [block.to_dict() for block in self.blocks]
        return {"text": cut_bytes(self.text, _CHANGED_BYTES), "blocks": blocks or None}

    def arguments(self) -> dict[str, Any]:
        """Return it as arguments of ``chat.postMessage`` and of a ``response_url``.

        Links never unfold: that would load pages of strangers for everybody.
        """
        whole = {"text": self.text, "unfurl_links": False, "unfurl_media": False}
        return self.content() | whole


def as_view(post: Post, meta: str) -> View:
    """Return a message as a modal that only shows it; ``meta`` is what it remembers."""
    return View(
        type="modal",
        callback_id=ANSWER,
        title="Convenor",
        close="Close",
        private_metadata=meta,
        blocks=list(post.blocks[:_VIEW_BLOCKS]) or [section(post.text)],
    )


def showing(title: str, *content: Content, meta: str | None = None) -> View:
    """Return a modal that asks nothing."""
    blocks = blocks_of(content)[:_VIEW_BLOCKS]
    return View(
        type="modal", title=title, close="Close", private_metadata=meta, blocks=blocks
    )


def warning(title: str, text: str) -> View:
    """Return a modal that says what went wrong, in a plain sentence."""
    return showing(title, f":warning: {mrkdwn(text)}")


class Sure(NamedTuple):
    """What is asked before a button does something; plain text needs no escaping."""

    title: str
    text: str | PlainTextObject
    yes: str
    no: str
    is_danger: bool = False


def button(
    text: str,
    action_id: str,
    *carried: object,
    sure: Sure | None = None,
    style: str | None = None,
) -> ButtonElement:
    """Return a button that carries these, with colons between them.

    ``sure`` is asked before it does anything.
    """
    asked, value = None, ":".join(map(str, carried)) or None
    if sure is not None:
        asked = ConfirmObject(
            title=sure.title,
            text=sure.text,
            confirm=sure.yes,
            deny=sure.no,
            style="danger" if sure.is_danger else None,
        )
    return ButtonElement(
        text=text, action_id=action_id, value=value, confirm=asked, style=style
    )


def row(*buttons: ButtonElement, block_id: str | None = None) -> list[Block]:
    """Return buttons in a row, which Slack refuses without any."""
    elements = list(buttons)
    return [ActionsBlock(block_id=block_id, elements=elements)] if elements else []


def section(
    text: str, beside: BlockElement | None = None, *, block_id: str | None = None
) -> SectionBlock:
    """Return a section whose text is never parsed for links and pings."""
    said = MarkdownTextObject(text=cut(text, SECTION_LIMIT), verbatim=True)
    return SectionBlock(block_id=block_id, text=said, accessory=beside)


def blocks_of(*content: Content) -> list[Block]:
    """Return it as blocks: mrkdwn is a section, buttons that follow each other a row.

    Lists are taken apart, and what is empty is left out.
    """
    made: list[Block] = []
    buttons: list[ButtonElement] = []
    for each in _apart(content):
        if isinstance(each, ButtonElement):
            buttons.append(each)
        else:
            made += [*row(*buttons), section(each) if isinstance(each, str) else each]
            buttons = []
    return made + row(*buttons)


def _apart(content: Iterable[Content]) -> Iterator[str | Block | ButtonElement]:
    for each in content:
        if isinstance(each, str | Block | ButtonElement):
            yield from [each] if each else []
        elif each is not None:
            yield from _apart(each)


def packed(lines: Iterable[str], limit: int = SECTION_LIMIT) -> list[str]:
    """Join lines into texts that each fit into a section; a longer line is cut."""
    texts = [""]
    for line in lines:
        longer = f"{texts[-1]}\n{line}" if texts[-1] else line
        if size(longer) > limit:
            texts.append(cut(line, limit))
        else:
            texts[-1] = longer
    return [text.strip() for text in texts if text.strip()]


def spoken(*lines: str, limit: int = 3500) -> str:
    """Return lines as the text of a message, which is all that screen readers read."""
    return cut("\n".join(lines), limit)


def some(lines: Sequence[str], most: int, more: str = "and {} more") -> list[str]:
    """Return the first of many, and then how many more there are."""
    left = [more.format(len(lines) - most)] if len(lines) > most else []
    return [*lines[:most], *left]


def paragraph(text: str, *buttons: ButtonElement) -> Post:
    """Return mrkdwn, what others wrote in it already escaped, as a message."""
    return Post.of(text, buttons)


def sentence(text: str) -> Post:
    """Return a plain sentence, escaped, as a message."""
    return paragraph(mrkdwn(text))


def read_value(value: str) -> dict[str, Any]:
    """Read what a button carries as JSON.

    Raises:
        ValueError: it is not what a button of ours says.
    """
    said = json.loads(value)
    if not isinstance(said, dict):
        raise ValueError("no object")  # noqa: TRY004 - wrong content, not a wrong type
    return said


# No field of any form is called this: "problem" is one of a practice.
PROBLEM = "problem_note"
# What Slack tells about a view and does not take back.
_TAKEN = ("type", "callback_id", "title", "submit", "close", "private_metadata")


def with_problem(view: Mapping[str, Any], text: str) -> dict[str, Any]:
    """Return a modal, as Slack sent it, with a sentence on top.

    Its inputs keep their ids, and so what was typed into them
    (https://docs.slack.dev/surfaces/modals).
    """
    kept = {name: view[name] for name in _TAKEN if view.get(name)}
    blocks = [block for block in view["blocks"] if block["block_id"] != PROBLEM]
    note = section(f":warning: {mrkdwn(text)}", block_id=PROBLEM).to_dict()
    return kept | {"blocks": [note, *blocks]}
