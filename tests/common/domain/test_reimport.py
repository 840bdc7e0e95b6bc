"""Finding the edited cells of an exported table."""

import pytest

from bot.domain.common.files import reimport


@pytest.mark.parametrize(
    ("exported", "returned", "is_edited"),
    [
        ("2021-03-04", "03/04/2021", False),
        ("2021-04-03", "03/04/2021", False),
        ("2021-03", "Mar-21", False),
        ("2021-05-06", "03/04/2021", True),
        ("2021", "03/04/2021", True),
        ("2024", "postponed from 2024", True),
        # The examples in the error message.
        ("2021", "ongoing", True),
        ("2021-03-15", "ongoing", True),
    ],
)
def test_date_is_unchanged_only_if_it_can_be_read_as_exported(
    exported, returned, is_edited
):
    data = f"ref,start\nP-1,{returned}\n".encode()
    before = {"P-1": {"ref": "P-1", "start": exported, reimport.VERSION: "1"}}

    (row,) = reimport.read(data, ["ref", "start"], before)

    assert bool(row.edits) is is_edited
