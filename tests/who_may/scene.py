"""The group that every use case is tested on: its callers, ids and marker word.

Every seeded text contains the marker, so that tests can detect it leaking to another
group.
"""

from dataclasses import dataclass, field
from datetime import datetime
from types import SimpleNamespace

from bot.domain.group.models import Sig
from bot.domain.practices import PracticeContent
from bot.services.group.members import Caller

from support.factories import NOW
from support.groups import TEAM

TODAY = NOW.date()
# Guests in the two states that restrict their access further.
EXPIRED = "external_expired"
NO_SUBMIT = "external_who_may_not_submit"


def clock() -> datetime:
    return NOW


@dataclass
class Scene:
    """A group, its members as callers, and the ids of its records."""

    database: object
    marker: str = "scene"
    team: str = TEAM
    channel: str = "CSIG"
    prefix: str = "U"
    sig: Sig = None
    callers: dict[str, Caller] = field(default_factory=dict)
    ids: SimpleNamespace = field(default_factory=SimpleNamespace)

    def mark(self, text: str) -> str:
        return f"{text} {self.marker}"

    def account(self, name: str) -> str:
        return f"{self.prefix}{name.upper()}"

    def do(self, use_case, name, /, **arguments):
        caller = self.callers[name]
        return use_case(self.database, clock, caller=caller, **arguments)

    def own_id(self, kind: str, caller: Caller) -> int | str:
        """Return the id of a caller's own record: "draft", "practice", ..."""
        return getattr(self.ids, f"{kind}_of")[caller.person.user_id]


def make_content(scene, title="A practice", **changes) -> PracticeContent:
    """Return complete practice content with the marker in every field."""
    values = {
        "title": title,
        "summary": "Doctors prescribe, nobody carries paper.",
        "problem": "Paper gets lost.",
        "description": "One national service.",
        "organisation": "Health insurance fund",
        "evidence": "97 % of prescriptions were digital in 2019.",
        "transfer": "The stepwise mandate.",
        "difficulties": "Old printers.",
        "resources": "Two people.",
        "stakeholders": "Pharmacies.",
        "submitter_role": "Project lead.",
    }
    marked = {field: scene.mark(text) for field, text in values.items()}
    return PracticeContent(
        **(marked | {"themes": ("first",), "country": "EE"} | changes)
    )
