"""After an import, the next draft reads as the file did, or the preview said why not.

A seed decides the format, the group and the edits. To run more seeds, or one again:

    pytest tests/paper_import/services/test_returned_drafts.py --returned-drafts 1000
    pytest tests/paper_import/services/test_returned_drafts.py --returned-drafts 1000 \
        -k seed0417
"""

import difflib
import itertools
import random
import re
from functools import lru_cache

import pytest

from bot.domain.whitepaper.markup.gfm import to_gfm
from bot.services.whitepaper.paper_import import commands as imports
from bot.services.whitepaper.paper_import import undo as import_undo
from templates.whitepaper.documents.word_export.word import render_docx
from templates.whitepaper.paper_import.previews import plain_text

from support.paper import random_edits
from support.paper.draft_differences import unlisted_differences
from support.paper.draft_lines import PICTURE, read_lines
from support.paper.edited_group import next_draft, open_group, preview_file
from support.paper.open_markdown import OpenMarkdown
from support.paper.open_tracked_word import OpenTrackedWord
from support.paper.open_word import OpenWord

pytestmark = pytest.mark.extended

FORMATS = ("markdown", "word", "tracked", "gfm")
QUICK_SEEDS = 4
CI_SEEDS = 4  # one for each format; support/selection.py reads this
# Text that follows from the records, and so may change when they do.
AUTOMATIC = re.compile(
    r"How to cite:|Licence:|To be written|Digitalisation( brings together|$)"
    r"|For (European|national|regional) |\d+( \| \d+)+$"
)
REFERENCE = re.compile(r"\b[PR]-\d")


def pytest_generate_tests(metafunc):
    if "seed" in metafunc.fixturenames:
        seeds = [
            pytest.param(
                seed,
                id=f"seed{seed:04}-{FORMATS[seed % len(FORMATS)]}",
                marks=[pytest.mark.slow] if seed >= QUICK_SEEDS else [],
            )
            for seed in range(metafunc.config.getoption("--returned-drafts"))
        ]
        metafunc.parametrize("seed", seeds)


def test_the_next_draft_reads_as_the_returned_file(sqlite_database, seed):
    check_sequence(sqlite_database, seed, random_edits.ALL_EDITS)


@pytest.mark.slow
def test_a_new_version_with_more_or_fewer_edits_does_too(sqlite_database, seed):
    check_sequence(sqlite_database, seed, random_edits.ALL_EDITS, is_resent=True)


@pytest.mark.slow
@pytest.mark.parametrize("number", range(len(FORMATS)), ids=FORMATS)
def test_edits_to_the_text_alone_arrive(sqlite_database, number):
    check_sequence(sqlite_database, number, random_edits.TEXT_EDITS)


def test_saving_markdown_without_edits_changes_nothing(sqlite_database):
    markdown, _ = next_draft(open_group(sqlite_database, recommendations=4))
    assert OpenMarkdown(markdown).save().decode() == markdown


@pytest.mark.slow
def test_tracking_does_not_change_what_the_edits_say(sqlite_database):
    first = next_draft(open_group(sqlite_database, recommendations=4))

    def edited(form, number):
        draft = open_draft(form, first)
        rng = random.Random(number)  # noqa: S311 - the same edits in both files
        random_edits.Editor(draft, rng).make(random_edits.ALL_EDITS, 6)
        return read_lines(draft.save(), is_returned=True)

    unedited = read_lines(export("word", *first))
    for number in range(10):
        assert edited("tracked", number) == edited("word", number) != unedited


