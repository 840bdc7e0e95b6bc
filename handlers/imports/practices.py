"""Turns an uploaded file or a pasted text into a draft practice."""

from bot import sandbox
from bot.documents import read_document, read_text
from bot.domain.common.files.content import ContentKind
from bot.domain.common.files.documents import Document
from bot.domain.common.permissions import Permission
from bot.domain.practices.drafts import document_of_message, practice_from_document
from bot.domain.practices.extraction import case_studies
from bot.domain.practices.extraction.practice import omitted_credits
from bot.services import practices
from bot.slack import presses
from bot.slack.files import SharedFile
from bot.slack.lookups import MentionResolver
from bot.slack.router import Request, Router
from bot.slack.shortcuts import in_loading_view
from handlers.imports import passages as passage_handlers
from handlers.imports import uploads
from handlers.practices.short_form import open_draft
from templates.imports import passages as passage_views
from templates.imports.uploads import (
    READING,
    READING_TITLE,
    read_value,
    reclassify_button,
)
from templates.practices import short_form


def bind(on: Router) -> None:
    on.content(ContentKind.PRACTICE, handler=_on_text)
    on.action(passage_views.CHOOSE, handler=_choose_passages)
    passage_handlers.bind(on)


def _choose_passages(request: Request) -> None:
    request = uploads.scope_to(request, *read_value(request.value))
    presses.replace_after_form(request.args)

    def read() -> None:
        file = uploads.fetch_own(request)
        _on_text(request, file, read_text(file.name, file.data))

    in_loading_view(request, read, title=READING_TITLE, message=READING)


def _on_text(request: Request, file: SharedFile, text: str) -> None:
    """Offer the passages of a long file, and save anything else as a draft."""
    request.require(Permission.SUBMIT_PRACTICE)
    document = read_document(file.name, file.data).plain()
    is_file = uploads.MESSAGE not in request.args.body
    passages = sandbox.run(case_studies.passages_to_choose, document) if is_file else []
    if not passages:
        _save_draft(request, document, text)
    elif request.args.body.get("waiting_view"):
        passage_handlers.open_checklist(request, document, passages)
    else:
        sig_id = request.caller.sig.id
        request.reply(passage_views.offer(sig_id, uploads.source_of(request)))


def _extract(request: Request, document: Document) -> case_studies.Extraction:
    if not (message := request.args.body.get(uploads.MESSAGE)):
        return sandbox.run(case_studies.extract_body, document)
    names = MentionResolver(request.args.client)
    return case_studies.Extraction(
        practice_from_document(document_of_message(message, names)),
        sandbox.run_on_text(omitted_credits, document.text),
    )


def _save_draft(request: Request, document: Document, text: str) -> None:
    """Save a file or message as a draft, and open its form if a modal is waiting."""
    extraction = _extract(request, document)
    content = extraction.content
    draft = request.save(practices.draft_from_text, text=text, content=content).practice
    omissions = (*document.omissions, *passage_views.omissions(extraction))
    if request.args.body.get("waiting_view"):
        open_draft(request, draft, omissions=omissions)
    elif draft.number:
        request.reply(short_form.already_shared(draft))
    else:
        reclassify = reclassify_button(draft.sig_id, uploads.source_of(request))
        post = short_form.recognised(
            draft,
            reclassify,
            omissions=omissions,
            omits_author=bool(extraction.credit_lines),
        )
        request.reply(post)
