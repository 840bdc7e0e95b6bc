"""The short web pages that email links open; all content is plain text."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from bot.domain.calls import Standing
from bot.domain.polls import Sheet
from bot.domain.practices import outside
from bot.domain.practices.follow_up import Question
from bot.domain.privacy import Choices
from bot.domain.rsvps import Replies
from templates import labels, site
from templates.documents.words import long_date
from templates.outlook import when
from templates.practices.words import parts_of
from templates.privacy.words import ELSEWHERE

SEND, NOTHING = "send", "nothing"
COMING = {"yes": "Yes", "maybe": "Maybe", "no": "No"}
_SUITS = {"yes": "Yes", "if_need_be": "If need be", "no": "No"}
_CHANGE = "Your answer has been saved. To change it, open the link again."


class Input(NamedTuple):
    """A text field with ``rows`` lines, or a single choice from ``choices``."""

    name: str
    label: str
    choices: Mapping[str, str] | None = None
    rows: int = 4


@dataclass(frozen=True, slots=True)
class Page:
    """A few lines and a form; the button pressed is submitted as ``do``.

    If ``file`` is set, the response is a JSON download instead.
    """

    title: str
    lines: Sequence[str] = ()
    buttons: Mapping[str, str] = field(default_factory=dict)
    inputs: Sequence[Input] = ()
    typed: Mapping[str, str] = field(default_factory=dict)
    hidden: Mapping[str, object] = field(default_factory=dict)
    errors: Mapping[str, str] = field(default_factory=dict)
    links: Mapping[str, str] = field(default_factory=dict)
    below: Sequence[str] = ()
    problem: str = ""
    group: str = "Convenor"
    whose: str = ""
    status: int = 200
    file: bytes = b""

    @property
    def html(self) -> str:
        """The rendered page, with no scripts or external resources."""
        return site.render("linked.html", page=self)


def thanks(said: str = _CHANGE) -> Page:
    """Return a confirmation page."""
    return Page("Thank you!", [said])


def refused(why: str, typed: Mapping[str, str], status: int) -> Page:
    """Return an error page that repeats the user's text so that it is not lost."""
    written = [typed.get(name, "") for name in ("what", "where", "result", "text")]
    lines = [why, "You wrote:", *written] if any(written) else [why]
    return Page("Sorry, that didn't work", lines, status=status)


def agreeing(notice: Sequence[str]) -> Page:
    """Return the email opt-in page."""
    what = (
        "You'll receive invitations, polls, surveys for your cluster and a weekly "
        "digest."
    )
    buttons = {SEND: "Yes, subscribe", NOTHING: "No, delete my address"}
    return Page("Take part by email?", [what], buttons, below=notice)


def settings(notice: Sequence[str], *, has_agreed: bool) -> Page:
    """Return the page for unsubscribing, renewing links and requesting one's data."""
    buttons = {
        NOTHING: "Unsubscribe from all emails",
        "renew": "Replace my links with new ones",
        "data": "Send me a link to my data",
    }
    more = {} if has_agreed else {SEND: "Send me the weekly digest too"}
    return Page("Your emails and data", (), buttons | more, below=notice)


def data(chosen: Choices, stored: Sequence[str]) -> Page:
    """Return the page that shows a person's stored data and privacy choices."""
    yes_or_no = {"yes": "Yes", "no": "No"}
    inputs = [Input(f"may_{each}", each.word, yes_or_no) for each in chosen.said]
    consents = {
        f"may_{e}": "yes" if given else "no" for e, given in chosen.said.items()
    }
    return Page(
        "Your data",
        [f"Everything stored about you is listed below. {ELSEWHERE}"],
        {SEND: "Save", "file": "Download my data", "preview": "Delete my data"},
        [Input("name", "Your name", rows=1), *inputs],
        typed={"name": chosen.name, **consents},
        below=stored,
    )


def meeting(found: Replies) -> Page:
    """Return the RSVP page."""
    held = found.meeting
    before = COMING.get(found.own or "")
    asks = (
        f"You replied: {before}. Would you like to change that?"
        if before
        else "Will you attend?"
    )
    return Page(
        held.title, [when(held.starts_local, held.zone), held.place, asks], COMING
    )


def poll(sheet: Sheet) -> Page:
    """Return the date poll page."""
    asked = sheet.poll
    return Page(
        asked.title,
        [
            (
                "When are you available? The meeting will last "
                f"{asked.duration_minutes} minutes."
            )
        ],
        {SEND: "Save"},
        [
            Input(f"slot_{each.id}", when(each.starts_local, asked.zone), _SUITS)
            for each in asked.slots
        ],
        typed={f"slot_{slot}": said for slot, said in sheet.answers.items()},
        hidden={"zone": asked.zone},
    )


def call(found: Standing) -> Page:
    """Return the survey page: a question, or the short practice form."""
    until = (
        f"Please answer by {long_date(found.last_day)}. The group will see your answer."
    )
    buttons = {SEND: "Send", NOTHING: "Nothing this time"}
    if not found.call.is_for_practices:
        before = {"text": found.own.text} if found.own else {}
        inputs = [Input("text", "Your cluster's answer")]
        return Page(found.call.text, [until], buttons, inputs, typed=before)
    inputs = [
        Input("title", "Title", rows=1),
        Input("what", "What do you do?"),
        Input("where", "Where?", rows=1),
        Input("result", "What was the result?"),
    ]
    lines = [until, "Please don't include anything that could identify a patient."]
    return Page(f"Practices about {found.call.text}", lines, buttons, inputs)


def question(found: Question, asked: outside.Question) -> Page:
    """Return the page that asks for one missing detail of an idea."""
    return Page(
        found.practice.content.title,
        [
            "One more detail is needed before this can go in the white paper.",
            asked.help,
        ],
        {SEND: "Save", NOTHING: "I don't know"},
        [Input("text", asked.label, asked.words if asked.is_listed else None)],
        hidden={"name": asked.name},
    )


def complete(found: Question) -> Page:
    """Return the page for checking and submitting a completed idea."""
    content = found.practice.content
    declaration = (
        "By submitting, you confirm that you may share this text, that it may be "
        f"published under {labels.LICENCES.get(found.licence, found.licence)}, and "
        "that it doesn't identify any patient."
    )
    parts = (f"{name}: {text}" for name, text, _ in parts_of(content))
    return Page(
        content.title,
        [*filter(None, [content.summary]), *parts, declaration],
        {SEND: "Submit"},
        hidden={"revision": found.practice.revision},
    )


def added(workspace: str, *, days: int) -> Page:
    """Return the page shown after installation."""
    first = "In your group's channel, type /invite @Convenor and then /sig setup."
    last = (
        f"If you remove the app, all your groups' data will be deleted after {days} "
        "days."
    )
    return Page(f"Convenor has been added to {workspace}", [first], below=[last])


def not_added(why: str, *, again: str) -> Page:
    """Return the page shown when installation fails."""
    return Page(
        "Convenor wasn't installed", [why], links={again: "Try again"}, status=400
    )
