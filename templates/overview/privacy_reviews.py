"""The list of places that may still name someone whose data has been deleted."""

import html
from collections.abc import Iterator
from itertools import islice

from slack_sdk.models.blocks import ButtonElement

from bot.domain.common.personal_data.privacy import DoubtfulPlace, ErasureReview
from templates.common.button_values import ButtonValue
from templates.common.messages import (
    Confirm,
    Content,
    Post,
    button,
    paragraph,
    section,
    truncate_list,
)
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, series

REMOVE = "privacy_remove_name"
REMOVE_ALL = "privacy_remove_all"
KEEP = "privacy_keep_name"
_PAGE_SIZE = 15
_MAX_LABEL = 80
_MAX_WORDS = 100
_MAX_EXCERPT = 120
_MAX_EXCERPTS = 4
_CONFIRM = Confirm(
    "Remove the name here?",
    "I'll replace these words in every version of this record, except where they're "
    "listed separately. Files of the minutes that show them will be replaced or "
    "deleted in a few minutes. This can't be undone.",
    "Remove",
    "Cancel",
    is_danger=True,
)
_CONFIRM_ALL = Confirm(
    "Remove the name in all places shown?",
    "Please check that none of them is about someone else. I'll replace these words in "
    "every version of these records. Files of the minutes that show them will be "
    "replaced or deleted in a few minutes. This can't be undone.",
    "Remove all",
    "Cancel",
    is_danger=True,
)


class PlacesButton(ButtonValue, template="{sig_id}:{token}[:{places}]"):
    """The places in an erasure review where a name is to be kept or removed."""

    sig_id: int
    token: str
    places: tuple[int, ...] = ()


def review(loaded: ErasureReview) -> Post:
    """List the places, each with a button that removes the name there."""
    if not loaded.places:
        return paragraph("Thank you. There are no more places to check.")
    shown = dict(islice(loaded.places.items(), _PAGE_SIZE))
    head = (
        f"*Someone's data has been deleted. Please check "
        f"{count(len(loaded.places), 'place')}.*\n"
        "I've kept these words because they could be about someone else."
    )
    has_more = len(loaded.places) > len(shown)
    label = "Keep these and show more" if has_more else "Keep the rest"
    value = PlacesButton(sig_id=loaded.sig_id, token=loaded.token, places=tuple(shown))
    keep = button(label, KEEP, value)
    return Post.of(head, _places(loaded, shown), _remove_all(loaded, shown), keep)


def _remove_all(
    loaded: ErasureReview, shown: dict[int, DoubtfulPlace]
) -> ButtonElement | None:
    numbers = tuple(number for number, place in shown.items() if place.rows)
    if len(numbers) <= 1:
        return None
    value = PlacesButton(sig_id=loaded.sig_id, token=loaded.token, places=numbers)
    label = f"Remove all {len(numbers)} shown"
    return button(label, REMOVE_ALL, value, confirm=_CONFIRM_ALL)


def _places(
    loaded: ErasureReview, shown: dict[int, DoubtfulPlace]
) -> Iterator[Content]:
    for number, place in shown.items():
        label = f"*{truncate(mrkdwn(place.label), _MAX_LABEL)}*"
        if not place.rows:  # only in a list from an earlier release
            yield f"{label}: only their authors can see and change these."
            continue
        words = series([f"“{_plain(word)}”" for word in place.words])
        if place.phrase:
            words += f" in “{_plain(place.phrase)}”"
        text = f"{label}: {truncate(words, _MAX_WORDS)}\n{_excerpts(place)}"
        value = PlacesButton(sig_id=loaded.sig_id, token=loaded.token, places=(number,))
        yield section(text, button("Remove", REMOVE, value, confirm=_CONFIRM))


def _excerpts(place: DoubtfulPlace) -> str:
    lines = [truncate(_plain(line), _MAX_EXCERPT) for line in place.excerpt.split("\n")]
    return "\n".join(truncate_list(lines, _MAX_EXCERPTS, "… and {} more."))


def _plain(markdown: str) -> str:
    return mrkdwn(html.unescape(markdown.replace("**", "")))
