"""A new group's first day, through Slack alone, starting from an empty workspace."""

import io
from datetime import timedelta

import docx
import pptx
import pytest
import typst

from bot.cli import demo, first_day
from bot.cli.story import SimulatedClock
from bot.domain.common.clock import system_clock

from support.slack.forms import STEP_1, STEP_2, field_text, input_names

pytestmark = pytest.mark.extended

CHANNEL = "CSIG"
PUBLISH = {"publish": ["publish"]}
SECTIONS = (
    ("Challenge", "Patients travelled an hour for a ten-minute check."),
    ("Solution", "Home nurses film the wound while a specialist joins by video."),
    ("Results", "Hospital visits fell by a third in 2025."),
)
UNCLEAR = (
    "The weather was fine on Tuesday and the train from the coast arrived a little "
    "late, so that we all had lunch together at the station before going on."
)


def word_file(title, place):
    document = docx.Document()
    document.add_heading(title, 0)
    document.add_paragraph(f"Location: {place}")
    for heading, text in SECTIONS:
        document.add_heading(heading, 1)
        document.add_paragraph(text)
    document.save(data := io.BytesIO())
    return data.getvalue()


def pdf_file(title, place):
    parts = [f"= {title}", f"Location: {place}"]
    parts += [f"== {heading}\n{text}" for heading, text in SECTIONS]
    return typst.compile("\n\n".join(parts).encode())


def slides(title, place):
    deck = pptx.Presentation()
    for heading, text in ((title, f"Location: {place}"), *SECTIONS):
        slide = deck.slides.add_slide(deck.slide_layouts[1])
        slide.shapes.title.text = heading
        slide.placeholders[1].text = text
    deck.save(data := io.BytesIO())
    return data.getvalue()


class FirstDay:
    """Drives the users of an empty workspace."""

    def __init__(self, stage):
        self.stage = stage
        self.slack = stage.slack
        people = (stage.person(character.user_id) for character in first_day.PEOPLE)
        self.chair, self.bruno, self.clara, self.david, self.eva, _ = people

    def form(self, person, callback_id):
        self.stage.wait_for_modal(person, f"'callback_id': '{callback_id}")
        return person.view

    def submit(self, person, callback_id, values):
        self.form(person, callback_id)
        person.fill(values)
        assert person.submit().errors == {}

    def type(self, person, command, text=""):
        assert person.command(command, text, channel=CHANNEL).ok

    def direct(self, person):
        return self.slack.workspace.direct_channel(person.id).id

    def direct_message(self, person, *parts):
        return self.stage.wait_for(person.direct_messages, *parts)

    def home(self, person, part):
        person.open_home()
        self.slack.wait_until(lambda: part in str(person.home))
        return person.home

    def set_up(self):
        self.type(self.chair, "/sig", "setup")
        self.submit(self.chair, "sig_setup", {"name": "Digital Health SIG"})
        return self.stage.ephemeral(self.chair, "Get started")

    def add_cluster(self, person, name, country):
        self.submit(person, "members_welcome", {"cluster": "unlisted"})
        self.submit(person, "members_not_listed", {"name": name, "country": country})

    def join(self, person, name, country):
        person.press(
            self.stage.message(person, "has been set up in this channel"), "Start"
        )
        self.add_cluster(person, name, country)

    def share_file(self, person, name, data, title):
        person.upload(self.direct(person), name, data)
        person.press(
            self.direct_message(person, "looks like a practice", title),
            "Check and share",
        )
        self.submit(person, "practice_idea", PUBLISH)

    def share(self, person, title):
        self.type(person, "/practice")
        values = {
            "title": title,
            "what": "We call people.",
            "result": "Fewer come back.",
        }
        self.submit(person, "practice_idea", values | PUBLISH)

    def paper(self, *passages):
        def drafts():
            files = (f for m in self.chair.messages(CHANNEL) for f in m.files)
            texts = (self.chair.download(f) for f in files if f.name.endswith(".md"))
            return [
                text
                for text in map(bytes.decode, texts)
                if all(p in text for p in passages)
            ]

        return self.slack.wait_until(drafts)[-1]


@pytest.fixture
def empty(new_demo_folder):
    folder = new_demo_folder()
    with demo.running_empty(folder, clock=SimulatedClock(system_clock)) as stage:
        # The whole day has to fit into one minute's rate limits.
        stage.slack.rate_limits.seconds_per_action = 0
        yield FirstDay(stage)
        assert stage.slack.complaints == []
        assert stage.slack.rate_limited == []


