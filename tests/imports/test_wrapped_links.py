"""Links that a mail scanner has wrapped, in every kind of file."""

import html
import re
import textwrap
from io import BytesIO
from urllib.parse import unquote

import docx
import pytest
import typst

from bot.documents import read_text
from bot.domain.common.files import tables
from bot.domain.common.form_input import FormReader
from bot.domain.common.pasting import slack_input
from bot.domain.common.pasting.wrapped_links import first_wrapper, unwrap_links
from bot.domain.common.text import decode_slack
from bot.domain.group.themes import DEFAULT_THEMES
from bot.domain.imports.spreadsheets.detection import detect_tables
from bot.domain.minutes.notes.lines import read_lines
from bot.domain.practices import offline_form
from bot.domain.whitepaper.markup.markers import decode_draft
from bot.paper_import.word.reader import read_word
from bot.playground.people.markup import encode, rich_text
from bot.playground.server import Playground
from bot.uploads import workbooks
from templates.practices.offline_form import questions

from support.exchange.sample_tables import to_file
from support.mail.wrapped_links import REPORT, safe_link
from support.paper.word_builder import WordBuilder, field, para, run

LINK = safe_link()
ENCODED = "https%3A%2F%2Fharbour.example%2Freport"


@pytest.mark.parametrize(
    "link",
    [
        LINK,
        safe_link(LINK),
        html.escape(LINK),
        LINK.replace("&", r"\&"),
        LINK.replace("/?", "/ap/t-59584e83/?"),
        textwrap.fill(LINK, 30),
        "https://urldefense.proofpoint.com/v2/url?u=https-3A__harbour.example_report&e=",
        "https://urldefense.com/v3/__https:/harbour.example/report__;!!Ab!c-d_e$",
        f"https://linkprotect.cudasvc.com/url?a={ENCODED}&c=E,1,abc,,&typo=1",
        f"https://secure-web.cisco.com/1a-b_c/{ENCODED}",
        f"https://protect.checkpoint.com/v2/r01/___{REPORT}___.YzJ1",
        f"https://ddec1.trendmicro.com:443/wis/clicktime/v1/query?url={ENCODED}&umid=1",
        f"https://www.google.com/url?q={REPORT}&sa=D",
        "https://eu.protection.sophos.com?u=aHR0cHM6Ly9oYXJib3VyLmV4YW1wbGUvcmVwb3J0",
    ],
    ids=lambda link: link[8:30],
)
def test_wrapper_is_removed_and_text_around_it_stays(link):
    text = "See {0}. Or [this]({0}), <{0}>, **{0}**; {0},{0};x {0}\n{0}\nNext"

    assert decode_draft(text.format(link).encode()) == text.format(REPORT)


@pytest.mark.parametrize(
    ("link", "ending"),
    [
        (safe_link(f"{REPORT}?a=1+2&b=%7b#c"), "?a=1+2&b=%7b#c"),
        (safe_link(f"{REPORT}_(2026)"), "_(2026)"),
        (safe_link(f"{REPORT} <a|b>"), "%20%3Ca%7Cb%3E"),
        (f"https://urldefense.com/v3/__{REPORT}*a,**Ab__;Iysr!!Ab!c$", "#a,++b"),
    ],
    ids=["query", "brackets", "markup", "proofpoint"],
)
def test_signs_in_the_original_link_survive(link, ending):
    assert read_text("a.txt", link.encode()) == REPORT + ending


@pytest.mark.parametrize(
    "link",
    [
        f"https://archive.example/?url={ENCODED}",
        LINK.replace(".com/", ".com.example/"),
        safe_link("javascript:alert(1)"),
        f"{LINK[:80]}…",
        "https://protect-eu.mimecast.com/s/AbCd?domain=harbour.example",
        "https://eu.protection.sophos.com?u=a",
        f"https://urldefense.com/v3/__{REPORT}*a__;!!Ab!c$",
    ],
    ids=lambda link: link[8:30],
)
def test_other_and_incomplete_links_stay(link):
    without_reader = re.sub("&data=05.*", "&data=0&reserved=0", link)

    assert read_text("a.txt", link.encode()) == without_reader


