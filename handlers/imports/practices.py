"""Turns an uploaded file or a pasted text into a draft practice."""

from bot import sandbox
from bot.documents import read_document
from bot.domain.common.files.content import ContentKind
from bot.domain.practices.drafts import document_of_message, practice_from_document
from bot.domain.practices.extraction import extract_practice
from bot.domain.practices.extraction.practice import omitted_credits
from bot.domain.practices.extraction.tables import text_of
from bot.services import practices
from bot.slack.files import SharedFile
from bot.slack.lookups import MentionResolver
from bot.slack.router import Request, Router
from handlers.imports import uploads
from handlers.practices.short_form import open_draft
from templates.imports.uploads import reclassify_button
from templates.practices import short_form


def bind(on: Router) -> None:
    on.content(ContentKind.PRACTICE, handler=_on_text)


def _on_text(request: Request, file: SharedFile, text: str) -> None:
    """Save a file or message as a draft, and open its form if a modal is waiting."""
    message = request.args.body.get(uploads.MESSAGE)
    names = MentionResolver(request.args.client)
    document = read_document(file.name, file.data)
    full_text = text_of(document)
    content = (
        practice_from_document(document_of_message(message, names))
        if message
        else sandbox.run(extract_practice, full_text)
    )
    draft = request.save(practices.draft_from_text, text=text, content=content).practice
    credit_lines = sandbox.run_on_text(omitted_credits, full_text)
    omissions = (*document.omissions, *short_form.credits_note(credit_lines))
    if request.args.body.get("waiting_view"):
        open_draft(request, draft, omissions=omissions)
    elif draft.number:
        request.reply(short_form.already_shared(draft))
    else:
        reclassify = reclassify_button(draft.sig_id, uploads.source_of(request))
        post = short_form.recognised(
            draft, reclassify, omissions=omissions, omits_author=bool(credit_lines)
        )
        request.reply(post)
