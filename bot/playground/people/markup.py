"""Convert typed text into the formats that Slack sends.

https://docs.slack.dev/messaging/formatting-message-text#retrieving-messages

The markup is that of Slack's editor
(https://slack.com/help/articles/202288908-Format-your-messages). A line starting with
``-``, ``•`` or ``1.`` is a list item, nested by two leading spaces. ``>`` quotes, three
backticks fence code, and ``*``, ``_``, ``~`` or a backtick around words styles them.
"""

import csv
import html
import io
import re
from collections.abc import Iterable, Iterator
from itertools import takewhile

from bot.playground.models import Json, SlackMessage
from bot.playground.page.text import EMOJI
from bot.playground.workspace import SimulatedWorkspace

# Slack also links email addresses, bare domains and international phone numbers.
# It leaves out a final full stop: https://github.com/Toxantron/scrumonline/issues/109
_REFERENCE = (
    r"(?P<url>https?://[^\s<>|]*[^\s<>|.])"
    r"|(?<![\w@./+-])(?:(?P<email>[\w.+-]+@[\w-]+(?:\.[\w-]+)+)"
    r"|(?P<domain>(?:[a-z0-9-]+\.)+(?:com|org|net|eu|be|de|fr|nl)\b(?:/[\w/-]*)?)"
    r"|(?P<phone>\+\d[\d ]{{7,15}}\d))"
    r"|@(?P<user>{names}[\w.-]*\w)|#(?P<channel>[\w-]+)"
)
# Lines that are all merely indented with a tab are no table.
_CELLS = re.compile(r"(?m)^(?=.*\S\t|\t.*\n.*\S\t)(?:[^\t\n]*\t.*(?:\n|\Z)){2,}")
_EMOJI_NAMES = {character: name for name, character in EMOJI.items()}
# Sequences with a joiner or skin tone have other names, so they are sent unchanged.
_EMOJI = re.compile(f"(?<!\u200d)({'|'.join(_EMOJI_NAMES)})(?![\u200d\ufe0f🏻-🏿])")
_BROADCASTS = {"here", "channel", "everyone"}


def escape(text: str) -> str:
    """Escape the three characters that Slack escapes."""
    return html.escape(text, quote=False)


def encode(workspace: SimulatedWorkspace, text: str, *, labels: bool = False) -> str:
    """Encode typed text as Slack stores it, with mentions and links in brackets.

    Slash commands include names (`labels`), whereas messages have only ids.
    """
    return "".join(
        _encode_piece(workspace, piece, labels=labels)
        for piece in _tokenise(workspace, text)
    )


def rich_text(workspace: SimulatedWorkspace, text: str) -> Json:
    """Convert typed text into a `rich_text` block."""
    inline = _tokenise(workspace, text)
    return _part("rich_text", [_part("rich_text_section", inline)] if inline else [])


def extract_tables(workspace: SimulatedWorkspace, text: str) -> tuple[str, list[Json]]:
    """Split pasted cells out of a text into table attachments."""
    attachments = []
    for number, match in enumerate(_CELLS.finditer(text), start=1):
        lines = csv.reader(io.StringIO(match[0]), delimiter="\t")
        rows = [[_cell(workspace, cell) for cell in line] for line in lines]
        blocks = [{"type": "table", "rows": rows}]
        fallback = "[no preview available]"
        attachments.append({"id": number, "blocks": blocks, "fallback": fallback})
    return (_CELLS.sub("", text).strip() if attachments else text), attachments


def shared(message: SlackMessage) -> Json:
    """Return the attachment that carries a forwarded message."""
    place = f"{message.channel}/p{message.ts.replace('.', '')}"
    return {
        "is_share": True,
        "is_msg_unfurl": True,
        "from_url": f"https://example.slack.com/archives/{place}",
        "text": message.text,
        "message_blocks": [{"message": {"blocks": message.blocks}}],
        "files": [file.to_json() for file in message.files],
    }


def _cell(workspace: SimulatedWorkspace, text: str) -> Json:
    is_plain = all(piece["type"] == "text" for piece in _tokenise(workspace, text))
    return (
        {"type": "raw_text", "text": text} if is_plain else rich_text(workspace, text)
    )


def _tokenise(workspace: SimulatedWorkspace, text: str) -> list[Json]:
    """Tokenise text; users can also be mentioned by display name."""
    pieces = []
    end = 0
    display_names = sorted(
        (user.real_name for user in workspace.users.values()), key=len
    )
    names = "".join(
        rf"{re.escape(name)}\b|" for name in reversed(display_names) if name
    )
    for match in re.finditer(_REFERENCE.format(names=names), text):
        pieces += [
            *_text_pieces(text[end : match.start()]),
            _reference(workspace, match),
        ]
        end = match.end()
    return pieces + _text_pieces(text[end:])


def _text_pieces(text: str) -> list[Json]:
    return [_text_piece(part) for part in _EMOJI.split(text) if part]


def _text_piece(text: str) -> Json:
    if text not in _EMOJI_NAMES:
        return {"type": "text", "text": text}
    points = "-".join(f"{ord(character):04x}" for character in text)
    return {"type": "emoji", "name": _EMOJI_NAMES[text], "unicode": points}


