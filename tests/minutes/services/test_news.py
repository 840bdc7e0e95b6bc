"""News of others and of members' lives is no record. The wordings are model-written."""

import pytest

from support.meetings.offers import offers, ticked_or_not, with_open

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    return with_open(database, "Write the foreword | Zora")


@pytest.mark.parametrize(
    "text",
    [
        "The Commission has decided to postpone the call until autumn.",
        "Her board has approved a new five-year strategy.",
        "The city council has approved a bigger budget for the hospital.",
        "The founding members decided on the statutes back in 2020.",
        "The Commission will publish the new call in April.",
        "Her board will discuss the matter in November.",
        "Prices will go up again in June.",
    ],
)
def test_news_of_others_is_not_offered(group, text):
    assert offers(group, text) == []


@pytest.mark.parametrize(
    "text",
    [
        "Piet goes skiing next week in Austria.",
        "Anna will move house at the end of the month.",
        "Anna makes holidays in Norway in July.",
        "I start a sabbatical next October.",
        "Piet will turn 50 next week.",
    ],
)
def test_private_plan_is_not_offered(group, text):
    assert offers(group, text) == []


@pytest.mark.parametrize(
    ("text", "record"),
    [
        ("The group has decided to postpone the call.", "Decision: The group"),
        ("A second round was approved, starting in June.", "Decision: A second"),
        ("Anna will publish the new call in April.", "Anna: Publish the new call"),
        ("Marta will send the slides by 1 March.", "Send the slides"),
        ("Piet will turn 5 slides into a poster.", "Piet: Turn 5 slides"),
        ("Piet will make the holiday calendar.", "Piet: Make the holiday"),
    ],
)
def test_own_business_in_the_same_words_is_offered(group, text, record):
    (offer,) = ticked_or_not(offers(group, text))

    assert record in offer
