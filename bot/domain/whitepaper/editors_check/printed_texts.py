"""The texts of practices and recommendations as readers see them, for the check."""

from bot.domain.practices.content import FORMATTABLE, PracticeContent
from bot.domain.practices.texts import readable_text
from bot.domain.whitepaper.document import CaseBox, Document, PrintedRecommendation
from bot.domain.whitepaper.editors_check.sources import Source

PROSE_FIELDS = (
    *("summary", *FORMATTABLE, "difficulties", "stakeholders", "resources"),
    *("looking_for", "interest_disclosure"),
)
_NAME_FIELDS = ("title", "title_original", "organisation", "nuts_name")


def of_practice(box: CaseBox) -> dict[str, str]:
    """Return a practice's printed texts by field."""
    return _texts(box.content)


def _texts(content: PracticeContent) -> dict[str, str]:
    names = (*PROSE_FIELDS, *_NAME_FIELDS)
    return {name: readable_text(content, name) for name in names}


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
    by_ref = {
        box.ref: practice_source(box.ref, box.content, box.cluster)
        for box in paper.register
    }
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
            demand=texts["statement"],
        )
    return by_ref


def practice_source(ref: str, content: PracticeContent, cluster: str = "") -> Source:
    """Return a practice as a record that written text can refer to."""
    texts = _texts(content)
    return Source(
        ref,
        content.title,
        (*texts.values(), *_facts(content)),
        origin=f"{texts['organisation']} {texts['nuts_name']} {cluster}",
        country=content.country or "",
        organisation=texts["organisation"],
    )


def _facts(content: PracticeContent) -> list[str]:
    """Return the figures that a practice has in fields other than text."""
    facts = [f"since {content.start[:4]}"] if content.start else []
    if content.end:
        facts.append(f"until {content.end[:4]}")
    if funding := content.funding:
        facts += [str(amount) for amount in (funding.total, funding.eu) if amount]
        facts.append(funding.programme or "")
    return facts
