"""Every kind of form on the demo page, in a real browser."""

import threading

from playwright.sync_api import expect

from browser import sample_app
from browser.helpers import messages, open_form


def test_error_is_shown_at_field_and_input_is_kept(visit):
    tab = visit("UCHAIR", "CSIG")
    dialog = open_form(tab)
    dialog.get_by_label("Title").fill("taken")
    dialog.get_by_label("Description").fill("two\nlines")
    dialog.get_by_label("Country").select_option("Malta")
    dialog.get_by_label("Idea").check()
    dialog.get_by_label("Email").fill("nobody")

    dialog.get_by_role("button", name="Send it").click()

    email = dialog.get_by_label("Email")
    expect(email).to_have_accessible_description("Please enter a valid email address.")
    expect(email).to_have_attribute("aria-invalid", "true")
    expect(email).to_be_focused()
    email.fill("somebody@example.org")
    dialog.get_by_role("button", name="Send it").click()

    title = dialog.get_by_label("Title")
    expect(title).to_be_focused()
    problem = dialog.get_by_text("There is one of that name already.")
    gap = problem.bounding_box()["y"] - title.bounding_box()["y"]
    assert 0 < gap < 120
    expect(title).to_have_value("taken")
    expect(dialog.get_by_label("Description")).to_have_value("two\nlines")
    expect(dialog.get_by_label("Country").locator("option:checked")).to_have_text(
        "Malta"
    )
    expect(dialog.get_by_label("Idea")).to_be_checked()
    expect(email).to_have_value("somebody@example.org")


def test_every_field_type_reaches_app(visit, tmp_path):
    tab = visit("UESTONIA", "CSIG")
    dialog = open_form(tab)
    paper = tmp_path / "paper.txt"
    paper.write_text("words")

    dialog.get_by_label("Title").fill("All")
    expect(dialog.get_by_text("3/100")).to_be_visible()
    dialog.get_by_text("Choose options").click()
    dialog.get_by_label("Search in Themes").fill("health")
    expect(dialog.get_by_label("Law")).to_be_hidden()
    dialog.get_by_label("Telehealth").check()
    dialog.get_by_label("Mental health").check()
    dialog.get_by_label("Search in Themes").fill("")
    expect(dialog.get_by_label("Law")).to_be_disabled()
    expect(dialog.get_by_text("2 chosen, at most 2")).to_be_visible()
    dialog.get_by_label("Partners").focus()
    dialog.get_by_role("button", name="University").click()
    dialog.get_by_label("Partners").fill("min")
    dialog.get_by_role("button", name="Ministry").click()
    dialog.get_by_role("button", name="Remove University").click()
    expect(dialog.get_by_role("button", name="Remove University")).to_be_hidden()
    dialog.get_by_label("Contact").select_option("Newcomer")
    dialog.get_by_label("Channel").select_option("#sig-digitalisation")
    dialog.get_by_label("Start").fill("2026-09-01")
    dialog.get_by_label("Time").fill("14:30")
    expect(dialog.get_by_label("Meeting")).to_have_value("2026-06-01T00:30")
    dialog.get_by_label("Meeting").fill("2026-06-01T01:30")
    dialog.get_by_label("Print it").check()
    dialog.get_by_label("Address").fill("https://example.org/x")
    dialog.get_by_label("People reached").fill("412")
    dialog.get_by_label("Files").set_input_files(paper)
    expect(dialog.get_by_role("button", name="Remove paper.txt")).to_be_visible()
    dialog.get_by_label("Notes").fill("see https://example.org")
    dialog.get_by_role("button", name="Send it").click()

    expect(dialog).to_be_hidden()
    tab.get_by_role("link", name="Convenor").click()
    for line in (
        "plain_text_input: All",
        "multi_static_select: telehealth, mental health",
        "multi_external_select: ministry",
        "users_select: UNEW",
        "conversations_select: CSIG",
        "datepicker: 2026-09-01",
        "timepicker: 14:30",
        "datetimepicker: 1780266600",
        "checkboxes: print",
        "url_text_input: https://example.org/x",
        "number_input: 412",
        "file_input: paper.txt",
        "rich_text_input: rich",
    ):
        expect(messages(tab).filter(has_text="You sent")).to_contain_text(line)


