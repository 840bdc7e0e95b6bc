"""The review form: ten questions and a verdict, then one comment per field."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.practices import Label, Practice, Review, Verdict
from bot.domain.practices.reviews import (
    MAX_COMMENT,
    MAX_REMARK,
    REMARKABLE,
    Answer,
    Criterion,
    Opinion,
)
from templates import forms
from templates.messages import row, section
from templates.practices import buttons, words
from templates.practices.buttons import button

STEP_1 = "review_step_1"
STEP_2 = "review_step_2"
_NO_PATIENT = "names_no_patient"
_NOTE = (
    "About ten minutes. The author reads what you ask to change, without your name or "
    "cluster; the rest is for those who decide. Answers are never added up."
)
_CHANGED = (
    ":warning: *The author saved a new text while you were writing.* Your review is in "
    "this form and not sent yet. Please look at what changed and send it again."
)
_ANSWERS = {str(each): each.word for each in Answer}
_VERDICTS = {str(each): each.word for each in Verdict}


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


def step_1(practice: Practice, review: Review, *, is_changed: bool = False) -> View:
    """Return the first step: the questions and the verdict."""
    opinion, elements = review.opinion, [button("Read it", buttons.READ, practice)]
    if practice.revision > 1:
        elements.append(buttons.compare(practice))
    blocks: list[Block] = [
        *([section(_CHANGED)] if is_changed else []),
        section(f"{words.headed(practice)}\n{_NOTE}"),
        *row(*elements, block_id="review_actions"),
        *(
            # Whether it is needed depends on the verdict, so the bot says it.
            forms.menu(
                each.value,
                each.word,
                _ANSWERS,
                opinion.answers.get(each),
                placeholder=None,
                hint=_HINTS[each],
            )
            for each in Criterion
        ),
        forms.radios(
            "verdict", "What should happen with it?", _VERDICTS, opinion.verdict
        ),
        forms.menu(
            "label", "If accepted: as what?", _LABELS, opinion.label, placeholder=None
        ),
        *forms.many(
            "parts",
            "If you ask for changes: where?",
            {name: words.field(name) for name in REMARKABLE},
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
    meta, title = {"g": review.sig_id, "r": review.id}, f"Review {practice.ref}"
    return forms.dialog(STEP_1, meta, blocks, title=title, submit="Go on")


def step_2(practice: Practice, review: Review) -> View:
    """Return the second step: one comment for each field that should change."""
    note = (
        f"{words.headed(practice)}\nThe author's form opens "
        "at these fields, with your words beside them."
    )
    blocks: list[Block] = [
        section(note),
        *(
            forms.text(
                name,
                words.field(name),
                review.opinion.remarks[name],
                limit=MAX_REMARK,
                lines=True,
                hint="For example: since when? Which year is the figure from?",
                required=True,
            )
            for name in REMARKABLE
            if name in review.opinion.remarks
        ),
    ]
    meta, title = {"g": review.sig_id, "r": review.id}, f"Review {practice.ref}"
    return forms.dialog(STEP_2, meta, blocks, title=title, submit="Ask for changes")


def not_needed(practice: Practice, opinion: Opinion) -> View:
    """Say that a review is not needed any more, and give back what was typed."""
    text = (
        f"*{practice.ref}* is {practice.status.word} since you began, so the review is "
        "not needed any more. Nothing else happens; thank you for your time."
    )
    said = {words.field(name): text for name, text in opinion.remarks.items()}
    said["Your comment"] = opinion.comment
    typed = [words.Part(name, text) for name, text in said.items() if text]
    blocks: list[Block] = [section(text)]
    if typed:
        blocks.append(section("What you wrote, should you want to keep it:"))
    for part in typed:
        blocks += part.blocks()
    return View(type="modal", title=practice.ref, close="Close", blocks=blocks)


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


def read_id(view: Mapping[str, Any]) -> int:
    """Read which review the view is about."""
    return int(forms.unpacked(view)["r"])


_HINTS: Mapping[str, str] = {
    Criterion.RELEVANCE: "A need that others have too, or a strategy it serves.",
    Criterion.DESIGN: "Aims, steps, those who take part, the time it took.",
    Criterion.EVIDENCE: "Figures, a study, or at least a reason to expect it.",
    Criterion.ETHICS: "Consent, privacy, no harm, conflicts of interest said.",
    Criterion.EFFECTIVENESS: "Results against aims, and what it costs.",
    Criterion.EQUITY: "Rural areas, older people, people with little money.",
    Criterion.TRANSFERABILITY: "What is needed elsewhere is said.",
    Criterion.SUSTAINABILITY: "Money, people and rules for the years to come.",
    Criterion.COLLABORATION: "Health, research, companies, authorities.",
    Criterion.PARTICIPATION: "Patients, staff or citizens took part.",
}
_LABELS: Mapping[str, str] = {
    Label.GOOD: "Good practice: it works, and it is shown",
    Label.PROMISING: "Promising practice: it works, evidence is still thin",
    Label.LESSONS_LEARNT: "Lessons learnt: what went wrong teaches others",
}
