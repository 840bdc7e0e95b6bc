"""Messages and modals for features that span all the others."""
