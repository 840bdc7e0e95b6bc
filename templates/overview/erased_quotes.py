"""Takes an erased person's private texts out of messages that quote them.

A message is recognised by its buttons, whose ids stay the same in every release.
"""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import groupby
from typing import Any

from bot.domain.common.personal_data.privacy import PersonIdentifiers
from bot.domain.whitepaper.paper_import.word_authors import without_author
from templates.common import combined
from templates.common.messages import section
from templates.practices import buttons as practice_buttons
from templates.practices import corrections as correction_views
from templates.practices.comparison import DIFF_LEGEND
from templates.whitepaper.paper_import import messages as paper_import_views

_REMOVED = "I've removed some text here because its author's data has been deleted."
_OBJECTION = (
    "An author objected to the editors' changes in their practice. Their data, "
    "including their reason, has since been deleted."
)
_PREVIEW_ACTIONS = (paper_import_views.APPLY, paper_import_views.SAVE_AS_COMMENTS)
_COMMENT_HEADING = re.compile(r"\*(?:Comment|Suggestion) by (?P<author>.+?) on ")
_Blocks = Sequence[Mapping[str, Any]]
_IsErased = Callable[[correction_views.CorrectionTarget], bool]


def remove(
    text: str, blocks: _Blocks | None, person: PersonIdentifiers, is_erased: _IsErased
) -> list[Any]:
    """Return a message's text and blocks; other notifications in it are kept."""
    kept = list[Mapping[str, Any]]()
    for _, group in groupby(blocks or (), key=combined.is_divider):
        part = [*group]
        if _is_suggested_by(person.account, part):
            kept.append(section(_REMOVED).to_dict())
        else:
            if any(_button_values(part, practice_buttons.EDIT)):
                part = [_without_comments(block, person) for block in part]
            part = [*_without_previewed_comments(part, person)]
            kept += _without_objections(part, is_erased)
    return [_REMOVED, kept] if blocks and kept != blocks else [text, blocks]


def _is_suggested_by(account: str, blocks: _Blocks) -> bool:
    has_buttons = any(_button_values(blocks, *_PREVIEW_ACTIONS))
    # A preview in which nothing can be imported has differences, but no buttons.
    is_preview = has_buttons or DIFF_LEGEND in str(blocks)
    return is_preview and f"<@{account}>" in str(blocks[0])


def _without_comments(
    block: Mapping[str, Any], person: PersonIdentifiers
) -> Mapping[str, Any]:
    """Remove a person's Word comments from a message to a practice's author."""
    if block["type"] != "section" or "text" not in block:
        return block
    rest = without_author(block["text"]["text"], "", person.is_named)
    return {**block, "text": {**block["text"], "text": rest or _REMOVED}}


def _without_previewed_comments(
    blocks: _Blocks, person: PersonIdentifiers
) -> Iterator[Mapping[str, Any]]:
    """Remove a person's Word comments from the preview of someone else's file."""
    is_theirs = False
    for block in blocks:
        if block["type"] != "rich_text":
            heading = _COMMENT_HEADING.match(block.get("text", {}).get("text", ""))
            is_theirs = bool(heading and person.is_named(heading["author"]))
            yield section(_REMOVED).to_dict() if is_theirs else block
        elif not is_theirs:
            yield block


def _without_objections(blocks: _Blocks, is_erased: _IsErased) -> _Blocks:
    kept = list[Mapping[str, Any]]()
    for block in blocks:
        values = _button_values([block], correction_views.RESTORE)
        if any(is_erased(correction_views.read_target(value)) for value in values):
            # The quote is above its buttons.
            kept[-1] = {**kept[-1], **section(_OBJECTION).to_dict()}
        kept.append(block)
    return kept


def _button_values(blocks: _Blocks, *action_ids: str) -> Iterator[str]:
    for block in blocks:
        for element in block.get("elements", ()):
            if element.get("action_id") in action_ids:
                yield element["value"]
