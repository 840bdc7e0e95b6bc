"""Access rules for recommendations."""

from bot.domain.common.permissions import Permission
from bot.domain.recommendations import RecommendationStatus
from bot.domain.recommendations.rounds import ChairDecision, RoundReply, Stance

from who_may import seed_whitepaper
from who_may.rules import Case, Filtered, Table, by_id, by_number, requires

READ = Permission.READ_WHITEPAPER
PROPOSE = Permission.PROPOSE_RECOMMENDATION
RULE = Permission.RULE_RECOMMENDATIONS
VOTE = Permission.VOTE


def proposal_args(scene, _):
    return {"nonce": "new", "values": seed_whitepaper.recommendation_values(scene)}


RULES: Table = {
    "recommendations.commands.list_recommendations": (requires(READ),),
    "recommendations.commands.get_recommendation": (
        requires(READ, arguments=by_id("text", "recommendation")),
    ),
    "recommendations.commands.citing_practice": (
        Case(
            Filtered(
                (READ,), restricted="Let vouchers cross", reason="nothing for externals"
            ),
            lambda scene, _: {"practice": scene.ids.number_of[scene.ids.accepted]},
        ),
    ),
    "recommendations.commands.form_options": (requires(PROPOSE),),
    "recommendations.commands.propose": (requires(PROPOSE, arguments=proposal_args),),
    # Besides the permission, the caller must be the author or an editor.
    "recommendations.commands.edit": (
        requires(
            Permission.DRAFT_WHITEPAPER,
            arguments=lambda scene, _: {
                "number": scene.ids.recommendation,
                "version": 1,
                "values": seed_whitepaper.recommendation_values(scene),
            },
        ),
    ),
    "recommendations.rounds.open_round": (
        requires(
            RULE,
            arguments=by_number(
                "recommendation", version=1, values=seed_whitepaper.round_values()
            ),
        ),
    ),
    "recommendations.rounds.record_reply": (
        requires(
            VOTE,
            arguments=by_number("consulted", reply=RoundReply(stance=Stance.SUPPORT)),
        ),
    ),
    "recommendations.rounds.close_round": (
        requires(RULE, arguments=by_number("consulted")),
    ),
    "recommendations.rounds.reopen": (
        requires(RULE, arguments=by_number("recommendation")),
    ),
    "recommendations.rounds.mark_editorial": (
        requires(RULE, arguments=by_number("recommendation")),
    ),
    "recommendations.rounds.decide_as_chair": (
        requires(
            RULE,
            arguments=by_number(
                "recommendation",
                ruling=ChairDecision(
                    status=RecommendationStatus.REJECTED, version=1, reason="So."
                ),
            ),
        ),
    ),
}
