"""Database access for the group, its members, clusters and themes."""
