"""Compares the groups' members with Slack, after events and because some get missed."""

import logging
import threading
from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import timedelta

from slack_sdk import WebClient

from bot.domain.group.models import Sig, SigState
from bot.domain.group.presence import Presence, updated
from bot.services.group.members import Origin, presence
from bot.slack import errors, lookups
from bot.slack.deps import Deps
from storage.group import members as member_rows
from storage.group import sigs as sig_rows

logger = logging.getLogger(__name__)

# One comparison per group at a time, so that an older answer is not stored last.
_LOCKS: defaultdict[int, threading.Lock] = defaultdict(threading.Lock)
_RECHECK_LOCK = threading.Lock()
_RECHECK_INTERVAL = timedelta(minutes=1)


def compare_all(deps: Deps) -> bool:
    """Compare every group's members; return whether Slack answered everything."""
    by_team = defaultdict(list)
    with deps.db.read() as session:
        for sig in sig_rows.all_sigs(session):
            by_team[sig.team_id].append(sig)
    is_complete = True
    for team_id, groups in by_team.items():
        if workspace := deps.workspaces.of(team_id) if team_id else None:
            accounts = _accounts(workspace.client)
            is_complete &= bool(accounts)
            for sig in groups:
                with _LOCKS[sig.id]:
                    known = {each: each for each in _known(deps, sig)}
                    is_complete &= _compare(
                        deps, workspace.client, sig, known, accounts
                    )
    return is_complete


def compare_one(
    deps: Deps,
    client: WebClient,
    groups: Iterable[Sig],
    user_id: str,
    *,
    has_left: bool = False,
    account: lookups.Json | None = None,
) -> None:
    """Compare one person; Slack is asked because events can arrive out of order."""
    for sig in groups:
        with _LOCKS[sig.id]:
            known = {
                each: replace(each, seen_in=sig.channel_id)
                if has_left and not each.is_suspended
                else each
                for each in _known(deps, sig)
                if each.user_id == user_id
            }
            if known:
                account = account or lookups.account(
                    client, user_id, seconds=client.timeout
                )
                _compare(
                    deps, client, sig, known, {user_id: account} if account else {}
                )


def recheck(deps: Deps, client: WebClient, origin: Origin) -> bool:
    """Compare a suspended sender, at most once a minute; return whether it was done."""
    with deps.db.read() as session:
        ids = member_rows.suspended_from(session, origin.home_team_id, origin.user_id)
        suspended = sig_rows.all_sigs(session, ids) if ids else ()
    groups = [sig for sig in suspended if sig.team_id == origin.team_id]
    now = deps.clock()
    with _RECHECK_LOCK:
        last = deps.rechecked_at.get(origin.user_id)
        if not groups or (last and now - last < _RECHECK_INTERVAL):
            return False
        deps.rechecked_at[origin.user_id] = now
    compare_one(deps, client, groups, origin.user_id)
    return True


def _known(deps: Deps, sig: Sig) -> list[Presence]:
    with deps.db.read() as session:
        return member_rows.presences(session, sig.id)


def _accounts(client: WebClient) -> dict[str, lookups.Json]:
    try:
        return {
            user["id"]: user for page in lookups.account_pages(client) for user in page
        }
    except errors.CALL_ERRORS as error:
        logger.info("The accounts could not be read: %s", errors.error_code(error))
        return {}


def _compare(
    deps: Deps,
    client: WebClient,
    sig: Sig,
    known: Mapping[Presence, Presence],
    accounts: Mapping[str, lookups.Json],
) -> bool:
    """Apply Slack's answers; ``known`` maps what is stored to what an event adds."""
    deactivated = {key: bool(user.get("deleted")) for key, user in accounts.items()}
    presence.record_accounts(*deps.db_and_clock, sig.id, deactivated)
    channel_id = sig.channel_id if sig.state is SigState.ACTIVE else None
    channel = lookups.channel_roster(client, channel_id) if channel_id else None
    for before, latest in known.items():
        is_guest = None
        if deactivated.get(before.user_id) is False:
            is_guest = lookups.is_guest(accounts[before.user_id])
        after = updated(latest, channel, is_guest=is_guest)
        if after != before:
            presence.record_presence(
                *deps.db_and_clock, sig, before=before, after=after
            )
    deps.wake()
    return channel is not None or channel_id is None
