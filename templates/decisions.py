"""Decisions in Slack: the card, the list and the modals."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from typing import Any

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.form_input import FormValues
from bot.domain.common.permissions import Permission
from bot.domain.common.records import declared_fields
from bot.domain.decisions import (
    DecisionOptions,
    DecisionProposal,
    DecisionView,
    VoteResult,
    parse_superseded,
)
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import Sig
from bot.domain.meetings import Decision, DecisionStatus, Meeting
from bot.domain.meetings.decisions import (
    STATES,
    WITHDRAWN,
    DecisionKind,
    RecordedDecision,
    VoteChoice,
    is_withdrawn_vote,
    method_label,
    state_label,
    votes_line,
)
from templates.common import buttons, fields, forms, pagination, requirements
from templates.common.expandable import ExpandableModal
from templates.common.forms import RecordModalState
from templates.common.messages import (
    Confirm,
    Content,
    Post,
    button,
    paragraph,
    row,
    section,
)
from templates.common.text import mrkdwn, truncate
from templates.common.words import (
    count,
    deadline,
    long_date,
)
from templates.meetings.attendance import MARK
from templates.meetings.cards import DECISION

_TEXT = 2400
_ASIDE = 1200
_LINE = 300
_QUOTE = 1500

VOTE = {choice: f"decision_vote_{choice.value}" for choice in VoteChoice}
ENTER = "decision_enter"
CLOSE = "decision_close"
WITHDRAW = "decision_withdraw"
REWORD = "decision_reword"
REMOVE = "decision_remove"
SUPERSEDE = "decision_supersede"
SHOW = "decision_show"
FEATURE = "decision"
NEW_FORM = "decision_form"
VOTES_FORM = "decision_votes"
WORDING_FORM = "decision_wording"
ASK_WHICH_DECISION = paragraph(
    "Which decision? For example, `/decision show D-5`. Use `/decision supersede D-5` "
    "to record a replacement, `/decision supersede D-5 D-8` if D-8 replaces it, or "
    "`/decision list` to see them all."
)
_OUTSIDE_MEETING = "chair_outside_meeting"
_FIELDS = {field.attribute: field for field in declared_fields(DecisionProposal)}
_CLOSE_WARNING = "The votes cast so far will be counted. This can't be undone."


def card(
    view: DecisionView,
    *,
    is_public: bool = False,
    allowed: Collection[Permission] = frozenset(Permission),
) -> Post:
    """Show a decision with the buttons that its reader is ``allowed`` to use."""
    decision = view.decision
    prefix = f"{decision.ref} ({_state(view.recorded)}): "
    head = f"Vote on {decision.ref}:" if view.recorded.is_open else decision.ref
    # A written procedure closes by itself.
    is_managed = view.recorded.is_open and decision.kind != DecisionKind.WRITTEN
    post = Post.of(
        f"*{head}* {mrkdwn(truncate(decision.text, _TEXT))}",
        "\n".join(filter(None, _facts(view))),
        _dissent(decision),
        _buttons(view, {Permission.VOTE} if is_public else allowed),
        button("Options", SHOW, decision.number) if is_public and is_managed else None,
        text=prefix + mrkdwn(truncate(decision.text, _LINE)),
    )
    return post.following("decision", decision.id)


def public(view: DecisionView) -> Post:
    """Render a decision for the channel."""
    return card(view, is_public=True)


def _facts(view: DecisionView) -> Iterator[str]:
    decision = view.decision
    recorded = view.recorded
    where = f" in M-{recorded.meeting}" if recorded.meeting else ""
    when = f", {long_date(decision.decided_on)}" if decision.decided_on else ""
    if recorded.is_open:
        yield from _open_vote_lines(view)
    else:
        yield f"{method_label(recorded.decision)}{where}{when}: *{_state(recorded)}*."
        yield f"Votes: {votes_line(decision)}." if decision.votes else ""
        yield _quorum(view)
    yield from _supersession(view)


def _supersession(view: DecisionView) -> Iterator[str]:
    if view.decision.supersedes is not None:
        yield f"Supersedes D-{view.decision.supersedes}."
    if view.recorded.superseded_by is not None:
        yield f":arrow_right: Superseded by D-{view.recorded.superseded_by}."


def _dissent(decision: Decision) -> Iterator[str]:
    if decision.dissent:
        yield f"*Dissent:* {mrkdwn(truncate(decision.dissent, _ASIDE))}"


def _open_vote_lines(view: DecisionView) -> Iterator[str]:
    """Yield the voting instructions, the votes so far and the quorum status."""
    due = view.decision.due_at
    until = f"*Voting closes on {deadline(due, view.zone)}.* " if due else ""
    yield f"{until}Each cluster's latest vote counts."
    for choice, keys in view.tally.by_choice.items():
        if names := sorted(view.names.get(key, key) for key in keys):
            yield f"{choice.word} ({len(names)}): {mrkdwn('; '.join(names))}"
    met = "Quorum met" if view.count.is_met else "No quorum yet"
    yield f"{met}: {_turnout(view)}."


def _turnout(view: DecisionView) -> str:
    count = view.count
    if not count.seats:
        return "the group has no clusters that can vote"
    return f"{len(count.present)} of {count.seats} clusters, {count.needed} needed"


def _quorum(view: DecisionView) -> str:
    decision = view.decision
    if decision.quorum_met is None:
        is_counted = decision.kind not in {DecisionKind.RULING, DecisionKind.WRITTEN}
        needs_quorum = decision.status is DecisionStatus.ADOPTED and is_counted
        return "_The quorum wasn't checked._" if needs_quorum else ""
    if decision.quorum_met:
        return "The quorum was met."
    return f":warning: There was no quorum: {_turnout(view)}."


def _buttons(view: DecisionView, allowed: Collection[Permission]) -> Iterator[Content]:
    recorded = view.recorded
    value = recorded.decision.number
    may_record = Permission.RECORD_DECISION in allowed
    if recorded.is_open:
        if Permission.VOTE in allowed:
            yield row(*(button(c.word, VOTE[c], value) for c in VoteChoice))
        if may_record and recorded.decision.kind == DecisionKind.VOTE:
            yield button("Enter all votes", ENTER, value)
        if Permission.RULE not in allowed:
            return
        confirm = Confirm("Close the vote?", _CLOSE_WARNING, "Close vote", "Keep open")
        yield button("Close vote", CLOSE, value, confirm=confirm)
        warning = f"Voting on {recorded.ref} will stop. This can't be undone."
        confirm = Confirm(
            "Withdraw this proposal?", warning, "Withdraw", "Keep open", is_danger=True
        )
        yield button("Withdraw proposal", WITHDRAW, value, confirm=confirm)
    elif recorded.decision.status is DecisionStatus.ADOPTED and may_record:
        if view.has_editable_minutes:
            yield button("Edit wording", REWORD, value)
        yield button("Supersede", SUPERSEDE, value)
        is_removable = recorded.decision.is_from_notes and view.has_editable_minutes
        if is_removable and not recorded.decision.supersedes:
            yield _remove_button(recorded)


def _remove_button(recorded: RecordedDecision) -> Content:
    warning = (
        f"{recorded.ref} will be marked as withdrawn, also in the minutes. If they "
        "have been posted, everyone will get the corrected version."
    )
    title = f"Remove {recorded.ref}?"
    confirm = Confirm(title, warning, "Remove", "Keep", is_danger=True)
    number = recorded.decision.number
    return button("Remove from minutes", REMOVE, number, confirm=confirm)


def pending_row(sig: Sig, decision: Decision) -> Block:
    """Show a written procedure in which the reader's cluster has not voted."""
    text = f"*{decision.ref}* {mrkdwn(truncate(decision.text, _LINE))}"
    if decision.due_at:
        text += f"\nVoting closes {deadline(decision.due_at, sig.zone)}"
    command = f"/decision show {decision.ref}"
    return section(text, buttons.open_button("Vote", command, sig.id))


