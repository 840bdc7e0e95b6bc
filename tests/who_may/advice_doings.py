"""Recommendation fixtures: one open, and one out for consultation."""

from datetime import timedelta

from bot.services import recommendations
from bot.services.recommendations import rounds

from who_may.scene import TODAY


def recommendation_values(scene):
    return {
        "title": scene.say("Let vouchers cross borders"),
        "statement": scene.say("Regions should let them."),
        "rationale": scene.say("Companies find partners."),
        "addressees": ["regional"],
        "evidence": f"P-{scene.ids.number_of[scene.ids.accepted]}",
    }


def round_values(days=7):
    return {"closes_on": (TODAY + timedelta(days=days)).isoformat()}


def seed_recommendations(scene):
    """Propose two recommendations as the chair, and start a consultation on one."""
    proposals = [
        scene.do(
            recommendations.propose,
            "chair",
            nonce=f"advice{index}",
            values=recommendation_values(scene),
        ).proposed
        for index in range(2)
    ]
    ids = scene.ids
    ids.recommendation, ids.consulted = (
        proposal.recommendation.number for proposal in proposals
    )
    ids.recommendation_id, ids.consulted_id = (proposal.id for proposal in proposals)
    arguments = {"number": ids.consulted, "version": 1, "typed": round_values()}
    scene.do(rounds.open_round, "chair", **arguments)
