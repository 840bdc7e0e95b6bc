"""Access rules for calendar invitations and feeds."""

from bot.domain.common.permissions import Permission

from who_may.asking import Table, requires
from who_may.calendar_doings import guest_values
from who_may.table_meetings import READ

INVITE = Permission.INVITE_EXTERNAL


def guest_args(scene, _):
    return {"person_id": scene.ids.mail_guest}


def invitation_args(scene, _):
    return {"typed": guest_values(scene, email="other@example.eu")}


CALENDARS: Table = {
    "meetings.feeds.open_feed": (requires(READ),),
    "meetings.feeds.renew": (
        requires(READ, arguments=lambda _scene, _caller: {"mark": ""}),
    ),
    "meetings.feeds.switch_off": (requires(READ),),
    "meetings.calendars.request_file": (
        requires(READ, arguments=lambda scene, _: {"meeting_id": scene.ids.coming_id}),
    ),
    "meetings.calendars.request_named_file": (
        requires(READ, arguments=lambda scene, _: {"text": f"M-{scene.ids.upcoming}"}),
    ),
    "meetings.guests.form": (requires(INVITE),),
    "meetings.guests.listed": (requires(INVITE),),
    "meetings.guests.invite": (requires(INVITE, arguments=invitation_args),),
    "meetings.guests.end": (requires(INVITE, arguments=guest_args),),
}
