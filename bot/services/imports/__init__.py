"""Use cases for uploaded files and spreadsheets."""
