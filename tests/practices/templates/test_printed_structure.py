"""A flyer's headings and tables survive the short form and are printed as such."""

from dataclasses import replace

import pytest

from bot.domain.common.rich_text import from_slack, to_slack
from bot.domain.practices import PracticeContent, ShortFormAnswers, tidy
from bot.domain.practices.extraction import extract_practice
from bot.domain.practices.repeats import is_result_repeated
from templates.common.rich_text import markdown_rich
from templates.whitepaper.documents import drafts as documents

from support.paper.factories_paper import AS_OF
from support.paper.young_group import short_practice, young_group

FLYER = """\
# Test ward

## Who takes part?

- Four hospitals

## Figures

| Pilots | 19 |
| Wards <b> | 3*2 |
| Budget | EUR 180,000 per year |

| Year | Pilots |
| 2025 | 7 |
"""


def test_headings_lists_and_tables_are_printed_after_the_form():
    content = extract_practice(FLYER)
    shown = ShortFormAnswers.of(content)
    returned = replace(shown, document=from_slack(to_slack(shown.document)))

    saved = tidy(returned.apply_to(content))

    assert saved.funding is None
    assert markdown_rich(saved.description).strip() == (
        "**Who takes part?**\n\n- Four hospitals\n\n**Figures**\n\n"
        "|  |  |\n|---|---|\n| Pilots | 19 |\n| Wards &lt;b&gt; | 3&#42;2 |\n"
        "| Budget | EUR 180,000 per year |\n\n"
        "| Year | Pilots |\n|---|---|\n| 2025 | 7 |"
    )


@pytest.mark.parametrize(
    "text",
    [
        "## Results\n\n" + "A nurse is on call. " * 100 + "Calls fell by 28%.",
        "## Results of the pilot\n\n- 28% fewer calls\n- Calm nights",
        "## Results in 2025\n\nCalls fell by 28%.[1] It works.\n\n[1] Never audited.",
    ],
)
def test_result_copied_from_the_description_counts_as_repeated(text):
    content = extract_practice(f"# Night nurses\n\n{text}")

    assert content.evidence
    assert is_result_repeated(content)


def test_cluster_is_credited_but_not_printed_as_the_lead_organisation():
    snapshot = replace(young_group(), practices=(short_practice(1, organisation=""),))

    draft = documents.build_draft(snapshot, as_of=AS_OF)

    (cluster,) = draft.document.register[0].submitted_by
    facts = draft.markdown.partition("{#p-1}\n\n")[2].partition("\n")[0]
    assert facts.startswith(f"Contributed by {cluster} · ")
    assert "**Contributed by:**" not in draft.markdown


def test_table_of_results_is_not_quoted_in_the_summary():
    content = extract_practice(
        "# Calls\n\n## Results\n\n| Before | 127 |\n| After | 2 |"
    )
    practice = short_practice(1, evidence=content.evidence, formatted=content.formatted)

    draft = documents.build_draft(
        replace(young_group(), practices=(practice,)), as_of=AS_OF
    )

    assert draft.markdown.count("Before") == 1


def test_result_in_other_words_is_not_repeated():
    content = PracticeContent(description="Calls fell.", evidence="Calls fell by 28%.")

    assert not is_result_repeated(content)
