"""The review form: ten questions and a verdict, then one comment per field."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from slack_sdk.models.blocks import (
    Block,
    InputBlock,
)
from slack_sdk.models.views import View

from bot.domain.practices import (
    MAX_COMMENT,
    MAX_REMARK,
    REMARKABLE,
    Answer,
    Criterion,
    Label,
    Opinion,
    Practice,
    Review,
    Verdict,
)
from templates import forms
from templates.messages import row, section
from templates.practices import buttons
from templates.practices import words as practice_words
from templates.practices.buttons import button
from templates.practices.cards import compare_button
from templates.reviews import messages
from templates.text import mrkdwn, pieces_of

STEP_1 = "review_step_1"
STEP_2 = "review_step_2"
_NO_PATIENT = "names_no_patient"
_LETTERS = {"sig_id": "g", "review_id": "r"}
_NOTE = (
    "About ten minutes. The author reads what you ask to change, without your name or "
    "cluster; the rest is for those who decide. Answers are never added up."
)
_CHANGED = (
    ":warning: *The author saved a new text while you were writing.* Your review is in "
    "this form and not sent yet. Please look at what changed and send it again."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class About:
    """What a form is about; travels in the view's ``private_metadata``."""

    review_id: int
    sig_id: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Answers:
    """What somebody entered in one step."""

    values: Mapping[str, Any] = field(default_factory=dict)
    parts: Sequence[str] | None = None

    def onto(self, opinion: Opinion) -> Opinion:
        """Return ``opinion`` with what this step asks; earlier remarks are kept."""
        if self.parts is None:
            return replace(opinion, **self.values)
        kept = {name: opinion.remarks.get(name, "") for name in self.parts}
        return replace(opinion, **self.values, remarks=kept)


def step_1(
    about: About, practice: Practice, opinion: Opinion, *, is_changed: bool = False
) -> View:
    """Return the first step: the questions and the verdict."""
    elements = [button("Read it", buttons.READ, practice)]
    if practice.revision > 1:
        elements.append(compare_button(practice))
    blocks: list[Block] = [
        *([section(_CHANGED)] if is_changed else []),
        section(f"*{practice.ref}* {mrkdwn(practice.content.title)}\n{_NOTE}"),
        *row(*elements, block_id="review_actions"),
        *(_question(criterion, opinion) for criterion in Criterion),
        forms.radios(
            "verdict", "What should happen with it?", messages.VERDICTS, opinion.verdict
        ),
        forms.menu(
            "label",
            "If accepted: as what?",
            messages.LABELS,
            opinion.label,
            placeholder=None,
        ),
        *forms.many(
            "parts",
            "If you ask for changes: where?",
            {name: practice_words.field(name) for name in REMARKABLE},
            [name for name in REMARKABLE if name in opinion.remarks],
            placeholder=None,
            hint="On the next page you say what should change in each.",
        ),
        forms.ticks(
            _NO_PATIENT,
            "Privacy",
            {_NO_PATIENT: "No patient can be recognised in the text"},
            [_NO_PATIENT] if opinion.names_no_patient else (),
        ),
        forms.text(
            "comment",
            "A word to those who decide",
            opinion.comment,
            limit=MAX_COMMENT,
            lines=True,
            hint="Needed only if it should not be accepted. The author does not see "
            "it.",
        ),
    ]
    return _modal(STEP_1, about, practice, blocks, submit="Go on")


def step_2(about: About, practice: Practice, opinion: Opinion) -> View:
    """Return the second step: one comment for each field that should change."""
    note = (
        f"*{practice.ref}* {mrkdwn(practice.content.title)}\nThe author's form opens "
        "at these fields, with your words beside them."
    )
    blocks: list[Block] = [
        section(note),
        *(
            forms.text(
                name,
                practice_words.field(name),
                opinion.remarks[name],
                limit=MAX_REMARK,
                lines=True,
                hint="For example: since when? Which year is the figure from?",
                required=True,
            )
            for name in REMARKABLE
            if name in opinion.remarks
        ),
    ]
    return _modal(STEP_2, about, practice, blocks, submit="Ask for changes")


def over(practice: Practice, opinion: Opinion, *, state: str) -> View:
    """Say that a review is not needed any more, and give back what was typed."""
    text = (
        f"*{practice.ref}* is {state} since you began, so the review is not needed any "
        "more. Nothing else happens; thank you for your time."
    )
    typed = [
        *(
            (practice_words.field(name), said)
            for name, said in opinion.remarks.items()
            if said
        ),
        *([("Your comment", opinion.comment)] if opinion.comment else []),
    ]
    blocks: list[Block] = [section(text)]
    if typed:
        blocks.append(section("What you wrote, should you want to keep it:"))
    for name, said in typed:
        pieces = [mrkdwn(piece) for piece in pieces_of(said)]
        blocks += [section(f"*{mrkdwn(name)}*\n{pieces[0]}"), *map(section, pieces[1:])]
    return View(type="modal", title=practice.ref, close="Close", blocks=blocks)


def about_of(review: Review) -> About:
    """Return what the form of a review is about."""
    return About(review_id=review.id, sig_id=review.sig_id)


def read_about(view: Mapping[str, Any]) -> About:
    """Read what the view is about."""
    return forms.read_as(About, _LETTERS, view)


def read_answers(view: Mapping[str, Any]) -> Answers:
    """Read what was entered in whichever step ``view`` is."""
    given = forms.read_typed(view)
    if view.get("callback_id") == STEP_2:
        remarks = {name: str(said or "") for name, said in given.items()}
        return Answers(values={"remarks": remarks})
    verdict, chosen = given.get("verdict"), given.get("label")
    return Answers(
        values={
            "answers": {
                criterion: Answer(said)
                for criterion in Criterion
                if (said := given.get(criterion.value))
            },
            "verdict": Verdict(verdict) if verdict else None,
            "label": Label(chosen) if chosen else None,
            "names_no_patient": bool(given.get(_NO_PATIENT)),
            "comment": given.get("comment") or "",
        },
        parts=tuple(given.get("parts") or ()),
    )


def _question(criterion: Criterion, opinion: Opinion) -> InputBlock:
    # Whether it is needed depends on the verdict, so the bot says it, not Slack.
    return forms.menu(
        criterion.value,
        messages.QUESTIONS[criterion],
        messages.ANSWERS,
        opinion.answers.get(criterion),
        placeholder=None,
        hint=messages.HINTS[criterion],
    )


def _modal(
    callback_id: str,
    about: About,
    practice: Practice,
    blocks: Sequence[Block],
    *,
    submit: str,
) -> View:
    meta, title = forms.written(about, _LETTERS), f"Review {practice.ref}"
    return forms.dialog(callback_id, meta, blocks, title=title, submit=submit)
