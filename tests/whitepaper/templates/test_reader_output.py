"""The paper for outside readers: short, with default texts and no empty sections."""

import re
from dataclasses import replace
from io import BytesIO
from itertools import pairwise
from string import ascii_uppercase

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from pypdf import PdfReader

from bot.domain.practices import Attribution
from bot.domain.whitepaper import PUBLISHED, Paper
from bot.domain.whitepaper.editions import ExportFormat, PublicationKind
from bot.domain.whitepaper.outline import FORMER_SECTIONS, TEMPLATES
from bot.domain.whitepaper.sections import FORM_LIMIT
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents import publications, summaries
from templates.whitepaper.documents.canvas import canvas_text
from templates.whitepaper.documents.export import export, split_for_thread
from templates.whitepaper.documents.pages import parse_html, render_content

from support.paper.factories_paper import (
    AS_OF,
    make_consent,
    make_meeting,
    make_recommendation,
    make_section,
)
from support.paper.paper_readers import Page
from support.paper.young_group import (
    CLUSTERS,
    NAME,
    THEMES,
    short_practice,
    young_group,
)

pytestmark = pytest.mark.extended

PLACEHOLDER = re.compile(r"To be written|\byet\b|no idea|n/a|\bgap\b|None|<!--")
LONG_TITLE = "White paper of the Digital Health SIG"


def build_draft(snapshot):
    return documents.build_draft(snapshot, as_of=AS_OF)


def summary_of(document):
    return summaries.default_texts(document)["executive_summary"]


def pdf_pages(draft):
    reader = PdfReader(BytesIO(export(draft.edition, ExportFormat.PDF).content))
    return [" ".join(page.extract_text().split()) for page in reader.pages]


def with_practices(*practices, **changes):
    return build_draft(replace(young_group(**changes), practices=practices))


@pytest.mark.slow
def test_small_paper_is_short_and_leads_with_recommendations():
    pages = pdf_pages(build_draft(young_group()))

    assert len(pages) <= 8
    assert "Addressed to" in " ".join(pages[:3])
    assert "Contents" not in " ".join(pages)
    assert not PLACEHOLDER.search(" ".join(pages))


def test_new_group_prints_no_internal_sections_or_unused_themes():
    page = Page(build_draft(young_group()).html)

    assert [text for level, text in page.outline if level == 2] == [
        *("Summary", "Recommendations", "Practices"),
        *("About the group", "About this paper"),
    ]
    assert [table[0] for table in page.tables] == [
        ["4", "5", "4", "2"],
        ["Practice", "Where", "Reported result"],
    ]
    assert not re.search("Genomics|Further practices|meeting|met once", page.text)


def test_short_practice_shows_organisation_and_place():
    only_place = short_practice(2, country=None, nuts_name="Lake District")
    text = Page(with_practices(short_practice(1), only_place).html).text

    assert "Fjordland Health Cluster · Odense, Denmark" in text
    assert "Amber Coast Medtech · Lake District" in text


def test_anonymous_practice_does_not_reveal_cluster():
    consent = make_consent(attribution=Attribution.ANONYMOUS)
    practice = short_practice(1, consent=consent, organisation=CLUSTERS[0].name)

    before_about = with_practices(practice).markdown.split("{#sec-about}")[0]

    assert CLUSTERS[0].name not in before_about.split("{#sec-executive_summary}")[1]


def test_summary_has_contributors_results_and_recommendations():
    summary = summary_of(build_draft(young_group()).document)

    assert (
        "This paper describes five practices from Denmark, Estonia, the Netherlands "
        "and Spain, and makes two recommendations."
    ) in summary
    assert all(cluster.name in summary for cluster in CLUSTERS)
    assert "“The share of bids from small companies rose from 12% to 35%.”" in summary
    assert "market dialogue before they procure digital tools (R-2)." in summary


@pytest.mark.parametrize(
    "evidence",
    [
        "We hope to reach 500 patients.",
        "It started on 3 March 2021 during COVID-19.",
        "Die Zahl der Besuche ist um 30 % gesunken.",
        "Visits fell by 30% in the",
    ],
)
def test_only_complete_results_with_figures_are_quoted(evidence):
    document = with_practices(short_practice(1, evidence=evidence)).document

    assert evidence not in summary_of(document)


def test_result_with_a_footnote_is_not_quoted():
    practice = short_practice(1, evidence="Waiting fell by 90%.[1]\n\n[1] Not audited.")

    assert "90%" not in summary_of(with_practices(practice).document)


def test_summary_quotes_spelled_figures_or_lists_practices():
    third = short_practice(1, evidence="Hospital visits fell by a third.")

    assert "fell by a third" in summary_of(with_practices(third).document)
    assert "The practice is “Digital skills coaches in nursing homes” (P-5)." in (
        summary_of(with_practices(short_practice(5)).document)
    )


def test_keywords_alone_make_no_shared_obstacle():
    difficulties = ("Funding ended early.", "No budget, and GDPR.", "The weather.")
    practices = (
        short_practice(number, difficulties=text)
        for number, text in enumerate(difficulties, 1)
    )

    summary = summary_of(with_practices(*practices).document)

    assert "obstacle" not in summary


def test_longest_summary_fits_edit_modal():
    long = "Visits fell by 31% " + "in every ward " * 17
    practices = [
        short_practice(number, title="T" * 100, evidence=long) for number in range(1, 9)
    ]
    recommendations = tuple(
        make_recommendation(number, statement=long) for number in range(1, 20)
    )

    document = with_practices(*practices, recommendations=recommendations).document

    assert 2000 < len(summary_of(document)) <= FORM_LIMIT


