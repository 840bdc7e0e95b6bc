"""Messages about cluster mergers: announcement, confirmation, history and undo."""

from collections.abc import Iterator, Mapping, Sequence

from slack_sdk.models.blocks import ButtonElement

from bot.domain.group.successions import (
    Succession,
    SuccessionEntry,
    SuccessionKind,
    SuccessionPage,
)
from bot.domain.mergers import SuccessionPreview
from templates.common import pagination
from templates.common.button_values import ButtonValue
from templates.common.messages import (
    Confirm,
    Post,
    button,
    fallback_text,
    paragraph,
    section,
    truncate_list,
)
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, long_date, series

KINDS: Mapping[SuccessionKind, tuple[str, str]] = {
    SuccessionKind.MERGER: (
        "Merger",
        "Several clusters form a new one or join an existing one",
    ),
    SuccessionKind.SPLIT: ("Split", "One cluster becomes several"),
    SuccessionKind.RENAME: ("Name change", "A cluster continues under a new name"),
    SuccessionKind.REPLACEMENT: (
        "Replacement",
        "One cluster is replaced by another",
    ),
}
_FUTURE: Mapping[SuccessionKind, str] = {
    SuccessionKind.MERGER: "{old} will become part of {new}",
    SuccessionKind.SPLIT: "{old} will be split into {new}",
    SuccessionKind.RENAME: "{old} will be renamed {new}",
    SuccessionKind.REPLACEMENT: "{new} will replace {old}",
}
_PAST: Mapping[SuccessionKind, str] = {
    SuccessionKind.MERGER: "{old} became part of {new}",
    SuccessionKind.SPLIT: "{old} was split into {new}",
    SuccessionKind.RENAME: "{old} was renamed {new}",
    SuccessionKind.REPLACEMENT: "{new} replaced {old}",
}
_MAX_NAMES = 12
UNDO = "succession_undo"
PREVIOUS, NEXT = pagination.paging_action_ids("succession")
PAGE_SIZE = 8
USAGE = (
    "Use `/sig merge` to merge, split, rename or replace clusters, and `/sig merge "
    "list` to see past changes or undo one."
)
NO_CLUSTERS = "This group has no clusters yet."
_VOTES = {
    SuccessionKind.MERGER: "They now share one vote.",
    SuccessionKind.SPLIT: (
        "Each has its own vote. If you represented the original cluster, please tell "
        "the chair or secretariat which one you represent now."
    ),
}
_MAX_NOTE = 400


class MergerButton(ButtonValue, template="{sig_id}:{succession_id}"):
    """The merger that a button undoes."""

    sig_id: int
    succession_id: int


class MergerPageButton(ButtonValue, template="{sig_id}:{offset}"):
    """A page of a group's mergers."""

    sig_id: int
    offset: int


def headline(preview: SuccessionPreview) -> str:
    """Summarise the planned change in one sentence."""
    text = _FUTURE[preview.kind].format(
        old=names(preview.old_names), new=f"*{names(preview.new_names)}*"
    )
    return f"{text}, with effect from {long_date(preview.effective_on)}."


def change_summary(succession: Succession) -> str:
    """Summarise a completed change in one sentence, without a full stop."""
    text = _PAST[succession.kind].format(
        old=names(succession.old_names), new=f"*{names(succession.new_names)}*"
    )
    return f"{text} on {long_date(succession.effective_on)}"


def names(items: Sequence[str]) -> str:
    """Join escaped names into a list, truncating a long one with a count."""
    return series(truncate_list([*map(mrkdwn, items)], _MAX_NAMES, "{} others"))


def consequences(preview: SuccessionPreview) -> Iterator[str]:
    """Yield one sentence for each effect of a planned change."""
    is_split = preview.kind is SuccessionKind.SPLIT
    new = names(preview.new_names)
    assets = preview.assets
    yield _practices(preview)
    yield _votes(preview)
    people = count(assets.people, "person", "people")
    if assets.people and is_split:
        yield f"{people} will need to select their cluster again."
    elif assets.people:
        yield f"{people} will represent {new}."
    successor = "the cluster you select below" if is_split else new
    if assets.actions:
        items = count(len(assets.actions), "open action item")
        yield f"{items} will be reassigned to {successor}, unless unticked below."
    if assets.sections:
        items = count(len(assets.sections), "section")
        yield (
            f"{items} of the white paper will be reassigned to {successor}: "
            f"{names(assets.sections)}."
        )
    if assets.externals:
        items = count(assets.externals, "guest")
        yield f"{items} will be hosted by {successor}."
    if assets.offers:
        items = count(
            assets.offers, "open offer or request", "open offers and requests"
        )
        yield f"{items} will be transferred to {successor}."
    yield from _profile(preview, is_split=is_split, new=new)
    yield "Past meetings, decisions and completed action items won't change."
    yield "You can undo this as long as nothing newer depends on it."


