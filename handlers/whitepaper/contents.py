"""Listeners for ordering the paper's records and leaving them out."""

from functools import partial

from bot.domain.common.errors import InvalidInputError
from bot.domain.whitepaper.contents import RecordMove
from bot.services.whitepaper import contents as contents_service
from bot.slack.router import Request, Router
from handlers.group.buttons import group_button
from templates.common import pagination
from templates.common.messages import Post
from templates.whitepaper import contents as contents_views


def bind(on: Router) -> None:
    on.action(contents_views.OPEN, handler=partial(_show_page, instead=False))
    on.action(
        contents_views.GO_TO,
        *pagination.paging_action_ids(contents_views.FEATURE),
        handler=partial(_show_page, instead=True),
    )
    for move, action_id in contents_views.STEPS.items():
        on.action(action_id, handler=partial(_step, move))
    on.action(contents_views.MOVE_TO, handler=_open_move)
    on.form(contents_views.MOVE_MODAL, on_submit=_submit_move)
    on.action(contents_views.LEAVE_OUT, handler=_leave_out)
    on.action(contents_views.PUT_BACK, handler=_put_back)


def _show_page(request: Request, *, instead: bool) -> None:
    request, page = group_button(request, contents_views.ContentsPageButton)
    contents = request.read(contents_service.list_contents)
    post = contents_views.contents_list(contents, offset=page.offset)
    request.reply(post, instead=instead)


def _step(move: RecordMove, request: Request) -> None:
    request, pressed = group_button(request, contents_views.ContentsButton)
    is_moved = request.save(
        contents_service.move_record,
        ref=pressed.ref,
        move=move,
        other=pressed.other or "",
    )
    post = contents_views.contents_list(
        request.read(contents_service.list_contents),
        offset=pressed.offset,
        showing=pressed.ref,
        notice="" if is_moved else contents_views.OUT_OF_DATE,
    )
    request.reply(post, instead=True)


def _open_move(request: Request) -> None:
    request, pressed = group_button(request, contents_views.ContentsButton)
    group = request.read(contents_service.move_options, ref=pressed.ref)
    state = contents_views.MoveState(
        sig_id=pressed.sig_id, channel=request.channel, ref=pressed.ref
    )
    request.open_modal(contents_views.move_modal(state, group))


def _submit_move(request: Request) -> Post:
    state = contents_views.MoveState.read(request.view)
    request = request.for_group(state.sig_id)
    place = request.text(contents_views.PLACE)
    move = RecordMove.FIRST if place == contents_views.FIRST else RecordMove.AFTER
    is_moved = request.save(
        contents_service.move_record, ref=state.ref, move=move, other=place
    )
    if not is_moved:
        raise InvalidInputError({contents_views.PLACE: contents_views.PLACE_GONE})
    return contents_views.contents_list(
        request.read(contents_service.list_contents),
        showing=state.ref,
        notice=f"{state.ref} has been moved.",
    )


def _leave_out(request: Request) -> None:
    request, pressed = group_button(request, contents_views.ContentsButton)
    request.save(contents_service.leave_out, ref=pressed.ref, is_left_out=True)
    contents = request.read(contents_service.list_contents)
    request.reply(contents_views.after_leaving_out(contents, pressed), instead=True)


def _put_back(request: Request) -> None:
    request, pressed = group_button(request, contents_views.ContentsButton)
    request.save(contents_service.leave_out, ref=pressed.ref, is_left_out=False)
    contents = request.read(contents_service.list_contents)
    post = contents_views.after_putting_back(contents, pressed.ref)
    request.reply(post, instead=True)
