"""Access rules for recording action items."""

from bot.domain.actions.drafts import ActionDraft
from bot.domain.common.permissions import Permission

from who_may.asking import Table, requires

ACT = Permission.RECORD_ACTION


def draft_args(_scene, _caller):
    return {"draft": ActionDraft(title="Go on")}


RECORDING: Table = {
    "actions.creation.form_options": (requires(ACT, arguments=draft_args),),
    "actions.creation.record": (
        requires(
            ACT, arguments=lambda scene, w: draft_args(scene, w) | {"source": "new"}
        ),
    ),
    "actions.creation.interpret": (
        requires(
            ACT, arguments=lambda _scene, _caller: {"typed": "go on by 3 December"}
        ),
    ),
}
