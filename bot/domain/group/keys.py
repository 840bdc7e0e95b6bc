"""Outbox keys of messages about members and clusters, and of emails."""

from datetime import date

from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Role
from bot.domain.common.typed_keys import TypedKey
from bot.domain.group.mailboxes import LinkPurpose


class RoleChangeKey(TypedKey, template="members:role:{old}:{new}:{nonce}"):
    """Tells someone of their new role; None means that they are not a member."""

    old: Role | None
    new: Role | None
    nonce: str


class ChairChangeKey(TypedKey, template="members:chairs:{incoming}:{outgoing}:{nonce}"):
    """Announces a change of chair, with the ids of the people concerned."""

    incoming: frozenset[int]
    outgoing: frozenset[int]
    nonce: str


class DepartureKey(
    TypedKey, template="members:left:{unrepresented_id}:{nonce}[:{role}]"
):
    """Reports a departure, with the cluster that it leaves unrepresented, or 0."""

    unrepresented_id: int
    nonce: str
    role: Role | None = None


class ExpiryWarningKey(
    TypedKey, template="external:{sig_id}:{guest_id}:{last_day}:{recipient_id}"
):
    """Warns someone that a guest's access is about to end."""

    sig_id: int
    guest_id: int
    last_day: date
    recipient_id: int

    @property
    def expiry(self) -> tuple[int, date]:
        """The guest and their last day, which are the same for every recipient."""
        return self.guest_id, self.last_day


class ClusterProposalKey(
    TypedKey, template="proposal:{proposal_id}:v{version}:{recipient_id}[:{follow_up}]"
):
    """A request to confirm a cluster or, with ``follow_up``, a later message."""

    proposal_id: int
    version: int
    recipient_id: int
    follow_up: str | None = None

    @property
    def request(self) -> ClusterProposalKey:
        """The key of the request that this message follows up."""
        return ClusterProposalKey(
            proposal_id=self.proposal_id,
            version=self.version,
            recipient_id=self.recipient_id,
        )


class EmailKey(
    TypedKey,
    template="letter:{purpose}:{record_id}:{sig_id}:{person_id}:{stamp}[:{secret_hash}]",
):
    """An email to a subscriber; ``stamp`` changes when it is to be sent again.

    An email that they asked for has a ``secret_hash``, which ties it to their address.
    """

    purpose: LinkPurpose
    record_id: int
    sig_id: int
    person_id: int
    stamp: str
    secret_hash: str | None = None


class NotReachedKey(TypedKey, template="unreached:{kind}:{people}:{cause}"):
    """Tells a sender who did not get a message; ``cause`` is a hash of its key."""

    kind: MessageKind
    people: frozenset[int]
    cause: str


class ClaimKey(TypedKey, template="members:claim:{cluster_id}:{nonce}"):
    """Asks to confirm someone for a cluster, or tells them the answer."""

    cluster_id: int
    nonce: str


class ReplacedVoteKey(TypedKey, template="replaced:{subject}:{by}:{nonce}"):
    """Tells a voter who has replaced their vote on a record."""

    subject: str
    by: int
    nonce: str
