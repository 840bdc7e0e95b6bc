"""Hostile and awkward input: per-entry checks and general invariants.

Each entry is put between neighbours into a small paper that has tables, a list and
two hand-written sections with footnotes and a link definition of their own.
"""

import html
import re
import unicodedata
from dataclasses import replace
from pathlib import PureWindowsPath

import pytest
import yaml

from bot.domain.common.text import decode_slack, normalise, normalise_line
from bot.domain.practices import LIMITS, check_limits, tidy
from bot.domain.whitepaper import Paper
from templates.common.text import mrkdwn, truncate
from templates.whitepaper.documents import drafts as documents

from support.paper.factories_paper import (
    AS_OF,
    load,
    make_practice,
    make_recommendation,
    make_section,
    make_snapshot,
)
from support.paper.paper_readers import READERS, collapse_spaces, our_page

pytestmark = pytest.mark.extended

ENTRIES = load("adversarial.json")["entries"]
SLACK_LIMIT = 3000
HANDWRITTEN = {
    "introduction": (
        "Editor sentinel one.[^ed1] See [the site][1].\n\n"
        "[^ed1]: Editor note.\n\n[1]: https://example.org/editor\n"
    ),
    "analysis": "### By hand\n\nEditor sentinel two.[^ed1]\n\n[^ed1]: Second note.\n",
}
SENTINELS = (
    *("Neighbour before.", "Neighbour after.", "Advice before.", "Advice after."),
    *("Editor sentinel one.", "Editor sentinel two."),
)
FORBIDDEN = {"pre", "code", "blockquote", "li", "table", "td"}
UNSAFE_TAGS = {
    *("script", "style", "img", "svg", "iframe", "object", "embed", "form", "input"),
    *("abbr", "button", "link", "meta", "base", "video", "audio"),
}


def inputs_of(entry):
    """Return each input's target and text, decoded as its source would be."""
    return [
        (
            item["target"],
            decode_slack(item["value"])
            if item["source"] == "command"
            else item["value"],
        )
        for item in entry["inputs"]
    ]


def contents(entry):
    """Return the fields of the hostile practices, one practice per repeated target."""
    practices = [{}]
    for target, text in inputs_of(entry):
        kind, _, name = target.partition(".")
        if kind == "practice":
            if name in practices[-1]:
                practices.append({})
            practices[-1][name] = text
    return practices


def over_limit(content):
    return {name for name in check_limits(content) if name in LIMITS}


def hostile_snapshot(entry):
    """Return a snapshot with the entry between two harmless neighbours."""
    practices = [make_practice(1, title="First", description="Neighbour before.")]
    for changes in contents(entry):
        practice = make_practice(len(practices) + 1, **changes)
        content = tidy(practice.content)
        shortened = dict.fromkeys(over_limit(content), "Shortened by its author")
        practices.append(replace(practice, content=replace(content, **shortened)))
    last = len(practices) + 1
    practices.append(make_practice(last, title="Last", description="Neighbour after."))
    recommendations = [
        make_recommendation(1, statement="Advice before.", evidence=(1, last))
    ]
    title = "The paper"
    for target, text in inputs_of(entry):
        if target == "recommendation.statement":
            number = len(recommendations) + 1
            recommendations.append(
                make_recommendation(number, statement=normalise(text))
            )
        if target == "white_paper.title":
            title = normalise_line(text)
    recommendations.append(
        make_recommendation(len(recommendations) + 1, statement="Advice after.")
    )
    keys = ("introduction", "practices", "analysis", "recommendations")
    keys += ("annex_contributors", "annex_register", "annex_references")
    sections = tuple(
        make_section(
            key,
            mode="handwritten" if key in HANDWRITTEN else "generated",
            position=position,
            body=HANDWRITTEN.get(key),
        )
        for position, key in enumerate(keys)
    )
    return make_snapshot(
        paper=Paper(title=title, sections=sections),
        practices=tuple(practices),
        recommendations=tuple(recommendations),
    )


