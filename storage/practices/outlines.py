"""Practices without their texts, for counting and planning: a few columns each."""

from typing import NamedTuple

import sqlalchemy as sa
from sqlmodel import Session

from bot.domain.meetings import AgendaState, MeetingStatus
from bot.domain.practices.practice import Practice, PracticeStatus, PublicationConsent
from bot.domain.practices.values import PracticeContent
from storage.practices.loading import shown_revision
from storage.queries import Query, column, linked
from storage.tables import (
    AgendaItemRow,
    ConsentRow,
    MeetingRow,
    PracticeRevisionRow,
    PracticeRow,
    PracticeThemeRow,
    ThemeRow,
)


class Outline(NamedTuple):
    """A practice as the paper counts it, where it stands, and its author's first word.

    ``practice`` has of its text only country, themes, organisation, attribution and
    visibility. ``status`` differs from its own while a newer text waits.
    """

    practice: Practice
    status: PracticeStatus
    first_consent: PublicationConsent | None


_CONSENTS = Query(
    PublicationConsent, ConsentRow, sig_id=(ConsentRow.practice_id, PracticeRow.sig_id)
)
_THEMES = linked(PracticeThemeRow.theme_id, ThemeRow.slug)
_COUNTED = ("country", "organisation", "attribution", "visibility", "valid_as_of")
_OWN = ("id", "sig_id", "number", "cluster_id", "submitted_at", "accepted_at")


def outlines(session: Session, sig_id: int) -> tuple[Outline, ...]:
    """Return all practices that have a number, by number, with the printable text."""
    themes = _THEMES.by(session, "revision_id", sig_id=sig_id)
    consents = _CONSENTS.by(session, "practice_id", sig_id=sig_id)
    own, text = (
        sa.inspect(e).local_table.c for e in (PracticeRow, PracticeRevisionRow)
    )
    is_shown = text.revision == shown_revision(printable=True)
    query = (
        sa.select(text.id, text.revision, own.revision, own.status)
        .add_columns(*(own[e] for e in _OWN), *(text[e] for e in _COUNTED))
        .where(own.sig_id == sig_id, own.number.is_not(None))
        .where(text.practice_id == own.id, is_shown)
        .order_by(own.number)
    )
    found = []
    for text_id, shown, newest, status, *rest in session.connection().execute(query):
        record = dict(zip(_OWN, rest, strict=False))
        said = dict(zip(_COUNTED, rest[len(_OWN) :], strict=True))
        given = consents[record["id"]] or (None,)
        practice = Practice(
            **record,
            status=status if shown == newest else PracticeStatus.ACCEPTED,
            revision=shown,
            content=PracticeContent(**said, themes=themes[text_id]),
            consent=given[-1],
        )
        found.append(Outline(practice, status, first_consent=given[0]))
    return tuple(found)


def presented(session: Session, sig_id: int) -> frozenset[int]:
    """Return the ids of the practices that meetings which were held heard of."""
    held = column(session, MeetingRow.id, sig_id=sig_id, status=MeetingStatus.HELD)
    # What was put off or withdrawn waits for its turn still.
    states = AgendaState.ACCEPTED, AgendaState.DONE
    found = column(session, AgendaItemRow.practice_id, meeting_id=held, state=states)
    return frozenset(filter(None, found))
