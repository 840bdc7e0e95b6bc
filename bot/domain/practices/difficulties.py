"""The kinds of difficulty that a practice can report."""

import re

# Slack allows ten checkboxes in a group.
DIFFICULTY_KINDS = {
    "funding": "Funding",
    "reimbursement": "Reimbursement",
    "staff": "Staffing",
    "training": "Skills and training",
    "regulation": "Regulation",
    "data_protection": "Data protection",
    "procurement": "Procurement",
    "interoperability": "Technology and interoperability",
    "uptake": "User uptake",
    "language": "Language",
}
_KEYWORDS = {
    "funding": r"funding|financing|money|budget|\bgrants?\b|(?:nobody|no one) pa[iy]",
    "reimbursement": r"reimburs|tariff|insurer",
    "staff": r"staff|workforce|personnel|recruit|(?:no|few|short of) nurses|no time",
    "training": r"\btraining|skills?\b|know how to",
    "regulation": r"legal\b|regulat|certification|\bliability|state.aid|\b(?:m|iv)dr\b",
    "data_protection": r"data protection|gdpr|privacy",
    "procurement": r"procurement|tender",
    "interoperability": r"interoperab|interface|integration|exchange data",
    "uptake": r"uptake|adoption|reluctan|(?:not |dis)trust|refused? to use",
    "language": r"language",
}


def suggested_kinds(difficulty: str) -> list[str]:
    """Return the labels of the kinds whose keywords are in a text.

    "Funding was no problem" matches too, so only a person may select a kind.
    """
    return [
        DIFFICULTY_KINDS[kind]
        for kind, pattern in _KEYWORDS.items()
        if re.search(pattern, difficulty, re.IGNORECASE)
    ]
