"""Successions in messages: told to the channel, confirmed, listed, undone."""

from collections.abc import Iterator, Mapping, Sequence

from slack_sdk.models.blocks import ButtonElement

from bot.domain.successions import Listed, Page, Succession, SuccessionKind
from bot.domain.successions.plans import Preview
from templates import pages
from templates.documents.words import count, long_date, series
from templates.messages import Post, Sure, button, paragraph, section, some, spoken
from templates.text import cut, mrkdwn

KINDS: Mapping[SuccessionKind, tuple[str, str]] = {
    SuccessionKind.MERGER: (
        "Merger",
        "Several clusters become one, or join one that goes on",
    ),
    SuccessionKind.SPLIT: ("Split", "One cluster becomes several"),
    SuccessionKind.RENAME: ("New name", "A cluster goes on under another name"),
    SuccessionKind.REPLACEMENT: (
        "Replacement",
        "Another cluster takes the place of one",
    ),
}
_FUTURE: Mapping[SuccessionKind, str] = {
    SuccessionKind.MERGER: "{old} would be part of {new}",
    SuccessionKind.SPLIT: "{old} would be split into {new}",
    SuccessionKind.RENAME: "{old} would be called {new}",
    SuccessionKind.REPLACEMENT: "{new} would take the place of {old}",
}
_PAST: Mapping[SuccessionKind, str] = {
    SuccessionKind.MERGER: "{old} became part of {new}",
    SuccessionKind.SPLIT: "{old} was split into {new}",
    SuccessionKind.RENAME: "{old} is now called {new}",
    SuccessionKind.REPLACEMENT: "{new} took the place of {old}",
}
_SHOWN = 12
UNDO = "succession_undo"
BEFORE, AFTER = pages.turns("succession")
PAGE = 8
USAGE = (
    "`/sig merge` opens the form; `/sig merge list` shows what became of clusters and "
    "takes the last step back where that is possible."
)
NO_CLUSTERS = (
    "There are no clusters in this group yet. `/sig clusters` shows how to add one."
)
_VOTES = {
    SuccessionKind.MERGER: "Together they have one vote from now on.",
    SuccessionKind.SPLIT: "Each has a vote of its own. Whoever spoke for it: please "
    "tell the chair or the secretariat for which cluster you speak now.",
}
_NOTE = 400


def headline(preview: Preview) -> str:
    """Say in one sentence what is planned."""
    said = _FUTURE[preview.kind].format(
        old=names(preview.old_names), new=f"*{names(preview.new_names)}*"
    )
    return f"{said}, since {long_date(preview.effective_on)}."


def happened(succession: Succession) -> str:
    """Say in one sentence what happened, without a full stop."""
    said = _PAST[succession.kind].format(
        old=names(succession.old_names), new=f"*{names(succession.new_names)}*"
    )
    return f"{said} on {long_date(succession.effective_on)}"


def names(found: Sequence[str]) -> str:
    """Return names as a series, escaped; very many are counted."""
    return series(some([*map(mrkdwn, found)], _SHOWN, "{} others"))


def consequences(preview: Preview) -> Iterator[str]:
    """Say what a plan would change, one plain sentence each."""
    is_split = preview.kind is SuccessionKind.SPLIT
    new, stock = names(preview.new_names), preview.stock
    yield _practices(preview)
    yield _votes(preview)
    if stock.people:
        yield (
            f"{count(stock.people, 'person has', 'people have')} to choose anew "
            "which cluster they speak for."
            if is_split
            else f"{count(stock.people, 'person speaks', 'people speak')} for {new} "
            "from now on."
        )
    taker = "the one you choose below" if is_split else new
    if stock.actions:
        many = count(len(stock.actions), "open action needs", "open actions need")
        yield f"{many} a new owner: {taker}, unless you untick it below."
    if stock.sections:
        many = count(len(stock.sections), "section")
        yield (
            f"{many} of the white paper would be written by {taker}: "
            f"{names(stock.sections)}."
        )
    if stock.externals:
        many = count(stock.externals, "guest gets", "guests get")
        yield f"{many} {taker} as sponsor."
    if stock.offers:
        many = count(stock.offers, "open need or offer", "open needs and offers")
        yield f"{many} would be {taker}'s."
    yield from _profile(preview, is_split=is_split, new=new)
    yield "Past meetings, decisions and finished actions stay as they are."
    yield "You can undo this until something new depends on it."


