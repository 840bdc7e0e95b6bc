"""Tables of what the group asks its clusters, and what they answer."""

from datetime import datetime

import sqlalchemy as sa

from storage.tables.columns import (
    Json,
    Table,
    json_field,
    mention,
    parent,
    primary_key,
)


class CallRow(Table, table=True):
    """A question to all clusters, or a theme about which practices are looked for.

    The same form (``nonce``) twice is one.
    """

    __tablename__ = "call"
    __table_args__ = (sa.UniqueConstraint("sig_id", "nonce"),)

    id: int = primary_key()
    sig_id: int = parent("sig.id")
    nonce: str
    text: str
    opened_at: datetime
    closes_at: datetime
    is_for_practices: bool = False
    is_withdrawn: bool = False
    author_id: int | None = mention("person.id")
    version: int = 1
    extra: Json | None = json_field()


class CallAnswerRow(Table, table=True):
    """What a cluster said last, and who said it."""

    __tablename__ = "call_answer"

    call_id: int = parent("call.id", primary_key=True)
    cluster_id: int = parent("cluster.id", primary_key=True, index=True)
    person_id: int | None = mention("person.id")
    text: str = ""
    is_named: bool = False
    said_at: datetime


class CallPracticeRow(Table, table=True):
    """A practice that came of a call."""

    __tablename__ = "call_practice"

    call_id: int = parent("call.id", primary_key=True)
    practice_id: int = parent("practice.id", primary_key=True, index=True)
