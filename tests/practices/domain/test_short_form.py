"""Converting the short form's answers into a practice."""

import pytest

from bot.domain.practices import PracticeContent, ShortFormAnswers, check_limits, tidy
from bot.domain.practices.short_form import is_ready_to_print, needs_title
from bot.domain.practices.validation import contacts_in

from support.practices.idea_examples import IDEA_EXAMPLES

CLUSTER = PracticeContent(organisation="Cluster", country="EE", nuts="EE00")


@pytest.mark.parametrize(
    "example", IDEA_EXAMPLES, ids=lambda example: example.title[:20]
)
def test_hurried_answers_are_valid_and_lose_no_text(example):
    idea = ShortFormAnswers(
        what=example.what, where=example.where, result=example.result
    )

    content = tidy(idea.apply_to(CLUSTER))

    assert check_limits(content) == {}
    assert (content.title, content.country) == (example.title, example.country)
    assert content.organisation == "Cluster"
    stored = f"{content.description}\n{content.evidence}"
    assert example.what.strip() in stored
    assert example.result.strip() in stored


@pytest.mark.parametrize(
    ("where", "region"),
    [
        ("Estonia", None),
        ("eesti", None),
        ("EE", None),
        ("", None),
        ("Tartu", "Tartu"),
        ("Tartu,  Estonia", "Tartu"),
        ("Riga, Latvia", "Riga"),
    ],
)
def test_place_is_kept_if_more_specific_than_country(where, region):
    content = ShortFormAnswers(what="x", where=where).apply_to(CLUSTER)

    assert content.nuts_name == region


def test_cluster_region_is_kept_only_without_other_place():
    assert ShortFormAnswers(what="x", where="Estonia").apply_to(CLUSTER).nuts == "EE00"
    assert ShortFormAnswers(what="x", where="Latvia").apply_to(CLUSTER).nuts is None
    assert ShortFormAnswers(what="x", where="Tartu").apply_to(CLUSTER).nuts is None


@pytest.mark.parametrize("blank", ["", "  \n ", "\u200b"])
def test_description_is_required(blank):
    assert list(problems(what=blank, where="Estonia", result="Much")) == ["what"]
    assert problems(what="x") == {}


def problems(before=CLUSTER, **answers):
    idea = ShortFormAnswers(**answers)
    return idea.check(idea.apply_to(before))


def test_publication_requires_title_place_and_result():
    empty = PracticeContent()
    complete = {"title": "Calls", "what": "x", "result": "y", "may_print": True}

    assert {*problems(empty, what="x", may_print=True)} == {
        "title",
        "where",
        "result",
    }
    assert problems(empty, **complete, where="The Baltic coast") == {}
    assert problems(**complete) == {}


@pytest.mark.parametrize(
    ("title", "what", "is_needed"),
    [
        (
            "Calls after discharge",
            "We call every patient on their first day home.",
            False,
        ),
        ("", "Calls after discharge\nWe call every patient.", False),
        ("", "We call every patient on their first day at home.", True),
        ("", "word " * 40, True),
    ],
)
def test_first_sentence_does_not_count_as_title(title, what, is_needed):
    content = ShortFormAnswers(title=title, what=what, result="y").apply_to(CLUSTER)

    assert needs_title(content) is is_needed
    assert is_ready_to_print(content) is not is_needed


def test_long_result_is_cut_at_sentence_and_kept_in_description():
    result = "It went well, and fewer people came back. " * 20

    content = ShortFormAnswers(what="x", result=result).apply_to(CLUSTER)

    assert content.evidence.endswith("came back.")
    assert content.description.endswith(result.strip())


def test_untouched_form_changes_nothing():
    content = PracticeContent(
        title="Calls",
        description="- one\n- **two**",
        evidence="**Fewer** come back",
        formatted=("description", "evidence"),
        country="EE",
        nuts="EE00",
        nuts_name="Eesti",
    )

    assert ShortFormAnswers.of(content).apply_to(content) == content


def test_result_is_kept_without_description():
    content = ShortFormAnswers(result="Less waiting").apply_to(CLUSTER)

    assert (content.title, content.evidence) == ("", "Less waiting")


def test_contact_details_are_detected_in_place():
    idea = ShortFormAnswers(
        what="We call patients", where="Tartu, ask anna@example.org"
    )

    assert contacts_in(idea.apply_to(CLUSTER)) == {"nuts_name": ("anna@example.org",)}


@pytest.mark.parametrize(
    ("title", "is_missing"), [("-", True), ("???", True), ("Υγεία", False)]
)
def test_punctuation_is_not_a_title(title, is_missing):
    answers = ShortFormAnswers(title=title, what="We share records.", may_print=True)

    content = answers.apply_to(CLUSTER)

    assert ("title" in answers.check(content)) is is_missing
    assert needs_title(content) is is_missing
