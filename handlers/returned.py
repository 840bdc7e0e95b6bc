"""Re-import of practices and action items that were edited in a spreadsheet."""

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
    """Register the spreadsheet re-import listeners."""
    on.content(ContentKind.EXPORT, then=_shared)
    on.action(views.TAKE, then=_take)


def _shared(ask: Ask, file: SharedFile, _: str) -> None:
    if practice_files.is_text(file.data):
        ask.tell(practice_files.only_to_read())
    else:
        ask.tell(_look(ask, file, ask.args.body["file_id"]))


def _look(ask: Ask, file: SharedFile, file_id: str) -> Post:
    """Return a preview of a spreadsheet's changes, with its errors and warnings."""
    reimport = _read(ask, file)
    issues = [
        each
        for change in reimport.changes
        if not reimport.problems
        for each in _doubts(ask, change)
    ]
    reimport = replace(
        reimport,
        problems=[*reimport.problems, *(e for e in issues if isinstance(e, Problem))],
        notes=[*reimport.notes, *(each for each in issues if isinstance(each, str))],
    )
    return views.preview(file.name, reimport, file_id=file_id, sig_id=ask.who.sig.id)


def _take(ask: Ask) -> None:
    """Save the spreadsheet's changes, each record separately as if edited in Slack."""
    payload = read_value(ask.value)
    caller = ask.of(int(payload["g"])).who  # authorise before downloading
    ask = replace(ask, found=caller)
    file = slack_files.fetch(ask.args.client, str(payload["f"]), require=require_size)
    reimport = _read(ask, file)
    if reimport.problems or not reimport.changes:
        ask.tell(_look(ask, file, str(payload["f"])), instead=True)
        return
    results = []
    for change in reimport.changes:
        try:
            results.append(_save(ask, change))
        except ConvenorError as error:
            results.append(f"{change.title} wasn't updated: {error}")
    ask.tell(views.saved(results), instead=True)


def _read(ask: Ask, file: SharedFile) -> Returned:
    if file.user != ask.who.person.user_id:
        raise NotAllowedError(
            "Someone else shared this spreadsheet. Upload it yourself to import it."
        )
    if action_tables.is_known(file.data):
        export = ask.read(showing.export)
        names = ask.read(returning.parties)
        owners = ask.read(returning.owner_keys, names=slack_names(ask))
        read = partial(action_tables.read, today=export.today, owners=owners)
        return run(read, file.data, export.found, names)
    themes = ask.read(practices.choices).themes
    numbered = ask.read(practices.listed)
    if practice_files.is_exchange(file.data):
        records = exchange.practices_in(*ask.deps.given, caller=ask.who, data=file.data)
        return practice_files.compare(records, numbered, themes)
    return run(practice_files.read, file.data, numbered, themes)


def _doubts(ask: Ask, change: Change) -> Iterator[Problem | str]:
    """Dry-run a change and yield its errors and warnings."""
    try:
        if "content" not in change.values:
            ask.read(returning.check, change=change)
        elif change.record:
            checked = ask.read(
                practices.doubts_of_edit,
                practice_id=change.record.id,
                change=lambda _: change.values["content"],
            )
            for matches in checked.warned.values():
                yield (
                    f"{change.title}: check that “{', '.join(matches)}” isn't "
                    "someone's personal contact details."
                )
    except ConvenorError as error:
        yield Problem(Place(), change.title, str(error))


def _save(ask: Ask, change: Change) -> str:
    content: PracticeContent | None = change.values.get("content")
    if content is None:
        ref = ask.save(returning.take, change=change)
        return f"{ref} has been saved."
    if change.record is None:
        new = Reading(digest=change.digest, practices=[Outside(content=content)])
        ask.save(practices.take_in, reading=new)
        return (
            f"{change.title} has been saved as a draft that only you can see "
            "(/practice mine)."
        )
    before = change.record

    def text(unsent: PracticeContent) -> PracticeContent:
        if unsent != before.content:
            message = (
                "you have unsaved changes to it. Open them with /practice edit "
                f"{before.ref}."
            )
            raise NotAllowedError(message)
        return content

    edited = ask.save(
        practices.edit,
        practice_id=before.id,
        revision=before.revision,
        change=text,
        needed=ask.deps.reviews,
    )
    if edited.is_saved:
        return f"{before.ref} has been saved."
    return (
        f"Someone else has edited {before.ref}. Compare both versions with /practice "
        f"edit {before.ref}."
    )
