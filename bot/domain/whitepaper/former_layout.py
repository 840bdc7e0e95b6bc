"""Keeps a practice in an earlier release's layout from counting as changed."""

import re
from collections.abc import Iterator, Sequence

from bot.domain.practices.content import LABELS
from bot.domain.whitepaper.markup.syntax import FRONT_MATTER
from bot.domain.whitepaper.recurring_amounts import recurring_amounts

_QUALIFIERS = {
    LABELS["evidence"]: LABELS["evidence_level"],
    LABELS["transfer"]: LABELS["transfer_readiness"],
}
_QUALIFIED_LABEL = re.compile(
    rf"\*\*(?P<label>{'|'.join(_QUALIFIERS)}) \((?P<value>[^()\n]+)\)\.\*\*"
)
_LOWER_CASE_LEVEL = re.compile(r"\*\*Level of evidence:\*\* [a-z]")
_TYPE_AND_SCOPE = re.compile(r"(?<=· )(?P<type>[\w ]+) · (?P<scope>[\w-]+) scope\b")
_REPEATED_PLACE = re.compile(r"\b(?P<place>[A-Z][^·\n]{1,80}) · (?P=place)(?= ·|\n)")
_REPEATED_AMOUNT = re.compile(r"(?<=\*\* )([A-Z\d ]+), including \1(?= from the EU)")
_TOTAL = re.compile(
    r"(?m)(?P<label>\n\n\*\*Funding\.\*\* )(?:[A-Z]{3} )?(?P<total>\d[\d ]{0,20})"
    r"(?: \((?P<source>.*)\))?$"
)
_CREDIT = re.compile(
    r"(?m)\n\n\*\*(?:Contributed by|Cluster):\*\* .*|\bContributed by [^·\n]+ · "
)
_AUTHOR = re.compile(r"\*\*Contributed by:\*\* [^,\n]+")
_STAGE = re.compile(r"(?m) · (?:Pilot|Planned|Stopped)(?= ·|$)")


def has_former_layout(markdown: str) -> bool:
    """Whether an edition dates from before the front matter named a design."""
    front_matter = FRONT_MATTER.match(markdown)
    return front_matter is not None and "\ndesign:" not in front_matter["yaml"]


def without_new_facts(texts: Sequence[str]) -> list[str]:
    """Drop the stage and the credit, since the first version has the former layout.

    That printed no stage, and credited the lead organisation instead of the cluster.
    """
    former, *_, latest = texts
    facts = _STAGE.findall(latest)
    # An author who is no longer named is a real change.
    is_named = all(author in latest for author in _AUTHOR.findall(former))
    if is_named and _AUTHOR.search(latest):
        facts += _CREDIT.findall(former) + _CREDIT.findall(latest)
    for fact in sorted(facts, key=len, reverse=True):
        texts = [text.replace(fact, "") for text in texts]
    return [*texts]


def without_layout_changes(texts: Sequence[str]) -> list[str]:
    """Return versions of a passage in one layout, if the first has the former one."""
    for old, new in _replacements(texts[0]):
        pattern = re.compile(re.escape(old), re.IGNORECASE)
        texts = [new.join(pattern.split(text)) for text in texts]
    return [*texts]


def _replacements(text: str) -> Iterator[tuple[str, str]]:
    for match in _QUALIFIED_LABEL.finditer(text):
        yield match[0], f"**{match['label']}.**"
        yield f"\n\n**{_QUALIFIERS[match['label']]}:** {match['value']}", ""
    if level := _LOWER_CASE_LEVEL.search(text):
        yield level[0], level[0]
    if amount := _REPEATED_AMOUNT.search(text):
        yield amount[0], amount[1]
    funding = _TOTAL.search(text)
    if funding and int(funding["total"].replace(" ", "")) in recurring_amounts(text):
        source = funding["source"]
        yield funding[0], funding["label"] + source if source else ""
    facts = next((line for line in text.split("\n") if " · " in line), "")
    if kind := _TYPE_AND_SCOPE.search(f"· {facts}"):
        yield kind[0], f"{kind['scope']} {kind['type'].lower()}"
    if repeated := _REPEATED_PLACE.search(f"{facts}\n"):
        yield repeated[0], repeated["place"]
