"""Comments on sections: lists, forms, the time for them, and answers."""

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial
from zoneinfo import ZoneInfo

from slack_sdk.models.blocks import Block, ButtonElement
from slack_sdk.models.views import View

from bot.domain.whitepaper.comments import (
    ANSWER_LIMIT,
    COMMENT_LIMIT,
    NOTE_LIMIT,
    Answered,
    Board,
    Comment,
    CommentState,
    Opened,
    Overview,
    Position,
    Said,
    Window,
)
from bot.domain.whitepaper.sections import Kept
from templates import forms, pages
from templates.documents.words import count, long_date
from templates.forms import About
from templates.messages import (
    Content,
    Post,
    Sure,
    blocks_of,
    button,
    paragraph,
    row,
    spoken,
)
from templates.text import cut, mrkdwn, plain
from templates.times import reader_time
from templates.whitepaper.outlining import COMMENTS, title_of

FEATURE = "comments"
SAY = "comments_say"
POSITION = "comments_position"
ANSWER = "comments_answer"
OPEN = "comments_open"
END = "comments_end"
NEW = "comment_new"
OURS = "comment_position"
REPLY = "comment_answer"
WINDOW = "comment_window"
STATES = {
    CommentState.OPEN: ":speech_balloon: open",
    CommentState.ACCEPTED: ":white_check_mark: accepted",
    CommentState.DECLINED: ":no_entry_sign: declined",
    CommentState.KEPT: ":arrow_right: kept for the next edition",
}
_CHOICES: Mapping[str, str] = {
    CommentState.ACCEPTED: "Accepted",
    CommentState.DECLINED: "Declined",
    CommentState.KEPT: "Kept for the next edition",
    CommentState.OPEN: "Open: not decided yet",
}
_LATE = (
    ":hourglass: The time for comments on this section is over. What you write now is "
    "kept for the next edition."
)
_MEANWHILE = (
    ":warning: A colleague of your cluster saved the position while you were writing. "
    "Nothing is overwritten: theirs is here, yours is below. Put together what should "
    "stay, and press *Save* again."
)
_SHOWN = 1200


def overview(found: Overview) -> Post:
    """Show where comments are, and when the time for them ends."""
    lines = ["*Comments on the white paper*"]
    lines += [f"• {_open_until(each)}" for each in found.windows]
    if not found.windows:
        lines.append("No time for comments is open. What you say is welcome anyway.")
    ends = map(_end, found.windows[:1])
    rows = [
        pages.row(
            f"{title_of(kept)}: {many}" + (f" ({left} open)" if left else ""),
            COMMENTS,
            kept.id,
        )
        for kept, many, left in found.sections
        if many
    ]
    blocks = blocks_of(
        "\n".join(lines),
        (button("Ask for comments", OPEN), ends) if found.may_open else None,
        rows or "Nobody has commented yet: `/whitepaper comment SECTION`",
    )
    return Post(text=spoken(*lines), blocks=blocks[:50])


def _end(window: Window) -> ButtonElement:
    why = "Later comments wait for the next edition."
    sure = Sure("End the time for comments?", why, "End it", "Leave it open")
    return button("End it now", END, window.id, sure=sure)


def _open_until(window: Window) -> str:
    what = "the whole paper"
    if window.sections:
        what = ", ".join(f"`{each}`" for each in window.sections)
    return f"open for {what} until {reader_time(window.closes_at)}"


def board(found: Board, *, offset: int = 0) -> Post:
    """Show the comments on one section that the reader may see, a page at a time."""
    part = found.kept.section
    head = f"*Comments on {mrkdwn(part.title)}*"
    if found.window is not None and not found.is_late:
        head += f"\nOpen until {reader_time(found.window.closes_at)}."
    if found.is_late:
        head += f"\n{_LATE}"
    page = pages.Page(found.said, offset)
    shown: list[Content] = [] if found.said else ["There is none yet that you can see."]
    for each in page.entries:
        shown.append(_comment(each))
        if found.may_answer:
            shown += row(button("Answer", ANSWER, each.comment.id))
    shown += row(*page.buttons(FEATURE, lambda at: f"{found.kept.id}:{at}"))
    if found.may_comment:
        ours = button("Our cluster's position", POSITION, part.id)
        shown += button("Comment", SAY, part.id), ours if found.has_cluster else None
    return Post.of(head, shown, text=spoken(head))


def _comment(said: Said) -> str:
    comment = said.comment
    kind = "Position of " if comment.is_position else ""
    facts = [f"*{kind}{mrkdwn(said.by)}*", STATES[comment.state]]
    if comment.is_late:
        facts.append("late")
    if said.taken_up:
        facts.append("in the position of the cluster")
    lines = [" · ".join(facts), cut(mrkdwn(comment.text), _SHOWN)]
    if comment.proposal:
        lines.append(f"_Proposed text:_ {cut(mrkdwn(comment.proposal), _SHOWN)}")
    if comment.consolidates:
        lines.append(f"Takes up {count(len(comment.consolidates), 'comment')}.")
    if comment.answer:
        lines.append(f"_Answer:_ {mrkdwn(comment.answer)}")
    return "\n".join(filter(None, lines))


def form(about: About, kept: Kept, *, is_late: bool) -> View:
    """Return the form of a comment."""
    shown = title_of(kept), _LATE if is_late else "", _fields("", "")
    return forms.modal(NEW, about, shown, title="Comment", submit="Send")


