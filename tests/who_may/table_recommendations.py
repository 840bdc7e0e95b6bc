"""Access rules for recommendations."""

from bot.domain.common.permissions import Permission
from bot.domain.recommendations import RecommendationStatus
from bot.domain.recommendations.rounds import ChairDecision, RoundReply, Stance

from who_may import advice_doings
from who_may.asking import Case, Sifts, Table, asks

READ, PROPOSE = Permission.READ_WHITEPAPER, Permission.PROPOSE_RECOMMENDATION
RULE, VOTE = Permission.RULE_RECOMMENDATIONS, Permission.VOTE
STEP = "part of the steps of a recommendation, which ask before"


def named(key, **extra):
    return lambda scene, _: {"number": getattr(scene.ids, key)} | extra


def a_form(scene, _):
    return {"nonce": "new", "typed": advice_doings.typed(scene)}


RECOMMENDATIONS: Table = {
    "recommendations.list_recommendations": (asks(READ),),
    "recommendations.get_recommendation": (
        asks(READ, arguments=lambda scene, _: {"text": scene.ids.recommendation}),
    ),
    "recommendations.citing_practice": (
        Case(
            Sifts((READ,), restricted="Let vouchers cross", reason="nothing for externals"),
            lambda scene, _: {"practice": scene.ids.number_of[scene.ids.accepted]},
        ),
    ),
    "recommendations.form_options": (asks(PROPOSE),),
    "recommendations.propose": (asks(PROPOSE, arguments=a_form),),
    # Besides the permission, the caller must be the author or an editor.
    "recommendations.edit": (
        asks(
            Permission.DRAFT_WHITEPAPER,
            arguments=lambda scene, _: {
                "number": scene.ids.recommendation,
                "version": 1,
                "typed": advice_doings.typed(scene),
            },
        ),
    ),
    "recommendations.rounds.open_round": (
        asks(
            RULE,
            arguments=named("recommendation", version=1, typed=advice_doings.until()),
        ),
    ),
    "recommendations.rounds.record_reply": (
        asks(
            VOTE,
            arguments=named("consulted", answer=RoundReply(stance=Stance.SUPPORT)),
        ),
    ),
    "recommendations.rounds.close_round": (asks(RULE, arguments=named("consulted")),),
    "recommendations.rounds.decide_as_chair": (
        asks(
            RULE,
            arguments=named(
                "recommendation",
                ruling=ChairDecision(
                    status=RecommendationStatus.REJECTED, version=1, reason="So."
                ),
            ),
        ),
    ),
}
