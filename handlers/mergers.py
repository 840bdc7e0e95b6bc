"""`/sig merge`: merging, splitting, renaming and replacing clusters."""

from slack_sdk.models.views import View

from bot.domain.group.successions import SuccessionPlan
from bot.domain.mergers import SuccessionPreview
from bot.services import mergers
from bot.slack.router import Request, Router
from handlers.group.buttons import group_button
from templates.common import buttons
from templates.common.messages import Post, paragraph
from templates.mergers import messages as merger_messages
from templates.mergers import modals as merger_modals


def bind(on: Router) -> None:
    on.form(merger_modals.STEP_1, on_submit=_preview, expand=_expanded_form)
    on.form(merger_modals.STEP_2, on_submit=_commit)
    on.action(merger_modals.BACK, handler=_go_back)
    on.action(merger_messages.UNDO, handler=_undo)
    on.action(merger_messages.PREVIOUS, merger_messages.NEXT, handler=_change_page)


def merge_command(request: Request, rest: str) -> None:
    if rest.lower() == "list":
        request.reply(_list(request))
    elif rest:
        request.reply(paragraph(merger_messages.USAGE))
    else:
        _open(request)


def _open(request: Request) -> None:
    choices = request.read(mergers.form_data)
    if not choices.clusters:
        add = buttons.add_cluster(request.caller.sig.id)
        request.reply(paragraph(merger_messages.NO_CLUSTERS, add))
        return
    plan = SuccessionPlan(effective_on=choices.today)
    state = merger_modals.MergerModalState(
        nonce=request.new_modal_state().nonce, sig_id=request.caller.sig.id, plan=plan
    )
    request.open_modal(merger_modals.step_1(state, choices.clusters))


def _preview(request: Request) -> View:
    state = merger_modals.read(request.view)
    return merger_modals.step_2(state, request.read(mergers.preview, plan=state.plan))


def _commit(request: Request) -> Post | View:
    state = merger_modals.read(request.view)
    plan = state.plan
    nonce = state.nonce
    digest = state.digest
    result = request.save(mergers.commit, plan=plan, nonce=nonce, digest=digest)
    if isinstance(result, SuccessionPreview):
        return merger_modals.step_2(state, result, is_changed=True)
    return merger_messages.confirmation(result, sig_id=request.caller.sig.id)


def _go_back(request: Request) -> None:
    request.update_modal(_expanded_form(request))


def _expanded_form(request: Request) -> View:
    clusters = request.read(mergers.form_data).clusters
    return merger_modals.step_1(merger_modals.read(request.view), clusters)


def _undo(request: Request) -> None:
    request, button = group_button(request, merger_messages.MergerButton)
    undone = request.save(mergers.undo, succession_id=button.succession_id)
    request.reply(merger_messages.undone(undone), instead=True)


def _change_page(request: Request) -> None:
    request, button = group_button(request, merger_messages.MergerPageButton)
    request.reply(_list(request, button.offset), instead=True)


def _list(request: Request, offset: int = 0) -> Post:
    page = request.read(
        mergers.list_successions, limit=merger_messages.PAGE_SIZE, offset=offset
    )
    return merger_messages.listing(page, sig_id=request.caller.sig.id)
