"""Cuts a document's sections into passages, which are kept or left out whole."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import groupby, takewhile

from bot.domain.common.files.documents import cells_of
from bot.domain.common.personal_data.contact_details import contact_details
from bot.domain.practices.extraction.outline import TextSection, is_item
from bot.domain.practices.extraction.parts import TextParts
from bot.domain.practices.extraction.sentences import is_finished, is_reference
from bot.domain.practices.extraction.tables import ROW_LEVEL
from bot.domain.practices.extraction.vocabulary import part_of_story

_STORY = {"problem", "what", "evidence", "difficulties", "transfer"}
_CHALLENGE = {"background", "problem"}
_MIN_SENTENCE_WORDS = 5
# Anything shorter is listed together with other fragments, unless it is a sentence.
_MIN_WORDS = 25
# Neighbouring paragraphs are one passage up to this length.
_JOINED_WORDS = 110
# Small print, invitations, markup, and text that needs a picture.
_NOT_THE_STORY = re.compile(
    r"(?i)©|all rights reserved|\btrademarks? of|\b(?:fig\.|figure|table) \d"
    r"|\b(?:learn|find out|read) more\b|\bfor (?:more|further) (?:information|details)"
    r"|\b(?:contact us|click here|shown below)\b|^(?:photo|image|source)s?:|\ufffd"
    r"|\{[{%]|</\w"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Passage:
    """Paragraphs of a section; an aside has no ``section``.

    ``part`` is its topic in the story, such as the problem. ``is_prose`` means that it
    has only complete sentences and lists.
    """

    text: str
    section: TextSection | None = None
    subheading: str = ""
    part: str = ""
    is_prose: bool = False

    @property
    def heading(self) -> str:
        """The nearest heading above it."""
        return self.subheading or (self.section.heading if self.section else "")

    @property
    def words(self) -> int:
        """Its length."""
        return count_words(self.text)


def count_words(text: str) -> int:
    """Count the words, without bullets and the bars of tables."""
    return sum(word not in {"-", "|"} for word in text.split())


def passages_of(parts: TextParts) -> list[Passage]:
    """Return the passages of the running text in their order, and then the asides."""
    pieces: list[Passage] = []
    has_styles = sum(section.is_marked for section in parts.sections) > 1
    headed = {section.topic for section in parts.sections if section.level}
    for section in _with_nested_results(parts.sections):
        part = part_of_story(section.heading, section.topic)
        if part and not section.level and section.topic in headed:
            part = "other"  # a label within another section
        is_plain = not (section.is_marked or section.heading.isupper())
        pieces += _pieces(section, part, is_caption=has_styles and is_plain)
    passages: list[Passage] = []
    asides = [*parts.asides]
    for is_aside, run in groupby(pieces, lambda piece: piece.section is None):
        if is_aside:
            asides.append([piece.text for piece in run])
        else:
            passages += _joined(run)
    return [*passages, *_asides(asides, " ".join(parts.credit_lines))]


def as_sections(passages: Iterable[Passage]) -> list[TextSection]:
    """Put passages back under their headings; the opening ones are the challenge."""
    chosen = [*passages]
    parts = [passage.part for passage in chosen if passage.section]
    opening = [*takewhile({"", "opening", "background"}.__contains__, parts)]
    has_problem = parts[len(opening) :][:1] == ["problem"]
    leading = chosen[: len(opening) + 1] if has_problem and not opening[1:] else []
    sections: list[TextSection] = []
    for section, run in groupby(chosen, lambda passage: passage.section):
        lines = []
        for passage in run:
            if passage.subheading and passage.subheading not in lines:
                lines += [passage.subheading, ""]
            lines += [*passage.text.split("\n"), ""]
        rebuilt = replace(section or TextSection(), lines=lines, gap="\n\n")
        if any(passage.section is section for passage in leading):
            rebuilt = replace(rebuilt, topic="problem", heading="")
        elif sections and all(each.topic in _CHALLENGE for each in sections):
            # The paper's own label for the approach takes this heading's place.
            has_field = rebuilt.topic not in {"", "other"}
            rebuilt = rebuilt if has_field else replace(rebuilt, heading="")
        sections.append(rebuilt)
    return sections


def _with_nested_results(sections: Iterable[TextSection]) -> list[TextSection]:
    """Put sections under a bare heading on results, as a PDF's have no levels."""
    merged: list[TextSection] = []
    is_open = False
    for section in sections:
        part = part_of_story(section.heading, section.topic)
        if is_open and section.heading and section.body and not part:
            above = merged[-1]
            merged[-1] = replace(
                above,
                lines=[*above.lines, "", section.heading, "", *section.lines],
                subheadings={*above.subheadings, section.heading},
            )
        else:
            merged.append(section)
            is_open = part == "evidence" and section.is_marked and not section.body
    return merged


