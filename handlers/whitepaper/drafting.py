"""Editions: drafted, published, compared and exported; how far the paper is."""

from collections.abc import Callable, Mapping
from datetime import date

from slack_sdk.errors import SlackApiError
from slack_sdk.models.views import View

from bot import slack_canvases
from bot.delivery import refusals
from bot.domain.errors import UnavailableError
from bot.domain.whitepaper import Edition, Snapshot
from bot.domain.whitepaper.editions import Format, Publication, asked_for, read_request
from bot.services import outlook, whitepaper
from bot.services import pictures as brought
from bot.services.whitepaper import crediting, publishing
from bot.slack_canvases import Made
from bot.slack_files import Parcel
from handlers.asking import Ask, Asking
from templates import documents, messages, notices
from templates.documents import Draft, pictures
from templates.documents.canvas import canvas_text
from templates.documents.exporting import citation, export, to_edit
from templates.files import File, Upload
from templates.messages import Post, paragraph
from templates.whitepaper import coverage, editions
from templates.whitepaper import drafting as views

COMMAND = "/whitepaper"


def register(on: Asking) -> None:
    """Bind what assembles the paper, gives it out, and shows how far it is."""
    on.word(COMMAND, "draft", then=_draft)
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
    # Asked before anything is posted: who may not draft hears it alone.
    snapshot, as_of = ask.read(whitepaper.material)
    kind, numbers = asked_for(text)

    def excerpt(draft: Draft, parcel: Parcel) -> None:
        from templates.documents import publications  # noqa: PLC0415 - not at the start

        printed = (box.number for box in draft.document.register)
        shown = brought.printed(ask.deps.db, ask.who.sig.id, printed)
        forms = publications.formats()
        files = publications.files(draft, kind, shown, forms=forms, numbers=numbers)
        # It names the edition that it is made from, so there is one.
        ask.save(whitepaper.keep, edition=draft.edition, pictures=draft.pictures)
        parcel.show(views.excerpt(kind, draft, parcel.upload(_named(files))))

    def keep(draft: Draft, parcel: Parcel) -> None:
        edition = ask.save(
            whitepaper.keep, edition=draft.edition, pictures=draft.pictures
        )
        parcel.show(views.uploading(edition))
        files = draft.files() | to_edit(draft.edition, draft.pictures)
        upload = _upload(parcel, edition, files)
        parcel.show(views.drafted(draft, upload, edition.summary))

    then = keep if kind is Publication.REPORT else excerpt
    _assemble(ask, snapshot, as_of, views.assembling(snapshot), then=then)


def _ask(ask: Ask, _: str) -> None:
    found = ask.read(publishing.to_publish)[2]
    ask.tell(editions.to_publish(found, ask.who.sig.id))


def _publish(ask: Ask) -> None:
    ask = ask.of(int(messages.read_value(ask.value).get("g", 0)))
    snapshot, as_of, _ = ask.read(publishing.to_publish)

    def keep(draft: Draft, parcel: Parcel) -> None:
        printed = {box.number for box in draft.document.register}
        publication = publishing.Publication(
            edition=draft.edition, practices=printed, pictures=draft.pictures
        )
        edition = ask.save(publishing.publish, publication=publication)
        parcel.show(editions.published(edition))
        _upload(parcel, edition, draft.files() | citation(edition, draft.document))

    begun = editions.assembling(snapshot.paper.version)
    _assemble(ask, snapshot, as_of, begun, then=keep)


def _assemble(
    ask: Ask,
    snapshot: Snapshot,
    as_of: date,
    begun: Post,
    *,
    then: Callable[[Draft, Parcel], None],
) -> None:
    """Assemble the paper in the small pool; one message shows how far it is."""
    parcel = Parcel(ask.args.client, str(ask.who.sig.channel_id))

    def draft() -> None:
        ts, custom = parcel.place.ts if parcel.place else "", ask.deps.custom
        with whitepaper.watched(*ask.deps.given, ask.who.sig, ts):
            made = documents.draft(
                snapshot, as_of=as_of, custom=custom, draw=pictures.draw
            )
            then(made, parcel)

    def run() -> None:
        _start(ask, parcel, begun)
        ask.attempt(draft, lambda why: parcel.show(views.not_drafted(why)))

    ask.later(run)