def test_file_chosen_during_rerender_is_attached(visit, tmp_path):
    tab = visit("UESTONIA", "CSIG")
    dialog = open_form(tab)
    paper = tmp_path / "paper.txt"
    paper.write_text("words")

    with tab.expect_file_chooser() as chooser:
        dialog.get_by_label("Files").click()
    dialog.get_by_label("Partners").focus()
    dialog.get_by_role("button", name="University").click()
    expect(dialog.get_by_role("button", name="Remove University")).to_be_visible()
    chooser.value.set_files(paper)
    dialog.get_by_role("button", name="Remove paper.txt").click()
    expect(dialog.get_by_role("button", name="Remove paper.txt")).to_be_hidden()

    dialog.get_by_label("Files").set_input_files(paper)
    expect(dialog.get_by_role("button", name="Remove paper.txt")).to_be_visible()


def test_double_click_submits_once(visit, slack, monkeypatch):
    may_answer = threading.Event()
    monkeypatch.setattr(sample_app, "may_answer", may_answer)
    tab = visit("UCHAIR", "CSIG")
    dialog = open_form(tab, "short")
    dialog.get_by_label("Name").fill("once")

    dialog.get_by_role("button", name="Send it").dblclick()
    pending_button = dialog.get_by_role("button", name="Sending…")

    expect(pending_button).to_be_disabled()
    may_answer.set()
    expect(dialog).to_be_hidden()
    expect(messages(tab).filter(has_text="Got once")).to_have_count(1)
    kinds = [d.payload.get("type") for d in slack.deliveries]
    assert kinds.count("view_submission") == 1


def test_input_survives_view_update(visit):
    tab = visit("UCHAIR", "CSIG")
    dialog = open_form(tab, "short")
    dialog.get_by_label("Name").fill("kept")

    dialog.get_by_label("Kind").select_option("Large")

    expect(dialog.get_by_text("You chose large.")).to_be_visible()
    expect(dialog.get_by_label("Name")).to_have_value("kept")
    expect(dialog.get_by_label("Kind").locator("option:checked")).to_have_text("Large")


def test_modal_button_sends_current_input(visit):
    tab = visit("UCHAIR", "CSIG")
    dialog = open_form(tab)
    dialog.get_by_label("Title").fill("half done")

    dialog.get_by_role("button", name="Save for later").click()

    expect(dialog.get_by_text("Kept: half done")).to_be_visible()
    expect(dialog.get_by_role("button", name="Send it")).to_be_hidden()


def test_escape_closes_one_modal_and_cross_closes_all(visit, slack):
    tab = visit("UCHAIR", "CSIG")
    dialog = open_form(tab, "short")
    dialog.get_by_label("Name").fill("below")
    dialog.get_by_role("button", name="Open another").click()
    expect(dialog.get_by_role("heading", name="Step 2")).to_be_visible()
    expect(dialog.get_by_label("Name")).to_have_value("")

    tab.keyboard.press("Escape")

    expect(dialog.get_by_role("heading", name="Step 1")).to_be_visible()
    expect(dialog.get_by_label("Name")).to_have_value("below")
    dialog.get_by_role("button", name="Open another").click()
    dialog.get_by_role("button", name="Close all").click()
    expect(dialog).to_be_hidden()
    close_events = [
        d for d in slack.deliveries if d.payload.get("type") == "view_closed"
    ]
    assert [d.payload["is_cleared"] for d in close_events] == [False, True, True]


def test_modal_survives_page_reload(visit):
    tab = visit("UCHAIR", "CSIG")
    open_form(tab, "short")

    tab.reload()

    expect(tab.get_by_role("dialog", name="Step 1")).to_be_visible()
