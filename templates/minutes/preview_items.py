"""How the preview of notes words one item: what it says, and what saving it does."""

from collections.abc import Iterable, Iterator, Sequence

from bot.domain.actions import ALL_CLUSTERS
from bot.domain.actions.numbers import format_numbers
from bot.domain.minutes.approvals import Approval
from bot.domain.minutes.drafts import NotesItem, NotesItemKind, NotesPreview
from bot.domain.minutes.imports import ItemValues
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, long_date, series

_MAX_TEXT = 260
_MAX_NAMES = 450
_MAX_OWNERS = 100
_MAX_LABEL = 45
_MAX_OLD_TEXT = 80
_HEADINGS = {
    NotesItemKind.DECISION: "Decisions",
    NotesItemKind.ACTION: "Actions",
    NotesItemKind.DONE: "Reported as done",
    NotesItemKind.CANCEL: "Reported as cancelled",
    NotesItemKind.WITHDRAW: "Saved earlier, but not clearly decided in these notes",
    NotesItemKind.REOPEN: "Open again",
    NotesItemKind.CLOSED: "Already closed, or not on the action list",
}
_STATUS_LABELS = {
    NotesItemKind.DONE: "Mark {} as done",
    NotesItemKind.CANCEL: "Cancel {}",
    NotesItemKind.REOPEN: "Reopen {}",
}
_FIELD_LABELS = {"text": "wording", "owners": "owner", "due": "due date"}


def heading(item: NotesItem) -> str:
    """Return the heading that an item is listed under."""
    if item.choices:
        return "Are these already on the action list?"
    if item.is_omitted:
        return "Saved earlier, but no longer included"
    return _HEADINGS[item.kind]


def title(item: NotesItem) -> str:
    """Return an item's wording, or its number if the notes give nothing else."""
    return item.outcome.text or item.row or ""


def action_refs(numbers: Sequence[int]) -> str:
    """Return action numbers, short enough for the label of a checkbox."""
    return truncate(format_numbers(numbers), _MAX_LABEL)


def tick_label(item: NotesItem) -> str:
    """Return what ticking an item does."""
    if item.kind is NotesItemKind.WITHDRAW:
        return f"Withdraw {item.link}"
    if item.kind in _STATUS_LABELS:
        return _status_label(item).format(action_refs(item.affected or item.numbers))
    if not item.numbers:
        return f"Save this {item.kind}"
    refs = item.link if item.is_decision else action_refs(item.numbers)
    if item.current is None:
        return f"Save again as {refs}"
    effect = "update it" if item.changed_fields else "no change"
    return f"Already saved as {refs}: {effect}"


def _status_label(item: NotesItem) -> str:
    if item.reopened and item.reopened != item.affected:
        return "Update {}"
    if item.cancelled_for and not item.reopened:
        return "Close {}"
    return _STATUS_LABELS[item.kind]


def closure(item: NotesItem) -> str:
    """Return "done since 3 May 2027" for an action that is closed."""
    if item.numbers[1:]:  # each copy has its own outcome and day
        return "closed"
    since = f" since {long_date(item.closed_on)}" if item.closed_on else ""
    return f"{item.closed_as}{since}"


def lines(view: NotesPreview, item: NotesItem) -> Iterator[str]:
    """Yield an item's wording, its owner and date, and the effects of saving it."""
    is_theirs = item.row and item.row not in {title(item), format_numbers(item.numbers)}
    row = f" (your no. {item.row})" if is_theirs and not item.prefilled else ""
    parts = [truncate(mrkdwn(title(item) + row), _MAX_TEXT)]
    is_changed = item.closed_for and item.changed_fields
    if is_changed or item.kind in {NotesItemKind.ACTION, NotesItemKind.REOPEN}:
        parts += [_owner(view, item), _due(view, item)]
    yield " · ".join(parts)
    if item.remark and not item.entry:
        yield f"Status in the notes: “{truncate(mrkdwn(item.remark), _MAX_OLD_TEXT)}”"
    elif item.report:
        yield f"You wrote “{truncate(mrkdwn(item.report), _MAX_TEXT)}”"
    elif item.choices and item.is_done:
        yield f"Status in the notes: {item.stated_status}"
    for number, values in item.choices.items():
        text, owner, due = (_value(view, values, name) for name in _FIELD_LABELS)
        yield f":grey_question: *A-{number}* is {text} (owner: {owner}; due: {due})."
    if not item.choices:
        yield from _status(view, item)
        yield from _changes(view, item)
    if item.warning:
        yield f":warning: {item.warning}"


def _status(view: NotesPreview, item: NotesItem) -> Iterator[str]:
    if item.is_decision:
        if item.is_cancelled:
            yield "_It seems that this wasn't carried._"
        if item.result:
            yield (
                "_Another meeting's minutes have the same decision. If it's left over, "
                "delete it from your notes, or these minutes will show it too._"
            )
        return
    if item.adopts:
        meetings = series([f"M-{number}" for number in sorted({*item.adopts.values()})])
        yield f"_Also in the minutes of {truncate(meetings, _MAX_LABEL)}._"
    if item.ended:
        yield f":pencil2: Replaces {action_refs(item.ended)}, which I'll cancel."
    closed = [number for number in item.affected if number not in item.reopened]
    if item.reopened and closed:
        yield f"Reopens {action_refs(item.reopened)} and closes {action_refs(closed)}."
    if item.overruled_by:
        yield (
            f":warning: The later minutes of M-{item.overruled_by} differ, and what "
            "they changed takes precedence. If they're wrong, correct them too."
        )
    else:
        yield from _closure_notes(view, item)


