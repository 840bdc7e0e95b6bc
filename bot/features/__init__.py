"""What each feature adds to the bot: one module per feature."""
