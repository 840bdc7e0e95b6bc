"""Asks which group a request is for."""

from collections.abc import Mapping, Sequence
from typing import Any

from slack_sdk.models.blocks import Block
from slack_sdk.models.views import View

from bot.domain.group.members import NOT_IN_A_GROUP
from bot.domain.group.models import Sig
from templates.common import forms
from templates.common.messages import paragraph
from templates.group.messages import setup_button

NO_GROUP = paragraph(NOT_IN_A_GROUP)
NO_GROUP_FOR_ADMIN = paragraph(NOT_IN_A_GROUP, setup_button())
SETUP_OFFER = paragraph(
    "There's no group in this channel. You can set one up here, or run the command in "
    "your group's channel.",
    setup_button(),
)


def group_modal(form: str, meta: Mapping[str, Any], groups: Sequence[Sig]) -> View:
    """Return a modal that asks for one of the user's groups and stores ``meta``."""
    menu = group_menu(groups)
    return forms.modal(form, meta, menu, title="Which group?", submit="Continue")


def group_menu(groups: Sequence[Sig]) -> Block:
    """Return the menu of the user's groups."""
    names = {str(sig.id): sig.name for sig in groups}
    label = "Which group is it for?"
    return forms.menu("group", label, names, None, placeholder=None, required=True)
