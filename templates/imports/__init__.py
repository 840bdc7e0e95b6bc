"""Messages and modals for uploaded files and spreadsheets."""
