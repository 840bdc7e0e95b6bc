"""Upcoming meetings and open work, for the group canvas and the email digest."""

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime

from bot.domain.actions import ActionView
from bot.domain.common.places import zones
from bot.domain.email.upcoming import Upcoming
from templates.common.messages import Post, paragraph, truncate_list
from templates.common.text import markdown_inline
from templates.common.words import long_date
from templates.whitepaper.documents.canvas import canvas_text

_MAX_ACTIONS = 20
_TAKING_PART = (
    "## How to take part\n\n- Type `/sig` to see the group and your tasks.\n- Type "
    "`/practice` to share what works in your region. There are only four questions."
    "\n- Type `/whitepaper export pdf` to read the white paper.\n\n*Convenor keeps "
    "this page up to date and will overwrite any edits.*\n"
)
_CANVAS_ERRORS = {
    "free_team_canvas_tab_already_exists": (
        "Free workspaces allow one canvas per channel. This channel already has one, "
        "so I've left it unchanged."
    ),
    "missing_scope": (
        "Ask your Convenor administrator to add the `canvases:write` permission."
    ),
}


def sections(
    upcoming: Upcoming, action_link: Callable[[int], str] | None = None
) -> Mapping[str, Sequence[str]]:
    """Return plain-text lines by heading, without naming people or flagging delays."""
    lines = [_action(view, action_link) for view in upcoming.actions]
    actions = truncate_list(lines, _MAX_ACTIONS)
    paper = []
    if edition := upcoming.edition:
        state = "published" if edition.is_published else "draft"
        paper = [f"Edition {edition.version}, {long_date(edition.as_of)} ({state})"]
    dates = [
        f"{format_time(m.starts_local, m.zone)}: {m.title}" for m in upcoming.meetings
    ]
    return {
        "Upcoming meetings": dates,
        "Open action items": actions,
        "White paper": paper,
    }


def format_time(wall: datetime, zone: str) -> str:
    """Format a time with its zone, for readers whose own time zone is unknown."""
    return f"{wall:%A} {long_date(wall.date())}, {wall:%H:%M} {zones.zone_label(zone)}"


def page(upcoming: Upcoming) -> str:
    """Return the canvas as Markdown."""
    chunks = []
    for heading, lines in sections(upcoming).items():
        bullets = "\n".join(f"- {markdown_inline(line)}" for line in lines)
        chunks += [f"## {heading}", bullets or "Nothing at the moment."]
    return canvas_text("\n\n".join([*chunks, _TAKING_PART]))


def canvas_created(refusal: str = "") -> Post:
    """Say where to find the canvas, or why it could not be created."""
    if refusal:
        fallback = (
            "Please try again later, and check that canvases are enabled in this "
            "workspace."
        )
        return paragraph(
            f"Slack couldn't create the page. {_CANVAS_ERRORS.get(refusal, fallback)}"
        )
    return paragraph(
        "You'll find the group's page in a tab at the top of its channel. I'll keep "
        "it up to date unless it's deleted."
    )


def _action(view: ActionView, link: Callable[[int], str] | None) -> str:
    action = view.action
    cluster = f" ({view.owner})" if view.owner and not view.people else ""
    until = f", due {long_date(action.due_on)}" if action.due_on else ""
    line = f"{action.ref} {action.title}{cluster}{until}"
    return f"{line}\n  {link(action.number)}" if link else line
