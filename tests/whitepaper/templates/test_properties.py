"""The paper keeps its structure in every parser, for any input."""

import re
import unicodedata
from datetime import date
from functools import partial
from itertools import cycle

import pytest
import yaml
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.domain.common.text import normalise, normalise_line
from bot.domain.group.clusters import (
    Cluster,
    ExternalStakeholder,
    FactSource,
    Network,
    Theme,
)
from bot.domain.practices import Attribution, Funding, Provenance
from bot.domain.whitepaper import Edition, Paper
from bot.domain.whitepaper.prose import is_answer, repeats
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents import pages

from support.paper.factories_paper import (
    AS_OF,
    load,
    make_consent,
    make_decision,
    make_meeting,
    make_practice,
    make_recommendation,
    make_section,
    make_snapshot,
)
from support.paper.paper_readers import READERS, collapse_spaces

BODIES = {
    "introduction": "Editors wrote *this*.[^1]\n\n[^1]: A note.\n",
    "analysis": "| a | b |\n|---|---|\n| 1 | 2 |\n",
}
HOSTILE = [
    item["value"] for entry in load("adversarial.json")["entries"]
    for item in entry["inputs"]
]  # fmt: skip
SPECIAL_CHARS = "\\`*_{}[]()|~^$<>&#+-=:%!@.1 \t\n\u00a0\u0301\u200d\ufe0fé"

texts = st.one_of(
    st.text(st.sampled_from(SPECIAL_CHARS), max_size=30),
    st.sampled_from(HOSTILE),
    st.text(max_size=20),
    st.just(""),
)


@st.composite
def snapshots(draw):
    """Return a snapshot with arbitrary text in every user-editable field."""
    # Cycle through a few texts, because drawing one for each of 120 fields is slow.
    pick = partial(next, cycle(draw(st.lists(texts, min_size=1, max_size=7))))
    name = Attribution.NAME_AND_ORGANISATION
    licence = pick()  # consent must match the paper's licence
    practices = tuple(
        make_practice(
            number,
            **{
                field: pick()
                for field in (
                    *("title", "title_original", "language", "summary", "problem"),
                    *("description", "stakeholders", "resources"),
                    *("evidence", "difficulties", "transfer", "nuts_name", "nuts"),
                    *("start", "end", "valid_as_of", "country", "submitter_role"),
                )
            },
            organisation=f"Organisation {pick()}",
            themes=draw(st.sampled_from([("one",), ("two", "one"), (pick(),)])),
            target_groups=(pick(), pick()),
            networks=("net",),
            links=(pick(), f"https://a.example/{pick()}"),
            funding=Funding(total=5, currency=pick(), programme=pick()),
            attribution=name,
            consent=make_consent(attribution=name, licence=licence),
            author_name=pick(),
            cluster_key="cl-1",
            provenance=(Provenance(claim="x", status="seed", source="S1"),),
        )
        for number in (1, 2, 3)
    )
    sections = (
        make_section("introduction", title=pick(), body=BODIES["introduction"]),
        make_section("outlook", title=pick(), owner_name=pick(), body="Ahead."),
        *(
            make_section(key, "generated", title=pick())
            for key in (
                *("colophon", "methodology", "state_of_play", "practices"),
                *("recommendations", "networks", "annex_contributors"),
                *("annex_register", "annex_meetings", "annex_references"),
            )
        ),
        make_section("analysis", title=pick(), body=BODIES["analysis"]),
    )
    return make_snapshot(
        group_name=pick(),
        objectives=pick(),
        paper=Paper(
            title=pick(), subtitle=pick(), status=pick(), licence=licence,
            language=pick(), version=pick(), sections=sections,
        ),
        themes=(
            Theme(slug="one", label=pick(), position=1),
            Theme(slug="two", label=pick(), position=2),
        ),
        clusters=(
            Cluster(
                key="cl-1", name=pick(), name_original=pick(), language=pick(),
                country=pick(), nuts=pick(), nuts_name=pick(), scope=pick(),
                s3_priorities=(pick(),), networks=("net",),
            ),
        ),
        externals=(
            ExternalStakeholder(
                key="e", role=pick(), kind=pick(), country="EE", zone=None, sponsor="x"
            ),
        ),
        networks=(
            Network(slug="net", name=pick(), kind=pick(), relation=pick()),
        ),
        practices=practices,
        recommendations=(
            make_recommendation(
                1, title=pick(), statement=pick(), rationale=pick(), horizon=pick(),
                dissent=pick(), evidence=(1, 2),
                addressees=draw(st.sampled_from([("eu",), ("other",), ()])),
            ),
        ),
        meetings=(
            make_meeting(1, title=pick(), decisions=(make_decision(1, kind=pick()),)),
        ),
        sources=(FactSource(key="S1", status="seed", where=pick()),),
        editions=(
            Edition(version=pick(), as_of=date(2021, 1, 1), sha256="", fingerprint="",
                    summary=pick()),
        ),
    )  # fmt: skip


