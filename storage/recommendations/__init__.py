"""Recommendations with their evidence and themes."""

from collections.abc import Iterable
from typing import Any

from sqlmodel import Session, col, select

from bot.domain.errors import InvalidInputError
from bot.domain.recommendations import Recommendation
from storage.mapping import record_of, values_of
from storage.meetings import decision_ids, practice_ids
from storage.queries import Query, Row, linked
from storage.statements import add_links, delete_rows
from storage.tables import (
    DecisionRow,
    PracticeRow,
    RecommendationPracticeRow,
    RecommendationRow,
    RecommendationThemeRow,
    ThemeRow,
)
from storage.themes import ids_by_slug
from storage.vocabulary import ids_of

_ROWS = Query(
    Recommendation,
    RecommendationRow,
    "number",
    decision=(RecommendationRow.decision_id, DecisionRow.number),
    other=(RecommendationRow.other_id, RecommendationRow.number),
)
_EVIDENCE = linked(RecommendationPracticeRow.practice_id, PracticeRow.number)
_THEMES = linked(RecommendationThemeRow.theme_id, ThemeRow.slug)


def all_recommendations(session: Session, sig_id: int) -> tuple[Recommendation, ...]:
    """Return the group's recommendations, by number."""
    found = with_rows(session, sig_id=sig_id)
    return tuple(recommendation for _, recommendation in found)


def with_rows(session: Session, **where: Any) -> list[tuple[Row, Recommendation]]:
    """Return those of which the conditions are true, by number, each with its row."""
    rows = _ROWS.rows(session, **where)
    ids = [row.id for row in rows]
    evidence = _EVIDENCE.by(session, "recommendation_id", recommendation_id=ids)
    themes = _THEMES.by(session, "recommendation_id", recommendation_id=ids)
    return [
        (e, record_of(Recommendation, e, evidence=evidence[e.id], themes=themes[e.id]))
        for e in rows
    ]


def save(session: Session, sig_id: int, changed: Iterable[Recommendation]) -> None:
    """Store recommendations, new or in place of those with their numbers.

    Raises:
        InvalidInputError: a practice, theme or decision is not known in the group.
    """
    values = list(changed)
    query = select(RecommendationRow).where(
        RecommendationRow.sig_id == sig_id,
        col(RecommendationRow.number).in_([each.number for each in values]),
    )
    known = {row.number: row for row in session.exec(query)}
    decisions = decision_ids(session, sig_id)
    rows = []
    for recommendation in values:
        number = recommendation.decision
        if number is not None and number not in decisions:
            raise InvalidInputError({"decision": f"There is no decision D-{number}."})
        stored = values_of(recommendation, RecommendationRow)
        stored["decision_id"] = decisions[number] if number is not None else None
        if row := known.get(recommendation.number):
            row.sqlmodel_update(stored | {"version": row.version + 1})
        else:
            row = RecommendationRow(sig_id=sig_id, **stored)
            session.add(row)
        rows.append((row, recommendation))
    session.flush()
    practices, themes = practice_ids(session, sig_id), ids_by_slug(session, sig_id)
    for row, recommendation in rows:
        owner = {"recommendation_id": row.id}
        for table in (RecommendationPracticeRow, RecommendationThemeRow):
            delete_rows(session, table, **owner)
        evidence = ids_of("practice", recommendation.evidence, known=practices)
        about = ids_of("theme", recommendation.themes, known=themes)
        add_links(session, RecommendationPracticeRow, owner, "practice_id", evidence)
        add_links(session, RecommendationThemeRow, owner, "theme_id", about)