def check_sequence(database, seed, choices, *, is_resent=False):
    rng = random.Random(seed)  # noqa: S311 - the same edits each time
    form = FORMATS[seed % len(FORMATS)]
    is_grouped = seed % 5 == 3
    paper = open_group(database, recommendations=6 if is_grouped else 4)
    first = next_draft(paper)
    draft = open_draft(form, first)
    earlier = import_version(paper, form, first, seed) if is_resent else None
    first = next_draft(paper) if earlier else first
    edits = random_edits.Editor(draft, rng).make(choices, rng.randint(1, 6))
    # pytest shows this with any failure, also if the import raises an error.
    print(f"Seed {seed}, {form}:", *edits, sep="\n  ")  # noqa: T201
    names = {edit.name for edit in edits}
    is_regrouped = is_grouped and "correct_addressee" in names

    data = draft.save()
    preview = preview_file(paper, draft.name, data)
    if earlier:
        ids = {"import_id": preview.import_id, "previous_id": earlier.import_id}
        preview = paper.do(imports.compare_with, paper.chair, **ids)
    shown = plain_text(draft.name, preview.plan)
    if earlier and "The same text has already been imported" in shown:
        shown += plain_text(draft.name, earlier.plan)
    print(shown)  # noqa: T201 - as above
    assert paper.apply_import(preview, paper.chair).is_applied

    sent = read_lines(data, is_returned=True)
    printed = read_lines(export(form, *next_draft(paper)))
    # The preview only names the parts whose automatic text had changed already.
    quoted = (
        [line for line in lines if not (is_resent and is_automatic(line))]
        for lines in (sent, printed)
    )
    problems = {
        "Not in the preview": unlisted_differences(*quoted, shown),
        "Did not arrive": missing_edits(sent, printed, is_regrouped=is_regrouped),
    }
    if "edit_automatic_text" not in names and not is_regrouped:
        # A theme that has lost its practices is not printed.
        refused = [edit for edit in preview.plan.generated if edit.anchor]
        problems["Not taken"] = [f"{e.before!r} to {e.after!r}" for e in refused]
    report(problems)

    paper.do(import_undo.undo_import, paper.chair, import_id=preview.import_id)
    before, after = (
        read_lines(text.encode()) for text, _ in (first, next_draft(paper))
    )
    report({"Not undone": line_diff(before, after)})


def import_version(paper, form, first, seed):
    """Import a file with the first three edits of a seed's sequence."""
    rng = random.Random(seed)  # noqa: S311 - the same edits each time
    draft = open_draft(form, first)
    editor = random_edits.Editor(draft, rng)
    rng.randint(1, 6)  # keeps step with check_sequence
    edits = editor.make(random_edits.ALL_EDITS, 3)
    print("Earlier version:", *edits, sep="\n  ")  # noqa: T201 - shown with a failure
    return paper.apply_import(
        preview_file(paper, draft.name, draft.save()), paper.chair
    )


@lru_cache(maxsize=8)
def export(form, markdown, pictures):
    if form == "markdown":
        return markdown.encode()
    if form == "gfm":
        return to_gfm(markdown).encode()
    return render_docx(markdown, pictures=pictures).content


def open_draft(form, draft):
    if form in {"markdown", "gfm"}:
        return OpenMarkdown(export(form, *draft).decode())
    return (OpenWord if form == "word" else OpenTrackedWord)(export("word", *draft))


def missing_edits(sent, printed, *, is_regrouped):
    """Compare everything but the automatic text, line by line and in order."""
    both = (own_lines(lines, is_regrouped=is_regrouped) for lines in (sent, printed))
    return line_diff(*both)


def own_lines(lines, *, is_regrouped):
    """Return people's own lines; those that have no fixed place come last."""
    kept = [line for line in lines if not is_automatic(line)]
    loose = [
        line
        for line in kept
        if line.text == PICTURE or (is_regrouped and line.record.startswith("R"))
    ]
    fixed = [line for line in kept if line not in loose]
    return [*without_empty_subheadings(fixed), *sorted(loose, key=str)]


def is_automatic(line):
    cites = REFERENCE.search(line.text) and not line.is_heading
    return cites or AUTOMATIC.match(line.text)


def without_empty_subheadings(lines):
    """Drop the heading of an emptied foreword, or of a theme without practices."""
    for line, following in itertools.zip_longest(lines, lines[1:]):
        is_empty = not following or following.level in {1, line.level}
        if not (is_empty and (line.level == 2 or line.text == "Foreword")):
            yield line


def line_diff(expected, found):
    rows = difflib.unified_diff([*map(str, expected)], [*map(str, found)], n=0)
    return [row for row in rows if row.startswith(("-", "+"))][2:]


def report(problems):
    texts = [
        "\n  ".join([f"{name}:", *rows]) for name, rows in problems.items() if rows
    ]
    if texts:
        pytest.fail("\n".join(texts), pytrace=False)
