"""Keeps a practice in an earlier release's layout from counting as changed."""

import re
from collections.abc import Iterator, Sequence

from bot.domain.practices.content import LABELS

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
    facts = next((line for line in text.split("\n") if " · " in line), "")
    if kind := _TYPE_AND_SCOPE.search(f"· {facts}"):
        yield kind[0], f"{kind['scope']} {kind['type'].lower()}"
    if repeated := _REPEATED_PLACE.search(f"{facts}\n"):
        yield repeated[0], repeated["place"]
