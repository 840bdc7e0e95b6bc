"""Lightweight practice summaries, without their texts, for counting and planning."""

from typing import NamedTuple

import sqlalchemy as sa
from sqlmodel import Session

from bot.domain.practices.content import PracticeContent
from bot.domain.practices.models import Practice, PracticeStatus, PublicationConsent
from storage.common.queries import TableQuery, column, linked
from storage.practices.queries import shown_revision
from storage.tables import (
    AgendaItemRow,
    AgendaState,
    ConsentRow,
    MeetingRow,
    MeetingStatus,
    PracticeRevisionRow,
    PracticeRow,
    PracticeThemeRow,
    ThemeRow,
)


class PracticeSummary(NamedTuple):
    """A practice as the paper counts it, with its real status and first consent.

    The content of ``practice`` has only country, themes, organisation, attribution and
    visibility. ``status`` differs from ``practice.status`` while an edit is pending.
    """

    practice: Practice
    status: PracticeStatus
    first_consent: PublicationConsent | None


_CONSENTS = TableQuery(
    PublicationConsent, ConsentRow, sig_id=(ConsentRow.practice_id, PracticeRow.sig_id)
)
_THEMES = linked(PracticeThemeRow.theme_id, ThemeRow.slug)
_COUNTED = ("country", "organisation", "attribution", "visibility", "valid_as_of")
_OWN = ("id", "sig_id", "number", "cluster_id", "submitted_at", "accepted_at")


def list_summaries(session: Session, sig_id: int) -> tuple[PracticeSummary, ...]:
    """Return all numbered practices in order, each with its publishable revision."""
    themes = _THEMES.by(session, "revision_id", sig_id=sig_id)
    consents = _CONSENTS.by(session, "practice_id", sig_id=sig_id)
    own, text = (
        sa.inspect(table).local_table.c for table in (PracticeRow, PracticeRevisionRow)
    )
    is_shown = text.revision == shown_revision(printable=True)
    query = (
        sa.select(text.id, text.revision, own.revision, own.status)
        .add_columns(*(own[name] for name in _OWN), *(text[name] for name in _COUNTED))
        .where(own.sig_id == sig_id, own.number.is_not(None))
        .where(text.practice_id == own.id, is_shown)
        .order_by(own.number)
    )
    summaries = []
    for text_id, revision, newest, status, *rest in session.connection().execute(query):
        record = dict(zip(_OWN, rest, strict=False))
        content = dict(zip(_COUNTED, rest[len(_OWN) :], strict=True))
        history = consents[record["id"]] or (None,)
        practice = Practice(
            **record,
            status=status if revision == newest else PracticeStatus.ACCEPTED,
            revision=revision,
            content=PracticeContent(**content, themes=themes[text_id]),
            consent=history[-1],
        )
        summaries.append(PracticeSummary(practice, status, first_consent=history[0]))
    return tuple(summaries)


def presented_ids(session: Session, sig_id: int) -> frozenset[int]:
    """Return the ids of the practices presented at past meetings."""
    meeting_ids = column(
        session, MeetingRow.id, sig_id=sig_id, status=MeetingStatus.HELD
    )
    # Postponed and withdrawn agenda items do not count as presented.
    states = AgendaState.ACCEPTED, AgendaState.DONE
    practice_ids = column(
        session, AgendaItemRow.practice_id, meeting_id=meeting_ids, state=states
    )
    return frozenset(filter(None, practice_ids))
