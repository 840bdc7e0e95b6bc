"""Models and rules for taking part by email."""
