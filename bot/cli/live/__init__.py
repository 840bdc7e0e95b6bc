"""`convenor doctor --live`: tries in Slack what the simulator can only assume."""
