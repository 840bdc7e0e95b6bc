"""`/sig privacy`: the privacy notice and views for exercising data rights."""

import json
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Self

from slack_sdk.models.blocks import ButtonElement
from slack_sdk.models.views import View

from bot.domain.common.personal_data.privacy import (
    NAME_LIMIT,
    Consent,
    PersonalData,
    PrivacyChoices,
)
from bot.domain.group.models import Person
from templates.common import forms
from templates.common.button_values import read_number, read_texts
from templates.common.files import DeliveryMessages, OutgoingFile
from templates.common.forms import RecordModalState
from templates.common.messages import (
    Confirm,
    Post,
    blocks_of,
    button,
    paragraph,
    read_value,
)
from templates.common.text import mrkdwn
from templates.common.words import count
from templates.overview import privacy_texts
from templates.overview.privacy_texts import TextByHeading

MINE = "privacy_mine"
SHOW = "privacy_show"
SEND = "privacy_send"
CHOOSE = "privacy_choose"
PREVIEW = "privacy_preview"
OTHER = "privacy_other"
ERASE = "privacy_erase"
_CONFIRM_DELETE = Confirm(
    "Delete permanently?", "This can't be undone.", "Delete", "Cancel", is_danger=True
)
_MAX_OPTIONS = 100

_UPLOAD_FAILED = (
    "The files couldn't be uploaded to Slack. Please try again, or ask the chair."
)
SENDING = DeliveryMessages(
    started="I'll send it to you in a direct message.",
    progress="Preparing your data…",
    done="Here's your data. Only you can see it.",
    refused=_UPLOAD_FAILED,
    uncertain=_UPLOAD_FAILED,
    unreachable="I can't send you a direct message. Please ask the chair.",
)


def notice(
    parts: TextByHeading, chairs: Sequence[Person], *buttons: ButtonElement
) -> Post:
    """Return the full privacy notice, naming the chairs as contacts."""
    contacts = [f"<@{chair.user_id}>" for chair in chairs if chair.user_id]
    contact = " or ".join(contacts) or "the group's chair"
    return _post(parts, *buttons, last=f"Questions? Ask {contact}.")


def rights_buttons(sig_id: int, *, is_leader: bool) -> Sequence[ButtonElement]:
    """Return a button for each data right."""
    labels = {
        SHOW: "View my data",
        CHOOSE: "Name and consent",
        PREVIEW: "Delete my data",
    }
    labels |= {OTHER: "Delete someone's data"} if is_leader else {}
    return [button(label, action, sig_id) for action, label in labels.items()]


def data_summary(data: PersonalData, sig_id: int) -> Post:
    """Return a summary of a person's data, with a button for the full copy."""
    return _post(
        privacy_texts.overview(data), button("Send me a full copy", SEND, sig_id)
    )


def files(group: str, personal_data: PersonalData) -> Sequence[OutgoingFile]:
    """Return a person's data as a text file and a JSON file."""
    text = "\n".join(
        [
            f"Your data in {group}",
            *privacy_texts.lines(privacy_texts.stored(personal_data)),
            "",
        ]
    )
    contents = {
        "my-data.txt": text.encode(),
        "my-data.json": privacy_texts.as_json(group, personal_data),
    }
    return [
        OutgoingFile(name=name, title=name, content=data)
        for name, data in contents.items()
    ]


def choices_form(state: RecordModalState, choices: PrivacyChoices) -> View:
    """Return the name and consent modal; its metadata lists the consents offered."""
    labels = {str(key): key.word for key in choices.consents}
    ticked = [key for key, is_given in choices.consents.items() if is_given]
    blocks = (
        forms.text("name", "Your name", choices.name, limit=NAME_LIMIT),
        forms.checkboxes("consents", "I allow Convenor to", labels, ticked),
        forms.note(
            f"{privacy_texts.ASK_THE_CHAIR} Manage emails with `/sig mail` and your "
            "practices with `/practice mine`."
        ),
    )
    meta = {"c": state.channel, "g": state.record_id, "offered": [*labels]}
    return forms.modal(CHOOSE, meta, blocks, title="Name and consent")


def read_choices(view: Mapping[str, Any]) -> Mapping[Consent, bool]:
    """Return whether each consent offered was ticked."""
    ticked = forms.read_values(view).get("consents") or ()
    return {
        Consent(key): key in ticked for key in forms.unpack_metadata(view)["offered"]
    }


def other_form(state: RecordModalState, people: Sequence[Person]) -> View:
    """Return the modal for selecting whose data to delete.

    It has a second menu because Slack's user picker omits deactivated accounts.
    """
    ordered = sorted(people, key=lambda p: bool(p.user_id) and p.state == "active")
    names = {
        str(p.id): p.display_name or p.user_id or str(p.key)
        for p in ordered[:_MAX_OPTIONS]
    }
    hint = (
        "First and last name, as written in the minutes. Separate several with commas."
    )
    blocks = (
        forms.user_select("account", "Slack account", None),
        forms.menu("person", "Or someone not on Slack", names, None),
        forms.text(
            "names", "Other spellings of their name", None, limit=200, hint=hint
        ),
    )
    meta = {"c": state.channel, "g": state.record_id}
    return forms.modal(
        OTHER, meta, blocks, title="Delete someone's data", submit="Preview"
    )


class EraseButton(NamedTuple):
    """The person whose data a button deletes, and the spellings of their name."""

    sig_id: int
    person_id: int
    names: Sequence[str]

    @classmethod
    def parse(cls, text: str) -> Self:
        """Read a value, or raise ``MalformedValueError``."""
        payload = read_value(text)
        return cls(
            sig_id=read_number(payload.get("g")),
            person_id=read_number(payload.get("p")),
            names=read_texts(payload.get("n")),
        )

    def __str__(self) -> str:
        payload = {"g": self.sig_id, "p": self.person_id, "n": self.names}
        return json.dumps(payload, ensure_ascii=False)


def preview(
    parts: TextByHeading, sig_id: int, person: Person, names: Sequence[str]
) -> Post:
    """Return the erasure preview with the Delete button."""
    value = EraseButton(sig_id, person.id, names)
    name = f"<@{person.user_id}>" if person.user_id else mrkdwn(person.display_name)
    erase = button("Delete", ERASE, value, confirm=_CONFIRM_DELETE, style="danger")
    return _post(parts, erase, last=f"Delete all data about {name}?")


def retention_report(total: int) -> Post:
    """Notify the secretariat that expired data has been deleted."""
    return paragraph(
        f"I've deleted {count(total, 'expired entry', 'expired entries')}. I check "
        "every night, but report only the first deletion of each month. See "
        "`/sig privacy` for the retention periods."
    )


def _post(parts: TextByHeading, *buttons: ButtonElement, last: str = "") -> Post:
    lines = [f"*{head}:* {mrkdwn(text)}" for head, text in parts.items()]
    lines += [last] if last else []
    return Post(text="\n".join(lines), blocks=blocks_of(lines, buttons))