def template_outline(snapshot):
    """Return the expected headings."""

    def line(text):
        return collapse_spaces(normalise_line(text))

    boxes = [
        (4, line(f"{item.content.title} ({item.ref})")) for item in snapshot.practices
    ]
    recommendations = [
        (3, line(f"{item.title} ({item.ref})")) for item in snapshot.recommendations
    ]
    return [
        (1, line(snapshot.paper.title)),
        (2, "Introduction"),
        (2, "Practices"),
        (3, "Theme one"),
        *boxes,
        (2, "Analysis"),
        (3, "By hand"),
        (2, "Recommendations"),
        *recommendations,
        (2, "Annex contributors"),
        (2, "Annex register"),
    ]


def slack_texts(entry):
    return [
        truncate(mrkdwn(normalise(text)), SLACK_LIMIT) for _, text in inputs_of(entry)
    ]


@pytest.fixture(scope="module", params=ENTRIES, ids=lambda entry: entry["id"])
def entry(request):
    return request.param


@pytest.fixture(scope="module")
def snapshot(entry):
    return hostile_snapshot(entry)


@pytest.fixture(scope="module")
def draft(snapshot):
    return documents.build_draft(snapshot, as_of=AS_OF)


# --- Per-entry checks ---


def test_expected_text_is_visible(entry, draft):
    visible = our_page(draft.markdown).text
    if any(target == "action.title" for target, _ in inputs_of(entry)):
        # Action items appear only in Slack.
        visible += collapse_spaces(html.unescape(" ".join(slack_texts(entry))))

    for words in entry["checks"]["visible_all"]:
        assert collapse_spaces(words) in visible


def test_forbidden_patterns_are_absent(entry, draft):
    sinks = {
        "md": [draft.markdown],
        "html": [re.sub(r"(?s)<style>.*</style>", "", draft.html)],
        "slack": slack_texts(entry),
    }

    for sink, texts in sinks.items():
        for pattern in entry["checks"][f"{sink}_must_not_match"]:
            assert not [text for text in texts if re.search(pattern, text)], pattern


def test_entry_flags_hold(entry, draft):
    checks = entry["checks"]
    page = our_page(draft.markdown)
    bare = documents.build_draft(hostile_snapshot({"inputs": []}), as_of=AS_OF)

    if "rejected_fields" in checks:
        rejected = {
            f"practice.{name}"
            for changes in contents(entry)
            for name in over_limit(tidy(make_practice(**changes).content))
        }
        assert rejected == set(checks["rejected_fields"])
    if "slack_text_max" in checks:
        assert max(map(len, slack_texts(entry))) <= checks["slack_text_max"]
    if "table_count_unchanged" in checks:
        assert len(page.tables) == len(our_page(bare.markdown).tables)
    if "editor_footnote" in checks:
        assert page.text.count(checks["editor_footnote"]) == 1
    if "neighbour_outside" in checks:
        (path,) = {path for text, path in page.paragraphs if "Neighbour after." in text}
        assert not set(path) & set(checks["neighbour_outside"])
    if "duplicate_warning" in checks:
        titles = [changes["title"] for changes in contents(entry)]
        assert len({normalise_line(title) for title in titles}) == 1


def test_file_names_cannot_escape_folder(entry, tmp_path):
    for _, raw in inputs_of(entry):
        text = normalise_line(raw)
        paper = Paper(key=text, title=text, subtitle=text, version=text[:20])
        files = documents.build_draft(make_snapshot(paper=paper), as_of=AS_OF).files()

        assert len(files) == 2
        for name, content in files.items():
            assert re.fullmatch(r"white-paper-[A-Za-z0-9.-]+\.(md|html)", name)
            assert PureWindowsPath(name).name == name
            (tmp_path / name).write_bytes(content)
            assert (tmp_path / name).resolve().parent == tmp_path.resolve()


