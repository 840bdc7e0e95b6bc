"""Rules for scheduling meetings and series, and for their agendas."""
