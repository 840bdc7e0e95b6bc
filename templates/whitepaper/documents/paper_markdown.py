"""Renders a document as Markdown, escaping every value not typed as Markdown.

The templates in ``sections/`` hold the fixed text, one file per section of the outline.
Hand-written text never passes through a template: it is placed between its markers byte
for byte, apart from the summary's live parts and a published edition's numbers.
"""

import hashlib
import re
import traceback
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from datetime import date
from functools import cache
from pathlib import Path

from jinja2 import (
    ChoiceLoader,
    Environment,
    FileSystemLoader,
    FunctionLoader,
    StrictUndefined,
    TemplateError,
    TemplateSyntaxError,
    Undefined,
    pass_context,
)
from jinja2.runtime import Context
from jinja2.sandbox import ImmutableSandboxedEnvironment

from bot.domain.common.references import RecordKind, label
from bot.domain.practices import PracticeContent
from bot.domain.practices.lists import as_markdown
from bot.domain.recommendations import Recommendation
from bot.domain.whitepaper import TITLE_PAGE, Section, SectionMode, colours, prose
from bot.domain.whitepaper.automatic_text.highlights import overview_result
from bot.domain.whitepaper.document import CaseBox, Document, PrintedRecommendation
from bot.domain.whitepaper.editions import CHART_FILES, PublicationKind, Stamp
from bot.domain.whitepaper.models import SUMMARY
from bot.domain.whitepaper.numbering import Numbering
from templates.common import words as wording
from templates.common.rich_text import markdown_rich
from templates.common.text import (
    Markdown,
    markdown_block,
    markdown_inline,
    markdown_link,
    safe_url,
    yaml_string,
)
from templates.funding.facts import scheme_facts
from templates.whitepaper.documents import labels, layout, summaries, words
from templates.whitepaper.documents.customising.template_sources import (
    NO_CUSTOM_TEMPLATES,
    CustomTemplates,
)
from templates.whitepaper.documents.graphics import figures
from templates.whitepaper.documents.pages import DESIGN

FOLDER = Path(__file__).parent / "sections"
# Only these templates receive the edition number and date, so the others are rendered
# only once.
_STAMPED = (TITLE_PAGE, "colophon", "methodology")
_GENERATED = {
    *_STAMPED,
    *(SUMMARY, "state_of_play", "practices", "recommendations", "networks", "about"),
    *("coverage", "contributions", "annex_contributors", "annex_register"),
    *("annex_meetings", "annex_references", "annex_offers", "annex_schemes"),
}
_MIN_PRACTICES_FOR_CHART = 10
_MIN_PRACTICES_FOR_OVERVIEW = 5
_GAP = Markdown("**gap**")
_BLANK_LINES = re.compile(r"\n\n\n+")  # a literal prefix is faster to search
_STAMP = re.compile(r"\bstamp\b")
# The errors that a template expression can raise, apart from MemoryError.
_TEMPLATE_ERRORS = (
    *(TemplateError, ArithmeticError, AttributeError, LookupError),
    *(RecursionError, TypeError, ValueError),
)
_URL = re.compile(r"(?<!\S)(https?://\S*[\w/])(?!\S)")


def markdown_writer(
    document: Document, custom: CustomTemplates = NO_CUSTOM_TEMPLATES
) -> Callable[[Stamp], str]:
    """Return a function that renders the paper with a given edition number and date.

    Sections that use neither are rendered only once. The output is UTF-8, NFC, with LF
    line endings and one final LF.

    Raises:
        ConvenorError: A custom template fails on the group's data.
    """
    names = {TITLE_PAGE: TITLE_PAGE} | {
        section.key: section.template or section.key
        for section in document.sections
        if section.mode is not SectionMode.HANDWRITTEN
    }
    custom_sources = dict(custom.sources)
    stamped = {
        key
        for key, name in names.items()
        if (
            _STAMP.search(custom_sources[name])
            if name in custom_sources
            else name in _STAMPED
        )
    }
    texts = summaries.default_texts(document) | {
        section.key: summaries.printed_text(document, section)
        for section in document.sections
        if section.has_words
    }
    paper = _with_printed_summary(document, texts[SUMMARY])
    rendered = {
        key: _render_template(name, custom, paper=paper)
        for key, name in names.items()
        if key not in stamped
    }

    def write(stamp: Stamp) -> str:
        parts = {
            key: _render_template(names[key], custom, paper=paper, stamp=stamp)
            for key in stamped
        }
        body = "\n\n".join(layout.sections(document, rendered | parts, texts))
        head = front_matter(document, stamp, layout=PublicationKind.REPORT)
        return f"{head}\n\n{document.numbering.apply(body)}\n"

    return write


