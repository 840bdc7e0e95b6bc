"""Explains why an edit cannot be imported, and where to make it instead."""

import re
from typing import NamedTuple

from bot.domain.group.themes import LABEL_LIMIT
from bot.domain.whitepaper.models import TITLE_PAGE
from bot.domain.whitepaper.record_fields import PRACTICE, RecordKey
from bot.domain.whitepaper.reimport import GeneratedEdit
from templates.whitepaper.documents.plain_text import PICTURE

_RECOMMENDATION = re.compile(r"\((R-[0-9]+)\)")
_AUTOMATIC = "This text is filled in from the group's records."


class Advice(NamedTuple):
    """A reason, and the label and command of a button that leads to the fix."""

    reason: str
    label: str
    command: str


_OUTLINE = ("View outline", "/whitepaper outline")
_CLUSTERS = ("View clusters", "/sig clusters")
_TITLE = ("Edit title page", "/whitepaper title")
_THEMES = ("View themes", "/sig themes")
# Where the automatic text of a section comes from, by its key.
_SOURCES = {
    "about": _CLUSTERS,
    "state_of_play": _CLUSTERS,
    "contributions": _CLUSTERS,
    "coverage": ("Set themes", "/practice themes"),
    "networks": ("View networks", "/sig networks"),
    "annex_contributors": ("Edit credits", "/whitepaper credit"),
    "annex_register": ("View practices", "/practice list"),
    "annex_references": ("View practices", "/practice list"),
    "annex_meetings": ("View decisions", "/decision list"),
    "annex_offers": ("View offers", "/sig offer list"),
    "annex_schemes": ("View funding schemes", "/sig funding"),
}
# The same for single lines, by how they start.
_LINES = {
    "Contact:": _TITLE,
    "How to cite:": _TITLE,
    "Licence:": ("Open settings", "/sig setup"),
    "Purpose.": ("Open settings", "/sig setup"),
    "Earlier editions:": ("List editions", "/whitepaper history"),
    f"{PICTURE}: Map": ("View practices", "/practice list"),
}
_FIELD_REASONS = {
    "Evidence:": "This line lists the practices that are selected as evidence.",
    "Addressed to:": "I can only read the addressees that the form offers.",
}


def advice_for(edit: GeneratedEdit) -> Advice:
    """Return what to tell an editor about an edit that was not taken."""
    key = RecordKey.parse(edit.anchor)
    if edit.place:
        return _misplaced(edit, key)
    if key and key.ref:
        return _in_record(edit, key)
    if edit.before and edit.before == edit.after:
        reason = (
            "A section's own text is printed in one piece, next to the automatic text."
        )
        return Advice(reason, *_edit_section(edit.section))
    if edit.reason or (edit.finding and not edit.anchor):
        reason = edit.reason or "This part has no place in the outline, or repeats one"
        return Advice(f"{reason}.", *_OUTLINE)
    if edit.title and edit.before.split("\n")[0] == edit.title:
        return _heading(edit)
    return _automatic(edit)


def _automatic(edit: GeneratedEdit) -> Advice:
    for start, source in _LINES.items():
        if edit.before.startswith(start):
            return Advice(_AUTOMATIC, *source)
    if edit.section == TITLE_PAGE:
        is_logo = PICTURE in edit.before
        if is_logo:
            return Advice("The logo is set in Slack.", "Set logo", "/whitepaper logo")
        reason = "The cover shows the group's name and clusters, and the draft's date."
        is_date = " · Version " in edit.before
        return Advice(reason, *(_TITLE if is_date else _CLUSTERS))
    if edit.section in _SOURCES:
        return Advice(_AUTOMATIC, *_SOURCES[edit.section])
    reason = "This text is automatic, but you can give the section text of your own."
    return Advice(reason, *_edit_section(edit.section, edit.anchor))


def _edit_section(key: str, anchor: str = "") -> tuple[str, str]:
    if anchor.startswith("theme-"):
        key = anchor
    elif key in {"practices", "recommendations", "methodology", TITLE_PAGE}:
        return _OUTLINE
    return "Edit section", f"/whitepaper edit {key}"