def test_every_check_kind_is_covered(entry):
    covered = {
        *("visible_all", "md_must_not_match", "html_must_not_match"),
        *("slack_must_not_match", "rejected_fields", "slack_text_max"),
        *("table_count_unchanged", "editor_footnote", "neighbour_outside"),
        "duplicate_warning",
    }
    # The export's tests run these checks with the same data.
    export_checks = {"csv_must_not_match", "files_inside_output"}

    assert set(entry["checks"]) <= covered | export_checks


# --- Invariants for all entries ---


@pytest.mark.parametrize("name", READERS)
def test_input_adds_no_headings(name, snapshot, draft):
    assert READERS[name](draft.markdown).outline == template_outline(snapshot)


@pytest.mark.parametrize("name", READERS)
def test_neighbours_stay_ordinary_paragraphs(name, draft):
    page = READERS[name](draft.markdown)

    for marker in SENTINELS:
        paths = [path for text, path in page.paragraphs if marker in text]
        assert len(paths) == 1, marker
        assert not FORBIDDEN & set(paths[0])


@pytest.mark.parametrize("name", READERS)
def test_input_adds_no_elements_or_handlers(name, draft):
    page = READERS[name](draft.markdown)

    assert not (UNSAFE_TAGS - {"style", "meta"}) & set(page.elements)
    assert not [attribute for attribute in page.attributes if attribute[:2] == "on"]
    assert not [text for text in page.comments if not text.strip().startswith("sig:")]


@pytest.mark.parametrize("name", READERS)
def test_links_are_internal_or_http(name, draft):
    allowed = re.compile(
        r"#[\w:-]+|https?://example\.org/|https?://evil\.example/login$"
    )
    page = READERS[name](draft.markdown)

    assert [link for link in page.links if not allowed.match(link)] == []


@pytest.mark.parametrize("name", READERS)
def test_table_rows_match_header_width(name, draft):
    page = READERS[name](draft.markdown)

    has_overview = draft.counts.practices >= 5
    assert len(page.tables) == (3 if has_overview else 2)
    assert all(len(set(shape)) == 1 for shape in page.shapes)


@pytest.mark.parametrize("name", READERS)
def test_all_parsers_show_text(name, entry, draft):
    if not any(target == "action.title" for target, _ in inputs_of(entry)):
        visible = READERS[name](draft.markdown).text
        for words in entry["checks"]["visible_all"]:
            assert collapse_spaces(words) in visible


def test_files_have_no_control_characters(draft):
    for content in draft.files().values():
        text = content.decode("utf-8")
        assert unicodedata.is_normalized("NFC", text)
        assert not re.search("[\x00-\x09\x0b-\x1f\x7f-\x9f]", text)
        assert not re.search("[\u202a-\u202e\u2066-\u2069\u200e\u200f]", text)
        assert text.endswith("\n")
        assert not text.endswith("\n\n")


def test_front_matter_has_title_and_version(snapshot, draft):
    front = yaml.safe_load(draft.markdown.split("\n---\n")[0].removeprefix("---\n"))

    assert front["title"] == snapshot.paper.title
    assert front["version"] == "0.1"


def test_ids_are_unique_and_cover_all_headings(draft):
    ids = re.findall(r'<[^>]* id="([^"]*)"', draft.html)
    headings = re.findall(r'<h[1-6] id="(?!contents)', draft.html)

    assert len(ids) == len(set(ids))
    assert len(headings) == len(our_page(draft.markdown).outline)


def test_output_is_reproducible(snapshot, draft):
    assert documents.build_draft(snapshot, as_of=AS_OF).files() == draft.files()


def test_handwritten_sections_are_untouched(draft):
    for key, body in HANDWRITTEN.items():
        assert f"-->\n{body}\n<!-- sig:end {key} -->" in draft.markdown


def test_slack_texts_are_escaped_and_fit(entry):
    for text in slack_texts(entry):
        assert not re.search("[<>]|&(?!(?:amp|lt|gt);)", text)
        assert len(text) <= SLACK_LIMIT
