"""The short pages that links in e-mails lead to; all their words are plain text."""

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
_CHANGE = "Your answer is saved. Open the link again to change it."


class Input(NamedTuple):
    """A text of so many rows, or one of some choices."""

    name: str
    label: str
    choices: Mapping[str, str] | None = None
    rows: int = 4


@dataclass(frozen=True, slots=True)
class Page:
    """A few lines and a form; the button that is pressed comes back as ``do``.

    With a ``file`` it is JSON to be saved instead.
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
        """The whole page: no script, nothing from elsewhere."""
        return site.render("linked.html", page=self)


def thanks(said: str = _CHANGE) -> Page:
    """Say that it is saved."""
    return Page("Thank you!", [said])


def refused(why: str, typed: Mapping[str, str], status: int) -> Page:
    """Say why nothing was saved, and give back what was written."""
    written = [typed.get(name, "") for name in ("what", "where", "result", "text")]
    lines = [why, "You wrote:", *written] if any(written) else [why]
    return Page("That does not work", lines, status=status)


def agreeing(notice: Sequence[str]) -> Page:
    """Ask whether somebody wants to take part by e-mail."""
    what = "You get invitations, polls, questions to your cluster and a weekly summary."
    buttons = {SEND: "Yes, by e-mail", NOTHING: "No, forget my address"}
    return Page("Take part by e-mail?", [what], buttons, below=notice)


def settings(notice: Sequence[str], *, has_agreed: bool) -> Page:
    """Offer the way out, new links, and the way to one's data."""
    buttons = {
        NOTHING: "Stop all e-mails",
        "renew": "End my links, send new ones",
        "data": "Send me a link to my data",
    }
    more = {} if has_agreed else {SEND: "Send me the weekly summary too"}
    return Page("Your e-mails and your data", (), buttons | more, below=notice)


def data(chosen: Choices, stored: Sequence[str]) -> Page:
    """Show what is stored, with what can be done about it."""
    yes_or_no = {"yes": "Yes", "no": "No"}
    asked = [Input(f"may_{each}", each.word, yes_or_no) for each in chosen.said]
    said = {f"may_{e}": "yes" if given else "no" for e, given in chosen.said.items()}
    return Page(
        "Your data",
        [f"All that is stored about you stands below. {ELSEWHERE}"],
        {SEND: "Save", "file": "Take it as a file", "preview": "Delete me"},
        [Input("name", "Your name", rows=1), *asked],
        typed={"name": chosen.name, **said},
        below=stored,
    )


def meeting(found: Replies) -> Page:
    """Ask whether somebody comes."""
    held = found.meeting
    before = COMING.get(found.own or "")
    asks = f"You answered: {before}. Has that changed?" if before else "Do you come?"
    return Page(
        held.title, [when(held.starts_local, held.zone), held.place, asks], COMING
    )


def poll(sheet: Sheet) -> Page:
    """Ask which times suit."""
    asked = sheet.poll
    return Page(
        asked.title,
        [f"When can you come, for {asked.duration_minutes} minutes?"],
        {SEND: "Save"},
        [
            Input(f"slot_{each.id}", when(each.starts_local, asked.zone), _SUITS)
            for each in asked.slots
        ],
        typed={f"slot_{slot}": said for slot, said in sheet.answers.items()},
        hidden={"zone": asked.zone},
    )


def call(found: Standing) -> Page:
    """Ask the question of the group, or the short form of a practice."""
    until = f"Please answer until {long_date(found.last_day)}. The group reads it."
    buttons = {SEND: "Send", NOTHING: "We have nothing this time"}
    if not found.call.is_for_practices:
        before = {"text": found.own.text} if found.own else {}
        asked = [Input("text", "Your cluster's answer")]
        return Page(found.call.text, [until], buttons, asked, typed=before)
    asked = [
        Input("title", "Title", rows=1),
        Input("what", "What do you do?"),
        Input("where", "Where?", rows=1),
        Input("result", "What was the result?"),
    ]
    lines = [until, "Please write nothing about patients who could be recognised."]
    return Page(f"Practices about {found.call.text}", lines, buttons, asked)


def question(found: Question, asked: outside.Question) -> Page:
    """Ask for one thing that an idea lacks."""
    return Page(
        found.practice.content.title,
        ["One question, so that the white paper can print it.", asked.help],
        {SEND: "Save", NOTHING: "I don't know"},
        [Input("text", asked.label, asked.words if asked.is_listed else None)],
        hidden={"name": asked.name},
    )


def complete(found: Question) -> Page:
    """Show an idea that has everything, and ask whether it may be printed."""
    content = found.practice.content
    says = (
        "With “Send it” you say: I may share this text, it may be printed under "
        f"{labels.LICENCES.get(found.licence, found.licence)}, and no patient can be "
        "recognised in it."
    )
    parts = (f"{name}: {text}" for name, text, _ in parts_of(content))
    return Page(
        content.title,
        [*filter(None, [content.summary]), *parts, says],
        {SEND: "Send it"},
        hidden={"revision": found.practice.revision},
    )


def added(workspace: str, *, days: int) -> Page:
    """Say that the app is in a workspace, and what to do next."""
    first = "In your group's channel type /invite @Convenor, and then /sig setup."
    last = f"If you remove the app, all that your groups wrote goes after {days} days."
    return Page(f"Convenor is in {workspace}", [first], below=[last])


def not_added(why: str, *, again: str) -> Page:
    """Say why the app is not in the workspace."""
    return Page("Nothing was changed", [why], links={again: "Begin again"}, status=400)
