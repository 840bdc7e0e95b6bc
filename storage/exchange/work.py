"""Practices of a document, and the recommendations and calls that name them."""

from collections.abc import Collection
from dataclasses import asdict, replace

from sqlmodel import Session

from bot.domain.exchange.documents import Document
from bot.domain.exchange.practices import PracticeRecord
from bot.domain.exchange.rules import in_order
from bot.domain.exchange.work import (
    AnswerRecord,
    CallRecord,
    PositionRecord,
    RecommendationRecord,
    RoundRecord,
)
from bot.domain.practices import PracticeContent, PracticeStatus
from bot.domain.recommendations import Recommendation
from bot.domain.references import Kind
from storage import calls, practices, recommendations
from storage.conditions import Not
from storage.exchange.rows import Rows
from storage.mapping import values_of
from storage.practices.loading import load
from storage.registers import ids_of
from storage.statements import add_links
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

_PRINTED = {PracticeStatus.ACCEPTED, PracticeStatus.PUBLISHED}


def load_practices(rows: Rows) -> list[PracticeRecord]:
    """Return the practices of a group that have a number."""
    known = load(rows.session, sig_id=rows.sig_id, number=Not(None))
    revised = {
        e.id: e.revision for e in known if e.accepted_revision not in {None, e.revision}
    }
    printed = load(rows.session, printable=True, id=[*revised])
    accepted = {e.id: e.content for e in printed if e.revision != revised[e.id]}
    return [rows.record(PracticeRecord, e, accepted=accepted.get(e.id)) for e in known]


def save_practices(rows: Rows, document: Document) -> None:
    """Store practices; the text of a known one becomes a new revision if it differs.

    Raises:
        InvalidInputError: a theme or network is not known in the group.
    """
    listed = document.all(PracticeRecord)
    known = rows.by(PracticeRow, "number") if listed else {}
    _add(rows, [each for each in listed if each.number not in known])
    for each in listed:
        if each.number in known:
            _change(rows, known[each.number], each)


def _add(rows: Rows, listed: Collection[PracticeRecord]) -> None:
    session = rows.session
    stored = [(_row(rows, each), each) for each in listed]
    session.add_all(row for row, _ in stored)
    session.flush()
    texts = []
    for row, each in stored:
        contents = filter(None, (each.accepted, each.content))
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
        ConsentRow(practice_id=row.id, person_id=row.author_id, **asdict(each.consent))
        for row, each in stored
        if each.consent
    )
    session.flush()


def _row(rows: Rows, practice: PracticeRecord) -> PracticeRow:
    revision = 2 if practice.accepted else 1
    accepted = revision if practice.status in _PRINTED else None
    return PracticeRow(
        sig_id=rows.sig_id,
        number=practice.number,
        key=practice.key,
        revision=revision,
        accepted_revision=1 if practice.accepted else accepted,
        cluster_id=rows.ids("cluster").get(practice.cluster_key),
        author_id=rows.ids("person").get(practice.author),
        **{name: getattr(practice, name) for name in practices.WORKFLOW},
    )


def _accepted_text(session: Session, practice_id: int) -> PracticeContent | None:
    shown = load(session, printable=True, id=practice_id)
    return shown[0].content if shown[0].status is PracticeStatus.ACCEPTED else None


def _change(rows: Rows, row: PracticeRow, record: PracticeRecord) -> None:
    session = rows.session
    before = practices.by_id(session, row.id)
    after = replace(record, id=row.id, sig_id=row.sig_id, revision=before.revision)
    if record.accepted and record.accepted != _accepted_text(session, row.id):
        accepted = replace(after, content=record.accepted)
        before = practices.revise(session, before, accepted)
        row.accepted_revision = before.revision
    if after.content == before.content:
        practices.change_status(session, before, after)
    else:
        practices.revise(session, before, after)
    session.flush()
    session.refresh(row)
    if after.status in _PRINTED:
        row.accepted_revision = row.revision
    # Authors who left the group are in no file and stay authors.
    if after.cluster_key:
        row.cluster_id = rows.ids("cluster").get(after.cluster_key)
    if record.author:
        row.author_id = rows.ids("person").get(record.author)
    session.flush()
    if after.consent:
        practices.set_consent(session, row.id, row.author_id, after.consent)


def load_recommendations(rows: Rows) -> list[RecommendationRecord]:
    """Return the recommendations of a group with what was said in their rounds."""
    rounds = rows.owned(RecommendationRoundRow.recommendation_id, "number")
    positions = rows.owned(RecommendationPositionRow.recommendation_id)

    def one(row: RecommendationRoundRow) -> RoundRecord:
        listed = (e for e in positions[row.recommendation_id] if e.number == row.number)
        said = [rows.record(PositionRecord, each) for each in listed]
        return rows.record(
            RoundRecord, row, positions=in_order(said, "said_at", "cluster")
        )

    return [
        rows.record(
            RecommendationRecord, each, row, rounds=(*map(one, rounds[row.id]),)
        )
        for row, each in recommendations.with_rows(rows.session, sig_id=rows.sig_id)
    ]


def save_recommendations(rows: Rows, document: Document) -> None:
    """Store recommendations; in their rounds the later word of a cluster counts."""
    listed = document.all(RecommendationRecord)
    recommendations.save(rows.session, rows.sig_id, listed)
    known = rows.by(RecommendationRow, "number") if listed else {}
    for each in listed:
        rows.update(known[each.number], each, leave=Recommendation.__dataclass_fields__)
        for asked in each.rounds:
            place = {"recommendation_id": known[each.number].id, "number": asked.number}
            row = rows.row(RecommendationRoundRow, asked, **place)
            row.ended_at = row.ended_at or asked.ended_at
            for said in asked.positions:
                row = rows.row(RecommendationPositionRow, said, **place)
                if row.said_at < said.said_at:  # whoever left is in no file
                    row.sqlmodel_update(rows.values(said, RecommendationPositionRow))


def load_calls(rows: Rows) -> list[CallRecord]:
    """Return the calls of a group with their answers, and what was shared for them."""
    said = rows.parts(AnswerRecord, CallAnswerRow.call_id, "said_at")
    brought, numbers = rows.owned(CallPracticeRow.call_id), rows.names(Kind.PRACTICE)

    def one(row: CallRow) -> CallRecord:
        shared = filter(None, (numbers[each.practice_id] for each in brought[row.id]))
        return rows.record(CallRecord, row, answers=said[row.id], shared=(*shared,))

    return list(map(one, rows.all(CallRow)))


def save_calls(rows: Rows, document: Document) -> None:
    """Store calls with their answers, and what was shared for them."""
    stored = rows.save("calls", document, "answers")
    for row, call in zip(stored, document.all(CallRecord), strict=True):
        for each in call.answers:
            rows.update(rows.row(CallAnswerRow, each, call_id=row.id), each)
        for number in call.shared:
            practice_id = rows.ids(Kind.PRACTICE)[number]
            calls.bring(rows.session, rows.sig_id, row.id, practice_id)
