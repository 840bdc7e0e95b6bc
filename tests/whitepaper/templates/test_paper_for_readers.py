"""The paper as outside readers get it: short, composed, and with nothing empty."""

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
from templates.whitepaper import documents
from templates.whitepaper.documents import publications, summaries
from templates.whitepaper.documents.canvas import canvas_text
from templates.whitepaper.documents.export import export, split_for_thread
from templates.whitepaper.documents.pages import parse_html, render_content

from support.factories_paper import (
    AS_OF,
    a_consent,
    a_meeting,
    a_recommendation,
    a_section,
)
from support.paper_readers import Page
from support.young_group import CLUSTERS, NAME, THEMES, short_practice, young_group

PLACEHOLDER = re.compile(r"To be written|\byet\b|no idea|n/a|\bgap\b|None|<!--")


def drafted(snapshot):
    return documents.build_draft(snapshot, as_of=AS_OF)


def summary_of(document):
    return summaries.default_texts(document)["executive_summary"]


def pdf_pages(draft):
    reader = PdfReader(BytesIO(export(draft.edition, ExportFormat.PDF).content))
    return [" ".join(page.extract_text().split()) for page in reader.pages]


def with_practices(*practices, **changes):
    return drafted(replace(young_group(**changes), practices=practices))


def test_five_practices_make_a_short_paper_that_leads_with_its_recommendations():
    pages = pdf_pages(drafted(young_group()))

    assert len(pages) <= 8
    assert "Addressed to" in " ".join(pages[:3])
    assert "Contents" not in " ".join(pages)
    assert not PLACEHOLDER.search(" ".join(pages))


def test_a_young_group_prints_no_internal_matters_and_no_theme_it_never_used():
    page = Page(drafted(young_group()).html)

    assert [text for level, text in page.outline if level == 2] == [
        *("Summary", "Recommendations", "Practices"),
        *("About the group", "About this paper"),
    ]
    assert page.tables == []
    assert not re.search("Genomics|Further practices|meeting|met once", page.text)


def test_a_short_practice_says_who_and_where():
    only_place = short_practice(2, country=None, nuts_name="Lake District")
    text = Page(with_practices(short_practice(1), only_place).html).text

    assert "Fjordland Health Cluster · Odense, Denmark" in text
    assert "Amber Coast Medtech · Lake District" in text


def test_an_anonymous_practice_is_not_traced_to_its_cluster():
    consent = a_consent(attribution=Attribution.ANONYMOUS)
    practice = short_practice(1, consent=consent, organisation=CLUSTERS[0].name)

    before_about = with_practices(practice).markdown.split("{#sec-about}")[0]

    assert CLUSTERS[0].name not in before_about.split("{#sec-executive_summary}")[1]


def test_the_summary_says_who_contributed_what_they_report_and_what_is_asked():
    summary = summary_of(drafted(young_group()).document)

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
def test_only_finished_results_with_figures_are_quoted(evidence):
    document = with_practices(short_practice(1, evidence=evidence)).document

    assert evidence not in summary_of(document)


def test_a_figure_in_words_counts_and_without_any_the_practices_are_named():
    third = short_practice(1, evidence="Hospital visits fell by a third.")

    assert "fell by a third" in summary_of(with_practices(third).document)
    assert "The practice is “Digital skills coaches in nursing homes” (P-5)." in (
        summary_of(with_practices(short_practice(5)).document)
    )


def test_a_difficulty_recurs_only_where_two_practices_name_it():
    said = ("Funding ended early.", "No budget, and GDPR.", "The weather.")
    practices = (short_practice(n, difficulties=e) for n, e in enumerate(said, 1))

    summary = summary_of(with_practices(*practices).document)

    assert summary.endswith("recurs: contributors mention funding in two practices.")


def test_the_longest_summary_fits_the_form_in_which_it_is_edited():
    long = "Visits fell by 31% " + "in every ward " * 17
    practices = [short_practice(n, title="T" * 100, evidence=long) for n in range(1, 9)]
    advice = tuple(a_recommendation(n, statement=long) for n in range(1, 20))

    document = with_practices(*practices, recommendations=advice).document

    assert 2000 < len(summary_of(document)) <= FORM_LIMIT


