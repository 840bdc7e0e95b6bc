"""What somebody has agreed to, read and changed for all their records at once."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.practices import Attribution, Practice, PracticeStatus
from bot.domain.privacy import Consent
from storage import practices
from storage.privacy.finding import TEXTS, texts_of
from storage.privacy.register import Condition
from storage.tables import CallAnswerRow, CallRow

_UNNAMED, _NAMED = Attribution.ORGANISATION, Attribution.NAME_AND_ORGANISATION


def given(session: Session, sig_id: int, person_id: int) -> Mapping[Consent, bool]:
    """Return whether somebody agrees, of all that there is something to agree to."""
    theirs = _practices(session, sig_id, person_id)
    said = [e.consent for e in theirs if e.consent and _is_offered(e)]
    named = select(CallAnswerRow.is_named).where(_answers(sig_id, person_id))
    found = {
        Consent.PRINT: [each.withdrawn_on is None for each in said],
        Consent.NAME: [
            each.content.attribution is _NAMED
            for each in theirs
            if each.consent and each.content.attribution in {_NAMED, _UNNAMED}
        ],
        Consent.ANSWERS: [*session.exec(named)],
    }
    return {consent: any(each) for consent, each in found.items() if each}


def withdraw(session: Session, sig_id: int, person_id: int, on: date | None) -> None:
    """Take back that somebody's practices may be printed; without a day, give it."""
    for each in _practices(session, sig_id, person_id):
        if each.consent and _is_offered(each):
            word = replace(each.consent, withdrawn_on=on)
            practices.set_consent(session, each.id, person_id, word)


def name_printed(
    session: Session, sig_id: int, person_id: int, *, is_printed: bool
) -> None:
    """Name somebody with their practices, or not; what is anonymous stays so."""
    old, new = (_UNNAMED, _NAMED) if is_printed else (_NAMED, _UNNAMED)
    for each in _practices(session, sig_id, person_id):
        if each.consent and each.consent.attribution is old:
            word = replace(each.consent, attribution=new)
            practices.set_consent(session, each.id, person_id, word)
    texts = sa.update(TEXTS).where(texts_of(sig_id, person_id))
    session.exec(texts.filter_by(attribution=old).values(attribution=new))


def name_shown(
    session: Session, sig_id: int, person_id: int, *, is_shown: bool
) -> None:
    """Name somebody beside their answers to calls, or not."""
    answers = sa.update(CallAnswerRow).where(_answers(sig_id, person_id))
    session.exec(answers.values(is_named=is_shown))


def _practices(session: Session, sig_id: int, person_id: int) -> Sequence[Practice]:
    return [e for e in practices.numbered(session, sig_id) if e.author_id == person_id]


def _is_offered(practice: Practice) -> bool:
    is_there = practice.status is not PracticeStatus.WITHDRAWN
    return is_there and practice.consent is not None and practice.consent.publish


def _answers(sig_id: int, person_id: int) -> Condition:
    calls = select(CallRow.id).filter_by(sig_id=sig_id)
    is_theirs = col(CallAnswerRow.person_id) == person_id
    return is_theirs & col(CallAnswerRow.call_id).in_(calls)
