"""The short web pages that email links open; all content is plain text."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from bot.domain.common.privacy import PrivacyChoices
from bot.domain.meetings.rsvps import RsvpView
from bot.domain.polls import VoterAnswers
from bot.domain.practices import offline_form
from bot.domain.practices.follow_ups import FollowUpQuestion
from bot.domain.surveys import SurveyView
from templates.common.words import long_date
from templates.email.outlook import when
from templates.group import labels as group_labels
from templates.overview.privacy_texts import ASK_THE_CHAIR
from templates.practices.formatting import parts_of
from templates.whitepaper import site

SEND, NOTHING = "send", "nothing"
RSVP_LABELS = {"yes": "Yes", "maybe": "Maybe", "no": "No"}
_AVAILABILITY_LABELS = {"yes": "Yes", "if_need_be": "If need be", "no": "No"}
_CHANGE = "Your answer has been saved. To change it, open the link again."


class WebInput(NamedTuple):
    """A text field with ``rows`` lines, or a single choice from ``choices``."""

    name: str
    label: str
    choices: Mapping[str, str] | None = None
    rows: int = 4


@dataclass(frozen=True, slots=True)
class WebPage:
    """A few lines and a form; the button pressed is submitted as ``do``.

    If ``file`` is set, the response is a JSON download instead.
    """

    title: str
    lines: Sequence[str] = ()
    buttons: Mapping[str, str] = field(default_factory=dict)
    inputs: Sequence[WebInput] = ()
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


def thanks(text: str = _CHANGE) -> WebPage:
    """Return a confirmation page."""
    return WebPage("Thank you!", [text])


def error_page(why: str, typed: Mapping[str, str], status: int) -> WebPage:
    """Return an error page that repeats the user's text so that it is not lost."""
    written = [typed.get(name, "") for name in ("what", "where", "result", "text")]
    lines = [why, "You wrote:", *written] if any(written) else [why]
    return WebPage("Sorry, that didn't work", lines, status=status)


def opt_in(notice: Sequence[str]) -> WebPage:
    """Return the email opt-in page."""
    what = (
        "You'll receive invitations, polls, surveys for your cluster and a weekly "
        "digest."
    )
    buttons = {SEND: "Yes, subscribe", NOTHING: "No, delete my address"}
    return WebPage("Take part by email?", [what], buttons, below=notice)


def settings(notice: Sequence[str], *, has_agreed: bool) -> WebPage:
    """Return the page for unsubscribing, renewing links and requesting one's data."""
    buttons = {
        NOTHING: "Unsubscribe from all emails",
        "renew": "Replace my links with new ones",
        "data": "Send me a link to my data",
    }
    more = {} if has_agreed else {SEND: "Send me the weekly digest too"}
    return WebPage("Your emails and data", (), buttons | more, below=notice)


def data(chosen: PrivacyChoices, stored: Sequence[str]) -> WebPage:
    """Return the page that shows a person's stored data and privacy choices."""
    yes_or_no = {"yes": "Yes", "no": "No"}
    inputs = [WebInput(f"may_{each}", each.word, yes_or_no) for each in chosen.said]
    consents = {
        f"may_{e}": "yes" if given else "no" for e, given in chosen.said.items()
    }
    return WebPage(
        "Your data",
        [f"Everything stored about you is listed below. {ASK_THE_CHAIR}"],
        {SEND: "Save", "file": "Download my data", "preview": "Delete my data"},
        [WebInput("name", "Your name", rows=1), *inputs],
        typed={"name": chosen.name, **consents},
        below=stored,
    )


def meeting(view: RsvpView) -> WebPage:
    """Return the RSVP page."""
    held = view.meeting
    before = RSVP_LABELS.get(view.own or "")
    asks = (
        f"You replied: {before}. Would you like to change that?"
        if before
        else "Will you attend?"
    )
    return WebPage(
        held.title, [when(held.starts_local, held.zone), held.place, asks], RSVP_LABELS
    )


def poll(sheet: VoterAnswers) -> WebPage:
    """Return the date poll page."""
    asked = sheet.poll
    return WebPage(
        asked.title,
        [
            (
                "When are you available? The meeting will last "
                f"{asked.duration_minutes} minutes."
            )
        ],
        {SEND: "Save"},
        [
            WebInput(
                f"slot_{each.id}",
                when(each.starts_local, asked.zone),
                _AVAILABILITY_LABELS,
            )
            for each in asked.slots
        ],
        typed={f"slot_{slot}": said for slot, said in sheet.answers.items()},
        hidden={"zone": asked.zone},
    )


def survey(view: SurveyView) -> WebPage:
    """Return the survey page: a question, or the short practice form."""
    until = (
        f"Please answer by {long_date(view.last_day)}. The group will see your answer."
    )
    buttons = {SEND: "Send", NOTHING: "Nothing this time"}
    if not view.call.is_for_practices:
        before = {"text": view.own.text} if view.own else {}
        inputs = [WebInput("text", "Your cluster's answer")]
        return WebPage(view.call.text, [until], buttons, inputs, typed=before)
    inputs = [
        WebInput("title", "Title", rows=1),
        WebInput("what", "What do you do?"),
        WebInput("where", "Where?", rows=1),
        WebInput("result", "What was the result?"),
    ]
    lines = [until, "Please don't include anything that could identify a patient."]
    return WebPage(f"Practices about {view.call.text}", lines, buttons, inputs)


def question(
    follow_up: FollowUpQuestion, form_question: offline_form.FormQuestion
) -> WebPage:
    """Return the page that asks for one missing detail of an idea."""
    return WebPage(
        follow_up.practice.content.title,
        [
            "One more detail is needed before this can go in the white paper.",
            form_question.help,
        ],
        {SEND: "Save", NOTHING: "I don't know"},
        [
            WebInput(
                "text",
                form_question.label,
                form_question.words if form_question.is_listed else None,
            )
        ],
        hidden={"name": form_question.name},
    )


def complete(follow_up: FollowUpQuestion) -> WebPage:
    """Return the page for checking and submitting a completed idea."""
    content = follow_up.practice.content
    declaration = (
        "By submitting, you confirm that you may share this text, that it may be "
        "published under "
        f"{group_labels.LICENCES.get(follow_up.licence, follow_up.licence)}, and "
        "that it doesn't identify any patient."
    )
    parts = (f"{name}: {text}" for name, text, _ in parts_of(content))
    return WebPage(
        content.title,
        [*filter(None, [content.summary]), *parts, declaration],
        {SEND: "Submit"},
        hidden={"revision": follow_up.practice.revision},
    )


def installed(workspace: str, *, days: int) -> WebPage:
    """Return the page shown after installation."""
    first = "In your group's channel, type /invite @Convenor and then /sig setup."
    last = (
        f"If you remove the app, all your groups' data will be deleted after {days} "
        "days."
    )
    return WebPage(f"Convenor has been added to {workspace}", [first], below=[last])


def install_failed(why: str, *, again: str) -> WebPage:
    """Return the page shown when installation fails."""
    return WebPage(
        "Convenor wasn't installed", [why], links={again: "Try again"}, status=400
    )
