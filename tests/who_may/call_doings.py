"""Survey fixtures for the permission tests."""

from bot.services import surveys

SURVEY_DEADLINE = "2026-12-04"


def seed_surveys(scene) -> None:
    """Create two surveys, one of them closed."""
    for name in ("over", "open"):
        values = {"text": scene.say(f"What is {name}?"), "until": SURVEY_DEADLINE}
        survey = scene.do(
            surveys.send_survey, "chair", nonce=f"call-{name}", values=values
        )
        setattr(scene.ids, f"call_{name}", survey.call.id)
        answer = {"text": scene.say("Money"), "name": ["named"]}
        scene.do(surveys.answer, "author", survey_id=survey.call.id, values=answer)
    scene.do(surveys.end, "chair", survey_id=scene.ids.call_over)
