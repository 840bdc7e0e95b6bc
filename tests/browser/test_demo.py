"""`make demo` as a newcomer uses it: the real bot, the sample group, a browser."""

import re

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from browser.helpers import send
from support.paper.word_editor import WordEditor
from support.processes import run_process

TITLE = "Remote heart check in villages"


@pytest.fixture(scope="module")
def demo_dir(tmp_path_factory):
    """The folder where the demo stores its database and white paper."""
    return tmp_path_factory.mktemp("demo") / "kept"


@pytest.fixture(scope="module")
def demo_url(demo_dir):
    """Start the demo and return the address it prints."""
    command = ["-m", "bot", "demo", "--port", "0", "--keep", str(demo_dir)]
    with run_process(command, {}, demo_dir.parent) as demo:
        lines = [demo.stdout.readline() for _ in range(3)]
        match = re.search(r"http://127\.0\.0\.1:\d+/", lines[-1])
        assert match, lines
        assert (demo_dir / "white-paper-0.1.html").exists()
        yield match[0]


@pytest.fixture
def sign_in(demo_url, new_tab):
    """Open the page and select a user."""

    def choose(name, **options):
        tab = new_tab(**options)
        tab.goto(demo_url)
        tab.get_by_text("All users").click()
        tab.get_by_role("link", name=re.compile(name)).click()
        return tab

    return choose


def find_message(tab, text):
    return tab.get_by_role("log").get_by_role("article").filter(has_text=text)


def share(form, title):
    form.get_by_label("Title", exact=True).fill(title)
    form.get_by_label("The approach").fill("A nurse records an ECG.")
    form.get_by_label("Place").fill("Tartu, Estonia")
    form.get_by_label("Results").fill("412 checks in 2025.")
    form.get_by_label("For the white paper").check()
    form.get_by_role("button", name="Share").click()


def fill_first_step(form):
    form.get_by_label("Title", exact=True).fill(TITLE)
    form.get_by_label("Summary").fill("A nurse, a tablet and a doctor on call.")
    form.get_by_label("The challenge").fill("Long ways.")
    form.get_by_label("The approach").fill("A nurse records an ECG.")
    form.get_by_label("Lead organisation").fill("County hospital")
    form.get_by_label("Country").fill("Eston")
    form.get_by_role("button", name="Estonia", exact=True).click()
    form.get_by_text("Choose options").click()
    form.get_by_label(re.compile("^Telehealth")).check()


@pytest.mark.parametrize("width", [390, 1100])
def test_demo_opens_on_welcome_with_its_own_emoji(sign_in, width):
    tab = sign_in("Cluster manager France", viewport={"width": width, "height": 844})

    expect(tab.get_by_text("Welcome to our group!")).to_be_in_viewport()
    expect(tab.get_by_role("table")).not_to_be_in_viewport()
    loaded = "document.fonts.load('1em Demo Emoji', '👋').then(fonts => fonts.length)"
    assert tab.evaluate(loaded) == 1


def test_shared_practice_is_accepted_and_printed_in_paper(sign_in):
    member = sign_in("Cluster manager Estonia")
    chair = sign_in("Chair")

    send(member, "/practice")
    form = member.get_by_role("dialog")
    expect(form.get_by_label("Place")).to_have_value("Eesti")
    form.get_by_label("The approach").fill("A nurse checks hearts in villages")
    form.get_by_role("button", name="More questions").click()
    expect(form.get_by_text("1 of 2")).to_be_visible()
    fill_first_step(form)
    form.get_by_label("Start").fill("last year")
    form.get_by_role("button", name="Next").click()
    expect(form.get_by_text("Enter a date such as 2021")).to_be_visible()
    expect(form.get_by_label("Title", exact=True)).to_have_value(TITLE)
    form.get_by_label("Start").fill("2024")
    form.get_by_role("button", name="Next").click()

    expect(form.get_by_text("2 of 2")).to_be_visible()
    form.get_by_label("Results").fill("412 checks in 2025.")
    form.get_by_label("Lessons for others").fill("The weekly rhythm.")
    form.get_by_label("permission to share this text").check()
    form.get_by_label("It may be published").check()
    form.get_by_label("No patient can be identified").check()
    form.get_by_role("button", name="Submit", exact=True).click()
    expect(form).to_be_hidden()
    expect(find_message(member, "has been sent for review")).to_be_visible()
    expect(find_message(chair, "has been sent for review")).to_be_hidden()

    send(chair, "/practice accept P-25")
    expect(find_message(chair, "notified the author")).to_be_visible()
    send(chair, "/whitepaper draft")
    expect(find_message(chair, "Edition 0.2 of the white paper: 22")).to_be_visible()
    with chair.expect_download() as download:
        chair.get_by_role("link", name=re.compile(r"white-paper-0\.2\.md")).click()
    paper = download.value.path().read_text("utf-8")

    assert re.search(rf"^#+ {TITLE} \(P-25\)$", paper, re.MULTILINE)
    assert "412 checks in 2025." in paper


