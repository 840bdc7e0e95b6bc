"""`/sig privacy`: the notice, and what one can do with one's data."""

import json
from collections.abc import Mapping, Sequence
from typing import Any

from slack_sdk.models.blocks import ButtonElement, SectionBlock
from slack_sdk.models.views import View

from bot.domain.privacy import NAME_LIMIT, Choices, Consent, Copy
from bot.domain.sigs import Person
from templates import forms
from templates.documents.words import count
from templates.files import File, Sending
from templates.forms import About
from templates.messages import Post, Sure, blocks_of, button, paragraph, section
from templates.privacy import words
from templates.privacy.words import Parts
from templates.text import mrkdwn

READ, MINE = "privacy_read", "privacy_mine"
SHOW, SEND, CHOOSE = "privacy_show", "privacy_send", "privacy_choose"
PREVIEW, OTHER, ERASE = "privacy_preview", "privacy_other", "privacy_erase"
SHORT = (
    "*Your data in this group:* I keep your Slack id and what you answer here, to run "
    "the group. You can see it, correct it or have it deleted."
)
_SURE = Sure(
    "Delete for good?", "This cannot be undone.", "Delete", "Keep", is_danger=True
)
_IN_MENU = 100

_NOT_TAKEN = "Slack did not take the files. Please try again, or ask the chair."
SENDING = Sending(
    coming="It comes to you in our direct messages.",
    making="Putting your data together…",
    done="Your data, for you alone.",
    refused=_NOT_TAKEN,
    uncertain=_NOT_TAKEN,
    nowhere="I cannot write to you directly. Please ask the chair.",
)


def short(sig_id: int) -> SectionBlock:
    """Say in one line what happens with somebody's data; the rest is a press away."""
    return section(SHORT, button("Read more", READ, sig_id))


def notice(parts: Parts, chairs: Sequence[Person], *buttons: ButtonElement) -> Post:
    """Return the notice, with whom to ask."""
    contacts = [f"<@{each.user_id}>" for each in chairs if each.user_id]
    asking = " or ".join(contacts) or "the chair of the group"
    return _post(parts, *buttons, last=f"Questions? Ask {asking}.")


def rights(sig_id: int, *, leads: bool) -> Sequence[ButtonElement]:
    """Return a button for each right."""
    offered = {SHOW: "See my data", CHOOSE: "Correct and choose", PREVIEW: "Delete me"}
    offered |= {OTHER: "Delete somebody who asked"} if leads else {}
    return [button(said, action, sig_id) for action, said in offered.items()]


def stored(found: Copy, sig_id: int) -> Post:
    """Show what there is; the files have all of it."""
    return _post(words.overview(found), button("Send me all of it", SEND, sig_id))


def files(group: str, found: Copy) -> Sequence[File]:
    """Return the copy: to read, and for programs."""
    text = "\n".join([f"Your data in {group}", *words.lines(words.stored(found)), ""])
    made = {"my-data.txt": text.encode(), "my-data.json": words.as_json(group, found)}
    return [File(name=name, title=name, content=data) for name, data in made.items()]


def choices_form(about: About, found: Choices) -> View:
    """Ask for the name and each consent; the form remembers which it offers."""
    offered = {str(each): each.word for each in found.said}
    ticked = [each for each, is_given in found.said.items() if is_given]
    blocks = (
        forms.text("name", "Your name", found.name, limit=NAME_LIMIT),
        forms.ticks("consents", "What I may do", offered, ticked),
        forms.note(f"{words.ELSEWHERE} E-mails: `/sig mail`. Texts: `/practice mine`."),
    )
    meta = {"c": about.channel, "g": about.record_id, "offered": [*offered]}
    return forms.modal(CHOOSE, meta, blocks, title="Correct and choose")


def read_choices(view: Mapping[str, Any]) -> Mapping[Consent, bool]:
    """Read what was said to each consent that was offered."""
    ticked = forms.read_typed(view).get("consents") or ()
    return {Consent(each): each in ticked for each in forms.unpacked(view)["offered"]}


def other_form(about: About, people: Sequence[Person]) -> View:
    """Ask who wants to be deleted; Slack's own menu has no deactivated accounts."""
    listed = sorted(people, key=lambda e: bool(e.user_id) and e.state == "active")
    names = {
        str(e.id): e.display_name or e.user_id or str(e.key) for e in listed[:_IN_MENU]
    }
    hint = "First and last name, as in minutes. Several: with commas between them."
    blocks = (
        forms.person("account", "Who, in Slack", None),
        forms.menu("person", "Or without Slack", names, None),
        forms.text("names", "Other spellings", None, limit=200, hint=hint),
    )
    meta = {"c": about.channel, "g": about.record_id}
    return forms.modal(OTHER, meta, blocks, title="Delete somebody", submit="Preview")


def preview(parts: Parts, sig_id: int, person: Person, names: Sequence[str]) -> Post:
    """Show what deleting does, with the button that does it."""
    value = json.dumps({"g": sig_id, "p": person.id, "n": names}, ensure_ascii=False)
    who = f"<@{person.user_id}>" if person.user_id else mrkdwn(person.display_name)
    erase = button("Delete", ERASE, value, sure=_SURE, style="danger")
    return _post(parts, erase, last=f"Delete the data of {who}?")


def swept(total: int) -> Post:
    """Tell the secretariat that what was over has gone."""
    return paragraph(
        f"I deleted {count(total, 'entry', 'entries')} kept long enough. I "
        "look each night and tell you once a month; `/sig privacy` has the periods."
    )


def _post(parts: Parts, *buttons: ButtonElement, last: str = "") -> Post:
    said = [f"*{head}:* {mrkdwn(text)}" for head, text in parts.items()]
    said += [last] if last else []
    return Post(text="\n".join(said), blocks=blocks_of(said, buttons))
