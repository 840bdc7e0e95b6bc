"""Extraction fills a practice only with what the text clearly states."""

import re
from collections import Counter

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.files.content import ContentKind
from bot.domain.imports.classification import classify_prose
from bot.domain.practices.content import Funding, PracticeContent
from bot.domain.practices.extraction import extract_practice
from bot.domain.practices.validation import LIMITS, check_details, check_limits

BODY = "A nurse is on call by video for fourteen care homes."
FACTSHEET = f"""\
# Night nurses on video

| Location | Tartu, Estonia |
| Lead partner | Example County Hospital |
| Duration | March 2020 – 30.06.2023 |
| Total budget | €1,977,831.00 |
| EU contribution | EUR 1.2 million |
| Funded by | Example Fund |
| Website | www.example.org/night |

## 1. The challenge

Homes called an ambulance for **every** doubt.

## 2. Our solution

{BODY}

## 3. Results and impact

- 28% fewer calls
- All homes kept it

## Difficulties encountered

The wireless network was poor.

## Lessons learnt

Train the night staff first.

## Resources needed

Two nurses.
"""


def test_factsheet_fills_all_stated_fields():
    assert extract_practice(FACTSHEET) == PracticeContent(
        title="Night nurses on video",
        description=f"Website: www.example.org/night\n\n**2. Our solution**\n\n{BODY}",
        formatted=("description",),
        problem="Homes called an ambulance for every doubt.",
        evidence="- 28% fewer calls\n- All homes kept it",
        difficulties="The wireless network was poor.",
        transfer="Train the night staff first.",
        resources="Two nurses.",
        organisation="Example County Hospital",
        country="EE",
        nuts_name="Tartu, Estonia",
        start="2020-03",
        end="2023-06-30",
        funding=Funding(
            total=1_977_831, eu=1_200_000, currency="EUR", programme="Example Fund"
        ),
        links=("https://www.example.org/night",),
    )


@pytest.mark.parametrize(
    "layout",
    [
        "## {}\n\nFirst.\n\n## {}\n\nSecond.\n\n## {}\n\nThird.",
        "{}\nFirst.\n{}\nSecond.\n{}\nThird.",
        "*{}*\nFirst.\n\n**{}:**\nSecond.\n\n*{}*\nThird.",
        "{}: First. {}: Second. {}: Third.",
        "| {} | First. |\n| {} | Second. |\n| {} | Third. |",
    ],
)
@pytest.mark.parametrize(
    "headings",
    [
        "Challenge, Solution, Results",
        "Ausgangslage, Lösung, Ergebnisse",
        "Le problème, Notre solution, Résultats obtenus",
        "El reto, La solución, Resultados",
        "La sfida, La soluzione, I risultati",
        "Aanleiding, Aanpak, Resultaten",
        "Wyzwanie, Rozwiązanie, Rezultaty",
        "Πρόβλημα, Λύση, Αποτελέσματα",
    ],
)
def test_headings_are_recognised_across_languages_and_layouts(layout, headings):
    content = extract_practice(layout.format(*headings.split(", ")))

    assert (content.title, content.problem, content.evidence) == (
        "",
        "First.",
        "Third.",
    )
    assert content.description == "Second."


@pytest.mark.parametrize(
    "opening",
    [
        "Night nurses",
        "*Night nurses*",
        "“Night nurses”",
        "# Fwd: RE: Night nurses",
        "Good practice: Night nurses",
        "CASE STUDY\n\nNight nurses",
        "Graz, 3 May 2021\n\nNight nurses",
        "Example Hospital\n\nPage 1\n\n# Night nurses",
        "By Ada Example\n\nNight nurses",
        "# Night nurses, by Ada Example",
        "## Night nurses\n\n## By Ada Example\n\n## Our homes",
        "# Night nurses\n\nName: Ada Example",
        "# Entry form\n\nName: Night nurses",
        "From: Ada\nSubject: Night nurses",
        "---\ntitle: Night nurses\n---",
    ],
)
def test_title_is_extracted(opening):
    content = extract_practice(f"{opening}\n\n{BODY}")

    assert content.title == "Night nurses"
    assert content.description.endswith(BODY)


def test_forwarded_email_loses_its_header_and_greeting():
    header = "From: Ada Example\nSubject: Fwd: Our practice: Night nurses"
    opening = "Hi Jo,\n\nhere is our practice for the white paper."

    content = extract_practice(f"{header}\n\n{opening} {BODY}\n\nBest, Ada")

    assert (content.title, content.description) == ("Night nurses", BODY)