def _heading(edit: GeneratedEdit) -> Advice:
    kind = edit.anchor.partition("-")[0]
    if kind == "for":
        reason = "Recommendations are grouped under their addressees."
        return Advice(reason, "View recommendations", "/whitepaper recommendations")
    if kind == "other":
        reason = "Practices without a theme are printed under this heading."
        return Advice(reason, "Set themes", "/practice themes")
    if kind == "theme":
        reason = (
            "A theme is printed if it has practices or an introduction. "
            f"Its name can have {LABEL_LIMIT} characters."
        )
        return Advice(reason, *_THEMES)
    if kind == "title":
        return Advice(
            "The title is missing, too long or has just been changed.", *_TITLE
        )
    reason = "The chapter is locked, still has content or has changed since the draft."
    return Advice(reason, *_OUTLINE)


def _misplaced(edit: GeneratedEdit, key: RecordKey | None) -> Advice:
    if key and key.kind == PRACTICE:
        reason = "Practices are printed in their own chapter, under their theme."
        return Advice(reason, "Set themes", "/practice themes")
    if key:
        reason = (
            "Recommendations are printed in their own chapter, under their addressee."
        )
        return Advice(reason, *_edit_record(key))
    if edit.anchor.startswith(("theme-", "other-")):
        reason = (
            "Themes are printed in the chapter of practices, before those without one."
        )
        return Advice(reason, "Set themes", "/practice themes")
    return Advice("This part has a fixed place in the paper.", *_OUTLINE)


def _edit_record(key: RecordKey) -> tuple[str, str]:
    command = "/practice edit" if key.kind == PRACTICE else "/whitepaper amend"
    return f"Edit {key.ref}", f"{command} {key.ref}"


def _in_record(edit: GeneratedEdit, key: RecordKey) -> Advice:
    text = edit.before or edit.after
    if edit.reason:
        command = "/practice show" if key.kind == PRACTICE else "/whitepaper recommend"
        return Advice(f"{edit.reason}.", f"View {key.ref}", f"{command} {key.ref}")
    if PICTURE in text and key.kind == PRACTICE:
        reason = "A practice has one picture, which is printed below its key facts."
        return Advice(reason, "Change picture", f"/practice picture {key.ref}")
    cited = _RECOMMENDATION.search(text)
    if text.startswith("Related recommendation") and cited:
        reason = "This line lists the recommendations that cite the practice."
        return Advice(reason, f"Edit {cited[1]}", f"/whitepaper amend {cited[1]}")
    if text.startswith(("Dissenting opinion.", "Endorsed by:")):
        reason = "This comes from the clusters' replies, in their own words."
        return Advice(reason, f"View {key.ref}", f"/whitepaper recommend {key.ref}")
    return _in_fields(edit, key)


def _in_fields(edit: GeneratedEdit, key: RecordKey) -> Advice:
    text = edit.before or edit.after
    label, command = _edit_record(key)
    details = f"{command} details"
    if text.startswith("Funding."):
        reason = "I can read an amount with its currency, such as EUR 180 000."
        return Advice(reason, "Edit funding", details)
    if " · " in edit.before and key.kind == PRACTICE:
        reason = (
            "In this line I can read the organisation, and a place such as Tartu, "
            "Estonia. The other facts are in the form."
        )
        is_place = edit.before.split(" · ")[:2] != edit.after.split(" · ")[:2]
        if is_place:
            return Advice(reason, "Edit region", details)
        return Advice(reason, label, command)
    return Advice(_field_reason(edit, key.ref), label, command)


def _field_reason(edit: GeneratedEdit, ref: str) -> str:
    text = edit.before or edit.after
    if edit.before == edit.after:
        return f"The parts of {ref} are printed in a fixed order."
    if edit.before == edit.title:
        return f"{ref} keeps its heading and number. To leave it out, delete all of it."
    if not edit.before and edit.after.startswith(f"{edit.title}\n"):
        return f"{ref} is in your file twice, and only one copy is printed."
    for start, reason in _FIELD_REASONS.items():
        if text.startswith(start):
            return reason
    return f"I couldn't match this to a field of {ref}. Its labels can't be changed."
