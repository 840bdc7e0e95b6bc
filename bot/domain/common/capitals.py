"""Words with a capital first, in every European Latin alphabet."""

import re

# From A to the Romanian Ț. Beyond Latin-1, capitals and small letters alternate.
_LATIN = map(chr, range(ord("A"), ord("Ț") + 1))
CAPITAL = f"[{''.join(filter(str.isupper, _LATIN))}]"
_SECOND_PART = rf"(?:-{CAPITAL}\w+)?"  # of "Anne-Marie"
CAPITALISED = rf"{CAPITAL}\w+{_SECOND_PART}"
# A first name, with or without a surname.
NAME = rf"{CAPITALISED}(?: {CAPITALISED})?"
NAME_OR_INITIAL = rf"{CAPITAL}\w*{_SECOND_PART}"
# Unlike a link or an address.
_PLAIN_WORD = re.compile(r"[^\W\d_][\w'\u2019-]*[,:]?(?:\s|$)")


def capitalised(text: str) -> str:
    """Begin with a capital, unless the first word is a link or like "eHealth"."""
    word = _PLAIN_WORD.match(text)
    return text[0].upper() + text[1:] if word and word[0].islower() else text
