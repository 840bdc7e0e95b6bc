"""A group's status, filtered by the caller's permissions."""

from dataclasses import replace

from bot.domain.common.outbox import LOG_LIMIT, DeliveryLogEntry
from bot.domain.common.permissions import Permission
from bot.domain.overview.status import (
    DeliveryStats,
    GroupStatus,
    LeaderStatus,
    PracticeState,
    active_clusters,
    active_networks,
    due_for_contact,
    next_meeting,
    reportable_gaps,
    without_contributions,
)
from bot.domain.whitepaper.assembly import assemble
from bot.services.group.unit_of_work import UserUnitOfWork, query
from storage.group import sigs as sig_rows
from storage.overview import status as status_rows
from storage.practices.summaries import list_summaries


@query(Permission.READ_STATUS)
def read(work: UserUnitOfWork) -> GroupStatus:
    """Return the group's current status.

    Details about individuals and message delivery are only included for those who
    manage members.
    """
    sig = sig_rows.get(work.session, work.sig.id)
    day = work.today
    group = work.session, sig.id
    summaries = list_summaries(*group)
    snapshot = status_rows.light_snapshot(work.session, sig, summaries)
    practices = tuple(
        PracticeState(
            number=summary.practice.number or 0,
            status=summary.status,
            cluster_id=summary.practice.cluster_id,
        )
        for summary in summaries
    )
    gaps = assemble(snapshot, as_of=day).missing
    themes = len(snapshot.themes)
    return GroupStatus(
        sig=sig,
        today=day,
        meeting=next_meeting(snapshot.meetings, work.now),
        practices=practices,
        actions=status_rows.actions(*group, day),
        edition=status_rows.last_edition(*group),
        missing=reportable_gaps(gaps, practices=len(practices), themes=themes),
        clusters=active_clusters(snapshot.clusters),
        without_contributions=without_contributions(
            snapshot.clusters, practices, heirs=status_rows.heirs(*group)
        ),
        networks=len(active_networks(snapshot.networks, day)),
        due_for_contact=due_for_contact(snapshot.networks, day),
        leaders=_for_leaders(work) if work.may(Permission.MANAGE_MEMBERS) else None,
    )


@query(Permission.READ_DELIVERY)
def delivery_log(
    work: UserUnitOfWork,
) -> tuple[DeliveryStats, tuple[DeliveryLogEntry, ...]]:
    """Return the delivery statistics for 30 days and the latest messages."""
    scope = work.session, work.sig.id, work.now
    stats = status_rows.delivery(*scope)
    latest = status_rows.latest(*scope, limit=LOG_LIMIT)
    if stats.missed or stats.failed:
        lost = status_rows.latest_lost(*scope, limit=LOG_LIMIT)
        listed = len([entry for entry in latest if entry in lost])
        stats = replace(stats, earlier_lost=lost[listed:])
    return stats, latest


def _for_leaders(work: UserUnitOfWork) -> LeaderStatus:
    group = work.session, work.sig.id
    without_cluster, leaving = status_rows.people(*group, work.today)
    return LeaderStatus(
        delivery=status_rows.delivery(*group, work.now),
        without_cluster=without_cluster,
        leaving=leaving,
        proposals=status_rows.open_proposals(*group),
    )
