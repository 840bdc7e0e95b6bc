"""An author's objection to corrections, and restoring a practice's earlier text."""

from functools import partial

from bot.services.practices import corrections
from bot.slack.router import Request, Router
from handlers.practices.lookup import read_button
from templates.common.messages import Post, info_modal
from templates.practices import comparison as comparison_views
from templates.practices import corrections as correction_views


def bind(on: Router) -> None:
    """Register the listeners for objections."""
    on.action(correction_views.OBJECT, handler=_open_objection)
    on.form(correction_views.OBJECTION_MODAL, on_submit=_submit_objection)
    on.action(correction_views.RESTORE, handler=partial(_decide, restores=True))
    on.action(correction_views.KEEP, handler=partial(_decide, restores=False))
    on.action(comparison_views.RESTORE, handler=_restore_text)


def _open_objection(request: Request) -> None:
    target = correction_views.read_target(request.value)
    request = request.for_group(target.sig_id)
    view = request.read(corrections.own_correction, correction_id=target.id)
    request.open_modal(
        correction_views.objection_modal(view, request.new_modal_state(target.id))
    )


def _submit_objection(request: Request) -> Post:
    view = request.save(
        corrections.object_to,
        correction_id=request.modal_state.record_id,
        reason=request.text(correction_views.REASON),
    )
    return correction_views.objection_sent(view)


def _decide(request: Request, *, restores: bool) -> None:
    target = correction_views.read_target(request.value)
    request = request.for_group(target.sig_id)
    view = request.save(
        corrections.decide,
        correction_id=target.id,
        restores=restores,
        needed=request.deps.reviews,
    )
    request.reply(correction_views.decision(view))


def _restore_text(request: Request) -> None:
    request, target = read_button(request)
    revision = target.revision or 1
    practice = request.save(
        corrections.restore_text,
        practice_id=target.practice_id,
        revision=revision,
        needed=request.deps.reviews,
    )
    text = correction_views.text_restored(practice, revision)
    request.update_modal(info_modal(f"{practice.ref}: changes", text))
