"""The forms of those who decide: not accepting a practice, replacing it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.practices import Practice
from templates import forms
from templates.messages import section
from templates.text import mrkdwn

REJECT_FORM = "practice_reject_form"
SUPERSEDE_FORM = "practice_supersede_form"
_REASON = 500


@dataclass(frozen=True, slots=True, kw_only=True)
class Decision:
    """What was decided about which practice; ``text`` is a reason or a number."""

    practice_id: int
    text: str


def reject_form(practice: Practice, *, reason: str = "") -> View:
    """Ask why a practice is not accepted."""
    note = (
        f"*{practice.ref}* {mrkdwn(practice.content.title)}\nIts author reads the "
        "reason. The practice is kept, and never printed."
    )
    if practice.has_newer_text:
        note += " The version that was accepted before stays."
    title = f"Do not accept {practice.ref}"
    asks = forms.text(
        "reason",
        "Why?",
        reason,
        limit=_REASON,
        lines=True,
        hint="Say it kindly, and what would make the difference.",
        required=True,
    )
    blocks, submit = [section(note), asks], "Do not accept"
    return _modal(REJECT_FORM, practice, blocks, title=title, submit=submit)


def supersede_form(practice: Practice, *, newer: str = "") -> View:
    """Ask which practice takes the place of this one."""
    note = (
        f"*{practice.ref}* {mrkdwn(practice.content.title)}\nIt leaves the next draft "
        "of the white paper and leads to the newer one. Its number stays taken."
    )
    asks = forms.text(
        "newer",
        "Which practice takes its place?",
        newer,
        limit=12,
        hint="Its number, for example P-12. It has to be accepted already.",
        required=True,
    )
    title = f"Replace {practice.ref}"
    blocks, submit = [section(note), asks], "Replace it"
    return _modal(SUPERSEDE_FORM, practice, blocks, title=title, submit=submit)


def read_decision(view: Mapping[str, Any]) -> Decision:
    """Read what was decided."""
    typed = forms.read_typed(view)
    return Decision(
        practice_id=forms.unpacked(view)["i"],
        text=typed.get("reason") or typed.get("newer") or "",
    )


def _modal(
    callback_id: str,
    practice: Practice,
    blocks: Sequence[Block],
    *,
    title: str,
    submit: str,
) -> View:
    meta = {"g": practice.sig_id, "i": practice.id}
    return forms.dialog(callback_id, meta, blocks, title=title, submit=submit)
