"""The table of practices, read back: what somebody changed in it."""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from bot.domain import money, returned
from bot.domain.clusters import Theme
from bot.domain.practices import Practice, PracticeContent
from bot.domain.practices.outside.answers import Given, understand
from bot.domain.returned import Change, Returned
from templates.practices import forms_outside
from templates.practices.files import COLUMNS, FIELDS, cells

_TAKEN = [column for column, name in FIELDS.items() if name != "nuts_name"]
_ELSEWHERE = "that changes on its card: /practice show."
_FROM_EU = re.compile(r"of which (.+) from the EU")


def read(
    data: bytes, practices: Sequence[Practice], themes: Sequence[Theme]
) -> Returned:
    """Return the practices that the table changes, and the new ones.

    Raises:
        InvalidInputError: it is no table of practices.
    """
    said = {theme.slug: theme.label for theme in themes}
    known = {each.ref: each for each in practices}
    written = {name: cells(each, said) for name, each in known.items()}
    rows = returned.read(data, COLUMNS, written)
    asked = forms_outside.questions(themes)
    changes, problems = [], []
    for row in rows:
        if row.is_old:
            continue
        practice = known.get(row.name)
        before = practice.content if practice else PracticeContent()
        filled = _answers(row.said)
        outside, wrong = understand(filled, asked)
        problems += wrong
        names = {"funding" if name.startswith("funding_") else name for name in filled}
        values = {name: getattr(outside.content, name) for name in names}
        plain = tuple(each for each in before.formatted if each not in names)
        content = replace(before, **values, formatted=plain)
        if content != before:
            changes.append(
                Change(
                    title=f"{row.name} {content.title}".strip(),
                    values={"content": content},
                    cells=row.cells(_TAKEN),
                    record=practice,
                )
            )
    notes = returned.left_alone(rows, _TAKEN, _ELSEWHERE)
    return Returned(changes=changes, problems=problems, notes=notes)


def is_exchange(data: bytes) -> bool:
    """Whether it is the file of practices for programs."""
    plain = data[:200].replace(b"\0", b"")
    return b'"schema_version"' in plain and b'"practices"' in plain


def compare(
    records: Sequence[Practice], practices: Sequence[Practice], themes: Sequence[Theme]
) -> Returned:
    """Return what practices from that file say that is new."""
    said = {theme.slug: theme.label for theme in themes}
    known = {each.number: each for each in practices}
    changes = []
    for each in records:
        held = known.get(each.number)
        now, was = cells(each, said), cells(held, said) if held else {}
        new = {c: (was.get(c, ""), now[c]) for c in FIELDS if was.get(c) != now[c]}
        if new:
            title = f"{held.ref if held else ''} {each.content.title}".strip()
            values = {"content": each.content if held else _alone(each.content, said)}
            changes.append(Change(title=title, values=values, cells=new, record=held))
    return Returned(changes=changes)


def _alone(content: PracticeContent, themes: Collection[str]) -> PracticeContent:
    """Return a text without what only the group that wrote it knows."""
    kept = tuple(slug for slug in content.themes if slug in themes)
    return replace(content, themes=kept, networks=(), provenance=())


def _answers(said: Mapping[str, Given]) -> Mapping[str, Given]:
    """Return the changed cells as answers to the questions of the form."""
    found: dict[str, Given] = {}
    for column in _TAKEN:
        if column in said and FIELDS[column] == "funding":
            found |= _money(said[column])
        elif column in said:
            found[FIELDS[column]] = said[column]
    return found


def _money(given: Given) -> Mapping[str, Given]:
    """Take apart what one cell says of money, as the table writes it."""
    found = {"funding_total": ""}
    for part in given.text.split(", "):
        if from_eu := _FROM_EU.fullmatch(part):
            found["funding_eu"] = from_eu[1]
        elif part.startswith("grant "):
            found["funding_grant"] = part.removeprefix("grant ")
        elif not found["funding_total"] and money.is_budget(part):
            found["funding_total"] = part
        else:
            before = found.get("funding_programme")
            found["funding_programme"] = f"{before}, {part}" if before else part
    return {name: Given(given.place, text) for name, text in found.items()}
