"""Spells out the dates of date pickers, since 2/5/2027 can be read in two ways."""

import re
from contextlib import suppress
from datetime import date

from bot.documents.archive import W, Xml

PICKERS = f".//{W}sdtPr/{W}date"
_IN_FIGURES = re.compile(r"\d{1,4}(?:[-./ ]{1,2}\d{1,4}){1,2}\.?")


def spell_out(story: Xml) -> None:
    """Replace each picker's figures by its stored date, unless they were typed over."""
    for picker in story.findall(PICKERS):
        nodes = [*picker.getparent().getparent().iter(f"{W}t")]
        shown = "".join(node.text or "" for node in nodes).strip()
        with suppress(ValueError):
            day = date.fromisoformat(picker.get(f"{W}fullDate", "").partition("T")[0])
            if _shows(shown, day):
                for node in nodes:
                    node.text = ""
                nodes[0].text = f"{day.day} {day:%B %Y}"


def _shows(text: str, day: date) -> bool:
    numbers = sorted(map(int, re.findall(r"\d{1,4}", text)))
    years = ((), (day.year,), (day.year % 100,))
    forms = [sorted((day.day, day.month, *year)) for year in years]
    return bool(_IN_FIGURES.fullmatch(text)) and numbers in forms
