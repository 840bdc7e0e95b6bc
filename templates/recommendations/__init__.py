"""Slack messages about recommendations: lists, cards and consultations."""

from collections.abc import Iterator, Sequence

from slack_sdk.models.blocks import Block, ButtonElement

from bot.domain.recommendations import RecommendationStatus
from bot.domain.recommendations.rounds import Outcome, Proposed, Stance, Standing, mark
from templates import pages
from templates.documents import words
from templates.documents.words import count
from templates.forms import packed
from templates.messages import Post, Sure, button, paragraph, read_value, row, spoken
from templates.recommendations.forms import LINE, TEXT, changed, gist, heading
from templates.text import cut, mrkdwn
from templates.times import reader_time

FEATURE = "recommendation"
SHOW = "recommendation_show"
OPEN = "recommendation_open"
EDIT = "recommendation_edit"
ASK = "recommendation_ask"
END = "recommendation_end"
ADOPT = "recommendation_adopt"
REJECT = "recommendation_reject"
MERGE = "recommendation_merge"
SUPERSEDE = "recommendation_supersede"
REOPEN = "recommendation_reopen"
SAY = {stance: f"recommendation_say_{stance.value}" for stance in Stance}
_SAID = {
    Stance.SUPPORT: "supports it",
    Stance.LIVE_WITH: "can live with it",
    Stance.OBJECT: "objects",
}
_RULES = "Each cluster has one vote. Silence counts as agreement."
_ANEW = "Your reply hasn't been saved. Here's the current version:"
_COUNT = Sure(
    "Close consultation now?",
    "Clusters that haven't replied will be counted as agreeing.",
    "Close now",
    "Keep open",
)


def listing(found: Sequence[Standing], *, offset: int = 0) -> Post:
    """List the recommendations by page, open ones first."""
    if not found:
        return paragraph(
            "There are no recommendations yet. Propose one with `/whitepaper "
            "recommend`."
        )
    page = pages.Page(found, offset)
    head = f"*{count(page.total, 'recommendation')}*{page.shown}"
    rows = [
        pages.row(_line(each), SHOW, each.proposed.recommendation.number)
        for each in page.entries
    ]
    text = spoken(head, *map(_line, page.entries), limit=TEXT)
    return Post.of(head, rows, page.buttons(FEATURE), text=text)


def card(found: Standing) -> Post:
    """Show a recommendation with its evidence and the reader's available actions."""
    proposed, head = found.proposed, heading(found.proposed)
    return Post.of(
        "\n".join([head, *_facts(found)]),
        "\n".join(_voices(found)) if proposed.round else "",
        _answers(proposed) if found.may_answer else None,
        _steps(found),
        text=head,
    )


def question(found: Standing) -> Post:
    """Ask the clusters in the channel, without revealing individual replies."""
    proposed = found.proposed
    head = f"*Does your cluster support this recommendation?* {heading(proposed)}"
    lines = [head, *gist(proposed), _until(found), _RULES]
    return Post.of("\n".join(lines), _answers(proposed), text=head)


def reminder(found: Standing) -> Post:
    """Remind the channel once before the deadline, without naming anyone."""
    head = f"*Two days left to reply:* {heading(found.proposed)}"
    replies = count(len(found.tally.said), "cluster")
    text = f"{head}\nReplies so far: {replies}. {_until(found)} {_RULES}"
    return Post.of(text, _answers(found.proposed), text=head)


def ended(found: Standing) -> Post:
    """Announce that a recommendation was adopted without objections."""
    proposed, tally = found.proposed, found.tally
    decision = proposed.recommendation.decision
    by = f" (decision D-{decision})" if decision else ""
    return paragraph(
        f"{heading(proposed)}\nThere were no objections, so it has been "
        f"*adopted*{by}: {count(len(tally.support), 'cluster')} in favour, "
        f"{len(tally.live_with)} can live with it, {len(tally.silent)} didn't reply."
    )


def disputed(found: Standing) -> Post:
    """Announce that there were objections, which leaves the next step to the chair."""
    proposed, tally = found.proposed, found.tally
    return paragraph(
        f"{heading(proposed)}\nThe consultation has closed and "
        f"{count(len(tally.against), 'cluster')} objected. The chair will look for "
        "wording that everyone can accept.",
        button("View recommendation", OPEN, _value(proposed)),
    )


def ruled(found: Standing) -> Post:
    """Announce the chair's decision and its reason."""
    proposed = found.proposed
    text = f"{heading(proposed)}\nIt has been *{proposed.status}*"
    if proposed.other:
        into = "into" if proposed.status is RecommendationStatus.MERGED else "by"
        text += f" {into} R-{proposed.other}"
    if proposed.reason:
        text += f": {mrkdwn(proposed.reason)}"
    return paragraph(f"{text}.")


def answered(found: Outcome) -> Post:
    """Confirm a cluster's reply, or ask again if the recommendation has changed."""
    current, mine = found.standing, found.standing.mine
    if not found.is_done:
        text = f":warning: {changed(found, since='you were asked')} {_ANEW}"
        return Post.of(text, card(current).blocks)
    stance = _SAID[mine.stance] if mine else "hasn't replied"
    name = mrkdwn(current.names.get(mine.cluster, "Your cluster")) if mine else ""
    text = f"Thanks. {name} {stance} ({current.proposed.ref}). {_until(current)}"
    return paragraph(f"{text} You can change yours until then.")