def test_draft_is_saved_and_resumed_on_phone(sign_in):
    member = sign_in("Newcomer", viewport={"width": 390, "height": 844})

    send(member, "/practice")
    form = member.get_by_role("dialog")
    expect(form.get_by_text("Your data:")).to_be_visible()
    form.get_by_label("Which cluster do you represent?").select_option(
        label="Life-sciences cluster, Lithuania"
    )
    form.get_by_role("button", name="Join and continue").click()
    share(form, "Our first idea")
    expect(find_message(member, "Our first idea” has been sent")).to_be_visible()
    send(member, "/practice")
    form.get_by_role("button", name="More questions").click()
    expect(form.get_by_text("1 of 2")).to_be_visible()
    form.get_by_label("Title", exact=True).fill("Half a thought")
    form.get_by_role("button", name="Save and finish later").click()
    expect(form.get_by_text("has been saved")).to_be_visible()
    form.get_by_role("button", name="Close").first.click()
    expect(form).to_be_hidden()
    send(member, "/practice mine")
    find_message(member, "Your practices").get_by_role(
        "button", name="Continue"
    ).click()

    expect(form.get_by_label("Title", exact=True)).to_have_value("Half a thought")


def test_rich_text_is_restored_and_imported_from_file(sign_in, tmp_path):
    member = sign_in("Cluster manager Denmark")
    send(member, "/practice")
    form = member.get_by_role("dialog")
    share(form, "Come in with this")
    expect(find_message(member, "has been sent")).to_be_visible()
    send(member, "/practice")
    form.get_by_role("button", name="More questions").click()
    expect(form.get_by_text("1 of 2")).to_be_visible()
    form.get_by_label("Title", exact=True).fill("Formatted in the demo")
    text = "Two steps:\n1. a *nurse* comes\n  - with a tablet"
    form.get_by_label("The approach").fill(text)
    form.get_by_role("button", name="Save and finish later").click()
    expect(form.get_by_text("has been saved")).to_be_visible()
    form.get_by_role("button", name="Close").first.click()
    expect(form).to_be_hidden()
    send(member, "/practice")
    expect(form.get_by_text("You have an unfinished draft")).to_be_visible()
    form.get_by_role("combobox").first.select_option(label="Formatted in the demo")
    expect(form.get_by_label("The approach")).to_have_value(text)

    form.get_by_role("button", name="Upload the approach").click()
    forged = tmp_path / "forged.md"
    forged.write_bytes(b"%PDF-1.7")
    form.get_by_label("Text file").set_input_files(forged)
    expect(form.get_by_text("forged.md")).to_be_visible()
    form.get_by_role("button", name="Upload", exact=True).click()
    expect(form.get_by_text("This is a PDF")).to_be_visible()
    form.get_by_role("button", name="Remove forged.md").click()
    expect(form.get_by_role("button", name="Remove forged.md")).to_be_hidden()
    story = tmp_path / "story.md"
    story.write_text("- **one**\n- two", "utf-8")
    form.get_by_label("Text file").set_input_files(story)
    expect(form.get_by_text("story.md")).to_be_visible()
    form.get_by_role("button", name="Upload", exact=True).click()
    expect(form.get_by_text("the approach from story.md")).to_be_visible()
    expect(form.get_by_label("The approach")).to_have_value("- *one*\n- two")
    expect(form.get_by_label("Title", exact=True)).to_have_value(
        "Formatted in the demo"
    )


def test_guest_and_outsider_are_refused(sign_in):
    guest = sign_in("Hospital")
    send(guest, "/whitepaper draft")
    guest.get_by_role("dialog").get_by_role("button", name="Continue").click()
    expect(find_message(guest, "the chair, secretariat or editors")).to_be_visible()

    stranger = sign_in("Visitor from another network")
    send(stranger, "/practice")
    expect(stranger.get_by_role("dialog")).to_be_hidden()


