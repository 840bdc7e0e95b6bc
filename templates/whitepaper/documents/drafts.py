"""The white paper's files. Markdown is the source of every other format.

Large libraries (Jinja, Markdown, Word) are imported on first use to keep start-up fast.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date

from bot.domain.common.text import digest
from bot.domain.whitepaper import DRAFTING, Edition, Picture, Snapshot
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.changes import compare_editions
from bot.domain.whitepaper.document import (
    Document,
    ExclusionReason,
    Gap,
    GapKind,
    PaperCounts,
)
from bot.domain.whitepaper.editions import (
    BLANK,
    ExportFormat,
    Stamp,
    next_publication,
    stamp,
)
from templates.common.words import count, first_of, long_date
from templates.whitepaper.documents.customising.template_sources import (
    NO_CUSTOM_TEMPLATES,
    CustomTemplates,
)
from templates.whitepaper.documents.export import export, file_name
from templates.whitepaper.documents.pages import (
    embed_pictures,
    read_front_matter,
    render_page,
)
lazy from templates.whitepaper.documents import paper_markdown


@dataclass(frozen=True, slots=True, kw_only=True)
class PaperDraft:
    """A newly built edition.

    ``edition`` is ready to be stored, and summarises the changes since the latest one.
    ``page`` is its HTML before the images are embedded.
    """

    edition: Edition
    document: Document
    page: str
    pictures: tuple[Picture, ...] = ()

    @property
    def version(self) -> str:
        """The edition number, for example 0.3."""
        return self.edition.version

    @property
    def as_of(self) -> date:
        """The date printed on the edition."""
        return self.edition.as_of

    @property
    def markdown(self) -> str:
        """The source from which all other formats are derived."""
        return self.edition.markdown

    @property
    def html(self) -> str:
        """The self-contained web page."""
        return embed_pictures(self.page, self.pictures).decode()

    @property
    def fingerprint(self) -> str:
        """A hash of the content, excluding edition number and date."""
        return self.edition.fingerprint

    @property
    def sha256(self) -> str:
        """The checksum of the Markdown."""
        return self.edition.sha256

    @property
    def counts(self) -> PaperCounts:
        """The paper's statistics."""
        return self.document.counts

    @property
    def missing(self) -> tuple[str, ...]:
        """The gaps in the paper, as unescaped sentences."""
        return describe_gaps(self.document.missing)

    def files(self, dialect: ExportFormat = ExportFormat.MARKDOWN) -> dict[str, bytes]:
        """Return the files by name; the same edition gives the same bytes."""
        page = embed_pictures(self.page, self.pictures)
        return {
            file_name(self.version, dialect): export(self.edition, dialect).content,
            file_name(self.version, ExportFormat.HTML): page,
        } | {picture.name: picture.content for picture in self.pictures}


def build_draft(
    snapshot: Snapshot,
    *,
    as_of: date,
    custom: CustomTemplates = NO_CUSTOM_TEMPLATES,
    draw: Callable[[Document, str], tuple[Picture, ...]] = lambda *_: (),
) -> PaperDraft:
    """Build a draft of the paper; the same data give the same bytes.

    If nothing has changed since the latest edition, its number and date are reused;
    otherwise the new edition is dated ``as_of``. ``custom`` holds the group's own
    templates. ``draw`` renders the charts, which takes seconds and does not affect the
    Markdown.

    Raises:
        ConvenorError: A custom template fails on the group's data.
    """
    paper = snapshot.paper
    newest = snapshot.newest
    document = assemble(snapshot, as_of=as_of)
    write = _writer(document, custom)
    fingerprint = digest(write(BLANK))
    is_changed = newest and newest.is_published and newest.fingerprint != fingerprint
    is_being_published = paper.version == next_publication(snapshot.editions)
    if paper.is_published and is_changed and not is_being_published:
        # The content has changed since publication, so this is a new draft.
        reopened = replace(snapshot, paper=replace(paper, status=DRAFTING))
        return build_draft(reopened, as_of=as_of, custom=custom, draw=draw)
    if newest and is_changed and is_being_published:
        # An unchanged paper differs only in having nothing new to report.
        again = replace(snapshot, paper=replace(paper, version=newest.version))
        write_again = _writer(assemble(again, as_of=as_of), custom)
        if digest(write_again(BLANK)) == newest.fingerprint:
            return build_draft(again, as_of=as_of, custom=custom, draw=draw)
    new_stamp = stamp(snapshot.editions, fingerprint, first=paper.version, as_of=as_of)
    text = write(new_stamp)
    pictures = (
        *draw(document, text),
        *(picture for picture in snapshot.pictures if picture.name in text),
    )
    edition = Edition(
        version=new_stamp.version,
        as_of=new_stamp.as_of,
        sha256=digest(text),
        fingerprint=fingerprint,
        summary=_summary(snapshot, document, text),
        markdown=text,
    )
    page = render_page(
        text, title=document.title, language=paper.language, pictures=pictures
    )
    return PaperDraft(edition=edition, document=document, page=page, pictures=pictures)


