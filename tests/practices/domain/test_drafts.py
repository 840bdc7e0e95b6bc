"""Starting a practice from a channel message."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.domain.common.errors import InvalidInputError
from bot.domain.practices import LIMITS, tidy
from bot.domain.practices.drafts import (
    document_of_message,
    mentioned_users,
    nonce_of_text,
    practice_from_document,
)
from bot.domain.practices.texts import readable_text

pytestmark = pytest.mark.extended

LINK = "https://group.slack.com/archives/C1/p1795309779944441"


def rich(*elements):
    return {"type": "rich_text", "elements": list(elements)}


def rich_section(*parts):
    return {"type": "rich_text_section", "elements": list(parts)}


def text(value, **style):
    return {"type": "text", "text": value, **({"style": style} if style else {})}


def bullets(*lines):
    items = [rich_section(text(line)) for line in lines]
    return {"type": "rich_text_list", "style": "bullet", "elements": items}


def message(*elements, **fields):
    return {"type": "message", "ts": "1.2", "blocks": [rich(*elements)]} | fields


def content_of(source, *, names=lambda _: None, permalink=""):
    return practice_from_document(document_of_message(source, names), permalink)


def test_first_line_becomes_title_and_rest_description():
    source = message(
        rich_section(text("A nurse with a tablet", bold=True), text("\nIt works:")),
        bullets("ECG at home", "doctor by video"),
    )

    content = content_of(source, permalink=LINK)

    assert content.title == "A nurse with a tablet"
    assert content.description == "It works:\n\n- ECG at home\n- doctor by video"
    assert content.formatted == ("description",)
    assert content.links == (LINK,)
    assert tidy(content) == content


def test_single_line_is_only_title():
    content = content_of(message(rich_section(text("Just this"))))

    assert (content.title, content.description, content.links) == ("Just this", "", ())


def test_long_first_line_is_not_title():
    line = "word " * 40

    content = content_of(message(rich_section(text(line))))

    assert content.title == ""
    assert content.description == line.strip()


def test_leading_list_stays_in_description():
    content = content_of(message(bullets("one", "two")))

    assert content.title == ""
    assert content.description == "- one\n- two"


def test_mentions_become_plain_names():
    source = message(
        rich_section(
            text("Thanks "),
            {"type": "user", "user_id": "U1"},
            text(" and "),
            {"type": "user", "user_id": "U2"},
            text(" "),
            {"type": "broadcast", "range": "channel"},
        ),
        text="Thanks <@U1> and <@U2|x> <!channel>",
    )

    assert mentioned_users(source) == ("U1", "U2")
    assert content_of(source, names={"U1": "maria"}.get).description == (
        "Thanks @maria and @member @channel"
    )


def test_message_without_blocks_uses_plain_text():
    source = {
        "ts": "1.2",
        "text": "Look &lt;here&gt; <@U1>\n<https://a.example|our page> *bold*",
    }

    content = content_of(source, names={"U1": "maria"}.get)

    assert content.title == "Look <here> @maria"
    assert content.description == "our page (https://a.example) *bold*"
    assert content.formatted == ()


@pytest.mark.parametrize(
    "source",
    [
        {"ts": "1.2", "text": ""},
        {"ts": "1.2", "text": " \u200b "},
        {"ts": "1.2", "files": [{"id": "F1"}]},
        {"ts": "1.2", "text": "<@U1> has joined", "subtype": "channel_join"},
        message(rich_section()),
        {"ts": "1.2", "blocks": [{"type": "section", "text": {"text": "x"}}]},
    ],
)
def test_message_without_user_text_is_rejected(source):
    with pytest.raises(InvalidInputError, match="This message has no text"):
        content_of(source)


def test_invalid_permalink_is_dropped():
    assert (
        content_of(message(rich_section(text("x"))), permalink="slack://x").links == ()
    )


@settings(max_examples=60)
@given(st.text(), st.text(max_size=300))
def test_any_message_yields_valid_title(first, rest):
    try:
        extracted = content_of(
            message(rich_section(text(f"{first}\n{rest}")), text=first)
        )
    except InvalidInputError:
        return
    content = tidy(extracted)

    assert len(content.title) <= LIMITS["title"]
    assert "\n" not in content.title


def test_longest_message_is_kept_in_full():
    parts = [f"{number} " + "word " * 300 for number in range(26)]
    source = message(rich_section(text("\n\n".join(["A long story", *parts]))))

    description = readable_text(content_of(source), "description")

    assert description.split() == " ".join(parts).split()
    assert 39_000 < len(description) <= LIMITS["description"]


def test_nonce_depends_on_text_and_person():
    nonce = nonce_of_text("A text", person_id=1)

    assert nonce_of_text("A text", person_id=1) == nonce
    assert nonce_of_text("A text", person_id=2) != nonce
    assert nonce_of_text("Another text", person_id=1) != nonce
