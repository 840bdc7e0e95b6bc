"""Decisions in Slack: one as it stands, the list of all, and their forms."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Any

from slack_sdk.models.blocks import ButtonElement
from slack_sdk.models.views import View

from bot.domain.clusters import Cluster
from bot.domain.decisions import (
    Choice,
    Choices,
    DecisionKind,
    Proposal,
    Recorded,
    Standing,
    Voted,
    read_older,
)
from bot.domain.errors import InvalidInputError
from bot.domain.meetings import Decision, DecisionStatus
from bot.domain.records import declared
from templates import fields, forms, pages
from templates.documents.words import long_date
from templates.forms import About
from templates.growing import Growing
from templates.holding import (
    STATES,
    about_point,
    decision_line,
    kind_word,
    read_point,
    votes_line,
)
from templates.messages import Content, Post, Sure, button, paragraph
from templates.text import cut, mrkdwn

_TEXT = 2400
_ASIDE = 1200
_LINE = 300
_SHOWN = 1500

VOTE = {choice: f"decision_vote_{choice.value}" for choice in Choice}
ENTER = "decision_enter"
CLOSE = "decision_close"
WITHDRAW = "decision_withdraw"
REWORD = "decision_reword"
SUPERSEDE = "decision_supersede"
SHOW = "decision_show"
FEATURE = "decision"
NEW_FORM = "decision_form"
VOTES_FORM = "decision_votes"
WORDING_FORM = "decision_wording"
WHICH = paragraph(
    "Say which one, for example `/decision show D-5`; `/decision supersede D-5` "
    "records what takes its place, `/decision supersede D-5 D-8` says that D-8 "
    "does. `/decision list` has all."
)
_FIELDS = {each.attribute: each for each in declared(Proposal)}
_EXPLAINED = {
    DecisionKind.VOTE: "Vote: one voice per cluster",
    DecisionKind.WRITTEN: "Written procedure: clusters answer until a day",
}
_COUNTED = "The votes are counted as they stand. This cannot be undone."


def card(standing: Standing, *, is_public: bool = False) -> Post:
    """Show a decision; in the channel (``is_public``) with what everybody needs."""
    decision = standing.decision
    dissent = decision.dissent and mrkdwn(cut(decision.dissent, _ASIDE))
    shown = f"{decision.ref} ({STATES[decision.status]}): "
    return Post.of(
        f"*{decision.ref}* {mrkdwn(cut(decision.text, _TEXT))}",
        "\n".join(filter(None, _facts(standing))),
        dissent and f"*Dissent:* {dissent}",
        _buttons(standing.recorded, is_public=is_public),
        text=shown + mrkdwn(cut(decision.text, _LINE)),
    )


def public(standing: Standing) -> Post:
    """Show a decision to everybody."""
    return card(standing, is_public=True)


def _facts(standing: Standing) -> Iterator[str]:
    decision, recorded = standing.decision, standing.recorded
    where = f" in M-{recorded.meeting}" if recorded.meeting else ""
    when = f", {long_date(decision.decided_on)}" if decision.decided_on else ""
    yield f"{kind_word(decision)}{where}{when}: *{STATES[decision.status]}*."
    if recorded.is_open:
        yield from _so_far(standing)
    else:
        yield f"Clusters: {votes_line(decision)}." if decision.votes else ""
        yield _quorum(standing)
    if decision.supersedes is not None:
        yield f"It takes the place of D-{decision.supersedes}."
    if recorded.superseded_by is not None:
        yield f":arrow_right: Superseded by D-{recorded.superseded_by}."


def _so_far(standing: Standing) -> Iterator[str]:
    """Yield how one votes, who said what so far, and whether they are enough."""
    due, count, until = standing.decision.due_at, standing.count, ""
    if due is not None:
        stamp, fallback = int(due.timestamp()), f"{due:%Y-%m-%d %H:%M} UTC"
        when = f"<!date^{stamp}^{{date_long_pretty}}, {{time}}|{fallback}>"
        until = f"Written procedure until {when}. "
    yield f"{until}One voice per cluster: press a button. Your latest word counts."
    for choice, keys in standing.counted.by_choice.items():
        if names := sorted(standing.names.get(key, key) for key in keys):
            yield f"{choice.word} ({len(names)}): {mrkdwn(', '.join(names))}"
    met = "Quorum met" if count.is_met else "No quorum yet"
    yield f"{met}: {len(count.present)} of {count.seats}; {count.needed} needed."


def _quorum(standing: Standing) -> str:
    decision, count = standing.decision, standing.count
    if decision.quorum_met is None:
        is_counted = decision.kind not in {DecisionKind.RULING, DecisionKind.WRITTEN}
        is_mine = decision.status is DecisionStatus.ADOPTED and is_counted
        return "_No quorum was counted._" if is_mine else ""
    if decision.quorum_met:
        return "The quorum was met."
    return (
        f":warning: There was no quorum: {len(count.present)} of {count.seats} "
        f"clusters; {count.needed} needed. So nothing is decided."
    )


def _buttons(recorded: Recorded, *, is_public: bool) -> Iterator[ButtonElement]:
    value = recorded.decision.number
    if recorded.is_open:
        yield from (button(each.word, VOTE[each], value) for each in Choice)
        if recorded.decision.kind == DecisionKind.VOTE:
            yield button("Enter all votes", ENTER, value)
        sure = Sure("Close the vote?", _COUNTED, "Close it", "Leave it open")
        yield button("Close the vote", CLOSE, value, sure=sure)
        said = f"Nobody votes on {recorded.ref} any more. Its number stays taken."
        sure = Sure("Withdraw it?", said, "Withdraw it", "Keep it", is_danger=True)
        yield button("Withdraw", WITHDRAW, value, sure=sure)
    elif recorded.decision.status is DecisionStatus.ADOPTED and not is_public:
        yield button("Correct the wording", REWORD, value)
        yield button("Replace it", SUPERSEDE, value)


def decided(standing: Standing) -> Post:
    """Tell the channel how a written procedure ended."""
    shown = card(standing, is_public=True)
    text = f"The written procedure on {standing.decision.ref} is over."
    return Post.of(text, shown.blocks, text=f"{text} {shown.text}")


def listing(found: Sequence[Recorded], *, offset: int = 0) -> Post:
    """Show the decisions, the newest first, a page at a time."""
    if not found:
        return paragraph(
            "No decision is recorded yet. `/decision` with a text records one."
        )
    page, rows = pages.Page(found, offset), []
    for each in page.entries:
        newer = f" → D-{each.superseded_by}" if each.superseded_by else ""
        rows.append(pages.row(decision_line(each) + newer, SHOW, each.decision.number))
    head = f"*{page.total} decisions*{page.shown}" if found[1:] else "*One decision*"
    return Post.of(head, rows, page.buttons(FEATURE))


def voted(found: Voted) -> Post:
    """Tell who voted what counts for their cluster now."""
    name, ref = mrkdwn(found.cluster), found.recorded.ref
    word = found.choice.word.lower()
    if found.before is None:
        return paragraph(f"{name} has voted on {ref}: *{word}*.")
    if found.before is found.choice:
        return paragraph(f"{name} had said *{word}* on {ref} already.")
    return paragraph(
        f"{name} had said *{found.before.word.lower()}* on {ref}; now it says "
        f"*{word}*. The latest word of a cluster counts."
    )


def recorded(found: Recorded) -> Post:
    """Tell who recorded a decision what it is called."""
    decision = found.decision
    text = f"Recorded as {decision.ref}, {STATES[decision.status]}."
    if found.is_open:
        text = (
            f"Recorded as {decision.ref}. Every cluster can vote now with the buttons "
            "in the channel"
        )
        text += (
            ", or you enter all votes there."
            if decision.kind == DecisionKind.VOTE
            else "; it closes by itself at the end of its last day."
        )
    elif decision.quorum_met is None and decision.kind == DecisionKind.CONSENSUS:
        text += (
            " Nobody has noted who is there, so no quorum was counted. "
            "`/meeting attendance` does that."
        )
    return paragraph(text)


def superseded(new: Recorded) -> Post:
    """Say that one took the place of another."""
    old = f"D-{new.decision.supersedes}"
    return paragraph(f"{new.ref} takes the place of {old}. Both say so now.")


def new_form(about: About, choices: Choices, *, text: str = "") -> View:
    """Ask for a decision."""
    meeting, old = choices.meeting, choices.old
    where = f"It goes into {meeting.ref}." if meeting else "No meeting runs now."
    kinds = {each.value: _EXPLAINED.get(each, each.word) for each in choices.kinds}
    blocks = (
        forms.note(where),
        fields.ask(_FIELDS["text"], text),
        fields.ask(_FIELDS["kind"], choices.kinds[0], words=kinds),
        fields.ask(_FIELDS["ends_on"], None),
        *(about_point(meeting, None) if meeting else ()),
        fields.ask(_FIELDS["supersedes"], old.ref if old else None, limit=10),
        fields.ask(_FIELDS["dissent"], None),
    )
    view = forms.modal(NEW_FORM, about, blocks, title="Decision", submit="Record it")
    return Growing(view, Decision)


def read_new(typed: Mapping[str, Any]) -> Proposal:
    """Read what was typed.

    Raises:
        InvalidInputError: it names no way to decide, or no older decision.
    """
    kind, ends_on = str(typed.get("kind")), typed.get("ends_on")
    if kind not in set(DecisionKind):
        raise InvalidInputError({"kind": "Choose how it is decided."})
    return Proposal(
        text=str(typed.get("text") or ""),
        kind=DecisionKind(kind),
        ends_on=date.fromisoformat(str(ends_on)) if ends_on else None,
        agenda_item_id=read_point(typed),
        supersedes=read_older(str(typed.get("supersedes") or "")),
        dissent=str(typed.get("dissent") or ""),
    )


def votes_form(about: About, found: Recorded, clusters: Sequence[Cluster]) -> View:
    """Ask what each cluster said; prefilled with what clusters pressed."""
    names = {each.key: each.name for each in clusters}
    ballots = [each for each in found.ballots if each.cluster in names]
    text = mrkdwn(cut(found.decision.text, _SHOWN))
    blocks: list[Content] = [forms.note(f"*{found.ref}* {text}")]
    for choice in Choice:
        said = [each.cluster for each in ballots if each.choice is choice]
        blocks += forms.many(choice.value, choice.word, names, said)
    closes = "One voice per cluster. Saving counts them and closes the vote."
    blocks.append(forms.note(closes))
    title = f"Votes on {found.ref}"
    return forms.modal(VOTES_FORM, about, blocks, title=title, submit="Count them")


def wording_form(about: About, stored: Decision, typed: Decision | None = None) -> View:
    """Ask for a corrected wording; ``typed`` was not saved: somebody else was first."""
    blocks = [
        forms.note("Correct how it is written. What was decided takes a new decision."),
        fields.ask(_FIELDS["text"], (typed or stored).text),
        fields.ask(_FIELDS["dissent"], (typed or stored).dissent, hint=None),
    ]
    if typed is not None:
        now = mrkdwn(cut(stored.text, _SHOWN))
        said = f":warning: Somebody else changed it meanwhile. It reads now: {now}"
        blocks.insert(0, forms.note(f"{said} Saving keeps yours."))
    return forms.modal(WORDING_FORM, about, blocks, title=f"Wording of {stored.ref}")
