"""Search results, and the search field on Home and in messages."""

import json
from collections.abc import Iterable
from datetime import datetime
from functools import partial
from zoneinfo import ZoneInfo

from slack_sdk.models.blocks import (
    ButtonElement,
    InputBlock,
    PlainTextInputElement,
    SectionBlock,
)

from bot.domain.common.words import MAX_QUERY, Span
from bot.domain.overview.search import (
    MAX_COUNT,
    PAGE_SIZE,
    Hit,
    RecordKind,
    Results,
    SearchRecord,
)
from bot.domain.practices.content import LABELS
from templates.common import buttons, pagination
from templates.common.button_values import read_number, read_text
from templates.common.messages import Post, button, fallback_text, read_value, section
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, long_date
from templates.practices import buttons as practice_buttons
from templates.surveys import messages as survey_messages

FIELD = "search_field"
BEFORE, AFTER = pagination.paging_action_ids("search")
EVERYTHING = "search_everything"
AGAIN = "search_again"
_PARTIAL = "Search by meaning isn't ready yet, so I've only compared words."
_WEAK = "*Weak matches*, which may be unrelated"
_FIELD_BLOCK = "search"
_EXCERPT_LENGTH = 700
_MARKUP = set("*_~`")
_LABELS = {
    "title_original": "Original title",
    **dict.fromkeys(("stakeholders", "organisation", "cluster", "funding"), ""),
}
_COMMANDS = {
    RecordKind.MINUTES: "/meeting minutes",
    RecordKind.DECISION: "/decision show",
    RecordKind.ACTION: "/action show",
    RecordKind.RECOMMENDATION: "/whitepaper recommend",
    RecordKind.SECTION: "/whitepaper section",
}


def field(sig_id: int) -> InputBlock:
    """Return a text field that searches when the user presses Enter."""
    element = PlainTextInputElement(
        action_id=FIELD,
        placeholder="Practices, minutes, decisions, actions and more",
        max_length=MAX_QUERY,
        dispatch_action_config={"trigger_actions_on": ["on_enter_pressed"]},
    )
    return InputBlock(
        block_id=f"{_FIELD_BLOCK}:{sig_id}",
        label="Search",
        element=element,
        dispatch_action=True,
    )


def group_of_field(block_id: str) -> int:
    """Return the id of the group that a search field belongs to."""
    return read_number(block_id.removeprefix(f"{_FIELD_BLOCK}:"))


def results(page: Results) -> Post:
    """List the exact matches and, under their own headings, the near and weak ones."""
    exact = [hit for hit in page.hits if hit.is_exact]
    nearest = [hit for hit in page.hits if not (hit.is_exact or hit.is_weak)]
    weak = [hit for hit in page.hits if hit.is_weak]
    head = _heading(page, len(exact))
    show = partial(_hit, zone=page.zone)
    value = partial(_value, page.sig_id, page.text)
    buttons = pagination.paging_buttons((BEFORE, AFTER), page.offset, page.total, value)
    if page.kinds:
        everything = _value(page.sig_id, page.words, 0)
        buttons.append(button("Search everything", EVERYTHING, everything))
    if page.is_partial:
        buttons.append(button("Search again", AGAIN, value(page.offset)))
    titles = (f"*{h.record.ref}* {_highlight(h.title)}" for h in page.hits)
    return Post.of(
        head,
        map(show, exact),
        "*Nearest matches*" if exact and nearest else None,
        map(show, nearest),
        _WEAK if weak and (exact or nearest) else None,
        map(show, weak),
        _PARTIAL if page.is_partial else None,
        buttons,
        text=fallback_text(head, *titles),
    )


def read_button(value: str) -> tuple[int | None, str, int]:
    """Return the group, search text and offset; older buttons name no group."""
    fields = read_value(value)
    sig_id = read_number(fields["g"]) if "g" in fields else None
    return sig_id, read_text(fields.get("q", "")), read_number(fields.get("o", 0))


def _value(sig_id: int, text: str, offset: int) -> str:
    fields = {"g": sig_id, "q": truncate(text, MAX_QUERY + 100), "o": offset}
    # Escaped so that nothing in it looks like a mention.
    return json.dumps(fields, ensure_ascii=False).replace("<", "\\u003c")


def _heading(page: Results, exact_count: int) -> str:
    names = ("the white paper" if k is RecordKind.SECTION else k for k in page.kinds)
    where = f" in {' and '.join(sorted(names))}" if page.kinds else ""
    subject = f"for “{mrkdwn(page.words)}”{where}"
    if not page.hits:
        return f"No results {subject}. Try other words, or just the start of a word."
    if page.hits[0].is_weak:
        return f"No good matches {subject}. {_WEAK}:"
    if not exact_count:
        return f"*Nearest matches* {subject}:"
    total = count(page.total, "result")
    if page.total > MAX_COUNT:
        total = f"More than {MAX_COUNT} results"
    span = (
        f", {page.offset + 1} to {page.offset + exact_count}"
        if page.total > PAGE_SIZE
        else ""
    )
    return f"*{total}* {subject}{span}."


def _hit(hit: Hit, zone: str) -> SectionBlock:
    record = hit.record
    when = hit.record.when
    day = when.astimezone(ZoneInfo(zone)).date() if isinstance(when, datetime) else when
    facts = " · ".join(filter(None, (long_date(day), record.status)))
    lines = [f"*{record.ref}* {_highlight(hit.title) or '(untitled)'}", facts]
    if hit.passage:
        is_form_field = record.practice and hit.field not in _LABELS
        label = LABELS.get(hit.field) if is_form_field else _LABELS.get(hit.field)
        lines.append(f"_{label or hit.field.capitalize()}:_ {_highlight(hit.passage)}")
    return section("\n".join(lines), _open_button(record))


def _open_button(record: SearchRecord) -> ButtonElement:
    if record.practice:
        return practice_buttons.open_button(record.practice)
    if record.kind is RecordKind.SURVEY:
        value = survey_messages.SurveyButton(survey_id=record.id, sig_id=record.sig_id)
        return button("Open", survey_messages.SHOW, value)
    is_blank = record.kind is RecordKind.MINUTES and record.status
    command = "/meeting show" if is_blank else _COMMANDS[record.kind]
    line = f"{command} {record.key or record.ref}"
    return buttons.open_button("Open", line, record.sig_id)


def _highlight(spans: Iterable[Span]) -> str:
    words = (_bold(text) if is_match else mrkdwn(text) for text, is_match in spans)
    return truncate(" ".join(words), _EXCERPT_LENGTH)


def _bold(word: str) -> str:
    """Return the word in bold, with its punctuation outside, if Slack can show that."""
    letters = [at for at, character in enumerate(word) if character.isalnum()]
    if not letters or _MARKUP & set(word):
        return mrkdwn(word)
    start = letters[0]
    end = letters[-1] + 1
    return f"{mrkdwn(word[:start])}*{mrkdwn(word[start:end])}*{mrkdwn(word[end:])}"
