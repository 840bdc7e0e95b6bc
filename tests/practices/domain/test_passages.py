"""A document's running text is told from its furniture, and cut into passages."""

import pytest

from bot.documents import read_document
from bot.documents.layout import Box, reading_order
from bot.documents.pdf.hyphens import LineJoiner
from bot.domain.common.files.content import ContentKind
from bot.domain.common.files.documents import Document, TextBlock
from bot.domain.imports.classification import classify_prose
from bot.domain.practices.extraction import extract_practice
from bot.domain.practices.extraction.case_studies import (
    extract_body,
    extract_chosen,
    extract_whole,
    passages_to_choose,
)
from bot.domain.practices.extraction.preselection import suggest_passages
from bot.domain.practices.extraction.vocabulary import part_of_story
from templates.imports.passages import checklist

from tools.fuzz_targets import pdf_with

pytestmark = pytest.mark.extended

BODY = "A nurse is on call by video for the care homes of the county."


def block(text, size=11, **role):
    return TextBlock(text, size=size, **role)


def part(heading):
    texts = (f"{heading} has step {at}." + f" {BODY}" * 4 for at in range(4))
    return [block(heading, 14, level=2), *map(block, texts)]


def story(*extra):
    heading, *approach = part("Solution")
    return Document(
        blocks=(*part("Challenge"), heading, *extra, *approach, *part("Results"))
    )


def suggested(document):
    return extract_chosen(document, suggest_passages(passages_to_choose(document)))


def drawn(words, y):
    return f"BT /F 11 Tf 50 {y} Td ({words}) Tj ET "


def pdf(*pages):
    return read_document("a.pdf", pdf_with(*map(str.encode, pages)))


def pdf_with_bold(page):
    bold = b"/B << /Subtype /Type1 /BaseFont /Helvetica-Bold >> /F <<"
    return read_document("a.pdf", pdf_with(page.encode()).replace(b"/F <<", bold))


def after_bold(*labels):
    title = "BT /F 24 Tf 50 760 Td (Video calls for care homes) Tj ET "
    lines = (
        f"BT /B 11 Tf 50 {700 - 40 * at} Td ({label}) Tj /F 11 Tf ( {BODY}) Tj ET "
        for at, label in enumerate(labels)
    )
    return pdf_with_bold(title + "".join(lines))


def test_about_400_words_cover_the_story():
    passages = passages_to_choose(story())

    ticked = [passages[at] for at in suggest_passages(passages)]

    assert {each.heading for each in ticked} == {"Challenge", "Solution", "Results"}
    assert 350 <= sum(each.words for each in ticked) <= 450


def test_result_is_found_without_a_heading():
    result = "Admissions fell by 28% in the first year."
    document = Document(
        blocks=(*part("Night"), *part("Day"), *part("Dusk"), block(result))
    )

    assert result in suggested(document).content.description


@pytest.mark.parametrize("paragraphs", [2, 1000])
def test_no_checklist_for_a_page_or_a_book(paragraphs):
    assert passages_to_choose(Document(source=f"## Night\n{BODY}\n" * paragraphs)) == []


def test_checklist_stays_within_ten_options_a_group():
    view = checklist(1, passages_to_choose(story()), {0})

    assert [len(each.element.options) for each in view.blocks[1:]] == [10, 2]


@pytest.mark.parametrize(
    "aside",
    [
        block("Data store"),
        block("The small print has whole sentences too.", 8),
        block("“It is the best thing that we have ever done.”", 16),
        block("Write to ada@example.org if you want one too."),
        block("Figure 2 shows how the parts fit together."),
        block("and so this is only half of a sentence."),
        block("© 2026 Example Ltd and its many partners."),
    ],
)
def test_aside_starts_unticked_but_can_be_kept(aside):
    document = story(aside)

    extraction = suggested(document)

    assert aside.text not in str(extraction.content)
    assert any(aside.text in each.text for each in extraction.omitted)
    assert aside.text in extract_chosen(document, range(99)).content.description
    assert aside.text in extract_whole(document).content.description


def test_rest_of_a_broken_sentence_is_not_ticked():
    document = story(
        block(f"{BODY} {BODY} It serves"), block("Tartu and all of its villages.")
    )

    assert "Tartu" not in suggested(document).content.description


