"""`/sig themes`: list, edit, merge and remove the group's themes."""

from slack_sdk.models.views import View

from bot.domain.common.permissions import Permission
from bot.domain.group.clusters import Theme
from bot.domain.group.registers import EditResult
from bot.domain.group.themes import ThemeCard
from bot.services.group import themes
from bot.slack.router import Request, Router
from handlers.group import registers as register_handlers
from templates.common.forms import RecordModalState
from templates.common.messages import Post, paragraph
from templates.group import themes as theme_views


def bind(on: Router) -> None:
    spec = themes.REGISTER
    handlers = register_handlers.bind(
        on, spec, listing=theme_views.listing, card=theme_views.card, form=_form
    )
    handlers.bind_action("merge", theme_views.ASK_MERGE, _open_merge_form)
    handlers.bind_form(theme_views.EDIT_FORM, _form, edit=themes.edit, add=themes.add)
    on.form(theme_views.MERGE, on_submit=_merge)
    on.action(theme_views.UNDO, handler=_undo)
    on.action(theme_views.REMOVE, handler=_remove)


def _form(
    request: Request,
    state: RecordModalState,
    result: EditResult[Theme],
    _card: object = None,
) -> View:
    return theme_views.form(state, result, request.read(themes.list_themes))


def _open_merge_form(request: Request, card: ThemeCard) -> None:
    request.require(Permission.MANAGE_THEMES)
    active = request.read(themes.list_themes)
    if card.successor:
        request.reply(theme_views.card(card))
    elif active == (card.record,):
        request.reply(paragraph(theme_views.NO_OTHER_THEME))
    else:
        request.open_modal(
            theme_views.merge_form(
                request.new_modal_state().of(card.record), card, active
            )
        )


def _merge(request: Request) -> Post:
    into = request.text("into")
    record_id = request.modal_state.record_id
    return theme_views.merged(
        request.save(themes.merge, record_id=record_id, into=into)
    )


def _undo(request: Request) -> None:
    card = request.save(themes.undo_merge, record_id=request.number)
    request.reply(
        theme_views.card(card, prefix="The merge has been undone. "), instead=True
    )


def _remove(request: Request) -> None:
    theme = request.save(themes.remove, record_id=request.number)
    request.reply(theme_views.removed(theme), instead=True)
