"""Needs and offers in messages: the questions to two people, and what follows."""

import re
from collections.abc import Mapping, Sequence

from slack_sdk.models.blocks import ButtonElement

from bot.domain.matching import Offer, OfferKind, Standing
from bot.domain.matching.pairs import Direct, Request, Together
from bot.domain.references import Kind, label
from templates.documents.words import long_date
from templates.messages import Post, button, some
from templates.text import cut, mrkdwn

# A need or offer has 300 characters; escaped, the worst of them has five times that.
_TEXT = 900
_NAME = 150
# On the card of a practice, which is long already, they are short.
_LINE = 300
_LINES = 5
_EMPTY_LINES = re.compile(r"\n\s*\n")
VERBS: Mapping[OfferKind, str] = {
    OfferKind.NEED: "looks for",
    OfferKind.OFFER: "offers",
}
OUR_VERBS: Mapping[OfferKind, str] = {
    OfferKind.NEED: "Your cluster looks for",
    OfferKind.OFFER: "Your cluster offers",
}
YES = "introduction_yes"
NO = "introduction_no"
_ANSWERS: Mapping[Standing, str] = {
    Standing.ASKED: (
        "*May I introduce you to each other?* If both sides say yes, I open a message "
        "for the two of you. Until then nobody learns who the other person is, and a "
        "no ends it quietly."
    ),
    Standing.WAITING: (
        "*You said yes.* When the other side agrees too, I open a message for the two "
        "of you. You can change your mind until then."
    ),
    Standing.DECLINED: (
        "*You said no.* That ends it quietly. You can change your mind as long as the "
        "other side has not answered."
    ),
    Standing.INTRODUCED: "*You both agreed.* You hear from me in a message of its own.",
    Standing.NOT_NOW: (
        "*Thank you for saying yes.* It does not suit the other side now, so I leave "
        "it at that. Nobody asks about these two again."
    ),
    Standing.OVER: "*You said no*, so nothing follows. Nobody asks about it again.",
    Standing.CLOSED: (
        "*There is nothing to decide any more:* one of the two was closed, or its last "
        "day is over."
    ),
    Standing.GONE: (
        "*I cannot introduce you:* whoever stated this for the other cluster does not "
        "speak for it any more, or cannot be reached. Ask in the group's channel who "
        "does now."
    ),
}


def cluster(offer: Offer) -> str:
    """Return the name of the cluster."""
    return cut(mrkdwn(offer.cluster_name), _NAME)


def quoted(offer: Offer) -> str:
    """Return the text as a quotation."""
    text = cut(mrkdwn(_EMPTY_LINES.sub("\n", offer.text)), _TEXT)
    return "> " + text.replace("\n", "\n> ")


def facts(offer: Offer) -> str:
    """Return theme, last day and practice on one line."""
    found = [
        mrkdwn(offer.theme_label),
        f"until {long_date(offer.until)}",
        label(Kind.PRACTICE, offer.practice_number) if offer.practice_number else "",
    ]
    return cut(" · ".join(each for each in found if each), _NAME)


def on_practice(offers: Sequence[Offer]) -> str:
    """List the needs and offers on a practice, one line each, for its card."""
    lines = [
        f"• {cluster(offer)} {VERBS[offer.kind]}: {cut(mrkdwn(offer.text), _LINE)} "
        f"(until {long_date(offer.until)})"
        for offer in offers
    ]
    lines = some(lines, _LINES, "… and {} more: `/sig offer list`")
    return "\n".join(("*Needs and offers*", *lines))


def statement(offer: Offer) -> str:
    """Return who looks for it or offers it, the facts, and the text."""
    head = f"*{cluster(offer)}* {VERBS[offer.kind]}"
    return f"{head} ({facts(offer)}):\n{quoted(offer)}"


def request(asked: Request) -> Post:
    """Ask one of the two, or say how it stands by now."""
    other = asked.other
    own_words = f"{OUR_VERBS[asked.side]}:\n{quoted(asked.own)}"
    their_words = f"{cluster(other)} {VERBS[other.kind]}"
    theirs = f"*{their_words}* ({facts(other)}):\n{quoted(other)}"
    said = _ANSWERS[asked.standing]
    text = f"{said} {their_words}:\n{quoted(other)}"
    return Post.of(f"{own_words}\n{theirs}", said, _buttons(asked), text=text)


def together(both: Together) -> Post:
    """Introduce two people to each other, in a message that they share."""
    need, offer = both.need, both.offer
    text = (
        f"Hello <@{both.need_user}> and <@{both.offer_user}>, you both agreed to be "
        f"introduced.\n<@{both.need_user}>, {statement(need)}\n"
        f"<@{both.offer_user}>, {statement(offer)}\n"
        "Over to you: this conversation is yours, I do not take part in it."
    )
    short = f"You both agreed to be introduced: {cluster(need)} and {cluster(offer)}."
    return Post.of(text, text=short)


def direct(told: Direct) -> Post:
    """Tell one of two who agreed how to reach the other."""
    what = f"{OUR_VERBS[told.own.kind]}:\n{quoted(told.own)}"
    theirs = statement(told.other)
    if told.other_user is None:
        said = (
            "*You both agreed, but the other person has left in the meantime*, so I "
            "cannot introduce you. Ask in the group's channel who speaks for "
            f"{cluster(told.other)} now."
        )
    else:
        said = (
            f"*You both agreed:* at {cluster(told.other)} it is "
            f"<@{told.other_user}>. Click the name and choose *Message*; the other "
            "side has your name too."
        )
        if told.is_doubtful:
            said += (
                " Slack told me that one of the two accounts cannot be reached; if you "
                "hear nothing, ask in the group's channel."
            )
    return Post.of(said, f"{what}\n{theirs}")


def _buttons(asked: Request) -> list[ButtonElement]:
    value = f"{asked.introduction.id}:{asked.introduction.sig_id}"
    yes = button("Yes, introduce us", YES, value, style="primary")
    no = button("No, thank you", NO, value)
    by_standing = {
        Standing.ASKED: [yes, no],
        Standing.WAITING: [no],
        Standing.DECLINED: [yes],
    }
    return by_standing.get(asked.standing, [])