def test_pull_quote_never_lands_inside_a_sentence():
    blocks = (block(f"{BODY} She answers"), block(BODY[:45], 16), block("at once."))

    content = extract_whole(Document(blocks=blocks)).content

    assert content.description == f"{BODY} She answers at once.\n\n{BODY[:45].strip()}"


@pytest.mark.parametrize("tag", ["/Artifact BMC", "/Figure <</MCID 0>> BDC"])
def test_tagged_text_is_an_aside_unless_it_is_all_there_is(tag):
    label = f"{tag} {drawn('Data store', 400)} EMC "

    assert extract_body(pdf(label + drawn(BODY, 700))).asides == ["Data store"]
    assert extract_body(pdf(f"{tag} {drawn(BODY, 700)} EMC")).asides == []


def test_line_on_most_pages_is_an_aside():
    pages = [
        drawn(f"{day} {BODY}", 700)
        + drawn("Benefits", 400)
        + drawn(f"{day} ends.", 200)
        for day in ("Monday", "Tuesday", "Friday")
    ]

    assert extract_body(pdf(*pages)).asides == ["Benefits"]


@pytest.mark.parametrize(
    "opening",
    [
        [block("Example Ltd Case Studies", 30, level=1)],
        [block("Example Ltd", 30, level=1, is_aside=True), block("Profile", level=2)],
        [block("Night nurses for", 30, level=1), block("Care homes", 20, level=2)],
        [block("EXAMPLE", 30, level=1), block("Night nurses", 20, level=2)],
    ],
)
def test_unsure_title_stays_empty(opening):
    extraction = extract_body(Document(blocks=(*opening, block(BODY))))

    assert extraction.content.title == ""
    assert opening[0].text in extraction.asides


@pytest.mark.parametrize("line", ["NEXT PAGE", "### Our wards"])
def test_bare_heading_is_no_result(line):
    assert extract_practice(f"{BODY}\n\n## Results\n\n{line}").evidence == ""


def test_contact_block_is_left_out_whole():
    text = f"{BODY}\n\nCONTACT\n\n## ADA EXAMPLE\n\n### Programme manager"

    extraction = extract_body(Document(source=text))

    assert extraction.content.description == BODY
    assert extraction.credit_lines == ["CONTACT ADA EXAMPLE Programme manager"]


def test_widely_spaced_columns_are_not_interleaved():
    def column(x, word):
        text = f"the {word} column of this page goes on and on and on"
        return "".join(
            f"BT /F 10 Tf {x} {700 - 19 * row} Td ({text}) Tj ET " for row in range(12)
        )

    text = pdf(column(50, "first") + column(295, "other")).text

    assert text.rindex("first") < text.index("other")


def test_markup_and_quotations_start_unticked():
    extras = (
        "![The screen that the nurses use at night.](a.png)",
        "<p>The team has written this inside a box.",
        "> I think that it is the best thing we have done.",
    )
    front = "---\ntitle: 'Night nurse'\nurl: https://example.org/a\n---\n"
    text = story(*map(block, extras)).text

    content = suggested(Document(source=front + text)).content

    assert (content.title, content.links) == ("Night nurse", ())
    assert content.description.startswith("Solution has step 0")


def test_challenge_is_found_without_a_heading():
    challenge = "Calling an ambulance each time had become too expensive."
    blocks = (
        *part("Night"),
        *part("Day"),
        block(challenge),
        *part("Dusk"),
        *part("Dawn"),
    )

    assert challenge in suggested(Document(blocks=blocks)).content.description


def test_short_result_with_a_figure_gets_its_own_field():
    content = suggested(story()).content

    assert content.evidence.startswith("Results has step 0")
    assert "Results has" not in content.description


def test_web_address_in_large_type_is_no_title():
    opening = (block("A night nurse by video", 14, level=2), block(BODY))
    rest = story(block("www.example.org", 16, level=1)).blocks

    assert suggested(Document(blocks=opening + rest)).content.title == opening[0].text


