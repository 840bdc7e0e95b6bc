"""Interpret users' own spreadsheets of practices, actions, members or meetings."""
