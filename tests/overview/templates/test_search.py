"""What a search shows: escaped, marked, in pages; and what free text is offered."""

import json

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.domain.common.text import normalise_line
from bot.domain.overview.search import MAX_COUNT
from bot.domain.practices import LIMITS, PracticeStatus
from bot.playground.validation import check_message
from templates.overview import search
from templates.practices import lists as practice_views

from support.factories import NOW, a_content, a_practice
from support.search_pages import a_page


def rows(post):
    return [block for block in post.blocks if getattr(block, "accessory", None)]


def buttons(post):
    return {
        element.text.text: element
        for block in post.blocks
        for element in getattr(block, "elements", ())
    }


def test_a_hit_is_marked_beside_the_name_of_its_field():
    practice = a_practice(content=a_content(evidence="Now (2019) *all* drugs, mostly."))

    (row,) = rows(search.results(a_page("drugs", practice)))

    assert "*P-7* Digital prescriptions" in row.text.text
    assert f"{NOW:%-d %B %Y} · accepted" in row.text.text
    assert "_Evidence:_ Now (2019) *\u200ball* *drugs*, mostly." in row.text.text
    assert row.accessory.text.text == "Read"


def test_what_somebody_wrote_pings_nobody():
    nasty = "<!channel> & `@here` *bold* <https://evil.example|click>"
    practice = a_practice(content=a_content(title=nasty, summary=f"{nasty} drugs"))

    post = search.results(a_page("drugs", practice))

    shown = post.text + str([block.to_dict() for block in post.blocks])
    assert "<!channel>" not in shown
    assert "<https" not in shown
    assert "@here" not in shown


def test_a_draft_goes_on_and_a_practice_without_a_title_says_so():
    content = a_content(title="")
    (row,) = rows(
        search.results(
            a_page(
                "paper",
                a_practice(content=content, number=None, status=PracticeStatus.DRAFT),
            )
        )
    )

    assert "*draft* (untitled)" in row.text.text
    assert row.accessory.text.text == "Continue"


def test_the_buttons_keep_the_words_and_the_place():
    practice = a_practice()
    post = search.results(a_page("päper “x”", *[practice] * 10, total=35, offset=10))

    assert "*35 results* for “päper “x””, 11 to 20." in post.text
    earlier, later = buttons(post)["Previous"], buttons(post)["Next"]
    assert search.read_button(earlier.value) == (1, "päper “x”", 0)
    assert search.read_button(later.value) == (1, "päper “x”", 20)
    assert earlier.action_id != later.action_id


def test_the_first_page_has_no_earlier_and_the_last_no_later():
    practice = a_practice()

    assert set(
        buttons(search.results(a_page("paper", *[practice] * 10, total=11)))
    ) == {"Next"}
    assert set(
        buttons(search.results(a_page("paper", practice, total=11, offset=10)))
    ) == {"Previous"}
    assert buttons(search.results(a_page("paper", practice))) == {}


def test_of_very_many_nobody_is_told_how_many():
    practice = a_practice()
    post = search.results(
        a_page("paper", *[practice] * 10, total=MAX_COUNT + 1, offset=490)
    )

    assert "*More than 500 results* for “paper”, 491 to 500." in post.text
    assert set(buttons(post)) == {"Previous", "Next"}


def test_nothing_found_says_what_to_try():
    post = search.results(a_page("bees & <honey>"))

    assert "No results for “bees &amp; &lt;honey&gt;”" in post.text
    assert "Try other words" in post.text


@settings(max_examples=50)
@given(st.lists(st.text(), min_size=5, max_size=5), st.text(max_size=200))
def test_slack_takes_every_page(texts, more):
    title, summary, problem, evidence, organisation = texts
    content = a_content(
        title=title + "word",
        summary=summary + "&<>" * 800,
        problem=problem + "*_~`" * 600,
        evidence=evidence + "\U0001f3fd" * 300,
        organisation=organisation,
    )
    page = a_page("word", *[a_practice(content=content)] * 10, total=99, offset=20)

    check_message(as_slack_gets_it(search.results(page)))
    check_message(as_slack_gets_it(practice_views.offer(more or "x")))


def as_slack_gets_it(post):
    return json.loads(json.dumps(post.arguments()))


def test_free_text_is_offered_as_a_title_and_as_a_search():
    post = practice_views.offer("Remote heart check in <villages>")

    assert "recognise `/practice Remote heart check in &lt;villages&gt;`" in post.text
    begin, look = buttons(post).values()
    assert (
        practice_views.read_beginning(begin.value).title
        == "Remote heart check in <villages>"
    )
    assert search.read_button(look.value) == (
        None,
        "Remote heart check in <villages>",
        0,
    )


def test_what_is_no_question_is_only_offered_as_a_title():
    assert set(buttons(practice_views.offer("!?"))) == {"Share as a practice"}
    assert set(buttons(practice_views.offer("word " * 60))) == {"Share as a practice"}


def test_a_slip_is_offered_as_the_command_that_was_meant():
    assert (
        "Did you mean `/practice search`?" in practice_views.offer("serach bees").text
    )


@pytest.mark.parametrize("text", ["short", "word " * 60, "x" * 400])
def test_a_text_that_is_no_title_is_kept_whole(text):
    content = practice_views.read_beginning(
        buttons(practice_views.offer(text))["Share as a practice"].value
    )

    assert len(content.title) <= LIMITS["title"]
    assert normalise_line(text).startswith(content.title)
    assert normalise_line(content.description or content.title) == normalise_line(text)
