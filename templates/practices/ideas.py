"""The small form of an idea: three questions; and what its author hears then."""

from collections.abc import Mapping, Sequence
from itertools import chain

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.clusters import Cluster
from bot.domain.countries import COUNTRIES
from bot.domain.practices import Idea, Practice, PracticeContent
from templates import forms, privacy
from templates.members import messages, welcome
from templates.messages import Post, button, paragraph, row, section
from templates.practices import buttons, notes
from templates.practices.form import FIRST_IDEA, IDEA, Form, modal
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


def view(
    about: Form,
    idea: Idea,
    *,
    drafts: Sequence[Practice] = (),
    warned: Mapping[str, Sequence[str]] | None = None,
) -> View:
    """Return the three questions, with what is known so far."""
    blocks: list[Block] = [
        *_warned(warned or {}),
        *notes.drafts(drafts),
        *_questions(idea),
        forms.note(_NOTE),
        *row(button("More questions", MORE), block_id="idea_actions"),
    ]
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
    blocks: list[Block] = [
        *_questions(idea),
        *([] if clusters is None else [welcome.ask_cluster(clusters)]),
        privacy.short(about.sig_id or 0),
        forms.note(f"{joins}{_NOTE}"),
    ]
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
    title = mrkdwn(practice.content.title)
    text = (
        f"*{practice.ref}* “{title}” is saved as an idea. Thank you! Everybody in the "
        "group can read it. Before it is printed it needs a little more."
    )
    found = [
        buttons.button("More questions", buttons.EDIT, practice),
        buttons.button("Read", buttons.READ, practice),
        buttons.withdraw(practice),
    ]
    if asks_cluster:
        action, value = messages.CHOOSE_CLUSTER, str(practice.sig_id)
        found.insert(0, button("Add my cluster", action, value))
    return paragraph(f"{greeting}\n{text}".strip(), *found)


def _questions(idea: Idea) -> list[Block]:
    return [
        forms.text(
            "what", "What do you do?", idea.what, limit=_MOST, lines=True, required=True
        ),
        forms.text(
            "where",
            "Where?",
            idea.where,
            limit=_PLACE,
            placeholder="A place or a country",
        ),
        forms.text(
            "result",
            "What came of it?",
            idea.result,
            limit=_MOST,
            lines=True,
            placeholder="A figure, or: too early to say",
        ),
    ]


def _warned(found: Mapping[str, Sequence[str]]) -> list[Block]:
    details = dict.fromkeys(chain.from_iterable(found.values()))
    listed = cut(", ".join(map(mrkdwn, details)), _SHOWN)
    return [section(_WARNED.format(listed))] if details else []
