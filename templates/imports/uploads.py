"""Prompts about a file or long text: what it is, and which group it is for."""

from collections.abc import Sequence
from dataclasses import astuple

from slack_sdk.models.blocks import ButtonElement

from bot.domain.common.files.content import ContentKind, ContentSource
from bot.domain.group.models import Sig
from templates.common.button_values import read_number, split
from templates.common.buttons import OTHER_CONTENT
from templates.common.messages import Post, button, paragraph
from templates.common.text import plain

OTHER = OTHER_CONTENT
REQUEST = "content_is_request"
GROUPS = tuple(f"content_group_{at}" for at in range(20))
READING_TITLE = "Share a practice"
READING = "Reading your text…"
_LABELS = {
    ContentKind.PRACTICE: "A practice",
    ContentKind.NOTES: "Meeting notes",
    ContentKind.AGENDA: "An agenda",
    ContentKind.PAPER: "Our white paper",
    ContentKind.TABLE: "A table to import",
}
_READINGS = {
    ContentKind.PRACTICE: "a practice",
    ContentKind.NOTES: "meeting notes",
    ContentKind.AGENDA: "an agenda",
    ContentKind.PAPER: "your white paper",
    ContentKind.TABLE: "a table",
}
KINDS = {f"content_is_{kind}": kind for kind in _LABELS}
_BUTTON_TEXT = 75


def content_kind_prompt(
    kinds: Sequence[ContentKind],
    sig_id: int,
    source: ContentSource,
    *,
    may_be_request: bool = False,
) -> Post:
    """Ask what a file or a text is."""
    choices = (
        _button(_LABELS[kind], action_id, sig_id, source)
        for action_id, kind in KINDS.items()
        if kind in kinds
    )
    asked = [_button("A request", REQUEST, sig_id, source)] if may_be_request else []
    return paragraph(
        "*What is this?* Choose one and I'll take it from there.", *asked, *choices
    )


def guess(
    kind: ContentKind, kinds: Sequence[ContentKind], sig_id: int, source: ContentSource
) -> Post:
    """Say how a file or a text is being read, and offer the other ``kinds``."""
    choices = (
        _button(_LABELS[other], action_id, sig_id, source)
        for action_id, other in KINDS.items()
        if other in kinds and other is not kind
    )
    text = f"I'm reading this as {_READINGS[kind]}. If that's wrong, choose what it is."
    return paragraph(text, *choices)


def chosen(kind: ContentKind, sig_id: int, source: ContentSource) -> Post:
    """Show the answer in place of the question."""
    text = f"You asked me to read this as {_READINGS[kind]}."
    again = _button("Open the form", f"content_is_{kind}", sig_id, source)
    has_form = kind is ContentKind.PRACTICE
    return Post.of(text, again if has_form else None, reclassify_button(sig_id, source))


def reclassify_button(sig_id: int, source: ContentSource) -> ButtonElement:
    """Return the button that corrects a wrong classification."""
    return _button("It's something else", OTHER, sig_id, source)


def group_prompt(groups: Sequence[Sig], source: ContentSource) -> Post:
    """Ask a member of several groups which one it is for."""
    text = "You're in several groups. Which one is this for?"
    return paragraph(text, *_group_buttons(groups, source, "{}"))


def value_of(sig_id: int, source: ContentSource) -> str:
    """Encode the group and the source as a button value."""
    return ":".join((str(sig_id), *astuple(source)))


def read_value(value: str) -> tuple[int, ContentSource]:
    """Decode the group and the source from a button value.

    Raises:
        MalformedValueError: The value is malformed.
    """
    sig_id, file_id, channel, ts, thread_ts = split(value, 5)
    source = ContentSource(file_id=file_id, channel=channel, ts=ts, thread_ts=thread_ts)
    return read_number(sig_id), source


def _group_buttons(
    groups: Sequence[Sig], source: ContentSource, label: str
) -> list[ButtonElement]:
    return [
        _button(plain(label.format(sig.name), _BUTTON_TEXT), action_id, sig.id, source)
        for action_id, sig in zip(GROUPS, groups, strict=False)
    ]


def _button(
    text: str, action_id: str, sig_id: int, source: ContentSource
) -> ButtonElement:
    return button(text, action_id, value_of(sig_id, source))
