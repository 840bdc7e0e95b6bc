"""Slack messages about recommendations: lists, cards and consultations."""

from collections.abc import Iterator, Sequence

from slack_sdk.models.blocks import ButtonElement

from bot.domain.recommendations import Recommendation, RecommendationStatus
from bot.domain.recommendations.rounds import (
    RecommendationRecord,
    RecommendationResult,
    RecommendationView,
    Stance,
    fingerprint,
)
from templates.common import menus, pagination
from templates.common.button_values import read_number, read_text
from templates.common.forms import pack_metadata
from templates.common.messages import (
    Confirm,
    Post,
    button,
    fallback_text,
    paragraph,
    read_value,
    section,
    truncate_list,
)
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, deadline
from templates.recommendations import labels as recommendation_labels
from templates.recommendations.modals import (
    MAX_LINE,
    MAX_TEXT,
    describe_changes,
    heading,
    ref_and_title,
    summary_lines,
)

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
EDITORIAL = "recommendation_editorial"
STANCE_ACTIONS = {stance: f"recommendation_say_{stance.value}" for stance in Stance}
_STANCE_PHRASES = {
    Stance.SUPPORT: "supports it",
    Stance.LIVE_WITH: "can live with it",
    Stance.OBJECT: "objects",
}
_RULES = (
    "Each cluster has one vote. It will be adopted if a second cluster supports it and "
    "none objects."
)
_OUTDATED_REPLIES = (
    ":warning: The wording has changed, and the clusters haven't been consulted on it. "
    "Until they have, the paper prints no endorsements or dissent."
)
_NOT_CONSULTED = (
    "Clusters can support it or object once the chair opens a consultation. I'll "
    "announce that in the channel."
)
_MAX_OBJECTIONS = 10
_NOT_SAVED = "Your reply hasn't been saved. Here's the current version:"
_CONFIRM_CLOSE = Confirm(
    "Close consultation now?",
    "Only the replies so far will count. You can consult the clusters again later.",
    "Close now",
    "Keep open",
)


def recommendation_list(
    views: Sequence[RecommendationView], *, offset: int = 0
) -> Post:
    """List the recommendations by page, open ones first."""
    if not views:
        return paragraph(
            "There are no recommendations yet. Propose one with `/whitepaper "
            "recommend`."
        )
    page = pagination.ListPage(views, offset)
    head = f"*{count(page.total, 'recommendation')}*{page.range_text}"
    rows = [
        pagination.row(_line(view), SHOW, view.record.recommendation.number)
        for view in page.entries
    ]
    text = fallback_text(head, *map(_line, page.entries), limit=MAX_TEXT)
    return Post.of(head, rows, page.buttons(FEATURE), text=text)


def card(view: RecommendationView) -> Post:
    """Show a recommendation with its evidence and the reader's available actions."""
    record = view.record
    head = heading(view.record)
    awaits_chair = record.is_open and not (record.round or view.may_decide)
    replies = _reply_buttons(record) if view.may_answer else []
    return Post.of(
        "\n".join([head, *_detail_lines(view)]),
        _OUTDATED_REPLIES if _is_unconsulted(record) else "",
        "\n".join(_reply_lines(view)) if record.round else "",
        _NOT_CONSULTED if awaits_chair else "",
        menus.controls([*replies, *_action_buttons(view)]),
        text=head,
    )


def round_opened(view: RecommendationView) -> Post:
    """Ask the clusters in the channel, without revealing individual replies."""
    record = view.record
    head = f"*Does your cluster support this recommendation?* {heading(record)}"
    lines = [head, *summary_lines(record), _deadline_line(view), _RULES]
    return Post.of("\n".join(lines), _reply_buttons(record), text=head)


def reminder(view: RecommendationView) -> Post:
    """Remind the channel once before the deadline, without naming anyone."""
    head = f"*Two days left to reply:* {heading(view.record)}"
    replies = count(len(view.tally.replies), "cluster")
    text = f"{head}\nReplies so far: {replies}. {_deadline_line(view)} {_RULES}"
    return Post.of(text, _reply_buttons(view.record), text=head)


