"""Remove Markdown, Slack and HTML formatting from a line, keeping all other signs."""

import re

_SPACE = re.compile(r"&nbsp;|&#x20;")
_LINK = re.compile(
    r"!?\[([^\[\]]{0,300})\]\((?:https?:|mailto:|[#./?])[^()\s]{0,500}\)"
)
_TAG = re.compile(
    r"</?(?:a|b|i|u|s|em|strong|del|strike|span|mark|p|li|ul)"
    r"(?: [\w-]+=[^<>@]{0,200})?>"
)
# These need no partner, because a wrapped line may hold only one of a pair.
_DOUBLED = re.compile(
    r"(?<![^\W_])(?<![*~`])(?:\*{2,}+|~~|`++)|(?<![*~`])(?:\*{2,}+|~~|`++)(?![^\W_])"
)
# A single sign is formatting only in a pair around whole words. It is text in "3*500",
# "Mitarbeiter*innen", "a 4* hotel" and "~€500".
_PAIRS = [
    re.compile(
        rf"(?<![^\s(\[\"“*_~])(?<![{mark}])({sign})(?=[^\s{mark}])"
        rf"((?>(?:[^{mark}]|(?<=[^\W_])[{mark}]++(?=[^\W_])|(?<= )[{mark}](?= ))+))"
        rf"(?<=[^\s\\])\1(?:(?![^\W_])|(?<=:.))"
    )
    for sign, mark in ((r"\*", "*"), ("__?", "_"), ("~", "~"))
]
# French typography puts a space before these signs.
_SPACED_SIGN = re.compile(r"(?<=[^\W\d]|\)) (?=[:;?!](?: |$))")
_ESCAPE = re.compile(r"\\([!-/:-@\[\]^_`{-~]|$)")


def strip_markup(text: str) -> str:
    """Return a line as it would be displayed, with single spaces."""
    text = _SPACE.sub(" ", text)
    text = _LINK.sub(r"\1", text)
    text = _TAG.sub("", text)
    text = _DOUBLED.sub("", text)
    for pair in _PAIRS:
        text = pair.sub(r"\2", text)
    return _SPACED_SIGN.sub("", " ".join(unescape(text).split()))


def unescape(text: str) -> str:
    """Remove the backslashes that Markdown puts before signs."""
    return _ESCAPE.sub(r"\1", text)
