"""The form for the picture of a practice, or the logo of the group."""

from slack_sdk.models.views import View

from bot.domain.pictures import ALT_LIMIT, Picture
from templates import forms, uploads
from templates.documents.photos import ENDINGS
from templates.forms import About
from templates.messages import Post, button, paragraph, section
from templates.text import mrkdwn

FORM, REMOVE = "picture", "picture_remove"
FILE, ALT = "file", "alt"
_RIGHTS = "Only one that you may publish, and no patient who could be recognised."


def form(about: About, present: Picture | None) -> View:
    """Ask for a picture and its words; ``about`` has the number of the practice."""
    number = about.record_id
    remove = button("Take it out", REMOVE, number)
    alt = "One sentence for those who cannot see it."
    return forms.modal(
        FORM,
        about,
        section(f"Now: {mrkdwn(present.alt)}", remove) if present else None,
        uploads.ask(FILE, "Picture", ENDINGS, hint=_RIGHTS, required=True),
        forms.text(
            ALT, "What does it show?", None, limit=ALT_LIMIT, hint=alt, required=True
        ),
        title=f"Picture of P-{number}" if number else "Logo of the group",
    )


def kept(number: int) -> Post:
    """Say where it will be seen."""
    what = f"The picture of P-{number}" if number else "The logo"
    return paragraph(f"{what} is saved, for the booklet, slides and the web pages.")


def not_kept(why: str, alt: str) -> Post:
    """Say what is wrong, with what was typed."""
    return paragraph(f"{mrkdwn(why)}\nYour words for it were: {mrkdwn(alt)}")
