"""The form and lists for offers and requests, and the list of matches."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Annotated, Any

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.common.references import RecordKind, label
from bot.domain.group.clusters import Theme
from bot.domain.matching import (
    MAX_TEXT,
    Offer,
    OfferFilter,
    OfferInput,
    OfferKind,
    OfferListEntry,
    OfferMatch,
)
from bot.domain.practices import Practice
from templates.common import forms, pagination
from templates.common.button_values import ButtonValue
from templates.common.buttons import command_button
from templates.common.expandable import ExpandableModal
from templates.common.forms import ModalState, StateKey
from templates.common.messages import (
    Content,
    Post,
    blocks_of,
    button,
    paragraph,
    row,
    section,
)
from templates.common.options import MAX_OPTIONS, option
from templates.common.text import mrkdwn
from templates.common.words import count, long_date
from templates.matching import messages as matching_messages

OFFER_FORM = "offer_form"
PRACTICE_SEARCH = "offer_practice"
_KINDS: Mapping[str, str] = {
    OfferKind.NEED: "Request: we're looking for something",
    OfferKind.OFFER: "Offer: we can provide something",
}
_PRINT = {"print": "It may be listed in the white paper's annex."}
_PRINT_HINT = {
    "print": "Only your organisation is named. You can untick this at any time."
}
_TEXT_HINT = (
    f"One or two sentences, up to {MAX_TEXT} characters. For example: A hospital to "
    "trial our remote heart check for six months."
)
_UNTIL_HINT = "It closes automatically after this date. Up to two years from now."
_PRACTICE_HINT = "One of your cluster's practices, or any accepted public practice."
NEW = "offer_new"
EDIT = "offer_edit"
CLOSE = "offer_close"
REOPEN = "offer_reopen"
SHOW: Mapping[OfferFilter, str] = {
    offer_filter: f"offer_show_{offer_filter}" for offer_filter in OfferFilter
}
BEFORE, AFTER = pagination.paging_action_ids("offer")
MATCHES = "match"
INTRODUCE = "match_introduce"
PAGE = 6
MATCH_PAGE = 4
_FILTER_LABELS: Mapping[OfferFilter, str] = {
    OfferFilter.OURS: "Ours",
    OfferFilter.ALL: "All",
    OfferFilter.NEEDS: "Requests",
    OfferFilter.OFFERS: "Offers",
}
_HEADINGS: Mapping[OfferFilter, str] = {
    OfferFilter.OURS: "Your cluster's offers and requests",
    OfferFilter.ALL: "All open offers and requests",
    OfferFilter.NEEDS: "Open requests",
    OfferFilter.OFFERS: "Open offers",
}


@dataclass(frozen=True, kw_only=True)
class OfferModalState(ModalState):
    """The state of the offer modal.

    ``nonce`` makes a repeated submission idempotent. ``offer_id`` is set when editing,
    and ``version`` is the version that was opened. ``confirmed`` is the fingerprint of
    a text for which the contact details warning has been shown.
    """

    nonce: Annotated[str, StateKey("n")] = ""
    sig_id: Annotated[int, StateKey("g")] = 0
    offer_id: Annotated[int | None, StateKey("o")] = None
    version: Annotated[int, StateKey("v")] = 1
    confirmed: Annotated[str, StateKey("w")] = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class OfferFormValues:
    """The form's values; ``practice`` is the label of the selected practice."""

    values: OfferInput = field(default_factory=OfferInput)
    practice: str = ""


def offer_modal(
    state: OfferModalState,
    form: OfferFormValues,
    themes: Sequence[Theme],
    *,
    contacts: Sequence[str] = (),
    newer: Offer | None = None,
) -> View:
    """Return the prefilled form, with any warnings at the top."""
    values = form.values
    labels = {theme.slug: theme.label for theme in themes}
    theme = values.theme if values.theme in labels else None
    number = values.practice_id
    name = form.practice or f"Practice {values.practice_id}"
    blocks: list[Content] = [*_warnings(contacts, newer)]
    if not state.offer_id:
        blocks.append(forms.radios("kind", "Type", _KINDS, values.kind, required=True))
    if themes:
        blocks.append(forms.menu("theme", "Theme", labels, theme, required=True))
    blocks += [
        forms.text(
            "text",
            "Description",
            values.text,
            limit=MAX_TEXT,
            lines=True,
            hint=_TEXT_HINT,
            required=True,
        ),
        forms.date_picker(
            "until", "Open until", values.until, hint=_UNTIL_HINT, required=True
        ),
        forms.external_select(
            "practice",
            "Related practice",
            PRACTICE_SEARCH,
            option(str(number), name) if number else None,
            placeholder="Search by number or title",
            hint=_PRACTICE_HINT,
        ),
        forms.checkboxes(
            "print",
            "White paper",
            _PRINT,
            _PRINT if values.may_print else (),
            descriptions=_PRINT_HINT,
        ),
    ]
    title = "Edit offer or request" if state.offer_id else "New offer or request"
    return ExpandableModal(forms.modal(OFFER_FORM, state, blocks, title=title), Offer)