def test_word_links_are_unwrapped_whether_visible_or_not():
    hidden = field(f'HYPERLINK "{html.escape(LINK)}"', "the report")
    data = WordBuilder().save(para(hidden), para(run(LINK[:40]), run(LINK[40:])))

    assert read_text("a.docx", data) == f"the report ({REPORT})\n\n{REPORT}"
    assert "safelinks" not in str(read_word(data))


def test_email_link_is_not_repeated_after_its_label():
    mail = (
        f'From: a@b.example\nContent-Type: text/html\n\n<a href="{LINK}">{REPORT}</a>'
    )

    assert read_text("a.eml", mail.encode()) == REPORT


def test_link_on_several_lines_of_a_pdf():
    source = f'#text("The evaluation is at {LINK.replace("3f9c" * 55, "")} for all.")'
    data = typst.compile(source.encode(), ignore_system_fonts=True)

    assert read_text("a.pdf", data) == f"The evaluation is at {REPORT} for all."


@pytest.mark.parametrize("kind", ["xlsx", "csv;cp1252"])
def test_spreadsheet_cell(kind):
    rows = [["Project", "Link"], ["Ward", safe_link(f"{REPORT};a")]]
    (sheet,) = workbooks.sheets(to_file(rows, kind))

    assert detect_tables(sheet, {})[0].column("links") == [f"{REPORT};a"]


def test_cell_of_an_edited_export():
    assert tables.read(f"Link,{LINK}", "Link".__eq__).rows == [["Link", REPORT]]


def test_offline_form():
    data = f"## Title\nWard\n\n## Description\nSee {LINK}".encode()

    (practice,) = offline_form.read("a.md", data, questions(DEFAULT_THEMES)).practices

    assert practice.content.description == f"See {REPORT}"


@pytest.mark.extended
@pytest.mark.parametrize("part", ["/___", "/v3/__", "%__ http"])
def test_endless_wrapper_is_read_without_backtracking(part):
    text = "https://urldefense.com" + part * 50_000

    assert decode_draft(text.encode()) == text


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (LINK.replace("%7C", "|").replace("%40", "@"), REPORT),
        (LINK.replace("%7C", "\\|"), REPORT),
        (f"|{LINK}|{LINK}|", f"|{REPORT}|{REPORT}|"),
        (f"See {LINK.removeprefix('https://')}", f"See {REPORT}"),
        (safe_link("www.harbour.example/w"), "https://www.harbour.example/w"),
        (LINK[1:], REPORT),
        (LINK.replace("&reserved", "&\r\nreserved"), REPORT),
        (f"{LINK[:130]}...and more", f"{REPORT}... and more"),
        (LINK.replace("mirela.", "mirela. ").replace("harbour.", "harbour. "), REPORT),
        (LINK.replace("&data", "\n> &data").replace("&sdata", "\n\n&sdata"), REPORT),
        (LINK + LINK, f"{REPORT} {REPORT}"),
        (LINK.replace(ENCODED, f"{REPORT}?x=1&y=2"), f"{REPORT}?x=1&y=2"),
        (f"{LINK}.We agree", f"{REPORT}. We agree"),
        (f"{LINK}and more", f"{REPORT} and more"),
        (f"https://www.google.com/url?q={ENCODED}&sa=D.It is", f"{REPORT}. It is"),
        (f"https://www.google.com/url?q={ENCODED}.Pdf", f"{REPORT}.Pdf"),
    ],
)
def test_whole_wrapper_is_replaced_and_nothing_else(text, expected):
    assert first_wrapper(text)
    assert unwrap_links(text) == expected


@pytest.mark.parametrize("start", range(0, LINK.index("mirela"), 9))
def test_link_that_is_cut_anywhere_is_unwrapped_or_reported(start):
    for text in (LINK[start:], f"{LINK[:start]} {LINK[start:]}"):
        stored = unwrap_links(text)

        assert "mirela" not in stored or first_wrapper(stored)


