"""A small run of the simulation."""

from tools.simulation import simulate


def test_five_week_simulation_loses_and_duplicates_nothing(postgresql_url):
    outcome = simulate(postgresql_url, groups=2, weeks=5)

    assert (outcome["lost"], outcome["doubled"]) == (0, 0)
    assert outcome["messages"].keys() == {"sent", "cancelled"}
    assert {"meeting_reminder", "action_reminder", "action_digest"} < {*outcome["sent"]}
