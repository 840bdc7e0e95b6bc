"""Recommendations in Slack: the list, one of them, the question to the clusters."""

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
_RULES = "Each cluster has one voice, and silence is consent."
_ANEW = "Nothing was noted. This is what your cluster is asked now:"
_COUNT = Sure(
    "Count now?", "Clusters that said nothing so far agree.", "Count", "Leave it open"
)


def listing(found: Sequence[Standing], *, offset: int = 0) -> Post:
    """List the recommendations, those that are open first, a page at a time."""
    if not found:
        return paragraph(
            "There is no recommendation yet. Propose one: `/whitepaper recommend`"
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
    """Show one recommendation with what it rests on, and what the reader can do."""
    proposed, head = found.proposed, heading(found.proposed)
    return Post.of(
        "\n".join([head, *_facts(found)]),
        "\n".join(_voices(found)) if proposed.round else "",
        _answers(proposed) if found.may_answer else None,
        _steps(found),
        text=head,
    )


def question(found: Standing) -> Post:
    """Ask the group in its channel; who said what is not told there."""
    proposed = found.proposed
    head = f"*What does your cluster say?* {heading(proposed)}"
    lines = [head, *gist(proposed), _until(found), _RULES]
    return Post.of("\n".join(lines), _answers(proposed), text=head)


def reminder(found: Standing) -> Post:
    """Remind the channel once before the end, without naming anybody."""
    head = f"*Two days left:* {heading(found.proposed)}"
    said = count(len(found.tally.said), "cluster")
    text = f"{head}\n{said} answered so far. {_until(found)} {_RULES}"
    return Post.of(text, _answers(found.proposed), text=head)


def ended(found: Standing) -> Post:
    """Tell that nobody objected, so that it is adopted."""
    proposed, tally = found.proposed, found.tally
    decision = proposed.recommendation.decision
    by = f" (decision D-{decision})" if decision else ""
    return paragraph(
        f"{heading(proposed)}\nNobody objects, so it is *adopted*{by}: "
        f"{count(len(tally.support), 'cluster')} in support, "
        f"{len(tally.live_with)} can live with it, {len(tally.silent)} silent."
    )


def disputed(found: Standing) -> Post:
    """Tell that there are objections; it is for the chair now."""
    proposed, tally = found.proposed, found.tally
    return paragraph(
        f"{heading(proposed)}\nThe round is over, and "
        f"{count(len(tally.against), 'cluster')} had objections. The chair looks "
        f"for words that all can live with: `/whitepaper recommend {proposed.ref}`"
    )


def ruled(found: Standing) -> Post:
    """Tell what the chair decided, and why."""
    proposed = found.proposed
    text = f"{heading(proposed)}\nIt is now *{proposed.status}*"
    if proposed.other:
        into = "into" if proposed.status is RecommendationStatus.MERGED else "by"
        text += f" {into} R-{proposed.other}"
    if proposed.reason:
        text += f": {mrkdwn(proposed.reason)}"
    return paragraph(f"{text}.")


def answered(found: Outcome) -> Post:
    """Confirm what somebody's cluster said; else ask about the words of today."""
    now, mine = found.standing, found.standing.mine
    if not found.is_done:
        text = f":warning: {changed(found, since='you were asked')} {_ANEW}"
        return Post.of(text, card(now).blocks)
    said = _SAID[mine.stance] if mine else "said nothing"
    name = mrkdwn(now.names.get(mine.cluster, "Your cluster")) if mine else ""
    text = f"Noted: {name} {said} ({now.proposed.ref}). {_until(now)}"
    return paragraph(f"{text} Until then you can change it.")


def proposed(found: Standing) -> Post:
    """Confirm a new or changed recommendation, and say what comes next."""
    head = f"Saved as *{found.proposed.ref}*."
    if not found.proposed.is_open:
        after = "The next draft will use it."
    elif found.may_rule:
        after = "It will be in the paper once it is adopted."
    else:
        after = "The chair will take it from here, and may ask the clusters about it."
    return Post.of(f"{head} {after}", card(found).blocks, text=head)


def news(found: Standing) -> Post:
    """Tell a chair of a new recommendation, or the group of a reworded adopted one."""
    item = found.proposed
    if item.status is RecommendationStatus.ADOPTED:
        head = f"An editor has reworded {heading(item)}"
    else:
        head = f"*New recommendation:* {heading(item)}"
    label = "Decide" if item.is_open else "Show"
    return Post.of(head, "\n".join(gist(item)), button(label, OPEN, _value(item)))


def open_button(proposed: Proposed) -> ButtonElement:
    """Return a button that shows it, where no channel says which group it is of."""
    return button("Answer", OPEN, _value(proposed))


def read_button(value: str) -> tuple[int, int, str]:
    """Read the recommendation of a button, its group, and the mark of its words."""
    said = read_value(value)
    return int(said.get("r", 0)), int(said.get("g", 0)), str(said.get("w") or "")


def _line(found: Standing) -> str:
    proposed = found.proposed
    text = heading(proposed)
    if proposed.round is not None and proposed.round.is_open:
        text += f" · {count(len(found.tally.said), 'answer')}"
        text += f" · until {reader_time(proposed.round.closes_at)}"
    if found.may_answer and found.mine is None:
        text += " · *your cluster has not answered*"
    return text


def _facts(found: Standing) -> Iterator[str]:
    proposed, value = found.proposed, found.proposed.recommendation
    yield from gist(proposed)
    if value.horizon:
        yield f"*Horizon:* {mrkdwn(words.HORIZONS.get(value.horizon, value.horizon))}"
    if value.evidence:
        yield "*Evidence:* " + ", ".join(f"P-{each}" for each in value.evidence)
    else:
        yield ":warning: No practice is named as evidence yet."
    if value.decision:
        where = f" in M-{found.meeting}" if found.meeting else ""
        yield f"*Decision:* D-{value.decision}{where}"
    if proposed.other:
        yield f"*Now:* R-{proposed.other}"
    if proposed.reason:
        yield f"*Said by the chair:* {mrkdwn(cut(proposed.reason, TEXT))}"
    if value.dissent:
        yield f"*Dissenting opinion, printed:* {mrkdwn(cut(value.dissent, TEXT))}"
    if found.author:
        yield f"_Proposed by {mrkdwn(found.author)}_"


def _voices(found: Standing) -> Iterator[str]:
    tally = found.tally
    yield _until(found)
    for stance in Stance:
        named = [
            mrkdwn(found.names.get(each.cluster, each.cluster))
            + (f" ({mrkdwn(cut(each.reason, LINE * 2))})" if each.reason else "")
            for each in tally.said
            if each.stance is stance
        ]
        if named:
            yield f"*{stance.word}:* {', '.join(named)}"
    if tally.silent:
        yield f"_No answer yet: {count(len(tally.silent), 'cluster')}. {_RULES}_"


def _until(found: Standing) -> str:
    asked = found.proposed.round
    if asked is None:
        return "The clusters were not asked yet."
    if asked.is_open:
        return f"Answers count until {reader_time(asked.closes_at)}."
    return f"Round {asked.number} is over."


def _answers(proposed: Proposed) -> list[Block]:
    value = _value(proposed, w=mark(proposed))
    said = {each: each.word for each in Stance} | {Stance.OBJECT: "Object…"}
    return row(*(button(word, SAY[each], value) for each, word in said.items()))


def _steps(found: Standing) -> Iterator[ButtonElement]:
    proposed, value = found.proposed, _value(found.proposed)
    if found.may_edit:
        yield button("Edit", EDIT, value)
    if not found.may_rule:
        return
    if proposed.has_open_round:
        yield button("Count now", END, value, sure=_COUNT)
    elif proposed.is_open:
        yield button("Ask the clusters…", ASK, value, style="primary")
        yield button("Adopt…", ADOPT, value)
        yield button("Reject…", REJECT, value)
        yield button("Merge…", MERGE, value)
    elif proposed.status is RecommendationStatus.ADOPTED:
        yield button("Replaced by another…", SUPERSEDE, value)
    elif proposed.status is RecommendationStatus.REJECTED:
        yield button("Open again", REOPEN, value)


def _value(proposed: Proposed, **more: str) -> str:
    return packed({"r": proposed.recommendation.number, "g": proposed.sig_id, **more})
