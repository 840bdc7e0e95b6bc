"""Divides a text among the fields of a practice.

The title and place may come from running text. Every other field is filled only from
text under its label, which then leaves the description. When in doubt a field stays
empty, and the text stays in the description.
"""

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.common.sentences import split
from bot.domain.practices.content import FORMATTABLE, PracticeContent
from bot.domain.practices.extraction import facts, places, sentences
from bot.domain.practices.extraction.formatting import as_document, has_structure
from bot.domain.practices.extraction.outline import TextSection, as_text, sections_of
from bot.domain.practices.extraction.titles import split_title
from bot.domain.practices.extraction.vocabulary import has_extra_words
from bot.domain.practices.texts import readable_text, with_document
from bot.domain.practices.validation import LIMITS

_TEXT_FIELDS = ("problem", "evidence", "difficulties", "transfer", "resources")
_BACKGROUND = {"problem", "aside"}
# Only this many characters are searched for a result; a practice is much shorter.
_SEARCH_LIMIT = 60_000


def extract_practice(text: str) -> PracticeContent:
    """Return the practice in pasted text, or in the text of a document.

    The description is not cut, so it may be longer than its limit.
    """
    title, sections = split_title(sections_of(text))
    country, place = places.find(title, sections)
    start, end = facts.period(sections)
    content = PracticeContent(
        title=title,
        organisation=facts.organisation(sections),
        country=country,
        nuts_name=place,
        start=start,
        end=end,
        funding=facts.funding(sections, country=country),
        links=facts.links([s for s in sections if s.topic not in _BACKGROUND]),
    )
    rest = [section for section in sections if not facts.is_held_by(content, section)]
    for name in _TEXT_FIELDS:
        content, rest = _move_section(content, name, rest)
    if not content.evidence:
        content = replace(content, evidence=_result(sections))
    if not rest:
        rest = [section for section in sections if section.body not in content.links]
    return _with_text(content, "description", _without_announcements(rest))


def mentions_result(text: str) -> bool:
    """Return whether running text seems to report a result.

    This hints at the kind of text, but fills no field: history reads the same.
    """
    main = (s.body for s in sections_of(text) if s.topic not in {"plan", *_BACKGROUND})
    prose = sentences.about_the_practice("\n".join(main)[:_SEARCH_LIMIT])
    return bool(sentences.results(prose, LIMITS["evidence"]))


def _move_section(
    content: PracticeContent, name: str, sections: list[TextSection]
) -> tuple[PracticeContent, list[TextSection]]:
    """Move the first section on a topic into its field, if it fits as a whole."""
    for section in sections:
        if (
            section.topic != name
            or not section.body
            or has_extra_words(section.heading)
        ):
            continue
        if len(section.body) > LIMITS[name] or _is_outlook(section):
            continue
        if name not in FORMATTABLE and has_structure([section.without_heading()]):
            continue
        moved = _with_text(content, name, [section.without_heading()])
        if len(readable_text(moved, name)) <= LIMITS[name]:
            return moved, [other for other in sections if other is not section]
    return content, sections


def _with_text(
    content: PracticeContent, name: str, sections: Sequence[TextSection]
) -> PracticeContent:
    if has_structure(sections):
        return with_document(content, name, as_document(sections))
    return replace(content, **{name: as_text(sections)})  # type: ignore[arg-type]


def _is_outlook(section: TextSection) -> bool:
    """Whether a section on results has only expected ones."""
    parts = split(section.body[:_SEARCH_LIMIT])
    return section.topic == "evidence" and sentences.is_outlook(parts)


def _result(sections: Sequence[TextSection]) -> str:
    """Return text from a section on results, which also stays in the description."""
    limit = LIMITS["evidence"]
    for section in sections:
        # "Results of earlier studies" and "Results (expected)" were not achieved here.
        if sentences.cites(section.heading) or sentences.is_outlook([section.heading]):
            continue
        if section.topic == "evidence" and not _is_outlook(section):
            body = section.body[:_SEARCH_LIMIT]
            parts = split(body)
            text = body if len(body) <= limit else sentences.leading(parts, limit)
            if text != body and not sentences.has_figure(text):
                text = sentences.results(parts, limit) or text
            if text := sentences.with_notes(text, body, limit):
                return text
    return ""


def _without_announcements(sections: Sequence[TextSection]) -> Sequence[TextSection]:
    """Drop headings that only announce the description, or what was moved out of it."""
    parts = [section for section in sections if section.heading or section.body]
    if (
        parts
        and parts[-1].topic == "what"
        and not parts[-1].body
        and not has_extra_words(parts[-1].heading)
    ):
        del parts[-1]
    for index, section in enumerate(parts):
        if section.topic in {"what", "kind"} and not has_extra_words(section.heading):
            parts[index] = section.without_heading()
        if parts[index].text:
            break
    return parts if as_text(parts) else sections
