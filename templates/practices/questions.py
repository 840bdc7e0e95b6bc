"""An idea: its three questions, then one at a time for what it lacks; the last word."""

from collections.abc import Mapping, Sequence
from functools import partial
from itertools import chain

from slack_sdk.models.blocks import Block, ButtonElement
from slack_sdk.models.views import View

from bot.domain.clusters import Cluster
from bot.domain.countries import COUNTRIES
from bot.domain.practices import Idea, Practice, PracticeContent
from bot.domain.practices.beginning import Question
from bot.domain.practices.values import FIELDS
from templates import forms, labels, members, privacy
from templates.members import forms as welcome
from templates.messages import Post, button, paragraph, row
from templates.practices import buttons, fields
from templates.practices.fields import Choices
from templates.practices.form import (
    FIRST_IDEA,
    IDEA,
    QUESTION,
    Form,
    modal,
    offer_drafts,
)
from templates.practices.words import named, parts_of
from templates.text import cut, mrkdwn

MORE = "practice_more_questions"
# What Slack takes in a plain input
# (https://docs.slack.dev/reference/block-kit/block-elements/plain-text-input-element).
_MOST = 3000
_PLACE = 150
_SHOWN = 300
_NOTE = "Everybody in the group sees it at once, as an idea. The rest can wait."
_WARNED = (
    ":warning: *Please look once more.* This looks like contact details, or like the "
    "number of a person: {}. Everybody in the group reads it. Take it out, or press "
    "*Share* again and it stays."
)
ANSWER = "practice_question_answer"
LATER = "practice_question_later"
UNKNOWN = "practice_question_unknown"
CONFIRM = "practice_confirm"
_PART = 300
_TEXT = 1800
_SEND, _YES = "Send it", "Yes, that's right"
_CONFIRMS = (
    "With *{}* you say: I may share this text, it may be printed under {}, and no "
    "patient can be recognised in it."
)


def view(
    about: Form,
    idea: Idea,
    *,
    drafts: Sequence[Practice] = (),
    warned: Mapping[str, Sequence[str]] | None = None,
) -> View:
    """Return the three questions, with what is known so far."""
    details = dict.fromkeys(chain.from_iterable((warned or {}).values()))
    listed = cut(", ".join(map(mrkdwn, details)), _SHOWN)
    blocks = (
        _WARNED.format(listed) if details else "",
        offer_drafts(drafts),
        _questions(idea),
        forms.note(_NOTE),
        row(button("More questions", MORE), block_id="idea_actions"),
    )
    return modal(IDEA, about, blocks, title="Share a practice", submit="Share")


def first_view(
    about: Form,
    idea: Idea,
    *,
    group: str | None,
    clusters: Sequence[Cluster] | None,
) -> View:
    """Return the same with the privacy notice, for who comes into a ``group`` with it.

    Without one they are in it already, and have not read the notice that holds now.
    """
    joins = f"With *Share* you are in the group {mrkdwn(group)}. " if group else ""
    blocks = (
        _questions(idea),
        None if clusters is None else welcome.ask_cluster(clusters),
        privacy.short(about.sig_id or 0),
        forms.note(f"{joins}{_NOTE}"),
    )
    return modal(FIRST_IDEA, about, blocks, title="Share a practice", submit="Share")


def begun(content: PracticeContent) -> Idea:
    """Return what the small form begins with."""
    return Idea(
        what=content.description or content.title,
        where=COUNTRIES.get(content.country or "", ""),
        result=content.evidence,
    )


def shared(
    practice: Practice, *, greeting: str = "", asks_cluster: bool = False
) -> Post:
    """Say to its author what became of an idea, and how to go on at once.

    ``greeting`` is for who came into the group with it; ``asks_cluster``: their
    cluster is not in the list yet.
    """
    text = (
        f"{named(practice)} is saved as an idea. Thank you! Everybody in the "
        "group can read it. Before it is printed it needs a little more."
    )
    found = [
        buttons.button("More questions", buttons.EDIT, practice),
        buttons.read(practice),
        buttons.withdraw(practice),
    ]
    if asks_cluster:
        action, value = members.CHOOSE_CLUSTER, practice.sig_id
        found.insert(0, button("Add my cluster", action, value))
    return paragraph(f"{greeting}\n{text}".strip(), *found)


def _questions(idea: Idea) -> list[Block]:
    lines = partial(forms.text, limit=_MOST, lines=True)
    place, figure = "A place or a country", "A figure, or: too early to say"
    return [
        lines("what", "What do you do?", idea.what, required=True),
        forms.text("where", "Where?", idea.where, limit=_PLACE, placeholder=place),
        lines("result", "What came of it?", idea.result, placeholder=figure),
    ]


def weekly(found: Question) -> Post:
    """Ask somebody, in private, for what an idea of theirs lacks."""
    if found.name is None:
        return _ready(found, "has all that the white paper needs.", yes=_SEND)
    return _question(found, f"{named(found.practice)} is an idea. One question:")


def completed(found: Question) -> Post:
    """Tell somebody that an editor has completed their idea, and ask if it is right."""
    if found.name is None:
        return _ready(found, "was completed by an editor. Is it right?", yes=_YES)
    return _question(found, f"An editor worked on {named(found.practice)}.")


def answered(found: Question | None) -> Post:
    """Thank for an answer, or for the word that there is none, and offer the next."""
    if found is None:
        return paragraph("*Thank you!* That was all. An editor sees what is open.")
    if found.name is None:
        return _ready(found, "has all that the white paper needs.", yes=_SEND)
    return _question(found, "*Thank you!* If you have another minute:")


def later() -> Post:
    """Say that there is time."""
    return paragraph("All right. I ask again next week at the earliest.")


def one_question(
    about: Form, name: str, content: PracticeContent, choices: Choices
) -> View:
    """Return the form of one question, with what is there so far."""
    asked = fields.asked([name], content, choices)
    return modal(QUESTION, about, asked, title="One question", submit="Save")


def read_value(carried: str) -> tuple[int, int, str]:
    """Read the ids of practice and group that a button carries, and the field.

    Raises:
        ValueError: it is not what a button of ours says.
    """
    practice_id, sig_id, name = carried.split(":")
    return int(practice_id), int(sig_id), name


def _question(found: Question, head: str) -> Post:
    label = FIELDS[found.name or ""].label
    text = f"{head}\n*{label.asks or label.text}*\n{label.hint or ''}".strip()
    return paragraph(
        text,
        _button("Answer", ANSWER, found, style="primary"),
        _button("Not now", LATER, found),
        _button("I don't know", UNKNOWN, found),
    )


def _ready(found: Question, said: str, *, yes: str) -> Post:
    """Show an idea that is complete, and ask its author to send it."""
    practice = found.practice
    parts = [
        f"*{name}:* {cut(mrkdwn(' '.join(text.split())), _PART)}"
        for name, text, _ in parts_of(practice.content)
    ]
    summary = mrkdwn(practice.content.summary)
    shown = cut("\n".join((summary, *parts)), _TEXT)
    licence = labels.LICENCES.get(found.licence, found.licence)
    return paragraph(
        f"{named(practice)} {said}\n{shown}\n{_CONFIRMS.format(yes, licence)}",
        buttons.button(yes, CONFIRM, practice, style="primary"),
        buttons.button("Change", buttons.EDIT, practice),
        _button("Not now", LATER, found),
    )


def _button(
    text: str, action_id: str, found: Question, *, style: str | None = None
) -> ButtonElement:
    practice = found.practice
    carried = f"{practice.id}:{practice.sig_id}:{found.name or ''}"
    return button(text, action_id, carried, style=style)
