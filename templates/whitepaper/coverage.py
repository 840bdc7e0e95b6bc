"""Messages about the paper's coverage, and the modal for contributor roles."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.whitepaper import Document, Picture
from bot.domain.whitepaper.credit import Crediting, CreditRole
from bot.domain.whitepaper.document import GapKind, Overview
from bot.domain.whitepaper.editions import COVERAGE
from templates import forms
from templates.documents import missing_lines
from templates.documents.pictures import descriptions
from templates.documents.words import count, series
from templates.files import File, Sending
from templates.forms import About
from templates.messages import SECTION_LIMIT, Post, paragraph, some, spoken
from templates.text import cut, mrkdwn

_ROWS = 40
_NAME = 150
_LINE = 400
_TEXT = 4000
_ALTERNATIVE = 1000
# Lines per Slack section, few enough that none is truncated.
_TOGETHER = 7
_TITLES = {COVERAGE: "Practices by theme and country"}
_WARNINGS = {
    *(GapKind.FEW_PRACTICES, GapKind.FEW_COUNTRIES, GapKind.NO_EVIDENCE),
    *(GapKind.NEVER_CITED, GapKind.OLD_FACTS),
}

SENDING = Sending(
    making="Creating the coverage charts…",
    done="Here are the coverage charts.",
    refused=(
        "I'm not allowed to upload files here, so I can't send the charts. "
        "`/whitepaper coverage` shows the same figures as text."
    ),
    uncertain=(
        "Slack didn't confirm the upload. If the charts are missing, try `/whitepaper "
        "coverage` again."
    ),
)


def coverage(document: Document) -> Post:
    """Summarise coverage as text: themes by country, then clusters."""
    counts = document.counts
    head = (
        f"*Current coverage*: {count(counts.practices, 'practice')} from "
        f"{count(counts.countries, 'country', 'countries')}, covering "
        f"{counts.themes - counts.themes_empty} of {count(counts.themes, 'theme')}."
    )
    warnings = missing_lines(gap for gap in document.missing if gap.kind in _WARNINGS)
    texts = [
        head,
        *_part("By theme", [*_themes(document.overview)]),
        *_part("By cluster", [*_clusters(document)]),
        *_part(
            "Needs attention", [f"• {mrkdwn(cut(line, _LINE))}" for line in warnings]
        ),
        "I'll send you the charts in a direct message."
        if descriptions(document)
        else "There's nothing to chart yet. Share a practice with `/practice`.",
    ]
    return Post.of(*texts, text=spoken(*texts, limit=_TEXT))


def files(pictures: tuple[Picture, ...]) -> list[File]:
    """Return the charts as files with alt text."""
    return [
        File(
            name=each.name,
            title=_TITLES.get(each.name, "Contributions by cluster"),
            content=each.content,
            description=cut(each.alt, _ALTERNATIVE),
        )
        for each in pictures
    ]


def _part(title: str, lines: list[str]) -> Iterator[str]:
    shown = some(lines, _ROWS, "• and {} more")
    for start in range(0, len(shown), _TOGETHER):
        text = "\n".join(shown[start : start + _TOGETHER])
        yield cut(text if start else f"*{title}*\n{text}", SECTION_LIMIT)


def _themes(overview: Overview) -> Iterator[str]:
    for row in overview.rows:
        name = mrkdwn(cut(row.theme.label, _NAME))
        cells = zip(overview.countries, row.cells, strict=True)
        shown = [f"{code} {cell}" if cell > 1 else code for code, cell in cells if cell]
        text = f"• {name}: {row.total} ({', '.join(shown) or 'no country given'})"
        yield cut(text, _LINE) if row.total else f"• {name}: *none yet*"


def _clusters(document: Document) -> Iterator[str]:
    held = document.counts.meetings_held
    for each in document.contributions:
        parts = [count(each.practices, "practice")]
        if held:
            parts.append(f"{each.meetings} of {count(held, 'meeting')}")
        if each.recommendations:
            parts.append(f"cited in {count(each.recommendations, 'recommendation')}")
        yield f"• {mrkdwn(cut(each.name, _NAME))}: {', '.join(parts)}"


CREDIT = "paper_credit"
ROLES = "roles"
_HOW = (
    "The paper lists roles by organisation, never by person, using the "
    "<https://credit.niso.org|CRediT> taxonomy."
)
_NEWER = (
    ":warning: Someone else has just changed these roles to: {}. Your selection is "
    "still below and hasn't been saved. Select *Save* again to overwrite theirs."
)


def roles(about: About, found: Crediting) -> View:
    """Return the modal for a contributor's roles.

    After a concurrent edit it keeps the user's selection and shows the current roles
    above it.
    """
    counted = _listed(found.counted) if found.counted else "none yet"
    who = "Your roles" if found.is_own else f"Roles for <@{found.user_id}>"
    options = {str(role): role.word for role in CreditRole}
    chosen = found.roles if found.refused is None else found.refused
    hint = "Leave empty for no roles."
    blocks = (
        ""
        if found.refused is None
        else _NEWER.format(_listed(found.roles) or "no roles"),
        f"{who}, based on activity in the group: {counted}.\n{_HOW}",
        forms.many(ROLES, "Roles", options, map(str, chosen), hint=hint),
    )
    # Modal versions start at 1.
    about = replace(about, version=found.version + 1)
    return forms.modal(CREDIT, about, blocks, title="Contributor roles")


def credited(found: Crediting) -> Post:
    """Confirm a contributor's roles."""
    who = "You" if found.is_own else f"<@{found.user_id}>"
    if not found.roles:
        return paragraph(f"{who} won't be credited with any roles in the next draft.")
    return paragraph(
        f"{who} will be credited in the next draft with: {_listed(found.roles)}."
    )


def _listed(roles: Sequence[CreditRole]) -> str:
    return series([role.word.replace("&", "&amp;") for role in roles])
