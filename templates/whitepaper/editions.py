"""Editions as people see them: the list, what changed, how far the paper is."""

from collections.abc import Iterator, Sequence

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.permissions import Permission, who_may
from bot.domain.whitepaper import Edition, EditionState, aligning
from bot.domain.whitepaper.changes import Change, Changes
from bot.domain.whitepaper.coverage import Readiness
from bot.domain.whitepaper.sections import Kept
from templates import forms, pages
from templates.documents.differences import marked, render_differences
from templates.documents.words import count, inside, long_date
from templates.files import File, Sending
from templates.forms import About
from templates.messages import Post, Sure, button, packed, paragraph
from templates.text import cut, mrkdwn
from templates.whitepaper import checks
from templates.whitepaper.outlining import STATES

FEATURE = "editions"
PUBLISH = "edition_publish"
WITHDRAW = "edition_withdraw"
_SHOWN = 8
_WORDS = 280
_MARKS = {"same": "{}", "removed": "~{}~", "added": "*{}*"}
_STATE = {
    EditionState.DRAFT: "draft",
    EditionState.PUBLISHED: "*published*",
    EditionState.WITHDRAWN: "withdrawn",
}


def history(editions: Sequence[Edition], *, offset: int = 0) -> Post:
    """List the editions, the newest first, a page at a time."""
    if not editions:
        who = inside(who_may(Permission.DRAFT_WHITEPAPER))
        text = f"There is no edition yet. `/whitepaper draft` makes one: {who} can."
        return paragraph(text)
    page = pages.Page(editions, offset)
    head = f"*The white paper so far*: {count(page.total, 'edition')}{page.shown}"
    how = (
        "What changed between two: `/whitepaper diff 0.1 0.2`. "
        "As a file: `/whitepaper export pdf 0.2`."
    )
    return Post.of(head, map(_edition, page.entries), page.buttons(FEATURE), how)


def comparison(changes: Changes, *, has_file: bool) -> Post:
    """Tell what changed between two editions, the longest changes shortened."""
    head = f"*From edition {changes.old} to {changes.new}*: {mrkdwn(changes.summary)}"
    if has_file:
        head += " The whole comparison comes to you as a page."
    more = len(changes.changes) - _SHOWN
    rest = f"_and {count(more, 'more part')} in the page_" if more > 0 else ""
    return Post.of(head, map(_change, changes.changes[:_SHOWN]), rest)


def comparison_file(changes: Changes, title: str) -> File:
    """Return the page with every change."""
    return File(
        name=f"changes-{changes.old}-{changes.new}.html",
        title=f"What changed from {changes.old} to {changes.new}",
        content=render_differences(changes, title=title),
        description=changes.summary,
    )


def sending(changes: Changes) -> Sending:
    """Say how far that page is."""
    what = f"What changed from {changes.old} to {changes.new}"
    return Sending(
        making=f"{what} comes here…",
        done=f"{what}, as a page.",
        refused="I may not send files here, so there is no page.",
        uncertain="Slack did not confirm the page. If it is not here, ask again.",
    )


def status(found: Readiness) -> Post:
    """Say how far the paper is: editions, sections, the check, what to do next."""
    lines = [_newest(found.newest), *_comments(found)]
    rows = [_section(e, found) for e in found.sections if e.section.is_protected]
    return Post.of(
        "\n".join(lines),
        packed(rows),
        checks.blocks(found, most=checks.PREVIEW),
        _next(found),
        text=lines[0],
    )


def to_publish(found: Readiness, sig_id: int, waiting: Sequence[Block] = ()) -> Post:
    """Show the check before publishing; ``waiting`` is what needs a decision."""
    head = f"*Publish edition {found.version}?*"
    lines = [*_comments(found)]
    if found.not_agreed:
        names = ", ".join(mrkdwn(each.section.title) for each in found.not_agreed)
        lines.append(f"Not marked as agreed yet: {cut(names, _WORDS)}")
    listed = [*checks.blocks(found, most=_SHOWN * 2), *waiting]
    if found.is_blocked:
        after = "The paper can be published once the :warning: items are settled."
        return Post.of(head, listed, "\n".join([*lines, after]))
    is_clean = not listed and not lines
    lines += ["The editor's check found nothing to fix."] if is_clean else []
    lines.append("A published edition never changes, and copies cannot be recalled.")
    title = f"Publish edition {found.version}?"
    sure = Sure(title, "I'll post it in the group's channel.", "Publish", "Not yet")
    said = "Publish" if is_clean else "Publish anyway"
    value = forms.packed({"g": sig_id})
    publish = button(said, PUBLISH, value, style="primary", sure=sure)
    return Post.of(head, listed, "\n".join(lines), publish)


def assembling(version: str) -> Post:
    """Say that the work has begun."""
    return paragraph(f"Assembling edition {version} of the white paper…")