def proposed(found: Standing) -> Post:
    """Confirm a new or edited recommendation, and explain the next step."""
    head = f"Saved as *{found.proposed.ref}*."
    if not found.proposed.is_open:
        after = "The next draft will use it."
    elif found.may_rule:
        after = "It will be in the paper once it's adopted."
    else:
        after = "The chair will review it and may consult the clusters."
    return Post.of(f"{head} {after}", card(found).blocks, text=head)


def news(found: Standing) -> Post:
    """Notify a chair of a new recommendation, or the group of a reworded one."""
    item = found.proposed
    if item.status is RecommendationStatus.ADOPTED:
        head = f"An editor has reworded {heading(item)}"
    else:
        head = f"*New recommendation:* {heading(item)}"
    label = "Decide" if item.is_open else "View"
    return Post.of(head, "\n".join(gist(item)), button(label, OPEN, _value(item)))


def open_button(proposed: Proposed) -> ButtonElement:
    """Return a button that opens a recommendation, for use outside the channel."""
    return button("Reply", OPEN, _value(proposed))


def read_button(value: str) -> tuple[int, int, str]:
    """Return a button's recommendation number, group id and content fingerprint."""
    payload = read_value(value)
    return (
        int(payload.get("r", 0)),
        int(payload.get("g", 0)),
        str(payload.get("w") or ""),
    )


def _line(view: Standing) -> str:
    proposed = view.proposed
    text = heading(proposed)
    if proposed.round is not None and proposed.round.is_open:
        text += f" · {count(len(view.tally.said), 'answer')}"
        text += f" · closes {reader_time(proposed.round.closes_at)}"
    if view.may_answer and view.mine is None:
        text += " · *your cluster hasn't replied*"
    return text


def _facts(view: Standing) -> Iterator[str]:
    proposed, value = view.proposed, view.proposed.recommendation
    yield from gist(proposed)
    if value.horizon:
        horizon = words.HORIZONS.get(value.horizon, value.horizon)
        yield f"*Time frame:* {mrkdwn(horizon)}"
    if value.evidence:
        yield "*Evidence:* " + ", ".join(f"P-{each}" for each in value.evidence)
    else:
        yield ":warning: No supporting practices yet."
    if value.decision:
        where = f" at meeting M-{view.meeting}" if view.meeting else ""
        yield f"*Decision:* D-{value.decision}{where}"
    if proposed.other:
        yield f"*Replaced by:* R-{proposed.other}"
    if proposed.reason:
        yield f"*Chair's reason:* {mrkdwn(cut(proposed.reason, TEXT))}"
    if value.dissent:
        yield (
            "*Dissenting opinion (included in the paper):* "
            f"{mrkdwn(cut(value.dissent, TEXT))}"
        )
    if view.author:
        yield f"_Proposed by {mrkdwn(view.author)}_"


def _voices(view: Standing) -> Iterator[str]:
    tally = view.tally
    yield _until(view)
    for stance in Stance:
        clusters = [
            mrkdwn(view.names.get(each.cluster, each.cluster))
            + (f" ({mrkdwn(cut(each.reason, LINE * 2))})" if each.reason else "")
            for each in tally.said
            if each.stance is stance
        ]
        if clusters:
            yield f"*{stance.word}:* {', '.join(clusters)}"
    if tally.silent:
        yield f"_No reply from {count(len(tally.silent), 'cluster')}. {_RULES}_"


def _until(view: Standing) -> str:
    consultation = view.proposed.round
    if consultation is None:
        return "The clusters haven't been consulted yet."
    if consultation.is_open:
        return f"Replies are open until {reader_time(consultation.closes_at)}."
    return f"Consultation round {consultation.number} has closed."


def _answers(proposed: Proposed) -> list[Block]:
    value = _value(proposed, w=mark(proposed))
    labels = {each: each.word for each in Stance} | {Stance.OBJECT: "Object…"}
    return row(*(button(word, SAY[each], value) for each, word in labels.items()))


def _steps(view: Standing) -> Iterator[ButtonElement]:
    proposed, value = view.proposed, _value(view.proposed)
    if view.may_edit:
        yield button("Edit", EDIT, value)
    if not view.may_rule:
        return
    if proposed.has_open_round:
        yield button("Close consultation", END, value, sure=_COUNT)
    elif proposed.is_open:
        yield button("Consult clusters…", ASK, value, style="primary")
        yield button("Adopt…", ADOPT, value)
        yield button("Reject…", REJECT, value)
        yield button("Merge…", MERGE, value)
    elif proposed.status is RecommendationStatus.ADOPTED:
        yield button("Replace…", SUPERSEDE, value)
    elif proposed.status is RecommendationStatus.REJECTED:
        yield button("Reopen", REOPEN, value)


def _value(proposed: Proposed, **more: str) -> str:
    return packed({"r": proposed.recommendation.number, "g": proposed.sig_id, **more})