def decided(view: DecisionView) -> Post:
    """Announce the result of a written procedure."""
    decision = view.decision
    head = f"*{decision.ref} {_state(view.recorded)}:*"
    votes = votes_line(decision) or "no votes"
    facts = [f"Written procedure: {votes}.", _quorum(view), *_supersession(view)]
    if is_withdrawn_vote(decision):
        facts = ["Voting has stopped, and no votes are counted."]
    return Post.of(
        f"{head} {mrkdwn(truncate(decision.text, _TEXT))}",
        "\n".join(filter(None, facts)),
        _dissent(decision),
        text=f"{head} {mrkdwn(truncate(decision.text, _LINE))}",
    )


def listing(
    decisions: Sequence[RecordedDecision], *, offset: int = 0, may_add: bool = False
) -> Post:
    """Show one page of decisions, newest first."""
    if not decisions:
        return Post.of(
            "No decisions have been recorded yet.",
            button("Record a decision", DECISION, "new") if may_add else None,
        )
    page = pagination.ListPage(decisions, offset)
    rows = []
    for entry in page.entries:
        newer = f" → D-{entry.superseded_by}" if entry.superseded_by else ""
        rows.append(
            pagination.row(decision_line(entry) + newer, SHOW, entry.decision.number)
        )
    head = f"*{count(page.total, 'decision')}*{page.range_text}"
    return Post.of(head, rows, page.buttons(FEATURE))


