"""Which words are redacted as a person's name."""

from unicodedata import normalize

import pytest

from bot.domain.common.personal_data.privacy import PersonIdentifiers, full_names
from templates.common.text import markdown_inline, mrkdwn

NAME = "Harbour Quartermaster"


@pytest.mark.parametrize("escape", [str, str.upper, markdown_inline, mrkdwn])
@pytest.mark.parametrize("name", ["Vice-Chair D'Été", "first_aid+x@example.org"])
def test_name_is_redacted_in_any_case_or_escaping(name, escape):
    assert (
        PersonIdentifiers(names=[name]).redact(f"_{escape(name)}_, too") == "_[…]_, too"
    )


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (normalize("NFD", "Ask Zoë Müller, café"), "Ask […], café"),
        (normalize("NFD", "Zoë_Müller_comments.docx"), "[…]_comments.docx"),
        ("draft-zoe-mueller2.docx", "draft-[…]2.docx"),
        ("2026ZoeMuller.pdf", "2026[…].pdf"),
        ("Müller_Zoë.docx", "[…].docx"),
        (markdown_inline("v2_Zoë_Müller"), markdown_inline("v2_") + "[…]"),
        (mrkdwn("Zoë_Müller"), "[…]"),
        ("https://example.org/Zo%C3%AB%20M%C3%BCller/", "https://example.org/[…]/"),
        ("Zoë\u00a0Mül\u00adler", "[…]"),
    ],
)
@pytest.mark.parametrize("form", ["NFC", "NFD"])
def test_name_is_redacted_in_unnormalised_text_and_file_names(form, text, expected):
    assert (
        PersonIdentifiers(names=[normalize(form, "Zoë Müller")]).redact(text)
        == expected
    )


@pytest.mark.parametrize(
    "text",
    ["Zoë Müllerová", "Paul Müller, Zoë Berg", "the market", normalize("NFD", "café")],
)
def test_other_names_and_words_are_not_redacted(text):
    assert PersonIdentifiers(names=["Zoë Müller", "Mark Et"]).redact(text) == text


def test_roles_and_partial_words_are_not_redacted():
    names = ["Chair", "Hospital pharmacist", "Digital Health", NAME]

    assert full_names(names, common=["Digital health records"]) == [NAME]
    assert PersonIdentifiers(account="U1").redact(["U12", {"a": "<@U1|x>"}]) == [
        "U12",
        {"a": "[…]"},
    ]
