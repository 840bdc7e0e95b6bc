"""Messages and modals for cluster mergers."""
