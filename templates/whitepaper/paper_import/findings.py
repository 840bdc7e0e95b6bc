"""Explains why an edit cannot be imported, and where to make it instead."""

import re
from typing import NamedTuple

from bot.domain.common.places import country_names
from bot.domain.group.themes import LABEL_LIMIT
from bot.domain.whitepaper.models import ANALYSIS, SUMMARY, TITLE_PAGE, SectionMode
from bot.domain.whitepaper.paper_import.record_fields import PRACTICE, RecordKey
from bot.domain.whitepaper.paper_import.reimport import GeneratedEdit
from templates.practices.labels import ACCEPTED_AS
from templates.whitepaper.documents.plain_text import PICTURE, is_caption
from templates.whitepaper.outline import MODES

_RECOMMENDATION = re.compile(r"\((R-[0-9]+)\)")
_LABEL = re.compile(r"[^.:]{1,60}[.:] (?P<text>.+)", re.DOTALL)
_FACTS_SEPARATOR = " · "
_LABELS = {label.lower() for label in ACCEPTED_AS.values()}
_AUTOMATIC = "This text is filled in from the group's records."


class Fix(NamedTuple):
    """The label and command of a button that leads to where a change is made."""

    label: str
    command: str
    needs_leader: bool = False


class Advice(NamedTuple):
    """Why an edit was not taken, and the way to make it, if there is one."""

    reason: str
    fix: Fix | None = None


