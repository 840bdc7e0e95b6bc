"""Writes the paper as a Word file."""
