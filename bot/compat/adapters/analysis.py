"""The released functions for an analysis that was stored with its generated lines."""

from collections.abc import Iterable
from datetime import date

from bot.domain.whitepaper import Snapshot
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.automatic_text.live_text import line_checksums
from bot.domain.whitepaper.document import Document
from bot.domain.whitepaper.models import ANALYSIS
from bot.paper_import.analysis import PrintedAnalysis
from bot.paper_import.sections import SectionText
from templates.whitepaper.documents import analysis


def stored_text(paper: Document) -> str:
    """Return the analysis as it was last saved."""
    return "".join(part.body or "" for part in paper.sections if part.key == ANALYSIS)


def refreshed(paper: Document, body: str, kept: Iterable[str] = ()) -> str:
    """Return a written analysis with today's table and quotations."""
    return analysis.printed(paper, paper.analysis_text(body)) if body.strip() else body


def checksums(paper: Document, edited: str = "") -> set[str]:
    """Return the checksums of the generated lines."""
    return line_checksums(analysis.default_text(paper).split("\n"))


def with_current_analysis(text: SectionText, snapshot: Snapshot) -> SectionText:
    """Return a file's analysis in the form in which it is merged and stored."""
    if text.section is None or text.section.key != ANALYSIS:
        return text
    paper = assemble(snapshot, as_of=date.max)
    stored = paper.analysis_text(stored_text(paper))
    return PrintedAnalysis(text.region.body, stored).as_commentary(text)
