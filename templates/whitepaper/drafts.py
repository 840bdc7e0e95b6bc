"""Progress and result messages for drafting, publishing and exporting the paper."""

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.inbox import Inbox
from bot.domain.practices import IN_REVIEW, Practice, Visibility
from bot.domain.practices.models import REMOVED
from bot.domain.whitepaper import Edition, EditionState, Snapshot
from bot.domain.whitepaper.coverage import Readiness
from bot.domain.whitepaper.editions import ExportFormat, PublicationKind
from bot.domain.whitepaper.selection import printable
from templates import inbox as inbox_views
from templates.common.buttons import command_button
from templates.common.files import OutgoingFile, UploadOutcome
from templates.common.messages import Post, fallback_text, paragraph, truncate_list
from templates.common.text import mrkdwn
from templates.common.typesetter import Replacement
from templates.common.words import count, long_date
from templates.whitepaper import checks
from templates.whitepaper.documents.drafts import PaperDraft, with_recommendations
from templates.whitepaper.documents.export import file_name
from templates.whitepaper.documents.pages import ExportedFile

_MAX_ITEMS = 8


def draft_started(snapshot: Snapshot) -> Post:
    """Report that work has started."""
    paper = snapshot.paper
    printed = len(printable(snapshot.practices, paper.licence, left_out=paper.left_out))
    contents = with_recommendations(
        count(printed, "practice"),
        len(snapshot.printed_recommendations),
        separator=" and ",
    )
    return paragraph(f"Creating a draft of the white paper with {contents}…")


def nothing_to_draft(snapshot: Snapshot, inbox: Inbox) -> Post:
    """Say what an empty paper lacks, with the button that resolves it."""
    head = "There's nothing to include yet, so I haven't posted a draft."
    inbox = _for_the_paper(inbox)
    public = [each for each in snapshot.practices if _is_public(each)]
    if inbox.acceptable:
        return inbox_views.waiting_for_first_draft(head, inbox)
    reason = "The paper needs at least one practice."
    step = ("Share a practice", "/practice new")
    if printable(snapshot.practices, snapshot.paper.licence):
        reason = "The accepted practices have been left out of the paper."
        step = ("View outline", "/whitepaper outline")
    elif any(practice.status in IN_REVIEW for practice in public):
        reason = "A practice has to be reviewed and accepted first."
        step = ("Review", "/practice review")
    elif snapshot.ideas or any(
        each.status not in REMOVED for each in snapshot.practices
    ):
        reason = "No practice has its author's permission to publish yet."
        step = ("View practices", "/practice list")
    return paragraph(f"{head} {reason}", command_button(*step, inbox.sig_id, main=True))


def draft_check(readiness: Readiness, inbox: Inbox) -> list[Post]:
    """Return what a draft omits, and the main things to fix in it."""
    inbox = _for_the_paper(inbox)
    waiting = inbox_views.waiting_for_draft(inbox)
    # The check needn't ask for a practice while some are listed for approval.
    practices = readiness.practices + len(inbox.submitted)
    readiness = replace(readiness, practices=practices)
    check = checks.check_report(readiness, limit=checks.PREVIEW)
    return [waiting, check] if waiting else [check]


def _for_the_paper(inbox: Inbox) -> Inbox:
    """Leave out the practices that accepting would not bring into the paper."""
    return replace(
        inbox,
        submitted=tuple(filter(_is_public, inbox.submitted)),
        guests=(),
        edits=tuple(filter(_is_public, inbox.edits)),
    )


def _is_public(practice: Practice) -> bool:
    return practice.audience is Visibility.PUBLIC


def as_one_message(posts: Sequence[Post]) -> Post:
    """Join the private notes on a draft."""
    return Post(
        text=fallback_text(*(post.text for post in posts)),
        blocks=[block for post in posts for block in post.blocks],
    )


