"""Rendering a long paper in chunks gives the same output."""

from templates.whitepaper.documents.sanitised_html import (
    PRACTICES_PER_BATCH,
    render_generated,
)

CASES = [
    f"#### P-{n}: A {{#p-{n}}}\n\nSee [it].\n\n" for n in range(PRACTICES_PER_BATCH + 2)
]


def test_batched_rendering_loses_no_practice():
    whole = render_generated("".join(CASES))

    assert whole.html == "".join(render_generated(case).html for case in CASES)
    assert len(whole.headings) == len(CASES)


def test_link_definition_reaches_all_practices():
    whole = render_generated("".join([*CASES, "[it]: https://example.org"]))

    assert whole.html.count("<a href") == len(CASES)
