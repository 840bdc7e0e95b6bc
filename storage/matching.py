"""Needs and offers of clusters, and the introductions that follow from them."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from sqlmodel import Session

from bot.domain.clusters import OrganisationStatus, Theme
from bot.domain.matching import Introduction, Offer
from bot.domain.matching.pairs import Holders, holders
from bot.domain.registers.themes import successors
from storage import themes as theme_rows
from storage.directory import CLUSTERS, NAME
from storage.mapping import record_of, values_of
from storage.queries import Query, column, columns, only
from storage.statements import advance, insert_new, lock_rows
from storage.tables import (
    IntroductionRow,
    OfferRow,
    PracticeRow,
    SuccessionPartRow,
    SuccessionRow,
)

_NO_OFFER = "This need or offer does not exist any more."
_NO_INTRODUCTION = "This introduction does not exist any more."
_OFFERS = Query(
    Offer,
    OfferRow,
    "-stated_on -id",
    cluster_name=(OfferRow.cluster_id, *NAME),
    practice_number=(OfferRow.practice_id, PracticeRow.number),
)
_INTRODUCTIONS = Query(Introduction, IntroductionRow)


def add_offer(session: Session, offer: Offer) -> Offer:
    """Store a need or offer; the same nonce again returns the one stored first."""
    insert_new(session, OfferRow, **_values(session, offer))
    return only(_find(session, offer.sig_id, nonce=offer.nonce), _NO_OFFER)


def save_offer(session: Session, before: Offer, after: Offer) -> Offer:
    """Store a changed need or offer.

    Raises:
        StaleVersionError: somebody saved it since ``before`` was read.
    """
    stale = "Somebody changed this in the meantime. Please open it again."
    advance(session, OfferRow, before, stale=stale, **_values(session, after))
    return offer(session, before.sig_id, before.id)


def offer(session: Session, sig_id: int, offer_id: int, *, lock: bool = False) -> Offer:
    """Return a need or offer; with ``lock`` nobody else changes it until the commit.

    Raises:
        NotFoundError: the group has none with this id.
    """
    if lock:
        lock_rows(session, OfferRow, id=offer_id)
    return only(_find(session, sig_id, id=offer_id), _NO_OFFER)


def offers(session: Session, sig_id: int) -> tuple[Offer, ...]:
    """Return all needs and offers of the group, newest first."""
    return _find(session, sig_id)


def by_nonce(session: Session, sig_id: int, nonce: str) -> Offer | None:
    """Return what a form with this nonce has stated before."""
    return next(iter(_find(session, sig_id, nonce=nonce)), None)


def cluster_holders(session: Session, sig_id: int) -> Holders:
    """Return who stands for each of the group's clusters today."""
    found = CLUSTERS.rows(session, sig_id=sig_id)
    statuses = {row.id: OrganisationStatus(row.status) for row in found}
    done = column(session, SuccessionRow.id, sig_id=sig_id, undone_at=None)
    sides = SuccessionPartRow.predecessor_id, SuccessionPartRow.successor_id
    parts = columns(session, *sides, succession_id=done)
    return holders(statuses, [(old, new) for old, new in parts if old and new])


def propose(session: Session, new: Introduction) -> tuple[Introduction, bool]:
    """Store an introduction, locked, and say that it is new.

    The same pair again returns the first one.
    """
    values = values_of(new, IntroductionRow)
    is_new = insert_new(session, IntroductionRow, **values)
    both = {"need_id": new.need_id, "offer_id": new.offer_id}
    (known,) = column(session, IntroductionRow.id, **both)
    return introduction(session, new.sig_id, known, lock=True), is_new


def introduction(
    session: Session, sig_id: int, known: int, *, lock: bool = False
) -> Introduction:
    """Return an introduction; with ``lock`` nobody else changes it until the commit.

    Two people who answer at the same moment then come one after the other, and the
    second sees what the first has said.

    Raises:
        NotFoundError: the group has none with this id.
    """
    if lock:
        lock_rows(session, IntroductionRow, id=known)
    return _INTRODUCTIONS.one(session, _NO_INTRODUCTION, sig_id=sig_id, id=known)


def save_introduction(session: Session, changed: Introduction) -> Introduction:
    """Store who is asked and what was said; ``changed`` was read under a lock."""
    who = {"sig_id", "need_id", "offer_id", "proposed_by"}
    values = values_of(changed, IntroductionRow, leave=who)
    stale = "Somebody was faster. Please look again."
    advance(session, IntroductionRow, changed, stale=stale, **values)
    return replace(changed, version=changed.version + 1)


def introductions(
    session: Session, sig_id: int
) -> Mapping[tuple[int, int], Introduction]:
    """Return the group's introductions by the ids of need and offer."""
    found = _INTRODUCTIONS.all(session, sig_id=sig_id)
    return {(each.need_id, each.offer_id): each for each in found}


def _find(session: Session, sig_id: int, **where: Any) -> tuple[Offer, ...]:
    rows = _OFFERS.rows(session, sig_id=sig_id, **where)
    themes = _themes_by_id(session, sig_id) if rows else {}
    return tuple(
        record_of(Offer, row, theme=theme.slug, theme_label=theme.label)
        if (theme := themes.get(row.theme_id))
        else record_of(Offer, row, theme=None)
        for row in rows
    )


def _themes_by_id(session: Session, sig_id: int) -> Mapping[int, Theme]:
    """Return the group's themes by id; one that was merged is its successor."""
    known = theme_rows.all_themes(session, sig_id)
    by_slug = {theme.slug: theme for theme in known}
    last = successors(known)
    return {theme.id: by_slug[last[theme.slug]] for theme in known}


def _values(session: Session, offer: Offer) -> dict[str, Any]:
    slugs = [offer.theme] if offer.theme else []
    theme_ids = theme_rows.theme_ids(session, offer.sig_id, slugs)
    return values_of(offer, OfferRow) | {"theme_id": next(iter(theme_ids), None)}
