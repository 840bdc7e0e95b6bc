from support.scenario_fixtures import *  # noqa: F403