def form_values(offer: Offer) -> OfferFormValues:
    """Return the form's values for editing an existing offer or request."""
    number = offer.practice_number
    return OfferFormValues(
        values=OfferInput(
            kind=offer.kind,
            theme=offer.theme,
            text=offer.text,
            until=offer.until,
            practice_id=offer.practice_id,
            may_print=offer.may_print,
        ),
        practice=label(RecordKind.PRACTICE, number) if number else "",
    )


def read_form_values(submitted: Mapping[str, Any]) -> OfferFormValues:
    """Return the values of the submitted form."""
    values: dict[str, Any] = forms.read_values(submitted)
    kind, until, practice = (values.get(name) for name in ("kind", "until", "practice"))
    return OfferFormValues(
        values=OfferInput(
            kind=OfferKind(kind) if kind else None,
            theme=values.get("theme"),
            text=values.get("text") or "",
            until=date.fromisoformat(until) if until else None,
            practice_id=int(practice) if practice else None,
            may_print=bool(values.get("print")),
        ),
        practice=forms.read_selected_label(submitted, "practice"),
    )


def practice_options(practices: Sequence[Practice]) -> list[dict[str, Any]]:
    """Return practices as options for the search menu."""
    return [
        option(str(practice.id), f"{practice.ref} {practice.content.title}").to_dict()
        for practice in practices[:MAX_OPTIONS]
    ]


def _warnings(contacts: Sequence[str], newer: Offer | None) -> list[str]:
    notes = []
    if newer is not None:
        notes.append(
            ":warning: *Someone else saved a different text while you were "
            f"editing:*\n{matching_messages.quote(newer)}\nYour text is below. Select "
            "*Save* to replace theirs."
        )
    if contacts:
        details = ", ".join(mrkdwn(contact) for contact in contacts)
        notes.append(
            f":warning: *This looks like contact details: {details}.* Everyone in the "
            "group can read the text, and it becomes public if you include it in the "
            "white paper. You don't need to give them, as I'll make the "
            "introductions. Remove them, or select *Save* again to keep them."
        )
    return notes


@dataclass(frozen=True, slots=True, kw_only=True)
class OfferListPosition:
    """The filter and offset of the list being viewed."""

    filter: OfferFilter = OfferFilter.OURS
    offset: int = 0


class OfferPageButton(ButtonValue, template="{filter}:{offset}"):
    """A page of the list of offers and requests."""

    filter: OfferFilter
    offset: int = 0

    @property
    def position(self) -> OfferListPosition:
        """The page to show."""
        return OfferListPosition(filter=self.filter, offset=self.offset)


class OfferButton(ButtonValue, template="{offer_id}:{filter}:{offset}"):
    """An offer or request, and the page that lists it."""

    offer_id: int
    filter: OfferFilter
    offset: int

    @property
    def position(self) -> OfferListPosition:
        """The page to show."""
        return OfferListPosition(filter=self.filter, offset=self.offset)


class MatchButton(ButtonValue, template="{need_id}:{offer_id}:{offset}"):
    """A request, the offer that matches it, and the page that lists them."""

    need_id: int
    offer_id: int
    offset: int


def listing(
    entries: Sequence[OfferListEntry], position: OfferListPosition, *, notice: str = ""
) -> Post:
    """List one page of offers and requests; ``notice`` confirms the last action."""
    page = pagination.ListPage(entries, position.offset, PAGE)
    current = OfferListPosition(filter=position.filter, offset=page.first)
    head = f"*{_HEADINGS[position.filter]}:* {_page_range(page)}"
    if not entries:
        head += " Select *New* to add one."
    rows = [_row(entry, current) for entry in page.entries]
    paging = row(
        *page.buttons(
            "offer", lambda at: OfferPageButton(filter=current.filter, offset=at)
        )
    )
    body = _filters(position.filter), rows, paging
    return Post.of(notice, head, body, text=f"{notice} {head}".strip())