def _closure_notes(view: NotesPreview, item: NotesItem) -> Iterator[str]:
    if item.is_replaced:
        yield (
            ":warning: Later minutes reassign it, so it won't be open. If they're "
            "wrong, correct them too."
        )
    elif item.closed_as and not item.affected:
        yield f"_It has been {closure(item)}, and stays that way._"
    elif item.kind is NotesItemKind.CLOSED:
        yield "_It isn't on the action list, so nothing changes._"
        if item.is_done and item.text and not item.remark:
            yield (
                f"_The notes mark it as {item.status}. If it's still open, change its "
                "status with Edit an item._"
            )
    elif item.closed_for and (item.ended or ALL_CLUSTERS in item.outcome.owners):
        clusters = truncate(names(view, item.closed_for), _MAX_OWNERS)
        yield f"_The notes close it only for {clusters}._"
        if item.cancelled_for:
            clusters = truncate(names(view, item.cancelled_for), _MAX_LABEL)
            yield f"_They cancel it for {clusters}._"
    elif item.is_uncertain and item.is_copy:
        yield ":warning: Tick this only if it applies to every cluster."
    elif item.is_done and not item.affected:
        yield (
            "_It has been reopened or corrected, and stays open. If it's finished "
            "now, use Edit an item._"
        )


def _changes(view: NotesPreview, item: NotesItem) -> Iterator[str]:
    """Yield what saving would change in a stored record, and what it would keep."""
    if item.closed_as and (item.affected or not item.changed_fields):
        return
    if item.current and item.changed_fields:
        changes = (
            f"{_FIELD_LABELS[name]} (currently {_value(view, item.current, name)})"
            for name in item.changed_fields
        )
        yield f":pencil2: Changes the {series([*changes])}."
    if item.is_conflict and not (item.selected or item.warning):
        yield ":warning: This may undo a later correction."
    if item.with_own_date:
        yield f"_Another due date applies to {action_refs(item.with_own_date)}._"
    if item.kept_fields and not view.draft.is_by_hand:
        labels = series([_FIELD_LABELS[name] for name in item.kept_fields])
        yield f"_Keeps the saved {labels}, not what the notes say._"
    if item.due_text.strip("-\u2013 ") and not (item.due or item.entry):
        written = truncate(mrkdwn(item.due_text), _MAX_LABEL)
        yield f"_I couldn't read “{written}” as a date._"


def _value(view: NotesPreview, values: ItemValues, name: str) -> str:
    if name == "text":
        return f"“{truncate(mrkdwn(values.text), _MAX_OLD_TEXT)}”"
    if name == "due":
        return long_date(values.due) if values.due else "none"
    if ALL_CLUSTERS in values.owners:
        return "all clusters"
    return truncate(names(view, values.owners), _MAX_OWNERS) or "none"


def _owner(view: NotesPreview, item: NotesItem) -> str:
    parts = []
    if item.outcome.owners:
        parts = [truncate(names(view, item.outcome.owners), _MAX_OWNERS)]
    if ALL_CLUSTERS in item.outcome.owners:
        parts = [f"All {count(len(view.clusters), 'cluster')}"]
        if item.is_copy and not item.is_shared:
            parts = [count(len(item.numbers), "cluster")]
    if item.unknown_owner and item.newcomers:
        mentions = ", ".join(f"<@{user_id}>" for user_id in item.newcomers)
        parts.append(f"{mentions} (I'll invite them to join)")
    elif item.unknown_owner:
        written = truncate(mrkdwn(item.written), _MAX_LABEL)
        problem = "matches several names" if item.candidates else "isn't in the group"
        parts.append(f":grey_question: “{written}” {problem}")
    return ", ".join(parts) or "No owner"


def _due(view: NotesPreview, item: NotesItem) -> str:
    if due := item.outcome.due:
        past = " :warning: in the past" if due < view.today else ""
        return f"due {long_date(due)}{past}"
    if view.next_meeting and not (item.numbers or item.choices):
        return f"due {long_date(view.next_meeting)} (next meeting)"
    return "no due date"


def names(view: NotesPreview, keys: Iterable[str]) -> str:
    """Return people as mentions, and clusters by name."""
    labels = (
        f"<@{view.accounts[key]}>"
        if key in view.accounts
        else mrkdwn(view.names.get(key, ""))
        for key in keys
    )
    return truncate(", ".join(filter(None, labels)), _MAX_NAMES)


def approval_notes(view: NotesPreview, approval: Approval) -> Iterator[str]:
    """Yield what an approval's checkbox leaves unsaid."""
    if approval.is_reversal:
        yield "The earlier version approved it. That stays on record unless taken back."
        return
    if not approval.selected:
        yield "Unless you tick this, it stays open."
    is_stated = view.draft.states(approval)
    if is_stated and not approval.selected:
        yield ":warning: A decision below says that it's adopted."
    if not (approval.is_minutes or is_stated):
        yield "Its adoption is recorded as a decision."


def approval_label(approval: Approval) -> str:
    """Return what ticking an approval does."""
    if approval.is_reversal:
        return f"Take back the approval of {approval.ref}"
    verb = "Approve the minutes of" if approval.is_minutes else "Adopt"
    return f"{verb} {approval.ref}"


def approval_outcome(approval: Approval) -> str:
    """Return, as plain text, what saving did with an approval."""
    if approval.is_reversal:
        done = f"taken back the approval of {approval.ref}"
    elif approval.is_minutes:
        done = f"approved the minutes of {approval.ref}"
    else:
        done = f"marked {approval.ref} as adopted"
    return (
        f"I haven't {done}. {approval.obstacle}"
        if approval.obstacle
        else f"I've {done}."
    )
