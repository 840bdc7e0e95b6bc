"""Use cases for scheduling meetings and preparing their agendas."""
