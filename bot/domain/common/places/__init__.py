"""Countries, regions, languages and time zones."""
