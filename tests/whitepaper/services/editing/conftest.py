"""Fixtures for editing a paper: a chair, an editor and members of two clusters."""

from dataclasses import dataclass, field
from datetime import timedelta

import pytest

from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from bot.services.whitepaper import outline
from storage.common import outbox
from storage.group import sigs
from storage.whitepaper import sections as section_rows

from support.factories import NOW
from support.groups import TEAM, add_caller, ensure_cluster


@dataclass
class Group:
    """A group, its members as callers, and an adjustable clock."""

    database: object
    sig: object
    people: dict
    elapsed: timedelta = field(default_factory=timedelta)

    def clock(self):
        return NOW + self.elapsed

    def do(self, use_case, who, **arguments):
        caller = self.people[who]
        return use_case(self.database, self.clock, caller=caller, **arguments)

    def section(self, key):
        with self.database.read() as session:
            present = section_rows.list_sections(session, self.sig.id)
            removed = section_rows.list_sections(session, self.sig.id, is_removed=True)
        return next(stored for stored in present + removed if stored.section.key == key)

    def order(self):
        cards = self.do(outline.outline, "chair").cards
        return [card.stored.section.key for card in cards]

    def texts(self, key):
        with self.database.read() as session:
            revisions = section_rows.revisions(session, self.section(key).id)
        return [revision.body for revision in reversed(revisions)]

    def message(self, key):
        with self.database.read() as session:
            return outbox.by_key(session, key)


@pytest.fixture
def group(database):
    with database.begin() as session:
        sig = sigs.add(session, Sig(name="Group"))
        sig = sigs.bind(session, sig.id, team_id=TEAM, channel_id="CSIG")
    home, other = (
        ensure_cluster(database, sig.id, country) for country in ("EE", "PT")
    )
    people = {
        "chair": add_caller(database, sig, Role.CHAIR, "UCHAIR"),
        "editor": add_caller(database, sig, Role.EDITOR, "UEDITOR"),
        "member": add_caller(database, sig, Role.MEMBER, "UMEMBER", cluster_id=home),
        "colleague": add_caller(database, sig, Role.ALTERNATE, "UCOL", cluster_id=home),
        "other": add_caller(database, sig, Role.MEMBER, "UOTHER", cluster_id=other),
    }
    result = Group(database, sig, people)
    result.do(outline.outline, "chair")
    return result
