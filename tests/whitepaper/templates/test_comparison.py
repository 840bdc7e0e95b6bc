"""The comparison of two editions shows what readers see."""

import pytest

from bot.domain.whitepaper.changes import compare_editions
from templates.whitepaper import editions

OLD = "### Night bus (P-1) {#p-1}\n\n**Results.** 50 trips.\n"
NEW = (
    "### Night bus (P-1) {#p-1}\n\n![A bus](p-1.jpg)\n\n**Results.** 60 trips.\n\n"
    "## Outlook {#sec-outlook}\n\n*To be written: what comes next.*\n"
)


def in_slack(changes):
    return str(editions.comparison(changes, has_file=False).content())


def in_file(changes):
    return editions.comparison_file(changes, "Care").content.decode()


@pytest.mark.parametrize("show", [in_slack, in_file])
def test_comparison_has_no_markup_and_no_empty_section(show):
    shown = show(compare_editions(OLD, NEW))

    assert "60" in shown
    assert "Picture: A bus" in shown
    assert "p-1.jpg" not in shown
    assert "Outlook" not in shown
