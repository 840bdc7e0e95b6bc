from support.slack.seated_fixtures import *  # noqa: F403
