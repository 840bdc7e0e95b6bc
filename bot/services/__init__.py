"""Service layer: use cases, each in one transaction and independent of Slack."""