@pytest.fixture
def day(empty):
    """A group that has been set up, and which one member has joined."""
    empty.set_up()
    empty.join(empty.bruno, "Example Health Porto", "PT")
    return empty


@pytest.mark.essential
def test_three_commands_and_two_forms_give_a_paper(empty):
    empty.set_up()
    empty.type(empty.chair, "/practice")
    values = {"title": "Calls", "what": "We call.", "where": "Malta", "result": "Good."}
    empty.submit(empty.chair, "practice_idea", values | PUBLISH)

    empty.type(empty.chair, "/whitepaper", "draft")

    assert empty.paper("Calls (P-1)", "We call.").startswith("# ")


def test_practices_from_five_sources_reach_first_draft(empty):
    day = empty
    chair = empty.chair
    checklist = day.set_up()
    chair.press(checklist, "Schedule")
    first = (day.stage.clock.now() + timedelta(weeks=2)).date().isoformat()
    day.submit(chair, "meeting_schedule", {"day": first, "time": "14:00"})
    while chair.view is not None:
        assert chair.submit().errors == {}
    chair.press(checklist, "Invite")
    day.stage.ephemeral(chair, "I'm sending 5 invitations")
    for person, character in zip(
        (day.bruno, day.clara, day.david), first_day.PEOPLE[1:], strict=False
    ):
        person.press(day.direct_message(person, "Welcome to"), "Start")
        day.add_cluster(person, character.cluster, character.country)
    chair.press(checklist, "Ask")
    day.submit(chair, "call_new", {})
    day.submit(chair, "call_send", {})
    places = {
        "Calls after discharge": "Porto, Portugal",
        "Digital discharge letters": "Bremen, Germany",
        "Wound care by video": "Odense, Denmark",
        "A second opinion for nurses": "Kiel, Germany",
        "Fewer journeys to the clinic": "Braga, Portugal",
    }
    in_form, pasted, in_word, in_pdf, in_slides = places

    day.type(day.bruno, "/practice")
    form = day.form(day.bruno, "practice_idea")
    assert input_names(form) == ["title", "what", "where", "result", "publish"]
    (consent,) = form["state"]["values"]["publish"].values()
    assert not consent["selected_option"]
    values = {
        "title": in_form,
        "what": "We call.",
        "where": places[in_form],
        "result": "Good",
    }
    day.submit(day.bruno, "practice_idea", values | PUBLISH)
    lines = (pasted, f"Location: {places[pasted]}", *map("\n".join, SECTIONS))
    day.clara.say(day.direct(day.clara), "\n".join(lines))
    day.clara.press(
        day.direct_message(day.clara, "looks like a practice"), "Check and share"
    )
    day.submit(day.clara, "practice_idea", PUBLISH)
    for person, name, make, title in (
        (day.david, "wounds.docx", word_file, in_word),
        (day.clara, "nurses.pdf", pdf_file, in_pdf),
        (day.bruno, "clinic.pptx", slides, in_slides),
    ):
        day.share_file(person, name, make(title, places[title]), title)
    day.type(chair, "/whitepaper", "draft")
    waiting = day.stage.ephemeral(chair, "5 practices waiting for your approval")
    chair.press(waiting, "Accept and create draft")

    paper = day.paper(*places)
    headings = [line for line in paper.splitlines() if line.startswith("#")]
    for title, place in places.items():
        assert any(title in heading for heading in headings), title
        assert place in paper
    assert "Get started" not in str(day.home(chair, "Confirm cluster"))
    day.type(chair, "/sig", "ask list")
    day.stage.ephemeral(chair, "3 of 3")
    everything = [*chair.messages(CHANNEL), *chair.direct_messages()]
    everything += day.bruno.direct_messages()
    assert "reviewer" not in str([(m.text, m.blocks) for m in everything]).lower()


@pytest.mark.slow
def test_home_and_review_command_show_same_inbox(day):
    day.share(day.bruno, "Calls after discharge")

    day.type(day.chair, "/practice", "review")

    inbox = day.stage.ephemeral(day.chair, "Needs your decision")
    home = day.home(day.chair, "Calls after discharge")
    assert "(2)" in inbox.text
    for part in ("Calls after discharge", "Example Health Porto", "no vote yet"):
        assert part in inbox.text
        assert part in str(home)
    day.chair.press(home, "Confirm cluster")
    day.slack.wait_until(lambda: "no vote yet" not in str(day.chair.home))
    day.chair.press(day.chair.home, "Review")
    day.slack.wait_until(lambda: day.chair.view)
    day.chair.press(day.chair.view, "Accept")
    day.direct_message(day.bruno, "has been accepted")


