"""Figures and quotations in written text, compared with the records that it cites."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.whitepaper.editors_check.claims import Source, mismatches
from bot.domain.whitepaper.editors_check.figures import figures_in

from support.paper import figure_sets

WARDS = (
    "Since 2023, 4 hospitals open their wards to start-ups for 12 weeks.",
    "19 pilots were completed. Time to pilot fell from 14 to 4 months.",
    "The budget is EUR 180 000 a year, and 12 consultants advise the companies.",
)
SENSORS = (
    "Nine municipalities installed sensors in 1.400 apartments within 24 months.",
    "Falls went down 53 %. Readmissions fell from 22% to 19%.",
    "17 of 20 homes kept them. The nurses say that the nights are calmer now.",
)
CATHETERS = (
    "The LoopCath scheme started in 2025.",
    "In 2026 it reprocessed 5,200 catheters.",
    "It saved EUR 310,000. Packaging waste fell from 41% to 24%.",
)
SOURCES = {
    "P-6": Source("P-6", "A second life", CATHETERS, origin="Freiburg", country="DE"),
    "P-1": Source("P-1", "A ward for testing", WARDS),
    "P-2": Source("P-2", "Sensor floors", SENSORS),
    "R-1": Source(
        "R-1",
        "Report on buying",
        ("States should report by 2029.",),
        "10% is too much.",
    ),
}


def found(text):
    return [mismatch.text for mismatch in mismatches(text, SOURCES)]


@pytest.mark.parametrize(
    "text",
    [
        "Falls went down 53% in 1,400 apartments (P-2).",
        "Falls went down 53 per cent in 1400 flats, in two years (P-2).",
        "P-2 involves 9 municipalities, and 85% of the homes kept the sensors.",
        "Readmissions fell by 3 percentage points (P-2).",
        "Pilots start 10 months sooner, for €180,000 a year (P-1).",
        "It costs EUR 0.18 million (P-1), or about 200k.",
        "Nearly 20 pilots and more than 50% fewer falls (P-1, P-2).",
        "Two lessons stand out in P-1, as Table 3 and Article 57 show.",
        "In 2028 the group will repeat P-1, as agreed on 14 June.",
        "One case comes from Freiburg. It matters now because funding ends in 2028.",
        "Europe has 27 Member States. P-1 shows what one region can do.",
        "COVID-19 delayed P-2[^3], see https://example.org/2020/77.",
        "7. Wards open for 12 weeks (P-1).",
        "One cluster objected to a target of 10% (R-1).",
        "They report that “the nights are calmer now” (P-2).",
        "P-2: “Falls went down 53% … from 22% to 19 %.”",
        "P-1 crosses the “valley of death”.",
        "See “A ward for testing” and P-2.",
        "P-9 reached 77 people.",
        "Freiburg reprocessed about 5,000 catheters. It saved €0.3m.",
        "Launched in 2025, LoopCath reprocessed 5.200 catheters.",
        "Freiburg aims to reprocess 8,000 catheters.",
        "Freiburg has 12,000 inhabitants aged 80.",
        "Packaging is 30% of all waste.",
        "Sweden reprocessed 9,000 catheters.",
        "Freiburg did well. The NHS spent £400,000.",
        "A nurse in Freiburg said “we would never go back”.",
    ],
)
def test_true_statement_raises_no_alarm(text):
    assert found(text) == []


@pytest.mark.parametrize(
    ("text", "wrong"),
    [
        ("Falls went down 35% (P-2).", "35%"),
        ("Freiburg reprocessed 52,000 catheters.", "52,000 catheters"),
        ("LoopCath handled seven thousand.", "seven thousand"),
        ("The German scheme saved €500,000.", "500,000"),
        ("Waste went from 41% to 14%.", "14%"),
        ("Packaging waste fell to 41%.", "41%"),
        ("It reprocessed 5,200 catheters in 2025 (P-6).", "2025"),
        ("Freiburg did well. It also gained €500,000.", "500,000"),
        ("P-2 cut falls by 53%, while Freiburg cut waste to 19%.", "19%"),
        ("Sensors are in 14,000 apartments (P-2).", "14,000 apartments"),
        ("Seven municipalities took part (P-2).", "Seven municipalities took"),
        ("P-1 involves 12 hospitals.", "12 hospitals"),
        ("Time to pilot fell from 14 to 12 months (P-1).", "12 months"),
        ("P-1 cut waiting by 19%.", "19%"),
        ("P-1 has run since 2021.", "2021"),
        ("Falls went down 53% (P-1).", "53%"),
        ("States should spend 10% on it (R-1).", "10%"),
        ("*Sensor floors* cost EUR 2.5 million.", "2.5 million"),
        ("Falls went down 35%. (P-2) That is a lot.", "35%"),
        ("Take P-2. Readmissions fell from 22% to 15%.", "15%"),
        ("Take P-2. Readmissions dropped from 22% to 17%.", "17%"),
        ("### Testing (P-1)\n\n25 pilots were completed.", "25 pilots"),
        ("| Falls | down 35% | P-2 |\n| Wards | 12 weeks | P-1 |", "35%"),
        ("- P-2: “650 homes kept them. All went well.”", "650 homes kept"),
        ("They say “the days are calmer now” (P-2).", "the days are calmer now"),
    ],
)
def test_false_statement_is_found(text, wrong):
    assert found(text) == [wrong]


def test_pasted_row_of_data_is_checked_only_at_its_start():
    assert len(found("P-1: " + " x ".join(map(str, range(3000, 6000))))) == 30


def test_finding_has_the_sentence_of_the_practice():
    (mismatch,) = mismatches("Freiburg reprocessed 52,000 catheters.", SOURCES)

    assert (mismatch.cited, mismatch.original) == (("P-6",), CATHETERS[1])


@pytest.mark.parametrize(
    ("text", "values"),
    [
        ("five thousand two hundred and sixty-one", [5261]),
        ("a hundred and ten or two dozen", [110, 24]),
        ("half a million or two and a half million", [500_000, 2_500_000]),
        ("three quarters, a fifth, half, 9 out of 10", [75, 20, 50, 90]),
        ("a third hospital in the first half of the year", []),
    ],
)
def test_numbers_in_words_are_read(text, values):
    assert [figure.value for figure in figures_in(text)] == values


@pytest.mark.parametrize(
    ("name", "missed"),
    [
        ("hospitals", ["80"]),
        ("care", ["50 000"]),
        ("skills", ["Sixty"]),
        ("data", []),
        ("ageing", []),
        ("companies", []),
        ("prevention", ["seventeen"]),
    ],
)
def test_false_figures_in_an_introduction_are_found(name, missed):
    assert figure_sets.score(name) == (missed, [])


@given(st.text(alphabet='P-12 .,%“”"|\n0km€to\u0663\u00a0', max_size=60))
def test_any_text_can_be_checked(text):
    for mismatch in mismatches(f"P-1 {text}", SOURCES):
        assert mismatch.cited


@pytest.mark.parametrize(
    ("rate", "wrong"),
    [
        ("120 tonnes per month", ["120 tonnes per month"]),
        ("120 tonnes of waste a day", ["120 tonnes per day"]),
        ("120 tonnes each year", []),
        ("10 tonnes a month", []),
        ("120 tonnes", []),
    ],
)
def test_rate_is_compared_with_its_period(rate, wrong):
    source = Source("P-1", "Compost", ("We treat 120 tonnes a year.",), origin="Tartu")

    result = mismatches(f"Tartu treats {rate}.", {"P-1": source})

    assert [mismatch.text for mismatch in result] == wrong


@pytest.mark.parametrize(
    ("fact", "claim"),
    [
        ("The trial lasted eighteen months.", "P-1 lasted a year and a half."),
        ("Waste fell from 310 to 95 tonnes.", "P-1 avoids 215 tonnes."),
        ("Sixty shops wash one glass jar.", "A glass jar can be washed 50 times."),
        ("Plates went from 28 to 23 cm.", "Plates are 5 cm smaller (P-1)."),
    ],
)
def test_same_fact_in_other_words_is_no_mismatch(fact, claim):
    assert not mismatches(claim, {"P-1": Source("P-1", "Plates", (fact,))})
