"""The short web pages that email links open; all content is plain text."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from bot.domain.common.personal_data.privacy import PrivacyChoices
from bot.domain.meetings.rsvps import RsvpView
from bot.domain.polls import VoterAnswers
from bot.domain.practices import Practice, PracticeStatus, offline_form
from bot.domain.practices.content import LABELS, PLACE_LABEL
from bot.domain.practices.corrections import TEXT_FIELDS
from bot.domain.practices.difficulties import DIFFICULTY_KINDS
from bot.domain.practices.excerpts import EXCERPT_FIELDS, REMOVED, sentence_choices
from bot.domain.practices.follow_ups import FollowUpQuestion
from bot.domain.surveys import SurveyView
from templates.email.upcoming import format_time
from templates.group import labels as group_labels
from templates.overview.privacy_texts import ASK_THE_CHAIR
from templates.practices import follow_ups, sentence_menus
from templates.practices.formatting import sections_of
from templates.surveys.messages import closing_date
from templates.whitepaper.site import builder as site_builder

SEND = "send"
NOTHING = "nothing"
LESSONS = "lessons"
RSVP_LABELS = {"yes": "Yes", "maybe": "Maybe", "no": "No"}
_AVAILABILITY_LABELS = {"yes": "Yes", "if_need_be": "If need be", "no": "No"}
_TEXT_INPUTS = ("what", "where", "result", "text", "reason", *TEXT_FIELDS)
_LEAVING = (
    "You take part only by email, so if you unsubscribe you also leave the group. Your "
    "contributions will be kept. To come back, you'll need a new invitation."
)
_CHANGE = "Your answer has been saved. To change it, open the link again."


class WebInput(NamedTuple):
    """A text field with ``rows`` lines, or one or several of ``choices``."""

    name: str
    label: str
    choices: Mapping[str, str] | None = None
    rows: int = 4
    is_multiple: bool = False


@dataclass(frozen=True, slots=True)
class WebPage:
    """A few lines and a form; the button pressed is submitted as ``do``.

    If ``file`` is set, the response is a download instead.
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
    file_name: str = "my-data.json"

    @property
    def html(self) -> str:
        """The rendered page, with no scripts or external resources."""
        return site_builder.render("linked.html", page=self)


def thanks(text: str = _CHANGE) -> WebPage:
    """Return a confirmation page."""
    return WebPage("Thank you!", [text])


def error_page(message: str, values: Mapping[str, str], status: int) -> WebPage:
    """Return an error page that repeats the user's text so that it is not lost."""
    texts = [values.get(name, "") for name in _TEXT_INPUTS]
    lines = [message, "You wrote:", *texts] if any(texts) else [message]
    return WebPage("Sorry, that didn't work", lines, status=status)


def contact_warning(contacts: Mapping[str, Sequence[str]]) -> str:
    """Warn about the possible contact details in each field."""
    excerpts = ", ".join(sorted(set().union(*contacts.values())))
    return (
        f"This looks like contact details or a personal ID number: {excerpts}. Remove "
        "it, or select Send again to keep it."
    )


def opt_in(notice: Sequence[str]) -> WebPage:
    """Return the email opt-in page."""
    text = (
        "You'll receive invitations, minutes, polls, surveys and votes for your "
        "cluster, news about your contributions and a weekly digest."
    )
    buttons = {SEND: "Yes, subscribe", NOTHING: "No, delete my address"}
    return WebPage("Take part by email?", [text], buttons, below=notice)


def guest_opt_in(notice: Sequence[str]) -> WebPage:
    """Return the opt-in page for a guest, who gets invitations in any case."""
    text = (
        "While you're a guest, you'll receive each newly published edition and a "
        "weekly digest. Either way, you'll hear about your own action items, and get "
        "a meeting's minutes if the chair chooses to send them to you."
    )
    buttons = {SEND: "Yes, subscribe"}
    return WebPage("Get the white paper by email?", [text], buttons, below=notice)


