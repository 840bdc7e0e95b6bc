"""A table cannot be added without saying how export and erasure treat it."""

import pytest
import sqlalchemy as sa
from pydantic import create_model

from bot.domain.common.personal_data.privacy import DataPurpose
from storage.tables.declarations import require_declared
from storage.tables.personal import (
    Author,
    Image,
    Mentioned,
    RetentionPolicy,
    SystemText,
    UserText,
)

POLICY = RetentionPolicy(DataPurpose.PAPER, "notes")


def declare(annotation, kind, *, on_delete=None, policy=POLICY):
    keys = [sa.ForeignKey("person.id", ondelete=on_delete)] if on_delete else []
    table = sa.Table("note", sa.MetaData(), sa.Column("value", kind, *keys))
    row_class = create_model("NoteRow", value=annotation)
    row_class.__kept__ = policy
    require_declared(table, row_class)


@pytest.mark.parametrize(
    ("annotation", "kind", "on_delete", "problem"),
    [
        (str, sa.String, None, "must be UserText"),
        (dict, sa.JSON, None, "must be UserText"),
        (UserText[SystemText[str]], sa.String, None, "must be UserText"),
        (Image[str], sa.String, None, "must be UserText"),
        (UserText[bytes], sa.LargeBinary, None, "must be Image"),
        (int, sa.Integer, "SET NULL", "must be AuthoredBy"),
        (Mentioned, sa.Integer, "CASCADE", "is deleted with its person"),
        (Author, sa.Integer, None, "needs a foreign key"),
    ],
)
def test_missing_or_false_declaration_is_refused(annotation, kind, on_delete, problem):
    with pytest.raises(TypeError, match=f"Table note: value {problem}"):
        declare(annotation, kind, on_delete=on_delete)


@pytest.mark.parametrize(
    "policy",
    [
        None,
        RetentionPolicy(DataPurpose.PAPER),
        RetentionPolicy(DataPurpose.PAPER, "notes", outside_groups="harmless"),
    ],
)
def test_table_about_people_must_be_within_reach(policy):
    declare(Author, sa.Integer, on_delete="SET NULL")

    with pytest.raises(TypeError, match="needs a"):
        declare(Author, sa.Integer, on_delete="SET NULL", policy=policy)