def voted(result: VoteResult) -> Post:
    """Confirm the cluster's vote to the person who cast it."""
    name = mrkdwn(result.cluster)
    ref = result.recorded.ref
    word = result.choice.word.lower()
    if result.before is None:
        return paragraph(f"{name} has voted on {ref}: *{word}*.")
    if result.before is result.choice:
        return paragraph(f"{name} has already voted *{word}* on {ref}.")
    return paragraph(
        f"{name}'s vote on {ref} has been changed from *{result.before.word.lower()}* "
        f"to *{word}*."
    )


def recorded(recorded_decision: RecordedDecision) -> Post:
    """Confirm a new decision and explain what happens next."""
    decision = recorded_decision.decision
    text = f"Recorded as {decision.ref} ({state_label(decision)})."
    if recorded_decision.is_open:
        text = f"Recorded as {decision.ref}. Clusters can now vote in the channel"
        text += (
            ", or you can enter all the votes yourself."
            if decision.kind == DecisionKind.VOTE
            else ". Voting will close automatically at the end of the last day."
        )
        post = paragraph(text, button("Manage vote", SHOW, decision.number))
        return post.following("decision", decision.id)
    text += " It can't be deleted, but a later decision can supersede it."
    if decision.quorum_met is None and decision.kind == DecisionKind.CONSENSUS:
        text += " The quorum wasn't checked because attendance hasn't been recorded."
        if recorded_decision.meeting is not None:
            return paragraph(
                text, button("Record attendance", MARK, recorded_decision.meeting)
            )
    return paragraph(text)


def superseded(new: RecordedDecision) -> Post:
    """Confirm that one decision supersedes another."""
    old = f"D-{new.decision.supersedes}"
    return paragraph(
        f"{new.ref} now supersedes {old}. This can't be undone, but a further decision "
        f"can supersede {new.ref}."
    )


def new_form(
    state: RecordModalState,
    options: DecisionOptions,
    *,
    text: str = "",
    kind: DecisionKind | None = None,
    ends_on: date | None = None,
) -> View:
    """Return the modal for recording a decision."""
    meeting = options.meeting
    old = options.old
    if kind is DecisionKind.VOTE and meeting is None:
        kind = DecisionKind.WRITTEN
    if kind is None and not options.is_later:
        kind = options.kinds[0]
    kinds = {k.value: _kind_label(k, meeting) for k in options.kinds}
    if meeting and DecisionKind.RULING in options.kinds:
        kinds[_OUTSIDE_MEETING] = "By the chair, outside a meeting"
    blocks = (
        _cluster_notice(options),
        fields.input_for(_FIELDS["text"], text),
        fields.input_for(_FIELDS["kind"], kind, words=kinds),
        fields.input_for(_FIELDS["ends_on"], ends_on),
        *(agenda_item_menu(meeting, None) if meeting else ()),
        fields.input_for(_FIELDS["supersedes"], old.ref if old else None, limit=10),
        fields.input_for(_FIELDS["dissent"], None),
    )
    view = forms.modal(
        NEW_FORM, state, blocks, title="Record a decision", submit="Record"
    )
    view = requirements.submit_if(view, "Start vote", kind=DecisionKind.WRITTEN)
    return requirements.require_if(
        ExpandableModal(view, Decision), ends_on={"kind": DecisionKind.WRITTEN}
    )


def _cluster_notice(options: DecisionOptions) -> Block | None:
    """Offer to add a cluster on top of the form, which keeps what has been typed."""
    if options.has_voters:
        return None
    # The text stays in the form after a cluster has been added.
    text = "Only confirmed clusters can vote."
    if options.may_add_cluster:
        return section(text, buttons.add_cluster(options.sig_id))
    return section(f"{text} Please ask the chair to add one.")


def _kind_label(kind: DecisionKind, meeting: Meeting | None) -> str:
    """Name a method, and the meeting that it is recorded under."""
    if kind is DecisionKind.WRITTEN:
        return "Written procedure (vote by a date)"
    return f"{kind.word} at {meeting.ref}" if meeting else kind.word


