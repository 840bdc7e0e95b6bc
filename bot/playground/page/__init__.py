"""The demo's web page, where you can act as any user of the Slack simulator."""
