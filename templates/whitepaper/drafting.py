"""Messages about the paper on its way: to the channel, or as a file to one person."""

from collections.abc import Sequence

from bot.domain.whitepaper import Edition, EditionState, Snapshot
from bot.domain.whitepaper.editions import Format, Publication
from templates.documents import Draft
from templates.documents.exporting import file_name
from templates.documents.pages import Written
from templates.documents.typesetter import Replacement
from templates.documents.words import count, long_date
from templates.files import File, Upload
from templates.messages import Post, paragraph, some
from templates.text import mrkdwn

_SHOWN = 8


def assembling(snapshot: Snapshot) -> Post:
    """Say that the work has begun."""
    printable = sum(practice.is_printable for practice in snapshot.practices)
    return paragraph(
        f"Assembling the white paper… {count(printable, 'practice')}, "
        f"{count(len(snapshot.adopted), 'recommendation')}."
    )


def comes_elsewhere(channel: str) -> Post:
    """Say where the draft will be."""
    return paragraph(f"I'll post it in <#{channel}>, the group's channel.")


def file_comment(edition: Edition) -> str:
    """Return the line above the files, which is what a notification shows."""
    state = "published" if edition.is_published else "drafted"
    day = long_date(edition.as_of)
    return f"Edition {edition.version} of the white paper, {state} on {day}."


_AFTER_UPLOAD = {
    Upload.REFUSED: "I'm not allowed to upload files here. The edition has been saved; "
    "your Convenor administrator can get it with `convenor whitepaper draft`.",
    Upload.UNCERTAIN: "Slack did not confirm the upload. If the files are missing, "
    "type `/whitepaper draft` again: you'll get the same edition.",
}


def drafted(draft: Draft, upload: Upload, changes: str, trouble: str = "") -> Post:
    """Announce a draft: what is in it, what changed, and what to do with its files."""
    use = "Read the PDF. To make changes, edit the Word file and send it back to me."
    lines = [
        f"*Edition {draft.version}* of the white paper: {_contents(draft)}.",
        f"*What changed:* {mrkdwn(changes)}" if changes else "",
        _AFTER_UPLOAD.get(upload) or mrkdwn(trouble) or use,
    ]
    return paragraph("\n".join(filter(None, lines)))


def published(draft: Draft, upload: Upload, trouble: str = "") -> Post:
    """Tell the group that the paper is out."""
    use = "The PDF is ready to share."
    return paragraph(
        f":page_facing_up: *Edition {draft.version} of the white paper is published:* "
        f"{mrkdwn(draft.document.title)}\nIt has {_contents(draft)}. "
        f"{_AFTER_UPLOAD.get(upload) or mrkdwn(trouble) or use}"
    )


def _contents(draft: Draft) -> str:
    counts = draft.counts
    origin = f" from {count(counts.countries, 'country', 'countries')}"
    return (
        f"{count(counts.practices, 'practice')}{origin if counts.countries else ''}, "
        f"{count(counts.recommendations, 'recommendation')}"
    )


def bullets(lines: Sequence[str]) -> list[str]:
    """Return the first lines of mrkdwn as a list, and how many more there are."""
    return [f"• {line}" for line in some(lines, _SHOWN)]


def not_drafted(sentence: str) -> Post:
    """Tell that the draft did not come about, and why."""
    return paragraph(f"The white paper could not be assembled. {mrkdwn(sentence)}")


def interrupted() -> Post:
    """Tell that the bot was stopped before the files were there."""
    return paragraph(
        "I was interrupted, so the files may be missing. No text is lost: "
        "`/whitepaper draft` begins again, `/whitepaper export` brings you the newest "
        "edition."
    )


def excerpt(kind: Publication, draft: Draft, upload: Upload) -> Post:
    """Say that a position paper, a booklet or slides are made, and where they are."""
    said = {
        Upload.DONE: "To change something, edit the white paper or the practice.",
        Upload.REFUSED: "I may not upload files here. Whoever runs Convenor can type "
        f"`convenor whitepaper draft --publication {kind}`.",
        Upload.UNCERTAIN: "Slack did not confirm the files. If they are not here, "
        "please ask again.",
    }
    return paragraph(f"*{kind.word}*, from edition {draft.version}. {said[upload]}")


def comes_directly(edition: Edition, form: Format) -> Post:
    """Say where it will be, to who asked in a channel."""
    return paragraph(f"{_name(edition, form)} comes to you in our direct messages.")


def making(edition: Edition, form: Format) -> Post:
    """Say that the work has begun."""
    return paragraph(f"{_name(edition, form)}: I am making it…")


def sending(edition: Edition, form: Format) -> Post:
    """Say that it is made and on its way."""
    return paragraph(f"{_name(edition, form)} is made; sending it…")


def no_canvas(edition: Edition) -> Post:
    """Say what comes instead."""
    return paragraph(
        f"This workspace has no canvas for edition {edition.version}, so you get it "
        "as HTML. I am making it…"
    )


def canvas_made(edition: Edition, *, is_shared: bool) -> Post:
    """Say where the canvas is; ``is_shared``: it is that of the group's channel."""
    where = "only you can read it. You find it under Files in Slack."
    if is_shared:
        where = "it is the one of the group's channel, where everybody can read it."
    return paragraph(f"{_name(edition, Format.CANVAS)} is ready; {where}")


def file_of(edition: Edition, form: Format, written: Written) -> File:
    """Return the file for Slack."""
    return File(
        name=file_name(edition.version, form),
        title=f"White paper, edition {edition.version}",
        content=written.content,
        description=f"Edition {edition.version} of the white paper as {form.word}",
    )


def delivered(
    edition: Edition, form: Format, *, upload: Upload, written: Written
) -> Post:
    """Say how the sending went, and what could not be printed as it was written."""
    said = {
        Upload.DONE: f"{_name(edition, form)}, for you alone.",
        Upload.REFUSED: "I may not send files here. The edition is kept; whoever runs "
        f"Convenor gets it with `convenor whitepaper draft --format {form}`.",
        Upload.UNCERTAIN: f"{_name(edition, form)} is made, but Slack did not confirm "
        "the file. If it is not here, ask again: it is the same file.",
    }
    return paragraph(said[upload] + _replaced(written.replaced))


def not_made(edition: Edition, form: Format, sentence: str) -> Post:
    """Say that the file did not come about, and why."""
    return paragraph(
        f"{_name(edition, form)} did not come about. {mrkdwn(sentence)}\n"
        f"Edition {edition.version} is kept as it was."
    )


def no_direct_message() -> Post:
    """Say that a file for one person has no place to go."""
    return paragraph(
        "I cannot write to you directly, and files are never private in a channel. "
        "Please allow direct messages from Convenor, and ask again."
    )


def _name(edition: Edition, form: Format) -> str:
    is_withdrawn = edition.state is EditionState.WITHDRAWN
    mark = " (withdrawn)" if is_withdrawn else ""
    return f"*Edition {edition.version}*{mark} of the white paper as {form.word}"


def _replaced(replaced: tuple[Replacement, ...]) -> str:
    if not replaced:
        return ""
    shown = some([f"{each.character} as {each.words}" for each in replaced], _SHOWN)
    signs, listed = count(len(replaced), "sign"), mrkdwn("; ".join(shown))
    return f"\nThe PDF's fonts do not have {signs}, printed in other words: {listed}."