def test_subject_that_only_announces_a_practice_is_no_title():
    head = "Subject: Our good practice for the paper\n\nHi Jo,"

    assert extract_practice(f"{head}\n\nNight nurses\n\n{BODY}").title == "Night nurses"


def test_signature_is_no_title():
    text = f"Hi Jo,\n\n{BODY}\nResults: Fewer admissions.\n\nBest, Ada"

    assert not extract_practice(text).title


@pytest.mark.parametrize(
    "opening",
    [
        "# Partners",
        "Hi all, we have news",
        "Dear Ada",
        "https://example.org/night",
        "March 2021",
        "Estonia",
        "4 Mill Lane, Exampleton",
        "Hauptstraße 12, 69117 Beispielstadt",
        "We connect more than 80 health stakeholders",
        "It began in a small town.",
        "A service for the residents of",
        f"# {'Very long ' * 11}\n\n## Tools",
    ],
)
def test_non_title_opening_stays_in_description(opening):
    content = extract_practice(f"{opening}\n\n{BODY}")

    assert content.title == ""
    assert opening.lstrip("# ")[:20] in content.description + "".join(content.links)


def test_generic_headings_are_dropped():
    content = extract_practice(f"# Good practice\n\n## Introduction\n\n{BODY}")

    assert content == PracticeContent(description=BODY)


def test_long_title_drops_subtitle_and_stays_in_description():
    line = "Night nurses: " + "care by video " * 8 + "in homes"

    content = extract_practice(f"# {line}\n\n{BODY}")

    assert (content.title, content.description) == (
        "Night nurses",
        f"**{line}**\n\n{BODY}",
    )


def test_project_name_becomes_title():
    assert extract_practice("The CareLink project links homes.").title == "CareLink"


@pytest.mark.parametrize(
    ("text", "country", "place"),
    [
        ("We work in Tartu.", "EE", "Tartu"),
        ("Das Angebot gibt es in Österreich.", "AT", None),
        ("It runs in Northern Ireland.", "GB", "Northern Ireland"),
        ("Danish hospitals share one record.", "DK", None),
        ("Program działa w Polsce.", "PL", None),
        ("Country: PT\n\nIt was copied from Spain.", "PT", None),
        ("Where: Little Example", None, "Little Example"),
        ("Partners come from Spain, Italy and Poland.", None, None),
        ("The app is available in German and French.", None, None),
        ("Our Island clinic is led by Georgia.", None, None),
        ("We use a definition from the University of Sheffield.", None, None),
        ("According to a study in Sheffield, it is common.", None, None),
        ("It serves the city of Tartu.", "EE", "Tartu"),
        ("Write to ada@france.example.", None, None),
        (f"{BODY * 8} The idea came from Denmark.", None, None),
    ],
)
def test_place_is_extracted_only_if_unambiguous(text, country, place):
    content = extract_practice(text)

    assert (content.country, content.nuts_name) == (country, place)


@pytest.mark.parametrize(
    "result",
    [
        "Admissions fell by 30% in one year.",
        "So far ca. 1,200 patients have used it.",
        "Die Wartezeit sank um 12 Tage.",
        "Les hospitalisations ont baissé de 20 %.",
        "Los ingresos se redujeron a la mitad.",
    ],
)
def test_result_needs_a_label_but_still_marks_a_practice(result):
    text = f"{BODY} {result} It is popular."

    content = extract_practice(text)

    assert classify_prose("", text, notes=0) is ContentKind.PRACTICE
    assert extract_practice(f"{BODY} Result: {result}").evidence == result
    assert content.evidence == ""
    assert result in content.description


@pytest.mark.parametrize(
    "text",
    [
        "We expect 30% fewer admissions.",
        "It improved in 2021.",
        "There are 30,000 strokes a year. They resulted in 4,100 deaths.",
        "According to the ministry, strokes are common. Deaths fell by 3%.",
        "Worldwide, deaths fell by 3%.",
        "Admissions rose by 30% in ten years.",
        "Deaths fell by 3%.\n\nSource: Statistics Office",
        "How we shortened the wait | Conference, 11 November 2026",
        "Expected results\n\n30% fewer admissions.",
        "Results\n\nAdmissions will fall.",
        "Background\n\nAdmissions rose by 30% in ten years.",
    ],
)
def test_plans_and_background_are_not_results(text):
    assert extract_practice(f"{BODY}\n\n{text}").evidence == ""
    assert classify_prose("", f"{BODY}\n\n{text}", notes=0) is None


