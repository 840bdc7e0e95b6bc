"""Passes an edited draft from a member to the editors, who can apply it."""

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.common.clock import Clock
from bot.domain.common.errors import NotAllowedError
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.whitepaper.paper_import.conflicts import PaperImport
from bot.domain.whitepaper.paper_import.manuscripts import Manuscript
from bot.domain.whitepaper.paper_import.record_fields import PRACTICE, RecordKey
from bot.domain.whitepaper.paper_import.reimport import GeneratedEdit
from bot.domain.whitepaper.paper_import.tracking import KnownNames
from bot.domain.whitepaper.states import ImportState, MergeOutcome
from bot.paper_import.check import NO_CUSTOM_TEMPLATES, CustomTemplates
from bot.services.group import owners
from bot.services.group.callers import Caller, require_permission
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    message_loader,
    query,
)
from bot.services.practices.queries import may_read
from bot.services.whitepaper.paper_import import commands as paper_imports
from bot.services.whitepaper.paper_import.authors import with_authors
from bot.services.whitepaper.paper_import.commands import PaperImportPreview
from bot.services.whitepaper.paper_import.outline import for_editor
from bot.services.whitepaper.paper_import.plans import plan_stored
from storage.common.database import Database
from storage.group import members as member_rows
from storage.practices import records as practice_rows
from storage.whitepaper import editions as edition_rows


@query(Permission.IMPORT_WHITEPAPER)
def known_names(work: UserUnitOfWork, *, names: owners.SlackNames) -> KnownNames:
    """Return the members' names, to tell whose tracked changes are an editor's."""
    editors = list[str]()
    others = list[str]()
    for member in owners.named_members(work, names):
        is_editor = member.membership.role in Permission.IMPORT_WHITEPAPER.roles
        (editors if is_editor else others).append(member.person.display_name)
    return KnownNames(editors=tuple(editors), others=tuple(others))


def preview_suggestions(
    db: Database,
    clock: Clock,
    caller: Caller,
    *,
    file_name: str,
    data: bytes,
    notes: Sequence[GeneratedEdit] = (),
    custom: CustomTemplates = NO_CUSTOM_TEMPLATES,
) -> PaperImportPreview:
    """Plan a member's edited draft, and store it until they send it.

    Raises:
        ImportRejectedError: It is not this group's draft, or its markers are broken.
        NotAllowedError: The caller lacks permission.
    """
    require_permission(clock, caller, Permission.COMMENT_WHITEPAPER)
    if Manuscript.from_json(data):
        require_permission(clock, caller, Permission.IMPORT_WHITEPAPER)
    preview = paper_imports.preview_import_as(
        db,
        caller.sig,
        file_name=file_name,
        data=data,
        notes=notes,
        by=caller.person.id,
        clock=clock,
        custom=custom,
    )
    with db.read() as session:
        _require_readable(UserUnitOfWork.for_caller(caller, session, clock()), preview)
    return preview


def _require_readable(work: UserUnitOfWork, preview: PaperImportPreview) -> None:
    """Refuse a preview that would show later wording that the caller may not read."""
    for record in preview.plan.records:
        key = RecordKey.parse(record.anchor)
        is_as_printed = all(each.fate is MergeOutcome.CHANGED for each in record.fields)
        if not key or key.kind != PRACTICE or is_as_printed:
            continue
        practice = practice_rows.get(work.session, work.sig.id, key.number)
        if not may_read(lambda: work.now, work.caller, practice):
            raise NotAllowedError(
                f"{key.ref} has changed since this draft and is no longer in the "
                "paper. Please undo your edits to it and send the file again."
            )


@query(Permission.COMMENT_WHITEPAPER)
def own_suggestions(work: UserUnitOfWork, *, import_id: int) -> PaperImportPreview:
    """Return the preview of a draft that the caller has uploaded."""
    preview = _preview(work, _own_upload(work, import_id))
    _require_readable(work, preview)
    return preview


@command(Permission.COMMENT_WHITEPAPER)
def send_suggestions(work: UserUnitOfWork, *, import_id: int) -> str:
    """Send the caller's edited draft to the editors, and return its file name."""
    stored = _own_upload(work, import_id)
    for editor in work.people_with(Permission.IMPORT_WHITEPAPER.roles):
        key = f"paper_import:{import_id}:suggested:{editor.id}"
        work.notify_user(editor, MessageKind.PAPER_SUGGESTIONS, import_id, key=key)
    work.audit("suggested", "paper_import", import_id)
    return stored.name


def _own_upload(work: UserUnitOfWork, import_id: int) -> PaperImport:
    """Check that the caller uploaded a file, and return it."""
    stored = edition_rows.get_import(work.session, work.sig.id, import_id)
    if stored.person_id != work.actor_id:
        raise NotAllowedError("Someone else uploaded this file.")
    return stored


def _preview(work: UnitOfWork, stored: PaperImport) -> PaperImportPreview:
    plan = plan_stored(work.session, work.sig.id, stored)
    return PaperImportPreview(
        import_id=stored.id, name=stored.name, plan=with_authors(work, plan)
    )


@message_loader
def load_suggestions(
    work: UnitOfWork, message: OutboxMessage
) -> tuple[PaperImportPreview, int] | None:
    """Load a member's suggestions and the group's id, unless they are dealt with."""
    stored = edition_rows.get_import(work.session, work.sig.id, message.object_id)
    if stored.state is not ImportState.PENDING:
        return None
    sender = member_rows.person(work.session, stored.person_id or 0)
    preview = replace(_preview(work, stored), sender=sender.user_id or "")
    leaders = work.people_with(Permission.OUTLINE_WHITEPAPER.roles)
    if all(leader.user_id != message.recipient for leader in leaders):
        preview = replace(preview, plan=for_editor(work, preview.plan))
    return preview, work.sig.id
