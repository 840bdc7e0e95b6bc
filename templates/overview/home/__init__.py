"""App Home, and the bot's replies to mentions and direct messages."""
