"""Messages about the paper's coverage, and the modal for contributor roles."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.whitepaper import Picture
from bot.domain.whitepaper.credit import ContributorRoles, CreditRole
from bot.domain.whitepaper.document import CoverageTable, Document, GapKind
from bot.domain.whitepaper.editions import COVERAGE
from templates.common import forms
from templates.common.files import DeliveryMessages, OutgoingFile
from templates.common.forms import RecordModalState
from templates.common.messages import (
    SECTION_LIMIT,
    Post,
    fallback_text,
    paragraph,
    truncate_list,
)
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, series
from templates.whitepaper.documents.drafts import describe_gaps
from templates.whitepaper.documents.graphics.figures import alt_texts_by_name

_MAX_ROWS = 40
_NAME_LIMIT = 150
_LINE_LIMIT = 400
_TEXT_LIMIT = 4000
_ALT_TEXT_LIMIT = 1000
# Lines per Slack section, few enough that none is truncated.
_LINES_PER_SECTION = 7
_TITLES = {COVERAGE: "Practices by theme and country"}
_WARNINGS = {
    *(GapKind.FEW_PRACTICES, GapKind.FEW_COUNTRIES, GapKind.NO_EVIDENCE),
    *(GapKind.NEVER_CITED, GapKind.OLD_FACTS),
}

CHART_PROGRESS = DeliveryMessages(
    progress="Creating the coverage charts…",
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
    warnings = describe_gaps(gap for gap in document.missing if gap.kind in _WARNINGS)
    texts = [
        head,
        *_part("By theme", [*_themes(document.overview)]),
        *_part("By cluster", [*_clusters(document)]),
        *_part(
            "Needs attention",
            [f"• {mrkdwn(truncate(line, _LINE_LIMIT))}" for line in warnings],
        ),
        "I'll send you the charts in a direct message."
        if alt_texts_by_name(document)
        else "There's nothing to chart yet. Share a practice with `/practice`.",
    ]
    return Post.of(*texts, text=fallback_text(*texts, limit=_TEXT_LIMIT))


def files(pictures: tuple[Picture, ...]) -> list[OutgoingFile]:
    """Return the charts as files with alt text."""
    return [
        OutgoingFile(
            name=picture.name,
            title=_TITLES.get(picture.name, "Contributions by cluster"),
            content=picture.content,
            description=truncate(picture.alt, _ALT_TEXT_LIMIT),
        )
        for picture in pictures
    ]


def _part(title: str, lines: list[str]) -> Iterator[str]:
    visible = truncate_list(lines, _MAX_ROWS, "• and {} more")
    for start in range(0, len(visible), _LINES_PER_SECTION):
        text = "\n".join(visible[start : start + _LINES_PER_SECTION])
        yield truncate(text if start else f"*{title}*\n{text}", SECTION_LIMIT)


def _themes(overview: CoverageTable) -> Iterator[str]:
    for row in overview.rows:
        name = mrkdwn(truncate(row.theme.label, _NAME_LIMIT))
        cells = zip(overview.countries, row.cells, strict=True)
        countries = [
            f"{code} {cell}" if cell > 1 else code for code, cell in cells if cell
        ]
        text = f"• {name}: {row.total} ({', '.join(countries) or 'no country given'})"
        yield truncate(text, _LINE_LIMIT) if row.total else f"• {name}: *none yet*"


def _clusters(document: Document) -> Iterator[str]:
    meetings = document.counts.meetings_held
    for cluster in document.contributions:
        parts = [count(cluster.practices, "practice")]
        if meetings:
            parts.append(f"{cluster.meetings} of {count(meetings, 'meeting')}")
        if cluster.recommendations:
            parts.append(f"cited in {count(cluster.recommendations, 'recommendation')}")
        yield f"• {mrkdwn(truncate(cluster.name, _NAME_LIMIT))}: {', '.join(parts)}"


CREDIT = "paper_credit"
ROLES = "roles"
_CREDIT_NOTE = (
    "The paper lists roles by organisation, never by person, using the "
    "<https://credit.niso.org|CRediT> taxonomy."
)
_CONFLICT = (
    ":warning: Someone else has just changed these roles to: {}. Your selection is "
    "still below and hasn't been saved. Select *Save* again to overwrite theirs."
)


def roles_modal(state: RecordModalState, roles: ContributorRoles) -> View:
    """Return the modal for a contributor's roles.

    After a concurrent edit it keeps the user's selection and shows the current roles
    above it.
    """
    derived = _join_roles(roles.derived) if roles.derived else "none yet"
    subject = "Your roles" if roles.is_own else f"Roles for <@{roles.user_id}>"
    options = {str(role): role.word for role in CreditRole}
    chosen = roles.roles if roles.unsaved is None else roles.unsaved
    hint = "Leave empty for no roles."
    blocks = (
        ""
        if roles.unsaved is None
        else _CONFLICT.format(_join_roles(roles.roles) or "no roles"),
        f"{subject}, based on activity in the group: {derived}.\n{_CREDIT_NOTE}",
        forms.multi_select(ROLES, "Roles", options, map(str, chosen), hint=hint),
    )
    # Modal versions start at 1.
    state = replace(state, version=roles.version + 1)
    return forms.modal(CREDIT, state, blocks, title="Contributor roles")


def roles_saved(roles: ContributorRoles) -> Post:
    """Confirm a contributor's roles."""
    subject = "You" if roles.is_own else f"<@{roles.user_id}>"
    if not roles.roles:
        return paragraph(
            f"{subject} won't be credited with any roles in the next draft."
        )
    return paragraph(
        f"{subject} will be credited in the next draft with: "
        f"{_join_roles(roles.roles)}."
    )


def _join_roles(roles: Sequence[CreditRole]) -> str:
    return series([role.word.replace("&", "&amp;") for role in roles])
