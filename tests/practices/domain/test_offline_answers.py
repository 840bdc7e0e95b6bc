"""Parsing European-style answers: places, money, languages and addresses."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common import money
from bot.domain.practices.offline_form import read

from support.practices.filled_forms import QUESTIONS, as_markdown

COUNTRIES = [
    ("USA", "US"),
    ("ČR", "CZ"),
    ("CR", "CR"),
    ("Polska", "PL"),
    ("Rzeczpospolita Polska", "PL"),
    ("Magyarország", "HU"),
    ("Deutschland", "DE"),
    ("Bundesrepublik Deutschland", "DE"),
    ("Suisse", "CH"),
    ("Great Britain", "GB"),
    ("U.K.", "GB"),
    ("Scotland", "GB"),
    ("The United Kingdom", "GB"),
    ("Eesti", "EE"),
    ("Lietuva", "LT"),
    ("Latvijas Republika", "LV"),
    ("The Netherlands", "NL"),
    ("Holland", "NL"),
    ("Nederland", "NL"),
    ("Czech Republic", "CZ"),
    ("Česká republika", "CZ"),
    ("Slovak Republic", "SK"),
    ("Slovensko", "SK"),
    ("CZE", "CZ"),
    ("Turkey", "TR"),
    ("Türkiye Cumhuriyeti", "TR"),
    ("Republic of Ireland", "IE"),
    ("Éire", "IE"),
    ("Greece (Hellenic Republic)", "GR"),
    ("Ελλάδα", "GR"),
    ("Κύπρος", "CY"),
    ("España", "ES"),
    ("Italia", "IT"),
    ("Bosnia", "BA"),
    ("Macedonia", "MK"),
    ("Danmark", "DK"),
    ("Sverige", "SE"),
    ("Suomi", "FI"),
    ("Norge", "NO"),
]
AMOUNTS = [
    ("1 200 000,00 zł", (1200000, "PLN")),
    ("1,2 mln zł", (1200000, "PLN")),
    ("400 millió Ft", (400000000, "HUF")),
    ("12.500.000 HUF", (12500000, "HUF")),
    ("1.200.000,00 €", (1200000, "EUR")),
    ("1,2 Mio. €", (1200000, "EUR")),
    ("EUR 1.200.000,-", (1200000, "EUR")),
    ("500 TEUR", (500000, "EUR")),
    ("CHF 1'200'000.-", (1200000, "CHF")),
    ("1’200’000.00 CHF", (1200000, "CHF")),
    ("1,2 million de francs suisses", (1200000, "CHF")),
    ("£1.2m", (1200000, "GBP")),
    ("£1,200,000", (1200000, "GBP")),
    ("1.2 million pounds", (1200000, "GBP")),
    ("500k GBP", (500000, "GBP")),
    ("1,2 miljonit eurot", (1200000, "EUR")),
    ("350000 eur", (350000, "EUR")),
    ("€ 1.200.000,-", (1200000, "EUR")),
    ("30 mil. Kč", (30000000, "CZK")),
    ("30 000 000,- Kč", (30000000, "CZK")),
    ("2.500.000 TL", (2500000, "TRY")),
    ("1,2 M€", (1200000, "EUR")),
    ("1.200.000 euros", (1200000, "EUR")),
    ("1,5 milioni di euro", (1500000, "EUR")),
    ("5 MSEK", (5000000, "SEK")),
    ("€ 850.000,00", (850000, "EUR")),
    ("2,5 mil. EUR", (2500000, "EUR")),
]
CURRENCIES = [
    ("złoty", "PLN"),
    ("Ft", "HUF"),
    ("€", "EUR"),
    ("Schweizer Franken", "CHF"),
    ("Swiss francs", "CHF"),
    ("£", "GBP"),
    ("pounds sterling", "GBP"),
    ("euro's", "EUR"),
    ("Kč", "CZK"),
    ("₺", "TRY"),
    ("Danish kroner", "DKK"),
    ("koruna", "CZK"),
]
LANGUAGES = [
    ("polski", "pl"),
    ("magyar", "hu"),
    ("Deutsch", "de"),
    ("français", "fr"),
    ("eesti keel", "et"),
    ("čeština", "cs"),
    ("dansk", "da"),
    ("Português", "pt"),
]
LINKS = [
    (
        "https://a.example; https://b.example",
        ("https://a.example", "https://b.example"),
    ),
    ("www.example.org", ("https://www.example.org",)),
    (
        "<https://a.example>, <https://b.example>",
        ("https://a.example", "https://b.example"),
    ),
    ("[our page](https://a.example/x,y)", ("https://a.example/x,y",)),
    (
        "https://a.example, https://b.example",
        ("https://a.example", "https://b.example"),
    ),
    (
        "https://a.example and https://b.example",
        ("https://a.example", "https://b.example"),
    ),
    (
        "www.example.org/a\nwww.example.org/b",
        ("https://www.example.org/a", "https://www.example.org/b"),
    ),
    ("none", ()),
    ("https://a.example/x,y;z", ("https://a.example/x,y;z",)),
]
OTHERS = [("trl", *case) for case in [("TRL 7", 7), ("7", 7)]] + [
    (
        "themes",
        "•\tTelehealth and remote care\n•\tSkills and workforce",
        ("telehealth", "skills"),
    ),
    (
        "themes",
        "Telehealth and remote care, Skills and workforce",
        ("telehealth", "skills"),
    ),
    ("end", "ongoing", None),
    ("stage", "n/a", None),
]


def parse_form(**answers):
    form = read("form.md", as_markdown(answers).encode(), QUESTIONS)
    return form, [str(problem) for problem in form.problems]


@pytest.mark.parametrize(
    ("name", "text", "value"),
    [
        *(("country", *case) for case in COUNTRIES),
        *(("language", *case) for case in LANGUAGES),
        *(("links", *case) for case in LINKS),
        *OTHERS,
    ],
)
def test_answer_is_parsed_to_expected_value(name, text, value):
    form, problems = parse_form(title="A", **{name: text})

    assert problems == []
    assert getattr(form.practices[0].content, name) == value


@pytest.mark.parametrize(("text", "value"), AMOUNTS)
def test_currency_is_taken_from_amount(text, value):
    form, problems = parse_form(funding_total=text)

    assert problems == []
    funding = form.practices[0].content.funding
    assert (funding.total, funding.currency) == value


@pytest.mark.parametrize(("text", "value"), CURRENCIES)
def test_currency_is_recognised_by_symbol_or_name(text, value):
    form, problems = parse_form(funding_total="5", funding_currency=text)

    assert problems == []
    assert form.practices[0].content.funding.currency == value


def test_kroner_are_resolved_by_country():
    form, problems = parse_form(country="Danmark", funding_total="5 mio. kr.")

    assert problems == []
    assert form.practices[0].content.funding.currency == "DKK"


@pytest.mark.parametrize(
    ("name", "text", "words"),
    [
        ("country", "Estonia and Latvia", ["Estonia", "Latvia"]),
        ("country", "Telehealth and remote care", ["Themes"]),
        ("country", "https://a.example", ["Links"]),
        ("country", "Narnia", ["Narnia"]),
        ("country", "Europe", []),
        ("country", "Slovania", ["Slovenia", "Slovakia"]),
        ("funding_total", "5 mio. kr.", ["DKK"]),
        ("funding_total", "1.200.000,50 €", ["1 200 001"]),
        ("funding_total", "about 2 or 3 million", []),
        ("funding_total", "-500", []),
        ("funding_total", "1.200 million", []),
        ("funding_currency", "dollars", []),
        ("funding_currency", "1.200.000 €", ["1.200.000 €", "Total budget"]),
        ("funding_currency", "250000", ["250000", "Total budget"]),
        ("themes", "Estonia", ["Country"]),
        ("stage", "Policy or regulation", []),
        ("trl", "7-8", []),
    ],
)
def test_ambiguous_answer_gets_helpful_error(name, text, words):
    _, (problem,) = parse_form(**{name: text})

    assert [word for word in words if word not in problem] == []


def test_conflicting_currencies_are_rejected():
    _, (problem,) = parse_form(funding_total="5 EUR", funding_currency="PLN")

    assert "This amount isn't in PLN" in problem


@given(
    st.integers(min_value=0, max_value=money.MAX_AMOUNT),
    st.sampled_from([" ", ".", ",", "'", "\u00a0", "\u202f", ""]),
)
def test_amount_accepts_any_thousands_separator(amount, sign):
    assert money.read(f" {amount:,} ".replace(",", sign)).amount == amount


@pytest.mark.parametrize(
    "text",
    ["", "much", "-5", "12.50", "1,2", "1 20", "1.200,000", "1e6", "１２", "9" * 15],
)
def test_invalid_amount_is_rejected_with_example(text):
    with pytest.raises(
        ValueError, match="enter a whole amount in figures only, for example"
    ):
        money.read(text)
