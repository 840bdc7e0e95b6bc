"""Messages and modals for surveys."""
