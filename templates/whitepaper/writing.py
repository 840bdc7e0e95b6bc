"""Writing a section: its form, its text with history, and what a revision changed."""

from collections.abc import Iterable, Iterator

from slack_sdk.models.blocks import (
    Block,
    ButtonElement,
    RichTextBlock,
    RichTextElementParts,
    RichTextSectionElement,
)
from slack_sdk.models.views import View

from bot.domain.whitepaper.aligning import Change, Piece
from bot.domain.whitepaper.markers import protect
from bot.domain.whitepaper.sections import (
    FORM_LIMIT,
    REASON_LIMIT,
    TITLE_LIMIT,
    Difference,
    Editing,
    History,
    Kept,
    Revision,
    Saved,
    Unsaved,
)
from templates import forms, pages
from templates.documents import missing_lines
from templates.files import File, Sending
from templates.forms import About
from templates.messages import Content, Post, button, paragraph, row, section, spoken
from templates.text import cut, mrkdwn, pieces_of, size
from templates.times import reader_time
from templates.whitepaper.outlining import COMMENTS, STATES, WRITE, state_of, title_of

EDIT = "section_edit"
DIFF = "section_diff"
RESTORE = "section_restore"
FILE = "section_file"
DISCARD = "section_discard"
FEATURE = "section"
_PARTS = 4
_PIECES = 20
_SAME = 160
_DIFF = 6000
_ELEMENT = 2500
_HINT = (
    "Markdown. Headings inside a section begin with ###. For more than 3000 characters "
    "use the file."
)
_COMPOSED = (
    "I composed this from the practices and recommendations. Once you save, it is your "
    "text and I stop updating it. To get mine back, save an empty text."
)
_STALE = (
    ":warning: *Somebody else saved this section while you were writing.* Nothing is "
    "overwritten: their text is here, yours is in the field below. Put together what "
    "should stay, and press *Save* again."
)
_OWN = (
    ":memo: This is your own text, which could not be saved last time. Press *Save* to "
    "make it the newest, or close the form."
)


def form(
    about: About,
    kept: Kept,
    *,
    unsaved: Unsaved | None,
    is_stale: bool,
    composed: str = "",
) -> View:
    """Return the form of a section's text; what was refused is in the field again.

    ``is_stale``: somebody else saved meanwhile, so their text is shown as well.
    ``composed`` is what the paper prints while the section is empty.
    """
    body = unsaved.body if unsaved else kept.body or composed
    reason = unsaved.reason if unsaved else ""
    title = cut(mrkdwn(kept.section.title), TITLE_LIMIT)
    blocks: list[Content] = [f"*{title}*"]
    if is_stale:
        blocks += [_STALE, *_text(kept.body, "Their text, in full:")]
    elif unsaved:
        blocks.append(_OWN)
        if unsaved.base_revision != kept.section.revision:
            blocks += _text(kept.body, "Somebody wrote since; the section says now:")
    elif composed:
        blocks.append(forms.note(_COMPOSED))
    hint = "It stands in the history of the section."
    blocks += [
        forms.text("body", "Text", body, limit=FORM_LIMIT, lines=True, hint=_HINT),
        forms.text("reason", "Why?", reason, limit=REASON_LIMIT, hint=hint),
    ]
    return forms.modal(EDIT, about, blocks, title="Write a section")


def _text(body: str, head: str) -> list[Block]:
    """Show a text as it is; nothing in it is parsed."""
    if not body.strip():
        return [forms.note(f"{head} it is empty.")]
    parts = [body[at : at + _ELEMENT] for at in range(0, len(body), _ELEMENT)]
    more = [forms.note("The text goes on.")] if len(parts) > _PIECES else []
    shown = (_rich([_part(each)]) for each in parts[:_PIECES])
    return [forms.note(head), *shown, *more]


def _part(
    text: str, *, bold: bool = False, strike: bool = False
) -> RichTextElementParts.Text:
    style = RichTextElementParts.TextStyle(bold=bold, strike=strike)
    return RichTextElementParts.Text(text=text, style=style if bold or strike else None)


def _rich(parts: Iterable[RichTextElementParts.Text]) -> RichTextBlock:
    return RichTextBlock(elements=[RichTextSectionElement(elements=list(parts))])


def fits(editing: Editing) -> bool:
    """Whether the text fits into a form of Slack."""
    body = editing.unsaved.body if editing.unsaved else editing.kept.body
    return size(body) <= FORM_LIMIT


def too_long(kept: Kept) -> Post:
    """Say that a text is too long for a form, and how to change it."""
    return paragraph(
        f"{title_of(kept)} has {size(kept.body)} characters; a form "
        f"of Slack takes {FORM_LIMIT}. I send you its text as a file, for you alone. "
        "Change it there, between the two marks, and bring it back with "
        "`/whitepaper import`."
    )


def saved(result: Saved) -> Post:
    """Confirm a text, with what its author should look at."""
    part = result.kept.section
    title, state = mrkdwn(part.title), STATES[part.state]
    lines = [f"*{title}* is saved as revision {part.revision}: {state}."]
    if result.was_agreed:
        lines.append(
            "It was agreed before, so it is in review again until the chair says that "
            "the group is content with the new text."
        )
    lines += [f":warning: {mrkdwn(each)}" for each in missing_lines(result.remarks)]
    value = f"{result.kept.id}:{part.revision}"
    return paragraph(
        "\n".join(lines),
        button("Write", WRITE, result.kept.id),
        button("What changed", DIFF, value),
    )


