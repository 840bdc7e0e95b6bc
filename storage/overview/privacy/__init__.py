"""Finds, exports, erases and expires personal data across all tables."""
