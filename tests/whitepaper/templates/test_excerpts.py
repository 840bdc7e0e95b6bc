"""What publications keep and mark when they have less room than the paper."""

from dataclasses import replace
from io import BytesIO

import pptx
import pytest
from pypdf import PdfReader

from bot.domain.practices import Funding, PracticeContent, PracticeLabel
from bot.domain.practices.short_form import ShortFormAnswers
from bot.domain.whitepaper.automatic_text import highlights
from bot.domain.whitepaper.automatic_text.highlights import lead_sentence
from bot.domain.whitepaper.editions import PublicationKind
from templates.whitepaper.documents import pdf, publications, words
from templates.whitepaper.documents.drafts import build_draft

from support.paper.factories_paper import (
    AS_OF,
    default_paper,
    make_practice,
    make_recommendation,
    make_section,
    make_snapshot,
)

pytestmark = pytest.mark.extended

CLAIM = "Fuel use fell by 45%."
FILLER = "The crews kept their logs on board. "
CAVEAT = "However, the audit found these figures wrong."


def draft_with(**fields):
    snapshot = make_snapshot(
        practices=(make_practice(summary="", problem="", **fields),),
        recommendations=(make_recommendation(title="regions pay", evidence=(1,)),),
    )
    return build_draft(snapshot, as_of=AS_OF)


def slide_texts(draft):
    (data,) = publications.files(draft, PublicationKind.SLIDES, [], forms=()).values()
    return [
        "\n".join(shape.text for shape in slide.shapes if shape.has_text_frame)
        for slide in pptx.Presentation(BytesIO(data)).slides
    ]


def booklet(draft):
    return publications.markdown(draft, PublicationKind.BOOKLET, [])


def excerpts(draft):
    (box,) = draft.document.register
    return [
        highlights.short_result(box),
        *(result.quote for result in highlights.ranked_results([box])),
        publications.markdown(draft, PublicationKind.POSITION, []),
        booklet(draft),
        *slide_texts(draft),
    ]


@pytest.mark.parametrize("sentences", [1, 55])
@pytest.mark.parametrize(
    "result",
    [
        f"{CLAIM} {FILLER * 7}{CAVEAT}",
        f"{CLAIM} {FILLER * 15}\n\n{CAVEAT}",
        f"{CLAIM} {FILLER * 75}{CAVEAT}",
        f"{CLAIM}\n\nIt went {'on and ' * 80}on. {CAVEAT}",
        f"Down 45% {'on and ' * 80}on. {CAVEAT}",
    ],
    ids=["fits its field", "overflows", "longest", "short start", "one sentence"],
)
def test_result_is_quoted_whole_or_not_at_all(result, sentences):
    what = "Tugs sail more slowly in the port. " * sentences
    content = ShortFormAnswers(what=what, result=result).apply_to(PracticeContent())

    draft = draft_with(description=content.description, evidence=content.evidence)

    for text in excerpts(draft):
        assert ("45%" in text) == (CAVEAT in text)


@pytest.mark.essential
def test_result_cut_from_a_long_section_keeps_the_rest_of_its_paragraph():
    draft = draft_with(
        description=f"Results\n{CLAIM} {CAVEAT}\n\n{FILLER * 80}", evidence=CLAIM
    )

    texts = excerpts(draft)

    assert texts[0] == f"{CLAIM} {CAVEAT}"
    assert all(text.count(CLAIM) == text.count(CAVEAT) for text in texts)


def test_result_with_a_bar_is_no_table():
    assert excerpts(draft_with(evidence="14 tugs | 9 ports"))[0] == "14 tugs | 9 ports"


def test_shortened_description_is_marked():
    draft = draft_with(description=FILLER * 80)

    assert "on board. (…)" in booklet(draft)
    assert "on board. (…)" in slide_texts(draft)[-2]


def test_booklet_is_not_cut_at_an_abbreviation():
    draft = draft_with(description="Each visit costs approx. EUR 50. " * 100)

    assert "50. (…)" in booklet(draft)


