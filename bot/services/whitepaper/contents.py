"""Use cases for the list in which editors order records and leave them out."""

from bot.domain.common.errors import NotFoundError
from bot.domain.common.permissions import Permission
from bot.domain.whitepaper import Snapshot
from bot.domain.whitepaper.contents import (
    ContentsGroup,
    PaperContents,
    RecordMove,
    contents_groups,
    order_after_move,
    printed_group,
)
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from bot.services.whitepaper.arrangement import set_left_out, set_order
from bot.services.whitepaper.sections import ensure_paper
from storage.whitepaper import papers as paper_rows

# One batch for all presses, so that messages held for quiet hours are combined.
_BATCH = "outline"


@query(Permission.READ_WHITEPAPER)
def list_contents(work: UserUnitOfWork) -> PaperContents:
    """Return the paper's practices and recommendations in reading order."""
    return PaperContents(
        sig_id=work.sig.id,
        groups=contents_groups(_snapshot(work), as_of=work.today),
        may_change=work.may(Permission.DRAFT_WHITEPAPER),
    )


@query(Permission.DRAFT_WHITEPAPER)
def move_options(work: UserUnitOfWork, *, ref: str) -> ContentsGroup:
    """Return the group within which a record can be moved."""
    group = printed_group(contents_groups(_snapshot(work), as_of=work.today), ref)
    if group is None:
        raise NotFoundError(f"{ref} is no longer in the paper, so it can't be moved.")
    return group


@command(Permission.DRAFT_WHITEPAPER)
def move_record(
    work: UserUnitOfWork, *, ref: str, move: RecordMove, other: str = ""
) -> bool:
    """Move a record; return False if the list has changed so that it cannot be."""
    ensure_paper(work.session, work.sig)
    order = order_after_move(
        _snapshot(work), as_of=work.today, ref=ref, move=move, other=other
    )
    if order is None:
        return False
    set_order(work, order)
    return True


@command(Permission.DRAFT_WHITEPAPER)
def leave_out(work: UserUnitOfWork, *, ref: str, is_left_out: bool) -> None:
    """Leave a record out of the paper, or put it back; idempotent."""
    set_left_out(work, [ref], is_left_out=is_left_out, batch=_BATCH)


def _snapshot(work: UserUnitOfWork) -> Snapshot:
    return paper_rows.snapshot(work.session, work.sig.id, with_pictures=False)
