"""Access rules for calendar invitations and feeds."""

from bot.domain.common.permissions import Permission

from who_may.asking import Table, asks
from who_may.calendar_doings import typed
from who_may.table_meetings import READ

INVITE = Permission.INVITE_EXTERNAL


def a_guest(scene, _):
    return {"person_id": scene.ids.mail_guest}


def a_form(scene, _):
    return {"typed": typed(scene, email="other@example.eu")}


CALENDARS: Table = {
    "meetings.feeds.open_feed": (asks(READ),),
    "meetings.feeds.renew": (
        asks(READ, arguments=lambda _scene, _caller: {"mark": ""}),
    ),
    "meetings.feeds.switch_off": (asks(READ),),
    "meetings.calendars.request_file": (
        asks(READ, arguments=lambda scene, _: {"meeting_id": scene.ids.coming_id}),
    ),
    "meetings.calendars.request_named_file": (
        asks(READ, arguments=lambda scene, _: {"text": f"M-{scene.ids.upcoming}"}),
    ),
    "meetings.guests.form": (asks(INVITE),),
    "meetings.guests.listed": (asks(INVITE),),
    "meetings.guests.invite": (asks(INVITE, arguments=a_form),),
    "meetings.guests.end": (asks(INVITE, arguments=a_guest),),
}