def title_of(text):
    return collapse_spaces(normalise_line(text))


def expected_outline(snapshot, document):
    """Return the expected headings, computed from the data alone."""
    themed = any(group.theme and group.boxes for group in document.themes)
    other = "Further practices"
    inside = {
        "state_of_play": [
            (3, "Member clusters"),
            (4, title_of(snapshot.clusters[0].name)),
        ],
        "practices": [
            item
            for group in document.themes
            if group.boxes
            for item in [
                (3, title_of(group.theme.label) if group.theme else other),
                *(
                    (3 + themed, title_of(f"{box.content.title} ({box.ref})"))
                    for box in group.boxes
                ),
            ][not themed :]
        ],
        "recommendations": [
            (3, title_of(f"{snapshot.recommendations[0].title} (R-1)")),
        ],
        "annex_contributors": [(3, "Roles")],
        "annex_meetings": [(3, "Meetings"), (3, "Decisions")],
    }
    outline = [(1, title_of(snapshot.paper.title))]
    for section in snapshot.paper.sections:
        outline += [(2, title_of(section.title)), *inside.get(section.key, [])]
    return outline


def assert_all_parsers_see_expected_outline(snapshot, draft, parsed):
    expected = expected_outline(snapshot, draft.document)
    for name, page in parsed.items():
        assert page.outline == expected, name


def assert_tables_elements_and_ids_keep_structure(draft, parsed):
    ids = re.findall(r'<[^>]* id="([^"]*)"', draft.html)

    for page in parsed.values():
        assert len(page.tables) == 7
        assert all(len(set(shape)) == 1 for shape in page.shapes)
        assert not {"script", "svg", "iframe", "abbr", "pre", "dl"} & set(page.elements)
        assert page.elements.count("img") == 0
        assert page.elements.count("blockquote") == 0
    assert len(ids) == len(set(ids))


def assert_each_practice_appears_once_with_all_text(snapshot, draft, visible):
    for practice in snapshot.practices:
        anchor = f"{{#{practice.ref.lower()}}}"
        assert draft.markdown.count(anchor) == 1
        content = practice.content
        assert collapse_spaces(normalise(content.title)) in visible
        answers = [content.problem, content.evidence, content.transfer]
        if not any(
            repeats(content.summary, other)
            for other in (content.description, content.title)
        ):
            answers.append(content.summary)
        for text in filter(is_answer, answers):
            assert collapse_spaces(normalise(text)) in visible


def assert_files_are_clean_and_reproducible(snapshot, draft):
    front = yaml.safe_load(draft.markdown.split("\n---\n")[0].removeprefix("---\n"))

    pages._content.cache_clear()  # force a second rendering
    assert documents.build_draft(snapshot, as_of=AS_OF).files() == draft.files()
    assert front["title"] == normalise(snapshot.paper.title)
    for content in draft.files().values():
        text = content.decode("utf-8")
        assert unicodedata.is_normalized("NFC", text)
        assert not re.search("[\x00-\x09\x0b-\x1f\x7f-\x9f\u202a-\u202e]", text)
    for key, body in BODIES.items():
        assert f"-->\n{body}\n<!-- sig:end {key} -->" in draft.markdown


@pytest.mark.slow
@settings(max_examples=40)
@given(snapshots())
def test_any_text_keeps_structure_content_and_reproducibility(snapshot):
    draft = documents.build_draft(snapshot, as_of=AS_OF)
    parsed = {name: read(draft.markdown) for name, read in READERS.items()}

    assert_all_parsers_see_expected_outline(snapshot, draft, parsed)
    assert_tables_elements_and_ids_keep_structure(draft, parsed)
    assert_each_practice_appears_once_with_all_text(
        snapshot, draft, parsed["our page"].text
    )
    assert_files_are_clean_and_reproducible(snapshot, draft)
