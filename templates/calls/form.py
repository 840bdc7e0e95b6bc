"""The forms of calls: the question, what will be sent, an answer, another last day."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain import calls as rules
from bot.domain.calls import NAMED, PRACTICES, QUESTION, Beginning, Draft, Standing
from bot.domain.registers.typed import Values
from templates import calls, forms
from templates.documents.words import long_date
from templates.forms import Remembered, Under
from templates.messages import packed
from templates.text import cut, mrkdwn

NEW = "call_new"
SEND = "call_send"
SAY = "call_say"
MORE_TIME = "call_more_time"
_KINDS = {
    QUESTION: "An answer in their own words",
    PRACTICES: "Practices about a theme",
}
_EXAMPLE = "What would help you most next year?"
_NOTE = (
    "Nobody is written to at night. Whoever is silent is reminded once. The channel "
    "sees how many have answered and, in the end, what came in."
)
_NAME = 150


@dataclass(frozen=True, kw_only=True)
class Form(Remembered):
    """What a form is about.

    ``nonce`` makes a repeated submission the same call. ``kind``, ``text`` and
    ``until`` are what was typed, where that is only shown.
    """

    sig_id: Annotated[int, Under("g")] = 0
    nonce: Annotated[str, Under("n")] = ""
    call_id: Annotated[int, Under("i")] = 0
    kind: Annotated[str, Under("k")] = ""
    text: Annotated[str, Under("t")] = ""
    until: Annotated[str, Under("d")] = ""

    @property
    def values(self) -> Values:
        """What was typed, as the form had it."""
        return {"kind": self.kind, "text": self.text, "until": self.until}


def new(about: Form, begun: Beginning) -> View:
    """Return the form for a new call."""
    kind = PRACTICES if begun.is_for_practices else QUESTION
    blocks = (
        forms.radios("kind", "What do you ask for?", _KINDS, kind, required=True),
        forms.text(
            "text",
            "Your question, or the theme",
            begun.text,
            limit=rules.TEXT_LIMIT,
            placeholder=_EXAMPLE,
            required=True,
        ),
        _until(begun.until),
    )
    return forms.modal(NEW, about, blocks, title="Ask all clusters", submit="Go on")


def preview(about: Form, draft: Draft) -> View:
    """Show what will be sent, and to whom, before it is."""
    ways = [(name, f"<@{account}>") for name, account in draft.asked.items() if account]
    ways += [(name, "by e-mail") for name in draft.by_mail]
    asked = [f"• {mrkdwn(cut(name, _NAME))}: {way}" for name, way in ways]
    lost = [name for name in draft.asked if name not in dict(ways)]
    until = long_date(draft.last_day)
    head = f"One private message each, to answer until {until}:"
    asks = "Practices about " if draft.call.is_for_practices else ""
    lines = [f">{asks}{mrkdwn(draft.call.text)}", head, *asked]
    names = ", ".join(mrkdwn(cut(name, _NAME)) for name in lost)
    warning = f":warning: *I can write to nobody of:* {names}. See `/sig members`."
    shown = packed(lines), warning if lost else "", forms.note(_NOTE)
    title = "This will be sent"
    return forms.modal(SEND, about, shown, title=title, submit="Send", close="Back")


def answer(about: Form, found: Standing) -> View:
    """Return the form in which somebody answers for their cluster."""
    own, named = found.own, {NAMED: "It may stand beside the answer"}
    blocks = (
        f"*{mrkdwn(found.call.text)}*",
        forms.text(
            "text",
            "The answer of your cluster",
            own.text if own else "",
            limit=rules.ANSWER_LIMIT,
            lines=True,
            hint="A few words can be counted. Nothing this time? Leave it empty.",
        ),
        forms.ticks("name", "Your name", named, named if own and own.is_named else ()),
        forms.note(
            "The group reads the answer with the name of your cluster. You can change "
            f"it until {calls.until(found)}; the last one counts."
        ),
    )
    return forms.modal(SAY, about, blocks, title="Your answer", submit="Send")


def more_time(about: Form, found: Standing) -> View:
    """Return the form for another last day."""
    shown = calls.named(found), _until(found.last_day)
    return forms.modal(MORE_TIME, about, shown, title="Give more time")


def _until(day: date) -> Block:
    return forms.day("until", "Until", day, required=True)