def test_handwritten_text_replaces_theme_introduction():
    introduction = make_section(
        "theme-t1", title="Remote care", body="Our own opening."
    )
    paper = Paper(
        title="T", sections=(make_section("practices", "generated"), introduction)
    )
    practices = (short_practice(1, themes=("t1",)), short_practice(2, themes=("t2",)))

    text = Page(with_practices(*practices, paper=paper).html).text

    assert "Remote care Our own opening. Video visits" in text.replace("\n", " ")
    assert "under this theme" not in text


def test_position_paper_has_title_rationale_clusters_and_contact():
    group = young_group()
    group = replace(group, paper=replace(group.paper, contact="office@example.org"))

    text = publications.markdown(build_draft(group), PublicationKind.POSITION, [])

    assert f"# Position paper of the {NAME} " in text
    assert "White paper of" not in text
    assert all(item.rationale in text for item in group.recommendations)
    assert all(f"- {cluster.name} (" in text for cluster in CLUSTERS)
    assert "**Contact:** office@example.org" in text


def test_many_pictures_are_zipped():
    names = [
        "a.html",
        "a.md",
        "a.docx",
        "a.pdf",
        *(f"{number}.jpg" for number in range(12)),
    ]

    main, others = split_for_thread(dict.fromkeys(names, b"x"))

    assert [*main] == ["a.pdf", "a.docx", "a.md"]
    assert [*others] == ["a.html", "pictures.zip"]
    assert all(
        f"{number}.jpg".encode() in others["pictures.zip"] for number in range(12)
    )


@st.composite
def snapshots(draw):
    """Return a snapshot with any mix of records, outline and hand-written text."""

    def subset(items):
        return tuple(item for item in items if draw(st.booleans()))

    answers = st.sampled_from(["", "n/a", "no idea", "Visits fell by 12% overall."])
    practices = tuple(
        short_practice(
            number,
            themes=subset(theme.slug for theme in THEMES),
            country=draw(st.sampled_from([None, "DK", "ES"])),
            evidence=draw(answers),
            resources=draw(answers),
        )
        for number in range(1, draw(st.sampled_from([0, 1, 3, 11])) + 1)
    )
    outline = draw(st.sampled_from([FORMER_SECTIONS, *TEMPLATES.values()]))
    openings = [
        make_section(f"theme-{theme.slug}", title=theme.label, position=99)
        for theme in THEMES
    ]
    sections = tuple(
        replace(section, body=f"A sentence of ours in place {index}.")
        if section.is_protected and draw(st.booleans())
        else section
        for index, section in enumerate((*outline, *subset(openings)))
    )
    status = draw(st.sampled_from(["drafting", PUBLISHED]))
    recommendations = (
        make_recommendation(number, evidence=(number,), rationale="n/a")
        for number in range(1, 8)
    )
    return replace(
        young_group(),
        paper=Paper(title="A paper", status=status, sections=sections),
        practices=practices,
        recommendations=subset(recommendations),
        clusters=subset(CLUSTERS),
        themes=subset(THEMES),
        meetings=subset([make_meeting(1)]),
        objectives=draw(answers),
    )


def empty_headings(html):
    """Return the headings that have nothing below them."""
    blocks = [
        (int(element.tag[1]) if element.tag[0] == "h" else 7, element.text())
        for element in parse_html(html).find("h2", "h3", "h4", "p", "li", "table")
        if element.text().strip()
    ]
    pairs = pairwise([*blocks, (2, "the end")])
    return [text for (level, text), (after, _) in pairs if after <= level < 7]


@pytest.mark.slow
@settings(max_examples=60)
@given(snapshots())
def test_output_has_no_placeholders_and_all_handwritten_text(snapshot):
    draft = build_draft(snapshot)
    main = render_content(draft.markdown).main  # what HTML and PDF are made from
    position = publications.markdown(draft, PublicationKind.POSITION, [])
    texts = [Page(draft.html).text, canvas_text(draft.markdown)]
    if snapshot.paper.is_published:
        texts.append(Page(render_content(draft.markdown).editable).text)  # and Word
        assert "To be written" not in draft.markdown

    assert empty_headings(main) == empty_headings(render_content(position).main) == []
    for text in texts:
        assert not PLACEHOLDER.search(text)
        for section in snapshot.paper.sections:
            assert not section.body or text.count(section.body) == 1
    letters = re.findall(r"<h2[^>]*>Annex (\w):", main)
    assert "".join(letters) == ascii_uppercase[: len(letters)]


def test_summary_names_practice_before_quoting_it():
    quote = "It cut waiting times by 55% in 2025."
    practice = short_practice(1, title="A test lab", evidence=quote)

    summary = summary_of(with_practices(practice).document)

    assert f"- *A test lab* (Denmark, P-1): “{quote}”" in summary


@pytest.mark.slow
def test_cover_title_does_not_end_in_lone_word():
    draft = build_draft(replace(young_group(), paper=Paper(title=LONG_TITLE)))
    cover = PdfReader(BytesIO(export(draft.edition, ExportFormat.PDF).content)).pages[0]

    first, second, *_ = cover.extract_text().splitlines()

    assert f"{first} {second}".split() == LONG_TITLE.split()
    assert len(second.split()) > 1
