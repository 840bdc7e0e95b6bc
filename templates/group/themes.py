"""Slack views of themes: the list, the card, the form and merging."""

from collections.abc import Sequence

from slack_sdk.models.blocks import ButtonElement
from slack_sdk.models.views import View

from bot.domain.group.clusters import Theme
from bot.domain.group.registers import EditResult, RecordList
from bot.domain.group.themes import FIRST, ThemeCard, ThemeUsage, preceding_slug
from templates.common import forms, pagination
from templates.common.forms import RecordModalState
from templates.common.messages import (
    SECTION_LIMIT,
    Content,
    Post,
    button,
    fallback_text,
    paragraph,
)
from templates.common.text import mrkdwn, truncate
from templates.common.words import count
from templates.group import registers as register_views

EDIT_FORM = "theme_words"
MERGE = "theme_merge"
ASK_MERGE = "themes_ask_merge"
UNDO = "themes_undo_merge"
REMOVE = "themes_remove"
NO_OTHER_THEME = "There is no other theme to merge this one into."
_CONFLICT = (
    ":warning: Someone else saved this theme while you were editing. Your changes "
    "below haven't been saved yet; select *Save* again to keep them. Their version: "
    "*{label}*\n{text}"
)


def listing(records: RecordList[ThemeCard], offset: int = 0) -> Post:
    """List the themes in their order, a page at a time."""
    total = len(records.cards)
    retired = sum(bool(c.successor) for c in records.cards)
    page_range = pagination.ListPage(records.cards, offset).range_text
    head = f"*{count(total - retired, 'theme')}*{page_range}"
    if retired:
        head += f", plus {retired} merged (listed last)"
    rows = [(c.record.id, _line(c)) for c in records.cards]
    return register_views.listing(
        "theme", head, rows, offset=offset, may_add=records.may_manage
    )


def card(theme_card: ThemeCard, prefix: str = "") -> Post:
    """Show a theme with its actions; ``prefix`` is a confirmation shown first."""
    theme = theme_card.record
    lines = [f"{prefix}*{mrkdwn(theme.label)}*", mrkdwn(theme.description)]
    lines += [_usage(theme_card.use)]
    if theme_card.successor:
        lines.append(f"Merged into *{mrkdwn(theme_card.successor.label)}*.")
    text = "\n".join(line for line in lines if line)
    slug = f"Short name: {mrkdwn(theme.slug)} (stays the same if you rename the theme)"
    buttons = _buttons(theme_card) if theme_card.may_manage else []
    return Post.of(text, forms.note(slug), buttons, text=fallback_text(text))


def merged(theme_card: ThemeCard) -> Post:
    """Confirm a merge, with an undo button."""
    into = mrkdwn(theme_card.successor.label) if theme_card.successor else ""
    text = (
        f"*{mrkdwn(theme_card.record.label)}* has been merged into *{into}*, along "
        "with its practices, recommendations and offers. The old name still works in "
        "links and files. You can undo this until one of the practices is edited."
    )
    return paragraph(text, _undo_button(theme_card.record))


def removed(theme: Theme) -> Post:
    """Confirm that a theme has been removed."""
    return paragraph(f"*{mrkdwn(theme.label)}* has been removed.")


def form(
    state: RecordModalState, result: EditResult[Theme], themes: Sequence[Theme]
) -> View:
    """Return the form, with a warning if someone else has saved in the meantime."""
    theme = result.form_record
    stored = result.stored
    blocks: list[Content] = [*register_views.inputs(theme)]
    if result.unsaved:
        text = mrkdwn(stored.description) or "_No description_"
        warning = _CONFLICT.format(label=mrkdwn(stored.label), text=text)
        blocks.insert(0, forms.note(truncate(warning, SECTION_LIMIT)))
    if theme.merged_into is None:
        others = {t.slug: f"After: {t.label}" for t in themes if t.slug != theme.slug}
        positions = {FIRST: "First"} | others
        after = preceding_slug(themes, theme.slug)
        hint = "Lists and the white paper's chapters follow this order."
        blocks.append(forms.menu("after", "Position", positions, after, hint=hint))
    title = "Theme" if state.record_id else "Add a theme"
    return forms.modal(EDIT_FORM, state, blocks, title=title)


def merge_form(
    state: RecordModalState, theme_card: ThemeCard, themes: Sequence[Theme]
) -> View:
    """Ask which theme to merge this one into."""
    theme = theme_card.record
    others = {t.slug: t.label for t in themes if t.id != theme.id}
    text = (
        f"Merge *{mrkdwn(theme.label)}* into another theme. This will move: "
        f"{_usage(theme_card.use)} The old name will still work in links and files."
    )
    into = forms.menu("into", "Merge into", others, None, required=True)
    return forms.modal(MERGE, state, text, into, title="Merge a theme", submit="Merge")


def _line(theme_card: ThemeCard) -> str:
    theme = theme_card.record
    if theme_card.successor:
        return (
            f"*{mrkdwn(theme.label)}* — merged into "
            f"{mrkdwn(theme_card.successor.label)}"
        )
    return f"*{mrkdwn(theme.label)}* — {count(theme_card.use.practices, 'practice')}"


def _usage(use: ThemeUsage) -> str:
    parts = (
        count(use.practices, "practice"),
        count(use.recommendations, "recommendation"),
        count(use.offers, "offer or request", "offers or requests"),
    )
    return f"{', '.join(parts)}."


def _buttons(theme_card: ThemeCard) -> list[ButtonElement]:
    theme = theme_card.record
    edit = button("Edit", "themes_edit", theme.id)
    if theme_card.successor:
        return [edit, _undo_button(theme)]
    merge = button("Merge", ASK_MERGE, theme.id)
    remove = register_views.remove(
        "theme", theme.id, f"{theme.label} isn't used anywhere."
    )
    return [edit, merge] if theme_card.use.is_used else [edit, merge, remove]


def _undo_button(theme: Theme) -> ButtonElement:
    return button("Undo merge", UNDO, theme.id)
