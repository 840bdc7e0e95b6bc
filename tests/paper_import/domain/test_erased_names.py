"""Finding erased names in a returned file from the gaps in its draft alone."""

import re
from itertools import combinations

import pytest

from bot.domain.common.personal_data.name_fingerprints import NameFingerprints
from bot.paper_import.erased_names import find_erased

SENTENCE = "The ward was led by {} until the spring."
OTHER = "Anna Rossi and Paul Holm wrote to the European Commission."
NAMES = ["Anna Berg", "Lena Maier", "Tom Vik", "Jeanne d'Arc", "Άννα Παππά"]
NAMES += ["Zoë van der Meer", "Zoë van der Meer-O'Neill"]
ERASED = NameFingerprints(salt="a", lacks_words=True).with_names(NAMES)


def paper(*paragraphs):
    return "\n\n".join(["## Introduction", *paragraphs, "## Outlook"])


def redacted(draft, file):
    return find_erased(draft, file, ERASED).redact(file)


def test_fingerprint_fits_many_names_and_differs_between_groups():
    one, other = (NameFingerprints(salt=s).with_names(["Anna Berg"]) for s in "ab")
    directory = (f"Eva {''.join(c)}" for c in combinations("bcdfghklmnprstvwz", 7))

    assert 1 < sum(map(one.fits, directory)) < 20
    assert one.values != other.values
    assert one.with_names(["Berg, Dr Anna M.", "ab@example.org"]) == one


@pytest.mark.parametrize(
    "name",
    [
        "Anna Berg",
        "BERG, Anna",
        "Anna Maria Berg",
        "anna_berg",
        "A. Berg",
        "Anna B.",
        "Anna",
        "Anna\nBerg",
        "Zoë van der Meer-O'Neill",
        "Jeanne d'Arc",
        "Άννα Παππά",
        "anna&#95;berg@example.org",
        "&lt;@U012AB&gt;",
    ],
)
def test_untouched_name_becomes_the_gap_again(name):
    draft = paper(SENTENCE.format("[…]"), OTHER)

    assert redacted(draft, paper(SENTENCE.format(name), OTHER)) == draft


@pytest.mark.parametrize(
    "text",
    [
        "See https://example.org/team/{anna-berg}/ for more.",
        "From: {Anna Berg} <{ab@example.org}>",
        "Thanks to {Anna Berg}, {Lena Maier} and {Tom Vik}.",
        "| Ward | Lead |\n| --- | --- |\n| North | {Anna Berg} |",
        "Ask Nurse {Anna Berg} First.",
        "{Anna Berg}",
    ],
)
def test_name_is_found_in_any_surroundings(text):
    draft = paper(re.sub(r"\{.*?\}", "[…]", text), OTHER)

    assert redacted(draft, paper(re.sub("[{}]", "", text), OTHER)) == draft


@pytest.mark.parametrize("name", ["Anna Berg", "Zoë van der Meer", "ab@example.org"])
@pytest.mark.parametrize("is_moved", [False, True])
@pytest.mark.parametrize(
    "edited",
    [
        "The clinic was led by {} until the autumn.",
        "The ward was led under {} through the spring.",
        "The ward was led by **{}** and Paul Holm until the spring.",
        "The ward was led by {0} until the spring. We thank {0}.",
        "Until the spring, {} led the ward.",
        "{} led the ward until the spring.",
    ],
)
def test_edits_around_the_name_are_kept(edited, is_moved, name):
    def file(name):
        paragraphs = [edited.format(name), OTHER]
        return paper(*(reversed(paragraphs) if is_moved else paragraphs))

    assert redacted(paper(SENTENCE.format("[…]"), OTHER), file(name)) == file("[…]")


@pytest.mark.parametrize(
    "edited",
    [
        *map(SENTENCE.format, ["a nurse", "Paul Holm", "[…]", "[…] and Lena Maier"]),
        SENTENCE.format("Minho University"),
        "Minho University led the ward until the spring.",
        "She led the ward until the spring.",
        "Nothing else happened.",
    ],
)
def test_other_words_in_the_gap_are_an_edit(edited):
    file = paper(edited, OTHER)

    assert redacted(paper(SENTENCE.format("[…]"), OTHER), file) == file
