"""Messages and modals for scheduling meetings and preparing their agendas."""
