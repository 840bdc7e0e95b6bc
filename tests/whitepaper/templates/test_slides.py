"""The slide deck: its structure, and what it shows, omits and leaves to the notes."""

import re
from dataclasses import replace
from io import BytesIO

import pptx
import pytest

from bot.domain.group.clusters import Cluster
from bot.domain.practices.images import LOGO, Picture
from bot.domain.practices.models import PracticeLabel
from bot.domain.whitepaper.editions import PublicationKind
from templates.practices.image_files import shrink_image
from templates.whitepaper.documents import publications
from templates.whitepaper.documents.drafts import build_draft
from templates.whitepaper.documents.slides import fitting, key_messages, layouts
from templates.whitepaper.documents.slides.master import empty_deck

from support.paper.factories_paper import (
    AS_OF,
    corpus_snapshot,
    default_paper,
    make_practice,
    make_recommendation,
    make_section,
    make_snapshot,
)
from support.paper.printed_paper import photo

pytestmark = pytest.mark.extended

LONG = "Regions should pay. " * 140 + "But only after a trial."


def deck_of(snapshot, pictures=()):
    draft = build_draft(snapshot, as_of=AS_OF)
    (data,) = publications.files(
        draft, PublicationKind.SLIDES, pictures, forms=()
    ).values()
    return pptx.Presentation(BytesIO(data))


def slide_titled(title, *, pictures=(), **records):
    slides = deck_of(make_snapshot(**records), pictures).slides
    return next(slide for slide in slides if slide.shapes.title.text == title)


def texts(slide):
    return {shape.name: shape.text for shape in slide.shapes if shape.has_text_frame}


def notes(slide):
    return slide.notes_slide.notes_text_frame.text if slide.has_notes_slide else ""


def paper_with(summary):
    section = make_section("executive_summary", body=summary)
    return replace(default_paper("A group", 2021), sections=(section,))


@pytest.fixture(scope="module")
def sample():
    return deck_of(corpus_snapshot())


def test_deck_runs_from_the_group_to_its_contact(sample):
    names = [re.match(r"\w+", slide.slide_layout.name)[0] for slide in sample.slides]

    assert names == [
        "Title",
        "Group",
        "Opening",
        "Messages",
        "Columns",
        *["Recommendation"] * 10,
        *["Practice"] * 6,
        "Contact",
    ]
    assert texts(sample.slides[3])["Text 1"] == "Talk before you tender."
    assert texts(sample.slides[5])["Topic"].startswith("Recommendation 1 · For Europe")
    assert "Estonia" in sample.slides[1].element.xpath("string(.//@descr)")


def test_slides_are_numbered_and_have_only_filled_placeholders(sample):
    for number, slide in enumerate(sample.slides, start=1):
        ids = [shape.shape_id for shape in slide.shapes]
        field = slide.element.xpath("string(.//a:fld[@type='slidenum']/a:t)")

        assert len({*ids}) == len(ids)
        assert all(shape.is_placeholder for shape in slide.shapes)
        assert all(texts(slide).values())
        assert field == (str(number) if number > 1 else "")


def test_notes_master_is_registered(sample):
    (link,) = sample.element.xpath(".//p:notesMasterId/@r:id")

    assert sample.part.related_part(link) is sample.notes_master.part


def test_long_statement_goes_to_the_notes_and_dissent_stays_visible():
    advice = make_recommendation(title="Pay", statement=LONG, dissent=LONG)

    slide = slide_titled("For European institutions", recommendations=(advice,))

    assert texts(slide)["Statement"].splitlines() == [
        "Pay",
        "The full text is in the white paper.",
        "A dissenting opinion is recorded in the white paper.",
    ]
    assert notes(slide).count(LONG) == 2


def test_long_statement_and_result_take_room_from_other_text():
    text = LONG[-483:]
    advice = make_recommendation(title="Pay", statement=text, evidence=(1,))
    practice = make_practice(title="Ward", evidence=text)

    *_, first, second, _ = deck_of(
        make_snapshot(practices=(practice,), recommendations=(advice,))
    ).slides

    assert texts(first)["Statement"] == text
    assert texts(second)["Text"].endswith(text)