def _practices(preview: Preview) -> str:
    number = preview.stock.practices
    if not number:
        return "No practice is concerned."
    keep = "keeps its old name" if number == 1 else "keep their old names"
    return f"{count(number, 'practice')} {keep}, as in “{mrkdwn(preview.sample)}”."


def _votes(preview: Preview) -> str:
    before, after = preview.voices_before, preview.voices_after
    if before == after:
        return "The number of seats and votes stays the same."
    seats = "seats with one vote each become" if before > 1 else "seat becomes"
    return f"{before} {seats} {after}."


def _profile(preview: Preview, *, is_split: bool, new: str) -> Iterator[str]:
    stock = preview.stock
    if preview.kind is SuccessionKind.RENAME:
        yield "Its profile, its networks and its hubs go along."
        return
    if stock.networks:
        takes = "takes" if len(preview.new_names) == 1 else "take"
        yield f"{new} {takes} part in: {names(stock.networks)}."
    if not stock.hubs:
        return
    cities = names([hub.city for hub in stock.hubs])
    if is_split:
        yield f"Note in the new profiles who keeps which hub: {cities}."
    else:
        yield f"{new} has hubs in {cities}."


def announcement(succession: Succession) -> Post:
    """Tell the channel that clusters changed."""
    votes = _VOTES.get(succession.kind, "It has one vote, as before.")
    return paragraph(
        f"{happened(succession)}. What was collected under the old name keeps it. "
        f"{votes}"
    )


def restoration(succession: Succession) -> Post:
    """Tell the channel that it was taken back."""
    return paragraph(
        f"Taken back: {names(succession.old_names)} "
        f"{_are(succession)} in the group again as before."
    )


def confirmation(succession: Succession, *, sig_id: int) -> Post:
    """Confirm privately what was done, with the way back."""
    text = (
        f"*Done.* {happened(succession)}. The channel is told. `/sig merge list` "
        "shows this again."
    )
    return paragraph(text, _undo_button(succession, sig_id))


def undone(succession: Succession) -> Post:
    """Confirm privately that it was taken back."""
    return paragraph(
        f"*Undone.* {names(succession.old_names)} {_are(succession)} as before: "
        "people, actions, sections and guests are back with their clusters."
    )


def listing(page: Page, *, sig_id: int) -> Post:
    """List what became of clusters, newest first, a page at a time."""
    if not page.total:
        return paragraph(
            "Nothing has become of any cluster yet. `/sig merge` opens the form."
        )
    lines = [_line(item) for item in page.items]
    head = "*What became of clusters*"
    if page.total > len(page.items):
        first = page.offset + 1
        head += f", {first} to {page.offset + len(page.items)} of {page.total}"
    rows = []
    for item, line in zip(page.items, lines, strict=True):
        undo = _undo_button(item.succession, sig_id) if item.can_undo else None
        rows.append(section(line, undo))
    turning = pages.turning(
        (BEFORE, AFTER),
        page.offset,
        page.total,
        value=lambda at: f"{sig_id}:{at}",
        size=PAGE,
        names=("Newer", "Older"),
    )
    return Post.of(head, rows, turning, text=spoken(head, *lines))


def _line(item: Listed) -> str:
    succession = item.succession
    name, _ = KINDS[succession.kind]
    text = f"*{name}:* {happened(succession)}."
    if succession.undone_at is not None:
        text = f"~{name}~ (undone): {happened(succession)}."
    if succession.note:
        text += f"\n{cut(mrkdwn(succession.note), _NOTE)}"
    if item.obstacle:
        text += f"\n_{mrkdwn(item.obstacle)}_"
    return text


def _undo_button(succession: Succession, sig_id: int) -> ButtonElement:
    confirm = Sure(
        title="Undo this?",
        text="Everything goes back to where it was. A cluster that was made by this "
        "goes away, with its profile. The channel is told.",
        yes="Undo",
        no="Keep it",
    )
    return button("Undo", UNDO, sig_id, succession.id, sure=confirm)


def _are(succession: Succession) -> str:
    return "is" if len(succession.old_names) == 1 else "are"
