"""Storage for minutes, notes and their drafts."""
