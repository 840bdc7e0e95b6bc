"""Messages and modals for section comments, cluster positions and comment periods."""

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial

from slack_sdk.models.blocks import Block, ButtonElement
from slack_sdk.models.views import View

from bot.domain.practices.models import Practice
from bot.domain.whitepaper.comments import (
    ANSWER_LIMIT,
    COMMENT_LIMIT,
    NOTE_LIMIT,
    Comment,
    CommentPeriod,
    CommentPeriodNotice,
    CommentReplyNotice,
    CommentsOverview,
    CommentView,
    PositionView,
    SectionComments,
)
from bot.domain.whitepaper.sections import StoredSection
from bot.domain.whitepaper.states import CommentState
from templates.common import forms, pagination
from templates.common.buttons import command_button
from templates.common.forms import RecordModalState
from templates.common.messages import (
    Confirm,
    Content,
    Post,
    blocks_of,
    button,
    fallback_text,
    paragraph,
    row,
)
from templates.common.pagination import RecordPageButton
from templates.common.text import mrkdwn, plain, truncate
from templates.common.words import count, deadline, reader_time
from templates.practices import buttons as practice_buttons
from templates.practices.formatting import quoted_title
from templates.whitepaper.outline import COMMENTS, title_of

FEATURE = "comments"
ADD_COMMENT = "comments_say"
POSITION = "comments_position"
ANSWER = "comments_answer"
OPEN = "comments_open"
END = "comments_end"
NEW = "comment_new"
POSITION_MODAL = "comment_position"
REPLY = "comment_answer"
PERIOD_MODAL = "comment_window"
STATES = {
    CommentState.OPEN: ":speech_balloon: open",
    CommentState.ACCEPTED: ":white_check_mark: accepted",
    CommentState.DECLINED: ":no_entry_sign: declined",
    CommentState.KEPT: ":arrow_right: deferred to the next edition",
}
_STATE_OPTIONS: Mapping[str, str] = {
    CommentState.ACCEPTED: "Accepted",
    CommentState.DECLINED: "Declined",
    CommentState.KEPT: "Deferred to the next edition",
    CommentState.OPEN: "Still open",
}
_LATE = (
    ":hourglass: The comment period for this section has ended. New comments will be "
    "considered for the next edition."
)
_CONFLICT = (
    ":warning: A colleague saved your cluster's position while you were editing. "
    "Their version is shown here and yours is below. Combine them and select *Save* "
    "again."
)
_TEXT_LIMIT = 1200
_MAX_TITLES = 5


def overview(comments_overview: CommentsOverview) -> Post:
    """Show which sections have comments, and any open comment periods."""
    lines = ["*Comments on the white paper*"]
    sections = [stored for stored, _, _ in comments_overview.sections]
    lines += [
        f"• {_open_until(period, sections)}" for period in comments_overview.periods
    ]
    if not comments_overview.periods:
        lines.append("No comment period is open, but comments are welcome at any time.")
    end_buttons = map(_end_button, comments_overview.periods[:1])
    rows = [
        pagination.row(
            f"{title_of(stored)}: {total}"
            + (f" ({open_count} open)" if open_count else ""),
            COMMENTS,
            stored.id,
        )
        for stored, total, open_count in comments_overview.sections
        if total
    ]
    blocks = blocks_of(
        "\n".join(lines),
        (button("Request comments", OPEN), end_buttons)
        if comments_overview.may_open
        else None,
        rows or "No comments yet.",
        _choose_section(comments_overview.sig_id),
    )
    return Post(text=fallback_text(*lines), blocks=blocks[:50])


def _end_button(period: CommentPeriod) -> ButtonElement:
    text = (
        "Later comments will be considered for the next edition. This can't be undone, "
        "but you can open a new period."
    )
    confirm = Confirm("End the comment period?", text, "End now", "Keep open")
    return button("End comment period", END, period.id, confirm=confirm)


def _open_until(period: CommentPeriod, sections: Sequence[StoredSection] = ()) -> str:
    """Name the period's sections if they are among ``sections``, or count them."""
    scope = "the whole paper"
    if period.sections:
        covered = [stored for stored in sections if period.covers(stored.section.key)]
        scope = count(len(period.sections), "section")
        if 0 < len(covered) <= _MAX_TITLES:
            scope = ", ".join(map(title_of, covered))
    return f"Comments on {scope} are open until {_deadline(period)}."


