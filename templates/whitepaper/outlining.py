"""The outline of the paper: its list, the card of a section, the forms of chairs."""

from collections.abc import Iterator, Mapping, Sequence

from slack_sdk.models.blocks import Block, ButtonElement
from slack_sdk.models.views import View

from bot.domain.whitepaper import Section, SectionMode, SectionState
from bot.domain.whitepaper.outline import Additions, Card, Outline, Settings, Template
from bot.domain.whitepaper.sections import TITLE_LIMIT, Kept, next_states
from templates import forms, pages
from templates.documents.words import count, long_date
from templates.forms import About
from templates.messages import Content, Post, Sure, button, paragraph, row, spoken
from templates.text import mrkdwn

FEATURE = "outline"
SHOW = "outline_show"
LIST = "outline_list"
WRITE = "outline_write"
HISTORY = "outline_history"
COMMENTS = "outline_comments"
SETTINGS = "outline_settings"
UP = "outline_up"
DOWN = "outline_down"
LOCK = "outline_lock"
UNLOCK = "outline_unlock"
REMOVE = "outline_remove"
PUT_BACK = "outline_put_back"
REMOVED = "outline_removed"
ADD = "outline_add"
START = {template: f"outline_start_{template}" for template in Template}
STEP = {
    SectionState.DRAFT: "outline_to_draft",
    SectionState.IN_REVIEW: "outline_to_review",
    SectionState.AGREED: "outline_to_agreed",
}
NEW = "outline_new"
CHANGE = "outline_change"
MODES: Mapping[str, str] = {
    SectionMode.GENERATED: "Generated from the group's records",
    SectionMode.HANDWRITTEN: "Written by hand",
    SectionMode.MIXED: "Mixed: generated, with words of your own",
}
_MODE = {
    SectionMode.GENERATED: "generated",
    SectionMode.HANDWRITTEN: "written by hand",
    SectionMode.MIXED: "mixed",
}
STATES = {
    SectionState.EMPTY: ":white_circle: empty",
    SectionState.DRAFT: ":pencil2: draft",
    SectionState.IN_REVIEW: ":eyes: in review",
    SectionState.AGREED: ":white_check_mark: agreed",
}
_STEP = {
    SectionState.DRAFT: "Back to draft",
    SectionState.IN_REVIEW: "Ready for review",
    SectionState.AGREED: "Agreed",
}
_STARTS = (
    "All your text is kept. Other sections that nobody has written in are removed; "
    "you can put them back."
)
_TEMPLATES = (
    "*Standard*: summary, recommendations, practices, about the group. *Long*: adds "
    "the method, charts, the meeting log and other annexes. *Short*: key issues, "
    "practices, propositions. Readers never see a section that is empty."
)
_LOST = (
    ":warning: Whoever had this section is not in the group any more. Please choose "
    "who writes it now."
)
_ROWS = 40


def listing(found: Outline, *, offset: int = 0) -> Post:
    """List the sections, a page at a time, and what chairs can do with the whole."""
    page = pages.Page(found.cards, offset)
    head = f"*Outline of the white paper*: {count(page.total, 'section')}{page.shown}"
    if waiting := sum(each.kept.needs_owner for each in found.cards):
        head += f"\n:bust_in_silhouette: Without an owner: {waiting}."
    lines = [_line(each, at) for at, each in enumerate(page.entries, page.first + 1)]
    both = zip(lines, page.entries, strict=True)
    return Post.of(
        head,
        [pages.row(line, SHOW, each.kept.id) for line, each in both],
        row(*page.buttons(FEATURE)),
        [_for_chairs(found), forms.note(_TEMPLATES)] if found.may_change else None,
        text=spoken(head, *lines),
    )


def _line(card: Card, place: int | None = None) -> str:
    part = card.kept.section
    number, sign = f"{place}. " if place else "", " :lock:" if part.locked else ""
    due = f"due {long_date(part.due_on)}" if part.due_on else ""
    if due and card.is_overdue:
        due = f":hourglass: {due}, overdue"
    mode = "opening text of a theme" if part.is_opening else _MODE[part.mode]
    facts = filter(None, [state_of(part), mode, _owner(card), due])
    return f"*{number}{mrkdwn(part.title)}*{sign} `{part.key}`\n{' · '.join(facts)}"


def _for_chairs(found: Outline) -> Iterator[ButtonElement]:
    yield button("Add a section", ADD)
    for template, action_id in START.items():
        text = f"Start from the {template} outline"
        yield button(
            text, action_id, sure=Sure(f"{text}?", _STARTS, "Start", "Leave it")
        )
    if found.removed:
        yield button(f"Taken out ({len(found.removed)})", REMOVED)


def title_of(kept: Kept) -> str:
    """Return the title of a section in bold."""
    return f"*{mrkdwn(kept.section.title)}*"


def state_of(part: Section) -> str:
    """Say how far a section is; what is only generated is never empty."""
    if not part.is_protected and part.state is SectionState.EMPTY:
        return ""
    return STATES[part.state]