def test_one_adjective_in_a_long_text_is_no_country():
    opening = block("An Italian nurse had the idea on a long night.")

    assert not suggested(Document(blocks=(opening, *story().blocks))).content.country


def test_centred_bullet_does_not_split_its_sentence():
    document = story(
        block(f"{BODY} She answers all the calls that"), block("come in.", depth=1)
    )

    assert "calls that come in." in suggested(document).content.description


def test_run_in_headings_divide_the_text():
    labels = ("Background", "Methods", "Results")
    document = Document(blocks=tuple(block(f"{each}. {BODY}") for each in labels))

    content = extract_body(document).content

    assert content.problem == content.evidence == BODY


def test_case_study_with_participants_is_not_taken_for_notes():
    text = f"Case study\n\n{story().text}"

    assert classify_prose("a.pdf", text, notes=0.6) is ContentKind.PRACTICE


def test_short_right_column_follows_the_left_one():
    title, left, right = (
        Box(0, 700, 400, 780),
        Box(0, 200, 190, 690),
        Box(200, 600, 400, 690),
    )

    assert reading_order([title, left, right]) == [0, 1, 2]


def test_large_figure_stays_with_its_sentence():
    document = Document(blocks=(block(BODY), block("300+", 23), block("GPs use it.")))

    assert "300+ GPs use it." in extract_body(document).content.description


@pytest.mark.parametrize("heading", ["Calling by video", "Methods"])
def test_own_headings_give_way_to_the_papers_labels(heading):
    title = block("A nurse by video", 20, level=1)
    blocks = (title, *part("The challenges in night care"), *part(heading))

    content = suggested(Document(blocks=blocks)).content

    assert content.problem.startswith("The challenges in night care has step 0")
    assert content.description.startswith(f"{heading} has step 0")


def test_grid_is_read_heading_by_heading():
    boxes = []
    for top in (700, 560, 420):
        cells = (Box(left, top - 120, left + 150, top - 20) for left in (0, 300))
        boxes += [Box(0, top - 10, 80, top), *cells]

    assert reading_order(boxes, headings=(0, 3, 6)) == [*range(9)]


@pytest.mark.parametrize("keeps_note", [True, False])
def test_raised_mark_is_left_out_with_its_footnote(keeps_note):
    text = "Each home has a room of 12 m² for the calls.² It is quiet.³"
    note = block("²County survey of care homes, page 4")
    document = story(block(text), *part("Night"), note)
    passages = enumerate(passages_to_choose(document))
    ticked = [at for at, each in passages if keeps_note or "survey" not in each.text]

    description = extract_chosen(document, ticked).content.description

    assert (text if keeps_note else text.replace(".²", ".")) in description


def test_every_section_of_the_approach_is_begun():
    parts = map(part, ("Challenge", "Solution", "Implementation", "Method", "Results"))
    document = Document(blocks=tuple(each for blocks in parts for each in blocks))

    assert "Method has step 0" in suggested(document).content.description


def test_heading_is_recognised_before_a_colon():
    assert part_of_story("Implementation: from figures to interviews", "") == "what"


def test_summary_is_not_printed_as_the_challenge():
    document = Document(blocks=(*part("Executive Summary"), *story().blocks))

    assert suggested(document).content.problem.startswith("Challenge has step 0")


def test_result_that_reports_an_outcome_is_preferred():
    outcome = f"As a result, admissions have fallen. {BODY} {BODY} {BODY} {BODY}"
    document = Document(
        blocks=(*story().blocks[:-4], block(f"{BODY} " * 6), block(outcome))
    )

    assert "have fallen" in suggested(document).content.evidence


def test_zero_width_spaces_do_not_swallow_the_real_ones():
    font = (
        b"/Own /Encoding << /Differences [126 /uni200B] >> /FirstChar 32 /Widths [%s]"
    )
    data = pdf_with(drawn(BODY.replace(" ", "~ ~"), 700).encode())
    data = data.replace(b"/Helvetica", font % (b"500 " * 94 + b"0"))

    assert read_document("a.pdf", data).text == BODY


def test_sentence_about_organisations_is_not_a_list_of_names():
    first = "Harz Valley Transit (HVT) and Saaremaa Regional"
    second = "Care District (SCD) launched video calls in homes"

    assert pdf(drawn(first, 700) + drawn(second, 687)).text == f"{first} {second}"