def _pieces(section: TextSection, part: str, *, is_caption: bool) -> Iterator[Passage]:
    """Yield each paragraph as a passage. Fragments and bare headings are asides."""
    texts = _paragraphs(section.lines)
    is_text = [_is_text(text) and text not in section.subheadings for text in texts]
    # A form's answer may be short, and lack a full stop.
    is_answer = section.level in {0, ROW_LEVEL} and part in _STORY
    if is_answer:
        is_text = [True] * len(texts)
    if not any(is_text):
        yield Passage(text=section.text)
        return
    if section.heading and not part and (is_caption or not is_text[0]):
        yield Passage(text=section.heading)
        section = section.without_heading()
    section = replace(section, level=min(section.level, ROW_LEVEL))
    subheading = ""
    for at, text in enumerate(texts):
        # A list without a heading or a lead-in is the rest of another one.
        is_orphan = not (at or section.heading) and is_item(text)
        if is_text[at]:
            yield Passage(
                text=text,
                section=section,
                subheading=subheading,
                part=part,
                is_prose=is_answer or (_is_prose(text) and not is_orphan),
            )
        elif text in section.subheadings and any(is_text[at + 1 : at + 2]):
            subheading = text
        else:
            yield Passage(text=text)


def _paragraphs(lines: Sequence[str]) -> list[str]:
    """Return the paragraphs, each with its footnotes and the list that it announces."""
    groups: list[list[str]] = []
    last = ""
    for line in filter(None, lines):
        in_list = is_item(line) and is_item(last)
        if in_list or (cells_of(line) and cells_of(last)):
            groups[-1].append(line)
        elif last and _is_attached(line, last):
            groups[-1] += ["", line]
        else:
            groups.append([line])
        last = line
    return ["\n".join(group) for group in groups]


def _is_attached(line: str, last: str) -> bool:
    if last.endswith(":"):
        return is_item(line) or is_finished(line)
    # The rest of a sentence may start with a name or a dash, on the next page.
    is_cut = (
        last[-1].isalpha() and count_words(last) >= _MIN_WORDS and not is_item(last)
    )
    return is_reference(line) or (is_cut and is_finished(line))


def _is_text(text: str) -> bool:
    return count_words(text) >= _MIN_WORDS or _is_prose(text)


def _is_prose(text: str) -> bool:
    if count_words(text) < _MIN_SENTENCE_WORDS or text.isupper():
        return False
    lines = [line for line in text.split("\n") if line and not is_reference(line)]
    if not lines or text.split(maxsplit=1)[0].islower():
        return False
    if lines[0][-1].isalpha() and not is_item(lines[0]):
        return False  # it breaks off
    is_list = sum(map(is_item, lines)) > 1 or (is_item(text) and ". " in text[3:])
    is_whole = (is_list and not text.endswith(":")) or is_finished(lines[-1])
    return is_whole and not (_NOT_THE_STORY.search(text) or contact_details(text))


def _joined(pieces: Iterable[Passage]) -> list[Passage]:
    first, *others = pieces
    passages = [first]
    for piece in others:
        last = passages[-1]
        is_alike = replace(piece, text=last.text) == last
        is_short = last.words < _MIN_WORDS or last.words + piece.words <= _JOINED_WORDS
        if is_alike and is_short:
            passages[-1] = replace(last, text=f"{last.text}\n\n{piece.text}")
        else:
            passages.append(piece)
    return passages


def _asides(runs: Sequence[Sequence[str]], credit: str) -> list[Passage]:
    """Return a passage for each longer aside, and one for all the rest."""
    texts = []
    for run in runs:
        lines = (line for line in run if f" {line} " not in f" {credit} ")
        texts.append("\n\n".join(lines))
    texts = [*dict.fromkeys(filter(None, texts))]
    longer = [text for text in texts if count_words(text) >= _MIN_WORDS]
    rest = "\n\n".join(text for text in texts if text not in longer)
    return [Passage(text=text) for text in (*longer, rest) if text]
