"""The deck's text styles and layouts, in points and in the theme's colours."""

from collections.abc import Mapping, Sequence
from enum import Enum
from itertools import product
from typing import NamedTuple

from bot.domain.practices.images import Picture

WIDTH = 960
HEIGHT = 540
BULLET_INDENT = 16
_LEFT = 48
_TOP = 128
_BODY_WIDTH = 864
_BODY_HEIGHT = 360
_GAP = 12


class Style(Enum):
    """The master's five text levels."""

    TEXT = 0, 18, 3, "tx1", False
    BULLET = 1, 18, 10, "tx1", False
    LABEL = 2, 18, 10, "accent1", True
    LEAD = 3, 24, 3, "accent1", True
    DETAIL = 4, 14, 2, "tx2", False

    def __init__(
        self,
        level: int,
        size: int,
        space_above: int,
        colour: str,
        is_bold: bool,  # noqa: FBT001
    ) -> None:
        self.level = level
        self.size = size
        self.space_above = space_above
        self.colour = colour
        self.is_bold = is_bold


class Frame(NamedTuple):
    """A placeholder. ``style`` is its first level, and ``zoom`` scales all levels."""

    left: int
    top: int
    width: int
    height: int
    kind: str = "body"
    style: Style = Style.TEXT
    zoom: float = 1
    anchor: str = "t"
    fill: str = ""
    is_white: bool = False

    @property
    def padding(self) -> tuple[int, int]:
        """The horizontal and vertical distance between the edge and the text."""
        return (20, 10) if self.fill else (0, 0)

    @property
    def is_plain(self) -> bool:
        """Whether it holds ordinary text in the master's sizes."""
        return self.style is Style.TEXT and self.zoom == 1

    def resolve(self, style: Style) -> Style:
        """Return how a level looks in this placeholder."""
        return self.style if style is Style.TEXT else style


class Layout(NamedTuple):
    """A slide layout. A cover has a coloured band instead of the title's rule."""

    name: str
    frames: Mapping[str, Frame]
    is_cover: bool = False


class Paragraph(NamedTuple):
    """A paragraph on a slide."""

    text: str
    style: Style = Style.TEXT


class Slide(NamedTuple):
    """A slide, with its paragraphs by the name of their placeholder."""

    layout: Layout
    texts: Mapping[str, Sequence[Paragraph]]
    notes: Sequence[str] = ()
    picture: Picture | None = None


_TITLE = Frame(_LEFT, 46, _BODY_WIDTH, 58, "title", Style.LEAD, 1.25, "ctr")
_FOOT = {
    "Footer": Frame(_LEFT, 504, 790, 18, "ftr", Style.DETAIL, 0.8),
    "Number": Frame(852, 504, 60, 18, "sldNum", Style.LABEL, 0.7),
}
_BODY = Frame(_LEFT, _TOP, _BODY_WIDTH, _BODY_HEIGHT)
_PICTURE = Frame(576, _TOP, 336, 336, "pic")
_CAPTION = Frame(576, 468, 336, 20, style=Style.DETAIL)
MASTER = Layout("Title and text", {"Title": _TITLE, "Text": _BODY} | _FOOT)


def _layout(name: str, frames: Mapping[str, Frame]) -> Layout:
    topic = Frame(_LEFT, 12, _BODY_WIDTH, 36, style=Style.DETAIL, zoom=1.15, anchor="b")
    return Layout(name, {"Title": _TITLE, "Topic": topic, **frames, **_FOOT})


def _cover(name: str, foot: Mapping[str, Frame]) -> Layout:
    frames = {
        "Title": Frame(
            _LEFT, 70, 640, 200, "ctrTitle", Style.LEAD, 1.85, "b", is_white=True
        ),
        "Subtitle": Frame(
            _LEFT, 280, _BODY_WIDTH, 84, "subTitle", zoom=1.35, is_white=True
        ),
        "Text": Frame(_LEFT, 396, 660, 102, zoom=1.1, anchor="ctr"),
        "Picture": Frame(732, 404, 180, 86, "pic"),
    }
    return Layout(name, {**frames, **foot}, is_cover=True)


