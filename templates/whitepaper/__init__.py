"""The white paper's Slack messages, modals and documents."""