def _fields(text: str, proposal: str) -> list[Block]:
    ask = partial(forms.text, limit=COMMENT_LIMIT, lines=True)
    return [
        ask("text", "Comment", text),
        ask("proposal", "Text you propose instead", proposal),
    ]


def position(about: About, found: Position) -> View:
    """Return the form of a cluster's one position, with its people's comments."""
    theirs, shown = found.comment, found.refused or found.comment
    head = (
        f"{title_of(found.kept)}\nThe position of {mrkdwn(found.cluster)}: everybody "
        "of your cluster edits the same one."
    )
    texts = [head, _LATE] if found.is_late else [head]
    if found.refused:
        both = "\n".join(filter(None, [theirs.text, theirs.proposal]))
        texts += [_MEANWHILE, mrkdwn(both)]
    words = {
        str(each.comment.id): plain(f"{each.by}: {_gist(each.comment)}", 75)
        for each in found.colleagues[-90:]
    }
    chosen = [str(each) for each in shown.consolidates if str(each) in words]
    label = "Comments of your colleagues that it takes up"
    asks = _fields(shown.text, shown.proposal)
    taken_up = forms.many("consolidates", label, words, chosen)
    return forms.modal(OURS, about, texts, asks, taken_up, title="Position")


def _gist(comment: Comment) -> str:
    return " ".join((comment.text or comment.proposal).split())


def answer(about: About, kept: Kept, said: Said) -> View:
    """Return the form that says what became of a comment."""
    comment = said.comment
    blocks = (
        title_of(kept),
        _comment(said),
        forms.menu(
            "state", "What became of it?", _CHOICES, comment.state, required=True
        ),
        forms.text(
            "answer",
            "Short answer",
            comment.answer,
            limit=ANSWER_LIMIT,
            lines=True,
            hint="Whoever made the comment reads it, in private.",
        ),
    )
    return forms.modal(REPLY, about, blocks, title="Answer")


def window(about: About, sections: Sequence[Kept], *, until: date) -> View:
    """Return the form that asks the group for comments."""
    words = {each.section.key: each.section.title for each in sections[:100]}
    blocks = (
        forms.day(
            "until", "Last day", until, hint="Until midnight here.", required=True
        ),
        forms.many(
            "sections", "Sections", words, [], hint="None chosen: the whole paper."
        ),
        forms.text(
            "note", "Say something about it", None, limit=NOTE_LIMIT, lines=True
        ),
        forms.note("The channel is told at once, and again two days before the end."),
    )
    return forms.modal(WINDOW, about, blocks, title="Ask for comments", submit="Ask")


def said(comment: Comment, kept: Kept) -> Post:
    """Confirm a comment."""
    text = f"Thank you. Your comment on {title_of(kept)} is noted."
    return paragraph(f"{text}\n{_LATE}" if comment.is_late else text)


def stated(found: Position) -> Post:
    """Confirm a position."""
    text = (
        f"The position of {mrkdwn(found.cluster)} on {title_of(found.kept)} is saved."
    )
    return paragraph(f"{text}\n{_LATE}" if found.is_late else text)


def replied(comment: Comment) -> Post:
    """Confirm an answer."""
    text = f"Noted: {STATES[comment.state]}. Whoever made the comment is told."
    return paragraph(text)


def asked(found: Window) -> Post:
    """Confirm that the channel is asked."""
    return paragraph(f"The channel is told. It is {_open_until(found)}.")


def ended(found: Window) -> Post:
    """Confirm the end of a time for comments."""
    when = reader_time(found.closes_at)
    return paragraph(f"The time for comments ended {when}. Later ones are kept.")


def opened(found: Opened) -> Post:
    """Ask the channel for comments."""
    text = (
        f":memo: *Your comments on {_about(found)}, please*: until "
        f"{_until(found)}.\n"
        "Say what you think with `/whitepaper comment SECTION`; each cluster can state "
        "one position. What comes later is kept for the next edition."
    )
    if found.window.note:
        text += f"\n{mrkdwn(found.window.note)}"
    return paragraph(text)


def reminder(found: Opened) -> Post:
    """Remind the channel before the time for comments ends."""
    return paragraph(
        f":hourglass: The time for comments on {_about(found)} ends on {_until(found)}"
        f". So far: {count(found.comments, 'comment')}. `/whitepaper comment SECTION`"
    )


def _about(found: Opened) -> str:
    if not found.titles:
        return "the white paper"
    return f"the white paper ({mrkdwn(', '.join(found.titles))})"


def _until(found: Opened) -> str:
    """Name the last day in the group's zone: midnight belongs to the day before."""
    local = found.window.closes_at.astimezone(ZoneInfo(found.zone))
    last = date.fromordinal(local.date().toordinal() - (local.hour == 0))
    return f"{long_date(last)} ({mrkdwn(found.zone)})"


def answered(found: Answered) -> Post:
    """Tell somebody what became of their comment."""
    comment = found.comment
    text = (
        f"Your comment on *{mrkdwn(found.section)}* in the white paper of "
        f"{mrkdwn(found.group)}: {STATES[comment.state]}.\n"
        f"> {mrkdwn(cut(_gist(comment), 300))}"
    )
    if comment.answer:
        text += f"\n{mrkdwn(comment.answer)}"
    return paragraph(text)
