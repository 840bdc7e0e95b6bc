"""Search results (escaping, highlighting, paging) and the reply to free text."""

import json

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.domain.common.text import normalise_line
from bot.domain.overview.search import MAX_COUNT
from bot.domain.practices import LIMITS, PracticeStatus
from bot.features.registry import HELP
from bot.playground.validation import check_message
from templates.overview import search
from templates.practices import lists as practice_views

from support.factories import NOW, make_content, make_practice
from support.practices.search_pages import make_results


def rows(post):
    return [block for block in post.blocks if getattr(block, "accessory", None)]


def buttons(post):
    return {
        element.text.text: element
        for block in post.blocks
        for element in getattr(block, "elements", ())
    }


def test_hit_is_highlighted_with_field_name():
    practice = make_practice(
        content=make_content(evidence="Now (2019) *all* drugs, mostly.")
    )

    (row,) = rows(search.results(make_results("drugs", practice)))

    assert "*P-7* Digital prescriptions" in row.text.text
    assert f"{NOW:%-d %B %Y} · accepted" in row.text.text
    assert "_Results:_ Now (2019) *\u200ball* *drugs*, mostly." in row.text.text
    assert row.accessory.text.text == "Read"


def test_user_text_cannot_ping():
    nasty = "<!channel> & `@here` *bold* <https://evil.example|click>"
    practice = make_practice(
        content=make_content(title=nasty, summary=f"{nasty} drugs")
    )

    post = search.results(make_results("drugs", practice))

    output = post.text + str([block.to_dict() for block in post.blocks])
    assert "<!channel>" not in output
    assert "<https" not in output
    assert "@here" not in output


def test_untitled_draft_has_continue_button():
    content = make_content(title="")
    (row,) = rows(
        search.results(
            make_results(
                "paper",
                make_practice(
                    content=content, number=None, status=PracticeStatus.DRAFT
                ),
            )
        )
    )

    assert "*draft* (untitled)" in row.text.text
    assert row.accessory.text.text == "Continue"


def test_paging_buttons_keep_query_and_offset():
    practice = make_practice()
    post = search.results(
        make_results("päper “x”", *[practice] * 10, total=35, offset=10)
    )

    assert "*35 results* for “päper “x””, 11 to 20." in post.text
    earlier = buttons(post)["Previous"]
    later = buttons(post)["Next"]
    assert search.read_button(earlier.value) == (1, "päper “x”", 0)
    assert search.read_button(later.value) == (1, "päper “x”", 20)
    assert earlier.action_id != later.action_id


def test_first_and_last_page_omit_one_button():
    practice = make_practice()

    assert set(
        buttons(search.results(make_results("paper", *[practice] * 10, total=11)))
    ) == {"Next"}
    assert set(
        buttons(search.results(make_results("paper", practice, total=11, offset=10)))
    ) == {"Previous"}
    assert buttons(search.results(make_results("paper", practice))) == {}


def test_total_above_limit_is_not_exact():
    practice = make_practice()
    post = search.results(
        make_results("paper", *[practice] * 10, total=MAX_COUNT + 1, offset=490)
    )

    assert "*More than 500 results* for “paper”, 491 to 500." in post.text
    assert set(buttons(post)) == {"Previous", "Next"}


def test_no_results_suggests_other_words():
    post = search.results(make_results("bees & <honey>"))

    assert "No results for “bees &amp; &lt;honey&gt;”" in post.text
    assert "Try other words" in post.text


@pytest.mark.slow
@settings(max_examples=50)
@given(st.lists(st.text(), min_size=5, max_size=5), st.text(max_size=200))
def test_every_page_is_valid_message(texts, more):
    title, summary, problem, evidence, organisation = texts
    content = make_content(
        title=title + "word",
        summary=summary + "&<>" * 800,
        problem=problem + "*_~`" * 600,
        evidence=evidence + "\U0001f3fd" * 300,
        organisation=organisation,
    )
    page = make_results(
        "word", *[make_practice(content=content)] * 10, total=99, offset=20
    )

    check_message(payload_of(search.results(page)))
    check_message(payload_of(practice_views.share_or_search(more or "x")))


def payload_of(post):
    return json.loads(json.dumps(post.arguments()))


def test_free_text_is_offered_as_title_and_search():
    post = practice_views.share_or_search("Remote heart check in <villages>")

    assert "recognise `/practice Remote heart check in &lt;villages&gt;`" in post.text
    share, find = buttons(post).values()
    assert (
        practice_views.read_initial_content(share.value).title
        == "Remote heart check in <villages>"
    )
    assert search.read_button(find.value) == (
        None,
        "Remote heart check in <villages>",
        0,
    )


def test_invalid_query_is_offered_only_as_title():
    assert set(buttons(practice_views.share_or_search("!?"))) == {"Share as a practice"}
    assert set(buttons(practice_views.share_or_search("word " * 60))) == {
        "Share as a practice"
    }


def test_typo_suggests_command():
    assert (
        "Did you mean `/practice search`?"
        in practice_views.share_or_search(
            "serach bees", HELP.nearest("/practice", "serach")
        ).text
    )


@pytest.mark.parametrize("text", ["short", "word " * 60, "x" * 400])
def test_long_text_is_kept_whole(text):
    content = practice_views.read_initial_content(
        buttons(practice_views.share_or_search(text))["Share as a practice"].value
    )

    assert len(content.title) <= LIMITS["title"]
    assert normalise_line(text).startswith(content.title)
    assert normalise_line(content.description or content.title) == normalise_line(text)
