"""Groups the paragraphs of a practice or recommendation by how they are printed.

The Markdown keeps one labelled paragraph per field, which corrections in Word rely on.
The label decides whether it is set off as the result, or printed small as a detail.
"""

import re
from xml.etree import ElementTree as ET

from bot.domain.practices.extraction.vocabulary import is_results_heading

RESULT = "result"
DETAILS = "details"
NUMBERS = "numbers"
FACTS = "facts"
# Older booklets call the result "Evidence."; a recommendation lists its "Evidence:".
_RESULT_LABEL = re.compile(r"(?:Results(?: \(.*\))?|Evidence)\.")
_DETAIL_LABEL = re.compile(
    r"(?:Stakeholders|Target groups|Resources|Funding|Level of evidence|Twinning"
    r"|(?:Offers|Seeks|Offers and seeks) expertise|Offers and requests"
    r"|Disclosure of interest|Original title(?: \(.*\))?|Related recommendations?"
    r"|Networks|References|Cluster|Contributed by|Contact|Further information"
    r"|Evidence|Endorsed by|Adopted by decision|Readiness for transfer)[.:]"
)


def group_parts(box: ET.Element) -> None:
    """Wrap a box's result and details in elements, keeping their order."""
    children = list(box)
    del box[:]
    parent = box
    heading = _results_heading(children) if box.get("class") == "case" else None
    for at, child in enumerate(children):
        if child.get("id") == f"{FACTS}-{box.get('aria-labelledby')}":
            del child.attrib["id"]
            # The rest of a fact sheet is printed beside its text.
            ET.SubElement(box, "div", {"class": FACTS}).extend(children[at:])
            return
        # A paragraph without a label continues the field before it.
        label = _label(child)
        if label or (heading is not None and _bold_opening(child)):
            kind = RESULT if child is heading else _kind(label)
            if not kind:
                parent = box
            elif parent.get("class") != kind:
                parent = ET.SubElement(box, "div", {"class": kind})
        parent.append(child)


def _results_heading(blocks: list[ET.Element]) -> ET.Element | None:
    """Return the subheading of results that were too long for their own field."""
    if any(_kind(_label(block)) == RESULT for block in blocks):
        return None
    for at, block in enumerate(blocks):
        has_text = _label(block) or not all(map(_bold_opening, blocks[at + 1 : at + 2]))
        if has_text and is_results_heading(_bold_opening(block)):
            return block
    return None


def _bold_opening(block: ET.Element) -> str:
    if block.tag != "p" or block.text or len(block) == 0 or block[0].tag != "strong":
        return ""
    return "".join(block[0].itertext())


def _label(block: ET.Element) -> str:
    """Return the bold words that open a paragraph, unless they are a subheading."""
    label = _bold_opening(block)
    is_alone = label == "".join(block.itertext()).strip()
    return "" if is_alone and not label.endswith((".", ":")) else label


def _kind(label: str) -> str:
    if _RESULT_LABEL.fullmatch(label):
        return RESULT
    return DETAILS if _DETAIL_LABEL.fullmatch(label) else ""
