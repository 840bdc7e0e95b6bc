"""Themes in Slack: list, card, form, and the merging of two."""

from collections.abc import Sequence

from slack_sdk.models.blocks import ButtonElement
from slack_sdk.models.views import View

from bot.domain.clusters import Theme
from bot.domain.registers import Edited, Shelf
from bot.domain.registers.themes import FIRST, ThemeCard, ThemeUse, current_place
from templates import forms, pages, registers
from templates.documents.words import count
from templates.forms import About
from templates.messages import SECTION_LIMIT, Content, Post, button, paragraph, spoken
from templates.text import cut, mrkdwn

WORDS = "theme_words"
MERGE = "theme_merge"
ASK_MERGE = "themes_ask_merge"
UNDO = "themes_undo_merge"
REMOVE = "themes_remove"
ALONE = "There is no other theme to merge this one into."
_MEANWHILE = (
    ":warning: Somebody else saved this theme while you were typing. Yours is below, "
    "not saved yet; press *Save* again to keep it. It now says: *{label}*\n{text}"
)


def listing(found: Shelf[ThemeCard], offset: int = 0) -> Post:
    """List the themes in their order, a page at a time."""
    total, gone = len(found.cards), sum(bool(each.successor) for each in found.cards)
    head = f"*{count(total - gone, 'theme')}*{pages.Page(found.cards, offset).shown}"
    if gone:
        head += f", and {gone} merged at the end"
    rows = [(each.record.id, _line(each)) for each in found.cards]
    return registers.listing(
        "theme", head, rows, offset=offset, may_add=found.may_manage
    )


def card(shown: ThemeCard, said: str = "") -> Post:
    """Show one theme with what can be done about it; ``said`` comes first."""
    theme = shown.record
    lines = [f"{said}*{mrkdwn(theme.label)}*", mrkdwn(theme.description)]
    lines += [_used(shown.use)]
    if shown.successor:
        lines.append(f"Merged into *{mrkdwn(shown.successor.label)}*.")
    text = "\n".join(line for line in lines if line)
    slug = f"short name {mrkdwn(theme.slug)}; it stays when the name changes"
    buttons = _buttons(shown) if shown.may_manage else []
    return Post.of(text, forms.note(slug), buttons, text=spoken(text))


def merged(shown: ThemeCard) -> Post:
    """Confirm a merge, with the way back."""
    into = mrkdwn(shown.successor.label) if shown.successor else ""
    said = (
        f"*{mrkdwn(shown.record.label)}* is now part of *{into}*. Its practices, "
        "recommendations and offers are there; its old name still works in links and "
        "files. You can undo this until one of the practices gets a new text."
    )
    return paragraph(said, _undo(shown.record))


def removed(theme: Theme) -> Post:
    """Confirm that a theme is gone."""
    return paragraph(f"*{mrkdwn(theme.label)}* is removed. Nothing hung on it.")


def form(about: About, edited: Edited[Theme], themes: Sequence[Theme]) -> View:
    """Return the form, with what somebody else saved meanwhile."""
    theme, stored = edited.shown, edited.stored
    blocks: list[Content] = [*registers.inputs(theme)]
    if edited.typed:
        text = mrkdwn(stored.description) or "_without a description_"
        said = _MEANWHILE.format(label=mrkdwn(stored.label), text=text)
        blocks.insert(0, forms.note(cut(said, SECTION_LIMIT)))
    if theme.merged_into is None:
        others = {e.slug: f"After: {e.label}" for e in themes if e.slug != theme.slug}
        places, after = {FIRST: "First"} | others, current_place(themes, theme.slug)
        hint = "Lists and the chapters of the paper follow this order."
        blocks.append(forms.menu("after", "Its place", places, after, hint=hint))
    title = "Theme" if about.record_id else "Add a theme"
    return forms.modal(WORDS, about, blocks, title=title)


def merge_form(about: About, shown: ThemeCard, themes: Sequence[Theme]) -> View:
    """Ask which theme should take this one's place."""
    theme = shown.record
    others = {each.slug: each.label for each in themes if each.id != theme.id}
    said = (
        f"*{mrkdwn(theme.label)}* goes up in another theme. {_used(shown.use)} "
        "All of that moves; its old name keeps working in links and files."
    )
    into = forms.menu("into", "Into which theme?", others, None, required=True)
    return forms.modal(MERGE, about, said, into, title="Merge a theme", submit="Merge")


def _line(shown: ThemeCard) -> str:
    theme = shown.record
    if shown.successor:
        return f"*{mrkdwn(theme.label)}* — merged into {mrkdwn(shown.successor.label)}"
    return f"*{mrkdwn(theme.label)}* — {count(shown.use.practices, 'practice')}"


def _used(use: ThemeUse) -> str:
    parts = (
        count(use.practices, "practice"),
        count(use.recommendations, "recommendation"),
        count(use.offers, "need or offer", "needs or offers"),
    )
    return f"{', '.join(parts)}."


def _buttons(shown: ThemeCard) -> list[ButtonElement]:
    theme = shown.record
    edit = button("Edit", "themes_edit", theme.id)
    if shown.successor:
        return [edit, _undo(theme)]
    merge = button("Merge", ASK_MERGE, theme.id)
    remove = registers.remove("theme", theme.id, f"Nothing hangs on {theme.label}.")
    return [edit, merge] if shown.use.is_used else [edit, merge, remove]


def _undo(theme: Theme) -> ButtonElement:
    return button("Undo the merge", UNDO, theme.id)