def round_closed(view: RecommendationView) -> Post:
    """Replace a consultation's question or reminder once it has closed."""
    record = view.record
    head = f"*Consultation closed:* {ref_and_title(record)}"
    text = "\n".join([head, *summary_lines(record)])
    return Post.of(text, _view_button(record), text=head)


def round_adopted(view: RecommendationView) -> Post:
    """Announce that a recommendation was adopted without objections."""
    record = view.record
    tally = view.tally
    decision = record.recommendation.decision
    by = f" (decision D-{decision})" if decision else ""
    return paragraph(
        f"{heading(record)}\nThere were no objections, so it has been "
        f"*adopted*{by}: {count(len(tally.support), 'cluster')} in favour, "
        f"{len(tally.live_with)} can live with it, {len(tally.silent)} didn't reply."
    )


def round_disputed(view: RecommendationView) -> Post:
    """Announce that a round did not carry it, so that the chair has to decide."""
    outcome = (
        "without support from a second cluster, so the chair will decide. Until then, "
        "it's not in the paper."
    )
    if view.tally.against:
        outcome = (
            f"and {count(len(view.tally.against), 'cluster')} objected. The chair will "
            "look for wording that everyone can accept."
        )
    return paragraph(
        f"{heading(view.record)}\nThe consultation has closed {outcome}",
        _view_button(view.record),
    )


def late_objection(view: RecommendationView) -> Post:
    """Tell a chair of the objections raised after a consultation had closed."""
    record = view.record
    head = f"*Late objection* to {heading(record)}"
    objections = [
        f"*{mrkdwn(view.names.get(late.cluster, late.cluster))}:* {mrkdwn(late.reason)}"
        for late in record.late_objections[-_MAX_OBJECTIONS:]
    ]
    if record.is_open:
        return Post.of(head, objections, decide_button(record))
    return Post.of(
        head,
        objections,
        "It came after the consultation had closed, so the result stands unless you "
        "reopen it.",
        _reopen_button("Reopen", record),
        _view_button(record),
    )


def decided(view: RecommendationView) -> Post:
    """Confirm a decision to the chair, with a button to undo it."""
    record = view.record
    if record.is_open:
        return card(view)
    head = f"{record.ref} has been {record.status}. I've announced it in the channel."
    undo = section(head, _reopen_button("Undo", record))
    return Post.of("", undo, card(view).blocks, text=head)


def reopened(result: RecommendationResult) -> Post:
    """Confirm that a decision has been undone."""
    record = result.view.record
    if not result.is_saved:
        return _outdated(result)
    head = f"{record.ref} is undecided and in the chair's inbox."
    if record.has_open_round:
        head = f"{record.ref} hasn't been decided yet, so there's nothing to undo."
    elif result.view.is_left_out:
        head = f"{record.ref} is adopted again."
    elif not record.is_open:
        head = f"{record.ref} is adopted again and will be in the next draft."
    return Post.of(f"{head} Published editions won't change.", card(result.view).blocks)


def marked_editorial(result: RecommendationResult) -> Post:
    """Confirm that the clusters' replies apply to the new wording."""
    if not result.is_saved:
        return _outdated(result)
    head = "Saved. The next draft will print any endorsements and dissent again."
    return Post.of(head, card(result.view).blocks)


def _outdated(result: RecommendationResult) -> Post:
    changes = describe_changes(result, since="that message")
    head = f":warning: {changes} I haven't changed anything."
    return Post.of(head, card(result.view).blocks)


def decision_announcement(view: RecommendationView) -> Post:
    """Announce the chair's decision and its reason."""
    record = view.record
    is_reopened = record.status is RecommendationStatus.PROPOSED
    outcome = "reopened" if is_reopened else record.status
    text = f"{heading(record)}\nIt has been *{outcome}*"
    if record.other:
        into = "into" if record.status is RecommendationStatus.MERGED else "by"
        text += f" {into} R-{record.other}"
    if record.reason:
        text += f": {mrkdwn(record.reason)}"
    return paragraph(text if text.endswith((".", "!", "?")) else f"{text}.")


