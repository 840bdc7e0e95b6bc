"""Patterns for words with a capital first, in every European Latin alphabet."""

# From A to the Romanian Ț. Beyond Latin-1, capitals and small letters alternate.
_LATIN = map(chr, range(ord("A"), ord("Ț") + 1))
CAPITAL = f"[{''.join(filter(str.isupper, _LATIN))}]"
_SECOND_PART = rf"(?:-{CAPITAL}\w+)?"  # of "Anne-Marie"
CAPITALISED = rf"{CAPITAL}\w+{_SECOND_PART}"
# A first name, with or without a surname.
NAME = rf"{CAPITALISED}(?: {CAPITALISED})?"
NAME_OR_INITIAL = rf"{CAPITAL}\w*{_SECOND_PART}"
