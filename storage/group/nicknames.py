"""The other names that a group's notes use for its people and clusters."""

from sqlmodel import Session

from bot.domain.group.owners import Nickname
from storage.common.queries import TableQuery
from storage.common.statements import delete_rows, insert_record
from storage.tables import NicknameRow

_NICKNAMES = TableQuery(Nickname, NicknameRow)


def of_group(session: Session, sig_id: int) -> tuple[Nickname, ...]:
    """Return a group's nicknames, oldest first."""
    return _NICKNAMES.all(session, sig_id=sig_id)


def save(session: Session, sig_id: int, nickname: Nickname) -> None:
    """Store a nickname in place of any earlier spelling or meaning of it."""
    for earlier in of_group(session, sig_id):
        if earlier.words == nickname.words:
            delete_rows(session, NicknameRow, sig_id=sig_id, name=earlier.name)
    insert_record(session, NicknameRow, nickname, sig_id=sig_id)
