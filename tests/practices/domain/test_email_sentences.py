"""Single sentences of an email are personal remarks, or name the practice."""

import pytest

from bot.domain.practices.extraction import extract_practice
from bot.domain.practices.extraction.practice import omitted_credits

pytestmark = pytest.mark.extended

START = "Care homes in our region call a night nurse by video."
END = "Transports to hospital fell by 28% in the first year."


def email(*paragraphs):
    return "\n\n".join(["Hi Anna,", *paragraphs, "Best,\nBo"])


@pytest.mark.parametrize("position", [0, 1, 2])
@pytest.mark.parametrize(
    "remark",
    [
        "How was your holiday?",
        "Hope the kids are well.",
        "It was nice to meet you in Vienna.",
        "Congratulations on the new job!",
        "Sorry for the late reply, I was 2 weeks on holiday.",
        "See you on the 14th in Ghent!",
        "Give me a ring on +32 470 12 34 56 if anything is unclear.",
        "Call me if you have questions.",
        "By the way, are you coming to the dinner?",
        "Greetings from sunny Valencia.",
        "Congratulations to your new job!",
        "Happy Easter!",
        "Merry Christmas to you and your family!",
        "Long time since we spoke.",
        "Enjoy the sun!",
        "It is finally snowing here in Oulu!",
        "I am just back from holiday.",
        "I cannot join the next meeting, sorry.",
    ],
)
def test_personal_remark_is_left_out_and_reported(remark, position):
    paragraphs = [START, END]
    paragraphs.insert(position, remark)
    text = email(*paragraphs)

    assert extract_practice(text).description == f"{START}\n\n{END}"
    assert remark in " ".join(omitted_credits(text))


def test_remark_within_a_paragraph_is_left_out():
    text = email(f"{START} Hope the move went well, by the way. {END}")

    assert extract_practice(text).description == f"{START} {END}"


@pytest.mark.parametrize(
    "words",
    [
        "The app asks one thing. How are you?",
        'The card is short. "We are here. Call me if you are worried. Day or night."',
        "How is your practice funded?",
        "Did you have a partner?",
        "Enjoy the process.",
        "Are you coming back? That is what residents ask.",
        "Our motto is simple. Take care.",
        "Take care to involve the nurses early.",
        "All the best ideas came from carers.",
        "Greetings to residents are shown on the screen.",
        "Greetings from relatives are shown on the screen.",
        "Happy Easter cards go to every resident.",
        "It is snowing here half of the year, so nurses cannot drive.",
        "I cannot join the calls, so the nurse decides alone.",
        "I hope the rollout goes well.",
        "I was on holiday when the idea came.",
        "Sorry for the detail, but the nurse needs a second screen.",
    ],
)
def test_words_about_the_practice_are_kept(words):
    practice = extract_practice(email(START, words, END))

    assert words in practice.description


@pytest.mark.parametrize(
    "postscript",
    [
        "PS: I will be on holiday until 20 August.",
        "P.S. Say hi to Piet! Did you get my invoice?",
        "PS - I will send the photos\ntomorrow.",
        "PS: Have a nice weekend!\n\nPPS: Are you going to the fair this year?",
    ],
)
def test_personal_postscript_is_left_out_and_reported(postscript):
    text = f"{email(START, END)}\n\n{postscript}"

    assert extract_practice(text).description == f"{START}\n\n{END}"
    assert " ".join(postscript.split()) in " ".join(omitted_credits(text))


@pytest.mark.parametrize(
    "postscript",
    [
        "PS: The guide is in Finnish only. Have a nice weekend!",
        "PS: I forgot to say that it is free.",
        "PS: I was a night nurse myself.",
        "PS: I counted 40 calls last week.",
    ],
)
def test_postscript_about_the_practice_is_kept(postscript):
    text = f"{email(START, END)}\n\n{postscript}\n\nPPS: Say hi to Piet!"

    assert extract_practice(text).description == f"{START}\n\n{END}\n\n{postscript}"


def test_only_the_first_postscripts_are_examined():
    greeting = "PS: Say hi to Piet!"
    text = "\n\n".join([email(START, END), *[greeting] * 5, "PS: It is free."])

    assert extract_practice(text).description.count(greeting) == 1


def test_quoted_courtesy_at_the_end_is_kept():
    words = "Residents get a card that says: Call me if you have questions."

    assert words in extract_practice(email(START, words)).description


@pytest.mark.parametrize(
    ("sentence", "title"),
    [
        ('We call it "Digital Friday".', "Digital Friday"),
        ("Our programme, called Health Data Clinic, is free.", "Health Data Clinic"),
        ("We have a service for them, the name is NightLine.", "NightLine"),
        ("The project is called Care Coach and it is free.", "Care Coach"),
        ("The name of our project is „Digi-Lotsen“.", "Digi-Lotsen"),
        ("We named it Hospital at Home because that is clear.", "Hospital at Home"),
        ("We run the scheme under the name eSestra.", "eSestra"),
        ("It is a hotline, which we call Night Line.", "Night Line"),
        ("We call it Data for Nurses together with them.", "Data for Nurses"),
        ("We call it Data for Nurses among the staff.", ""),
        ("A company called Medisoft built the app.", ""),
        ("We copied it from a Danish project called TeleCare.", ""),
        ("We have a partner, the name is Medisoft.", ""),
        ("Our Project Manager is called Maria.", ""),
        ("Residents call it Big Brother.", ""),
    ],
)
def test_title_is_the_name_that_a_sentence_gives_the_practice(sentence, title):
    practice = extract_practice(email(START, f"{END} {sentence}"))

    assert practice.title == title
    assert sentence in practice.description


@pytest.mark.parametrize(
    ("sentence", "title"),
    [
        ("We run a course called Data for Nurses.", "Data for Nurses"),
        ("We developed an app called MediBuddy for carers.", "MediBuddy"),
        ("Our cluster has built a platform named CareLink with them.", "CareLink"),
        ("In 2025 we set up a living lab, called HomeLab, in a flat.", "HomeLab"),
        ("We work with a company called MedSoft.", ""),
        ("We use a tool called Miro.", ""),
        ("We hired a coach named Maria Muster.", ""),
        ("We created a tool for a hospital called St Mary.", ""),
        ("We created tools for hospitals called St Mary.", ""),
        ("Before that we ran an earlier course called Basics.", ""),
        ("Next we will start a course called Basics.", ""),
        (f"{START} {END} We also run a newsletter called Night News.", ""),
        (f"{START} {END} We built a dashboard called Night View.", ""),
    ],
)
def test_title_is_the_name_of_what_the_opening_presents(sentence, title):
    assert extract_practice(email(sentence, START, END)).title == title


def test_name_in_the_introduction_wins_over_the_subject():
    header = "From: Bo <bo@example.org>\nSubject: News from Tartu\n\n"
    text = email("I would like to present our project Night Line.", START, END)

    assert extract_practice(header + text).title == "Night Line"
