"""Rendering a long paper in chunks gives the same output."""

from templates.whitepaper.documents.sanitised_html import (
    CASES_AT_ONCE,
    render_generated,
)

CASES = [f"#### P-{n}: A {{#p-{n}}}\n\nSee [it].\n\n" for n in range(CASES_AT_ONCE + 2)]


def test_no_practice_is_lost_or_parted_at_a_cut():
    whole = render_generated("".join(CASES))

    assert whole.html == "".join(render_generated(each).html for each in CASES)
    assert len(whole.headings) == len(CASES)


def test_a_link_that_a_template_defines_reaches_every_practice():
    whole = render_generated("".join([*CASES, "[it]: https://example.org"]))

    assert whole.html.count("<a href") == len(CASES)