def withdraw_form(edition: Edition, *, channel: str | None) -> View:
    """Ask why an edition is taken back."""
    about = About(nonce=edition.version, channel=channel)
    explained = (
        f"Edition {edition.version} stays in the list as withdrawn, and the group is "
        "told. Copies that people have cannot be recalled."
    )
    why = forms.text("reason", "Why", None, limit=500, lines=True, required=True)
    title = "Withdraw an edition"
    return forms.modal(WITHDRAW, about, explained, why, title=title, submit="Withdraw")


def withdrawn(edition: Edition) -> Post:
    """Tell the group that an edition was taken back, and why."""
    return paragraph(
        f"*Edition {edition.version} of the white paper is withdrawn.* "
        f"{mrkdwn(edition.said)}\nPlease do not pass it on any more."
    )


def is_withdrawn(edition: Edition) -> Post:
    """Confirm it to whoever did it."""
    return paragraph(f"Edition {edition.version} is withdrawn. The group is told.")


def _edition(edition: Edition) -> str:
    text = (
        f"*{edition.version}* · {long_date(edition.as_of)} · {_STATE[edition.state]}"
        f"\n{mrkdwn(cut(edition.summary, _WORDS))}"
    )
    if edition.said:
        text += f"\n_{mrkdwn(cut(edition.said, _WORDS))}_"
    return f"{text}\n`sha256 {edition.sha256[:12]}`"


def _change(change: Change) -> str:
    title = f"*{mrkdwn(cut(change.part.title, _WORDS))}*"
    if change.is_new:
        text = " ".join(change.after.split())
        return f"{title} is new: _{mrkdwn(cut(text, _WORDS))}_"
    if change.is_gone:
        return f"{title} is gone."
    return f"{title}: {_marked(change)}"


def _marked(change: Change) -> str:
    """Show the first words that differ, struck out and bold, with some around them."""
    pieces: list[str] = []
    length = 0
    for kind, words in marked(change.before, change.after):
        text = " ".join(words.split())
        if kind is aligning.Change.SAME:
            text = _middle(text, is_first=not pieces)
        shown = mrkdwn(cut(text, _WORDS))
        if not shown:
            continue
        pieces.append(_MARKS[kind].format(shown))
        length += len(text)
        if length > _WORDS:
            pieces.append("…")
            break
    return " ".join(pieces)


def _middle(text: str, *, is_first: bool) -> str:
    words = text.split(" ")
    near = 5
    if is_first:
        return " ".join(["…", *words[-near:]]) if len(words) > near else text
    if len(words) > 2 * near:
        return " ".join([*words[:near], "…", *words[-near:]])
    return text


def _newest(edition: Edition | None) -> str:
    if edition is None:
        return "*There is no edition yet.*"
    return (
        f"*Edition {edition.version}* ({_STATE[edition.state].strip('*')}) of "
        f"{long_date(edition.as_of)}. {mrkdwn(edition.summary)}"
    )


def _comments(found: Readiness) -> Iterator[str]:
    if found.comments:
        many = count(found.comments, "comment")
        yield f":speech_balloon: {many} without an answer: `/whitepaper comments`"


def _section(kept: Kept, found: Readiness) -> str:
    part = kept.section
    text = f"{STATES[part.state]} *{mrkdwn(part.title)}*"
    owner = part.owner_name or ("" if kept.needs_owner else part.owner or "")
    text += f" · {mrkdwn(owner)}" if owner else " · needs an owner" * kept.needs_owner
    if part.due_on:
        mark = ":red_circle: was due" if found.is_overdue(kept) else "due"
        text += f" · {mark} {long_date(part.due_on)}"
    return text + (" · :lock:" if part.locked else "")


def _next(found: Readiness) -> str:
    """Name a step that the reader may take, else say who takes the next one."""
    if found.is_blocked:
        return _settling(found)
    if found.empty and found.to_write:
        example = f"`/whitepaper edit {found.to_write[0]}`"
        return f"Next: write what is missing, for example {example}."
    if found.empty:
        return (
            "Next: what is missing is written by those who have taken it and the "
            "editors."
        )
    if Permission.PUBLISH_WHITEPAPER in found.allowed:
        return "Next: `/whitepaper draft`, or publish it: `/whitepaper publish`."
    publishers = who_may(Permission.PUBLISH_WHITEPAPER)
    if Permission.DRAFT_WHITEPAPER in found.allowed:
        return f"Next: `/whitepaper draft`. {publishers} can publish it."
    return f"Next: {inside(publishers)} can publish it."


def _settling(found: Readiness) -> str:
    if Permission.IMPORT_WHITEPAPER in found.allowed:
        return "Next: settle what is marked above."
    waits = found.conflicts or found.unplaced
    if not waits and Permission.SUBMIT_PRACTICE in found.allowed:
        return "Next: share a practice: `/practice`."
    who = inside(who_may(Permission.IMPORT_WHITEPAPER))
    return f"Next: {who} settle what is marked above."