def reply_confirmation(result: RecommendationResult) -> Post:
    """Confirm a cluster's reply, or ask again if the recommendation has changed."""
    current = result.view
    own = result.view.own_stance
    if not result.is_saved:
        text = (
            f":warning: {describe_changes(result, since='you were asked')} {_NOT_SAVED}"
        )
        return Post.of(text, card(current).blocks)
    if not current.record.has_open_round:
        return paragraph(
            f"The consultation on {current.record.ref} has closed, so I've passed your "
            "objection on to the chair, who can reopen it."
        )
    stance = _STANCE_PHRASES[own.stance] if own else "hasn't replied"
    name = mrkdwn(current.names.get(own.cluster, "Your cluster")) if own else ""
    text = f"Thanks. {name} {stance} ({current.record.ref}). {_deadline_line(current)}"
    return paragraph(f"{text} You can change yours until then.")


def saved_confirmation(view: RecommendationView) -> Post:
    """Confirm a new or edited recommendation, and explain the next step."""
    head = f"Saved as *{view.record.ref}*."
    if view.is_left_out:
        next_step = "The paper will use it once it's put back."
    elif not view.record.is_open:
        next_step = "The next draft will use it."
    elif view.may_decide:
        next_step = "It will be in the paper once it's adopted."
    else:
        next_step = "The chair will review it and may consult the clusters."
    return Post.of(f"{head} {next_step}", card(view).blocks, text=head)


def proposal_notice(view: RecommendationView) -> Post:
    """Notify a chair of a new recommendation, or the group of a reworded one."""
    record = view.record
    if record.status is RecommendationStatus.ADOPTED:
        head = f"An editor has reworded {heading(record)}"
    else:
        head = f"*New recommendation:* {heading(record)}"
    label = "Decide" if record.is_open else "View"
    return Post.of(
        head,
        "\n".join(summary_lines(record)),
        _OUTDATED_REPLIES if _is_unconsulted(record) else "",
        button(label, OPEN, _value(record)),
    )


def open_button(record: RecommendationRecord) -> ButtonElement:
    """Return a button that opens a recommendation, for use outside the channel."""
    return button("Reply", OPEN, _value(record))


def decide_button(record: RecommendationRecord) -> ButtonElement:
    """Return a button that opens a recommendation for the chair's decision."""
    return button("Decide", OPEN, _value(record))


def _view_button(record: RecommendationRecord) -> ButtonElement:
    return button("View recommendation", OPEN, _value(record))


def _reopen_button(label: str, record: RecommendationRecord) -> ButtonElement:
    return button(label, REOPEN, _value(record, w=fingerprint(record)))


def _is_unconsulted(record: RecommendationRecord) -> bool:
    return record.has_outdated_replies and not record.has_open_round


def read_button(value: str) -> tuple[int, int, str]:
    """Return a button's recommendation number, group id and content fingerprint."""
    payload = read_value(value)
    return (
        read_number(payload.get("r", 0)),
        read_number(payload.get("g", 0)),
        read_text(payload.get("w") or ""),
    )


def _line(view: RecommendationView) -> str:
    record = view.record
    text = heading(record)
    if record.round is not None and record.round.is_open:
        text += f" · {count(len(view.tally.replies), 'answer')}"
        text += f" · closes {deadline(record.round.closes_at, view.zone)}"
    if view.may_answer and view.own_stance is None:
        text += " · *your cluster hasn't replied*"
    return text


def _detail_lines(view: RecommendationView) -> Iterator[str]:
    record = view.record
    value = view.record.recommendation
    yield from summary_lines(record)
    if view.is_left_out:
        yield "*Left out of the white paper.* An editor can put it back."
    if value.horizon:
        horizon = recommendation_labels.HORIZONS.get(value.horizon, value.horizon)
        yield f"*Time frame:* {mrkdwn(horizon)}"
    if value.evidence:
        yield "*Evidence:* " + ", ".join(f"P-{n}" for n in value.evidence)
    else:
        yield ":warning: No supporting practices yet."
    if value.decision:
        where = f" at meeting M-{view.meeting}" if view.meeting else ""
        yield f"*Decision:* D-{value.decision}{where}"
    if record.other:
        yield f"*Replaced by:* R-{record.other}"
    if record.reason:
        yield f"*Chair's reason:* {mrkdwn(truncate(record.reason, MAX_TEXT))}"
    if value.dissent and not record.has_outdated_replies:
        included = "" if view.is_left_out else " (included in the paper)"
        yield (
            f"*Dissenting opinion{included}:* "
            f"{mrkdwn(truncate(value.dissent, MAX_TEXT))}"
        )
    if view.tally.support and not (record.round or record.has_outdated_replies):
        names = (view.names.get(key, key) for key in view.tally.endorsed_by)
        yield f"*Endorsed by:* {mrkdwn(', '.join(names))}"
    if view.author:
        yield f"_Proposed by {mrkdwn(view.author)}_"