def settings(
    notice: Sequence[str], *, has_agreed: bool, is_in_slack: bool = True
) -> WebPage:
    """Return the page for unsubscribing, renewing links and requesting one's data."""
    buttons = {
        NOTHING: "Unsubscribe from all emails",
        "renew": "Replace my links with new ones",
        "data": "Send me a link to my data",
    }
    lines = []
    if not has_agreed:
        buttons[SEND] = "Send me the weekly digest and the published paper too"
        lines.append(
            "A subscription also covers news about your action items, and any minutes "
            "that the chair sends you."
        )
    if not is_in_slack:
        buttons[NOTHING] = "Unsubscribe and leave the group"
        lines.append(_LEAVING)
    return WebPage("Your emails and data", lines, buttons, below=notice)


def data(choices: PrivacyChoices, stored: Sequence[str]) -> WebPage:
    """Return the page that shows a person's stored data and privacy choices."""
    yes_or_no = {"yes": "Yes", "no": "No"}
    inputs = [WebInput(f"may_{key}", key.word, yes_or_no) for key in choices.consents]
    consents = {
        f"may_{key}": "yes" if is_given else "no"
        for key, is_given in choices.consents.items()
    }
    return WebPage(
        "Your data",
        [f"Everything stored about you is listed below. {ASK_THE_CHAIR}"],
        {SEND: "Save", "file": "Download my data", "preview": "Delete my data"},
        [WebInput("name", "Your name", rows=1), *inputs],
        typed={"name": choices.name, **consents},
        below=stored,
    )


def meeting(view: RsvpView) -> WebPage:
    """Return the RSVP page."""
    record = view.meeting
    before = RSVP_LABELS.get(view.own_reply or "")
    prompt = (
        f"You replied: {before}. Would you like to change that?"
        if before
        else "Will you attend?"
    )
    return WebPage(
        record.title,
        [format_time(record.starts_local, record.zone), record.place, prompt],
        RSVP_LABELS,
    )


def poll(ballot: VoterAnswers) -> WebPage:
    """Return the date poll page."""
    record = ballot.poll
    return WebPage(
        record.title,
        [
            (
                "When are you available? The meeting will last "
                f"{record.duration_minutes} minutes."
            )
        ],
        {SEND: "Save"},
        [
            WebInput(
                f"slot_{slot.id}",
                format_time(slot.starts_local, record.zone),
                _AVAILABILITY_LABELS,
            )
            for slot in record.slots
        ],
        typed={f"slot_{slot}": answer for slot, answer in ballot.answers.items()},
        hidden={"zone": record.zone},
    )


def survey(view: SurveyView) -> WebPage:
    """Return the survey page: a question, or the short practice form."""
    until = f"Please answer by {closing_date(view)}. The group will see your answer."
    buttons = {SEND: "Send", NOTHING: "Nothing this time"}
    if not view.survey.is_for_practices:
        before = {"text": view.own.text} if view.own else {}
        choices = {choice: choice for choice in view.survey.choices or ()}
        inputs = [WebInput("text", "Your cluster's answer", choices)]
        return WebPage(view.survey.text, [until], buttons, inputs, typed=before)
    inputs = [
        WebInput("title", "Title", rows=1),
        WebInput("what", LABELS["description"]),
        WebInput("where", f"{PLACE_LABEL}, with its country", rows=1),
        WebInput("result", LABELS["evidence"]),
    ]
    lines = [until, "Please don't include anything that could identify a patient."]
    lines.append("If your text states the result, you can select that sentence next.")
    return WebPage(f"Practices about {view.survey.text}", lines, buttons, inputs)