@pytest.mark.slow
def test_chair_edit_is_printed_without_approval(day):
    day.share(day.bruno, "Cals after discharge")
    day.chair.press(day.stage.message(day.chair, "has been submitted"), "Options")
    day.chair.press(day.stage.message(day.chair, "Read in full"), "Accept")
    day.direct_message(day.bruno, "has been accepted")

    day.type(day.chair, "/practice", "edit P-1")
    day.submit(day.chair, "practice_idea", {"title": "Calls after discharge"})

    day.direct_message(day.bruno, "An editor has updated", "will use the new text")
    day.type(day.chair, "/whitepaper", "draft")
    assert "Cals" not in day.paper("Calls after discharge")


@pytest.mark.slow
def test_command_text_prefills_form_untruncated(day):
    story = " ".join(f"Sentence {number} about the pilot." for number in range(400))

    day.type(day.bruno, "/practice", f"Review of medication at home\n{story}")

    form = day.form(day.bruno, "practice_idea")
    assert field_text(form, "title") == "Review of medication at home"
    assert field_text(form, "what") == story
    assert field_text(form, "where") == "Portugal"


@pytest.mark.slow
def test_pasted_link_becomes_practice_link(day):
    link = "https://projects.example.org/wound-care"

    day.bruno.say(day.direct(day.bruno), link)
    day.bruno.press(
        day.direct_message(day.bruno, "looks like a practice"), "Check and share"
    )
    values = {"title": "Wounds", "what": "Wound care by video", "result": "Good"}
    day.submit(day.bruno, "practice_idea", values | PUBLISH)

    day.type(day.bruno, "/practice", "show P-1")
    day.stage.ephemeral(day.bruno, "Wound care by video", link)


@pytest.mark.slow
def test_unclear_text_prompts_question_and_is_kept(day):
    day.bruno.say(day.direct(day.bruno), UNCLEAR)

    question = day.direct_message(day.bruno, "What is this?")
    assert "white paper" not in str(question.blocks)  # members may not import one
    day.bruno.press(question, "A practice")

    assert field_text(day.form(day.bruno, "practice_idea"), "what") == UNCLEAR


@pytest.mark.slow
@pytest.mark.parametrize("is_file", [True, False])
def test_newcomer_content_is_read_after_joining(day, is_file):
    eva = day.eva
    title = "Wound care by video"
    if is_file:
        eva.upload(day.direct(eva), "care.docx", word_file(title, "Odense, Denmark"))
    else:
        eva.say(day.direct(eva), "\n".join((title, *map("\n".join, SECTIONS))))

    eva.press(day.direct_message(eva, "Please join"), "Join and continue")
    day.add_cluster(eva, "Sample Zorg", "NL")

    day.direct_message(eva, "looks like a practice", title)


@pytest.mark.slow
def test_scanned_pdf_gets_explanation(day):
    picture = typst.compile(b"#rect(width: 10cm, height: 10cm, fill: black)")

    day.bruno.upload(day.direct(day.bruno), "scan.pdf", picture)

    assert "table" not in day.direct_message(day.bruno, "scan").text


@pytest.mark.slow
def test_reuploaded_file_is_recognised_as_same_practice(day):
    title = "Wound care by video"
    data = word_file(title, "Odense, Denmark")
    day.share_file(day.bruno, "care.docx", data, title)

    day.bruno.upload(day.direct(day.bruno), "care (1).docx", data)

    day.direct_message(day.bruno, "already shared this as *P-1*")


@pytest.mark.slow
def test_survey_opens_from_search_result(day):
    day.type(day.chair, "/sig", "ask Who runs a voucher scheme?")
    day.submit(day.chair, "call_new", {})
    day.submit(day.chair, "call_send", {})
    day.stage.ephemeral(day.chair, "Survey sent")

    day.type(day.bruno, "/sig", "search vouchers")
    day.bruno.press(day.stage.ephemeral(day.bruno, "Nearest matches"), "Open")

    day.stage.ephemeral(day.bruno, "Who runs a voucher scheme?", "Answer")


