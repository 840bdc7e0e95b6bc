"""The paper's HTML in a real browser: no axe violations and no overflow."""

import pytest

from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents.pages import render_html

from browser.helpers import assert_accessible
from support.paper.factories_paper import AS_OF, corpus_snapshot
from support.paper.printed_paper import SQUARE, paper

WIDE = {"width": 1366, "height": 900}
NARROW = {"width": 360, "height": 740}
OVERFLOWS = "document.documentElement.scrollWidth > window.innerWidth"


@pytest.fixture(scope="module")
def page() -> str:
    """A short page that uses every supported element."""
    return render_html(paper(), title="Sample paper", language="en", pictures=[SQUARE])


@pytest.fixture(scope="module")
def long_page() -> str:
    """The sample group's white paper."""
    return documents.build_draft(corpus_snapshot(), as_of=AS_OF).html


@pytest.fixture
def open_html(new_tab, page):
    """Open HTML without a server, as a recipient of the file would."""

    def open_tab(content=page, **options):
        tab = new_tab(**options)
        tab.set_content(content)
        return tab

    return open_tab


@pytest.mark.parametrize("viewport", [WIDE, NARROW], ids=["wide", "narrow"])
def test_short_paper_has_no_axe_violations(open_html, viewport):
    assert_accessible(open_html(viewport=viewport, bypass_csp=True))


def test_sample_paper_has_no_axe_violations(open_html, long_page):
    assert_accessible(open_html(long_page, viewport=WIDE, bypass_csp=True))


@pytest.mark.parametrize("viewport", [WIDE, NARROW], ids=["wide", "narrow"])
def test_paper_has_no_horizontal_overflow(open_html, long_page, viewport):
    tab = open_html(long_page, viewport=viewport)

    assert tab.evaluate(OVERFLOWS) is False


def test_image_is_embedded_and_displayed(open_html):
    picture = open_html(viewport=WIDE).get_by_role("img", name="A red square")

    assert picture.evaluate("node => node.naturalWidth") == 8


def test_contents_link_works_by_keyboard(open_html, long_page):
    tab = open_html(long_page, viewport=WIDE)
    contents = tab.get_by_role("navigation", name="Contents")
    last = contents.get_by_role("link").last
    target = last.get_attribute("href").removeprefix("#")

    last.press("Enter")

    heading = tab.locator(f'[id="{target}"]')
    assert heading.evaluate("node => node.getBoundingClientRect().top < innerHeight")


def test_first_tab_stop_is_skip_link(open_html):
    tab = open_html(viewport=WIDE)

    tab.keyboard.press("Tab")

    assert tab.evaluate("document.activeElement.textContent") == "Skip to main content"
