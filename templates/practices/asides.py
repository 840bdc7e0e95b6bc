"""Small forms beside that of a practice: look-alikes, a file, last words, decisions."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from slack_sdk.models.blocks import SectionBlock
from slack_sdk.models.views import View

from bot.domain.practices import LIMITS, Practice
from bot.domain.rich_text import Document, readable
from templates import forms, messages, uploads
from templates.messages import row, section, showing
from templates.practices import buttons
from templates.practices.buttons import button
from templates.practices.form import Form, modal
from templates.practices.words import headed, named
from templates.text import cut, mrkdwn

ALIKE = "practice_alike"
FROM_FILE = "practice_from_file"
TO_FIRST = "practice_to_first"
_CHOICE = "choice"
FILE = "file"
_NEW = "new"
_DISCARD = "discard"
_VERSION = "version:"
_NAME = 60
REJECT_FORM = "practice_reject_form"
SUPERSEDE_FORM = "practice_supersede_form"
_REASON = 500


class Choice(NamedTuple):
    """What somebody wants with a text that looks like another practice.

    ``version_of`` is the id of the practice of which it is a new version.
    """

    is_discarded: bool = False
    version_of: int | None = None


def alike(form: Form, found: Sequence[Practice], editable: Sequence[int]) -> View:
    """Ask whether a text is new; ``editable`` are ids of those the person may edit."""
    which = f"*{found[0].ref}*" if len(found) == 1 else "practices of this group"
    head = f"This looks like {which}"
    newer = {f"{_VERSION}{each.id}": each for each in found if each.id in editable}
    options = {
        _NEW: "It is new. Send it.",
        **{key: f"It is a new version of {each.ref}." for key, each in newer.items()},
        _DISCARD: "It is not needed. Discard mine.",
    }
    meaning = dict.fromkeys(
        newer, "It takes the place of its text once it is accepted."
    )
    blocks = (
        (
            f"*{head}.* Please have a look. Your text is saved as a draft: if you "
            "close this, `/practice mine` takes you back to it."
        ),
        map(_row, found),
        forms.radios(
            _CHOICE, "What is yours?", options, None, meaning=meaning, required=True
        ),
        row(messages.button("Back to my text", TO_FIRST), block_id="alike_actions"),
    )
    return modal(ALIKE, form, blocks, title="Is it new?", submit="Go on")


def read_choice(view: Mapping[str, Any]) -> Choice:
    """Read what somebody wants."""
    chosen = str(forms.read_typed(view).get(_CHOICE) or "")
    if chosen.startswith(_VERSION):
        return Choice(version_of=int(chosen.removeprefix(_VERSION)))
    return Choice(is_discarded=chosen == _DISCARD)


def from_file(form: Form) -> View:
    """Ask for a file with the description in it."""
    limit = LIMITS["description"]
    hint = (
        f"Up to {limit:,} characters. Lists, bold and links of a Markdown file are "
        "kept. It takes the place of what stands in the field now."
    )
    blocks = (
        "*What is done?* from a file. Everything else you typed is kept.",
        uploads.ask(
            FILE, "Text file (.md or .txt)", ("md", "txt"), hint=hint, required=True
        ),
        row(messages.button("Back", TO_FIRST), block_id="from_file_actions"),
    )
    return modal(FROM_FILE, form, blocks, title="From a file", submit="Take it")


def taken(name: str, document: Document) -> str:
    """Say what became of the file, as mrkdwn."""
    length = len(readable(document))
    shown = mrkdwn(cut(name, _NAME))
    return (
        f":page_facing_up: *What is done?* now has the text of {shown}: {length:,} "
        "characters. Look it over, then go on."
    )


def saved(draft_title: str, number: int | None = None) -> View:
    """Return the last view after "Save and finish later"."""
    name = f"*{mrkdwn(draft_title)}*" if draft_title else "Your draft"
    resume = "type `/practice mine` and press *Continue*"
    if number:
        resume = f"type `/practice edit P-{number}`"
    text = f"{name} is saved. Go on whenever you like: {resume}. Only you can see it."
    return showing("Saved", text)


def discarded() -> View:
    """Return the last view of a draft that was thrown away."""
    return showing("Discarded", "The draft is gone. Nobody else has seen it.")


def _row(practice: Practice) -> SectionBlock:
    by = f" ({mrkdwn(practice.cluster_name)})" if practice.cluster_name else ""
    text = f"{named(practice)}{by}\n{mrkdwn(practice.content.summary)}"
    return section(text, button(f"Read {practice.ref}", buttons.READ, practice))


def reject_form(practice: Practice, *, reason: str = "") -> View:
    """Ask why a practice is not accepted."""
    note = (
        f"{headed(practice)}\nIts author reads the "
        "reason. The practice is kept, and never printed."
    )
    if practice.has_newer_text:
        note += " The version that was accepted before stays."
    title = f"Do not accept {practice.ref}"
    asks = forms.text(
        "reason",
        "Why?",
        reason,
        limit=_REASON,
        lines=True,
        hint="Say it kindly, and what would make the difference.",
        required=True,
    )
    meta = {"g": practice.sig_id, "i": practice.id}
    return forms.modal(
        REJECT_FORM, meta, note, asks, title=title, submit="Do not accept"
    )


def supersede_form(practice: Practice, *, newer: str = "") -> View:
    """Ask which practice takes the place of this one."""
    note = (
        f"{headed(practice)}\nIt leaves the next draft "
        "of the white paper and leads to the newer one. Its number stays taken."
    )
    asks = forms.text(
        "newer",
        "Which practice takes its place?",
        newer,
        limit=12,
        hint="Its number, for example P-12. It has to be accepted already.",
        required=True,
    )
    meta, title = {"g": practice.sig_id, "i": practice.id}, f"Replace {practice.ref}"
    return forms.modal(
        SUPERSEDE_FORM, meta, note, asks, title=title, submit="Replace it"
    )
