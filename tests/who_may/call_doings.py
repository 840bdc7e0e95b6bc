"""Survey fixtures for the permission tests."""

from bot.services import surveys

UNTIL = "2026-12-04"


def write(scene) -> None:
    """Create two surveys, one of them closed."""
    for name in ("over", "open"):
        values = {"text": scene.say(f"What is {name}?"), "until": UNTIL}
        survey = scene.do(surveys.ask, "chair", nonce=f"call-{name}", values=values)
        setattr(scene.ids, f"call_{name}", survey.call.id)
        answer = {"text": scene.say("Money"), "name": ["named"]}
        scene.do(surveys.answer, "author", survey_id=survey.call.id, values=answer)
    scene.do(surveys.end, "chair", survey_id=scene.ids.call_over)