def test_lessons_learnt_are_not_presented_as_a_success():
    draft = draft_with(label=PracticeLabel.LESSONS_LEARNT)

    *_, evidence, practice, _ = slide_texts(draft)
    position = publications.markdown(draft, PublicationKind.POSITION, [])

    for text in (evidence, practice, position, booklet(draft)):
        assert "Lessons learnt" in text


@pytest.mark.parametrize("sentences", [1, 80])
def test_booklet_sets_subheadings_bold_but_not_a_list_of_names(sentences):
    description = f"Why we started\nWe met.\nPorto\nOstend\n{FILLER * sentences}"

    text = booklet(draft_with(description=description))

    assert "**Why we started**  \nWe met.  \nPorto  \nOstend" in text


def test_recommendation_is_capitalised_only_in_the_pdf():
    markdown = draft_with().markdown

    pages = PdfReader(BytesIO(pdf.render_pdf(markdown).content)).pages

    assert "# regions pay" in markdown
    assert any("Regions pay (R-1)" in page.extract_text() for page in pages)


def test_facts_say_nothing_twice():
    place = "Germany, Denmark and Sweden"
    funding = Funding(total=900, eu=900, currency="EUR")

    assert words.place(PracticeContent(country="DE", nuts_name=place)) == place
    assert words.funding(funding) == "EUR 900 from the EU"


def test_paper_and_lead_sentence_recognise_the_same_subheadings():
    description = "Why we started\nWe met with\nPorto's nurses.\n\nFunding:\nWe paid."

    draft = draft_with(description=description)

    assert "**Why we started**  \nWe met with  \n" in draft.markdown
    assert "\n**Funding**:  \n" in draft.markdown
    assert (
        lead_sentence(draft.document.register[0])
        == "We met with Porto's nurses. Funding: We paid."
    )


@pytest.mark.parametrize(
    ("text", "is_printed"),
    [
        ("Budget: EUR 180,000 per year (ERDF)", False),
        ("It costs 180.000 €/month.", False),
        ("An annual budget of EUR 180000.", False),
        ("EUR 180,000 in all, or EUR 60,000 per year.", True),
        ("We save EUR 1,180,000 a year.", True),
        ("We got EUR 180,000 a year ago.", True),
    ],
)
def test_recurring_amount_is_not_printed_as_a_total(text, is_printed):
    funding = Funding(total=180_000, currency="EUR", programme="Interreg")

    draft = draft_with(description=text, funding=funding)

    for printed in (draft.markdown, booklet(draft)):
        assert ("EUR 180 000" in printed) == is_printed
        assert "Interreg" in printed


@pytest.mark.parametrize(
    ("rest", "ending"), [("", ""), (CLAIM, ""), (FILLER * 2, f" {FILLER}(…)")]
)
def test_opening_goes_beyond_the_problem(rest, ending):
    opening = "Tugs wasted fuel. We slowed them down."

    draft = draft_with(description=f"{opening} {rest}", evidence=CLAIM)

    assert lead_sentence(draft.document.register[0]) == opening + ending


@pytest.mark.parametrize(
    ("description", "expected"),
    [
        ("We call.\n\nIt has two steps:\n1. Ask.\n2. Act.", "We call. (…)"),
        ("We call. It has two steps:\n- Ask\n- Act", "We call. (…)"),
        (
            "We call.\n\nWhat to avoid\nCalls at night.",
            "We call. What to avoid: Calls at night.",
        ),
        ("Never do this:\nCall at night.", "Never do this: Call at night."),
    ],
)
def test_opening_never_has_a_text_without_its_lead_in(description, expected):
    (box,) = draft_with(description=description).document.register

    assert lead_sentence(box) == expected


@pytest.mark.parametrize("kind", [PublicationKind.POSITION, PublicationKind.BOOKLET])
def test_editors_disclaimer_is_printed(kind):
    section = make_section("colophon", body="The funder is not responsible.")
    paper = replace(default_paper("A group", 2021), sections=(section,))
    snapshot = make_snapshot(paper=paper, practices=(make_practice(),))

    text = publications.markdown(build_draft(snapshot, as_of=AS_OF), kind, ())

    assert text.count(section.body) == 1
