"""Joins the Markdown sections so that readers see nothing empty.

A section with neither text nor records is omitted. If it still needs writing, drafts
keep its heading and a prompt, which ``split_prompt`` removes from the formats for
readers.
"""

import re
from collections.abc import Iterator, Mapping
from string import ascii_uppercase

from bot.domain.group.clusters import Theme
from bot.domain.whitepaper import PUBLISHED, TITLE_PAGE, Section, SectionMode
from bot.domain.whitepaper.document import Document
from bot.domain.whitepaper.markup.markers import with_bodies, with_section_markers
from bot.domain.whitepaper.models import SUMMARY, opening_key
from templates.common import words as wording
from templates.common.text import Markdown, markdown_inline

# Here the generated part comes first and the hand-written text follows it.
_BODY_LAST = {"colophon", "annex_references"}
_NOT_IN_ANCHOR = re.compile(r"[^A-Za-z0-9_-]")
_ANNEX = re.compile(r"Annex [A-Z]\b(?=\s*[:.\u2013-]|$)")
# User text is escaped, so only a template can produce this.
_SLOT = re.compile(r"^<!-- opening (\S+) -->$", re.MULTILINE)
_PROMPT = re.compile(r"## [^\n]*\n\n\*To be written[^\n]*\*\s*")
_HINTS = {
    SUMMARY: "the key messages, on one page at most",
    "introduction": "why this subject matters now, in a paragraph or two",
    "key_issues": "the main problems that the group wants to see addressed",
    "analysis": "what the practices have in common, and what conclusions can be drawn",
    "outlook": "what the group will work on next",
}
_PLACEHOLDER = re.compile(
    (
        r"([*_]?)To be written(?:(?: by [^:*]{1,100}?)?, due \d+ \w+ \d+)?"
        rf"(?:: (?:{'|'.join(_HINTS.values())}))?"
        r"\. Left out of the PDF while it is empty\.\1\s*"
    ).replace(" ", r"\s+")
)


def without_placeholders(text: str) -> str:
    """Remove the prompts of unwritten sections from people's text."""
    return _PLACEHOLDER.sub("", text) if "PDF" in text else text


def anchor(key: str, kind: str) -> Markdown:
    """Return a heading id, prefixed by its kind to keep different records apart."""
    return Markdown(f"{{#{kind}-{_NOT_IN_ANCHOR.sub('-', key)}}}")


def opening_slot(theme: Theme) -> Markdown:
    """Return the template placeholder for a theme's introduction."""
    return Markdown(f"<!-- opening {opening_key(theme)} -->")


def split_prompt(text: str) -> tuple[str, str]:
    """Split generated text before its last section, if that is only a prompt."""
    start = text.rfind("\n## ") + 1
    if _PROMPT.fullmatch(text, start):
        return text[:start], text[start:]
    return text, ""


def sections(
    paper: Document, generated: Mapping[str, str], defaults: Mapping[str, str]
) -> Iterator[str]:
    """Yield the paper's blocks; both mappings hold texts by section key.

    ``defaults`` are printed in place of the stored texts.
    """
    slots = {key for text in generated.values() for key in _SLOT.findall(text)}
    letters = iter(ascii_uppercase)
    openings = {
        section.key: section for section in paper.sections if section.is_opening
    }

    def opening(slot: re.Match[str]) -> str:
        key = slot[1]
        mode = SectionMode.HANDWRITTEN
        if key not in slots:  # a second template repeats the practices
            return ""
        slots.remove(key)
        blank = Section(key=key, title="", position=0, mode=mode)
        return _region(openings.get(key, blank), defaults)

    yield generated[TITLE_PAGE]
    for section in [section for section in paper.sections if section.key not in slots]:
        if section.key == TITLE_PAGE:
            yield from [with_section_markers(section)] if section.is_protected else []
            continue
        content = _SLOT.sub(opening, generated.get(section.key, ""))
        has_text = section.has_words or defaults.get(section.key)
        if content or (has_text and section.is_protected):
            # Letter only the annexes that are printed, so that no letter is skipped.
            title = _ANNEX.sub(lambda _: f"Annex {next(letters, '')}", section.title, 1)
            yield _heading(title, section)
            handwritten = _region(section, defaults) if section.is_protected else ""
            parts = (
                (content, handwritten)
                if section.key in _BODY_LAST
                else (handwritten, content)
            )
            yield from filter(None, parts)
        elif section.is_unwritten and paper.status != PUBLISHED:
            yield _heading(_ANNEX.sub("Annex", section.title, 1), section)
            yield _prompt(section)
            yield with_section_markers(section)


def _heading(title: str, section: Section) -> str:
    return f"## {markdown_inline(title)} {anchor(section.key, 'sec')}"


def _region(section: Section, defaults: Mapping[str, str]) -> str:
    """Return a section's printed text between its markers.

    The markers hold the checksum of the stored text, which may differ.
    """
    return with_bodies(with_section_markers(section), defaults)


def _prompt(section: Section) -> str:
    text = "To be written"
    if section.due_on:
        owner = f" by {section.owner_name}" if section.owner_name else ""
        text += f"{owner}, due {wording.long_date(section.due_on)}"
    if hint := _HINTS.get(section.key):
        text += f": {hint}"
    return f"*{markdown_inline(text)}. Left out of the PDF while it is empty.*"
