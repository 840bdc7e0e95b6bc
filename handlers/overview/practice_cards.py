"""`/practice show`: a practice with its offers, recommendations and actions."""

from bot.domain.common.references import RecordKind
from bot.services import matching, practices
from bot.services.actions import queries as action_queries
from bot.services.practices import reviews
from bot.services.recommendations import commands as recommendation_commands
from bot.slack.router import Request, Router
from handlers.practices.lookup import find_practice, read_button
from templates.actions.cards import with_actions
from templates.matching import messages as matching_messages
from templates.practices import buttons as practice_buttons
from templates.practices import cards
from templates.recommendations import messages as recommendation_messages


def bind(on: Router) -> None:
    on.action(practice_buttons.READ, handler=_open)


def _open(request: Request) -> None:
    request, target = read_button(request)
    practice = request.read(practices.read, practice_id=target.practice_id)
    offers = request.read(matching.offers_for_practice, practice_id=practice.id)
    related = matching_messages.practice_offers(offers) if offers else ""
    request.open_modal(cards.reading_view(practice, related=related))


def show(request: Request, name: str) -> None:
    """Show the card of a practice."""
    practice = find_practice(request, name)
    offers = request.read(matching.offers_for_practice, practice_id=practice.id)
    citations = request.read(
        recommendation_commands.citing_practice, practice=practice.number
    )
    card = cards.card(
        practice,
        events=practices.allowed_events(request.deps.clock, request.caller, practice),
        related=[
            matching_messages.practice_offers(offers) if offers else "",
            recommendation_messages.related_list(citations) if citations else "",
        ],
        has_reviewers=request.read(reviews.has_reviewers),
    )
    if practice.number is not None:
        actions = request.read(
            action_queries.related_to, kind=RecordKind.PRACTICE, number=practice.number
        )
        card = with_actions(card, actions)
    request.reply(card)
