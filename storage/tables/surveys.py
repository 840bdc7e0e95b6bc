"""Tables of surveys and the clusters' answers."""

from datetime import datetime

import sqlalchemy as sa

from bot.domain.common.personal_data.privacy import DataPurpose
from storage.tables.columns import (
    Json,
    OfGroup,
    Table,
    Versioned,
    json_field,
    optional_fk,
    parent_fk,
)
from storage.tables.personal import Author, RetentionPolicy, SystemText, UserText


class CallRow(Table, OfGroup, Versioned, table=True):
    """A survey: a question to all clusters, or a request for practices on a theme.

    ``nonce`` makes a repeated form submission idempotent.
    """

    __kept__ = RetentionPolicy(DataPurpose.GROUP, "work for the group")
    __table_args__ = (sa.UniqueConstraint("sig_id", "nonce"),)

    nonce: SystemText[str]
    text: UserText[str]
    choices: UserText[list[str] | None] = json_field()
    opened_at: datetime
    closes_at: datetime
    is_for_practices: bool = False
    is_withdrawn: bool = False
    author_id: Author = optional_fk("person.id")
    extra: UserText[Json | None] = json_field()


class CallAnswerRow(Table, table=True):
    """A cluster's latest answer, and who gave it."""

    __kept__ = RetentionPolicy(DataPurpose.GROUP, "answers for the cluster")

    call_id: int = parent_fk("call.id", primary_key=True)
    cluster_id: int = parent_fk("cluster.id", primary_key=True, index=True)
    person_id: Author = optional_fk("person.id")
    text: UserText[str] = ""
    is_named: bool = False
    said_at: datetime


class CallPracticeRow(Table, table=True):
    """A practice that was shared in response to a survey."""

    __kept__ = RetentionPolicy(DataPurpose.GROUP)

    call_id: int = parent_fk("call.id", primary_key=True)
    practice_id: int = parent_fk("practice.id", primary_key=True, index=True)
