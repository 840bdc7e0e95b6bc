"""Stores the fingerprints of erased people, per group and without dates."""

from collections.abc import Iterable

from sqlmodel import Session

from bot.domain.common.personal_data.name_fingerprints import NameFingerprints
from bot.domain.common.text import digest
from storage.common import audit
from storage.common.queries import column
from storage.common.statements import update_rows
from storage.tables import SigRow


def add(
    session: Session, sig_id: int, names: Iterable[str], identifier: str = ""
) -> None:
    """Add a person's names and id; call this before the erasure is in the audit log."""
    group = session.get_one(SigRow, sig_id, populate_existing=True)
    stored = group.erased_names or {
        "salt": digest(f"{group.team_id}:{sig_id}:{group.created_at}"),
        "values": [],
        # The last erasure by a release that kept no fingerprints.
        "missing_until": audit.last_event_id(session, sig_id, ["erased"]),
    }
    known = NameFingerprints(
        salt=stored["salt"], values=stored["values"], ids=stored.get("ids", ())
    )
    new = stored | {"values": known.with_names(names).values}
    if identifier:
        new["ids"] = known.with_id(identifier).ids
    update_rows(session, SigRow, {"erased_names": new}, id=sig_id)


def for_draft(session: Session, sig_id: int, made: int = 0) -> NameFingerprints:
    """Return the fingerprints; ``made`` is the draft's audit event, if it is known."""
    (stored,) = column(session, SigRow.erased_names, id=sig_id)
    if not stored:
        return NameFingerprints(lacks_names=True)
    return NameFingerprints(
        salt=stored["salt"],
        values=stored["values"],
        ids=stored.get("ids", ()),
        lacks_names=made < stored["missing_until"],
        lacks_words=made < audit.last_event_id(session, sig_id, ["redacted a name"]),
    )
