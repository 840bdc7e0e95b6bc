"""The form of a need or an offer, written and read here."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.clusters import Theme
from bot.domain.matching import MAX_TEXT, Offer, OfferKind, Statement
from bot.domain.practices import Practice
from bot.domain.references import Kind, label
from templates import forms
from templates.growing import Growing
from templates.matching import asking
from templates.messages import section
from templates.options import MOST, option
from templates.text import mrkdwn

OFFER_FORM = "offer_form"
PRACTICE_SEARCH = "offer_practice"
_KINDS: Mapping[str, str] = {
    OfferKind.NEED: "We are looking for something",
    OfferKind.OFFER: "We offer something",
}
_PRINT = {"print": "It may be listed in the white paper's annex."}
_PRINTED = {"print": "It names your organisation, never you. Untick it at any time."}
_TEXT_HINT = (
    f"One or two sentences, up to {MAX_TEXT} characters, for example: A hospital that "
    "tries our remote heart check for six months."
)
_UNTIL_HINT = "Its last day; after it, it is closed by itself. At most two years ahead."
_PRACTICE_HINT = (
    "A practice of your cluster, or one that is accepted and open to everybody."
)
_LETTERS = {
    "nonce": "n",
    "sig_id": "g",
    "offer_id": "o",
    "version": "v",
    "confirmed": "w",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Form:
    """What a form is about; travels in the view's ``private_metadata``.

    ``nonce`` makes a repeated submission the same offer; ``offer_id`` is set when one
    is changed, ``version`` is the one that was opened. ``confirmed`` is the
    fingerprint of a text whose contact details were asked about.
    """

    nonce: str = ""
    sig_id: int = 0
    offer_id: int | None = None
    version: int = 1
    confirmed: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Filled:
    """What stands in the form; ``practice`` is the name of the one that is chosen."""

    statement: Statement = field(default_factory=Statement)
    practice: str = ""


def view(
    form: Form,
    filled: Filled,
    themes: Sequence[Theme],
    *,
    warned: Sequence[str] = (),
    newer: Offer | None = None,
) -> View:
    """Return the form with what is known so far, and what to think about on top."""
    said, labels = filled.statement, {each.slug: each.label for each in themes}
    theme = said.theme if said.theme in labels else None
    number, name = said.practice_id, filled.practice or f"Practice {said.practice_id}"
    blocks: list[Block] = [*_notes(warned, newer)]
    if not form.offer_id:
        blocks.append(
            forms.radios("kind", "What is it?", _KINDS, said.kind, required=True)
        )
    if themes:
        blocks.append(forms.menu("theme", "Theme", labels, theme, required=True))
    blocks += [
        forms.text(
            "text",
            "What exactly?",
            said.text,
            limit=MAX_TEXT,
            lines=True,
            hint=_TEXT_HINT,
            required=True,
        ),
        forms.day("until", "Until", said.until, hint=_UNTIL_HINT, required=True),
        forms.search(
            "practice",
            "Does it belong to a practice?",
            PRACTICE_SEARCH,
            option(str(number), name) if number else None,
            placeholder="Type a number or a word of its title",
            hint=_PRACTICE_HINT,
        ),
        forms.ticks(
            "print",
            "White paper",
            _PRINT,
            _PRINT if said.may_print else (),
            meaning=_PRINTED,
        ),
    ]
    meta = forms.written(form, _LETTERS)
    title = "Change it" if form.offer_id else "Need or offer"
    shown = forms.dialog(OFFER_FORM, meta, blocks, title=title, submit="Save")
    return Growing(shown, Offer)


def filled_with(offer: Offer) -> Filled:
    """Return the form's contents for changing what was stated before."""
    number = offer.practice_number
    return Filled(
        statement=Statement(
            kind=offer.kind,
            theme=offer.theme,
            text=offer.text,
            until=offer.until,
            practice_id=offer.practice_id,
            may_print=offer.may_print,
        ),
        practice=label(Kind.PRACTICE, number) if number else "",
    )


def read_form(submitted: Mapping[str, Any]) -> Form:
    """Read what the view is about."""
    return forms.read_as(Form, _LETTERS, submitted)


def read_filled(submitted: Mapping[str, Any]) -> Filled:
    """Read what somebody entered."""
    typed: dict[str, Any] = forms.read_typed(submitted)
    kind, until, practice = (typed.get(each) for each in ("kind", "until", "practice"))
    return Filled(
        statement=Statement(
            kind=OfferKind(kind) if kind else None,
            theme=typed.get("theme"),
            text=typed.get("text") or "",
            until=date.fromisoformat(until) if until else None,
            practice_id=int(practice) if practice else None,
            may_print=bool(typed.get("print")),
        ),
        practice=forms.read_word(submitted, "practice"),
    )


def practice_options(practices: Sequence[Practice]) -> list[dict[str, Any]]:
    """Return practices as the options of the search."""
    return [
        option(str(each.id), f"{each.ref} {each.content.title}").to_dict()
        for each in practices[:MOST]
    ]


def _notes(warned: Sequence[str], newer: Offer | None) -> list[Block]:
    notes = []
    if newer is not None:
        notes.append(
            ":warning: *Somebody saved another text in the meantime:*\n"
            f"{asking.quoted(newer)}\nYours is below, as you typed it. *Save* puts "
            "it in the place of theirs."
        )
    if warned:
        listed = ", ".join(mrkdwn(each) for each in warned)
        notes.append(
            f":warning: *This looks like contact details: {listed}.* Everybody in the "
            "group reads the text, and everybody at all if you tick the white paper. "
            "Nobody needs them to reach you: I introduce people who both want it. "
            "Take them out, or press *Save* again to keep them."
        )
    return [section(note) for note in notes]
