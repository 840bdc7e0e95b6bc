"""Views for editing a section: its modal, revision history and diffs."""

import re
from collections.abc import Iterable, Iterator
from html import unescape

from slack_sdk.models.blocks import (
    Block,
    ButtonElement,
    RichTextBlock,
    RichTextElementParts,
    RichTextSectionElement,
)
from slack_sdk.models.views import View

from bot.domain.common.comparing.diff import DiffKind, DiffSegment
from bot.domain.whitepaper.automatic_text.commentary import TABLE
from bot.domain.whitepaper.markup.markers import with_section_markers
from bot.domain.whitepaper.models import ANALYSIS, SUMMARY
from bot.domain.whitepaper.sections import (
    FORM_LIMIT,
    REASON_LIMIT,
    TITLE_LIMIT,
    Revision,
    RevisionDiff,
    SectionEditView,
    SectionHistory,
    SectionSaveResult,
    StoredSection,
    UnsavedText,
)
from templates.common import forms, pagination
from templates.common.button_values import ButtonValue
from templates.common.files import DeliveryMessages, OutgoingFile
from templates.common.forms import RecordModalState
from templates.common.messages import (
    Confirm,
    Content,
    Post,
    button,
    fallback_text,
    paragraph,
    row,
    section,
)
from templates.common.pagination import RecordPageButton
from templates.common.text import mrkdwn, split_for_sections, truncate, utf16_length
from templates.common.words import reader_time
from templates.whitepaper.documents.drafts import describe_gaps
from templates.whitepaper.outline import (
    COMMENTS,
    STATES,
    WRITE,
    RevisionButton,
    state_of,
    title_of,
)

EDIT = "section_edit"
DIFF = "section_diff"
RESTORE = "section_restore"
FILE = "section_file"
DISCARD = "section_discard"
FEATURE = "section"
_MAX_BODY_BLOCKS = 4
_MAX_VERBATIM_BLOCKS = 20
_CONTEXT_LIMIT = 160
_DIFF_LIMIT = 6000
_ELEMENT_LIMIT = 2500
# Signs that cannot start a tag, a block quote or an entity where they stand.
_NEEDLESS_ESCAPE = re.compile(
    r"&lt;(?=[\d =€£])|(?:(?<=[\w,] )|(?<=[\w(“]))&gt;|&amp;(?!#?\w+;)"
)
_HINT = (
    "You can use Markdown. Start headings with ###. For more than 3000 characters, "
    "edit the section as a file."
)
_DEFAULT_TEXT_NOTICE = (
    "I drafted this from the practices and recommendations. Once you save it, I'll "
    "stop updating it. To go back to my version, clear the text and save."
)
_LIVE_NOTICE = (
    "I keep the totals, key messages and results up to date, unless you reword them. "
    "To go back to my version, clear the text and save."
)
_ANALYSIS_NOTICE = (
    "Write around the lines in brackets, which I fill in for each draft. To print only "
    f"your own text, delete {TABLE}. To start again, clear the text and save."
)
_NOTICES = {SUMMARY: _LIVE_NOTICE, ANALYSIS: _ANALYSIS_NOTICE}
_TOO_LONG_NOTICE = (
    "The automatic text is too long for this form, so please edit it in the Word "
    "draft. Anything that you save here will replace it."
)
_DISCARD = Confirm(
    "Discard your text?", "This can't be undone.", "Discard", "Keep it", is_danger=True
)
_STALE = (
    ":warning: *Someone else saved this section while you were editing.* Their "
    "version is shown here and yours is in the field below. Combine them and select "
    "*Save* again."
)
_UNSAVED_NOTICE = (
    ":memo: This is your unsaved text from last time. Select *Save* to use it, or "
    "close the form."
)


class RestoreButton(ButtonValue, template="{section_id}:{revision}:{newest}"):
    """The revision of a section to restore, and the newest one that the user saw."""

    section_id: int
    revision: int
    newest: int


