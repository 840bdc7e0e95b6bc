"""Use cases for live meetings, notes and minutes."""
