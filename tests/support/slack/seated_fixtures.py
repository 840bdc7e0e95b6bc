"""Fixtures: a group with a chair, members of two clusters and an observer.

A guest is in the channel and can be invited; see `meeting_group`.
"""

import pytest

from support.meetings.meeting_group import add_meeting, seat_members

CHANNEL = "CSIG"
MORE = ("UTHIRD", "UWATCH", "UEXT")


@pytest.fixture
def slack(slack):
    for user in MORE:
        slack.workspace.add_user(id=user, name=user.lower())
    slack.workspace.channels[CHANNEL].members.extend(MORE)
    return slack


@pytest.fixture
def db(convenor):
    return convenor.deps.db


@pytest.fixture
def sig(db):
    return seat_members(db, CHANNEL)


@pytest.fixture
def meeting(convenor, sig):
    """A meeting in ten days."""
    return add_meeting(convenor.deps.db, sig.id, now=convenor.deps.clock())
