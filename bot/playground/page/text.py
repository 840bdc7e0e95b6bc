"""Render Slack's mrkdwn, plain text and rich text as element trees.

Nothing is ever serialised or parsed as HTML, so user text cannot become markup.

https://docs.slack.dev/messaging/formatting-message-text
"""

import itertools
import re
from collections.abc import Callable, Iterable
from typing import NamedTuple, Union
from xml.sax.saxutils import unescape

from bot.playground.models import Json
from bot.playground.page.context import RenderContext

EMOJI = {
    "+1": "👍",
    "-1": "👎",
    "alarm_clock": "⏰",
    "arrow_left": "⬅️",
    "arrow_right": "➡️",
    "arrows_counterclockwise": "🔄",
    "ballot_box_with_check": "☑️",
    "bar_chart": "📊",
    "bell": "🔔",
    "book": "📖",
    "books": "📚",
    "bulb": "💡",
    "bust_in_silhouette": "👤",
    "busts_in_silhouette": "👥",
    "calendar": "📅",
    "clap": "👏",
    "clipboard": "📋",
    "construction": "🚧",
    "date": "📅",
    "exclamation": "❗",
    "eyes": "👀",
    "file_folder": "📁",
    "globe_with_meridians": "🌐",
    "heart": "❤️",
    "heavy_check_mark": "✔️",
    "heavy_minus_sign": "➖",  # noqa: RUF001 - intentional
    "hourglass": "⌛",
    "hourglass_flowing_sand": "⏳",
    "inbox_tray": "📥",
    "information_source": "ℹ️",  # noqa: RUF001 - intentional
    "large_blue_circle": "🔵",
    "large_green_circle": "🟢",
    "large_yellow_circle": "🟡",
    "link": "🔗",
    "lock": "🔒",
    "mag": "🔍",
    "mailbox": "📫",
    "mega": "📣",
    "memo": "📝",
    "no_entry": "⛔",
    "no_entry_sign": "🚫",
    "package": "📦",
    "page_facing_up": "📄",
    "paperclip": "📎",
    "pencil": "📝",
    "pencil2": "✏️",
    "pray": "🙏",
    "pushpin": "📌",
    "question": "❓",
    "raised_hands": "🙌",
    "red_circle": "🔴",
    "rocket": "🚀",
    "rotating_light": "🚨",
    "seedling": "🌱",
    "slightly_smiling_face": "🙂",
    "smile": "😄",
    "sparkles": "✨",
    "speech_balloon": "💬",
    "star": "⭐",
    "tada": "🎉",
    "thumbsdown": "👎",
    "thumbsup": "👍",
    "trophy": "🏆",
    "twisted_rightwards_arrows": "🔀",
    "grey_question": "❔",
    "warning": "⚠️",
    "wave": "👋",
    "white_check_mark": "✅",
    "white_circle": "⚪",
    "x": "❌",
    "zzz": "💤",
}


class DomElement(NamedTuple):
    """A DOM element, serialised as a three-item JSON array."""

    tag: str
    attributes: dict[str, str]
    children: list[Tree]


Tree = Union[str, DomElement]  # noqa: UP007 - `|` does not allow forward references
Child = Tree | Iterable[Tree] | None


def el(tag: str, *children: Child, **attributes: str | int | bool | None) -> DomElement:
    """Build an element, omitting children and attributes that are None or False.

    `_` in an attribute name becomes `-`. A trailing one is dropped, as in `class_` and
    `for_`.
    """
    normalised = {}
    for keyword, value in attributes.items():
        if value is None or value is False:
            continue
        name = keyword.rstrip("_").replace("_", "-")
        normalised[name] = "" if value is True else str(value)
    flattened: list[Tree] = []
    for child in children:
        if isinstance(child, str | DomElement):
            flattened.append(child)
        elif child:
            flattened.extend(child)
    return DomElement(tag, normalised, flattened)


def icon(symbol: str) -> DomElement:
    """Return a decorative icon, hidden from screen readers."""
    return el("span", symbol, aria_hidden="true")


def button(label: Child, action: str, **attributes: str | None) -> DomElement:
    """Return a button that makes the page send `action`."""
    return el("button", label, type="button", data_act=action, **attributes)