def section_comments(comments: SectionComments, *, offset: int = 0) -> Post:
    """Show one page of the comments on a section that the reader may see."""
    part = comments.stored.section
    head = f"*Comments on {mrkdwn(part.title)}*"
    if comments.period is not None and not comments.is_late:
        head += f"\nOpen until {_deadline(comments.period)}."
    if comments.is_late:
        head += f"\n{_LATE}"
    page = pagination.ListPage(comments.entries, offset)
    blocks: list[Content] = (
        [] if comments.entries else ["There are no comments to show yet."]
    )
    for entry in page.entries:
        blocks.append(_comment(entry))
        if comments.may_answer:
            blocks += row(button("Reply", ANSWER, entry.comment.id))
    blocks += row(*page.buttons(FEATURE, RecordPageButton.of(comments.stored.id)))
    if comments.may_comment:
        position_button = button("Our cluster's position", POSITION, part.id)
        blocks += (
            button("Comment", ADD_COMMENT, part.id),
            position_button if comments.has_cluster else None,
        )
    return Post.of(head, blocks, text=fallback_text(head))


def _comment(entry: CommentView) -> str:
    comment = entry.comment
    kind = "Position of " if comment.is_position else ""
    facts = [f"*{kind}{mrkdwn(entry.author)}*", STATES[comment.state]]
    if comment.is_late:
        facts.append("late")
    if entry.is_consolidated:
        facts.append("included in the cluster's position")
    lines = [" · ".join(facts), truncate(mrkdwn(comment.text), _TEXT_LIMIT)]
    if comment.proposal:
        lines.append(
            f"_Suggested wording:_ {truncate(mrkdwn(comment.proposal), _TEXT_LIMIT)}"
        )
    if comment.consolidates:
        lines.append(f"Includes {count(len(comment.consolidates), 'comment')}.")
    if comment.answer:
        lines.append(f"_Reply:_ {mrkdwn(comment.answer)}")
    return "\n".join(filter(None, lines))


def comment_modal(
    state: RecordModalState,
    section: StoredSection | None,
    *,
    is_late: bool,
    text: str = "",
    sections: Sequence[StoredSection] = (),
) -> View:
    """Return the modal for a new comment, with any ``section`` selected in its menu."""
    titles = {str(each.id): each.section.title for each in (*sections, section) if each}
    selected = str(section.id) if section else None
    menu = forms.menu("section", "Section", titles, selected, required=True)
    blocks = menu, _LATE if is_late else "", _text_inputs(text, "")
    return forms.modal(NEW, state, blocks, title="Comment", submit="Send")


def _text_inputs(text: str, proposal: str) -> list[Block]:
    text_input = partial(forms.text, limit=COMMENT_LIMIT, lines=True)
    return [
        text_input("text", "Comment", text),
        text_input("proposal", "Suggested wording", proposal),
    ]


def position_modal(state: RecordModalState, view: PositionView) -> View:
    """Return the modal for a cluster's position, with its members' comments."""
    saved = view.comment
    comment = view.unsaved or view.comment
    head = (
        f"{title_of(view.stored)}\nThis is the joint position of "
        f"{mrkdwn(view.cluster)}. Anyone in your cluster can edit it."
    )
    texts = [head, _LATE] if view.is_late else [head]
    if view.unsaved:
        both = "\n".join(filter(None, [saved.text, saved.proposal]))
        texts += [_CONFLICT, mrkdwn(both)]
    options = {
        str(entry.comment.id): plain(f"{entry.author}: {_gist(entry.comment)}", 75)
        for entry in view.colleagues[-90:]
    }
    chosen = [str(number) for number in comment.consolidates if str(number) in options]
    label = "Colleagues' comments that it includes"
    inputs = _text_inputs(comment.text, comment.proposal)
    select = forms.multi_select("consolidates", label, options, chosen)
    return forms.modal(
        POSITION_MODAL, state, texts, inputs, select, title="Cluster position"
    )


def _gist(comment: Comment) -> str:
    return " ".join((comment.text or comment.proposal).split())


def reply_modal(
    state: RecordModalState, section: StoredSection, entry: CommentView
) -> View:
    """Return the modal for replying to a comment."""
    comment = entry.comment
    blocks = (
        title_of(section),
        _comment(entry),
        forms.menu("state", "Status", _STATE_OPTIONS, comment.state, required=True),
        forms.text(
            "answer",
            "Your reply",
            comment.answer,
            limit=ANSWER_LIMIT,
            lines=True,
            hint="I'll send this privately to the comment's author.",
        ),
    )
    return forms.modal(REPLY, state, blocks, title="Reply")


