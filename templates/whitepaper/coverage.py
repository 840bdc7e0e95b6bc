"""What the paper covers and who brought it: in words, as pictures, as roles."""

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
# A section holds so many lines, so that none of them is cut.
_TOGETHER = 7
_TITLES = {COVERAGE: "Practices by theme and country"}
_WARNINGS = {
    *(GapKind.FEW_PRACTICES, GapKind.FEW_COUNTRIES, GapKind.NO_EVIDENCE),
    *(GapKind.NEVER_CITED, GapKind.OLD_FACTS),
}

SENDING = Sending(
    making="Drawing what the paper covers…",
    done="What the paper covers, as pictures.",
    refused="I may not send files here, so there are no pictures. The words say the "
    "same: `/whitepaper coverage`",
    uncertain="Slack did not confirm the pictures. If they are not here, ask again: "
    "`/whitepaper coverage`",
)


def coverage(document: Document) -> Post:
    """Say in words what the tables say: themes by country, then the clusters."""
    counts = document.counts
    head = (
        f"*What the paper covers today*: {count(counts.practices, 'practice')} from "
        f"{count(counts.countries, 'country', 'countries')} on "
        f"{counts.themes - counts.themes_empty} of {count(counts.themes, 'theme')}."
    )
    warnings = missing_lines(gap for gap in document.missing if gap.kind in _WARNINGS)
    texts = [
        head,
        *_part("By theme", [*_themes(document.overview)]),
        *_part("By cluster", [*_clusters(document)]),
        *_part("To look at", [f"• {mrkdwn(cut(line, _LINE))}" for line in warnings]),
        "The pictures come to you as a direct message."
        if descriptions(document)
        else "There is nothing to draw yet. Share a practice: `/practice`",
    ]
    return Post.of(*texts, text=spoken(*texts, limit=_TEXT))


def files(pictures: tuple[Picture, ...]) -> list[File]:
    """Return the pictures as files, each with what it shows in words."""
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
        found = zip(overview.countries, row.cells, strict=True)
        shown = [f"{code} {cell}" if cell > 1 else code for code, cell in found if cell]
        text = f"• {name}: {row.total} ({', '.join(shown) or 'no country given'})"
        yield cut(text, _LINE) if row.total else f"• {name}: *none yet*"


def _clusters(document: Document) -> Iterator[str]:
    held = document.counts.meetings_held
    for each in document.contributions:
        parts = [count(each.practices, "practice")]
        if held:
            parts.append(f"{each.meetings} of {count(held, 'meeting')}")
        if each.recommendations:
            parts.append(f"{count(each.recommendations, 'recommendation')} on them")
        yield f"• {mrkdwn(cut(each.name, _NAME))}: {', '.join(parts)}"


CREDIT = "paper_credit"
ROLES = "roles"
_HOW = (
    "The paper lists roles by organisation, never who had which. The words are those "
    "of <https://credit.niso.org|CRediT>."
)
_NEWER = (
    ":warning: Somebody else changed these roles while you had the form open. They are "
    "now: {}. What you chose is still below, and nothing of it is saved yet; press "
    "*Save* again to put it in their place."
)


def roles(about: About, found: Crediting) -> View:
    """Return the form about somebody's roles.

    Where others were chosen meanwhile it comes back with what was chosen, above it what
    stands now.
    """
    counted = _listed(found.counted) if found.counted else "nothing yet"
    who = "What you did" if found.is_own else f"What <@{found.user_id}> did"
    words = {str(role): role.word for role in CreditRole}
    chosen = found.roles if found.refused is None else found.refused
    hint = "Leave it empty for none."
    shown = (
        ""
        if found.refused is None
        else _NEWER.format(_listed(found.roles) or "no role"),
        f"{who} in the group, as I count it: {counted}.\n{_HOW}",
        forms.many(ROLES, "Roles", words, map(str, chosen), hint=hint),
    )
    # The version that a form remembers begins with 1.
    about = replace(about, version=found.version + 1)
    return forms.modal(CREDIT, about, shown, title="Roles in the paper")


def credited(found: Crediting) -> Post:
    """Confirm it."""
    who = "You are" if found.is_own else f"<@{found.user_id}> is"
    if not found.roles:
        return paragraph(f"{who} credited with no role in the next draft.")
    return paragraph(f"{who} credited in the next draft with: {_listed(found.roles)}.")


def _listed(roles: Sequence[CreditRole]) -> str:
    return series([role.word.replace("&", "&amp;") for role in roles])