def test_result_is_never_shown_without_its_caveat():
    practice = make_practice(title="Ward", evidence=f"Visits fell by 30%. {LONG}")

    slide = slide_titled("Ward", practices=(practice,))

    assert "30%" not in str(texts(slide))
    assert practice.content.evidence in notes(slide)


def test_statement_without_its_own_title_is_shown_once():
    advice = make_recommendation(title="pay for results", statement="pay for results")

    slide = slide_titled("For European institutions", recommendations=(advice,))

    assert texts(slide)["Statement"] == "Pay for results."


def test_draft_shows_no_internal_numbers_and_nothing_without_consent():
    private = replace(make_practice(8, title="Unagreed"), consent=None)
    advice = make_recommendation(5, rationale="P-7 beats P-8.", evidence=(7, 8))
    snapshot = make_snapshot(
        practices=(make_practice(7, title="Ward"), private), recommendations=(advice,)
    )

    shown = str([(texts(slide), notes(slide)) for slide in deck_of(snapshot).slides])

    assert "“Ward” beats" in shown
    assert not re.search(r"[PR]-\d|Unagreed", shown)


def test_selection_covers_the_themes_and_amounts_stay_on_one_line():
    same = [
        make_practice(number, evidence="Visits fell by 30%.") for number in range(1, 8)
    ]
    other = make_practice(8, title="Ward", themes=("two",), evidence="850 000 users")

    slide = slide_titled("Ward", practices=(*same, other))

    assert "850\u00a0000" in texts(slide)["Result"]


def test_pictures_keep_their_proportions():
    logo = Picture(name=LOGO, alt="Logo", content=shrink_image(photo((100, 400))))

    slide = slide_titled("Thank you", pictures=[logo], practices=(make_practice(),))

    (shape,) = (shape for shape in slide.shapes if shape.name == "Picture")
    assert (shape.height / shape.width, shape.crop_top) == (4, 0)


@pytest.mark.parametrize(
    ("lead", "items"),
    [
        ("We advise against:", "- More pilots.\n- New portals."),
        ("Two ideas proved wrong.", "- More pilots.\n- New portals."),
        ("We advise against:", "**More pilots.**\n\n**New portals.**"),
    ],
)
def test_list_keeps_the_words_that_introduce_it(lead, items):
    paper = paper_with(f"Hello there. {lead}\n\n{items}")

    assert texts(slide_titled(lead, paper=paper))["Text 1"] == "More pilots."


def test_overlong_name_is_cut_and_escaped():
    slide = slide_titled(
        "Thank you", group_name="<W&W> " * 60, practices=(make_practice(),)
    )

    assert re.fullmatch(r"(<W&W> ?)+…", texts(slide)["Footer"])


@pytest.mark.parametrize(
    ("summary", "statements"),
    [
        ("Intro.\n\n**Talk first.** It helps.", ["Talk first."]),
        ("- **Pay** only after a trial.", ["Pay only after a trial."]),
        ("- Fund ~~all~~ 3[^1]\n\n[^1]: A source.", ["Fund 3"]),
        ("- Other\n\n### Key messages\n\n- Talk.", ["Talk."]),
        ("Intro.\n\n### Reported results\n\n- Ten.", []),
        ("**What is new since version 1.0.** More.", []),
        (f"{LONG}\n\nThat is wrong.", []),
    ],
    ids=["bold", "partly bold", "marks", "heading", "results", "news", "long"],
)
def test_key_messages_are_whole_statements(summary, statements):
    found = key_messages.find(key_messages.blocks_of(summary))

    assert [message.statement for message in found] == statements


@pytest.mark.parametrize(("letter", "fits"), [("i", True), ("W", False), ("医", False)])
def test_text_is_measured_by_width(letter, fits):
    title = layouts.Paragraph(letter * 150)

    assert fitting.fits(layouts.MASTER.frames["Title"], [title]) is fits


def test_shorter_text_is_preferred_to_small_type():
    frame = layouts.PRACTICES[True, True].frames["Text"]
    choices = [[layouts.Paragraph("Word " * count)] for count in range(300, 0, -10)]

    assert fitting.best_scale(frame, fitting.first_that_fits(frame, *choices)) == 0.8
    assert (
        fitting.best_scale(frame, fitting.first_in_large_type(frame, *choices)) == 0.9
    )