def period_modal(
    state: RecordModalState, sections: Sequence[StoredSection], *, until: date
) -> View:
    """Return the modal that opens a comment period."""
    options = {stored.section.key: stored.section.title for stored in sections[:100]}
    blocks = (
        forms.date_picker(
            "until",
            "Closing date",
            until,
            hint="Comments close at the end of that day, in the group's time zone.",
            required=True,
        ),
        forms.multi_select(
            "sections", "Sections", options, [], hint="Leave empty for the whole paper."
        ),
        forms.text("note", "Message", None, limit=NOTE_LIMIT, lines=True),
        forms.note(
            "I'll announce this in the channel now and post a reminder two days "
            "before it closes."
        ),
    )
    return forms.modal(
        PERIOD_MODAL, state, blocks, title="Request comments", submit="Send"
    )


def comment_saved(comment: Comment, section: StoredSection) -> Post:
    """Confirm a comment."""
    text = (
        f"Thanks. Your comment on {title_of(section)} has been saved. It can't be "
        "withdrawn, but you can add another."
    )
    return paragraph(f"{text}\n{_LATE}" if comment.is_late else text)


def position_saved(view: PositionView) -> Post:
    """Confirm a position."""
    text = (
        f"The position of {mrkdwn(view.cluster)} on {title_of(view.stored)} has been "
        "saved."
    )
    return paragraph(f"{text}\n{_LATE}" if view.is_late else text)


def reply_saved(comment: Comment) -> Post:
    """Confirm a reply to a comment."""
    text = f"Marked as {STATES[comment.state]}."
    if comment.person_id and comment.state is not CommentState.OPEN:
        text += " I'll let the author know if they're still in the group."
    return paragraph(text)


def period_opened(period: CommentPeriod) -> Post:
    """Confirm that a comment period has opened."""
    return paragraph(f"{_open_until(period)} I'll announce it in the channel.")


def period_ended(period: CommentPeriod) -> Post:
    """Confirm that a comment period has ended."""
    when = reader_time(period.closes_at)
    return paragraph(
        f"The comment period ended {when}. Later comments will be considered for the "
        "next edition."
    )


def period_announcement(notice: CommentPeriodNotice) -> Post:
    """Announce a comment period in the channel."""
    text = (
        f":memo: *Please comment on {_scope(notice)}* by "
        f"{_closing_date(notice)}.\nEach cluster can also submit one joint position. "
        "Later comments will be considered for the next edition."
    )
    if notice.period.note:
        text += f"\n{mrkdwn(notice.period.note)}"
    return paragraph(text, _choose_section(notice.period.sig_id))


def _choose_section(sig_id: int) -> ButtonElement:
    return command_button("Choose a section", "/whitepaper outline", sig_id)


def reminder(notice: CommentPeriodNotice) -> Post:
    """Remind the channel before a comment period ends."""
    return paragraph(
        f":hourglass: The comment period for {_scope(notice)} ends on "
        f"{_closing_date(notice)}, with {count(notice.comments, 'comment')} so far.",
        _choose_section(notice.period.sig_id),
    )


def _scope(notice: CommentPeriodNotice) -> str:
    if not notice.titles:
        return "the white paper"
    return f"the white paper ({mrkdwn(', '.join(notice.titles))})"


def _closing_date(notice: CommentPeriodNotice) -> str:
    return deadline(notice.period.closes_at, notice.zone)


def _deadline(period: CommentPeriod) -> str:
    return deadline(period.closes_at, period.zone)


def reply_notification(notice: CommentReplyNotice) -> Post:
    """Notify a comment's author of the reply."""
    comment = notice.comment
    text = (
        f"Your comment on *{mrkdwn(notice.section)}* in the white paper of "
        f"{mrkdwn(notice.group)}: {STATES[comment.state]}.\n"
        f"> {mrkdwn(truncate(_gist(comment), 300))}"
    )
    if comment.answer:
        text += f"\n{mrkdwn(comment.answer)}"
    return paragraph(text)


def proposal(data: tuple[Practice, Comment]) -> Post:
    """Send the author a change or comment made in the white paper."""
    practice, comment = data
    text = (
        "Someone reviewing the white paper has a suggestion for "
        f"{quoted_title(practice)}:"
    )
    text += f"\n{truncate(mrkdwn(comment.text), 1200)}"
    if comment.proposal:
        text += f"\n*Suggested text:* {truncate(mrkdwn(comment.proposal), 1200)}"
    return paragraph(text, practice_buttons.edit(practice))
