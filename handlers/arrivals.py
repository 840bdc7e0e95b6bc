"""Onboarding: the welcome modal, unlisted clusters and Slack account changes."""

from dataclasses import replace
from functools import partial
from typing import Any

from slack_sdk.models.views import View

from bot.domain.registers.typed import Values
from bot.services import members
from bot.services.members import AccountNews
from handlers.asking import Ask, Asking, Options
from handlers.callers import NewcomerError, newcomer
from handlers.errors import in_same_modal
from handlers.listeners import asked
from templates import members as messages
from templates.members import forms
from templates.members.forms import About, read_about
from templates.messages import paragraph


def register(on: Asking) -> None:
    on.listeners.welcomes.append(
        lambda args, error: _welcome(on.ask(args), error, asked(args))
    )
    on.form(forms.WELCOME, take=_take_welcome, anybody=True)
    on.form(
        forms.NOT_LISTED, take=lambda ask: _join(ask, None, ask.typed), anybody=True
    )
    on.options(forms.CLUSTER_SEARCH, take=_find_cluster)
    on.event("user_change", then=_account_changed)
    on.action(messages.CHOOSE_CLUSTER, then=_choose)
    on.action(messages.ADD_CLUSTER, messages.DECLINE_CLUSTER, then=_decide)


def _choose(ask: Ask) -> None:
    who = ask.of(int(ask.value)).who
    origin = replace(ask.origin, sig_id=who.sig.id)
    error = NewcomerError(replace(origin, user_team_id=who.person.team_id))
    _welcome(ask, error, None)


def _welcome(ask: Ask, newcomer: NewcomerError, wanted: dict[str, Any] | None) -> None:
    """Open the welcome modal; ``wanted`` is the request to resume afterwards."""
    arrival = members.arrival(ask.deps.db, newcomer.origin)
    if arrival.cluster is not None and not arrival.shows_notice:
        ask.tell(messages.speaks_already(arrival.cluster.name))
        return
    about = About(
        sig_id=arrival.sig.id,
        team=newcomer.origin.user_team_id,
        zone=newcomer.zone,
        asked=wanted,
    )
    if not (
        arrival.clusters or arrival.shows_notice
    ):  # there is nothing to choose from
        ask.open(forms.not_listed(about))
        return
    view = forms.view(
        about,
        group=arrival.sig.name,
        clusters=arrival.clusters if arrival.asks_cluster else None,
        chairs=arrival.chairs if arrival.shows_notice else None,
        is_new=arrival.is_new,
    )
    ask.open(view)


def _find_cluster(ask: Ask, typed: str) -> Options:
    return forms.found(members.search_clusters(ask.deps.db, ask.origin, typed))


def _take_welcome(ask: Ask) -> View | None:
    chosen = forms.read_chosen(ask.view)
    if chosen.is_unlisted:
        return forms.not_listed(read_about(ask.view))
    return _join(ask, chosen.cluster_id)


def _join(
    ask: Ask, cluster_id: int | None, proposed: Values | None = None
) -> View | None:
    about = read_about(ask.view)
    joined = members.join(
        *ask.deps.given,
        newcomer(ask.args, ask.deps, team=about.team),
        nonce=ask.view["id"],
        zone=about.zone,
        cluster_id=cluster_id,
        proposed=proposed,
    )
    return in_same_modal(ask.args, partial(_go_on, ask, joined))


def _go_on(ask: Ask, joined: members.Joined) -> None:
    """Greet the new member and resume their original request."""
    if joined.is_repeated:
        return
    ask.deps.wake()
    wanted = read_about(ask.view).asked
    if joined.has_changed:
        voter = joined.voice.user_id if joined.voice else None
        ask.tell(
            forms.come_in(
                joined.cluster,
                voter=voter,
                has_proposed=joined.has_proposed,
                sig_id=0 if wanted else joined.caller.sig.id,
            )
        )
    if wanted:
        ask.again(wanted)
    elif wanted is not None:
        ask.tell(paragraph(forms.ASKED_AGAIN))


def _decide(ask: Ask) -> None:
    """Confirm a new cluster's vote, or decline the cluster."""
    sig_id, proposal_id, version = ask.numbers
    is_added = ask.pressed == messages.ADD_CLUSTER
    decide = members.accept_cluster if is_added else members.decline_cluster
    news = ask.of(sig_id).save(decide, proposal_id=proposal_id, version=version)
    ask.tell(messages.decided_for_actor(news))


def _account_changed(ask: Ask) -> None:
    body = ask.args.body
    user = body["event"]["user"]
    news = AccountNews(
        team_id=str(user.get("team_id") or body.get("team_id")),
        user_id=str(user["id"]),
        is_deactivated=bool(user.get("deleted")),
        zone=user.get("tz"),
    )
    members.account_changed(*ask.deps.given, news)
    ask.deps.wake()