def type_size(slide, name):
    (shape,) = (shape for shape in slide.shapes if shape.name == name)
    return shape.text_frame.paragraphs[-1].runs[0].font.size.pt


def test_short_text_grows_and_long_result_displaces_the_map():
    practice = make_practice(title="Ward", evidence=LONG[-243:])

    slide = slide_titled("Ward", practices=(practice,))

    assert type_size(slide, "Result") > 18
    assert type_size(slide, "Text") > 18


@pytest.mark.parametrize(
    "rest",
    [
        "### Key messages\n\n- Talk.",
        "Two myths.\n\n- Talk.",
        "Myths:\n\n**Talk.**",
        LONG,
    ],
    ids=["heading", "list", "colon", "long"],
)
def test_editors_opening_has_a_slide(rest):
    slide = slide_titled("In brief", paper=paper_with(f"Now is the time.\n\n{rest}"))

    assert texts(slide)["Statement"] == "Now is the time."


def test_few_recommendations_are_listed_once_and_follow_the_paper():
    advice = tuple(
        make_recommendation(number, title=text, statement=text, addressees=(to,))
        for number, text, to in [
            (1, "Pay", "eu"),
            (2, "buy", "regional"),
            (3, "Ask", "eu"),
        ]
    )

    _, overview, *slides, _ = deck_of(make_snapshot(recommendations=advice)).slides

    assert texts(overview)["Text 1"] == "Pay."
    assert [texts(slide)["Statement"] for slide in slides] == ["Pay.", "Buy.", "Ask."]


def test_overview_has_every_addressee():
    to = ("eu", "regional")
    advice = tuple(make_recommendation(n, addressees=to) for n in range(1, 6))

    slide = slide_titled("What we recommend", recommendations=advice)

    assert texts(slide)["Topic"].endswith("also addressed to regional authorities")


def test_long_approach_is_shortened_below_its_challenge():
    text = "The port checked the fees with ship owners and changed the tariff. " * 40
    practice = make_practice(title="Ward", summary="", description=text)

    shown = texts(slide_titled("Ward", practices=(practice,)))["Text"]

    assert shown.startswith("The challenge\nA problem.\nThe approach\nThe port")
    assert len(shown) < 550


def test_practice_credits_its_lead_and_its_cluster():
    cluster = Cluster(key="a", name="Alder", country="EE")
    practice = make_practice(title="Ward", organisation="Clinic", cluster_key="a")

    slide = slide_titled("Ward", clusters=(cluster,), practices=(practice,))

    assert re.search("Clinic.*Contributed by .*Alder", texts(slide)["Topic"])


@pytest.mark.parametrize(
    ("label", "topic"),
    [(None, "In practice"), (PracticeLabel.PROMISING, "Promising practice")],
)
def test_category_comes_from_the_record(label, topic):
    slide = slide_titled("Ward", practices=(make_practice(title="Ward", label=label),))

    assert texts(slide)["Topic"].startswith(topic)


def test_challenge_is_not_shown_without_the_approach():
    practice = make_practice(title="Aid", problem="No one pays.", description=LONG)

    text = texts(slide_titled("Aid", practices=(practice,)))["Text"]

    assert "No one pays.\nThe approach\nRegions should pay." in text
    assert text.endswith("(…)")


def test_lead_in_is_left_to_the_slide_with_its_messages():
    summary = "We met. We agree on this.\n\n**Pay.** It helps."

    assert key_messages.opening(summary, summary) == ["We met."]


def test_deck_has_the_parts_that_powerpoint_writes():
    deck = empty_deck("123F73", "")
    parts = deck.part.package.iter_parts()

    kinds = {part.content_type.rpartition(".")[2] for part in parts}
    assert kinds >= {"presProps+xml", "viewProps+xml", "tableStyles+xml"}
    (notes,) = deck.element.xpath("//p:notesMasterId/@r:id")
    assert deck.part.related_part(notes) is deck.notes_master.part