def edit_modal(
    state: RecordModalState,
    stored_section: StoredSection,
    *,
    unsaved: UnsavedText | None,
    is_stale: bool,
    default_text: str = "",
) -> View:
    """Return the modal for editing a section, with any unsaved text restored.

    ``is_stale`` means someone else has saved since, so their text is shown too.
    ``default_text`` is what is printed, if all or part of that is automatic.
    """
    readable = _NEEDLESS_ESCAPE.sub(lambda sign: unescape(sign[0]), default_text)
    notice = _NOTICES.get(stored_section.section.key, _DEFAULT_TEXT_NOTICE)
    if utf16_length(readable) > FORM_LIMIT:
        readable = ""
        notice = _TOO_LONG_NOTICE
    body = unsaved.body if unsaved else readable or stored_section.body
    reason = unsaved.reason if unsaved else ""
    title = truncate(mrkdwn(stored_section.section.title), TITLE_LIMIT)
    blocks: list[Content] = [f"*{title}*"]
    if is_stale:
        blocks += [_STALE, *_text(stored_section.body, "Their version:")]
    elif unsaved:
        blocks.append(_UNSAVED_NOTICE)
        if unsaved.base_revision != stored_section.section.revision:
            blocks += _text(
                stored_section.body,
                "The section has been edited since. Current version:",
            )
    elif default_text:
        blocks.append(forms.note(notice))
    hint = "Shown in the section's history."
    blocks += [
        forms.text("body", "Text", body, limit=FORM_LIMIT, lines=True, hint=_HINT),
        forms.text(
            "reason", "Reason for the change", reason, limit=REASON_LIMIT, hint=hint
        ),
    ]
    return forms.modal(EDIT, state, blocks, title="Edit section")


def _text(body: str, head: str) -> list[Block]:
    """Show a text verbatim, without parsing any markup."""
    if not body.strip():
        return [forms.note(f"{head} (empty)")]
    parts = [
        body[at : at + _ELEMENT_LIMIT] for at in range(0, len(body), _ELEMENT_LIMIT)
    ]
    blocks: list[Block] = [forms.note(head)]
    blocks += (_rich([_part(part)]) for part in parts[:_MAX_VERBATIM_BLOCKS])
    if len(parts) > _MAX_VERBATIM_BLOCKS:
        blocks.append(forms.note("The rest of the text isn't shown."))
    return blocks


def _part(
    text: str, *, bold: bool = False, strike: bool = False
) -> RichTextElementParts.Text:
    style = RichTextElementParts.TextStyle(bold=bold, strike=strike)
    return RichTextElementParts.Text(text=text, style=style if bold or strike else None)


def _rich(parts: Iterable[RichTextElementParts.Text]) -> RichTextBlock:
    return RichTextBlock(elements=[RichTextSectionElement(elements=list(parts))])


def fits_in_modal(view: SectionEditView) -> bool:
    """Whether the text fits into a Slack input field."""
    body = view.unsaved.body if view.unsaved else view.stored.body
    return utf16_length(body) <= FORM_LIMIT


def too_long(stored_section: StoredSection) -> Post:
    """Explain how to edit a text that is too long for a modal."""
    return paragraph(
        f"{title_of(stored_section)} has {utf16_length(stored_section.body)} "
        f"characters, and Slack forms only allow {FORM_LIMIT}. I'll send it to you as "
        "a file. Edit the text between the two markers, then upload it with "
        "`/whitepaper import`."
    )


def saved(result: SectionSaveResult) -> Post:
    """Confirm a saved text, with any warnings for its author."""
    part = result.stored.section
    title = mrkdwn(part.title)
    state = STATES[part.state]
    lines = [f"*{title}* has been saved as revision {part.revision}. Status: {state}."]
    if result.was_agreed:
        lines.append(
            "The previous text had been agreed, so the section is back in review "
            "until the chair marks it as agreed again."
        )
    lines += [
        f":warning: {mrkdwn(warning)}" for warning in describe_gaps(result.warnings)
    ]
    value = RevisionButton(section_id=result.stored.id, revision=part.revision)
    return paragraph(
        "\n".join(lines),
        button("Edit text", WRITE, result.stored.id),
        button("Show changes", DIFF, value),
    )


def history(section_history: SectionHistory, *, offset: int = 0) -> Post:
    """Show a section's text and one page of its revisions, newest first."""
    part = section_history.stored.section
    facts = [state_of(part), f"revision {part.revision}", mrkdwn(section_history.owner)]
    head = f"*{mrkdwn(part.title)}*\n{' · '.join(filter(None, facts))}"
    page = pagination.ListPage(section_history.revisions, offset)
    rows = [_revision(section_history, revision) for revision in page.entries]
    paging = row(*page.buttons(FEATURE, RecordPageButton.of(section_history.stored.id)))
    return Post.of(
        head,
        _body(section_history),
        _action_buttons(section_history),
        rows,
        paging,
        text=fallback_text(head),
    )


def _body(history: SectionHistory) -> Content:
    body = history.stored.body
    if not history.stored.section.is_protected:
        return forms.note(
            "This section is filled in automatically from the group's records."
        )
    if not body.strip():
        return forms.note("This section hasn't been written yet.")
    pieces = split_for_sections(body)
    more = forms.note("Select *Download* for the full text.")
    is_cut = len(pieces) > _MAX_BODY_BLOCKS
    return map(mrkdwn, pieces[:_MAX_BODY_BLOCKS]), more if is_cut else None


