"""Times a draft in all its formats beside an earlier checkout.

Each checkout runs this file as a script, so it may use only what both of them have.
"""

import gc
import json
import statistics
from dataclasses import replace
from functools import partial

from bot.domain.whitepaper.editions import ExportFormat
from templates.whitepaper.documents.drafts import build_draft
from templates.whitepaper.documents.export import export

from tools.bench_papers import AS_OF, _run_uncached, with_practices
from tools.timing import median

SIZES = (12, 200)
PROCESSES = 5  # for each checkout, taking turns
KINDS = ("funding", "staff", "regulation")


def bench_draft(folder, _rounds, before=None):
    """Time Markdown, HTML, Word and PDF; every practice reports a shared obstacle."""
    from tools import checkouts  # noqa: PLC0415 - not in every checkout

    roots = checkouts.sides(folder, before).values()
    turns = [
        [json.loads(checkouts.run_in(root, __file__)) for root in roots]
        for _ in range(PROCESSES)
    ]
    checkouts.print_header("a draft in four formats, ms", before)
    for index, size in enumerate(SIZES):
        medians = (
            statistics.median(times[index] for times in side)
            for side in zip(*turns, strict=True)
        )
        checkouts.print_row(f"{size} practices", *medians)


def with_kind(practice):
    content = practice.content
    content = replace(content, difficulties=content.difficulties or "It took long.")
    if hasattr(content, "difficulty_kinds"):
        kind = KINDS[practice.number % len(KINDS)]
        content = replace(content, difficulty_kinds=(kind,))
    return replace(practice, content=content)


def write(snapshot):
    draft = build_draft(snapshot, as_of=AS_OF)
    for form in (ExportFormat.DOCX, ExportFormat.PDF):
        export(draft.edition, form, pictures=draft.pictures)


def measure(size):
    snapshot = with_practices(size)
    practices = tuple(map(with_kind, snapshot.practices))
    # The sample's written analysis would take the place of the automatic one.
    sections = tuple(replace(each, body=None) for each in snapshot.paper.sections)
    paper = replace(snapshot.paper, sections=sections)
    snapshot = replace(snapshot, practices=practices, paper=paper)
    gc.freeze()  # as the bot does
    return median(partial(_run_uncached, write, snapshot), 3)


if __name__ == "__main__":
    print(json.dumps([measure(size) for size in SIZES]))