def test_hand_written_text_replaces_the_opening_of_its_theme():
    own = a_section("theme-t1", title="Remote care", body="Our own opening.")
    paper = Paper(title="T", sections=(a_section("practices", "generated"), own))
    practices = (short_practice(1, themes=("t1",)), short_practice(2, themes=("t2",)))

    text = Page(with_practices(*practices, paper=paper).html).text

    assert "Remote care Our own opening. Video visits" in text.replace("\n", " ")
    assert "comes from Amber Coast Medtech, Tartu, Estonia." in text
    assert "comes from Fjordland" not in text


def test_the_position_paper_has_its_own_heading_reasons_clusters_and_contact():
    group = young_group()
    group = replace(group, paper=replace(group.paper, contact="office@example.org"))

    text = publications.markdown(drafted(group), PublicationKind.POSITION, [])

    assert f"# Position paper of the {NAME} " in text
    assert "White paper of" not in text
    assert all(each.rationale in text for each in group.recommendations)
    assert all(f"- {cluster.name} (" in text for cluster in CLUSTERS)
    assert "**Contact:** office@example.org" in text


def test_many_pictures_go_into_one_archive_and_nothing_is_lost():
    names = ["a.html", "a.md", "a.docx", "a.pdf", *(f"{n}.jpg" for n in range(12))]

    main, others = split_for_thread(dict.fromkeys(names, b"x"))

    assert [*main] == ["a.pdf", "a.docx", "a.md"]
    assert [*others] == ["a.html", "pictures.zip"]
    assert all(f"{n}.jpg".encode() in others["pictures.zip"] for n in range(12))


@st.composite
def groups(draw):
    """Return any mix of records under any outline, some sections written by hand."""

    def some(items):
        return tuple(each for each in items if draw(st.booleans()))

    answers = st.sampled_from(["", "n/a", "no idea", "Visits fell by 12% overall."])
    practices = tuple(
        short_practice(
            number,
            themes=some(theme.slug for theme in THEMES),
            country=draw(st.sampled_from([None, "DK", "ES"])),
            evidence=draw(answers),
            resources=draw(answers),
        )
        for number in range(1, draw(st.sampled_from([0, 1, 3, 11])) + 1)
    )
    outline = draw(st.sampled_from([FORMER_SECTIONS, *TEMPLATES.values()]))
    openings = [
        a_section(f"theme-{e.slug}", title=e.label, position=99) for e in THEMES
    ]
    sections = tuple(
        replace(each, body=f"A sentence of ours in place {place}.")
        if each.is_protected and draw(st.booleans())
        else each
        for place, each in enumerate((*outline, *some(openings)))
    )
    status = draw(st.sampled_from(["drafting", PUBLISHED]))
    advice = (a_recommendation(n, evidence=(n,), rationale="n/a") for n in range(1, 8))
    return replace(
        young_group(),
        paper=Paper(title="A paper", status=status, sections=sections),
        practices=practices,
        recommendations=some(advice),
        clusters=some(CLUSTERS),
        themes=some(THEMES),
        meetings=some([a_meeting(1)]),
        objectives=draw(answers),
    )


def empty_headings(html):
    """Return the headings that have nothing below them."""
    blocks = [
        (int(each.tag[1]) if each.tag[0] == "h" else 7, each.text())
        for each in parse_html(html).find("h2", "h3", "h4", "p", "li", "table")
        if each.text().strip()
    ]
    pairs = pairwise([*blocks, (2, "the end")])
    return [text for (level, text), (after, _) in pairs if after <= level < 7]


@settings(max_examples=60)
@given(groups())
def test_readers_get_nothing_empty_and_every_hand_written_sentence(snapshot):
    draft = drafted(snapshot)
    main = render_content(draft.markdown).main  # what HTML and PDF are made from
    position = publications.markdown(draft, PublicationKind.POSITION, [])
    texts = [Page(draft.html).text, canvas_text(draft.markdown)]
    if snapshot.paper.is_published:
        texts.append(Page(render_content(draft.markdown).edged).text)  # and Word
        assert "To be written" not in draft.markdown

    assert empty_headings(main) == empty_headings(render_content(position).main) == []
    for text in texts:
        assert not PLACEHOLDER.search(text)
        for section in snapshot.paper.sections:
            assert not section.body or text.count(section.body) == 1
    letters = re.findall(r"<h2[^>]*>Annex (\w):", main)
    assert "".join(letters) == ascii_uppercase[: len(letters)]
