"""Database access for uploaded files and spreadsheets."""