@pytest.mark.parametrize(
    "text",
    [
        "In the 1990s its staff had been reduced by a third.",
        "## Results of earlier studies\n\nCalls fell by 3%.",
        "## Results (expected)\n\n30% fewer calls.",
        "## Results\n\n### History\n\nIts staff was cut by 30%.",
    ],
)
def test_history_and_other_results_stay_in_description(text):
    content = extract_practice(f"{BODY}\n\n{text}")

    assert content.evidence == ""
    assert content.description.endswith(text.rpartition("\n")[2])


@pytest.mark.parametrize("heading", ["Results (first year)", "Results of the pilot"])
def test_heading_with_extra_words_stays_in_description(heading):
    content = extract_practice(f"{BODY}\n\n## {heading}\n\nFewer calls.")

    assert content.evidence == "Fewer calls."
    assert heading in content.description


def test_signature_is_excluded_from_result():
    text = f"{BODY}\n\nResults\nFewer calls.\n\nBest regards,\nAda Example"

    assert extract_practice(text).evidence == "Fewer calls."


def test_long_result_is_cut_at_sentence_and_kept_in_description():
    results = " ".join(f"Home no. {n} made {n}% fewer calls." for n in range(900))

    content = extract_practice(f"{BODY}\n\n# Results\n\n{results}")

    assert results.startswith(content.evidence)
    assert content.evidence.endswith("calls.")
    assert LIMITS["evidence"] - 40 < len(content.evidence) <= LIMITS["evidence"]
    assert content.description == f"{BODY}\n\n**Results**\n\n{results}"


@pytest.mark.parametrize(
    ("text", "period"),
    [
        ("Laufzeit: 01.04.2020 bis 31.03.2024", ("2020-04-01", "2024-03-31")),
        ("Fecha de inicio: 15 de diciembre de 2012.", ("2012-12-15", None)),
        ("Duration: 2019-2022", ("2019", "2022")),
        ("Start: 03/04/2021", ("2021", None)),
        ("Duration: until 2024", (None, "2024")),
        ("Duration: 36 months", (None, None)),
        ("Start: 2022\nEnd: 2020", (None, None)),
        ("Period: from May 2019 to 2022 (36 months)", ("2019-05", "2022")),
        ("Duration: 2018 – ongoing", ("2018", None)),
        ("When: 2018", (None, None)),
        ("Start: planned for 2028", (None, None)),
        ("The project ran from May 2019 to 2022.", (None, None)),
        ("Diabetes has spread since 1990.", (None, None)),
    ],
)
def test_dates_keep_their_precision(text, period):
    content = extract_practice(text)

    assert (content.start, content.end) == period


@pytest.mark.parametrize(
    ("text", "funding"),
    [
        ("Budget: 1,5 Mio. Euro", Funding(total=1_500_000, currency="EUR")),
        ("Total cost: £80k", Funding(total=80_000, currency="GBP")),
        ("It has a budget of £80k.", None),
        ("Budget: EUR 180,000 per year", None),
        ("Budget (per year): EUR 180,000", None),
        ("Budget: up to EUR 180,000", None),
        ("Budget: €1,977,831.50", None),
        ("Cost: EUR 40", None),
        (
            "Land: Danmark\nBudget: 2.000.000 kr",
            Funding(total=2 * 10**6, currency="DKK"),
        ),
        ("Budget: 2.000.000 kr", None),
        ("Budget: 12 nurses", None),
        ("Falls cost the country €2 billion.", None),
    ],
)
def test_funding_needs_clear_amount_and_currency(text, funding):
    assert extract_practice(text).funding == funding


@pytest.mark.parametrize(
    ("text", "organisation"),
    [
        ("Run by: University of Example", "University of Example"),
        ("We copied a service run by the University of Example.", ""),
        ("Lead partner\n\nExample Clinic\nMain Street 1", "Example Clinic"),
        ("It is led by Ada Example.", ""),
        ("Coordinator: Dr Ada Example", ""),
        ("Coordinator: ada@example.org", ""),
    ],
)
def test_organisation_is_never_person(text, organisation):
    assert extract_practice(text).organisation == organisation


def test_result_keeps_its_footnote():
    result = "Waiting fell by 90%.[1]"
    note = "[1] Never audited."

    content = extract_practice(f"{BODY}\n\nResults of the pilot\n{result}\n\n{note}")

    assert content.evidence == f"{result}\n\n{note}"


