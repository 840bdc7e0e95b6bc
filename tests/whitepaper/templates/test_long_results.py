"""Results that are too long for their field still get a box and an overview entry."""

import re
from dataclasses import replace

import pytest

from bot.domain.practices.extraction import extract_practice
from templates.whitepaper.documents.drafts import build_draft

from support.paper.factories_paper import AS_OF
from support.paper.paper_readers import Page
from support.paper.young_group import short_practice, young_group

CLAIM = "Fuel use fell by 45%."


def results(sentences):
    logs = (f"Crew {number} kept its log on board." for number in range(sentences))
    return " ".join([CLAIM, *logs])


def printed(**fields):
    """Return a practice's entry in the overview, its result boxes, and all of it."""
    group = young_group()
    practices = (short_practice(1, title="Tugs", **fields), *group.practices[1:])
    html = build_draft(replace(group, practices=practices), as_of=AS_OF).html
    (entry,) = (row[2] for row in Page(html).tables[1] if "Tugs" in row[0])
    article = re.search(r'(?s)aria-labelledby="p-1".*?</article>', html)[0]
    return entry, re.findall(r'(?s)<div class="result">(.*?)</div>', article), article


def case_study(text, mark="## "):
    parts = ("Solution\nWe slowed down.", f"The impact\n{text}", "Our fleet\nIt grew.")
    content = extract_practice("\n\n".join(mark + part for part in parts))
    names = ("description", "evidence", "formatted")
    return {name: getattr(content, name) for name in names}


@pytest.mark.parametrize("mark", ["## ", ""])
def test_long_results_are_boxed_once_and_quoted_from_their_field(mark):
    fields = case_study(results(30), mark)

    entry, (box,), article = printed(**fields)

    assert entry == f"{fields['evidence']} (…)"
    assert results(30) in box
    assert "fleet" not in box
    assert article.count(CLAIM) == 1


def test_long_results_after_a_label_are_printed_once():
    content = extract_practice(f"Solution: We slowed down.\nResults: {results(30)}")

    _, (box,), article = printed(
        description=content.description,
        evidence=content.evidence,
        formatted=content.formatted,
    )

    assert results(30) in box
    assert article.count(CLAIM) == 1


def test_results_just_over_the_limit_are_quoted_whole():
    description = f"We slowed down.\n\nResults\n{results(17)}"

    assert printed(description=description, evidence=results(15))[0] == results(17)


def test_result_in_the_authors_new_words_is_the_only_box():
    entry, (box,), _ = printed(**case_study(results(30)) | {"evidence": "We saved."})

    assert entry == "We saved."
    assert entry in box


@pytest.mark.parametrize("heading", ["", "Results (expected)\n"])
def test_only_a_plain_results_heading_allows_an_excerpt(heading):
    description = f"We slowed down.\n\n{heading}{results(30)}"

    entry, boxes, _ = printed(description=description, evidence=results(15))

    assert (entry, boxes) == ("See the full text.", [])


def test_results_with_a_footnote_are_not_quoted():
    result = "Costs fell.[1]"
    fields = case_study(f"{result} {results(30)}") | {"evidence": result}

    assert printed(**fields)[0] == "See the full text."


def test_heading_without_text_of_its_own_gets_no_box():
    description = f"We slowed down.\n\n**Results**\n\n**At sea**\n\n{results(30)}"

    _, boxes, _ = printed(
        description=description, evidence=results(15), formatted=("description",)
    )

    assert not boxes
