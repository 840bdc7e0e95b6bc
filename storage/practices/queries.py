"""Loads practices with their content, links and consent in a single query."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from enum import Enum, auto
from functools import cache
from itertools import chain
from typing import Any

import sqlalchemy as sa
from sqlalchemy.orm import aliased
from sqlmodel import Session, col

from bot.domain.common.errors import NotFoundError
from bot.domain.common.records import NestedRecord
from bot.domain.practices import IN_REVIEW
from bot.domain.practices.content import FIELDS, PracticeContent
from bot.domain.practices.models import (
    BEING_REVISED,
    Practice,
    PracticeStatus,
    PublicationConsent,
)
from storage import tables
from storage.common.conditions import FilterShape, conditions, one_of, split_filters
from storage.common.mapping import read
from storage.common.queries import cached_in_reads, first_or_raise
from storage.tables import ConsentRow, PersonRow, PracticeRevisionRow, PracticeRow

# Columns that map to attributes of ``Practice`` with the same name.
_RECORD = (
    *("id", "sig_id", "number", "key", "nonce", "version", "accepted_revision"),
    *("cluster_id", "author_id", "submitted_at", "accepted_at", "label", "is_ruling"),
    *("reason", "superseded_by", "unknown", "previous_revision"),
)
_CONSENT = tuple(PublicationConsent.__dataclass_fields__)
_LINKS = {
    "themes": (tables.PracticeThemeRow.theme_id, tables.ThemeRow.slug),
    "networks": (tables.PracticeNetworkRow.network_id, tables.NetworkRow.slug),
}
_JSON = {
    name: spec.kind
    for name, spec in FIELDS.items()
    if name not in _LINKS
    and (spec.default == () or isinstance(spec.kind, NestedRecord))
}
_TEXT_AT = len(_RECORD)
_CONSENT_AT = _TEXT_AT + len(FIELDS)
_REST_AT = _CONSENT_AT + len(_CONSENT)


class _Revisions(Enum):
    """Which revisions to load: the latest, the publishable one, both, or all."""

    NEWEST = auto()
    PRINTABLE = auto()
    BOTH = auto()
    ALL = auto()


def load(
    session: Session, *, printable: bool = False, **where: Any
) -> tuple[Practice, ...]:
    """Return practices, ordered by number and then by id.

    With ``printable``, an accepted revision is preferred to a newer one. ``where``
    filters by column, or by the nonce of the ``form`` that created or submitted it.
    """
    return _load(
        session, _Revisions.PRINTABLE if printable else _Revisions.NEWEST, where
    )


@cached_in_reads
def undecided(session: Session, sig_id: int) -> tuple[Practice, ...]:
    """Return the group's ideas and its practices in review."""
    statuses = (*sorted(IN_REVIEW), PracticeStatus.IDEA)
    return load(session, sig_id=sig_id, status=statuses)


def load_by_revision(
    session: Session, ids: Collection[int]
) -> Mapping[tuple[int, int], Practice]:
    """Return the latest and accepted revisions of practices, by id and revision."""
    practices = _load(session, _Revisions.BOTH, {"id": ids}) if ids else ()
    return {(practice.id, practice.revision): practice for practice in practices}


def all_revisions(
    session: Session, sig_id: int, numbers: Collection[int]
) -> tuple[Practice, ...]:
    """Return every revision of the practices with these numbers."""
    where = {"sig_id": sig_id, "number": tuple(numbers)}
    return _load(session, _Revisions.ALL, where) if numbers else ()


def revision_content(
    session: Session, practice: Practice, revision: int
) -> PracticeContent:
    """Return the content of one revision.

    Raises:
        NotFoundError: There is no such revision.
    """
    practices = _load(session, _Revisions.ALL, {"id": practice.id, "text": revision})
    newest = f"the latest is {practice.revision}"
    return first_or_raise(
        practices, f"{practice.ref} has no version {revision}; {newest}."
    ).content


def with_change(
    session: Session, practice_id: int, revision: int
) -> tuple[Practice, PracticeContent, PracticeContent]:
    """Return a practice, and its content before and after one revision.

    Raises:
        NotFoundError: There is no such revision, or none before it.
    """
    found = _load(session, _Revisions.ALL, {"id": practice_id})
    versions = {practice.revision: practice for practice in found}
    if not {revision - 1, revision} <= versions.keys():
        raise NotFoundError("That version of the practice no longer exists.")
    newest = versions[max(versions)]
    return newest, versions[revision - 1].content, versions[revision].content


def shown_revision(*, printable: bool) -> sa.ColumnElement[Any]:
    """Return the SQL expression for the latest or the publishable revision."""
    newest = col(PracticeRow.revision)
    if not printable:
        return sa.cast(newest, sa.Integer)
    revised = one_of(PracticeRow.status, sorted(BEING_REVISED))
    accepted = sa.func.coalesce(col(PracticeRow.accepted_revision), newest)
    return sa.case((revised, accepted), else_=newest)


SHOWN = shown_revision(printable=False), shown_revision(printable=True)


