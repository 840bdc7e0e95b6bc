"""Survey modals: new survey, preview, answer and deadline extension."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain import surveys as survey_rules
from bot.domain.common.form_input import FormValues
from bot.domain.surveys import (
    NAMED,
    PRACTICES,
    QUESTION,
    SurveyDefaults,
    SurveyDraft,
    SurveyView,
)
from templates.common import forms
from templates.common.forms import ModalState, StateKey
from templates.common.messages import pack_lines
from templates.common.text import mrkdwn, truncate
from templates.common.words import long_date
from templates.surveys import messages as survey_messages

NEW = "call_new"
SEND = "call_send"
ANSWER_FORM = "call_say"
DEADLINE_FORM = "call_more_time"
_KINDS = {
    QUESTION: "An answer to a question",
    PRACTICES: "Practices on a theme",
}
_EXAMPLE = "What would help you most next year?"
_NOTE = (
    "I won't message anyone at night, and I'll send one reminder to those who haven't "
    "answered. The channel will see the number of answers and, at the end, the "
    "results."
)
_CHOICES_HINT = (
    f"One per line, up to {survey_rules.MAX_CHOICES}. Each cluster selects one, and "
    "you get a chart. Leave this blank for answers in their own words."
)
_CHOICES_LIMIT = 1000
_NAME_LIMIT = 150


@dataclass(frozen=True, kw_only=True)
class SurveyModalState(ModalState):
    """State of a survey modal.

    ``nonce`` makes a repeated submission idempotent. ``kind``, ``text``, ``choices``
    and ``until`` carry the input through the read-only preview.
    """

    sig_id: Annotated[int, StateKey("g")] = 0
    nonce: Annotated[str, StateKey("n")] = ""
    call_id: Annotated[int, StateKey("i")] = 0
    kind: Annotated[str, StateKey("k")] = ""
    text: Annotated[str, StateKey("t")] = ""
    choices: Annotated[str, StateKey("o")] = ""
    until: Annotated[str, StateKey("d")] = ""

    @property
    def values(self) -> FormValues:
        """The input as form values."""
        return {
            "kind": self.kind,
            "text": self.text,
            "choices": self.choices,
            "until": self.until,
        }


def new(state: SurveyModalState, defaults: SurveyDefaults) -> View:
    """Return the modal for a new survey."""
    kind = PRACTICES if defaults.is_for_practices else QUESTION
    blocks = (
        forms.radios("kind", "What are you asking for?", _KINDS, kind, required=True),
        forms.text(
            "text",
            "Question or theme",
            defaults.text,
            limit=survey_rules.TEXT_LIMIT,
            placeholder=_EXAMPLE,
            required=True,
        ),
        forms.text(
            "choices",
            "Choices",
            "\n".join(defaults.choices),
            limit=_CHOICES_LIMIT,
            lines=True,
            hint=_CHOICES_HINT,
        ),
        _until(defaults.until),
    )
    return forms.modal(NEW, state, blocks, title="Ask all clusters", submit="Preview")


def preview(state: SurveyModalState, draft: SurveyDraft) -> View:
    """Return the preview of the survey and its recipients."""
    contacts = [
        (name, f"<@{account}>") for name, account in draft.recipients.items() if account
    ]
    contacts += [(name, "by email") for name in draft.by_mail]
    recipients = [
        f"• {mrkdwn(truncate(name, _NAME_LIMIT))}: {contact}"
        for name, contact in contacts
    ]
    unreachable = [name for name in draft.recipients if name not in dict(contacts)]
    until = long_date(draft.last_day)
    head = f"Each of these people will be asked privately to answer by {until}:"
    prefix = "Practices about " if draft.survey.is_for_practices else ""
    choices = survey_messages.choice_lines(draft.survey)
    lines = [f">{prefix}{mrkdwn(draft.survey.text)}", *choices, head, *recipients]
    names = ", ".join(mrkdwn(truncate(name, _NAME_LIMIT)) for name in unreachable)
    warning = (
        f":warning: *I have no one to contact at:* {names}. Only confirmed members "
        "are asked. See `/sig members`; newcomers to confirm are on the Home tab."
    )
    blocks = pack_lines(lines), warning if unreachable else "", forms.note(_NOTE)
    title = "Preview survey"
    return forms.modal(SEND, state, blocks, title=title, submit="Send", close="Back")


def answer(state: SurveyModalState, view: SurveyView) -> View:
    """Return the modal for answering on behalf of a cluster."""
    own = view.own
    name_option = {NAMED: "Show my name next to the answer"}
    blocks = (
        f"*{mrkdwn(view.survey.text)}*",
        _answer_input(view),
        forms.checkboxes(
            "name",
            "Your name",
            name_option,
            name_option if own and own.is_named else (),
        ),
        forms.note(
            "The group will see the answer with your cluster's name. You can change "
            f"it until {survey_messages.closing_date(view)}; only the latest answer "
            "counts."
        ),
    )
    return forms.modal(ANSWER_FORM, state, blocks, title="Your answer", submit="Send")


def extend_deadline(state: SurveyModalState, view: SurveyView, today: date) -> View:
    """Return the modal for changing the closing date, prefilled with a valid one."""
    day = (
        view.last_day
        if view.last_day > today
        else survey_rules.default_closing_date(today)
    )
    blocks = survey_messages.subject(view), _until(day)
    return forms.modal(DEADLINE_FORM, state, blocks, title="Extend deadline")


def _answer_input(view: SurveyView) -> Block:
    label = "Your cluster's answer"
    text = view.own.text if view.own else ""
    if view.survey.choices:
        labels = {choice: choice for choice in view.survey.choices}
        return forms.radios("text", label, labels, text, required=True)
    return forms.text(
        "text",
        label,
        text,
        limit=survey_rules.ANSWER_LIMIT,
        lines=True,
        hint="Leave this blank if you have nothing to add.",
    )


def _until(day: date) -> Block:
    return forms.date_picker("until", "Closing date", day, required=True)
