"""Access rules for calendar invitations and feeds."""

from bot.domain.common.permissions import Permission

from who_may.asking import Table, asks
from who_may.calendar_doings import typed

READ, INVITE = Permission.READ_MEETINGS, Permission.INVITE_EXTERNAL


def a_guest(s, _):
    return {"person_id": s.ids.mail_guest}


def a_form(s, _):
    return {"typed": typed(s, email="other@example.eu")}


CALENDARS: Table = {
    "meetings.feeds.open_feed": (asks(READ),),
    "meetings.feeds.renew": (asks(READ, arguments=lambda _s, _w: {"mark": ""}),),
    "meetings.feeds.switch_off": (asks(READ),),
    "meetings.calendars.request_file": (
        asks(READ, arguments=lambda s, _: {"meeting_id": s.ids.coming_id}),
    ),
    "meetings.calendars.request_named_file": (
        asks(READ, arguments=lambda s, _: {"text": f"M-{s.ids.coming}"}),
    ),
    "meetings.guests.form": (asks(INVITE),),
    "meetings.guests.listed": (asks(INVITE),),
    "meetings.guests.invite": (asks(INVITE, arguments=a_form),),
    "meetings.guests.end": (asks(INVITE, arguments=a_guest),),
}
