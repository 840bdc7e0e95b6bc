"""Action item fixtures for the permission tests: unassigned and the caller's own."""

from bot.domain.actions import ActionItem, ActionStatus
from storage import actions as action_rows
from storage import meetings
from storage.group.directory import directory

from support.factories import NOW

ACTION_STATES = {
    "action_open": {},
    "action_done": {"status": ActionStatus.DONE, "done_on": NOW.date()},
    "action_blocked": {"status": ActionStatus.BLOCKED, "reason": "No figures"},
}


def seed_actions(scene):
    """Store an action item in each state; changing these needs `MANAGE_ACTIONS`."""
    for name, values in ACTION_STATES.items():
        action = ActionItem(number=0, title=scene.say(f"Action {name}"), **values)
        with scene.database.begin() as session:
            stored = action_rows.add(session, scene.sig.id, action)
        setattr(scene.ids, name, stored.number)
        setattr(scene.ids, f"{name}_id", stored.id)
    _assign_actions(scene)
    with scene.database.begin() as session:
        for number in (scene.ids.circulated_meeting, scene.ids.running):
            meeting = meetings.find(session, scene.sig.id, number)
            left_open = [scene.ids.action_open_id]
            action_rows.carry(session, meeting.id, left_open=left_open, read_out=())


def _assign_actions(scene):
    """Assign one action item to each member."""
    scene.ids.action_of = {}
    with scene.database.begin() as session:
        owners = directory(session, scene.sig.id)
        for caller in scene.callers.values():
            owner = owners.people.get(caller.person.id)
            action = ActionItem(number=0, title=scene.say("Their own"), owner=owner)
            stored = action_rows.add(session, scene.sig.id, action)
            scene.ids.action_of[caller.person.user_id] = stored.number
