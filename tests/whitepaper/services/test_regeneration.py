"""Regenerating the paper changes only the parts that were edited."""

import re
from difflib import unified_diff

import pytest

from bot.domain.common.errors import ImportRejectedError
from bot.domain.whitepaper import contains_marker
from bot.domain.whitepaper.changes import parts
from bot.domain.whitepaper.markup.markers import split_regions
from bot.services import practices
from bot.services.whitepaper import editions as whitepaper
from templates.whitepaper.documents import drafts as documents

from support.factories import make_content
from support.hostile_texts import MORE_TEXTS, TEXTS
from support.paper.paper_group import INTRODUCTION, OUTLOOK, seed_paper
from support.practices.review_group import DECLARED

pytestmark = pytest.mark.extended

DERIVED_PARTS = {
    # The edition's number, date, citation and history.
    "title-page",
    "sec-colophon",
    "sec-revision_history",
    # The default summary.
    "body-executive_summary",
    # Practice counts by theme, country and cluster, and the register.
    "sec-methodology",
    "sec-state_of_play",
    "overview",
    "sec-annex_register",
    "sec-annex_contributors",
    "credit-roles",
    "sec-annex_references",
}


@pytest.fixture
def paper(database):
    return seed_paper(database)


def unique_content(word, **changes):
    """Return practice content in which every line is unique."""
    names = ("title", "summary", "problem", "description", "evidence", "transfer")
    values = {name: f"The {name} of {word}." for name in (*names, "organisation")}
    return make_content(
        themes=(), evidence_level=None, transfer_readiness=None, **values | changes
    )


def accept_practice(paper, nonce):
    change = {"nonce": nonce, "change": lambda _: unique_content(nonce)}
    paper.do(practices.save_draft, paper.chair, **change)
    submitted = paper.do(practices.submit, paper.chair, **change, declaration=DECLARED)
    return paper.do(practices.accept, paper.chair, practice_id=submitted.id)


def edit(paper, practice, new_content):
    """Edit an accepted practice and accept the change."""
    paper.do(
        practices.edit,
        paper.chair,
        practice_id=practice.id,
        revision=practice.revision,
        change=lambda _: new_content,
    )
    paper.do(practices.accept, paper.chair, practice_id=practice.id)


def part_ids(markdown):
    """Return the heading or region id of each line."""
    ids = []
    heading = "title-page"
    region = None
    for line in markdown.split("\n"):
        if line.startswith("<!-- sig:begin "):
            region = "body-" + line.split()[2]
        elif line.startswith("#") and "{#" in line and region is None:
            heading = line.rpartition("{#")[2].rstrip("}")
        ids.append(region or heading)
        if line.startswith("<!-- sig:end "):
            region = None
    return ids


def changed_parts(before, after):
    """Return the ids of the headings and regions with changed lines."""
    sides = ((" -", iter(part_ids(before))), (" +", iter(part_ids(after))))
    length = max(before.count("\n"), after.count("\n"))
    lines = unified_diff(before.split("\n"), after.split("\n"), n=length + 1)
    ids = set()
    for line in list(lines)[3:]:
        old, new = (line[0] in side and next(at) for side, at in sides)
        if line[0] != " " and line[1:].strip():
            ids.add(old or new)
    return ids


def test_only_edited_and_derived_parts_change(paper):
    first, second, third = (
        accept_practice(paper, nonce) for nonce in ("one", "two", "three")
    )
    before = paper.draft()

    paper.import_draft(
        before.replace("Our method.", "Our method, in *five* steps:  \nask.")
    )
    edit(paper, first, unique_content("one", summary="It does one thing well."))
    fourth = accept_practice(paper, "four")
    paper.do(practices.withdraw, paper.chair, practice_id=second.id)
    after = paper.draft()

    touched = {practice.ref.lower() for practice in (first, second, fourth)}
    ids = changed_parts(before, after)
    assert touched | {"body-introduction"} <= ids
    assert ids - DERIVED_PARTS == touched | {"body-introduction"}
    assert third.ref.lower() not in ids
    assert parts(before)[third.ref.lower()] == parts(after)[third.ref.lower()]
    assert "Our method, in *five* steps:  \nask.\n\nOur thanks." in after
    assert f"{OUTLOOK}\n<!-- sig:end outlook -->" in after


def test_reimporting_unedited_draft_gives_same_bytes(paper):
    accept_practice(paper, "one")
    before = paper.draft()
    paper.import_draft(before)

    assert paper.draft() == before


def bodies(markdown):
    return {region.key: region.body for region in split_regions(markdown)[1::2]}


# Imports normalise carriage returns and reject NUL.
HOSTILE = [text for text in TEXTS + MORE_TEXTS if not {"\r", "\0"} & set(text)]


@pytest.mark.slow
def test_hostile_text_is_imported_verbatim_or_rejected(paper):
    imported = 0
    for text in HOSTILE:
        before = paper.draft()
        edited = before.replace(
            paper.body("introduction"), f"Before\n\n{text}\n\nAfter"
        )
        try:
            paper.import_draft(edited)
        except ImportRejectedError:
            assert contains_marker(text) or not text.isprintable()
            assert paper.draft() == before
            continue
        imported += 1

        after = paper.draft()

        expected = bodies(before) | {"introduction": f"Before\n\n{text}\n\nAfter"}
        assert bodies(after) == expected
    assert imported > len(HOSTILE) * 0.9
    assert paper.body("outlook") == OUTLOOK


def test_hostile_text_is_inert_in_html(paper):
    everything = "\n\n".join(text for text in HOSTILE if not contains_marker(text))
    paper.import_draft(paper.draft().replace(INTRODUCTION, everything))

    snapshot, as_of = paper.do(whitepaper.load_snapshot)
    page = documents.build_draft(snapshot, as_of=as_of).html.lower()

    assert "<script" not in page
    assert "<iframe" not in page
    assert not re.search(r"<[^>]+ (?:href|src)=.?(?:java|vb)script:", page)
    assert not re.search(r"<[^>]+ href=.?data:", page)
    assert not re.search(r"<[^>]+ on[a-z]+=", page)
