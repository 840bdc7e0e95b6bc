"""Commands that draft, publish, compare and export editions, and show progress."""

from collections.abc import Callable
from dataclasses import replace
from datetime import date

from slack_sdk.errors import SlackApiError
from slack_sdk.models.views import View

from bot import slack_canvases
from bot.delivery import refusals
from bot.domain.errors import UnavailableError
from bot.domain.permissions import Permission
from bot.domain.whitepaper import Snapshot
from bot.domain.whitepaper.editions import Format, Publication, asked_for, read_request
from bot.jobs.job import Job
from bot.services import inbox, outlook, whitepaper
from bot.services import pictures as brought
from bot.services.whitepaper import crediting, outlining, publishing
from bot.slack_canvases import Made
from bot.slack_files import Parcel
from handlers.asking import Ask, Asking
from handlers.whitepaper.delivery import deliver
from templates import documents, messages, notices
from templates import inbox as inbox_views
from templates.documents import Draft, pictures
from templates.documents.canvas import canvas_text
from templates.documents.exporting import citation, export, to_read_and_edit
from templates.messages import Post, paragraph
from templates.whitepaper import checks, coverage, editions
from templates.whitepaper import drafting as views

COMMAND = "/whitepaper"


def register(on: Asking) -> None:
    """Register the listeners for editions, status and coverage."""
    on.word(COMMAND, "draft", then=_draft)
    on.word(COMMAND, "check", then=lambda ask, _: _check(ask))
    on.word(COMMAND, "title", then=_open_title)
    on.form(checks.TITLE, take=_take_title)
    on.word(COMMAND, "publish", then=_ask)
    on.action(editions.PUBLISH, then=_publish)
    on.word(COMMAND, "withdraw", then=_open_withdrawal)
    on.form(editions.WITHDRAW, take=_withdraw)
    on.word(COMMAND, "history", then=_history)
    on.pages(editions.FEATURE, whitepaper.listed, editions.history)
    on.word(COMMAND, "diff", then=_compare)
    on.word(COMMAND, "export", then=_export)
    on.word(COMMAND, "status", then=_status)
    on.word(COMMAND, "coverage", then=_cover)
    on.word(COMMAND, "credit", then=_credit)
    on.form(coverage.CREDIT, take=_take_credit)


def _draft(ask: Ask, text: str) -> None:
    # Check permission before posting anything, so that a refusal stays private.
    snapshot, as_of = ask.read(whitepaper.material)
    kind, numbers = asked_for(text)

    def excerpt(draft: Draft, parcel: Parcel) -> None:
        from templates.documents import publications  # noqa: PLC0415 - not at the start

        printed = (box.number for box in draft.document.register)
        images = brought.printed(ask.deps.db, ask.who.sig.id, printed)
        forms = publications.formats()
        files = publications.files(draft, kind, images, forms=forms, numbers=numbers)
        # The excerpt cites its source edition, so that edition must be saved.
        ask.save(whitepaper.keep, edition=draft.edition, pictures=draft.pictures)
        upload = deliver(parcel, files, comment=kind.word)
        parcel.show(views.excerpt(kind, draft, upload))

    def keep(draft: Draft, parcel: Parcel) -> None:
        edition = ask.save(
            whitepaper.keep, edition=draft.edition, pictures=draft.pictures
        )
        files, error = to_read_and_edit(edition, draft.pictures)
        comment = views.file_comment(edition)
        upload = deliver(parcel, files | draft.files(), comment=comment)
        is_first = not snapshot.editions or snapshot.editions[0].id == edition.id
        changes = "" if is_first else edition.summary
        parcel.show(views.drafted(draft, upload, changes, error))
        if pending := inbox_views.waiting_for_draft(ask.read(inbox.read)):
            ask.tell(pending)
        _check(ask, most=checks.PREVIEW)

    then = keep if kind is Publication.REPORT else excerpt
    _assemble(ask, snapshot, as_of, views.assembling(snapshot), then=then)


def _check(ask: Ask, *, most: int = checks.WHOLE) -> None:
    ask.tell(checks.report(ask.read(publishing.status), most=most))


def _open_title(ask: Ask, _: str) -> None:
    ask.require(Permission.OUTLINE_WHITEPAPER)
    ask.open(checks.title_form(ask.new(), ask.read(whitepaper.covered)))


def _take_title(ask: Ask) -> Post:
    return checks.retitled(ask.save(outlining.retitle, typed=ask.typed), ask.who.sig.id)


def _ask(ask: Ask, _: str) -> None:
    readiness = ask.read(publishing.to_publish)[2]
    # Pending clusters do not affect the paper.
    pending = inbox_views.blocks(replace(ask.read(inbox.read), clusters=()))
    ask.tell(editions.to_publish(readiness, ask.who.sig.id, pending))


def _publish(ask: Ask) -> None:
    ask = ask.of(int(messages.read_value(ask.value).get("g", 0)))
    snapshot, as_of, _ = ask.read(publishing.to_publish)

    def keep(draft: Draft, parcel: Parcel) -> None:
        printed = {box.number for box in draft.document.register}
        publication = publishing.Publication(
            edition=draft.edition, practices=printed, pictures=draft.pictures
        )
        edition = ask.save(publishing.publish, publication=publication)
        files, error = to_read_and_edit(edition, draft.pictures)
        files |= draft.files() | citation(edition, draft.document)
        upload = deliver(parcel, files, comment=views.file_comment(edition))
        parcel.show(views.published(draft, upload, error))

    progress = editions.assembling(snapshot.paper.version)
    _assemble(ask, snapshot, as_of, progress, then=keep)


