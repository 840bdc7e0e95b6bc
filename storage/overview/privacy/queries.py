"""Finds the data that a group holds about a person, and their consents."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import cache, partial
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.common.personal_data.privacy import Consent, PersonalData
from bot.domain.group.models import Person, PersonState
from bot.domain.practices import Attribution, Practice, PracticeStatus
from bot.domain.practices.images import image_name
from storage.common import personal_data
from storage.common.conditions import Not
from storage.common.mapping import record_of
from storage.common.personal_data import PERSON, Condition, retention_policy
from storage.practices import records as practice_rows
from storage.practices.queries import load
from storage.tables import (
    CallAnswerRow,
    CallRow,
    MembershipRow,
    PersonRow,
    PictureRow,
    PracticeRow,
    metadata,
)
from storage.tables.personal import DataClass

OUTBOX = metadata.tables["outbox"]
TEXTS = metadata.tables["practice_revision"]
_BOOKKEEPING_COLUMNS = {"id", "sig_id", "version", "position", "updated_at"}
# As system text, these only detect repeated requests. A practice's source is user text.
_REQUEST_KEYS = {"nonce", "submission_nonce", "source", "batch", "shown_hash"}
_NAME_COLUMNS = ("title", "name", "label", "starts_local", "number", "text")
_UNNAMED = Attribution.ORGANISATION
_NAMED = Attribution.NAME_AND_ORGANISATION


def people(session: Session, sig_id: int) -> Sequence[Person]:
    """Return everyone about whom the group holds data, including former members."""
    query = select(PersonRow).where(
        personal_data.of_group(PERSON, sig_id),
        PersonRow.state != PersonState.ERASED,
    )
    rows = session.exec(query.order_by(col(PersonRow.id)))
    return [record_of(Person, row) for row in rows]


def address(session: Session, sig_id: int, person_id: int) -> str:
    """Return a person's email address, if the group has it."""
    membership = session.get(MembershipRow, (sig_id, person_id), populate_existing=True)
    return membership.email if membership else ""


def addresses(session: Session, sig_id: int) -> set[str]:
    """Return the email addresses of all members, in lower case."""
    query = select(MembershipRow.email).filter_by(sig_id=sig_id)
    return {email.lower() for email in session.exec(query) if email}


def sent_to(sig_id: int, person: Person) -> Condition:
    """Return the condition that an outbox row has this person among its recipients."""
    padded = "," + sa.func.replace(OUTBOX.c.recipient, ":", ",", type_=sa.String) + ","
    is_theirs = OUTBOX.c.recipient == f"mail:{person.id}"
    if person.user_id:
        is_theirs |= padded.contains(f",{person.user_id},", autoescape=True)
    return is_theirs & (OUTBOX.c.sig_id == sig_id)


def texts_of(sig_id: int, person_id: int) -> Condition:
    """Return the condition that a practice revision belongs to this author."""
    authored = select(PracticeRow.id).filter_by(sig_id=sig_id, author_id=person_id)
    return TEXTS.c.practice_id.in_(authored)


def count(session: Session, table: sa.Table, *where: Any) -> int:
    query = sa.select(sa.func.count()).select_from(table).where(*where)
    return session.connection().execute(query).scalar_one()


def erasure_counts(
    session: Session, sig_id: int, person: Person
) -> tuple[Mapping[str, int], Mapping[str, int]]:
    """Count the rows that an erasure would delete, and those it would anonymise."""
    deleted = Counter({retention_policy(PERSON).what: 1})
    anonymised = Counter[str]()
    deleted[retention_policy(OUTBOX).what] = count(
        session, OUTBOX, sent_to(sig_id, person)
    )
    for table in personal_data.tables():
        if links := [
            link
            for link in personal_data.person_references()
            if link.column.table is table
        ]:
            refers = sa.or_(*(link.of(sig_id, person.id) for link in links))
            is_deleted = sa.or_(
                *(link.of(sig_id, person.id) & link.erased for link in links)
            )
            deleted_rows = count(session, table, is_deleted)
            deleted[retention_policy(table).what] += deleted_rows
            anonymised[retention_policy(table).what] += (
                count(session, table, refers) - deleted_rows
            )
    return +deleted, +anonymised


def is_elsewhere(session: Session, sig_id: int, person_id: int) -> bool:
    """Whether another group holds data about this person."""
    return any(
        count(session, column.table, column == person_id, ~link.of(sig_id, person_id))
        for link in personal_data.person_references()
        for column in [link.column]
    )


def load_personal_data(session: Session, sig_id: int, person: Person) -> PersonalData:
    """Return all of a person's data; of other people's rows, only the mention."""
    names = cache(partial(_names, session, sig_id))
    records = defaultdict[str, list[Mapping[str, Any]]](list)

    def add(columns: Sequence[Any], where: Condition, **more: str) -> None:
        rows = session.connection().execute(sa.select(*columns).where(where))
        category = retention_policy(columns[0].table).what
        records[category] += (
            dict(_readable_values(columns, row, names), **more) for row in rows
        )

    add(_exported_columns(PERSON), PERSON.c.id == person.id)
    for link in personal_data.person_references():
        table = link.column.table
        where = link.of(sig_id, person.id)
        if link.is_owner and not link.authorship.only:
            add(_exported_columns(table), where)
        else:
            shown = {"number", "title", "created_at", *link.authorship.only}
            summary_columns = [c for c in table.c if c.name in shown]
            role = link.column.name.removesuffix("_id").removesuffix("_person")
            add(summary_columns, where, named_as=role.replace("_", " "))
    add(_exported_columns(TEXTS), texts_of(sig_id, person.id))
    records["practice images"] += _pictures_of(session, sig_id, person.id)
    add([OUTBOX.c.kind, OUTBOX.c.due_at, OUTBOX.c.state], sent_to(sig_id, person))
    return {category: rows for category, rows in records.items() if rows}


