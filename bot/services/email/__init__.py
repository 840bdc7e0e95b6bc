"""Use cases for taking part by email."""