def _with_printed_summary(document: Document, text: str) -> Document:
    """Let templates see which recommendations the summary names, other than as news."""
    body = text.replace(document.summary_edits.news_in(text), "")
    sections = tuple(
        replace(section, body=body)
        if section.key == SUMMARY and section.has_words
        else section
        for section in document.sections
    )
    return replace(document, sections=sections)


def front_matter(document: Document, stamp: Stamp, **extra: str) -> str:
    """Return the YAML front matter."""
    metadata = {
        "title": document.title,
        "subtitle": words.subtitle(document),
        "group": document.group_name,
        "version": stamp.version,
        "snapshot": stamp.snapshot,
        "date": stamp.as_of.isoformat(),
        "status": document.status,
        "language": document.language,
        "licence": document.licence,
        "accent": colours.accent(document.accent),
        "design": DESIGN,
        **_pictures_checksum(document),
        **document.numbering.metadata,
        **extra,
    }
    lines = [f"{name}: {yaml_string(value)}" for name, value in metadata.items()]
    return "\n".join(["---", *lines, "---"])


def _pictures_checksum(document: Document) -> dict[str, str]:
    """Return a checksum of the images, so that replacing one makes a new edition."""
    if not document.pictures:
        return {}
    checksum = hashlib.sha256()
    for name in sorted(document.pictures):
        checksum.update(document.pictures[name].content)
    return {"pictures": checksum.hexdigest()[:12]}


def _render_template(
    name: str, custom: CustomTemplates, **values: Document | Stamp
) -> str:
    if name not in _GENERATED and name not in custom.names:
        return ""
    template = environment(custom).get_template(f"{name}.md")
    with template_errors(custom):
        return _BLANK_LINES.sub("\n\n", template.render(**values)).strip("\n")


@cache
def environment(custom: CustomTemplates = NO_CUSTOM_TEMPLATES) -> Environment:
    """Return the Jinja environment, sandboxed if the group has custom templates.

    Custom templates get the same values and escaping, but no access to the host
    (https://jinja.palletsprojects.com/en/stable/sandbox/).
    """
    env = (ImmutableSandboxedEnvironment if custom.sources else Environment)(
        loader=ChoiceLoader(
            [FunctionLoader(custom.get_source), FileSystemLoader(FOLDER)]
        ),
        # HTML escaping would be wrong here: finalize escapes for Markdown instead.
        autoescape=False,
        finalize=_escape,
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
        keep_trailing_newline=True,
        auto_reload=False,
    )
    env.filters |= {
        "block": markdown_block,
        "text": practice_text,
        "result": overview_result,
        "link": markdown_link,
        "address": safe_url,
        "anchor": layout.anchor,
        "titles": _titles,
        "addresses": _addresses,
        "opening": layout.opening_slot,
        "spelled": wording.spelled,
        "links": _links,
        "picture": _picture,
        "cited": _citations,
        "country": wording.country,
        "scheme_facts": scheme_facts,
        "dated": wording.partial_date,
        "count": wording.count,
        "series": wording.series,
        "inside": wording.inside,
        "lookup": lambda slug, table: wording.look_up(table, slug),
    }
    env.globals |= {"words": words, "labels": labels, "row": _row, "gap": _GAP}
    env.globals["heading"] = lambda level: Markdown("#" * level)
    env.tests |= {
        "named_in": _is_named_in,
        "repeating": prose.repeats,
        "worth_summing_up": lambda paper: (
            paper.counts.practices >= _MIN_PRACTICES_FOR_OVERVIEW
        ),
        "worth_charting": lambda paper: (
            paper.counts.practices >= _MIN_PRACTICES_FOR_CHART
        ),
    }
    return env


def practice_text(content: PracticeContent, name: str) -> Markdown:
    """Return a text field of a practice, keeping its author's formatting."""
    text = getattr(content, name)
    markdown = as_markdown(content, name)
    printed = markdown_rich(markdown) if markdown else markdown_block(text)
    return with_bold_subheadings(printed) if name == "description" else printed