def read_new(values: Mapping[str, Any]) -> DecisionProposal:
    """Parse the submitted decision.

    Raises:
        InvalidInputError: The decision method or the superseded reference is invalid.
    """
    is_outside_meeting = values.get("kind") == _OUTSIDE_MEETING
    kind = DecisionKind.RULING if is_outside_meeting else str(values.get("kind"))
    ends_on = values.get("ends_on")
    if kind not in set(DecisionKind):
        raise InvalidInputError({"kind": "Select how the decision is taken."})
    return DecisionProposal(
        text=str(values.get("text") or ""),
        kind=DecisionKind(kind),
        ends_on=date.fromisoformat(str(ends_on)) if ends_on else None,
        agenda_item_id=None if is_outside_meeting else read_agenda_item(values),
        supersedes=parse_superseded(str(values.get("supersedes") or "")),
        dissent=str(values.get("dissent") or ""),
        is_outside_meeting=is_outside_meeting,
    )


def votes_form(
    state: RecordModalState, decision: RecordedDecision, clusters: Sequence[Cluster]
) -> View:
    """Return the modal for entering all votes, pre-filled with those already cast."""
    names = {cluster.key: cluster.name for cluster in clusters}
    ballots = [b for b in decision.ballots if b.cluster in names]
    text = mrkdwn(truncate(decision.decision.text, _QUOTE))
    blocks: list[Content] = [forms.note(f"*{decision.ref}* {text}")]
    for choice in VoteChoice:
        voters = [b.cluster for b in ballots if b.choice is choice]
        blocks += forms.multi_select(choice.value, choice.word, names, voters)
    closes = "One vote per cluster. Submitting counts the votes and closes the vote."
    blocks.append(forms.note(closes))
    title = f"Votes on {decision.ref}"
    return forms.modal(VOTES_FORM, state, blocks, title=title, submit="Count votes")


def wording_form(
    state: RecordModalState, stored: Decision, unsaved: Decision | None = None
) -> View:
    """Return the wording modal. ``unsaved`` is the user's input after a conflict."""
    blocks = [
        forms.note(
            "Use this to correct the wording only. To change what was decided, record "
            "a new decision."
        ),
        fields.input_for(_FIELDS["text"], (unsaved or stored).text),
        fields.input_for(_FIELDS["dissent"], (unsaved or stored).dissent, hint=None),
    ]
    if unsaved is not None:
        current = mrkdwn(truncate(stored.text, _QUOTE))
        warning = (
            f":warning: Someone else has just edited this. It now reads: {current}"
        )
        blocks.insert(0, forms.note(f"{warning}\nSave again to keep your version."))
    return forms.modal(WORDING_FORM, state, blocks, title=f"Edit {stored.ref}")


def _state(recorded: RecordedDecision) -> str:
    decision = recorded.decision
    # A consensus only leaves its meeting when it is withdrawn from the minutes.
    is_detached = decision.kind == DecisionKind.CONSENSUS and recorded.meeting is None
    if is_detached and decision.status is DecisionStatus.REJECTED:
        return WITHDRAWN
    if recorded.superseded_by:  # an imported decision may still be stored as adopted
        return STATES[DecisionStatus.SUPERSEDED]
    return state_label(decision)


_NO_ITEM = "none"


def agenda_item_menu(meeting: Meeting, item_id: int | None) -> list[Block]:
    """Return the agenda item menu, if the meeting has an agenda."""
    titles = {
        str(item.id): f"{n}. {item.title}" for n, item in enumerate(meeting.agenda, 1)
    }
    selected = str(item_id) if str(item_id) in titles else None
    options = {_NO_ITEM: "No agenda item"} | titles
    return [forms.menu("item", "Agenda item", options, selected)] if titles else []


def read_agenda_item(values: FormValues) -> int | None:
    """Return the id of the selected agenda item."""
    item = str(values.get("item"))
    return int(item) if item.isdecimal() else None


def decision_line(recorded: RecordedDecision) -> str:
    """Return a decision on one line."""
    decision = recorded.decision
    facts = [
        method_label(recorded.decision).lower(),
        _state(recorded),
        votes_line(decision),
    ]
    if decision.quorum_met is False:
        facts.append("no quorum")
    text = mrkdwn(truncate(decision.text, _LINE))
    return f"*{decision.ref}* {text} _({'; '.join(filter(None, facts))})_"