def posted_in_channel(channel: str) -> Post:
    """Tell a user who asked elsewhere where to find the draft."""
    return paragraph(f"You'll find the draft in <#{channel}>, the group's channel.")


def version_ignored() -> Post:
    """Explain that a draft cannot be made from an earlier edition."""
    return paragraph(
        "Drafts always use the current text, so I've ignored the version number. "
        "`/whitepaper history` lists the earlier editions of the white paper."
    )


def posting_in_channel(channel: str) -> Post:
    """Tell the user which channel the draft will be posted in."""
    return paragraph(f"I'll post it in <#{channel}>, the group's channel.")


def file_comment(edition: Edition) -> str:
    """Return the comment above the files, which notifications also show."""
    state = "published" if edition.is_published else "drafted"
    day = long_date(edition.as_of)
    return f"Edition {edition.version} of the white paper, {state} on {day}."


_UPLOAD_PROBLEMS = {
    UploadOutcome.REFUSED: (
        "I'm not allowed to upload files here. The edition has been saved, and your "
        "Convenor administrator can download it with `convenor whitepaper draft`."
    ),
    UploadOutcome.UNCERTAIN: (
        "Slack didn't confirm the upload. If the files are missing, run `/whitepaper "
        "draft` again to get the same edition."
    ),
}


def draft_ready(
    draft: PaperDraft, outcome: UploadOutcome, changes: str, error: str = ""
) -> Post:
    """Announce a draft: its contents, its changes and how to use its files."""
    hint = "Read the PDF. To make changes, edit the Word file and send it back to me."
    lines = [
        f"*Edition {draft.version}* of the white paper: {_contents(draft)}.",
        f"*What changed:* {mrkdwn(changes)}" if changes else "",
        _UPLOAD_PROBLEMS.get(outcome) or mrkdwn(error) or hint,
    ]
    return paragraph("\n".join(filter(None, lines)))


def published(draft: PaperDraft, outcome: UploadOutcome, error: str = "") -> Post:
    """Announce a published edition."""
    hint = (
        _UPLOAD_PROBLEMS.get(outcome) or mrkdwn(error) or "The PDF is ready to share."
    )
    if outcome is UploadOutcome.UNCERTAIN:
        hint = (
            "Slack didn't confirm the upload. If the files are still missing in a few "
            f"minutes, use `/whitepaper export pdf {draft.version}`."
        )
    contents = f"It contains {_contents(draft)}."
    if draft.edition.is_published:  # it was stored earlier, and the counts are today's
        contents = mrkdwn(draft.edition.summary)
    return paragraph(
        f":page_facing_up: *Edition {draft.version} of the white paper has been "
        f"published:* {mrkdwn(draft.document.title)}\n{contents} {hint}"
    )


def _contents(draft: PaperDraft) -> str:
    counts = draft.counts
    origin = f" from {count(counts.countries, 'country', 'countries')}"
    practices = count(counts.practices, "practice") + (
        origin if counts.countries else ""
    )
    return with_recommendations(practices, counts.recommendations, separator=" and ")


def draft_failed(sentence: str) -> Post:
    """Report why a draft could not be created."""
    return paragraph(f"I couldn't create the white paper. {mrkdwn(sentence)}")


def interrupted() -> Post:
    """Report that the bot was stopped before it could upload the files."""
    return paragraph(
        "I was interrupted, so the files may be missing, but no text has been lost. "
        "Use `/whitepaper draft` to try again or `/whitepaper export` to get the "
        "latest edition."
    )


def publication_ready(
    kind: PublicationKind, draft: PaperDraft, outcome: UploadOutcome
) -> Post:
    """Announce a position paper, booklet or slide deck."""
    hints = {
        UploadOutcome.DONE: (
            "To make changes, edit the white paper or the practice itself."
        ),
        UploadOutcome.REFUSED: (
            "I'm not allowed to upload files here. Your Convenor administrator can "
            f"get them with `convenor whitepaper draft --publication {kind}`."
        ),
        UploadOutcome.UNCERTAIN: (
            "Slack didn't confirm the upload. If the files are missing, please try "
            "again."
        ),
    }
    return paragraph(
        f"*{kind.word}*, based on edition {draft.version}. {hints[outcome]}"
    )


