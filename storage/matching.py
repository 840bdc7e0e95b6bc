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
from storage.queries import Query, Records, column, only
from storage.statements import advance, insert_new
from storage.successions.loading import PARTS
from storage.tables import IntroductionRow, OfferRow, PracticeRow

_NO_OFFER = "This need or offer does not exist any more."
_NO_INTRODUCTION = "This introduction does not exist any more."
_OFFERS = Query(
    Offer,
    OfferRow,
    "-stated_on -id",
    cluster_name=(OfferRow.cluster_id, *NAME),
    practice_number=(OfferRow.practice_id, PracticeRow.number),
)
_INTRODUCTIONS = Records(
    IntroductionRow, Query(Introduction, IntroductionRow).all, _NO_INTRODUCTION
)
introduction, lock_introduction = _INTRODUCTIONS.get, _INTRODUCTIONS.lock


def offers(session: Session, sig_id: int, **where: Any) -> tuple[Offer, ...]:
    """Return the needs and offers of the group, or some, newest first."""
    rows = _OFFERS.rows(session, sig_id=sig_id, **where)
    themes = _themes_by_id(session, sig_id) if rows else {}
    return tuple(
        record_of(Offer, row, theme=theme.slug, theme_label=theme.label)
        if (theme := themes.get(row.theme_id))
        else record_of(Offer, row, theme=None)
        for row in rows
    )


_KEPT = Records(OfferRow, offers, _NO_OFFER)
offer, lock_offer, first = _KEPT.get, _KEPT.lock, _KEPT.first


def add_offer(session: Session, offer: Offer) -> Offer:
    """Store a need or offer; the same nonce again returns the one stored first."""
    insert_new(session, OfferRow, **_values(session, offer))
    return only(offers(session, offer.sig_id, nonce=offer.nonce), _NO_OFFER)


def save_offer(session: Session, before: Offer, after: Offer) -> Offer:
    """Store a changed need or offer.

    Raises:
        StaleVersionError: somebody saved it since ``before`` was read.
    """
    stale = "Somebody changed this in the meantime. Please open it again."
    advance(session, OfferRow, before, stale=stale, **_values(session, after))
    return offer(session, before.sig_id, before.id)


def cluster_holders(session: Session, sig_id: int) -> Holders:
    """Return who stands for each of the group's clusters today."""
    found = CLUSTERS.rows(session, sig_id=sig_id)
    statuses = {row.id: OrganisationStatus(row.status) for row in found}
    done = PARTS.rows(session, sig_id=sig_id, undone_at=None)
    parts = [(row.predecessor_id, row.successor_id) for row in done]
    return holders(statuses, [(old, new) for old, new in parts if old and new])


def propose(session: Session, new: Introduction) -> tuple[Introduction, bool]:
    """Store an introduction, locked, and say that it is new.

    The same pair again returns the first one.
    """
    values = values_of(new, IntroductionRow)
    is_new = insert_new(session, IntroductionRow, **values)
    both = {"need_id": new.need_id, "offer_id": new.offer_id}
    (known,) = column(session, IntroductionRow.id, **both)
    return lock_introduction(session, new.sig_id, known), is_new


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
    found = _INTRODUCTIONS.all(session, sig_id)
    return {(each.need_id, each.offer_id): each for each in found}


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
