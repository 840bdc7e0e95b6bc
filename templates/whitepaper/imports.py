"""Taking an edited draft back: the form, what would change, which text to choose."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from slack_sdk.models.blocks import ButtonElement
from slack_sdk.models.views import View

from bot.domain.whitepaper.aligning import changed
from bot.domain.whitepaper.conflicts import Choice, Chosen, Conflict, Pick
from bot.domain.whitepaper.markers import MAX_BYTES
from bot.domain.whitepaper.roundtrip import BodyEdit, Fate, GeneratedEdit, Plan
from bot.domain.whitepaper.sections import FORM_LIMIT
from templates import forms, uploads
from templates.documents.words import count
from templates.forms import About
from templates.messages import Content, Post, button, paragraph, read_value
from templates.text import cut, mrkdwn
from templates.whitepaper.drafting import bullets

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
    "Add the Word file of a draft after you edited it, with comments and tracked "
    "changes if you like, or its Markdown. You see first what would change."
)
_FATES = {
    Fate.CHANGED: "changes",
    Fate.MERGED: "changes, together with what was written in Slack meanwhile",
    Fate.CONFLICT: ":warning: was changed in Slack too, in the same lines",
    Fate.LOCKED: ":lock: is locked",
    Fate.GONE: ":warning: is out of the paper by now",
}
# What is edited instead of words that are assembled, by the id of the heading above.
_INSTEAD = {
    "p": "`/practice edit {ref}`",
    "r": "`/whitepaper recommend {ref}`",
    "d": "`/decision show {ref}`",
    "m": "`/meeting minutes {ref}`",
    "cluster": "`/sig clusters`",
    "theme": "`/sig themes`",
    "overview": "`/sig themes`",
}
_BY_SECTION = {
    "networks": "`/sig networks`",
    "annex_contributors": "`/sig members`",
}
_AS_COMMENTS = "Keep as comments"
_NOT_TAKEN = (
    "Suggestions and edits in assembled parts were not taken. You can keep them as "
    "comments on their sections, so that nobody has to remember them."
)
_OTHERWISE = "the group's records; title and order: `/whitepaper outline`"


class Asked(NamedTuple):
    """Which import or conflict of which group a button is about."""

    id: int
    sig_id: int


def view(*, channel: str | None, sig_id: int) -> View:
    """Explain how it goes and ask for the file."""
    hint = f"Word or Markdown, up to {MAX_BYTES // 1_000_000} MB."
    endings = ("docx", "md", "markdown", "txt")
    file = uploads.ask(FILE, "The edited draft", endings, hint=hint, required=True)
    meta = {"c": channel, "g": sig_id}
    return forms.modal(IMPORT, meta, _HOW, file, title="Edited draft", submit="Read it")


def preview(name: str, plan: Plan, asked: Asked, *, is_again: bool = False) -> Post:
    """Show what an edited draft would change, and let it be taken."""
    head = f"*{mrkdwn(cut(name, _EXCERPT))}*{_from(plan)}: "
    lines = [head + f"{counted(plan)}."]
    if is_again:
        lines.insert(0, "The paper was changed meanwhile, so look at it once more.")
    lines += bullets(
        [f"{mrkdwn(e.title)} {_FATES[e.fate]}: {_first_change(e)}" for e in plan.bodies]
    )
    if plan.unplaced:
        lines.append(f"• kept as unplaced text: _{mrkdwn(_excerpt(plan.unplaced))}_")
    lines += bullets([*map(_generated, plan.generated)])
    if plan.changes_nothing:
        lines.append("There is nothing to take.")
    if plan.conflicts:
        lines.append("_Of conflicts both texts are kept; you choose after the import._")
    return paragraph(cut("\n".join(lines), _LONGEST), *_steps(plan, asked))


def _steps(plan: Plan, asked: Asked) -> Iterator[ButtonElement]:
    if not plan.changes_nothing:
        yield _button("Import", TAKE, asked, style="primary")
    if plan.generated:
        yield _button(_AS_COMMENTS, REMARK, asked)
    if not plan.changes_nothing:
        yield _button("Discard", DISCARD, asked)


def taken(plan: Plan, conflicts: Sequence[Conflict], asked: Asked) -> Post:
    """Say what was imported, and let texts be chosen."""
    text = f"*Imported:* {counted(plan)}."
    if plan.taken or plan.unplaced:
        text += " The next draft has it: `/whitepaper draft`."
    if plan.unplaced:
        text += (
            " What stood outside of the marks is in the section *Unplaced text* now; "
            "move it where it belongs: `/whitepaper edit unplaced`."
        )
    keep = (_NOT_TAKEN, _button(_AS_COMMENTS, REMARK, asked)) if plan.generated else ()
    return Post.of(text, keep, _choices(conflicts, asked.sig_id))


def remarked(titles: Sequence[str], left: int) -> Post:
    """Say which sections have comments now."""
    if not titles:
        return paragraph("No edit in an assembled part is left to keep.")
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


def plain_text(name: str, plan: Plan) -> str:
    """Return the preview for a terminal."""
    lines = [f"{name}{_from(plan)}: {counted(plan)}"]
    lines += [f"  {each.title}: {each.fate}" for each in plan.bodies]
    for each in plan.generated:
        where = f"line {each.line}: " if each.line else ""
        head = (
            f"{each.by} suggests" if each.by else f"{where}not taken, it is assembled"
        )
        lines.append(f"  {head}: {_excerpt(each.said or each.after)}")
    if plan.unplaced:
        lines.append(f"  kept as unplaced text: {_excerpt(plan.unplaced)}")
    return "\n".join(lines)


def counted(plan: Plan) -> str:
    """Say in words how much an import changes."""
    taken = len(plan.taken)
    parts = [count(taken, "section changes", "sections change")] if taken else []
    if plan.conflicts:
        parts.append(count(len(plan.conflicts), "conflict"))
    if plan.unplaced:
        parts.append("1 new piece of text")
    if plan.generated:
        said = [each for each in plan.generated if each.by]
        if found := len(plan.generated) - len(said):
            edits = count(found, "edit")
            parts.append(f"{edits} in assembled parts, not taken")
        if said:
            parts.append(count(len(said), "suggestion"))
    is_without = plan.changes_nothing
    return ", ".join(["no section changes", *parts] if is_without else parts)


def _from(plan: Plan) -> str:
    # The file of one section has no edition.
    return f", edited from edition {plan.version}" if plan.version else ""


def _first_change(edit: BodyEdit) -> str:
    """Show the first line that reads differently."""
    new = [line for line in edit.edited.split("\n") if line.strip()]
    old = {line.strip() for line in edit.base.split("\n")}
    for line in new:
        if line.strip() not in old:
            return f"_{mrkdwn(cut(line.strip(), _EXCERPT))}_"
    return "_something was taken out_"


def _generated(edit: GeneratedEdit) -> str:
    what = f"“{_excerpt(edit.after)}”" if edit.after else "something was taken out"
    if edit.by:
        said = f"“{_excerpt(edit.said)}”" if edit.said else what
        section = edit.section.replace("_", " ")
        return (
            f"{mrkdwn(cut(edit.by, _EXCERPT))} suggests in _{section}_: {mrkdwn(said)}"
        )
    where = f"line {edit.line}: " if edit.line else ""
    return (
        f"{where}{mrkdwn(what)} stands in an assembled part and is not "
        f"taken. Edit instead: {_instead(edit.anchor)}"
    )


def _instead(anchor: str) -> str:
    kind, _, name = anchor.partition("-")
    if kind == "sec":
        return _BY_SECTION.get(name, _OTHERWISE)
    known = _INSTEAD.get(kind)
    return known.format(ref=anchor.upper()) if known else _OTHERWISE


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
        yield f"*{mrkdwn(conflict.title)}* {_FATES[conflict.fate]}."
        yield _button("Choose a text", SETTLE, Asked(conflict.id, sig_id))
    if len(conflicts) > _SHOWN:
        yield f"and {len(conflicts) - _SHOWN} more: `/whitepaper conflicts`"


def _button(
    text: str, action_id: str, asked: Asked, *, style: str | None = None
) -> ButtonElement:
    value = forms.packed({"i": asked.id, "g": asked.sig_id})
    return button(text, action_id, value, style=style)


def _excerpt(text: str) -> str:
    return cut(" ".join(text.split()), _EXCERPT)
