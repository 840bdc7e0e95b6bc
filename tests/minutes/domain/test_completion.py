"""Only a report on the whole of a task finishes it."""

import pytest

from bot.domain.minutes import completion

_LOGOS = "Collect logos from all clusters"
_LIST = "Update the contact list and send it to the cluster managers"
_SPEAKERS = "Find three speakers for the webinar"


@pytest.mark.parametrize(
    ("task", "sentence", "is_finished"),
    [
        (_LOGOS, "Anna collected logos from all clusters.", True),
        (_LOGOS, "Anna collected logos from all 7 clusters on 3 May.", True),
        (_LOGOS, "Anna collected logos from the clusters two weeks ago.", True),
        (_LOGOS, "Anna collected logos from three clusters.", False),
        (_LOGOS, "Anna collected logos from 4 of the 7 clusters.", False),
        (_LOGOS, "Logos have been collected from most clusters.", False),
        (_SPEAKERS, "Anna found three speakers for the webinar.", True),
        (_SPEAKERS, "Anna found two speakers for the webinar.", False),
        (
            "Send the survey to 20 hospitals",
            "Anna sent the survey to 20 hospitals and has received eight answers.",
            True,
        ),
        (_LOGOS, "Anna collected logos from all clusters, and two photos.", True),
        (
            "Check if the budget can pay for translation",
            "Eva checked the budget and confirmed it can pay for translation.",
            True,
        ),
        ("Write the article", "Eva wrote the article, it is online.", True),
        (_LIST, "Eva sent the updated contact list to the cluster managers.", True),
        (_LIST, "Eva updated the contact list.", False),
        (
            "Translate the survey into French and German",
            "Jo finished the German part, so the survey translation is complete",
            True,
        ),
        ("Send the survey", "Anna sent the survey to 40 members.", True),
        ("Send the survey", "Anna sent the survey to the board so far.", False),
        ("Draft the introduction", "Anna finished the introduction.", True),
        ("Draft the introduction", "Anna has finished work on the introduction.", True),
        ("Draft the summary", "Anna finished the outline of the summary.", False),
        ("Prepare the survey", "Jo finished the survey and we tested it.", True),
        ("Write chapter 1 and 2", "Jo says that both chapters are finished.", True),
        ("Write chapter 1 and 2", "Chapter 1 is finished.", False),
        ("Draft the outline for the guide", "Outline: Jo sent it round, done.", True),
        ("Draft the outline for the guide", "Outline: part A done.", False),
        ("Set up the shared folder", "Shared folder is up and all have access", True),
        ("Make the registration page", "The registration page is ready.", True),
        ("Make the page", "Jo to make sure that the page is live.", False),
        ("Send the invitation", "The invitation is ready.", False),
        ("Send the survey link", "Link went out on 12 March, 31 answers", True),
        ("Collect the logos", "Logos collected, three so far", False),
        (_LOGOS, "Logos collected, 4 of 7", False),
        ("Analyse the survey", "The survey went out on 12 March.", False),
        ("Book the Zoom webinar licence", "Zoom licence booked.", True),
        ("Book the Zoom webinar licence", "Zoom licence discussed.", False),
        ("Write the chapter", "Piet sent the chapter.", True),
        ("Write the chapter", "Piet sent the chapter outline.", False),
        ("Send the invitations", "Invitations are out.", True),
        ("Visit two wards", "Visit two wards: one of two done", False),
        ("Translate the flyer", "Anna finished the translation of the flyer.", True),
    ],
)
def test_partial_progress_does_not_finish_a_task(task, sentence, is_finished):
    assert completion._finishes(sentence, task) == is_finished


_CALL = "Contact the bank"
_GUIDE = "Write the guide for hospitals"


