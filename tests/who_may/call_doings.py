"""Survey fixtures for the permission tests."""

from bot.services import surveys

UNTIL = "2026-12-04"


def write(scene) -> None:
    """Create two surveys, one of them closed."""
    for name in ("over", "open"):
        typed = {"text": scene.say(f"What is {name}?"), "until": UNTIL}
        asked = scene.do(surveys.ask, "chair", nonce=f"call-{name}", values=typed)
        setattr(scene.ids, f"call_{name}", asked.call.id)
        said = {"text": scene.say("Money"), "name": ["named"]}
        scene.do(surveys.answer, "author", call_id=asked.call.id, values=said)
    scene.do(surveys.end, "chair", call_id=scene.ids.call_over)
