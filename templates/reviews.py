"""Reviews: who is asked and reminded, the queue, the form, what reviewers said."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any

from slack_sdk.models.blocks import ButtonElement
from slack_sdk.models.views import View

from bot.domain.clusters import Cluster
from bot.domain.practices.practice import Label, Practice, PracticeStatus
from bot.domain.practices.reviews import (
    MAX_COMMENT,
    MAX_REMARK,
    REMARKABLE,
    Answer,
    Criterion,
    Opinion,
    Review,
    ReviewKind,
    Verdict,
)
from templates import forms
from templates.messages import Content, Post, paragraph, row, section, showing, spoken
from templates.practices import buttons, words
from templates.practices.buttons import button
from templates.practices.words import named
from templates.text import cut, mrkdwn

_SAID: Mapping[str, str] = {
    Verdict.ACCEPT: "would accept it",
    Verdict.CHANGES: "asks for changes",
    Verdict.DECLINE: "would not accept it",
}
_ROWS = 40
_TITLE = 110
_SECTION = 2900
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


def asked(practice: Practice, review: Review) -> Post:
    """Ask somebody to review a practice."""
    if review.kind is ReviewKind.REFEREE:
        text = (
            f"The reviewers of {named(practice)} disagree. Would you read it too? "
            "What you say decides."
        )
    elif review.revision > 1:
        text = (
            f"{named(practice)} has a new text. Would you look again? Your answers of "
            "last time are in the form."
        )
    else:
        text = (
            f"Would you review {named(practice)}? Ten questions, yes, partly or no: "
            "about ten minutes. Its author never sees your name."
        )
    return paragraph(text, *_buttons(practice))


def nudge(practice: Practice, review: Review) -> Post:
    """Remind somebody, in private, of a review that waits."""
    since = review.asked_at
    day = f"<!date^{int(since.timestamp())}^{{date_short}}|{since:%Y-%m-%d}>"
    text = (
        f"{named(practice)} has been waiting for your review since {day}. No time? "
        "Tell your chair, who asks somebody else."
    )
    return paragraph(text, *_buttons(practice))


def over(practice: Practice) -> Post:
    """Tell somebody that a review is not needed any more."""
    said = f"*{practice.ref}* is {practice.status.word}"
    return paragraph(f"{said}: you need not review it any more. Thank you!")


def missing(practice: Practice, found: int) -> Post:
    """Tell those who lead the group that there are too few reviewers to ask."""
    who = "nobody" if not found else "only one person" if found == 1 else f"{found}"
    text = (
        f"{named(practice)} needs reviewers: of other clusters I could ask {who}. "
        "Give somebody the role of a reviewer with `/sig members`, or decide yourself."
    )
    return paragraph(text, *_buttons(practice), *_decide(practice))


def to_decide(practice: Practice) -> Post:
    """Tell the leaders of a group without reviewers that a practice can be accepted."""
    text = f"{named(practice)} is ready for the white paper and needs your approval."
    return paragraph(text, buttons.read(practice), *_decide(practice))


def advice(practice: Practice, reviews: Sequence[Review]) -> Post:
    """Tell those who lead the group that reviewers cannot bring it further.

    Reviewers advise; not accepting a practice is for those who lead the group.
    """
    verdicts = {each.verdict for each in reviews} - {None}
    said = "would not accept it"
    if verdicts == {Verdict.ACCEPT}:
        said = "would accept it, but there are fewer of them than it needs"
    elif Verdict.ACCEPT in verdicts:
        said = "disagree, and there is nobody left to ask"
    text = f"The reviewers of {named(practice)} {said}. Please decide."
    seen = button("What reviewers said", buttons.REVIEWS, practice)
    return paragraph(text, seen, *_decide(practice))


def queue(practices: Sequence[tuple[Practice, Review]]) -> Post:
    """List what somebody was asked to review, each with its button."""
    if not practices:
        return paragraph("No practice waits for your review. Thank you!")
    wait = "waits" if len(practices) == 1 else "wait"
    head = f"*{words.many(len(practices))} {wait} for your review*"
    if len(practices) > _ROWS:
        head += f", here are the {_ROWS} that have waited longest"
    rows = []
    for each, review in practices[:_ROWS]:
        again = " (new text)" if review.revision > 1 else ""
        said = f"*{each.ref}* {cut(mrkdwn(each.content.title), _TITLE)}{again}"
        rows.append(section(said, button("Review", buttons.REVIEW, each)))
    lines = [f"{practice.ref} {practice.content.title}" for practice, _ in practices]
    return Post.of(head, rows, text=spoken(head, *map(mrkdwn, lines), limit=_SECTION))


def thanks(practice: Practice, review: Review) -> Post:
    """Thank a reviewer and say what follows."""
    if practice.status is PracticeStatus.ACCEPTED:
        follows = f"It is {words.accepted_as(practice.label)} now."
    elif practice.status is PracticeStatus.CHANGES_REQUESTED:
        follows = "Its author is told what to change, without your name."
    elif review.verdict is Verdict.DECLINE:
        follows = "The others are heard, and then those who lead the group decide."
    else:
        follows = "It waits for the others now."
    return paragraph(f"Thank you for your review of *{practice.ref}*. {follows}")


def said_view(
    practice: Practice, reviews: Sequence[Review], clusters: Mapping[int, Cluster]
) -> View:
    """Show those who decide what reviewers said; clusters are named, not people."""
    said = [_said(review, clusters) for review in reviews]
    nobody = "Nobody was asked to review this text."
    return showing(practice.ref, words.headed(practice), said or nobody)


def _said(review: Review, clusters: Mapping[int, Cluster]) -> Content:
    cluster = clusters.get(review.cluster_id or 0)
    who = mrkdwn(cluster.name) if cluster else "Somebody without a cluster"
    if review.kind is ReviewKind.REFEREE:
        who += " (third opinion)"
    if review.verdict is None:
        return f"*{who}* has not answered yet."
    opinion = review.opinion
    kind = f" as {opinion.label.word}" if opinion.label else ""
    answers = "\n".join(
        f"{criterion.word} {opinion.answers[criterion].word}"
        for criterion in Criterion
        if criterion in opinion.answers
    )
    return (
        f"*{who}* {_SAID[review.verdict]}{kind}.\n{answers}",
        [f"*{words.field(k)}*: {mrkdwn(text)}" for k, text in opinion.remarks.items()],
        opinion.comment and f"_Comment_: {mrkdwn(opinion.comment)}",
    )


def _buttons(practice: Practice) -> list[ButtonElement]:
    return [
        button("Review", buttons.REVIEW, practice, style="primary"),
        buttons.read(practice),
    ]


def _decide(practice: Practice) -> list[ButtonElement]:
    reject = button("Do not accept", buttons.REJECT, practice)
    return [buttons.accept(practice), reject]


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
    blocks = (
        _CHANGED if is_changed else "",
        f"{words.headed(practice)}\n{_NOTE}",
        row(*elements, block_id="review_actions"),
        (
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
        forms.many(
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
    )
    meta, title = {"g": review.sig_id, "r": review.id}, f"Review {practice.ref}"
    return forms.modal(STEP_1, meta, blocks, title=title, submit="Go on")


def step_2(practice: Practice, review: Review) -> View:
    """Return the second step: one comment for each field that should change."""
    note = (
        f"{words.headed(practice)}\nThe author's form opens "
        "at these fields, with your words beside them."
    )
    hint = "For example: since when? Which year is the figure from?"
    ask = partial(forms.text, limit=MAX_REMARK, lines=True, hint=hint, required=True)
    said = review.opinion.remarks
    asks = [ask(e, words.field(e), said[e]) for e in REMARKABLE if e in said]
    meta, title = {"g": review.sig_id, "r": review.id}, f"Review {practice.ref}"
    return forms.modal(STEP_2, meta, note, asks, title=title, submit="Ask for changes")


def not_needed(practice: Practice, opinion: Opinion) -> View:
    """Say that a review is not needed any more, and give back what was typed."""
    text = (
        f"*{practice.ref}* is {practice.status.word} since you began, so the review is "
        "not needed any more. Nothing else happens; thank you for your time."
    )
    said = {words.field(name): text for name, text in opinion.remarks.items()}
    said["Your comment"] = opinion.comment
    typed = [words.Part(name, text).blocks() for name, text in said.items() if text]
    lead = "What you wrote, should you want to keep it:" if typed else ""
    return showing(practice.ref, text, lead, typed)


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
