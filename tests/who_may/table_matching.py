"""Access rules for offers and requests."""

from datetime import timedelta

from bot.domain.common.permissions import Permission
from bot.domain.matching import OfferFilter, OfferInput, OfferKind

from who_may.rules import Case, Filtered, Table, by_id, given, requires
from who_may.scene import TODAY

STATE = Permission.STATE_OFFER
MATCH = Permission.MATCH_OFFERS
READ_GROUP = Permission.READ_GROUP
LEAD = Permission.MANAGE_CLUSTERS
STATEMENT = OfferInput(
    kind=OfferKind.NEED,
    theme="first",
    text="A hospital that tries our service",
    until=TODAY + timedelta(days=60),
)


def own(kind, **extra):
    return lambda scene, caller: {f"{kind}_id": scene.own_id(kind, caller)} | extra


def pair_args(scene, _):
    return {
        "need_id": scene.ids.offer_of[scene.account("member")],
        "offer_id": scene.ids.offer,
    }


RULES: Table = {
    "matching.introductions.list_matches": (requires(MATCH),),
    "matching.introductions.propose": (requires(MATCH, arguments=pair_args),),
    "matching.introductions.answer": (
        requires(STATE, arguments=own("introduction", yes=True)),
    ),
    "matching.offers.form_options": (requires(STATE),),
    "matching.offers.search_practices": (requires(STATE, arguments=given(text="")),),
    "matching.offers.create_offer": (
        requires(STATE, arguments=given(nonce="new", values=STATEMENT)),
    ),
    "matching.offers.get_editable": (requires(STATE, arguments=own("offer")),),
    "matching.offers.update_offer": (
        requires(STATE, arguments=own("offer", version=1, values=STATEMENT)),
    ),
    "matching.offers.close": (
        requires(STATE, arguments=own("offer")),
        requires(LEAD, arguments=by_id("offer_id", "offer")),
    ),
    "matching.offers.reopen": (requires(STATE, arguments=own("offer")),),
    "matching.offers.list_offers": (
        requires(READ_GROUP, arguments=given(offer_filter=OfferFilter.ALL)),
    ),
    "matching.offers.offers_for_practice": (
        Case(
            Filtered(
                (READ_GROUP,), restricted="Test beds", reason="nothing for externals"
            ),
            by_id("practice_id", "accepted"),
        ),
    ),
}
