"""Themes in Slack: list, card, form, and the merging of two."""

from collections.abc import Sequence

from slack_sdk.models.blocks import (
    Block,
    ButtonElement,
    PlainTextObject,
)
from slack_sdk.models.views import View

from bot.domain.clusters import Theme
from bot.domain.registers.themes import (
    FIRST,
    ThemeCard,
    ThemeList,
    ThemeUse,
    current_place,
)
from templates import forms, pages, registers
from templates.forms import About
from templates.messages import SECTION_LIMIT, Post, Sure, button, paragraph, section
from templates.text import cut, mrkdwn

WORDS = "theme_words"
MERGE = "theme_merge"
EDIT = "themes_edit"
ASK_MERGE = "themes_ask_merge"
UNDO = "themes_undo_merge"
REMOVE = "themes_remove"
_MEANWHILE = (
    ":warning: Somebody else saved this theme while you were typing. Yours is below, "
    "not saved yet; press *Save* again to keep it. It now says: *{label}*\n{text}"
)


def listing(found: ThemeList, *, offset: int = 0) -> Post:
    """List the themes in their order, a page at a time."""
    cards = (*found.cards, *found.merged)
    many = "1 theme" if len(found.cards) == 1 else f"{len(found.cards)} themes"
    head = f"*{many}*{pages.shown(len(cards), offset)}"
    if found.merged:
        head += f", and {len(found.merged)} merged at the end"
    rows = [(card.theme.id, _line(card)) for card in cards]
    return registers.listing(
        "theme", head, rows, offset=offset, may_add=found.may_manage
    )


def card(shown: ThemeCard, *, said: str = "") -> Post:
    """Show one theme with what can be done about it; ``said`` comes first."""
    theme = shown.theme
    lines = [f"{said}*{mrkdwn(theme.label)}*", mrkdwn(theme.description)]
    lines += [_used(shown.use)]
    if shown.successor:
        lines.append(f"Merged into *{mrkdwn(shown.successor.label)}*.")
    text = "\n".join(line for line in lines if line)
    slug = f"short name {mrkdwn(theme.slug)}; it stays when the name changes"
    buttons = _buttons(shown) if shown.may_manage else []
    return registers.post([text], [section(text), forms.note(slug)], buttons)


def merged(shown: ThemeCard) -> Post:
    """Confirm a merge, with the way back."""
    into = mrkdwn(shown.successor.label) if shown.successor else ""
    said = (
        f"*{mrkdwn(shown.theme.label)}* is now part of *{into}*. Its practices, "
        "recommendations and offers are there; its old name still works in links and "
        "files. You can undo this until one of the practices gets a new text."
    )
    return paragraph(said, _undo(shown.theme))


def removed(theme: Theme) -> Post:
    """Confirm that a theme is gone."""
    return paragraph(f"*{mrkdwn(theme.label)}* is removed. Nothing hung on it.")


def form(
    about: About, theme: Theme, themes: Sequence[Theme], *, stored: Theme | None = None
) -> View:
    """Return the form; ``stored`` is what somebody else saved meanwhile."""
    places = {FIRST: "First"} | {
        each.slug: f"After: {each.label}" for each in themes if each.slug != theme.slug
    }
    blocks: list[Block] = [
        *_meanwhile(stored),
        *registers.inputs(theme),
    ]
    if theme.merged_into is None:
        after = current_place(themes, theme.slug)
        hint = "Lists and the chapters of the paper follow this order."
        blocks.append(forms.menu("after", "Its place", places, after, hint=hint))
    title = "Theme" if about.record_id else "Add a theme"
    return forms.modal(WORDS, about, blocks, title=title, submit="Save")


def merge_form(about: About, shown: ThemeCard, themes: Sequence[Theme]) -> View:
    """Ask which theme should take this one's place."""
    theme = shown.theme
    others = {each.slug: each.label for each in themes if each.id != theme.id}
    said = (
        f"*{mrkdwn(theme.label)}* goes up in another theme. {_used(shown.use)} "
        "All of that moves; its old name keeps working in links and files."
    )
    blocks: list[Block] = [
        section(said),
        forms.menu("into", "Into which theme?", others, None, required=True),
    ]
    return forms.modal(MERGE, about, blocks, title="Merge a theme", submit="Merge")


def alone() -> Post:
    """Say that there is no second theme."""
    return paragraph("There is no other theme to merge this one into.")


def _line(shown: ThemeCard) -> str:
    theme = shown.theme
    if shown.successor:
        return f"*{mrkdwn(theme.label)}* — merged into {mrkdwn(shown.successor.label)}"
    return f"*{mrkdwn(theme.label)}* — {_many(shown.use.practices, 'practice')}"


def _used(use: ThemeUse) -> str:
    parts = (
        _many(use.practices, "practice"),
        _many(use.recommendations, "recommendation"),
        _many(use.offers, "need or offer", "needs or offers"),
    )
    return f"{', '.join(parts)}."


def _many(count: int, one: str, several: str = "") -> str:
    return f"1 {one}" if count == 1 else f"{count} {several or one + 's'}"


def _buttons(shown: ThemeCard) -> list[ButtonElement]:
    value = str(shown.theme.id)
    edit = button("Edit", EDIT, value)
    if shown.successor:
        return [edit, _undo(shown.theme)]
    merge = button("Merge", ASK_MERGE, value)
    if shown.use.is_used:
        return [edit, merge]
    question = Sure(
        title="Remove this theme?",
        text=PlainTextObject(text=f"Nothing hangs on {shown.theme.label}."),
        yes="Remove",
        no="Keep",
    )
    remove = button("Remove", REMOVE, value, sure=question, style="danger")
    return [edit, merge, remove]


def _undo(theme: Theme) -> ButtonElement:
    return button("Undo the merge", UNDO, str(theme.id))


def _meanwhile(stored: Theme | None) -> list[Block]:
    if stored is None:
        return []
    text = mrkdwn(stored.description) or "_without a description_"
    said = _MEANWHILE.format(label=mrkdwn(stored.label), text=text)
    return [forms.note(cut(said, SECTION_LIMIT))]
