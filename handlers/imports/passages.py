"""Lets the author of a long document choose its passages.

A submission cannot wait for the file to be read again, so the document is stored as
the form's unsent input, and is deleted like any other.
"""

import json
from collections.abc import Sequence
from dataclasses import asdict
from functools import partial

from slack_sdk.models.views import View

from bot.domain.common.files.documents import Document, TextBlock
from bot.domain.practices.extraction import case_studies
from bot.domain.practices.extraction.passages import Passage
from bot.domain.practices.extraction.preselection import suggest_passages
from bot.services import practices
from bot.services.group import form_drafts
from bot.slack.replies import in_same_modal
from bot.slack.router import Request, Router
from handlers.practices.short_form import open_draft
from templates.imports import passages as passage_views


def bind(on: Router) -> None:
    on.action(passage_views.KEEP_ALL, handler=_keep_everything)
    on.form(passage_views.FORM, on_submit=_submit)


def open_checklist(
    request: Request, document: Document, passages: Sequence[Passage]
) -> None:
    """Show the checklist in place of the loading modal."""
    view_id = request.args.body["waiting_view"]
    fields = [[*map(asdict, document.blocks)], document.source, document.omissions]
    values = {"document": json.dumps(fields, ensure_ascii=False)}
    request.run(form_drafts.save_draft, form=_key(view_id), view=view_id, values=values)
    sig_id = request.caller.sig.id
    request.open_modal(
        passage_views.checklist(sig_id, passages, suggest_passages(passages))
    )


def _key(view_id: str) -> str:
    return f"{passage_views.FORM}@{view_id}"


def _stored_document(request: Request) -> Document | None:
    values = request.read(form_drafts.find, form=_key(request.view["id"]))
    if not values:
        return None
    blocks, source, omissions = json.loads(values["document"])
    return Document(
        blocks=tuple(TextBlock(**block) for block in blocks),
        source=source,
        omissions=tuple(omissions),
    )


def _submit(request: Request) -> View | None:
    document = _stored_document(request)
    if document is None:
        return passage_views.expired()
    ticked = passage_views.read_ticked(request.view)
    extraction = case_studies.extract_chosen(document, ticked)
    # Another choice is another draft, so that it overwrites nobody's edits.
    return _short_form(request, document, extraction, f"{document.text}{ticked}")


def _keep_everything(request: Request) -> None:
    document = _stored_document(request)
    if document is None:
        request.update_modal(passage_views.expired())
        return
    extraction = case_studies.extract_whole(document)
    if view := _short_form(request, document, extraction, document.text):
        request.update_modal(view)


def _short_form(
    request: Request, document: Document, extraction: case_studies.Extraction, key: str
) -> View | None:
    draft = request.save(
        practices.draft_from_text, text=key, content=extraction.content
    )
    omissions = (*passage_views.omissions(extraction), *document.omissions)
    return in_same_modal(
        request.args, partial(open_draft, request, draft.practice, omissions=omissions)
    )