@pytest.mark.parametrize(
    ("task", "report", "progress"),
    [
        (_GUIDE, "Anna wrote the guide.", "DONE"),
        ("Send the poll", "Jo sent the poll and we have 31 answers so far.", "DONE"),
        ("Run the poll", "Jo ran the poll and we have 31 answers so far.", "UNCLEAR"),
        (_GUIDE, "Anna showed the guide. It is still a little long.", "PROBABLY_DONE"),
        (_GUIDE, "Anna's guide is out, so nobody asks for one.", "PROBABLY_DONE"),
        (_GUIDE, "Anna wrote the guide. The annex is missing.", "OPEN"),
        (_GUIDE, "The guide for hospitals is 70% finished.", "OPEN"),
        (_GUIDE, "Anna showed an outline of the guide.", "UNCLEAR"),
        (_GUIDE, "Anna showed the guide, but it has errors.", "OPEN"),
        (_GUIDE, "Anna showed the guide, she could not finish.", "OPEN"),
        (_GUIDE, "Anna was supposed to show the guide.", "OPEN"),
        (_GUIDE, "The guide is handed to Piet.", "OPEN"),
        (_GUIDE, "Anna showed the guide. It covers missing data.", "PROBABLY_DONE"),
        (_GUIDE, "Anna has begun the guide.", "OPEN"),
        (_GUIDE, "Anna showed the guide: 64% could not find staff.", "PROBABLY_DONE"),
        (_GUIDE, "Anna wrote the guide: 60% so far.", "UNCLEAR"),
        (_GUIDE, "Anna showed the guide: it is not yet complete.", "OPEN"),
        ("Put the survey online", "survey is online since May.", "PROBABLY_DONE"),
        ("Put the survey online", "The survey is not online.", "OPEN"),
        (_CALL, "Jo talked with the bank, they like it but pay less.", "PROBABLY_DONE"),
        (_CALL, "Jo called the bank, but nobody answered.", "OPEN"),
        (_CALL, "Jo called the bank, they are away but reply next week.", "OPEN"),
        (_GUIDE, "The guide was held over.", "OPEN"),
        (_GUIDE, "For the guide we gave Anna until 3 May.", "OPEN"),
        (_GUIDE, "Anna has the guide on her desk.", "OPEN"),
        (_GUIDE, "Guide: we renounce, as the price has doubled.", "UNCLEAR"),
        (_GUIDE, "The guide is no longer needed.", "DROPPED"),
        (_GUIDE, "The guide was scrapped.", "PROBABLY_DROPPED"),
        (_GUIDE, "Still no guide, the author cancelled.", "OPEN"),
        ("Send the open letter", "Our open letter reached the MEPs.", "PROBABLY_DONE"),
        ("Send the letter", "Letter sent on Monday, no answer yet.", "DONE"),
        ("Send the letter", "The letter was sent. An answer is not yet there.", "DONE"),
        ("Send the letter", "Letter not sent, waiting for their answer.", "OPEN"),
        ("Get an answer to the letter", "Letter sent, no answer yet.", "OPEN"),
        ("Write to the mayor", "My letter was sent, no reply so far", "PROBABLY_DONE"),
        (
            "Send the invitation",
            "Anna sent the invitation and we have 31 registrations so far.",
            "DONE",
        ),
        (_GUIDE, "Guide. Was planned for January, will be now 18 February.", "OPEN"),
        (_GUIDE, "Guide: Piet is in the middle, no change in planning", "OPEN"),
        (_GUIDE, "We ran out of time for the guide.", "OPEN"),
        (_GUIDE, "Guide: final, thanks Anna", "PROBABLY_DONE"),
        (_GUIDE, "Guide: final check on Monday", "OPEN"),
        (_GUIDE, "The guide is now online and gets good reactions.", "PROBABLY_DONE"),
        (_GUIDE, "The guide was printed and all but two have it.", "PROBABLY_DONE"),
        (_GUIDE, "The guide was printed and the open day was a hit.", "PROBABLY_DONE"),
        (_GUIDE, "Anna started the guide and has printed a page.", "OPEN"),
        (_GUIDE, "Guide was checked and should be ready soon.", "OPEN"),
        (_GUIDE, "Forget the guide, nobody reads it.", "PROBABLY_DROPPED"),
        (_GUIDE, "Don't forget the guide.", "OPEN"),
        (_GUIDE, "We are no longer going to write the guide.", "PROBABLY_DROPPED"),
        (_GUIDE, "The guide we will not do.", "PROBABLY_DROPPED"),
        ("Meet the bank", "The meeting was cancelled and I am trying again.", "OPEN"),
        ("Buy two microphones", "Microphones bought, 180 euro in total", "DONE"),
        ("Collect the photos", "Photos - Anna has them all now", "PROBABLY_DONE"),
        ("Call the embassy", "Anna had her call with the embassy.", "PROBABLY_DONE"),
        ("Get the NDAs signed", "The NDAs are all signed.", "PROBABLY_DONE"),
        ("Get the NDAs signed", "Two NDAs are not signed.", "OPEN"),
        (_GUIDE, "The guide is up on the website.", "DONE"),
        (_GUIDE, "Anna is working on the guide.", "OPEN"),
        (_GUIDE, "I did get the guide in on time.", "PROBABLY_DONE"),
        (_GUIDE, "The guide was stopped, we lack data.", "PROBABLY_DROPPED"),
    ],
)
def test_report_is_judged_by_its_signs_of_progress(task, report, progress):
    assert completion.progress_of(report, task, is_listed=False).name == progress
