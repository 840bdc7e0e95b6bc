"""The form for uploading a practice's image or the group's logo."""

from slack_sdk.models.views import View

from bot.domain.practices.images import ALT_LIMIT, Picture
from templates.common import forms
from templates.common.forms import RecordModalState
from templates.common.messages import Confirm, Post, button, paragraph, section
from templates.common.text import mrkdwn
from templates.practices.image_files import EXTENSIONS

FORM = "picture"
REMOVE = "picture_remove"
FILE = "file"
ALT = "alt"
_RIGHTS = "You must have the right to publish it, and no patient may be identifiable."
_CONFIRM_REMOVE = Confirm(
    "Remove this image?",
    "This can't be undone, but you can upload it again.",
    "Remove",
    "Cancel",
)


def form(state: RecordModalState, current: Picture | None) -> View:
    """Ask for an image and its alt text; ``state`` holds the practice's number."""
    number = state.record_id
    remove = button("Remove", REMOVE, number, confirm=_CONFIRM_REMOVE)
    alt = "One sentence for people who can't see the image."
    return forms.modal(
        FORM,
        state,
        section(f"Current image: {mrkdwn(current.alt)}", remove) if current else None,
        forms.file_input(FILE, "Image", EXTENSIONS, hint=_RIGHTS, required=True),
        forms.text(
            ALT,
            "Description (alt text)",
            None,
            limit=ALT_LIMIT,
            hint=alt,
            required=True,
        ),
        title=f"Image for P-{number}" if number else "Group logo",
    )


def saved(number: int) -> Post:
    """Confirm the upload and say where the image will appear."""
    subject = f"The image for P-{number}" if number else "The logo"
    return paragraph(
        f"{subject} has been saved. It will appear in the next draft of the paper, "
        "and in the booklet, the slides and the website."
    )


def upload_failed(reason: str, alt: str) -> Post:
    """Report a failed upload, quoting the alt text so that it is not lost."""
    return paragraph(f"{mrkdwn(reason)}\nYour description was: {mrkdwn(alt)}")
