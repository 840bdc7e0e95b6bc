"""A whole group keeps working while Slack returns random errors."""

import pytest
from hypothesis import Phase, given, settings
from hypothesis import strategies as st

from support.slack.fault_scenarios import SCENARIOS, run_scenario, upload
from tools.slack_failures import (
    build_group,
    run_failing_days,
    run_failing_scenario,
    simulated_bot,
    without_pending,
)

pytestmark = pytest.mark.slow

MAX_CALLS = 300


@pytest.fixture(scope="module")
def group(tmp_path_factory):
    return build_group(tmp_path_factory.mktemp("refused"))


@pytest.fixture(scope="module")
def quiet_group(group):
    """The group with an empty outbox, as a function so that hypothesis prints less."""
    quiet = without_pending(*group)
    return lambda: simulated_bot(*quiet)


def assert_consistent(report):
    """Assert that nothing is lost, duplicated, unreported, leaked or still pending."""
    assert report.lost == report.duplicated == report.unreported == report.leaked == []
    assert report.waiting == []


def test_two_days_with_fifth_of_calls_failing(group):
    with simulated_bot(*group) as simulation:
        report = run_failing_days(simulation, days=2, share=0.2, seed=7)

        assert report.refused > 10
        assert_consistent(report)
        assert simulation.convenor.problems() == []


def crashes(caplog):
    """Return the log records that have a traceback."""
    return [record for record in caplog.records if record.exc_info]


def test_failed_reply_to_failed_download_does_not_crash(quiet_group, caplog):
    with quiet_group() as simulation:
        simulation.slack.faults.refuse("access_denied", method="files.info")
        simulation.slack.faults.refuse("token_expired", method="chat.postMessage")
        run_scenario(simulation, upload)

    assert crashes(caplog) == []


@pytest.fixture
def refused_scenes(request):
    """The number of scenarios to run."""
    return request.config.getoption("--refused-scenes")


def test_scenarios_survive_random_errors(quiet_group, caplog, refused_scenes):
    @settings(max_examples=refused_scenes, deadline=None, phases=[Phase.generate])
    @given(st.sampled_from(SCENARIOS), st.sampled_from([0.3, 1]), st.integers(0, 10**6))
    def try_it(scenario, share, seed):
        caplog.clear()
        with quiet_group() as simulation:
            calls, report = run_failing_scenario(
                simulation, scenario, share=share, seed=seed
            )

            assert_consistent(report)
            assert calls < MAX_CALLS
            assert simulation.slack.complaints == []
        assert crashes(caplog) == []

    try_it()