def _practices(preview: SuccessionPreview) -> str:
    number = preview.assets.practices
    if not number:
        return "No practices are affected."
    keep = (
        "will keep its original cluster name"
        if number == 1
        else "will keep their original cluster names"
    )
    return f"{count(number, 'practice')} {keep}, as in “{mrkdwn(preview.sample)}”."


def _votes(preview: SuccessionPreview) -> str:
    before = preview.votes_before
    after = preview.votes_after
    if before == after:
        return "The number of votes won't change."
    seats = "votes will become" if before > 1 else "vote will become"
    return f"{before} {seats} {after}."


def _profile(preview: SuccessionPreview, *, is_split: bool, new: str) -> Iterator[str]:
    assets = preview.assets
    if preview.kind is SuccessionKind.RENAME:
        yield "Its profile, networks and hubs will be carried over."
        return
    if assets.networks:
        yield f"{new} will be a member of: {names(assets.networks)}."
    if not assets.hubs:
        return
    cities = names([hub.city for hub in assets.hubs])
    if is_split:
        yield f"You'll need to add these hubs to the new profiles: {cities}."
    else:
        yield f"{new} will have hubs in {cities}."


def announcement(succession: Succession) -> Post:
    """Announce a cluster change in the channel."""
    votes = _VOTES.get(succession.kind, "It still has one vote.")
    return paragraph(
        f"{change_summary(succession)}. Earlier contributions keep the original "
        f"cluster name. {votes}"
    )


def restoration(succession: Succession) -> Post:
    """Announce in the channel that a change was undone."""
    return paragraph(
        f"The change has been undone: {names(succession.old_names)} "
        f"{_are(succession)} back in the group as before."
    )


def confirmation(succession: Succession, *, sig_id: int) -> Post:
    """Confirm a change privately, with an Undo button."""
    text = (
        f"*Done.* {change_summary(succession)}. I've announced it in the channel. You "
        "can find it later with `/sig merge list`."
    )
    return paragraph(text, _undo_button(succession, sig_id))


def undone(succession: Succession) -> Post:
    """Confirm privately that a change was undone."""
    return paragraph(
        f"*Undone.* {names(succession.old_names)} {_are(succession)} back, with the "
        "same people, action items, sections and guests as before."
    )


def listing(page: SuccessionPage, *, sig_id: int) -> Post:
    """Return one page of cluster changes, newest first."""
    if not page.total:
        return paragraph(
            "No clusters have been merged, split, renamed or replaced yet. To record "
            "a change, use `/sig merge`."
        )
    lines = [_line(item) for item in page.items]
    head = "*Cluster changes*"
    if page.total > len(page.items):
        first = page.offset + 1
        head += f", {first} to {page.offset + len(page.items)} of {page.total}"
    rows = []
    for item, line in zip(page.items, lines, strict=True):
        undo = _undo_button(item.succession, sig_id) if item.can_undo else None
        rows.append(section(line, undo))
    paging = pagination.paging_buttons(
        (PREVIOUS, NEXT),
        page.offset,
        page.total,
        value=lambda at: MergerPageButton(sig_id=sig_id, offset=at),
        size=PAGE_SIZE,
        names=("Newer", "Older"),
    )
    return Post.of(head, rows, paging, text=fallback_text(head, *lines))


def _line(item: SuccessionEntry) -> str:
    succession = item.succession
    name, _ = KINDS[succession.kind]
    text = f"*{name}:* {change_summary(succession)}."
    if succession.undone_at is not None:
        text = f"~{name}~ (undone): {change_summary(succession)}."
    if succession.note:
        text += f"\n{truncate(mrkdwn(succession.note), _MAX_NOTE)}"
    if item.obstacle:
        text += f"\n_{mrkdwn(item.obstacle)}_"
    return text


def _undo_button(succession: Succession, sig_id: int) -> ButtonElement:
    confirm = Confirm(
        title="Undo this change?",
        text=(
            "Everything will be restored. Any cluster created by this change will be "
            "deleted with its profile. I'll announce it in the channel."
        ),
        yes="Undo",
        no="Cancel",
    )
    value = MergerButton(sig_id=sig_id, succession_id=succession.id)
    return button("Undo", UNDO, value, confirm=confirm)


def _are(succession: Succession) -> str:
    return "is" if len(succession.old_names) == 1 else "are"
