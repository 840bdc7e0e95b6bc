"""Classifies and parses uploaded files, in the sandbox."""