def test_pieces_of_a_link_keep_no_address_and_make_no_false_link():
    for at in range(LINK.index("?"), len(LINK)):
        head = unwrap_links(LINK[:at])
        tail = unwrap_links(LINK[at:])

        assert head.startswith(REPORT) or first_wrapper(head)
        assert "dobre" not in head + tail


@pytest.mark.parametrize("at", [76, 104, 150])
def test_line_break_in_a_message_is_mended(at):
    tail = f"\n{LINK[at:]} today"
    elements = [{"type": "link", "url": LINK[:at]}, {"type": "text", "text": tail}]
    section = {"type": "rich_text_section", "elements": elements}
    message = {
        "text": f"<{html.escape(LINK[:at])}>{html.escape(tail)}",
        "blocks": [{"type": "rich_text", "elements": [section]}],
    }

    slack_input.normalise_message(message)

    assert message["text"] == f"{REPORT} today"
    assert "".join(each["text"] for each in section["elements"]) == f"{REPORT} today"


@pytest.mark.parametrize(
    "link",
    [
        unquote(LINK),
        html.escape(LINK),
        "\n> ".join(textwrap.wrap(LINK, 76)),
    ],
)
def test_damaged_link_survives_slacks_own_markup(link):
    typed = f"Use {link} now"
    with Playground() as slack:
        message = {
            "text": encode(slack.workspace, typed),
            "blocks": [rich_text(slack.workspace, typed)],
        }

    slack_input.normalise_message(message)

    assert decode_slack(message["text"]) == f"Use {REPORT} now"
    assert "dobre" not in str(message)


def test_formatting_inside_a_link_does_not_split_it():
    document = docx.Document()
    paragraph = document.add_paragraph(f"See {LINK[:108]}")
    paragraph.add_run(LINK[108:120]).bold = True
    paragraph.add_run(f"{LINK[120:]} now.")
    file = BytesIO()
    document.save(file)

    assert read_text("a.docx", file.getvalue()) == f"See {REPORT} now."


def test_encoded_address_is_reported_but_ordinary_text_is_not():
    assert first_wrapper(f"{REPORT}\nmirela.dobre%40cluster.example and")
    assert not first_wrapper("|12|a@x.example| https://t.example/19%3ab%40thread.v2/0")


@pytest.mark.parametrize(
    "words", ["\nWe do not agree.\n", "\nNo\n", "\nThanks\nAnna\n", " (in Danish) "]
)
def test_words_between_the_pieces_of_a_link_are_kept(words):
    text = unwrap_links(LINK.replace("&data", f"{words}&data"))

    assert words in text
    assert "dobre" not in text


def test_only_parameters_about_the_reader_are_removed():
    statistics = "https://stats.example/q?x=1&data=01%7C02%7C03&year=2026"
    shared = safe_link(f"{REPORT}?xsdata=MDV8&ovuser=3f%2Cm%40c.example&e=1")

    assert unwrap_links(f"{statistics} {shared}") == f"{statistics} {REPORT}?e=1"


PROOFPOINT = (
    "https://urldefense.proofpoint.com/v2/url?u=https-3A__harbour.example_report&d=D&e="
)


def lines_of(link, width):
    return [link[at : at + width] for at in range(0, len(link), width)]


@pytest.mark.extended
@pytest.mark.parametrize("gap", ["\n", "\n> ", "\r\n\r\n", " ", "\u200b"])
@pytest.mark.parametrize(
    "link",
    [
        LINK,
        safe_link(LINK),
        PROOFPOINT,
        f"https://urldefense.com/v3/__{REPORT}__;!!A!c$",
    ],
    ids=["outlook", "twice", "proofpoint 2", "proofpoint 3"],
)
def test_link_is_mended_wherever_it_is_broken(link, gap):
    once = [(link[:at], link[at:]) for at in range(1, len(link))]
    for pieces in once + [lines_of(link, width) for width in range(20, 100)]:
        text = f"Use <{gap.join(pieces)}> if agreed."

        assert unwrap_links(text) == f"Use <{REPORT}> if agreed.", text


