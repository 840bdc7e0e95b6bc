"""Rewrites a Word file's XML to the plain constructs that ``body`` reads.

Anything without a plain equivalent is reported as a loss in the import preview.
"""

import re
from collections.abc import Callable, Collection, Iterable, Iterator
from copy import deepcopy
from itertools import groupby

from bot.documents import symbols
from bot.documents.archive import MC, A, M, R, W, Xml
from bot.documents.word.equations import equation_text
from bot.documents.word.package import (
    VAL,
    WordPackage,
    add,
    child,
    is_on,
    make_run,
    number,
    replace_element,
    text_of,
    value,
)
from bot.domain.common.files.documents import BLANK_CONTROL
from bot.domain.whitepaper.paper_import.reimport import Loss, LossKind

INSERTED = (f"{W}ins", f"{W}moveTo")
DELETED = (f"{W}del", f"{W}moveFrom")
_DRAWING = "{http://schemas.openxmlformats.org/drawingml/2006/"
_PICTURE = f"{_DRAWING}picture}}pic"
_FRAME = f"{_DRAWING}wordprocessingDrawing}}"
_CHARTS = ("{*}chart", f"{_DRAWING}diagram}}relIds")
_CONTENT = (f"{W}txbxContent", _PICTURE, *_CHARTS)
_BLOCKS = (f"{W}p", f"{W}tbl")
_CONTROLS = (f"{W}sdt", f"{W}sdtContent", f"{W}customXml")
_FIELD_WORD = re.compile(r'"([^"]*)"?|(\S+)')
# These fields store no result: Word draws them from their instruction.
_SHOWS_INSTRUCTION = re.compile(r"\s*(?:EQ|SYMBOL|MACROBUTTON|GOTOBUTTON)\s")
# Word adds a grid column wherever the borders of two rows are slightly misaligned.
_SLIVER_TWIPS = 200
_MAX_COLUMNS = 63  # Word's own limit
_CROP_THRESHOLD = 2000  # thousandths of a per cent


def simplify(
    package: WordPackage, *, accept: bool, authors: Collection[str] | None = None
) -> list[Loss]:
    """Rewrite the text and the notes; tracked changes are accepted or rejected.

    With ``authors``, only their changes are accepted.
    """

    def is_accepted(change: Xml) -> bool:
        return accept and (authors is None or change.get(f"{W}author", "") in authors)

    losses = list[Loss]()
    for story in package.stories:
        _choose_alternatives(story)
        _remove_prompts(story)  # before a join can move real text in beside one
        _resolve_changes(story, is_accepted)
        losses += _remove_hidden(story, package)
        losses += _flatten_drawings(story, package)
        losses += _write_equations(story)
        losses += _rewrite_fields(story)
        _rewrite_runs(story, package)
        _join_drop_caps(story)
        _normalise_tables(story)
    return losses


def _choose_alternatives(story: Xml) -> None:
    """Keep one of the alternatives that Word stores for old and new readers."""
    for element in reversed([*story.iter(f"{MC}AlternateContent")]):
        new = element.find(f"{MC}Choice")
        old = element.find(f"{MC}Fallback")
        has_content = new is not None and next(new.iter(*_CONTENT), None) is not None
        chosen = new if has_content or old is None else old
        replace_element(element, *(() if chosen is None else chosen))


def _remove_prompts(story: Xml) -> None:
    """Remove what a content control shows until it is filled in."""
    for flag in filter(is_on, [*story.iter(f"{W}showingPlcHdr")]):
        control = next(flag.iterancestors(f"{W}sdt"), None)
        # Ours have no prompt, so their text counts even if the flag was left on.
        if control is None or value(control, "sdtPr", "tag") == BLANK_CONTROL:
            continue
        for node in [*control.iter(f"{W}t", f"{W}drawing")]:
            # A control inside it may have been filled in.
            if next(node.iterancestors(f"{W}sdt"), None) is control:
                replace_element(node)


