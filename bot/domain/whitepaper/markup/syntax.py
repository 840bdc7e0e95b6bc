"""The paper's additions to Markdown: front matter, ``{#id}`` and ``[^note]``.

The plain strings are parts for larger patterns.
"""

import re

FRONT_MATTER = re.compile(r"\A---\n(?P<yaml>.*?)\n---\n", re.DOTALL)

ID = r"\{#(?P<id>[\w-]+)\}"
PRACTICE_ID = r"\{#p-[0-9]+\}"
RECORD_ID = r"\{#(?P<anchor>[pr]-[0-9]+)\}"
# Other programs add attributes, as in {#intro .unnumbered}.
ANY_ID = r"\{#[^{}\n]*\}"
TRAILING_ID = re.compile(rf" *{ID} *$", re.MULTILINE)
TRAILING_ATTRIBUTES = re.compile(r"\{[#.][^{}]*\}$")

# Needs re.DOTALL and re.MULTILINE.
FENCED_CODE = (
    r"^[ \t]*(?P<fence>`{3,}(?![^\n]*`)|~{3,}).*?(?:^[ \t]*(?P=fence)[`~]*[ \t]*$|\Z)"
)

NOTE_LABEL = r"(?P<label>[^\[\]\s]+)"
NOTE = rf"\[\^{NOTE_LABEL}\]"
FOOTNOTE_MARK = re.compile(NOTE)
FOOTNOTE_REFERENCE = re.compile(rf"{NOTE}(?!:)")
# Also matches fenced code, without a label, so that definitions in it are skipped.
FOOTNOTE_DEFINITION = re.compile(
    rf"(?P<code>{FENCED_CODE})|^ {{0,3}}{NOTE}:[ \t]*"
    r"(?P<text>[^\n]*"
    r"(?:\n(?!\s*$| {0,3}\[\^)[^\n]+|(?:\n[ \t]*)+\n(?: {4}|\t)[^\n]+)*)",
    re.DOTALL | re.MULTILINE,
)


def cited_labels(text: str) -> list[str]:
    """Return the label of each reference to a footnote, in order."""
    return FOOTNOTE_REFERENCE.findall(text)
