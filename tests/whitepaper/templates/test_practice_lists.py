"""Lists and subheadings in a practice, wherever it is printed or quoted."""

import pytest

from bot.domain.common.rich_text import from_markdown, to_markdown
from bot.domain.practices.excerpts import sentence_choices
from bot.domain.practices.lists import with_lists
from bot.domain.practices.texts import plain_document
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.automatic_text.highlights import lead_sentence, short_result
from bot.domain.whitepaper.editions import PublicationKind
from templates.practices.formatting import sections_of
from templates.whitepaper.documents import publications
from templates.whitepaper.documents.drafts import build_draft
from templates.whitepaper.documents.slides.layouts import Paragraph, Style
from templates.whitepaper.documents.slides.practices import slide

from support.paper.factories_paper import AS_OF, make_practice, make_snapshot

RESULTS = "- 5,800 home visits in 2026\n- GPs save an hour a day"


def box_with(**texts):
    practice = make_practice(summary="", formatted=tuple(texts), **texts)
    return assemble(make_snapshot(practices=(practice,)), as_of=AS_OF).register[0]


@pytest.mark.parametrize(
    ("typed", "markdown"),
    [
        ("- a\n- b", "- a\n- b"),
        ("So:\n• a\n\n• b\nThe end.", "So:\n\n- a\n- b\n\nThe end."),
        ("1) a\n2) b", "1. a\n2. b"),
        ("* in\nTartu\n* b\nc", "- in\\\n    Tartu\n- b\\\n    c"),
        ("- a\nCosts:\n- b", "- a\n\nCosts:\n\n- b"),
    ],
)
def test_typed_lists_are_recognised(typed, markdown):
    assert to_markdown(with_lists(plain_document(typed))) == markdown


@pytest.mark.parametrize(
    "typed", ["- 5% in costs", "-5%\n-7%", "1. May\n9. June", "1. May", "a - b\nc - d"]
)
def test_a_minus_or_a_date_is_no_list(typed):
    assert with_lists(plain_document(typed)) == plain_document(typed)


@pytest.mark.parametrize(
    ("result", "line"),
    [
        (RESULTS, "5,800 home visits in 2026"),
        ("- 40 visits", "40 visits"),
        ("1. 40 visits;\n2. 9 calls", "40 visits"),
        ("In 2026:\n\n- 40 visits\n- 9 calls", "In 2026: 40 visits"),
        ("- 40 visits\n- 9 calls\n\nAll estimated.", "40 visits. All estimated."),
        ("- Visits:\n    - 40 at home\n    - 9 online", "Visits: 40 at home"),
        ("**Patients**\n\n- 40 visits\n\n**Staff**\n\nContent.", "40 visits"),
        ("**Expected**\n\n40 visits.", ""),
        ("40 visits.\n\n**Limits**\n\nAll estimated.", ""),
        ("**Visits fell.**\n\nSo did costs.", "Visits fell. So did costs."),
    ],
)
def test_result_on_one_line(result, line):
    assert short_result(box_with(evidence=result)) == line


@pytest.mark.parametrize(
    ("description", "lead"),
    [
        ("**Who does what?**\n\nWe visit.", "We visit."),
        ("We visit.\n\n**Partners**\n\nTwo towns.", "We visit. (…)"),
        ("- We visit\n- We call", "We visit (…)"),
    ],
)
def test_opening_on_one_line(description, lead):
    assert lead_sentence(box_with(description=description)) == lead


def test_a_typed_list_keeps_its_formatting():
    document = from_markdown("• **40** visits\\\n• 9 calls")

    assert to_markdown(with_lists(document)) == "- **40** visits\n- 9 calls"


def test_a_subheading_is_not_offered_as_a_sentence():
    box = box_with(description="We visit.\n\n**Our partners**\n\nTwo towns.")

    assert "Our partners" not in sentence_choices(box.content, "evidence").values()


def test_a_subheading_stays_in_the_result():
    page = publications.practice_html(box_with(evidence="**Staff**\n\nContent."))

    assert "Content." in page.partition('class="result"')[2].partition("</div>")[0]


@pytest.mark.parametrize("sentences", [1, 200], ids=["whole", "cut"])
def test_a_typed_list_is_a_list_in_every_publication(sentences):
    texts = {
        "description": "**Who, and how?**\n\n" + "We visit homes. " * sentences,
        "formatted": ("description",),
        "evidence": RESULTS,
        "difficulties": "• Few nurses\n• Long roads",
        "difficulty_kinds": ("staff",),
    }
    practices = (make_practice(1, **texts), make_practice(2, **texts))
    draft = build_draft(make_snapshot(practices=practices), as_of=AS_OF)
    box = draft.document.register[0]

    assert "“5,800 home visits in 2026.”" in draft.markdown
    assert "“Few nurses.”" in draft.markdown
    for page in (draft.html, publications.practice_html(box)):
        assert "<li>GPs save an hour a day</li>" in page
        assert "<li>Long roads</li>" in page
    booklet = publications.markdown(draft, PublicationKind.BOOKLET, [])
    assert f"\n\n{RESULTS}\n\n" in booklet
    assert "\n\n**Who, and how?**\n\n" in booklet
    frames = slide(draft.document, box, {}).texts.values()
    shown = [paragraph for frame in frames for paragraph in frame]
    assert Paragraph("GPs save an hour a day", Style.BULLET) in shown
    assert Paragraph("Who, and how?", Style.LABEL) in shown
    assert RESULTS in [part.markdown for part in sections_of(box.content)]


@pytest.mark.parametrize(
    ("description", "printed"),
    [
        ("Our homes\n\nWe visit.", "\n\n**Our homes**\n\nWe visit."),
        ("We changed this:\n\n- Visits\n- Calls", " We changed this:\n"),
    ],
)
def test_label_is_not_followed_by_more_bold_words(description, printed):
    practice = make_practice(description=description, formatted=("description",))

    draft = build_draft(make_snapshot(practices=(practice,)), as_of=AS_OF)

    assert printed in draft.markdown