def _resolve_changes(story: Xml, is_accepted: Callable[[Xml], bool]) -> None:
    for element in [*story.iter(f"{W}rPrChange", f"{W}pPrChange")]:
        current = element.getparent()
        marks = [*current.iterchildren(f"{W}rPr", *INSERTED, *DELETED)]
        before = [old for properties in element for old in properties]
        if is_accepted(element):
            current[:] = [node for node in current if node is not element]
        else:
            current[:] = [*before, *marks]
    additions = (*INSERTED, f"{W}cellIns")
    for element in [*story.iter(*additions, *DELETED, f"{W}cellDel")]:
        parent = element.getparent()
        if (element.tag in additions) == is_accepted(element):
            replace_element(element, *element)
        elif parent.tag in {f"{W}trPr", f"{W}tcPr"}:
            replace_element(parent.getparent())
        else:
            replace_element(element)
            if parent.tag == f"{W}rPr" and parent.getparent().tag == f"{W}pPr":
                _join_next(parent.getparent().getparent())
    for old, new in (("delText", "t"), ("delInstrText", "instrText")):
        for element in [*story.iter(W + old)]:
            element.tag = W + new


def _join_next(paragraph: Xml) -> None:
    """Move a paragraph's content to the start of the paragraph after it."""
    following = next(_following_blocks(paragraph), None)
    if following is not None and following.tag == f"{W}p":
        at = 0 if child(following, "pPr") is None else 1  # the properties stay first
        following[at:at] = [
            element for element in paragraph if element.tag != f"{W}pPr"
        ]
        replace_element(paragraph)


def _following_blocks(element: Xml) -> Iterator[Xml]:
    """Yield the later paragraphs and tables of a cell or story, across controls."""
    yield from _blocks_in(element.itersiblings())
    parent = element.getparent()
    if parent is not None and parent.tag in _CONTROLS:
        yield from _following_blocks(parent)


def _blocks_in(elements: Iterable[Xml]) -> Iterator[Xml]:
    for element in elements:
        if element.tag in _BLOCKS:
            yield element
        elif element.tag in _CONTROLS:
            yield from _blocks_in(element)


def _property(
    run: Xml, name: str, package: WordPackage, style: str | None = None
) -> Xml:
    """Return a run's property: its own, its style's or its paragraph style's."""
    sources = (
        run,
        *package.styles(value(run, "rPr", "rStyle")),
        *package.styles(style),
    )
    candidates = (child(source, "rPr", name) for source in sources)
    return next((element for element in candidates if element is not None), None)


def _remove_hidden(story: Xml, package: WordPackage) -> Iterator[Loss]:
    def is_hidden(run: Xml) -> bool:
        style = value(next(run.iterancestors(f"{W}p"), None), "pPr", "pStyle")
        return is_on(_property(run, "vanish", package, style))

    parts = (story, *package.parts("styles"))
    if all(next(part.iter(f"{W}vanish"), None) is None for part in parts):
        return
    runs = [
        (run.getparent(), is_hidden(run), run) for run in story.iter(f"{W}r", f"{M}r")
    ]
    for (_, hidden), group in groupby(runs, lambda entry: entry[:2]):
        if hidden:
            removed = story.makeelement(f"{W}p")
            for *_, run in group:
                # A field that is only partly hidden still has to begin and end.
                removed.extend(
                    [element for element in run if element.tag != f"{W}fldChar"]
                )
            kinds = (f"{W}drawing", f"{W}footnoteReference", f"{W}endnoteReference")
            if text_of(removed) or next(removed.iter(*kinds), None) is not None:
                yield Loss(LossKind.HIDDEN, text_of(removed))


def _flatten_drawings(story: Xml, package: WordPackage) -> Iterator[Loss]:
    """Move the text of text boxes and SmartArt below its paragraph; report charts."""
    for drawing in reversed([*story.iter(f"{W}drawing", f"{W}pict", f"{W}object")]):
        paragraph = next(drawing.iterancestors(f"{W}p"), drawing)
        if drawing.find(f"*/{_FRAME}docPr[@hidden='1']") is not None:
            replace_element(drawing)
            yield Loss(LossKind.HIDDEN, text_of(drawing) or _name(drawing))
            continue
        blocks = [block for box in drawing.iter(f"{W}txbxContent") for block in box]
        for chart in drawing.iter(*_CHARTS):
            part = package.part(chart.get(f"{R}id") or chart.get(f"{R}dm") or "none")
            lines = [] if part is None else [*map(text_of, part.iter(f"{A}p"))]
            if chart.get(f"{R}dm") and any(lines):
                blocks += [_paragraph(story, line) for line in lines if line]
                yield Loss(LossKind.DIAGRAM, next(filter(None, lines)))
            else:
                yield Loss(LossKind.CHART, next(filter(None, lines), _name(drawing)))
        for block in reversed(blocks):
            paragraph.addnext(block)
        if any(_is_cropped(margins) for margins in drawing.iter(f"{A}srcRect")):
            yield Loss(LossKind.CROPPED, _name(drawing))
        visible_tags = (f"{A}blip", "{*}imagedata", *_CHARTS)
        for empty in [
            image for image in drawing.iter("{*}imagedata") if not image.get(f"{R}id")
        ]:
            replace_element(empty)
        is_rule = any(
            name.endswith("}hr")
            for element in drawing.iter()
            for name in element.attrib
        )
        if (
            not blocks
            and not is_rule
            and next(drawing.iter(*visible_tags), None) is None
        ):
            art = (path.get("string", "") for path in drawing.iter("{*}textpath"))
            yield Loss(LossKind.SHAPE, " ".join(art) or _name(drawing))
        elif drawing.tag == f"{W}object":
            yield Loss(LossKind.OBJECT, _name(drawing))


