"""What else is made of the same records: a position paper, a booklet, slides."""

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence

from bot.domain.records import Worded
from bot.domain.whitepaper.document import Advice, CaseBox, Document
from bot.domain.whitepaper.values import Section

# With more, a position paper is no short read any more.
MOST_LISTED = 36
_MESSAGES = ("executive_summary", "key_issues")
_PRACTICE = re.compile(r"\bp-?0*(\d{1,9})\b", re.IGNORECASE)


class Publication(Worded):
    """What can be drafted; the value is what people type."""

    REPORT = "report", "White paper"
    POSITION = "position", "Position paper"
    BOOKLET = "booklet", "Booklet of practices"
    SLIDES = "slides", "Slides"


_ALSO = {
    "short": Publication.POSITION,
    "brochure": Publication.BOOKLET,
    "pptx": Publication.SLIDES,
    "powerpoint": Publication.SLIDES,
    **{str(each): each for each in Publication},
}


def asked_for(text: str) -> tuple[Publication, tuple[int, ...]]:
    """Read `booklet` or `slides P-7`: what to draft, and of which practices."""
    named = (_ALSO[word] for word in text.lower().split() if word in _ALSO)
    return next(named, Publication.REPORT), tuple(map(int, _PRACTICE.findall(text)))


def messages(paper: Document) -> Sequence[Section]:
    """Return where the editors wrote down what the group has to say."""
    return [each for each in paper.sections if each.key in _MESSAGES and each.has_words]


def advice(paper: Document) -> Sequence[Advice]:
    """Return the recommendations by number."""
    found = (each for group in paper.addressees for each in group.advice)
    return sorted(found, key=lambda each: each.recommendation.number)


def listed(paper: Document) -> frozenset[int]:
    """Return the practices of a position paper: first what recommendations rest on."""
    ranked = sorted(paper.register, key=lambda box: -len(box.carries))
    return frozenset(box.number for box in ranked[:MOST_LISTED])


def by_country(paper: Document) -> Mapping[str, Sequence[CaseBox]]:
    """Return the practices by the code of their country."""
    found = defaultdict(list)
    for box in paper.register:
        if box.content.country:
            found[box.content.country].append(box)
    return dict(found)
