"""Importing into the paper in Slack: the form, the preview, which text to choose."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from slack_sdk.models.blocks import ButtonElement
from slack_sdk.models.views import View

from bot.domain.whitepaper.aligning import changed
from bot.domain.whitepaper.conflicts import Choice, Chosen, Conflict, Pick
from bot.domain.whitepaper.markers import MAX_BYTES
from bot.domain.whitepaper.roundtrip import Fate, Plan
from bot.domain.whitepaper.sections import FORM_LIMIT
from templates import forms, uploads
from templates.documents.words import count
from templates.forms import About
from templates.home import buttons
from templates.messages import Content, Post, button, packed, paragraph, read_value
from templates.text import cut, mrkdwn
from templates.whitepaper import import_previews as previews

IMPORT = "whitepaper_import"
TAKE = "whitepaper_import_take"
DISCARD = "whitepaper_import_discard"
REMARK = "whitepaper_import_remark"
SETTLE = "whitepaper_settle"
SETTLE_FORM = "whitepaper_settle_form"
FILE = "file"
CHOICE = "choice"
BODY = "body"
_CHANGED = (
    ":warning: Somebody changed this section just now. Below is how it differs today; "
    "what you typed is still there."
)
_SHOWN = 8
_EXCERPT = 120
_LONGEST = 2600
_HOW = (
    "Add a draft that you have edited, with comments and tracked changes if you like, "
    "or a paper that your group has already begun. You'll see a preview first."
)
_AS_COMMENTS = "Keep as comments"
_NOT_TAKEN = (
    "Suggestions and edits to generated text haven't been imported. You can keep them "
    "as comments on their sections."
)
_MOST_SECTIONS = 20  # of a message


class Asked(NamedTuple):
    """Which import or conflict of which group a button is about."""

    id: int
    sig_id: int


def view(*, channel: str | None, sig_id: int) -> View:
    """Explain how it goes and ask for the file."""
    hint = f"Word or Markdown, up to {MAX_BYTES // 1_000_000} MB."
    endings = ("docx", "md", "markdown", "txt")
    file = uploads.ask(FILE, "File", endings, hint=hint, required=True)
    meta = {"c": channel, "g": sig_id}
    return forms.modal(IMPORT, meta, _HOW, file, title="Import text", submit="Preview")


def preview(name: str, plan: Plan, asked: Asked, *, is_again: bool = False) -> Post:
    """Show what a file would change, with the buttons to import or discard it."""
    head = f"*{mrkdwn(cut(name, _EXCERPT))}*{previews.summary(plan)}."
    if is_again:
        head = f"The paper has changed in the meantime. Please check again.\n{head}"
    lines = [mrkdwn(each) for each in previews.lines(plan, most=_SHOWN)]
    if plan.changes_nothing:
        lines.append("There is nothing to import.")
    if plan.conflicts:
        lines.append("_Nothing is overwritten: you choose the text after the import._")
    text = cut("\n".join([head, *lines]), _LONGEST)
    content = packed(lines)[:_MOST_SECTIONS]
    return Post.of(head, content, _steps(plan, asked), text=text)


def _steps(plan: Plan, asked: Asked) -> Iterator[ButtonElement]:
    if not plan.changes_nothing:
        yield _button("Import", TAKE, asked, style="primary")
    if plan.generated:
        yield _button(_AS_COMMENTS, REMARK, asked)
    if not plan.changes_nothing:
        yield _button("Discard", DISCARD, asked)


def taken(plan: Plan, conflicts: Sequence[Conflict], asked: Asked) -> Post:
    """Say what was imported, and let texts be chosen."""
    text = f"*Imported:* {previews.counted(plan)}."
    steps = []
    if plan.unplaced:
        text += (
            " Text that belongs to no section is in *Unplaced text*. Move or delete it "
            "before you publish."
        )
        steps.append(_command("Edit unplaced text", "edit unplaced", 1, asked))
    if plan.taken or plan.unplaced or plan.title:
        text += " It will be in the next draft."
        steps.insert(0, _command("Make a draft", "draft", 0, asked))
    keep = (_NOT_TAKEN, _button(_AS_COMMENTS, REMARK, asked)) if plan.generated else ()
    return Post.of(text, steps, keep, _choices(conflicts, asked.sig_id))


def remarked(titles: Sequence[str], left: int) -> Post:
    """Say which sections have comments now."""
    if not titles:
        return paragraph("There are no suggestions left to keep.")
    shown = ", ".join(mrkdwn(cut(title, _EXCERPT)) for title in titles[:_SHOWN])
    if len(titles) > _SHOWN:
        shown += f" and {len(titles) - _SHOWN} more"
    text = f"Kept as comments on: {shown}. See them: `/whitepaper comments`."
    if left:
        text += f" {left} more are in the file only: make them in the group's records."
    return paragraph(text)


def discarded(name: str) -> Post:
    """Say that nothing was changed."""
    return paragraph(f"*{mrkdwn(name)}* was discarded. Nothing was changed.")


def waiting(conflicts: Sequence[Conflict], sig_id: int) -> Post:
    """List the sections for which somebody has to choose a text."""
    if not conflicts:
        return paragraph("No section waits for a choice between two texts.")
    text = f"*{count(len(conflicts), 'section waits', 'sections wait')} for a choice*"
    return Post.of(text, _choices(conflicts, sig_id))


def settle_form(
    choice: Choice, *, channel: str | None, sig_id: int, typed: str | None = None
) -> View:
    """Show both texts and ask which it shall be.

    ``typed`` is what the person wrote before, if the form comes back because the
    section was changed meanwhile.
    """
    conflict, current, is_there = choice.conflict, choice.current, bool(choice.kept)
    fits = max(len(current), len(conflict.edited)) <= FORM_LIMIT
    blocks: list[Content] = ["" if typed is None else _CHANGED]
    blocks.append(_why(conflict, is_there=is_there))
    blocks.append(f"```{_difference(current, conflict.edited)}```")
    words: dict[str, str] = {Pick.STORED: "What is in Slack (-)"}
    if is_there:
        words[Pick.FROM_FILE] = "What is in the file (+)"
    if is_there and fits:
        words[Pick.MINE] = "My own text, below"
    chosen = Pick.STORED if typed is None else [*words][-1]
    blocks.append(
        forms.radios(CHOICE, "The section shall say", words, chosen, required=True)
    )
    if Pick.MINE in words:
        text = conflict.edited if typed is None else typed
        hint = "Taken if you chose “My own text”. It begins with the file's."
        blocks.append(
            forms.text(
                BODY, "My own text", text, limit=FORM_LIMIT, hint=hint, lines=True
            )
        )
    about = About(channel=channel, record_id=conflict.id, version=choice.revision)
    meta = about.meta() | {"g": sig_id}
    return forms.modal(SETTLE_FORM, meta, blocks, title="Which text?")


def read_chosen(view: Mapping[str, Any]) -> Chosen:
    """Read which text somebody chose."""
    about, typed = About.read(view), forms.read_typed(view)
    return Chosen(
        conflict_id=about.record_id,
        pick=Pick(str(typed.get(CHOICE))),
        base_revision=about.version,
        body=str(typed.get(BODY) or ""),
    )


def settled(title: str) -> Post:
    """Say that the choice is made."""
    return paragraph(f"Saved: {mrkdwn(title)} has its text.")


def read_asked(value: str) -> Asked:
    """Read what a button is about."""
    said = read_value(value)
    return Asked(int(said.get("i", 0)), int(said.get("g", 0)))


def _why(conflict: Conflict, *, is_there: bool) -> str:
    title = f"*{mrkdwn(conflict.title)}*"
    if not is_there:
        return (
            f"{title} is out of the paper. Keep it so, or ask your chair to put the "
            "section back (`/whitepaper outline`) and choose then."
        )
    if conflict.fate is Fate.LOCKED:
        return (
            f"{title} was locked when the edited draft came. To take its text, ask "
            "your chair to unlock the section first."
        )
    if not conflict.base:
        return f"{title} already has a text, and the file has another. Which one stays?"
    return (
        f"{title} was changed in Slack and in the file, in the same lines. Nothing was "
        "overwritten: choose one of both, or put them together."
    )


def _difference(current: str, edited: str) -> str:
    """Return the lines that differ, of what is stored (-) and of the file (+)."""
    old, new = current.split("\n"), edited.split("\n")
    lines = list[str]()
    for start, end, new_start, new_end in changed(old, new):
        lines += [f"- {line}" for line in old[start:end] if line.strip()]
        lines += [f"+ {line}" for line in new[new_start:new_end] if line.strip()]
    shown = "\n".join(lines).replace("```", "'''")
    return cut(mrkdwn(shown), _LONGEST) or "(only empty lines differ)"


def _choices(conflicts: Sequence[Conflict], sig_id: int) -> Iterator[Content]:
    for conflict in conflicts[:_SHOWN]:
        yield f"*{mrkdwn(conflict.title)}* {previews.FATES[conflict.fate]}."
        yield _button("Choose a text", SETTLE, Asked(conflict.id, sig_id))
    if len(conflicts) > _SHOWN:
        yield f"and {len(conflicts) - _SHOWN} more: `/whitepaper conflicts`"


def _command(text: str, words: str, place: int, asked: Asked) -> ButtonElement:
    about = f"/whitepaper {words}"
    return buttons.button(text, buttons.WISHES[place], asked.sig_id, about=about)


def _button(
    text: str, action_id: str, asked: Asked, *, style: str | None = None
) -> ButtonElement:
    value = forms.packed({"i": asked.id, "g": asked.sig_id})
    return button(text, action_id, value, style=style)
