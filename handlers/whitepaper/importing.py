"""`/whitepaper import`: import a draft or an existing paper, and resolve conflicts."""

from slack_sdk.models.views import View

from bot import redrafting, slack_files
from bot.domain.content import ContentKind
from bot.domain.errors import InvalidInputError
from bot.domain.permissions import Permission
from bot.domain.whitepaper.markers import require_size
from bot.jobs.job import Job
from bot.services.whitepaper import importing
from bot.services.whitepaper.importing import Looked
from bot.slack_files import SharedFile
from handlers.asking import Ask, Asking
from templates import uploads
from templates.messages import Post
from templates.whitepaper import imports as views
from templates.whitepaper.imports import Asked

COMMAND = "/whitepaper"


def register(on: Asking) -> None:
    """Register the import and conflict listeners."""
    on.word(COMMAND, "import", then=_open)
    on.form(views.IMPORT, take=_take_file)
    on.content(ContentKind.PAPER, then=lambda ask, file, _: _look(ask, file))
    on.action(views.TAKE, then=_take)
    on.action(views.DISCARD, then=_discard)
    on.action(views.REMARK, then=_keep_as_comments)
    on.word(COMMAND, "conflicts", then=_list_conflicts)
    on.action(views.SETTLE, then=_open_settling)
    on.form(views.SETTLE_FORM, take=_settle)


def _open(ask: Ask, _: str) -> None:
    ask.require(Permission.IMPORT_WHITEPAPER)
    ask.open(views.view(channel=ask.channel, sig_id=ask.who.sig.id))


def _take_file(ask: Ask) -> None:
    ask.require(Permission.IMPORT_WHITEPAPER)
    upload = uploads.read(ask.view, views.FILE)
    if upload is None:
        raise InvalidInputError({views.FILE: "Please upload a file."})

    def fetch(_: Job) -> None:
        _look(ask, slack_files.fetch(ask.args.client, upload.id, require=require_size))

    # Comparing a large draft takes a second, so keep it off the listener threads.
    ask.run_job(fetch)


def _look(ask: Ask, file: SharedFile) -> None:
    """Preview what an edited draft or an existing paper would change."""
    ask.require(Permission.IMPORT_WHITEPAPER)
    name = file.name or "Pasted text"
    data, notes = redrafting.received(
        ask.deps.db, ask.who.sig.id, file.data, ask.deps.custom, name=name
    )
    preview = ask.read(importing.look, file_name=name, data=data, notes=notes)
    plan = preview.plan
    is_unchanged = plan.changes_nothing and not plan.generated and not plan.losses
    if is_unchanged and "file_id" in ask.args.body and ask.channel:
        return  # an unedited draft was shared in the channel
    ask.tell(_preview(ask, preview))


def _preview(ask: Ask, preview: Looked, *, is_again: bool = False) -> Post:
    target = Asked(preview.import_id, ask.who.sig.id)
    return views.preview(preview.name, preview.plan, target, is_again=is_again)


def _take(ask: Ask) -> None:
    ask, target = _pressed(ask)
    result = ask.save(importing.take, import_id=target.id)
    if result.is_taken:
        conflicts = ask.read(importing.waiting)
        ask.tell(views.taken(result.plan, conflicts, target), instead=True)
    else:
        ask.tell(_preview(ask, result, is_again=True), instead=True)


def _discard(ask: Ask) -> None:
    ask, target = _pressed(ask)
    name = ask.save(importing.discard, import_id=target.id)
    ask.tell(views.discarded(name), instead=True)


def _keep_as_comments(ask: Ask) -> None:
    ask, target = _pressed(ask)
    result = ask.save(importing.keep_as_comments, import_id=target.id)
    ask.tell(views.remarked(result.titles, result.left))


def _list_conflicts(ask: Ask, _: str) -> None:
    ask.tell(views.waiting(ask.read(importing.waiting), ask.who.sig.id))


def _open_settling(ask: Ask) -> None:
    ask, target = _pressed(ask)
    choice = ask.read(importing.to_settle, conflict_id=target.id)
    ask.open(views.settle_form(choice, channel=ask.channel, sig_id=ask.who.sig.id))


def _settle(ask: Ask) -> Post | View:
    chosen = views.read_chosen(ask.view)
    choice = ask.save(importing.settle, chosen=chosen)
    if choice.is_settled:
        return views.settled(choice.conflict.title)
    return views.settle_form(
        choice, channel=ask.channel, sig_id=ask.who.sig.id, typed=chosen.body
    )


def _pressed(ask: Ask) -> tuple[Ask, Asked]:
    """Return the request scoped to a button's group, and the button's target."""
    target = views.read_asked(ask.value)
    return ask.of(target.sig_id), target