def sending_by_dm(edition: Edition, form: ExportFormat) -> Post:
    """Tell a user who asked in a channel that the file will arrive by DM."""
    # Two blocks, so that Home opens a dialog: its top is off screen from this button.
    return Post.of(
        f"{_name(edition, form)} is on its way to you.",
        "You'll find it in my *Messages* tab.",
    )


def export_started(edition: Edition, form: ExportFormat) -> Post:
    """Report that work has started."""
    return paragraph(f"{_name(edition, form)} is being prepared…")


def export_uploading(edition: Edition, form: ExportFormat) -> Post:
    """Report that the file is being uploaded."""
    return paragraph(f"{_name(edition, form)} is ready. Uploading…")


def no_canvas(edition: Edition) -> Post:
    """Report that HTML is sent because canvases are unavailable."""
    return paragraph(
        "I can't create a canvas in this workspace, so I'll send you edition "
        f"{edition.version} as HTML…"
    )


def canvas_ready(edition: Edition, *, is_shared: bool) -> Post:
    """Say where the canvas is; ``is_shared`` means it is the channel's canvas."""
    where = "Only you can see it. You'll find it under Files in Slack."
    if is_shared:
        where = "It's the canvas of the group's channel, so everyone there can see it."
    return paragraph(f"{_name(edition, ExportFormat.CANVAS)} is ready. {where}")


def file_of(
    edition: Edition, form: ExportFormat, exported: ExportedFile
) -> OutgoingFile:
    """Return the exported edition as a file to upload."""
    return OutgoingFile(
        name=file_name(edition.version, form),
        title=f"White paper, edition {edition.version}",
        content=exported.content,
        description=f"Edition {edition.version} of the white paper as {form.word}",
    )


def export_result(
    edition: Edition,
    form: ExportFormat,
    *,
    outcome: UploadOutcome,
    exported: ExportedFile,
) -> Post:
    """Report the upload's result and any characters that had to be replaced."""
    results = {
        UploadOutcome.DONE: f"{_name(edition, form)}.",
        UploadOutcome.REFUSED: (
            "I'm not allowed to upload files here. Your Convenor administrator can "
            f"get the edition with `convenor whitepaper draft --format {form}`."
        ),
        UploadOutcome.UNCERTAIN: (
            f"{_name(edition, form)} is ready, but Slack didn't confirm the upload. "
            "If it's missing, please try again."
        ),
    }
    return paragraph(results[outcome] + _replacement_note(exported.replaced))


def export_failed(edition: Edition, form: ExportFormat, sentence: str) -> Post:
    """Report why the export failed."""
    return paragraph(
        f"{_name(edition, form)} couldn't be created. {mrkdwn(sentence)}\nEdition "
        f"{edition.version} itself isn't affected."
    )


def no_direct_message() -> Post:
    """Report that the file cannot be sent by DM."""
    return paragraph(
        "I can't send you a direct message, and files in a channel aren't private. "
        "Please allow direct messages from Convenor and try again."
    )


def _name(edition: Edition, form: ExportFormat) -> str:
    is_withdrawn = edition.state is EditionState.WITHDRAWN
    mark = " (withdrawn)" if is_withdrawn else ""
    return f"*Edition {edition.version}*{mark} of the white paper as {form.word}"


def _replacement_note(replaced: tuple[Replacement, ...]) -> str:
    if not replaced:
        return ""
    items = truncate_list(
        [f"{item.character} as {item.words}" for item in replaced], _MAX_ITEMS
    )
    characters = count(len(replaced), "character")
    replacements = mrkdwn("; ".join(items))
    return f"\nThe PDF's fonts don't support {characters}, so I wrote {replacements}."
