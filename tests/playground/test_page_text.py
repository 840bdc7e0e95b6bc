"""How the demo page renders Slack markup."""

import json
import re
from collections.abc import Iterable, Iterator
from datetime import UTC, datetime
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

import templates
from bot.playground.page.context import RenderContext, zone_named
from bot.playground.page.text import (
    EMOJI,
    DomElement,
    Tree,
    el,
    mrkdwn,
    plain,
    rich_text,
    text_content,
    with_emoji,
)
from bot.playground.people.markup import escape

NOON = datetime(2026, 5, 31, 12, tzinfo=UTC).timestamp()
CONTEXT = RenderContext(
    names={"UCHAIR": "Chair"},
    channels={"CSIG": "sig"},
    zone=ZoneInfo("Europe/Tallinn"),
    now=NOON,
)
TAGS = {"a", "bdi", "blockquote", "code", "em", "pre", "s", "span", "strong", "time"}


def html(trees: Iterable[Tree]) -> str:
    """Serialise trees compactly, without attributes, for comparison."""
    return "".join(
        t if isinstance(t, str) else f"<{t.tag}>{html(t.children)}</{t.tag}>"
        for t in trees
    )


def elements(trees: Iterable[Tree]) -> Iterator[DomElement]:
    for tree in trees:
        if isinstance(tree, DomElement):
            yield tree
            yield from elements(tree.children)


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        pytest.param(
            "*b* _i_ ~s~ `c`",
            "<strong>b</strong> <em>i</em> <s>s</s> <code>c</code>",
            id="styles",
        ),
        pytest.param("*a _b_*", "<strong>a <em>b</em></strong>", id="nested"),
        pytest.param(
            "snake_case_name 2*3*4", "snake_case_name 2*3*4", id="inside-words"
        ),
        pytest.param("* not * _ nor _", "* not * _ nor _", id="with-spaces"),
        pytest.param("`*c*`", "<code>*c*</code>", id="code-is-literal"),
        pytest.param("```\n*x*\n```", "<pre>*x*\n</pre>", id="preformatted"),
        pytest.param("&gt; a\n&gt; b\nc", "<blockquote>a\nb</blockquote>c", id="quote"),
        pytest.param("&lt;b&gt; &amp;amp;", "<b> &amp;", id="entities-once"),
        pytest.param(
            "<@UCHAIR> <#CSIG>", "<bdi>@Chair</bdi> <bdi>#sig</bdi>", id="names"
        ),
        pytest.param(
            "<@U9|anna> <#C9>", "<bdi>@anna</bdi> <bdi>#private</bdi>", id="strangers"
        ),
        pytest.param(
            "<!here> <!subteam^S1|@board>",
            "<bdi>@here</bdi> <bdi>@board</bdi>",
            id="groups",
        ),
        pytest.param("<https://a.example|A &amp; B>", "<a>A & B</a>", id="link"),
        pytest.param(
            "see https://a.example/x.",
            "see <a>https://a.example/x</a>.",
            id="bare-link",
        ),
        pytest.param(
            "https://a.example&gt;", "<a>https://a.example</a>>", id="link-ends"
        ),
        pytest.param("<mailto:a@b.example>", "<a>a@b.example</a>", id="mail"),
        pytest.param(
            "<javascript:alert(1)|x>", "<javascript:alert(1)|x>", id="no-script"
        ),
        pytest.param("<img src=x onerror=y>", "<img src=x onerror=y>", id="no-markup"),
        pytest.param(":tada: :nobody: 10:30:00", "🎉 :nobody: 10:30:00", id="emoji"),
    ],
)
def test_mrkdwn_renders_as_in_slack(source, expected):
    trees = mrkdwn(source, CONTEXT)

    assert html(trees) == expected


@pytest.mark.parametrize(
    ("template", "expected"),
    [
        ("{date} {time}", "1 June 2026 00:30"),
        ("{date_num}", "2026-06-01"),
        ("{date_short}", "1 Jun 2026"),
        ("{date_long}", "Monday 1 June 2026"),
        ("{date_slash}", "01/06/2026"),
        ("{date_pretty} at {time_secs}", "Tomorrow at 00:30:00"),
        ("{ago}", "In 10 hours"),
        ("{strange}", "{strange}"),
    ],
)
def test_dates_use_user_time_zone(template, expected):
    late = int(datetime(2026, 5, 31, 21, 30, tzinfo=UTC).timestamp())

    trees = mrkdwn(f"<!date^{late}^{template}|fallback>", CONTEXT)

    assert text_content(trees) == expected


@pytest.mark.parametrize("stamp", ["", "x", "1e99", "99999999999999"])
def test_invalid_date_shows_fallback(stamp):
    assert (
        text_content(mrkdwn(f"<!date^{stamp}^{{date}}|some day>", CONTEXT))
        == "some day"
    )


