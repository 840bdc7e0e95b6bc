"""Keeps the text of each proof, to show what has changed when it is out of date."""

from bot.domain.common.permissions import Permission
from bot.domain.whitepaper import Edition
from bot.domain.whitepaper.editions import SNAPSHOT_DIGITS
from bot.domain.whitepaper.markup.markers import EditedDraft
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from storage.whitepaper import editions as edition_rows


@command(Permission.PUBLISH_WHITEPAPER)
def save(work: UserUnitOfWork, *, edition: Edition) -> None:
    """Store a proof like any exported draft that is not an edition; idempotent."""
    snapshot = edition.fingerprint[:SNAPSHOT_DIGITS]
    if edition_rows.base(work.session, work.sig.id, snapshot=snapshot) is None:
        draft = EditedDraft(
            version=edition.version, snapshot=snapshot, texts=(), bodies=()
        )
        edition_rows.add_base(
            work.session, work.sig.id, edition.markdown, draft, is_exact=True
        )


@query(Permission.PUBLISH_WHITEPAPER)
def find(work: UserUnitOfWork, *, snapshot: str) -> str:
    """Return a proof's Markdown, or nothing if it has expired."""
    if not snapshot:
        return ""
    stored = edition_rows.base(work.session, work.sig.id, snapshot=snapshot)
    return stored[0] if stored else ""
