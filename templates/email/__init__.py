"""Messages and modals for taking part by email."""
