"""Heavy jobs take turns, and a child that breaks the budget is ended."""

import os
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

from bot import sandbox
from bot.domain.whitepaper.editions import ExportFormat
from bot.memory import MemoryBudget, budget, when_queued
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents.export import pdf_and_word
from templates.whitepaper.documents.pdf import render_pdf

from support.paper.factories_paper import AS_OF
from support.paper.photos import practice_photos
from support.paper.young_group import young_group


def test_second_job_is_told_that_it_is_queued_and_runs_afterwards():
    own = MemoryBudget(notice_seconds=0)
    is_told = threading.Event()
    order = []

    def second():
        with when_queued(is_told.set), own.heavy_job():
            order.append("second")

    with ThreadPoolExecutor(1) as pool, own.heavy_job():
        pool.submit(second)
        assert is_told.wait(30)
        order.append("first")

    assert order == ["first", "second"]
    assert not own.is_busy


def test_small_job_does_not_wait_for_a_heavy_one():
    with budget.heavy_job():
        assert sandbox.run(os.getpid) != os.getpid()


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux reports the memory")
class TestLimit:
    def test_child_over_the_budget_is_killed(self):
        program = "import sys; held = b'x' * 100_000_000; sys.stdin.read()"
        command = [sys.executable, "-c", program]
        with subprocess.Popen(command, stdin=subprocess.PIPE) as child:  # noqa: S603
            watcher = threading.Thread(target=MemoryBudget(150).enforce, args=[child])
            watcher.start()

            assert child.wait(30) < 0
            watcher.join()

    def test_expendable_child_is_killed_first(self):
        own = MemoryBudget(1)
        command = [sys.executable, "-c", "input()"]
        with (
            subprocess.Popen(command, stdin=subprocess.PIPE) as parser,  # noqa: S603
            subprocess.Popen(command, stdin=subprocess.PIPE) as typesetter,  # noqa: S603
        ):
            own.count(parser, is_expendable=True)

            own.enforce(typesetter)

            # The budget is only enforced while the typesetter runs.
            assert parser.returncode < 0

    @pytest.mark.slow
    def test_paper_over_the_budget_still_gives_word(self, monkeypatch):
        edition = documents.build_draft(young_group(), as_of=AS_OF).edition
        monkeypatch.setattr(budget, "megabytes", 1)

        files, error = pdf_and_word(edition, ())

        assert [name.rpartition(".")[2] for name in files] == [ExportFormat.DOCX]
        assert "too long for the memory" in error


@pytest.mark.extended
@pytest.mark.parametrize(
    ("paragraphs", "photos", "is_large"), [(1, 5, False), (160, 0, True), (1, 6, True)]
)
def test_only_a_large_pdf_ends_the_idle_parser(paragraphs, photos, is_large):
    paper = documents.build_draft(young_group(), as_of=AS_OF).markdown
    parser = sandbox.run(os.getpid)
    paragraph = "The clusters compared their pilots. " * 20 + "\n\n"
    pictures = practice_photos(range(1, photos + 1), size=(120, 90))

    render_pdf(paper + paragraph * paragraphs, pictures=pictures)

    assert (sandbox.run(os.getpid) != parser) == is_large
