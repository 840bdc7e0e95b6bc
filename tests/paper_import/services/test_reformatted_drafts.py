"""What Prettier, mdformat and pandoc do to a draft is no edit, and hides none."""

import re
import textwrap
import unicodedata
from urllib.parse import quote

import pytest

from bot.domain.whitepaper.markup.gfm import to_gfm
from bot.paper_import.formatting import without_reformatting
from bot.uploads.drafts import is_draft
from templates.whitepaper.documents import handwritten

from support.paper.edited_group import next_draft, open_group, preview_file

OUTLOOK = (
    "See the *new* [café](https://example.org/a). It is “open”.\n\n- One\n- Two\n\n"
    "### Café\n\nAsk R&D.\n"
)
PROMPT = "To be written. Left out of the PDF while it is empty."
TABLE = "Above.\n\n| Item | Sum |\n| --- | ---: |\n| Old<br>beds and cots | 4 |\n"
FRONT = re.compile(r"(?s)\A---\n(.*?)\n---\n")


def like_prettier(text):
    text = re.sub(r"(?<!\*)\*(?!\*)", "_", text).replace(" | ", "   | ")
    return re.sub(r"(sig:begin .*\n)", r"\1\n", text)


def like_mdformat(text):
    text = FRONT.sub(lambda m: f"_____\n\n## {' '.join(m[1].split())}\n", text)
    text = re.sub(r"(?<=\]\(#)[^)]+", lambda m: quote(m[0]), text)
    return text.replace("  \n", "\\\n").replace("[^visits]:", r"\[^visits\]:")


def like_pandoc(text):
    note = re.search(r"\[\^visits\]:.*\n", text)[0]
    text = f"{FRONT.sub('', text).replace(note, '')}\n{note}".replace("^visits", "^1")
    text = re.sub(r"(?m)^[A-Z*].*\.$", lambda m: wrapped(m[0]), text)
    text = re.sub(r"(?<=”)\n(<!-- sig:end .*)", r" `\1`{=html}", text)
    return re.sub("[“”]", '"', text)


def wrapped(line):
    return textwrap.fill(line, 30, break_long_words=False, break_on_hyphens=False)


def in_another_style(text):
    text = FRONT.sub(lambda m: m[0].replace('"', ""), text)
    text = re.sub(r"(?m)^## (.*)", r"\1\n---", text)
    return unicodedata.normalize("NFD", re.sub(r"(?m)^( *)- ", r"\1* ", text))


def with_spaces(text):
    return re.sub(r"(?m)^#.*", r"\g<0>  ", text)


@pytest.fixture
def paper(sqlite_database):
    group = open_group(sqlite_database, recommendations=4)
    group.write("outlook", OUTLOOK)
    return group


@pytest.mark.extended
@pytest.mark.parametrize("dialect", [str, to_gfm], ids=["marked", "gfm"])
@pytest.mark.parametrize(
    "save", [like_prettier, like_mdformat, like_pandoc, in_another_style, with_spaces]
)
def test_saved_draft_has_only_the_edit_that_was_made(paper, dialect, save):
    saved = save(dialect(next_draft(paper)[0])).encode()

    unedited = preview_file(paper, "a.md", saved).plan
    edited = preview_file(paper, "a.md", saved.replace(b"See the", b"Try the")).plan

    assert is_draft(paper.group.database, paper.group.sig.id, saved)
    assert unedited.changes_nothing
    assert [edit.result for edit in edited.bodies] == [OUTLOOK.replace("See", "Try")]
    assert not any([edited.records, edited.changes, edited.generated, edited.losses])


@pytest.mark.parametrize("save", [str, like_prettier, in_another_style])
@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("It is", "It *is*"),
        ("*new*", "new"),
        ("*new*", "**new**"),
        ("org/a", "org/b"),
        ("- One\n- Two", "- Two\n- One"),
        ("- One\n- Two", "1. One\n2. Two"),
        ("- Two", "  - Two"),
        (" It is", "\n\nIt is"),
        (" It is", "  \nIt is"),
        ("“open”", '"open”'),
        ("### Café", "#### Café"),
    ],
)
def test_edit_to_the_formatting_is_kept(save, old, new):
    draft = f"## Outlook\n\n*“Unedited” text.*\n\n{OUTLOOK}"
    edited = draft.replace(old, new)

    assert without_reformatting(save(edited), draft) == edited


@pytest.mark.parametrize(
    "table",
    [
        "| Item | Sum | | --- | ---: | | Old<br>beds\nand cots | 4 |\n",
        (
            "  ---------------------------\n"
            "  Item                    Sum\n"
            "  --------------------- -----\n"
            "  Old`<br>`{=html}beds      4\n"
            "  and cots\n\n"
            "  ---------------------------\n"
        ),
    ],
)
def test_pandocs_tables_are_read_unless_the_draft_has_them(table):
    saved = f"Above.\n\n{table}"

    assert without_reformatting(saved, TABLE) == TABLE
    assert without_reformatting(saved.replace("4", "5"), TABLE) == TABLE.replace(
        "4", "5"
    )
    assert without_reformatting(saved, saved) == saved


@pytest.mark.parametrize(
    ("draft", "saved"),
    [
        ("- [Café](#café)\n", "- [Café](#caf%C3%A9)\n"),
        ("Ask a@example.org\n", "Ask <a@example.org>\n"),
        ("Doe et al. (2020)\n", "Doe et al.\xa0(2020)\n"),
        ("Steps:\n1. One\n2. Two\n", "Steps:\n\n1.  One\n\n1.  Two\n"),
    ],
)
def test_other_spellings_are_restored(draft, saved):
    assert without_reformatting(saved, draft) == draft


@pytest.mark.parametrize(
    ("draft", "edited"),
    [
        ("```\na\n\nb c\n```\n", "```\na\n\nb  c\n```\n"),
        ("[a]: https://example.org/a\n", "[a]: https://example.org/b\n"),
        ("• One • Two\n", "• One\n• Two\n"),
        (TABLE, TABLE.replace("---:", "---")),
    ],
)
def test_small_differences_that_readers_see_are_kept(draft, edited):
    assert without_reformatting(edited, draft) == edited


def test_prompt_between_the_markers_is_not_imported(paper):
    file = next_draft(paper)[0].replace("Ask R&D.", f"_{wrapped(PROMPT)}_ Ask us.")

    (edit,) = preview_file(paper, "a.md", file.encode()).plan.bodies

    assert edit.result == OUTLOOK.replace("R&D", "us")


def test_prompt_that_was_imported_earlier_is_not_printed():
    page = handwritten.render(f"_{PROMPT}_\n\nTo be written as a PDF.", "", ())

    assert page.html == "<p>To be written as a PDF.</p>"
