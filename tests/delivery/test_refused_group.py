"""A whole group while Slack returns any of its errors on any call."""

import pytest
from hypothesis import Phase, given, settings
from hypothesis import strategies as st

from support.refused_scenes import SCENES, play, upload
from tools.refused import a_group, life, quietened, refused_days, refused_scene

FEW = 300


@pytest.fixture(scope="module")
def group(tmp_path_factory):
    return a_group(tmp_path_factory.mktemp("refused"))


@pytest.fixture(scope="module")
def quiet_group(group):
    """The same group, in which nothing waits to be told; hypothesis prints no more."""
    quiet = quietened(*group)
    return lambda: life(*quiet)


def assert_whole(found):
    """Nothing is lost, doubled or tried for ever, and nobody reads a traceback."""
    assert found.lost == found.doubled == found.untold == found.leaked == []
    assert found.waiting == []


def test_two_days_in_which_a_fifth_is_refused(group):
    with life(*group) as living:
        found = refused_days(living, days=2, share=0.2, seed=7)

        assert found.refused > 10
        assert_whole(found)
        assert living.convenor.problems() == []


def crashes(caplog):
    """Return what was logged with a traceback."""
    return [each for each in caplog.records if each.exc_info]


def test_an_answer_about_a_file_that_slack_refuses_is_no_crash(quiet_group, caplog):
    with quiet_group() as living:
        living.slack.faults.refuse("access_denied", method="files.info")
        living.slack.faults.refuse("token_expired", method="chat.postMessage")
        play(living, upload)

    assert crashes(caplog) == []


@pytest.fixture
def refused_scenes(request):
    """How many scenes are played; the same ones each time."""
    return request.config.getoption("--refused-scenes")


def test_any_error_at_any_call_of_any_scene(quiet_group, caplog, refused_scenes):
    @settings(max_examples=refused_scenes, deadline=None, phases=[Phase.generate])
    @given(st.sampled_from(SCENES), st.sampled_from([0.3, 1]), st.integers(0, 10**6))
    def try_it(scene, share, seed):
        caplog.clear()
        with quiet_group() as living:
            calls, found = refused_scene(living, scene, share=share, seed=seed)

            assert_whole(found)
            assert calls < FEW
            assert living.slack.complaints == []
        assert crashes(caplog) == []

    try_it()