@pytest.mark.parametrize(
    ("seconds", "expected"),
    [
        (-86_400 * 3, "3 days ago"),
        (-60, "1 minute ago"),
        (0, "now"),
        (7_200, "in 2 hours"),
    ],
)
def test_ago_token_gives_relative_time(seconds, expected):
    assert CONTEXT.format_date(NOON + seconds, "{ago}") == expected


def test_unknown_zone_falls_back_to_utc():
    assert zone_named("Nowhere/Atall") is UTC
    assert zone_named("../etc/passwd") is UTC


def test_plain_text_expands_only_emoji():
    assert plain({"text": "*a* &amp; <!here> :tada:"}) == "*a* &amp; <!here> 🎉"
    assert plain({"text": ":tada:", "emoji": False}) == ":tada:"
    assert with_emoji(":-) :nobody:") == ":-) :nobody:"


def test_rich_text_renders_each_element_type():
    pieces = [
        {"type": "text", "text": "<b> &amp; ", "style": {"bold": True, "code": False}},
        {"type": "link", "url": "https://a.example"},
        {"type": "user", "user_id": "UCHAIR"},
        {"type": "channel", "channel_id": "CSIG"},
        {"type": "usergroup", "usergroup_id": "S1"},
        {"type": "broadcast", "range": "here"},
        {"type": "emoji", "name": "tada"},
        {"type": "color", "value": "#ff0000"},
        {"type": "date", "timestamp": NOON, "format": "{date_num}"},
        {"type": "something_new", "text": "new"},
    ]
    block = {"elements": [{"type": "rich_text_section", "elements": pieces}]}

    trees = rich_text(block, CONTEXT)

    assert text_content(trees) == (
        "<b> &amp; https://a.example@Chair#sig@group@here🎉#ff00002026-05-31new"
    )
    assert html(trees).startswith("<div><strong><b> &amp; </strong><a>")


def test_rich_text_renders_lists_quotes_and_code():
    def part(kind, text, **extra):
        return {"type": kind, "elements": [{"type": "text", "text": text}], **extra}

    items = [part("rich_text_section", "one"), part("rich_text_section", "two")]
    ordered = {"type": "rich_text_list", "style": "ordered", "elements": items}
    parts = [
        ordered | {"offset": 4, "indent": 1},
        ordered | {"style": "bullet"},
        part("rich_text_quote", "said"),
        part("rich_text_preformatted", "x = 1"),
    ]

    trees = rich_text({"elements": parts}, CONTEXT)

    assert html(trees) == (
        "<ol><li>one</li><li>two</li></ol><ul><li>one</li><li>two</li></ul>"
        "<blockquote>said</blockquote><pre>x = 1</pre>"
    )
    assert trees[0].attributes == {"class": "indent-1", "start": "5"}


def test_el_omits_none_and_false():
    trees = el("p", None, "a", ["b", el("i")], class_="x", data_y=0, hidden=False)

    assert json.dumps(trees) == (
        '["p", {"class": "x", "data-y": "0"}, ["a", "b", ["i", {}, []]]]'
    )


@given(st.text())
def test_any_text_renders_to_safe_elements(source):
    trees = mrkdwn(source, CONTEXT)

    json.dumps(trees)
    for element in elements(trees):
        assert element.tag in TAGS
        assert set(element.attributes) <= {"href", "target", "rel", "class", "datetime"}
        href = element.attributes.get("href", "https://").lower()
        assert href.startswith(("http://", "https://", "mailto:", "tel:"))


@given(st.text(alphabet="ab &<>/=\"'!@#\u202e\u05d0;amplgt"))
def test_escaped_text_renders_unchanged(text):
    trees = mrkdwn(escape(text), CONTEXT)

    quoted = any(line.startswith(">") for line in text.split("\n"))
    assert quoted or text_content(trees) == text


@given(st.text(alphabet="*_~ a", max_size=2_000))
def test_style_markers_never_lengthen_text(source):
    assert len(text_content(mrkdwn(source, CONTEXT))) <= len(source)


@pytest.mark.extended
@pytest.mark.parametrize("piece", ["*a ", "_*~", "<", "`", "```", ":a", "&gt;", "*_"])
def test_pathological_input_renders_without_hanging(piece):
    trees = mrkdwn(piece * (40_000 // len(piece)), CONTEXT)

    assert text_content(trees)


def test_every_emoji_in_templates_is_known():
    folder = Path(templates.__file__).parent
    codes = {
        code
        for path in folder.rglob("*.py")
        for code in re.findall(r":([a-z][a-z0-9_]+):", path.read_text("utf-8"))
    }

    assert len(codes) > 10
    assert codes - EMOJI.keys() == set()


def test_date_is_capitalised_only_at_line_start():
    late = int(datetime(2026, 5, 31, 21, 30, tzinfo=UTC).timestamp())
    day = f"<!date^{late}^{{date_pretty}}|fallback>"

    trees = mrkdwn(f"Due {day} or *{day}*\n{day}", CONTEXT)

    assert text_content(trees) == "Due tomorrow or tomorrow\nTomorrow"
