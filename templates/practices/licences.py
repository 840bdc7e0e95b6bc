"""Recognises a form that was opened before the group changed its licence."""

from collections.abc import Mapping
from typing import Any

from templates.group.labels import LICENCES
from templates.practices.form import MAY_PRINT

_CONSENT_INPUTS = {MAY_PRINT, "consent"}


def check_licence(view: Mapping[str, Any], licence: str) -> dict[str, str]:
    """Return an error for each input that asks for consent to another licence."""
    others = [label for key, label in LICENCES.items() if key != licence]
    message = (
        f"The group has changed its licence to {LICENCES.get(licence, licence)}. "
        "Please close this form and open it again. Your text will be kept."
    )
    return {
        block["block_id"]: message
        for block in view["blocks"]
        if block.get("block_id") in _CONSENT_INPUTS
        and any(label in str(block) for label in others)
    }