def _group(name: str, width: int, frames: Mapping[str, Frame]) -> Layout:
    step = (width + _GAP) // 3
    figures = {
        f"Figure {index + 1}": Frame(
            _LEFT + index * step, 412, step - _GAP, 76, anchor="ctr", fill="bg2"
        )
        for index in range(3)
    }
    return _layout(name, {"Text": Frame(_LEFT, _TOP, width, 276), **figures, **frames})


def _rows(count: int) -> Layout:
    step = (_BODY_HEIGHT + _GAP) // count
    row = _BODY._replace(height=step - _GAP, anchor="ctr", fill="bg2")
    frames = {
        f"Text {index + 1}": row._replace(top=_TOP + index * step)
        for index in range(count)
    }
    return _layout(f"Messages ({count})", frames)


def _columns(count: int) -> Layout:
    step = (_BODY_WIDTH + _GAP) // count
    frames = {}
    for index in range(count):
        column = Frame(_LEFT + index * step, 192, step - _GAP, 296, fill="bg2")
        frames[f"Heading {index + 1}"] = column._replace(
            top=_TOP,
            height=64,
            style=Style.LABEL,
            zoom=1.3,
            anchor="ctr",
            fill="accent1",
            is_white=True,
        )
        frames[f"Text {index + 1}"] = column
    return _layout(f"Columns ({count})", frames)


def _recommendation(*, has_evidence: bool, has_text: bool) -> Layout:
    area = _BODY._replace(width=444 if has_evidence else _BODY_WIDTH, anchor="ctr")
    statement = area._replace(zoom=1.7, fill="accent1", is_white=True)
    frames = {"Statement": statement}
    if has_text:
        frames["Statement"] = statement._replace(
            height=208, zoom=1.35 if has_evidence else 1.7
        )
        frames["Text"] = area._replace(top=336, height=152, fill="bg2")
    if has_evidence:
        frames["Evidence"] = _BODY._replace(left=520, width=392)
    return _layout(f"Recommendation: {', '.join(frames).lower()}", frames)


def _practice(*, has_picture: bool, has_result: bool) -> Layout:
    area = _BODY._replace(width=504 if has_picture else _BODY_WIDTH)
    frames = {"Text": area}
    if has_result:
        height = 138 if has_picture else 118  # a wide result needs fewer lines
        rest = _BODY_HEIGHT - height
        frames["Text"] = area._replace(height=rest - _GAP // 2)
        frames["Result"] = area._replace(
            top=_TOP + rest, height=height, anchor="ctr", fill="bg2"
        )
    if has_picture:
        frames["Picture"] = _PICTURE._replace(height=_BODY_HEIGHT)
    return _layout(f"Practice: {', '.join(frames).lower()}", frames)


COVER = _cover("Title slide", {})
CONTACT = _cover("Contact", _FOOT)
GROUP = _group("Group", _BODY_WIDTH, {})
GROUP_WITH_MAP = _group(
    "Group with map", 504, {"Picture": _PICTURE, "Caption": _CAPTION}
)
OPENING = _layout(
    "Opening", {"Statement": _BODY._replace(zoom=1.7, anchor="ctr", fill="bg2")}
)
ROWS = tuple(map(_rows, (1, 2, 3, 4)))
COLUMNS = tuple(map(_columns, (1, 2, 3)))
# A slide has no empty boxes, so there is a layout with and without each optional part.
RECOMMENDATIONS = {
    (evidence, text): _recommendation(has_evidence=evidence, has_text=text)
    for evidence, text in product((True, False), repeat=2)
}
PRACTICES = {
    (picture, result): _practice(has_picture=picture, has_result=result)
    for picture, result in product((True, False), repeat=2)
}
ALL = (
    *(COVER, MASTER, GROUP, GROUP_WITH_MAP, OPENING, *ROWS, *COLUMNS),
    *(*RECOMMENDATIONS.values(), *PRACTICES.values(), CONTACT),
)
