"""Asks the chair about an editor's outline, and tells senders what was decided."""

from dataclasses import replace

from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.whitepaper.keys import ImportDecisionKey
from bot.domain.whitepaper.paper_import.conflicts import (
    ImportDecision,
    PaperImport,
    plan_hash,
)
from bot.domain.whitepaper.paper_import.outline_changes import to_journal
from bot.domain.whitepaper.paper_import.reimport import PaperImportPlan
from bot.domain.whitepaper.states import ImportState
from bot.services.group.unit_of_work import UnitOfWork, message_loader
from bot.services.whitepaper.paper_import.plans import plan_file
from bot.services.whitepaper.paper_import.versions import earlier_files
from storage.whitepaper import editions as edition_rows

_OUTLINE = "outline"
_PARTIAL = "partial"


def update_outline_request(
    work: UnitOfWork, imported: PaperImport, *, is_held: bool
) -> None:
    """Ask the chair about what an import held back, in place of earlier versions'."""
    session = work.session
    plan = None
    if is_held:
        data = imported.text.encode()
        whole = plan_file(session, work.sig.id, data, previous_id=imported.previous_id)
        plan = whole.outline_only
    for file in earlier_files(session, work.sig.id, imported.previous_id):
        for request in edition_rows.outline_requests(session, work.sig.id, file):
            if plan and request.preview == plan_hash(plan):
                return
            edition_rows.update_import(session, request, state=ImportState.DISCARDED)
            work.redraw("paper_import", request.id)
    if plan:
        _ask_leaders(work, imported, plan)


def _ask_leaders(
    work: UnitOfWork, imported: PaperImport, plan: PaperImportPlan
) -> None:
    request = replace(
        imported,
        id=0,
        notes=(),
        preview=plan_hash(plan),
        journal=to_journal(plan.changes),
    )
    request_id = edition_rows.add_import(work.session, work.sig.id, request)
    for leader in work.people_with(Permission.OUTLINE_WHITEPAPER.roles):
        key = f"paper_import:{request_id}:suggested:{leader.id}"
        work.notify_user(leader, MessageKind.PAPER_SUGGESTIONS, request_id, key=key)


def tell_sender(
    work: UnitOfWork, stored: PaperImport, *, is_outline: bool, is_partial: bool = False
) -> None:
    """Tell a file's sender that someone else has applied or discarded it."""
    if stored.person_id in {None, work.actor_id}:
        return
    key = ImportDecisionKey(
        import_id=stored.id,
        subject=_OUTLINE if is_outline else "file",
        extent=_PARTIAL if is_partial else "whole",
    )
    for person in work.people_with(Permission.COMMENT_WHITEPAPER.roles):
        if person.id == stored.person_id:
            work.notify_user(person, MessageKind.PAPER_DECIDED, stored.id, key=str(key))


@message_loader
def load_decision(work: UnitOfWork, message: OutboxMessage) -> ImportDecision:
    """Load what has become of a file."""
    stored = edition_rows.get_import(work.session, work.sig.id, message.object_id)
    key = ImportDecisionKey.parse(message.key)
    return ImportDecision(
        name=stored.name,
        is_applied=stored.state is ImportState.TAKEN,
        is_outline=key.subject == _OUTLINE,
        is_partial=key.extent == _PARTIAL,
    )
