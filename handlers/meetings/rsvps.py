"""RSVPs: the reply buttons on meeting cards, and `/meeting rsvp`."""

from bot.domain.meetings import Rsvp
from bot.domain.meetings import rsvps as rsvp_rules
from bot.services.meetings import rsvps
from bot.slack.router import Request, Router
from templates.common import pagination
from templates.common.messages import Post
from templates.common.pagination import RecordPageButton
from templates.meetings import rsvps as rsvp_views

_REPLIES = {**{rsvp.value: rsvp for rsvp in Rsvp}, "substitute": Rsvp.REPRESENTED}


def bind(on: Router) -> None:
    on.action(*rsvp_views.ANSWERS, handler=_answer)
    on.action(rsvp_views.CHANGE, handler=_change_answer)
    on.form(rsvp_views.SUBSTITUTE_FORM, on_submit=_submit_substitute)
    on.action(
        rsvp_views.PEOPLE,
        *pagination.paging_action_ids(rsvp_views.FEATURE),
        handler=_show_attendees,
    )


def rsvp_command(request: Request, text: str) -> None:
    """Show the replies to an invitation, or save the one that ends the command."""
    name, _, word = text.rpartition(" ")
    if reply := _REPLIES.get(word.lower()):
        _reply(request, reply, request.read(rsvps.get_replies, text=name).meeting.id)
    else:
        request.reply(rsvp_views.status(request.read(rsvps.get_replies, text=text)))


def remind_command(request: Request, text: str) -> None:
    name, _, last = text.rpartition(" ")
    in_channel = last.lower() in {"everyone", "everybody", "all"}
    name = name if in_channel else text
    name = name if any(map(str.isdigit, name)) else ""  # not "the others"
    number = request.save(rsvps.remind, text=name, in_channel=in_channel)
    request.reply(rsvp_views.reminded(number, in_channel=in_channel))


def _answer(request: Request) -> None:
    _reply(request, rsvp_views.ANSWERS[request.action_id], request.number)


def _change_answer(request: Request) -> None:
    chosen = request.value_as(rsvp_views.ReplyOption)
    _reply(request, chosen.reply, chosen.meeting_id)


def _reply(request: Request, reply: Rsvp, meeting_id: int) -> None:
    if reply is Rsvp.REPRESENTED:
        view = request.read(rsvps.get_answerable, meeting_id=meeting_id)
        request.open_modal(
            rsvp_views.substitute_modal(request.new_modal_state(meeting_id), view)
        )
    else:
        view = request.save(rsvps.answer, meeting_id=meeting_id, rsvp=reply)
        request.reply(rsvp_views.answered(view), instead=request.is_private)


def _submit_substitute(request: Request) -> Post:
    substitute = rsvp_rules.parse_substitute(
        request.text("represented_by"),
        person=request.text("person") or None,
        own_user_id=request.caller.person.user_id,
    )
    view = request.save(
        rsvps.answer,
        meeting_id=request.modal_state.record_id,
        rsvp=Rsvp.REPRESENTED,
        represented_by=substitute,
    )
    return rsvp_views.answered(view)


def _show_attendees(request: Request) -> None:
    button = request.value_as(RecordPageButton)
    attendees = request.read(rsvps.list_replies, meeting_id=button.record_id)
    post = rsvp_views.reply_list(attendees, offset=button.offset)
    request.reply(post, instead=request.action_id != rsvp_views.PEOPLE)
