"""Putting the sections of the Markdown together, with nothing empty for readers.

A section with neither text nor records is left out. Where text is wanted, drafts keep
its heading and a prompt; ``split_prompt`` finds these, so that readers' formats skip
them.
"""

import re
from collections.abc import Iterator, Mapping
from string import ascii_uppercase

from bot.domain.clusters import Theme
from bot.domain.whitepaper import PUBLISHED, TITLE_PAGE, Document, Section, SectionMode
from bot.domain.whitepaper.markers import protect, with_bodies
from bot.domain.whitepaper.values import SUMMARY, opening_key
from templates.documents import words
from templates.text import Markdown, markdown_inline

# Here the generated part comes first and the hand-written text follows it.
_BODY_LAST = {"colophon", "annex_references"}
_NOT_IN_ANCHOR = re.compile(r"[^A-Za-z0-9_-]")
_ANNEX = re.compile(r"Annex [A-Z]\b(?=\s*[:.\u2013-]|$)")
# What people typed is escaped, so only a template can write this.
_SLOT = re.compile(r"^<!-- opening (\S+) -->$", re.MULTILINE)
_PROMPT = re.compile(r"## [^\n]*\n\n\*To be written[^\n]*\*\s*")
_HINTS = {
    SUMMARY: "what a reader should remember, on one page at most",
    "introduction": "why this subject matters now, in a paragraph or two",
    "key_issues": "the main problems that the group wants to see addressed",
    "analysis": "what the practices have in common, and what follows from it",
    "outlook": "what the group will work on next",
}


def anchor(key: str, kind: str) -> Markdown:
    """Return the id of a heading; the kinds keep records of all sorts apart."""
    return Markdown(f"{{#{kind}-{_NOT_IN_ANCHOR.sub('-', key)}}}")


def opening_slot(theme: Theme) -> Markdown:
    """Return the line that stands for a theme's opening text in a template."""
    return Markdown(f"<!-- opening {opening_key(theme)} -->")


def split_prompt(text: str) -> tuple[str, str]:
    """Split generated text before its last section, if that is only a prompt."""
    start = text.rfind("\n## ") + 1
    if _PROMPT.fullmatch(text, start):
        return text[:start], text[start:]
    return text, ""


def sections(
    paper: Document, generated: Mapping[str, str], composed: Mapping[str, str]
) -> Iterator[str]:
    """Yield the blocks of the paper; both mappings have texts by section key."""
    slots = {key for text in generated.values() for key in _SLOT.findall(text)}
    letters = iter(ascii_uppercase)
    openings = {each.key: each for each in paper.sections if each.is_opening}

    def opening(slot: re.Match[str]) -> str:
        key, mode = slot[1], SectionMode.HANDWRITTEN
        if key not in slots:  # a second template prints the practices again
            return ""
        slots.remove(key)
        blank = Section(key=key, title="", position=0, mode=mode)
        return _region(openings.get(key, blank), composed)

    yield generated[TITLE_PAGE]
    for section in [each for each in paper.sections if each.key not in slots]:
        if section.key == TITLE_PAGE:
            yield from [protect(section)] if section.is_protected else []
            continue
        made = _SLOT.sub(opening, generated.get(section.key, ""))
        has_text = section.has_words or composed.get(section.key)
        if made or (has_text and section.is_protected):
            # Annexes are lettered as they are printed, so that no letter is skipped.
            title = _ANNEX.sub(lambda _: f"Annex {next(letters, '')}", section.title, 1)
            yield _heading(title, section)
            own = _region(section, composed) if section.is_protected else ""
            parts = (made, own) if section.key in _BODY_LAST else (own, made)
            yield from filter(None, parts)
        elif section.is_unwritten and paper.status != PUBLISHED:
            yield _heading(_ANNEX.sub("Annex", section.title, 1), section)
            yield _prompt(section)
            yield protect(section)


def _heading(title: str, section: Section) -> str:
    return f"## {markdown_inline(title)} {anchor(section.key, 'sec')}"


def _region(section: Section, composed: Mapping[str, str]) -> str:
    """Return a section's text between its marks, or the composed text in its place.

    The marks keep the checksum of the stored text, which tells the two apart.
    """
    return with_bodies(protect(section), {} if section.has_words else composed)


def _prompt(section: Section) -> str:
    text = "To be written"
    if section.due_on:
        owner = f" by {section.owner_name}" if section.owner_name else ""
        text += f"{owner}, due {words.long_date(section.due_on)}"
    if hint := _HINTS.get(section.key):
        text += f": {hint}"
    return f"*{markdown_inline(text)}. Left out of the PDF while it is empty.*"
