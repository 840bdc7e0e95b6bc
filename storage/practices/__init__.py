"""Storage for practices and their reviews."""
