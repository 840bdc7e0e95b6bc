"""The public pages from a folder, and a page behind a link, in a real browser."""

from dataclasses import replace

import pytest
from playwright.sync_api import expect

from bot.cli.common import write_all
from bot.domain.common.personal_data.privacy import Consent, PrivacyChoices
from templates.overview import link_pages
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.site import builder as site

from browser.helpers import assert_accessible
from support.paper.factories_paper import AS_OF, corpus_snapshot

OVERFLOWS = "document.documentElement.scrollWidth > innerWidth"


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    root = tmp_path_factory.mktemp("site")
    draft = documents.build_draft(corpus_snapshot(), as_of=AS_OF)
    page = link_pages.data(
        PrivacyChoices(name="", consents={Consent.REMINDERS: True}), ["A line"]
    )
    with_errors = replace(page, errors={"name": "Please write it."}, whose="the office")
    write_all(
        root,
        site.files(draft, [], (draft.edition, ()))
        | {"linked.html": with_errors.html.encode()},
    )
    return root


@pytest.mark.parametrize(
    "name", ["index.html", "practices.html", "p-1.html", "linked.html"]
)
def test_page_is_accessible_and_self_contained(new_tab, folder, name):
    tab = new_tab(viewport={"width": 360, "height": 740})
    urls = []
    tab.on("request", lambda request: urls.append(request.url))
    tab.goto((folder / name).as_uri())

    assert all(url.startswith(folder.as_uri()) for url in urls)
    assert tab.evaluate(OVERFLOWS) is False
    assert_accessible(tab, rules=15)


def test_search_map_and_filters_narrow_list(new_tab, folder):
    tab = new_tab()
    tab.goto((folder / "practices.html").as_uri())
    articles = tab.get_by_role("article")
    expect(articles).to_have_count(21)

    tab.get_by_label("Search").fill("PRESCRÍPTION portugal")
    expect(articles).to_have_count(1)
    tab.get_by_label("Search").fill("")
    tab.locator("g[data-country=ES]").click()
    expect(articles).to_contain_text(["Spain"])
    tab.get_by_label("Theme").select_option(index=1)
    expect(tab.get_by_role("status")).to_have_text("0 of 21 shown")