def stored_draft(
    edition: Edition, pictures: Sequence[Picture], today: Document
) -> PaperDraft:
    """Return a stored edition for its files; the document's records are today's."""
    facts, _ = read_front_matter(edition.markdown)
    document = replace(
        today, title=facts.title, group_name=facts.group, licence=facts.licence
    )
    page = render_page(
        edition.markdown, title=facts.title, language=facts.language, pictures=pictures
    )
    return PaperDraft(
        edition=edition, document=document, page=page, pictures=tuple(pictures)
    )


def _writer(document: Document, custom: CustomTemplates) -> Callable[[Stamp], str]:
    return paper_markdown.markdown_writer(document, custom)


def _summary(snapshot: Snapshot, document: Document, text: str) -> str:
    if snapshot.paper.is_published:
        return f"Published with {_contents(document)}."
    if snapshot.newest is None:
        return f"First draft: {_contents(document)}."
    return compare_editions(snapshot.redacted_text(snapshot.newest), text).summary


def _contents(document: Document) -> str:
    practices = count(document.counts.practices, "practice")
    return with_recommendations(practices, document.counts.recommendations)


def with_recommendations(text: str, number: int, *, separator: str = ", ") -> str:
    """Append the number of recommendations, unless it is 0: some may be in prose."""
    return f"{text}{separator}{count(number, 'recommendation')}" if number else text


# The maximum number of names listed for one gap.
_MAX_NAMES = 5


def describe_gaps(gaps: Iterable[Gap]) -> tuple[str, ...]:
    """Return one unescaped sentence for each gap in the paper."""
    return tuple(map(_sentence, gaps))


_SENTENCES = {
    GapKind.NO_OWNER: "{subject} has no owner yet{due}.",
    GapKind.UNWRITTEN: "{subject} hasn't been written yet{owner}.",
    GapKind.NO_PLACE: "The outline has no section for {subject}.",
    GapKind.THEME_EMPTY: "No practices on {names}.",
    GapKind.CONTRADICTION: "{subject} says “{detail}”, but the real count is {count}.",
    GapKind.HEADING_TOO_HIGH: "{subject}: start subheadings with ### or more.",
    GapKind.OPEN_FENCE: "{subject}: a code block (```) hasn't been closed.",
    GapKind.PICTURE_LINKED: "{subject}: external images appear as links: {names}.",
    GapKind.NO_EVIDENCE: "Not supported by any practice in this paper: {names}.",
    GapKind.NO_ADDRESSEE: "Not addressed to anyone: {names}.",
    GapKind.FEW_PRACTICES: "Supported by fewer than {count} practices: {names}.",
    GapKind.FEW_COUNTRIES: "Evidence from fewer than {count} countries: {names}.",
    GapKind.EVIDENCE_WITHHELD: "{subject} cites {which} not in the paper.",
    GapKind.OLD_FACTS: "Information more than {count} years old: {names}.",
    GapKind.NEVER_CITED: "Not cited by any recommendation: {names}.",
    GapKind.WITHHELD: "{practices} {reason}.",
    GapKind.LEFT_OUT: "Adopted, but left out by the editors: {names}.",
}


def _sentence(gap: Gap) -> str:
    due = f"due {long_date(gap.due_on)}" if gap.due_on else ""
    owner = ", ".join(filter(None, [gap.detail, due]))
    return _SENTENCES[gap.kind].format(
        subject=gap.subject,
        names=first_of(gap.names or (gap.subject,), _MAX_NAMES),
        detail=gap.detail,
        count=gap.count,
        which=count(gap.count, "practice that is", "practices that are"),
        practices=count(gap.count, "practice is", "practices are"),
        reason=ExclusionReason.said(gap.detail),
        owner=f" ({owner})" if owner else "",
        due=f" ({due})" if due else "",
    )
