"""Menus of a description's own sentences, so that nobody has to retype one."""

import json
from collections.abc import Collection, Iterator, Mapping, Sequence
from textwrap import wrap
from typing import Any

from slack_sdk.models.blocks import (
    Block,
    InputBlock,
    Option,
    OptionGroup,
    StaticMultiSelectElement,
)

from bot.domain.practices.content import PracticeContent
from bot.domain.practices.excerpts import (
    EXCERPT_FIELDS,
    REMOVED,
    RemovedText,
    sentence_choices,
)
from templates.common import forms, requirements
from templates.common.options import group_options, option

LABEL = "Or move a sentence here from your text"
REMOVED_LABEL = "If you remove or reword a sentence above"
REMOVED_OPTIONS = {
    RemovedText.KEEP.value: "Move the old sentence to the end of The approach",
    RemovedText.DELETE.value: "Delete the old sentence, as in normal editing",
}
_HINT = "It's moved, not copied. To reword it, save first and then edit your practice."
_LINE_LENGTH = 70
# Three menus must fit in a modal's 250 kB, where a Greek letter takes six bytes.
_MAX_MENU_BYTES = 64_000


def menu_name(field: str) -> str:
    """Return the name of the input that offers sentences for a field."""
    return f"{field}_sentences"


def nothing_chosen(field: str) -> dict[str, str]:
    """Return the condition under which a required field has to be typed."""
    return {menu_name(field): requirements.NO_VALUE}


def menu(
    field: str, content: PracticeContent, chosen: Collection[str] = ()
) -> list[InputBlock]:
    """Return the menu for a field, or nothing if there is no sentence to offer."""
    choices = dict(_fitting(sentence_choices(content, field), chosen))
    if not choices:
        return []
    options = {key: sentence_option(key, text) for key, text in choices.items()}
    groups = [
        OptionGroup(label=name, options=[options[key] for key in keys])
        for name, keys in group_options(choices).items()
        if name
    ]
    element = StaticMultiSelectElement(
        action_id=forms.VALUE,
        placeholder="Select one or more sentences",
        options=None if groups else [*options.values()],
        option_groups=groups or None,
        initial_options=[options[key] for key in options if key in chosen] or None,
    )
    return [forms.field(menu_name(field), LABEL, element, hint=_HINT)]


def _fitting(
    choices: Mapping[str, str], chosen: Collection[str]
) -> Iterator[tuple[str, str]]:
    size = 0
    for key, sentence in choices.items():
        size += len(json.dumps(sentence_option(key, sentence).to_dict()))
        if size <= _MAX_MENU_BYTES or key in chosen:
            yield key, sentence


def with_menus(
    blocks: Sequence[Block], content: PracticeContent, difficulty: str = ""
) -> Iterator[Block]:
    """Follow each input that can take a sentence with its menu; either will do."""
    names = [str(each.block_id) for each in blocks if each.block_id in EXCERPT_FIELDS]
    has_text = any(getattr(content, name) for name in names)
    for block in blocks:
        yield block
        name = block.block_id or ""
        if name in EXCERPT_FIELDS and isinstance(block, InputBlock):
            menus = menu(name, content, [difficulty] if name == "difficulties" else [])
            block.optional = block.optional or bool(menus)
            yield from menus
        if has_text and name == names[-1]:
            yield forms.radios(REMOVED, REMOVED_LABEL, REMOVED_OPTIONS, None)


def sentence_option(value: str, sentence: str) -> Option:
    """Return an option whose description continues a sentence that is too long."""
    first, *rest = wrap(sentence, _LINE_LENGTH, break_on_hyphens=False)
    return option(value, first, {value: " ".join(rest)})


def read(values: Mapping[str, Any]) -> dict[str, tuple[str, ...]]:
    """Return the ids of the chosen sentences by field."""
    return {name: tuple(values.get(menu_name(name)) or ()) for name in EXCERPT_FIELDS}


def read_removed(values: Mapping[str, Any], *, is_question: bool) -> RemovedText:
    """Return what to do with removed sentences; plain editing simply deletes them."""
    if values.get(REMOVED) in REMOVED_OPTIONS:
        return RemovedText(values[REMOVED])
    if REMOVED not in values:  # a question's boxes were empty when it was opened
        return RemovedText.KEEP if is_question else RemovedText.DELETE
    is_choosing = is_question or any(read(values).values())
    return RemovedText.ASK if is_choosing else RemovedText.DELETE
