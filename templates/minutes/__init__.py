"""Live meetings, notes and minutes in Slack and as documents."""
