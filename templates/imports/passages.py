"""The checklist in which the author of a long document chooses what is printed."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from slack_sdk.models.blocks import InputBlock
from slack_sdk.models.views import View

from bot.domain.common.files.content import ContentSource
from bot.domain.common.text import normalise_line, shorten
from bot.domain.practices.extraction.case_studies import CHECKLIST, Extraction
from bot.domain.practices.extraction.passages import Passage
from templates.common import forms
from templates.common.button_values import read_number
from templates.common.messages import Post, button, paragraph, section, warning_modal
from templates.common.words import count
from templates.imports.uploads import reclassify_button, value_of
from templates.practices.short_form import credits_note

FORM = "practice_passages"
CHOOSE = "practice_choose_passages"
KEEP_ALL = "practice_keep_everything"
# Slack's limit (https://docs.slack.dev/reference/block-kit/block-elements/checkboxes-element).
_MAX_OPTIONS = 10
_NAME_LIMIT = 55
_LIST_LIMIT = 1200
_ASIDES_LIMIT = 300


def offer(sig_id: int, source: ContentSource) -> Post:
    """Say that a document is long, and offer its checklist."""
    return paragraph(
        "This looks like a practice. It's longer than a page of the white paper, so "
        "please choose what to include. No one else can see it until you share it.",
        button("Choose passages", CHOOSE, value_of(sig_id, source), style="primary"),
        reclassify_button(sig_id, source),
    )


def checklist(
    sig_id: int, passages: Sequence[Passage], ticked: Collection[int]
) -> View:
    """Return the form that lists the running text, and then the asides."""
    total = sum(passage.words for passage in passages)
    suggested = sum(passages[at].words for at in ticked)
    text = (
        f"I've ticked {suggested:,} of {total:,} words. About 400 fit on a page of the "
        "white paper. You can read and edit the text in the next step."
    )
    body = [at for at, passage in enumerate(passages) if passage.section]
    asides = range(len(body), len(passages))
    return forms.modal(
        FORM,
        {"g": sig_id},
        section(text, button("Keep everything", KEEP_ALL)),
        *_checkboxes("Passages", body, passages, ticked),
        *_checkboxes("Sidebars, quotes and labels", asides, passages, ticked),
        title="Choose passages",
        submit="Continue",
    )


def expired() -> View:
    """Say that the checklist's document is no longer stored."""
    text = "This list has expired. Please send me the file again."
    return warning_modal("Choose passages", text)


def read_ticked(view: Mapping[str, Any]) -> list[int]:
    """Return the indexes of the ticked passages."""
    groups = filter(None, forms.read_values(view).values())
    return sorted(read_number(value) for group in groups for value in group)


def omissions(extraction: Extraction) -> Iterator[str]:
    """Yield the sentences that say what an extraction has left out."""
    if omitted := extraction.omitted:
        names = " / ".join(shorten(_opening(each), _NAME_LIMIT) for each in omitted)
        number = count(len(omitted), "passage")
        yield f"I left out {number}: “{shorten(names, _LIST_LIMIT)}”"
    if extraction.asides:
        quoted = shorten(" / ".join(extraction.asides), _ASIDES_LIMIT)
        yield f"I left out what stands apart from the text: “{quoted}”"
    yield from credits_note(extraction.credit_lines)


def _checkboxes(
    label: str,
    indexes: Sequence[int],
    passages: Sequence[Passage],
    ticked: Collection[int],
) -> Iterator[InputBlock]:
    for start in range(0, len(indexes), _MAX_OPTIONS):
        group = {str(at): passages[at] for at in indexes[start : start + _MAX_OPTIONS]}
        yield forms.checkboxes(
            f"{CHECKLIST}{indexes[start] or ''}",
            f"{label} (continued)" if start else label,
            {at: _label(passage) for at, passage in group.items()},
            [*map(str, ticked)],
            descriptions={at: _opening(p) for at, p in group.items() if p.heading},
        )


def _label(passage: Passage) -> str:
    name = shorten(passage.heading or _opening(passage), _NAME_LIMIT)
    return f"{name} ({count(passage.words, 'word')})"


def _opening(passage: Passage) -> str:
    return normalise_line(passage.text.removeprefix("- "))
