"""Benchmarks the paper's formats against pandoc and WeasyPrint, and at scale."""

import gc
import itertools
import shutil
import subprocess
import tracemalloc
from dataclasses import replace
from functools import partial

from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.editions import BLANK, ExportFormat
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents import pages
from templates.whitepaper.documents.customising.template_sources import (
    NO_CUSTOM_TEMPLATES,
)
from templates.whitepaper.documents.export import export
from templates.whitepaper.documents.paper_markdown import markdown_writer

from support.paper.factories_paper import AS_OF, corpus_snapshot
from tools.timing import median, print_header, print_row

UNLIMITED_MEGABYTES = 100_000  # to measure what a long PDF needs
# The other tools are timed as whole processes; ours runs in the started bot.
BASELINES = (
    (ExportFormat.HTML, "pandoc paper.md -s --toc -o theirs.html", 0.5),
    (ExportFormat.DOCX, "pandoc paper.md --toc -o theirs.docx", 1),
    (ExportFormat.PDF, "weasyprint paper.html theirs.pdf", 0.15),
)


def with_practices(size):
    sample = corpus_snapshot()
    numbered = zip(range(1, size + 1), itertools.cycle(sample.practices[:20]))
    return replace(
        sample,
        practices=tuple(replace(practice, id=n, number=n) for n, practice in numbered),
    )


def bench_formats(folder, _rounds):
    """Build each format from the same Markdown; WeasyPrint gets our HTML."""
    snapshot = with_practices(200)
    draft = documents.build_draft(snapshot, as_of=AS_OF)
    (folder / "paper.md").write_text(draft.markdown, "utf-8")
    (folder / "paper.html").write_text(draft.html, "utf-8")
    gc.freeze()  # as the bot does
    print_header("200 practices, ms", "the other")
    print_row(
        "Markdown, beside the aim of 50 ms",
        50,
        median(partial(_markdown, snapshot), 9),
        1,
    )
    for export_format, command, aim in BASELINES:
        ours = median(partial(_run_uncached, export, draft.edition, export_format), 3)
        args = command.split()
        if shutil.which(args[0]):
            run = partial(
                subprocess.run, args, cwd=folder, check=True, capture_output=True
            )
            print_row(
                f"{export_format.name}, beside {args[0]}", median(run, 3), ours, aim
            )
        else:
            print(f"{export_format.name}: {ours:.0f} ms; install {args[0]} to compare")


def bench_scaling(_folder, _rounds):
    """Draft Markdown and HTML of 100 and of 10,000 practices."""
    (time, memory) = _cost(100, 5)
    (more_time, more_memory) = _cost(10_000, 1)
    print_header("draft of 10,000 practices, for each", "of 100")
    print_row("ms", time, more_time, 1)
    print_row("kB at the peak", memory, more_memory, 1)


def _cost(size, rounds):
    draft = partial(
        _run_uncached, partial(documents.build_draft, as_of=AS_OF), with_practices(size)
    )
    elapsed = median(draft, rounds)
    tracemalloc.start()
    draft()
    _, peak = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    return elapsed / size, peak / 1000 / size


def _markdown(snapshot):
    write = markdown_writer(assemble(snapshot, as_of=AS_OF), NO_CUSTOM_TEMPLATES)
    write(BLANK)


def _run_uncached(function, *args):
    pages._content.cache_clear()
    function(*args)