_OUTLINE = Fix("View outline", "/whitepaper outline", needs_leader=True)
_CLUSTERS = Fix("View clusters", "/sig clusters", needs_leader=True)
_TITLE = Fix("Edit title page", "/whitepaper title", needs_leader=True)
_SETTINGS = Fix("Open settings", "/sig setup", needs_leader=True)
_THEMES = Fix("View themes", "/sig themes")
_SET_THEMES = Fix("Set themes", "/practice themes")
_PRACTICES = Fix("View practices", "/practice list")
# Where the lists and tables of a section come from, by its key.
_SOURCES = {
    "about": _CLUSTERS,
    "state_of_play": _CLUSTERS,
    "contributions": _CLUSTERS,
    "coverage": _SET_THEMES,
    "networks": Fix("View networks", "/sig networks"),
    "annex_contributors": Fix("Edit credits", "/whitepaper credit"),
    "annex_register": _PRACTICES,
    "annex_references": _PRACTICES,
    "annex_meetings": Fix("View decisions", "/decision list"),
    "annex_offers": Fix("View offers", "/sig offer list"),
    "annex_schemes": Fix("View funding schemes", "/sig funding"),
}
# The same for single lines, by how they start.
_LINES = {
    "Contact:": _TITLE,
    "How to cite:": _TITLE,
    "Licence:": _SETTINGS,
    "Purpose.": _SETTINGS,
    f"{PICTURE}: Map": _PRACTICES,
}
_TABLES = {
    f"sec-{SUMMARY}": "These numbers are counted from the group's records.",
    "sec-practices": (
        "This table repeats details of each practice. To change one, "
        "edit the practice itself, further down."
    ),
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
    if "<!--" in edit.after and "<!--" not in edit.before:
        return Advice("Comments aren't printed.")
    if key and key.ref:
        return _in_record(edit, key)
    return _in_section(edit)


def _in_section(edit: GeneratedEdit) -> Advice:
    if edit.before and edit.before == edit.after:
        return Advice(
            "A section's own text is printed in one piece, next to the automatic text."
        )
    if edit.reason and edit.section == TITLE_PAGE:
        return Advice(f"{edit.reason}.", _TITLE)
    if edit.reason or (edit.finding and not edit.anchor):
        reason = edit.reason or "This part has no place in the outline, or repeats one"
        return Advice(f"{reason}.", _OUTLINE._replace(needs_leader=False))
    if edit.title and edit.before.split("\n")[0] == edit.title:
        return _heading(edit)
    is_row = _FACTS_SEPARATOR in (edit.before or edit.after)
    if is_row and edit.anchor in _TABLES:
        return Advice(_TABLES[edit.anchor])
    return _automatic(edit)


def _automatic(edit: GeneratedEdit) -> Advice:
    for start, source in _LINES.items():
        if edit.before.startswith(start):
            return Advice(_AUTOMATIC, source)
    if edit.section == TITLE_PAGE:
        return _on_cover(edit)
    is_list = edit.before.startswith("• ") or " | " in edit.before
    if is_list and edit.section in _SOURCES:
        return Advice(_AUTOMATIC, _SOURCES[edit.section])
    if is_list and edit.section == SUMMARY and "(R-" in edit.before:
        return Advice(
            "This list repeats the recommendations' titles. To reword one, change its "
            "heading in the chapter on recommendations."
        )
    has_default_text = edit.section in {SUMMARY, ANALYSIS}
    if edit.anchor.startswith("theme-") or has_default_text:
        key = edit.section if has_default_text else edit.anchor
        reason = "This text is automatic until you replace it with your own."
        if key == ANALYSIS:
            reason = (
                "The table, headings and quotations come from the practices. You can "
                "add your own paragraphs around them."
            )
        return Advice(reason, Fix("Edit section", f"/whitepaper edit {key}"))
    # Text typed into the section would be printed as well, not instead.
    reason = (
        "This wording is automatic. To replace it, set the section's content to "
        f"“{MODES[SectionMode.HANDWRITTEN]}” in the outline."
    )
    return Advice(reason, _OUTLINE)


def _on_cover(edit: GeneratedEdit) -> Advice:
    if PICTURE in edit.before:
        logo = Fix("Set logo", "/whitepaper logo", needs_leader=True)
        return Advice("The logo is set in Slack.", logo)
    if " · Version " in edit.before:
        return Advice("Each edition shows its own number and the day it was created.")
    return Advice("The cover shows the group's name and its clusters.", _CLUSTERS)


def _heading(edit: GeneratedEdit) -> Advice:
    kind = edit.anchor.partition("-")[0]
    if kind == "for":
        fix = Fix("View recommendations", "/whitepaper recommendations")
        return Advice("Recommendations are grouped under their addressees.", fix)
    if kind == "other":
        reason = "Practices without a theme are printed under this heading."
        return Advice(reason, _SET_THEMES)
    if kind == "theme":
        reason = (
            "A theme is printed if it has practices or an introduction. "
            f"Its name can have {LABEL_LIMIT} characters."
        )
        return Advice(reason, _THEMES)
    if kind == "title":
        reason = "The title is missing, too long or has just been changed."
        return Advice(reason, _TITLE)
    reason = "The chapter is locked, still has content or has changed since the draft."
    return Advice(reason, _OUTLINE)


def _misplaced(edit: GeneratedEdit, key: RecordKey | None) -> Advice:
    if key and key.kind == PRACTICE:
        reason = (
            "A practice can't be moved out of its chapter, or if someone has changed "
            "its theme since the draft."
        )
        return Advice(reason, _SET_THEMES)
    if key:
        reason = (
            "Recommendations are printed in their own chapter, under their addressee."
        )
        return Advice(reason, _edit_record(key))
    if edit.anchor.startswith(("theme-", "other-")):
        reason = (
            "Themes are printed in the chapter of practices, before those without one."
        )
        return Advice(reason, _SET_THEMES)
    return Advice("This part has a fixed place in the paper.")


def _edit_record(key: RecordKey) -> Fix:
    command = "/practice edit" if key.kind == PRACTICE else "/whitepaper amend"
    return Fix(f"Edit {key.ref}", f"{command} {key.ref}")


def _view_record(key: RecordKey) -> Fix:
    command = "/practice show" if key.kind == PRACTICE else "/whitepaper recommend"
    return Fix(f"View {key.ref}", f"{command} {key.ref}")


def _in_record(edit: GeneratedEdit, key: RecordKey) -> Advice:
    text = edit.before or edit.after
    if edit.reason:
        return Advice(f"{edit.reason}.", _view_record(key))
    if (PICTURE in text or is_caption(text)) and key.kind == PRACTICE:
        reason = "A practice has one picture, in a fixed place and without a caption."
        return Advice(reason, Fix("Change picture", f"/practice picture {key.ref}"))
    cited = _RECOMMENDATION.search(text)
    if text.startswith("Related recommendation") and cited:
        reason = "This line lists the recommendations that cite the practice."
        return Advice(reason, Fix(f"Edit {cited[1]}", f"/whitepaper amend {cited[1]}"))
    if text.startswith(("Dissenting opinion.", "Endorsed by:")):
        reason = "This comes from the clusters' replies, in their own words."
        return Advice(reason, _view_record(key))
    if key.kind == PRACTICE and _FACTS_SEPARATOR in edit.before:
        return _in_key_facts(edit, key)
    return _in_fields(edit, key)


def _in_key_facts(edit: GeneratedEdit, key: RecordKey) -> Advice:
    form = _edit_record(key)
    facts = edit.before.split(_FACTS_SEPARATOR)
    changed = set(facts).difference(edit.after.split(_FACTS_SEPARATOR))
    if any(country_names.is_country(fact.rpartition(", ")[2]) for fact in changed):
        reason = "I can read a place with its country, such as Tartu, Estonia."
        return Advice(reason, Fix("Edit region", f"{form.command} details"))
    if any(fact.lower() in _LABELS for fact in changed):
        return Advice("This label was chosen when the practice was accepted.")
    if any(fact.startswith("Contributed by ") for fact in changed):
        reason = (
            "“Contributed by” names the author's cluster. To name a lead organisation "
            "instead, enter it in the practice's form."
        )
        return Advice(reason, form)
    reason = (
        "In this line I can only correct the place and the lead organisation. "
        "Add or change anything else in the practice's form."
    )
    return Advice(reason, form)


def _in_fields(edit: GeneratedEdit, key: RecordKey) -> Advice:
    text = edit.before or edit.after
    form = _edit_record(key)
    if text.startswith("Funding."):
        reason = "I can read an amount with its currency, such as EUR 180 000."
        return Advice(reason, Fix("Edit funding", f"{form.command} details"))
    if reason := _fixed_layout(edit, key.ref):
        return Advice(reason)
    for start, reason in _FIELD_REASONS.items():
        if text.startswith(start):
            return Advice(reason, form)
    return Advice(f"I couldn't match this to a field of {key.ref}.", form)


def _fixed_layout(edit: GeneratedEdit, ref: str) -> str:
    """Return the reason if an edit is to something that no form can change."""
    if edit.before == edit.after:
        return f"The parts of {ref} are printed in a fixed order."
    if edit.before == edit.title:
        return f"{ref} keeps its heading and number. To leave it out, delete all of it."
    if not edit.before and edit.after.startswith(f"{edit.title}\n"):
        return f"{ref} is in your file twice, and only one copy is printed."
    old, new = (_LABEL.match(text) for text in (edit.before, edit.after))
    if old and new and old["text"] == new["text"]:
        return "Labels are the same throughout the paper, and can't be changed."
    return ""
