"""What becomes of text that a person types.

https://docs.slack.dev/messaging/formatting-message-text#retrieving-messages

A line that begins with ``-``, ``•`` or ``1.`` is an item of a list, two spaces in front
nest it; ``>`` quotes, three backticks fence code, ``*`` ``_`` ``~`` and a backtick
around words style them: the signs that Slack's editor takes too
(https://slack.com/help/articles/202288908-Format-your-messages).
"""

import csv
import html
import io
import re
from collections.abc import Iterable, Iterator
from itertools import takewhile

from bot.playground.records import Json
from bot.playground.workspace import Workspace

# Slack also links e-mail addresses, bare domains and international phone numbers.
_REFERENCE = (
    r"(?P<url>https?://[^\s<>|]+)"
    r"|(?<![\w@./+-])(?:(?P<email>[\w.+-]+@[\w-]+(?:\.[\w-]+)+)"
    r"|(?P<domain>(?:[a-z0-9-]+\.)+(?:com|org|net|eu|be|de|fr|nl)\b(?:/[\w/-]*)?)"
    r"|(?P<phone>\+\d[\d ]{{7,15}}\d))"
    r"|@(?P<user>{names}[\w.-]*\w)|#(?P<channel>[\w-]+)"
)
_CELLS = re.compile(r"(?:^[^\t\n]*\t.*(?:\n|\Z)){2,}", re.MULTILINE)
_BROADCASTS = {"here", "channel", "everyone"}


def escaped(text: str) -> str:
    """Return text with the three characters that Slack escapes."""
    return html.escape(text, quote=False)


def encoded(space: Workspace, text: str, *, labels: bool = False) -> str:
    """Return typed text as Slack stores it: mentions and links in brackets.

    Slash commands carry the names too (`labels`), messages only the ids.
    """
    return "".join(_code(space, e, labels=labels) for e in _pieces(space, text))


def rich_text(space: Workspace, text: str) -> Json:
    """Return typed text as the `rich_text` block that Slack makes of it."""
    inline = _pieces(space, text)
    return _part("rich_text", [_part("rich_text_section", inline)] if inline else [])


def with_tables(space: Workspace, text: str) -> tuple[str, list[Json]]:
    """Return a text without the cells pasted into it, and those as attachments."""
    attachments = []
    for number, found in enumerate(_CELLS.finditer(text), start=1):
        lines = csv.reader(io.StringIO(found[0]), delimiter="\t")
        rows = [[_cell(space, each) for each in line] for line in lines]
        blocks = [{"type": "table", "rows": rows}]
        fallback = "[no preview available]"
        attachments.append({"id": number, "blocks": blocks, "fallback": fallback})
    return (_CELLS.sub("", text).strip() if attachments else text), attachments


def _cell(space: Workspace, text: str) -> Json:
    is_plain = all(each["type"] == "text" for each in _pieces(space, text))
    return {"type": "raw_text", "text": text} if is_plain else rich_text(space, text)


def _pieces(space: Workspace, text: str) -> list[Json]:
    """Take a text apart; people are mentioned by the names that others see, too."""
    pieces = []
    end = 0
    seen = sorted((each.real_name for each in space.users.values()), key=len)
    names = "".join(rf"{re.escape(name)}\b|" for name in reversed(seen) if name)
    for found in re.finditer(_REFERENCE.format(names=names), text):
        pieces += [*_words(text[end : found.start()]), _referred(space, found)]
        end = found.end()
    return pieces + _words(text[end:])


def _words(text: str) -> list[Json]:
    return [{"type": "text", "text": text}] if text else []


def _referred(space: Workspace, found: re.Match[str]) -> Json:
    if found["url"]:
        return {"type": "link", "url": found["url"]}
    for kind, scheme in (
        ("email", "mailto:"),
        ("domain", "http://"),
        ("phone", "tel:"),
    ):
        if found[kind]:
            url = scheme + found[kind].replace(" ", "")
            return {"type": "link", "url": url, "text": found[kind]}
    if found["user"] in _BROADCASTS:
        return {"type": "broadcast", "range": found["user"]}
    if found["user"] and (user := space.user_named(found["user"])):
        return {"type": "user", "user_id": user.id}
    if found["channel"] and (channel := space.channel_named(found["channel"])):
        return {"type": "channel", "channel_id": channel.id}
    return {"type": "text", "text": found[0]}


