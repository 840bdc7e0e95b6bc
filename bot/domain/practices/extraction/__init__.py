"""Extracts the fields of a practice from an existing text.

Only what the text clearly states is filled in; when in doubt a field stays empty. No
text is lost: anything not moved into a field in full stays in the description.
"""

from collections.abc import Sequence

from bot.domain.practices.content import PracticeContent
from bot.domain.practices.extraction import facts, places, sentences
from bot.domain.practices.extraction.outline import TextSection, as_text, sections_of
from bot.domain.practices.extraction.titles import split_title
from bot.domain.practices.extraction.vocabulary import has_extra_words
from bot.domain.practices.validation import LIMITS

_SECTIONS = ("problem", "evidence", "difficulties", "transfer", "resources")
_BACKGROUND = {"problem", "aside"}
# Only this many characters are searched for facts; a practice is much shorter.
_SEARCH_LIMIT = 60_000


def extract_practice(text: str) -> PracticeContent:
    """Return the practice in pasted text, or in the text of a document.

    The description is not cut, so it may be longer than its limit.
    """
    title, sections = split_title(sections_of(text))
    main = [
        section for section in sections if section.topic not in {"plan", *_BACKGROUND}
    ]
    prose = sentences.split("\n".join(section.body for section in main)[:_SEARCH_LIMIT])
    texts = {name: _field(name, sections) for name in _SECTIONS}
    country, place = places.find(title, sections)
    start, end = facts.period(sections, prose)
    organisation = facts.organisation(sections, prose)
    links = facts.links(
        [section for section in sections if section.topic not in _BACKGROUND]
    )
    moved = {("organisation", organisation), *texts.items()}
    moved |= {(topic, link) for link in links for topic in ("link", "")}
    moved |= {(topic, place or "") for topic in ("place", "region")}
    moved |= {(topic, f"{value}.") for topic, value in moved}
    rest = [
        section
        for section in sections
        if not section.body
        or (section.topic, section.body) not in moved
        or has_extra_words(section.heading)
    ]
    return PracticeContent(
        title=title,
        description=_description(
            rest or [section for section in sections if section.body not in links]
        ),
        problem=texts["problem"],
        evidence=texts["evidence"] or sentences.results(prose, LIMITS["evidence"]),
        difficulties=texts["difficulties"],
        transfer=texts["transfer"],
        resources=texts["resources"],
        organisation=organisation,
        country=country,
        nuts_name=place,
        start=start,
        end=end,
        funding=facts.funding(sections, prose, country),
        links=links,
    )


def _description(sections: Sequence[TextSection]) -> str:
    """Return sections as text, without opening headings that only announce it."""
    parts = [section for section in sections if section.heading or section.body]
    for index, section in enumerate(parts):
        if section.topic in {"what", "kind"} and not has_extra_words(section.heading):
            parts[index] = TextSection(lines=section.lines)
        if parts[index].text:
            break
    return as_text(parts) or as_text(sections)


def _field(topic: str, sections: Sequence[TextSection]) -> str:
    """Return the first section on a topic, or as many of its sentences as fit."""
    limit = LIMITS[topic]
    for body in (section.body for section in sections if section.topic == topic):
        parts = sentences.split(body[:_SEARCH_LIMIT])
        if topic == "evidence" and sentences.is_outlook(parts):
            continue
        text = body if len(body) <= limit else sentences.leading(parts, limit)
        if topic == "evidence" and text != body and not sentences.has_figure(text):
            text = sentences.results(parts, limit) or text
        if text:
            return text
    return ""
