"""The notice that the group's data has been restored from a backup."""

from collections.abc import Sequence

from bot.domain.common.lineage import Epoch
from bot.domain.meetings import Meeting
from templates.common.messages import Post, paragraph
from templates.common.server import ALSO_DAMAGED
from templates.common.words import reader_time
from templates.meetings.formatting import bold_title, local_start

_MAX_MEETINGS = 4


def restored(loaded: tuple[Epoch, Sequence[Meeting]]) -> Post:
    """Tell the group which period is missing, and which dates now apply."""
    restore, meetings = loaded
    loss = (
        ":warning: *Convenor has been restored from a backup.* Anything recorded "
        f"between {reader_time(restore.data_from)} and "
        f"{reader_time(restore.started_at)} was lost. "
        f"{ALSO_DAMAGED if restore.is_incomplete else ''}If you voted, replied, added "
        "or changed something in that time, please do it again. That includes deleting "
        "your data, withdrawing consent, inviting someone, and revoking a link or "
        "someone's access. New records may get the numbers of lost ones."
    )
    calendar = "Messages and calendar entries from that time may now be wrong."
    if meetings:
        calendar += " These are the next meetings:"
    dates = [f"• {bold_title(each)}, {local_start(each)}" for each in meetings]
    return paragraph("\n".join([loss, calendar, *dates[:_MAX_MEETINGS]]))
