"""Load and save a document's practices, recommendations and surveys."""

from collections.abc import Collection
from dataclasses import asdict, replace

from sqlmodel import Session

from bot.domain.common.references import RecordKind
from bot.domain.exchange.activities import (
    PositionRecord,
    RecommendationRecord,
    RoundRecord,
    SurveyAnswerRecord,
    SurveyRecord,
)
from bot.domain.exchange.documents import ExchangeDocument
from bot.domain.exchange.practices import PracticeRecord
from bot.domain.exchange.rules import sorted_by
from bot.domain.practices import PracticeContent, PracticeStatus
from bot.domain.recommendations import Recommendation
from storage import recommendations as recommendation_rows
from storage.common.conditions import Not
from storage.common.mapping import values_of
from storage.common.statements import add_links
from storage.exchange.rows import GroupRows
from storage.group.registers import ids_of
from storage.practices import records as practice_rows
from storage.practices import survey_links
from storage.practices.queries import load
from storage.tables import (
    CallAnswerRow,
    CallPracticeRow,
    CallRow,
    ConsentRow,
    PracticeNetworkRow,
    PracticeRevisionRow,
    PracticeRow,
    PracticeThemeRow,
    RecommendationPositionRow,
    RecommendationRoundRow,
    RecommendationRow,
)

_PRINTABLE = {PracticeStatus.ACCEPTED, PracticeStatus.PUBLISHED}


def load_practices(rows: GroupRows) -> list[PracticeRecord]:
    """Load the group's numbered practices."""
    stored = load(rows.session, sig_id=rows.sig_id, number=Not(None))
    revised = {
        p.id: p.revision
        for p in stored
        if p.accepted_revision not in {None, p.revision}
    }
    printable = load(rows.session, printable=True, id=[*revised])
    accepted = {p.id: p.content for p in printable if p.revision != revised[p.id]}
    return [rows.record(PracticeRecord, p, accepted=accepted.get(p.id)) for p in stored]


def save_practices(rows: GroupRows, document: ExchangeDocument) -> None:
    """Store practices; changed content becomes a new revision.

    Raises:
        InvalidInputError: A theme or network does not exist in the group.
    """
    records = document.all(PracticeRecord)
    stored = rows.by(PracticeRow, "number") if records else {}
    _add_practices(rows, [record for record in records if record.number not in stored])
    for record in records:
        if record.number in stored:
            _update_practice(rows, stored[record.number], record)


def _add_practices(rows: GroupRows, records: Collection[PracticeRecord]) -> None:
    session = rows.session
    stored = [(_new_row(rows, record), record) for record in records]
    session.add_all(row for row, _ in stored)
    session.flush()
    texts = []
    for row, record in stored:
        contents = filter(None, (record.accepted, record.content))
        for revision, content in enumerate(contents, start=1):
            values = values_of(content, PracticeRevisionRow)
            text = PracticeRevisionRow(practice_id=row.id, revision=revision, **values)
            texts.append((text, content))
    session.add_all(text for text, _ in texts)
    session.flush()
    for text, content in texts:
        owner = {"revision_id": text.id}
        themes = ids_of("theme", content.themes, known=rows.ids("theme"))
        networks = ids_of("network", content.networks, known=rows.ids("network"))
        add_links(session, PracticeThemeRow, owner, "theme_id", themes)
        add_links(session, PracticeNetworkRow, owner, "network_id", networks)
    session.add_all(
        ConsentRow(
            practice_id=row.id, person_id=row.author_id, **asdict(record.consent)
        )
        for row, record in stored
        if record.consent
    )
    session.flush()


def _new_row(rows: GroupRows, practice: PracticeRecord) -> PracticeRow:
    revision = 2 if practice.accepted else 1
    accepted = revision if practice.status in _PRINTABLE else None
    return PracticeRow(
        sig_id=rows.sig_id,
        number=practice.number,
        key=practice.key,
        revision=revision,
        accepted_revision=1 if practice.accepted else accepted,
        cluster_id=rows.ids("cluster").get(practice.cluster_key),
        author_id=rows.ids("person").get(practice.author),
        **{name: getattr(practice, name) for name in practice_rows.WORKFLOW},
    )


def _accepted_text(session: Session, practice_id: int) -> PracticeContent | None:
    printable = load(session, printable=True, id=practice_id)
    return (
        printable[0].content if printable[0].status is PracticeStatus.ACCEPTED else None
    )


