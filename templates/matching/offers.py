"""Needs and offers: their form, everybody's, one's own, and pairs that fit."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Annotated, Any

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.clusters import Theme
from bot.domain.matching import MAX_TEXT, Offer, OfferKind, Shown, Statement
from bot.domain.matching.pairs import Listed, Match
from bot.domain.practices import Practice
from bot.domain.references import Kind, label
from templates import forms, matching, pages
from templates.documents.words import long_date
from templates.forms import Remembered, Under
from templates.growing import Growing
from templates.messages import Content, Post, blocks_of, button, paragraph, row, section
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
NEW = "offer_new"
EDIT = "offer_edit"
CLOSE = "offer_close"
REOPEN = "offer_reopen"
SHOW: Mapping[Shown, str] = {shown: f"offer_show_{shown}" for shown in Shown}
BEFORE, AFTER = pages.turns("offer")
MATCHES = "match"
INTRODUCE = "match_introduce"
PAGE = 6
MATCH_PAGE = 4
_NAMES: Mapping[Shown, str] = {
    Shown.OURS: "Ours",
    Shown.ALL: "Everybody's",
    Shown.NEEDS: "Needs",
    Shown.OFFERS: "Offers",
}
_HEADS: Mapping[Shown, str] = {
    Shown.OURS: "Needs and offers of you and your cluster",
    Shown.ALL: "Open needs and offers of everybody",
    Shown.NEEDS: "What clusters look for",
    Shown.OFFERS: "What clusters offer",
}


@dataclass(frozen=True, kw_only=True)
class Form(Remembered):
    """What a form is about.

    ``nonce`` makes a repeated submission the same offer; ``offer_id`` is set when one
    is changed, ``version`` is the one that was opened. ``confirmed`` is the
    fingerprint of a text whose contact details were asked about.
    """

    nonce: Annotated[str, Under("n")] = ""
    sig_id: Annotated[int, Under("g")] = 0
    offer_id: Annotated[int | None, Under("o")] = None
    version: Annotated[int, Under("v")] = 1
    confirmed: Annotated[str, Under("w")] = ""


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
    blocks: list[Content] = [*_notes(warned, newer)]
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
    title = "Change it" if form.offer_id else "Need or offer"
    return Growing(forms.modal(OFFER_FORM, form, blocks, title=title), Offer)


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


def _notes(warned: Sequence[str], newer: Offer | None) -> list[str]:
    notes = []
    if newer is not None:
        notes.append(
            ":warning: *Somebody saved another text in the meantime:*\n"
            f"{matching.quoted(newer)}\nYours is below, as you typed it. *Save* puts "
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
    return notes


@dataclass(frozen=True, slots=True, kw_only=True)
class Place:
    """Which part of a list somebody looks at, and from where on."""

    shown: Shown = Shown.OURS
    offset: int = 0


def listing(lines: Sequence[Listed], place: Place, *, said: str = "") -> Post:
    """List needs and offers, a page at a time; ``said`` is what just happened."""
    page = pages.Page(lines, place.offset, PAGE)
    here = Place(shown=place.shown, offset=page.first)
    head = f"*{_HEADS[place.shown]}:* {_counted(page)}"
    if not lines:
        head += " Type `/sig offer` to state one."
    rows = [_row(line, here) for line in page.entries]
    turning = row(*page.buttons("offer", lambda at: f"{here.shown}:{at}"))
    shown = _filters(place.shown), rows, turning
    return Post.of(said, head, shown, text=f"{said} {head}".strip())


def saved(offer: Offer) -> Post:
    """Confirm what was stated or changed."""
    printed = (
        "It may be listed in the white paper's annex."
        if offer.may_print
        else "It is not printed in the white paper."
    )
    text = (
        f"*Saved until {long_date(offer.until)}.* Members of the group can read it. "
        f"{printed} `/sig match` shows what fits."
    )
    place = _value(offer.id, Place())
    return Post.of(
        text,
        matching.statement(offer),
        button("Edit", EDIT, place),
        button("Close", CLOSE, place),
        button("All of ours", SHOW[Shown.OURS], Shown.OURS, 0),
    )


def closed(offer: Offer) -> str:
    """Say that it is closed."""
    what = "need" if offer.kind is OfferKind.NEED else "offer"
    return f"Closed. This {what} is compared no more; *Re-open* brings it back."


def reopened(offer: Offer) -> str:
    """Say that it is open again, and until when."""
    return f"Open again until {long_date(offer.until)}. *Edit* changes that day."


def matches(found: Sequence[Match], *, offset: int = 0, said: str = "") -> Post:
    """List pairs that fit, the best first, a page at a time."""
    if not found:
        text = (
            f"{said} Nothing fits at the moment. State what your cluster looks for or "
            "offers with `/sig offer`: I compare all clusters each time you ask."
        ).strip()
        return paragraph(text)
    page = pages.Page(found, offset, MATCH_PAGE)
    head = f"*Needs and offers that fit:* {_counted(page)}"
    rows = [_pair(match, page.first) for match in page.entries]
    text = f"{said} {head}".strip()
    return Post.of(said, head, rows, page.buttons(MATCHES), text=text)


def asked(match: Match) -> str:
    """Say what follows after somebody asked for an introduction."""
    need, offer = matching.cluster(match.pair.need), matching.cluster(match.pair.offer)
    return (
        f"I ask the two people of *{need}* and *{offer}* privately. If both agree, I "
        "introduce them; you need not do anything more."
    )


def read_place(value: str) -> Place:
    """Read which part of the list a button keeps."""
    shown, _, offset = value.partition(":")
    return Place(shown=Shown(shown), offset=int(offset))


def read_row(value: str) -> tuple[int, Place]:
    """Read which need or offer a button is about, and where the list stood."""
    offer_id, _, place = value.partition(":")
    return int(offer_id), read_place(place)


def _value(offer_id: int, place: Place) -> str:
    return f"{offer_id}:{place.shown}:{place.offset}"


def _counted(page: pages.Page[Any]) -> str:
    if len(page.entries) == page.total:
        return f"{page.total or 'none yet'}."
    return f"{page.total}, here {page.first + 1} to {page.first + len(page.entries)}."


def _filters(shown: Shown) -> list[Block]:
    buttons = [
        button(name, SHOW[each], each, 0, style="primary" if each is shown else None)
        for each, name in _NAMES.items()
    ]
    return row(*buttons, button("New", NEW))


def _row(line: Listed, place: Place) -> list[Block]:
    offer = line.offer
    text = matching.statement(offer)
    if not line.is_open:
        text = f"_Closed._ {text}"
    elif line.may_change:
        text += "\n_May be printed._" if offer.may_print else "\n_Not printed._"
    value = _value(offer.id, place)
    buttons = []
    if line.may_change:
        buttons.append(button("Edit", EDIT, value))
    if line.may_close:
        buttons.append(button("Close", CLOSE, value))
    if line.may_change and not line.is_open:
        buttons.append(button("Re-open", REOPEN, value))
    return blocks_of(text, buttons)


def _pair(match: Match, offset: int) -> list[Block]:
    need, offer = match.pair.need, match.pair.offer
    text = f"{matching.statement(need)}\n{matching.statement(offer)}"
    if match.can_ask:
        value = f"{need.id}:{offer.id}:{offset}"
        return blocks_of(text, button("Introduce them", INTRODUCE, value))
    # A no looks like an answer that is still to come.
    is_done = match.introduction is not None and match.introduction.is_agreed
    done = (
        "They are introduced" if is_done else "Both were asked privately; they decide"
    )
    return [section(f"{text}\n_{done}._")]