def history(found: History, *, offset: int = 0) -> Post:
    """Show a section's text and its revisions, the newest first, a page at a time."""
    part = found.kept.section
    facts = [state_of(part), f"revision {part.revision}", mrkdwn(found.owner)]
    head = f"*{mrkdwn(part.title)}* `{part.key}`\n{' · '.join(filter(None, facts))}"
    page = pages.Page(found.revisions, offset)
    rows = [_revision(found, each) for each in page.entries]
    turning = row(*page.buttons(FEATURE, lambda at: f"{found.kept.id}:{at}"))
    return Post.of(head, _body(found), _acting(found), rows, turning, text=spoken(head))


def _body(found: History) -> Content:
    body = found.kept.body
    if not found.kept.section.is_protected:
        return [forms.note("This section is made from the group's records.")]
    if not body.strip():
        return [forms.note("Nobody has written in it yet.")]
    pieces, more = pieces_of(body), forms.note("The text goes on: press *As a file*.")
    return map(mrkdwn, pieces[:_PARTS]), more if len(pieces) > _PARTS else None


def _acting(found: History) -> Iterator[ButtonElement]:
    part, value = found.kept.section, found.kept.id
    if found.may_write and part.is_protected and not part.locked:
        yield button("Write", WRITE, value)
    if found.unsaved is not None:
        yield button("Drop my unsaved text", DISCARD, value)
    yield button("As a file", FILE, value)
    yield button("Comments", COMMENTS, value)


def _revision(found: History, each: Revision) -> list[Block]:
    by, newest = found.authors.get(each.author_id or 0, ""), found.kept.section.revision
    facts = [f"*Revision {each.number}*", reader_time(each.written_at), mrkdwn(by)]
    lines = [" · ".join(filter(None, facts)), mrkdwn(each.reason)]
    value = f"{found.kept.id}:{each.number}"
    buttons = [button("What changed", DIFF, value)]
    if found.may_write and each.number != newest:
        buttons.append(button("Restore", RESTORE, value, newest))
    return [section("\n".join(filter(None, lines))), *row(*buttons)]


def difference(found: Difference) -> Post:
    """Show what a revision changed: taken out struck through, put in bold."""
    head = f"{title_of(found.kept)}: what revision {found.revision.number} changed"
    changes = [each for each in found.pieces if each.change is not Change.SAME]
    if not changes:
        return paragraph(f"{head}: nothing.")
    # The same for screen readers and notifications.
    signs = {Change.ADDED: "Put in", Change.REMOVED: "Taken out"}
    words = "\n".join(
        f"{signs[change]}: {mrkdwn(cut(text.strip(), 200))}"
        for change, text in changes
        if text.strip()
    )
    note = forms.note("~taken out~   *put in*")
    return Post.of(head, note, _rich(_shown(found.pieces)), text=spoken(head, words))


def _shown(pieces: Iterable[Piece]) -> Iterator[RichTextElementParts.Text]:
    """Shorten what is the same, and leave out what would make the message too long."""
    room, half = _DIFF, _SAME // 2
    for change, whole in pieces:
        is_long = change is Change.SAME and len(whole) > _SAME
        text = f"{whole[:half]} … {whole[-half:]}" if is_long else whole
        if (room := room - len(text)) < 0:
            yield _part(" … and more: see the file of the section.")
            return
        yield _part(text, bold=change is Change.ADDED, strike=change is Change.REMOVED)


def restored(result: Saved, number: int) -> Post:
    """Say that an older text is the newest again."""
    part = result.kept.section
    return paragraph(
        f"*{mrkdwn(part.title)}*: revision {number} is back, as revision "
        f"{part.revision}. The text that was there is in the history."
    )


def discarded(kept: Kept) -> Post:
    """Say that an unsaved text is gone."""
    return paragraph(f"Your unsaved text of {title_of(kept)} is gone.")


def file_of(kept: Kept) -> File:
    """Return the section's text between its marks, as the paper's file has it."""
    part = kept.section
    return File(
        name=f"section-{part.key}-r{part.revision}.md",
        title=part.title,
        content=f"{protect(part)}\n".encode(),
        description=f"The text of {part.title}, revision {part.revision}",
    )


def sending(kept: Kept) -> Sending:
    """Say how far that file is, and how the text comes back."""
    title, draft = title_of(kept), "the file of the newest draft: `/whitepaper draft`."
    done = (
        f"The text of {title}, revision {kept.section.revision}, for you alone. "
        "Change what is between the two marks, leave the marks as they are, and bring "
        "the file back with `/whitepaper import`."
    )
    unsure = "Slack did not confirm the file. If it is not here, ask again."
    return Sending(
        making=f"The text of {title} comes as a file…",
        done=done,
        refused=f"I may not send files here, so I cannot give you the text of {title}. "
        f"It is in {draft}",
        uncertain=f"{done}\n{unsure}",
        nowhere="I cannot write to you directly, and files are never private in a "
        f"channel. The text is in {draft}",
    )