def paragraph(child: Child) -> DomElement:
    """Wrap user text so that it follows its own writing direction."""
    return el("div", child, class_="text", dir="auto")


def text_content(trees: Iterable[Tree]) -> str:
    """Return the text content of element trees."""
    return "".join(t if isinstance(t, str) else text_content(t.children) for t in trees)


_PRE = re.compile(r"```\n?([\s\S]+?)```\n?")
_QUOTE = re.compile(r"(?:&gt;|>) ?")
# Styled runs have a length limit, so that text full of asterisks parses quickly.
_INLINE = re.compile(
    r"`(?P<code>[^`\n]+)`"
    r"|<(?P<reference>[^<>\n]+)>"
    r"|(?<![^\W_])(?P<sign>[*_~])(?=\S)(?P<styled>[^\n]{0,1000}?\S)(?P=sign)(?![^\W_])"
    r"|:(?P<emoji>[a-z0-9_+-]+):"
    r"|(?P<url>https?://(?:(?!&[lg]t;)[^\s<>|])*(?<![.,;:!?\"')\]]))"
)
_EMOJI_CODE = re.compile(r":([a-z0-9_+-]+):")
_MAX_STYLE_DEPTH = 3  # there are only three styles; deeper nesting is abuse
_STYLES = {"*": "strong", "_": "em", "~": "s"}
_LINK_SCHEMES = ("http://", "https://", "mailto:", "tel:")
_BROADCASTS = {"!here", "!channel", "!everyone"}


def plain(text: Json | None) -> str:
    """Render a plain_text object, expanding only emoji."""
    if text is None:
        return ""
    return str(text["text"]) if text.get("emoji") is False else with_emoji(text["text"])


def text(json: Json | None, ctx: RenderContext) -> list[Tree]:
    """Render a mrkdwn or plain_text object."""
    if json is None:
        return []
    if json["type"] == "mrkdwn":
        return mrkdwn(json["text"], ctx)
    return [plain(json)]


def mrkdwn(source: str, ctx: RenderContext) -> list[Tree]:
    """Render mrkdwn."""
    # Decode only once: doubly escaped text is meant to appear escaped.
    nodes: list[Tree] = []
    for index, part in enumerate(_PRE.split(source)):
        nodes += [el("pre", unescape(part))] if index % 2 else _lines(part, ctx)
    return [tree for tree in nodes if tree != ""]


def with_emoji(source: str) -> str:
    """Replace known emoji codes with their characters."""
    return _EMOJI_CODE.sub(lambda match: EMOJI.get(match[1], match[0]), source)


def link(url: str, *children: Tree) -> DomElement:
    """Return a link that opens in a new tab, or plain text for an unsafe URL."""
    if not url.lower().startswith(_LINK_SCHEMES):
        return el("span", *children)
    return el("a", *children, href=url, target="_blank", rel="noopener noreferrer")


def rich_text(block: Json, ctx: RenderContext) -> list[Tree]:
    """Render a rich_text block.

    https://docs.slack.dev/reference/block-kit/blocks/rich-text-block
    """
    return [_rich_part(part, ctx) for part in block["elements"]]


def _lines(source: str, ctx: RenderContext) -> Iterable[Tree]:
    lines = source.split("\n")
    for quoted, run in itertools.groupby(lines, lambda line: bool(_QUOTE.match(line))):
        if quoted:
            body = "\n".join(_QUOTE.sub("", line, count=1) for line in run)
            yield el("blockquote", _inline(body, ctx))
        else:
            yield from _inline("\n".join(run), ctx)


def _inline(source: str, ctx: RenderContext, depth: int = 0) -> list[Tree]:
    nodes: list[Tree] = []
    end = 0
    for match in _INLINE.finditer(source):
        nodes += [
            unescape(source[end : match.start()]),
            _inline_token(match, ctx, depth),
        ]
        end = match.end()
    return [tree for tree in [*nodes, unescape(source[end:])] if tree != ""]


def _inline_token(match: re.Match[str], ctx: RenderContext, depth: int) -> Tree:
    if match["code"]:
        return el("code", unescape(match["code"]))
    if match["reference"]:
        is_first = not depth and match.string[: match.start()][-1:] in {"", "\n"}
        return _reference(match["reference"], ctx, starts_line=is_first)
    if match["sign"] and depth < _MAX_STYLE_DEPTH:
        styled = _inline(match["styled"], ctx, depth + 1)
        return el(_STYLES[match["sign"]], styled)
    if match["url"]:
        url = unescape(match["url"])
        return link(url, url)
    return EMOJI.get(match["emoji"] or "", unescape(match[0]))