def _is_cropped(margins: Xml) -> bool:
    return any(number(margin) > _CROP_THRESHOLD for margin in margins.attrib.values())


def _paragraph(sibling: Xml, text: str) -> Xml:
    paragraph = sibling.makeelement(f"{W}p")
    paragraph.append(make_run(sibling, text))
    return paragraph


def _name(drawing: Xml) -> str:
    for element in drawing.iter(f"{_FRAME}docPr", "{*}OLEObject"):
        for key in ("title", "descr", "name", "ProgID"):
            if name := element.get(key):
                return str(name)
    return ""


def _write_equations(story: Xml) -> Iterator[Loss]:
    for tag in ("oMathPara", "oMath"):
        for equation in [*story.iter(M + tag)]:
            text = equation_text(equation)
            is_inline = next(equation.iterancestors(f"{W}p"), None) is not None
            replace_element(
                equation, (make_run if is_inline else _paragraph)(story, text)
            )
            yield Loss(LossKind.EQUATION, text)


def _rewrite_fields(story: Xml) -> Iterator[Loss]:
    """Convert simple fields to complex ones, and join split hyperlink instructions."""
    for simple in [*story.iter(f"{W}fldSimple")]:
        begin, end = (story.makeelement(f"{W}r") for _ in range(2))
        add(begin, "fldChar").set(f"{W}fldCharType", "begin")
        add(begin, "instrText").text = simple.get(f"{W}instr")
        add(begin, "fldChar").set(f"{W}fldCharType", "separate")
        add(end, "fldChar").set(f"{W}fldCharType", "end")
        replace_element(simple, begin, *simple, end)
    marks = story.iter(f"{W}fldChar", f"{W}instrText")
    for is_mark, group in groupby(
        [*marks], lambda element: element.tag == f"{W}fldChar"
    ):
        first, *rest = group
        instruction = "".join(element.text or "" for element in (first, *rest))
        if _SHOWS_INSTRUCTION.match(instruction):
            yield Loss(LossKind.UNREAD, instruction.strip())
        elif not is_mark and (link := _hyperlink(instruction)):
            first.text = link
            for element in rest:
                replace_element(element)
    for choice in [*story.iter(f"{W}ddList")]:
        entries = [entry.get(VAL) for entry in choice.iterchildren(f"{W}listEntry")]
        chosen = entries[number(value(choice, "result")) :][:1]
        for run in choice.iterancestors(f"{W}r"):
            add(run, "t").text = "".join(filter(None, chosen))


def _hyperlink(instruction: str) -> str:
    """Return a HYPERLINK instruction with its anchor as part of the address."""
    words = iter(a or b for a, b in _FIELD_WORD.findall(instruction))
    if next(words, "").upper() != "HYPERLINK":
        return ""
    address = anchor = ""
    for word in words:
        if word == "\\l":
            anchor = next(words, "")
        elif word in {"\\o", "\\t", "\\*"}:
            next(words, "")
        elif not word.startswith("\\"):
            address = address or word
    if not address:
        return f'HYPERLINK \\l "{anchor}"'
    return f'HYPERLINK "{address}#{anchor}"' if anchor else f'HYPERLINK "{address}"'


