"""A group's status, filtered by the caller's permissions."""

from bot.domain.outbox import SHOWN, LogLine
from bot.domain.permissions import Permission
from bot.domain.status import (
    Delivery,
    ForLeaders,
    PracticeState,
    Status,
    active,
    next_meeting,
    quiet,
    running,
    silent,
)
from bot.domain.whitepaper import assemble
from bot.services.work import Asked, reads
from storage import sigs as sig_rows
from storage import status as rows
from storage.practices.outlines import outlines


@reads(Permission.READ_STATUS)
def read(work: Asked) -> Status:
    """Return the group's current status.

    Details about individuals and message delivery are only included for those who
    manage members.
    """
    sig, day = sig_rows.get(work.session, work.sig.id), work.today
    group = work.session, sig.id
    summaries = outlines(*group)
    material = rows.paper_material(work.session, sig, summaries)
    practices = tuple(
        PracticeState(
            number=each.practice.number or 0,
            status=each.status,
            cluster_id=each.practice.cluster_id,
        )
        for each in summaries
    )
    return Status(
        sig=sig,
        today=day,
        meeting=next_meeting(material.meetings, work.now),
        practices=practices,
        actions=rows.actions(*group, day),
        edition=rows.last_edition(*group),
        missing=assemble(material, as_of=day).missing,
        clusters=active(material.clusters),
        silent=silent(material.clusters, practices, heirs=rows.heirs(*group)),
        networks=len(running(material.networks, day)),
        quiet=quiet(material.networks, day),
        leaders=_for_leaders(work) if work.may(Permission.MANAGE_MEMBERS) else None,
    )


@reads(Permission.READ_DELIVERY)
def delivery_log(work: Asked) -> tuple[Delivery, tuple[LogLine, ...]]:
    """Return the delivery statistics for 30 days and the latest messages."""
    scope = work.session, work.sig.id, work.now
    return rows.delivery(*scope), rows.latest(*scope, limit=SHOWN)


def _for_leaders(work: Asked) -> ForLeaders:
    group = work.session, work.sig.id
    without_cluster, leaving = rows.people(*group, work.today)
    return ForLeaders(
        delivery=rows.delivery(*group, work.now),
        without_cluster=without_cluster,
        leaving=leaving,
        proposals=rows.open_proposals(*group),
    )
