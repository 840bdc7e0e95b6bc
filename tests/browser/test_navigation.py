"""Switching users and conversations on the demo page, in a real browser."""

import re
from urllib.parse import urlsplit

from playwright.sync_api import expect

from bot.playground.page import endpoints as page
from bot.playground.server import Playground

from browser import sample_app
from browser.helpers import messages, open_form, send


def test_two_users_in_two_tabs(visit):
    chair = visit("UCHAIR", "CSIG")
    estonia = visit("UESTONIA", "CSIG")
    send(chair, "Who is there?")
    expect(messages(estonia)).to_contain_text("Who is there?")

    send(estonia, "/whisper just me")
    expect(messages(estonia).last).to_contain_text("Only you: just me")
    send(estonia, "Estonia is here, @chair")

    expect(messages(chair).last).to_contain_text("Estonia is here, @Chair")
    expect(chair.get_by_text("just me")).to_have_count(0)


def test_other_users_direct_message_is_flagged(visit):
    tab = visit("UCHAIR", "CSIG")
    other = visit("UESTONIA", "CSIG")
    dialog = open_form(other)
    dialog.get_by_label("Title").fill("news")
    dialog.get_by_role("button", name="Send it").click()

    user_picker = tab.get_by_label("You are")
    expect(user_picker.locator("option", has_text="new message")).to_have_text(
        "Cluster Estonia – new message"
    )
    user_picker.select_option("UESTONIA")

    expect(tab).to_have_url(re.compile("#/UESTONIA/CSIG$"))
    tab.get_by_role("link", name=re.compile("Convenor.*new")).click()
    expect(messages(tab)).to_contain_text("plain_text_input: news")
    expect(tab.get_by_role("link", name=re.compile("Convenor.*new"))).to_have_count(0)


def test_opening_home_tab_publishes_it(visit):
    tab = visit("UCHAIR", "CSIG")
    tab.get_by_role("link", name="Convenor").click()

    tab.get_by_role("link", name="Home").click()

    expect(tab.get_by_role("heading", name="Your home")).to_be_visible()
    expect(tab.get_by_text("Welcome, @Chair.")).to_be_visible()
    tab.get_by_role("link", name="Messages").click()
    send(tab, "hello")
    expect(messages(tab).last).to_contain_text("Hello to you.")


def test_newcomer_can_join_channel(visit):
    tab = visit("UNEW")
    expect(tab.get_by_role("heading", name="Convenor")).to_be_visible()

    tab.get_by_role("button", name="Join #sig-digitalisation").click()
    tab.get_by_role("link", name="sig-digitalisation").click()
    composer = tab.get_by_role("textbox", name="Message #sig-digitalisation")
    expect(composer).to_be_visible()
    send(tab, "New here")

    expect(messages(tab)).to_contain_text("New here")


def test_outsider_has_no_commands(visit):
    tab = visit("UVISITOR", "CSIG")

    tab.get_by_role("textbox", name=re.compile("^Message")).fill("/")
    expect(tab.get_by_role("listbox")).to_be_hidden()
    send(tab, "/form")

    expect(messages(tab).last).to_contain_text("/form is not a valid command.")
    expect(tab.get_by_role("link", name="Convenor")).to_have_count(0)


def test_unsent_text_is_kept_per_channel(visit):
    tab = visit("UCHAIR", "CSIG")
    tab.get_by_role("textbox", name="Message #sig-digitalisation").fill(
        "half a thought"
    )
    tab.get_by_role("link", name="board").click()
    field = tab.get_by_role("textbox", name="Message #board")
    expect(field).to_have_value("")

    tab.go_back()

    field = tab.get_by_role("textbox", name="Message #sig-digitalisation")
    expect(field).to_have_value("half a thought")


def test_page_loads_no_external_resources(visit, slack):
    tab = visit()
    urls = []
    tab.on("request", lambda request: urls.append(request.url))
    tab.reload()
    tab.get_by_role("link", name="Chair").click()
    send(tab, "/show")

    expect(messages(tab)).to_have_count(1)

    assert urls
    assert [url for url in urls if not url.startswith(slack.url)] == []
    assert tab.context.cookies() == []


def test_page_reports_outage_and_reconnects(new_tab):
    def demo(port: int = 0) -> Playground:
        playground = Playground(port=port)
        playground.extra_routes += page.routes(playground)
        sample_app.seed_workspace(playground)
        return playground

    tab = new_tab()
    with demo() as first:
        tab.goto(f"{first.url}/#/UCHAIR/CSIG")
        expect(tab.get_by_text("No messages yet.")).to_be_visible()
    expect(tab.locator("#offline")).to_contain_text("The demo isn't responding.")
    send(tab, "is anybody there?")
    expect(tab.locator("#notice")).to_contain_text("Is it still running?")
    field = tab.get_by_role("textbox", name="Message #sig-digitalisation")
    expect(field).to_have_value("is anybody there?")

    with demo(urlsplit(first.url).port):
        expect(tab.locator("#offline")).to_be_hidden()
        field.press("Enter")

        expect(messages(tab)).to_contain_text("is anybody there?")


def test_unknown_user_is_sent_to_start_page(visit):
    tab = visit("UFORMER", "CSIG")

    expect(tab.get_by_role("heading", name="Try Convenor")).to_be_visible()
