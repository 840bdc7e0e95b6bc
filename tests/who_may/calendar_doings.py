"""A guest without Slack who is invited by email."""

from datetime import timedelta

from bot.services.meetings import guests

from who_may.scene import TODAY

EMAIL = "guest@example.eu"


def guest_values(scene, email=EMAIL):
    return {
        "email": email,
        "name": scene.say("Guest by e-mail"),
        "organisation": scene.say("Hospital by e-mail"),
        "sponsor": str(scene.ids.home),
        "purpose": scene.say("Advice"),
        "expires_on": (TODAY + timedelta(days=30)).isoformat(),
        "meetings": f"M-{scene.ids.upcoming}",
    }


def seed_email_guest(scene):
    """Invite the guest to the upcoming meeting."""
    guest = scene.do(guests.invite, "chair", values=guest_values(scene))
    scene.ids.mail_guest = guest.person_id
