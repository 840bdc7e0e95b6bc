"""Models and rules for uploaded files and spreadsheets."""
