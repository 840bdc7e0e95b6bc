"""The texts of practices and recommendations as readers see them, for the check."""

from bot.domain.practices.content import FORMATTABLE
from bot.domain.practices.texts import readable_text
from bot.domain.whitepaper.document import CaseBox, Document, PrintedRecommendation
from bot.domain.whitepaper.sources import Source

PROSE_FIELDS = (
    *("summary", *FORMATTABLE, "difficulties", "stakeholders", "resources"),
    *("looking_for", "interest_disclosure"),
)
_NAME_FIELDS = ("title", "title_original", "organisation", "nuts_name")


def of_practice(box: CaseBox) -> dict[str, str]:
    """Return a practice's printed texts by field."""
    names = (*PROSE_FIELDS, *_NAME_FIELDS)
    return {name: readable_text(box.content, name) for name in names}


def of_recommendation(item: PrintedRecommendation) -> dict[str, str]:
    """Return a recommendation's printed texts by field."""
    recommendation = item.recommendation
    return {
        "statement": recommendation.statement,
        "rationale": recommendation.rationale,
        "title": recommendation.title,
        "dissent": recommendation.dissent or "",
    }


def sources(paper: Document) -> dict[str, Source]:
    """Return what written text can cite, by reference."""
    by_ref = {box.ref: _practice_source(box) for box in paper.register}
    for item in paper.recommendations:
        texts = of_recommendation(item)
        # A dissent often repeats a figure that the group has since dropped.
        dissent = texts.pop("dissent")
        evidence = [
            text for box in paper.boxes(item.evidence) for text in by_ref[box.ref].texts
        ]
        by_ref[item.ref] = Source(
            item.ref,
            texts["title"],
            (*texts.values(), *evidence),
            dissent,
            needs_citation=True,
        )
    return by_ref


def _practice_source(box: CaseBox) -> Source:
    texts = of_practice(box)
    return Source(
        box.ref,
        box.content.title,
        (*texts.values(), *_facts(box)),
        origin=f"{texts['organisation']} {texts['nuts_name']} {box.cluster}",
        country=box.content.country or "",
    )


def _facts(box: CaseBox) -> list[str]:
    """Return the figures that a practice has in fields other than text."""
    content = box.content
    facts = [f"since {content.start[:4]}"] if content.start else []
    if content.end:
        facts.append(f"until {content.end[:4]}")
    if funding := content.funding:
        facts += [str(amount) for amount in (funding.total, funding.eu) if amount]
        facts.append(funding.programme or "")
    return facts
