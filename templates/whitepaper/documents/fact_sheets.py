"""What stands beside a practice's text in the booklet: its map and key facts."""

from dataclasses import replace
from functools import lru_cache

from bot.domain.practices.content import LABELS
from bot.domain.practices.images import Picture
from bot.domain.whitepaper import colours
from bot.domain.whitepaper.document import CaseBox, Document
from templates.common.words import partial_date
from templates.whitepaper.documents import words
lazy from templates.whitepaper.documents.graphics.locator_map import locator

MAP_PREFIX = "map-"
MAP_WIDTH_MM = 30


def maps(paper: Document) -> dict[str, Picture]:
    """Return a locator map for each European country with a practice, by its code."""
    accent = colours.accent(paper.accent)
    codes = (box.content.country for box in paper.register if box.content.country)
    return {code: picture for code in codes if (picture := _map(code, accent))}


@lru_cache(maxsize=64)
def _map(code: str, accent: str) -> Picture | None:
    picture = locator([code], accent, scale=1)
    return replace(picture, name=f"{MAP_PREFIX}{code.lower()}.png") if picture else None


def key_facts(box: CaseBox) -> dict[str, str]:
    """Return the facts that a practice has, by label."""
    content = box.content
    lead = content.organisation if box.has_lead else ""
    contributor = ", ".join(box.submitted_by) or content.organisation
    # Guests name their own organisation, which may not be the one that leads.
    is_lead_known = box.submitted_by and lead not in box.submitted_by
    facts = {
        "Where": words.place(content),
        "Led by" if is_lead_known else "Organisation": lead,
        "Type": words.category(content),
        "Period": words.sentence_case(words.period(content, is_planned=box.is_planned)),
        LABELS["stage"]: words.stage(content, is_planned=box.is_planned),
    }
    if box.label:
        facts["Category"] = words.sentence_case(box.label.word)
    if content.funding:
        facts[LABELS["funding"]] = words.funding(content.funding)
    level = content.evidence_level
    if content.evidence and level:
        facts[LABELS["evidence_level"]] = level.word
    if content.valid_as_of:
        facts["Information as of"] = partial_date(content.valid_as_of)
    facts[LABELS["interest_disclosure"]] = content.interest_disclosure
    if not lead or contributor != lead:
        facts["Contributed by"] = contributor or "A member of the group"
    return {label: fact for label, fact in facts.items() if fact}