def _reference(workspace: SimulatedWorkspace, match: re.Match[str]) -> Json:
    if match["url"]:
        return {"type": "link", "url": match["url"]}
    for kind, scheme in (
        ("email", "mailto:"),
        ("domain", "http://"),
        ("phone", "tel:"),
    ):
        if match[kind]:
            url = scheme + match[kind].replace(" ", "")
            return {"type": "link", "url": url, "text": match[kind]}
    if match["user"] in _BROADCASTS:
        return {"type": "broadcast", "range": match["user"]}
    if match["user"] and (user := workspace.user_named(match["user"])):
        return {"type": "user", "user_id": user.id}
    if match["channel"] and (channel := workspace.channel_named(match["channel"])):
        return {"type": "channel", "channel_id": channel.id}
    return {"type": "text", "text": match[0]}


def _encode_piece(workspace: SimulatedWorkspace, piece: Json, *, labels: bool) -> str:
    match piece:
        case {"url": url, "text": label}:
            return f"<{escape(url)}|{escape(label)}>"
        case {"url": url}:
            return f"<{escape(url)}>"
        case {"range": everybody}:
            return f"<!{everybody}>"
        case {"user_id": user}:
            return f"<@{user}|{workspace.users[user].name}>" if labels else f"<@{user}>"
        case {"channel_id": channel}:
            return f"<#{channel}|{workspace.channels[channel].name}>"
    return f":{piece['name']}:" if piece["type"] == "emoji" else escape(piece["text"])


_MARKERS = {"bold": "*", "italic": "_", "strike": "~", "code": "`"}
_STYLES = {marker: style for style, marker in _MARKERS.items()}
_STYLED = re.compile(r"(?<!\w)([*_~`])(?=\S)(.+?)(?<=\S)\1(?!\w)")
_ITEM = re.compile(r"(?P<indent> *)(?:[-•]|(?P<number>\d{1,9})[.)])\s+(?P<text>.*)")
_INDENT = 2
_MAX_INDENT = 8
_FENCE = "```"


def to_markup(value: Json | None) -> str:
    """Convert a rich_text value back to the markup that a user would type."""
    parts = (value or {}).get("elements") or []
    return "\n".join(line for part in parts for line in _lines(part))


def from_markup(workspace: SimulatedWorkspace, text: str) -> Json:
    """Parse typed markup into a rich_text value."""
    parts: list[Json] = []
    lines = iter(text.split("\n"))
    for line in lines:
        item = _ITEM.fullmatch(line)
        if line.startswith(_FENCE):
            parts.append(_part("rich_text_preformatted", _read_fenced(lines)))
        elif line.startswith("> "):
            _append_line(parts, "rich_text_quote", _parse_styles(workspace, line[2:]))
        elif item:
            parts.append(_list_item(workspace, item))
        else:
            _append_line(parts, "rich_text_section", _parse_styles(workspace, line))
    return _part("rich_text", [part for part in parts if part["elements"]])


def _lines(part: Json) -> Iterator[str]:
    kind = part["type"]
    pieces = part.get("elements") or []
    if kind == "rich_text_list":
        margin = " " * (_INDENT * part.get("indent", 0))
        ordered = part.get("style") == "ordered"
        first = part.get("offset", 0) + 1
        for number, item in enumerate(pieces, start=first):
            marker = f"{number}." if ordered else "-"
            yield f"{margin}{marker} {_to_text(item['elements'])}"
    elif kind == "rich_text_preformatted":
        yield f"{_FENCE}\n{_to_text(pieces)}\n{_FENCE}"
    elif kind == "rich_text_quote":
        yield "\n".join(f"> {line}" for line in _to_text(pieces).split("\n"))
    else:
        yield _to_text(pieces)


def _to_text(pieces: Iterable[Json]) -> str:
    return "".join(map(_piece_markup, pieces))


def _piece_markup(piece: Json) -> str:
    text = str(piece.get("text") or piece.get("url") or "")
    text = EMOJI.get(piece.get("name", ""), text)
    for style, marker in _MARKERS.items():
        if (piece.get("style") or {}).get(style):
            text = f"{marker}{text}{marker}"
    return text


def _part(kind: str, pieces: list[Json]) -> Json:
    return {"type": kind, "elements": pieces}


def _append_line(parts: list[Json], kind: str, pieces: list[Json]) -> None:
    """Append a line to the previous paragraph or quotation, or start a new one."""
    if parts and parts[-1]["type"] == kind:
        parts[-1]["elements"] += [{"type": "text", "text": "\n"}, *pieces]
    else:
        parts.append(_part(kind, pieces))


def _list_item(workspace: SimulatedWorkspace, item: re.Match[str]) -> Json:
    section = _part("rich_text_section", _parse_styles(workspace, item["text"]))
    number = item["number"]
    block: Json = {
        "type": "rich_text_list",
        "style": "ordered" if number else "bullet",
        "indent": min(len(item["indent"]) // _INDENT, _MAX_INDENT),
        "elements": [section],
    }
    return block | ({"offset": int(number) - 1} if number and int(number) > 1 else {})


def _read_fenced(lines: Iterator[str]) -> list[Json]:
    code = list(takewhile(lambda line: not line.startswith(_FENCE), lines))
    return [{"type": "text", "text": "\n".join(code)}] if code else []


def _parse_styles(workspace: SimulatedWorkspace, line: str) -> list[Json]:
    pieces: list[Json] = []
    end = 0
    for match in _STYLED.finditer(line):
        pieces += _tokenise(workspace, line[end : match.start()])
        style = {"style": {_STYLES[match[1]]: True}}
        pieces += [piece | style for piece in _tokenise(workspace, match[2])]
        end = match.end()
    return pieces + _tokenise(workspace, line[end:])
