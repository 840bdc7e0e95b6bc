"""Tables of practices and action items that come back, changed in a spreadsheet."""

from collections.abc import Iterator
from dataclasses import replace
from functools import partial

from bot import slack_files
from bot.domain.content import ContentKind, require_size
from bot.domain.errors import ConvenorError, NotAllowedError
from bot.domain.practices import PracticeContent
from bot.domain.practices.outside import Outside, Reading
from bot.domain.practices.outside.answers import Place, Problem
from bot.domain.returned import Change, Returned
from bot.sandbox import run
from bot.services import exchange, practices
from bot.services.actions import returning, showing
from bot.slack_files import SharedFile
from handlers.asking import Ask, Asking
from handlers.people import slack_names
from templates import returned as views
from templates.actions import files as action_tables
from templates.messages import Post, read_value
from templates.practices import files as practice_files


def register(on: Asking) -> None:
    """Bind the listeners of this feature."""
    on.content(ContentKind.EXPORT, then=_shared)
    on.action(views.TAKE, then=_take)


def _shared(ask: Ask, file: SharedFile, _: str) -> None:
    if practice_files.is_text(file.data):
        ask.tell(practice_files.only_to_read())
    else:
        ask.tell(_look(ask, file, ask.args.body["file_id"]))


def _look(ask: Ask, file: SharedFile, file_id: str) -> Post:
    """Show what a table would change, and what of it may not be saved."""
    found = _read(ask, file)
    doubts = [
        each
        for change in found.changes
        if not found.problems
        for each in _doubts(ask, change)
    ]
    found = replace(
        found,
        problems=[*found.problems, *(e for e in doubts if isinstance(e, Problem))],
        notes=[*found.notes, *(each for each in doubts if isinstance(each, str))],
    )
    return views.preview(file.name, found, file_id=file_id, sig_id=ask.who.sig.id)


def _take(ask: Ask) -> None:
    """Save what the table says now; each record by itself, as if it was typed."""
    about = read_value(ask.value)
    who = ask.of(int(about["g"])).who  # no file is fetched for anybody else
    ask = replace(ask, found=who)
    file = slack_files.fetch(ask.args.client, str(about["f"]), require=require_size)
    found = _read(ask, file)
    if found.problems or not found.changes:
        ask.tell(_look(ask, file, str(about["f"])), instead=True)
        return
    results = []
    for change in found.changes:
        try:
            results.append(_save(ask, change))
        except ConvenorError as error:
            results.append(f"{change.title} stays as it is: {error}")
    ask.tell(views.saved(results), instead=True)


def _read(ask: Ask, file: SharedFile) -> Returned:
    if file.user != ask.who.person.user_id:
        raise NotAllowedError("Somebody else shared this table. Please share it again.")
    if action_tables.is_known(file.data):
        known = ask.read(showing.export)
        names = ask.read(returning.parties)
        owners = ask.read(returning.owner_keys, names=slack_names(ask))
        read = partial(action_tables.read, today=known.today, owners=owners)
        return run(read, file.data, known.found, names)
    themes = ask.read(practices.choices).themes
    numbered = ask.read(practices.listed)
    if practice_files.is_exchange(file.data):
        records = exchange.practices_in(*ask.deps.given, caller=ask.who, data=file.data)
        return practice_files.compare(records, numbered, themes)
    return run(practice_files.read, file.data, numbered, themes)


def _doubts(ask: Ask, change: Change) -> Iterator[Problem | str]:
    """Yield why a change cannot be saved, asked of the rules that save it."""
    try:
        if "content" not in change.values:
            ask.read(returning.check, change=change)
        elif change.record:
            found = ask.read(
                practices.doubts_of_edit,
                practice_id=change.record.id,
                change=lambda _: change.values["content"],
            )
            for seen in found.warned.values():
                yield f"{change.title}: is “{', '.join(seen)}” the contact of a person?"
    except ConvenorError as error:
        yield Problem(Place(), change.title, str(error))


def _save(ask: Ask, change: Change) -> str:
    content: PracticeContent | None = change.values.get("content")
    if content is None:
        ref = ask.save(returning.take, change=change)
        return f"{ref} is saved."
    if change.record is None:
        new = Reading(digest=change.digest, practices=[Outside(content=content)])
        ask.save(practices.take_in, reading=new)
        return f"{change.title} is a draft that only you see: /practice mine."
    before = change.record

    def text(unsent: PracticeContent) -> PracticeContent:
        if unsent != before.content:
            said = (
                f"you have a text of it that is not sent: /practice edit {before.ref}."
            )
            raise NotAllowedError(said)
        return content

    edited = ask.save(
        practices.edit,
        practice_id=before.id,
        revision=before.revision,
        change=text,
        needed=ask.deps.reviews,
    )
    if edited.is_saved:
        return f"{before.ref} is saved."
    return f"{before.ref} was changed meanwhile: /practice edit {before.ref} has both."
