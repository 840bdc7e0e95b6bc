"""The form for uploading a practice's image or the group's logo."""

from slack_sdk.models.views import View

from bot.domain.pictures import ALT_LIMIT, Picture
from templates import forms, uploads
from templates.documents.photos import ENDINGS
from templates.forms import About
from templates.messages import Post, button, paragraph, section
from templates.text import mrkdwn

FORM, REMOVE = "picture", "picture_remove"
FILE, ALT = "file", "alt"
_RIGHTS = "You must have the right to publish it, and no patient may be identifiable."


def form(about: About, present: Picture | None) -> View:
    """Ask for an image and its alt text; ``about`` holds the practice's number."""
    number = about.record_id
    remove = button("Remove", REMOVE, number)
    alt = "One sentence for people who can't see the image."
    return forms.modal(
        FORM,
        about,
        section(f"Current image: {mrkdwn(present.alt)}", remove) if present else None,
        uploads.ask(FILE, "Image", ENDINGS, hint=_RIGHTS, required=True),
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


def kept(number: int) -> Post:
    """Confirm the upload and say where the image will appear."""
    what = f"The image for P-{number}" if number else "The logo"
    return paragraph(
        f"{what} has been saved. It will appear in the booklet, the slides and the "
        "website."
    )


def not_kept(why: str, alt: str) -> Post:
    """Report a failed upload, quoting the alt text so that it is not lost."""
    return paragraph(f"{mrkdwn(why)}\nYour description was: {mrkdwn(alt)}")
