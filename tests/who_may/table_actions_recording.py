"""Access rules for recording action items."""

from bot.domain.actions.drafts import ActionDraft
from bot.domain.common.permissions import Permission

from who_may.asking import Table, asks

ACT = Permission.RECORD_ACTION


def a_draft(_scene, _caller):
    return {"draft": ActionDraft(title="Go on")}


ACTIONS_RECORDING: Table = {
    "actions.creation.form_options": (asks(ACT, arguments=a_draft),),
    "actions.creation.record": (
        asks(ACT, arguments=lambda scene, w: a_draft(scene, w) | {"source": "new"}),
    ),
    "actions.creation.interpret": (
        asks(ACT, arguments=lambda _scene, _caller: {"typed": "go on by 3 December"}),
    ),
}