def _load(
    session: Session, revisions: _Revisions, where: dict[str, Any]
) -> tuple[Practice, ...]:
    form = where.pop("form", None)
    shape, values = split_filters(where)
    statement = _statement(shape, revisions, by_form=form is not None)
    session.flush()  # as the ORM's autoflush would
    rows = session.connection().execute(statement, values | {"form": form}).all()
    return tuple(map(_practice, rows))


def _is_left_out() -> sa.Exists:
    """Whether the paper's list has the practice, without a statement of its own."""
    paper = tables.WhitePaperRow
    # The two databases share no JSON operator, so look for the quoted reference.
    quoted = '"P-' + sa.cast(col(PracticeRow.number), sa.Text) + '"'
    is_listed = sa.cast(col(paper.left_out), sa.Text).contains(quoted)
    is_own = col(paper.sig_id) == PracticeRow.sig_id
    return sa.exists().where(is_own, is_listed).correlate(PracticeRow)


def _sponsor() -> Any:
    """Return a subquery of the cluster that invited the author, if they are a guest."""
    member = tables.MembershipRow
    return (
        sa.select(col(member.sponsor_cluster_id))
        .filter_by(sig_id=PracticeRow.sig_id, person_id=PracticeRow.author_id)
        .correlate(PracticeRow)
        .scalar_subquery()
    )


@cache
def _statement(shape: FilterShape, revisions: _Revisions, *, by_form: bool) -> Any:
    # Building the statement takes longer than running it, and the write lock may be
    # held meanwhile, so statements are cached.
    text = PracticeRevisionRow
    consent = aliased(ConsentRow)
    own = sa.inspect(PracticeRow).local_table.c
    revision = col(text.revision)
    filters = [*conditions({**own, "text": revision}, shape)]
    if by_form:
        form: Any = sa.bindparam("form")
        filters.append((own.nonce == form) | (own.submission_nonce == form))
    is_shown = {
        _Revisions.NEWEST: revision == SHOWN[0],
        _Revisions.PRINTABLE: revision == SHOWN[1],
        _Revisions.BOTH: revision.in_(SHOWN),
    }.get(revisions, sa.true())
    newest_consent = (
        sa.select(sa.func.max(col(ConsentRow.id)))
        .where(col(ConsentRow.practice_id) == PracticeRow.id)
        .correlate(PracticeRow)
        .scalar_subquery()
    )
    cluster = tables.ClusterRow
    organisation = tables.OrganisationRow
    # Select plain columns: ORM entities take three times as long.
    columns: Iterable[Any] = chain(
        (own[name] for name in _RECORD),
        (
            _links_subquery(*_LINKS[name]) if name in _LINKS else getattr(text, name)
            for name in FIELDS
        ),
        (getattr(consent, name) for name in _CONSENT),
        (revision, own.revision, own.status),
        (organisation.key, organisation.name),
        (PersonRow.display_name, PersonRow.user_id, _is_left_out()),
        (_sponsor(),),
    )
    return (
        sa.select(*columns)
        .select_from(PracticeRow)
        .join(text, sa.and_(col(text.practice_id) == own.id, is_shown))
        .outerjoin(cluster, col(cluster.id) == own.cluster_id)
        .outerjoin(organisation, col(organisation.id) == cluster.organisation_id)
        .outerjoin(PersonRow, col(PersonRow.id) == own.author_id)
        .outerjoin(consent, col(consent.id) == newest_consent)
        .where(*filters)
        .order_by(own.number, own.id)
    )


def _links_subquery(link: Any, slug: Any) -> Any:
    """Return a subquery of a revision's links, as unordered "position slug" lines."""
    links = link.class_
    line = sa.cast(links.position, sa.Text) + " " + slug
    return (
        sa.select(sa.func.aggregate_strings(line, "\n"))
        .where(links.revision_id == PracticeRevisionRow.id, slug.class_.id == link)
        .correlate(PracticeRevisionRow)
        .scalar_subquery()
    )


def _slugs(lines: str) -> tuple[str, ...]:
    pairs = [line.split(" ", 1) for line in lines.split("\n")]
    return tuple(slug for _, slug in sorted(pairs, key=lambda pair: int(pair[0])))


def _practice(row: Sequence[Any]) -> Practice:
    record = dict(zip(_RECORD, row[:_TEXT_AT], strict=True))
    content = dict(zip(FIELDS, row[_TEXT_AT:_CONSENT_AT], strict=True))
    for name in _LINKS:
        content[name] = _slugs(content[name]) if content[name] else ()
    for name, kind in _JSON.items():
        content[name] = (
            read(content[name], kind) if content[name] else FIELDS[name].default
        )
    record["unknown"] = tuple(record["unknown"])
    consent = dict(zip(_CONSENT, row[_CONSENT_AT:_REST_AT], strict=True))
    rest = row[_REST_AT:]
    revision, newest, status, key, cluster, author, user_id, left_out, sponsor = rest
    return Practice(
        **record,
        # An earlier revision is only loaded because it is the accepted one.
        status=status if revision == newest else PracticeStatus.ACCEPTED,
        revision=revision,
        content=PracticeContent(**content),
        cluster_key=key,
        cluster_name=cluster,
        author_name=author or None,
        author_user_id=user_id,
        is_left_out=left_out,
        sponsor_cluster_id=sponsor,
        consent=PublicationConsent(**consent) if consent["given_on"] else None,
    )