def saved(offer: Offer, counterparts: Sequence[Offer] = ()) -> Post:
    """Confirm that an offer or request has been saved, and show its best match."""
    consent_note = (
        "It may be listed in the white paper's annex."
        if offer.may_print
        else "It won't appear in the white paper."
    )
    text = (
        f"*Saved and open until {long_date(offer.until)}.* Members of the group can "
        f"read it. {consent_note}"
    )
    value = _value(offer.id, OfferListPosition())
    return Post.of(
        text,
        matching_messages.offer_text(offer),
        _best_match(offer, counterparts),
        button("Edit", EDIT, value),
        button("Close", CLOSE, value),
        button(
            "View our list",
            SHOW[OfferFilter.OURS],
            OfferPageButton(filter=OfferFilter.OURS),
        ),
    )


def _best_match(offer: Offer, counterparts: Sequence[Offer]) -> Block:
    noun = "offer" if offer.kind is OfferKind.NEED else "request"
    if not counterparts:
        return section(f"No open {noun} matches it yet.")
    head = f"*It matches {count(len(counterparts), noun)}.*"
    if len(counterparts) > 1:
        head += " This is the closest:"
    return section(
        f"{head}\n{matching_messages.offer_text(counterparts[0])}",
        command_button("View matches", "/sig match", offer.sig_id),
    )


def closed(offer: Offer) -> str:
    """Confirm that an offer or request has been closed."""
    noun = "request" if offer.kind is OfferKind.NEED else "offer"
    return (
        f"Closed. This {noun} will no longer be matched. Select *Reopen* to restore it."
    )


def reopened(offer: Offer) -> str:
    """Confirm that an offer or request has been reopened."""
    return f"Reopened until {long_date(offer.until)}. Select *Edit* to change the date."


def matches(
    offer_matches: Sequence[OfferMatch], *, offset: int = 0, notice: str = ""
) -> Post:
    """List one page of matches, best first."""
    if not offer_matches:
        text = (
            f"{notice} There are no matches at the moment. Add what your cluster "
            "offers or is looking for."
        ).strip()
        return paragraph(text, button("New offer or request", NEW))
    page = pagination.ListPage(offer_matches, offset, MATCH_PAGE)
    head = f"*Matching offers and requests:* {_page_range(page)}"
    rows = [_pair(match, page.first) for match in page.entries]
    text = f"{notice} {head}".strip()
    return Post.of(notice, head, rows, page.buttons(MATCHES), text=text)


def introduction_requested(match: OfferMatch) -> str:
    """Confirm that an introduction has been requested."""
    need = matching_messages.cluster_name(match.pair.need)
    offer = matching_messages.cluster_name(match.pair.offer)
    return (
        f"I'll ask the contacts at *{need}* and *{offer}* privately, and introduce "
        "them if both agree. You don't need to do anything else."
    )


def _value(offer_id: int, position: OfferListPosition) -> OfferButton:
    return OfferButton(
        offer_id=offer_id, filter=position.filter, offset=position.offset
    )


def _page_range(page: pagination.ListPage[Any]) -> str:
    if len(page.entries) == page.total:
        return f"{page.total or 'none yet'}."
    return f"{page.first + 1} to {page.first + len(page.entries)} of {page.total}."


def _filters(offer_filter: OfferFilter) -> list[Block]:
    buttons = [
        button(
            name,
            SHOW[choice],
            OfferPageButton(filter=choice),
            style="primary" if choice is offer_filter else None,
        )
        for choice, name in _FILTER_LABELS.items()
    ]
    return row(*buttons, button("New", NEW))


def _row(entry: OfferListEntry, position: OfferListPosition) -> list[Block]:
    offer = entry.offer
    text = matching_messages.offer_text(offer)
    if not entry.is_open:
        text = f"_Closed._ {text}"
    elif entry.may_change:
        text += (
            "\n_May appear in the white paper._"
            if offer.may_print
            else "\n_Won't appear in the white paper._"
        )
    value = _value(offer.id, position)
    buttons = []
    if entry.may_change:
        buttons.append(button("Edit", EDIT, value))
    if entry.may_close:
        buttons.append(button("Close", CLOSE, value))
    if entry.may_change and not entry.is_open:
        buttons.append(button("Reopen", REOPEN, value))
    return blocks_of(text, buttons)


def _pair(match: OfferMatch, offset: int) -> list[Block]:
    need = match.pair.need
    offer = match.pair.offer
    text = (
        f"{matching_messages.offer_text(need)}\n{matching_messages.offer_text(offer)}"
    )
    if match.can_ask:
        value = MatchButton(need_id=need.id, offer_id=offer.id, offset=offset)
        return blocks_of(text, button("Introduce them", INTRODUCE, value))
    # A refusal is shown as pending, so that it stays private.
    is_done = match.introduction is not None and match.introduction.is_agreed
    status = "They've been introduced" if is_done else "Both have been asked privately"
    return [section(f"{text}\n_{status}._")]
