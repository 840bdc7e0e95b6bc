from support.slack.scenario_fixtures import *  # noqa: F403
