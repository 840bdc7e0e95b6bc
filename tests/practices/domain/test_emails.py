"""A practice that is pasted from an email loses the email and keeps its own words."""

import pytest

from bot.domain.common.files.content import ContentKind
from bot.domain.common.files.documents import Document, TextBlock
from bot.domain.imports.classification import without_covering_note
from bot.domain.practices.extraction import extract_practice
from bot.domain.practices.extraction.case_studies import extract_body
from bot.domain.practices.extraction.practice import omitted_credits
from bot.uploads.classification import classify

STORY = (
    "Care homes in our region call a night nurse by video. She decides whether a "
    "resident needs an ambulance, and advises the carers. Transports to hospital fell "
    "by 28% in the first year."
)
REQUEST = (
    "Dear all,\n\nAs agreed at our meeting in December, we are writing a joint paper "
    "this year. Please send me one good practice from your cluster by 15 January. Half "
    "a page is plenty.\n\nBest,\nAnna"
)


def header(subject, sender="Bo Example <bo@example.org>"):
    return (
        f"From: {sender}\nSent: Tuesday, 12 January 2027 09:14\n"
        f"To: Anna Sample\nSubject: {subject}\n\n"
    )


def quoted(text):
    return "\n".join(f"> {line}" for line in text.split("\n"))


REPLY = (
    f"{header('RE: SIG call for practices')}Dear Anna,\n\nHere is our contribution.\n\n"
    f"{STORY}\n\nBest,\nBo\n\n{header('SIG call for practices', 'Anna')}{REQUEST}"
)


@pytest.mark.parametrize(
    "opening",
    [
        "Hi Anna,\n\nas promised on 12 March, here our example for the white paper.",
        "Dear Ms. Sample, dear all,\nSorry for the late answer. Please find it below.",
        "Hi Anna\n\nThanks for the reminder. You asked for an example, so here it is:",
        "Good afternoon,\n\nWe would like to propose the following.",
        "Tere Anna!\n\nHere is shortly from our side.",
        "Morning Anna,\n\nAs discussed on the phone.",
        "Hi,\n\nI discussed it with the members of my board, and then they\nlike it.",
    ],
)
def test_opening_is_left_out_and_reported(opening):
    text = f"{opening}\n\n{STORY}"

    assert extract_practice(text).description == STORY
    assert omitted_credits(text) == [" ".join(opening.split())]


@pytest.mark.parametrize("opening", ["As promised,", "Sorry for the delay,"])
def test_sentence_goes_on_after_a_courtesy(opening):
    text = f"Hi Anna,\n\n{opening} we run a helpline. {STORY}"

    assert extract_practice(text).description == f"We run a helpline. {STORY}"


def test_any_introduction_above_the_title_is_left_out():
    note = "Astrid is on leave, so I have taken over our care homes."

    practice = extract_practice(f"Hello Anna,\n\n{note}\n\nNight nurses\n\n{STORY}")

    assert (practice.title, practice.description) == ("Night nurses", STORY)


@pytest.mark.parametrize(
    "start",
    [
        "I visit the homes twice a year. I talk to every nurse.",
        "Care homes lack doctors.\n",
        "Here is a service that 14 homes use.",
        "Here is our helpline. It opens at dusk.",
        "Thanks to a grant, it is free.",
        "We began in a barn.\n",
        "Phase I was hard.\n",
        "I work alone, so it has to be simple. One phone is enough.",
    ],
)
def test_start_of_the_story_is_kept(start):
    description = extract_practice(f"Hi Anna,\n\n{start}\n{STORY}").description

    assert description == f"{start}\n{STORY}"


@pytest.mark.parametrize(
    "closing",
    [
        "Let me know if you need anything else.\n\nBest\nBo",
        "Hope this helps!\nBo",
        "Happy to cut it. Shout if needed.\n\nGood work and see you soon,\nBo",
        "I am away next week.\n\nMany thanks and best regards\nBo Example",
        "Could you send me the draft?\n\nKind regards,\nReto",
        (
            "Have a lovely weekend,\nBo\n\nBo Example\nChief Executive\n\n"
            "North Bay is a company limited by guarantee and not liable for viruses."
        ),
        "Med vennlig hilsen\nBo Example\nProject coordinator\n+47 22 00 00 00",
        "Sincerely,\n\nDr. Bo Example | North Bay Health\n\nwww.example.org",
        "/Bo",
    ],
)
def test_closing_is_left_out_and_reported(closing):
    text = f"Hi Anna,\n\n{STORY}\n\n{closing}"

    practice = extract_practice(text)

    assert (practice.description, practice.links) == (STORY, ())
    assert " ".join(omitted_credits(text)[1:]) == " ".join(closing.split())


