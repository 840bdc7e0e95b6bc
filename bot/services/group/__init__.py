"""Use cases for the group, its members, clusters and themes."""
