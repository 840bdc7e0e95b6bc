from support.seated_fixtures import *  # noqa: F403
