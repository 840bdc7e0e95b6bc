"""Storage of offers, requests and introductions."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from sqlmodel import Session

from bot.domain.group.clusters import OrganisationStatus, Theme
from bot.domain.group.themes import successors
from bot.domain.matching import (
    ClusterSuccessors,
    Introduction,
    Offer,
    current_successors,
)
from storage.common.mapping import record_of, values_of
from storage.common.queries import Repository, TableQuery, column, first_or_raise
from storage.common.statements import insert_new, update_versioned
from storage.group import themes as theme_rows
from storage.group.directory import CLUSTERS, NAME
from storage.group.successions import PARTS
from storage.tables import IntroductionRow, OfferRow, PracticeRow

_NO_OFFER = "This offer or request no longer exists."
_NO_INTRODUCTION = "This introduction no longer exists."
_OFFERS = TableQuery(
    Offer,
    OfferRow,
    "-stated_on -id",
    cluster_name=(OfferRow.cluster_id, *NAME),
    practice_number=(OfferRow.practice_id, PracticeRow.number),
)
_INTRODUCTIONS = Repository(
    IntroductionRow, TableQuery(Introduction, IntroductionRow).all, _NO_INTRODUCTION
)
introduction = _INTRODUCTIONS.get
lock_introduction = _INTRODUCTIONS.lock


def offers(session: Session, sig_id: int, **where: Any) -> tuple[Offer, ...]:
    """Return the group's offers and requests that match ``where``, newest first."""
    rows = _OFFERS.rows(session, sig_id=sig_id, **where)
    themes = _themes_by_id(session, sig_id) if rows else {}
    records = []
    for row in rows:
        if theme := themes.get(row.theme_id):
            offer = record_of(Offer, row, theme=theme.slug, theme_label=theme.label)
        else:
            offer = record_of(Offer, row, theme=None)
        records.append(offer)
    return tuple(records)


_OFFER_RECORDS = Repository(OfferRow, offers, _NO_OFFER)
offer = _OFFER_RECORDS.get
lock_offer = _OFFER_RECORDS.lock
first = _OFFER_RECORDS.first


def add_offer(session: Session, offer: Offer) -> Offer:
    """Insert an offer or request; a repeated nonce returns the existing one."""
    insert_new(session, OfferRow, **_values(session, offer))
    return first_or_raise(offers(session, offer.sig_id, nonce=offer.nonce), _NO_OFFER)


def save_offer(session: Session, before: Offer, after: Offer) -> Offer:
    """Update an offer or request.

    Raises:
        StaleVersionError: It has changed since ``before`` was read.
    """
    stale = "Someone else has changed this in the meantime. Please open it again."
    update_versioned(session, OfferRow, before, stale=stale, **_values(session, after))
    return offer(session, before.sig_id, before.id)


def cluster_successors(session: Session, sig_id: int) -> ClusterSuccessors:
    """Return the current successors of each of the group's clusters."""
    rows = CLUSTERS.rows(session, sig_id=sig_id)
    statuses = {row.id: OrganisationStatus(row.status) for row in rows}
    part_rows = PARTS.rows(session, sig_id=sig_id, undone_at=None)
    parts = [(row.predecessor_id, row.successor_id) for row in part_rows]
    return current_successors(
        statuses, [(old, new) for old, new in parts if old and new]
    )


def propose(session: Session, new: Introduction) -> tuple[Introduction, bool]:
    """Insert and lock an introduction; return it and whether it is new.

    A repeated pair returns the existing one.
    """
    values = values_of(new, IntroductionRow)
    is_new = insert_new(session, IntroductionRow, **values)
    pair = {"need_id": new.need_id, "offer_id": new.offer_id}
    (introduction_id,) = column(session, IntroductionRow.id, **pair)
    return lock_introduction(session, new.sig_id, introduction_id), is_new


def save_introduction(session: Session, updated: Introduction) -> Introduction:
    """Update the contacts and answers; ``updated`` must have been read under a lock."""
    immutable = {"sig_id", "need_id", "offer_id", "proposed_by"}
    values = values_of(updated, IntroductionRow, leave=immutable)
    stale = "This has just been changed by someone else. Please try again."
    update_versioned(session, IntroductionRow, updated, stale=stale, **values)
    return replace(updated, version=updated.version + 1)


def introductions(
    session: Session, sig_id: int
) -> Mapping[tuple[int, int], Introduction]:
    """Return the group's introductions by the ids of need and offer."""
    records = _INTRODUCTIONS.all(session, sig_id)
    return {(record.need_id, record.offer_id): record for record in records}


def _themes_by_id(session: Session, sig_id: int) -> Mapping[int, Theme]:
    """Return the group's themes by id, resolving merged ones to their successor."""
    themes = theme_rows.all_themes(session, sig_id)
    by_slug = {theme.slug: theme for theme in themes}
    successor_slugs = successors(themes)
    return {theme.id: by_slug[successor_slugs[theme.slug]] for theme in themes}


def _values(session: Session, offer: Offer) -> dict[str, Any]:
    slugs = [offer.theme] if offer.theme else []
    theme_ids = theme_rows.theme_ids(session, offer.sig_id, slugs)
    return values_of(offer, OfferRow) | {"theme_id": next(iter(theme_ids), None)}
