from support.meetings.notes_group import empty_group, group  # noqa: F401
from support.slack.scenario_fixtures import *  # noqa: F403