def with_bold_subheadings(text: Markdown) -> Markdown:
    """Set in bold the subheadings that an author typed as plain lines."""
    lines = text.split("\n")
    headings = prose.subheadings(lines)
    if lines[0].rstrip() in headings:  # it must not run into a label
        lines = ["", "", *lines]
    for index, line in enumerate(lines):
        if line.rstrip() in headings:
            # With a bold colon, "Funding:" would be taken for the label of a field.
            heading = line.rstrip(": ")
            lines[index] = line.replace(heading, f"**{heading}**")
    return Markdown("\n".join(lines))


def _escape(value: object) -> str:
    """Format a value for output, escaping everything that is not Markdown."""
    if isinstance(value, str):
        return value if isinstance(value, Markdown) else markdown_inline(value)
    if isinstance(value, date):
        return wording.long_date(value)
    if isinstance(value, int | Undefined):  # Undefined raises a helpful error
        return str(value)
    message = f"A template can't print a value of type {type(value).__name__}."
    raise TypeError(message)


def _row(*cells: object) -> Markdown:
    """Return a table row, escaped so that no value can add cells."""
    return Markdown("".join(f"| {_escape(cell)} " for cell in cells) + "|")


def _numbering(context: Context) -> Numbering:
    paper = context.get("paper")
    return paper.numbering if isinstance(paper, Document) else Numbering()


@pass_context
def _titles(context: Context, items: Iterable[CaseBox | Recommendation]) -> Markdown:
    """List records by title, each followed by its linked reference."""
    numbering = _numbering(context)
    items = sorted(items, key=lambda item: numbering.position(item.ref))
    titles = (
        markdown_inline((item.content if isinstance(item, CaseBox) else item).title)
        + f" ({_link(item.ref)})"
        for item in items
    )
    return Markdown("; ".join(titles))


def _addresses(text: str) -> Markdown:
    """Return a line of text with its URLs turned into links."""
    parts = _URL.split(text)
    parts[::2] = [markdown_inline(part) for part in parts[::2]]
    parts[1::2] = [markdown_link(part) for part in parts[1::2]]
    return Markdown(" ".join(filter(None, parts)))


@pass_context
def _links(
    context: Context,
    items: Iterable[int | CaseBox | PrintedRecommendation | Recommendation],
) -> Markdown:
    """Return links to practices (by number or box) and recommendations."""
    refs = (
        label(RecordKind.PRACTICE, item) if isinstance(item, int) else item.ref
        for item in items
    )
    in_order = sorted(refs, key=_numbering(context).position)
    return Markdown(", ".join(map(_link, in_order)))


def _is_named_in(item: Recommendation, sections: Iterable[Section]) -> bool:
    """Whether the summary names a recommendation, or is composed and so covers it."""
    text = "".join(section.body or "" for section in sections if section.key == SUMMARY)
    is_named = re.search(rf"\b{item.ref}\b", text) or item.title in text
    return bool(is_named) or not text.strip()


def _link(ref: str) -> str:
    return f"[{ref}](#{ref.lower()})"


def _picture(document: Document, name: str) -> Markdown:
    """Return the Markdown for a chart or an image, or nothing if there is none."""
    if name in CHART_FILES:
        alt = figures.alt_text(document, name)
    else:
        alt = document.pictures[name].alt if name in document.pictures else ""
    return Markdown(f"![{markdown_inline(alt)}]({name})" if alt else "")


def _citations(numbers: Iterable[int | str]) -> Markdown:
    """Return links to references by number, or to records by name."""
    links = (
        _link(number) if isinstance(number, str) else f"[{number}](#ref-{number})"
        for number in numbers
    )
    return Markdown(", ".join(links))


@contextmanager
def template_errors(custom: CustomTemplates) -> Iterator[None]:
    """Convert an error in a custom template into a readable message.

    Raises:
        ConvenorError: With the innermost custom template and its line.
    """
    try:
        yield
    except _TEMPLATE_ERRORS as error:
        names_by_path = {custom.path_of(name): name for name in custom.names}
        # Jinja rewrites tracebacks to show template files and lines.
        frames = traceback.walk_tb(error.__traceback__)
        locations = [(frame.f_code.co_filename, line) for frame, line in frames]
        if isinstance(error, TemplateSyntaxError):
            locations = [(error.filename or "", error.lineno)]
        for path, line in reversed(locations):
            if path in names_by_path:
                raise custom.error_at(names_by_path[path], line, str(error)) from None
        raise