def _rewrite_runs(story: Xml, package: WordPackage) -> None:
    for element in [*story.iter(f"{W}dir", f"{W}bdo")]:
        replace_element(element, *element)
    for ruby in [*story.iter(f"{W}ruby")]:
        base, above = (ruby.findall(W + name) for name in ("rubyBase", "rt"))
        text = "".join(map(text_of, base)) + "".join(
            f"({text_of(part)})" for part in above
        )
        replace_element(ruby, *make_run(story, text))
    for element in [*story.iter(f"{W}cr", f"{W}ptab", f"{W}br")]:
        # Without a space, the words on both sides of a page break would be joined.
        is_space = element.tag == f"{W}ptab" or element.get(f"{W}type") in {
            "page",
            "column",
        }
        element.tag = f"{W}tab" if is_space else f"{W}br"
    for element in filter(is_on, [*story.iter(f"{W}dstrike")]):
        element.getparent().insert(0, element.makeelement(f"{W}strike"))
    for style in [*story.iter(f"{W}rStyle")]:
        _apply_style(style.getparent(), package)
    for fonts in [*story.iter(f"{W}rFonts")]:
        if (font := fonts.get(f"{W}ascii")) in symbols.FONTS:
            for node in fonts.getparent().getparent().iterchildren(f"{W}t"):
                node.text = symbols.to_unicode(node.text or "", font)


def _apply_style(properties: Xml, package: WordPackage) -> None:
    """Apply a character style's formatting directly, so that superscripts survive."""
    run = properties.getparent()
    if child(run, "t") is not None:
        for name in ("vertAlign", "strike", "b", "i"):
            inherited = _property(run, name, package)
            if inherited is not None and inherited.getparent() is not properties:
                properties.append(deepcopy(inherited))


def _join_drop_caps(story: Xml) -> None:
    for frame in [*story.iter(f"{W}framePr")]:
        if frame.get(f"{W}dropCap") in {"drop", "margin"}:
            paragraph = next(frame.iterancestors(f"{W}p"), None)
            if paragraph is not None:
                _join_next(paragraph)


def _normalise_tables(story: Xml) -> None:
    """Fill the cells that rows skip, and unwrap tables that only frame a text."""
    for table in reversed([*story.iter(f"{W}tbl")]):
        rows = _unwrapped_children(table, "tr")
        grid = table.findall(f"{W}tblGrid/{W}gridCol")
        widths = [number(column.get(f"{W}w"), _SLIVER_TWIPS) for column in grid]
        table[:] = [*table.findall(f"{W}tblPr"), *rows]
        above = set[tuple[int, int]]()
        for row in rows:
            above = _normalise_row(row, widths, above)
        cells = [cell for row in rows for cell in row.iterchildren(f"{W}tc")]
        if len(cells) <= 1:
            inside = (
                element
                for cell in cells
                for element in cell
                if element.tag != f"{W}tcPr"
            )
            replace_element(table, *inside)


def _unwrapped_children(parent: Xml, name: str) -> list[Xml]:
    """Return a table's rows or a row's cells, unwrapping content controls."""
    children = list[Xml]()
    for element in parent:
        if element.tag == W + name:
            children.append(element)
        elif element.tag in _CONTROLS:
            children += _unwrapped_children(element, name)
    return children


def _normalise_row(
    row: Xml, widths: list[int], above: set[tuple[int, int]]
) -> set[tuple[int, int]]:
    """Repair a row, and return its cells' column ranges in the form of ``above``."""

    def columns(start: int, span: int) -> int:
        return span - sum(0 < w < _SLIVER_TWIPS for w in widths[start : start + span])

    at = min(number(value(row, "trPr", "gridBefore")), _MAX_COLUMNS)
    cells = _unwrapped_children(row, "tc")
    row[:] = [row.makeelement(f"{W}tc") for _ in range(columns(0, at))] + cells
    extents = set[tuple[int, int]]()
    for cell in cells:
        merged = child(cell, "tcPr", "gridSpan")
        span = min(number(value(cell, "tcPr", "gridSpan"), 1), _MAX_COLUMNS)
        if merged is not None:
            merged.set(VAL, str(max(columns(at, span), 1)))
        extent = (at, at + span)
        at = at + span
        extents.add(extent)
        # A cell that continues the one above is dropped, so it must be empty.
        vertical_merge = child(cell, "tcPr", "vMerge")
        if vertical_merge is not None and (text_of(cell) or extent not in above):
            vertical_merge.set(VAL, "restart")
    return extents