def _pictures_of(session: Session, sig_id: int, person_id: int) -> list[dict[str, str]]:
    """Return the names and descriptions of the images in an author's practices."""
    authored = select(PracticeRow.number).filter_by(sig_id=sig_id, author_id=person_id)
    names = [image_name(number) for number in session.exec(authored) if number]
    query = select(PictureRow.name, PictureRow.alt).filter_by(sig_id=sig_id)
    rows = session.exec(query.where(col(PictureRow.name).in_(names)))
    return [{"name": name, "description": alt} for name, alt in rows]


def _exported_columns(table: sa.Table) -> Sequence[personal_data.Column]:
    hidden = {*personal_data.columns_holding(table, DataClass.SECRET)}
    hidden |= {*personal_data.columns_holding(table, DataClass.IMAGE)}
    system = personal_data.columns_holding(table, DataClass.SYSTEM_TEXT)
    hidden |= {column for column in system if column.name in _REQUEST_KEYS}
    hidden |= {link.column for link in personal_data.person_references()}
    return [
        c for c in table.c if c not in hidden and c.name not in _BOOKKEEPING_COLUMNS
    ]


def _readable_values(
    columns: Sequence[personal_data.Column],
    row: Sequence[Any],
    names: Callable[[sa.Table], Mapping[int, Any]],
) -> Iterator[tuple[str, Any]]:
    """Yield a row's non-empty values, with foreign keys replaced by names."""
    for column, value in zip(columns, row, strict=True):
        if value in (None, "", [], {}):
            continue
        if key := next(iter(column.foreign_keys), None):
            yield column.name.removesuffix("_id"), names(key.column.table).get(value)
        else:
            yield column.name, value


def _names(session: Session, sig_id: int, table: sa.Table) -> Mapping[int, Any]:
    source: sa.FromClause = table
    name_table = table
    if table.name == "cluster":
        name_table = metadata.tables["organisation"]
        source = table.join(name_table)
    columns = [name_table.c[name] for name in _NAME_COLUMNS if name in name_table.c][:2]
    query = sa.select(table.c.id, *columns).select_from(source)
    rows = session.connection().execute(
        query.where(personal_data.of_group(table, sig_id))
    )
    names = {}
    for key, *values in rows:
        name = ", ".join(str(value) for value in values if value)
        names[key] = name or key
    return names


def consents_of(
    session: Session, sig_id: int, person_id: int
) -> Mapping[Consent, bool]:
    """Return the person's current choice for each consent that applies to them."""
    own_practices = _practices(session, sig_id, person_id)
    consents = [p.consent for p in own_practices if p.consent and _is_offered(p)]
    query = select(CallAnswerRow.is_named).where(_answers(sig_id, person_id))
    choices = {
        Consent.PRINT: [consent.withdrawn_on is None for consent in consents],
        Consent.NAME: [
            practice.content.attribution is _NAMED
            for practice in own_practices
            if practice.consent and practice.content.attribution in {_NAMED, _UNNAMED}
        ],
        Consent.ANSWERS: [*session.exec(query)],
    }
    return {consent: any(flags) for consent, flags in choices.items() if flags}


def withdraw_consent(
    session: Session, sig_id: int, person_id: int, on: date | None
) -> None:
    """Withdraw consent to print a person's practices; with no date, restore it."""
    for practice in _practices(session, sig_id, person_id):
        if practice.consent and _is_offered(practice):
            consent = replace(practice.consent, withdrawn_on=on)
            practice_rows.set_consent(session, practice.id, person_id, consent)


def set_named_in_print(
    session: Session, sig_id: int, person_id: int, *, is_printed: bool
) -> None:
    """Set whether a person is named with their practices, except anonymous ones."""
    old, new = (_UNNAMED, _NAMED) if is_printed else (_NAMED, _UNNAMED)
    for practice in _practices(session, sig_id, person_id):
        if practice.consent and practice.consent.attribution is old:
            consent = replace(practice.consent, attribution=new)
            practice_rows.set_consent(session, practice.id, person_id, consent)
    texts = sa.update(TEXTS).where(texts_of(sig_id, person_id))
    session.exec(texts.filter_by(attribution=old).values(attribution=new))


def set_named_in_answers(
    session: Session, sig_id: int, person_id: int, *, is_shown: bool
) -> None:
    """Set whether a person is named beside their survey answers."""
    answers = sa.update(CallAnswerRow).where(_answers(sig_id, person_id))
    session.exec(answers.values(is_named=is_shown))


def _practices(session: Session, sig_id: int, person_id: int) -> Sequence[Practice]:
    where = {"sig_id": sig_id, "author_id": person_id, "number": Not(None)}
    return load(session, printable=True, **where)


def _is_offered(practice: Practice) -> bool:
    is_there = practice.status is not PracticeStatus.WITHDRAWN
    return is_there and practice.consent is not None and practice.consent.publish


def _answers(sig_id: int, person_id: int) -> Condition:
    calls = select(CallRow.id).filter_by(sig_id=sig_id)
    is_theirs = col(CallAnswerRow.person_id) == person_id
    return is_theirs & col(CallAnswerRow.call_id).in_(calls)
