"""Database access for features that span all the others."""
