"""Coming into the group: the welcome, clusters not listed, accounts that change."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from bot.domain.registers.typed import Values
from bot.services import members
from bot.services.members import AccountNews
from handlers.asking import Ask, Asking, Options
from handlers.callers import NewcomerError, newcomer
from handlers.errors import Work
from handlers.listeners import Listeners, asked
from templates.members import forms, messages
from templates.members.forms import About, read_about
from templates.messages import paragraph


def register(on: Asking) -> None:
    """Bind the listeners of this feature."""
    listeners, deps = on.listeners, on.deps

    def asks(then: Callable[[Ask], None]) -> Work:
        """Let somebody ask whom no group has to know yet."""
        return lambda args: then(Ask(args, deps))

    go_on = asks(lambda ask: _go_on(ask, listeners))
    listeners.newcomers(
        then=lambda args, error: _welcome(Ask(args, deps), error, asked(args))
    )
    listeners.view(forms.WELCOME, take=asks(_take_welcome), then=go_on)
    listeners.view(forms.NOT_LISTED, take=asks(_take_unlisted), then=go_on)
    on.options(forms.CLUSTER_SEARCH, take=_find_cluster)
    listeners.event("user_change", then=asks(_account_changed))
    on.action(messages.CHOOSE_CLUSTER, then=_choose)
    on.action(messages.ADD_CLUSTER, messages.DECLINE_CLUSTER, then=_decide)


def _choose(ask: Ask) -> None:
    who = ask.of(int(ask.value)).who
    origin = replace(ask.origin, sig_id=who.sig.id)
    error = NewcomerError(replace(origin, user_team_id=who.person.team_id))
    _welcome(ask, error, None)


def _welcome(ask: Ask, newcomer: NewcomerError, wanted: dict[str, Any] | None) -> None:
    """Open the welcome; ``wanted`` is what is done afterwards."""
    found = members.arrival(ask.deps.db, newcomer.origin)
    if found.cluster is not None and not found.shows_notice:
        ask.tell(messages.speaks_already(found.cluster.name))
        return
    about = About(
        sig_id=found.sig.id,
        team=newcomer.origin.user_team_id,
        zone=newcomer.zone,
        asked=wanted,
    )
    view = forms.view(
        about,
        group=found.sig.name,
        clusters=found.clusters if found.asks_cluster else None,
        chairs=found.chairs if found.shows_notice else None,
        is_new=found.is_new,
    )
    ask.open(view)


def _find_cluster(ask: Ask, typed: str) -> Options:
    return forms.found(members.search_clusters(ask.deps.db, ask.origin, typed))


def _take_welcome(ask: Ask) -> None:
    chosen = forms.read_chosen(ask.view)
    if chosen.is_unlisted:
        again = forms.not_listed(read_about(ask.view))
        ask.args.ack(response_action="update", view=again)
    else:
        _join(ask, cluster_id=chosen.cluster_id)


def _take_unlisted(ask: Ask) -> None:
    _join(ask, proposed=ask.typed)


def _join(
    ask: Ask, *, cluster_id: int | None = None, proposed: Values | None = None
) -> None:
    about = read_about(ask.view)
    ask.args.context["joined"] = members.join(
        *ask.deps.given,
        newcomer(ask.args, ask.deps, team=about.team),
        nonce=ask.view["id"],
        zone=about.zone,
        cluster_id=cluster_id,
        proposed=proposed,
    )
    ask.args.ack()


def _go_on(ask: Ask, listeners: Listeners) -> None:
    """Greet whoever came in, and do what they had asked."""
    joined: members.Joined | None = ask.args.context.get("joined")
    if joined is None or joined.is_repeated:
        return  # the form was sent back, goes on, or came before
    ask.deps.wake()
    if joined.has_changed or joined.has_proposed:
        voter = joined.voice.user_id if joined.voice else None
        is_new = joined.has_proposed
        ask.tell(forms.come_in(joined.cluster, voter=voter, has_proposed=is_new))
    wanted = read_about(ask.view).asked
    if wanted:
        listeners.again(ask.args, wanted)
    elif wanted is not None:
        ask.tell(paragraph(forms.ASKED_AGAIN))


def _decide(ask: Ask) -> None:
    """Let a proposed cluster in, or not."""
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