def shared(practice: Practice, *, consent_url: str, edit_url: str) -> WebPage:
    """Confirm a shared practice, and link to the next steps."""
    lines = [f"It has been shared with the group as {practice.ref}."]
    links = {}
    if practice.status is PracticeStatus.IDEA:
        lines.append("It can only go in the white paper with your permission.")
        links[consent_url] = "Next: check it and allow publication"
    links[edit_url] = "Add details (save this link to do it later)"
    return WebPage("Thank you!", lines, links=links)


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
                form_question.options if form_question.is_listed else None,
            ),
            *sentence_input(follow_up.practice, form_question.name),
            *removed_input(follow_up.practice, form_question.name),
        ],
        hidden={"name": form_question.name, "version": follow_up.practice.revision},
    )


def lessons(practice: Practice, *, confirmation: str = "") -> WebPage:
    """Return the page that asks for the main difficulty, its kind and advice."""
    content = practice.content
    kinds = "difficulty_kinds"
    inputs = [
        WebInput("difficulties", LABELS["difficulties"]),
        *sentence_input(practice, "difficulties"),
        WebInput(kinds, LABELS[kinds], DIFFICULTY_KINDS, is_multiple=True),
        WebInput("transfer", LABELS["transfer"]),
        *sentence_input(practice, "transfer"),
        *removed_input(practice, "difficulties", "transfer"),
    ]
    typed = {f"{kinds}:{kind}": "on" for kind in content.difficulty_kinds}
    typed |= {"difficulties": content.difficulties, "transfer": content.transfer}
    return WebPage(
        content.title,
        [confirmation, f"{follow_ups.LESSONS_QUESTION} {follow_ups.LESSONS_PURPOSE}"],
        {SEND: "Save"},
        inputs,
        typed=typed,
        hidden={"name": LESSONS, "version": practice.revision},
    )


def answered_before(page: WebPage, values: Mapping[str, str]) -> WebPage:
    """Show what is saved to someone who has sent an outdated page."""
    texts = [values.get(name, "") for name in _TEXT_INPUTS]
    wrote = ["You wrote:", *texts] if any(texts) else []
    problem = (
        "This has already been answered, so I haven't changed anything. The saved "
        "answer is below, and you can change it there."
    )
    return replace(page, problem=problem, lines=wrote)


def removed_input(practice: Practice, *names: str) -> list[WebInput]:
    texts = (
        getattr(practice.content, name) for name in names if name in EXCERPT_FIELDS
    )
    label = sentence_menus.REMOVED_LABEL
    choice = WebInput(REMOVED, label, sentence_menus.REMOVED_OPTIONS)
    return [choice] if any(texts) else []


def sentence_input(practice: Practice, field: str) -> list[WebInput]:
    if field not in EXCERPT_FIELDS:
        return []
    choices = sentence_choices(practice.content, field)
    name = sentence_menus.menu_name(field)
    checkboxes = WebInput(name, sentence_menus.LABEL, choices, is_multiple=True)
    return [checkboxes] if choices else []


def complete(follow_up: FollowUpQuestion) -> WebPage:
    """Return the page for checking and submitting a completed idea."""
    content = follow_up.practice.content
    declaration = (
        "By submitting, you confirm that you may share this text, that it may be "
        "published under "
        f"{group_labels.LICENCES.get(follow_up.licence, follow_up.licence)}, and "
        "that it doesn't identify any patient."
    )
    parts = (f"{name}: {text}" for name, text, _ in sections_of(content))
    return WebPage(
        content.title,
        [*filter(None, [content.summary]), *parts, declaration],
        {SEND: "Submit"},
        hidden={"revision": follow_up.practice.revision, "licence": follow_up.licence},
    )


def installed(workspace: str, *, days: int) -> WebPage:
    """Return the page shown after installation."""
    first = "In your group's channel, type /invite @Convenor and then /sig setup."
    last = (
        f"If you remove the app, all your groups' data will be deleted after {days} "
        "days."
    )
    return WebPage(f"Convenor has been added to {workspace}", [first], below=[last])


def install_failed(message: str, *, retry_url: str) -> WebPage:
    """Return the page shown when installation fails."""
    return WebPage(
        "Convenor wasn't installed",
        [message],
        links={retry_url: "Try again"},
        status=400,
    )