def test_home_tab_shows_upcoming_sample_records(sign_in):
    member = sign_in("Cluster manager France")

    member.get_by_role("link", name="Convenor").click()
    member.get_by_role("link", name="Home").click()

    home = member.locator("#main")
    expect(home.get_by_text("M-12: Monthly meeting")).to_be_visible()
    expect(home.get_by_text("Poll 1: Workshop")).to_be_visible()
    home.get_by_role("button", name="Attending", exact=True).click()
    home.get_by_role("button", name="More").click()
    expect(home.get_by_text("A-28 New wording of R-11")).to_be_visible()
    expect(home.get_by_text("Attending: 3 of 8 clusters").first).to_be_visible()


def test_edited_word_file_is_imported(sign_in, demo_dir):
    secretariat = sign_in("Secretariat")
    paper = demo_dir / "white-paper-0.1.docx"
    word = WordEditor(paper.read_bytes())
    word.append("from any European region.", " This one is mine.")
    word.append("one for each hospital.", " Pharmacies like that too.")
    paper.write_bytes(word.save())

    secretariat.get_by_label("Attach files").set_input_files(paper)
    preview = find_message(secretariat, "1 changed section")
    expect(preview).to_contain_text("P-1")
    preview.get_by_role("button", name="Import").click()

    expect(find_message(secretariat, "Imported: 1 changed section")).to_be_visible()
    send(secretariat, "/practice P-1")
    expect(secretariat.get_by_text("Pharmacies like that too.").last).to_be_visible()


@pytest.mark.parametrize("consents", [False, True])
def test_text_survives_closing_the_form_at_once(sign_in, consents):
    member = sign_in("Cluster manager France")
    send(member, "/practice")
    form = member.get_by_role("dialog")
    form.get_by_label("The approach").fill("Typed in a hurry")
    if consents:
        form.get_by_label("For the white paper").check()
    member.keyboard.press("Escape")
    expect(form).to_be_hidden()

    # The bot saves the draft after it has acknowledged the keystrokes.
    restore = form.get_by_role("button", name="Restore draft")
    for _ in range(30):
        send(member, "/practice")
        expect(form.get_by_label("The approach")).to_be_visible()
        if restore.count():
            break
        member.keyboard.press("Escape")
        expect(form).to_be_hidden()
    assert restore.count() == 1
    restore.click()

    expect(form.get_by_label("The approach")).to_have_value("Typed in a hurry")


def test_start_page_offers_two_roles_and_workspace_has_steps(demo_url, new_tab):
    tab = new_tab()
    tab.goto(demo_url)
    expect(tab.get_by_role("link")).to_have_text(["Start as member", "Start as chair"])

    tab.get_by_role("link", name="Start as chair").click()
    tab.get_by_role("button", name="What to try").click()

    expect(tab.get_by_role("dialog")).to_contain_text("correct a sentence")


def test_person_without_slack_joins_through_mailbox(sign_in, new_tab):
    chair = sign_in("Chair")
    send(chair, "/sig mail")
    chair.get_by_role("button", name="Add someone without Slack").click()
    dialog = chair.get_by_role("dialog")
    dialog.get_by_label("Name or role").fill("Olga Outside")
    dialog.get_by_label("Email address").fill("olga@example.org")
    cluster = dialog.get_by_label("Cluster (optional)", exact=True)
    cluster.select_option(label="Medtech cluster, Śląskie")
    dialog.get_by_role("button", name="Send").click()

    chair.get_by_role("button", name="Mailbox (1)").click()
    expect(dialog).to_contain_text("To: olga@example.org")
    assert Axe().run(chair).violations_count == 0
    olga = new_tab()
    olga.goto(dialog.get_by_role("link").first.get_attribute("href"))
    olga.get_by_role("button").first.click()

    expect(dialog.get_by_role("heading", name="Monthly meeting").first).to_be_visible()


def test_skipping_days_sends_due_reminder(sign_in):
    chair = sign_in("Chair")
    today = chair.locator("#today")
    expect(today).not_to_be_empty()

    # The reminder is due on the next working day.
    for _ in range(3):
        before = today.inner_text()
        # The date changes at midnight, before the morning's messages are sent.
        with chair.expect_response(re.compile("/act/pass_day")):
            chair.get_by_role("button", name="Skip to next day").click()
        expect(today).not_to_have_text(before)
        chair.reload()
        expect(find_message(chair, "M-12").first).to_be_visible()
        if find_message(chair, "Reminder: M-12").count():
            break

    expect(find_message(chair, "Reminder: M-12")).to_be_visible()