@pytest.mark.slow
def test_supersede_button_requires_permission(day):
    day.type(day.chair, "/decision", "We adopt the voucher model")
    day.submit(day.chair, "decision_form", {})
    day.stage.ephemeral(day.chair, "Recorded as D-1")

    for person, may_edit in ((day.chair, True), (day.bruno, False)):
        day.type(person, "/decision", "show D-1")
        card = day.stage.ephemeral(person, "We adopt the voucher model")
        assert ("Supersede" in str(card.blocks)) is may_edit


@pytest.mark.slow
def test_empty_comment_list_links_to_outline(day):
    day.type(day.bruno, "/whitepaper", "comments")

    day.bruno.press(
        day.stage.ephemeral(day.bruno, "No comments yet"), "Choose a section"
    )

    day.stage.ephemeral(day.bruno, "White paper outline")


@pytest.mark.slow
def test_consultation_has_default_closing_date(day):
    day.type(day.chair, "/whitepaper", "recommend Fund voucher schemes")
    day.submit(day.chair, "recommendation_form", {"addressees": ["eu"]})
    day.chair.press(day.stage.ephemeral(day.chair, "Saved as"), "Consult clusters…")

    day.submit(day.chair, "recommendation_round", {})

    day.stage.message(day.bruno, "Does your cluster support this recommendation?")


@pytest.mark.slow
def test_card_names_contributing_cluster_once(day):
    day.share(day.bruno, "Calls after discharge")
    day.stage.ephemeral(day.bruno, "has been sent")

    day.type(day.bruno, "/practice", "show P-1")

    card = day.stage.ephemeral(day.bruno, "shared by")
    assert str(card.blocks).count("Example Health Porto") == 1


FLYERS = {
    "Greek": "Οι νοσηλευτές επισκέπτονται τους ασθενείς στο σπίτι, εβδομάδα {}.",
    "Polish": "Pielęgniarki odwiedzają chorych w domu i mierzą ciśnienie, tydzień {}.",
}


def flyer(language):
    """Return a text of just under 40,000 characters, in paragraphs."""
    sentences = (FLYERS[language].format(number) for number in range(1000))
    text = "\n".join(sentences)[:40_000]
    return text[: text.rindex("\n")]


@pytest.mark.slow
@pytest.mark.parametrize("language", FLYERS)
def test_longest_description_is_uploaded_in_the_form(day, language):
    text = flyer(language)
    bruno = day.bruno
    day.type(bruno, "/practice")
    bruno.press(day.form(bruno, "practice_idea"), "More questions")
    day.form(bruno, "practice_step_1")
    bruno.fill({name: STEP_1[name] for name in STEP_1 if name != "description"})
    bruno.press(bruno.view, "Upload the approach")

    file = bruno.new_file("flyer.txt", text.encode())
    day.submit(bruno, "practice_from_file", {"file": [file]})

    form = day.form(bruno, "practice_step_1")
    assert field_text(form, "description").split() == text.split()
    assert field_text(form, "title") == STEP_1["title"]
    day.submit(bruno, "practice_step_1", {})
    day.submit(bruno, "practice_step_2", STEP_2)
    day.chair.press(day.stage.message(day.chair, "has been submitted"), "Options")
    day.chair.press(day.stage.message(day.chair, "Read in full"), "Accept")
    day.direct_message(bruno, "has been accepted")
    day.type(day.chair, "/practice", "show P-1")
    day.stage.ephemeral(day.chair, STEP_1["title"])
    day.type(day.chair, "/whitepaper", "draft")
    day.paper(STEP_1["title"])


@pytest.mark.slow
def test_long_flyer_in_word_is_shared_whole(day):
    paragraphs = flyer("Greek").splitlines()[:-15]  # leaves room for the rest
    document = docx.Document()
    document.add_heading("Φροντίδα στο σπίτι", 0)
    document.add_paragraph("Location: Patras, Greece")
    for heading, text in SECTIONS:
        document.add_heading(heading, 1)
        for paragraph in paragraphs if heading == "Solution" else [text]:
            document.add_paragraph(paragraph)
    document.save(data := io.BytesIO())

    day.bruno.upload(day.direct(day.bruno), "flyer.docx", data.getvalue())
    day.bruno.press(
        day.direct_message(day.bruno, "looks like a practice"), "Choose passages"
    )
    day.bruno.press(day.form(day.bruno, "practice_passages"), "Keep everything")

    what = field_text(day.form(day.bruno, "practice_idea"), "what")
    assert all(paragraph in what for paragraph in paragraphs)
    day.submit(day.bruno, "practice_idea", PUBLISH)
    day.stage.message(day.chair, "has been submitted")