def _code(space: Workspace, piece: Json, *, labels: bool) -> str:
    match piece:
        case {"url": url, "text": label}:
            return f"<{escaped(url)}|{escaped(label)}>"
        case {"url": url}:
            return f"<{escaped(url)}>"
        case {"range": everybody}:
            return f"<!{everybody}>"
        case {"user_id": user}:
            return f"<@{user}|{space.users[user].name}>" if labels else f"<@{user}>"
        case {"channel_id": channel}:
            return f"<#{channel}|{space.channels[channel].name}>"
    return escaped(piece["text"])


_SIGNS = {"bold": "*", "italic": "_", "strike": "~", "code": "`"}
_STYLES = {sign: style for style, sign in _SIGNS.items()}
_STYLED = re.compile(r"(?<!\w)([*_~`])(?=\S)(.+?)(?<=\S)\1(?!\w)")
_ITEM = re.compile(r"(?P<indent> *)(?:[-•]|(?P<number>\d{1,9})[.)])\s+(?P<text>.*)")
_INDENT = 2
_DEEPEST = 8
_FENCE = "```"


def shown(value: Json | None) -> str:
    """Return formatted text with the signs that one would type for it."""
    parts = (value or {}).get("elements") or []
    return "\n".join(line for part in parts for line in _lines(part))


def written(space: Workspace, text: str) -> Json:
    """Return what a person typed, with signs for its formatting, as a rich_text."""
    parts: list[Json] = []
    lines = iter(text.split("\n"))
    for line in lines:
        item = _ITEM.fullmatch(line)
        if line.startswith(_FENCE):
            parts.append(_part("rich_text_preformatted", _fenced(lines)))
        elif line.startswith("> "):
            _go_on(parts, "rich_text_quote", _styled(space, line[2:]))
        elif item:
            parts.append(_listed(space, item))
        else:
            _go_on(parts, "rich_text_section", _styled(space, line))
    return _part("rich_text", [part for part in parts if part["elements"]])


def _lines(part: Json) -> Iterator[str]:
    kind, pieces = part["type"], part.get("elements") or []
    if kind == "rich_text_list":
        margin = " " * (_INDENT * part.get("indent", 0))
        ordered, first = part.get("style") == "ordered", part.get("offset", 0) + 1
        for number, item in enumerate(pieces, start=first):
            sign = f"{number}." if ordered else "-"
            yield f"{margin}{sign} {_text(item['elements'])}"
    elif kind == "rich_text_preformatted":
        yield f"{_FENCE}\n{_text(pieces)}\n{_FENCE}"
    elif kind == "rich_text_quote":
        yield "\n".join(f"> {line}" for line in _text(pieces).split("\n"))
    else:
        yield _text(pieces)


def _text(pieces: Iterable[Json]) -> str:
    return "".join(map(_piece, pieces))


def _piece(piece: Json) -> str:
    text = str(piece.get("text") or piece.get("url") or "")
    for style, sign in _SIGNS.items():
        if (piece.get("style") or {}).get(style):
            text = f"{sign}{text}{sign}"
    return text


def _part(kind: str, pieces: list[Json]) -> Json:
    return {"type": kind, "elements": pieces}


def _go_on(parts: list[Json], kind: str, pieces: list[Json]) -> None:
    """Add a line to the paragraph or quotation above, or begin one."""
    if parts and parts[-1]["type"] == kind:
        parts[-1]["elements"] += [{"type": "text", "text": "\n"}, *pieces]
    else:
        parts.append(_part(kind, pieces))


def _listed(space: Workspace, item: re.Match[str]) -> Json:
    section = _part("rich_text_section", _styled(space, item["text"]))
    number = item["number"]
    listed: Json = {
        "type": "rich_text_list",
        "style": "ordered" if number else "bullet",
        "indent": min(len(item["indent"]) // _INDENT, _DEEPEST),
        "elements": [section],
    }
    return listed | ({"offset": int(number) - 1} if number and int(number) > 1 else {})


def _fenced(lines: Iterator[str]) -> list[Json]:
    code = list(takewhile(lambda line: not line.startswith(_FENCE), lines))
    return [{"type": "text", "text": "\n".join(code)}] if code else []


def _styled(space: Workspace, line: str) -> list[Json]:
    pieces: list[Json] = []
    end = 0
    for found in _STYLED.finditer(line):
        pieces += _pieces(space, line[end : found.start()])
        style = {"style": {_STYLES[found[1]]: True}}
        pieces += [piece | style for piece in _pieces(space, found[2])]
        end = found.end()
    return pieces + _pieces(space, line[end:])
