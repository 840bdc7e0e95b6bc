"""`/practice themes` and `/practice difficulties`: classify all practices, or one."""

from bot.domain.common.references import RecordKind, parse
from bot.domain.practices import Practice
from bot.services.practices import themes as theme_service
from bot.slack.router import Request, Router
from handlers.group.buttons import group_button
from templates.common.messages import Post
from templates.practices import difficulties as difficulty_views
from templates.practices import themes as theme_views


def bind(on: Router) -> None:
    on.form(theme_views.FORM, on_submit=_submit)
    on.form(difficulty_views.FORM, on_submit=_submit_difficulties)
    on.action(*theme_views.ADD, handler=_add)


def with_suggestions(request: Request, post: Post, practice: Practice) -> Post:
    """Add suggested themes to a message about a practice that has none."""
    if practice.content.themes:
        return post
    suggestions = request.read(theme_service.suggest, practices=[practice])
    return theme_views.with_suggestions(
        post, practice, suggestions.get(practice.id, ())
    )


def _add(request: Request) -> None:
    request, button = group_button(request, theme_views.SuggestionButton)
    practice, label = request.save(
        theme_service.add, practice_id=button.practice_id, slug=button.slug
    )
    request.reply(theme_views.added(practice, label))


def themes_command(request: Request, name: str) -> None:
    number = parse(name, RecordKind.PRACTICE) if name.strip() else None
    practices, choices = request.read(theme_service.form_data, number=number)
    sig_id = request.caller.sig.id
    if not practices:
        request.reply(theme_views.no_practices(sig_id))
    elif not choices:
        request.reply(theme_views.no_themes(sig_id))
    else:
        state = request.new_modal_state()
        shown = practices[: theme_views.MAX_PRACTICES]
        suggestions = request.read(theme_service.suggest, practices=shown)
        request.open_modal(theme_views.form(state, practices, choices, suggestions))


def _submit(request: Request) -> Post:
    chosen = theme_views.read_changes(request.view)
    unthemed = request.save(theme_service.assign, chosen=chosen)
    sig_id = request.caller.sig.id
    return theme_views.saved(len(chosen), unthemed=unthemed, sig_id=sig_id)


def difficulties_command(request: Request, name: str) -> None:
    number = parse(name, RecordKind.PRACTICE) if name.strip() else None
    practices, _ = request.read(theme_service.form_data, number=number)
    if practices:
        request.open_modal(difficulty_views.form(request.new_modal_state(), practices))
    else:
        request.reply(theme_views.no_practices(request.caller.sig.id))


def _submit_difficulties(request: Request) -> Post:
    chosen = theme_views.read_changes(request.view)
    request.save(theme_service.assign_difficulty_kinds, chosen=chosen)
    return difficulty_views.saved(len(chosen), sig_id=request.caller.sig.id)