@pytest.mark.parametrize(
    "notice",
    [
        "Sent from my iPhone",
        "This email has been scanned for viruses.",
        "CONFIDENTIALITY NOTICE: This e-mail is confidential, and for the addressee.",
        "Este mensaje es confidencial y se dirige exclusivamente a su destinatario.",
    ],
)
def test_notice_below_the_name_is_left_out(notice):
    text = f"Hi Anna,\n\n{STORY}\n\nBo\n\n{notice}"

    assert extract_practice(text).description == STORY


@pytest.mark.parametrize(
    "end",
    [
        "I am proud that the carers like it.",
        "I would start smaller.",
        "Please don't forget to train the carers.",
        "We look forward to adding more homes.",
        "Feel free to use https://example.org/guide.",
        "Lessons: Thank you notes help.",
        "Lessons\nThank you notes help.",
        "- Thank you notes help.",
    ],
)
def test_end_of_the_story_is_kept(end):
    practice = extract_practice(f"Hi Anna,\n\n{STORY}\n\n{end}\n\nBest,\nBo")

    assert end[-18:] in practice.description + practice.transfer


def test_sentence_in_the_first_person_stays_in_its_paragraph():
    story = f"{STORY} As one mother put it, I sleep well now."

    assert extract_practice(f"Hi Anna,\n\n{story}\n\nBo").description == story


@pytest.mark.parametrize(
    "sentence",
    [
        "The hospitals here are small.",
        "Doctors like to share what works.",
        "Each new year brings more residents.",
        "A doctor can see you by video.",
        "The nurse answers any questions.",
        "There is a hotline for questions.",
        "Older people still hesitate to call.",
        "The homes now have a good connection.",
        "A contractor handles the disposal of old tablets.",
        "Carers feel free to ask.",
        "Relatives write thank you letters.",
        "No one is sorry to see the fax go.",
        "Carers tell me that the nights are calmer.",
        "Homes pay less for the paper records.",
        "The scheme was kindly funded by the region.",
        "Each home had a budget of that size or below.",
        "Hope Hospital provides the nurses.",
        "Residents are so happy to stay at home.",
        "Carers were sceptical, but glad to try.",
        "The homes are small but have a good connection.",
    ],
)
def test_story_is_kept_where_it_has_the_words_of_a_courtesy(sentence):
    story = f"{sentence} {STORY} {sentence}"

    assert extract_practice(f"Hi Anna,\n\n{story}\n\nBest,\nBo").description == story


def test_closing_does_not_become_part_of_the_result():
    text = f"Hi Anna,\n\n{STORY}\n\nResults\nCalm nights.\n\nHope this helps!\n\nBo"

    assert extract_practice(text).evidence == "Calm nights."


def test_postscript_is_kept():
    text = f"Hi Anna,\n\n{STORY}\n\nBest,\nBo\n\nPS: It is free."

    assert extract_practice(text).description == f"{STORY}\n\nPS: It is free."


def test_practice_below_the_signature_keeps_its_title():
    text = f"Hi Anna,\n\nsee below.\n\nBest,\nBo Example\n\nNight nurses\n\n{STORY}"

    practice = extract_practice(text)

    assert (practice.title, practice.description) == ("Night nurses", STORY)


def test_text_that_is_no_email_keeps_its_courtesies():
    text = f"Here is how we work. {STORY} Feel free to visit."

    assert extract_practice(text).description == text


