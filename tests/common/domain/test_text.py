"""Text normalisation: invariants, and removal of deceptive characters."""

import unicodedata

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from bot.domain.common.text import clean, decode_slack, normalise, normalise_line

# Lone surrogates can arrive through JSON's \u escapes, so they belong to "any text".
anything = st.text(st.characters(exclude_categories=()))
awkward = st.text(
    st.sampled_from(
        "aA1 \t\n\r.;`\x00\x0b\x0c\x1b\x1e\u200c\u0628\ufffc"
        "\x7f\x85\u00a0\u00ad\u0301\u034f\u037e\u1fef\u2000\u200b"
        "\u200d\u2028\u202e\u2066\u212a\u3164\ufe0f\ufeff\ufffe\ud83d\ude00\U0001f469"
    )
)


@given(anything | awkward)
@example("\u200d\u037e")  # NFC turns the Greek question mark into a semicolon
@example("a\u200b\u0301")  # the accent composes once the space is removed
@example("x\u200d\u2000y")
@example("\ud83d \ude00")
def test_normalise_is_idempotent(text):
    once = normalise(text)

    assert normalise(once) == once


@given(anything | awkward | st.text(st.characters(max_codepoint=0x2100)))
def test_fast_path_matches_clean(text):
    assert normalise(text) == clean(text).strip()


@given(anything | awkward)
def test_normalised_text_is_nfc_and_valid_utf8(text):
    stored = normalise(text)

    assert unicodedata.is_normalized("NFC", stored)
    assert stored.encode("utf-8").decode("utf-8") == stored


@given(anything | awkward)
def test_normalised_text_has_no_control_or_bidi_characters(text):
    stored = normalise(text)

    assert not [
        char
        for char in stored
        if (unicodedata.category(char) == "Cc" and char != "\n")
        or unicodedata.bidirectional(char)
        in {"LRE", "RLE", "LRO", "RLO", "PDF", "LRI", "RLI", "FSI", "PDI"}
        or char in "\u200b\u200e\u200f\u2028\u2029\u2060\ufeff\ufffe\uffff"
    ]


@given(anything | awkward)
def test_normalise_line_has_no_line_breaks(text):
    stored = normalise_line(text)

    assert "\n" not in stored
    assert normalise_line(stored) == stored


@given(st.text(st.characters(codec="ascii", categories=("L", "N", "P", "S"))))
def test_visible_ascii_is_unchanged(text):
    assert normalise(text) == text


@pytest.mark.parametrize(
    "text",
    [
        pytest.param("\U0001f469\u200d\u2695\ufe0f doctor", id="joined emoji"),
        pytest.param("\U0001f1ea\U0001f1ea flag", id="flag"),
        pytest.param("\U0001f44d\U0001f3fd skin tone", id="skin tone"),
        pytest.param("1\ufe0f\u20e3 keycap", id="keycap"),
        pytest.param("L'œuvre : un calendrier\u00a0!", id="French spacing"),
        pytest.param("Ελλάδα, България, Śląskie", id="letters of Europe"),
    ],
)
def test_emoji_and_european_text_are_unchanged(text):
    assert normalise(text) == text


@pytest.mark.parametrize(
    ("text", "stored"),
    [
        pytest.param("saves\x0btravel", "saves\ntravel", id="PowerPoint's line break"),
        pytest.param("end.\x0cNext", "end.\n\nNext", id="page break"),
        pytest.param("COVID\x1e19", "COVID-19", id="Word's hyphen that stays"),
        pytest.param("Zusammen\x1farbeit", "Zusammenarbeit", id="Word's soft hyphen"),
        pytest.param("Tartu\x1dRiga", "Tartu Riga", id="end of a field"),
        pytest.param("before\ufffcafter", "before after", id="place of a picture"),
        pytest.param("a note\x02, and", "a note, and", id="place of a note"),
        pytest.param("don\x92t \x96 wait\x85", "don’t – wait…", id="Windows' signs"),
        pytest.param("\uf0b7 nurses", "• nurses", id="bullet of the font Symbol"),
        pytest.param("m\x00e\x00", "me", id="halves of UTF-16"),
        pytest.param("می\u200cخواهم", "می\u200cخواهم", id="Persian"),
        pytest.param("Auf\u200clage", "Auflage", id="no ligature"),
    ],
)
def test_editor_artefacts_neither_drop_nor_join_words(text, stored):
    assert normalise(text) == stored


def test_invisible_characters_are_removed():
    assert normalise_line("Pra\u200bcti\u2060ce\ufeff ti\u00adtle") == "Practice title"


def test_decode_slack_decodes_entities_once():
    text = "R&amp;D cost &lt; 5 % &amp;amp; falling"

    assert decode_slack(text) == "R&D cost < 5 % &amp; falling"


@pytest.mark.parametrize(
    ("token", "expected"),
    [
        ("<@U012|anna>", "@anna"),
        ("<#C012|general>", "#general"),
        ("<!channel>", "@channel"),
        ("<!subteam^S1|@team>", "@team"),
        ("<https://a.example>", "https://a.example"),
        (
            "<https://evil.example|https://good.example>",
            "https://good.example (https://evil.example)",
        ),
        ("<mailto:x@a.example|x@a.example>", "x@a.example"),
    ],
)
def test_decode_slack_shows_token_target(token, expected):
    assert decode_slack(token) == expected
