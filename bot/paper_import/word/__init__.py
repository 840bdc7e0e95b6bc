"""Converts a Word file to Markdown, from the structure that ``bot.documents`` reads."""
