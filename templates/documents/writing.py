"""The Markdown: a document written out, every value escaped unless its type says not.

The templates in ``sections/`` hold the fixed prose, one file per section of the
outline. Hand-written bodies never pass through a template: they are put between
their markers byte for byte.
"""

import re
import traceback
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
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
)
from jinja2.sandbox import ImmutableSandboxedEnvironment

from bot.domain.practices import PracticeContent
from bot.domain.recommendations import Recommendation
from bot.domain.references import Kind, label
from bot.domain.whitepaper import (
    TITLE_PAGE,
    Document,
    Section,
    SectionMode,
    Stamp,
    prose,
)
from bot.domain.whitepaper.document import Advice, CaseBox
from bot.domain.whitepaper.editions import Publication
from bot.domain.whitepaper.values import SUMMARY
from templates import labels
from templates.documents import composing, layout, pictures, words
from templates.documents.own_templates import NONE, Custom
from templates.rich import markdown_rich
from templates.text import (
    Markdown,
    link,
    markdown_block,
    markdown_inline,
    markdown_link,
)
from templates.text import yaml_string as quoted

FOLDER = Path(__file__).parent / "sections"
# Only these are given number and date, so that everything else is written once.
_STAMPED = (TITLE_PAGE, "colophon", "methodology")
_GENERATED = {
    *_STAMPED,
    *(SUMMARY, "state_of_play", "practices", "recommendations", "networks", "about"),
    *("coverage", "contributions", "annex_contributors", "annex_register"),
    *("annex_meetings", "annex_references", "annex_offers", "annex_schemes"),
}
_FEWEST_TO_CHART = 10
_GAP = Markdown("**gap**")
_BLANK_LINES = re.compile(r"\n\n\n+")  # with its beginning spelt out it is found fast
_STAMP = re.compile(r"\bstamp\b")
# Whatever an expression in a template can raise; memory and keyboard are not among it.
_TROUBLE = (
    *(TemplateError, ArithmeticError, AttributeError, LookupError),
    *(RecursionError, TypeError, ValueError),
)
_ADDRESS = re.compile(r"(?<!\S)(https?://\S*[\w/])(?!\S)")


def writer(document: Document, custom: Custom = NONE) -> Callable[[Stamp], str]:
    """Return what writes the paper under a stamp; most of it is written only once.

    That is UTF-8 text, NFC, LF, with one LF at the end.

    Raises:
        ConvenorError: a template of the group's own does not work with its data.
    """
    names = {TITLE_PAGE: TITLE_PAGE} | {
        section.key: section.template or section.key
        for section in document.sections
        if section.mode is not SectionMode.HANDWRITTEN
    }
    own = dict(custom.sources)
    stamped = {
        key
        for key, name in names.items()
        if (_STAMP.search(own[name]) if name in own else name in _STAMPED)
    }
    written = {
        key: _generated(name, custom, paper=document)
        for key, name in names.items()
        if key not in stamped
    }

    composed = composing.texts(document)

    def write(printed: Stamp) -> str:
        parts = {
            key: _generated(names[key], custom, paper=document, stamp=printed)
            for key in stamped
        }
        body = layout.sections(document, written | parts, composed)
        head = front_matter(document, printed, layout=Publication.REPORT)
        return "\n\n".join([head, *body]) + "\n"

    return write


def front_matter(document: Document, printed: Stamp, **more: str) -> str:
    """Return the facts at the head of the Markdown."""
    facts = {
        "title": document.title,
        "subtitle": words.subtitle(document),
        "group": document.group_name,
        "version": printed.version,
        "snapshot": printed.snapshot,
        "date": printed.as_of.isoformat(),
        "status": document.status,
        "language": document.language,
        "licence": document.licence,
        **more,
    }
    lines = [f"{name}: {quoted(value)}" for name, value in facts.items()]
    return "\n".join(["---", *lines, "---"])


def _generated(name: str, custom: Custom, **values: Document | Stamp) -> str:
    if name not in _GENERATED and name not in custom.names:
        return ""
    template = environment(custom).get_template(f"{name}.md")
    with explained(custom):
        return _BLANK_LINES.sub("\n\n", template.render(**values)).strip("\n")