@pytest.mark.parametrize(
    ("heading", "field"),
    [
        ("Why we started", "problem"),
        ("Why did we start it?", "problem"),
        ("What we would do differently", "transfer"),
        ("Was wir gelernt haben", "transfer"),
        ("What didn't work", "difficulties"),
        ("What has changed", "evidence"),
    ],
)
def test_everyday_heading_moves_its_text_to_a_field(heading, field):
    content = extract_practice(f"{BODY}\n\n## {heading}\n\nIt took long.")

    assert getattr(content, field) == "It took long."
    assert content.description == BODY


def test_section_too_long_for_its_field_is_not_copied():
    text = "Homes called an ambulance for every doubt. " * 80

    content = extract_practice(f"{BODY}\n\nChallenge\n{text}")

    assert content.problem == ""
    assert text.strip() in content.description


@pytest.mark.parametrize("header", ["Name | Role", "Country | Patients"])
def test_table_header_is_not_a_label(header):
    content = extract_practice(f"{BODY}\n\n| {header} |\n| North | 4 |\n| South | 5 |")

    assert (content.title, content.nuts_name) == ("", None)
    assert f"| {header} |" in content.description


def test_first_of_several_subheadings_is_not_the_title():
    text = f"## Our customers\n\n{BODY}\n\n## Our tools\n\n{BODY}"

    assert extract_practice(text).title == ""


def test_bare_link_fills_only_links():
    link = "https://example.org/a_(b)"

    assert extract_practice(link) == PracticeContent(links=(link,))


def test_links_are_trimmed_and_meeting_links_dropped():
    text = "See [this](https://example.org/a) (or https://example.org/b). "

    content = extract_practice(text + "Join https://example.zoom.us/j/1.")

    assert content.links == ("https://example.org/a", "https://example.org/b")


def test_wrapped_pdf_lines_are_joined():
    first = "A nurse is on call by video at night for all the care homes in the"

    content = extract_practice(f"{first}\ncounty. Calls fell by 28%.")

    assert content.title == ""
    assert content.description == f"{first} county. Calls fell by 28%."


PIECES = [
    *("\n", "\n\n", "\n# ", "\n## ", "\n- ", ": ", ". ", " | ", "\n| ", " |\n", "\t"),
    *("Title", "Results", "Challenge", "Where", "Budget", "Lead", "Website", "Project"),
    *(" alpha ", " Beta ", " Gamma delta ", " long words " * 30, " €5,000 ", " 2021 "),
]


@given(st.lists(st.sampled_from(PIECES), max_size=30).map("".join))
def test_extraction_loses_no_words_and_yields_valid_fields(text):
    content = extract_practice(text)

    def words(value):
        return Counter(re.findall("alpha|Beta|Gamma|delta|long|words", value))

    assert words(text) <= words(repr(content))
    assert not (check_limits(content) | check_details(content)).keys() - {"description"}


def test_destination_is_not_taken_for_the_place():
    text = "Night pool\n\nWe can not find nurses, they go to Germany."

    assert extract_practice(text).country is None


@pytest.mark.parametrize("wish", ["I want to share a", "We'd like to share our good"])
def test_opening_request_is_not_part_of_the_practice(wish):
    text = f"Night nurses. {BODY}"

    assert extract_practice(f"{wish} practice: {text}") == extract_practice(text)


@pytest.mark.parametrize(
    ("typed", "expected"),
    [("in our", "In our"), ("today, our", "Today, our"), ("eHealth", "eHealth")],
)
def test_text_after_an_opening_request_starts_with_a_capital(typed, expected):
    rest = "wards let patients order their meal on a tablet. Plate waste fell."

    practice = extract_practice(f"I want to share a good practice: {typed} {rest}")

    assert practice == extract_practice(f"{expected} {rest}")
    assert f"{expected} wards" in str(practice)


@pytest.mark.parametrize(
    "opening",
    [
        "Something from our side that may be useful for the paper -",
        "An example for the white paper:",
        "Here is one from us:",
        "Here is something that works for us:",
    ],
)
def test_informal_opening_is_not_part_of_the_title(opening):
    assert extract_practice(f"{opening} Night nurses\n{BODY}").title == "Night nurses"


def test_title_may_begin_like_an_opening():
    title = "One stop shop for the paper industry - a pilot"

    assert extract_practice(f"{title}\n{BODY}").title == title
