"""Who "he" or "she" means in a task. The wordings are model-written."""

import pytest

from support.meetings.offers import offers, with_open

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    return with_open(database, "Write the foreword | Zora")


@pytest.mark.parametrize(
    "text",
    [
        "Anna presented the budget. She will order the lunch.",
        "Anna presented the budget. It is tight. She'll order the lunch.",
        "Anna was at the Harbour Days in Riga. She is going to order the lunch.",
        "Anna presented the budget. She also volunteered to order the lunch.",
        "Budget: Anna presented the figures. She will order the lunch.",
        "Anna - The hall is nice. Members are keen. She'll order the lunch.",
        "Anna\nLiked the Odense tour. She will order the lunch.",
        "Anna\nLiked the tour.\nShe'll order the lunch.",
        "Anna: found a speaker. Will order the lunch.",
    ],
)
def test_task_is_ticked_for_the_only_person_mentioned(group, text):
    assert offers(group, text) == ["Anna: Order the lunch"]


@pytest.mark.parametrize(
    "text",
    [
        "Anna: found a speaker. She will send a short biography.",
        "Anna: the budget is fine. Marta liked it. She will send a short biography.",
        "Anna: met the Minister. She will send a short biography.",
        "Anna found a speaker. She will send a short biography.",
        "Anna and Piet found a room. She will send a short biography.",
        "Anna showed a map. Piet liked it. He will send a short biography.",
        "Anna's guest liked the tour. She will send a short biography.",
        "Anna\nMet Dr Meyer.\nShe will send a short biography.",
        "Anna\nPiet liked the talk. She will send a short biography.",
        "Piet thanked her. She will send a short biography.",
        "Piet gave her the form. She will send a short biography.",
    ],
)
def test_task_is_only_suggested_if_it_may_be_someone_elses(group, text):
    (offer,) = offers(group, text)

    assert offer.startswith("? ")


@pytest.mark.parametrize(
    "text",
    [
        "Piet wrote to them twice. He will insist.",
        "Piet has tried twice. He'll keep at it.",
        "Piet has tried twice. He will continue to insist.",
        "Piet has a new job. He will leave the cluster.",
        "Piet is engaged. He will get married in June.",
    ],
)
def test_other_plan_is_not_ticked(group, text):
    assert all(offer.startswith("? ") for offer in offers(group, text))


def test_place_does_not_hide_who_is_meant(group):
    text = "Piet saw a banner at the Harbour Days. He will order it by 1 March."

    (offer,) = offers(group, text)

    assert offer.startswith("? Piet: Order it")


@pytest.mark.parametrize("verb", ["invite", "call", "contact", "ask"])
def test_task_with_two_pronouns_is_suggested_with_its_subject(group, verb):
    (offer,) = offers(group, f"Piet knows two lawyers. He'll {verb} them.")

    assert offer == f"? Piet: {verb.title()} them (Piet knows two lawyers)"
