"""Shows, lists, exports and compares practices."""

from collections.abc import Iterable
from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.references import Kind
from bot.services import matching, practices, recommendations, reviews
from bot.services.actions import showing
from handlers.asking import Ask, Asking
from handlers.on_practices import COMMAND, find, pressed
from templates.actions.cards import with_actions
from templates.files import File
from templates.messages import Post
from templates.practices import buttons, cards, changes, files, listing


def register(on: Asking) -> None:
    """Register this module's listeners."""
    on.word(COMMAND, "mine", then=_mine)
    on.word(COMMAND, "show", then=show)
    on.action(buttons.READ, then=_open)
    on.word(COMMAND, "list", then=lambda ask, filters: ask.tell(_list(ask, filters)))
    on.word(COMMAND, "export", then=_export)
    on.word(COMMAND, "suggest", then=_suggest)
    on.action(listing.BEFORE, listing.AFTER, then=_turn)
    on.word(COMMAND, "compare", then=_compare)
    on.action(buttons.COMPARE, then=_compare_pressed)
    on.action(changes.FIRST, changes.SECOND, then=_version)
    on.action(changes.BEFORE, changes.AFTER, then=_turn_compared)


def _open(ask: Ask) -> None:
    ask, target = pressed(ask)
    practice = ask.read(practices.read, practice_id=target.practice_id)
    offers = ask.read(matching.of_practice, practice_id=practice.id)
    ask.open(cards.reading_view(practice, offers=offers))


def _mine(ask: Ask, _: str) -> None:
    ask.tell(cards.mine(ask.read(practices.mine)))


def show(ask: Ask, name: str) -> None:
    """Show the card of a practice."""
    practice = find(ask, name)
    card = cards.card(
        practice,
        possible=practices.possible(ask.deps.clock, ask.who, practice),
        offers=ask.read(matching.of_practice, practice_id=practice.id),
        has_reviewers=ask.read(reviews.has_reviewers),
        advice=ask.read(recommendations.resting_on, practice=practice.number),
    )
    if practice.number is not None:
        around = ask.read(showing.around, kind=Kind.PRACTICE, number=practice.number)
        card = with_actions(card, around)
    ask.tell(card)


def _turn(ask: Ask) -> None:
    ask.tell(_list(ask, *listing.read_place(ask.value)), instead=True)


def _list(ask: Ask, filters: str, offset: int = 0) -> Post:
    selection = ask.read(practices.chosen, filters=filters)
    return listing.listing(
        selection.practices,
        selection.filters,
        total=selection.total,
        themes=selection.themes,
        offset=offset,
    )


def _suggest(ask: Ask, _: str) -> None:
    suggestion = ask.read(practices.suggested)
    ask.tell(listing.suggestion(suggestion.practice, waiting=suggestion.waiting))


def _export(ask: Ask, asked: str) -> None:
    typed, _, filters = asked.partition(" ")
    kind, sig = files.read_format(typed), ask.who.sig
    if kind is None:
        ask.tell(files.which(typed))
        return
    selection = ask.read(practices.export, filters=filters)

    def make() -> Iterable[File]:
        yield files.file_of(
            kind,
            selection.practices,
            group=sig.name,
            filters=selection.filters,
            themes=selection.themes,
            referred=practices.referred(ask.deps.db, sig.id, selection.practices),
        )

    ask.send_files(make, files.sending(kind, len(selection.practices)))


def _compare(ask: Ask, typed: str) -> None:
    name, version = changes.read_words(typed)
    ask.open(_compared(ask, find(ask, name).id, version))


def _compare_pressed(ask: Ask) -> None:
    ask, target = pressed(ask)
    ask.open(_compared(ask, target.practice_id, target.revision))


def _version(ask: Ask) -> None:
    ask, target = pressed(ask)
    practice_id, number = target.practice_id, target.revision or 1
    practice, content = ask.read(
        practices.version, practice_id=practice_id, number=number
    )
    ask.open(cards.reading_view(replace(practice, content=content), version=number))


def _turn_compared(ask: Ask) -> None:
    ask.change(_compared(ask, *changes.read_shown(ask.view), offset=int(ask.value)))


def _compared(ask: Ask, which: int, version: int | None, *, offset: int = 0) -> View:
    comparison = ask.read(practices.compare, practice_id=which, version=version)
    return changes.compare_view(
        comparison.practice,
        comparison.before,
        first=comparison.first,
        fields=comparison.fields,
        themes=comparison.themes,
        offset=offset,
    )