def _action_buttons(history: SectionHistory) -> Iterator[ButtonElement]:
    part = history.stored.section
    value = history.stored.id
    if history.may_write and part.is_protected and not part.locked:
        yield button("Edit text", WRITE, value)
    if history.unsaved is not None:
        yield button("Discard my unsaved text", DISCARD, value, confirm=_DISCARD)
    yield button("Download", FILE, value)
    yield button("Comments", COMMENTS, value)


def _revision(history: SectionHistory, revision: Revision) -> list[Block]:
    author = history.authors.get(revision.author_id or 0, "")
    newest = history.stored.section.revision
    facts = [
        f"*Revision {revision.number}*",
        reader_time(revision.written_at),
        mrkdwn(author),
    ]
    lines = [" · ".join(filter(None, facts)), mrkdwn(revision.reason)]
    value = RevisionButton(section_id=history.stored.id, revision=revision.number)
    buttons = [button("Show changes", DIFF, value)]
    if history.may_write and revision.number != newest:
        restore = RestoreButton(
            section_id=history.stored.id, revision=revision.number, newest=newest
        )
        buttons.append(button("Restore", RESTORE, restore))
    return [section("\n".join(filter(None, lines))), *row(*buttons)]


def revision_diff(diff: RevisionDiff) -> Post:
    """Show a revision's diff: deletions struck through, additions in bold."""
    head = f"{title_of(diff.stored)}: changes in revision {diff.revision.number}"
    changes = [
        segment for segment in diff.segments if segment.change is not DiffKind.SAME
    ]
    if not changes:
        return paragraph(
            f"Revision {diff.revision.number} didn't change the wording of "
            f"{title_of(diff.stored)}."
        )
    # A text version for screen readers and notifications.
    labels = {DiffKind.ADDED: "Added", DiffKind.REMOVED: "Removed"}
    words = "\n".join(
        f"{labels[change]}: {mrkdwn(truncate(text.strip(), 200))}"
        for change, text in changes
        if text.strip()
    )
    note = forms.note("~removed~   *added*")
    return Post.of(
        head,
        note,
        _rich(_diff_elements(diff.segments)),
        text=fallback_text(head, words),
    )


def _diff_elements(
    pieces: Iterable[DiffSegment],
) -> Iterator[RichTextElementParts.Text]:
    """Shorten unchanged text, and stop before the message gets too long."""
    remaining = _DIFF_LIMIT
    half = _CONTEXT_LIMIT // 2
    for change, full_text in pieces:
        is_long = change is DiffKind.SAME and len(full_text) > _CONTEXT_LIMIT
        text = f"{full_text[:half]} … {full_text[-half:]}" if is_long else full_text
        if (remaining := remaining - len(text)) < 0:
            yield _part(" … download the section to see the rest.")
            return
        yield _part(
            text, bold=change is DiffKind.ADDED, strike=change is DiffKind.REMOVED
        )


def restored(result: SectionSaveResult, number: int) -> Post:
    """Confirm that an older revision has been restored."""
    part = result.stored.section
    return paragraph(
        f"*{mrkdwn(part.title)}*: revision {number} has been restored as revision "
        f"{part.revision}. The previous text is still in the history."
    )


def discarded(stored_section: StoredSection) -> Post:
    """Confirm that an unsaved text has been discarded."""
    return paragraph(
        f"Your unsaved text for {title_of(stored_section)} has been discarded."
    )


def file_of(stored_section: StoredSection) -> OutgoingFile:
    """Return a section as a Markdown file, between the same markers as in a draft."""
    part = stored_section.section
    return OutgoingFile(
        name=f"section-{part.key}-r{part.revision}.md",
        title=part.title,
        content=f"{with_section_markers(part)}\n".encode(),
        description=f"{part.title}, revision {part.revision}",
    )


def file_progress(stored_section: StoredSection) -> DeliveryMessages:
    """Return the progress messages for sending a section as a file."""
    title = title_of(stored_section)
    draft = "the Markdown file of the latest draft (`/whitepaper draft`)."
    done = (
        f"Here's {title}, revision {stored_section.section.revision}. Edit the text "
        "between the two markers without changing the markers themselves, then "
        "upload the file with `/whitepaper import`."
    )
    unsure = (
        "Slack didn't confirm the upload. If the file is missing, please try again."
    )
    return DeliveryMessages(
        progress=f"Sending {title} as a file…",
        done=done,
        refused=(
            f"I'm not allowed to upload files here, so I can't send {title}. You'll "
            f"find it in {draft}"
        ),
        uncertain=f"{done}\n{unsure}",
        unreachable=(
            "I can't send you a direct message, and files in a channel aren't "
            f"private. You'll find the text in {draft}"
        ),
    )
