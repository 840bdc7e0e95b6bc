"""Nothing holds on to a paper's pictures once its files are written."""

import subprocess
import sys
import tempfile
import weakref

from bot.memory import MemoryBudget
from templates.common.typesetter import typeset
from templates.whitepaper.documents.pages import render_content

from support.paper.photos import practice_photos


def test_cached_page_keeps_no_picture():
    (picture,) = practice_photos([1], (120, 90))
    before = sys.getrefcount(picture), sys.getrefcount(picture.content)

    render_content("![A ward](p-1.jpg)", [picture])

    after = sys.getrefcount(picture), sys.getrefcount(picture.content)
    assert after == before


def test_budget_lets_go_of_a_finished_child_and_its_output():
    budget = MemoryBudget()
    with subprocess.Popen([sys.executable, "-c", ""]) as child:
        reference = weakref.ref(child)

    budget.enforce(child)
    del child

    assert reference() is None


def test_typesetter_leaves_no_picture_on_disk(tmp_path, monkeypatch):
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))

    typeset({"main.typ": "#panic()"}, timestamp=0, images={"a.jpg": b"photo"})

    assert not [*tmp_path.iterdir()]


def test_unusable_temporary_folder_fails_only_the_pdf(tmp_path, monkeypatch):
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path / "missing"))

    failure = typeset({"main.typ": ""}, timestamp=0, images={"a.jpg": b"photo"})

    assert failure.message.startswith("Temporary files")
