"""Messages and modals for offers and requests."""
