"""The list of places to check after an erasure."""

import pytest

from bot.domain.common.personal_data.privacy import DoubtfulPlace, ErasureReview
from bot.playground.schema import elements
from templates.overview import privacy_reviews

PLACE = DoubtfulPlace(label="D-1", words=("Eva",), rows=(("decision", (1,)),))
PRIVATE = DoubtfulPlace(label="Members' unsent drafts")


@pytest.mark.parametrize(("total", "expected"), [(1, []), (20, [range(1, 15)])])
def test_remove_all_covers_only_the_removable_places_shown(total, expected):
    places = dict(enumerate([PRIVATE, *[PLACE] * total]))
    post = privacy_reviews.review(ErasureReview(sig_id=1, token="t", places=places))

    confirmed = [
        privacy_reviews.PlacesButton.parse(element["value"]).places
        for _, element in elements(post.content()["blocks"][-1:])
        if "confirm" in element
    ]

    assert confirmed == [tuple(numbers) for numbers in expected]
