"""Importing a file while the same section is edited in Slack loses nothing.

In both orders and at the same moment, on both databases.
"""

from concurrent.futures import ThreadPoolExecutor
from itertools import pairwise

import pytest

from bot.domain.whitepaper.states import MergeOutcome
from bot.services.whitepaper import sections as section_service
from bot.services.whitepaper.paper_import import commands as whitepaper_imports
from storage.common.database import open_database
from storage.whitepaper import sections

from support.paper.paper_group import INTRODUCTION, seed_paper

pytestmark = pytest.mark.extended

# The first two edit the same sentence; the third edits another.
BY_FILE = ("Our method.", "As the file says it.")
IN_SLACK = ("Our method.", "As Slack has it.")
ELSEWHERE = ("Our thanks.", "Many thanks.")


@pytest.fixture(params=["sqlite_url", "postgresql_url"])
def paper(request):
    """Return a paper on each database, regardless of the suite's default."""
    database = open_database(request.getfixturevalue(request.param))
    yield seed_paper(database)
    database.close()


def open_modal(paper):
    """Return the section as loaded into the edit modal."""
    return paper.do(
        section_service.section_for_editing, paper.chair, name="introduction"
    ).stored.section


def submit(paper, form, change, base_revision=None):
    """Submit the edit modal with one sentence replaced."""
    return paper.do(
        section_service.save,
        paper.chair,
        section_id=form.id,
        base_revision=base_revision or form.revision,
        body=form.body.replace(*change),
    )


def confirm(paper, preview):
    """Apply the import, confirming again if the preview is stale."""
    result = paper.apply_import(preview)
    return result if result.is_applied else paper.apply_import(result)


def all_texts(paper):
    """Return the section's revisions, newest first, conflicts and unsaved text."""
    stored = paper.stored("introduction")
    with paper.group.database.read() as session:
        texts = [revision.body for revision in sections.revisions(session, stored.id)]
        unsaved = sections.unsaved(session, stored.id, paper.chair.person.id)
    conflicts = [
        conflict.edited for conflict in paper.do(whitepaper_imports.list_conflicts)
    ]
    return [*texts, *conflicts, *([unsaved.body] if unsaved else [])]


@pytest.mark.parametrize("change", [IN_SLACK, ELSEWHERE])
def test_import_before_save_returns_both_texts(paper, change):
    preview = paper.preview_import(paper.draft().replace(*BY_FILE))
    form = open_modal(paper)
    confirm(paper, preview)

    stale = submit(paper, form, change)

    assert stale.unsaved.body == form.body.replace(*change)
    assert stale.stored.body == paper.body("introduction")
    assert paper.body("introduction") == INTRODUCTION.replace(*BY_FILE)
    reopened = paper.do(
        section_service.section_for_editing, paper.chair, name="introduction"
    )
    assert reopened.unsaved.body == form.body.replace(*change)
    newest = stale.stored.section.revision
    assert submit(paper, form, change, base_revision=newest).unsaved is None
    assert all_texts(paper)[:2] == [
        form.body.replace(*change),
        INTRODUCTION.replace(*BY_FILE),
    ]


def test_save_before_import_creates_conflict(paper):
    preview = paper.preview_import(paper.draft().replace(*BY_FILE))
    form = open_modal(paper)
    assert submit(paper, form, IN_SLACK).unsaved is None

    refreshed = paper.apply_import(preview)

    assert not refreshed.is_applied
    assert [edit.fate for edit in refreshed.plan.bodies] == [MergeOutcome.CONFLICT]
    assert confirm(paper, preview).is_applied
    (conflict,) = paper.do(whitepaper_imports.list_conflicts)
    assert IN_SLACK[1] in paper.body("introduction")
    assert IN_SLACK[1] in conflict.current
    assert BY_FILE[1] in conflict.edited


def test_save_before_import_merges_other_sentence(paper):
    preview = paper.preview_import(paper.draft().replace(*BY_FILE))
    form = open_modal(paper)
    submit(paper, form, ELSEWHERE)

    confirm(paper, preview)

    assert paper.body("introduction") == INTRODUCTION.replace(*BY_FILE).replace(
        *ELSEWHERE
    )
    assert paper.do(whitepaper_imports.list_conflicts) == ()


def test_stale_modal_text_survives_two_imports(paper):
    base = paper.draft()
    form = open_modal(paper)
    for change in (BY_FILE, ELSEWHERE):
        paper.import_draft(base.replace(*change))

    submit(paper, form, IN_SLACK)

    combined = "\n".join(all_texts(paper))
    for _, words in (BY_FILE, ELSEWHERE, IN_SLACK):
        assert words in combined


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize("change", [IN_SLACK, ELSEWHERE])
def test_simultaneous_import_and_save_keep_both(paper, change, order):
    preview = paper.preview_import(paper.draft().replace(*BY_FILE))
    form = open_modal(paper)

    with ThreadPoolExecutor(2) as pool:
        steps = [lambda: submit(paper, form, change), lambda: confirm(paper, preview)]
        futures = [pool.submit(step) for step in steps[::order]]
    for future in futures:
        future.result()

    texts = all_texts(paper)
    assert any(change[1] in text for text in texts)
    assert any(BY_FILE[1] in text for text in texts)
    numbers = revisions(paper)
    assert all(before == after + 1 for before, after in pairwise(numbers))


def revisions(paper):
    with paper.group.database.read() as session:
        rows = sections.revisions(session, paper.stored("introduction").id)
    return [revision.number for revision in rows]