def test_shaded_space_does_not_separate_a_run_in_heading():
    heading = "BT /B 11 Tf 50 700 Td (Results) Tj ET 90 696 2 14 re f "
    rest = "BT /F 11 Tf 92 700 Td (We did not observe any statistically) Tj ET "

    text = pdf_with_bold(heading + rest + drawn("significant increase.", 687)).text

    assert text == "Results We did not observe any statistically significant increase."


def test_sections_under_a_bare_results_heading_are_results():
    results = block("Monitoring Results", 20, level=2), *part("Rural homes")
    blocks = *part("Challenge"), *part("Solution"), *results, *part("Next steps")

    passages = passages_to_choose(Document(blocks=blocks))

    assert {p.text.split()[0] for p in passages if p.part == "evidence"} == {"Rural"}


def test_bold_words_that_open_paragraphs_are_headings():
    content = extract_body(after_bold("Background", "Night Shift", "Results")).content

    assert content.problem == content.evidence == BODY
    assert content.description == f"**Night Shift**\n\n{BODY}"


def test_bold_words_are_no_headings_without_known_ones_beside_them():
    content = extract_body(after_bold("Saaremaa", "Harz", "Results")).content

    assert f"Harz {BODY}" in content.description


def test_section_before_the_methods_is_ticked():
    headings = "Background", "Night shift", "Evaluation methods", "Results"
    blocks = tuple(each for heading in headings for each in part(heading))

    assert "Night shift has" in suggested(Document(blocks=blocks)).content.description


def test_outcome_is_ticked_with_its_cause():
    outcome = block(f"As a result, admissions have fallen. {BODY} {BODY} {BODY} {BODY}")
    cause = block("Help now comes sooner." + f" {BODY}" * 6)

    content = suggested(Document(blocks=(*story().blocks[:-4], cause, outcome))).content

    assert "Help now comes sooner" in content.description


def test_mark_of_an_omitted_footnote_goes_with_its_space():
    note = block(f"¹ {BODY} {BODY}", is_aside=True)

    content = suggested(story(block(f"Few had heard of it; ¹ {BODY}"), note)).content

    assert f"of it; {BODY}" in content.description


@pytest.mark.parametrize(
    ("lines", "text"),
    [
        (["in Baden\xad", "Württemberg"], "in Baden-Württemberg"),
        (["in Würt\xad", "temberg"], "in Württemberg"),
        (["IN WÜRT\xad", "TEMBERG"], "IN WÜRTTEMBERG"),
    ],
)
def test_soft_hyphen_stays_only_between_two_names(lines, text):
    assert LineJoiner(lines).join(lines) == text


def test_list_of_findings_is_ticked_with_its_introduction():
    method = block("We compared six years of calls." + f" {BODY}" * 7)
    findings = [block(f"Admissions fell by {n}% in a year.", depth=1) for n in (8, 9)]
    analysis = block("Night calls", 14, level=2), method, *findings
    document = Document(blocks=(*story().blocks[:-5], *analysis))

    assert "We compared six" in suggested(document).content.description


def test_research_question_is_the_challenge():
    assert part_of_story("Research question: why do calls fail?", "") == "problem"


def test_address_of_a_link_is_printed_only_in_the_references():
    url = "https://example.org/night"

    content = suggested(story(block(f"We used [a rota]({url}). {BODY}"))).content

    assert "We used a rota. " in content.description
    assert content.links == (url,)


def test_results_under_subheadings_are_not_cut_to_the_first():
    results = block("Monitoring Results", 20, level=2), block("Towns", 14, level=2)
    first = block("Admissions fell by 28% in the first year.")
    blocks = *story().blocks[:-5], *results, first, *part("Rural homes")

    assert "Rural homes has" in suggested(Document(blocks=blocks)).content.description


def test_challenge_is_found_further_down_in_the_background():
    challenge = "The challenge is to reach every home."
    context = *part("Context"), block(f"{challenge} {BODY * 3}")

    content = suggested(Document(blocks=(*context, *story().blocks[5:]))).content

    assert challenge in content.problem
