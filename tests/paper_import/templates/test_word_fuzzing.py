"""Word import reports every change or loss, for any mix of Word features.

Every word of a generated text is unique, so each can be traced in the output.
"""

import random
import re
from itertools import count

import pytest

from bot.domain.whitepaper.markup.markers import Region, split_regions
from bot.paper_import.manuscript import from_word, split_chapters
from templates.whitepaper.documents.pages import parse_html
from templates.whitepaper.documents.sanitised_html import render_handwritten
from templates.whitepaper.documents.word_export.word import render_docx

from support.paper import word_builder as w
from support.paper.printed_paper import paper
from support.paper.word_builder import WordBuilder, cell, item, para, row, run, table
from support.paper.word_editor import reimport_word

pytestmark = pytest.mark.extended

_WORD = re.compile(r"w\d+x")
_SUFFIXES = [
    "",
    "",
    "",
    "*",
    "_",
    "|",
    "[",
    "]",
    "<b",
    "#",
    "`",
    "\\",
    "&amp;",
    "!",
    "ł",
]
_FORMATS = [
    "",
    "",
    "<w:b/>",
    "<w:i/>",
    "<w:strike/>",
    '<w:vertAlign w:val="subscript"/>',
]


class RandomAuthor:
    """Generates random Word content, and records what Word would show of it."""

    def __init__(self, seed, word):
        self.chance = random.Random(seed)  # noqa: S311 - no secret
        self.word = word
        self.numbers = count()
        self.shown = []
        self.unreadable = []
        self.hidden = []
        self.struck = []
        self.suggested = []
        self.columns = {}
        self.labels = {}
        self.counters = {w.NUMBERS: 0, w.LETTERS: 0}

    def new(self, bucket=None):
        text = f"w{next(self.numbers)}x{self.chance.choice(_SUFFIXES)}"
        (self.shown if bucket is None else bucket).append(text)
        return f"{text} "

    def formatted(self):
        form = self.chance.choice(_FORMATS)
        return run(self.new(self.struck if "strike" in form else None), form)

    def inline(self, *, has_notes=True):
        kinds = [
            self.formatted,
            self.formatted,
            lambda: run(self.new(self.hidden), "<w:vanish/>"),
            lambda: w.simple_field("SEQ Table", self.new()),
            lambda: w.field(r'HYPERLINK "https://example.org" \l "a"', self.new()),
            lambda: f"<w:smartTag>{run(self.new())}</w:smartTag>",
            lambda: f"<w:sdt><w:sdtContent>{run(self.new())}</w:sdtContent></w:sdt>",
            lambda: f"<w:future>{run(self.new(self.unreadable))}</w:future>",
            lambda: w.tracked("del", self.new()),
            lambda: w.tracked("ins", self.new(self.suggested)),
            lambda: "<w:r><w:cr/></w:r>",
        ]
        if has_notes:
            kind = self.chance.choice(["footnote", "endnote"])
            kinds.append(lambda: self.word.note(self.line(has_notes=False), kind=kind))
        return self.chance.choice(kinds)()

    def line(self, **options):
        first = run(self.new())
        more = range(self.chance.randrange(4))
        return first + "".join(self.inline(**options) for _ in more)

    def item(self):
        numbering = self.chance.choice([*self.counters])
        at = len(self.shown)
        self.counters[numbering] = number = self.counters[numbering] + 1
        markup = item(numbering, self.line())
        label = f"{number}." if numbering == w.NUMBERS else f"{chr(96 + number)})"
        self.labels[_WORD.match(self.shown[at])[0]] = label
        return markup

    def table(self):
        rows = [row(*(self.cell(at) for at in range(4)))]
        for _ in range(3):
            at = skip = self.chance.choice([0, 0, 1, 2])
            cells = []
            while at < 4:
                span = self.chance.randint(1, min(2, 4 - at))
                is_continued = self.chance.random() < 0.2
                empty = cell(span=span, merge="continue")
                cells.append(empty if is_continued else self.cell(at, span))
                at += span
            rows.append(row(*cells, skip=skip))
        return table(*rows) + para()

    def cell(self, column, span=1):
        at = len(self.shown)
        markup = cell(para(self.line()), span=span, merge="restart")
        self.columns[_WORD.match(self.shown[at])[0]] = column
        return markup

    def blocks(self):
        kinds = [
            lambda: para(self.line()),
            lambda: para(self.line(), style="Quote"),
            lambda: w.heading(self.new(), 2) + para(self.line()),
            lambda: para(self.line(), w.text_box(para(self.line(has_notes=False)))),
            lambda: item(w.BULLETS, self.line(), level=self.chance.randrange(2)),
            self.item,
            self.item,
            self.table,
        ]
        return [self.chance.choice(kinds)() for _ in range(20)]

    def check(self, markdown, losses, notes):
        page = parse_html(render_handwritten(markdown, "key").html)
        printed = page.text()
        reported = " ".join(loss.text for loss in losses)
        suggested = " ".join(note.after for note in notes)
        assert [text for text in self.shown if printed.count(text) != 1] == []
        live = printed
        for element in (*page.find("s"), *page.find("del")):
            live = live.replace(element.text(), "")
        assert [text for text in self.struck if text in live] == []
        for words, report in (
            (self.hidden + self.unreadable, reported),
            (self.suggested, suggested),
        ):
            ids = {_WORD.match(text)[0] for text in words}
            assert ids <= {*_WORD.findall(report)}
            assert ids.isdisjoint(_WORD.findall(printed))
        assert self.columns.items() <= dict(_columns(page)).items()
        assert self.labels.items() <= dict(_labels(page)).items()


def _columns(page):
    for line in page.find("tr"):
        for at, element in enumerate(line.elements()):
            yield from ((word, at) for word in _WORD.findall(element.text()))


def _labels(page):
    for element in page.find("p"):
        if match := re.match(r"(\w+[.)]) (w\d+x)", element.text()):
            yield match[2], match[1]
    for numbered in page.find("ol"):
        start = int(numbered.attributes.get("start", 1))
        for number, element in enumerate(numbered.elements(), start):
            yield _WORD.search(element.text())[0], f"{number}."


@pytest.fixture(scope="module")
def markdown():
    return paper("The start.")


@pytest.mark.parametrize("seed", range(12))
def test_reimported_draft_loses_nothing_silently(markdown, seed):
    author = RandomAuthor(seed, WordBuilder(render_docx(markdown).content))

    result = reimport_word(
        author.word.save(*author.blocks(), after="The start."), markdown
    )

    regions = {
        region.key: region.body
        for region in split_regions(result.markdown)
        if isinstance(region, Region)
    }
    author.check(regions["analysis"], result.losses, result.notes)


@pytest.mark.parametrize("seed", range(12, 24))
def test_imported_manuscript_loses_nothing_silently(seed):
    author = RandomAuthor(seed, WordBuilder())
    blocks = w.heading("One"), para("Text."), w.heading("Two"), *author.blocks()

    source = from_word(author.word.save(*blocks))

    result, losses = split_chapters(source, "paper")
    author.check(result.chapters[1].body, losses, source.notes)
