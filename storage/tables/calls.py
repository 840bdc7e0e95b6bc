"""Tables of what the group asks its clusters, and what they answer."""

from datetime import datetime

import sqlalchemy as sa

from bot.domain.privacy import Use
from storage.tables.columns import (
    Json,
    Table,
    json_field,
    mention,
    parent,
    primary_key,
)
from storage.tables.personal import Author, Kept, Made, Said


class CallRow(Table, table=True):
    """A question to all clusters, or a theme about which practices are looked for.

    The same form (``nonce``) twice is one.
    """

    __tablename__ = "call"
    __kept__ = Kept(Use.GROUP, "work for the group")
    __table_args__ = (sa.UniqueConstraint("sig_id", "nonce"),)

    id: int = primary_key()
    sig_id: int = parent("sig.id")
    nonce: Made[str]
    text: Said[str]
    opened_at: datetime
    closes_at: datetime
    is_for_practices: bool = False
    is_withdrawn: bool = False
    author_id: Author = mention("person.id")
    version: int = 1
    extra: Said[Json | None] = json_field()


class CallAnswerRow(Table, table=True):
    """What a cluster said last, and who said it."""

    __tablename__ = "call_answer"
    __kept__ = Kept(Use.GROUP, "answers for the cluster")

    call_id: int = parent("call.id", primary_key=True)
    cluster_id: int = parent("cluster.id", primary_key=True, index=True)
    person_id: Author = mention("person.id")
    text: Said[str] = ""
    is_named: bool = False
    said_at: datetime


class CallPracticeRow(Table, table=True):
    """A practice that came of a call."""

    __tablename__ = "call_practice"
    __kept__ = Kept(Use.GROUP)

    call_id: int = parent("call.id", primary_key=True)
    practice_id: int = parent("practice.id", primary_key=True, index=True)
