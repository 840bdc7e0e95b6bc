"""A local Slack simulator that implements Slack's protocol and validation."""