def _owner(card: Card) -> str:
    if card.kept.has_lost_owner:
        return ":warning: needs an owner: who had it has left"
    if card.owner:
        return mrkdwn(card.owner)
    return "needs an owner" if card.kept.needs_owner else ""


def card(found: Card, outline: Outline, *, said: str = "", waiting: int = 0) -> Post:
    """Show one section with what the reader can do about it; ``said`` is news."""
    places = {each.kept.id: at for at, each in enumerate(outline.cards, start=1)}
    place = places.get(found.kept.id)
    head = _line(found, place)
    if said:
        head = f"{mrkdwn(said)}\n{head}"
    if found.kept.section.is_removed:
        head += "\nTaken out of the paper; its texts are kept."
    if waiting:
        head += f"\n:speech_balloon: Comments without an answer: {waiting}"
    leading = _leading(found, place, leads=outline.may_change)
    return Post.of(head, row(*_writing(found)), leading, text=spoken(head))


def _writing(found: Card) -> Iterator[ButtonElement]:
    part, value = found.kept.section, found.kept.id
    if found.may_write and part.is_protected and not (part.is_removed or part.locked):
        yield button("Write", WRITE, value, style="primary")
    yield button("Text and history", HISTORY, value)
    yield button("Comments", COMMENTS, value)


def _leading(found: Card, place: int | None, *, leads: bool) -> Iterator[ButtonElement]:
    part, value = found.kept.section, found.kept.id
    if part.is_removed:
        yield from [button("Put it back", PUT_BACK, value)] if leads else ()
        return
    for state in next_states(found.kept) if found.may_write else ():
        word = "Open it again" if part.state is SectionState.AGREED else _STEP[state]
        if leads or state is not SectionState.AGREED:
            yield button(word, STEP[state], value, part.revision)
    if leads:
        yield button("Change", SETTINGS, value)
        yield button("Up", UP, value, place)
        yield button("Down", DOWN, value, place)
        yield button(*(("Unlock", UNLOCK) if part.locked else ("Lock", LOCK)), value)
        yield button("Take out", REMOVE, value)


def removed(found: Outline) -> Post:
    """List what was taken out of the paper."""
    if not found.removed:
        return paragraph("Nothing is taken out of the paper.")
    rows = [pages.row(title_of(each), SHOW, each.id) for each in found.removed[:_ROWS]]
    more = len(found.removed) - _ROWS
    rest = forms.note(f"And {more} more, once some of these are back.")
    head = "*Taken out of the paper*. Every text is kept."
    return Post.of(head, rows, rest if more > 0 else None)


def new(about: About, found: Additions, templates: Sequence[str]) -> View:
    """Return the form of a new section."""
    blocks, by_hand = list[Block](), SectionMode.HANDWRITTEN
    if known := {e.key: f"{e.title} ({_MODE[e.mode]})" for e in found.known}:
        label = "A section that papers often have"
        blocks.append(forms.menu("known", label, known, None))
    # Without a template of the group's own there is nothing to generate.
    modes = MODES if templates else {str(by_hand): MODES[by_hand]}
    hint = "With a section chosen above, this becomes its title."
    blocks += [
        forms.text(
            "title", "Or a title of your own", None, limit=TITLE_LIMIT, hint=hint
        ),
        forms.menu(
            "mode", "Who writes it?", modes, by_hand, hint="For a title of your own."
        ),
    ]
    if names := {name: name for name in templates}:
        label = "Template of its generated part"
        blocks.append(forms.menu("template", label, names, None))
    if places := {str(each.id): each.section.title for each in found.sections}:
        last = str(found.sections[-1].id)
        blocks.append(forms.menu("after", "After which section?", places, last))
    return forms.modal(NEW, about, blocks, title="Add a section", submit="Add")


def settings(about: About, found: Settings) -> View:
    """Return the form about one section."""
    part, kept = found.kept.section, found.kept
    blocks: list[Content] = [
        forms.text("title", "Title", part.title, limit=TITLE_LIMIT, required=True),
        forms.menu("mode", "Who writes it?", MODES, part.mode, required=True),
    ]
    if part.is_protected and part.has_words:
        words = {"yes": "Keep its text aside: it is not printed, and can come back"}
        blocks.append(forms.menu("aside", "If it becomes generated", words, None))
    if kept.has_lost_owner:
        blocks.append(forms.note(_LOST))
    blocks.append(forms.person("person", "Owner: a person", found.user_id))
    if clusters := {str(each.id): each.name for each in found.clusters}:
        theirs, hint = str(kept.owner_cluster_id), "Leave the person empty then."
        chosen = theirs if theirs in clusters else None
        label = "Or a cluster"
        blocks.append(forms.menu("cluster", label, clusters, chosen, hint=hint))
    blocks.append(forms.day("due", "Due", part.due_on))
    blocks.append(forms.note(f"Its key `{part.key}` stays the same for ever."))
    return forms.modal(CHANGE, about, blocks, title="Change a section")


def out(kept: Kept) -> Post:
    """Say that a section is out of the paper, with the way back."""
    text = f"{title_of(kept)} is out of the paper. Its texts and comments are kept."
    return paragraph(text, button("Put it back", PUT_BACK, kept.id))