def _start(ask: Ask, parcel: Parcel, post: Post) -> None:
    """Post in the group's channel, whatever channel the command was typed in.

    The paper is for the group; elsewhere others would read it.

    Raises:
        UnavailableError: the bot cannot write there.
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


def _upload(parcel: Parcel, edition: Edition, files: Mapping[str, bytes]) -> Upload:
    return parcel.upload(_named(files), comment=views.file_comment(edition))


def _named(files: Mapping[str, bytes]) -> list[File]:
    return [File(name=name, title=name, content=each) for name, each in files.items()]


def _open_withdrawal(ask: Ask, text: str) -> None:
    found = ask.read(publishing.to_withdraw, version=text.strip())
    ask.open(editions.withdraw_form(found, channel=ask.channel))


def _withdraw(ask: Ask) -> Post:
    reason = ask.text("reason")
    edition = ask.save(publishing.withdraw, version=ask.about.nonce, reason=reason)
    return editions.is_withdrawn(edition)


def _history(ask: Ask, _: str) -> None:
    ask.tell(editions.history(ask.read(whitepaper.listed)))


def _status(ask: Ask, _: str) -> None:
    ask.tell(editions.status(ask.read(publishing.status)))


def _compare(ask: Ask, text: str) -> None:
    """Compare two editions: in words here, and whole as a page for one person."""
    changes, newer = ask.read(whitepaper.compare, text=text)

    def run() -> None:
        ask.tell(editions.comparison(changes, has_file=bool(changes.changes)))
        parcel = Parcel(ask.args.client, str(ask.who.person.user_id))
        said = editions.sending(changes)
        if changes.changes and parcel.open(paragraph(said.making)):
            file = editions.comparison_file(changes, f"Edition {newer.version}")
            parcel.show(said.delivered(parcel.upload([file])))

    ask.later(run)


def _cover(ask: Ask, _: str) -> None:
    """Say what the paper covers, in words here and as pictures for one person."""
    found = ask.read(whitepaper.covered)
    ask.tell(coverage.coverage(found))
    if pictures.descriptions(found):
        ask.send_files(lambda: coverage.files(pictures.drawn(found)), coverage.SENDING)


def _export(ask: Ask, text: str) -> None:
    """Send a stored edition as a file or canvas to one person."""
    wanted, version = read_request(text)
    edition, drawn = ask.read(whitepaper.edition, version=version)
    parcel = Parcel(ask.args.client, str(ask.who.person.user_id))

    def send(form: Format) -> None:
        written = export(edition, form, pictures=drawn)
        parcel.show(views.sending(edition, form))
        upload = parcel.upload([views.file_of(edition, form, written)])
        parcel.show(views.delivered(edition, form, upload=upload, written=written))

    def make() -> None:
        if wanted is not Format.CANVAS:
            send(wanted)
            return
        made = slack_canvases.make(
            ask.args.client,
            user=parcel.to,
            title=f"White paper, edition {edition.version}",
            markdown=canvas_text(edition.markdown, pictures=drawn),
            channel=ask.read(outlook.free_channel),
        )
        if made is Made.NOWHERE:
            parcel.show(views.no_canvas(edition))
            send(Format.HTML)
        else:
            is_shared = made is Made.IN_CHANNEL
            parcel.show(views.canvas_made(edition, is_shared=is_shared))

    def run() -> None:
        if not parcel.open(views.making(edition, wanted)):
            ask.tell(views.no_direct_message())
            return
        if not (ask.channel or "").startswith("D"):
            ask.tell(views.comes_directly(edition, wanted))
        ask.attempt(make, lambda why: parcel.show(views.not_made(edition, wanted, why)))

    ask.later(run)


def _credit(ask: Ask, text: str) -> None:
    found = ask.read(crediting.to_correct, text=text)
    ask.open(coverage.roles(ask.new(found.person_id), found))


def _take_credit(ask: Ask) -> Post | View:
    found = ask.save(
        crediting.correct,
        person_id=ask.about.record_id,
        version=ask.about.version - 1,  # that of a form begins with 1
        chosen=ask.typed.get(coverage.ROLES) or (),
    )
    if found.refused is None:
        return coverage.credited(found)
    return coverage.roles(ask.about, found)
