"""Messages about offers and requests, and about the introductions between them."""

import re
from collections.abc import Mapping, Sequence

from slack_sdk.models.blocks import ButtonElement

from bot.domain.common.references import RecordKind, label
from bot.domain.matching import (
    AgreedIntroduction,
    DirectIntroduction,
    IntroductionRequest,
    IntroductionStatus,
    Offer,
    OfferKind,
)
from templates.common.button_values import ButtonValue
from templates.common.messages import Post, button, truncate_list
from templates.common.text import mrkdwn, truncate
from templates.common.words import long_date

# The text has at most 300 characters, but escaping can make it five times as long.
_TEXT_LIMIT = 900
_NAME_LIMIT = 150
# Shorter limits for the practice card, which is already long.
_LINE_LIMIT = 300
_MAX_LINES = 5
_EMPTY_LINES = re.compile(r"\n\s*\n")
VERBS: Mapping[OfferKind, str] = {
    OfferKind.NEED: "is looking for",
    OfferKind.OFFER: "offers",
}
OUR_VERBS: Mapping[OfferKind, str] = {
    OfferKind.NEED: "Your cluster is looking for",
    OfferKind.OFFER: "Your cluster offers",
}
YES = "introduction_yes"
NO = "introduction_no"
_STATUS_TEXTS: Mapping[IntroductionStatus, str] = {
    IntroductionStatus.ASKED: (
        "*Would you like an introduction?* If you both say yes, I'll start a direct "
        "message between you, which can't be undone. Until then, neither of you will "
        "see the other's name, and you can decline without giving a reason."
    ),
    IntroductionStatus.WAITING: (
        "*You said yes.* If the other person agrees too, I'll start a direct message "
        "between you. You can change your mind until then."
    ),
    IntroductionStatus.DECLINED: (
        "*You declined.* You can change your mind until the other person replies."
    ),
    IntroductionStatus.INTRODUCED: (
        "*You both agreed.* I'll introduce you in a separate message."
    ),
    IntroductionStatus.NOT_NOW: (
        "*Thank you for saying yes.* The other person has declined for now. I won't "
        "ask about this match again."
    ),
    IntroductionStatus.OVER: "*You declined.* I won't ask about this match again.",
    IntroductionStatus.CLOSED: (
        "*No reply needed:* the offer or the request has been closed or has expired."
    ),
    IntroductionStatus.GONE: (
        "*I can't introduce you:* the contact no longer represents the other cluster, "
        "or can't be reached. Ask in the group's channel who has taken over."
    ),
}


class IntroductionButton(ButtonValue, template="{introduction_id}:{sig_id}"):
    """The introduction that a contact agrees to or declines."""

    introduction_id: int
    sig_id: int


def cluster_name(offer: Offer) -> str:
    """Return the cluster's name as mrkdwn."""
    return truncate(mrkdwn(offer.cluster_name), _NAME_LIMIT)


def quote(offer: Offer) -> str:
    """Return the text as a quotation."""
    text = truncate(mrkdwn(_EMPTY_LINES.sub("\n", offer.text)), _TEXT_LIMIT)
    return "> " + text.replace("\n", "\n> ")


def details_line(offer: Offer) -> str:
    """Return the theme, expiry date and related practice on one line."""
    parts = [
        mrkdwn(offer.theme_label),
        f"until {long_date(offer.until)}",
        label(RecordKind.PRACTICE, offer.practice_number)
        if offer.practice_number
        else "",
    ]
    return truncate(" · ".join(part for part in parts if part), _NAME_LIMIT)


def practice_offers(offers: Sequence[Offer]) -> str:
    """List a practice's offers and requests for its card, one per line."""
    lines = [
        (
            f"• {cluster_name(offer)} {VERBS[offer.kind]}: "
            f"{truncate(mrkdwn(offer.text), _LINE_LIMIT)} (until "
            f"{long_date(offer.until)})"
        )
        for offer in offers
    ]
    lines = truncate_list(lines, _MAX_LINES, "… and {} more: `/sig offer list`")
    return "\n".join(("*Offers and requests*", *lines))


def offer_text(offer: Offer) -> str:
    """Return the cluster, details and text of an offer or request."""
    head = f"*{cluster_name(offer)}* {VERBS[offer.kind]}"
    return f"{head} ({details_line(offer)}):\n{quote(offer)}"


def introduction_request(request: IntroductionRequest) -> Post:
    """Ask one side whether they want an introduction, or show its current status."""
    other = request.other
    ours = f"{OUR_VERBS[request.side]}:\n{quote(request.own)}"
    their_heading = f"{cluster_name(other)} {VERBS[other.kind]}"
    theirs = f"*{their_heading}* ({details_line(other)}):\n{quote(other)}"
    status = _STATUS_TEXTS[request.status]
    text = f"{status} {their_heading}:\n{quote(other)}"
    return Post.of(f"{ours}\n{theirs}", status, _buttons(request), text=text)


def introduction(agreed: AgreedIntroduction) -> Post:
    """Introduce two people in a group direct message."""
    need = agreed.need
    offer = agreed.offer
    requester = f"<@{agreed.need_user}>"
    provider = f"<@{agreed.offer_user}>"
    text = (
        f"Hello {requester} and {provider}, you both agreed to be introduced.\n"
        f"{requester}, {offer_text(need)}\n{provider}, {offer_text(offer)}\n"
        "Over to you. I won't take part in this conversation."
    )
    short = (
        f"You both agreed to be introduced: {cluster_name(need)} and "
        f"{cluster_name(offer)}."
    )
    return Post.of(text, text=short)


def direct_introduction(intro: DirectIntroduction) -> Post:
    """Tell one side of an agreed introduction how to contact the other."""
    ours = f"{OUR_VERBS[intro.own.kind]}:\n{quote(intro.own)}"
    theirs = offer_text(intro.other)
    if intro.other_user is None:
        headline = (
            "*You both agreed, but the other person has since left*, so I can't "
            "introduce you. Ask in the group's channel who now represents "
            f"{cluster_name(intro.other)}."
        )
    else:
        headline = (
            f"*You both agreed.* Your contact at {cluster_name(intro.other)} is "
            f"<@{intro.other_user}>. Click their name and select *Message*. I've given "
            "them your name too."
        )
        if intro.may_be_unreachable:
            headline += (
                " Slack says one of the two accounts can't be reached. If you don't "
                "hear back, ask in the group's channel."
            )
    return Post.of(headline, f"{ours}\n{theirs}")


def _buttons(request: IntroductionRequest) -> list[ButtonElement]:
    value = IntroductionButton(
        introduction_id=request.introduction.id, sig_id=request.introduction.sig_id
    )
    yes = button("Yes, introduce us", YES, value, style="primary")
    no = button("No, thanks", NO, value)
    by_status = {
        IntroductionStatus.ASKED: [yes, no],
        IntroductionStatus.WAITING: [no],
        IntroductionStatus.DECLINED: [yes],
    }
    return by_status.get(request.status, [])