def _reference(body: str, ctx: RenderContext, *, starts_line: bool = False) -> Tree:
    target, _, label = body.partition("|")
    target = unescape(target)
    label = unescape(label)
    if target.startswith("!date^"):
        stamp, _, rest = target.removeprefix("!date^").partition("^")
        template, _, rest = rest.partition("^")
        url = rest.partition("^")[0]
        return _date(
            stamp, template, url=url, fallback=label, ctx=ctx, capitalise=starts_line
        )
    if target.lower().startswith(_LINK_SCHEMES):
        return link(target, label or re.sub("^(mailto|tel):", "", target))
    return _resolve_mention(target, label, ctx) or f"<{unescape(body)}>"


def _resolve_mention(target: str, label: str, ctx: RenderContext) -> Tree | None:
    if target.startswith(("@U", "@W")):
        return _mention("@", ctx.names.get(target[1:]) or label or "somebody")
    if target.startswith(("#C", "#G", "#D")):
        return _mention("#", ctx.channels.get(target[1:]) or label or "private")
    if target in _BROADCASTS:
        return _mention("@", target[1:])
    if target.startswith("!subteam^"):
        return _mention("@", label.removeprefix("@") or "group")
    return None


def _mention(sign: str, name: str) -> Tree:
    return el("bdi", sign, name, class_="mention")


def _date(
    stamp: str,
    template: str,
    *,
    url: str,
    fallback: str,
    ctx: RenderContext,
    capitalise: bool = False,
) -> Tree:
    try:
        formatted = ctx.format_date(float(stamp), template)
        exact = ctx.local_time(float(stamp)).isoformat()
    except ValueError:
        return fallback or template
    if capitalise:
        formatted = formatted[:1].upper() + formatted[1:]
    time = el("time", formatted, datetime=exact)
    return link(url, time) if url else time


_TAGS = {
    "bold": "strong",
    "italic": "em",
    "strike": "s",
    "code": "code",
    "underline": "u",
}
_RICH_RENDERERS: dict[str, Callable[[Json, RenderContext], Tree]] = {
    "text": lambda piece, _ctx: piece["text"],
    "link": lambda piece, _ctx: link(piece["url"], piece.get("text") or piece["url"]),
    "user": lambda piece, ctx: _reference(f"@{piece['user_id']}", ctx),
    "channel": lambda piece, ctx: _reference(f"#{piece['channel_id']}", ctx),
    "usergroup": lambda _piece, _ctx: _mention("@", "group"),
    "broadcast": lambda piece, _ctx: _mention("@", piece["range"]),
    "emoji": lambda piece, _ctx: with_emoji(f":{piece['name']}:"),
    "date": lambda piece, ctx: _date(
        str(piece["timestamp"]),
        piece["format"],
        url=piece.get("url", ""),
        fallback=piece.get("fallback", ""),
        ctx=ctx,
    ),
    "color": lambda piece, _ctx: piece["value"],
}


def _rich_part(part: Json, ctx: RenderContext) -> Tree:
    kind = part["type"]
    if kind == "rich_text_list":
        items = [
            el("li", _rich_elements(item["elements"], ctx)) for item in part["elements"]
        ]
        tag = "ol" if part["style"] == "ordered" else "ul"
        start = part["offset"] + 1 if part.get("offset") else None
        return el(tag, items, class_=f"indent-{part.get('indent', 0)}", start=start)
    tags = {"rich_text_quote": "blockquote", "rich_text_preformatted": "pre"}
    return el(tags.get(kind, "div"), _rich_elements(part["elements"], ctx))


def _rich_elements(pieces: list[Json], ctx: RenderContext) -> Iterable[Tree]:
    for piece in pieces:
        render = _RICH_RENDERERS.get(piece["type"])
        node = render(piece, ctx) if render else str(piece.get("text", ""))
        for style, is_set in (piece.get("style") or {}).items():
            if is_set and style in _TAGS:
                node = el(_TAGS[style], node)
        yield node