@pytest.mark.parametrize(
    "text",
    [
        REPLY,
        f"{STORY}\n\nBo\n\nOn Mon, 4 Jan 2027, Anna wrote:\n{quoted(REQUEST)}",
        f"FYI, from Bo.\n\nBegin forwarded message:\n\n{quoted(REPLY)}",
        f"Da: Bo <bo@example.org>\nInviato: 12 gennaio\n\nDear Anna,\n\n{STORY}",
        f"Bo <bo@example.org>\n08:47 (3 hours ago)\nto me\n\nHi Anna,\n\n{STORY}",
        f"{STORY}\n\nAnna <anna@example.org> escreveu (segunda):\n{quoted(REQUEST)}",
        f"# RE: Reminder\n\n{STORY}",
    ],
    ids=["Outlook", "quoted", "forwarded", "Italian", "Gmail", "Portuguese", "saved"],
)
def test_thread_leaves_only_the_practice(text):
    practice = extract_practice(text)

    assert (practice.title, practice.description) == ("", STORY)


@pytest.mark.parametrize("line_end", ["\r\n", " \n", "\u00a0\n", "\n\n"])
def test_line_ends_make_no_difference(line_end):
    text = f"Da: Bo <bo@example.org>\nA: Anna\nHi Anna,\n\n{STORY}\n\nBest,\nBo"

    assert extract_practice(text.replace("\n", line_end)).description == STORY


def test_letter_in_word_keeps_the_title_below_its_greeting():
    lines = ("Dear Anna,", "Please find our example below.", "Night nurses", STORY)

    practice = extract_body(Document(blocks=tuple(map(TextBlock, lines)))).content

    assert (practice.title, practice.description) == ("Night nurses", STORY)


def test_each_message_of_a_thread_that_tells_the_story_is_kept():
    addition = STORY.replace("Care homes", "Hospices")
    text = f"{addition}\n\nBest,\nBo\n\n{REPLY}"

    assert extract_practice(text).description == f"{addition}\n\n{STORY}"


def test_short_answer_is_kept_rather_than_the_longer_request():
    answer = "Care homes in our region call a night nurse by video."
    text = f"{answer}\n\nOn 4 January, Anna wrote:\n{quoted(REQUEST)}"

    assert extract_practice(text).description == answer


def test_practice_that_asks_for_others_is_kept():
    story = f"{STORY} Please share your own examples with our nurses."

    assert extract_practice(f"FYI\n\n{header('SIG')}{story}").description == story


def test_fact_sheet_is_not_taken_for_a_thread():
    text = f"Night nurses\n\nFrom: North Bay\nDate: May 2026\n\n{STORY}"

    assert extract_practice(text).title == "Night nurses"


@pytest.mark.parametrize(
    ("subject", "own_title", "title"),
    [
        ("FW: Night nurses", "", "Night nurses"),
        ("White paper input: night nurses", "", "Night nurses"),
        ("Our input for the SIG", "", ""),
        ("RE: Deadline on Friday", "", ""),
        ("News from Tartu", "Night nurses\n\n", "Night nurses"),
    ],
)
def test_subject_is_the_title_if_it_names_the_practice(subject, own_title, title):
    practice = extract_practice(f"{header(subject)}Dear Anna,\n\n{own_title}{STORY}")

    assert (practice.title, practice.description) == (title, STORY)


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        (REPLY, ContentKind.PRACTICE),
        (
            (
                f"{header('SIG')}Hi Anna,\n\nProblem: Few nurses.\nSolution: {STORY}\n"
                "Results: The region agreed to pay."
            ),
            ContentKind.PRACTICE,
        ),
        (f"Our project answers within ten minutes. {STORY}", ContentKind.PRACTICE),
        (
            (
                f"{header('SIG')}Hi all,\n\nHere are my notes on the white paper.\n\n"
                "We agreed on the title.\n\nBest,\nBo"
            ),
            ContentKind.NOTES,
        ),
        (
            (
                f"{header('Follow-up from the SIG')}Dear all,\n\nWe agreed on the "
                "title.\n\nPlease send me your practices.\n\nBest,\nAnna"
            ),
            ContentKind.NOTES,
        ),
    ],
    ids=["quoted request", "labels", "duration", "notes", "follow-up"],
)
def test_emailed_practice_is_not_taken_for_notes(text, kind):
    assert classify("", text.encode()).kind is kind


def test_text_that_is_too_long_for_a_practice_is_not_taken_apart():
    text = REPLY.replace(STORY, f"{STORY}\n" * 300)

    assert without_covering_note(REPLY) == STORY
    assert without_covering_note(text) == text
