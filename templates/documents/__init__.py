"""The white paper's files: Markdown first, every other form made from it.

What needs a large library (Jinja, Markdown, Word) is imported where a paper is first
asked for, so that the bot starts without.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from datetime import date

from bot.domain.text import digest
from bot.domain.whitepaper import (
    BLANK,
    DRAFTING,
    Counts,
    Document,
    Edition,
    EditionState,
    Gap,
    GapKind,
    Picture,
    Snapshot,
    Stamp,
    Withheld,
    assemble,
    stamp,
)
from bot.domain.whitepaper.changes import between
from bot.domain.whitepaper.editions import Format
from templates.documents import words
from templates.documents.exporting import file_name
from templates.documents.own_templates import NONE, Custom
from templates.documents.pages import render_html


@dataclass(frozen=True, slots=True, kw_only=True)
class Draft:
    """One assembled edition.

    ``edition`` is ready to be stored, with a summary of what changed since the newest.
    """

    edition: Edition
    document: Document
    html: str
    pictures: tuple[Picture, ...] = ()

    @property
    def version(self) -> str:
        """The number of the edition, for example 0.3."""
        return self.edition.version

    @property
    def as_of(self) -> date:
        """The date printed on it."""
        return self.edition.as_of

    @property
    def markdown(self) -> str:
        """The paper itself; everything else is derived from it."""
        return self.edition.markdown

    @property
    def fingerprint(self) -> str:
        """What identifies the content without number and date."""
        return self.edition.fingerprint

    @property
    def sha256(self) -> str:
        """The checksum of the Markdown's bytes."""
        return self.edition.sha256

    @property
    def counts(self) -> Counts:
        """What was counted."""
        return self.document.counts

    @property
    def missing(self) -> tuple[str, ...]:
        """What it lacks, in plain sentences that are not escaped."""
        return missing_lines(self.document.missing)

    def files(self) -> dict[str, bytes]:
        """Return the files by name; the same edition gives the same bytes."""
        return {
            file_name(self.version, Format.MARKDOWN): self.markdown.encode(),
            file_name(self.version, Format.HTML): self.html.encode(),
        } | {picture.name: picture.content for picture in self.pictures}


def draft(
    snapshot: Snapshot,
    *,
    as_of: date,
    custom: Custom = NONE,
    draw: Callable[[Document, str], tuple[Picture, ...]] = lambda *_: (),
) -> Draft:
    """Assemble and write the paper. The same data give the same bytes.

    If nothing has changed since the newest edition, it comes out again with the same
    number and date; otherwise ``as_of`` is the date of a new one. ``custom`` are
    templates of the group's own; ``draw`` makes the pictures, which takes seconds and
    changes nothing in the Markdown.

    Raises:
        ConvenorError: one of those does not work with the group's data.
    """
    paper, newest = snapshot.paper, snapshot.newest
    document = assemble(snapshot, as_of=as_of)
    write = _writer(document, custom)
    fingerprint = digest(write(BLANK))
    if newest and newest.is_published and newest.fingerprint != fingerprint:
        # Work on the next edition has begun; what follows is a draft again.
        paper = replace(paper, status=DRAFTING) if paper.is_published else paper
        editions = (*snapshot.editions[:-1], replace(newest, state=EditionState.DRAFT))
        again = replace(snapshot, paper=paper, editions=editions)
        return draft(again, as_of=as_of, custom=custom, draw=draw)
    printed = stamp(snapshot.editions, fingerprint, first=paper.version, as_of=as_of)
    text = write(printed)
    pictures = (
        *draw(document, text),
        *(e for e in snapshot.pictures if e.name in text),
    )
    summary = between(newest.markdown, text).summary if newest else _first(document)
    edition = Edition(
        version=printed.version,
        as_of=printed.as_of,
        sha256=digest(text),
        fingerprint=fingerprint,
        summary=_published(document) if paper.is_published else summary,
        markdown=text,
    )
    page = render_html(
        text, title=document.title, language=paper.language, pictures=pictures
    )
    return Draft(edition=edition, document=document, html=page, pictures=pictures)


def render_markdown(document: Document, printed: Stamp) -> str:
    """Return the paper as Markdown, and nothing else of a draft."""
    return _writer(document, NONE)(printed)


def _writer(document: Document, custom: Custom) -> Callable[[Stamp], str]:
    from templates.documents import writing  # noqa: PLC0415 - not at the start

    return writing.writer(document, custom)


def _first(document: Document) -> str:
    return f"The first draft: {_contents(document)}."


def _published(document: Document) -> str:
    return f"Published with {_contents(document)}."


def _contents(document: Document) -> str:
    practices = words.count(document.counts.practices, "practice")
    advice = words.count(document.counts.recommendations, "recommendation")
    return f"{practices}, {advice}"


# So many names of things with the same hole are told.
_NAMED = 5


def missing_lines(gaps: Iterable[Gap]) -> tuple[str, ...]:
    """Return what is missing in the paper, one plain sentence each, not escaped."""
    return tuple(map(_sentence, gaps))


_SENTENCES = {
    GapKind.NO_OWNER: "{subject}: nobody has taken this section yet{due}.",
    GapKind.UNWRITTEN: "{subject} is still to be written{owner}.",
    GapKind.NO_PLACE: "The outline has no section “{subject}”, so none is printed.",
    GapKind.THEME_EMPTY: "No practice on {names}.",
    GapKind.CONTRADICTION: "{subject} says “{detail}”, but I count {count}.",
    GapKind.HEADING_TOO_HIGH: "{subject}: start headings inside it with ### or more.",
    GapKind.OPEN_FENCE: "{subject}: a code block is opened (```) and never closed.",
    GapKind.PICTURE_LINKED: "{subject}: the paper shows its own pictures only; a link "
    "stands for {names}.",
    GapKind.NO_EVIDENCE: "Resting on no practice of this paper: {names}.",
    GapKind.NO_ADDRESSEE: "Without an addressee: {names}.",
    GapKind.FEW_PRACTICES: "Resting on fewer than {count} practices: {names}.",
    GapKind.FEW_COUNTRIES: "Resting on fewer than {count} countries: {names}.",
    GapKind.EVIDENCE_WITHHELD: "{subject} names {which} not printed.",
    GapKind.OLD_FACTS: "Facts older than {count} years: {names}.",
    GapKind.NEVER_CITED: "Never cited by a recommendation: {names}.",
    GapKind.WITHHELD: "{practices} {reason}.",
}


def _sentence(gap: Gap) -> str:
    due = f"due {words.long_date(gap.due_on)}" if gap.due_on else ""
    owner = ", ".join(filter(None, [gap.detail, due]))
    return _SENTENCES[gap.kind].format(
        subject=gap.subject,
        names=words.first_of(gap.names or (gap.subject,), _NAMED),
        detail=gap.detail,
        count=gap.count,
        which=words.count(gap.count, "practice that is", "practices that are"),
        practices=words.count(gap.count, "practice is", "practices are"),
        reason=Withheld.said(gap.detail),
        owner=f" ({owner})" if owner else "",
        due=f" ({due})" if due else "",
    )
