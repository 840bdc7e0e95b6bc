"""What the chair hears, alone: what is carried over again, what has no owner."""

from slack_sdk.models.blocks import Block

from bot.domain.actions.carrying import Raised
from templates.actions import words
from templates.documents.words import count
from templates.messages import Post, section

_MOST = 15


def carried(found: Raised) -> Post:
    """Tell the chair what was carried over for the second time."""
    total = count(len(found.actions), "action")
    verb = "was" if len(found.actions) == 1 else "were"
    text = (
        f"{total} {verb} still open at the end of {found.meeting}, for the second "
        "time. Perhaps a smaller step, another date or another owner helps; only you "
        "read this."
    )
    return _raised(text, found, words.DUE, words.ASSIGN, words.CANCEL, words.SHOW)


def to_assign(found: Raised) -> Post:
    """Ask those who lead the group who does what nobody has now."""
    total = count(len(found.actions), "open action")
    verb = "needs" if len(found.actions) == 1 else "need"
    text = (
        f":bust_in_silhouette: {total} {verb} an owner: somebody has left, or clusters "
        "have changed. Who does it? I do not guess."
    )
    return _raised(text, found, words.ASSIGN, words.CANCEL, words.SHOW)


def _raised(text: str, found: Raised, *action_ids: str) -> Post:
    blocks: list[Block] = [section(text)]
    for each in found.actions[:_MOST]:
        blocks += [
            section(words.line(each, found.today)),
            *words.row(each, *action_ids),
        ]
    if (left := len(found.actions) - _MOST) > 0:
        blocks.append(section(f"And {left} more: `/action list`."))
    return Post(text=text, blocks=blocks)
