"""What each use case asks that is about recording action items."""

from who_may.asking import Table, asks

from bot.domain.actions.drafts import Draft
from bot.domain.permissions import Permission

ACT = Permission.RECORD_ACTION


def a_draft(_scene, _who):
    return {"draft": Draft(title="Go on")}


ACTIONS_RECORDING: Table = {
    "actions.recording.to_record": (asks(ACT, arguments=a_draft),),
    "actions.recording.record": (
        asks(ACT, arguments=lambda s, w: a_draft(s, w) | {"source": "new"}),
    ),
    "actions.recording.understand": (
        asks(ACT, arguments=lambda _s, _w: {"typed": "go on by 3 December"}),
    ),
}
