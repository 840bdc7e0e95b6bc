"""Adapters for setting up a group, joining it and erasing a person."""

from collections.abc import Collection, Iterable

from sqlmodel import Session

from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.personal_data.privacy import PersonIdentifiers
from bot.domain.group import members as member_rules
from bot.domain.group.clusters import Cluster
from bot.domain.group.members import ProposedCluster
from bot.domain.group.models import Person, Sig
from bot.domain.group.settings import SettingsValues, apply_settings
from bot.services.group import cluster_proposals
from bot.services.group.members.queries import GroupSnapshot
from bot.services.group.setup.commands import require_new_name
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.overview import privacy
from storage.common.database import Database
from storage.overview.privacy import erasure as erasure_rows


def check_settings(
    db: Database, *, team_id: str, typed: SettingsValues, fields: Collection[str]
) -> None:
    """Validate some of a new group's settings without saving them."""
    sig = apply_settings(typed, fields, to=Sig())
    if "name" in fields:
        with db.read() as session:
            require_new_name(session, team_id, sig)


def read_proposed(typed: FormReader, known: Iterable[Cluster]) -> ProposedCluster:
    """Read a newcomer's cluster; one that is already listed is an error."""
    proposed = member_rules.read_proposed_cluster(typed)
    if listed := member_rules.find_cluster(proposed.name, tuple(known)):
        typed.add_error("name", f"{listed.name} is already on the list.")
    return proposed


def propose_cluster(
    work: UnitOfWork, group: GroupSnapshot, person: Person, typed: FormValues
) -> None:
    """Add a newcomer's cluster and ask the leaders to confirm it."""
    cluster_proposals.add_own_cluster(work, group, person, typed)


def forget(work: UnitOfWork, person: Person, names: Collection[str] = ()) -> None:
    """Erase a person within the caller's transaction."""
    identifiers = privacy._identifiers(work, person, names)
    privacy._erase_person(work, person, identifiers, set())


def erase_rows(
    session: Session, sig_id: int, person: Person, signs: PersonIdentifiers
) -> None:
    """Erase a person's rows, and redact every text in the same transaction."""
    erasure_rows.erase(session, sig_id, person, signs, ())
