"""A small group with a meeting in progress, for tests of use cases."""

from dataclasses import dataclass
from datetime import timedelta

from bot.domain.common.permissions import Role
from bot.domain.decisions import DecisionProposal
from bot.domain.group.models import Sig
from bot.domain.meetings.decisions import DecisionKind
from bot.domain.minutes import MinutesCoverage
from bot.services import decisions
from bot.services.minutes import commands as minutes
from bot.services.minutes import live
from storage.group import sigs

from support.databases import database_cache
from support.factories import NOW
from support.factories_matching import add_two_clusters
from support.groups import TEAM, add_caller
from support.meetings.scenarios_meetings import add_meeting_now


@dataclass
class MeetingGroup:
    """A group of two clusters, its members and an adjustable clock."""

    database: object
    sig: Sig
    people: dict
    number: int
    moment: object = NOW

    def clock(self):
        return self.moment

    def do(self, use_case, name, **arguments):
        caller = self.people[name]
        return use_case(self.database, self.clock, caller=caller, **arguments)

    def start(self):
        return self.do(live.start, "chair", text=f"M-{self.number}")

    def end(self):
        return self.do(live.end, "chair", text=f"M-{self.number}")

    def note(self, text, name="member", *, source=None):
        return self.do(live.add_note, name, text=text, source=source or text[:50])

    def decide(self, text="We go on.", kind=DecisionKind.VOTE, **changes):
        if kind is DecisionKind.WRITTEN:
            changes = {"ends_on": self.moment.date() + timedelta(days=7)} | changes
        proposal = DecisionProposal(text=text, kind=kind, **changes)
        return self.do(
            decisions.record, "chair", nonce=f"{kind}:{text}", proposal=proposal
        )

    def record(self, name="chair"):
        return self.do(live.get_record, name, text=f"M-{self.number}")

    def edit(self, body, *, revision, name="chair", takes_in=None):
        return self.do(
            minutes.edit,
            name,
            number=self.number,
            revision=revision,
            body=body,
            takes_in=takes_in or MinutesCoverage(),
        )

    def circulate(self, body="# Minutes", *, revision=0, takes_in=None):
        return self.do(
            minutes.circulate,
            "chair",
            number=self.number,
            revision=revision,
            body=body,
            takes_in=takes_in or MinutesCoverage(),
        )


def make_meeting_group(database, *, meeting=True):
    """Store the group; its chair represents no cluster."""
    sig, people, number = database_cache.populate_cached(
        database, ("hall", meeting), lambda: _fill(database, meeting=meeting)
    )
    return MeetingGroup(database, sig, dict(people), number)


def _fill(database, *, meeting):
    with database.begin() as session:
        sig = sigs.add(session, Sig(name="Group"))
        sig = sigs.bind(session, sig.id, team_id=TEAM, channel_id="CSIG")
        first, second = add_two_clusters(session, sig.id)
    people = {
        name: add_caller(database, sig, role, f"U{name.upper()}", **extra)
        for name, role, extra in (
            ("chair", Role.CHAIR, {}),
            ("editor", Role.EDITOR, {"cluster_id": first}),
            ("member", Role.MEMBER, {"cluster_id": first}),
            ("colleague", Role.MEMBER, {"cluster_id": first}),
            ("other", Role.MEMBER, {"cluster_id": second}),
            ("observer", Role.OBSERVER, {}),
            ("guest", Role.EXTERNAL, {"meetings": (99,)}),
        )
    }
    number = add_meeting_now(database, sig.id, NOW).number if meeting else 0
    return sig, people, number
