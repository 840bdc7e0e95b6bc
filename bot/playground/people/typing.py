"""What becomes of text that a person types.

https://docs.slack.dev/messaging/formatting-message-text#retrieving-messages

A line that begins with ``-``, ``•`` or ``1.`` is an item of a list, two spaces in front
nest it; ``>`` quotes, three backticks fence code, ``*`` ``_`` ``~`` and a backtick
around words style them: the signs that Slack's editor takes too
(https://slack.com/help/articles/202288908-Format-your-messages).
"""

import re
from collections.abc import Iterable, Iterator

from bot.playground.records import Json
from bot.playground.workspace import Workspace

_ENTITIES = (("&", "&amp;"), ("<", "&lt;"), (">", "&gt;"))
_REFERENCE = (
    r"(?P<url>https?://[^\s<>|]+)|@(?P<user>{names}[\w.-]*\w)|#(?P<channel>[\w-]+)"
)
_BROADCASTS = {"here", "channel", "everyone"}


def escaped(text: str) -> str:
    """Return text with the three characters that Slack escapes."""
    for character, entity in _ENTITIES:
        text = text.replace(character, entity)
    return text


def encoded(space: Workspace, text: str, *, labels: bool = False) -> str:
    """Return typed text as Slack stores it: mentions and links in brackets.

    Slash commands carry the names too (`labels`), messages only the ids.
    """
    parts = []
    for piece, found in _pieces(space, text):
        reference = found and _reference(space, found, labels=labels)
        parts.append(reference or escaped(piece))
    return "".join(parts)


def rich_text(space: Workspace, text: str) -> Json:
    """Return typed text as the `rich_text` block that Slack makes of it."""
    inline = [_element(space, piece, found) for piece, found in _pieces(space, text)]
    section = {"type": "rich_text_section", "elements": inline}
    return {"type": "rich_text", "elements": [section] if inline else []}


def _pieces(space: Workspace, text: str) -> list[tuple[str, re.Match[str] | None]]:
    """Take a text apart; people are mentioned by the names that others see, too."""
    pieces: list[tuple[str, re.Match[str] | None]] = []
    end = 0
    seen = sorted((each.real_name for each in space.users.values()), key=len)
    names = "".join(rf"{re.escape(name)}\b|" for name in reversed(seen) if name)
    for found in re.finditer(_REFERENCE.format(names=names), text):
        if found.start() > end:
            pieces.append((text[end : found.start()], None))
        pieces.append((found.group(), found))
        end = found.end()
    if end < len(text):
        pieces.append((text[end:], None))
    return pieces


def _reference(space: Workspace, found: re.Match[str], *, labels: bool) -> str | None:
    if found["url"]:
        return f"<{found['url'].replace('&', '&amp;')}>"
    if found["user"]:
        if found["user"] in _BROADCASTS:
            return f"<!{found['user']}>"
        user = space.user_named(found["user"])
        label = f"|{user.name}" if user and labels else ""
        return f"<@{user.id}{label}>" if user else None
    channel = space.channel_named(found["channel"])
    label = f"|{channel.name}" if channel else ""
    return f"<#{channel.id}{label}>" if channel else None


def _element(space: Workspace, piece: str, found: re.Match[str] | None) -> Json:
    if found and found["url"]:
        return {"type": "link", "url": found["url"]}
    if found and found["user"] in _BROADCASTS:
        return {"type": "broadcast", "range": found["user"]}
    if found and found["user"] and (user := space.user_named(found["user"])):
        return {"type": "user", "user_id": user.id}
    if found and found["channel"]:
        channel = space.channel_named(found["channel"])
        if channel:
            return {"type": "channel", "channel_id": channel.id}
    return {"type": "text", "text": piece}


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
    return {"type": "rich_text", "elements": [part for part in parts if _says(part)]}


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
    code = []
    for line in lines:
        if line.startswith(_FENCE):
            break
        code.append(line)
    return [{"type": "text", "text": "\n".join(code)}] if code else []


def _styled(space: Workspace, line: str) -> list[Json]:
    pieces: list[Json] = []
    end = 0
    for found in _STYLED.finditer(line):
        pieces += _plain(space, line[end : found.start()])
        style = {"style": {_STYLES[found[1]]: True}}
        pieces += [piece | style for piece in _plain(space, found[2])]
        end = found.end()
    return pieces + _plain(space, line[end:])


def _plain(space: Workspace, text: str) -> list[Json]:
    parts = rich_text(space, text)["elements"]
    return [piece for part in parts for piece in part["elements"]]


def _says(part: Json) -> bool:
    return bool(part["elements"])
