"""What an edit checks, and what it reports about other people's changes."""

from dataclasses import replace
from functools import partial

import pytest

from bot.domain.common.errors import InvalidInputError
from bot.services.practices import edits

from support.practices.review_group import ReviewGroup


@pytest.fixture
def group(database):
    return ReviewGroup(database)


def retitle(group, use_case, practice, title, revision=1):
    change = partial(replace, title=title)
    return group.run(use_case, "author", practice, revision=revision, change=change)


def test_invalid_text_is_not_saved(group):
    practice = group.submit()

    for use_case, title in ((edits.save_edit, "x" * 1000), (edits.edit, "")):
        with pytest.raises(InvalidInputError) as caught:
            retitle(group, use_case, practice, title)
        assert list(caught.value.fields) == ["title"]


def test_form_that_is_submitted_twice_is_no_conflict(group):
    practice = group.submit()

    for _ in range(2):
        result = retitle(group, edits.edit, practice, "New")
        assert (result.is_saved, result.practice.revision) == (True, 2)


def test_resumed_edit_reports_changes_since_its_revision_once(group):
    practice = group.submit()
    group.edit("france", practice, summary="Earlier.")
    retitle(group, edits.save_edit, practice, "Mine", revision=2)
    group.edit("france", practice, evidence="Later.")

    for expected in ((2, ("evidence",)), (3, ())):
        resumed = group.run(edits.resume_edit, "author", practice)
        assert (resumed.since, resumed.conflicts) == expected