def _update_practice(rows: GroupRows, row: PracticeRow, record: PracticeRecord) -> None:
    session = rows.session
    before = practice_rows.by_id(session, row.id)
    after = replace(record, id=row.id, sig_id=row.sig_id, revision=before.revision)
    if record.accepted and record.accepted != _accepted_text(session, row.id):
        accepted = replace(after, content=record.accepted)
        before = practice_rows.revise(session, before, accepted)
        row.accepted_revision = before.revision
    if after.content == before.content:
        practice_rows.change_status(session, before, after)
    else:
        practice_rows.revise(session, before, after)
    session.flush()
    session.refresh(row)
    if after.status in _PRINTABLE:
        row.accepted_revision = row.revision
    # Exports omit authors who have left, so keep the stored author in that case.
    if after.cluster_key:
        row.cluster_id = rows.ids("cluster").get(after.cluster_key)
    if record.author:
        row.author_id = rows.ids("person").get(record.author)
    session.flush()
    if after.consent:
        practice_rows.set_consent(session, row.id, row.author_id, after.consent)


def load_recommendations(rows: GroupRows) -> list[RecommendationRecord]:
    """Load the group's recommendations with their rounds and positions."""
    rounds = rows.by_parent(RecommendationRoundRow.recommendation_id, "number")
    positions = rows.by_parent(RecommendationPositionRow.recommendation_id)

    def positions_of(record_id: int, number: int) -> tuple[PositionRecord, ...]:
        in_round = (row for row in positions[record_id] if row.number == number)
        records = [rows.record(PositionRecord, row) for row in in_round]
        return sorted_by(records, "said_at", "cluster")

    def to_record(row: RecommendationRoundRow) -> RoundRecord:
        replies = positions_of(row.recommendation_id, row.number)
        return rows.record(RoundRecord, row, positions=replies)

    return [
        rows.record(
            RecommendationRecord,
            p,
            row,
            rounds=(*map(to_record, rounds[row.id]),),
            positions=positions_of(row.id, recommendation_rows.NO_ROUND),
        )
        for row, p in recommendation_rows.with_rows(rows.session, sig_id=rows.sig_id)
    ]


def save_recommendations(rows: GroupRows, document: ExchangeDocument) -> None:
    """Store recommendations; each cluster's latest position in a round wins."""
    records = document.all(RecommendationRecord)
    recommendation_rows.save(rows.session, rows.sig_id, records)
    stored = rows.by(RecommendationRow, "number") if records else {}
    for record in records:
        rows.update(
            stored[record.number], record, leave=Recommendation.__dataclass_fields__
        )
        for position in record.positions:
            rows.get_or_add(
                RecommendationPositionRow,
                position,
                recommendation_id=stored[record.number].id,
                number=recommendation_rows.NO_ROUND,
            )
        for round_ in record.rounds:
            round_key = {
                "recommendation_id": stored[record.number].id,
                "number": round_.number,
            }
            row = rows.get_or_add(RecommendationRoundRow, round_, **round_key)
            row.ended_at = row.ended_at or round_.ended_at
            for position in round_.positions:
                row = rows.get_or_add(RecommendationPositionRow, position, **round_key)
                if row.said_at < position.said_at:  # exports omit people who have left
                    row.sqlmodel_update(
                        rows.values(position, RecommendationPositionRow)
                    )


def load_surveys(rows: GroupRows) -> list[SurveyRecord]:
    """Load the group's surveys with their answers and shared practices."""
    answers = rows.parts(SurveyAnswerRecord, CallAnswerRow.call_id, "said_at")
    links = rows.by_parent(CallPracticeRow.call_id)
    numbers = rows.names(RecordKind.PRACTICE)

    def to_record(row: CallRow) -> SurveyRecord:
        shared = filter(None, (numbers[link.practice_id] for link in links[row.id]))
        return rows.record(
            SurveyRecord, row, answers=answers[row.id], shared=(*shared,)
        )

    return list(map(to_record, rows.all(CallRow)))


def save_surveys(rows: GroupRows, document: ExchangeDocument) -> None:
    """Store surveys with their answers and shared practices."""
    stored = rows.save("calls", document, "answers")
    for row, survey in zip(stored, document.all(SurveyRecord), strict=True):
        for answer in survey.answers:
            rows.update(rows.get_or_add(CallAnswerRow, answer, call_id=row.id), answer)
        for number in survey.shared:
            practice_id = rows.ids(RecordKind.PRACTICE)[number]
            survey_links.link_practice(rows.session, rows.sig_id, row.id, practice_id)
