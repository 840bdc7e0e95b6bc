"""Use cases for importing a draft: preview, save, resolve conflicts and undo."""