def _reply_lines(view: RecommendationView) -> Iterator[str]:
    tally = view.tally
    yield _deadline_line(view)
    for stance in Stance:
        clusters = []
        for reply in tally.replies:
            if reply.stance is stance:
                name = mrkdwn(view.names.get(reply.cluster, reply.cluster))
                reason = mrkdwn(truncate(reply.reason, MAX_LINE * 2))
                clusters.append(f"{name} ({reason})" if reply.reason else name)
        if clusters:
            yield f"*{stance.word}:* {', '.join(clusters)}"
    if tally.silent:
        yield f"_No reply from {count(len(tally.silent), 'cluster')}._"
    if view.record.has_open_round:
        yield f"_{_RULES}_"


def _deadline_line(view: RecommendationView) -> str:
    consultation = view.record.round
    if consultation is None:
        return "The clusters haven't been consulted yet."
    if consultation.is_open:
        until = deadline(consultation.closes_at, view.zone)
        return f"Replies are open until {until}."
    if view.record.has_outdated_replies:
        return f"Consultation round {consultation.number} was on the earlier wording."
    return f"Consultation round {consultation.number} has closed."


def _reply_buttons(record: RecommendationRecord) -> list[ButtonElement]:
    value = _value(record, w=fingerprint(record))
    labels = {stance: stance.word for stance in Stance} | {Stance.OBJECT: "Object…"}
    return [
        button(word, STANCE_ACTIONS[stance], value) for stance, word in labels.items()
    ]


def _action_buttons(view: RecommendationView) -> Iterator[ButtonElement]:
    record = view.record
    value = _value(record)
    seen = _value(record, w=fingerprint(record))
    if view.may_edit:
        yield button("Edit", EDIT, value)
    if view.may_object_late:
        yield button("Object…", STANCE_ACTIONS[Stance.OBJECT], seen)
    if not view.may_decide:
        return
    if _is_unconsulted(record):
        yield button("It was editorial", EDITORIAL, seen)
    if record.has_open_round:
        yield button("Close consultation", END, value, confirm=_CONFIRM_CLOSE)
    elif record.is_open:
        yield button("Consult clusters…", ASK, value, style="primary")
        yield button("Adopt…", ADOPT, value)
        yield button("Reject…", REJECT, value)
        yield button("Merge…", MERGE, value)
    elif record.status is RecommendationStatus.ADOPTED:
        style = "primary" if record.awaits_consultation else None
        yield button("Consult clusters…", ASK, value, style=style)
        yield button("Replace…", SUPERSEDE, value)
    if not record.is_open:
        yield _reopen_button("Reopen", record)


def _value(record: RecommendationRecord, **extra: str) -> str:
    return pack_metadata(
        {"r": record.recommendation.number, "g": record.sig_id, **extra}
    )


_LINE_TITLE = 110
_MAX_RECOMMENDATIONS = 8


def related_list(recommendations: Sequence[Recommendation]) -> str:
    """List the recommendations based on a practice, one per line."""
    lines = [
        f"• {rec.ref} {truncate(mrkdwn(rec.title), _LINE_TITLE)} ({rec.status})"
        for rec in recommendations
    ]
    hint = f"open one with `/whitepaper recommend {recommendations[0].ref}`"
    head = f"*Related recommendations* ({hint})"
    return "\n".join(
        (head, *truncate_list(lines, _MAX_RECOMMENDATIONS, "… and {} more"))
    )
