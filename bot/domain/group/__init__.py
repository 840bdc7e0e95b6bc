"""Models and rules for the group, its members, clusters and themes."""
