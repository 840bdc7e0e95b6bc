"""The separate prompts and forms with which newcomers used to join."""

from collections.abc import Sequence
from typing import Any

from slack_sdk.models.views import View

from bot.domain.common.files.content import ContentSource
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import Sig
from bot.domain.practices import ShortFormAnswers
from bot.intents.choices import Invocation
from templates.common import buttons, forms
from templates.common.buttons import start_hint
from templates.common.expandable import report_changes
from templates.common.messages import Post, paragraph
from templates.common.text import mrkdwn
from templates.group import member_modals, privacy_notice
from templates.imports.uploads import _group_buttons
from templates.practices.form import FIRST_IDEA, PracticeModalState
from templates.practices.short_form import (
    NEWCOMER_VALUE,
    _inputs,
    _modal,
    _omissions_note,
    _permission,
)


def upload_prompt(groups: Sequence[Sig], source: ContentSource) -> Post:
    """Ask a newcomer to join; their upload is processed as soon as they do."""
    name = f"*{mrkdwn(groups[0].name)}*" if len(groups) == 1 else "your group"
    text = f"Thank you! Please join {name} first, and I'll read this straight away."
    label = "Join and continue" if len(groups) == 1 else "Join {}"
    return paragraph(text, *_group_buttons(groups, source, label))


def join_prompt(
    sig: Sig, *, asks_cluster: bool = False, invocation: Invocation | None = None
) -> Post:
    """Invite someone to join the group; their request is answered afterwards."""
    steps = start_hint(asks_cluster=asks_cluster)
    text = f"Hello! I look after *{mrkdwn(sig.name)}*. {steps}"
    return paragraph(text, buttons.start(sig.id, invocation.line if invocation else ""))


def newcomer_view(
    state: PracticeModalState,
    idea: ShortFormAnswers,
    *,
    licence: str,
    group: str | None,
    clusters: Sequence[Cluster] | None,
    omissions: Sequence[str] = (),
) -> View:
    """Return the form with the privacy notice, for a user who joins by submitting it.

    ``group`` is None for an existing member who has not seen the current notice.
    """
    inputs = [*_inputs(idea), _permission(idea, licence)]
    for block in inputs:
        element: Any = block.element
        element.action_id = NEWCOMER_VALUE
        report_changes(block)
    blocks = (
        _omissions_note(omissions),
        inputs,
        None if clusters is None else member_modals.cluster_input(clusters),
        privacy_notice.short_notice(state.sig_id or 0),
        forms.note(f"By sharing this, you'll join {mrkdwn(group)}.") if group else None,
    )
    return _modal(FIRST_IDEA, state, blocks)
