"""Turns Slack's emoji codes, such as ``:tada:``, back into characters."""

import re
from collections.abc import Mapping
from typing import Any

lazy from rich.emoji import Emoji, NoEmoji

# The contents of a character class: pictographs, with their joiners and selectors.
PICTOGRAPHS = "\u2300-\u2bff\U0001f300-\U0001faff\u200d\ufe0f"
# Links and code are matched only to be skipped.
_CODE = re.compile(
    r"https?://[^\s|>]+|`[^`\n]*`|:(?P<name>[\w+-]{1,100}):(?::skin-tone-[\d-]+:)?"
)
_WORD = re.compile("[a-z]{3}")
_COMPOUND = re.compile(r"[a-z][a-z\d]*(?:[_-][a-z\d]+)+")
_FLAG = re.compile("flag-([a-z]{2})|(cn|de|es|fr|gb|it|jp|kr|ru|us)")
# Common emoji that have another name outside Slack.
_SLACK_NAMES = {
    "shrug": "person_shrugging",
    "facepalm": "person_facepalming",
    "face_palm": "person_facepalming",
}
_FLAG_OFFSET = ord("🇦") - ord("a")


def character_of(element: Mapping[str, Any]) -> str:
    """Return the character of a rich text emoji; a custom emoji has none."""
    try:
        points = str(element["unicode"]).split("-")
        return "".join(chr(int(point, 16)) for point in points)
    except KeyError, ValueError, OverflowError:
        return _look_up(str(element.get("name")))


def replace_codes(text: str, declared: Mapping[str, str]) -> str:
    """Replace emoji codes; ``declared`` has the emoji in a message's blocks, by name.

    Commands and plain inputs declare none. There, a name that is not known is removed
    only if it stands alone and looks like ``:our_logo:``.
    """

    def replacement(match: re.Match[str]) -> str:
        name = match["name"] or ""
        neighbours = text[match.start() - 1 : match.start()]
        neighbours += text[match.end() : match.end() + 1]
        touching = sum(map(str.isalnum, neighbours))
        is_word = _WORD.search(name)
        if name in declared and (is_word or touching <= 1):
            return declared[name]
        if not name or touching > 1 or (touching and not is_word):  # 10:30:45
            return match[0]
        is_custom = not touching and _COMPOUND.fullmatch(name)
        return _look_up(name) or ("" if is_custom else match[0])

    return _CODE.sub(replacement, text)


def _look_up(name: str) -> str:
    if flag := _FLAG.fullmatch(name):
        return "".join(chr(ord(letter) + _FLAG_OFFSET) for letter in flag[1] or flag[2])
    try:
        return str(Emoji(_SLACK_NAMES.get(name, name)))
    except NoEmoji:
        return ""
