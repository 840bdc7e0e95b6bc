"""Differences between texts, and three-way merges."""