def _assemble(
    ask: Ask,
    snapshot: Snapshot,
    as_of: date,
    progress: Post,
    *,
    then: Callable[[Draft, Parcel], None],
) -> None:
    """Build the paper in a background job that reports progress in one message."""

    def draft(parcel: Parcel) -> None:
        custom = ask.deps.custom
        result = documents.draft(
            snapshot, as_of=as_of, custom=custom, draw=pictures.draw
        )
        then(result, parcel)

    def run(job: Job) -> None:
        parcel = job.parcel(str(ask.who.sig.channel_id))
        _start(ask, parcel, progress)
        ask.attempt(
            lambda: draft(parcel), lambda why: parcel.show(views.not_drafted(why))
        )

    ask.run_job(run)


def _start(ask: Ask, parcel: Parcel, post: Post) -> None:
    """Post in the group's channel, wherever the command was typed.

    In another channel, people outside the group could read the paper.

    Raises:
        UnavailableError: The bot cannot post there.
    """
    try:
        parcel.start(post)
    except SlackApiError as error:
        refusal = refusals.read(error)
        if refusal.passes:
            raise
        raise UnavailableError(notices.no_paper(refusal.code)) from None
    if ask.channel != parcel.to:
        ask.tell(views.comes_elsewhere(parcel.to))


def _open_withdrawal(ask: Ask, text: str) -> None:
    edition = ask.read(publishing.to_withdraw, version=text.strip())
    ask.open(editions.withdraw_form(edition, channel=ask.channel))


def _withdraw(ask: Ask) -> Post:
    reason = ask.text("reason")
    edition = ask.save(publishing.withdraw, version=ask.about.nonce, reason=reason)
    return editions.is_withdrawn(edition)


def _history(ask: Ask, _: str) -> None:
    ask.tell(editions.history(ask.read(whitepaper.listed)))


def _status(ask: Ask, _: str) -> None:
    ask.tell(editions.status(ask.read(publishing.status)))


def _compare(ask: Ask, text: str) -> None:
    """Show the changes between two editions, and send the full comparison by DM."""
    changes, newer = ask.read(whitepaper.compare, text=text)

    def run(job: Job) -> None:
        ask.tell(editions.comparison(changes, has_file=bool(changes.changes)))
        parcel = job.parcel(str(ask.who.person.user_id))
        progress = editions.sending(changes)
        if changes.changes and parcel.open(paragraph(progress.making)):
            file = editions.comparison_file(changes, f"Edition {newer.version}")
            parcel.show(progress.delivered(parcel.upload([file])))

    ask.run_job(run)


def _cover(ask: Ask, _: str) -> None:
    """Summarise the paper's coverage, and send the charts by DM."""
    document = ask.read(whitepaper.covered)
    ask.tell(coverage.coverage(document))
    if pictures.descriptions(document):
        ask.send_files(
            lambda: coverage.files(pictures.drawn(document)), coverage.SENDING
        )


def _export(ask: Ask, text: str) -> None:
    """Send a stored edition to the user as a file or canvas."""
    requested, version = read_request(text)
    edition, images = ask.read(whitepaper.edition, version=version)

    def send(parcel: Parcel, form: Format) -> None:
        written = export(edition, form, pictures=images)
        parcel.show(views.sending(edition, form))
        upload = parcel.upload([views.file_of(edition, form, written)])
        parcel.show(views.delivered(edition, form, upload=upload, written=written))

    def make(parcel: Parcel) -> None:
        if requested is not Format.CANVAS:
            send(parcel, requested)
            return
        outcome = slack_canvases.make(
            ask.args.client,
            user=parcel.to,
            title=f"White paper, edition {edition.version}",
            markdown=canvas_text(edition.markdown, pictures=images),
            channel=ask.read(outlook.free_channel),
        )
        if outcome is Made.NOWHERE:
            parcel.show(views.no_canvas(edition))
            send(parcel, Format.HTML)
        else:
            is_shared = outcome is Made.IN_CHANNEL
            parcel.show(views.canvas_made(edition, is_shared=is_shared))

    def run(job: Job) -> None:
        parcel = job.parcel(str(ask.who.person.user_id))
        if not parcel.open(views.making(edition, requested)):
            ask.tell(views.no_direct_message())
            return
        if not (ask.channel or "").startswith("D"):
            ask.tell(views.comes_directly(edition, requested))
        ask.attempt(
            lambda: make(parcel),
            lambda why: parcel.show(views.not_made(edition, requested, why)),
        )

    ask.run_job(run)


def _credit(ask: Ask, text: str) -> None:
    contributor = ask.read(crediting.to_correct, text=text)
    ask.open(coverage.roles(ask.new(contributor.person_id), contributor))


def _take_credit(ask: Ask) -> Post | View:
    contributor = ask.save(
        crediting.correct,
        person_id=ask.about.record_id,
        version=ask.about.version - 1,  # modal versions start at 1
        chosen=ask.typed.get(coverage.ROLES) or (),
    )
    if contributor.refused is None:
        return coverage.credited(contributor)
    return coverage.roles(ask.about, contributor)
