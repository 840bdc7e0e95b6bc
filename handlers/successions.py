"""`/sig merge`: merging, splitting, renaming and replacing clusters."""

from slack_sdk.models.views import View

from bot.domain.successions import Plan
from bot.domain.successions.plans import Preview
from bot.services import successions
from handlers.asking import Ask, Asking
from templates import successions as views
from templates.messages import Post, paragraph
from templates.successions import form

COMMAND = "/sig"


def register(on: Asking) -> None:
    on.word(COMMAND, "merge", then=_merge)
    on.form(form.STEP_1, take=_preview, whole=_whole)
    on.form(form.STEP_2, take=_commit)
    on.action(form.BACK, then=_go_back)
    on.action(views.UNDO, then=_undo)
    on.action(views.BEFORE, views.AFTER, then=_turn)


def _merge(ask: Ask, rest: str) -> None:
    if rest.lower() == "list":
        ask.tell(_list(ask))
    elif rest:
        ask.tell(paragraph(views.USAGE))
    else:
        _open(ask)


def _open(ask: Ask) -> None:
    choices = ask.read(successions.choices)
    if not choices.clusters:
        ask.tell(paragraph(views.NO_CLUSTERS))
        return
    plan = Plan(effective_on=choices.today)
    about = form.Form(nonce=ask.new().nonce, sig_id=ask.who.sig.id, plan=plan)
    ask.open(form.step_1(about, choices.clusters))


def _preview(ask: Ask) -> View:
    about = form.read(ask.view)
    return form.step_2(about, ask.read(successions.preview, plan=about.plan))


def _commit(ask: Ask) -> Post | View:
    about = form.read(ask.view)
    plan, nonce, digest = about.plan, about.nonce, about.digest
    result = ask.save(successions.commit, plan=plan, nonce=nonce, digest=digest)
    if isinstance(result, Preview):
        return form.step_2(about, result, is_changed=True)
    return views.confirmation(result, sig_id=ask.who.sig.id)


def _go_back(ask: Ask) -> None:
    ask.change(_whole(ask))


def _whole(ask: Ask) -> View:
    clusters = ask.read(successions.choices).clusters
    return form.step_1(form.read(ask.view), clusters)


def _undo(ask: Ask) -> None:
    sig_id, succession_id = ask.numbers
    undone = ask.of(sig_id).save(successions.undo, succession_id=succession_id)
    ask.tell(views.undone(undone), instead=True)


def _turn(ask: Ask) -> None:
    sig_id, offset = ask.numbers
    ask.tell(_list(ask.of(sig_id), offset), instead=True)


def _list(ask: Ask, offset: int = 0) -> Post:
    page = ask.read(successions.listed, limit=views.PAGE, offset=offset)
    return views.listing(page, sig_id=ask.who.sig.id)
