"""Slack handlers, grouped by feature."""

from slack_bolt import Ack, App

from bot.deps import Deps
from handlers import (
    actions,
    agendas,
    arrivals,
    attendance,
    calendars,
    callers,
    calls,
    clusters,
    decisions,
    entrance,
    errors,
    greetings,
    holding,
    home,
    inbox,
    incoming,
    mailboxes,
    matching,
    meetings,
    members,
    minutes,
    networks,
    pictures,
    polls,
    practices,
    privacy,
    recommendations,
    returned,
    reviews,
    rsvps,
    schemes,
    search,
    shortcuts,
    sigs,
    spreadsheets,
    status,
    successions,
    themes,
    unsent,
    whitepaper,
)
from handlers.asking import Asking
from handlers.listeners import ANYTHING, Listeners

FEATURES = (
    sigs,
    arrivals,
    privacy,
    members,
    clusters,
    networks,
    themes,
    schemes,
    successions,
    status,
    matching,
    unsent,
    polls,
    calls,
    practices,
    pictures,
    returned,
    spreadsheets,
    entrance,
    inbox,
    reviews,
    meetings,
    calendars,
    mailboxes,
    whitepaper,
    recommendations,
    agendas,
    rsvps,
    attendance,
    holding,
    minutes,
    decisions,
    actions,
    home,
    search,
    shortcuts,
    greetings,
)


def register(app: App, deps: Deps) -> Listeners:
    """Register every feature, then a catch-all for requests that none of them handles.

    Slack redelivers an unacknowledged event three times, and failed deliveries can cost
    an app its subscriptions.
    """
    incoming.register(app)
    errors.register(app)
    listeners = Listeners(app, rights=callers.rights(deps), meter=deps.meter)
    for feature in FEATURES:
        feature.register(Asking(listeners, deps))
    app.event(ANYTHING)(_ignore)
    app.action(ANYTHING)(_ignore)
    return listeners


def _ignore(ack: Ack) -> None:
    ack()
