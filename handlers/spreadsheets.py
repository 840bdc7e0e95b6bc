"""Import practices, actions, members or meetings from an uploaded or pasted table.

The preview stores its import plan for the user who sees it; *Save* applies that plan.
"""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from bot import slack_files, spreadsheets, workbooks
from bot.domain.content import ContentKind
from bot.domain.errors import NotAllowedError, NotFoundError
from bot.domain.spreadsheets.columns import Kind, Told
from bot.domain.spreadsheets.plans import Plan
from bot.domain.text import digest
from bot.jobs.job import Job
from bot.services import unsent
from bot.services.spreadsheets import take
from bot.slack_files import SharedFile
from handlers.asking import Ask, Asking
from handlers.people import slack_names
from templates import spreadsheets as views
from templates.messages import read_value, sentence

# Button payload keys: f = file, g = group, k = record kind, m = column mapping, p =
# plan id.
About = Mapping[str, Any]
_PASTED = "table:"
_MANY = 40  # rows; saving this many takes a few seconds


def register(on: Asking) -> None:
    """Register the spreadsheet import listeners."""
    on.content(ContentKind.TABLE, then=_received)
    on.action(views.TAKE, then=_save)
    on.action(views.FULL, then=_send_preview)
    on.action(views.COLUMNS, then=_open_columns)
    on.action(*(f"{views.READ_AS}{each}" for each in Kind), then=_read_as)
    on.form(views.COLUMNS, take=_take_columns)


def _received(ask: Ask, file: SharedFile, _: str) -> None:
    source = ask.args.body.get("file_id")
    if source is None:  # pasted text has no file, so store it as a form draft
        text = file.data.decode()
        source = _PASTED + digest(text)[:16]
        ask.read(unsent.keep, form=source, view=source, typed={"text": text})
    _preview(ask, {"f": source, "g": ask.who.sig.id}, file=file)


def _pressed(ask: Ask) -> tuple[Ask, About]:
    payload = read_value(ask.value)
    return replace(ask, found=ask.of(int(payload["g"])).who), payload


def _read_as(ask: Ask) -> None:
    ask, payload = _pressed(ask)
    ask.later(partial(_preview, ask, payload, instead=True))


def _open_columns(ask: Ask) -> None:
    ask, payload = _pressed(ask)
    if plan := _stored(ask, payload):
        ask.open(views.columns_form(plan.tables[0], payload, ask.channel))
    else:
        ask.later(partial(_renew, ask, payload))


def _take_columns(ask: Ask) -> None:
    ask.later(partial(_preview, ask, views.read_columns(ask.view)))


def _send_preview(ask: Ask) -> None:
    ask, payload = _pressed(ask)
    if plan := _stored(ask, payload):
        ask.send_files(lambda: [views.as_file(plan)], views.SENDING)
    else:
        ask.later(partial(_renew, ask, payload))


def _save(ask: Ask) -> None:
    ask, payload = _pressed(ask)

    def save(job: Job) -> None:
        plan = _stored(ask, payload)
        if plan is None:
            _renew(ask, payload)
            return
        if plan.taken > _MANY:
            ask.tell(views.WORKING, instead=True)
        since = job.started_at if job.is_resumed else None
        result = ask.save(take, plan=plan, since=since)
        ask.tell(sentence(views.saved(plan, result)), instead=True)

    ask.run_job(save)


def _renew(ask: Ask, about: About) -> None:
    """Replace a superseded or expired preview with a new one."""
    _preview(ask, about, instead=True, is_renewed=True)


def _preview(
    ask: Ask,
    about: About,
    *,
    file: SharedFile | None = None,
    instead: bool = False,
    is_renewed: bool = False,
) -> None:
    file = file or _fetched(ask, str(about["f"]))
    if file.user != ask.who.person.user_id:
        raise NotAllowedError(
            "Someone else shared this table. Please share it again yourself."
        )
    mapping = Told(Kind(about["k"]), about.get("m", ())) if "k" in about else None
    has_mail = ask.deps.has_links
    plan = ask.read(
        spreadsheets.plan,
        file.data,
        told=mapping,
        has_mail=has_mail,
        slack_names=partial(slack_names, ask),
    )
    plan_id = digest(repr(plan))[:16]
    stored = {"id": plan_id, "plan": spreadsheets.to_json(plan)}
    ask.read(unsent.keep, form=f"plan:{about['f']}", view=plan_id, typed=stored)
    post = views.preview(plan, {**about, "p": plan_id}, is_renewed=is_renewed)
    ask.tell(post, instead=instead)


def _stored(ask: Ask, about: About) -> Plan | None:
    stored = ask.read(unsent.find, form=f"plan:{about['f']}")
    is_same = stored and stored["id"] == about.get("p")
    return spreadsheets.from_json(stored["plan"]) if is_same else None


def _fetched(ask: Ask, source: str) -> SharedFile:
    if not source.startswith(_PASTED):
        return slack_files.fetch(
            ask.args.client, source, require=workbooks.require_size
        )
    if text := ask.read(unsent.find, form=source).get("text"):
        return SharedFile(name="", user=ask.origin.user_id, data=text.encode())
    raise NotFoundError("This table is no longer available. Please paste it again.")
