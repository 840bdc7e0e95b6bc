"""Text that is composed from the records, and how it stays true after editing."""