def test_message_is_mended_wherever_it_is_broken():
    with Playground() as slack:
        for width in range(20, 100):
            typed = "Use <" + "\n> ".join(lines_of(LINK, width)) + "> if agreed."
            message = {
                "text": encode(slack.workspace, typed),
                "blocks": [rich_text(slack.workspace, typed)],
            }

            slack_input.normalise_message(message)

            assert decode_slack(message["text"]) == f"Use <{REPORT}> if agreed."
            assert "%7C" not in str(message)


@pytest.mark.extended
@pytest.mark.parametrize("gap", ["¶", "¶> ", "¶¶", "\n"])
def test_link_over_several_lines_in_word_keeps_its_sentence(gap):
    document = docx.Document()
    for width in range(60, 80):
        for line in f"Use {gap.join(lines_of(LINK, width))} if agreed.".split("¶"):
            document.add_paragraph(line)
    file = BytesIO()
    document.save(file)

    paragraphs = read_text("a.docx", file.getvalue()).split("\n\n")

    assert paragraphs == [f"Use {REPORT} if agreed."] * 20


def test_hyperlink_on_the_first_line_leads_to_the_whole_address():
    first = field(f'HYPERLINK "{LINK[:70]}"', LINK[:70])
    data = WordBuilder().save(para(first), para(run(LINK[70:])))

    assert read_text("a.docx", data) == REPORT


@pytest.mark.parametrize(
    "text",
    [
        f"https://www.google.com/url?q={ENCODED}\ns%2F2026&sa=D",
        f"https://secure-web.cisco.com/1a/{ENCODED}\n> s%2F2026",
        PROOFPOINT[:-10],
    ],
)
def test_wrapper_whose_end_is_unknown_is_reported_and_not_guessed(text):
    assert unwrap_links(text) == text
    assert first_wrapper(text)


def test_cut_link_does_not_swallow_the_next_one():
    other = safe_link(f"{REPORT}2")

    for start in (0, len("https://")):
        text = f"{LINK[:150]}\n{other[start:]}"
        assert unwrap_links(text) == f"{REPORT}\n{REPORT}2"


@pytest.mark.parametrize("gap", ["\n", "\n> "])
def test_quoted_link_that_was_wrapped_again_is_mended(gap):
    for width in range(60, 80):
        for excess in range(1, 12):
            lines = lines_of(LINK, width)
            text = "\n> ".join(gap.join(lines_of(n, width - excess)) for n in lines)

            assert unwrap_links(f"{text} is good") == f"{REPORT} is good"


def test_end_of_a_wrapper_is_reported_but_a_similar_link_stays():
    similar = "https://shop.example/rooms?sdata=abc&reserved=0"

    assert first_wrapper(unwrap_links(LINK[-60:]))
    assert unwrap_links(f"5% off at {similar}") == f"5% off at {similar}"
    assert not first_wrapper(similar)


def test_field_for_a_link_accepts_angle_brackets():
    assert FormReader({"link": f"<{REPORT}>"}).url("link", None) == REPORT


@pytest.mark.parametrize("gap", ["\n", "\n> ", "\n| ", "=\n", " "])
@pytest.mark.parametrize("link", [LINK[:200], LINK.replace("=", "=3D")], ids=len)
def test_link_that_cannot_be_mended_still_loses_its_reader(link, gap):
    for width in range(20, 140):
        stored = unwrap_links(f"{gap.join(lines_of(link, width))} if agreed")

        assert not re.search("mi|dob|re%", stored.replace(gap, "")), stored
        assert stored.endswith(" if agreed")


def test_link_on_its_own_line_does_not_cut_a_decision():
    notes = f"Present: Eva\n{LINK}\nDecision: We use\n{LINK}\nif agreed\nThanks"

    lines = [line.text for line in read_lines(unwrap_links(notes))]

    assert lines == [
        "Present: Eva",
        REPORT,
        f"Decision: We use {REPORT} if agreed",
        "Thanks",
    ]


def test_broken_link_that_ends_within_the_address_loses_the_name():
    text = f"{LINK[:70]}\n{LINK[70 : LINK.index('%40')]} is good"

    assert unwrap_links(text).endswith("report&data=0 is good")
