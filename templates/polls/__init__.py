"""Date polls in Slack."""
