"""The table of corrections that editors make to practices."""

from typing import Annotated

import sqlalchemy as sa

from bot.domain.common.personal_data.privacy import DataPurpose
from bot.domain.practices.corrections import CorrectionState
from storage.tables.columns import Table, WithId, choice, optional_fk, parent_fk
from storage.tables.personal import (
    AuthoredBy,
    Mentioned,
    RetentionPolicy,
    SystemText,
    UserText,
)


class PracticeCorrectionRow(Table, WithId, table=True):
    """A revision made in a draft of the paper, and its author's objection, if any."""

    __kept__ = RetentionPolicy(DataPurpose.PAPER, "work on the paper")
    __table_args__ = (sa.UniqueConstraint("practice_id", "revision"),)

    sig_id: int = parent_fk("sig.id", index=True)
    practice_id: int = parent_fk("practice.id")
    revision: int
    batch: SystemText[str]
    editor_id: Mentioned = optional_fk("person.id")
    state: CorrectionState = choice(CorrectionState, "state")
    # An erased author's objection still needs a decision, so only its reason goes.
    objector_id: Annotated[int | None, AuthoredBy(cleared={"objection": ""})] = (
        optional_fk("person.id")
    )
    objection: UserText[str] = ""
