"""A group with two clusters, for membership tests."""

from dataclasses import dataclass, field

from sqlmodel import select

from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import Sig
from bot.services.group import members
from bot.services.group.members import Caller, Origin, SlackAccount
from storage.group import clusters as cluster_rows
from storage.group import sigs as sig_rows
from storage.tables import AuditEventRow, OutboxRow

from support.clocks import Clock
from support.groups import TEAM, add_caller

CHANNEL = "CSIG"


@dataclass
class Group:
    """A stored group with the clusters Estonia and Latvia, and any added members."""

    database: object
    channel: str = CHANNEL
    clock: Clock = field(default_factory=Clock)
    sig: Sig = None
    estonia: Cluster = None
    latvia: Cluster = None

    def __post_init__(self):
        with self.database.begin() as session:
            sig = sig_rows.add(session, Sig(name="Digitalisation"))
            self.sig = sig_rows.bind(
                session, sig.id, team_id=TEAM, channel_id=self.channel
            )
            self.estonia, self.latvia = (
                cluster_rows.add_cluster(
                    session, sig.id, Cluster(key=key, name=name, country=key.upper())
                )
                for key, name in (("ee", "Estonia"), ("lv", "Latvia"))
            )

    def add(self, role, user, cluster=None, **fields) -> Caller:
        cluster_id = cluster.id if cluster else None
        return add_caller(
            self.database, self.sig, role, user, cluster_id=cluster_id, **fields
        )

    def origin(self, user, team=None):
        return Origin(
            team_id=TEAM, user_id=user, channel_id=self.channel, user_team_id=team
        )

    def find(self, user, team=None) -> Caller | None:
        return members.find(self.database, self.origin(user, team))

    def join(self, user, nonce="nonce", **answers):
        return members.join(
            self.database, self.clock, self.origin(user), nonce=nonce, **answers
        )

    def change(self, caller, user, role, cluster=None, *, version=1, team=TEAM):
        return members.change(
            self.database,
            self.clock,
            caller=caller,
            account=SlackAccount(user_id=user, team_id=team),
            version=version,
            role=role,
            cluster_id=cluster.id if cluster else None,
        )

    def do(self, use_case, caller, **arguments):
        return use_case(self.database, self.clock, caller=caller, **arguments)

    def messages(self, kind=None):
        """Return the messages of the outbox, oldest first."""
        with self.database.read() as session:
            rows = session.exec(select(OutboxRow).order_by(OutboxRow.id)).all()
            return [row for row in rows if kind in (None, row.kind)]

    def log(self):
        """Return the verbs in the audit log, oldest first."""
        with self.database.read() as session:
            rows = session.exec(select(AuditEventRow).order_by(AuditEventRow.id))
            return [row.verb for row in rows]


def reload(group, caller):
    """Reload the caller from the database."""
    return group.find(caller.person.user_id, caller.person.team_id)


CHAIR = Role.CHAIR
MEMBER = Role.MEMBER
EXTERNAL = Role.EXTERNAL
