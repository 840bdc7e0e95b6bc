"""Secondary practice modals: duplicates, file upload, confirmations and decisions."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from slack_sdk.models.blocks import SectionBlock
from slack_sdk.models.views import View

from bot.domain.common.rich_text import RichDocument, to_plain_text
from bot.domain.practices import LIMITS, Practice
from templates.common import forms, messages
from templates.common.messages import info_modal, row, section
from templates.common.text import mrkdwn, truncate
from templates.practices import buttons as practice_buttons
from templates.practices.buttons import button
from templates.practices.form import PracticeModalState, modal
from templates.practices.formatting import quoted_title, title_line

DUPLICATE_FORM = "practice_alike"
FROM_FILE = "practice_from_file"
TO_FIRST = "practice_to_first"
_CHOICE = "choice"
FILE = "file"
_NEW = "new"
_DISCARD = "discard"
_VERSION = "version:"
_NAME_LIMIT = 60
CHANGES_FORM = "practice_changes_form"
REJECT_FORM = "practice_reject_form"
SUPERSEDE_FORM = "practice_supersede_form"
_REASON_LIMIT = 500


class DuplicateChoice(NamedTuple):
    """What the author chose to do with a possible duplicate.

    ``version_of`` is the id of the practice that the text is a new version of.
    """

    is_discarded: bool = False
    version_of: int | None = None


def duplicate_modal(
    state: PracticeModalState, practices: Sequence[Practice], editable: Sequence[int]
) -> View:
    """Ask about possible duplicates; the author may edit the ids in ``editable``."""
    subject = (
        f"*{practices[0].ref}*" if len(practices) == 1 else "some existing practices"
    )
    head = f"This looks similar to {subject}"
    newer = {
        f"{_VERSION}{practice.id}": practice
        for practice in practices
        if practice.id in editable
    }
    options = {
        _NEW: "It's a new practice. Submit it.",
        **{
            key: f"It's a new version of {practice.ref}."
            for key, practice in newer.items()
        },
        _DISCARD: "It's a duplicate. Discard mine.",
    }
    descriptions = dict.fromkeys(
        newer, "Your text will replace the current one once it's accepted."
    )
    blocks = (
        (
            f"*{head}.* Please take a look. Your draft has been saved, so you can "
            "close this and find it later with `/practice mine`."
        ),
        map(_row, practices),
        forms.radios(
            _CHOICE,
            "What would you like to do?",
            options,
            None,
            descriptions=descriptions,
            required=True,
        ),
        row(messages.button("Back to my draft", TO_FIRST), block_id="alike_actions"),
    )
    return modal(
        DUPLICATE_FORM, state, blocks, title="Possible duplicate", submit="Continue"
    )


def read_choice(view: Mapping[str, Any]) -> DuplicateChoice:
    """Return the choice made in the duplicate modal."""
    choice = str(forms.read_values(view).get(_CHOICE) or "")
    if choice.startswith(_VERSION):
        return DuplicateChoice(version_of=int(choice.removeprefix(_VERSION)))
    return DuplicateChoice(is_discarded=choice == _DISCARD)


def upload_modal(state: PracticeModalState) -> View:
    """Ask for a file that contains the description."""
    limit = LIMITS["description"]
    hint = (
        f"Up to {limit:,} characters. Markdown lists, bold text and links are kept. "
        "This replaces the current text."
    )
    blocks = (
        "Upload *the approach* from a file. Your other answers won't change.",
        forms.file_input(
            FILE, "Text file (.md or .txt)", ("md", "txt"), hint=hint, required=True
        ),
        row(messages.button("Back", TO_FIRST), block_id="from_file_actions"),
    )
    return modal(FROM_FILE, state, blocks, title="Upload the approach", submit="Upload")


def upload_note(name: str, document: RichDocument) -> str:
    """Return the mrkdwn note confirming that the file's text was loaded."""
    length = len(to_plain_text(document))
    file_name = mrkdwn(truncate(name, _NAME_LIMIT))
    return (
        f":page_facing_up: I've loaded *the approach* from {file_name} ({length:,} "
        "characters). Please check it before you continue."
    )


def saved(draft_title: str, number: int | None = None) -> View:
    """Return the last view after "Save and finish later"."""
    name = f"*{mrkdwn(draft_title)}*" if draft_title else "Your draft"
    resume = "type `/practice mine` and select *Continue*"
    if number:
        resume = f"type `/practice edit P-{number}`"
    text = (
        f"{name} has been saved, and only you can see it. To finish it later, {resume}."
    )
    return info_modal("Saved", text)


def discarded() -> View:
    """Return the last view after a draft has been discarded."""
    return info_modal("Discarded", "Your draft has been deleted. No one else saw it.")


def _row(practice: Practice) -> SectionBlock:
    by = f" ({mrkdwn(practice.cluster_name)})" if practice.cluster_name else ""
    text = f"{quoted_title(practice)}{by}\n{mrkdwn(practice.content.summary)}"
    return section(
        text, button(f"Read {practice.ref}", practice_buttons.READ, practice)
    )


def reject_form(practice: Practice, *, reason: str = "") -> View:
    """Ask for the reason for rejecting a practice."""
    note = (
        f"{title_line(practice)}\nThe author will see your reason. The practice will "
        "stay on record but won't be published."
    )
    if practice.has_pending_revision:
        note += " The previously accepted version won't be affected."
    title = f"Reject {practice.ref}"
    text_input = forms.text(
        "reason",
        "Reason",
        reason,
        limit=_REASON_LIMIT,
        lines=True,
        hint="Be constructive, and say what would improve it.",
        required=True,
    )
    meta = {"g": practice.sig_id, "i": practice.id}
    return forms.modal(
        REJECT_FORM, meta, note, text_input, title=title, submit="Reject"
    )


def changes_form(practice: Practice) -> View:
    """Ask what the author should change."""
    note = f"{title_line(practice)}\nI'll send your comment to the author."
    comment = forms.text(
        "comment",
        "What should change?",
        None,
        limit=_REASON_LIMIT,
        lines=True,
        required=True,
    )
    meta = {"g": practice.sig_id, "i": practice.id, "v": practice.revision}
    return forms.modal(
        CHANGES_FORM, meta, note, comment, title="Request changes", submit="Send"
    )


def supersede_form(practice: Practice, *, newer: str = "") -> View:
    """Ask which practice supersedes this one."""
    note = (
        f"{title_line(practice)}\nIt will be left out of the next draft of the white "
        "paper and will point to the newer practice. Its number won't be reused."
    )
    text_input = forms.text(
        "newer",
        "Which practice replaces it?",
        newer,
        limit=12,
        hint="Enter the number of an accepted practice, for example P-12.",
        required=True,
    )
    meta = {"g": practice.sig_id, "i": practice.id}
    title = f"Replace {practice.ref}"
    return forms.modal(
        SUPERSEDE_FORM, meta, note, text_input, title=title, submit="Replace"
    )
