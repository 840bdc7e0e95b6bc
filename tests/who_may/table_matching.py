"""Access rules for offers and requests."""

from datetime import timedelta

from bot.domain.common.permissions import Permission
from bot.domain.matching import OfferFilter, OfferInput, OfferKind

from who_may.asking import Case, Sifts, Table, asks
from who_may.scene import TODAY
from who_may.table_group import one

STATE, MATCH = Permission.STATE_OFFER, Permission.MATCH_OFFERS
READ_GROUP, LEAD = Permission.READ_GROUP, Permission.MANAGE_CLUSTERS
STATEMENT = OfferInput(
    kind=OfferKind.NEED,
    theme="first",
    text="A hospital that tries our service",
    until=TODAY + timedelta(days=60),
)


def own(kind, **extra):
    return lambda scene, caller: {f"{kind}_id": scene.mine(kind, caller)} | extra


def pair(scene, _):
    return {
        "need_id": scene.ids.offer_of[scene.account("member")],
        "offer_id": scene.ids.offer,
    }


MATCHING: Table = {
    "matching.introductions.matches": (asks(MATCH),),
    "matching.introductions.propose": (asks(MATCH, arguments=pair),),
    "matching.introductions.answer": (
        asks(STATE, arguments=own("introduction", yes=True)),
    ),
    "matching.offers.choices": (asks(STATE),),
    "matching.offers.practices_to_choose": (
        asks(STATE, arguments=lambda _scene, _caller: {"typed": ""}),
    ),
    "matching.offers.state": (
        asks(
            STATE,
            arguments=lambda _scene, _caller: {"nonce": "new", "statement": STATEMENT},
        ),
    ),
    "matching.offers.editable": (asks(STATE, arguments=own("offer")),),
    "matching.offers.change": (
        asks(STATE, arguments=own("offer", version=1, statement=STATEMENT)),
    ),
    "matching.offers.close": (
        asks(STATE, arguments=own("offer")),
        asks(LEAD, arguments=one("offer_id", "offer")),
    ),
    "matching.offers.reopen": (asks(STATE, arguments=own("offer")),),
    "matching.offers.listed": (
        asks(READ_GROUP, arguments=lambda _scene, _caller: {"shown": OfferFilter.ALL}),
    ),
    "matching.offers.of_practice": (
        Case(
            Sifts((READ_GROUP,), restricted="Test beds", reason="nothing for externals"),
            one("practice_id", "accepted"),
        ),
    ),
}
