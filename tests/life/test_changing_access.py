"""People keep the access that they are given, and see nothing beyond it."""

import pytest

from life.people import SlackPerson
from life.rules import membership, paper, practices

pytestmark = pytest.mark.slow


@pytest.fixture
def group(new_group):
    with new_group() as group:
        membership.found_group(group)
        yield group


def test_slack_guest_keeps_the_role_that_the_chair_gives_them(group):
    guest = SlackPerson(group, is_restricted=True)

    group.chair.type("/sig members change").submit(person=guest.account, role="editor")

    assert guest.role == "editor"


def test_preview_hides_later_edits_to_a_practice_that_a_member_cannot_read(group):
    chair = group.chair
    author = group.people[2]
    reader = group.people[3]
    practices.share(author, what="Nurses call care homes at night.")
    chair.type("/practice accept P-1")
    paper.draft(group)
    (draft,) = (f for f in group.workspace.files.values() if f.name.endswith(".md"))
    chair.upload(draft.name, draft.data.replace(b"at night", b"in secret"))
    chair.press("Import")
    chair.type("/practice reopen P-1")
    chair.type("/practice review").press("Request changes").submit()

    reader.upload(draft.name, draft.data.replace(b"at night", b"on Sundays"))

    assert "P-1 has changed since this draft" in reader.last.reply
    assert "secret" not in reader.last.reply
