"""The form that sets the kinds of difficulty of several practices at once."""

from collections.abc import Sequence

from slack_sdk.models.views import View

from bot.domain.practices import Practice
from bot.domain.practices.difficulties import DIFFICULTY_KINDS
from templates.common import buttons, forms
from templates.common.forms import RecordModalState
from templates.common.messages import Post, paragraph
from templates.common.words import count
from templates.practices.fields import kinds_hint
from templates.practices.themes import MAX_PRACTICES

FORM = "practice_difficulties"
_EXPLANATION = (
    "Once two practices share a kind of difficulty, the white paper's automatic "
    "analysis counts and quotes them."
)


def form(state: RecordModalState, practices: Sequence[Practice]) -> View:
    """Return a menu of kinds for each practice that fits, with its difficulty."""
    menus = [
        forms.multi_select(
            str(practice.id),
            f"{practice.ref} {practice.content.title}",
            DIFFICULTY_KINDS,
            practice.content.difficulty_kinds,
            hint=_hint(practice.content.difficulties),
        )
        for practice in sorted(practices, key=_position)[:MAX_PRACTICES]
    ]
    more = None
    if len(practices) > MAX_PRACTICES:
        more = forms.note(
            f"Showing {MAX_PRACTICES} of {len(practices)} practices, those that need a "
            "kind first. For any other, use `/practice difficulties` with its number."
        )
    title = "Kinds of difficulty"
    return forms.modal(FORM, state, _EXPLANATION, menus, more, title=title)


def _position(practice: Practice) -> tuple[bool, int]:
    content = practice.content
    needs_kind = content.difficulties and not content.difficulty_kinds
    return not needs_kind, practice.number or 0


def _hint(difficulty: str) -> str:
    if not difficulty:
        return "The author hasn't named a difficulty, so there is nothing to quote."
    return f"“{' '.join(difficulty.split())}” {kinds_hint(difficulty)}".strip()


def saved(changed: int, *, sig_id: int) -> Post:
    """Confirm the changes, and offer a new draft."""
    if not changed:
        return paragraph("Nothing has changed.")
    text = f"I've saved the kinds of difficulty for {count(changed, 'practice')}."
    command = "/whitepaper draft"
    draft = buttons.open_button("Create draft", command, sig_id)
    return paragraph(text, draft)
