"""`/practice accept`, `reject`, `withdraw` and `supersede`."""

from functools import partial

from bot.domain.practices.practice import Practice, PracticeEvent
from bot.domain.practices.reviews import parse_label
from bot.domain.references import Kind, parse
from bot.services import practices
from handlers.asking import Ask, Asking
from handlers.on_practices import COMMAND, find, has_moved_on, pressed
from templates.messages import Post
from templates.practices import asides, buttons, news


def register(on: Asking) -> None:
    """Register this module's listeners."""
    on.word(COMMAND, "accept", then=_accept_named)
    on.word(COMMAND, "withdraw", then=_ask_to_withdraw)
    on.action(buttons.ACCEPT, then=_accept_pressed)
    on.action(buttons.WITHDRAW, then=_withdraw)
    for word, button, event in (
        ("reject", buttons.REJECT, PracticeEvent.REJECT),
        ("supersede", buttons.SUPERSEDE, PracticeEvent.SUPERSEDE),
    ):
        on.word(COMMAND, word, then=partial(_ask_named, event))
        on.action(button, then=partial(_ask_pressed, event))
    on.form(asides.REJECT_FORM, take=_take_rejection)
    on.form(asides.SUPERSEDE_FORM, take=_take_successor)


def _accept_named(ask: Ask, typed: str) -> None:
    name, _, label_text = typed.partition(" ")
    practice_id, label = find(ask, name).id, parse_label(label_text)
    practice = ask.save(practices.accept, practice_id=practice_id, label=label)
    ask.tell(news.accepted_for_actor(practice, asked=label))


def _accept_pressed(ask: Ask) -> None:
    ask, target = pressed(ask)
    if not has_moved_on(ask, target, PracticeEvent.RULE):
        practice_id, revision = target.practice_id, target.revision
        practice = ask.save(
            practices.accept, practice_id=practice_id, revision=revision
        )
        ask.tell(news.accepted_for_actor(practice))


def _ask_named(event: PracticeEvent, ask: Ask, typed: str) -> None:
    name, _, more = typed.partition(" ")
    _ask(ask, find(ask, name), event, more)


def _ask_pressed(event: PracticeEvent, ask: Ask) -> None:
    ask, target = pressed(ask)
    if not has_moved_on(ask, target, event):
        _ask(ask, ask.read(practices.read, practice_id=target.practice_id), event)


def _ask(ask: Ask, practice: Practice, event: PracticeEvent, typed: str = "") -> None:
    """Open the modal that asks for a rejection's reason, or for the successor."""
    practices.require_possible(ask.deps.clock, ask.who, practice, event)
    if event is PracticeEvent.REJECT:
        ask.open(asides.reject_form(practice, reason=typed))
    else:
        newer = typed.removeprefix("by ").strip()
        ask.open(asides.supersede_form(practice, newer=newer))


def _take_rejection(ask: Ask) -> Post:
    reason = ask.text("reason")
    practice = ask.save(
        practices.reject, practice_id=ask.about.record_id, reason=reason
    )
    return news.rejected_for_actor(practice)


def _ask_to_withdraw(ask: Ask, name: str) -> None:
    practice = find(ask, name)
    practices.require_steppable(
        ask.deps.clock, ask.who, practice, PracticeEvent.WITHDRAW
    )
    ask.tell(news.ask_to_withdraw(practice))


def _withdraw(ask: Ask) -> None:
    ask, target = pressed(ask)
    practice = ask.save(practices.withdraw, practice_id=target.practice_id)
    ask.tell(news.withdrawn(practice), instead=True)


def _take_successor(ask: Ask) -> Post:
    newer = parse(ask.text("newer"), Kind.PRACTICE)
    old = ask.save(practices.supersede, practice_id=ask.about.record_id, newer=newer)
    return news.superseded_for_actor(old)
