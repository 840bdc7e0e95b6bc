"""A practice in the room of one page or one slide."""

import re
from collections.abc import Mapping, Sequence

from bot.domain.practices import is_slack_message
from bot.domain.practices.formatting import readable_text
from bot.domain.practices.values import FIELDS, FORMATTABLE
from bot.domain.text import normalise_line, shortened
from bot.domain.whitepaper.document import CaseBox
from templates.text import link

_SENTENCES = re.compile(r".*\w{4}[.!?](?= [A-Z])")


def told(box: CaseBox, room: int) -> Mapping[str, str]:
    """Return its main texts by heading, in so many characters; the longest give way."""
    texts = {
        name: normalise_line(readable_text(box.content, name)) for name in FORMATTABLE
    }
    for place, name in enumerate(sorted(texts, key=lambda each: len(texts[each]))):
        texts[name] = _beginning(texts[name], room // (len(texts) - place))
        room -= len(texts[name])
    return {FIELDS[name].label.heading: text for name, text in texts.items() if text}


def _beginning(text: str, room: int) -> str:
    """Return the sentences that fit; a part of one where they fill too little."""
    whole = _SENTENCES.match(text[: room + 2]) if len(text) > room else None
    return whole[0] if whole and whole.end() > room / 2 else shortened(text, room)


def public_links(box: CaseBox) -> Sequence[str]:
    """Return the addresses that readers outside the group can open."""
    found = (link(each) for each in box.content.links if not is_slack_message(each))
    return [each for each in found if each]
