"""Needs and offers as lists: everybody's, one's own, and pairs that fit."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from slack_sdk.models.blocks import Block

from bot.domain.matching import Listed, Match, Offer, OfferKind, Shown
from templates import pages
from templates.documents.words import long_date
from templates.matching import asking
from templates.messages import Post, button, paragraph, row, section

NEW = "offer_new"
EDIT = "offer_edit"
CLOSE = "offer_close"
REOPEN = "offer_reopen"
SHOW: Mapping[Shown, str] = {shown: f"offer_show_{shown}" for shown in Shown}
BEFORE = "offer_page_before"
AFTER = "offer_page_after"
INTRODUCE = "match_introduce"
MATCH_BEFORE = "match_page_before"
MATCH_AFTER = "match_page_after"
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


@dataclass(frozen=True, slots=True, kw_only=True)
class Place:
    """Which part of a list somebody looks at, and from where on."""

    shown: Shown = Shown.OURS
    offset: int = 0


def listing(lines: Sequence[Listed], place: Place, *, said: str = "") -> Post:
    """List needs and offers, a page at a time; ``said`` is what just happened."""
    offset = pages.start_of(len(lines), place.offset, PAGE)
    here = Place(shown=place.shown, offset=offset)
    page = lines[offset : offset + PAGE]
    head = f"*{_HEADS[place.shown]}:* {_counted(len(lines), offset, len(page))}"
    if not lines:
        head += " Type `/sig offer` to state one."
    blocks: list[Block] = [section(said)] if said else []
    blocks += [section(head), *_filters(place.shown)]
    for line in page:
        blocks += _row(line, here)
    blocks += _pager((BEFORE, AFTER), len(lines), here)
    return Post(text=f"{said} {head}".strip(), blocks=blocks)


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
    buttons = [
        button("Edit", EDIT, place),
        button("Close", CLOSE, place),
        button("All of ours", SHOW[Shown.OURS], f"{Shown.OURS}:0"),
    ]
    return Post(
        text=text,
        blocks=[
            section(text),
            section(asking.statement(offer)),
            *row(*buttons),
        ],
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
    offset = pages.start_of(len(found), offset, MATCH_PAGE)
    page = found[offset : offset + MATCH_PAGE]
    head = f"*Needs and offers that fit:* {_counted(len(found), offset, len(page))}"
    blocks: list[Block] = [section(said)] if said else []
    blocks.append(section(head))
    for match in page:
        blocks += _pair(match, offset)
    actions = (MATCH_BEFORE, MATCH_AFTER)
    blocks += row(*pages.turning(actions, offset, len(found), size=MATCH_PAGE))
    return Post(text=f"{said} {head}".strip(), blocks=blocks)


def asked(match: Match) -> str:
    """Say what follows after somebody asked for an introduction."""
    need, offer = (
        asking.cluster(match.pair.need),
        asking.cluster(match.pair.offer),
    )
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


def read_pair(value: str) -> tuple[int, int, int]:
    """Read which need and offer an [Introduce them] button is about, and the page."""
    need_id, offer_id, offset = value.split(":")
    return int(need_id), int(offer_id), int(offset)


def _value(offer_id: int, place: Place) -> str:
    return f"{offer_id}:{place.shown}:{place.offset}"


def _counted(total: int, offset: int, shown: int) -> str:
    if total == 0:
        return "none yet."
    if shown == total:
        return f"{total}."
    return f"{total}, here {offset + 1} to {offset + shown}."


def _filters(shown: Shown) -> list[Block]:
    buttons = [
        button(
            name, SHOW[each], f"{each}:0", style="primary" if each is shown else None
        )
        for each, name in _NAMES.items()
    ]
    return row(*buttons, button("New", NEW))


def _row(line: Listed, place: Place) -> list[Block]:
    offer = line.offer
    text = asking.statement(offer)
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
    return [section(text), *row(*buttons)]


def _pager(actions: tuple[str, str], total: int, place: Place) -> list[Block]:
    turning = pages.turning(
        actions, place.offset, total, value=lambda at: f"{place.shown}:{at}", size=PAGE
    )
    return row(*turning)


def _pair(match: Match, offset: int) -> list[Block]:
    need, offer = match.pair.need, match.pair.offer
    text = f"{asking.statement(need)}\n{asking.statement(offer)}"
    if match.can_ask:
        value = f"{need.id}:{offer.id}:{offset}"
        return [section(text), *row(button("Introduce them", INTRODUCE, value))]
    return [section(f"{text}\n_{_state(match)}_")]


def _state(match: Match) -> str:
    """Say what was done; a no looks like an answer that is still to come."""
    introduction = match.introduction
    if introduction is not None and introduction.is_agreed:
        return "They are introduced."
    return "Both were asked privately; they decide."
