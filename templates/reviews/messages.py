"""Messages about reviews: who is asked, reminded, told that it is over; the queue."""

from collections.abc import Mapping, Sequence

from slack_sdk.models.blocks import Block, ButtonElement
from slack_sdk.models.views import View

from bot.domain.clusters import Cluster
from bot.domain.practices import Practice, PracticeStatus, Review, ReviewKind, Verdict
from bot.domain.practices.reviews import Criterion
from templates.messages import Post, paragraph, section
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
    text = cut("\n".join((head, *map(mrkdwn, lines))), _SECTION)
    return Post(text=text, blocks=[section(head), *rows])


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
    blocks: list[Block] = [section(words.headed(practice))]
    if not reviews:
        blocks.append(section("Nobody was asked to review this text."))
    for review in reviews:
        blocks += _said(review, clusters)
    return View(type="modal", title=practice.ref, close="Close", blocks=blocks[:100])


def _said(review: Review, clusters: Mapping[int, Cluster]) -> list[Block]:
    cluster = clusters.get(review.cluster_id or 0)
    who = mrkdwn(cluster.name) if cluster else "Somebody without a cluster"
    if review.kind is ReviewKind.REFEREE:
        who += " (third opinion)"
    if review.verdict is None:
        return [section(f"*{who}* has not answered yet.")]
    opinion = review.opinion
    kind = f" as {opinion.label.word}" if opinion.label else ""
    answers = "\n".join(
        f"{criterion.word} {opinion.answers[criterion].word}"
        for criterion in Criterion
        if criterion in opinion.answers
    )
    blocks = [section(f"*{who}* {_SAID[review.verdict]}{kind}.\n{answers}")]
    for name, text in opinion.remarks.items():
        blocks.append(section(f"*{words.field(name)}*: {mrkdwn(text)}"))
    if opinion.comment:
        blocks.append(section(f"_Comment_: {mrkdwn(opinion.comment)}"))
    return list(blocks)


def _buttons(practice: Practice) -> list[ButtonElement]:
    return [
        button("Review", buttons.REVIEW, practice, style="primary"),
        buttons.read(practice),
    ]


def _decide(practice: Practice) -> list[ButtonElement]:
    reject = button("Do not accept", buttons.REJECT, practice)
    return [buttons.accept(practice), reject]
