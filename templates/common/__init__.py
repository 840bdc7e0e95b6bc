"""Building blocks for messages, modals and files."""
