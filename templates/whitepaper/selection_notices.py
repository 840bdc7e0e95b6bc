"""The message to an author whose records were left out of the paper or put back."""

from collections.abc import Sequence

from bot.domain.whitepaper.arrangement import PaperRecordTitle, SelectionNotice
from templates.common.messages import Post, fallback_text, pack_lines, truncate_list
from templates.common.text import mrkdwn

_MAX_LISTED = 20


def selection_changed(notice: SelectionNotice) -> Post:
    """Tell an author what has been left out, and what has been put back."""
    lines = [*_left_out(notice.left_out), *_put_back(notice.put_back)]
    head, *rest = pack_lines(lines)
    return Post.of(head, rest, text=fallback_text(*lines))


def _left_out(records: Sequence[PaperRecordTitle]) -> list[str]:
    if not records:
        return []
    if len(records) == 1:
        return [
            (
                f"{_name(records[0])} has been left out of the white paper. It stays "
                "in the group's records, and an editor can put it back."
            )
        ]
    return [
        "These contributions of yours have been left out of the white paper:",
        *_bullets(records),
        "They stay in the group's records, and an editor can put them back.",
    ]


def _put_back(records: Sequence[PaperRecordTitle]) -> list[str]:
    if not records:
        return []
    if len(records) == 1:
        return [
            (
                f"{_name(records[0])} has been put back in the white paper. It will "
                "be in the next draft."
            )
        ]
    return [
        "These contributions of yours have been put back in the white paper:",
        *_bullets(records),
        "They will be in the next draft.",
    ]


def _bullets(records: Sequence[PaperRecordTitle]) -> list[str]:
    return truncate_list([f"• {_name(record)}" for record in records], _MAX_LISTED)


def _name(record: PaperRecordTitle) -> str:
    return f"*{record.ref} {mrkdwn(record.title)}*"
