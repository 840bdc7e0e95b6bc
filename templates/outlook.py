"""What lies ahead, in words: the group's page in Slack, and the summary by e-mail."""

from collections.abc import Mapping, Sequence
from datetime import datetime

from bot.domain import zones
from bot.domain.actions import Shown
from bot.domain.outlook import Outlook
from templates.documents.canvas import canvas_text
from templates.documents.words import long_date
from templates.messages import Post, paragraph, some
from templates.text import markdown_inline

_MOST = 20
_TAKING_PART = """## How to take part

- Type `/sig` to see what waits for you.
- Type `/practice` to share what works in your place, in three answers.
- Type `/whitepaper export pdf` to read the paper.

*Convenor keeps this page true and replaces what is typed here.*
"""
_WHY_NOT = {
    "free_team_canvas_tab_already_exists": "A free workspace has one canvas for each "
    "channel, and this channel has one. I leave it as it is.",
    "missing_scope": "Whoever runs Convenor can add the permission `canvases:write`.",
}


def parts(found: Outlook) -> Mapping[str, Sequence[str]]:
    """Return plain lines by their heading; they name no person, and nobody as late."""
    actions = some([*map(_action, found.actions)], _MOST)
    paper = []
    if edition := found.edition:
        state = "published" if edition.is_published else "a draft"
        paper = [f"Edition {edition.version} of {long_date(edition.as_of)}, {state}"]
    dates = [f"{when(m.starts_local, m.zone)}: {m.title}" for m in found.meetings]
    return {"Next dates": dates, "Open actions": actions, "The white paper": paper}


def when(wall: datetime, zone: str) -> str:
    """Return a time for readers whose own clock is not known."""
    return f"{wall:%A} {long_date(wall.date())}, {wall:%H:%M} {zones.in_words(zone)}"


def page(found: Outlook) -> str:
    """Return the text of the canvas."""
    written = []
    for heading, lines in parts(found).items():
        listed = "\n".join(f"- {markdown_inline(each)}" for each in lines)
        written += [f"## {heading}", listed or "Nothing at the moment."]
    return canvas_text("\n\n".join([*written, _TAKING_PART]))


def made(refusal: str = "") -> Post:
    """Say where the page is, or why there is none."""
    if refusal:
        other = "Please try again later; canvases may also be switched off here."
        return paragraph(f"Slack did not make the page. {_WHY_NOT.get(refusal, other)}")
    return paragraph(
        "The group's page is a tab at the top of its channel. I keep it true until "
        "somebody deletes it."
    )


def _action(shown: Shown) -> str:
    action = shown.action
    cluster = f" ({shown.owner})" if shown.owner and not shown.people else ""
    until = f", until {long_date(action.due_on)}" if action.due_on else ""
    return f"{action.ref} {action.title}{cluster}{until}"
