"""Messages and modals about importing a draft."""