@cache
def environment(custom: Custom = NONE) -> Environment:
    """Return what renders templates; those of a group's own are run in a sandbox.

    They see the same values with the same escaping, and nothing of the machine
    (https://jinja.palletsprojects.com/en/stable/sandbox/).
    """
    made = (ImmutableSandboxedEnvironment if custom.sources else Environment)(
        loader=ChoiceLoader([FunctionLoader(custom.found), FileSystemLoader(FOLDER)]),
        # HTML escaping would be wrong here: finalize escapes for Markdown instead.
        autoescape=False,
        finalize=_escape,
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
        keep_trailing_newline=True,
        auto_reload=False,
    )
    made.filters |= {
        "block": markdown_block,
        "text": _text,
        "link": markdown_link,
        "address": link,
        "anchor": layout.anchor,
        "titles": _titles,
        "addresses": _addresses,
        "opening": layout.opening_slot,
        "spelled": words.spelled,
        "links": _links,
        "picture": _picture,
        "cited": _cited,
        "country": words.country,
        "dated": words.partial_date,
        "count": words.count,
        "series": words.series,
        "inside": words.inside,
        "lookup": lambda slug, table: words.look_up(table, slug),
    }
    made.globals |= {"words": words, "labels": labels, "row": _row, "gap": _GAP}
    made.globals["heading"] = lambda level: Markdown("#" * level)
    made.tests |= {
        "named_in": _is_named_in,
        "repeating": prose.repeats,
        "worth_charting": lambda paper: paper.counts.practices >= _FEWEST_TO_CHART,
    }
    return made


def _text(content: PracticeContent, name: str) -> Markdown:
    """Return a text of a practice, formatted where its author formatted it."""
    text = getattr(content, name)
    return markdown_rich(text) if name in content.formatted else markdown_block(text)


def _escape(value: object) -> str:
    """Write one value: Markdown as it is, everything else escaped."""
    if isinstance(value, str):
        return value if isinstance(value, Markdown) else markdown_inline(value)
    if isinstance(value, date):
        return words.long_date(value)
    if isinstance(value, int | Undefined):  # that raises, and says what is lacking
        return str(value)
    message = f"A template may not print {type(value).__name__}."
    raise TypeError(message)


def _row(*cells: object) -> Markdown:
    """Return one row of a table; every row has the cells it is given, no more."""
    return Markdown("".join(f"| {_escape(cell)} " for cell in cells) + "|")


def _titles(items: Iterable[CaseBox | Recommendation]) -> Markdown:
    """Return records by title, each with a link that shows its number."""
    found = (
        f"{markdown_inline((e.content if isinstance(e, CaseBox) else e).title)} "
        f"({_link(e.ref)})"
        for e in items
    )
    return Markdown("; ".join(found))


def _addresses(text: str) -> Markdown:
    """Return a line of text in which web addresses are links."""
    parts = _ADDRESS.split(text)
    parts[::2], parts[1::2] = (
        [markdown_inline(each) for each in parts[::2]],
        [markdown_link(each) for each in parts[1::2]],
    )
    return Markdown(" ".join(filter(None, parts)))


def _links(items: Iterable[int | CaseBox | Advice | Recommendation]) -> Markdown:
    """Return links to practices (by number or box) and recommendations."""
    refs = (label(Kind.PRACTICE, e) if isinstance(e, int) else e.ref for e in items)
    return Markdown(", ".join(map(_link, refs)))


def _is_named_in(item: Recommendation, sections: Iterable[Section]) -> bool:
    """Whether the summary names a recommendation, or is composed and so covers it."""
    text = "".join(each.body or "" for each in sections if each.key == SUMMARY)
    is_named = re.search(rf"\b{item.ref}\b", text) or item.title in text
    return bool(is_named) or not text.strip()


def _link(ref: str) -> str:
    return f"[{ref}](#{ref.lower()})"


def _picture(document: Document, name: str) -> Markdown:
    """Return a picture of the paper, or nothing where it would show nothing."""
    words_of = pictures.descriptions(document).get(name)
    return Markdown(f"![{markdown_inline(words_of)}]({name})" if words_of else "")


def _cited(numbers: Iterable[int | str]) -> Markdown:
    """Return links to references by number, or to records by name."""
    links = (_link(e) if isinstance(e, str) else f"[{e}](#ref-{e})" for e in numbers)
    return Markdown(", ".join(links))


@contextmanager
def explained(custom: Custom) -> Iterator[None]:
    """Turn what goes wrong in a template of the group's own into a sentence.

    Raises:
        ConvenorError: something did, with the innermost such file and its line.
    """
    try:
        yield
    except _TROUBLE as error:
        known = {custom.path_of(each): each for each in custom.names}
        # Jinja makes the traceback speak of the template, with its lines.
        frames = traceback.walk_tb(error.__traceback__)
        places = [(frame.f_code.co_filename, line) for frame, line in frames]
        if isinstance(error, TemplateSyntaxError):
            places = [(error.filename or "", error.lineno)]
        for path, line in reversed(places):
            if path in known:
                raise custom.mistake(known[path], line, str(error)) from None
        raise
